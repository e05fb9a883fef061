/** Fetches the traces of a recording's steps as they are needed, and turns them into marks for the editor. */
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import { traceSteps } from "../../judge/workers.js";
import { type Instrumented, instrument, type Probe } from "../../trace/instrument.js";
import type { Trace } from "../../trace/protocol.js";
import type { Marks } from "../code/marks.js";
import { isAtFault } from "./at-fault.js";
import { enclosing, functionRanges, type LineRange } from "./enclosing.js";
import { lastLineOf } from "./last-line.js";
import { offendingLineOf } from "./offending-line.js";
import type { Recording, Step } from "./recording.js";

/** One job traces this many of a replica's steps before the wanted one, and as many after it. */
const NEIGHBOURS = 30;

export class Traces {
  readonly #recording: Recording;
  readonly #instrumented: Instrumented;
  readonly #functions: readonly LineRange[];
  /** The traces by the index of their step. A step that can't be traced has `undefined`. */
  readonly #known = new Map<number, Trace | undefined>();
  readonly #stop = new AbortController();
  #isFetching = false;

  /** Takes over the traces of `earlier` for as long as both runs are the same, and ends its work. */
  constructor(recording: Recording, earlier: Traces | undefined) {
    const { code, steps, replay } = recording;
    const same = earlier && earlier.#recording.code === code ? earlier : undefined;
    this.#recording = recording;
    this.#instrumented = same ? same.#instrumented : instrument(code);
    this.#functions = same ? same.#functions : functionRanges(code);
    for (const { index, input } of steps) {
      if (!same || same.#recording.steps[index]?.input !== input) {
        break;
      }
      if (same.#known.has(index)) {
        this.#known.set(index, same.#known.get(index));
      }
    }
    // A loop that the interpreter can't interrupt would hold up the worker again.
    if (replay.crash?.kind === "endless" && replay.crash.lines.length === 0) {
      this.#known.set(replay.inputs_us.length - 1, undefined);
    }
    earlier?.stop();
  }

  stop(): void {
    this.#stop.abort();
  }

  /** The first line of valid code whose function can get no marks. */
  get unreadLine(): number | undefined {
    return this.#recording.replay.crash?.kind === "syntax"
      ? undefined
      : this.#instrumented.unreadLine;
  }

  has(step: Step): boolean {
    return this.#known.has(step.index);
  }

  get(step: Step): Trace | undefined {
    return this.#known.get(step.index);
  }

  /** Traces a step and its neighbours. Returns false at once if it is known, or another job is running. */
  async fetch(step: Step): Promise<boolean> {
    if (this.has(step) || this.#isFetching) {
      return false;
    }
    const own = this.#recording.steps.filter(({ node }) => node === step.node);
    const place = own.indexOf(step);
    const start = own.findLastIndex(({ disk }, at) => at <= place && disk !== undefined);
    const end = own.findIndex(
      (later, at) =>
        at > place && (at > place + NEIGHBOURS || later.disk !== undefined || this.has(later)),
    );
    const exchanges = own.slice(start, end < 0 ? undefined : end);
    const skipped = Math.max(0, place - NEIGHBOURS - start);
    this.#isFetching = true;
    // If the worker fails, the step says that it has no lines.
    const traces = await traceSteps(
      {
        code: this.#instrumented.code,
        variables: this.#instrumented.variables,
        exchanges,
        skipped,
      },
      this.#stop.signal,
    ).catch(() => []);
    this.#isFetching = false;
    for (const [at, { index }] of exchanges.slice(skipped).entries()) {
      this.#known.set(index, traces[at]);
    }
    return true;
  }

  /** Returns the functions that ran in a step, in the order of their first calls. */
  functionsOf(step: Step): Probe[] {
    return this.#ran(step).filter(({ range }) => !range);
  }

  marksOf(step: Step): Marks {
    const { probes } = this.#instrumented;
    const ran = new Set(this.#ran(step));
    const lines = new Set(
      [...ran].flatMap(({ line, lastLine }) =>
        Array.from({ length: lastLine - line + 1 }, (_, at) => line + at),
      ),
    );
    const skipped = probes.filter((probe) => !ran.has(probe) && lines.has(probe.line));
    const changes = Map.groupBy(
      this.get(step)?.changes ?? [],
      ({ stack: [probe = 0] }) => probes[probe]?.line ?? 1,
    );
    const notes = new Map([...changes].map(([line, ofLine]) => [line, noteOf(ofLine)]));
    const found = this.#offending(step);
    const [line, ...callers] = new Set(found?.lines);
    const isClue = step === this.#recording.blamed && this.#recording.replay.blame?.clue;
    const changed = isClue ? undefined : [...notes.keys()].at(-1);
    if (line && found?.note) {
      notes.set(line, found.note);
    }
    const main = line ?? changed ?? this.#lastLine(step);
    return {
      lines,
      skipped: skipped.flatMap(({ range }) => range ?? []),
      notes,
      offending: found && line ? { line, callers, isAtFault: found.isAtFault } : undefined,
      main,
      context: main && enclosing(this.#functions, main).first,
    };
  }

  #lastLine(step: Step): number | undefined {
    const trace = this.get(step);
    return trace && lastLineOf(this.#recording.code, this.#instrumented.probes, step, trace);
  }

  /** Drops the calls of a stack that the handler's helpers have made. */
  #fromHandler(step: Step, stack: readonly Probe[]): Probe[] {
    const { first, last } = enclosing(this.#functions, this.#lastLine(step) ?? 0);
    const place = stack.findIndex(({ line }) => first <= line && line <= last);
    return stack.slice(Math.max(0, place));
  }

  #ran(step: Step): Probe[] {
    return this.get(step)?.ran.flatMap((probe) => this.#instrumented.probes[probe] ?? []) ?? [];
  }

  /** Returns the line that crashed, sent the wrong answer or changed the offending state, and its callers. */
  #offending(step: Step) {
    const recording = this.#recording;
    const [{ crash }, trace] = [recording.replay, this.get(step)];
    if (recording.isCutShort) {
      return undefined;
    }
    if (crash && step === recording.offending) {
      const note = crash.isUnclosed ? words.not_closed : words.stopped_here;
      // Even a syntax error or an unknown name may be the fault of an earlier line.
      return { lines: crash.lines, note, isAtFault: crash.isUnclosed === true };
    }
    const {
      stack = [],
      note,
      isOfHandler,
    } = (trace && offendingLineOf(recording, step, trace)) ?? {};
    const calls = stack.flatMap((probe) => this.#instrumented.probes[probe] ?? []);
    const probes = isOfHandler ? this.#fromHandler(step, calls) : calls;
    const lines = probes.map(({ line }) => line);
    return probes[0] && { lines, note, isAtFault: isAtFault(recording, probes[0]) };
  }
}

/** Sums up the changes that one line has made. A line in a loop may change a field several times. */
function noteOf(changes: Trace["changes"]): string {
  const fields = Map.groupBy(changes, ({ field }) => field);
  const texts = [...fields].map(([field, all]) => {
    const [from = "", to = ""] = [all[0]?.from, all.at(-1)?.to];
    const indices = all.flatMap(({ entries }) => entries ?? []);
    if (indices.length > 0 && from === to) {
      const [first, last] = [Math.min(...indices), Math.max(...indices)];
      return first === last
        ? say(words.entry_replaced, { index: first })
        : say(words.entries_replaced, { first, last });
    }
    return field === "log" ? say(words.log_change, { from, to }) : `${field} ${from} → ${to}`;
  });
  return texts.join(", ").slice(0, 120);
}
