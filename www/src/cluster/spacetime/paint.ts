/**
 * Draws a span of the space-time diagram. From back to front: partitions as shading, the lanes with
 * terms as colours and crashes as gaps, messages as lines, and marks for the events on the lanes.
 * Each kind of mark has its own shape.
 *
 * Lines with the same style are drawn as one path. If many messages fall into little space, only a
 * sample is drawn; see `downsample.ts`.
 */
import words from "../../../../src/text/en/spacetime.json" with { type: "json" };
import type { MessageKind } from "../../../pkg/raftarium.js";
import { HappeningField, HappeningKind } from "../../../pkg/raftarium.js";
import { clientName, replicaName, sentenceCase } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { kindsByNumber } from "../../base/wasm/in-flight.js";
import type { Stretch, Trace } from "../../model/world/trace.js";
import type { Axis } from "../../picture/canvas/axis.js";
import type { CanvasBrush } from "../../picture/canvas/canvas-brush.js";
import { bandPaint, termPaint } from "../../picture/canvas/palette.js";
import { CROSS } from "../../picture/paint/marks/shapes.js";
import { cutsIn, groupsOf } from "../../picture/paint/world/partitions.js";
import type { Downsampler } from "./downsample.js";
import { FOOT, HEAD, LABELS, type Lanes, laneY, lineOf, spotOf } from "./layout.js";
import { drawMarks, FADED } from "./marks.js";

/** If a tile has more events than this, only the important marks are drawn. */
const CROWD = 160;
/** If a tile has at least this many events, messages have no arrowheads. */
const HEADS_MAX = 300;

export interface Picture {
  readonly trace: Trace;
  readonly sampler: Downsampler;
  readonly lanes: Lanes;
  readonly axis: Axis;
  /**
   * The causal relation of each event to the selected event, or `undefined` if none is selected.
   */
  readonly relations: Uint8Array | undefined;
}

/** The line styles of messages, in drawing order. */
const LOOKS = ["heartbeat", "other", "yes", "client", "entries", "no", "vote", "lost"] as const;
type Look = (typeof LOOKS)[number];

/** The line style of each kind of message. */
const LOOK_OF: { readonly [Kind in MessageKind]: Look } = {
  request_vote: "vote",
  vote_granted: "vote",
  vote_denied: "no",
  request_pre_vote: "vote",
  pre_vote_granted: "vote",
  pre_vote_denied: "no",
  heartbeat: "heartbeat",
  append_entries: "entries",
  append_accepted: "yes",
  append_rejected: "no",
  client_request: "client",
  client_answer: "client",
  client_redirect: "client",
  install_snapshot: "entries",
  snapshot_received: "yes",
  read_index: "other",
  read_index_answer: "other",
  timeout_now: "vote",
  fetch_log: "other",
  fetched_entries: "other",
  fetched_snapshot: "other",
};

/**
 * Draws the partitions, lanes, messages and marks in the picture's time span. `drawFrame` adds the
 * lane names and the time axis.
 */
export function drawStretch(brush: CanvasBrush, picture: Picture): void {
  const { trace, sampler, lanes, axis } = picture;
  brush.bar(0, 0, lanes.width, lanes.height, brush.theme.ground);
  drawPartitions(brush, picture);
  drawLanes(brush, picture);
  // Include events slightly outside the span, because their marks reach into it. Also include later
  // events, which may be the arrivals of messages that cross the span.
  const endUs = axis.us(lanes.width + 8);
  const [first, last] = [trace.firstFrom(axis.us(LABELS - 8)), trace.firstFrom(endUs)];
  const drawn = sampler.drawn(first, last);
  const later = sampler.later(first, last, trace.firstFrom(endUs + trace.longestUs));
  // Draw each message once: from the row where it ends, or from its send row if it is still in
  // flight.
  const ended = [...drawn, ...later].filter((row) => ENDS.has(trace.kind(row)));
  drawMessages(brush, picture, [...ended, ...trace.underWay()], last - first < HEADS_MAX);
  drawMarks(brush, picture, last - first > CROWD ? sampler.importantRows(first, last) : drawn);
}

/**
 * Returns those states in `all` that overlap the visible time span, each with the x coordinates of
 * its start and end. Each state lasts until the next one begins.
 */
function inSight<T extends { fromUs: number }>({ trace, axis }: Picture, all: readonly T[]) {
  const seen: { state: T; from: number; to: number }[] = [];
  for (const [at, state] of all.entries()) {
    const fromUs = Math.max(axis.span.from_us, trace.fromUs, state.fromUs);
    const toUs = Math.min(axis.span.to_us, all[at + 1]?.fromUs ?? trace.uptoUs);
    if (toUs > fromUs) {
      seen.push({ state, from: axis.x(fromUs), to: axis.x(toUs) });
    }
  }
  return seen;
}

// --- background ---

/**
 * Shades the lanes of replicas that have a cut link, with one colour per group. A dashed line above
 * the lanes marks any time with cuts.
 */
function drawPartitions(brush: CanvasBrush, picture: Picture): void {
  const { theme } = brush;
  const { trace, lanes } = picture;
  for (const { state, from, to } of inSight(picture, trace.cuts)) {
    if (state.cuts.length === 0) {
      continue;
    }
    const isCut = cutsIn(state.cuts);
    const groups = groupsOf([...trace.stretches.keys()], (a, b) => !isCut(a, b) && !isCut(b, a));
    for (const [at, group] of groups.entries()) {
      const shade = theme.islands[at % theme.islands.length] ?? theme.faint;
      for (const id of group) {
        const y = laneY(lanes, id);
        if (y !== undefined && state.cuts.some((cut) => cut.from === id || cut.to === id)) {
          brush.bar(from, y - lanes.laneHeight / 2, to - from, lanes.laneHeight, shade);
        }
      }
    }
    brush.line(from, HEAD - 2, to, HEAD - 2).stroke(theme.danger.edge, 2, [4, 4]);
  }
}

function drawLanes(brush: CanvasBrush, picture: Picture): void {
  const { trace, lanes, axis } = picture;
  const end = Math.min(lanes.width, axis.x(trace.uptoUs));
  const begin = Math.max(LABELS, axis.x(trace.fromUs));
  for (const place of lanes.places) {
    const y = laneY(lanes, place) ?? 0;
    brush.bar(begin, y - 0.5, Math.max(0, end - begin), 1, brush.theme.rim);
    for (const { state, from, to } of inSight(picture, trace.stretches.get(place) ?? [])) {
      drawReign(brush, state, from, to, y);
    }
  }
}

/**
 * Draws one period of a replica's lane as a bar in the term's colour. The bar is thick for a
 * leader, outlined for a candidate or pre-candidate, and marked with pause signs while paused. A
 * crashed replica gets only a dotted red line.
 */
function drawReign(
  brush: CanvasBrush,
  stretch: Stretch,
  from: number,
  to: number,
  y: number,
): void {
  const { theme } = brush;
  const { term, role, status } = stretch;
  const paint = bandPaint(theme, term, role === "leader");
  const width = to - from;
  if (status === "crashed") {
    brush.line(from, y, to, y).stroke(theme.ground, 12).stroke(theme.danger.edge, 1, [3, 5]);
    return;
  }
  const high = role === "leader" ? 12 : 6;
  brush.bar(from, y - high / 2, width, high, term > 0 ? paint.fill : theme.faint);
  if (role === "pre_candidate" || role === "candidate") {
    brush.box(from + 0.75, y - 4.75, Math.max(0, width - 1.5), 9.5);
    brush.stroke(paint.edge, 1.5, role === "pre_candidate" ? [2, 2] : []);
  } else if (role === "follower" && term > 0) {
    brush.bar(from, y + 2, width, 1, paint.edge);
  }
  if (status === "paused") {
    // Pairs of short dashes on a broad line look like pause signs.
    brush.line(from, y, to, y).stroke(theme.danger.edge, 8, [1.5, 1.5, 1.5, 6.17]);
  }
}

/**
 * Writes the term labels over the tiles, where they fit. A leader's period is always labelled, and
 * any other period only if it is the first visible one of its term in that lane. Crashed periods
 * and term 0 get no label.
 */
export function drawTerms(brush: CanvasBrush, picture: Picture): void {
  brush.font("left", 600);
  for (const [place, stretches] of picture.trace.stretches) {
    const y = laneY(picture.lanes, place) ?? 0;
    let before = -1;
    for (const { state, from, to } of inSight(picture, stretches)) {
      const { term, role, status } = state;
      const leads = role === "leader";
      const texts = leads ? [say(words.leader_term, { term }), `${term}`] : [`${term}`];
      const text = brush.firstFitting(texts, to - from - 10);
      if (text !== undefined && term > 0 && status !== "crashed" && (leads || term !== before)) {
        const ink = leads ? termPaint(brush.theme, term).ink : brush.theme.muted;
        brush.text(text, from + 10, leads ? y : y - 10, ink);
      }
      before = term;
    }
  }
}

// --- messages ---

const ENDS: ReadonlySet<HappeningKind> = new Set([HappeningKind.Received, HappeningKind.Lost]);

function drawMessages(
  brush: CanvasBrush,
  picture: Picture,
  rows: readonly number[],
  heads: boolean,
) {
  const { trace, lanes, axis, relations } = picture;
  const bundles = new Map<string, Bundle>();
  const losses: [x: number, y: number][] = [];
  for (const row of rows) {
    const line = lineOf(trace, lanes, axis, row);
    if (!line || line.from.x > lanes.width + 8) {
      continue;
    }
    const { from, to } = line;
    const lost = trace.kind(row) === HappeningKind.Lost;
    const open = trace.kind(row) === HappeningKind.Sent;
    // The trace does not record how far a message in flight has travelled, so assume that it is as
    // slow as the slowest so far.
    const guessed = open ? line.us / Math.max(1, trace.longestUs) : 1;
    const way = lost ? trace.at(row, HappeningField.Detail) / 1e6 : guessed;
    const y = from.y + (to.y - from.y) * Math.min(1, way);

    const kind = kindsByNumber()[trace.at(row, HappeningField.MessageKind)] ?? "heartbeat";
    const look = lost ? "lost" : LOOK_OF[kind];
    const faded = relations !== undefined && !relations[row] && !relations[trace.partner(row)];
    const term = look === "entries" ? trace.at(row, HappeningField.Term) : 0;
    const key = `${look} ${faded} ${term}`;
    const bundle = bundles.get(key) ?? { look, faded, term, path: new Path2D() };
    bundles.set(key, bundle);
    bundle.path.moveTo(from.x, from.y);
    bundle.path.lineTo(to.x, y);
    if (lost && !faded) {
      losses.push([to.x, y]);
    } else if (heads && !lost && !open) {
      traceHead(bundle.path, from.x, from.y, to.x, y);
    }
  }
  const order = ({ look }: Bundle) => LOOKS.indexOf(look);
  for (const bundle of [...bundles.values()].sort((a, b) => order(a) - order(b))) {
    drawBundle(brush, bundle);
  }
  for (const [x, y] of losses) {
    brush.shape(CROSS, x, y, 4).stroke(brush.theme.danger.edge, 2);
  }
}

/** The lines of all messages that share a style. */
interface Bundle {
  readonly look: Look;
  readonly term: number;
  readonly faded: boolean;
  readonly path: Path2D;
}

function drawBundle(brush: CanvasBrush, { look, term, faded, path }: Bundle): void {
  const { theme } = brush;
  const strokes: Record<Look, Parameters<CanvasBrush["stroke"]>> = {
    heartbeat: [theme.muted, 1],
    other: [theme.rim, 1],
    yes: [theme.success.edge, 1.5],
    client: [theme.plain.edge, 1.5],
    entries: [termPaint(theme, term).edge, 1.5],
    no: [theme.danger.edge, 1.5, [4, 3]],
    vote: [theme.accent.edge, 1.5],
    lost: [theme.danger.edge, 1.5, [2, 3]],
  };
  const opacity = faded ? FADED : look === "heartbeat" ? 0.55 : 1;
  brush.faded(opacity, () => brush.path(path).stroke(...strokes[look]));
}

function traceHead(path: Path2D, x1: number, y1: number, x2: number, y2: number): void {
  const angle = Math.atan2(y2 - y1, x2 - x1);
  for (const side of [-0.42, 0.42]) {
    path.moveTo(x2, y2);
    path.lineTo(x2 - 7 * Math.cos(angle + side), y2 - 7 * Math.sin(angle + side));
  }
}

// --- lane names, axis and highlights ---

/** Draws the lane names, the time axis and the line at the current time. The axis ends at `bottom`. */
export function drawFrame(
  brush: CanvasBrush,
  { lanes, axis }: Picture,
  nowUs: number,
  bottom: number,
): void {
  const { theme } = brush;
  const { width, height } = lanes;
  brush.bar(0, 0, LABELS, height, theme.ground);
  brush.bar(LABELS - 1, 0, 1, height - FOOT, theme.line);
  brush.font("right", 600, 12);
  for (const place of lanes.places) {
    const name = place > 0 ? replicaName(place) : sentenceCase(clientName(-place));
    brush.text(name, LABELS - 7, laneY(lanes, place) ?? 0, theme.ink, LABELS - 10);
  }
  brush.bar(0, bottom - FOOT, width, FOOT + 1, theme.ground);
  axis.drawTimes(brush, bottom - FOOT, bottom - FOOT / 2 + 2);
  const now = axis.x(nowUs);
  if (now >= LABELS && now <= width) {
    brush.bar(now - 1, 0, 2, bottom - FOOT, theme.accent.edge);
  }
}

/** Highlights an event with a ring, and its message with a thick line. */
export function drawRing(
  brush: CanvasBrush,
  picture: Picture,
  row: number | undefined,
  width: number,
) {
  const { trace, lanes, axis } = picture;
  const { edge } = brush.theme.accent;
  const line = row !== undefined && lineOf(trace, lanes, axis, row);
  const spot = row !== undefined && spotOf(trace, lanes, axis, row);
  if (line) {
    brush.line(line.from.x, line.from.y, line.to.x, line.to.y).stroke(edge, width);
  }
  if (spot) {
    brush.circle(spot.x, spot.y, 9).stroke(edge, width);
  }
}
