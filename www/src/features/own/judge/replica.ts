/**
 * Runs the user's JavaScript as the replicas of a run. Each replica has its own interpreter
 * (QuickJS, as WebAssembly), which contains only the language and `runtime.js`. So the code cannot
 * reach the page, the network or another replica, needs no `eval`, can be interrupted, and behaves
 * the same in every browser.
 */
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from "quickjs-emscripten-core";
import type { Exchange } from "../trace/protocol.js";
import tracer from "../trace/tracer.js?raw";
import type { Crash } from "./protocol.js";
import rejections from "./rejections.js?raw";
import runtime from "./runtime.js?raw";
import { endlessLines, unclosedLine, withoutWrappers, withWatchedAsync } from "./syntax.js";
import type { CallCounter } from "./watchdog.js";

const FILE = "replica.js";
const USES_PROMISES = /async|Promise/;
/** The interpreter's error for code that ends in the middle of a block or an expression. */
const ENDS_EARLY = "SyntaxError: unexpected token in expression: ''";
/**
 * The limit on interrupt checks while a replica handles one input. Beyond it, the code is
 * considered to loop endlessly. The interpreter makes one check per 10,000 calls and loop
 * iterations.
 */
const ASKED_MAX = 500;
/** The time limit for handling one input. It catches loops with few but slow iterations. */
const INPUT_MS_MAX = 10_000;
/**
 * The interpreter's stack limit. It is below the browser's limit for a worker, so that the
 * interpreter detects an overflow first.
 */
const STACK_BYTES_MAX = 48 * 1024;

/** A run's exchanges are kept up to this many characters. */
const EXCHANGES_LENGTH_MAX = 30_000_000;

class Crashed extends Error {
  readonly crash: Crash;

  constructor(crash: Crash) {
    super(crash.message);
    this.crash = crash;
  }
}

/** One incarnation of a replica, from its start until it is killed. */
class Replica {
  readonly #context: QuickJSContext;
  readonly #door: QuickJSHandle;
  readonly #functions = new Map<string, QuickJSHandle>();
  #code = "";
  #asked = 0;
  #sinceMs = 0;

  constructor(interpreter: QuickJSWASMModule, isTraced: boolean) {
    this.#context = interpreter.newContext();
    this.#door = this.#context.evalCode(runtime, "runtime.js", { type: "global" }).unwrap();
    if (isTraced) {
      const context = this.#context;
      const wrap = context.evalCode(tracer, "tracer.js", { type: "global" }).unwrap();
      this.#door = this.#door.consume((plain) =>
        context.callFunction(wrap, context.undefined, plain).unwrap(),
      );
      wrap.dispose();
    }
    this.#context.runtime.setMaxStackSize(STACK_BYTES_MAX);
    this.#context.runtime.setInterruptHandler(() => {
      this.#asked += performance.now() - this.#sinceMs > INPUT_MS_MAX ? ASKED_MAX : 1;
      return this.#asked > ASKED_MAX;
    });
  }

  begin(code: string, init: string, kept: string): void {
    this.#code = code;
    this.call("begin", `{"init":${init}${kept && `,"kept":${kept}`}}`);
    if (USES_PROMISES.test(code)) {
      const context = this.#context;
      const watch = context.evalCode(rejections, "rejections.js", { type: "global" }).unwrap();
      context.callFunction(watch, context.undefined, this.#door).unwrap().dispose();
      watch.dispose();
    }
    const read = this.#context.evalCode(code, FILE, { type: "global", strict: true });
    if (read.error) {
      throw this.#crashed(read.error, code);
    }
    read.dispose();
  }

  /** Passes one line from the judge to the replica, and returns the replica's output lines. */
  answer(line: string): string {
    this.call("take", line);
    const { runtime } = this.#context;
    while (runtime.hasPendingJob() && this.#asked <= ASKED_MAX) {
      const done = runtime.executePendingJobs(100);
      if (done.error) {
        throw this.#crashed(done.error);
      }
    }
    // A promise swallows the interrupt error, so check the counter here.
    if (this.#asked > ASKED_MAX) {
      throw new Crashed({ kind: "endless", message: "", lines: [] });
    }
    return this.call("finish");
  }

  /** Calls a function of `runtime.js`. */
  call(name: string, text?: string): string {
    const context = this.#context;
    const called = this.#functions.get(name) ?? context.getProp(this.#door, name);
    this.#functions.set(name, called);
    this.#asked = 0;
    this.#sinceMs = performance.now();
    const given = text === undefined ? [] : [context.newString(text)];
    const result = context.callFunction(called, context.undefined, given);
    given[0]?.dispose();
    if (result.error) {
      throw this.#crashed(result.error);
    }
    return result.value.consume((it) =>
      context.typeof(it) === "string" ? context.getString(it) : "",
    );
  }

  end(): void {
    for (const handle of [...this.#functions.values(), this.#door, this.#context]) {
      handle.dispose();
    }
  }

  /** `code` is given if the error occurred while the interpreter was reading it. */
  #crashed(handle: QuickJSHandle, code?: string): Crashed {
    const isEndless = this.#asked > ASKED_MAX;
    this.#asked = 0;
    this.#sinceMs = performance.now();
    const error = this.#context.dump(handle);
    const message = error?.name ? `${error.name}: ${error.message}` : String(JSON.stringify(error));
    const places = withoutWrappers(String(error?.stack)).matchAll(/replica\.js:(\d+)/g);
    const lines = [...new Set(Array.from(places, ([, line]) => Number(line)))].slice(0, 5);
    // When memory runs out, the interpreter may be unable to allocate an error object.
    const isFull = error === null || error === "" || message.includes("out of memory");
    const isSyntax = code !== undefined && error?.name === "SyntaxError";
    const unclosed = isSyntax && message === ENDS_EARLY && unclosedLine(code);
    if (unclosed) {
      return new Crashed({ kind: "syntax", message, lines: [unclosed], isUnclosed: true });
    }
    const kind = isEndless ? "endless" : isFull ? "memory" : isSyntax ? "syntax" : "thrown";
    const blamed = isEndless ? endlessLines(this.#code, lines) : lines;
    return new Crashed({ kind, message: message.slice(0, 300), lines: blamed });
  }
}

/** The replicas of a run. The judge calls these methods from `src/wasm/judge/replicas.rs`. */
export class Replicas {
  /** The crash that ended the last run, if the user's code caused one. */
  crash: Crash | undefined;
  /**
   * True after a crash. The interpreter's memory may then be corrupt, so the interpreter is
   * discarded without freeing its objects.
   */
  isTorn = false;
  /** If this is a list, each input and its output are added to it. */
  exchanges: Exchange[] | undefined;

  readonly #interpreter: QuickJSWASMModule;
  readonly #code: string;
  readonly #calls: CallCounter;
  readonly #living = new Map<number, Replica>();
  readonly #disks = new Map<number, string>();
  #exchangesLength = 0;

  constructor(interpreter: QuickJSWASMModule, code: string, calls: CallCounter) {
    this.#interpreter = interpreter;
    this.#calls = calls;
    this.#code = USES_PROMISES.test(code) ? withWatchedAsync(code) : code;
  }

  /** Discards the replicas, disks and crash of the previous run. */
  clear(): void {
    for (const replica of this.isTorn ? [] : this.#living.values()) {
      replica.end();
    }
    this.#living.clear();
    this.#disks.clear();
    this.crash = undefined;
  }

  hangs(): boolean {
    return this.crash?.kind === "endless" || this.crash?.kind === "memory";
  }

  keeps(node: number): boolean {
    const keeps = this.#disks.get(node) || this.#guard(() => this.#living.get(node)?.call("keeps"));
    return Boolean(keeps);
  }

  kill(node: number): void {
    const replica = this.#living.get(node);
    this.#living.delete(node);
    if (replica && !this.crash) {
      this.#guard(() => {
        this.#disks.set(node, replica.call("disk"));
        replica.end();
      });
    }
  }

  /**
   * Passes a line to a replica, and returns its output. Starts the replica if it is not running;
   * the line is then `init`. After a crash, the output ends with the line `!`, which tells the
   * judge that the replica has ended.
   */
  answer(node: number, input: string): string {
    const disk = this.#living.has(node) ? undefined : (this.#disks.get(node) ?? "");
    const output = this.#answer(node, input, disk, false);
    this.#exchangesLength += input.length + output.length + (disk?.length ?? 0);
    if (this.exchanges && this.#exchangesLength <= EXCHANGES_LENGTH_MAX) {
      const hasSaved = !this.crash && this.#guard(() => this.#living.get(node)?.call("hasSaved"));
      this.exchanges.push({ node, input, output, disk, hasSaved: Boolean(hasSaved) });
    }
    return output;
  }

  /** Gives instrumented code an earlier input. With options for `tracer.js`, also returns a `Trace` as JSON. */
  repeat({ node, input, disk }: Exchange, options: object | undefined) {
    const output = this.#answer(node, input, disk, true, options);
    return {
      output,
      trace: options && this.#guard(() => this.#living.get(node)?.call("recorded")),
    };
  }

  #answer(
    node: number,
    line: string,
    disk: string | undefined,
    isTraced: boolean,
    options?: object,
  ): string {
    let replica = this.#living.get(node);
    const said = this.#guard(() => {
      replica ??= new Replica(this.#interpreter, isTraced);
      this.#living.set(node, replica);
      if (options) {
        replica.call("record", JSON.stringify(options));
      }
      if (disk !== undefined) {
        replica.begin(this.#code, line, disk);
      }
      return replica.answer(line);
    });
    if (said !== undefined && !this.crash) {
      return said;
    }
    return `${this.#guard(() => replica?.call("lastWords")) ?? ""}\n!`;
  }

  #guard<T>(work: () => T): T | undefined {
    try {
      return this.#calls.count(work, () => {
        throw new Crashed({ kind: "endless", message: "", lines: [] });
      });
    } catch (error) {
      this.isTorn = true;
      // The browser's stack or the module's memory may run out before the interpreter notices.
      const kind = error instanceof WebAssembly.RuntimeError ? "memory" : "thrown";
      this.crash ??=
        error instanceof Crashed ? error.crash : { kind, message: String(error), lines: [] };
      return undefined;
    }
  }
}
