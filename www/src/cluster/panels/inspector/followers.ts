/** The inspector's table of a leader's replication state for each follower. */
import { html } from "lit";
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import type { FollowerState, Protocol, ReplicaDetail } from "../../../../pkg/raftarium.js";
import { count, percentText, replicaName } from "../../../base/text/names.js";
import { joined, say } from "../../../base/text/say.js";
import type { DeepRequired } from "../../../base/wasm/load.js";
import { match } from "../../../base/wasm/match.js";
import { standingIn } from "../../../base/wasm/membership.js";

export function followerFacts(
  { view, followers }: ReplicaDetail,
  protocol: DeepRequired<Protocol>,
) {
  return html`
    <table>
      <thead>
        <tr><th>${words.follower}</th><th>nextIndex ◁</th><th>matchIndex ●</th><th>${words.state_in_flight}</th></tr>
      </thead>
      <tbody>
        ${followers.map(
          ({ id, next_index, match_index, state, silent, log_kept_after: kept }) => html`<tr>
            <th scope="row">
              ${standingIn(view.membership, id) === "learner" ? say(words.is_learner, { replica: replicaName(id) }) : replicaName(id)}
            </th>
            <td class="number">${next_index}</td>
            <td class="number">${match_index}</td>
            <td>
              ${joined("phrases", [stateText(state, protocol), silent && words.is_silent, kept !== undefined && say(words.log_is_kept, { index: kept })])}
            </td>
          </tr>`,
        )}
      </tbody>
    </table>
  `;
}

function stateText(state: FollowerState, { window_messages }: DeepRequired<Protocol>): string {
  return match<FollowerState, string>(state, {
    probe: ({ awaiting }) => (awaiting ? words.probe_awaiting : words.probe),
    replicate: ({ messages, bytes }) =>
      joined("phrases", [
        say(words.replicate, { messages, window: window_messages }),
        messages > 0 && `${count(bytes)} B`,
      ]),
    snapshot: ({ sent, total }) =>
      say(words.state_snapshot, { percent: percentText(sent, total), total: count(total) }),
  });
}
