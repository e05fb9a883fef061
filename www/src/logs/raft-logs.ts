/**
 * `<raft-logs>`: a table of logs, drawn from the element's own text.
 *
 * ```html
 * <raft-logs answers>
 * a: 1 1 4
 * b: 1 1, crashed
 * c: 1
 * </raft-logs>
 * ```
 *
 * `docs/src/logs.md` is its reference. The core reads the text, answers the questions and records the runs.
 */
import { html, LitElement, nothing, type PropertyValues } from "lit";
import { guard } from "lit/directives/guard.js";
import controls from "../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../src/text/en/logs.json" with { type: "json" };
import type { FigureCell, Recording } from "../../pkg/raftarium.js";
import type { Theme } from "../canvas/palette.js";
import { fontScale } from "../canvas/pixels.js";
import { asSvgElement, themeAt } from "../canvas/still.js";
import { savePicture } from "../controls/save-picture.js";
import { say } from "../text/say.js";
import { anyDocument } from "../ui/any-document.js";
import { dialog } from "../ui/dialog.css.js";
import { dialogHeader } from "../ui/dialog.js";
import { defineOwnRem, inOwnRem } from "../ui/own-rem.js";
import { PageScheme } from "../ui/page-scheme.js";
import { Printout, printoutStyle } from "../ui/printout.js";
import { ownSize, palette, reset, shared } from "../ui/shared.css.js";
import { errorText } from "../wasm/errors.js";
import { loadCore } from "../wasm/load.js";
import { findingRow, type Guesses, NO_GUESSES, quizRows } from "./answers.js";
import { type Choice, type Demo, findingsOf, firstChoice, vote } from "./findings.js";
import { COLUMNS_MAX, Given } from "./given.js";
import { grid } from "./grid.js";
import { followLinks } from "./links.js";
import { filePicture, paperPicture, planOf, stillOf } from "./picture.js";
import { Player } from "./player.js";
import { questionsOf } from "./quiz.js";
import { logsStyle } from "./raft-logs.css.js";
import { Replay } from "./replay.js";
import { sheetOf } from "./scene.js";
import { writtenIn } from "./written.js";

/** A hidden element is laid out for the usual width, and a very narrow one is scaled down. */
const WIDTH = { usual: 700, least: 280 };

interface State {
  /** The author's table. */
  readonly written?: Given | undefined;
  /** The table with the reader's changes. */
  readonly given?: Given | undefined;
  /** The reason why there is no table. */
  readonly mistake?: string | undefined;
  readonly choice?: Choice | undefined;
  readonly guesses: Guesses;
  readonly status?: string | undefined;
  readonly showsAssumptions?: boolean | undefined;
  readonly laboratory?: Recording | undefined;
}

export class RaftLogs extends anyDocument(LitElement) {
  /** @internal */
  static override properties = {
    answers: { type: Boolean },
    editable: { type: Boolean },
    quiz: { type: Boolean },
    theme: { reflect: true },
  };
  /** @internal */
  static override styles = [reset, shared, ownSize, palette, dialog, printoutStyle, logsStyle].map(
    inOwnRem,
  );

  /** True to say whether the logs can occur, who can win, and which entries are safe. */
  declare answers: boolean | undefined;
  /** True if the reader may change the terms. */
  declare editable: boolean | undefined;
  /** True if the reader answers the questions first. */
  declare quiz: boolean | undefined;
  declare theme: "light" | "dark" | undefined;
  /** @internal The laboratory's dialog sets this. It then keeps the text, and opens the cluster itself. */
  declare onEdit: ((given: Given) => void) | undefined;

  #state: State = { guesses: NO_GUESSES };
  #colours: Theme | undefined;
  #width = WIDTH.usual;
  #connection: AbortController | undefined;
  readonly #player = new Player(this);
  readonly #printout = new Printout(this, () => {
    const { given } = this.#state;
    return given && asSvgElement(paperPicture(given, this.#reveals(given)));
  });
  readonly #internals = this.attachInternals();
  readonly #scheme = new PageScheme(this, (scheme) => {
    this.#internals.states.clear();
    this.#internals.states.add(scheme);
    this.#colours = undefined;
    this.requestUpdate();
  });
  /** The parser and frameworks add the text after the element has entered the page. */
  readonly #texts = new MutationObserver(() => this.#read());
  // Rendering changes the height, which an observer reports as an error within the same frame.
  readonly #sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#measure()));

  /** @internal */
  static define(): void {
    defineOwnRem(window);
    if (!customElements.get("raft-logs")) {
      customElements.define("raft-logs", RaftLogs);
    }
  }

  /** @internal */
  override connectedCallback(): void {
    super.connectedCallback();
    this.#connection = new AbortController();
    const { signal } = this.#connection;
    this.#scheme.follow();
    this.#sizes.observe(this);
    loadCore().then(
      () => signal.aborted || this.#begin(signal),
      (error) => this.#set({ mistake: say(words.not_loaded, { reason: errorText(error) }) }),
    );
  }

  /** @internal */
  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#connection?.abort();
    this.#scheme.leave();
    this.#sizes.disconnect();
    this.#texts.disconnect();
    this.#player.stop();
  }

  /** @internal */
  override updated(changed: PropertyValues): void {
    // The colours follow the attribute, which is reflected only after rendering.
    if (changed.has("theme")) {
      this.#colours = undefined;
      this.requestUpdate();
    }
  }

  /** @internal */
  override render() {
    const { given, mistake, status } = this.#state;
    const { replay } = this.#player;
    if (!given) {
      return html`<div class="figure unread">
        ${mistake === undefined ? nothing : html`<p class="bad" role="alert">${mistake}</p>`}
        <slot ?hidden=${this.onEdit !== undefined}></slot>
      </div>`;
    }
    return html`<div class="figure">
        ${this.#printout.place()} ${this.#picture(given)}
        <div class="below">
          ${this.#player.render()}
          <div class=${replay ? "on-paper" : nothing}>${this.#answers(given)}</div>
          <p class="unseen spoken" aria-live="polite">${replay?.sentences[replay.at]}</p>
          <p class="status" role="status">${status ?? nothing}</p>
        </div>
      </div>
      ${this.#tools(given)} ${this.#laboratory()}`;
  }

  #picture(given: Given) {
    this.#colours ??= themeAt(this);
    const theme = { ...this.#colours, ground: "none" };
    const width = this.#width;
    const { replay } = this.#player;
    const choice = this.#choice(given);
    const { sheet, emphasis } = replay?.picture() ?? this.#resting(given, choice);
    const plan = planOf(replay?.largest ?? sheet, theme, width);
    const edit = !replay && isOn(this.editable) ? this.#edit : undefined;
    const choose =
      edit || (!replay && this.#reveals(given))
        ? (choice: Choice) => this.#set({ choice })
        : undefined;
    return html`<div class="picture">
      <div aria-hidden="true">${asSvgElement(stillOf(sheet, plan, theme, width, emphasis))}</div>
      ${grid({ sheet, plan, width, choice, choose, edit })}
    </div>`;
  }

  /** Returns the picture's contents while no run plays. */
  #resting(given: Given, { row, index }: Choice) {
    const reveals = this.#reveals(given);
    const sheet = sheetOf(given, reveals);
    // The reader needs a free column to type in, and the focused field must not vanish.
    const typable = Math.min(sheet.first + COLUMNS_MAX - 1, Math.max(given.last + 1, index ?? 0));
    const entry = index !== undefined && given.entry({ row, index }) ? { row, index } : undefined;
    return {
      sheet: isOn(this.editable) ? { ...sheet, last: typable } : sheet,
      emphasis:
        reveals && given.answers.occurs !== false
          ? { row, entry, voters: given.answers.ballots[row]?.voters }
          : {},
    };
  }

  #answers(given: Given) {
    const { guesses, choice } = this.#state;
    const questions = isOn(this.quiz) ? questionsOf(given) : [];
    // After a quiz, the replies already hold the answers, until the reader asks about another replica or entry.
    const explains = this.#reveals(given) && (questions.length === 0 || choice !== undefined);
    const findings = explains ? findingsOf(given, this.#choice(given)) : [];
    return html`<div aria-live="polite">${findings.map((finding, at) => findingRow(finding, this.#play, at === 0))}</div>
      ${explains ? nothing : quizRows(questions, guesses, this.#guess, this.#play)}`;
  }

  #tools(given: Given) {
    const { written, guesses, showsAssumptions = false } = this.#state;
    const reveals = this.#reveals(given);
    const asks = isOn(this.answers) || isOn(this.quiz);
    const tool = (label: string, use: () => void, about?: string) =>
      html`<button class="quiet" aria-label=${about ?? nothing} @click=${use}>${label}</button>`;
    const save = async (hasAnswers: boolean) => {
      const name = `${this.id || "logs"}${hasAnswers ? "-answers" : ""}`;
      this.#set({ status: await savePicture(filePicture(given, hasAnswers), name, "SVG") });
    };
    const opens = !this.onEdit && (this.#player.replay || (reveals && given.answers.occurs));
    return html`<div class="tools">
        ${asks ? html`<button class="quiet" aria-expanded=${showsAssumptions} @click=${() => this.#set({ showsAssumptions: !showsAssumptions })}>${words.assumptions}</button>` : nothing}
        ${given.text === written?.text ? nothing : tool(words.reset, () => this.#restart(written))}
        ${guesses.given.length > 0 ? tool(words.quiz_again, () => this.#restart(given)) : nothing}
        ${opens ? tool(words.open, () => this.#open(given)) : nothing}
        <span>
          ${tool(words.save, () => save(reveals))}
          ${reveals ? tool(words.save_bare, () => save(false), words.save_bare_about) : nothing}
        </span>
      </div>
      ${asks ? html`<p class="small assumptions ${showsAssumptions ? "" : "on-paper"}">${given.sentences.assumptions.join(" ")}</p>` : nothing}`;
  }

  /** The laboratory opens over the page, because an embedding page has no address for one. */
  #laboratory() {
    const { laboratory } = this.#state;
    // Without the guard, each render would set the scenario again, and undo the reader's work.
    return laboratory
      ? html`<dialog aria-labelledby="title" @close=${() => this.#set({ laboratory: undefined })} @keydown=${(event: Event) => event.stopPropagation()}>
          ${dialogHeader(words.laboratory, controls.close, () => this.renderRoot.querySelector("dialog")?.close())}
          <raft-cluster paused .scenario=${guard([laboratory], () => laboratory)}></raft-cluster>
        </dialog>`
      : nothing;
  }

  #begin(signal: AbortSignal): void {
    this.#texts.observe(this, { childList: true, characterData: true, subtree: true });
    this.#measure();
    this.#read();
    followLinks(this, signal, (name, link) => this.#elect(name, link));
  }

  #measure(): void {
    const width = Math.max(WIDTH.least, Math.round(this.clientWidth / fontScale(this)));
    if (this.clientWidth > 0 && width !== this.#width) {
      this.#width = width;
      this.requestUpdate();
    }
  }

  #read(): void {
    try {
      const written = new Given(writtenIn(this));
      // A generator's scripts may decorate the text without changing the table.
      if (![this.#state.written?.text, this.#state.given?.text].includes(written.text)) {
        this.#show(written);
      }
      this.#set({ written, mistake: undefined });
    } catch (error) {
      this.#show(undefined);
      this.#set({ written: undefined, mistake: errorText(error) });
    }
  }

  #set(change: Partial<State>): void {
    this.#state = { ...this.#state, status: undefined, ...change };
    this.requestUpdate();
  }

  #show(given: Given | undefined): void {
    this.#player.stop();
    this.#set({ given, choice: undefined, guesses: NO_GUESSES });
  }

  /** Shows a table afresh. The button that asked for it disappears, so the focus moves on. */
  async #restart(given: Given | undefined): Promise<void> {
    this.#show(given);
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>(".options button, .tools button")?.focus();
  }

  /** True if the answers are shown. */
  #reveals(given: Given): boolean {
    return isOn(this.quiz)
      ? this.#state.guesses.given.length >= questionsOf(given).length
      : isOn(this.answers);
  }

  #choice(given: Given): Choice {
    return this.#state.choice ?? (this.#reveals(given) ? firstChoice(given) : { row: 0 });
  }

  readonly #edit = (cell: FigureCell, term: number | undefined) => {
    const before = this.#state.given;
    if (before && before.entry(cell)?.term !== term) {
      const given = before.withTerm(cell, term);
      this.#set({ given, guesses: NO_GUESSES });
      this.onEdit?.(given);
    }
    // A refused key must disappear from its field.
    this.requestUpdate();
  };

  readonly #guess = async (guesses: Guesses) => {
    const answered = this.#state.guesses.given.length;
    this.#set({ guesses, choice: undefined });
    await this.updateComplete;
    this.renderRoot.querySelectorAll<HTMLElement>(".question p")[answered]?.focus();
    this.renderRoot
      .querySelectorAll(".question")
      [answered + 1]?.scrollIntoView({ block: "nearest" });
  };

  readonly #play = (demo: Demo, opener?: HTMLElement) => {
    const { given } = this.#state;
    this.#attempt(() => given && this.#player.start(new Replay(given, demo), opener));
    void this.updateComplete.then(() =>
      this.renderRoot.querySelector(".figure")?.scrollIntoView({ block: "nearest" }),
    );
  };

  #elect(name: string, link?: HTMLElement): void {
    const { given } = this.#state;
    const row = given?.table.rows.findIndex((row) => row.name === name) ?? -1;
    this.#player.stop();
    if (given && row >= 0) {
      this.#set({ choice: { row } });
      this.#play(vote(given, row), link);
    } else {
      this.#set({ status: say(words.no_such_replica, { name }) });
    }
  }

  async #open(given: Given): Promise<void> {
    this.#attempt(() => this.#set({ laboratory: given.laboratory() }));
    await this.updateComplete;
    this.renderRoot.querySelector("dialog")?.showModal();
  }

  /** Starts a run, or says why there is none. */
  #attempt(start: () => void): void {
    try {
      start();
      this.#set({ status: undefined });
    } catch (error) {
      this.#set({ status: say(words.no_run, { reason: errorText(error) }) });
    }
  }
}

/** React passes the empty value of `answers=""` to the property. */
function isOn(flag: unknown): boolean {
  return flag === "" || Boolean(flag);
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-logs": RaftLogs;
  }
}
