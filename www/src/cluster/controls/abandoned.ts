/** The note that the user's change of the membership will never finish. */
import words from "../../../../src/text/en/situation.json" with { type: "json" };
import { replicaNames } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import type { Shown } from "../../model/world/frame.js";

/**
 * Names the learners that the user has asked to make voters, if the leader no longer plans that.
 * Only a leader's memory holds the plan while they catch up, so an election loses it.
 */
export function abandonedText({ run, frame }: Shown): string {
  const leader = frame?.view.replicas.find(({ id }) => id === frame.view.leader);
  if (!run || !frame || !leader?.membership.learners.length || leader.membership.wish) {
    return "";
  }
  const { now_us, events } = frame.view;
  const asked = run.latest(now_us, (action) =>
    "change_membership" in action ? action : undefined,
  );
  // A scenario's own change may have been refused, and so may never have begun.
  const isUsers = run.interventionsUntil(events).some(({ action }) => action === asked);
  const left = leader.membership.learners.filter((id) =>
    asked?.change_membership.voters.includes(id),
  );
  return isUsers && left.length > 0
    ? say(words.change_abandoned, { replicas: replicaNames(left) })
    : "";
}
