/** The wall clock of a run that is playing. */

/** A tab that was hidden does not jump ahead by more than this. */
const FRAME_MS_MAX = 100;

export class Ticker {
  speed = 1;
  #frame: number | undefined;

  get isRunning(): boolean {
    return this.#frame !== undefined;
  }

  /** Calls `tick` in every frame, with the time since the last one, multiplied by the speed. */
  start(tick: (ms: number) => void): void {
    let lastMs = performance.now();
    const frame = (nowMs: number) => {
      const ms = Math.max(0, Math.min(nowMs - lastMs, FRAME_MS_MAX));
      lastMs = nowMs;
      // The next frame is requested first, so that `tick` can stop the ticker.
      this.#frame = requestAnimationFrame(frame);
      tick(ms * this.speed);
    };
    this.stop();
    this.#frame = requestAnimationFrame(frame);
  }

  stop(): void {
    if (this.#frame !== undefined) {
      cancelAnimationFrame(this.#frame);
      this.#frame = undefined;
    }
  }
}
