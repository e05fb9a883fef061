/**
 * The inside of `<raft-story>`. It keeps the reader's progress, which is the current step and the guesses, and renders
 * that step with its controls. `drawn-story.ts` gets the pictures from the core.
 */

import { html, LitElement, nothing, unsafeCSS } from "lit";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import logs from "../../../../../src/text/en/logs.json" with { type: "json" };
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import { STORY_CORE, type StoryOptions } from "../../../base/wasm/stories.js";
import { definePart } from "../../../cluster/ui/define.js";
import { download } from "../../../cluster/ui/files/download.js";
import { Printout } from "../../../cluster/ui/printout.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { OWN_REM } from "../../../picture/canvas/pixels.js";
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
import { DrawnStory } from "./drawn-story.js";
import { type Guess, Guesses, type Stop, stopsOf } from "./guesses.js";
import { PROSE } from "./lines.js";
import { LiveCluster } from "./live-cluster.js";
import type { SlideArea } from "./pictures.js";
import { playerStyle } from "./player.css.js";
import { errorRemark, ruleBars, slideFigure } from "./player-parts.js";
import type { RaftStepDetail, RaftStory } from "./raft-story.js";
import { PIXELS_PER_EM, reserveRoom, spareRoom } from "./room.js";
import { captions, narration, spoken } from "./step-list.js";
import { stepNumbers } from "./step-numbers.js";
import { stepperStyle } from "./stepper.css.js";
import { Stepper, stepByArrows } from "./stepper.js";
import { knownSteps, type Step } from "./steps.js";

export async function definePlayer(): Promise<void> {
  await STORY_CORE.load();
  definePart("raft-story-player", StoryPlayer);
}

export class StoryPlayer extends LitElement implements StoryActions {
  static override styles = [shared, unsafeCSS(stepperStyle), unsafeCSS(controlsStyle), playerStyle];

  readonly languagePart = "all";
  readonly #story = new DrawnStory(this);
  readonly #guesses = new Guesses();
  /** The steps for which room has been reserved. */
  #reserved: readonly Step[] | undefined;
  /** The step that was last chosen. It outlasts a text that has fewer steps for a while. */
  #wanted: number | undefined;
  #showsNarration = false;
  /** Present while the reader has taken over. */
  #live: LiveCluster | undefined;
  /** The pictures for print. */
  #panels: readonly string[] = [];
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
    return Math.min(Math.max(first, this.#wanted ?? this.options.step ?? 1), last);
  }

  get steps(): number {
    return this.#story.stepCount;
  }

  /** The first and the last step that the reader can reach. */
  get range(): readonly [number, number] {
    return this.#story.range;
  }

  get options(): StoryOptions {
    return this.#story.options;
  }

  /** True if any step is too long for the figure's width. */
  get wraps(): boolean {
    return this.#all.some(({ drawn }) => drawn.wrapped_height > 0);
  }

  /** The first step that waits for the reader's guess. */
  get openStep(): number | undefined {
    return this.#open?.number;
  }

  get stops(): Stop[] {
    return stopsOf(this.#all, !this.options.answers);
  }

  read(text: string): void {
    if (text !== this.#story.text) {
      // A change of language rewrites the title and the captions, and must not undo what the reader did.
      const [before, after] = [this.#story.text, text].map((it) => it?.replaceAll(PROSE, "$1"));
      const live = this.#live;
      this.#story.text = text;
      if (before !== after) {
        this.#guesses.askAgainFrom(1);
      }
      this.#perform(before === after && this.#story.isMended);
      this.#live = before === after ? live : undefined;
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

  /** Other rules may have other answers, so the reader returns to the first question. */
  switchRules(): void {
    const asking = this.#firstAsking;
    if (asking && !this.options.answers) {
      this.#wanted = Math.min(this.step, asking.number);
    }
    this.#guesses.askAgainFrom(1);
    this.#perform(!this.#story.isMended);
  }

  async takeOver(isLive: boolean): Promise<void> {
    this.#rest();
    if (isLive) {
      this.#skipQuestions();
      const recording = this.#story.recordingAfter(this.step);
      this.#live = recording ? new LiveCluster(this, recording) : undefined;
    }
    // The pressed button disappears, so the focus moves to the one that undoes it.
    await this.updateComplete;
    this.#find(isLive ? ".live button" : "[data-do=live]")?.focus();
  }

  toggleNarration(): void {
    this.#showsNarration = !this.#showsNarration;
    this.requestUpdate();
  }

  svg(answers = !this.#open): string {
    return this.#story.svgFile({ answers });
  }

  /** Downloads the SVG file, and returns a sentence about the result. */
  save(answers?: boolean): string {
    const svg = this.svg(answers);
    return svg
      ? download(`${this.#tag?.id || "story"}.svg`, "image/svg+xml", svg)
      : this.#story.status;
  }

  /** Follows a change of the tag's attributes or colours. */
  readOptions(): void {
    if (this.#story.performance) {
      const reach = () => String([this.range, this.options.answers]);
      const before = reach();
      this.#applyOptions();
      if (reach() !== before) {
        this.#rest();
        this.#announce();
      }
    }
  }

  /** Draws the slides for the room that a deck has measured. The new size applies at once. */
  fitSlides(area: SlideArea): void {
    const { width, height } = this.#story.slideArea;
    if (area.width !== width || area.height !== height) {
      this.#story.slideArea = area;
      this.#redraw();
      this.performUpdate();
    }
    // The next update reports a step that does not fit.
    this.requestUpdate();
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
    if (this.steps > 0 && !this.#story.steps?.[this.step - this.range[0]]?.drawn.picture) {
      this.#story.drawAround(this.step);
    }
    const open = this.#open;
    if (open && open.number > this.step) {
      open.earlierLegend ??= this.#story.legendBefore(open.number);
    }
    // The focused choice is about to disappear.
    if (open?.number !== this.step && this.#find(".raft-choices :focus")) {
      this.focus();
    }
  }

  override updated(): void {
    if (this.#reserved !== this.#all && !this.#live) {
      this.#reserved = this.#all;
      reserveRoom(this.renderRoot, this.#all);
    }
    this.#stepper.attach(this.#find(".picture"));
    this.#showState();
    // A deck has yet to measure the room of a slide that it has not shown.
    if (this.#slide?.warning && !this.#tag?.matches(".reveal :not([data-fitted=slide])")) {
      this.#story.warnOnce(this.#slide.warning);
    }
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
    const { performance, text, isMended } = this.#story;
    const press = (event: KeyboardEvent) => stepByArrows(event, (by) => this.move(by));
    const click = (event: MouseEvent) => pressButton(event, this, this.#stepper);
    // The reason for an error may give an answer away.
    const error = performance && !this.#open ? errorRemark(performance, text, isMended) : nothing;
    const slide = this.#slide;
    // Safari does not focus a clicked button, but the nearest element around it that has a `tabindex`.
    return html`${this.#live?.render(this.step, performance?.names ?? [], () => this.takeOver(false))}
      <div class="story" tabindex=${slide ? 0 : -1} role="group" aria-label=${words.story} ?hidden=${this.#live} @keydown=${press} @click=${click}>
        ${slide ? slideFigure(slide, error) : this.#pageFigure(error)}
      </div>
      ${this.#panels.length > 0 ? html`<div class="paper">${unsafeHTML(this.#panels.join(""))}</div>` : nothing}`;
  }

  #pageFigure(error: unknown) {
    const { performance, isMended, status, markup } = this.#story;
    const step = this.#current;
    const save = (answers?: boolean) => {
      this.#story.status = this.save(answers);
    };
    return html`<div class="figure ${this.wraps ? "wraps" : ""}">
        ${performance && ruleBars(performance, isMended, () => this.switchRules())} ${step && this.#stage(step)}
        ${error}
      </div>
      <div class="tools">
        <p role="status">${status || (step ? words.real : "")}</p>
        ${step && unsafeHTML(markup?.tools)}
        <button class="quiet" ?hidden=${!step} @click=${() => save()}>${logs.save}</button>
        ${this.#firstAsking ? html`<button class="quiet" aria-label=${logs.save_bare_about} @click=${() => save(false)}>${logs.save_bare}</button>` : nothing}
      </div>
      ${step && narration(this.#known, step, this.#showsNarration)}`;
  }

  #stage(step: Step) {
    const { markup, width } = this.#story;
    const legend = this.#open && !step.isOpen ? this.#open.earlierLegend : step.legend;
    const [first, last] = this.range;
    const choose = (number: number) => this.show(number);
    return html`<div class="drawing">${unsafeHTML(step.drawn.picture)}<div class="legends" aria-hidden="true">${unsafeHTML(legend)}</div></div>
      ${captions(this.#known, step, this.#stepper.motion === "ended")} ${spareRoom(this.#all, step)}
      <div class="controls">
        ${first < last ? stepNumbers({ current: this.step, first, last, known: this.#known, width, choose }) : nothing}
        ${this.#all.some(({ drawn }) => drawn.columns > 0) ? unsafeHTML(markup?.playback) : nothing}
        ${first < last ? unsafeHTML(markup?.back_and_next) : nothing}
        <p class="unseen" aria-live="polite">${say(words.step_spoken, { step: this.step, steps: last, text: spoken(step.performed) })} <span class="spoken"></span></p>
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

  /** The current picture, if the story has `layout=slide`. */
  get #slide() {
    const isOpen = this.openStep === this.step;
    const slides = this.options.is_slide && this.steps > 0 ? this.#story.slides : [];
    return slides.find((slide) => slide.step === this.step && slide.is_unanswered === isOpen);
  }

  /** The steps in the range. Their questions arrive with the pictures. */
  get #all(): readonly Step[] {
    if (this.steps > 0 && !this.#story.steps) {
      this.#story.drawAround(this.step);
    }
    return this.#story.steps ?? [];
  }

  get #open(): Step | undefined {
    return this.options.answers ? undefined : this.#guesses.firstOpen(this.#all);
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

  #perform(isMended: boolean): void {
    this.#story.isMended = isMended;
    this.#story.perform();
    if (this.#story.performance && this.#tag && !this.#tag.isGenerated && !isMended) {
      reportDoubts(this.#tag, this.#story.performance.doubts);
    }
    this.#applyOptions();
    this.#rest();
    this.#announce();
  }

  #applyOptions(): void {
    this.#story.readOptions(this.#tag);
    const { theme = "", width, language } = this.options;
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
    this.#story.forgetPictures();
    this.#panels = [];
    this.requestUpdate();
    // Some PDF tools switch the medium before they load the page.
    if (this.#story.performance && (this.#printout.isPrinting || matchMedia("print").matches)) {
      this.#drawPanels();
    }
  };

  /** Shows the end of the current step. */
  #rest(): void {
    this.#guesses.skipThrough(this.step - 1);
    this.#stepper.finish();
    this.#live = undefined;
    this.requestUpdate();
  }

  #announce(): void {
    const step = this.#story.performance?.steps[this.step - 1];
    const detail: RaftStepDetail = {
      step: this.step,
      steps: this.steps,
      firstLine: step?.first_line ?? 0,
      lastLine: step?.last_line ?? 0,
      error: this.#story.performance?.error,
    };
    this.#tag?.dispatchEvent(new CustomEvent("raft-step", { detail, bubbles: true }));
  }

  #drawPanels(): void {
    this.#panels = this.#story.printed({ answers: !this.#open });
    this.requestUpdate();
  }

  #measure(): void {
    const rem =
      Number.parseFloat(getComputedStyle(this).getPropertyValue(OWN_REM)) || PIXELS_PER_EM;
    const width = Math.floor((PIXELS_PER_EM * this.clientWidth) / rem);
    if (this.clientWidth > 0 && width !== this.#story.width) {
      this.#story.width = width;
      this.#redraw();
    } else if (this.#story.steps?.some((step) => step.questions.length > 0)) {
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
