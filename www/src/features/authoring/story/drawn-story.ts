/**
 * Holds a story's text and everything that the core makes of it: the performance, the options and the pictures.
 * Pictures are drawn when they are first needed. The reader's progress is in `player.ts`.
 */
import type { LitElement } from "lit";
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import { inLanguageOf } from "../../../base/languages/languages.js";
import { say } from "../../../base/text/say.js";
import { errorText } from "../../../base/wasm/errors.js";
import {
  type PlayerMarkup,
  type PlayerSlide,
  performStory,
  STORY_CORE,
  type StoryPerformance,
  takeOverStory,
} from "../../../base/wasm/stories.js";
import { themeAt } from "../../../picture/canvas/still.js";
import { DEFAULT_OPTIONS, optionsOf } from "./options.js";
import {
  legendBefore,
  panelsOf,
  type SlideArea,
  screenOf,
  slidesOf,
  svgFileOf,
} from "./pictures.js";
import { type Step, stepsOf } from "./steps.js";

/** The core draws this many steps before and after the current one. */
const NEARBY_STEPS = 10;

export class DrawnStory {
  text: string | undefined;
  /** True while the reader has switched the broken rules back on. */
  isMended = false;
  performance: StoryPerformance | undefined;
  options = DEFAULT_OPTIONS;
  /** The width of the pictures on screen. A hidden element keeps this usual one. */
  width = 700;
  /** The size of the pictures for `layout=slide`. A deck replaces it by the room that it has. */
  slideArea: SlideArea = { width: 1120, height: 480 };
  /** The core's buttons, which arrive with the pictures. */
  markup: PlayerMarkup | undefined;
  /** The steps in the author's range, once they are drawn. Only those near the current one have a picture. */
  steps: readonly Step[] | undefined;
  /** A sentence about the latest action, such as the reason why the core has failed. */
  status = "";

  /** The element whose language and colours the pictures have. */
  readonly #host: LitElement;
  #slides: readonly PlayerSlide[] | undefined;
  readonly #warned = new Set<string>();

  constructor(host: LitElement) {
    this.#host = host;
  }

  get stepCount(): number {
    return this.performance?.steps.length ?? 0;
  }

  /** The first and the last step that the reader can reach. */
  get range(): readonly [number, number] {
    return this.options.range ?? [1, this.stepCount];
  }

  get slides(): readonly PlayerSlide[] {
    this.#slides ??=
      this.#callCore((text, isMended) =>
        slidesOf(text, isMended, this.options, themeAt(this.#host), this.slideArea),
      ) ?? [];
    return this.#slides;
  }

  perform(): void {
    this.performance = this.#callCore(performStory);
  }

  readOptions(tag: Element | undefined): void {
    // If the story could not be performed, the status must keep the reason.
    const options =
      this.performance && this.#callCore((text) => optionsOf(text, this.stepCount, tag));
    this.options = options ?? DEFAULT_OPTIONS;
    for (const warning of this.options.warnings) {
      this.warnOnce(warning);
    }
  }

  warnOnce(warning: string): void {
    if (!this.#warned.has(warning)) {
      this.#warned.add(warning);
      console.warn(`<raft-story> ${warning}`);
    }
  }

  forgetPictures(): void {
    this.steps = undefined;
    this.#slides = undefined;
  }

  drawAround(step: number): void {
    const [first, last] = this.range;
    const range: [number, number] = [
      Math.max(first, step - NEARBY_STEPS),
      Math.min(last, step + NEARBY_STEPS),
    ];
    const options = { ...this.options, range, width: this.width };
    this.markup = this.#callCore((text, isMended) =>
      screenOf(text, isMended, options, themeAt(this.#host)),
    );
    const all = this.markup ? stepsOf(this.performance?.steps ?? [], this.markup) : [];
    this.steps = all.slice(first - 1, last);
  }

  legendBefore(step: number): string | undefined {
    const options = { ...this.options, width: this.width };
    return this.#callCore((text, isMended) =>
      legendBefore(step, text, isMended, options, themeAt(this.#host)),
    );
  }

  /** Returns the pictures for print. Without answers, a page's pictures end at the first question. */
  printed({ answers }: { answers: boolean }): string[] {
    if (this.options.is_slide) {
      // A deck's PDF repeats the whole slide for each step.
      const isRepeated = (this.#host.getRootNode() as Partial<ShadowRoot>).host?.closest(
        ".pdf-page, [data-marpit-svg]",
      );
      return isRepeated ? [] : this.slides.map(({ svg }) => svg);
    }
    // A figure in a narrow column has no more room on paper.
    const width = this.#host.clientWidth || this.options.width;
    const view = this.options.print_view ?? this.options.view;
    const options = { ...this.options, width, view, answers };
    return this.#callCore((text, isMended) => panelsOf(text, isMended, options)) ?? [];
  }

  svgFile({ answers }: { answers: boolean }): string {
    const options = { ...this.options, answers };
    return this.#callCore((text, isMended) => svgFileOf(text, isMended, options)) ?? "";
  }

  /** Returns the recording from which a live cluster continues after this step. */
  recordingAfter(step: number): string | undefined {
    return this.#callCore((text, isMended) => takeOverStory(text, isMended, step));
  }

  /** Calls the core with the story. If that fails, the status says why. */
  #callCore<T>(call: (text: string, isMended: boolean) => T): T | undefined {
    this.#host.requestUpdate();
    return inLanguageOf(this.#host, () => {
      try {
        this.status = "";
        return STORY_CORE.enter(() => call(this.text ?? "", this.isMended));
      } catch (error) {
        this.status = say(words.failed, { reason: errorText(error) });
        return undefined;
      }
    });
  }
}
