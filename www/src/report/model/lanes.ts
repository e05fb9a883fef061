/** A run, sorted by lanes, so that what is true of one at a moment is found quickly. */
import words from "../../../../src/text/en/report.json" with { type: "json" };
import { listed, seconds } from "../../text/names.js";
import { count, say } from "../../text/say.js";
import type { Fault, Message, Run, State } from "../run.js";
import { Order } from "./order.js";
import { countUntil } from "./sorted.js";

/** A stretch in which a replica has one role in one term. */
export interface Band extends Pick<State, "node" | "term" | "role"> {
  readonly from_us: number;
  to_us: number;
  /** Whom it has voted for by the end. */
  vote: number | undefined;
  /** Of a leader: since when a later term has had one. */
  outdated_us?: number;
}

export class Lane {
  readonly sent: Message[] = [];
  /** In the order of their arrival. */
  readonly received: Message[] = [];
  /** Places in the run's lines. */
  readonly lines: number[] = [];
  readonly states: State[] = [];
  readonly faults: Fault[] = [];
  readonly bands: Band[] = [];
  /** Whether a message that it sent to a later lane was lost. */
  hasLost = false;
}

export class Lanes {
  readonly run: Run;
  readonly all: readonly Lane[];
  /** One more lane, for the lines that have none. */
  readonly nobody: number;
  readonly nodes: readonly number[];
  readonly majority: number;
  /** Who led when, oldest first. */
  readonly reigns: readonly Band[];
  readonly order: Order;
  readonly tells: { readonly logs: boolean; readonly votes: boolean; readonly commits: boolean };

  /** The last message that a replica got before it broke a rule, or ended. */
  readonly trigger: Message | undefined;

  constructor(run: Run) {
    this.run = run;
    this.order = new Order(run);
    this.nobody = run.nodes.length + run.clients.length;
    this.all = Array.from({ length: this.nobody + 1 }, () => new Lane());
    this.nodes = [...run.nodes.keys()];
    this.majority = Math.floor(run.nodes.length / 2) + 1;
    this.tells = {
      logs: run.states.some(({ log }) => log),
      votes: run.states.some(({ vote }) => vote !== undefined),
      commits: run.states.some(({ commit }) => commit !== undefined),
    };
    for (const message of run.messages) {
      this.of(message.from).sent.push(message);
      this.of(message.from).hasLost ||= message.lost !== undefined && message.to > message.from;
      if (message.arrived_us !== undefined) {
        this.of(message.to).received.push(message);
      }
    }
    for (const [at, { lane }] of run.lines.entries()) {
      this.of(lane ?? this.nobody).lines.push(at);
    }
    for (const state of run.states) {
      this.of(state.node).states.push(state);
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
    const { received } = this.of(
      ["raft", "form", "ended"].includes(kind) ? run.nodes.indexOf(node ?? "") : -1,
    );
    this.trigger = received[countUntil(received, at_us, arrival) - 1];
  }

  of(lane: number): Lane {
    return this.all[lane] ?? new Lane();
  }

  name(lane = this.nobody): string {
    const { nodes, clients } = this.run;
    return nodes[lane] ?? clients[lane - nodes.length] ?? words.nobody;
  }

  names(lanes: readonly number[]): string {
    return listed(lanes.map((lane) => this.name(lane)));
  }

  /** A moment, as far as the run's clock knows it. It is rounded down, as in the judge's sentences. */
  time(us: number): string {
    return this.run.clock === "order"
      ? say(words.event, { number: count(Math.floor(us / 1000)) })
      : seconds(us - (us % 1000));
  }

  /** What a replica has told last. */
  stateAt(node: number, us: number): State | undefined {
    const { states } = this.of(node);
    return states[countUntil(states, us, (it) => it.at_us) - 1];
  }

  /** `undefined` if the replica has told nothing since it started. */
  bandAt(node: number, us: number): Band | undefined {
    const { bands } = this.of(node);
    const band = bands[countUntil(bands, us, (it) => it.from_us) - 1];
    return band && this.#lasts(band.to_us, us) ? band : undefined;
  }

  faultsAt(us: number): Fault[] {
    return this.run.faults.filter((it) => it.from_us <= us && this.#lasts(it.until_us, us));
  }

  /** What ends only with the run still holds in its last moment. */
  #lasts(untilUs: number, us: number): boolean {
    return us < untilUs || untilUs >= this.run.end_us;
  }
}

/** When a message arrived; never is later than all moments. */
export function arrival(message: Message): number {
  return message.arrived_us ?? Number.POSITIVE_INFINITY;
}

function findBands({ states, faults, bands }: Lane, endUs: number): void {
  const kills = faults.filter(({ kind }) => kind === "kill");
  for (const { node, term, role, at_us, vote } of states) {
    const last = bands.at(-1);
    if (last && at_us <= last.to_us) {
      if (last.term === term && last.role === role) {
        last.vote = vote;
        continue;
      }
      last.to_us = at_us;
    }
    // A role dies with its process; last words may be read a little after the kill.
    const kill = kills[countUntil(kills, at_us, (it) => it.until_us)];
    if (!kill || at_us <= kill.from_us) {
      bands.push({ node, term, role, vote, from_us: at_us, to_us: kill?.from_us ?? endUs });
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
    // Terms may begin anew in a log: only a leader that came later counts.
    if (term > 0 && laterUs > reign.from_us && laterUs < reign.to_us) {
      reign.outdated_us = laterUs;
    }
  }
  return reigns.sort((a, b) => a.from_us - b.from_us);
}
