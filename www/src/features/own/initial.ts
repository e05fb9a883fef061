/**
 * The initial value of keys. Few histories state it, so the page shows the value that it assumes
 * and lets the user change it.
 */
import { html } from "lit";
import words from "../../../../src/text/en/own.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import type { Run } from "../report/run.js";

/** Adds a note with the value that the user has set. */
export function withInitial(run: Run, initial: string): Run {
  const chosen = initial ? [say(words.initial_chosen, { initial })] : [];
  return {
    ...run,
    notes: [...chosen, ...run.notes],
    caveat_count: chosen.length + (run.caveat_count ?? 0),
  };
}

export function initialField(initial: string, judge: (initial: string) => void) {
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    judge((event.target as HTMLFormElement).querySelector("input")?.value.trim() ?? "");
  };
  return html`<form class="initial row" @submit=${submit}>
    <label for="initial">${words.initial}</label>
    <input id="initial" aria-describedby="initial-about" autocomplete="off" autocapitalize="off" spellcheck="false"
      .value=${initial} />
    <button>${words.judge_again}</button>
    <p id="initial-about" class="muted">${words.initial_about}</p>
  </form>`;
}
