// The environment of a replica's code. This script runs inside the interpreter before that code,
// and implements the judge's lock-step protocol for it. The script evaluates to the object whose
// functions `replica.ts` calls.
(() => {
  const { parse, stringify } = JSON;
  /** The maximum number of messages and log lines in response to one input. */
  const SAID_MAX = 2000;
  const LINE_LENGTH_MAX = 2000;
  const TIMERS_MAX = 1000;
  const ROLES = ["follower", "pre_candidate", "candidate", "leader"];

  let me;
  let nowUs = 0;
  /**
   * The pending output for the judge. A line begins with `>` for standard output, or `#` for
   * standard error.
   */
  let said = [];
  /** The first error that an async handler has thrown. */
  let rejected;

  const need = (holds, message) => {
    if (!holds) throw new TypeError(message);
  };
  const isObject = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
  const watch = (result) => {
    if (result instanceof Promise) result.catch((error) => (rejected ??= { error }));
  };

  // Messages and logging

  function emit(line) {
    if (said.push(line) > SAID_MAX) {
      throw new RangeError(`more than ${SAID_MAX} messages and lines at once: is a loop endless?`);
    }
  }

  function send(dest, body) {
    if (typeof dest !== "string") {
      throw new TypeError(`the receiver must be a name such as "n2", not ${textOf(dest)}`);
    }
    need(isObject(body), "send(to, body): body must be an object");
    emit(`>{"src":"${me}","dest":${stringify(dest)},"body":${stringify(body)}}`);
  }

  function reply(dest, request, body) {
    need(isObject(request), "reply(to, request, body): request must be the body that came");
    need(isObject(body), "reply(to, request, body): body must be an object");
    send(dest, { ...body, in_reply_to: request.msg_id });
  }

  function jsonOf(value) {
    if (typeof value !== "object" || value instanceof Error) return String(value);
    try {
      return stringify(value, (_, it) => (it instanceof Map || it instanceof Set ? [...it] : it));
    } catch {
      return String(value);
    }
  }

  function log(...values) {
    // Code may print its own state reports, which the judge reads as JSON.
    const isReport = values.length === 1 && isObject(values[0]) && own(values[0], "raft");
    const text = values
      .map(isReport ? jsonOf : textOf)
      .join(" ")
      .slice(0, LINE_LENGTH_MAX);
    for (const line of text.split("\n")) emit(`#${line}`);
  }

  // Values as text

  const VALUE_LENGTH_MAX = 1500;
  const DEPTH_MAX = 6;
  /** An object shows this many fields even if the first has used up the room. */
  const FIELDS_MIN = 12;
  /** Only arrays up to this length are searched for named fields, which takes a pass over them. */
  const SEARCHED_MAX = 100;
  const PLAIN_KEY = /^[\w$]+$/;
  const { getOwnPropertyDescriptor, getPrototypeOf, keys } = Object;

  const own = (object, key) => object && getOwnPropertyDescriptor(object, key)?.value;
  const textOf = (value) => (typeof value === "string" ? value : inspect(value, VALUE_LENGTH_MAX));

  /** Writes any value in about `room` characters. It calls no getter, `toJSON` or `toString` of the value. */
  function inspect(value, room, outer = []) {
    if (typeof value === "string") {
      const length = Math.max(room, 40);
      return value.length > length ? `${stringify(value.slice(0, length))}…` : stringify(value);
    }
    if (typeof value === "bigint") return `${value}n`;
    if (typeof value === "function") return `[Function ${own(value, "name") || "(anonymous)"}]`;
    if (typeof value !== "object" || value === null)
      return Object.is(value, -0) ? "-0" : String(value);
    if (outer.includes(value)) return "[Circular]";
    try {
      return objectText(value, outer.length < DEPTH_MAX ? room : 0, [...outer, value]);
    } catch {
      // A proxy may throw, and printing must not end the replica.
      return "[unreadable]";
    }
  }

  function objectText(object, room, outer) {
    const braced = (texts) => (texts.length > 0 ? `{ ${texts.join(", ")} }` : "{}");
    const prototype = getPrototypeOf(object);
    if (prototype === Object.prototype || prototype === null)
      return braced(fieldTexts(object, keys(object), room, outer));
    const kind = own(own(prototype, "constructor"), "name") || "Object";
    if (Array.isArray(object) || ArrayBuffer.isView(object)) {
      const items = lastTexts(object.length, room, (at, left) =>
        fieldText(object, at, left, outer),
      );
      const names =
        object.length > SEARCHED_MAX
          ? []
          : keys(object).filter((key) => !(key >= 0 && key % 1 === 0));
      return `[${[...items, ...fieldTexts(object, names, room, outer)].join(", ")}]`;
    }
    if (object instanceof Map || object instanceof Set) {
      const isMap = object instanceof Map;
      const entries = [...(isMap ? Map : Set).prototype.entries.call(object)];
      const entryText = (at, left) =>
        entries[at]
          .slice(isMap ? 0 : 1)
          .map((part) => inspect(part, left, outer))
          .join(" => ");
      return `${kind} ${braced(lastTexts(entries.length, room, entryText))}`;
    }
    if (object instanceof RealDate) return `Date(${RealDate.prototype.getTime.call(object)})`;
    if (prototype === RegExp.prototype) return `/${object.source}/${object.flags}`;
    const fields = fieldTexts(object, keys(object), room, outer);
    if (!(object instanceof Error)) return `${kind} ${braced(fields)}`;
    const error = `${kind}(${inspect(own(object, "message") ?? "", room, outer)})`;
    return fields.length > 0 ? `${error} ${braced(fields)}` : error;
  }

  function fieldText(object, key, room, outer) {
    const field = getOwnPropertyDescriptor(object, key);
    if (!field) return "<empty>";
    return field.get ? "[Getter]" : inspect(field.value, room, outer);
  }

  function fieldTexts(object, names, room, outer) {
    const texts = [];
    let left = room;
    for (const name of names) {
      if (room <= 0 || (left <= 0 && texts.length >= FIELDS_MIN))
        return [...texts, `…${names.length - texts.length} more`];
      const text = `${PLAIN_KEY.test(name) ? name : stringify(name)}: ${fieldText(object, name, left, outer)}`;
      texts.push(text);
      left -= text.length + 2;
    }
    return texts;
  }

  /** Writes as many items as fit, from the end, since a log's newest entries matter most. */
  function lastTexts(count, room, textAt) {
    const texts = [];
    for (let left = room; left > 0 && texts.length < count; left -= texts.at(-1).length + 2) {
      texts.push(textAt(count - 1 - texts.length, left));
    }
    if (texts.length < count) texts.push(`…${count - texts.length} more`);
    return texts.reverse();
  }

  // Time and random numbers

  const timers = new Map();
  let timersSet = 0;

  function addTimer(ms, call, repeats) {
    need(typeof call === "function", "a timer needs a function to call: setTimer(ms, call)");
    need(Number.isFinite(ms), "a timer needs a number of milliseconds: setTimer(ms, call)");
    if (timers.size >= TIMERS_MAX) {
      throw new RangeError(`more than ${TIMERS_MAX} timers wait: are old ones never cleared?`);
    }
    // As in Node.js, a timer lasts at least a millisecond, so time always advances.
    const us = Math.round(Math.min(Math.max(ms, 1), 2 ** 31) * 1000);
    timers.set(++timersSet, { atUs: nowUs + us, us, call, repeats });
    return timersSet;
  }

  function ring() {
    const due = [...timers].filter(([, { atUs }]) => atUs <= nowUs);
    for (const [id, timer] of due.sort(([, a], [, b]) => a.atUs - b.atUs)) {
      // An earlier timer's callback may have cleared this timer.
      if (!timers.has(id)) continue;
      if (timer.repeats) timer.atUs = nowUs + timer.us;
      else timers.delete(id);
      watch(timer.call.call(undefined));
    }
  }

  const clearTimer = (id) => void timers.delete(id);
  const RealDate = Date;
  Date.now = () => Math.floor(nowUs / 1000);

  let chance = 0;
  // A Weyl sequence through the finaliser of MurmurHash3.
  Math.random = () => {
    chance = (chance + 0x9e3779b9) | 0;
    let bits = Math.imul(chance ^ (chance >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  };

  // Rejected promises

  /** Code may await a rejected promise this much later, as it does with several calls in turn. */
  const UNHANDLED_US_MAX = 4_000_000;
  /** A gap between two inputs counts at most this much, since the replica may have been paused. */
  const GAP_US_MAX = 1_000_000;
  const SLIPS = [TypeError, ReferenceError, RangeError, SyntaxError];
  const rejections = [];
  let awakeUs = 0;
  let isTick = false;

  function noteRejection(error, isHandled) {
    // A timer that rejects on purpose is a call's timeout. With a majority, nobody needs that call.
    if (isTick && !SLIPS.some((kind) => error instanceof kind)) return;
    rejections.push({ error, isHandled, dueUs: awakeUs + UNHANDLED_US_MAX });
  }

  function throwUnhandled() {
    // Without a timer, no call is waiting for its timeout, and there may be no further input.
    while (rejections.length > 0 && (rejections[0].dueUs <= awakeUs || timers.size === 0)) {
      const { error, isHandled } = rejections.shift();
      if (!isHandled()) throw error;
    }
  }

  // The disk

  let saved;
  let hasSaved = false;

  /**
   * Copies a value, but shares the items of arrays: copying a whole log at each save would take
   * most of a run's time.
   */
  function copy(value) {
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) return value.toSpliced();
    const isLost = value instanceof Map || value instanceof Set;
    need(!isLost, "disk.save(state): JSON has no Map and no Set; save [...it]");
    const copied = {};
    for (const name in value) copied[name] = copy(value[name]);
    return copied;
  }

  const disk = {
    save(state) {
      need(typeof state === "object" && state !== null, "disk.save(state) takes one object");
      saved = copy(state);
      hasSaved = true;
    },
    load: () => (saved === undefined ? undefined : parse(stringify(saved))),
  };

  // State reports

  /** The last result of `onShow`. */
  let report = {};
  let shown = {};
  let shownLog;
  /** The fields `snapshot` and `snapshot_term` that were reported last. */
  let shownSnapshot = {};

  function labelOf(entry) {
    const command = entry.command ?? entry.request ?? entry.body ?? entry.op;
    if (command?.type === "read") return `read k${command.key}`;
    if (command?.type === "write") return `k${command.key}=${command.value}`;
    if (command?.type === "cas") return `k${command.key}=${command.from}→${command.to}`;
    return command === undefined || command === null ? undefined : jsonOf(command);
  }

  function needCount(name, value) {
    if (!Number.isInteger(value ?? 0) || value < 0) {
      throw new TypeError(
        `onShow(): ${name} must be a whole number from 0 on, not ${textOf(value)}`,
      );
    }
  }

  /** Returns the fields that report what is new in the log. After a new snapshot, that is the whole log. */
  function changeOf({ log, snapshot, snapshotTerm }) {
    if (log === undefined && snapshot === undefined) return undefined;
    need(Array.isArray(log), "onShow(): log must be an array");
    if (snapshot === shownSnapshot.snapshot && snapshotTerm === shownSnapshot.snapshot_term) {
      return newEntries(log, snapshot ?? 0);
    }
    needCount("snapshot", snapshot);
    needCount("snapshotTerm", snapshotTerm);
    shownSnapshot = { snapshot, snapshot_term: snapshotTerm };
    shownLog = undefined;
    return { ...shownSnapshot, ...newEntries(log, snapshot ?? 0) };
  }

  /** Returns the entries that have changed since the last report. The log begins after index `snapshot`. */
  function newEntries(log, snapshot) {
    const before = shownLog ?? [];
    const both = Math.min(log.length, before.length);
    let same = 0;
    while (same < both && log[same] === before[same]) same++;
    if (shownLog && same === log.length && same === before.length) return undefined;
    shownLog = log.toSpliced();
    // Many implementations keep a placeholder at position 0, so that array positions equal log
    // indexes.
    const first = log.length > 0 && !((log[0]?.term ?? log[0]) > 0) ? 1 : 0;
    const start = Math.max(same, first);
    const entries = shownLog.slice(start).map((entry, place) => {
      const term = entry?.term ?? entry;
      if (!Number.isInteger(term)) {
        throw new TypeError(`onShow(): log[${start + place}] has no term: it is ${textOf(entry)}`);
      }
      return { term, command: labelOf(entry) };
    });
    return { from: snapshot + start + 1 - first, log: entries };
  }

  function show() {
    const state = onShow();
    need(isObject(state), "onShow() must return an object: { term, role, vote, commit, log }");
    report = state;
    const { term, vote, commit } = state;
    const role = state.role?.toLowerCase?.() ?? state.role;
    const change = changeOf(state);
    const isSame =
      term === shown.term && role === shown.role && vote === shown.vote && commit === shown.commit;
    if (isSame && !change) return;
    shown = { term, role, vote, commit };
    needCount("term", term);
    needCount("commit", commit);
    if (role !== undefined && !ROLES.includes(role)) {
      throw new TypeError(`onShow(): role must be one of ${ROLES.join(", ")}, not ${role}`);
    }
    // The judge must get the state report before the messages that result from that state.
    said.unshift(`#${stringify({ raft: { ...shown, ...change } })}`);
  }

  // Browser APIs that the language itself lacks

  /**
   * Deep-copies data for `structuredClone`. Preserves Maps, Sets and shared references, which a
   * copy through JSON would lose.
   */
  function clone(value, known) {
    if (typeof value !== "object" || value === null) return value;
    if (known.has(value)) return known.get(value);
    if (value instanceof RealDate) return new RealDate(value);
    const copied = new ([Array, Map, Set].find((kind) => value instanceof kind) ?? Object)();
    const inner = (it) => clone(it, known);
    known.set(value, copied);
    if (value instanceof Map) for (const [key, it] of value) copied.set(inner(key), inner(it));
    else if (value instanceof Set) for (const it of value) copied.add(inner(it));
    else for (const name of Object.keys(value)) copied[name] = inner(value[name]);
    return copied;
  }

  const randomUUID = () =>
    "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, () =>
      Math.floor(Math.random() * 16).toString(16),
    );

  const PRINTS = ["log", "info", "debug", "warn", "error", "trace", "table", "dir", "group"];
  const console = {
    ...Object.fromEntries(PRINTS.map((name) => [name, log])),
    groupEnd() {},
    assert: (holds, ...values) => (holds ? undefined : log("Assertion failed:", ...values)),
  };

  Object.assign(globalThis, {
    send,
    reply,
    disk,
    log,
    console,
    setTimer: (ms, call) => (typeof ms === "function" ? addTimer(call, ms) : addTimer(ms, call)),
    setTimeout: (call, ms = 0, ...values) => addTimer(ms, call?.bind?.(undefined, ...values)),
    setInterval: (call, ms = 0, ...values) =>
      addTimer(ms, call?.bind?.(undefined, ...values), true),
    clearTimer,
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    structuredClone: (value) => clone(value, new Map()),
    queueMicrotask: (call) => watch(Promise.resolve().then(call)),
    crypto: { randomUUID },
    performance: { now: () => nowUs / 1000 },
    Date: new Proxy(RealDate, {
      construct: (_, given) => new RealDate(...(given.length > 0 ? given : [Date.now()])),
      apply: () => String(new Date()),
    }),
  });

  return {
    /**
     * Sets up the clock, seed and disk. Runs before the replica's code is evaluated, since its top
     * level may already use them.
     */
    begin(text) {
      const { init, kept } = parse(text);
      [nowUs, me, chance, saved] = [init.now_us, init.body.node_id, init.body.seed, kept];
      reply(init.src, init.body, { type: "init_ok" });
    },
    take(line) {
      const { src, body, now_us } = parse(line);
      awakeUs += Math.min(now_us - nowUs, GAP_US_MAX);
      nowUs = now_us;
      isTick = src === "c0" && body.type === "tick";
      if (src !== "c0") {
        watch(onMessage(src, body));
      } else if (isTick) {
        ring();
      } else {
        need(typeof onMessage === "function", "there is no function onMessage(from, body)");
        const options = { logMax: body.log_max ?? Infinity };
        if (typeof onInit === "function") watch(onInit(me, body.node_ids, options));
      }
    },
    /** Returns all output for the current input. Called after pending promises have run. */
    finish() {
      if (rejected) throw rejected.error;
      throwUnhandled();
      if (typeof onShow === "function") show();
      let wakeUs = Infinity;
      for (const { atUs } of timers.values()) if (atUs < wakeUs) wakeUs = atUs;
      said.push(timers.size > 0 ? `>{"done":true,"wake_us":${wakeUs}}` : '>{"done":true}');
      const text = said.join("\n");
      said = [];
      return text;
    },
    noteRejection,
    inspect,
    report: () => report,
    lastWords: () => said.filter((line) => line[0] === "#").join("\n"),
    keeps: () => (saved === undefined ? "" : "yes"),
    /** Returns "yes" if the replica has saved since the last call. */
    hasSaved() {
      const answer = hasSaved ? "yes" : "";
      hasSaved = false;
      return answer;
    },
    disk: () => stringify(saved),
  };
})();
