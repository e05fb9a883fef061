/** The messages of a judged run that are in flight at a moment, and the pace that they give to time. */
import type { Lanes } from "../model/lanes.js";
import { countUntil } from "../model/sorted.js";
import type { Message } from "../run.js";

/** The usual time of a message between replicas in the judge's network. */
export const FLIGHT_US = 2500;
/** A message that the judge delays for longer than this is drawn as held back. */
const HELD_US = 110_000;
/** Only this many of the latest messages are searched for those in flight. */
const SEARCHED_MAX = 2000;
/** At speed 1, a message flies for this long if a state has just changed, and otherwise for this long. */
const FLIGHT_MS = { news: 800, routine: 220 };
/** A message keeps time slow for at most this many usual flights. */
const SLOW_FLIGHTS = 1.5;
const QUIET_US_PER_MS = 300;

/** A message in flight. Its ID is its index in the run. */
export interface Flying extends Message {
  readonly id: number;
  /** The time at which it arrives, or would have arrived. */
  readonly dueUs: number;
  /** The part of its route that it has travelled, from 0 to 1. */
  readonly share: number;
  readonly isHeld: boolean;
}

/** The facts about a run's network that the workbench knows, and the run does not record. */
interface Network {
  /** The lanes of the clients whose messages are shown. */
  readonly clients?: readonly number[];
  /** The times at which messages were taken out of the network, by their IDs. */
  readonly removedUs?: ReadonlyMap<number, number>;
  /** Returns the usual time of a message that is sent at `us`. */
  readonly flightUs?: (us: number) => number;
}

export class Playback {
  readonly lanes: Lanes;
  readonly #network: Network;
  /** The IDs of the messages that are shown, in the order in which they were sent. */
  readonly #ids: readonly number[];

  constructor(lanes: Lanes, network: Network = {}) {
    const shown = new Set([...lanes.nodes, ...(network.clients ?? [])]);
    this.lanes = lanes;
    this.#network = network;
    this.#ids = [...lanes.run.messages.keys()].filter((id) => {
      const { from, to, guessed } = this.#message(id);
      return from !== to && !guessed && shown.has(from) && shown.has(to);
    });
  }

  /** Returns the moment that follows `us` after `ms` of playing. Time slows down while messages fly. */
  after(us: number, ms: number): number {
    const { states, nodes, end_us } = this.lanes.run;
    const flightUs = this.#flightUs(us);
    const fresh = this.#flyingAt(us).filter(
      ({ sent_us }) => us - sent_us < SLOW_FLIGHTS * flightUs,
    );
    const changedUs = states[countUntil(states, us, ({ at_us }) => at_us) - 1]?.at_us ?? 0;
    const isNews = fresh.some(
      ({ sent_us, from, to }) => sent_us <= changedUs || Math.max(from, to) >= nodes.length,
    );
    const slowUs = us + (ms * flightUs) / FLIGHT_MS[isNews ? "news" : "routine"];
    const next = this.#ids[this.#countSent(us)];
    const nextUs = next === undefined ? end_us : this.#message(next).sent_us;
    const quietUs = Math.min(us + ms * QUIET_US_PER_MS, nextUs);
    return Math.ceil(fresh.length > 0 ? slowUs : Math.max(slowUs, quietUs));
  }

  /** Returns the messages to draw. A reply takes the place of its request, and a client's card that of its answer. */
  drawnAt(us: number): Flying[] {
    const flying = this.#flyingAt(us).filter(({ to }) => to < this.lanes.nodes.length);
    const replies = flying.filter(({ sent_us }) => sent_us === us);
    const isAnswered = ({ id, from, to }: Flying) =>
      replies.some((reply) => reply.id > id && reply.from === to && reply.to === from);
    return flying.filter((message) => message.dueUs !== us || !isAnswered(message));
  }

  /** Returns the messages in flight at a time, including one that arrives just then. */
  #flyingAt(us: number): Flying[] {
    const { run, isJudged } = this.lanes;
    const end = this.#countSent(us);
    return this.#ids
      .slice(Math.max(0, end - SEARCHED_MAX), end)
      .filter((id) => us < this.#goneUs(id))
      .map((id) => {
        const message = this.#message(id);
        const { sent_us } = message;
        const dueUs = this.#dueUs(message);
        // A message that is held back flies at the usual speed, and waits halfway.
        const waits = isJudged && dueUs - sent_us > HELD_US && us < dueUs;
        const share = waits
          ? Math.min(0.5, (us - sent_us) / this.#flightUs(sent_us))
          : (us - sent_us) / Math.max(1, dueUs - sent_us);
        const isHeld = waits && share === 0.5 && run.end_us - sent_us > HELD_US;
        return { ...message, id, dueUs, share: Math.min(1, share), isHeld };
      });
  }

  #dueUs({ to, sent_us, arrived_us, lost }: Message): number {
    const usualUs = sent_us + this.#flightUs(sent_us);
    // An answer reaches its client at once, but keeps time slow for a while.
    if (lost || to >= this.lanes.nodes.length) {
      return usualUs;
    }
    // The judge records every arrival, but a log file may just not mention one.
    return arrived_us ?? (this.lanes.isJudged ? Number.POSITIVE_INFINITY : usualUs);
  }

  /** Returns the time at which a message leaves the picture. The network loses messages halfway. */
  #goneUs(id: number): number {
    const message = this.#message(id);
    const { lost, sent_us } = message;
    const dueUs = this.#dueUs(message);
    const endUs = lost && lost !== "down" ? (sent_us + dueUs) / 2 : dueUs + 1;
    return this.#network.removedUs?.get(id) ?? endUs;
  }

  #flightUs(us: number): number {
    return this.#network.flightUs?.(us) ?? FLIGHT_US;
  }

  #countSent(us: number): number {
    return countUntil(this.#ids, us, (id) => this.#message(id).sent_us);
  }

  #message(id: number): Message {
    return this.lanes.run.messages[id] as Message;
  }
}
