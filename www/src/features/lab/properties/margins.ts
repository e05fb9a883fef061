/** Describes a property's safety margin in words. */
import words from "../../../../../src/text/en/standings.json" with { type: "json" };
import type { Headcount, Margin } from "../../../../pkg/raftarium.js";
import { duration, replicaName, replicaNames } from "../../../base/text/names.js";
import { counted, joined, say } from "../../../base/text/say.js";
import { match } from "../../../base/wasm/match.js";

export function marginText(margin: Margin): string {
  return match<Margin, string>(margin, {
    votes: ({ leader, term, votes, double_votes }) => {
      const won = say(words.won, { leader: replicaName(leader), term, votes: heads(votes) });
      return joined("sentences", [
        won,
        double_votes > 0 ? counted(words.double_votes, double_votes) : words.no_double_votes,
      ]);
    },
    copies: ({ index, disks, down, crashes }) => {
      const where =
        crashes > 0
          ? say(words.copies, { count: crashes, index, disks: heads(disks) })
          : say(words.copies_few, { index, disks: heads(disks) });
      return down.length > 0
        ? joined("sentences", [
            where,
            say(words.down, { count: down.length, replicas: replicaNames(down) }),
          ])
        : where;
    },
    rivals: ({ index, lacking, votes, could_win }) =>
      lacking.length === 0
        ? say(words.nobody_lacks, { index })
        : say(words.lacking, {
            count: lacking.length,
            replicas: replicaNames(lacking),
            index,
            votes: heads(votes),
            verdict: could_win ? words.could_win : words.cannot_win,
          }),
    forked: ({ newest, others }) =>
      say(words.forked, {
        count: others.length,
        others: replicaNames(others),
        newest: replicaName(newest),
      }),
    applied: ({ least, most }) =>
      least === most ? say(words.applied_alike, { most }) : say(words.applied, { least, most }),
    changing: ({ index }) => say(words.changing, { index }),
    lease: ({ leader, left_us }) =>
      say(words.lease, { leader: replicaName(leader), time: duration(left_us) }),
  });
}

/**
 * Returns the number of replicas that must crash or vote wrongly to exhaust a margin, or
 * `undefined` if the margin is not such a count.
 */
export function sizeOf(margin: Margin | undefined): number | undefined {
  if (!margin) {
    return undefined;
  }
  if ("rivals" in margin && margin.rivals.lacking.length > 0) {
    return Math.max(0, ...margin.rivals.votes.map(({ some, of }) => Math.floor(of / 2) + 1 - some));
  }
  if ("votes" in margin) {
    return margin.votes.double_votes;
  }
  return "copies" in margin ? margin.copies.crashes : undefined;
}

/**
 * Formats a count of replicas as "3 of 5", or in a joint configuration as "3 of 3 new and 2 of 3
 * old".
 */
function heads(halves: readonly Headcount[]): string {
  const [incoming = "", outgoing] = halves.map(({ some, of }) => say(words.some_of, { some, of }));
  return outgoing ? say(words.joint, { incoming, outgoing }) : incoming;
}
