/** Where each lane is: clients above, replicas below, on one axis of time. */
import words from "../../../../src/text/en/report.json" with { type: "json" };
import type { Lanes } from "../model/lanes.js";
import { contradicting } from "../model/spans.js";

export interface Row {
  /** Several clients may share a row. */
  readonly lanes: readonly number[];
  readonly name: string;
  readonly top: number;
  readonly height: number;
  /** Where its messages begin and end. */
  readonly y: number;
}

export interface Rows {
  readonly all: readonly Row[];
  readonly byLane: readonly (Row | undefined)[];
  readonly headings: readonly { readonly text: string; readonly y: number }[];
  /** Where the clients end. */
  readonly between: number;
  readonly height: number;
}

export const HEADING = 30;
export const AXIS = 24;
/** The strip for faults that are not those of certain replicas. */
export const STRIP = 18;
export const BAND = 18;
/** With more clients than this, the replicas would be out of sight. */
const CLIENTS_MAX = 6;
const CLIENT = { least: 22, most: 44 };
const NODE = { least: 36, most: 150 };

/** Whether some clients have no row of their own unless all are asked for. */
export function hasCrowd(lanes: Lanes): boolean {
  return clientRows(lanes, false).some((row) => row.length > 1);
}

/** The rows fill `room` if they can, and are higher if they must. */
export function planRows(lanes: Lanes, room: number, allClients: boolean): Rows {
  const { run, nodes, nobody } = lanes;
  const clients = clientRows(lanes, allClients);
  const below = lanes.of(nobody).lines.length > 0 ? [...nodes, nobody] : nodes;
  const strip = run.faults.some((it) => it.nodes.length === 0) ? STRIP : 0;
  const free = room - strip - HEADING * (Math.sign(clients.length) + Math.sign(below.length));
  const within = (least: number, it: number, most: number) =>
    Math.floor(Math.max(least, Math.min(most, it)));
  // Clients that write lines need as much room as replicas.
  const write = clients.flat().some((lane) => lanes.of(lane).lines.length > 0);
  const client = within(
    CLIENT.least,
    free / (clients.length + (write ? 1 : 2.5) * below.length),
    (write ? NODE : CLIENT).most,
  );
  const node = within(
    NODE.least,
    (free - client * clients.length) / below.length,
    below.length > 1 ? NODE.most : room,
  );

  const all: Row[] = [];
  const byLane: Row[] = [];
  const headings: { text: string; y: number }[] = [];
  let top = 0;
  const section = (text: string, groups: number[][], height: number, y: number) => {
    if (groups.length > 0) {
      headings.push({ text, y: top + HEADING / 2 });
      top += HEADING + (top === 0 ? strip : 0);
    }
    for (const group of groups) {
      const name =
        group.length === 1
          ? lanes.name(group[0])
          : groups.length > 1
            ? `+${group.length}`
            : words.all;
      const row = { lanes: group, name, top, height, y: top + y };
      all.push(row);
      for (const lane of group) {
        byLane[lane] = row;
      }
      top += height;
    }
    return top;
  };
  const between = section(words.clients_saw, clients, client, Math.min(client, CLIENT.most) / 2);
  // Above a band there is a line for its faults, below it are those of stderr.
  const y = Math.min(node - BAND / 2 - 1, run.lines.length > 0 ? 26 : Math.max(26, node / 2));
  section(
    nodes.length > 0 ? words.replicas_did : words.log_says,
    below.map((lane) => [lane]),
    node,
    y,
  );
  if (top === 0) {
    headings.push({ text: words.nothing_happened, y: HEADING / 2 });
  }
  return { all, byLane, headings, between, height: top };
}

function clientRows(lanes: Lanes, allClients: boolean): number[][] {
  const { run } = lanes;
  const asking = new Set(run.operations.map((it) => it.client));
  // One that only starts the replicas gets no row.
  const clients = run.clients
    .map((_, at) => run.nodes.length + at)
    .filter(
      (it) =>
        asking.has(it) ||
        lanes.of(it).lines.length > 0 ||
        lanes.of(it).sent.some(({ kind }) => kind !== "init"),
    );
  const involved = new Set(contradicting(run).map((it) => it.client));
  const sorted = [
    ...clients.filter((it) => involved.has(it)),
    ...clients.filter((it) => !involved.has(it)),
  ];
  const wanted =
    involved.size > 1 || run.failure?.kind === "raft" ? involved.size : CLIENTS_MAX - 1;
  const alone = allClients || run.nodes.length === 0 ? sorted.length : wanted;
  if (alone + 1 >= clients.length) {
    return (clients.length > CLIENTS_MAX ? sorted : clients).map((lane) => [lane]);
  }
  return [...sorted.slice(0, alone).map((lane) => [lane]), sorted.slice(alone)];
}
