/** Watches the narrator frame by frame. It checks each fact against the run, and each sentence's time against its length. */
import type { Simulation, TraceEvent } from "../../pkg/raftarium.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import type { Fact } from "../../src/model/narrator/facts.js";
import type { Line } from "../../src/model/narrator/line.js";
import { factText } from "../../src/model/narrator/sentences.js";
import { endOf } from "../../src/picture/scene/scene.js";
import { Spotlight } from "../../src/picture/scene/spotlight.js";
import { expect } from "../cluster.js";
import type { Laboratory } from "./model.js";

const FRAME_MS = 100;

export interface Reading {
  readonly fact: Fact;
  readonly text: string;
  ms: number;
  /** True if virtual time has passed in the first half second of the sentence. */
  moves: boolean;
}

/** Plays until the narrator is done, `until` is shown or the frames are used up. Returns the sentences that began meanwhile. */
export function read(lab: Laboratory, until?: Fact["kind"], frames = 1200, trail = ""): Reading[] {
  const { controller } = lab;
  const shown = () => controller.state.line?.fact;
  const readings: Reading[] = [];
  let fact = shown();
  let current: Reading | undefined;
  const paused = controller.state.line?.text;
  controller.play();
  for (let frame = 0; frame < frames; frame += 1) {
    const beforeUs = controller.frame?.nowUs;
    lab.drawFrame(FRAME_MS);
    const before = fact;
    fact = shown();
    if (current) {
      current.ms += FRAME_MS;
      current.moves ||= current.ms <= 500 && controller.frame?.nowUs !== beforeUs;
    }
    if (fact !== before) {
      expectTrueFact(lab, trail);
      if (fact?.kind === "elected" && !controller.shown.isCopy) {
        const states = readings.flatMap((it) =>
          "availability" in it.fact ? it.fact.availability.kind : [],
        );
        expect(states.at(-1) ?? "", trail).not.toMatch(/no_majority|keeps_majority/);
      }
      if (!countedIn(fact) || countedIn(fact) !== countedIn(before)) {
        // A caption that was on screen during the pause has been read.
        if (current?.fact.kind !== "caption" || current.text !== paused) {
          expectTimeToRead(current, controller.speed, trail);
        }
        current = fact && { fact, text: factText(fact), ms: 0, moves: false };
        readings.push(...(current ? [current] : []));
      }
    }
    if (
      (until && current?.fact.kind === until) ||
      (readings.length > 0 && !controller.narrator.queue)
    ) {
      break;
    }
  }
  return readings;
}

/** Checks a complete account of a fault: it has a consequence or a reason, and names each replica that has won since. */
export function expectCompleteAccount(
  lab: Laboratory,
  readings: readonly Reading[],
  sinceUs: number,
  trail: string,
): void {
  const facts = readings.map(({ fact }) => fact).filter((fact) => !("operation" in fact));
  const reasons = ["keeps_majority", "no_majority", "unheard", "stalemate"];
  const texts = `${trail} ${readings.map(({ text }) => text).join(" ")}`;
  expect(
    facts.some((fact) => !("availability" in fact) || reasons.includes(fact.availability.kind)),
    texts,
  ).toBe(true);
  expect(lab.controller.narrator.queue, texts).toBeUndefined();
  const winners = lab.simulation
    .journal(10_000)
    .flatMap(({ at_us, what }) =>
      at_us > sinceUs && "leader_elected" in what ? what.leader_elected.replica : [],
    );
  const named = facts.flatMap((fact) => (fact.kind === "elected" ? fact.candidate : []));
  // Once a replica has won twice, the rounds repeat.
  const repeats = new Set(named).size < named.length;
  expect(named, texts).toEqual(repeats ? winners.slice(0, named.length) : winners);
}

/** Names what a fact counts, if anything. A further count of the same thing is no new sentence. */
function countedIn(fact: Fact | undefined): string | undefined {
  if (fact?.kind === "replies" || fact?.kind === "confirmations") {
    return `${fact.kind} ${fact.leader}`;
  }
  return fact?.kind === "vote" ? `votes ${fact.candidate} ${fact.term}` : undefined;
}

function expectTimeToRead(reading: Reading | undefined, speed: number, trail: string): void {
  const words = reading?.text.split(/\s/).filter((word) => /\w/.test(word)).length ?? 0;
  const neededMs = ((words * 60_000) / 240) * Math.min(1, 0.1 / speed);
  expect(reading?.ms ?? 0, `${trail} ${reading?.text}`).toBeGreaterThanOrEqual(
    Math.round(neededMs),
  );
}

/** Checks the fact in the line, and its marks. Call this in the frame in which it appears. */
export function expectTrueFact({ controller }: Laboratory, trail: string): void {
  const { line } = controller.state;
  const world = controller.shown.run?.simulation;
  if (line?.fact && world) {
    expect(isTrue(line.fact, world), `${trail} ${JSON.stringify(line.fact)}`).toBeTruthy();
    expect(unmarkedIn(line), `${trail} ${line.text}`).toEqual([]);
  }
}

/** Returns the replicas and the entries that a generated sentence names, but the picture does not mark. */
function unmarkedIn({ fact, text, names }: Line): string[] {
  if (fact?.kind === "caption") {
    return [];
  }
  const marks = new Spotlight(names);
  const replicas = [...text.matchAll(/\bR(\d+)/g)].filter(([, id]) => !marks.names(Number(id)));
  // A deleted entry has left the picture.
  const entries = [...text.matchAll(/\bentry\s(\d+)/g)].filter(
    ([, index]) => fact?.kind !== "deleted" && !marks.cells().includes(Number(index)),
  );
  return [...replicas, ...entries].map(([name]) => name);
}

/** Judges a fact by the logs, the disks and the journal. All replicas must be voters. */
function isTrue(fact: Fact, world: Simulation): unknown {
  const { replicas, cuts, clients, leader: newest, now_us } = world.view();
  const ids = replicas.map(({ id }) => id);
  const majority = Math.floor(ids.length / 2) + 1;
  const at = (id: number) => world.replica(id, 0).view;
  const runs = (id: number) => replicas[id - 1]?.status === "running";
  const linked = (one: number, other: number) =>
    [one, other].every(runs) &&
    !cuts.some(({ from, to }) => (from === one && to === other) || (from === other && to === one));
  const hasQuorum = (id: number) => ids.filter((other) => linked(id, other)).length >= majority;
  const same = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);
  const occurred = (event: TraceEvent) =>
    world.recent(Math.max(0, now_us - 50_000)).some(({ what }) => same(what, event));
  const votedFor = (candidate: number, term: number) => (id: number) =>
    at(id).term > term || (at(id).term === term && at(id).voted_for === candidate);
  const holders = (leader: number, index: number) =>
    ids.filter((id) => world.entry(id, index)?.term === world.entry(leader, index)?.term);
  const copies = () =>
    readMessages(world.messages(), Infinity).filter(({ entries }) => entries > 0);
  const request = clients[0]?.current;

  if ("operation" in fact && "index" in fact) {
    const { kind, leader, index } = fact;
    const entry = world.entry(leader, index);
    const first = Array.from({ length: index }, (_, before) => before + 1).find((it) =>
      same(world.entry(leader, it)?.command, entry?.command),
    );
    const commits = ["commit", "inherited", "repeat", "overwrites", "overtaken"].includes(kind);
    return (
      same(entry?.command?.operation, fact.operation) &&
      commits === at(leader).commit_index >= index &&
      (!commits || holders(leader, index).length >= majority) &&
      (kind !== "queued" || holders(leader, index).length === 1) &&
      (!("newer" in fact) ||
        same(world.entry(leader, fact.newer.index)?.command?.operation, {
          put: { key: fact.newer.key, value: fact.newer.value },
        })) &&
      (kind !== "inherited" || entry?.term !== at(leader).term) &&
      ("first" in fact ? fact.first === first && first < index : !commits || first === index) &&
      (!("tallies" in fact) ||
        fact.tallies.every((it) => it.count <= holders(leader, index).length))
    );
  }
  switch (fact.kind) {
    case "caption":
      return fact.step < world.story().length;
    case "request":
      return request?.asked === fact.replica && fact.leads === (newest === fact.replica);
    case "retry":
      return request?.asked === fact.replica && now_us - request.since_us >= 500_000;
    case "tries_others":
      return request?.asked && !runs(request.asked) && now_us - request.since_us >= 500_000;
    case "to_down":
      return (
        request?.asked === fact.replica &&
        at(fact.replica).status === (fact.isFrozen ? "paused" : "crashed")
      );
    case "to_deposed":
      return (
        request?.asked === fact.replica &&
        at(fact.replica).role === "leader" &&
        newest !== fact.replica
      );
    case "to_leader_via":
      return (
        request?.asked === newest &&
        newest === fact.replica &&
        clients[0]?.believed_leader === newest
      );
    case "unanswered":
      return request?.asked === fact.replica && fact.isDown !== runs(fact.replica);
    case "still_travels":
      return !runs(fact.replica) && copies().some(({ from }) => from === fact.replica);
    case "sends":
      return copies().some(({ from, to }) => from === fact.leader && to === fact.replica);
    case "keeps_asking":
      return request && request.attempts > 1;
    case "answer":
      return (
        same(clients.find(({ id }) => id === fact.client)?.current?.operation, fact.operation) &&
        hasMessage(world, fact.replica)
      );
    case "redirect":
    case "forward":
    case "read_index":
      return same(request?.operation, fact.operation) && hasMessage(world, fact.replica);
    case "round":
    case "confirmations":
    case "lacks_confirmations":
    case "may_read":
      return "get" in fact.operation && at(fact.leader).role === "leader";
    case "unchanged":
    case "fault": {
      const { availability } = fact;
      if (availability.kind === "electing") {
        return isTrue({ ...availability, kind: "asks_again" }, world);
      }
      if (availability.kind === "new_election") {
        return replicas.some(({ role }) => role === "candidate");
      }
      const holds =
        "leader" in availability
          ? availability.leader === newest &&
            hasQuorum(newest) !==
              ["lacks_majority", "unheard", "stalemate"].includes(availability.kind)
          : !newest && ids.some(hasQuorum) === (availability.kind !== "no_majority");
      const reaches =
        !("replicas" in availability) ||
        availability.replicas.every(
          (id) => linked(id, availability.leader) === (availability.kind === "reaches"),
        );
      const able = ids.filter(hasQuorum);
      const stays =
        availability.kind === "unheard"
          ? able.length > 0 &&
            able.every((id) => !cuts.some(({ from, to }) => from === newest && to === id))
          : (able.length === 0) === ["stalemate", "no_majority"].includes(availability.kind);
      return (
        holds &&
        reaches &&
        stays &&
        (fact.kind !== "fault" || fact.actions.every((action) => occurred({ done: { action } })))
      );
    }
    case "campaign":
      return (
        occurred({ election_started: { replica: fact.candidate, term: fact.term } }) &&
        fact.rivals.every((id) => id !== fact.candidate && votedFor(id, fact.term)(id))
      );
    case "pre_vote":
      return at(fact.candidate).role === "pre_candidate";
    case "asks_again":
      return at(fact.candidate).role === "candidate" && at(fact.candidate).term === fact.term;
    case "powerless":
    case "hopeless":
      return at(fact.candidate).role !== "follower" && !hasQuorum(fact.candidate);
    case "blocks":
      return (
        !hasQuorum(fact.candidate) &&
        ids.filter(hasQuorum).every(votedFor(fact.candidate, at(fact.candidate).term))
      );
    case "vote":
      return (
        !(newest && at(newest).term >= fact.term) &&
        fact.voters.every(votedFor(fact.candidate, fact.term)) &&
        same(fact.tallies, [{ count: at(fact.candidate).votes.length, needed: majority }])
      );
    case "refusal": {
      const { reason, voter, candidate, term } = fact;
      const [ours, theirs] = [voter, candidate].map(
        (id) =>
          (at(id).log.terms.at(-1) ?? at(id).log.snapshot_term ?? 0) * 1e6 + at(id).log.last_index,
      );
      return (
        (!("already_voted" in reason) || votedFor(reason.already_voted.candidate, term)(voter)) &&
        (!("older_term" in reason) || at(voter).term > term) &&
        (!("log_out_of_date" in reason) || Number(ours) > Number(theirs)) &&
        !at(candidate).votes.includes(voter)
      );
    }
    case "fetched":
      return world
        .candidateFetches()
        .some(({ replica, from }) => replica === fact.candidate && from === fact.voter);
    case "no_winner":
      return fact.candidates.every(
        (id) => at(id).term === fact.term && at(id).role === "candidate",
      );
    case "more_elections":
      return replicas.some(({ role }) => role === "candidate");
    case "elected":
      return (
        occurred({ leader_elected: { replica: fact.candidate, term: fact.term } }) &&
        fact.voters.every(votedFor(fact.candidate, fact.term))
      );
    case "outdated_leader":
      return at(fact.replica).role === "leader" && at(fact.replica).term < fact.term;
    case "deposed":
    case "retired":
    case "quorum_lost":
      return occurred({ stepped_down: { replica: fact.replica, term: fact.term } });
    case "mismatch":
      return !holders(fact.leader, at(fact.leader).log.last_index).includes(fact.replica);
    case "opening":
      return replicas.every(({ term }) => term === 0);
    case "too_early":
      return request && !newest;
    case "routine":
      return newest && clients.some(({ current }) => same(current?.operation, fact.operation));
    case "lost":
      return world
        .recent(0)
        .some(
          ({ what }) =>
            "message_lost" in what &&
            same(
              [what.message_lost.from, what.message_lost.to].map(endOf).sort(),
              [fact.replica, fact.leader ?? -1].sort(),
            ),
        );
    case "no_op":
      return world.logCommands(fact.leader, fact.index, 1)[0] === "no-op";
    case "heartbeats":
      return readMessages(world.messages(), Infinity).some(
        ({ kind, from }) => kind === "heartbeat" && from === fact.leader,
      );
    case "commit_spreads":
      return ids.some((id) => runs(id) && at(id).commit_index < at(fact.leader).commit_index);
    case "empty_store":
      return runs(fact.replica) && world.store(fact.replica, 1).length === 0;
    case "configuration":
      return world.entry(fact.leader, fact.index)?.membership;
    case "members":
      return occurred(fact.notice.what);
    case "removed":
      return (
        at(fact.candidate).membership.voters.includes(fact.candidate) &&
        replicas.some(({ membership }) => !membership.voters.includes(fact.candidate))
      );
    case "conflict":
      return [fact.first, fact.last].every(
        (index) =>
          world.entry(fact.replica, index) &&
          at(fact.replica).commit_index < index &&
          !holders(fact.leader, index).includes(fact.replica),
      );
    case "deleted":
      return world.recent(Math.max(0, now_us - 50_000)).some(({ what }) => {
        const cut = "log_truncated" in what ? what.log_truncated : undefined;
        return (
          cut?.replica === fact.replica &&
          cut.last_index === fact.first - 1 &&
          cut.old_last_index >= fact.first
        );
      });
    case "snapshot":
      return at(fact.replica).snapshot_index === fact.index;
    case "caught_up":
    case "missed_nothing":
      return fact.replicas.every(
        (id) => at(id).leader === fact.leader && holders(fact.leader, fact.index).includes(id),
      );
  }
}

function hasMessage(world: Simulation, replica: number): boolean {
  return readMessages(world.messages(), Infinity).some(
    ({ kind, from, to }) => /^(client|read)_/.test(kind) && [from, to].includes(replica),
  );
}
