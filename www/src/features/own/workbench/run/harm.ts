/** Describes a recording's failure in the form in which the lessons draw a harm. */

import harmWords from "../../../../../../src/text/en/harm.json" with { type: "json" };
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import type { Evidence, Harm } from "../../../../picture/scene/harm.js";
import { logAt } from "../../../report/model/log.js";
import type { Blame } from "../../judge/plan.js";
import type { Recording } from "./recording.js";

export function harmOf(recording: Recording): Harm | undefined {
  const { blame, run } = recording.replay;
  if (!blame?.harm) {
    return undefined;
  }
  const { node, other, offence, at_us } = blame;
  // The judge sees only that the state is gone, but the workbench also sees the disk. In doubt, the stamp claims nothing about it.
  const inRestart = recording.loss?.isOnDisk ? "not_loaded" : "broken";
  const kind = recording.loss?.place === "restart" ? inRestart : blame.harm;
  if (offence === "answer") {
    const operations =
      run.failure?.contradicting.flatMap((place) => run.operations[place] ?? []) ?? [];
    const [wrong, against] = operations
      .toReversed()
      .map(({ answered_by, asked, answer }) =>
        answered_by === undefined
          ? undefined
          : { replica: answered_by + 1, caption: asked, text: answer },
      );
    return { kind, wrong, against: against?.replica === wrong?.replica ? undefined : against };
  }
  if (node === null || offence === "stall") {
    return { kind };
  }
  const wrong = evidence(recording, blame, node, at_us);
  if (other === null || !wrong) {
    return { kind, wrong };
  }
  if (kind === "two_leaders") {
    return { kind, wrong, against: { ...wrong, replica: other + 1 } };
  }
  // The other replica may have replaced its entry since. Only a difference that is still there is drawn.
  const against = blame.index === null ? undefined : evidence(recording, blame, other, at_us);
  return { kind, wrong, against: against?.text === wrong.text ? undefined : against };
}

/** Returns the offending part of a replica's state. */
function evidence(
  { lanes }: Recording,
  { field, index, harm }: Blame,
  node: number,
  us: number,
): Evidence | undefined {
  const [state, before, log] = [
    lanes.stateAt(node, us),
    lanes.stateAt(node, us - 1),
    logAt(lanes, node, us),
  ];
  const fact = (caption: string, text: string) => ({
    replica: node + 1,
    caption,
    text,
    index: index ?? undefined,
  });
  const entry = (index: number) => say(harmWords.entry, { index });
  const term = (term = 0) => say(harmWords.term, { term });
  const vote = (vote?: number) => (vote === undefined ? words.voted_nobody : lanes.name(vote));
  if (field === "commit" && harm !== "disagree") {
    return fact(harmWords.committed, entry(state?.commit ?? 0));
  }
  if (index !== null) {
    const stored = log?.at(index);
    const isInSnapshot = index < (log?.first ?? 0);
    return isInSnapshot
      ? undefined
      : fact(entry(index), stored ? (stored.command ?? term(stored.term)) : words.no_entry);
  }
  switch (field) {
    case "vote": {
      const [first, second] = [vote(before?.vote), vote(state?.vote)];
      const hasBoth = harm === "two_votes" && before?.vote !== undefined;
      return fact(
        state?.vote === undefined ? harmWords.has : harmWords.voted_for,
        hasBoth ? say(harmWords.both, { first, second }) : second,
      );
    }
    case "role":
      return fact(
        state?.role === "leader" ? harmWords.leader : (state?.role ?? ""),
        term(state?.term),
      );
    case "term":
      return fact(words.is_in, term(state?.term));
    case "snapshot":
      return fact(words.snapshot_index, entry((log?.first ?? 1) - 1));
    default:
      return undefined;
  }
}
