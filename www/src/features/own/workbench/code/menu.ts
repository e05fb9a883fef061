/** The menu of the user's drafts and the examples. */
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../../../src/text/en/own.json" with { type: "json" };
import { EXAMPLES } from "../../replicas/examples.js";
import type { Draft, Drafts } from "./drafts.js";
import type { Opened } from "./opened.js";

/** With the examples, the menu has at most twelve items. Its last item then opens a list of all drafts. */
const DRAFTS_MAX = 5;
const ALL = "*";

export interface CodeMenu {
  readonly opened: Opened;
  readonly drafts: Drafts;
  openDraft(draft: Draft): void;
  openExample(id: string): void;
  listDrafts(): void;
}

export function menu(given: CodeMenu) {
  const { opened, drafts } = given;
  const all = drafts.names;
  const first = [opened.name, drafts.lastInStage?.name ?? ""].filter((name) => all.includes(name));
  const names = [...new Set([...first, ...all])].slice(0, DRAFTS_MAX).sort();
  const option = (kind: Opened["kind"], value: string, name: string) =>
    html`<option value=${value} .selected=${live(opened.kind === kind && opened.name === name)}>${name}</option>`;
  const choose = ({ target }: Event) => {
    const { value } = target as HTMLSelectElement;
    if (value === ALL) {
      given.listDrafts();
    } else if (value.startsWith(":")) {
      openNamed(given, value.slice(1));
    } else {
      given.openExample(value);
    }
  };
  const examples = Object.entries(EXAMPLES).filter(([, { code }]) => code !== undefined);
  const isUnlisted =
    opened.kind === "link" ||
    (opened.kind === "example" && !examples.some(([id]) => id === opened.example));
  const own = names.map((name) => option("draft", `:${name}`, name));
  return html`<select class="menu" aria-label=${words.replica} @change=${choose}>
      ${isUnlisted ? option(opened.kind, "", opened.name) : nothing}
      ${names.length > 0 ? html`<optgroup label=${words.yours}>${own}</optgroup>` : nothing}
      <optgroup label=${words.examples}>
        ${examples.map(([id, { name }]) => option("example", id, name))}
      </optgroup>
      ${all.length > names.length ? html`<option value=${ALL}>${words.all_yours}</option>` : nothing}
    </select>`;
}

export function draftList(given: CodeMenu) {
  const open =
    (name: string) =>
    ({ target }: Event) => {
      // The pressed button vanishes with the list.
      (target as Element).closest(".code")?.querySelector("select")?.focus();
      openNamed(given, name);
    };
  return html`<div class="drafts" role="group" aria-label=${words.yours}>
    ${given.drafts.names.map((name) => html`<button class="link" @click=${open(name)}>${name}</button>`)}
  </div>`;
}

function openNamed({ opened, drafts, openDraft }: CodeMenu, name: string): void {
  const draft = drafts.get(name);
  if (draft) {
    // If the draft belongs to a stage, stay in the stage that is open rather than switching to
    // the draft's.
    openDraft({ ...draft, stage: draft.stage && (opened.stage ?? draft.stage) });
  }
}
