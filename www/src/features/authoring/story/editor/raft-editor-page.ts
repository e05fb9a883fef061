/** `<raft-editor-page>`: the site's page “Write a story”. It adds examples, drafts and the address to the editor. */

import { css, html, LitElement, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../../../src/text/en/editor.json" with { type: "json" };
import logs from "../../../../../../src/text/en/logs.json" with { type: "json" };
import { currentLanguage } from "../../../../base/text/language.js";
import { say } from "../../../../base/text/say.js";
import { space } from "../../../../base/text/spacing.js";
import { errorText } from "../../../../base/wasm/errors.js";
import { type Recording, STORY_CORE, storyLink } from "../../../../base/wasm/stories.js";
import { anyLanguage } from "../../../../cluster/ui/any-language.js";
import { manual } from "../../../../cluster/ui/manual.js";
import { palette, shared } from "../../../../cluster/ui/styles/shared.css.js";
import { attributesIn } from "../../first-line.js";
import { PAPER_FIGURES } from "../../logs/examples.js";
import { figureIn, figureInFile } from "../link.js";
import { translatedExample } from "./captions.js";
import { Drafts } from "./drafts.js";
import { RaftEditor } from "./raft-editor.js";

export { TABLES } from "../../../../base/wasm/tables.js";

const FILES = import.meta.glob<string>(
  "../../../../../../src/extras/figures/story/examples/*.txt",
  {
    query: "?raw",
    import: "default",
    eager: true,
  },
);
const STORIES = Object.values(FILES);
const FIRST_TEXT = FILES["../../../../../../src/extras/figures/story/examples/figure-8.txt"] ?? "";

/** This fragment opens the newest draft. */
const BARE = "#story";
/** The address waits for a pause in typing, because browsers refuse frequent changes. */
const ADDRESS_MS = 600;

const style = css`
  :host {
    --_rem: 1rem;
    min-height: calc(100dvh - 3.5rem);
    padding: 1rem max(clamp(0.75rem, 2.5vw, 2rem), 50% - 44rem);
    background: var(--_ground);
  }
  header, .start {
    display: flex;
    gap: 0 0.75rem;
    align-items: baseline;
  }
  header {
    flex-wrap: wrap;
    margin-block-end: 0.75rem;
  }
  h2 {
    font-size: 1.375rem;
  }
  a {
    color: var(--_accent);
  }
  .start {
    white-space: nowrap;
  }
  select {
    flex: 1;
    width: 0;
  }
  [role="alert"] {
    color: var(--_danger);
  }
`;

/** It dispatches `raft-watch` with the cluster that the laboratory should open. */
export class RaftEditorPage extends anyLanguage(LitElement) {
  static override properties = { text: { state: true }, failure: { state: true } };
  static override styles = [shared, palette, style];

  declare private text: string;
  /** The reason why the address could not be opened. */
  declare private failure: string | undefined;
  readonly #drafts = new Drafts();
  /** The text that a link has brought, unless this page has written that address for its author. */
  #received: string | undefined;
  #pause: ReturnType<typeof setTimeout> | undefined;

  /** `STORY_CORE` must be loaded. */
  static define(): void {
    RaftEditor.define();
    if (!customElements.get("raft-editor-page")) {
      customElements.define("raft-editor-page", RaftEditorPage);
    }
  }

  constructor() {
    super();
    this.#followAddress();
    window.addEventListener("popstate", () => this.#followAddress());
  }

  /** Shows the text of a dropped file. The author's earlier text stays among the drafts. */
  open(text: string): void {
    this.#read(() => figureInFile(text));
    if (this.failure === undefined) {
      this.#show(this.text);
    }
  }

  override render() {
    const warning = this.failure ?? (this.#drafts.areKept ? undefined : words.not_kept);
    const start = (detail: Recording) =>
      this.dispatchEvent(new CustomEvent("raft-watch", { detail }));
    return html`<header>
        <h2>${words.title}</h2>
        <p class="muted">${words.about}${space()}${manual("stories", words.manual)}</p>
      </header>
      <raft-editor form="block" .text=${this.text} .received=${this.#received} .base=${location.href.split(/[?#]/)[0]} .shownAs=${shownAs} .onEdit=${this.#edit} .onStart=${start}>
        ${warning ? html`<p role="alert">${warning}</p>` : nothing} ${this.#choices()}
      </raft-editor>`;
  }

  #choices() {
    const { code } = currentLanguage();
    const stories = STORIES.map(titled).sort((a, b) => a.title.localeCompare(b.title, code));
    const tables = Object.entries(PAPER_FIGURES).map(([number, text]) => ({
      title: say(logs.figure_number, { number }),
      text,
    }));
    const groups = [
      { label: words.drafts, texts: this.#drafts.all.map(titled) },
      { label: words.stories, texts: stories },
      { label: words.tables, texts: tables },
    ].filter(({ texts }) => texts.length > 0);
    const shown = groups.flatMap(({ texts }) => texts).findLast(({ text }) => text === this.text);
    const option = (choice: { title: string; text: string }) =>
      html`<option value=${choice.text} .selected=${live(choice === shown)}>${choice.title}</option>`;
    return html`<div class="start">
      <label for="choices">${words.start_from}</label>
      <select id="choices" @change=${({ target }: Event) => this.#show((target as HTMLSelectElement).value)}>
        ${shown ? nothing : html`<option value=${this.text} .selected=${live(true)}>${titled(this.text).title}</option>`}
        ${groups.map(({ label, texts }) => html`<optgroup label=${label}>${texts.map(option)}</optgroup>`)}
      </select>
      <button @click=${() => this.#show("")}>${words.new}</button>
    </div>`;
  }

  /** A change in a table's figure rewrites its text, so the author's own wording stays as another draft. */
  readonly #edit = (text: string, isRewritten = false) => {
    this.#drafts.change(isRewritten ? "" : this.text, text);
    this.#show(text);
  };

  #show(text: string): void {
    this.text = text;
    this.failure = undefined;
    // Until the new link is written, a reload must not open the old one.
    if (location.hash !== BARE) {
      history.replaceState(null, "", BARE);
    }
    clearTimeout(this.#pause);
    this.#pause = setTimeout(() => this.#writeAddress(), ADDRESS_MS);
  }

  #writeAddress(): void {
    try {
      if (location.hash === BARE && this.text !== "") {
        const link = STORY_CORE.enter(() => storyLink(this.text));
        history.replaceState({ isAuthors: true }, "", `#${link}`);
      }
    } catch {
      // The text is too long for a link. The editor says so when the author asks for one.
    }
  }

  #followAddress(): void {
    this.failure = undefined;
    if (!/^#story\./i.test(location.hash)) {
      this.text ||= this.#drafts.all[0] ?? FIRST_TEXT;
      return;
    }
    this.#read(() => figureIn(location.hash).text);
    // An author who tries a link must see what its readers see, even if its text is a draft.
    this.#received = history.state?.isAuthors ? undefined : this.text;
  }

  #read(text: () => string): void {
    this.failure = undefined;
    try {
      // A text area has only one kind of line break.
      this.text = text().replaceAll(/\r\n?/g, "\n");
    } catch (error) {
      // Any other text could be mistaken for that of the link.
      this.text = "";
      this.failure = errorText(error);
    }
  }
}

function shownAs(text: string): string {
  return translatedExample(text, STORIES);
}

/** Names a text after its first line that is not a line of options. */
function titled(text: string) {
  const shown = shownAs(text);
  const rest = attributesIn(shown).size > 0 ? shown.trimStart().replace(/.*/, "") : shown;
  return { title: /[^\s#>].{0,70}/u.exec(rest)?.[0] ?? "", text };
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-editor-page": RaftEditorPage;
  }
  interface HTMLElementEventMap {
    "raft-watch": CustomEvent<Recording>;
  }
}
