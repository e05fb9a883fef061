/** Reports how logs are repaired: which entries are replaced, and who catches up after a restart or a healed link. */

import type { Action, Notice, ReplicaView, View } from "../../../pkg/raftarium.js";
import { IS_REPLY } from "../../base/text/messages.js";
import { compareLogs, lastEntryOf } from "../../base/wasm/logs.js";
import { standingIn } from "../../base/wasm/membership.js";
import { areLinked, isOutsider } from "../../base/wasm/reach.js";
import { hasBug } from "../../base/wasm/rules.js";
import {
  type Change,
  examplesIn,
  type FaultFact,
  leadersIn,
  Mentions,
  type MessageInFlight,
} from "./facts.js";

/** Leaders that keep deposing each other may replace the entries of one replica again and again. */
const REPLACEMENTS_MAX = 2;

export class Repairs {
  followedMessages: readonly MessageInFlight[] = [];
  /** True while a leader has a returned replica to repair. */
  isUnderWay = false;
  #mentions = new Mentions();
  /** The replicas that have returned and not caught up yet, each as it was before. */
  readonly #returned = new Map<number, ReplicaView>();
  /** The replicas whose conflicting entries have been reported, and are not replaced yet. */
  readonly #conflicting = new Set<number>();
  /** The index up to which they must catch up. Under steady requests, no follower has the leader's newest entry. */
  #index = 0;
  /** The time of the latest return. A cut has doomed the messages that were sent before it. */
  #returnUs = 0;

  /** Starts to follow the replicas that an action has restarted or connected to the leader, and returns them. */
  noteReturns({ before, view }: Change, actions: readonly Action[]): number[] {
    const restarted = actions.map((action) => "restart" in action && action.restart.replica);
    const reached = view.replicas.filter(({ id }) => {
      const leader = view.leader ?? id;
      const wasAway = !areLinked(before, id, leader) || restarted.includes(id);
      return id !== view.leader && wasAway && areLinked(view, id, leader);
    });
    // A leader that meets entries of a newer term is itself the one that has been away.
    const [leading] = leadersIn(view);
    const behind = reached.filter((it) => lastEntryOf(it).term <= (leading?.term ?? Infinity));
    const returned = leading && behind.length < reached.length ? [leading, ...behind] : behind;
    for (const replica of returned) {
      this.#returned.set(replica.id, before.replicas[replica.id - 1] ?? replica);
    }
    this.#index = Math.max(...view.replicas.map(({ log }) => log.last_index));
    this.#returnUs = reached.length > 0 ? view.now_us : this.#returnUs;
    return reached.map(({ id }) => id);
  }

  /** Starts to follow the replicas that lack committed entries, if their return was not seen. */
  noteLaggards(view: View): void {
    this.#index = leadersIn(view)[0]?.commit_index ?? 0;
    for (const replica of view.replicas) {
      const isLinked = areLinked(view, replica.id, view.leader ?? replica.id);
      if (isLinked && replica.log.last_index < this.#index) {
        this.#returned.set(replica.id, replica);
      }
    }
  }

  /** Lets the repairs of a new situation be reported, even if they are like earlier ones. */
  renew(): void {
    this.#mentions = new Mentions();
    this.#conflicting.clear();
  }

  report(change: Change): FaultFact[] {
    const { view, notices, flight } = change;
    const facts = notices.flatMap((notice) => this.#logChange(notice, change));
    const [leader] = leadersIn(view);
    this.followedMessages = [];
    this.isUnderWay = false;
    if (!leader) {
      return facts;
    }
    facts.push(...view.replicas.flatMap((replica) => this.#conflict(replica, leader, change)));
    if (leader.term > (this.#returned.get(leader.id)?.term ?? 0)) {
      this.#returned.delete(leader.id);
    }
    const awaited = view.replicas.filter(
      ({ id }) =>
        id !== leader.id &&
        this.#returned.has(id) &&
        areLinked(view, id, leader.id) &&
        standingIn(leader.membership, id) !== "outsider",
    );
    // Replicas that return together get one sentence.
    if (awaited.every((replica) => this.#hasCaughtUp(replica, leader, change))) {
      return [...facts, ...this.#arrivals(awaited, leader)];
    }
    this.isUnderWay = true;
    // The messages of a deposed leader, and their rejections, repair nothing.
    this.followedMessages = flight.filter(
      ({ from, to, kind, term, held, view: { sent_us, lost_us } }) =>
        !held &&
        (lost_us === undefined || sent_us > this.#returnUs) &&
        term === leader.term &&
        awaited.some(({ id }) =>
          IS_REPLY[kind] ? from === id && to === leader.id : from === leader.id && to === id,
        ),
    );
    const mismatches = awaited.flatMap(({ id }) => this.#mismatch(id, change));
    // Entries that leave a gap will be rejected, and the sentence about that mismatch also covers the sending.
    const sent = this.followedMessages.find(
      ({ to, kind, body }) =>
        kind === "append_entries" &&
        typeof body === "object" &&
        "append_entries" in body &&
        body.append_entries.prev_log.index <= (view.replicas[to - 1]?.log.last_index ?? 0),
    );
    if (sent && !this.#mentions.has(["mismatch"]) && this.#mentions.tryAdd(["sends"])) {
      facts.push({ kind: "sends", replica: sent.to, leader: leader.id });
    }
    return [...mismatches, ...facts];
  }

  #logChange({ what }: Notice, { view }: Change): FaultFact[] {
    if (
      "snapshot_installed" in what &&
      this.#mentions.tryAdd(["snapshot", what.snapshot_installed.replica]) &&
      this.#mentions.tryAdd(["snapshot"], examplesIn(view))
    ) {
      return [{ kind: "snapshot", ...what.snapshot_installed }];
    }
    if ("log_truncated" in what) {
      const { replica, last_index: kept, old_last_index: last } = what.log_truncated;
      const hasLost = last > kept;
      if (!this.#conflicting.delete(replica) && hasLost && this.#mayReportLoss(replica, view)) {
        return [{ kind: "deleted", replica, first: kept + 1 }];
      }
    }
    return [];
  }

  /** Reports the entries that a leader is about to replace, while the reader can still see them. */
  #conflict(
    { id, log, term }: ReplicaView,
    leader: ReplicaView,
    { world, view }: Change,
  ): FaultFact[] {
    const isOutdated = term <= leader.term && lastEntryOf({ log }).term < leader.term;
    if (!isOutdated || this.#conflicting.has(id) || !areLinked(view, id, leader.id)) {
      return [];
    }
    // With a bug or a faulty disk, the entries may be committed, or may stay.
    if (hasBug(view) || view.replicas.some(({ forgetful }) => forgetful) || isOutsider(view, id)) {
      return [];
    }
    const differs = (index: number) => {
      const entry = world.entry(id, index);
      return (
        entry && !world.isCommitted(id, index) && entry.term !== world.entry(leader.id, index)?.term
      );
    };
    const last = log.last_index;
    let first = last + 1;
    while (first > 1 && differs(first - 1)) {
      first -= 1;
    }
    if (first > last) {
      return [];
    }
    this.#conflicting.add(id);
    const lost = world.entry(id, first)?.command?.operation;
    return this.#mayReportLoss(id, view)
      ? [{ kind: "conflict", replica: id, first, last, leader: leader.id, lost }]
      : [];
  }

  #mayReportLoss(replica: number, view: View): boolean {
    return (
      this.#mentions.tryAdd(["replaced", replica], REPLACEMENTS_MAX) &&
      this.#mentions.tryAdd(["replaced"], examplesIn(view))
    );
  }

  #mismatch(replica: number, { world, before }: Change): FaultFact[] {
    for (const { at_us, decision } of world.replica(replica, 0).decisions) {
      const check = at_us > before.now_us && "match" in decision ? decision.match : undefined;
      if (check && check.decision !== "matched" && this.#mentions.tryAdd(["mismatch"])) {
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

  #isUnchanged(replica: ReplicaView): boolean {
    const was = this.#returned.get(replica.id);
    return was !== undefined && compareLogs(lastEntryOf(was), lastEntryOf(replica)) === 0;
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
