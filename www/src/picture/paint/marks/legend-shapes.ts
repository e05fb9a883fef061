/**
 * Draws the stage's shapes individually for the legend. It uses the stage's own drawing functions,
 * so the legend always matches the stage.
 */
import type { MemberKind, MessageKind, RoleKind } from "../../../../pkg/raftarium.js";
import { sampleWords } from "../../../base/text/message-words.js";
import { IS_REPLY } from "../../../base/text/messages.js";
import { replicaName } from "../../../base/text/names.js";
import type { Brush } from "../../canvas/brush.js";
import { CanvasBrush } from "../../canvas/canvas-brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { readTheme, termPaint } from "../../canvas/palette.js";
import { pixelRatio, sizeCanvas } from "../../canvas/pixels.js";
import type { Message, Replica } from "../../scene/scene.js";
import type { Disc } from "../layout.js";
import {
  type Cell,
  drawAppliedMark,
  drawCell,
  drawCovered,
  drawMatchMark,
  drawNextMark,
  drawSnapshot,
} from "../logs/cells.js";
import { drawRoleSign } from "../logs/row-label.js";
import { paintOfHalf } from "../members/outlines.js";
import { drawTimerSample } from "../world/discs.js";
import { drawLost } from "../world/flashes.js";
import { measured, QUIET_DOT } from "../world/labels.js";
import { drawClog, drawCutBothWays, drawCutOneWay } from "../world/links.js";
import { drawDot, drawPlate } from "../world/messages.js";
import { drawCorruptBadge, drawCrossBadge, drawPauseBadge, drawStalledBadge } from "./badges.js";
import { drawMarkSample } from "./outlines.js";
import { contentsOf, drawPill, measurePill } from "./pills.js";

export type OtherKind = keyof typeof DRAWS;
export type LegendKind = MessageKind | OtherKind;

/** The term in whose colour the shapes of a legend are drawn. */
const TERM = 3;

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
    drawMessage(brush, kind, width / 2, height / 2);
  } else {
    DRAWS[kind](brush, width / 2, height / 2);
  }
}

export function isMessage(kind: LegendKind): kind is MessageKind {
  return Object.hasOwn(IS_REPLY, kind);
}

function drawMessage(
  brush: Brush,
  kind: MessageKind,
  x: number,
  y: number,
  state: Partial<Message> = {},
): void {
  const paint =
    kind.startsWith("client_") || kind === "install_snapshot"
      ? brush.theme.client
      : termPaint(brush.theme, TERM);
  const { lines } = sampleWords(kind);
  const style = { ...state, isReply: IS_REPLY[kind] };
  if (lines.length === 0) {
    drawDot(brush, { x, y, r: QUIET_DOT }, paint, style);
  } else {
    drawPlate(brush, { ...measured(brush, lines, TEXT_MIN), x, y }, paint, style, TEXT_MIN);
  }
}

/** Draws one shape of the legend, centred on (x, y). */
type Draw = (brush: Brush, x: number, y: number) => void;

/** The drawing function for each shape other than a message, in the order of the legend. */
const DRAWS = {
  leader: role("leader"),
  candidate: role("candidate"),
  pre_candidate: role("pre_candidate"),
  follower: role("follower"),
  learner: role("follower", "learner"),
  outsider: role("follower", "outsider"),
  joint: (brush, x, y) => {
    brush.box(x - 27, y - 7, 34, 14, 7).stroke(paintOfHalf(brush.theme, "old").fill, 2);
    brush.box(x - 30, y - 10, 60, 20, 10).stroke(paintOfHalf(brush.theme, "new").fill, 2);
  },
  paused: (brush, x, y) => drawPauseBadge(brush, x, y, 9),
  clock_stalled: (brush, x, y) => drawStalledBadge(brush, x, y, 9),
  clock_rate: pill({ clockRate: 2 }),
  crashed: (brush, x, y) => drawCrossBadge(brush, x, y, 9),
  votes: pill({ votes: [{ count: 2, needed: 3 }] }),
  lease: pill({ leaseLeftUs: 83_000 }),
  handover: pill({ successor: replicaName(3) }),
  waiting: pill({ waiting: 2 }),
  receiving: pill({ receiving: 0.37 }),
  disk_corrupt: (brush, x, y) => drawCorruptBadge(brush, x, y, 9),
  election_timer: drawTimerSample,
  named: drawMarkSample,
  entry_committed: entry("x=1"),
  entry_uncommitted: entry("x=1", { state: "uncommitted" }),
  entry_not_durable: entry("x=1", { state: "unwritten" }),
  entry_noop: entry("no-op"),
  entry_configuration: entry("R1–R3", { isConfiguration: true }),
  compacted: (brush, x, y) => drawSnapshot(brush, { x: x - 28, y: y - 9, w: 56, h: 18 }, 120),
  covered: (brush, x, y) => drawCovered(brush, x - 24, y - 2, 48),
  applied: (brush, x, y) => drawAppliedMark(brush, x, y - 3),
  match_index: (brush, x, y) => drawMatchMark(brush, x, y - 3),
  next_index: (brush, x, y) => drawNextMark(brush, x - 2, y - 3),
  message_held: (brush, x, y) => drawMessage(brush, "heartbeat", x, y, { isHeld: true }),
  message_duplicate: (brush, x, y) => drawMessage(brush, "heartbeat", x, y, { isDuplicate: true }),
  message_lost: drawLost,
  link_cut: link(drawCutBothWays),
  link_cut_one_way: link(drawCutOneWay),
  link_clogged: link(drawClog),
} satisfies Record<string, Draw>;

/** All kinds of shape in the legend, messages first. */
export const LEGEND_KINDS = [...Object.keys(IS_REPLY), ...Object.keys(DRAWS)] as LegendKind[];

function role(kind: RoleKind, standing: MemberKind = "voter"): Draw {
  return (brush, x, y) =>
    drawRoleSign(brush, { status: "running", role: kind, term: TERM, standing }, { x, y, r: 7 });
}

function entry(command: string, change: Partial<Cell> = {}): Draw {
  return (brush, x, y) =>
    drawCell(
      brush,
      { x: x - 32, y: y - 11, w: 64, h: 22 },
      { term: TERM, command, state: "committed", ...change },
    );
}

function pill(replica: Partial<Replica>): Draw {
  return (brush, x, y) => {
    for (const content of contentsOf(replica)) {
      const text = brush.font("center", 700).firstFitting(content.texts, 1.5 * x) ?? "";
      drawPill(brush, { ...measurePill(brush, content, text), x, y });
    }
  };
}

/** Returns a function that draws a link across the width of the canvas. */
function link(draw: (brush: Brush, from: Disc, to: Disc) => void): Draw {
  return (brush, x, y) => draw(brush, { x: 2, y, r: 0 }, { x: 2 * x - 2, y, r: 0 });
}
