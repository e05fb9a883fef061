/** Decides which hop of a request is shown, and how fast time runs meanwhile. */
import type { CommandView, Simulation, View } from "../../../../pkg/raftarium.js";
import { FLIGHT_MS, USUAL_LATENCY_US } from "../speed.js";
import { type Carrier, type Hop, HopFinder, isMajority, type Position } from "./hops.js";

/** The wall times for which the picture rests: at a new hop, at a counted reply, and at the leader's decision. */
const REST_MS = { hop: 350, reply: 500, decision: 1500 };
/** The reason why a request waits is shown for this long, while time goes on. */
const WAITING_MS = 4000;

export class Pacer {
  readonly request: CommandView;
  hop: Hop | undefined;
  carriers: readonly Carrier[] = [];
  /** The latency of the hop's quickest message. One slow link must not hurry the others. */
  latencyUs = USUAL_LATENCY_US;
  readonly #finder: HopFinder;
  #restMs = 0;
  #hasDecided = false;
  /** The wall time since the request got stuck. */
  #waitedMs: number | undefined;
  #events = -1;
  #position: Position = { hop: undefined, carriers: [] };

  constructor(request: CommandView) {
    this.request = request;
    this.#finder = new HopFinder(request);
  }

  get isWaiting(): boolean {
    return this.#waitedMs !== undefined;
  }

  /** Slows down again after a wait. */
  resume(): void {
    this.#waitedMs = undefined;
  }

  /** Updates the hop for the frame that is about to be drawn. Without a hop, there is nothing more to show. */
  observe(world: Simulation, view: View): void {
    if (this.#events < 0) {
      // A replay may resume after the commit, if the answer was lost. The commit must not seem to occur twice.
      this.#hasDecided = this.#finder.decision(world, view) !== undefined;
    }
    const hasChanged = view.events !== this.#events;
    if (hasChanged) {
      this.#events = view.events;
      this.#position = this.#finder.locate(world, view);
    }
    if (this.#waitedMs !== undefined) {
      this.hop = this.#waitedMs < WAITING_MS ? asWaiting(this.#position.hop) : undefined;
      return;
    }
    const decision = hasChanged && !this.#hasDecided && this.#finder.decision(world, view);
    if (decision) {
      this.#hasDecided = true;
      this.hop = decision;
      this.carriers = [];
      this.#restMs = REST_MS.decision;
    } else if (hasChanged || this.#restMs <= 0) {
      this.#show(this.#position);
    }
  }

  /** Returns the virtual time to show `elapsedMs` after `us`. Time never runs faster than `speed`. */
  after(us: number, elapsedMs: number, speed: number): number {
    const usualUs = us + elapsedMs * 1000 * speed;
    if (this.#waitedMs !== undefined) {
      this.#waitedMs += elapsedMs;
      return usualUs;
    }
    if (this.#restMs > 0) {
      this.#restMs -= elapsedMs;
      return us;
    }
    // A frame ends at the next arrival, so that no reply goes uncounted, however slow the frames are.
    const arrivals = this.carriers.map(({ view }) => view.arrive_us).filter((atUs) => atUs > us);
    return Math.min(usualUs, us + (this.latencyUs * elapsedMs) / FLIGHT_MS, ...arrivals);
  }

  #show({ hop, carriers }: Position): void {
    const moving = carriers.filter(({ held }) => !held);
    if (hop?.kind !== this.hop?.kind) {
      // The first reply leaves while other messages still travel, and a rest would make them stutter.
      const overlaps = hop?.kind === "replies" || hop?.kind === "confirmations";
      this.#restMs = overlaps ? 0 : REST_MS.hop;
    } else if (missing(hop) !== missing(this.hop) && missing(hop) <= 2) {
      // A large cluster has too many replies to rest at each.
      this.#restMs = REST_MS.reply;
    }
    if (moving.length > 0) {
      const latencies = moving.map(({ view }) => view.arrive_us - view.sent_us);
      this.latencyUs = Math.max(1, Math.min(...latencies));
    } else {
      // A disk is writing, which may take much longer than a quick network.
      this.latencyUs = Math.max(this.latencyUs, USUAL_LATENCY_US);
    }
    const isHeld = carriers.length > 0 && moving.length === 0;
    const isStuck = isHeld || hop?.kind === "lacks_copies" || hop?.kind === "lacks_confirmations";
    this.hop = isStuck ? asWaiting(hop) : hop;
    this.carriers = isStuck ? [] : carriers;
    this.#waitedMs = isStuck ? 0 : undefined;
  }
}

/** Returns the number of replies that the leader still needs. */
function missing(hop: Hop | undefined): number {
  const tallies = hop && "tallies" in hop ? hop.tallies : [];
  return Math.max(0, ...tallies.map(({ count, needed }) => needed - count));
}

/** A leader repeats its messages while it lacks a majority. The sentence must not change with each repetition. */
function asWaiting(hop: Hop | undefined): Hop | undefined {
  if (!hop || !("tallies" in hop) || isMajority(hop.tallies)) {
    return undefined;
  }
  return "index" in hop
    ? { ...hop, kind: "lacks_copies" }
    : { ...hop, kind: "lacks_confirmations" };
}
