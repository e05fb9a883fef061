/** A put that is handed directly to a leader has a client that leaves at once. The user gets the reply in its place. */
import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Simulation, View } from "../../../pkg/raftarium.js";
import { RESERVED } from "../../base/text/events/direct-puts.js";
import { listed, operationText, replicaName } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { endOf } from "../../picture/scene/scene.js";
import type { Uses } from "./modules.js";
import { clientIn, entriesOf } from "./narrator/hops.js";
import type { Status } from "./status.js";

/** The status line has room for this many puts. */
const PUTS_MAX = 3;

export function announceDirectAnswers({
  store,
  live,
  status,
}: Uses<"store" | "live" | "status">): void {
  let last: { line: Status | undefined; isCommitted: boolean; puts: string[] } | undefined;
  store.observe({
    drawFrame({ view }, notices) {
      for (const { what } of notices) {
        const reply = "message_lost" in what ? what.message_lost : undefined;
        const client = reply?.cause === "away" ? -endOf(reply.to) : 0;
        const request = client > RESERVED && clientIn(view, client)?.current;
        if (!reply || !request) {
          continue;
        }
        const isCommitted =
          reply.kind === "client_answer" &&
          Boolean(live.run?.look((world) => hasCommitted(world, view, client)));
        // Entries often commit together, and their replies must not displace each other.
        const earlier =
          last?.isCommitted === isCommitted && last.line === store.state.statusLine
            ? last.puts
            : [];
        const puts = [...earlier, operationText(request.operation)].slice(-PUTS_MAX);
        const sentence = isCommitted ? words.direct_committed : words.direct_unconfirmed;
        status.show(
          say(sentence, { replica: replicaName(endOf(reply.from)), requests: listed(puts) }),
          "remark",
        );
        last = { line: store.state.statusLine, isCommitted, puts };
      }
    },
  });
}

/** True if the request of a client that has left is among the latest committed entries. */
export function hasCommitted(world: Simulation, view: View, client: number): boolean {
  const request = clientIn(view, client)?.current;
  const { id, commit_index } = view.replicas.reduce((one, other) =>
    other.commit_index > one.commit_index ? other : one,
  );
  return (
    request !== undefined &&
    entriesOf(world, id, { client, ...request }).some(({ index }) => index <= commit_index)
  );
}
