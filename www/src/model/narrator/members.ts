/** Reports changes of members: each configuration that the leader appends, the last one's commit, and refusals. */
import { isJoint } from "../../base/wasm/membership.js";
import type { Change, FaultFact } from "./facts.js";

export function memberFacts({ before, view, notices }: Change): FaultFact[] {
  // A leader that removes itself steps down in the same event as it commits.
  const leads = (id: number) => [before, view].some((it) => it.replicas[id - 1]?.role === "leader");
  return notices.flatMap((notice): FaultFact[] => {
    const { what } = notice;
    if ("membership_appended" in what && leads(what.membership_appended.replica)) {
      const { replica: leader, membership } = what.membership_appended;
      return [{ kind: "configuration", leader, index: membership.index, membership }];
    }
    // The commit of a joint configuration is followed at once by the next configuration.
    const isFinal =
      "membership_committed" in what &&
      leads(what.membership_committed.replica) &&
      !isJoint(what.membership_committed.membership);
    const isRefused = "membership_asked" in what && what.membership_asked.decision !== "started";
    return isFinal || isRefused ? [{ kind: "members", notice }] : [];
  });
}
