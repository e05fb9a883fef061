/** Shows the learner the incoming message, and the state of the replica whose part they play. */
import { css, html } from "lit";
import words from "../../../../../src/text/en/decide.json" with { type: "json" };
import type { Position, Ruling } from "../../../../pkg/raftarium.js";
import { replicaName, replicaNames } from "../../../base/text/names.js";
import { joined, say } from "../../../base/text/say.js";

export const factsStyles = css`
  .facts {
    display: grid;
    gap: 0.375rem;
    margin: 0.75rem 0 0;
    font-size: 0.9375rem;
    line-height: 1.35;
  }
  .facts div {
    padding: 0.375rem 0.75rem;
    border: 1px solid var(--_line);
    border-radius: 12px;
    background: var(--_surface);
  }
  .facts dt {
    font-weight: 700;
  }
  .facts dd {
    margin: 0;
  }
`;

export function factsOf(ruling: Ruling) {
  const { incoming, message_term, term } = ruling;
  return html`<dl class="facts">
    <div>
      <dt>${say(words.message_from, { sender: replicaName(incoming.from), term: message_term })}</dt>
      <dd>${messageText(ruling)}</dd>
    </div>
    <div>
      <dt>${say(words.you_are, { replica: replicaName(incoming.to), term })}</dt>
      <dd>${stateText(ruling)}</dd>
    </div>
  </dl>`;
}

function messageText({ case: facts }: Ruling): string {
  if ("vote" in facts) {
    const { index, term } = facts.vote.theirs;
    return index === 0 ? words.asks_for_vote_empty : say(words.asks_for_vote, { index, term });
  }
  if ("commit" in facts) {
    return say(words.has_stored, { index: facts.commit.entry.index });
  }
  const { prev_log, entries } = facts.append;
  const { index, term } = prev_log;
  if (index === 0) {
    return words.sends_first_entries;
  }
  if (entries === 0) {
    return say(words.sends_heartbeat, { index, term });
  }
  const [first, last] = [index + 1, index + entries];
  return entries === 1
    ? say(words.sends_entry, { first, index, term })
    : say(words.sends_entries, { first, last, index, term });
}

function stateText({ case: facts, term }: Ruling): string {
  if ("vote" in facts) {
    const { voted_for, ours } = facts.vote;
    const vote = voted_for
      ? say(words.voted_for, { term, candidate: replicaName(voted_for) })
      : say(words.not_voted, { term });
    // No replica votes in term 0.
    return term === 0 ? logText(ours) : joined("sentences", [vote, logText(ours)]);
  }
  if ("append" in facts) {
    return logText(facts.append.ours);
  }
  const { entry, holders, voters } = facts.commit;
  return say(words.entry_is_on, {
    index: entry.index,
    term: entry.term,
    holders: replicaNames(holders),
    held: holders.length,
    voters,
  });
}

function logText({ index, term }: Position): string {
  return index === 0 ? words.log_is_empty : say(words.log_ends, { index, term });
}
