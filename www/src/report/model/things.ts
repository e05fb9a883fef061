/** What can be selected in a report, and where it is. */
import type { Lanes } from "./lanes.js";

export interface Thing {
  readonly kind: "message" | "operation" | "line" | "fault" | "replica" | "seed";
  /** Its place in the run's list of that kind. */
  readonly at: number;
  /** Of a replica: an entry of its log. */
  readonly index?: number;
}

export interface Point {
  readonly lane: number;
  readonly us: number;
}

/** A thing at one of its ends. */
export interface Picked extends Thing, Point {}

/** Where a thing begins, and where it ends, if it does. A replica is always there: it is taken at `us`. */
export function endsOf({ run, nobody }: Lanes, { kind, at }: Thing, us: number): Point[] {
  const point = (lane = nobody, us?: number) => (us === undefined ? [] : [{ lane, us }]);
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

/** A thing where it begins. */
export function pick(lanes: Lanes, thing: Thing, us = 0): Picked {
  return { ...thing, lane: lanes.nobody, us, ...endsOf(lanes, thing, us)[0] };
}

/** All that happens on a lane, in order. */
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

/** The next thing on a lane, or the one before. With a key: among the operations on that key. */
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
