/** The guide's text column: one short text and one big button. The files in `panel` render its pieces. */
import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import harm from "../../../../src/text/en/harm.json" with { type: "json" };
import { catchUpNote } from "../../cluster/controls/catch-up.js";
import { Part } from "../../cluster/ui/part.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import type { State } from "../../model/state/state.js";
import type { GuidedController } from "./controller.js";
import { factsStyles } from "./decide/facts.js";
import { type WayDown, wayDown } from "./endings/way-down.js";
import { endPreview } from "./exercise/preview.js";
import { studentStyles } from "./exercise/student.css.js";
import { workFile } from "./exercise/student.js";
import type { GuideState } from "./guide-state.js";
import { buttons } from "./panel/buttons.js";
import { columnStyles } from "./panel/column.css.js";
import { feedback, turn } from "./panel/feedback.js";
import { flawNote, ruleNotes } from "./panel/flaw-note.js";
import {
  dropDescription,
  focusMainControl,
  isFocusFree,
  isFocusInCluster,
  pressArrow,
} from "./panel/focus.js";
import { guideStyles } from "./panel/raft-guide.css.js";
import { relax, reveal } from "./panel/reveal.js";
import { whereabouts } from "./panel/whereabouts.js";
import { roomForCaptions, stepWords } from "./panel/words.js";
import { asksQuestion, isFigure, isTrying, questionOf } from "./state.js";
import { nameStyles } from "./step-text.js";

/** The button “More” is shown only if at least this many pixels of text are hidden. */
const HIDDEN_PX_MIN = 3;

export class RaftGuide extends Part {
  declare controller: GuidedController;
  static override properties = { hasMore: { state: true }, toEnding: { state: true } };
  static override readonly draws = [
    "guide",
    "coursePage",
    "shipped",
    "source",
    "frame",
    "pointing",
  ] as const;
  static override styles = [
    shared,
    columnStyles,
    guideStyles,
    studentStyles,
    nameStyles,
    factsStyles,
  ];

  /** True if the buttons at the lower edge hide some of the text. */
  declare private hasMore: boolean | undefined;
  /** The way to the next piece of two stacked endings, if one is below the buttons. */
  declare private toEnding: WayDown | undefined;
  /** The state that was rendered last. */
  #rendered: GuideState | undefined;
  /** True if the focus was in this part before an update. */
  #hadFocus = false;
  /**
   * True if the user has just closed a page such as the list of lessons, with the focus inside the
   * `<raft-cluster>`.
   */
  #hasReturned = false;
  #feedback = "";
  readonly #resized = new ResizeObserver(() => this.#measure());

  constructor() {
    super();
    this.addEventListener("scroll", () => this.#measure(), { passive: true });
    this.addEventListener(
      "keydown",
      (event) => this.controller.guide.ownsPage && pressArrow(this, event),
    );
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resized.observe(this);
    this.controller?.guide.open();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
    if (this.controller) {
      this.controller.guide.close();
      endPreview(this.controller);
    }
  }

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    if (before.coursePage && !after.coursePage) {
      this.#hasReturned = isFocusInCluster(this);
      this.#rendered = undefined;
    }
  }

  override willUpdate(): void {
    this.#hadFocus = Boolean(this.shadowRoot?.activeElement);
  }

  override render() {
    const { controller } = this;
    const { guide: state } = controller.state;
    if (!state) {
      return nothing;
    }
    const endings = controller.guide.school.endingsAt(state);
    const trial = controller.guide.school.clockTrialAt(state);
    this.toggleAttribute("compares", controller.guide.school.hidesStageAt(state));
    // “Next” would lead past an ending that the reader has not seen.
    const toEnding =
      endings && this.toEnding
        ? ({
            label: this.toEnding.leadsToSecond ? harm.with_rule_on : words.more_below,
            look: "down",
            press: this.#scrollToEnding,
          } as const)
        : undefined;
    const text = html`${stepWords(controller, state)}${catchUpNote(controller.state)}`;
    return html`${whereabouts(controller, state)}
      <div class="words" aria-live="polite">${isFigure(state) ? html`<div>${text}</div>${guard([state.lesson], () => roomForCaptions(state))}` : text}</div>
      ${endings ? html`<raft-endings .controller=${controller} .endings=${endings}></raft-endings>` : nothing}
      ${trial ? html`<raft-clock-trial .controller=${controller} .lesson=${trial}></raft-clock-trial>` : nothing}
      ${flawNote(controller, state)}${ruleNotes(controller, state)}
      <div class="act">
        ${this.hasMore && !toEnding ? html`<button class="more" tabindex="-1" aria-hidden="true" @click=${this.#scrollOn}>${words.more_below} ↓</button>` : nothing}
        ${buttons(controller, state, this.#explore, toEnding)}
      </div>
      <div class="feedback" role="status" aria-atomic="false">
        <div class="answer" @toggle=${this.#hintsToggled}>${feedback(controller.guide, state)}</div>
        ${turn(controller.guide, state)}
      </div>
      ${workFile(controller.guide.homework, state)}`;
  }

  override updated(): void {
    // The text can grow while this part keeps its size, for example when a font has loaded.
    const text = this.renderRoot.querySelector(".words");
    if (text) {
      this.#resized.observe(text);
    }
    const { guide: state, coursePage } = this.controller.state;
    const before = this.#rendered;
    if (!state || state === before || coursePage) {
      return;
    }
    this.#rendered = state;
    this.toggleAttribute("asks", asksQuestion(state));
    this.toggleAttribute("trying", isTrying(state));
    if (before?.hints !== state.hints || before.phase !== state.phase) {
      this.toggleAttribute("hinted", before?.hints !== state.hints);
    }
    const hasArrived = before?.lesson !== state.lesson || before.at !== state.at;
    const isNewScreen =
      hasArrived || before.reached !== state.reached || before.textUs !== state.textUs;
    if (isNewScreen) {
      this.scrollTop = 0;
      dropDescription(this);
    }
    this.#keepFocus(state, isNewScreen, before?.solved !== state.solved, before === undefined);
    this.#revealFeedback();
    this.#measure();
    void this.#measureAfterPictures();
  }

  /** Still pictures are rendered after this part, and their code may not be loaded yet. */
  async #measureAfterPictures(): Promise<void> {
    const pictures = this.renderRoot.querySelector<Part>("raft-endings, raft-clock-trial");
    if (pictures) {
      await customElements.whenDefined(pictures.localName);
      await pictures.updateComplete;
      this.#measure();
    }
  }

  #keepFocus(
    state: GuideState,
    isNewScreen: boolean,
    isNewlySolved: boolean,
    hasAppeared: boolean,
  ): void {
    const focused = this.shadowRoot?.activeElement;
    const isLost = this.#hadFocus && (!focused || focused.matches(":disabled"));
    const isAsked = this.#hadFocus && isNewScreen && questionOf(state) !== undefined;
    const isOffered =
      this.controller.guide.ownsPage && (isNewScreen || isNewlySolved) && isFocusFree();
    if (isLost || isAsked || isOffered || this.#hasReturned) {
      void focusMainControl(this, hasAppeared);
    }
    this.#hasReturned = false;
  }

  /** Brings a new verdict or hint into view. */
  #revealFeedback(): void {
    const answer = this.renderRoot.querySelector<HTMLElement>(".answer");
    const text = answer?.parentElement?.textContent?.trim() ?? "";
    if (answer && text !== "" && text !== this.#feedback) {
      reveal(this, answer);
    } else if (answer && text === "") {
      relax(this, answer);
    }
    this.#feedback = text;
  }

  #measure(): void {
    const act = this.renderRoot.querySelector(".act")?.getBoundingClientRect();
    const isAtEdge = act !== undefined && act.bottom >= this.getBoundingClientRect().bottom - 1;
    const hiddenPx = this.scrollHeight - this.clientHeight - this.scrollTop;
    this.toggleAttribute("scrolled", this.scrollTop > 0);
    this.hasMore = isAtEdge && hiddenPx >= HIDDEN_PX_MIN;
    this.toEnding = this.hasMore && act ? wayDown(this, act.top) : undefined;
  }

  /** The event of the list of hints does not bubble. */
  readonly #hintsToggled = {
    capture: true,
    handleEvent: ({ currentTarget }: Event) => {
      reveal(this, currentTarget as HTMLElement);
      this.#measure();
    },
  };

  readonly #scrollOn = () => {
    const covered = this.renderRoot.querySelector(".act")?.clientHeight ?? 0;
    this.scrollBy({ top: 0.5 * (this.clientHeight - covered) });
  };

  readonly #scrollToEnding = () => this.scrollBy({ top: this.toEnding?.px ?? 0 });

  readonly #explore = () => {
    this.dispatchEvent(new CustomEvent("explore", { bubbles: true, composed: true }));
  };
}
