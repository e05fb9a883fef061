/**
 * The classes of `raftarium/core`, which refuse a wrong call before it enters the core.
 *
 * All objects share one WebAssembly instance. An exception that passes through its functions skips
 * their clean-up, so the object stays borrowed and a part of the shared stack is lost.
 */
import * as core from "../../../pkg/raftarium.js";
import { plain } from "../../base/wasm/load.js";
import {
  copyBytes,
  copyOptions,
  copyRequest,
  copyStored,
  copyVoters,
  nodeError,
} from "./node-arguments.js";

/**
 * One member of a replicated key-value store. The caller owns the clock, the network and the disk.
 *
 * After any number of inputs, call `takeWrite`, make its bytes durable, and call `confirmWrite` to
 * get the messages and the replies. A call that fails throws a `NodeError`, and changes nothing.
 */
export class Node extends core.Node {
  /**
   * Starts a node from the bytes that it has written, as a list of records or in one piece. A new
   * node has none. A last record that a crash has torn is ignored.
   */
  constructor(options: core.NodeOptions, stored?: Uint8Array | readonly Uint8Array[] | null) {
    requireReady("Node", nodeError);
    super(copyOptions(options), copyStored(stored));
  }

  override receive(message: Uint8Array): void {
    super.receive(copyBytes("message", message, "message"));
  }

  override request(request: core.NodeRequest): number {
    return super.request(copyRequest(request));
  }

  override changeMembers(voters: readonly number[]): number {
    return super.changeMembers(copyVoters(voters));
  }
}

/** Returns the contents of a `Node`'s message as plain data, for drawing or logging. */
export function describe(message: Uint8Array): core.NodeMessageView {
  requireReady("describe", nodeError);
  return core.describe(copyBytes("message", message, "message"));
}

/** A simulated cluster. */
export class Simulation extends core.Simulation {
  constructor(...given: ConstructorParameters<typeof core.Simulation>) {
    requireReady("Simulation", simulationError);
    super(...given);
  }
}

/** A table of results for the test files of the networks course. */
export class CourseTable extends core.CourseTable {
  constructor(...given: ConstructorParameters<typeof core.CourseTable>) {
    requireReady("CourseTable", simulationError);
    super(...given);
  }
}

/** Grades a class, for the package's own command. */
export class ClassGrading extends core.ClassGrading {
  constructor(exercise: string) {
    requireReady("ClassGrading", simulationError);
    super(exercise);
  }

  override prepare(options: core.GradingOptions): number {
    return super.prepare(plain(options) as core.GradingOptions);
  }
}

guard("Node", core.Node.prototype, nodeError);
guard("Simulation", core.Simulation.prototype, simulationError, plain);
guard("CourseTable", core.CourseTable.prototype, simulationError);
guard("ClassGrading", core.ClassGrading.prototype, simulationError);
guard("ClassResults", core.ClassResults.prototype, simulationError);

type Fail = (message: string) => Error;
/** A generated method. The object's pointer is 0 after `free`. */
type Method = (this: { __wbg_ptr?: number } | undefined, ...given: unknown[]) => unknown;

/**
 * Makes the methods and getters of a generated class refuse a freed object, which `free` ignores.
 * Each argument passes through `copy` first.
 */
function guard(
  name: string,
  prototype: { free(): void },
  fail: Fail,
  copy?: (value: unknown) => unknown,
): void {
  const { free } = prototype;
  const guarded = (method: Method): Method =>
    function (...given) {
      const copied = copy ? given.map(copy) : given;
      if (this?.__wbg_ptr === undefined || !Object.prototype.isPrototypeOf.call(prototype, this)) {
        throw fail(`this: must be a ${name}; a method that is passed on needs bind`);
      }
      if (this.__wbg_ptr !== 0) {
        return method.apply(this, copied);
      }
      if (method !== free) {
        throw fail(`this: the ${name} was freed`);
      }
      return undefined;
    };
  for (const key of Reflect.ownKeys(prototype).filter((key) => key !== "constructor")) {
    const { get, value } = Object.getOwnPropertyDescriptor(prototype, key) ?? {};
    Object.defineProperty(prototype, key, get ? { get: guarded(get) } : { value: guarded(value) });
  }
}

/** Throws unless `ready` or `initSync` has loaded the core. */
function requireReady(name: string, fail: Fail): void {
  try {
    // The generated code has no flag for this, so try its cheapest function.
    core.isLink("");
  } catch (error) {
    throw error instanceof TypeError ? fail(`${name}: await ready() first`) : error;
  }
}

function simulationError(message: string): Error {
  return Object.assign(new Error(message), { name: "SimulationError", code: "argument" });
}
