/** The page's instance of a WebAssembly module. An instance that has failed is replaced by a new one. */
import { Lazy } from "../loading/lazy.js";
import { CoreError, isTrap } from "./errors.js";

type Init = (options: { module_or_path: WebAssembly.Module }) => Promise<unknown>;

export class Instance extends Lazy<unknown> {
  /** The number of times that the instance has been replaced. Objects from an earlier life must not be used. */
  life = 0;
  /** True if the instance has failed and no new one could be created yet. */
  #isTorn = false;
  readonly #reset: () => void;

  /** `init` and `reset` are from the script that wasm-bindgen has generated for the module. */
  constructor(module: Lazy<WebAssembly.Module>, init: Init, reset: () => void) {
    super(async () => init({ module_or_path: await module.load() }));
    this.#reset = reset;
  }

  /**
   * Replaces the instance, if the life `failed` is still the current one. This discards the full or
   * corrupt memory, and with it the worlds of all elements. Each element finds out at its next call.
   */
  renew(failed: number): void {
    if (failed === this.life) {
      this.life += 1;
      this.#isTorn = true;
      this.#beginAnew();
    }
  }

  /**
   * Calls into the instance. If it fails, replaces it immediately so that its corrupt state is never
   * used, and throws a `CoreError`.
   */
  enter<T>(call: () => T): T {
    const entered = this.life;
    try {
      if (this.#isTorn) {
        this.#beginAnew();
      }
      return call();
    } catch (error) {
      throw this.afterError(error, entered);
    }
  }

  /**
   * Returns the error to throw for a failed call that was made in the life `entered`. If the instance
   * itself has failed, replaces it and returns a `CoreError`. Otherwise returns `error` unchanged.
   */
  afterError(error: unknown, entered: number): unknown {
    if (!this.#isTorn && !isTrap(error)) {
      return error;
    }
    console.error(error);
    try {
      this.renew(entered);
    } catch {
      // The next call tries again.
    }
    return new CoreError(error);
  }

  /** Creates a new instance. Throws if there is not enough memory. */
  #beginAnew(): void {
    this.#reset();
    this.#isTorn = false;
  }
}
