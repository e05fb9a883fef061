/**
 * How virtual time flows through a step that has been looked through beforehand: slowly where messages
 * that matter are under way, and quickly through the rest.
 */
import { MessageField } from "../../pkg/raftarium.js";
import { kindsByNumber } from "../wasm/in-flight.js";
import { PERSON } from "../wasm/person.js";

/** Virtual time is looked through in slots of this length. */
export const SLOT_US = 1000;
/** So long a message that matters is on its way, for whoever watches. */
const FLIGHT_MS = 1000;
/** The end of a step, where its moment is, is shown slowly for so long at most. */
const SLOW_MS = 5000;
/** A quiet stretch takes no longer, however much time passes in it. */
const QUIET_MS = 1500;
/** And this for each second of virtual time, if that is less. */
const QUIET_MS_PER_SECOND = 4000;
/** Where nothing was under way, messages are taken to need so long. */
const USUAL_US = 10_000;
/** An answer belongs to the entries that arrived no longer before it was sent. */
const ANSWERED_US = 30_000;

/** Where virtual time is, by the wall time that has passed. */
export class Pace {
  readonly #fromUs: number;
  /** How long each slot takes. */
  readonly #slots: readonly number[];
  readonly endUs: number;

  constructor(fromUs: number, endUs: number, slots: readonly number[]) {
    this.#fromUs = fromUs;
    this.#slots = slots;
    this.endUs = endUs;
  }

  /** How long all of it takes. */
  get wholeMs(): number {
    return this.#slots.reduce((sum, ms) => sum + ms, 0);
  }

  /** The moment that is shown so long after another one. */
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

/** What is under way in a stretch, slot by slot. */
export class Traffic {
  readonly #matters: boolean[] = [];
  /** When entries have last arrived, by whom they went to. */
  readonly #entries = new Map<number, number>();
  #flightsUs = 0;
  #flights = 0;
  readonly #known = new Set<number>();

  /** Another slot has passed. */
  add(messages: Float64Array): void {
    this.#matters.push(this.see(messages));
  }

  /** Whether a message is under way that a person must see. */
  see(messages: Float64Array): boolean {
    let matters = false;
    for (let at = 0; at < messages.length; at += MessageField.Stride) {
      const field = (place: MessageField) => messages[at + place] ?? 0;
      if (this.#isSeen(field)) {
        matters = true;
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
    if (!this.#known.has(id) && field(MessageField.From) > 0 && field(MessageField.To) > 0) {
      this.#known.add(id);
      this.#flights += 1;
      this.#flightsUs += field(MessageField.ArriveUs) - field(MessageField.SentUs);
    }
  }

  /** How long a message needs, as a rule. */
  get usualUs(): number {
    return Math.max(SLOT_US, this.#flights > 0 ? this.#flightsUs / this.#flights : USUAL_US);
  }

  /** The pace for what was looked through: `haste` is 1, or less for who wants it faster. */
  paceTo(fromUs: number, endUs: number, haste: number): Pace {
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
    return new Pace(fromUs, endUs, slots);
  }
}

/** How fast time runs where nothing is planned: by what is under way now. */
export function freeSpeed(messages: Float64Array, haste: number): number {
  const traffic = new Traffic();
  const slowly = traffic.see(messages);
  const speed = slowly ? traffic.usualUs / (FLIGHT_MS * 1000) : 1 / 5;
  return speed / haste;
}
