/** The note that a candidate has fetched entries from a voter, which the paper's Raft never does. */
import { html } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { replicaName } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import type { State } from "../../model/state/state.js";

/** Describes the leader's fetch, because that explains its victory, or else the latest fetch. */
export function catchUpText({ shown: { run, frame } }: State): string | undefined {
  if (!run?.scenario.candidates_catch_up) {
    return undefined;
  }
  const fetches = run.look((world) => world.candidateFetches()) ?? [];
  fetches.sort((one, other) => other.at_us - one.at_us);
  const shown = fetches.find(({ replica }) => replica === frame?.view.leader) ?? fetches[0];
  return (
    shown &&
    say(words.caught_up, { replica: replicaName(shown.replica), voter: replicaName(shown.from) })
  );
}

/** Says how to turn the extension off, and warns if it undermines pre-vote. */
export function catchUpAdvice({ shown: { run, frame } }: State): string {
  const hasFix = run?.scenario.rules?.includes("minority-keeps-term");
  return frame?.view.protocol.pre_vote && !hasFix
    ? joined("sentences", [words.caught_up_why, words.caught_up_deposes])
    : words.caught_up_why;
}

/** Renders the note as a paragraph, if a candidate has caught up. */
export function catchUpNote(state: State) {
  const text = catchUpText(state);
  return text === undefined
    ? undefined
    : html`<p class="catch-up" role="note" title=${catchUpAdvice(state)}>${text}</p>`;
}
