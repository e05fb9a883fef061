/** Notices when canvases must be drawn again, although neither their contents nor their sizes have changed. */
import type { ReactiveController } from "lit";

/** Calls `repaint` when a canvas below `root` has come back empty, as after a reset of the graphics driver. */
export function onContextRestored(root: EventTarget, repaint: () => void): void {
  // The event does not bubble, and does not leave a shadow root.
  root.addEventListener("contextrestored", repaint, { capture: true });
}

/** Reports each change of the pixel ratio, which follows zooming or a move to another screen. */
export class Resolution implements ReactiveController {
  readonly #repaint: () => void;
  #query: MediaQueryList | undefined;

  constructor(repaint: () => void) {
    this.#repaint = repaint;
  }

  hostConnected(): void {
    // A query only reports that its own ratio has ended, so each ratio needs a new one.
    this.#query = matchMedia(`(resolution: ${devicePixelRatio}dppx)`);
    this.#query.addEventListener("change", this.#changed);
  }

  hostDisconnected(): void {
    this.#query?.removeEventListener("change", this.#changed);
  }

  readonly #changed = () => {
    this.hostDisconnected();
    this.hostConnected();
    this.#repaint();
  };
}
