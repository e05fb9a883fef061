/**
 * `<raft-editor>`: the text of a story or a table beside its figure. The site's page and the laboratory's
 * dialog both show it. They keep the text, and put their choice of examples into its slot.
 */

import { html, LitElement, nothing, type PropertyValues } from "lit";
import { classMap } from "lit/directives/class-map.js";
import { live } from "lit/directives/live.js";
import controls from "../../../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../../../src/text/en/editor.json" with { type: "json" };
import logs from "../../../../../../src/text/en/logs.json" with { type: "json" };
import { inLanguageOf } from "../../../../base/languages/languages.js";
import { sourceError } from "../../../../base/text/failures.js";
import { say, worded } from "../../../../base/text/say.js";
import { errorText } from "../../../../base/wasm/errors.js";
import { type Recording, STORY_CORE, storyLink } from "../../../../base/wasm/stories.js";
import { copyText } from "../../../../cluster/ui/clipboard.js";
import { definePart } from "../../../../cluster/ui/define.js";
import { download } from "../../../../cluster/ui/files/download.js";
import { shared } from "../../../../cluster/ui/styles/shared.css.js";
import type { Controller } from "../../../../model/controller.js";
import { asSvgText } from "../../../../picture/canvas/still.js";
import { attributesIn } from "../../first-line.js";
import type { Given } from "../../logs/given.js";
import { filePicture } from "../../logs/picture.js";
import { RaftLogs } from "../../logs/raft-logs.js";
import { clusterOf } from "../../logs/to-cluster.js";
import { DIRECTION, QUESTION } from "../lines.js";
import { type RaftStepDetail, RaftStory } from "../raft-story.js";
import { Completions } from "./completions.js";
import { editorStyle } from "./editor.css.js";
import { copyPng, savePng } from "./png.js";
import { hasPicture, type Reading, read } from "./reading.js";
import { fencedBlock, showsAnswers, storyTag, withAnswers } from "./take-away.js";

/** The figure waits for a pause in typing, because half a word is nearly always a mistake. */
const PAUSE_MS = 300;
const OPENING_COMMENTS = /^(?:\s*#.*\n)+/;

type Form = "block" | "tag" | "link";
/** Hands a picture to the author, and returns a sentence about the result. */
type Delivery = (name: string, svg: string) => string | Promise<string>;

export class RaftEditor extends LitElement {
  static override properties = {
    text: { attribute: false },
    form: {},
    received: { attribute: false },
    unfolded: { state: true },
    reading: { state: true },
    marked: { state: true },
    status: { state: true },
    givesAnswers: { state: true },
  };
  static override styles = [shared, editorStyle];

  declare text: string;
  /** The form in which the text is offered for copying. */
  declare form: Form;
  /** The address of the site. An embedded cluster has none, and so offers no link. */
  declare base: string | undefined;
  /** The text of a link from another author. Its reader comes for the figure. */
  declare received: string | undefined;
  declare onEdit: (text: string, isRewritten?: boolean) => void;
  /** Opens a table's cluster in the laboratory. */
  declare onStart: ((cluster: Recording) => void) | undefined;
  /** Returns a story in the reader's language, with the same lines. An edit begins from that text. */
  declare shownAs: ((text: string) => string) | undefined;
  /** The received text that the reader has asked to see. */
  declare private unfolded: string | undefined;
  declare private reading: Reading;
  /** The lines of the step that the figure shows. */
  declare private marked: RaftStepDetail | undefined;
  declare private status: string;
  /** The state of “With answers”. It follows the text's own option, until the author changes it. */
  declare private givesAnswers: boolean;
  /** The text that was typed last, until the figure shows it. */
  #typed: string | undefined;
  #pause: ReturnType<typeof setTimeout> | undefined;
  /** The last reading with a picture, while the text that is being typed has none. */
  #stale: Reading | undefined;
  readonly #completions = new Completions(this);

  static define(): void {
    RaftLogs.define();
    RaftStory.define();
    definePart("raft-editor", RaftEditor);
  }

  get #field() {
    return this.renderRoot.querySelector<HTMLTextAreaElement>("#text");
  }

  /** A line that is not understood is no mistake yet, while there are suggestions to finish it. */
  get #mistake() {
    const { mistake } = this.reading;
    const isUnfinished = !hasPicture(this.reading) && this.#completions.isOpenAt(mistake?.line);
    return isUnfinished ? undefined : mistake;
  }

  /** True if the reader is meant to answer the figure's questions. The figure itself saves the answers afterwards. */
  get #asksReader(): boolean {
    const { text } = this;
    return text === this.received && (QUESTION.test(text) || attributesIn(text).has("quiz"));
  }

  /** True if a link has brought a table whose author has left out the answers. */
  get #isBareTable(): boolean {
    const { text, table } = this.reading;
    const options = attributesIn(text);
    const asks = options.has("answers") || options.has("quiz");
    return table !== undefined && text === this.received && !asks;
  }

  /** True if the figure has answers, and the user may choose whether to take them away. */
  get #offersAnswers(): boolean {
    const { text, table } = this.reading;
    return (table !== undefined || QUESTION.test(text)) && !this.#asksReader && !this.#isBareTable;
  }

  #shown(text = this.text): string {
    return this.shownAs?.(text) ?? text;
  }

  languageChanged(): void {
    this.#read();
  }

  override willUpdate(changed: PropertyValues): void {
    if (changed.has("text") && this.text !== this.#typed) {
      this.#read();
      this.#stale = undefined;
      this.#completions.close();
      void this.#showStart();
    }
  }

  override render() {
    const { table, doubts } = this.reading;
    const mistake = this.#mistake;
    // The lines after a question give its answer away.
    const isFolded = this.#asksReader && this.unfolded !== this.text && !mistake;
    const looks = classMap({
      sides: true,
      received: this.received !== undefined,
      folded: isFolded,
    });
    return html`<div class=${looks}>
      <div class="source">
        <slot></slot>
        <label for="text">${words.text_field}</label>
        <div class="typing">${this.#lines()}${this.#completions.render()}</div>
        ${mistake ? html`<button id="mistake" title=${words.to_mistake} @click=${() => this.#select(mistake.line)}>${mistake.message}</button>` : nothing}
        ${doubts?.map((doubt) => html`<p class="doubt" role="note">${worded(doubt)}</p>`)}
        ${this.#stale ? html`<p class="unseen" role="alert">${mistake?.message}</p>` : nothing}
        ${table && this.onStart ? html`<button class="primary" @click=${() => this.#start(table)}>${logs.open}</button>` : nothing}
      </div>
      <div class="result" ?inert=${this.#stale !== undefined} @raft-ready=${this.#shareBase}>${this.#figure()}</div>
      <div class="take-away">${this.#takeAway()}</div>
      ${isFolded ? html`<div><button @click=${this.#unfold}>${words.show_text}</button></div>` : nothing}
    </div>`;
  }

  async #unfold(): Promise<void> {
    this.unfolded = this.text;
    await this.updateComplete;
    this.#field?.focus();
  }

  /** Lets a cluster that continues the figure make links to the site, such as those to exercises. */
  #shareBase(event: Event): void {
    const [cluster] = event.composedPath() as { controller?: Controller }[];
    if (cluster?.controller) {
      cluster.controller.set({ linkBase: this.base });
    }
  }

  /** Keeps the marked lines in sight. `scrollIntoView` would move the page as well. */
  override updated(changed: PropertyValues): void {
    const box = this.renderRoot.querySelector(".field");
    const line = this.renderRoot.querySelector<HTMLElement>(".now");
    if (changed.has("marked") && box && line && !box.matches(":focus-within")) {
      box.scrollTop = line.offsetTop - box.clientHeight / 3;
    }
  }

  /** A text area can't mark lines, so it lies over a marked copy of its text. */
  #lines() {
    const { steps } = this.reading;
    const mistake = this.#mistake;
    const { firstLine = 0, lastLine = 0 } = (steps?.length && this.marked) || {};
    const lines = this.#shown()
      .split("\n")
      .map((line, at) => {
        const looks = classMap({
          now: firstLine <= at + 1 && at + 1 <= lastLine,
          wrong: at + 1 === mistake?.line,
          caption: /^\s*[>＞》]/.test(line),
          asks: QUESTION.test(line),
          directs: DIRECTION.test(line),
          muted: /^\s*[#＃]/.test(line),
        });
        return html`<div class=${looks}>${line}</div>`;
      });
    return html`<div class="field mono" @scroll=${this.#completions.place}><div>
      <div class="lines" aria-hidden="true">${lines}</div>
      <textarea id="text" spellcheck="false" autocapitalize="off" autocorrect="off"
        aria-invalid=${mistake !== undefined} aria-describedby=${mistake ? "mistake" : nothing}
        aria-autocomplete="list" aria-controls="completions" aria-activedescendant=${this.#completions.chosenId ?? nothing}
        .value=${live(this.#shown())}
        @keydown=${this.#completions.press}
        @pointerdown=${this.#completions.close}
        @focusout=${this.#completions.close}
        @input=${this.#type}
        @compositionend=${this.#type}
        @blur=${this.#endTyping}
        @click=${this.#followCaret}
        @keyup=${({ key }: KeyboardEvent) => /^(Arrow|Page|Home|End)/.test(key) && this.#followCaret()}
      ></textarea>
    </div></div>`;
  }

  #figure() {
    const { text, tag, table } = this.#stale ?? this.reading;
    if (tag === "raft-story") {
      const mark = ({ detail }: CustomEvent<RaftStepDetail>) => {
        this.marked = detail;
      };
      return html`<raft-story .text=${this.#shown(text)} @raft-step=${mark}></raft-story>`;
    }
    // The comments at the top hold the table's options and its title.
    const comments = OPENING_COMMENTS.exec(text)?.[0] ?? "";
    const edit = (edited: Given) =>
      this.onEdit(comments + edited.text, this.text.trim() !== (comments + table?.text).trim());
    // A link opens this editor, so a quiz must ask first here too. An edit would make the reader the author.
    const isBare = this.#isBareTable;
    return tag
      ? html`<raft-logs ?answers=${!isBare} ?editable=${!isBare} ?quiz=${attributesIn(text).has("quiz")} .onEdit=${edit}>${text}</raft-logs>`
      : html`<p class="muted">${words.empty}</p>`;
  }

  #takeAway() {
    const { value = "", refusal } = this.#wrapped();
    const labels = formLabels();
    const forms = (Object.keys(labels) as Form[]).filter((form) => form !== "link" || this.base);
    const choose = (form: Form) => {
      this.form = form;
      this.status = "";
    };
    const chooseAnswers = ({ target }: Event) => {
      this.givesAnswers = (target as HTMLInputElement).checked;
      this.status = "";
    };
    return html`<div class="row" role="group" aria-label=${words.take_away}>
        ${forms.map((form) => html`<button aria-pressed=${form === this.form} @click=${() => choose(form)}>${labels[form].name}</button>`)}
        <label ?hidden=${!this.#offersAnswers}><input type="checkbox" .checked=${this.givesAnswers} @change=${chooseAnswers} />${words.with_answers}</label>
      </div>
      <label for="wrapped">${labels[this.form].about}</label>
      <textarea id="wrapped" class="mono" rows="3" readonly .value=${value}></textarea>
      <div class="row">
        <button class="primary" ?disabled=${value === ""} @click=${this.#copy}>${labels[this.form].copy}</button>
        <p role="status">${refusal ?? this.status}</p>
      </div>
      ${this.#pictures()}`;
  }

  #pictures() {
    const offer = (label: string, deliver: Delivery) =>
      html`<button ?disabled=${!hasPicture(this.reading)} @click=${() => this.#deliver(deliver)}>${label}</button>`;
    return html`<div class="row">
      ${offer(words.svg, (name, svg) => download(`${name}.svg`, "image/svg+xml", svg))}
      ${offer(words.png, savePng)} ${offer(words.copy_png, (_, svg) => copyPng(svg))}
    </div>`;
  }

  /** Returns the text in the chosen form, or the reason why it has no such form. */
  #wrapped(): { value?: string; refusal?: string } {
    const { text, tag, table, steps } = this.reading;
    if (!tag) {
      return {};
    }
    const asChosen = (text: string) =>
      this.#offersAnswers ? withAnswers(text, this.givesAnswers) : text;
    // A block or a tag has the translated captions. A link is the same in every language.
    const shown = asChosen(this.#shown(text));
    if (this.form === "block") {
      return { value: fencedBlock(tag, shown) };
    }
    if (this.form === "tag") {
      return { value: steps ? storyTag(shown) : (table?.tag(attributesIn(shown)) ?? "") };
    }
    try {
      return { value: `${this.base}#${STORY_CORE.enter(() => storyLink(asChosen(text)))}` };
    } catch (error) {
      return { refusal: say(words.no_link, { reason: sourceError(error) }) };
    }
  }

  #type(event: InputEvent | CompositionEvent): void {
    this.#typed = this.#field?.value ?? "";
    this.text = this.#typed;
    this.onEdit(this.text);
    clearTimeout(this.#pause);
    // The letters in an input method are not yet the text that the author means.
    if (!(event instanceof InputEvent && event.isComposing)) {
      this.#pause = setTimeout(() => this.#endTyping(), PAUSE_MS);
    }
    this.#completions.follow(event);
  }

  #endTyping(): void {
    if (this.#typed !== undefined) {
      this.#read();
      this.#followCaret();
    }
  }

  #read(): void {
    this.#typed = undefined;
    const last = this.#stale ?? this.reading;
    if (!this.reading || showsAnswers(this.reading.text) !== showsAnswers(this.text)) {
      this.givesAnswers = showsAnswers(this.text);
    }
    this.reading = inLanguageOf(this, () => read(this.text));
    const isUnfinished = this.reading.mistake && !hasPicture(this.reading);
    this.#stale = isUnfinished && last && hasPicture(last) ? last : undefined;
    this.status = "";
  }

  #followCaret(): void {
    void this.#showLine(this.#shown().slice(0, this.#field?.selectionStart).split("\n").length);
  }

  /** Another story begins at its first step, with all its questions open. */
  async #showStart(): Promise<void> {
    await this.#showLine(1);
    this.renderRoot.querySelector("raft-story")?.player?.stopAt({ step: 1, isOpen: true });
  }

  /** Shows the step that has this line, or else the last one. */
  async #showLine(line: number): Promise<void> {
    await this.updateComplete;
    const story = this.renderRoot.querySelector("raft-story");
    await story?.ready;
    const { steps = [] } = this.reading;
    if (story && steps.length > 0) {
      story.step = steps.findIndex(({ last_line }) => line <= last_line) + 1 || steps.length;
    }
  }

  #select(line = 1): void {
    const lines = this.#shown().split("\n").slice(0, line);
    const end = lines.join("\n").length;
    this.#field?.setSelectionRange(end - (lines.at(-1)?.length ?? 0), end);
    this.#field?.focus();
    this.renderRoot.querySelector(".wrong")?.scrollIntoView({ block: "nearest" });
    this.#followCaret();
  }

  #start(table: Given): void {
    try {
      this.onStart?.(clusterOf(table));
    } catch (error) {
      this.status = say(logs.no_run, { reason: errorText(error) });
    }
  }

  async #deliver(deliver: Delivery): Promise<void> {
    const { table } = this.reading;
    const story = this.renderRoot.querySelector("raft-story");
    await story?.ready;
    const answers = this.givesAnswers && this.#offersAnswers;
    const svg = table ? asSvgText(filePicture(table, answers)) : story?.svg({ answers });
    const name = table ? `logs${answers ? "-answers" : ""}` : "story";
    this.status = svg ? await deliver(name, svg) : words.too_large;
  }

  async #copy(): Promise<void> {
    const field = this.renderRoot.querySelector<HTMLTextAreaElement>("#wrapped");
    const isCopied = await copyText(field?.value ?? "", field);
    this.status = isCopied ? controls.on_the_clipboard : controls.copy_from_the_field;
  }
}

function formLabels() {
  return {
    block: { name: words.block, about: words.block_field, copy: words.copy_block },
    tag: { name: words.tag, about: logs.tag_field, copy: logs.copy_tag },
    link: { name: words.link, about: words.link_field, copy: words.copy_link },
  };
}
