/** Tells the controller whether its element is scrolled into view, and whether its tab is in front. */
import type { LitElement, ReactiveController } from "lit";
import type { Controller } from "../../model/core/controller.js";

export class Visibility implements ReactiveController {
  readonly #host: LitElement;
  readonly #report: () => void;
  #isInView = false;
  readonly #observer = new IntersectionObserver((entries) => {
    this.#isInView = entries.at(-1)?.isIntersecting ?? false;
    this.#report();
  });

  constructor(host: LitElement, controller: Controller) {
    this.#host = host;
    this.#report = () => {
      controller.setOffScreen(!this.#isInView);
      controller.session.see(this.#isInView && document.visibilityState === "visible");
    };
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
