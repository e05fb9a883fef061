/** Steps through the frames of a built story, which `src/extras/figures/blocks/story_html.rs` describes. */
import {
  buttonIn,
  pressButton,
  questionsIn,
  type StoryActions,
  showControls,
  showGuesses,
} from "../../features/authoring/story/controls.js";
import { type Guess, Guesses } from "../../features/authoring/story/guesses.js";
import { Stepper, stepByArrows } from "../../features/authoring/story/stepper.js";

export class BuiltStory implements StoryActions {
  /** Called when another frame is shown. */
  changed = () => {};

  readonly #screen: HTMLElement;
  readonly #frames: readonly HTMLElement[];
  readonly #spoken = Object.assign(document.createElement("div"), { className: "raft-unseen" });
  readonly #stepper: Stepper = new Stepper(() => this.#showState());
  readonly #guesses = new Guesses();
  #at: number;

  constructor(screen: HTMLElement, signal: AbortSignal) {
    this.#screen = screen;
    this.#frames = [...screen.querySelectorAll<HTMLElement>(".raft-frame")];
    this.#at = this.#frames.findIndex((frame) => frame.matches(".raft-current"));
    // Each frame describes these in words.
    for (const drawing of screen.querySelectorAll(".state, .legend")) {
      drawing.setAttribute("aria-hidden", "true");
    }
    this.#spoken.setAttribute("aria-live", "polite");
    screen.append(this.#spoken);
    screen.addEventListener("click", (event) => pressButton(event, this, this.#stepper), {
      signal,
    });
    screen.addEventListener("keydown", (event) => stepByArrows(event, (by) => this.move(by)), {
      signal,
    });
    const sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#attach()));
    sizes.observe(screen);
    signal.addEventListener("abort", () => {
      sizes.disconnect();
      this.#stepper.finish();
    });
    this.#attach();
  }

  /** The number of frames. A clicker stops at each. */
  get steps(): number {
    return this.#frames.length;
  }

  /** The current frame, from 1. */
  get step(): number {
    return this.#at + 1;
  }

  set step(step: number) {
    const old = this.#frames[this.#at];
    const frame = this.#frames[step - 1];
    if (!frame || frame === old) {
      return;
    }
    // A hidden frame would take the focus with it.
    if (old?.matches(":focus-within")) {
      buttonIn(this.#screen, "next")?.focus({ preventScroll: true });
    }
    this.#stepper.finish();
    this.#at = step - 1;
    old?.classList.remove("raft-current");
    frame.classList.add("raft-current");
    if (frame.matches(".raft-asking")) {
      this.#guesses.askAgainFrom(this.number);
    }
    this.#attach();
    const words = frame.querySelector<HTMLElement>(".raft-words, .raft-slide");
    // biome-ignore lint/performance/useDomNodeTextContent: `textContent` would join the paragraphs without a break.
    this.#spoken.textContent = words?.getAttribute("aria-label") ?? words?.innerText ?? "";
    this.changed();
  }

  /** The step of the author's story to which the current frame belongs. */
  get number(): number {
    return Number(this.#frames[this.#at]?.dataset.step);
  }

  next(): void {
    this.move(1);
  }

  /** Reveals open answers, plays the next step, or goes back. Returns false at either end. */
  move(by: 1 | -1): boolean {
    const { step, number } = this;
    this.step += by;
    if (this.number > number) {
      this.#stepper.play();
    }
    return this.step !== step;
  }

  guess(question: number, guess: Guess): void {
    this.#guesses.give(this.number, question, guess);
    const step = { number: this.number, questions: questionsIn(this.#frames[this.#at]) };
    if (this.#guesses.firstOpen([step])) {
      this.#showState();
    } else {
      this.next();
    }
  }

  toggleNarration(): void {
    this.#screen.classList.toggle("raft-narrated");
    this.#showState();
  }

  /** Gives the stepper the picture that the style sheet has chosen. */
  #attach(): void {
    const pictures = this.#frames[this.#at]?.querySelectorAll<HTMLElement>(".picture") ?? [];
    this.#stepper.attach([...pictures].find((picture) => picture.offsetWidth > 0) ?? null);
    this.#showState();
  }

  #showState(): void {
    showControls(this.#screen, {
      motion: this.#stepper.motion,
      hasPrevious: this.step > 1,
      hasNext: this.step < this.steps,
      showsNarration: this.#screen.matches(".raft-narrated"),
    });
    const frame = this.#frames[this.#at];
    if (frame) {
      showGuesses(frame, (question) => this.#guesses.at(this.number, question));
    }
  }
}
