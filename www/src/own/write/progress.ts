/** The progress bar beneath the button Stop. */
import { html } from "lit";
import words from "../../../../src/text/en/own.json" with { type: "json" };
import stageWords from "../../../../src/text/en/stages.json" with { type: "json" };
import { say } from "../../text/say.js";
import type { Campaign } from "../judge/campaign.js";

export function progress({ checklist, tried, failed, settings }: Campaign, work: "runs" | "shows") {
  if (work === "shows") {
    return html`<label class="progress"><progress></progress>${words.shrinking}</label>`;
  }
  const bar = (done: number, all: number, text: string) =>
    html`<label class="progress"><progress max=${all} value=${done}></progress>${text}</label>`;
  if (settings.stage && checklist?.remaining !== 0) {
    const { rows = [], remaining = 1 } = checklist ?? {};
    return bar(rows.length, rows.length + remaining, stageWords.testing);
  }
  const [done, all] = [tried.length, settings.runs];
  return bar(done, all, say(words.progress, { done, all, failed: failed.length }));
}
