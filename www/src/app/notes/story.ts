/** Steps through the frames of a built story, which `src/notes/story_html.rs` describes. */
import { Stepper, stepByArrows } from "../../features/authoring/story/stepper.js";

export class BuiltStory {
  /** Called when another frame is shown. */
  changed = () => {};

  readonly #screen: HTMLElement;
  readonly #frames: readonly HTMLElement[];
  readonly #spoken = Object.assign(document.createElement("div"), { className: "raft-unseen" });
  readonly #stepper = new Stepper(() => {
    this.#screen.dataset.motion = this.#stepper.motion;
  });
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
    this.#button("narration")?.setAttribute("aria-expanded", "false");
    screen.addEventListener("click", (event) => this.#press(event), { signal });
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
    const [old, frame] = [this.#frames[this.#at], this.#frames[step - 1]];
    if (!frame || frame === old) {
      return;
    }
    // A hidden frame would take the focus with it.
    if (old?.matches(":focus-within")) {
      this.#button("next")?.focus({ preventScroll: true });
    }
    this.#stepper.finish();
    this.#at = step - 1;
    old?.classList.remove("raft-current");
    frame.classList.add("raft-current");
    if (frame.matches(".raft-asking")) {
      for (const at of this.#questions(0).keys()) {
        this.#record(at, "");
      }
    }
    this.#attach();
    this.#spoken.textContent = frame.querySelector<HTMLElement>(".raft-words")?.innerText ?? "";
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

  #press({ target }: Event): void {
    const button = (target as Element).closest("button");
    const action = button?.dataset.do;
    if (action === "next" || action === "back") {
      this.move(action === "next" ? 1 : -1);
    } else if (action === "play") {
      this.#stepper[this.#stepper.motion === "playing" ? "pause" : "play"]();
    } else if (action === "narration") {
      button?.setAttribute("aria-expanded", String(this.#screen.classList.toggle("raft-narrated")));
    } else if (action && button?.closest(".raft-choices")) {
      const questions = this.#questions(0);
      this.#record(
        questions.findIndex((question) => question.contains(button)),
        action,
      );
      if (questions.every((question) => question.querySelector("[aria-pressed=true]"))) {
        this.next();
      }
    }
  }

  /** Marks the chosen button in this frame, and the verdict in the next. */
  #record(question: number, guess: string): void {
    for (const button of this.#questions(0)[question]?.querySelectorAll("button") ?? []) {
      button.setAttribute("aria-pressed", String(button.dataset.do === guess));
    }
    this.#questions(1)[question]?.setAttribute("data-guess", guess);
  }

  #questions(framesAhead: number): Element[] {
    return [...(this.#frames[this.#at + framesAhead]?.querySelectorAll(".raft-question") ?? [])];
  }

  /** Gives the stepper the picture that the style sheet has chosen. */
  #attach(): void {
    const pictures = this.#frames[this.#at]?.querySelectorAll<HTMLElement>(".picture") ?? [];
    this.#stepper.attach([...pictures].find((picture) => picture.offsetWidth > 0) ?? null);
    // A button with `disabled` would lose the focus at either end.
    this.#button("back")?.setAttribute("aria-disabled", String(this.step === 1));
    this.#button("next")?.setAttribute("aria-disabled", String(this.step === this.steps));
  }

  #button(action: string) {
    return this.#screen.querySelector<HTMLElement>(`[data-do=${action}]`);
  }
}
