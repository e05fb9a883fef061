/** Runs the page's own controller in Node. Frames and timers run on demand. */
import { readFileSync } from "node:fs";
import { initSync, shippedTitles, type View } from "../pkg/raftarium.js";
import { Controller } from "../src/model/core/controller.js";

const FRAME_MS = 100;
export const FRAMES_MAX = 600;

export class Driver {
  readonly #due = new Set<(ms: number) => void>();
  #ms = 0;
  readonly controller = new Controller(new EventTarget(), {
    nowMs: () => this.#ms,
    nextFrame: (call) => this.#due.add(call),
    // A timer runs at the next frame, whatever its delay.
    after: (_ms, call) => {
      this.#due.add(call);
      return () => this.#due.delete(call);
    },
    prefersStillness: () => false,
    wantsTours: () => true,
    copy: () => Promise.resolve(true),
    download: (name) => name,
  });

  constructor() {
    initSync({ module: readFileSync(new URL("../pkg/raftarium_bg.wasm", import.meta.url)) });
    this.controller.session.inSight = true;
    this.controller.set({ shipped: shippedTitles() });
  }

  get simulation() {
    return this.controller.session.world().simulation;
  }

  get digest() {
    return this.simulation.digest();
  }

  get view(): View {
    return this.simulation.view();
  }

  /** Pauses, seeks to a moment, and draws it. */
  goTo(us: number): void {
    this.controller.time.seek({ to: { time_us: us } });
    this.drawFrame();
  }

  /** Lets each reading of the clock take a time slice, so that a seek needs many frames, as on a slow computer. */
  slowDown(): void {
    this.controller.platform.nowMs = () => (this.#ms += FRAME_MS);
  }

  /** Draws frames until no seek is in progress. */
  awaitSeek(): void {
    do {
      this.drawFrame();
    } while (this.controller.state.seeking);
  }

  drawFrame(afterMs = FRAME_MS): void {
    this.#ms += afterMs;
    for (const call of [...this.#due]) {
      if (this.#due.delete(call)) {
        call(this.#ms);
      }
    }
  }
}
