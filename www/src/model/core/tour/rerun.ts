/** Reports a tour's facts again after the user has gone back in time. A branch always runs the same way, so they are true again. */
import type { When } from "../events.js";
import type { Carrier, Change, Fact, Reporter } from "./facts.js";
import type { Told } from "./live.js";
import { Pacer } from "./pacer.js";

export class Rerun implements Reporter {
  readonly pacer = new Pacer();
  carriers: readonly Carrier[] = [];
  stopsUs: readonly number[] = [];
  isOver = false;
  readonly #end: When;
  #ahead: readonly Told[];
  #carrierIds: readonly number[] = [];

  /** Reports the facts from the event `from` on. `end` is the moment that the tour had reached. */
  constructor(told: readonly Told[], from: number, end: When) {
    this.#ahead = told.filter(({ events }) => events >= from);
    this.#end = end;
  }

  report({ view, flight }: Change): Fact[] {
    const due = this.#ahead.filter(({ events }) => events <= view.events);
    this.#ahead = this.#ahead.slice(due.length);
    this.#carrierIds = due.at(-1)?.carrierIds ?? this.#carrierIds;
    this.carriers = flight.filter(({ id }) => this.#carrierIds.includes(id));
    this.stopsUs = [this.#ahead[0]?.atUs ?? this.#end.at_us];
    this.isOver = view.events >= this.#end.events;
    // Several actions may share one time, and each makes the facts before it stale.
    return due.filter(({ events }) => events === view.events).map(({ fact }) => fact);
  }
}
