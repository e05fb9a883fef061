/** Short descriptions of the subjects on the stage, for screen readers and tooltips. */
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../src/text/en/labels.json" with { type: "json" };
import type { ClientView, LinkView, ReplicaView, View } from "../../../pkg/raftarium.js";
import { configurationOf, halvesOf, isJoint, standingIn } from "../wasm/membership.js";
import {
  clientName,
  labelled,
  operationText,
  percentText,
  rateText,
  replicaName,
  stateName,
} from "./names.js";
import { counted, joined, say } from "./say.js";

/**
 * Describes a replica, such as "R3, leader, term 4, log 7 entries, committed 7", followed by any
 * other visible state.
 */
export function replicaLabel(replica: ReplicaView, view: View): string {
  const membership = configurationOf(view);
  const standing = standingIn(membership, replica.id);
  const parts = [
    replicaName(replica.id),
    stateName(replica, standing),
    say(words.in_term, { term: replica.term }),
    say(words.log, { entries: counted(counts.entries, replica.log.last_index) }),
    say(words.committed, { index: replica.commit_index }),
    counted(counts.keys, replica.keys),
  ];
  if (replica.stalled_until_us !== undefined) {
    parts.push(words.clock_stalled);
  }
  if (replica.clock_rate_ppm !== 1_000_000) {
    parts.push(say(words.clock_runs, { rate: rateText(replica.clock_rate_ppm) }));
  }
  if (replica.snapshot_index > 0) {
    parts.push(say(words.snapshot, { index: replica.snapshot_index }));
  }
  if (membership && isJoint(membership) && (standing === "voter" || standing === "outgoing")) {
    const halves = halvesOf(membership).filter(({ voters }) => voters.includes(replica.id));
    const [half] = halves;
    parts.push(
      halves.length > 1
        ? words.votes_both
        : half?.name === "old"
          ? words.votes_old
          : words.votes_new,
    );
  }
  if (replica.receiving) {
    const { received, total } = replica.receiving;
    parts.push(say(words.receives, { percent: percentText(received, total) }));
  }
  if (replica.lease_until_us !== undefined) {
    parts.push(words.holds_lease);
  }
  if (replica.handing_over_to !== undefined) {
    parts.push(say(words.handing_over, { to: replicaName(replica.handing_over_to) }));
  }
  const waiting = replica.waiting_reads + replica.waiting_requests;
  if (waiting > 0) {
    parts.push(counted(words.requests_waiting, waiting));
  }
  return joined("phrases", parts);
}

/** Lists a link's faults, or returns an empty string if the link works. */
export function linkState(from: number, to: number, { cuts, clogs }: View): string {
  return joined("phrases", [
    waysOf(from, to, cuts, words.cut_both, words.cut_to),
    waysOf(from, to, clogs, words.clogged_both, words.clogged_to),
  ]);
}

function waysOf(
  from: number,
  to: number,
  links: readonly LinkView[],
  both: string,
  one: string,
): string {
  const there = links.some((link) => link.from === from && link.to === to);
  const back = links.some((link) => link.from === to && link.to === from);
  if (there && back) {
    return both;
  }
  if (there) {
    return say(one, { to: replicaName(to) });
  }
  return back ? say(one, { to: replicaName(from) }) : "";
}

/** Describes a client for screen readers, such as "Client 2, C2: put x = 1, disconnected". */
export function clientLabel({ id, current, away }: ClientView, answer?: string): string {
  const doing = current ? operationText(current.operation) : (answer ?? words.idle);
  return say(words.client, {
    id,
    name: clientName(id),
    doing: joined("phrases", [doing, away && words.disconnected]),
  });
}

/** Describes a client for a tooltip, such as "C2: put x = 1, 3 operations waiting". */
export function clientText({ id, current, queued }: ClientView, answer?: string): string {
  const doing = current ? operationText(current.operation) : (answer ?? words.idle);
  const behind = queued > 0 && counted(words.operations_waiting, queued);
  return labelled(clientName(id), joined("phrases", [doing, behind]));
}
