/** The inside of `<raft-story>`: its picture, its steps and its controls. */

import { html, LitElement, nothing, unsafeCSS } from "lit";
import { live } from "lit/directives/live.js";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import logs from "../../../../../src/text/en/logs.json" with { type: "json" };
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import { inLanguageOf } from "../../../base/languages/languages.js";
import { say } from "../../../base/text/say.js";
import { errorText } from "../../../base/wasm/errors.js";
import {
  type PlayerMarkup,
  performStory,
  STORY_CORE,
  type StoryPerformance,
  takeOverStory,
} from "../../../base/wasm/stories.js";
import { definePart } from "../../../cluster/ui/define.js";
import { download } from "../../../cluster/ui/files/download.js";
import { backIcon } from "../../../cluster/ui/icons.js";
import { keepArrowKeys } from "../../../cluster/ui/keys.js";
import { Printout } from "../../../cluster/ui/printout.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import type { Controller } from "../../../model/core/controller.js";
import { OWN_REM } from "../../../picture/canvas/pixels.js";
import { themeAt } from "../../../picture/canvas/still.js";
import { reportDoubts } from "../doubts.js";
import { controlsStyle } from "./controls.css.js";
import {
  buttonIn,
  pressButton,
  type StoryActions,
  showControls,
  showGuesses,
  spokenQuestions,
} from "./controls.js";
import { type Guess, Guesses, type Stop, stopsOf } from "./guesses.js";
import { PROSE } from "./lines.js";
import { DEFAULT_OPTIONS, optionsOf } from "./options.js";
import { legendBefore, panelsOf, screenOf, svgFileOf } from "./pictures.js";
import { playerStyle } from "./player.css.js";
import { errorRemark, ruleBars } from "./player-parts.js";
import type { RaftStepDetail, RaftStory } from "./raft-story.js";
import { reserveRoom, spareRoom } from "./room.js";
import { captions, narration, spoken } from "./step-list.js";
import { stepperStyle } from "./stepper.css.js";
import { Stepper, stepByArrows } from "./stepper.js";
import { knownSteps, type Step, stepsOf } from "./steps.js";
import { changedRules, continuation } from "./take-over.js";

/** The number of the picture's units in the element's own `rem`. */
const REM = 16;
/** A hidden element is laid out for this width. */
const USUAL_WIDTH = 700;
/** The core draws this many steps before and after the current one. */
const NEARBY_STEPS = 10;
/** The room of a step's number, and of the other controls in its row. Without that room, the steps have a slider. */
const NUMBERS = { each: 40, others: 330 };

export async function definePlayer(): Promise<void> {
  await STORY_CORE.load();
  definePart("raft-story-player", StoryPlayer);
}

export class StoryPlayer extends LitElement implements StoryActions {
  static override styles = [shared, unsafeCSS(stepperStyle), unsafeCSS(controlsStyle), playerStyle];

  readonly languagePart = "all";
  #text: string | undefined;
  /** True while the reader has switched the broken rules back on. */
  #isMended = false;
  #story: StoryPerformance | undefined;
  #options = DEFAULT_OPTIONS;
  /** The core's buttons, which arrive with the pictures. */
  #markup: PlayerMarkup | undefined;
  /** The steps in the author's range, until they must be drawn again. Only those near the current one have a picture. */
  #drawn: readonly Step[] = [];
  #isDrawn = false;
  readonly #guesses = new Guesses();
  /** The steps for which room has been reserved. */
  #reserved: readonly Step[] | undefined;
  /** The step that was last chosen. It outlasts a text that has fewer steps for a while. */
  #wanted: number | undefined;
  #showsNarration = false;
  /** The recording of the live cluster, while the reader has taken over. */
  #recording: string | undefined;
  /** True while that cluster shows an exercise as students will see it. */
  #isTrying = false;
  #panels: readonly string[] = [];
  #status = "";
  #width = USUAL_WIDTH;
  #scrolledTo: HTMLElement | null = null;
  readonly #stepper = new Stepper(() => this.requestUpdate());
  readonly #forcedColours = matchMedia("(forced-colors: active)");
  // Rendering changes the height, which an observer reports as an error within the same frame.
  readonly #sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#measure()));
  readonly #printout: Printout = new Printout(this, () => {
    this.#drawPanels();
    this.performUpdate();
    return undefined;
  });

  get step(): number {
    const [first, last] = this.range;
    return Math.min(Math.max(first, this.#wanted ?? this.#options.step ?? 1), last);
  }

  get steps(): number {
    return this.#story?.steps.length ?? 0;
  }

  /** The first and the last step that the reader can reach. */
  get range(): readonly [number, number] {
    return this.#options.range ?? [1, this.steps];
  }

  /** The first step that waits for the reader's guess. */
  get openStep(): number | undefined {
    return this.#open?.number;
  }

  get stops(): Stop[] {
    return stopsOf(this.#all, !this.#options.answers);
  }

  read(text: string): void {
    if (text !== this.#text) {
      // A change of language rewrites the title and the captions, and must not undo what the reader did.
      const [before, after] = [this.#text, text].map((it) => it?.replaceAll(PROSE, "$1"));
      const recording = this.#recording;
      this.#text = text;
      if (before !== after) {
        this.#guesses.askAgainFrom(1);
      }
      this.#perform(before === after && this.#isMended);
      this.#recording = before === after ? recording : undefined;
    }
  }

  /** Shows a step before or after its answers. */
  stopAt({ step, isOpen }: Stop): void {
    this.#guesses[isOpen ? "askAgainFrom" : "skipThrough"](step);
    this.#wanted = step;
    this.#rest();
    this.#announce();
  }

  /** Shows the end of a step, and skips the questions before it. */
  show(step: number): void {
    const before = this.step;
    this.#wanted = step;
    this.#rest();
    if (this.step !== before) {
      this.#announce();
    }
  }

  /** Plays a step from its beginning, unless the reader prefers reduced motion. */
  play(number: number): void {
    this.show(number);
    this.#stepper.play();
  }

  /** Reveals open answers, plays the next step, or shows the previous one. Returns false if there is none. */
  move(by: 1 | -1): boolean {
    if (by > 0 && this.#skipQuestions()) {
      return true;
    }
    const step = this.step + by;
    const exists = step >= this.range[0] && step <= this.range[1];
    if (exists) {
      this[by > 0 ? "play" : "show"](step);
    }
    return exists;
  }

  guess(question: number, guess: Guess): void {
    this.#guesses.give(this.step, question, guess);
    this.#rest();
    if (this.openStep !== this.step) {
      this.#announce();
    }
  }

  toggleNarration(): void {
    this.#showsNarration = !this.#showsNarration;
    this.requestUpdate();
  }

  svg(answers = !this.#open): string {
    const options = { ...this.#options, answers };
    return this.#callCore((text, isMended) => svgFileOf(text, isMended, options)) ?? "";
  }

  /** Downloads the SVG file, and returns a sentence about the result. */
  save(answers?: boolean): string {
    const svg = this.svg(answers);
    return svg ? download(`${this.#tag?.id || "story"}.svg`, "image/svg+xml", svg) : this.#status;
  }

  /** Follows a change of the tag's attributes or colours. */
  readOptions(): void {
    if (this.#story) {
      const reach = () => String([this.range, this.#options.answers]);
      const before = reach();
      this.#applyOptions();
      if (reach() !== before) {
        this.#rest();
        this.#announce();
      }
    }
  }

  languageChanged(): void {
    this.#redraw();
  }

  override focus(): void {
    (buttonIn(this.renderRoot, "next") ?? this.#find(".story"))?.focus({ preventScroll: true });
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#sizes.observe(this);
    this.#forcedColours.addEventListener("change", this.#redraw);
    this.#measure();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#sizes.disconnect();
    this.#forcedColours.removeEventListener("change", this.#redraw);
    this.#stepper.finish();
  }

  override willUpdate(): void {
    if (this.steps > 0 && !this.#drawn[this.step - this.range[0]]?.drawn.picture) {
      this.#draw();
    }
    const open = this.#open;
    if (open && open.number > this.step) {
      open.earlierLegend ??= this.#callCore((text, isMended) =>
        legendBefore(
          open.number,
          text,
          isMended,
          { ...this.#options, width: this.#width },
          themeAt(this),
        ),
      );
    }
    // The focused choice is about to disappear.
    if (open?.number !== this.step && this.#find(".raft-choices :focus")) {
      this.focus();
    }
  }

  override updated(): void {
    if (this.#reserved !== this.#drawn && !this.#recording) {
      this.#reserved = this.#drawn;
      reserveRoom(this.renderRoot, this.#drawn);
    }
    this.#stepper.attach(this.#find(".picture"));
    this.#showState();
    const state = this.#find(".state");
    state?.setAttribute("role", "img");
    state?.setAttribute("aria-label", this.#current?.drawn.description ?? "");
    // `scrollIntoView` would also move the page.
    const told = this.#find(".narration [aria-current]");
    if (told !== this.#scrolledTo) {
      told?.parentElement?.scrollTo(0, told.offsetTop);
      this.#scrolledTo = told;
    }
  }

  override render() {
    const [story, step] = [this.#story, this.#current];
    const press = (event: KeyboardEvent) => stepByArrows(event, (by) => this.move(by));
    const save = (answers?: boolean) => {
      this.#status = this.save(answers);
    };
    const click = (event: Event) => pressButton(event, this, this.#stepper);
    // The reason for an error may give an answer away.
    const error = story && !this.#open ? errorRemark(story, this.#text, this.#isMended) : nothing;
    // Safari does not focus a clicked button, but the nearest element around it that has a `tabindex`.
    return html`${story && this.#recording ? this.#cluster(story, this.#recording) : nothing}
      <div class="story" tabindex="-1" role="group" aria-label=${words.story} ?hidden=${this.#recording} @keydown=${press} @click=${click}>
        <div class="figure">
          ${story && ruleBars(story, this.#isMended, () => this.#switchRules())} ${step && this.#stage(step)}
          ${error}
        </div>
        <div class="tools">
          <p role="status">${this.#status || (step ? words.real : "")}</p>
          ${step && unsafeHTML(this.#markup?.tools)}
          <button class="quiet" ?hidden=${!step} @click=${() => save()}>${logs.save}</button>
          ${this.#firstAsking ? html`<button class="quiet" aria-label=${logs.save_bare_about} @click=${() => save(false)}>${logs.save_bare}</button>` : nothing}
        </div>
        ${step && narration(this.#known, step, this.#showsNarration)}
      </div>
      ${this.#panels.length > 0 ? html`<div class="paper">${unsafeHTML(this.#panels.join(""))}</div>` : nothing}`;
  }

  #stage(step: Step) {
    const [first, last] = this.range;
    const legend = this.#open && !step.isOpen ? this.#open.earlierLegend : step.legend;
    return html`<div class="drawing">${unsafeHTML(step.drawn.picture)}<div class="legends" aria-hidden="true">${unsafeHTML(legend)}</div></div>
      ${captions(this.#known, step, this.#stepper.motion === "ended")} ${spareRoom(this.#drawn, step)}
      <div class="controls">
        ${first < last ? html`<div class="numbers">${this.#numbers()}</div>` : nothing}
        ${this.#drawn.some(({ drawn }) => drawn.columns > 0) ? unsafeHTML(this.#markup?.playback) : nothing}
        ${first < last ? unsafeHTML(this.#markup?.back_and_next) : nothing}
        <p class="unseen" aria-live="polite">${say(words.step_spoken, { step: this.step, steps: this.steps, text: spoken(step.performed) })} <span class="spoken"></span></p>
      </div>`;
  }

  /** Brings the core's markup in line with the player. */
  #showState(): void {
    const story = this.#find(".story");
    const spoken = this.#find(".spoken");
    if (!story || !spoken) {
      return;
    }
    const [first, last] = this.range;
    showControls(story, {
      motion: this.#stepper.motion,
      hasPrevious: this.step > first,
      hasNext: this.step < last || this.openStep === this.step,
      showsNarration: this.#showsNarration,
    });
    showGuesses(story, (question) => this.#guesses.at(this.step, question));
    // A screen reader would repeat a text that is set again.
    const text = spokenQuestions(story);
    if (spoken.textContent !== text) {
      spoken.textContent = text;
    }
  }

  #numbers() {
    const { step, steps } = this;
    const [first, last] = this.range;
    if (this.#drawn.length * NUMBERS.each + NUMBERS.others > this.#width) {
      const slide = ({ target }: Event) => this.show((target as HTMLInputElement).valueAsNumber);
      return html`<input type="range" min=${first} max=${last} aria-label=${words.steps} .value=${live(String(step))}
          @input=${slide} @keydown=${keepArrowKeys} />
        <span aria-hidden="true">${step} / ${last}</span>`;
    }
    const known = this.#known;
    // Tab skips the numbers, because Back and Next reach every step.
    return this.#drawn.map(
      (
        { number },
        at,
      ) => html`<button class=${number <= step ? "past" : nothing} tabindex="-1" title=${known[at]?.performed.caption ?? nothing}
        aria-label=${say(words.step, { step: number, steps })} aria-pressed=${number === step} @click=${() => this.show(number)}
      >${number}</button>`,
    );
  }

  #cluster({ names }: StoryPerformance, recording: string) {
    const name = ({ target }: Event) =>
      (target as { controller?: Controller }).controller?.showAliases(names);
    // The cluster's shortcuts must not reach a page or a laboratory around it.
    const keep = (event: KeyboardEvent) => event.key.length === 1 && event.stopPropagation();
    const learn = (event: Event) => {
      event.stopPropagation();
      this.#tryExercise(true);
    };
    const isTrying = this.#isTrying;
    return html`<div class="live" @keydown=${keep}>
      <div class="bar">
        <p>${continuation(this.step, names)} <span class="muted">${changedRules(recording)}</span></p>
        <button @click=${() => (isTrying ? this.#tryExercise(false) : this.takeOver(false))}>${backIcon}${isTrying ? words.stop_trying : words.leave}</button>
      </div>
      <raft-cluster paused level="steps" layout=${isTrying ? nothing : "rows"} parts=${isTrying ? "guide" : "ring logs stores form"}
        .scenario=${recording} @raft-ready=${name} @raft-learn=${learn}></raft-cluster>
    </div>`;
  }

  #tryExercise(isTrying: boolean): void {
    this.#isTrying = isTrying;
    this.requestUpdate();
    this.#find(".live button")?.focus();
  }

  /** The steps in the range. Their questions arrive with the pictures. */
  get #all(): readonly Step[] {
    if (this.steps > 0 && !this.#isDrawn) {
      this.#draw();
    }
    return this.#drawn;
  }

  get #open(): Step | undefined {
    return this.#options.answers ? undefined : this.#guesses.firstOpen(this.#all);
  }

  get #firstAsking(): Step | undefined {
    return this.#all.find((step) => step.questions.length > 0);
  }

  get #known(): readonly Step[] {
    return knownSteps(this.#all, this.#open);
  }

  get #current(): Step | undefined {
    return this.#known[this.step - this.range[0]];
  }

  /** Reveals the current step's answers. Returns false if none was hidden. */
  #skipQuestions(): boolean {
    const isOpen = this.openStep === this.step;
    if (isOpen) {
      this.stopAt({ step: this.step, isOpen: false });
    }
    return isOpen;
  }

  /** Other rules may have other answers, so the reader returns to the first question. */
  #switchRules(): void {
    const asking = this.#firstAsking;
    if (asking && !this.#options.answers) {
      this.#wanted = Math.min(this.step, asking.number);
    }
    this.#guesses.askAgainFrom(1);
    this.#perform(!this.#isMended);
  }

  #perform(isMended: boolean): void {
    this.#isMended = isMended;
    this.#story = this.#callCore(performStory);
    if (this.#story && this.#tag && !this.#tag.isGenerated && !isMended) {
      reportDoubts(this.#tag, this.#story.doubts);
    }
    this.#applyOptions();
    this.#rest();
    this.#announce();
  }

  #applyOptions(): void {
    const known = this.#options.warnings;
    // If the story could not be performed, the status must keep the reason.
    const options = this.#story && this.#callCore((text) => optionsOf(text, this.steps, this.#tag));
    this.#options = options ?? DEFAULT_OPTIONS;
    const { warnings, theme = "", width, language } = this.#options;
    // A code block has each option twice: in its first line, and on its tag.
    for (const warning of new Set(warnings)) {
      if (!known.includes(warning)) {
        console.warn(`<raft-story> ${warning}`);
      }
    }
    this.style.colorScheme = theme;
    this.style.maxWidth = width ? `${width}px` : "";
    // The tag's own language is inherited.
    if (language && !this.#tag?.hasAttribute("lang")) {
      this.lang = language;
    } else {
      this.removeAttribute("lang");
    }
    this.#measure();
    this.#redraw();
  }

  readonly #redraw = (): void => {
    this.#drawn = [];
    this.#isDrawn = false;
    this.#panels = [];
    this.requestUpdate();
    // Some PDF tools switch the medium before they load the page.
    if (this.#story && (this.#printout.isPrinting || matchMedia("print").matches)) {
      this.#drawPanels();
    }
  };

  #draw(): void {
    const [first, last] = this.range;
    this.#isDrawn = true;
    const range: [number, number] = [
      Math.max(first, this.step - NEARBY_STEPS),
      Math.min(last, this.step + NEARBY_STEPS),
    ];
    const options = { ...this.#options, range, width: this.#width };
    const screen = this.#callCore((text, isMended) =>
      screenOf(text, isMended, options, themeAt(this)),
    );
    this.#markup = screen;
    this.#drawn = screen ? stepsOf(this.#story?.steps ?? [], screen).slice(first - 1, last) : [];
  }

  /** Shows the end of the current step. */
  #rest(): void {
    this.#guesses.skipThrough(this.step - 1);
    this.#stepper.finish();
    this.#recording = undefined;
    this.requestUpdate();
  }

  #announce(): void {
    const step = this.#story?.steps[this.step - 1];
    const detail: RaftStepDetail = {
      step: this.step,
      steps: this.steps,
      firstLine: step?.first_line ?? 0,
      lastLine: step?.last_line ?? 0,
      error: this.#story?.error,
    };
    this.#tag?.dispatchEvent(new CustomEvent("raft-step", { detail, bubbles: true }));
  }

  async takeOver(isLive: boolean): Promise<void> {
    this.#rest();
    if (isLive) {
      this.#skipQuestions();
      this.#isTrying = false;
      this.#recording = this.#callCore((text, isMended) =>
        takeOverStory(text, isMended, this.step),
      );
    }
    // The pressed button disappears, so the focus moves to the one that undoes it.
    await this.updateComplete;
    this.#find(isLive ? ".live button" : "[data-do=live]")?.focus();
  }

  #drawPanels(): void {
    // A figure in a narrow column has no more room on paper.
    const width = this.clientWidth || this.#options.width;
    const options = { ...this.#options, width, answers: !this.#open };
    this.#panels = this.#callCore((text, isMended) => panelsOf(text, isMended, options)) ?? [];
  }

  /** Calls the core with the story. If that fails, the status says why. */
  #callCore<T>(call: (text: string, isMended: boolean) => T): T | undefined {
    this.requestUpdate();
    try {
      this.#status = "";
      return inLanguageOf(this, () =>
        STORY_CORE.enter(() => call(this.#text ?? "", this.#isMended)),
      );
    } catch (error) {
      this.#status = inLanguageOf(this, () => say(words.failed, { reason: errorText(error) }));
      return undefined;
    }
  }

  #measure(): void {
    const rem = Number.parseFloat(getComputedStyle(this).getPropertyValue(OWN_REM)) || REM;
    const width = Math.floor((REM * this.clientWidth) / rem);
    if (this.clientWidth > 0 && width !== this.#width) {
      this.#width = width;
      this.#redraw();
    } else if (this.#drawn.some((step) => step.questions.length > 0)) {
      // A hidden figure could not be measured.
      this.#reserved = undefined;
      this.requestUpdate();
    }
  }

  get #tag(): RaftStory | undefined {
    return (this.getRootNode() as Partial<ShadowRoot>).host as RaftStory | undefined;
  }

  #find(selector: string) {
    return this.renderRoot.querySelector<HTMLElement>(selector);
  }
}
