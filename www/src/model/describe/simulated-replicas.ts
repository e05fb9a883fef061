/** Makes the replicas of a simulated scene, with their logs, stores and disks. */

import type { ReplicaView, View } from "../../../pkg/raftarium.js";
import { replicaName, replicaSpans } from "../../base/text/names.js";
import { joined } from "../../base/text/say.js";
import { lastEntryOf } from "../../base/wasm/logs.js";
import { configurationOf, isJoint, standingIn, talliesOf } from "../../base/wasm/membership.js";
import { hasBug } from "../../base/wasm/rules.js";
import { LINKED_MAX } from "../../picture/paint/layout.js";
import { CALM_MS } from "../../picture/paint/logs/window.js";
import type { EntryReader } from "../../picture/scene/logs.js";
import type { Disk, Log, Replica, Slot, Store } from "../../picture/scene/scene.js";
import type { DetailCache } from "../world/detail-cache.js";
import type { Frame } from "../world/frame.js";
import { SLOW_US } from "../world/latencies.js";
import { isInRepair, skippedIn } from "./log-marks.js";
import { configurationBefore } from "./majorities.js";
import { type SceneOptions, termShown } from "./options.js";
import { shortfallsOf } from "./shortfalls.js";

/** The longest logs that are copied into the scene. */
const COPIED_MAX = 40;

export function replicasOf(
  { view, nowUs }: Frame,
  details: DetailCache,
  options: SceneOptions,
): Replica[] {
  const { parts, hidesTerms, hidesTimers, hidesProgress, showsOwnStanding } = options;
  const newest = configurationOf(view);
  const stores = storesOf(view, details, options);
  const shortfalls = options.namesShortfalls ? shortfallsOf(view, details) : [];
  const showsDisks = (!parts || parts.layout === "disk") && view.replicas.length <= LINKED_MAX;
  return view.replicas.map((replica) => {
    const { id, status, role, voted_for: vote, receiving, lease_until_us: leaseUs = 0 } = replica;
    const isDown = status === "crashed";
    // A replica that is down or has an empty log believes in no configuration.
    const membership =
      showsOwnStanding && replica.log.last_index > 0 && !isDown ? replica.membership : newest;
    const showsVote = !hidesTerms && replica.leader === undefined && vote !== id;
    const rate = replica.stalled_until_us === undefined ? replica.clock_rate_ppm / 1e6 : 0;
    return {
      id,
      name: replicaName(id),
      status,
      role,
      term: termShown(replica.term, hidesTerms),
      log: logOf(view, replica, details, options),
      store: stores[id - 1],
      disk: showsDisks ? diskOf(view, replica, details) : undefined,
      votedFor: showsVote ? nameOf(vote) : undefined,
      votes:
        role === "candidate" || role === "pre_candidate"
          ? talliesOf(replica.membership, replica.votes)
          : undefined,
      timer: hidesTimers ? undefined : timerOf(replica, nowUs),
      clockRate: rate === 1 || status !== "running" ? undefined : rate,
      standing: standingIn(membership, id),
      leaseLeftUs: leaseUs > nowUs ? leaseUs - nowUs : undefined,
      successor: nameOf(replica.handing_over_to),
      receiving: receiving && receiving.received / Math.max(1, receiving.total),
      waiting: replica.waiting_reads + replica.waiting_requests,
      shortfall: shortfalls[id - 1],
      isWriting: replica.writing && !hidesProgress && !options.isFast && isSlow(replica, details),
      isCorrupt: replica.corrupt,
    };
  });
}

export function entryReader(view: View, details: DetailCache): EntryReader {
  return (id, first, count, withCommands) => {
    const codes = details.logWindow(view, first, count).subarray((id - 1) * count, id * count);
    const commands = withCommands ? details.commands(id, first, codes) : [];
    const slots: Slot[] = [];
    for (const code of codes) {
      const [slot, index] = [slotOf(code, commands[slots.length]), first + slots.length];
      slots.push(
        withCommands && typeof slot === "object" && slot.isConfiguration
          ? { ...slot, learners: learnersAdded(view, details, id, index, code) }
          : slot,
      );
    }
    return slots;
  };
}

/** Decodes a number of `Simulation.logWindow`: twice the term, plus one for a configuration. */
export function slotOf(code: number, command: string | undefined): Slot {
  if (code <= 0) {
    return code < 0 ? "snapshot" : undefined;
  }
  return { term: Math.floor(code / 2), command, isConfiguration: code % 2 === 1 };
}

function learnersAdded(
  view: View,
  details: DetailCache,
  id: number,
  index: number,
  code: number,
): string | undefined {
  const own = details.kept(`members ${id} ${index}`, `${code}`, (world) => world.entry(id, index));
  const { voters = [], learners = [] } = own?.membership ?? {};
  if (learners.length === 0) {
    return undefined;
  }
  // A snapshot may have replaced the earlier entries of some logs. All logs share one answer, or the entry would seem to differ.
  const before = details.kept(`members before ${index} ${code}`, "", (world) => {
    const codes = world.logWindow(index, 1);
    const holders = view.replicas.filter((holder) => codes[holder.id - 1] === code);
    return holders
      .map((holder) => configurationBefore(world, view, holder.id, index))
      .find(Boolean);
  });
  const isSame = before && !isJoint(before) && before.voters.join() === voters.join();
  const added = isSame ? learners.filter((learner) => !before.learners.includes(learner)) : [];
  return added.length > 0 ? joined("items", replicaSpans(added)) : undefined;
}

function logOf(
  view: View,
  replica: ReplicaView,
  details: DetailCache,
  { hidesProgress, parts, watched, isFast, marksLogs }: SceneOptions,
): Log {
  const { id, status, log, snapshot_index: snapshot } = replica;
  const last = log.last_index;
  const lastTerm = last > 0 ? lastEntryOf(replica).term : undefined;
  const isShort =
    view.replicas.length <= LINKED_MAX &&
    view.replicas.every(({ log }) => log.last_index <= COPIED_MAX);
  const copy = () =>
    entryReader(view, details)(id, 1, COPIED_MAX, true).filter((slot) => typeof slot === "object");
  const isDisk = parts?.layout === "disk";
  const { leader } = view;
  const showsProgress = watched === leader || (marksLogs && isInRepair(view, replica, details));
  const progress =
    leader !== undefined && showsProgress && !hidesProgress
      ? details.followers(view, leader).find((follower) => follower.id === id)
      : undefined;
  return {
    last,
    lastTerm,
    // With a broken rule, logs that end alike may still differ, so only the event identifies them.
    entries: isShort ? details.derived(`entries ${id}`, view, copy) : undefined,
    commit:
      status === "crashed" ? Math.min(last, details.commitAtCrash(view, id)) : replica.commit_index,
    durable: hidesProgress && !isDisk ? undefined : replica.durable_index,
    snapshot,
    copies: hidesProgress || isFast ? undefined : copiesOf(view, replica, details),
    progress: progress && {
      match: watched === leader ? progress.match_index : undefined,
      next: progress.next_index,
    },
    skipped: marksLogs && isShort ? skippedIn(view, replica, details) : undefined,
  };
}

/** Counts the copies that a leader knows of its first uncommitted entry from its own term. Older entries don't count (§5.4.2). */
function copiesOf(view: View, replica: ReplicaView, details: DetailCache): Log["copies"] {
  const { id, role, log, term, commit_index: commit } = replica;
  const own = log.terms.indexOf(term);
  const index = Math.max(commit + 1, log.first_index + own);
  if (role !== "leader" || own < 0 || index > log.last_index || view.replicas.length > LINKED_MAX) {
    return undefined;
  }
  const holders = details
    .followers(view, id)
    .filter(({ match_index }) => match_index >= index)
    .map(({ id }) => id);
  return {
    index,
    tallies: talliesOf(
      replica.membership,
      replica.durable_index >= index ? [id, ...holders] : holders,
    ),
  };
}

/** Returns each replica's store. All list their keys in one order, the last written first, so that they can be compared. */
function storesOf(
  view: View,
  details: DetailCache,
  { parts, showsPending, isFast, nowMs = 0 }: SceneOptions,
): (Store | undefined)[] {
  const { replicas } = view;
  const read = () => {
    const furthest = replicas.reduce((a, b) =>
      b.last_applied > a.last_applied || (b.last_applied === a.last_applied && b.id === view.leader)
        ? b
        : a,
    );
    const showsOne = replicas.length > LINKED_MAX && (parts?.ring || parts?.logs);
    const written =
      furthest.keys > 1
        ? details
            .writes(furthest)
            .filter(({ index }) => index <= furthest.last_applied)
            .map(({ key }) => key)
        : [];
    return replicas.map((replica) => {
      const { id, status, keys, last_applied: applied } = replica;
      if (status === "crashed" || (showsOne && replica !== furthest)) {
        return undefined;
      }
      const pairs = details
        .store(replica)
        .toSorted((a, b) => written.lastIndexOf(b.key) - written.lastIndexOf(a.key));
      // Where the logs are shown, they show the pending value.
      const newest =
        showsPending && !parts?.logs ? (details.writes(replica).at(-1)?.index ?? 0) : 0;
      const [slot] = newest > applied ? entryReader(view, details)(id, newest, 1, true) : [];
      return { pairs, keys, applied, pending: typeof slot === "object" ? slot.command : undefined };
    });
  };
  // Values that changed in every frame would flicker.
  return isFast
    ? details.kept(
        "stores",
        `${Math.floor(nowMs / CALM_MS)} ${replicas.map(({ status }) => status)}`,
        read,
      )
    : read();
}

function diskOf(view: View, replica: ReplicaView, details: DetailCache): Disk {
  const stored = details.replica(view, replica.id).disk;
  // A flawed replica may have a term or a vote that it never writes.
  const isWritten = stored.term === replica.term && stored.voted_for === replica.voted_for;
  const isBehind = replica.role === "follower" && replica.durable_index < replica.log.last_index;
  const write = replica.writing ? "running" : isWritten ? "done" : undefined;
  return {
    term: stored.term,
    votedFor: nameOf(stored.voted_for),
    slowUs: stored.write_us_max >= SLOW_US ? stored.write_us_max : undefined,
    write: replica.status !== "crashed" ? write : stored.lost_write ? "lost" : undefined,
    holdsReply: isBehind && stored.waiting > 0 && !hasBug(view),
  };
}

/** True if a replica's disk is slow. The core is asked once for each write. */
function isSlow(replica: ReplicaView, details: DetailCache): boolean {
  const { id, term, voted_for, log, durable_index } = replica;
  return details.kept(
    `slow ${id}`,
    `${term} ${voted_for} ${durable_index} ${log.last_index}`,
    (world) => world.replica(id, 0).disk.write_us_max >= SLOW_US,
  );
}

function timerOf(
  { timer, role, stalled_until_us: stalledUs = 0 }: ReplicaView,
  nowUs: number,
): number | undefined {
  if (!timer || role === "leader") {
    return undefined;
  }
  // No time passes on a stalled clock.
  const left =
    (timer.due_us - Math.max(nowUs, stalledUs)) / Math.max(1, timer.due_us - timer.set_us);
  return Math.max(0, Math.min(1, left));
}

function nameOf(id: number | undefined): string | undefined {
  return id === undefined ? undefined : replicaName(id);
}
