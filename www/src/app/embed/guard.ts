/**
 * Makes the generated classes refuse a wrong call before it enters the WebAssembly.
 *
 * All objects share one WebAssembly instance. An exception that passes through its functions skips
 * their clean-up, so the object stays borrowed and a part of the shared stack is lost.
 */
import { start } from "../../../pkg/raftarium.js";

const CALL = Symbol("call");

type Fail = (message: string) => Error;
type Method = (this: Instance | undefined, ...given: unknown[]) => unknown;

/** An object of a generated class. */
interface Instance {
  /** The object's address in the WebAssembly's memory, or 0 after `free`. */
  __wbg_ptr?: number;
  /** Calls a method on the original object. */
  [CALL]?: (method: Method, given: unknown[]) => unknown;
}

/**
 * Makes every call through a proxy or a copy of a new object reach the object itself. Vue, for one,
 * wraps its state in proxies. The generated `free` cancels the finalizer by the identity of `this`,
 * so the memory would be freed again later, when it belongs to another object.
 */
export function bindCalls(object: object): void {
  // This is a function, because a deep proxy would wrap a plain reference to the object too.
  (object as Instance)[CALL] = (method, given) => method.apply(object, given);
}

/**
 * Makes the methods and getters of a generated class refuse a freed object, which `free` ignores.
 * Each argument passes through `copy` first. Each object of the class needs `bindCalls`.
 */
export function guard(
  name: string,
  prototype: { free(): void },
  fail: Fail,
  copy?: (value: unknown) => unknown,
): void {
  const { free } = prototype;
  const guarded = (method: Method): Method => {
    const unlessFreed: Method = function (...given) {
      if (this?.__wbg_ptr !== 0) {
        return method.apply(this, given);
      }
      if (method !== free) {
        throw fail(`this: the ${name} was freed`);
      }
      return undefined;
    };
    return function (...given) {
      const call = this?.[CALL];
      if (!call || !Object.prototype.isPrototypeOf.call(prototype, this)) {
        throw fail(`this: must be a ${name}; a method that is passed on needs bind`);
      }
      return call(unlessFreed, copy ? given.map(copy) : given);
    };
  };
  for (const key of Reflect.ownKeys(prototype).filter((key) => key !== "constructor")) {
    const { get, value } = Object.getOwnPropertyDescriptor(prototype, key) ?? {};
    Object.defineProperty(prototype, key, get ? { get: guarded(get) } : { value: guarded(value) });
  }
}

/** Throws unless `ready` has loaded the WebAssembly. */
export function requireReady(name: string, fail: Fail): void {
  try {
    // The generated code has no flag for this, so try a function that does nothing a second time.
    start();
  } catch (error) {
    throw error instanceof TypeError ? fail(`${name}: await ready() first`) : error;
  }
}
