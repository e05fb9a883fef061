/**
 * Sets the playback speed within a step that has been simulated in advance: slow while important
 * messages are in flight, and fast otherwise.
 */
import { MessageField } from "../../../pkg/raftarium.js";
import { kindsByNumber } from "../../base/wasm/in-flight.js";
import { PERSON } from "../../base/wasm/person.js";
import { FLIGHT_MS, USUAL_LATENCY_US } from "../../model/world/speed.js";

/** The length of the slots into which the look-ahead divides virtual time. */
export const SLOT_US = 1000;
/**
 * The maximum wall time of slow playback in one step. If more is needed, the end of the step gets
 * priority, because the event that the step describes occurs there.
 */
const SLOW_MS = 5000;
/** The maximum wall time of a quiet stretch, however much virtual time passes in it. */
const QUIET_MS = 1500;
/** The wall time per virtual second in a quiet stretch, up to a total of `QUIET_MS`. */
const QUIET_MS_PER_SECOND = 4000;
/**
 * An `append_accepted` counts as the answer to entries if it was sent within this time of their
 * arrival.
 */
const ANSWERED_US = 30_000;

/** Maps elapsed wall time to virtual time. */
export class PlannedStretch {
  readonly #fromUs: number;
  /** The wall time of each slot, in milliseconds. */
  readonly #slots: readonly number[];
  readonly endUs: number;

  constructor(fromUs: number, endUs: number, slots: readonly number[]) {
    this.#fromUs = fromUs;
    this.#slots = slots;
    this.endUs = endUs;
  }

  /** The total wall time of all slots, in milliseconds. */
  get wholeMs(): number {
    return this.#slots.reduce((sum, ms) => sum + ms, 0);
  }

  /** Returns the virtual time to show `elapsedMs` of wall time after showing `us`. */
  after(us: number, elapsedMs: number): number {
    let at = Math.max(0, (us - this.#fromUs) / SLOT_US);
    let leftMs = elapsedMs;
    for (let slot = Math.floor(at); slot < this.#slots.length; slot += 1) {
      const takesMs = this.#slots[slot] ?? 0;
      const restMs = (slot + 1 - at) * takesMs;
      if (restMs > leftMs) {
        return Math.min(this.endUs, this.#fromUs + (at + leftMs / takesMs) * SLOT_US);
      }
      leftMs -= restMs;
      at = slot + 1;
    }
    return this.endUs;
  }
}

/** Records, for each slot of a stretch of time, whether an important message is in flight. */
export class Traffic {
  readonly #matters: boolean[] = [];
  /** The latest arrival time of entries at each replica, by replica ID. */
  readonly #entries = new Map<number, number>();
  #flightsUs = 0;
  #flights = 0;
  readonly #known = new Set<number>();
  readonly #important = new Set<number>();

  /** The number of important messages that have been seen. */
  get count(): number {
    return this.#important.size;
  }

  /** Records the next slot, given the messages in flight in it. */
  add(messages: Float64Array): void {
    this.#matters.push(this.see(messages));
  }

  /**
   * Records the messages in flight, and returns true if any of them is important. The learner's
   * requests and their answers are important. So are messages between replicas, except heartbeats
   * and any `append_accepted` that does not answer entries.
   */
  see(messages: Float64Array): boolean {
    let matters = false;
    for (let at = 0; at < messages.length; at += MessageField.Stride) {
      const field = (place: MessageField) => messages[at + place] ?? 0;
      if (this.#isSeen(field)) {
        matters = true;
        this.#important.add(field(MessageField.Id));
        this.#note(field);
      }
    }
    return matters;
  }

  #isSeen(field: (place: MessageField) => number): boolean {
    const [from, to] = [field(MessageField.From), field(MessageField.To)];
    if (from < 0 || to < 0) {
      return Math.min(from, to) === -PERSON;
    }
    const kind = kindsByNumber()[field(MessageField.Kind)];
    if (kind === "append_entries") {
      this.#entries.set(to, Math.max(this.#entries.get(to) ?? 0, field(MessageField.ArriveUs)));
    }
    if (kind === "append_accepted") {
      const arrivedUs = this.#entries.get(from);
      return arrivedUs !== undefined && field(MessageField.SentUs) - arrivedUs < ANSWERED_US;
    }
    return kind !== "heartbeat";
  }

  #note(field: (place: MessageField) => number): void {
    const id = field(MessageField.Id);
    // A message of a run by hand has no time of arrival.
    const travels = field(MessageField.ArriveUs) > field(MessageField.SentUs);
    if (
      travels &&
      !this.#known.has(id) &&
      field(MessageField.From) > 0 &&
      field(MessageField.To) > 0
    ) {
      this.#known.add(id);
      this.#flights += 1;
      this.#flightsUs += field(MessageField.ArriveUs) - field(MessageField.SentUs);
    }
  }

  /**
   * The mean latency of the important messages that were observed between replicas, in
   * microseconds, or `USUAL_LATENCY_US` if there were none. It is at least `SLOT_US`.
   */
  get usualUs(): number {
    return Math.max(
      SLOT_US,
      this.#flights > 0 ? this.#flightsUs / this.#flights : USUAL_LATENCY_US,
    );
  }

  /**
   * Returns the pace for the recorded slots. `haste` scales the wall time: 1 is normal, and less is
   * faster.
   */
  paceTo(fromUs: number, endUs: number, haste: number): PlannedStretch {
    const slots = this.#matters.map(() => 0);
    const slowMs = (FLIGHT_MS * SLOT_US) / this.usualUs;
    let leftMs = SLOW_MS;
    for (let slot = slots.length - 1; slot >= 0 && leftMs > 0; slot -= 1) {
      if (this.#matters[slot]) {
        slots[slot] = slowMs * haste;
        leftMs -= slowMs;
      }
    }
    for (let slot = 0; slot < slots.length; slot += 1) {
      let end = slot;
      while (end < slots.length && slots[end] === 0) {
        end += 1;
      }
      const length = end - slot;
      const takesMs = Math.min(QUIET_MS, (length * SLOT_US * QUIET_MS_PER_SECOND) / 1e6);
      slots.fill((takesMs * haste) / Math.max(1, length), slot, end);
      slot = end;
    }
    return new PlannedStretch(fromUs, endUs, slots);
  }
}

/**
 * Returns the playback speed for a stretch without a planned pace, based on the messages in flight
 * now.
 */
export function freeSpeed(messages: Float64Array, haste: number): number {
  const traffic = new Traffic();
  const slowly = traffic.see(messages);
  const speed = slowly ? traffic.usualUs / (FLIGHT_MS * 1000) : 1 / 5;
  return speed / haste;
}
