/** Draws one of two endings, from top to bottom: the rule, the cause, the harm, and what the learner was told. */

import words from "../../../../../src/text/en/harm.json" with { type: "json" };
import language from "../../../../../src/text/en/language.json" with { type: "json" };
import stage from "../../../../../src/text/en/stage.json" with { type: "json" };
import { assignmentText, replicaNames } from "../../../base/text/names.js";
import { joined, say, translated } from "../../../base/text/say.js";
import type { Brush } from "../../../picture/canvas/brush.js";
import { wrapped } from "../../../picture/canvas/lines.js";
import { drawStamp, drawTorn, stampSize } from "../../../picture/paint/harm/signs.js";
import { type Disc, discIn, type Rect, sized } from "../../../picture/paint/layout.js";
import { drawVerdictBadge } from "../../../picture/paint/marks/badges.js";
import { PERSON_SHAPE } from "../../../picture/paint/marks/shapes.js";
import { harmText } from "../../../picture/scene/harm.js";
import type { Replica } from "../../../picture/scene/scene.js";
import { drawCluster } from "./cluster.js";
import type { Ending } from "./ending.js";

/** Lengths in this file are those of a panel of this size, times a `unit` that fits the real one. */
const FULL = { w: 600, h: 540, unitMin: 0.58 };
/** Heights as shares of the panel. A lesson about who leads has no receipt. */
const LEVELS = {
  values: { top: 0.15, bottom: 0.735, verdict: 0.805 },
  leaders: { top: 0.15, bottom: 0.78, verdict: 0.89 },
};
const RECEIPT_FROM = 0.875;
const MARGIN = 22;

export function drawPanel(brush: Brush, box: Rect, ending: Ending): void {
  const { x, y, w, h } = box;
  const { ground, line, danger } = brush.theme;
  const unit = Math.max(FULL.unitMin, Math.min(w / FULL.w, h / FULL.h));
  const { top, bottom, verdict } = LEVELS[ending.entries ? "values" : "leaders"];
  const inner = { ...box, x: x + MARGIN * unit, w: w - 2 * MARGIN * unit };
  brush
    .box(x + 1, y + 1, w - 2, h - 2, 20 * unit)
    .fill(ground)
    .stroke(ending.isOn ? line : danger.edge, 2);
  drawHead(brush, inner, ending, unit);
  drawCluster(
    brush,
    { x: x + 10 * unit, y: y + top * h, w: w - 20 * unit, h: (bottom - top) * h },
    ending,
    unit,
  );
  drawVerdict(brush, { x: x + w / 2, y: y + verdict * h, r: 25 * unit }, inner.w, ending);
  if (ending.entries) {
    drawReceipt(
      brush,
      { ...inner, y: y + RECEIPT_FROM * h, h: (1 - RECEIPT_FROM) * h },
      ending,
      unit,
    );
  }
}

/** Returns the panel in words, for screen readers. */
export function panelText({ isOn, about, causes, scene, entries, harm, verdict }: Ending): string {
  const stateOf = (replica: Replica) => {
    const { status, role = "follower", term = 0 } = replica;
    if (status === "crashed") {
      return stage.crashed;
    }
    return entries
      ? (valueAt(replica) ?? stage.empty)
      : joined("phrases", [stage[role], say(stage.term, { term })]);
  };
  const facts = [
    isOn ? words.rule_on : words.rule_off,
    about,
    ...causes.map(({ over, head, say: text }) =>
      say(words.spoken_cause, {
        replicas: replicaNames(over),
        head: translated(head),
        text: translated(text),
      }),
    ),
    ...scene.replicas.map((replica) =>
      say(words.spoken_state, { replica: replica.name, state: stateOf(replica) }),
    ),
  ];
  const sentences = facts.map((sentence) => say(language.full_stop, { sentence }));
  return joined("sentences", [...sentences, harm ? harmText(harm) : verdict]);
}

function valueAt({ store }: Replica): string | undefined {
  return store?.pairs.map((pair) => assignmentText(pair))[0];
}

/** The rule's state is a word, because a drawn switch would invite a click. */
function drawHead(brush: Brush, { x, y, w }: Rect, { isOn, about }: Ending, unit: number): void {
  const { muted, danger, success } = brush.theme;
  const [name, middle] = [isOn ? words.rule_on : words.rule_off, y + 31 * unit];
  const used = brush.font("left", 700, sized(21, unit)).width(name) + MARGIN * unit;
  brush.text(name, x, middle, (isOn ? success : danger).edge);
  brush.font("right", 400, sized(16, unit)).squeezed(about, x + w, middle, muted, w - used);
}

function drawVerdict(
  brush: Brush,
  { x, y, r }: Disc,
  room: number,
  { harm, verdict, isOn }: Ending,
): void {
  if (harm) {
    drawStamp(brush, harm.kind, { x, y, ...stampSize(brush, harm.kind, Math.round(r), room) });
  } else if (verdict) {
    const width = Math.min(room, brush.font("left", 700, Math.round(r)).width(verdict) + 2 * r);
    drawVerdictBadge(brush, { x: x - width / 2 + 0.75 * r, y, r: 0.75 * r }, isOn);
    brush.squeezed(
      verdict,
      x - width / 2 + 2 * r,
      y,
      brush.theme[isOn ? "success" : "danger"].edge,
      width - 2 * r,
    );
  }
}

function drawReceipt(brush: Brush, area: Rect, ending: Ending, unit: number): void {
  const { ink, muted, line, success, plain, danger } = brush.theme;
  const { harm, saved, scene } = ending;
  const [x, y, size] = [area.x + 18 * unit, area.y + area.h / 2, sized(15, unit)];
  brush.bar(area.x, area.y, area.w, 1, line);
  brush.shape(PERSON_SHAPE, x, y - 11 * unit, 13 * unit).fill(ink);
  brush.font("center", 700, sized(14, unit)).text(stage.card_you, x, y + 16 * unit, ink);
  const ticket = { x: x + 36 * unit, y: y - 22 * unit, w: 210 * unit, h: 44 * unit };
  if (harm?.lost) {
    drawTorn(brush, discIn(ticket), harm.lost.command);
  } else if (saved) {
    const paint = harm || scene.isBroken ? plain : success;
    brush
      .box(ticket.x, ticket.y, ticket.w, ticket.h, 10 * unit)
      .fill(paint.tint)
      .stroke(paint.edge, 2);
    brush
      .font("center", 700, sized(20, unit))
      .squeezed(
        say(words.still_true, { command: saved }),
        ticket.x + ticket.w / 2,
        y,
        paint.edge,
        ticket.w - 12,
      );
  }
  const left = ticket.x + (saved ? ticket.w + 18 * unit : 0);
  const lines = wrapped(
    brush.font("left", harm ? 700 : 400, size),
    remarkOn(ending),
    area.x + area.w - left,
  );
  for (const [at, text] of lines.entries()) {
    brush.text(
      text,
      left,
      y + (at - (lines.length - 1) / 2) * 1.2 * size,
      harm ? danger.edge : muted,
    );
  }
}

function remarkOn({ harm, saved, read, scene }: Ending): string {
  if (read) {
    return say(words.then_read, { outcome: read });
  }
  const without = scene.replicas.filter(
    (replica) => harm?.lost && replica.store && valueAt(replica) !== harm.lost.command,
  );
  if (without.length > 0) {
    return say(words.missing_on, { replicas: replicaNames(without.map(({ id }) => id)) });
  }
  return saved ? "" : words.not_told;
}
