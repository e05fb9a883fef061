/**
 * Lists the fields of a message for display. A new kind of message body is a compile error until it
 * is added here.
 */
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../src/text/en/fields.json" with { type: "json" };
import type { BodyView, MessageDetail, Position, View } from "../../../pkg/raftarium.js";
import { type Cases, match, type Payload, tagOf } from "../wasm/match.js";
import { answerText, bytesText, count, operationText, replicaName } from "./names.js";
import { counted, say } from "./say.js";

/** The name of a message's field, as in the Raft paper, and its value. */
export type Field = readonly [name: string, value: string | number];

const bodies = ({ chunk_bytes }: MessageDetail): Cases<BodyView, readonly Field[]> => ({
  request_vote: ({ last_log, purpose }) => [
    [words.for, words[`purpose_${purpose}`]],
    ...position("lastLogIndex", "lastLogTerm", last_log),
  ],
  vote: ({ granted, pre_vote, behind }) => [
    [pre_vote ? words.would_vote : "voteGranted", String(granted)],
    ...only(behind, words.candidates_log, words.is_behind),
  ],
  append_entries: ({ prev_log, leader_commit, round }) => [
    ...position("prevLogIndex", "prevLogTerm", prev_log),
    ["leaderCommit", leader_commit],
    ["round", round],
  ],
  append_accepted: ({ match_index, round, promised_ticks }) => [
    ["success", "true"],
    ["matchIndex", match_index],
    ["round", round],
    ...promise(promised_ticks),
  ],
  append_rejected: ({ prev_log_index, conflict_term, conflict_index, round, promised_ticks }) => [
    ["success", "false"],
    ["prevLogIndex", prev_log_index],
    ["conflictTerm", conflict_term ?? words.no_entry_there],
    ["conflictIndex", conflict_index],
    ["round", round],
    ...promise(promised_ticks),
  ],
  append_stale: () => [["success", words.stale]],
  install_snapshot: ({ last, offset, total }) => chunk(last, offset, chunk_bytes, total),
  snapshot_received: ({ last, received, promised_ticks }) => [
    ...position("lastIncludedIndex", "lastIncludedTerm", last),
    [words.received, bytesText(received)],
    ...promise(promised_ticks),
  ],
  read_index: ({ read }) => [[words.read_number, read]],
  read_index_answer: ({ read, index }) => [
    [words.read_number, read],
    ["readIndex", index],
  ],
  timeout_now: () => [[words.means, words.start_election]],
  fetch_log: ({ after, last_log, received }) => [
    ...position(words.after_index, words.from_term, after),
    ...position("lastLogIndex", "lastLogTerm", last_log),
    ...only(received > 0, words.of_the_snapshot, bytesText(received)),
  ],
  fetched_entries: ({ prev_log, last_log }) => [
    ...position("prevLogIndex", "prevLogTerm", prev_log),
    ...position("lastLogIndex", "lastLogTerm", last_log),
  ],
  fetched_snapshot: ({ last, offset, total }) => chunk(last, offset, chunk_bytes, total),
  request: ({ command: { sequence, operation } }) => [
    [words.operation, operationText(operation)],
    [words.sequence_number, sequence],
  ],
  answer: ({ sequence, answer }) => [
    [words.answer, answerText(answer)],
    [words.sequence_number, sequence],
  ],
  busy: ({ sequence }) => [
    [words.answer, words.busy],
    [words.sequence_number, sequence],
  ],
  redirect: ({ sequence, leader }) => [
    [words.leader, leader === undefined ? words.none_known : replicaName(leader)],
    [words.sequence_number, sequence],
  ],
});

/** Returns the fields of a message. */
export function bodyFields(message: MessageDetail): readonly Field[] {
  return match(message.body, bodies(message));
}

/**
 * Returns the text that explains an empty list of entries, or `undefined` for a kind of message
 * that never has entries.
 */
export function noEntries(message: MessageDetail): string | undefined {
  const kind = tagOf(message.body);
  if (kind === "append_entries") {
    return words.no_entries_heartbeat;
  }
  return kind === "fetched_entries" ? words.no_entries_fetched : undefined;
}

/** Returns the sentences on how a message's fields differ from those of the paper's Figure 2. */
export function differencesFromPaper(message: MessageDetail, view: View): string[] {
  const { body } = message;
  if (typeof body === "string") {
    return [];
  }
  if ("append_entries" in body) {
    return [...aboutLowCommit(body.append_entries, message, view), words.beyond_paper_request];
  }
  return "append_accepted" in body || "append_rejected" in body ? [words.beyond_paper_reply] : [];
}

/** Explains a `leaderCommit` that is below the commit index of its sender, unless that term is over. */
function aboutLowCommit(
  { prev_log, leader_commit }: Payload<BodyView, "append_entries">,
  { view: { from, term }, entries }: MessageDetail,
  { replicas }: View,
): string[] {
  const sender = "replica" in from ? replicas[from.replica - 1] : undefined;
  if (sender?.term !== term || sender.commit_index <= leader_commit) {
    return [];
  }
  const isAtLimit = leader_commit === prev_log.index + entries.length;
  return [
    say(words.commit_is_higher, { leader: replicaName(sender.id), index: sender.commit_index }),
    isAtLimit ? words.commit_capped : words.commit_rose,
  ];
}

function only(condition: boolean, name: string, value: string): Field[] {
  return condition ? [[name, value]] : [];
}

function position(indexName: string, termName: string, { index, term }: Position): Field[] {
  return [
    [indexName, index],
    [termName, term],
  ];
}

/**
 * Returns the field that shows for how many ticks a reply promises to respect the leader's lease.
 * The list is empty if the reply makes no promise.
 */
function promise(ticks: number): Field[] {
  return only(ticks > 0, words.promises, counted(counts.ticks, ticks));
}

function chunk(last: Position, offset: number, bytes: number, total: number): Field[] {
  return [
    ...position("lastIncludedIndex", "lastIncludedTerm", last),
    ["offset", count(offset)],
    ["data", bytesText(bytes)],
    [words.of, bytesText(total)],
    ["done", String(offset + bytes >= total)],
  ];
}
