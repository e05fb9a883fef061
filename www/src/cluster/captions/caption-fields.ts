/** The fields of “With my own captions”: the title, a caption for each moment, and the captions that were set aside. */
import { css, html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../src/text/en/embed.json" with { type: "json" };
import { seconds } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import type { Cut, Draft, Row, Unreached } from "./draft.js";
import type { Caption } from "./moments.js";

/** A title of this length is within the core's limit in any script. */
const TITLE_LENGTH_MAX = 80;

export const captionStyles = css`
  .row {
    display: grid;
    grid-template-columns: 4rem minmax(0, 1fr) 5.5rem;
    gap: 0.25rem 0.5rem;
    align-items: center;
    margin-block-end: 0.5rem;
  }
  .row button {
    padding-inline: 0.25rem;
  }
  textarea {
    padding: 0.25rem 0.5rem;
    border: 1px solid var(--_edge);
    border-radius: 6px;
    background: var(--_surface);
    color: inherit;
    font: inherit;
    resize: vertical;
    field-sizing: content;
  }
  textarea:disabled {
    color: var(--_muted);
    text-decoration: line-through;
  }
  textarea[readonly] {
    border-style: dashed;
    background: var(--_ground);
  }
  .row .cut {
    grid-column: 1 / -1;
    margin: 0;
  }
  .aside {
    margin-block: 0.75rem 0.5rem;
  }
  @media (width < 480px) {
    .row > :first-child {
      grid-column: 1 / -1;
    }
    .row > :nth-child(2) {
      grid-column: span 2;
    }
  }
`;

/** `changed` is called after each change to the draft. */
export function captionFields(draft: Draft, changed: () => void) {
  const { rows, setAside, unreached, cutShort } = draft;
  const retitle = ({ target }: Event) => {
    draft.title = (target as HTMLInputElement).value;
    draft.isEdited = true;
    changed();
  };
  return html`<label class="row">
      <span>${words.title}</span>
      <input maxlength=${TITLE_LENGTH_MAX} .value=${live(draft.title ?? words.usual_title)} @input=${retitle} />
    </label>
    ${rows.map((row, index) => field(draft, row, index + 1, cutShort.get(row.key), changed))}
    ${setAside.length > 0 ? html`<p class="aside">${words.set_aside}</p>` : nothing}
    ${setAside.map((caption, index) => oldField(draft, caption, `old-${index + 1}`, changed))}
    ${unreached.length > 0 ? html`<p class="aside">${words.unreached}</p>` : nothing}
    ${unreached.map((caption) => oldField(draft, caption, `unreached-${caption.number}`, changed))}`;
}

function field(draft: Draft, row: Row, number: number, cut: Cut | undefined, changed: () => void) {
  const { at_us, text, isRemoved, suggestion = words.for_this_moment } = row;
  const write = ({ target }: Event) => {
    draft.write(row, (target as HTMLTextAreaElement).value);
    changed();
  };
  const toggle = () => {
    draft.toggle(row);
    changed();
  };
  const id = `caption-${number}`;
  const label = say(words.caption, { number, time: seconds(at_us) });
  return html`<div class="row">
    <span class="muted">${seconds(at_us)}</span>
    <textarea id=${id} dir="auto" aria-label=${label} placeholder=${suggestion}
      ?disabled=${isRemoved} .value=${live(text)} @input=${write}></textarea>
    <button class="plain" aria-describedby=${id} @click=${toggle}>${isRemoved ? words.restore : words.remove}</button>
    ${cut ? html`<p class="cut" role="alert">${say(words.cut_short, { time: seconds(cut.endUs), full: seconds(cut.fullUs) })}</p>` : nothing}
  </div>`;
}

function oldField(draft: Draft, caption: Caption | Unreached, id: string, changed: () => void) {
  const drop = () => {
    draft.drop(caption);
    changed();
  };
  const time = "at_us" in caption ? seconds(caption.at_us) : "";
  const label =
    "number" in caption
      ? say(words.unreached_caption, { number: caption.number })
      : say(words.old_caption, { time });
  return html`<div class="row">
    <span class="muted">${time}</span>
    <textarea id=${id} dir="auto" readonly aria-label=${label} .value=${caption.text}></textarea>
    <button class="plain" aria-describedby=${id} @click=${drop}>${words.drop}</button>
  </div>`;
}
