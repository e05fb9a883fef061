/** The inside of `<raft-story>`: its picture, its steps and its controls. */

import { html, LitElement, nothing } from "lit";
import { live } from "lit/directives/live.js";
import logs from "../../../../../src/text/en/logs.json" with { type: "json" };
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import { performStory, type StoryPerformance, takeOverStory } from "../../../../pkg/raftarium.js";
import { inLanguageOf } from "../../../base/languages/languages.js";
import { listed, replicaName } from "../../../base/text/names.js";
import { joined, say, worded } from "../../../base/text/say.js";
import { space } from "../../../base/text/spacing.js";
import { errorText } from "../../../base/wasm/errors.js";
import { enterCore, loadCore } from "../../../base/wasm/load.js";
import { definePart } from "../../../cluster/ui/define.js";
import { download } from "../../../cluster/ui/files/download.js";
import { backIcon, nextIcon, restartIcon } from "../../../cluster/ui/icons.js";
import { keepArrowKeys } from "../../../cluster/ui/keys.js";
import { Printout } from "../../../cluster/ui/printout.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { Ticker } from "../../../cluster/ui/ticker.js";
import { OWN_REM } from "../../../picture/canvas/pixels.js";
import { themeAt } from "../../../picture/canvas/still.js";
import { panelsOf, svgFileOf } from "./panels.js";
import { pictureOf, REM } from "./picture.js";
import { playerStyle } from "./player.css.js";
import type { RaftStepDetail } from "./raft-story.js";
import { eventMs, frameOf, type Step, stepsOf } from "./scenes.js";
import { paragraph, spoken, stepList } from "./step-list.js";

/** A hidden element is laid out for the usual width, and a very narrow one is scaled down. */
const WIDTH = { usual: 700, least: 280 };
/** The room of a step's number, and of the other controls in its row. Without that room, the steps have a slider. */
const NUMBERS = { each: 40, others: 280 };

export async function definePlayer(): Promise<void> {
  await loadCore();
  definePart("raft-story-player", StoryPlayer);
}

export class StoryPlayer extends LitElement {
  static override styles = [shared, playerStyle];

  #text: string | undefined;
  /** True while the reader has switched the broken rules back on. */
  #isMended = false;
  #story: StoryPerformance | undefined;
  #steps: readonly Step[] = [];
  /** The step that was last chosen. It outlasts a text that has fewer steps for a while. */
  #wanted = 1;
  /** The number of the step's events that have played. */
  #position = 0;
  /** The recording of the live cluster, while the reader has taken over. */
  #recording: string | undefined;
  /** True while that cluster shows an exercise as students will see it. */
  #isTrying = false;
  #panels: readonly string[] = [];
  #status = "";
  #width = WIDTH.usual;
  #picture: ReturnType<typeof pictureOf> | undefined;
  #scrolledTo: HTMLElement | null = null;
  readonly #ticker = new Ticker();
  // Rendering changes the height, which an observer reports as an error within the same frame.
  readonly #sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#measure()));

  constructor() {
    super();
    new Printout(this, () => {
      this.#drawPanels();
      this.performUpdate();
      return undefined;
    });
  }

  get step(): number {
    return Math.min(this.#wanted, this.steps);
  }

  get steps(): number {
    return this.#steps.length;
  }

  read(text: string): void {
    if (text !== this.#text) {
      // A change of language rewrites the title and the captions, and must not undo what the reader did.
      const [before, after] = [this.#text, text].map((it) => it?.replaceAll(/^([#>]) .+/gm, "$1"));
      const recording = this.#recording;
      this.#text = text;
      this.#perform(before === after && this.#isMended);
      this.#recording = before === after ? recording : undefined;
    }
  }

  /** Shows the end of a step. */
  show(step: number): void {
    const before = this.step;
    this.#wanted = step;
    this.#seek();
    if (this.step !== before) {
      this.#announce();
    }
  }

  /** Plays a step from its beginning, unless the reader prefers reduced motion. */
  play(number: number): void {
    this.show(number);
    const step = this.#current;
    if (step && !matchMedia("(prefers-reduced-motion: reduce)").matches) {
      this.#position = 0;
      this.#ticker.start((ms) => {
        this.#position += ms / eventMs(step);
        if (this.#position >= step.events.length) {
          this.#seek();
        }
        this.requestUpdate();
      });
    }
  }

  /** Plays the next step, or shows the previous one. Returns false if there is none. */
  move(by: 1 | -1): boolean {
    const step = this.step + by;
    const exists = step >= 1 && step <= this.steps;
    if (exists) {
      this[by > 0 ? "play" : "show"](step);
    }
    return exists;
  }

  svg(): string {
    return this.#callCore(svgFileOf) ?? "";
  }

  refreshTheme(): void {
    this.#picture = undefined;
    this.#scrolledTo = null;
    this.requestUpdate();
  }

  languageChanged(): void {
    this.#makeScenes();
  }

  override focus(): void {
    this.#find(".primary")?.focus({ preventScroll: true });
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#sizes.observe(this);
    this.#measure();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#sizes.disconnect();
    if (this.#ticker.isRunning) {
      this.#seek();
    }
  }

  /** Keeps the current sentence in view. `scrollIntoView` would also move the page. */
  override updated(): void {
    const told = this.#find(".sentences [aria-current=true]");
    const list = told?.closest("ol");
    if (told && list && told !== this.#scrolledTo && list.clientHeight > 0) {
      const least = told.offsetTop + told.offsetHeight - list.clientHeight;
      list.scrollTop = Math.min(told.offsetTop, Math.max(least, list.scrollTop));
      this.#scrolledTo = told;
    }
  }

  override render() {
    const [story, step] = [this.#story, this.#current];
    return html`${story && this.#recording ? this.#cluster(story) : nothing}
      <div class="figure ${this.#recording ? "on-paper" : ""}" role="group" aria-label=${words.story}>
        ${story && this.#rules(story)} ${story && step && this.#stage(story, step)}
        ${story?.doubts.map((doubt) => html`<p class="remark muted">${worded(doubt)}</p>`)}
        ${this.#error()}
      </div>
      <div class="tools">
        <p role="status">${this.#status || (step ? words.real : "")}</p>
        <button class="quiet take-over" ?hidden=${!step || this.#recording} @click=${() => this.#takeOver(true)}>${words.take_over}</button>
        <button class="quiet" ?hidden=${!step || this.#recording} @click=${this.#save}>${logs.save}</button>
      </div>`;
  }

  #rules({ rules }: StoryPerformance) {
    const isMended = this.#isMended;
    const [bugs, variants] = [true, false].map((isBug) =>
      paragraph(rules.flatMap((rule) => (rule.is_bug === isBug ? rule.text : []))),
    );
    const label = isMended
      ? html`<strong class="good">${words.mended}</strong> <s>${bugs}</s>`
      : html`<strong class="bad">${words.broken}</strong>${space()}${bugs}`;
    return html`${bugs ? html`<div class="bar"><p>${label}</p><button @click=${() => this.#perform(!isMended)}>${isMended ? words.break : words.mend}</button></div>` : nothing}
      ${variants ? html`<div class="bar"><p><strong>${words.variant}</strong>${space()}${variants}</p></div>` : nothing}`;
  }

  #stage(story: StoryPerformance, step: Step) {
    const frame = frameOf(step, this.#position);
    const place = { step, told: frame.told, done: Math.floor(this.#position), seek: this.#seek };
    this.#picture ??= pictureOf(story, themeAt(this), this.#width);
    // A button with `disabled` would lose the focus at either end.
    return html`${this.#picture(frame, this.#ticker.isRunning)}
      ${stepList(this.#steps, place, this.#panels)}
      <div class="controls">
        <div class="numbers">${this.#numbers()}</div>
        <button class="quiet" title=${words.again} aria-label=${words.again} @click=${() => this.play(this.step)}>${restartIcon}</button>
        <button aria-disabled=${this.step === 1} @click=${() => this.move(-1)}>${backIcon}${words.back}</button>
        <button class="primary" aria-disabled=${this.step === this.steps} @click=${() => this.move(1)}>${words.next}${nextIcon}</button>
        <p class="unseen" aria-live="polite">${say(words.step_spoken, { step: this.step, steps: this.steps, text: spoken(step) })}</p>
      </div>`;
  }

  #numbers() {
    const { step, steps } = this;
    if (steps * NUMBERS.each + NUMBERS.others > this.#width) {
      const slide = ({ target }: Event) => this.show((target as HTMLInputElement).valueAsNumber);
      return html`<input type="range" min="1" max=${steps} aria-label=${words.steps} .value=${live(String(step))} @input=${slide} @keydown=${keepArrowKeys} />
        <span aria-hidden="true">${step} / ${steps}</span>`;
    }
    // Tab skips the numbers, because Back and Next reach every step.
    return this.#steps.map(
      (
        { caption },
        at,
      ) => html`<button class=${at < step ? "past" : nothing} tabindex="-1" title=${caption ?? nothing}
        aria-label=${say(words.step, { step: at + 1, steps })} aria-pressed=${at + 1 === step} @click=${() => this.show(at + 1)}
      >${at + 1}</button>`,
    );
  }

  /** The error shows at every step, so that an author cannot miss it. With the rule back on, it is no mistake. */
  #error() {
    const error = this.#story?.error;
    if (!error) {
      return nothing;
    }
    return html`<div class="remark" role="alert">
      <p>
        <strong class=${this.#isMended ? "good" : "bad"}>${say(words.line, { line: error.line })}</strong>
        <span class="mono">${this.#text?.split("\n")[error.line - 1]}</span>
      </p>
      <p>${worded(error.text)}${space()}<span class="muted">${this.steps > 0 ? words.stops : nothing}</span></p>
    </div>`;
  }

  /** A live cluster numbers its replicas, so a sentence maps the names. */
  #cluster({ names }: StoryPerformance) {
    const pairs = names.flatMap((name, row) => {
      const replica = replicaName(row + 1);
      return name === replica ? [] : say(logs.renamed, { name, replica });
    });
    // The cluster's shortcuts must not reach a page or a laboratory around it.
    const keep = (event: KeyboardEvent) => event.key.length === 1 && event.stopPropagation();
    const learn = (event: Event) => {
      event.stopPropagation();
      this.#tryExercise(true);
    };
    const isTrying = this.#isTrying;
    return html`<div class="live" @keydown=${keep}>
      <div class="bar">
        <p>${joined("sentences", [say(words.live, { step: this.step }), pairs.length > 0 && say(words.names, { names: listed(pairs) })])}</p>
        <button @click=${() => (isTrying ? this.#tryExercise(false) : this.#takeOver(false))}>${backIcon}${isTrying ? words.stop_trying : words.leave}</button>
      </div>
      <raft-cluster paused level="steps" layout=${isTrying ? nothing : "rows"} parts=${isTrying ? "guide" : "ring logs stores form"}
        .scenario=${this.#recording} @raft-learn=${learn}></raft-cluster>
    </div>`;
  }

  #tryExercise(isTrying: boolean): void {
    this.#isTrying = isTrying;
    this.requestUpdate();
    this.#find(".live button")?.focus();
  }

  get #current(): Step | undefined {
    return this.#steps[this.step - 1];
  }

  #perform(isMended: boolean): void {
    this.#isMended = isMended;
    this.#story = this.#callCore(performStory);
    this.#makeScenes();
    this.#seek();
    this.#announce();
  }

  #makeScenes(): void {
    this.#steps = inLanguageOf(this, () => (this.#story ? stepsOf(this.#story) : []));
    this.#picture = undefined;
    this.#panels = [];
    // Some PDF tools switch the medium before they load the page.
    if (matchMedia("print").matches) {
      this.#drawPanels();
    }
  }

  /** Stops after this many events of the current step, or at its end. */
  readonly #seek = (position = this.#current?.events.length ?? 0): void => {
    this.#ticker.stop();
    this.#position = position;
    this.#recording = undefined;
    this.requestUpdate();
  };

  #announce(): void {
    const detail: RaftStepDetail = {
      step: this.step,
      steps: this.steps,
      firstLine: this.#current?.first_line ?? 0,
      lastLine: this.#current?.last_line ?? 0,
      error: this.#story?.error,
    };
    this.#tag?.dispatchEvent(new CustomEvent("raft-step", { detail, bubbles: true }));
  }

  async #takeOver(isLive: boolean): Promise<void> {
    this.#seek();
    if (isLive) {
      this.#isTrying = false;
      this.#recording = this.#callCore((text, isMended) =>
        takeOverStory(text, isMended, this.step),
      );
    }
    // The pressed button disappears, so the focus moves to the one that undoes it.
    await this.updateComplete;
    this.#find(isLive ? ".live button" : ".take-over")?.focus();
  }

  #save(): void {
    const svg = this.svg();
    if (svg) {
      this.#status = download(`${this.#tag?.id || "story"}.svg`, "image/svg+xml", svg);
    }
  }

  #drawPanels(): void {
    this.#panels = this.#callCore(panelsOf) ?? [];
  }

  /** Calls the core with the story. If that fails, the status says why. */
  #callCore<T>(call: (text: string, isMended: boolean) => T): T | undefined {
    this.requestUpdate();
    try {
      this.#status = "";
      return inLanguageOf(this, () => enterCore(() => call(this.#text ?? "", this.#isMended)));
    } catch (error) {
      this.#status = inLanguageOf(this, () => say(words.failed, { reason: errorText(error) }));
      return undefined;
    }
  }

  #measure(): void {
    const rem = Number.parseFloat(getComputedStyle(this).getPropertyValue(OWN_REM)) || REM;
    const width = Math.max(WIDTH.least, Math.round((REM * this.clientWidth) / rem));
    if (this.clientWidth > 0 && width !== this.#width) {
      this.#width = width;
      this.refreshTheme();
    }
  }

  get #tag(): Element | undefined {
    return (this.getRootNode() as Partial<ShadowRoot>).host;
  }

  #find(selector: string) {
    return this.renderRoot.querySelector<HTMLElement>(selector);
  }
}
