/** The inspector's view of a log entry: its content, and the replicas that have it. */
import { html, type TemplateResult } from "lit";
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import { holdersText } from "../../../base/text/entries.js";
import { clientName, entryText, replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import type { Frame } from "../../../model/world/frame.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import { fact } from "./facts.js";

export function entryFacts(
  { replica, index }: { readonly replica: number; readonly index: number },
  run: RunningWorld,
  { view }: Frame,
  why: TemplateResult,
) {
  const entry = run.look((world) => world.entry(replica, index));
  const title = html`<h2>${say(words.entry_of, { index, replica: replicaName(replica) })}</h2>`;
  if (!entry) {
    return html`${title}
      <p class="muted">${words.entry_gone}</p>`;
  }
  const cells = [...run.details.logWindow(view, index, 1)];
  const { command } = entry;
  return html`${title}
    <dl>
      ${fact(words.index, index)} ${fact(words.term, entry.term)} ${fact(words.holds, entryText(entry))}
      ${command ? fact(words.asked_by, clientName(command.client)) : ""}
    </dl>
    <p>${holdersText(index, entry.term, view.replicas, cells)}</p>
    ${why}`;
}
