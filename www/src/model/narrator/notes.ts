/** Finds the things that the picture shows again and again, and that need an explanation only once in a run. */

import type { ReplicaView, Simulation, View } from "../../../pkg/raftarium.js";
import { areLinked, isOutsider, isViable } from "../../base/wasm/reach.js";
import {
  type Change,
  type Fact,
  leadersIn,
  type MessageInFlight,
  type Note,
  type Reporter,
} from "./facts.js";

/** A no-op is explained only while it is among this many entries at the end of its log. */
const ENTRIES_IN_SIGHT = 4;

/** Remembers at which event each topic was explained, so that a rewound run explains it there again. */
export class Topics {
  #events = new Map<string, number>();

  has(topic: string): boolean {
    return this.#events.has(topic);
  }

  add(topic: string, events: number): void {
    this.#events.set(topic, this.#events.get(topic) ?? events);
  }

  /** Returns a function that brings back the topics that are known now. */
  save(): () => void {
    const saved = new Map(this.#events);
    return () => {
      this.#events = saved;
    };
  }

  forgetFrom(events: number): void {
    for (const [topic, first] of this.#events) {
      if (first >= events) {
        this.#events.delete(topic);
      }
    }
  }
}

/** Returns the notes that are true now, and that fit after a sentence. */
export function notesAfter(fact: Fact, world: Simulation, view: View): Note[] {
  if (fact.kind === "fault") {
    const restarted = fact.actions.map((action) => "restart" in action && action.restart.replica);
    const hasData = view.replicas.some(({ keys, log }) => keys > 0 || log.last_index > 1);
    return view.replicas
      .filter(({ id, status }) => hasData && restarted.includes(id) && status === "running")
      .filter(({ last_applied }) => last_applied === 0)
      .map(({ id }) => ({ kind: "empty_store", replica: id }));
  }
  const [leader] = leadersIn(view);
  if (!leader || !isViable(view, leader.id)) {
    return [];
  }
  const followers = followersOf(view, leader.id);
  if ("operation" in fact) {
    const index = leader.commit_index;
    const spreads = !("get" in fact.operation) && followers.some((it) => it.commit_index < index);
    return spreads ? [{ kind: "commit_spreads", leader: leader.id, index }] : [];
  }
  if (fact.kind === "elected" && view.counters.elections_won === 1 && followers.length > 0) {
    return [{ kind: "heartbeats", leader: leader.id }];
  }
  if (
    fact.kind !== "elected" &&
    fact.kind !== "outdated_leader" &&
    fact.kind !== "commit_spreads"
  ) {
    return [];
  }
  // A note must not delay a repair.
  if (followers.some(({ log }) => log.last_index < leader.log.last_index - 1)) {
    return [];
  }
  return world
    .replica(leader.id, ENTRIES_IN_SIGHT)
    .entries.filter((it) => it.term === leader.term && !it.command && !it.membership)
    .map(({ index }) => ({ kind: "no_op", leader: leader.id, index }));
}

/** Reports one note, and follows the messages that it describes. */
export class NoteReporter implements Reporter {
  followedMessages: readonly MessageInFlight[] = [];
  stopsUs: readonly number[] = [];
  /** The messages are followed for as long as the note is read, which only its owner knows. */
  readonly isOver = false;
  /** True until the picture has shown what the note says. */
  isPending = true;
  readonly #note: Note;
  #isReported = false;

  constructor(note: Note) {
    this.#note = note;
  }

  report({ view, flight }: Change): Note[] {
    const note = this.#note;
    if (note.kind !== "heartbeats" && note.kind !== "commit_spreads") {
      this.isPending = false;
      return this.#once();
    }
    const leader = leadersIn(view).find(({ id }) => id === note.leader);
    const sent = flight.filter(({ from, held }) => from === leader?.id && !held);
    this.stopsUs = leader?.timer ? [leader.timer.due_us] : [];
    if (note.kind === "heartbeats") {
      // A new leader sends its no-op first, so the note waits for the first heartbeats.
      this.followedMessages = sent.filter(({ kind }) => kind === "heartbeat");
      const facts = this.followedMessages.length > 0 ? this.#once() : [];
      this.isPending = leader !== undefined && !this.#isReported;
      return facts;
    }
    const unaware = followersOf(view, note.leader).filter((it) => it.commit_index < note.index);
    this.followedMessages = sent.filter(({ to }) => unaware.some(({ id }) => id === to));
    this.isPending = leader !== undefined && unaware.length > 0;
    return this.#once();
  }

  #once(): Note[] {
    const facts = this.#isReported ? [] : [this.#note];
    this.#isReported = true;
    return facts;
  }
}

/** Returns the members with which a leader can exchange messages. */
function followersOf(view: View, leader: number): ReplicaView[] {
  return view.replicas.filter(
    ({ id }) => id !== leader && areLinked(view, id, leader) && !isOutsider(view, id),
  );
}
