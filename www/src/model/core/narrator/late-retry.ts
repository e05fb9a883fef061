/** Finds the value that a put overwrites only because its first entry was discarded. */
import type { CommandView, EntryView, Simulation } from "../../../../pkg/raftarium.js";
import { compareLogs, lastEntryOf } from "../../../base/wasm/logs.js";
import { payloadOf } from "../../../base/wasm/match.js";
import { type Change, leadersIn, type RequestStep } from "./facts.js";
import { ENTRIES_BACK, entriesOf } from "./hops.js";

type Place = Pick<EntryView, "index" | "term">;

export class LateRetry {
  readonly #request: CommandView;
  /** The request's first entry, and the newest entry of all logs when that one was found. */
  #first: { readonly entry: Place; readonly newest: Place } | undefined;
  #hasLooked = false;

  constructor(request: CommandView) {
    this.#request = request;
  }

  /** Remembers the request's first entry, which may have left every log by the time of the commit. */
  note({ world, view }: Change): void {
    if (this.#first || !("put" in this.#request.operation)) {
      return;
    }
    // Only a leader adds entries, but the request may be followed from its middle.
    const holders = this.#hasLooked ? leadersIn(view) : view.replicas;
    this.#hasLooked = true;
    const [entry] = holders
      .flatMap(({ id }) => entriesOf(world, id, this.#request))
      .sort(compareLogs);
    const newest = view.replicas.map(lastEntryOf).sort(compareLogs).at(-1);
    this.#first = entry && newest && { entry, newest };
  }

  /** Returns the fact about the entry with which the request takes effect, if it overwrites a newer value. */
  overwriteBy(world: Simulation, leader: number, { index, term }: Place): RequestStep[] {
    const { operation } = this.#request;
    if (!this.#first || this.#first.entry.term === term || !("put" in operation)) {
      return [];
    }
    const { key } = operation.put;
    const last = world.replica(leader, ENTRIES_BACK).entries.findLast((entry) => {
      const other = entry.command?.operation;
      return entry.index < index && other && !("get" in other) && payloadOf(other).key === key;
    });
    const command = last?.command;
    if (!last || !command || !("put" in command.operation)) {
      return [];
    }
    const { value } = command.operation.put;
    // The store has skipped an entry that only repeats an earlier one.
    const hasEffect = entriesOf(world, leader, command)[0]?.index === last.index;
    return hasEffect && value !== operation.put.value && compareLogs(last, this.#first.newest) > 0
      ? [{ kind: "overwrites", leader, index, newer: { index: last.index, key, value } }]
      : [];
  }
}
