/** The things that can be selected in a report, and their positions. */
import type { Lanes } from "./lanes.js";

export interface Thing {
  readonly kind: "message" | "operation" | "line" | "fault" | "replica" | "seed";
  /** The thing's index in the run's list for its kind. */
  readonly at: number;
  /** For a replica, the index of the selected entry in its log. */
  readonly index?: number;
}

export interface Point {
  readonly lane: number;
  readonly us: number;
}

/** A selected thing, with the lane and the time of one of its ends. */
export interface Picked extends Thing, Point {}

/**
 * Returns the point where a thing begins, and the point where it ends, if any. A replica has no
 * ends, so its point is at `us`.
 */
export function endsOf({ run, unownedLane }: Lanes, { kind, at }: Thing, us: number): Point[] {
  const point = (lane = unownedLane, us?: number) => (us === undefined ? [] : [{ lane, us }]);
  switch (kind) {
    case "message": {
      const it = run.messages[at];
      return [...point(it?.from, it?.sent_us), ...point(it?.to, it?.arrived_us)];
    }
    case "operation": {
      const it = run.operations[at];
      return [...point(it?.client, it?.called_us), ...point(it?.client, it?.ended_us)];
    }
    case "line":
      return point(run.lines[at]?.lane, run.lines[at]?.at_us);
    case "fault":
      return point(run.faults[at]?.nodes[0], run.faults[at]?.from_us);
    case "replica":
      return point(at, us);
    case "seed":
      return [];
  }
}

/** Returns a selection of a thing at the point where the thing begins. */
export function pick(lanes: Lanes, thing: Thing, us = 0): Picked {
  return { ...thing, lane: lanes.unownedLane, us, ...endsOf(lanes, thing, us)[0] };
}

/** Returns everything that happens on a lane, in time order. */
export function thingsOn(lanes: Lanes, lane: number): Picked[] {
  const { messages, operations, faults, lines } = lanes.run;
  const things: Picked[] = [];
  const add = (kind: Thing["kind"], at: number, us: number | undefined, where = lane) => {
    if (us !== undefined && where === lane) {
      things.push({ kind, at, lane, us });
    }
  };
  // The sort keeps this order within a microsecond: a lane receives first, and sends last.
  for (const [at, { from, to, arrived_us }] of messages.entries()) {
    add("message", at, from === to ? undefined : arrived_us, to);
  }
  for (const [at, { nodes, from_us }] of faults.entries()) {
    add("fault", at, nodes.includes(lane) ? from_us : undefined);
  }
  for (const us of new Set(lanes.of(lane).bands.map((it) => it.from_us))) {
    add("replica", lane, us);
  }
  for (const at of lanes.of(lane).lines) {
    add("line", at, lines[at]?.at_us);
  }
  for (const [at, { client, called_us }] of operations.entries()) {
    add("operation", at, called_us, client);
  }
  for (const [at, { from, sent_us }] of messages.entries()) {
    add("message", at, sent_us, from);
  }
  return things.sort((a, b) => a.us - b.us);
}

function operationsOn({ run }: Lanes, key: string): Picked[] {
  return run.operations.flatMap((it, at) =>
    it.key === key ? { kind: "operation", at, lane: it.client, us: it.called_us } : [],
  );
}

/**
 * Returns the next or the previous thing on a lane. If `key` is given, moves among the operations
 * on that key instead.
 */
export function beside(
  lanes: Lanes,
  from: Point & Partial<Thing>,
  by: 1 | -1,
  key?: string,
): Picked | undefined {
  const things = key === undefined ? thingsOn(lanes, from.lane) : operationsOn(lanes, key);
  const place = things.findIndex(
    (it) => it.kind === from.kind && it.at === from.at && it.us === from.us,
  );
  if (place >= 0) {
    return things[place + by];
  }
  return by > 0
    ? things.find(({ us }) => us >= from.us)
    : things.findLast(({ us }) => us <= from.us);
}
