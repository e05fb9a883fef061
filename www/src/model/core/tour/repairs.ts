/** Reports how logs are repaired: which entries are replaced, and who catches up after a restart or a healed link. */
import type { Notice, ReplicaView, View } from "../../../../pkg/raftarium.js";
import { standingIn } from "../../../base/wasm/membership.js";
import { hasBug } from "../../../base/wasm/rules.js";
import { type Carrier, type Change, type FaultFact, leadersIn, Mentions } from "./facts.js";

/** A large cluster has too many repairs to report more than this many of each kind. */
const REPAIRS_MAX = 4;

export class Repairs {
  carriers: readonly Carrier[] = [];
  #mentions = new Mentions();
  /** The replicas that have returned and not caught up yet, each as it was before. */
  readonly #returned = new Map<number, ReplicaView>();
  /** The index up to which they must catch up. Under steady requests, no follower has the leader's newest entry. */
  #index = 0;

  /** Starts to follow the replicas that an action has restarted or connected to the leader, and returns them. */
  noteReturns({ before, view, notices }: Change): number[] {
    const restarted = notices.map(
      ({ what }) =>
        "done" in what && "restart" in what.done.action && what.done.action.restart.replica,
    );
    const returned = view.replicas.filter(({ id }) => {
      const leader = view.leader ?? id;
      const wasAway = !areLinked(before, id, leader) || restarted.includes(id);
      return id !== view.leader && wasAway && areLinked(view, id, leader);
    });
    for (const replica of returned) {
      this.#returned.set(replica.id, before.replicas[replica.id - 1] ?? replica);
    }
    this.#index = Math.max(...view.replicas.map(({ log }) => log.last_index));
    this.#mentions = new Mentions();
    return returned.map(({ id }) => id);
  }

  report(change: Change): FaultFact[] {
    const { view, notices, flight } = change;
    const facts = notices.flatMap((notice) => this.#logChange(notice, change));
    const [leader] = leadersIn(view);
    this.carriers = [];
    if (!leader) {
      return facts;
    }
    this.#returned.delete(leader.id);
    const awaited = view.replicas.filter(
      ({ id }) =>
        this.#returned.has(id) &&
        areLinked(view, id, leader.id) &&
        standingIn(leader.membership, id) !== "outsider",
    );
    // Replicas that return together get one sentence.
    if (awaited.every((replica) => this.#hasCaughtUp(replica, leader, change))) {
      return [...facts, ...this.#arrivals(awaited, leader)];
    }
    this.carriers = flight.filter(
      ({ from, to, held }) =>
        !held && Math.min(from, to) > 0 && awaited.some(({ id }) => id === from || id === to),
    );
    return [...awaited.flatMap(({ id }) => this.#mismatch(id, change)), ...facts];
  }

  #logChange({ what }: Notice, { before, view }: Change): FaultFact[] {
    if ("snapshot_installed" in what && this.#mentions.admits(["snapshot"], REPAIRS_MAX)) {
      return [{ kind: "snapshot", ...what.snapshot_installed }];
    }
    if ("log_truncated" in what && this.#mentions.admits(["replaced"], REPAIRS_MAX)) {
      const { replica, last_index: kept } = what.log_truncated;
      const last = before.replicas[replica - 1]?.log.last_index ?? 0;
      // With a bug, a replica may delete entries that do not conflict.
      const leader = hasBug(view) ? undefined : view.replicas[replica - 1]?.leader;
      return last > kept ? [{ kind: "replaced", replica, first: kept + 1, last, leader }] : [];
    }
    return [];
  }

  #mismatch(replica: number, { world, before }: Change): FaultFact[] {
    for (const { at_us, decision } of world.replica(replica, 0).decisions) {
      const check = at_us > before.now_us && "match" in decision ? decision.match : undefined;
      if (check && check.decision !== "matched" && this.#mentions.admits(["mismatch"])) {
        return [{ kind: "mismatch", replica, leader: check.leader }];
      }
    }
    return [];
  }

  #hasCaughtUp(replica: ReplicaView, leader: ReplicaView, { world }: Change): boolean {
    const { id, log, term } = replica;
    const index = log.last_index;
    const needed = this.#isUnchanged(replica) ? Infinity : this.#index;
    return (
      replica.leader === leader.id &&
      term === leader.term &&
      !replica.writing &&
      index >= Math.min(needed, leader.log.last_index) &&
      (world.isCommitted(id, index) || log.terms.at(-1) === world.entry(leader.id, index)?.term)
    );
  }

  #isUnchanged({ id, log }: ReplicaView): boolean {
    const was = this.#returned.get(id)?.log;
    return was?.last_index === log.last_index && was.terms.at(-1) === log.terms.at(-1);
  }

  #arrivals(arrived: readonly ReplicaView[], leader: ReplicaView): FaultFact[] {
    const changed = arrived.filter((replica) => !this.#isUnchanged(replica));
    const named = changed.length > 0 ? changed : arrived;
    for (const { id } of arrived) {
      this.#returned.delete(id);
    }
    const kind = changed.length > 0 ? "caught_up" : "missed_nothing";
    const index = Math.min(...named.map(({ log }) => log.last_index));
    const replicas = named.map(({ id }) => id);
    return named.length > 0 ? [{ kind, replicas, leader: leader.id, index }] : [];
  }
}

/** True if two replicas run, and messages pass between them in both directions. */
function areLinked({ replicas, cuts, clogs }: View, one: number, other: number): boolean {
  const ends = [one, other];
  return (
    ends.every((id) => replicas[id - 1]?.status === "running") &&
    ![...cuts, ...clogs].some(({ from, to }) => ends.includes(from) && ends.includes(to))
  );
}
