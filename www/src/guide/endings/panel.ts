/** Draws one of two endings. The replicas are grey, so that only harm is red. */
import words from "../../../../src/text/en/harm.json" with { type: "json" };
import stage from "../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Point } from "../../canvas/hit.js";
import { evidenceOf } from "../../stage/harm/harm.js";
import {
  drawChip,
  drawJoin,
  drawSign,
  drawStamp,
  drawTorn,
  stampSize,
} from "../../stage/paint/harm/signs.js";
import type { Disc, Rect } from "../../stage/paint/layout.js";
import { discIn } from "../../stage/paint/layout.js";
import { drawCell } from "../../stage/paint/logs/cells.js";
import { drawCrossBadge, drawStarBadge } from "../../stage/paint/marks/badges.js";
import { CROSS, PERSON_SHAPE } from "../../stage/paint/marks/shapes.js";
import { elbowTrack, spotAt } from "../../stage/paint/world/tracks.js";
import { replicaName } from "../../text/names.js";
import { say } from "../../text/say.js";
import type { Ending } from "./ending.js";

export interface Panel {
  readonly ending: Ending;
  readonly isOn: boolean;
  readonly about: string;
  /** The heading, once the run has reached its end. A harm's stamp takes its place. */
  readonly verdict: string | undefined;
  /** True if the story is about values, and not about who leads. */
  readonly hasValues: boolean;
  /** False before the lessons have explained terms. */
  readonly hasTerms: boolean;
  /** The saved put that the run without the rule loses. */
  readonly atStake: string | undefined;
}

const TICK = "M-.45,0 L-.12,.35 .48,-.32";

export function drawPanel(brush: Brush, box: Rect, panel: Panel): void {
  const { x, y, w, h } = box;
  const { ground, line, danger } = brush.theme;
  // The sizes below are those of a panel 600 wide and 520 high, times this.
  const unit = Math.max(0.55, Math.min(w / 600, h / 520));
  brush
    .box(x + 1, y + 1, w - 2, h - 2, 20 * unit)
    .fill(ground)
    .stroke(panel.isOn ? line : danger.edge, 2);
  drawHead(brush, box, panel, unit);
  drawVerdict(
    brush,
    { x: x + w / 2, y: y + (panel.hasValues ? 0.215 : 0.28) * h, r: 30 * unit },
    w - 40,
    panel,
  );
  const height = panel.ending.index ? 0.48 : panel.hasValues ? 0.55 : 0.62;
  drawCircles(brush, { x: x + 14 * unit, y: y + height * h, w: w - 28 * unit, h: 0 }, panel, unit);
  if (panel.hasValues) {
    brush.bar(x + 24 * unit, y + 0.82 * h, w - 48 * unit, 1, line);
    drawPromise(brush, { x: x + 60 * unit, y: y + 0.91 * h }, panel, unit);
  }
}

function sized(size: number, unit: number): number {
  return Math.max(TEXT_MIN, Math.round(size * unit));
}

function drawHead(brush: Brush, { x, y, w }: Rect, { isOn, about }: Panel, unit: number): void {
  const { ground, ink, muted, danger, success } = brush.theme;
  const [left, middle] = [x + 24 * unit, y + 35 * unit];
  brush
    .box(left, middle - 12 * unit, 44 * unit, 24 * unit, 12 * unit)
    .fill(isOn ? success.fill : ground)
    .stroke(isOn ? success.fill : danger.edge, 2);
  brush.circle(left + (isOn ? 31 : 13) * unit, middle, 8 * unit).fill(isOn ? ground : danger.fill);
  const name = isOn ? words.rule_on : words.rule_off;
  const used = brush.font("left", 700, sized(20, unit)).width(name) + 120 * unit;
  brush.text(name, left + 56 * unit, middle, ink);
  brush
    .font("right", 400, sized(16, unit))
    .squeezed(about, x + w - 24 * unit, middle, muted, w - used);
}

function drawVerdict(
  brush: Brush,
  { x, y, r }: Disc,
  room: number,
  { ending: { harm }, verdict, isOn }: Panel,
): void {
  if (harm) {
    drawStamp(brush, harm.kind, { x, y, ...stampSize(brush, harm.kind, Math.round(r), room) });
  } else if (verdict) {
    const paint = isOn ? brush.theme.success : brush.theme.danger;
    const width = Math.min(
      room,
      brush.font("left", 700, Math.round(0.92 * r)).width(verdict) + 1.8 * r,
    );
    const badge = x - width / 2 + 0.66 * r;
    brush.circle(badge, y, 0.66 * r).fill(paint.fill);
    brush.shape(isOn ? TICK : CROSS, badge, y, (isOn ? 0.66 : 0.24) * r).stroke(paint.ink, r / 9);
    brush.squeezed(verdict, x - width / 2 + 1.8 * r, y, paint.edge, width - 1.8 * r);
  }
}

function drawCircles(brush: Brush, { x, y, w }: Rect, panel: Panel, unit: number): void {
  const { replicas, harm, index } = panel.ending;
  const { soil, ground, rim, line, muted, danger } = brush.theme;
  const pitch = w / replicas.length;
  const r = Math.min(68 * unit, 0.42 * pitch);
  const middleOf = (id: number) => x + (id - 0.5) * pitch;
  const chipOf = (id: number) => ({
    x: middleOf(id),
    y: y + 0.06 * r + 2,
    r: Math.max(15, 0.4 * r),
    halfWidth: Math.max(0.8 * r, Math.min(46, 0.48 * pitch)),
  });
  const facts = harm ? evidenceOf(harm) : [];
  for (const replica of replicas) {
    const { id, status } = replica.view;
    const fact = facts.find((each) => each.replica === id);
    const isWrong = fact !== undefined && fact === harm?.wrong;
    const seat = { x: middleOf(id), y, r };
    if (replica.cell && index) {
      const width = Math.min(112 * unit, pitch - 12);
      const cell = { x: seat.x - width / 2, y: y + r + 20 * unit, w: width, h: 42 * unit };
      brush.line(seat.x, y, seat.x, cell.y).stroke(fact ? danger.edge : line, 2);
      if (fact) {
        brush
          .box(cell.x - 3, cell.y - 3, cell.w + 6, cell.h + 6, 9)
          .fill(ground)
          .stroke(danger.edge, 2);
      }
      drawCell(brush, cell, replica.cell, panel.hasTerms ? "on tab" : "hidden");
      brush
        .font("center", 400, sized(14, unit))
        .text(say(words.entry, { index }), seat.x, cell.y + cell.h + 19 * unit, muted);
    }
    brush.circle(seat.x, y, r).fill(isWrong ? danger.tint : soil);
    brush.stroke(isWrong ? danger.edge : rim, isWrong ? 3 : 2, status === "crashed" ? [2, 4] : []);
    drawState(brush, seat, replica, panel.hasValues, fact !== undefined);
  }
  const { wrong, against } = harm ?? {};
  if (harm && wrong && against && wrong.replica !== against.replica) {
    const isNear = Math.abs(wrong.replica - against.replica) === 1 && pitch - 2 * r > 36 * unit;
    const top = (id: number) => ({ x: middleOf(id), y: y - r - 2, r: 0 });
    const track = isNear
      ? { from: chipOf(wrong.replica), to: chipOf(against.replica), bend: 0 }
      : elbowTrack(top(wrong.replica), top(against.replica), { y: y - r - 20 * unit });
    drawJoin(brush, track);
    drawSign(brush, harm.kind, spotAt(track, 0.5), (isNear ? 21 : 17) * unit);
  }
  for (const fact of facts.toReversed()) {
    drawChip(brush, chipOf(fact.replica), fact, fact === wrong);
  }
}

/** Returns the one or two lines that say how a replica has ended. */
export function stateLines(
  { view, values }: Ending["replicas"][number],
  hasValues: boolean,
): readonly string[] {
  if (view.status === "crashed") {
    return [stage.crashed];
  }
  if (!hasValues) {
    return [stage[view.role], say(stage.term, { term: view.term })];
  }
  return values.length > 0 ? values : [stage.empty];
}

function drawState(
  brush: Brush,
  { x, y, r }: Disc,
  replica: Ending["replicas"][number],
  hasValues: boolean,
  hasChip: boolean,
): void {
  const { surface, line, ink, muted, plain } = brush.theme;
  const { id, role, status } = replica.view;
  const [first = "", second] = stateLines(replica, hasValues);
  brush.font("center", 700, sized(0.27, r)).text(replicaName(id), x, y - 0.64 * r, ink);
  if (status === "crashed") {
    drawCrossBadge(brush, x - 0.74 * r, y - 0.74 * r, Math.max(7, 0.19 * r));
  } else if (role === "leader") {
    drawStarBadge(brush, plain, x - 0.74 * r, y - 0.74 * r, Math.max(7, 0.2 * r));
  }
  if (!hasChip && hasValues && replica.values.length > 0) {
    brush
      .box(x - 0.74 * r, y - 0.28 * r, 1.48 * r, 0.68 * r, 0.15 * r)
      .fill(surface)
      .stroke(line);
    brush.font("center", 700, sized(0.37, r)).squeezed(first, x, y + 0.06 * r, ink, 1.38 * r);
  } else if (!hasChip) {
    brush
      .font("center", hasValues ? 400 : 700, sized(0.28, r))
      .squeezed(first, x, y + 0.06 * r, hasValues ? muted : ink, 1.75 * r);
  }
  if (second && (hasValues || !hasChip)) {
    brush
      .font("center", 400, sized(0.25, r))
      .text(second, x, y + (hasValues ? 0.7 : 0.5) * r, muted);
  }
}

/** Draws what the learner was told. */
function drawPromise(
  brush: Brush,
  { x, y }: Point,
  { ending, atStake }: Panel,
  unit: number,
): void {
  const { ink, muted, success, plain } = brush.theme;
  const { harm, saved, isBroken } = ending;
  brush.shape(PERSON_SHAPE, x, y - 10 * unit, 13 * unit).fill(ink);
  brush.font("center", 700, sized(14, unit)).text(stage.card_you, x, y + 18 * unit, ink);
  const ticket = { x: x + 42 * unit, y: y - 26 * unit, w: 230 * unit, h: 52 * unit };
  const command = saved.find((put) => put === atStake) ?? saved.at(-1);
  if (harm?.lost) {
    drawTorn(brush, discIn(ticket), harm.lost.command);
  } else if (command) {
    const paint = harm || isBroken ? plain : success;
    brush
      .box(ticket.x, ticket.y, ticket.w, ticket.h, 10 * unit)
      .fill(paint.tint)
      .stroke(paint.edge, 2);
    brush
      .font("center", 700, sized(22, unit))
      .squeezed(
        say(words.still_true, { command }),
        ticket.x + ticket.w / 2,
        y,
        paint.edge,
        ticket.w - 12,
      );
  } else {
    brush.font("left", 400, sized(16, unit)).text(words.not_told, ticket.x, y, muted);
  }
}
