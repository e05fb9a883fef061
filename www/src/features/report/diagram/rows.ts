/** Lays out the lanes: clients above and replicas below, on one time axis. */
import words from "../../../../../src/text/en/lanes.json" with { type: "json" };
import type { Look } from "../drawn.js";
import { keyName } from "../model/descriptions.js";
import type { Band, Lanes } from "../model/lanes.js";
import { onTracks } from "../model/sorted.js";
import { contradicting } from "../model/spans.js";
import type { Fault, Run } from "../run.js";

/** The content of a row. */
interface Content {
  readonly name: string;
  /**
   * The lanes in the row. Several clients may share a row; a key's rows and the strips have no
   * lanes.
   */
  readonly lanes: readonly number[];
  /**
   * The key whose operations the row shows. Operations that overlap in time are spread over several
   * rows, and only a key's first row has a name.
   */
  readonly key?: string;
  /** Indices into the run's operations, in call order. */
  readonly operations?: readonly number[];
  readonly reigns?: readonly Band[];
  readonly faults?: readonly { at: number; fault: Fault }[];
}

export interface Row extends Content {
  readonly top: number;
  readonly height: number;
  /** The y coordinate of the middle of the row's band or operation bars. */
  readonly y: number;
}

export interface Rows {
  readonly all: readonly Row[];
  readonly byLane: readonly (Row | undefined)[];
  readonly headings: readonly { readonly text: string; readonly y: number }[];
  readonly byOperation: readonly (Row | undefined)[];
  /** The y coordinate at which the first heading ends. */
  readonly top: number;
  /** The y coordinate at which the clients' rows end. */
  readonly between: number;
  readonly height: number;
}

export const HEADING = 30;
export const AXIS = 24;
/** The height of the strip for faults that affect no particular replica. */
export const STRIP = 18;
export const BAND = 18;
/**
 * The usual maximum number of client rows, since more would push the replicas out of view. There
 * can be more if the user asks for all clients, if the run has no replicas, or if many clients have
 * contradicting operations.
 */
const CLIENTS_MAX = 6;
const TRACKS_MAX = { key: 12, strip: 3 };
const CLIENT = { least: 22, most: 44 };
const NODE = { least: 36, most: 150 };

/** True if the clients are beside the point. In MIT's lab, they and their store are the judge's. */
export function hidesClients(run: Run): boolean {
  return run.part !== undefined && contradicting(run).length === 0;
}

/** True if some clients may have no row of their own in the default view, where “all clients” is switched off. */
export function hasCrowd(lanes: Lanes): boolean {
  return clientGroups(lanes, false, 1).some((row) => row.length > 1 || hidesClients(lanes.run));
}

/**
 * Lays out the rows. They share the height `room`, but each has a minimum and a maximum height, so
 * their total may be more or less than `room`.
 */
export function planRows(lanes: Lanes, room: number, look: Look): Rows {
  const { run, nodes, unownedLane } = lanes;
  const { byKey, clientsOnly = false, allClients = clientsOnly } = look;
  const strips = clientsOnly ? stripRows(lanes) : [];
  const below = clientsOnly
    ? []
    : lanes.of(unownedLane).lines.length > 0
      ? [...nodes, unownedLane]
      : nodes;
  const heading = clientsOnly ? 4 : HEADING;
  const strip = !clientsOnly && run.faults.some((it) => it.nodes.length === 0) ? STRIP : 0;
  // The clients share rows before any replica is pushed out of view.
  const spare = room - strip - 2 * heading - NODE.least * below.length;
  const rowsMax = Math.max(1, Math.min(CLIENTS_MAX, Math.floor(spare / CLIENT.least)));
  const clients = byKey ? keyRows(lanes) : clientRows(lanes, allClients, rowsMax);
  const sections = [strips, clients, below].filter(({ length }) => length > 0).length;
  const free = room - strip - heading * sections - CLIENT.least * strips.length;
  const within = (least: number, it: number, most: number) =>
    Math.floor(Math.max(least, Math.min(most, it)));
  // If any client has printed log lines, give the clients' rows as much height as the replicas'.
  const write = clients.flatMap((row) => row.lanes).some((lane) => lanes.of(lane).lines.length > 0);
  const client = within(
    CLIENT.least,
    Math.min(
      free / (clients.length + (write ? 1 : 2.5) * below.length),
      (free - NODE.least * below.length) / Math.max(1, clients.length),
    ),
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
  const byOperation = new Array<Row>(run.operations.length);
  const section = (text: string, contents: Content[], height: number, y: number) => {
    if (contents.length > 0) {
      headings.push({ text, y: top + heading / 2 });
      top += heading + (top === 0 ? strip : 0);
    }
    for (const content of contents) {
      const row = { ...content, top, height, y: top + y };
      for (const at of row.operations ?? []) {
        byOperation[at] = row;
      }
      all.push(row);
      for (const lane of row.lanes) {
        byLane[lane] = row;
      }
      top += height;
    }
    return top;
  };
  section("", strips, CLIENT.least, CLIENT.least / 2);
  const between = section(words.clients_saw, clients, client, Math.min(client, CLIENT.most) / 2);
  // Leave one line above a band for its faults. The replica's stderr lines go below the band.
  const y = Math.min(node - BAND / 2 - 1, run.lines.length > 0 ? 26 : Math.max(26, node / 2));
  section(
    run.part ? words.peers_did : nodes.length > 0 ? words.replicas_did : words.log_says,
    below.map((lane) => ({ name: lanes.name(lane), lanes: [lane] })),
    node,
    y,
  );
  if (top === 0) {
    headings.push({ text: words.nothing_happened, y: HEADING / 2 });
  }
  return {
    all,
    byLane,
    byOperation,
    headings: clientsOnly ? [] : headings,
    top: heading,
    between,
    height: top,
  };
}

function stripRows({ reigns, run }: Lanes): Content[] {
  const leaders = onTracks(reigns, TRACKS_MAX.strip, (reign) => reign);
  const numbered = run.faults.map((fault, at) => ({ at, fault }));
  const faults = onTracks(numbered, TRACKS_MAX.strip, ({ fault }) => ({
    from_us: fault.from_us,
    to_us: fault.until_us,
  }));
  return [
    ...leaders.map((reigns, at) => ({ name: at === 0 ? words.leaders : "", lanes: [], reigns })),
    ...faults.map((faults, at) => ({ name: at === 0 ? words.faults : "", lanes: [], faults })),
  ];
}

/**
 * Returns the rows for each key. The wrong answer's key comes first, and the contradicting
 * operations get their own rows, with room for labels.
 */
function keyRows({ run }: Lanes): Content[] {
  const wrong = contradicting(run).at(-1)?.key;
  const involved = new Set(run.failure?.contradicting);
  const { compare } = new Intl.Collator("en", { numeric: true });
  const timesOf = (at: number) => {
    const { called_us = 0, ended_us = run.end_us } = run.operations[at] ?? {};
    return { from_us: called_us, to_us: ended_us };
  };
  return [...Map.groupBy(run.operations.keys(), (at) => run.operations[at]?.key ?? "")]
    .sort(([a], [b]) => Number(b === wrong) - Number(a === wrong) || compare(a, b))
    .flatMap(([key, all]) =>
      [all.filter((at) => involved.has(at)), all.filter((at) => !involved.has(at))]
        .filter((some) => some.length > 0)
        .flatMap((some) => onTracks(some, TRACKS_MAX.key, timesOf))
        .map((operations, at) => ({
          name: at === 0 ? keyName(key) || words.all : "",
          lanes: [],
          key,
          operations,
        })),
    );
}

function clientRows(lanes: Lanes, allClients: boolean, rowsMax: number): Content[] {
  if (hidesClients(lanes.run) && !allClients) {
    return [];
  }
  const { operations } = lanes.run;
  const asked = Map.groupBy(operations.keys(), (at) => operations[at]?.client);
  return clientGroups(lanes, allClients, rowsMax).map((group, _, { length }) => ({
    name: group.length === 1 ? lanes.name(group[0]) : length > 1 ? `+${group.length}` : words.all,
    lanes: group,
    operations: group.flatMap((lane) => asked.get(lane) ?? []).sort((a, b) => a - b),
  }));
}

function clientGroups(lanes: Lanes, allClients: boolean, rowsMax: number): number[][] {
  const { run } = lanes;
  const asking = new Set(run.operations.map((it) => it.client));
  // A client that only sends `init` gets no row.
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
    involved.size > 1 || run.failure?.kind === "raft"
      ? involved.size
      : Math.max(involved.size, rowsMax - 1);
  const alone = allClients || run.nodes.length === 0 ? sorted.length : wanted;
  if (alone + 1 >= clients.length) {
    return (clients.length > CLIENTS_MAX ? sorted : clients).map((lane) => [lane]);
  }
  return [...sorted.slice(0, alone).map((lane) => [lane]), sorted.slice(alone)];
}
