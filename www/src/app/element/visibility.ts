/** Reports to the controller whether its element is on screen, and whether its tab is in front. */
import type { LitElement, ReactiveController } from "lit";
import { parentOf } from "../../cluster/ui/cluster-root.js";
import type { Controller } from "../../model/controller.js";

/** The delay from a change to the first look after it, by which a fade has begun. It doubles with each look. */
const DELAY_MS_MIN = 50;
const DELAY_MS_MAX = 800;

/**
 * An element in the window may still be transparent or hidden, as on a deck's other slides. No observer
 * reports styles. Most change with an ancestor's attribute or a transition, and a timer finds the rest.
 */
export class Visibility implements ReactiveController {
  readonly #host: LitElement;
  readonly #controller: Controller;
  #isInWindow = false;
  /** True from a script's call until the element is next shown. The script may await an answer before it shows the element. */
  #isCalled = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #look = () => this.#lookAndRepeat(DELAY_MS_MIN);
  readonly #arrive = () => {
    this.#look();
    // A page may keep its cluster transparent until `raft-ready`, so the run must start anyway.
    if (this.#mayBeSeen) {
      void this.#controller.session.wake();
    }
  };
  readonly #attributes = new MutationObserver(this.#look);
  readonly #intersections = new IntersectionObserver((entries) => {
    this.#isInWindow = entries.at(-1)?.isIntersecting ?? false;
    this.#arrive();
  });

  constructor(host: LitElement, controller: Controller) {
    this.#host = host;
    this.#controller = controller;
    controller.observe({
      called: () => {
        if (!this.#isCalled && !this.#isOpaque) {
          this.#isCalled = true;
          if (host.isConnected) {
            this.#look();
          }
        }
      },
      stateChanged: (before, after) => {
        if (after.playing && !before.playing && host.isConnected) {
          this.#lookLater(DELAY_MS_MAX);
        }
      },
    });
  }

  hostConnected(): void {
    this.#intersections.observe(this.#host);
    for (let around: Element | null = this.#host; around; around = parentOf(around)) {
      this.#attributes.observe(around, { attributes: true });
    }
    document.addEventListener("transitionend", this.#look);
    document.addEventListener("visibilitychange", this.#arrive);
  }

  hostDisconnected(): void {
    this.#intersections.disconnect();
    this.#attributes.disconnect();
    document.removeEventListener("transitionend", this.#look);
    document.removeEventListener("visibilitychange", this.#arrive);
    clearTimeout(this.#timer);
  }

  /** True if only a style can keep the element from being seen. */
  get #mayBeSeen(): boolean {
    return this.#isInWindow && document.visibilityState === "visible";
  }

  get #isOpaque(): boolean {
    return this.#host.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  }

  #lookAndRepeat(delayMs: number): void {
    const controller = this.#controller;
    const isShown = this.#isInWindow && this.#isOpaque;
    this.#isCalled &&= !isShown;
    const isOnScreen = isShown || (this.#isInWindow && this.#isCalled);
    const inSight = isOnScreen && this.#mayBeSeen;
    if (controller.state.offScreen === isOnScreen) {
      controller.set({ offScreen: !isOnScreen });
    }
    // Each report costs a frame.
    if (controller.session.inSight !== inSight) {
      controller.session.see(inSight);
    }
    clearTimeout(this.#timer);
    // A paused cluster costs nothing, so it may be hidden unnoticed.
    if (this.#mayBeSeen && (!isShown || controller.playing)) {
      this.#lookLater(delayMs);
    }
  }

  #lookLater(delayMs: number): void {
    clearTimeout(this.#timer);
    const nextMs = Math.min(2 * delayMs, DELAY_MS_MAX);
    this.#timer = setTimeout(() => this.#lookAndRepeat(nextMs), delayMs);
  }
}
