/**
 * Returns the proxy through which the host page uses a world. The proxy checks on each use that the
 * world still exists. The host may keep it after the world is freed, and a freed WebAssembly object
 * would throw cryptic errors or not respond.
 */
import type { Simulation } from "../../../pkg/raftarium.js";
import { needRoom, plain } from "../../base/wasm/load.js";
import type { MethodName, RunningWorld } from "./running-world.js";

export function handleOn(world: Simulation, run: RunningWorld): Simulation {
  const methods = new Map<unknown, unknown>([
    [world.constructor, world.constructor],
    // This entry also covers `Symbol.dispose`, which is the same function.
    [world.free, refuseToFree],
    // Pending requests must get their answers even if the host takes the notices or rewinds past
    // them.
    [world.notices, () => run.takeNotices()],
    [world.rewind, (events: number) => run.rewind(plain(events) as number)],
  ]);
  return new Proxy(world, {
    get(_, name) {
      // The world's address in the core's memory is private.
      if (typeof name === "string" && name.startsWith("__")) {
        return undefined;
      }
      if (Object.getOwnPropertyDescriptor(Object.getPrototypeOf(world), name)?.get) {
        needRoom();
        return run.enter(() => Reflect.get(world, name));
      }
      const inner: unknown = Reflect.get(world, name);
      if (typeof inner === "function" && !methods.has(inner)) {
        methods.set(inner, (...args: []) => {
          if (name === "apply" || name === "request") {
            run.scripted();
          }
          return run.call(name as MethodName, ...args);
        });
      }
      return methods.get(inner) ?? inner;
    },
    set: () => false,
    defineProperty: () => false,
    deleteProperty: () => false,
    setPrototypeOf: () => false,
  });
}

function refuseToFree(): never {
  throw new TypeError(
    "The element owns this simulation: remove the element from the page instead.",
  );
}
