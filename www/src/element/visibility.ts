/** Reports whether an element can be seen: it is scrolled into view, and its tab is in front. */
import type { LitElement, ReactiveController } from "lit";

export class Visibility implements ReactiveController {
  readonly #host: LitElement;
  readonly #report: () => void;
  #isInView = false;
  readonly #observer = new IntersectionObserver((entries) => {
    this.#isInView = entries.at(-1)?.isIntersecting ?? false;
    this.#report();
  });

  constructor(host: LitElement, changed: (isVisible: boolean) => void) {
    this.#host = host;
    this.#report = () => changed(this.#isInView && document.visibilityState === "visible");
  }

  hostConnected(): void {
    this.#observer.observe(this.#host);
    document.addEventListener("visibilitychange", this.#report);
  }

  hostDisconnected(): void {
    this.#observer.disconnect();
    document.removeEventListener("visibilitychange", this.#report);
  }
}
