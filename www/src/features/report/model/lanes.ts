/** Indexes a run by lane, for fast look-up of a lane's state at any moment. */
import words from "../../../../../src/text/en/lanes.json" with { type: "json" };
import { listed } from "../../../base/text/names.js";
import type { Fault, ImpliedState, Message, Run, State } from "../run.js";
import { timeText } from "./clock.js";
import { Order } from "./order.js";
import { countUntil } from "./sorted.js";

/**
 * The latency from which a message counts as late. The fault `delay` stays well below it, so a late
 * message was held back, or its receiver was paused.
 */
const LATE_US = 250_000;

/**
 * A time span in which a replica has one role in one term. It is drawn as a band in the replica's
 * lane.
 */
export interface Band extends Pick<State, "node" | "term"> {
  readonly role: Exclude<State["role"], "unknown">;
  readonly from_us: number;
  to_us: number;
  /** The candidate that the replica has voted for by the end of the band. */
  vote: number | undefined;
  /** True if the role was inferred, and not reported. */
  readonly guessed: boolean;
  /** True if the band's end time was inferred. */
  endIsGuessed: boolean;
  /**
   * True if the band ends only because the log file gives no further information, so the role may
   * have lasted longer.
   */
  endIsOpen?: boolean;
  /**
   * For a leader's band, the time at which a leader of a later term appeared, if that was during
   * this band.
   */
  outdated_us?: number;
}

export class Lane {
  readonly sent: Message[] = [];
  /** The received messages, in arrival order. */
  readonly received: Message[] = [];
  /** Indices into the run's log lines. */
  readonly lines: number[] = [];
  /** The states that were reported. Only these may be checked against Raft's rules. */
  readonly states: State[] = [];
  /** All states, both reported and inferred. An inferred state has only a role and a term. */
  readonly roles: State[] = [];
  /** The logs that the messages imply. They are drawn, but explain nothing. */
  readonly implied: ImpliedState[] = [];
  readonly faults: Fault[] = [];
  readonly bands: Band[] = [];
  /** True if a message from this lane to a lane with a higher index was lost. */
  hasLost = false;
}

export class Lanes {
  readonly run: Run;
  /** True if we ran the network, and so know all its faults and messages. A log file has no seed. */
  readonly isJudged: boolean;
  readonly all: readonly Lane[];
  /** The index of an extra lane, for the log lines that belong to no replica or client. */
  readonly unownedLane: number;
  readonly nodes: readonly number[];
  readonly majority: number;
  /** All bands in which a replica is the leader, reported or inferred, in order of their start. */
  readonly reigns: readonly Band[];
  readonly order: Order;
  readonly reports: { readonly logs: boolean; readonly votes: boolean; readonly commits: boolean };
  /** The states that were reported, of all replicas. */
  readonly reported: readonly State[];
  /** For each kind of data, true if the run has inferred items of that kind. */
  readonly guesses: Readonly<Record<"roles" | "leaders" | "messages" | "faults", boolean>>;

  /**
   * The last message that the failing replica received before it broke a rule or exited. It is
   * `undefined` if the run passed or failed in another way. In MIT's lab a broken rule shows only
   * later, so the failure's steps name the message instead.
   */
  readonly trigger: Message | undefined;

  constructor(run: Run) {
    this.run = run;
    this.isJudged = run.seed !== undefined;
    this.order = new Order(run);
    this.unownedLane = run.nodes.length + run.clients.length;
    this.all = Array.from({ length: this.unownedLane + 1 }, () => new Lane());
    this.nodes = [...run.nodes.keys()];
    this.majority = Math.floor(run.nodes.length / 2) + 1;
    this.reported = run.states.filter(({ guessed }) => !guessed);
    this.reports = {
      logs: this.reported.some(({ log }) => log),
      // Ignore a leader's vote for itself. The importers add it, so it does not prove that the log
      // file reports votes.
      votes: this.reported.some(({ vote, role }) => vote !== undefined && role !== "leader"),
      commits: this.reported.some(({ commit }) => commit !== undefined),
    };
    this.guesses = {
      roles: this.reported.length < run.states.length,
      leaders: run.states.some(({ guessed, role }) => guessed && role === "leader"),
      messages: run.messages.some(({ guessed }) => guessed),
      faults: run.faults.some(({ guessed }) => guessed),
    };
    for (const message of run.messages) {
      this.of(message.from).sent.push(message);
      this.of(message.from).hasLost ||= message.lost !== undefined && message.to > message.from;
      if (message.arrived_us !== undefined) {
        this.of(message.to).received.push(message);
      }
    }
    for (const [at, { lane }] of run.lines.entries()) {
      this.of(lane ?? this.unownedLane).lines.push(at);
    }
    for (const state of run.states) {
      this.of(state.node).roles.push(state);
    }
    for (const state of this.reported) {
      this.of(state.node).states.push(state);
    }
    for (const state of run.implied_logs ?? []) {
      this.of(state.node).implied.push(state);
    }
    for (const fault of run.faults) {
      for (const node of fault.nodes) {
        this.of(node).faults.push(fault);
      }
    }
    for (const lane of this.all) {
      lane.received.sort((a, b) => arrival(a) - arrival(b));
      findBands(lane, run.end_us);
    }
    this.reigns = reignsOf(this.all);
    const { kind = "", node, at_us = 0 } = run.failure ?? {};
    const kinds = run.part ? ["ended"] : ["raft", "form", "ended"];
    const { received } = this.of(kinds.includes(kind) ? run.nodes.indexOf(node ?? "") : -1);
    this.trigger = received[countUntil(received, at_us, arrival) - 1];
  }

  of(lane: number): Lane {
    return this.all[lane] ?? new Lane();
  }

  name(lane = this.unownedLane): string {
    const { nodes, clients } = this.run;
    return nodes[lane] ?? clients[lane - nodes.length] ?? words.nobody;
  }

  names(lanes: readonly number[]): string {
    return listed(lanes.map((lane) => this.name(lane)));
  }

  time(us: number): string {
    return timeText(this.run, us);
  }

  /**
   * Returns a replica's latest role and term, reported or inferred, at the time `us`. Unlike
   * `bandAt`, this ignores whether the replica has been killed since.
   */
  roleAt(node: number, us: number): Pick<State, "role" | "term"> | undefined {
    const { roles } = this.of(node);
    return roles[countUntil(roles, us, (it) => it.at_us) - 1];
  }

  /** Returns the last state that a replica has reported by the time `us`. */
  stateAt(node: number, us: number): State | undefined {
    const { states } = this.of(node);
    return states[countUntil(states, us, (it) => it.at_us) - 1];
  }

  /**
   * Returns a replica's band at a moment, whether its role is reported or inferred. Returns
   * `undefined` if the replica is killed at that moment, or if its role is unknown, as it is just
   * after a start or restart.
   */
  bandAt(node: number, us: number): Band | undefined {
    const { bands } = this.of(node);
    const band = bands[countUntil(bands, us, (it) => it.from_us) - 1];
    return band && this.#lasts(band.to_us, us) ? band : undefined;
  }

  faultsAt(us: number): Fault[] {
    return this.run.faults.filter((it) => it.from_us <= us && this.#lasts(it.until_us, us));
  }

  /**
   * True if a span that ends at `untilUs` still holds at `us`. A span that lasts to the end of the
   * run includes the last moment.
   */
  #lasts(untilUs: number, us: number): boolean {
    return us < untilUs || untilUs >= this.run.end_us;
  }
}

/** Returns the arrival time of a message, or infinity if it never arrived. */
export function arrival(message: Message): number {
  return message.arrived_us ?? Number.POSITIVE_INFINITY;
}

/**
 * Returns a message's latency if the message was late (at least `LATE_US`), and otherwise
 * `undefined`.
 */
export function lateness({ clock }: Run, { sent_us, arrived_us = sent_us }: Message) {
  return clock !== "order" && arrived_us - sent_us >= LATE_US ? arrived_us - sent_us : undefined;
}

function findBands({ roles, faults, bands }: Lane, endUs: number): void {
  const kills = faults.filter(({ kind }) => kind === "kill");
  for (const { node, term, role, at_us, guessed = false, ...state } of roles) {
    const vote = guessed ? undefined : state.vote;
    const last = bands.at(-1);
    if (last && at_us <= last.to_us) {
      if (last.term === term && last.role === role && last.guessed === guessed) {
        last.vote = vote;
        continue;
      }
      last.to_us = at_us;
      last.endIsGuessed = guessed;
      last.endIsOpen = role === "unknown";
    }
    // A role ends when its process is killed. The process's last output may be read a little after
    // the kill.
    const kill = kills[countUntil(kills, at_us, (it) => it.until_us)];
    if (role !== "unknown" && (!kill || at_us <= kill.from_us)) {
      const [to_us, endIsGuessed] = [kill?.from_us ?? endUs, kill?.guessed ?? false];
      bands.push({ node, term, role, vote, guessed, endIsGuessed, from_us: at_us, to_us });
    }
  }
}

function reignsOf(lanes: readonly Lane[]): Band[] {
  const reigns = lanes.flatMap(({ bands }) => bands.filter(({ role }) => role === "leader"));
  let laterUs = Number.POSITIVE_INFINITY;
  let firstUs = laterUs;
  let term = -1;
  for (const reign of reigns.toSorted((a, b) => b.term - a.term)) {
    if (reign.term !== term) {
      [term, laterUs] = [reign.term, firstUs];
    }
    firstUs = Math.min(firstUs, reign.from_us);
    // Terms may restart within a log, so count only a leader that began later.
    if (term > 0 && laterUs > reign.from_us && laterUs < reign.to_us) {
      reign.outdated_us = laterUs;
    }
  }
  return reigns.sort((a, b) => a.from_us - b.from_us);
}
