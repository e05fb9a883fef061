/**
 * Draws the marks for the events at a replica or client on its lane. Each kind of event has its own
 * shape.
 */
import { HappeningField, HappeningKind } from "../../../pkg/raftarium.js";
import { OUTSIDE } from "../../model/world/trace.js";
import type { Brush } from "../../picture/canvas/brush.js";
import { termPaint } from "../../picture/canvas/palette.js";
import { CROSS, STAR } from "../../picture/paint/marks/shapes.js";
import { FOOT, HEAD, laneY } from "./layout.js";
import type { Picture } from "./paint.js";

/** The opacity of the marks and messages that have no causal relation to the selected event. */
export const FADED = 0.13;

/** The kinds of event that have no mark, because the message's line shows them. */
const NO_MARK: ReadonlySet<HappeningKind> = new Set([
  HappeningKind.Sent,
  HappeningKind.Received,
  HappeningKind.Lost,
]);

export function drawMarks(brush: Brush, picture: Picture, rows: readonly number[]): void {
  const { trace, lanes, axis, relations } = picture;
  for (const row of rows) {
    const x = axis.x(trace.at(row, HappeningField.AtUs));
    const y = laneY(lanes, trace.at(row, HappeningField.Place));
    if (y !== undefined && !NO_MARK.has(trace.kind(row))) {
      const opacity = relations && !relations[row] ? FADED : 1;
      brush.faded(opacity, () => drawMark(brush, picture, row, x, y));
    }
  }
}

function drawMark(
  brush: Brush,
  { trace, lanes }: Picture,
  row: number,
  x: number,
  y: number,
): void {
  const { ground, surface, ink, muted, line, plain, danger, success } = brush.theme;
  const kind = trace.kind(row);
  const detail = trace.at(row, HappeningField.Detail);
  const term = termPaint(brush.theme, trace.at(row, HappeningField.Term));
  switch (kind) {
    case HappeningKind.Wrote:
      // A disk, drawn as a flat drum.
      brush.shape("M-3,6 h6 v5 h-6 z", x, y).fill(surface).stroke(muted, 1.5);
      break;
    case HappeningKind.Appended:
      brush.bar(x - 2, y - 13, 4, 6, term.edge);
      break;
    case HappeningKind.Committed:
      brush.shape("M-4,-11 L-1,-7 4.5,-14", x, y).stroke(success.edge, 2);
      break;
    case HappeningKind.Applied:
      brush.circle(x, y + 8, 2.2).fill(success.edge);
      break;
    case HappeningKind.Decided:
      // A diamond, red where a rule is broken on purpose.
      brush.shape("M0,-1 L1,0 0,1 -1,0 z", x, y, 4.5).fill(detail === 1 ? danger.fill : ink);
      break;
    case HappeningKind.Became:
      if (detail === 3) {
        brush.shape(STAR, x, y, 8).fill(ink);
      } else {
        brush.bar(x - 1, y - 8, 2, 16, term.edge);
      }
      break;
    case HappeningKind.TimedOut:
      brush.circle(x, y, 3.5).fill(ground).stroke(muted, 1.5);
      brush.shape("M0,-2 V0 H1.5", x, y).stroke(muted, 1.5);
      break;
    case HappeningKind.GaveUp:
      // A redirect is no harm, and has its arrow.
      if (detail === 0) {
        brush.shape(CROSS, x, y, 4).stroke(danger.edge, 2.5);
      }
      break;
    case HappeningKind.Truncated:
    case HappeningKind.Crashed:
      brush.shape(CROSS, x, y, kind === HappeningKind.Crashed ? 6 : 4).stroke(danger.edge, 2.5);
      break;
    case HappeningKind.Started:
    case HappeningKind.Resumed:
      brush.circle(x, y, 4.5).stroke(success.edge, 2);
      break;
    case HappeningKind.Asked:
      brush.circle(x, y, 3.5).fill(ground).stroke(plain.edge, 1.5);
      break;
    case HappeningKind.Told:
    case HappeningKind.ReadServed:
      brush.circle(x, y, 4.25).fill(plain.edge);
      break;
    case HappeningKind.Restored:
    case HappeningKind.SnapshotTaken:
      brush.bar(x - 4, y - 13, 8, 6, plain.fill);
      break;
    case HappeningKind.Done:
    case HappeningKind.Noted: {
      // A wedge. An action from outside also gets a line across all lanes.
      const alarm = kind === HappeningKind.Noted;
      brush.shape("M-5,-6 H5 L0,4 z", x, y).fill(alarm ? danger.fill : ink);
      if (trace.at(row, HappeningField.Place) === OUTSIDE) {
        brush.bar(x - 0.5, HEAD, 1, lanes.height - HEAD - FOOT, alarm ? danger.edge : line);
      }
      break;
    }
    default:
      brush.bar(x - 1.5, y - 1.5, 3, 3, muted);
  }
}
