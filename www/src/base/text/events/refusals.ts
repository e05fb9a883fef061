/** Explains why a replica refused a message that no correct replica would send. */
import words from "../../../../../src/text/en/refusals.json" with { type: "json" };
import type { Position, Refusal } from "../../../../pkg/raftarium.js";
import { type Cases, match } from "../../wasm/match.js";
import { bytesText, count, replicaName } from "../names.js";
import { say } from "../say.js";

export function refusalText(refusal: Refusal): string {
  return match(refusal, REFUSALS);
}

const REFUSALS: Cases<Refusal, string> = {
  wrong_addressee: ({ to }) => say(words.wrong_addressee, { to: replicaName(to) }),
  unknown_sender: ({ from }) => say(words.unknown_sender, { from: replicaName(from) }),
  term_out_of_range: ({ term }) => say(words.term_out_of_range, { term }),
  index_out_of_range: ({ index }) => say(words.index_out_of_range, { index: count(index) }),
  impossible_position: ({ position }) =>
    say(words.impossible_position, { position: place(position) }),
  term_ahead: ({ term, sender }) => say(words.term_ahead, { term, sender }),
  gap: ({ found, expected }) => say(words.gap, { found: count(found), expected: count(expected) }),
  falling_term: ({ before, index, term }) =>
    say(words.falling_term, { before, index: count(index), term }),
  commit_beyond_prefix: ({ commit, last_index }) =>
    say(words.commit_beyond_prefix, { commit: count(commit), last_index: count(last_index) }),
  match_beyond_log: ({ match_index, last_index }) =>
    say(words.match_beyond_log, { match_index: count(match_index), last_index: count(last_index) }),
  hint_beyond_probe: ({ conflict_index, prev_log_index }) =>
    say(words.hint_beyond_probe, {
      conflict_index: count(conflict_index),
      prev_log_index: count(prev_log_index),
    }),
  second_leader: ({ known }) => say(words.second_leader, { known: replicaName(known) }),
  snapshot_too_large: ({ total }) => say(words.snapshot_too_large, { total: bytesText(total) }),
  chunk_beyond_snapshot: ({ end, total }) =>
    say(words.chunk_beyond_snapshot, { end: count(end), total: count(total) }),
  no_voter: () => words.no_voter,
  other_content: ({ position }) => say(words.other_content, { position: place(position) }),
  conflicts_with_committed: ({ index }) =>
    say(words.conflicts_with_committed, { index: count(index) }),
};

function place({ term, index }: Position): string {
  return say(words.position, { index: count(index), term });
}
