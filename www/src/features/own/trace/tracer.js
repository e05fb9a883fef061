// Records what instrumented code does with each input. This script runs inside the interpreter, and
// evaluates to a function that wraps the object of `runtime.js`. `protocol.ts` has the type `Trace`.
(runtime) => {
  const { parse, stringify } = JSON;
  /** The state is compared at most this often for one input, so that a long loop stays quick. */
  const LOOKS_MAX = 5000;
  /** Comparing this many log entries counts as one more look. */
  const ENTRIES_PER_LOOK = 200;
  const CALLERS_MAX = 4;
  const SAVED_LENGTH_MAX = 20000;
  const VALUE_LENGTH_MAX = 200;
  /** An object is split into rows down to this depth, unless it has more fields or the table has more rows. */
  const SPLIT = { depth: 2, fields: 40, rows: 80 };
  /** An object of plain values, such as one for each replica, stays in one row up to this size. */
  const ROW_FIELDS_MAX = 9;
  /** The search for NaN looks at this many parts of a value, so that a long log or a cycle stays quick. */
  const PARTS_MAX = 100;
  const REPORTED = ["term", "role", "vote", "commit", "log", "snapshot", "snapshotTerm"];

  /** The record of the current input. It is undefined while nothing is recorded. */
  let trace;
  let finished;
  /** The probes of the running expression and of the calls that led to it, innermost first. */
  let current = [];
  let state;
  let looksLeft = 0;
  /** The name of each top-level variable, with a function that reads it. */
  let readers;
  /** The values after the last recorded input. */
  let values;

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

  const termOf = (entry) => entry?.term ?? entry;

  /** Returns the reported state, with the range of the entries that differ from the last look. */
  function readState() {
    const { term, role, vote, commit, log = [], snapshot } = onShow();
    looksLeft -= log.length / ENTRIES_PER_LOOK;
    const entries = state && changedEntries(state, log);
    const copy = state && !entries ? state : { log: [...log], terms: log.map(termOf) };
    return { ...copy, term, role, vote, commit, snapshot, entries };
  }

  function changedEntries({ log: old, terms, snapshot }, log) {
    // An entry's term may change in place, and `onShow` may make new objects for the same entries.
    const isSame = (was, is) =>
      terms[was] === termOf(log[is]) &&
      (old[was] === log[is] || stringify(old[was]) === stringify(log[is]));
    let [first, last] = [0, Math.max(old.length, log.length) - 1];
    while (first <= last && log[first] === old[first] && log[first]?.term === terms[first]) first++;
    while (first <= last && isSame(first, first)) first++;
    if (first > last) return undefined;
    while (isSame(last, last)) last--;
    // Compaction moves the remaining entries, but does not change them.
    const removed = old.length - log.length;
    if (
      removed > 0 &&
      first < log.length &&
      log.every((_, at) => at < first || isSame(at + removed, at))
    )
      last = first + removed - 1;
    const hasPlaceholder = !(termOf((old.length > 0 ? old : log)[0]) > 0);
    return [first, last].map((place) => (snapshot ?? 0) + place + (hasPlaceholder ? 0 : 1));
  }

  /** Attributes each change of the reported state since the last look to this stack of probes. */
  function look(stack) {
    trace.isPartial = looksLeft-- <= 0;
    if (trace.isPartial) return;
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
    if (after.entries) {
      const [from, to] = [before, after].map(({ log }) => `${log.length}`);
      trace.changes.push({ stack, field: "log", from, to, entries: after.entries });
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

  function noteTimer(...values) {
    trace.timersMs.push(values.find(Number.isFinite) ?? 0);
    trace.lastTimer = current;
  }

  for (const name of ["setTimer", "setTimeout", "setInterval"])
    observe(globalThis, name, noteTimer);
  for (const name of ["send", "reply"]) {
    observe(globalThis, name, (to) => trace.sends.push({ stack: current, to }));
  }
  observe(disk, "save", () => {
    look(current);
    trace.lastSave = { stack: current, changeCount: trace.changes.length };
  });

  /** Returns the names and descriptors of an object's fields. */
  const fieldsOf = (object) =>
    Object.keys(object).map((key) => [key, Object.getOwnPropertyDescriptor(object, key)]);
  const isObject = (value) => typeof value === "object" && value !== null;

  /** Returns the last items or fields of an object, without calling its getters. */
  function lastParts(object, count) {
    if (object instanceof Map) return [...Map.prototype.entries.call(object)].slice(-count);
    if (object instanceof Set) return [...Set.prototype.values.call(object)].slice(-count);
    const isLong = (Array.isArray(object) || ArrayBuffer.isView(object)) && object.length > count;
    const keys = isLong
      ? Array.from({ length: count }, (_, back) => object.length - 1 - back)
      : Object.keys(object).slice(-count);
    return keys.map((key) => Object.getOwnPropertyDescriptor(object, key)?.value);
  }

  function holdsNaN(value) {
    const parts = [value];
    for (let at = 0; at < parts.length && parts.length < PARTS_MAX; at++) {
      if (isObject(parts[at])) parts.push(...lastParts(parts[at], PARTS_MAX - parts.length));
    }
    return parts.some(Number.isNaN);
  }

  /** Adds a value's row. Many programs keep their whole state in one object, so its fields get rows too. */
  function addRows(rows, name, { value, get }, outer) {
    if (typeof value === "function") return;
    const maySplit =
      isObject(value) &&
      !(Symbol.iterator in value || value instanceof Error || outer.includes(value)) &&
      outer.length < SPLIT.depth &&
      rows.length < SPLIT.rows &&
      Object.keys(value).length <= SPLIT.fields;
    const fields = maySplit ? fieldsOf(value) : [];
    if (fields.length > ROW_FIELDS_MAX || fields.some(([, field]) => isObject(field.value))) {
      rows.push([name, "{…}"]);
      for (const [key, field] of fields) addRows(rows, `${name}.${key}`, field, [...outer, value]);
    } else {
      const text = get ? "[Getter]" : runtime.inspect(value, VALUE_LENGTH_MAX, outer);
      rows.push([name, text, unrecorded(() => holdsNaN(value)) ?? false]);
    }
  }

  function readValues() {
    const [variables, extras] = [[], []];
    // A variable whose declaration has not run yet throws, and gets no row.
    for (const [name, read] of readers)
      unrecorded(() => addRows(variables, name, { value: read() }, []));
    unrecorded(() => {
      for (const [name, field] of fieldsOf(runtime.report())) {
        if (!REPORTED.includes(name)) addRows(extras, name, field, []);
      }
    });
    return { variables, extras };
  }

  return {
    ...runtime,
    /** Records the next input. With `watchesState`, it calls `onShow` between the statements. */
    record(text) {
      const { watchesState, variables = [] } = parse(text);
      // Variables of `let` and `const` are no fields of the global object, so only code can read them.
      readers ??= variables.map((name) => [name, unrecorded(() => new Function(`return ${name}`))]);
      trace = {
        ran: new Set(),
        changes: [],
        sends: [],
        timersMs: [],
        before: values ?? readValues(),
      };
      [current, state, looksLeft] = [[], undefined, watchesState ? LOOKS_MAX : 0];
    },
    finish() {
      // The state report that follows each input is no part of the handler.
      [finished, trace] = [trace, undefined];
      return runtime.finish();
    },
    recorded() {
      const { ran, ...rest } = trace ?? finished;
      const text = rest.lastSave && unrecorded(runtime.disk);
      values = readValues();
      return stringify({
        ...rest,
        after: values,
        ran: [...ran],
        saved: text?.slice(0, SAVED_LENGTH_MAX),
      });
    },
  };
};
