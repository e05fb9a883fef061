/**
 * `<raft-story>`: a story in a few lines of text, which a real cluster acts out.
 *
 * `docs/src/element.md` is its reference. This file holds its public interface. Everything else is in `player.ts`,
 * which is downloaded when the first story enters a page.
 */

import { css, html, LitElement, nothing } from "lit";
import type { StoryError } from "../../../../pkg/raftarium.js";
import { inLanguageOf, loadLanguage } from "../../../base/languages/languages.js";
import { Lazy } from "../../../base/loading/lazy.js";
import { STORIES_MODULE } from "../../../base/wasm/modules.js";
import { anyDocument } from "../../../cluster/ui/any-document.js";
import { keepUsedKeys } from "../../../cluster/ui/host-keys.js";
import { defineOwnRem, inOwnRem } from "../../../cluster/ui/own-rem.js";
import { PageScheme } from "../../../cluster/ui/page-scheme.js";
import { notLoadedText, retryButton } from "../../../cluster/ui/retry.js";
import { ownSize, palette, reset, shared } from "../../../cluster/ui/styles/shared.css.js";
import { isOn } from "../logs/unread.js";
import { writtenIn } from "../logs/written.js";
import { QUESTION } from "./lines.js";
import type { StoryPlayer } from "./player.js";

/** The detail of a `raft-step` event. Its numbers are 0 if the story has no steps. */
export interface RaftStepDetail {
  readonly step: number;
  readonly steps: number;
  /** The step's lines in the text, from 1. */
  readonly firstLine: number;
  readonly lastLine: number;
  /** The reason why the story stops early, whichever step is shown. */
  readonly error: StoryError | undefined;
}

/** @internal */
export const STORY_PLAYER = new Lazy(async () => {
  // The wasm downloads beside the script.
  STORIES_MODULE.prefetch();
  await (await import("./player.js")).definePlayer();
});

const style = css`
  :host {
    --_rem: 1em;
    /* With font-size alone, Chromium takes that unit from the font of the parent. */
    font: medium/1.45 var(--_font);
    container-type: inline-size;
    width: 100%;
    margin-block: 1em;
  }
  .unread {
    height: 28rem;
    padding: 1rem 1.25rem;
    overflow: auto;
    border-radius: 16px;
    background: var(--raft-ground, var(--_panel));
    font-size: 0.875rem;
  }
  slot, .opening {
    display: block;
    font-family: var(--_mono);
    white-space: pre-line;
  }
`;

/**
 * @attr {string} lang - The language, such as `zh-Hans`. The default is that of the nearest element with `lang`.
 * @fires {CustomEvent<RaftStepDetail>} raft-step - The story has been read, shows another step, or reveals answers.
 */
export class RaftStory extends anyDocument(LitElement) {
  /** @internal */
  static override properties = {
    text: { attribute: false, noAccessor: true },
    step: { type: Number, noAccessor: true },
    theme: { reflect: true },
    range: { reflect: true },
    width: { reflect: true },
    view: { reflect: true },
    layout: { reflect: true },
    print: { reflect: true },
    hide: { reflect: true },
    answers: {
      type: Boolean,
      reflect: true,
      converter: { toAttribute: (flag: unknown) => (isOn(flag) ? "" : null) },
    },
  };
  /** @internal */
  static override styles = [reset, shared, ownSize, palette, style].map(inOwnRem);

  declare theme: "light" | "dark" | undefined;
  /** The steps that are shown, such as `2` or `2-4`. */
  declare range: string | number | undefined;
  /** The width of the file, and the greatest width on screen and on paper, such as `600` or `12cm`. */
  declare width: string | number | undefined;
  /** With `logs`, the picture has no messages. */
  declare view: "lifelines" | "logs" | undefined;
  /** With `slide`, each step is one large picture, without buttons. */
  declare layout: "page" | "slide" | undefined;
  /** The view on paper alone. */
  declare print: "lifelines" | "logs" | undefined;
  /** The parts that are left out, such as `commits,legend,store,voters`. */
  declare hide: string | undefined;
  /** True to show the answers to the story's questions without asking. */
  declare answers: boolean | undefined;
  /** @internal True for a table's run, which has no author to read its doubts. */
  declare isGenerated: boolean | undefined;
  /** @internal */
  readonly languagePart = "all";
  /** @internal */
  player: StoryPlayer | undefined;

  #text: string | undefined;
  #firstStep: number | undefined;
  /** The reason why the player could not be downloaded. */
  #failure: string | undefined;
  #becomeReady = () => {};
  /** Resolves when the story or its mistake is first shown. */
  readonly ready = new Promise<void>((resolve) => {
    this.#becomeReady = resolve;
  });
  /** The parser and frameworks add the text after the element has entered the page. */
  readonly #texts = new MutationObserver(() =>
    this.player ? this.player.read(this.text) : this.requestUpdate(),
  );
  readonly #internals = this.attachInternals();
  readonly #scheme = new PageScheme(this, (scheme) => {
    this.#internals.states.clear();
    this.#internals.states.add(scheme);
    this.requestUpdate();
  });

  constructor() {
    super();
    keepUsedKeys(this);
  }

  /** @internal */
  static define(): void {
    defineOwnRem(window);
    if (!customElements.get("raft-story")) {
      customElements.define("raft-story", RaftStory);
    }
  }

  /** @internal The frames open links through this class, because their own script has no core. */
  static async figureIn(address: string) {
    STORY_PLAYER.prefetch();
    const { figureIn, STORY_CORE } = await import("./link.js");
    await STORY_CORE.load();
    return figureIn(address);
  }

  /** The story, which is the element's content until this is set. Setting it keeps the step where possible. */
  get text(): string {
    return this.#text ?? writtenIn(this);
  }

  set text(text: string | undefined) {
    this.#text = text;
    this.player?.read(this.text);
  }

  /** The current step, from 1. Setting it shows the end of that step at once. */
  get step(): number {
    return this.player?.step ?? this.#firstStep ?? 1;
  }

  set step(step: number) {
    this.#firstStep = Math.max(1, Math.trunc(step) || 1);
    this.player?.show(this.#firstStep);
  }

  /** The number of steps. It is 0 until the story is ready. */
  get steps(): number {
    return this.player?.steps ?? 0;
  }

  /** Reveals the answers to this step's questions, or else plays the next step. Returns false at the end. */
  next(): boolean {
    return this.player?.move(1) ?? false;
  }

  /** Shows the end of the previous step. Returns false if there is none. */
  previous(): boolean {
    return this.player?.move(-1) ?? false;
  }

  /** Turns the current step into a live cluster, as “Take over from here” does. */
  async takeOver(): Promise<void> {
    await this.ready;
    await this.player?.takeOver(true);
  }

  /**
   * Returns an SVG file with a panel for each step, or an empty text until the story is ready. Without answers, the
   * file ends at the first question. By default it has them once the screen shows them all.
   */
  svg(options?: { answers?: boolean }): string {
    // An option that has just been set is not an attribute yet.
    if (this.player) {
      this.performUpdate();
    }
    return this.player?.svg(options?.answers) ?? "";
  }

  /** @internal */
  override connectedCallback(): void {
    super.connectedCallback();
    this.#scheme.follow();
    this.#texts.observe(this, { childList: true, characterData: true, subtree: true });
    void this.#download();
  }

  /** @internal */
  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#scheme.leave();
    this.#texts.disconnect();
  }

  /** @internal The player reads the attributes, which are reflected only after rendering. */
  override updated(): void {
    this.player?.readOptions();
  }

  /** @internal */
  override render() {
    return (
      this.player ??
      html`<div class="unread" tabindex="0">${this.#failure ? html`<p role="alert">${this.#failure}</p>${retryButton()}` : nothing}${this.#source()}</div>`
    );
  }

  /** The text is shown in place of the player, but only up to its first question. */
  #source() {
    const [opening, rest] = writtenIn(this).split(QUESTION);
    return rest === undefined ? html`<slot></slot>` : html`<p class="opening">${opening}</p>`;
  }

  async #download(): Promise<void> {
    const language = loadLanguage(this, this.languagePart);
    await STORY_PLAYER.loadOrReport((error) => {
      this.#failure = inLanguageOf(this, () => notLoadedText(error));
      this.requestUpdate();
    });
    await language;
    const hasFocus = this.matches(":focus-within");
    if (!this.player) {
      this.player = document.createElement("raft-story-player") as StoryPlayer;
      if (this.#firstStep) {
        this.player.show(this.#firstStep);
      }
      // The player's first event must find it in the page.
      this.requestUpdate();
      this.performUpdate();
    }
    this.player.read(this.text);
    // The text's first line may name another language.
    if (this.player.lang) {
      await loadLanguage(this.player, this.languagePart);
    }
    await this.player.updateComplete;
    if (hasFocus) {
      this.player.focus();
    }
    this.#becomeReady();
  }
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-story": RaftStory;
  }
  interface GlobalEventHandlersEventMap {
    "raft-step": CustomEvent<RaftStepDetail>;
  }
}
