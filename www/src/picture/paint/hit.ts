/**
 * Finds the subject at a point on the canvas. A near miss counts as a hit, because fingers are
 * imprecise.
 */
import { gapToLine, nearest } from "../canvas/hit.js";
import type { Link } from "../scene/scene.js";
import type { Subject } from "../scene/subject.js";
import type { Drawing } from "./drawing.js";
import { contains, type Disc, type Layout, LINKED_MAX } from "./layout.js";
import type { LogGrid } from "./logs/grid.js";
import { storeRow } from "./logs/stores.js";
import { shownClients } from "./world/clients.js";
import { pairsOf } from "./world/links.js";
import { linkTrack, piecesIn } from "./world/tracks.js";

/** A finger's reach in pixels. */
const REACH = 20;
const MESSAGE_REACH = 9;
const LINK_REACH = 9;

/**
 * Returns the subject at (x, y). The order of priority is replicas, messages, log entries and rows,
 * clients, links.
 */
export function hit(drawing: Drawing, x: number, y: number): Subject | undefined {
  const {
    scene: { cuts },
    layout,
    grid,
    plates,
  } = drawing;
  // Measure the distance to a wide item, such as a client's card or a message's label, as if it
  // were a thick line with round ends.
  const gapTo = (disc: Disc) => {
    const straight = Math.max(0, (disc.halfWidth ?? 0) - disc.r);
    return Math.hypot(Math.max(0, Math.abs(disc.x - x) - straight), disc.y - y) - disc.r;
  };
  const seated = (kind: "replica" | "client", reach = 0): Subject | undefined => {
    const seats: readonly Disc[] = kind === "replica" ? layout.replicas : layout.clients;
    const slack = Math.max(4, reach - (seats[0]?.r ?? 0));
    const seat = nearest(
      kind === "replica" ? seats : shownClients(drawing).map(({ seat }) => seat),
      slack,
      gapTo,
    );
    const ids = kind === "client" ? layout.clientIds : undefined;
    return seat && { kind, id: ids?.[seats.indexOf(seat)] ?? seats.indexOf(seat) + 1 };
  };
  const message = nearest(
    plates.filter(({ message }) => !message.isLost && !message.hasArrived),
    MESSAGE_REACH,
    gapTo,
  )?.message;
  const entry = grid?.at(x, y);
  const row = rowAt(layout, grid, x, y);
  return (
    seated("replica") ??
    (message && { kind: "message", id: message.id }) ??
    (entry?.kind === "entry" ? entry : undefined) ??
    (row === undefined ? undefined : { kind: "replica", id: row }) ??
    seated("client") ??
    linkAt(layout, cuts, x, y) ??
    // If nothing else is hit, accept a larger distance from small replicas and clients.
    seated("replica", REACH) ??
    seated("client", REACH)
  );
}

/**
 * Returns the replica whose table row is at (x, y), or `undefined` if several replicas share that
 * row.
 */
function rowAt(
  { stores, count }: Layout,
  grid: LogGrid | undefined,
  x: number,
  y: number,
): number | undefined {
  const row = grid?.rowAt(x, y);
  if (row) {
    return row.ids.length === 1 ? row.head : undefined;
  }
  const ids = Array.from({ length: count }, (_, place) => place + 1);
  return stores?.rows === count
    ? ids.find((id) => contains(storeRow(stores, id - 1), x, y))
    : undefined;
}

/**
 * Returns the link at (x, y). Only drawn links can be hit, and a large cluster draws only its cut
 * links.
 */
function linkAt(layout: Layout, cuts: readonly Link[], x: number, y: number): Subject | undefined {
  const { replicas } = layout;
  const links = replicas.length > LINKED_MAX ? cuts : pairsOf(replicas.length);
  const link = nearest(links, LINK_REACH, ({ from, to }) => {
    const track = linkTrack(layout, { from, to });
    return Math.min(
      ...(track ? piecesIn(track) : []).map(({ piece }) => gapToLine(piece.from, piece.to, x, y)),
    );
  });
  return (
    link && { kind: "link", from: Math.min(link.from, link.to), to: Math.max(link.from, link.to) }
  );
}
