/** Labelled form fields: number inputs, drop-down lists and checkboxes. */
import { html, noChange } from "lit";
import { Directive, directive, type PropertyPart } from "lit/directive.js";
import { setCommittedValue } from "lit/directive-helpers.js";
import { live } from "lit/directives/live.js";

export interface Bounds {
  min?: number;
  max: number;
  step?: number | "any";
}

/** The inputs that the user is currently editing. */
const written = new WeakSet<Element>();

/**
 * A directive that sets an input's value unless the user is editing it. Without it, each frame
 * would overwrite the typed text while the world plays.
 */
class UnlessWritten extends Directive {
  render(value: string): unknown {
    return value;
  }

  override update(part: PropertyPart, [value]: [string]): unknown {
    if (written.has(part.element) || (part.element as HTMLInputElement).value === value) {
      return noChange;
    }
    // The input holds a different value, so reset Lit's cached value to force the update.
    setCommittedValue(part);
    return value;
  }
}
const unlessWritten = directive(UnlessWritten);

/**
 * Renders a number field, which calls `set` with the typed number clamped to the bounds, or with
 * `value` if the text is not a number. Once the edit is over, the next render shows `value` again,
 * whatever was typed. With a step of 1, the number is rounded.
 */
export function numberField(
  label: string,
  value: number,
  { min = 0, max, step = 1 }: Bounds,
  set: (value: number) => void,
) {
  const change = (event: Event) => {
    const box = event.target as HTMLInputElement;
    written.delete(box);
    // The core would refuse a fraction with an error that is meant for authors of scenarios.
    const typed = step === 1 ? Math.round(box.valueAsNumber) : box.valueAsNumber;
    set(Number.isFinite(typed) ? Math.min(Math.max(typed, min), max) : value);
  };
  return html`<label class="field">
    <span>${label}</span>
    <input
      type="number"
      min=${min}
      max=${max}
      step=${step}
      .value=${unlessWritten(String(value))}
      @input=${({ target }: Event) => written.add(target as Element)}
      @blur=${({ target }: Event) => written.delete(target as Element)}
      @change=${change}
    />
  </label>`;
}

/** Renders a labelled drop-down list. `choices` maps each value to its text. */
export function choiceField<K extends string>(
  label: string,
  value: K,
  choices: Partial<Record<K, string>>,
  set: (value: K) => void,
) {
  return html`<label class="field">
    <span>${label}</span>
    ${select(value, choicesOf(choices), set)}
  </label>`;
}

/** Renders a labelled checkbox among a panel's fields. */
export function checkField(label: string, value: boolean, set: (value: boolean) => void) {
  return checkBox(label, value, set, "check");
}

/** Renders a labelled checkbox for use in a line of text. */
export function checkBox(label: string, value: boolean, set: (value: boolean) => void, kind = "") {
  const change = (event: Event) => set((event.target as HTMLInputElement).checked);
  return html`<label class=${kind}>
    <input type="checkbox" .checked=${live(value)} @change=${change} />
    <span>${label}</span>
  </label>`;
}

type Choice<T> = readonly [value: T, text: string];

/** Renders a drop-down list without a label. The caller wraps it in one. */
export function select<T>(
  value: T,
  choices: readonly Choice<T>[],
  set: (value: T) => void,
  disabled = false,
) {
  const change = ({ target }: Event) =>
    set((choices[(target as HTMLSelectElement).selectedIndex] as Choice<T>)[0]);
  return html`<select .value=${live(String(value ?? ""))} ?disabled=${disabled} @change=${change}>
    ${choices.map(([it, text]) => html`<option value=${it ?? ""} ?selected=${it === value}>${text}</option>`)}
  </select>`;
}

export function choicesOf<K extends string>(texts: Partial<Record<K, string>>): Choice<K>[] {
  return Object.entries(texts) as [K, string][];
}
