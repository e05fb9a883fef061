/** Finds the things that the picture shows again and again, and that need an explanation only once in a run. */
import type { Simulation, View } from "../../../../pkg/raftarium.js";
import { type Fact, isViable, leadersIn, type Note } from "./facts.js";

/** A no-op is explained only while it is among this many entries at the end of its log. */
const ENTRIES_IN_SIGHT = 4;

/** Remembers at which event each topic was explained, so that a rewound run explains it there again. */
export class Topics {
  readonly #events = new Map<string, number>();

  has(topic: string): boolean {
    return this.#events.has(topic);
  }

  add(topic: string, events: number): void {
    this.#events.set(topic, this.#events.get(topic) ?? events);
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
  if ("operation" in fact && !("get" in fact.operation)) {
    const isUnknown = view.replicas.some(
      (it) => isViable(view, it.id) && it.commit_index < leader.commit_index,
    );
    return isUnknown ? [{ kind: "commit_spreads", leader: leader.id }] : [];
  }
  if (!["elected", "outdated_leader", "commit_spreads"].includes(fact.kind)) {
    return [];
  }
  return world
    .replica(leader.id, ENTRIES_IN_SIGHT)
    .entries.filter((it) => it.term === leader.term && !it.command && !it.membership)
    .map(({ index }) => ({ kind: "no_op", leader: leader.id, index }));
}
