/** A cluster in Node.js that has a host: the host hears its events, and takes it in and out of the page. */
import { setImmediate } from "node:timers/promises";
import { CORE } from "../../src/base/wasm/load.js";
import { Controller } from "../../src/model/controller.js";
import type { Failure, RaftClusterEventMap } from "../../src/model/state/events.js";
import { expect } from "../cluster.js";
import { bareHost, type Driver, FRAMES_MAX } from "../driver.js";
import { test as base } from "../laboratory/model.js";

type EventName = keyof RaftClusterEventMap;

export class Guest extends EventTarget {
  readonly controller: Controller;
  /** The details of each `raft-error` event. */
  readonly failures: Failure[] = [];
  readonly #driver: Driver;

  /** The driver's frames are also this cluster's, as on one page. */
  constructor(driver: Driver) {
    super();
    this.#driver = driver;
    this.controller = new Controller(this, driver.controller.platform, bareHost());
    this.addEventListener("raft-error", (event) => {
      this.failures.push((event as CustomEvent<Failure>).detail);
    });
  }

  /** The host's handle on the running world. */
  get simulation() {
    return this.controller.session.world().simulation;
  }

  /** Calls `listener` at the next event of this name. */
  once(name: EventName, listener: () => unknown): void {
    this.addEventListener(name, listener, { once: true });
  }

  /** Puts the cluster into the page, and waits until its world has started or failed. */
  async enter(): Promise<void> {
    this.controller.session.attach();
    this.controller.session.see(true);
    await setImmediate();
  }

  leave(): void {
    this.controller.session.detach();
  }

  put(key: string, value: string): Promise<unknown> {
    return this.controller.ask({ put: { key, value } }, undefined, "host");
  }

  /** Draws frames until a promise is settled, and returns its value or its error. */
  async outcomeOf(promise: Promise<unknown>): Promise<unknown> {
    const outcome = promise.catch((error: unknown) => error);
    const pending = Symbol();
    for (let frame = 0; frame < FRAMES_MAX; frame += 1) {
      const result = await Promise.race([outcome, setImmediate(pending)]);
      if (result !== pending) {
        return result;
      }
      this.#driver.drawFrame();
    }
    throw new Error("The promise is never settled.");
  }
}

/** `guest` has started beside `lab`. Its test fails if `lab` is affected, or if the core or a frame fails. */
export const test = base.extend<{ guest: Guest }>({
  guest: async ({ lab }, use) => {
    // The driver has loaded the core, which Node.js can't fetch from a file.
    CORE.load = () => Promise.resolve();
    const { run } = lab.controller;
    const guest = new Guest(lab);
    guest.controller.seed = 5;
    guest.controller.speed = 5;
    await guest.enter();
    await use(guest);
    guest.leave();
    Reflect.deleteProperty(CORE, "load");

    lab.drawFrame();
    expect(lab.controller.run === run, "the other cluster has kept its world").toBe(true);
    expect(lab.controller.state.failure).toBeUndefined();
    expect(guest.failures.filter(({ code }) => code === "core" || code === "page")).toEqual([]);
  },
});
