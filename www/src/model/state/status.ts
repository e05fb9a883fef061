/** Owns the status line: which sentence it holds, and for how long. */
import type { Frame } from "../world/frame.js";
import type { Store } from "./store.js";

/** No sentence stays longer than this while the world plays. */
const TIMEOUT_MS = 6000;

interface Rules {
  /** A status never replaces one of a higher priority. */
  readonly priority: number;
  /** The status ends at the timeout, or sooner: when the world plays, or has had its first event. */
  readonly end: "timeout" | "play" | "first_event";
}

const KINDS = {
  /** The outcome of the user's latest command, or a host's sentence. */
  message: { priority: 1, end: "timeout" },
  /** The event of a single step, which is no longer “just now” once the world plays. */
  step_forwards: { priority: 1, end: "play" },
  step_back: { priority: 1, end: "play" },
  /** The answer of “Step forward” if no sentence follows. */
  nothing_follows: { priority: 1, end: "play" },
  /** The action that “Undo” has taken back. */
  undone: { priority: 1, end: "play" },
  /** The run fits into no link, so the line offers its file. */
  no_link: { priority: 1, end: "timeout" },
  /** The actions of a link that has just been opened. */
  summary: { priority: 1, end: "timeout" },
  /** Advice on the keys, which only lies over the line for a while. */
  hint: { priority: 1, end: "timeout" },
  /** A comment on a command, which must not hide its refusal. */
  remark: { priority: 0, end: "timeout" },
  /** The moment that a seek has reached. The timeline shows it too, so it is only for screen readers. */
  moment: { priority: 0, end: "timeout" },
  /** The reason why a new world does not play. */
  start: { priority: 0, end: "first_event" },
} as const satisfies Record<string, Rules>;

export interface Status extends Rules {
  readonly kind: keyof typeof KINDS;
  readonly text: string;
}

export function statusOf(text: string, kind: Status["kind"]): Status | undefined {
  return text ? { ...KINDS[kind], kind, text } : undefined;
}

export class StatusLine {
  /** The wall time at which the line was last set. */
  sinceMs = 0;
  readonly #store: Store;
  /** The status that the latest hint has covered, until that status reaches its end. */
  #covered: Status | undefined;

  constructor(store: Store) {
    this.#store = store;
  }

  /** Shows a sentence, unless the line holds a more important one. An empty sentence clears the line. */
  show(text: string, kind: Status["kind"] = "message"): void {
    const store = this.#store;
    if (KINDS[kind].priority >= (store.state.statusLine?.priority ?? 0)) {
      this.sinceMs = store.platform.nowMs();
      store.set({ statusLine: statusOf(text, kind), status: text });
    }
  }

  showHint(text: string): void {
    this.#covered = this.#store.state.statusLine;
    this.show(text, "hint");
  }

  /** If the line holds a hint, brings back the status that it has covered. */
  endHint(): void {
    if (this.#store.state.statusLine?.kind === "hint") {
      this.#store.set({ statusLine: this.#covered, status: this.#covered?.text ?? "" });
    }
  }

  clear(): void {
    this.#store.set({ statusLine: undefined, status: "" });
  }

  /** Clears the line if its status has reached its end in this frame. */
  expire({ view }: Frame): void {
    const { state, platform } = this.#store;
    const reached = {
      timeout: state.playing && platform.nowMs() - this.sinceMs >= TIMEOUT_MS,
      play: state.playing,
      first_event: view.events > 0,
    };
    if (this.#covered && reached[this.#covered.end]) {
      this.#covered = undefined;
    }
    if (state.statusLine && (reached.timeout || reached[state.statusLine.end])) {
      this.clear();
    }
  }
}
