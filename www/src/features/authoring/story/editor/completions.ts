/** Offers the ways to continue the line that the author is typing. The focus stays in the text. */

import { html, type LitElement, nothing, type ReactiveController } from "lit";
import words from "../../../../../../src/text/en/editor.json" with { type: "json" };
import { STORY_CORE, storyCompletions } from "../../../../base/wasm/stories.js";

export class Completions implements ReactiveController {
  readonly #host: LitElement;
  /** Each phrase replaces the text from `#start` to the caret. */
  #phrases: readonly string[] = [];
  #start = 0;
  /** The phrase that the author has chosen with the arrow keys, or -1. */
  #chosen = -1;

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  get chosenId(): string | undefined {
    return this.#chosen < 0 ? undefined : `completion-${this.#chosen}`;
  }

  /** True if the list offers to continue the line with this number. */
  isOpenAt(line: number | undefined): boolean {
    return this.#phrases.length > 0 && line === this.#line;
  }

  /** Only typing opens the list. Pasting, undoing and an input method close it. */
  follow(event: Event): void {
    const { inputType, isComposing } = event as InputEvent;
    const corrects = inputType === "deleteContentBackward" && this.#phrases.length > 0;
    this.close();
    if (!isComposing && (inputType === "insertText" || corrects)) {
      this.#open(false);
    }
  }

  readonly close = (): void => {
    this.#phrases = [];
    this.#chosen = -1;
    this.#host.requestUpdate();
  };

  readonly press = (event: KeyboardEvent): void => {
    if (!event.isComposing && this.#obey(event)) {
      event.preventDefault();
      event.stopPropagation();
      this.#host.requestUpdate();
    }
  };

  render() {
    const count = this.#phrases.length;
    const option = (phrase: string, at: number) =>
      html`<li id="completion-${at}" role="option" aria-selected=${at === this.#chosen} @click=${() => this.#accept(phrase)}>${phrase}</li>`;
    // A press must not take the focus, or a phone would close its keyboard.
    return html`<ul id="completions" class="mono" role="listbox" tabindex="-1" aria-label=${words.completions}
        ?hidden=${count === 0} @mousedown=${(event: Event) => event.preventDefault()}>${this.#phrases.map(option)}</ul>
      <p class="unseen" aria-live="polite">${count > 0 ? words.completions_spoken : nothing}</p>`;
  }

  hostUpdated(): void {
    this.place();
    this.#find("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
  }

  /** Puts the list below the caret's line. */
  readonly place = (): void => {
    const [list, box] = [this.#find("#completions:not([hidden])"), this.#find(".field")];
    if (list && box) {
      const { offsetTop = 0, offsetHeight = 0 } =
        this.#find(`.lines > :nth-child(${this.#line})`) ?? {};
      list.style.top = `${Math.max(0, Math.min(offsetTop + offsetHeight - box.scrollTop, box.offsetHeight))}px`;
    }
  };

  /** Returns true if the key was meant for the list. */
  #obey({ key, ctrlKey, shiftKey, altKey, metaKey }: KeyboardEvent): boolean {
    const [count, phrase] = [this.#phrases.length, this.#phrases[this.#chosen]];
    const listens = count > 0 && !(ctrlKey || shiftKey || altKey || metaKey);
    // Tab finishes a word that is begun. Between words it leaves the field, as users of a keyboard need.
    const isInWord = this.#start < this.#field.selectionEnd;
    const phraseForTab = phrase ?? (isInWord ? this.#phrases[0] : undefined);
    if (key === " " && ctrlKey) {
      this.#open(true);
    } else if (listens && key === "ArrowDown") {
      this.#chosen = (this.#chosen + 1) % count;
    } else if (listens && key === "ArrowUp" && phrase) {
      this.#chosen -= 1;
    } else if (listens && key === "Enter" && phrase) {
      this.#accept(phrase);
    } else if (listens && key === "Tab" && phraseForTab) {
      this.#accept(phraseForTab);
    } else if (listens && key === "Escape") {
      this.close();
    } else {
      if (ctrlKey || metaKey || /^(Arrow|Page|Home|End)/.test(key)) {
        this.close();
      }
      return false;
    }
    return true;
  }

  #open(isRequested: boolean): void {
    const { value, selectionEnd } = this.#field;
    const before = value.slice(0, selectionEnd);
    const line = before.slice(before.lastIndexOf("\n") + 1);
    const endsLine = (value[selectionEnd] ?? "\n") === "\n";
    if (isRequested || (endsLine && line.trim() !== "")) {
      // The core changes only the last word.
      const kept = Math.max(line.lastIndexOf(" "), line.lastIndexOf(",")) + 1;
      this.#start = before.length - line.length + kept;
      this.#phrases = STORY_CORE.enter(() => storyCompletions(before)).map((whole) =>
        whole.slice(kept),
      );
    }
  }

  #accept(phrase: string): void {
    const field = this.#field;
    field.focus();
    field.setSelectionRange(this.#start, field.selectionEnd);
    // This command is deprecated, but every other way to insert text clears the history for undo.
    field.ownerDocument.execCommand("insertText", false, phrase);
  }

  get #line(): number {
    return this.#field.value.slice(0, this.#start).split("\n").length;
  }

  get #field() {
    return this.#find("#text") as HTMLTextAreaElement;
  }

  #find(selector: string) {
    return this.#host.renderRoot.querySelector<HTMLElement>(selector);
  }
}
