/**
 * Turns a "Be a replica" task into a yes-or-no question for the guide. The correct answer comes
 * from the core's ruling, which describes what the real replica decides.
 */
import words from "../../../../../src/text/en/decide.json" with { type: "json" };
import type { Ruling } from "../../../../pkg/raftarium.js";
import { replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import type { Step } from "../guide-state.js";

/** The words for one decision. */
interface Wording {
  readonly yes: string;
  readonly no: string;
  /** The rule, with the numbers of this case. */
  readonly reason: string;
  /** The cost of the wrong answer: the harm of a wrong yes, or the delay of a wrong no. */
  readonly cost: string;
}

/** Returns the step with the question, the correct answer and the explanation that follow from the ruling. */
export function withRuling(step: Step, ruling: Ruling | undefined): Step {
  if (!step.task || !ruling) {
    return step;
  }
  // The texts are made when they are read, because the language may change while the lesson is open.
  const answers = (["yes", "no"] as const).map((answer) => ({
    right: ruling.yes === (answer === "yes"),
    get say() {
      return wordingOf(ruling)[answer];
    },
    get why() {
      return wordingOf(ruling).cost;
    },
  }));
  const task = {
    ...step.task,
    guess: { answers },
    get learned() {
      return wordingOf(ruling).reason;
    },
  };
  return { ...step, ruling, task };
}

function wordingOf({ case: facts, incoming, message_term }: Ruling): Wording {
  if ("vote" in facts) {
    const candidate = replicaName(incoming.from);
    const choices = { yes: say(words.vote, { candidate }), no: words.refuse };
    const { decision } = facts.vote;
    if (decision === "granted") {
      const reason = say(words.granted, { term: message_term, candidate });
      return { ...choices, reason, cost: words.delays_election };
    }
    if ("already_voted" in decision) {
      const other = replicaName(decision.already_voted.candidate);
      const reason = say(words.already_voted, { other });
      return { ...choices, reason, cost: words.unsafe_second_vote };
    }
    if ("log_out_of_date" in decision) {
      const reason = say(words.log_behind, { candidate });
      return { ...choices, reason, cost: words.unsafe_log_behind };
    }
    const reason = say(words.older_term, { term: message_term });
    return { ...choices, reason, cost: words.unsafe_older_term };
  }
  if ("append" in facts) {
    const choices = { yes: words.accept, no: words.refuse };
    const { decision, prev_log } = facts.append;
    const { index, term } = prev_log;
    if (decision === "matched") {
      const reason = index === 0 ? words.matched_at_start : say(words.matched, { index, term });
      return { ...choices, reason, cost: words.delays_replication };
    }
    const reason =
      "conflict" in decision
        ? say(words.conflict, { index, term, ours: decision.conflict.term })
        : say(words.missing, { index });
    return { ...choices, reason, cost: words.unsafe_accept };
  }
  const { decision, entry } = facts.commit;
  const { index } = entry;
  const choices = { yes: say(words.commit, { index }), no: words.wait };
  if ("advanced" in decision) {
    return { ...choices, reason: say(words.committed, { index }), cost: words.delays_commit };
  }
  return "older_term" in decision
    ? { ...choices, reason: say(words.from_older_term, { index }), cost: words.unsafe_older_entry }
    : { ...choices, reason: words.no_majority, cost: words.unsafe_no_majority };
}
