/**
 * The events in part of a run, with their causes. The core's event graph is stored as arrays of
 * numbers, so that a diagram can be drawn from it in each frame. The trace is built incrementally,
 * and grows as the world runs.
 */

import type { Happening, LinkView, TraceProgress } from "../../../pkg/raftarium.js";
import { HappeningField, HappeningKind } from "../../../pkg/raftarium.js";
import type { RunningWorld } from "./running-world.js";
import { countBefore } from "./sorted.js";

const STRIDE = HappeningField.Stride;
/** The `Place` value of events that occur outside the replicas and clients. */
export const OUTSIDE = 65_536;
const FIRST_ROOM = 4096;
/** The number of events that are traced per frame until the trace is complete. */
const EVENTS_PER_FRAME = 4000;
/** A new trace starts about this many events before the displayed moment. */
const EVENTS_FIRST = 20_000;

/** The term, role and status of a replica over a period of time. */
export interface Stretch {
  readonly fromUs: number;
  readonly term: number;
  readonly role: (typeof ROLES)[number];
  readonly status: "running" | "paused" | "crashed";
}

/** The links that are cut from a given moment on. */
export interface Cuts {
  readonly fromUs: number;
  readonly cuts: readonly LinkView[];
}

/** The roles, in the order in which the trace numbers them. */
const ROLES = ["follower", "pre_candidate", "candidate", "leader"] as const;

export class Trace {
  readonly branch: number;
  readonly fromUs: number;
  /** The time up to which the trace is complete. */
  uptoUs: number;
  count = 0;
  /** True if the trace has no room for more events. */
  full = false;
  done = false;
  /** The successive states of each replica, by replica ID. */
  readonly stretches = new Map<number, Stretch[]>();
  cuts: readonly Cuts[] = [];
  /** The clients that have events in the trace. */
  readonly clients = new Set<number>();
  /** The longest time that any message was in flight. */
  longestUs = 0;

  /** The greatest number of events for which this trace was requested. */
  #eventsWanted = 0;
  #rows = new Float64Array(FIRST_ROOM * STRIDE);
  /**
   * Links the two ends of each message. A receive or loss row holds the send row, and a send row
   * holds the receive or loss row.
   */
  #partners = new Int32Array(FIRST_ROOM).fill(-1);
  /** The send rows of the messages in flight, by message ID. */
  readonly #sent = new Map<number, number>();

  private constructor(branch: number, fromUs: number) {
    this.branch = branch;
    this.fromUs = fromUs;
    this.uptoUs = fromUs;
  }

  /**
   * Returns a trace of the branch that starts early enough to show the time `us`, and no later than
   * `fromUs`. Reuses the run's current trace if possible, and otherwise starts a new one. `events`
   * is the number of events before `us`. Returns `undefined` if the world is gone.
   */
  static upTo(
    run: RunningWorld,
    branch: number,
    us: number,
    events: number,
    fromUs = us,
  ): Trace | undefined {
    const known = run.trace;
    const enough = known && (known.fromUs <= Math.max(0, fromUs) || known.fromUs === 0);
    if (known?.branch === branch && enough && us >= known.fromUs) {
      // An action during a pause adds an event, but no time.
      if (events > known.#eventsWanted) {
        known.#eventsWanted = events;
        known.done = false;
      }
      return known;
    }
    const lead = (EVENTS_FIRST * us) / Math.max(1, events);
    const first = Math.max(0, Math.floor(Math.min(fromUs, us - lead)));
    const began = run.look((world) => world.trace(branch, first, first));
    run.trace = began && new Trace(branch, first);
    return run.trace;
  }

  /** True if the trace holds all events up to the given time, or is full. */
  reaches(us: number): boolean {
    return this.full || (this.uptoUs >= Math.floor(us) && this.done);
  }

  /**
   * Extends the trace towards `toUs` by one frame's worth of events. Returns true if the trace
   * changed.
   */
  advance(run: RunningWorld, toUs: number): boolean {
    const progress = run.look((world) => world.traceOn(EVENTS_PER_FRAME, Math.floor(toUs)));
    if (!progress) {
      this.done = true;
      return false;
    }
    return this.#take(run, progress);
  }

  at(row: number, field: HappeningField): number {
    return this.#rows[row * STRIDE + field] ?? 0;
  }

  kind(row: number): HappeningKind {
    return this.at(row, HappeningField.What);
  }

  /**
   * Returns the row of the other end of a message (its send, or its receipt or loss), or −1 if that
   * row is unknown.
   */
  partner(row: number): number {
    return this.#partners[row] ?? -1;
  }

  /** Returns the send rows of the messages that are still in flight at the end of the trace. */
  underWay(): Iterable<number> {
    return this.#sent.values();
  }

  /** Returns the first row at or after the given time. */
  firstFrom(us: number): number {
    return countBefore(this.count, (row) => this.at(row, HappeningField.AtUs) < us);
  }

  /** Returns the full details of the event in a row. */
  detail(run: RunningWorld, row: number): Happening | undefined {
    return run.look((world) => world.happening(row));
  }

  #take(run: RunningWorld, { done, upto_us, happenings, full }: TraceProgress): boolean {
    const before = { count: this.count, uptoUs: this.uptoUs };
    this.done = done;
    this.full = full;
    this.uptoUs = upto_us;
    if (happenings > this.count) {
      const rows = run.look((world) => world.traced(this.count));
      const beginning = run.look((world) => world.traceBeginning());
      if (beginning) {
        this.cuts = beginning.cuts.map(({ at_us, cuts }) => ({ fromUs: at_us, cuts }));
        if (this.stretches.size === 0) {
          for (const { id, status, role, term } of beginning.beginning.replicas) {
            const first = { fromUs: this.fromUs, term, role, status };
            this.stretches.set(id, [first]);
          }
        }
      }
      if (rows) {
        this.#append(rows);
      }
    }
    return this.count !== before.count || this.uptoUs !== before.uptoUs;
  }

  #append(rows: Float64Array): void {
    const added = rows.length / STRIDE;
    const needed = this.count + added;
    if (needed * STRIDE > this.#rows.length) {
      const room = Math.max(needed, 2 * (this.#rows.length / STRIDE));
      const [grown, partners] = [new Float64Array(room * STRIDE), new Int32Array(room).fill(-1)];
      grown.set(this.#rows);
      partners.set(this.#partners);
      [this.#rows, this.#partners] = [grown, partners];
    }
    this.#rows.set(rows, this.count * STRIDE);
    const first = this.count;
    this.count = needed;
    for (let row = first; row < needed; row += 1) {
      this.#note(row);
    }
  }

  /** Indexes a new row: links the two ends of a message, or records a replica's change of state. */
  #note(row: number): void {
    const place = this.at(row, HappeningField.Place);
    if (place < 0) {
      this.clients.add(-place);
    }
    const message = this.at(row, HappeningField.Message);
    const kind = this.kind(row);
    switch (kind) {
      case HappeningKind.Sent:
        this.#sent.set(message, row);
        break;
      case HappeningKind.Received:
      case HappeningKind.Lost: {
        const cause = this.at(row, HappeningField.Cause);
        const isSent = cause >= 0 && this.kind(cause) === HappeningKind.Sent;
        const sent = this.#sent.get(message) ?? (isSent ? cause : -1);
        this.#sent.delete(message);
        this.#partners[row] = sent;
        if (sent >= 0) {
          // If the message was duplicated, link the send to the first copy that arrives.
          if (this.partner(sent) < 0) {
            this.#partners[sent] = row;
          }
          const took = this.at(row, HappeningField.AtUs) - this.at(sent, HappeningField.AtUs);
          this.longestUs = Math.max(this.longestUs, took);
        }
        break;
      }
      case HappeningKind.Became:
        this.#become(row, {
          term: this.at(row, HappeningField.Term),
          role: ROLES[this.at(row, HappeningField.Detail)] ?? "follower",
        });
        break;
      case HappeningKind.Crashed:
        this.#become(row, { status: "crashed", role: "follower" });
        break;
      case HappeningKind.Started:
      case HappeningKind.Resumed:
        this.#become(row, { status: "running" });
        break;
      case HappeningKind.Paused:
        this.#become(row, { status: "paused" });
        break;
      default:
    }
  }

  #become(row: number, change: Partial<Stretch>): void {
    const all = this.stretches.get(this.at(row, HappeningField.Place));
    const last = all?.at(-1);
    if (all && last) {
      all.push({ ...last, ...change, fromUs: this.at(row, HappeningField.AtUs) });
    }
  }
}
