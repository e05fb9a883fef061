/**
 * Draws the stage's shapes individually for the legend. It uses the stage's own drawing functions,
 * so the legend always matches the stage.
 */
import type { MemberKind, MessageKind, RoleKind } from "../../../../pkg/raftarium.js";
import { CanvasBrush } from "../../../canvas/canvas-brush.js";
import { readTheme, termPaint } from "../../../canvas/palette.js";
import { pixelRatio, sizeCanvas } from "../../../canvas/pixels.js";
import { MESSAGES } from "../../../text/messages.js";
import type { Disc } from "../layout.js";
import {
  type Cell,
  drawAppliedMark,
  drawCell,
  drawCommitBar,
  drawCovered,
  drawFolded,
  drawMatchMark,
  drawNextMark,
} from "../logs/cells.js";
import { drawRoleSign } from "../logs/row-label.js";
import { drawLost } from "../world/flashes.js";
import { drawClog, drawCutBothWays, drawCutOneWay } from "../world/links.js";
import { drawEntryCount, drawMessageShape } from "../world/messages.js";
import { drawSamplePlate } from "../world/said.js";
import {
  drawCorruptBadge,
  drawCrossBadge,
  drawDiskBadge,
  drawPauseBadge,
  drawRateBadge,
  drawStalledBadge,
} from "./badges.js";
import {
  drawHalvesPill,
  drawHandoverPill,
  drawLeasePill,
  drawReceivingPill,
  drawVotesPill,
  drawWaitingPill,
} from "./pills.js";

export type OtherKind = keyof typeof DRAWS;
export type LegendKind = MessageKind | OtherKind;

/** The term in whose colour the shapes of a legend are drawn. */
const TERM = 3;
const MESSAGE_RADIUS = 9;

/**
 * Draws one shape in the middle of a small canvas (120 × 24 CSS pixels or more), in the colours
 * that the canvas's style specifies.
 */
export function drawLegendShape(canvas: HTMLCanvasElement, kind: LegendKind): void {
  const ctx = canvas.getContext("2d");
  if (!ctx) {
    return;
  }
  const { clientWidth: width, clientHeight: height } = canvas;
  sizeCanvas(ctx, width, height, pixelRatio());
  ctx.clearRect(0, 0, width, height);
  const brush = new CanvasBrush(ctx, readTheme(canvas, ctx));
  if (isMessage(kind)) {
    drawMessage(brush, kind, 14, height / 2);
  } else {
    DRAWS[kind](brush, width / 2, height / 2);
  }
}

export function isMessage(kind: LegendKind): kind is MessageKind {
  return Object.hasOwn(MESSAGES, kind);
}

/**
 * Draws both forms of a message: the shape used on a crowded stage, and beside it the text label
 * used otherwise.
 */
function drawMessage(brush: CanvasBrush, kind: MessageKind, x: number, y: number): void {
  const client = kind.startsWith("client_");
  const paint = client ? brush.theme.plain : termPaint(brush.theme, TERM);
  drawMessageShape(brush, paint, { kind, x, y, angle: 0, duplicate: false }, MESSAGE_RADIUS);
  if (kind === "append_entries") {
    drawEntryCount(brush, paint, 2, x, y);
  }
  drawSamplePlate(brush, kind, client ? brush.theme.client : paint, x + 18, y);
}

/** Draws one shape of the legend, centred on (x, y). */
type Draw = (brush: CanvasBrush, x: number, y: number) => void;

/** The drawing function for each shape other than a message, in the order of the legend. */
const DRAWS = {
  leader: role("leader"),
  candidate: role("candidate"),
  pre_candidate: role("pre_candidate"),
  follower: role("follower"),
  learner: role("follower", "learner"),
  outsider: role("follower", "outsider"),
  joint: (brush, x, y) => drawHalvesPill(brush, { old: true, new: true }, x, y),
  paused: (brush, x, y) => drawPauseBadge(brush, x, y, 9),
  clock_stalled: (brush, x, y) => drawStalledBadge(brush, x, y, 9),
  clock_rate: (brush, x, y) => drawRateBadge(brush, x, y, 9, 2_000_000),
  crashed: (brush, x, y) => drawCrossBadge(brush, x, y, 9),
  votes: (brush, x, y) =>
    drawVotesPill(brush, [{ voters: [1, 2, 3, 4, 5], needed: 3 }], [1, 2], x, y),
  lease: (brush, x, y) => drawLeasePill(brush, 83_000, x, y),
  handover: (brush, x, y) => drawHandoverPill(brush, 3, x, y),
  waiting: (brush, x, y) => drawWaitingPill(brush, 2, x, y),
  receiving: (brush, x, y) => drawReceivingPill(brush, 0.37, x, y),
  disk_write: (brush, x, y) => drawDiskBadge(brush, x, y, 9),
  disk_corrupt: (brush, x, y) => drawCorruptBadge(brush, x, y, 9),
  election_timer: (brush, x, y) => brush.circle(x, y, 8, 0.75).stroke(brush.theme.muted, 4),
  entry_committed: entry("x=1"),
  entry_uncommitted: entry("x=1", { committed: false }),
  entry_not_durable: entry("x=1", { committed: false, durable: false }),
  entry_noop: entry("no-op"),
  entry_configuration: entry("R1–R3", { configuration: true }),
  commit_index: (brush, x, y) => drawCommitBar(brush, x - 1.5, y - 10, 20),
  compacted: (brush, x, y) => drawFolded(brush, { x: x - 28, y: y - 9, w: 56, h: 18 }, 120),
  covered: (brush, x, y) => drawCovered(brush, x - 24, y - 2, 48),
  applied: (brush, x, y) => drawAppliedMark(brush, x, y - 3),
  match_index: (brush, x, y) => drawMatchMark(brush, x, y - 3),
  next_index: (brush, x, y) => drawNextMark(brush, x - 2, y - 3),
  message_held: (brush, x, y) => {
    drawMessage(brush, "append_accepted", x, y);
    drawPauseBadge(brush, x + 8, y - 6, 5.5);
  },
  message_duplicate: (brush, x, y) => {
    const copy = { kind: "append_accepted", x, y, angle: 0, duplicate: true } as const;
    drawMessageShape(brush, termPaint(brush.theme, TERM), copy, MESSAGE_RADIUS - 2);
  },
  message_lost: (brush, x, y) => drawLost(brush, x, y, 7),
  link_cut: link(drawCutBothWays),
  link_cut_one_way: link(drawCutOneWay),
  link_clogged: link(drawClog),
} satisfies Record<string, Draw>;

/** All kinds of shape in the legend, messages first. */
export const LEGEND_KINDS = [...Object.keys(MESSAGES), ...Object.keys(DRAWS)] as LegendKind[];

function role(kind: RoleKind, standing: MemberKind = "voter"): Draw {
  return (brush, x, y) =>
    drawRoleSign(brush, { status: "running", role: kind, term: TERM }, standing, { x, y, r: 7 });
}

function entry(text: string, change: Partial<Cell> = {}): Draw {
  const cell = { term: TERM, text, committed: true, durable: true, configuration: false };
  return (brush, x, y) =>
    drawCell(brush, { x: x - 25, y: y - 11, w: 50, h: 22 }, { ...cell, ...change });
}

/** Returns a function that draws a link across the width of the canvas. */
function link(draw: (brush: CanvasBrush, from: Disc, to: Disc) => void): Draw {
  return (brush, x, y) => draw(brush, { x: 2, y, r: 0 }, { x: 2 * x - 2, y, r: 0 });
}
