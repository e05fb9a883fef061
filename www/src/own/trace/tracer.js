// Records what instrumented code does with each input. This script runs inside the interpreter, and
// evaluates to a function that wraps the object of `runtime.js`. `protocol.ts` has the type `Trace`.
(runtime) => {
  const { parse, stringify } = JSON;
  /** The state is compared at most this often for one input, so that a long loop stays quick. */
  const LOOKS_MAX = 5000;
  const CALLERS_MAX = 4;
  const SAVED_LENGTH_MAX = 20000;

  /** The record of the current input. It is undefined while nothing is recorded. */
  let trace;
  let finished;
  /** The probes of the running expression and of the calls that led to it, innermost first. */
  let current = [];
  let state;
  let looksLeft = 0;

  /** Calls `read` without recording it. In the middle of a handler it may throw. */
  function unrecorded(read) {
    const paused = trace;
    trace = undefined;
    try {
      return read();
    } catch {
      return undefined;
    } finally {
      trace = paused;
    }
  }

  function readState() {
    const { term, role, vote, commit, log, snapshot } = onShow();
    const end = log?.at(-1);
    return { term, role, vote, commit, snapshot, length: log?.length, endTerm: end?.term ?? end };
  }

  /** Attributes each change of the reported state since the last look to this stack of probes. */
  function look(stack) {
    if (looksLeft-- <= 0) return;
    const [before, after] = [state, unrecorded(readState)];
    state = after ?? before;
    if (!before || !after || stack.length === 0) return;
    for (const field of ["term", "role", "vote", "commit", "snapshot"]) {
      if (!Object.is(before[field], after[field])) {
        const [from, to] = [before, after].map((it) =>
          unrecorded(() => stringify(it[field] ?? null)),
        );
        trace.changes.push({ stack, field, from, to });
      }
    }
    if (before.length !== after.length || before.endTerm !== after.endTerm) {
      trace.changes.push({ stack, field: "log", from: `${before.length}`, to: `${after.length}` });
    }
  }

  const stackOf = (probe, outer) => [probe, ...outer.slice(0, CALLERS_MAX)];

  Object.defineProperty(globalThis, "__raftarium", {
    value: {
      ran: (probe) => void trace?.ran.add(probe),
      enter(probe) {
        if (!trace) return [];
        const outer = current;
        look(outer);
        trace.ran.add(probe);
        current = stackOf(probe, outer);
        return outer;
      },
      leave(probe, outer, value) {
        if (trace) {
          look(stackOf(probe, outer));
          current = outer;
        }
        return value;
      },
    },
  });

  function observe(owner, name, record) {
    const original = owner[name];
    owner[name] = (...values) => {
      const result = original(...values);
      if (trace) record(...values);
      return result;
    };
  }

  const noteTimer = (...values) => trace.timersMs.push(values.find(Number.isFinite) ?? 0);
  for (const name of ["setTimer", "setTimeout", "setInterval"])
    observe(globalThis, name, noteTimer);
  for (const name of ["send", "reply"]) {
    observe(globalThis, name, (to) => trace.sends.push({ stack: current, to }));
  }
  observe(disk, "save", () => {
    trace.saved = "";
  });

  return {
    ...runtime,
    /** Records the next input. With `watchesState`, it calls `onShow` between the statements. */
    record(text) {
      trace = { ran: new Set(), changes: [], sends: [], timersMs: [] };
      [current, state, looksLeft] = [[], undefined, parse(text).watchesState ? LOOKS_MAX : 0];
    },
    finish() {
      // The state report that follows each input is no part of the handler.
      [finished, trace] = [trace, undefined];
      return runtime.finish();
    },
    recorded() {
      const { ran, saved, ...rest } = trace ?? finished;
      const text = saved === undefined ? undefined : unrecorded(runtime.disk);
      return stringify({ ...rest, ran: [...ran], saved: text?.slice(0, SAVED_LENGTH_MAX) });
    },
  };
};
