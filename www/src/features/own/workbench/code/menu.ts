/** The menu of the user's drafts and the examples. */
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../../../src/text/en/own.json" with { type: "json" };
import { EXAMPLES } from "../../replicas/examples.js";
import type { Draft, Drafts } from "./drafts.js";
import type { Opened } from "./opened.js";

export function menu(
  opened: Opened,
  drafts: Drafts,
  openDraft: (draft: Draft) => void,
  openExample: (id: string) => void,
) {
  const { names } = drafts;
  const option = (kind: Opened["kind"], value: string, name: string) =>
    html`<option value=${value} .selected=${live(opened.kind === kind && opened.name === name)}>${name}</option>`;
  const choose = ({ target }: Event) => {
    const { value } = target as HTMLSelectElement;
    const draft = value.startsWith(":") ? drafts.get(value.slice(1)) : undefined;
    // If the draft belongs to a stage, stay in the stage that is open rather than switching to
    // the draft's.
    const stage = draft?.stage && (opened.stage ?? draft.stage);
    return draft ? openDraft({ ...draft, stage }) : openExample(value);
  };
  const isUnlisted =
    opened.kind === "link" || (opened.kind === "example" && !(`${opened.example}` in EXAMPLES));
  const own = names.map((name) => option("draft", `:${name}`, name));
  return html`<select class="menu" aria-label=${words.replica} @change=${choose}>
      ${isUnlisted ? option(opened.kind, "", opened.name) : nothing}
      ${names.length > 0 ? html`<optgroup label=${words.yours}>${own}</optgroup>` : nothing}
      <optgroup label=${words.examples}>
        ${Object.entries(EXAMPLES).map(([id, { name }]) => option("example", id, name))}
      </optgroup>
    </select>`;
}
