/**
 * Draws a replica's lane: a band for each role and term, and below it the lines that the replica
 * printed.
 */

import laneWords from "../../../../../src/text/en/lanes.json" with { type: "json" };
import words from "../../../../../src/text/en/report.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import { bandPaint } from "../../../picture/canvas/palette.js";
import { roleText, signed } from "../model/descriptions.js";
import type { Band, Lanes } from "../model/lanes.js";
import { judgeLineTest } from "../model/old-files.js";
import { countUntil } from "../model/sorted.js";
import { wholeSpan } from "../model/spans.js";
import type { Pen } from "./pen.js";
import { BAND, type Row } from "./rows.js";

const MONO = 'ui-monospace, "Cascadia Mono", Menlo, Consolas, monospace';
const LINE = 15;
const CHARACTERS_MAX = 44;
/**
 * Matches a date or a time at the start of a line. It is removed, since the line's position already
 * shows the time.
 */
const STAMP = /^(\d[\d:.,/TZ-]{5,} +){1,2}/;

export function drawBands(pen: Pen, row: Row, node: number): void {
  const { theme, lanes } = pen;
  const y = row.y - BAND / 2;
  const life = pen.stretch(0, lanes.run.end_us, y, BAND);
  if (life) {
    pen.box(life, theme.faint);
    pen.take(life);
    pen.note({ kind: "replica", at: node }, life);
  }
  pen.font(12, 700);
  let reached = 0;
  for (const band of lanes.of(node).bands) {
    const leads = band.role === "leader";
    // Extend the last band past the end of the run, since a role taken at the last moment is often
    // the failure itself.
    const isLast = band === lanes.of(node).bands.at(-1) && band.to_us >= lanes.run.end_us;
    const span = pen.stretch(band.from_us, isLast ? Number.POSITIVE_INFINITY : band.to_us, y, BAND);
    if (!span || span.x + span.w < reached + (leads ? 0.2 : 1)) {
      continue;
    }
    reached = span.x + span.w;
    // Give a leader's band a minimum width if its end is unknown, since a log file may mention the
    // leader at only one moment.
    const box = leads && band.endIsOpen ? { ...span, w: Math.max(span.w, 14) } : span;
    const paint = bandPaint(theme, band.term, leads);
    const campaigns = !leads && band.role !== "follower";
    pen.box(box, campaigns ? theme.ground : paint.fill, paint.edge, 4, campaigns ? [4, 3] : []);
    if (band.guessed) {
      pen.notch(box);
    }
    if (box.w < 14) {
      continue;
    }
    const stale =
      band.outdated_us !== undefined && pen.stretch(band.outdated_us, band.to_us, y, BAND);
    // Mark the text as a guess if any leader in the run is inferred, since the later term's leader
    // may be one of those.
    const believes = signed(say(words.believes, { term: band.term }), lanes.guesses.leaders);
    const isSplit = stale && pen.within(stale, [believes], paint.ink);
    const texts = textsOf(lanes, band).map((text) => signed(text, band.guessed));
    pen.font(12, leads ? 700 : 400);
    pen.within(isSplit ? { ...box, w: stale.x - box.x } : box, texts, paint.ink);
    pen.font(12, 700);
  }
  for (const { kind, from_us, until_us } of lanes.of(node).faults) {
    const box = kind === "kill" && pen.stretch(from_us, until_us, y, BAND);
    if (box) {
      pen.box(box, theme.ground, theme.danger.edge, 4, [2, 3]);
    }
  }
}

/** Returns the possible labels of a band, from the longest to the shortest. */
function textsOf(lanes: Lanes, band: Band): string[] {
  const { role, term, vote } = band;
  const voted = vote === undefined ? [] : [say(words.votes_for, { term, name: lanes.name(vote) })];
  if (term === 0) {
    return role === "leader" ? [`★ ${roleText(band)}`, "★"] : [roleText(band)];
  }
  return {
    leader: [`★ ${say(words.leads, { term })}`, `★ ${term}`, `${term}`],
    candidate: [say(words.asks, { term }), `${term}?`],
    pre_candidate: [roleText(band), `${term}`],
    follower: [...voted, say(laneWords.term, { term }), `${term}`],
  }[role];
}

/** Draws a tick for each log line, and the line's text where there is room. */
export function drawLines(pen: Pen, row: Row, lane: number): void {
  const { theme, lanes, ctx } = pen;
  const top = lane === lanes.unownedLane ? Math.max(row.top, row.y - 10) : row.y + BAND / 2;
  const until = (us: number) =>
    countUntil(lanes.of(lane).lines, us, (at) => lanes.run.lines[at]?.at_us ?? 0);
  const all = Math.max(0, Math.floor((row.top + row.height - top - 1) / LINE));
  // Leave room for lost messages, which end just below the band.
  const skipped = all > 1 && lanes.of(lane).hasLost ? Math.min(2, all - 1) : 0;
  const room = all - skipped;
  // Limit the text when lines are dense: it would hide the messages, and still show only some of
  // the lines.
  const isCrowded = until(pen.look.span.to_us) - until(pen.look.span.from_us - 1) > 4 * room;
  const levels = lanes.run.messages.length > 0 ? Math.min(room, isCrowded ? 1 : 4) : room;
  const ends = new Float64Array(levels).fill(Number.NEGATIVE_INFINITY);
  const written: { at: number; x: number; isBefore: boolean; level: number; text: string }[] = [];
  pen.font(12, 400, MONO);
  const characterWidth = pen.width("m");
  const edge = pen.x(wholeSpan(lanes.run).to_us);
  const isByJudge = judgeLineTest(lanes.run);
  let tick = pen.left - 3;
  ctx.fillStyle = theme.muted;
  // Lay out from the start of the run, so that a line keeps its position during panning.
  for (const at of lanes.of(lane).lines) {
    const line = lanes.run.lines[at];
    const x = pen.x(line?.at_us ?? 0);
    if (!line || x > pen.right) {
      break;
    }
    if (x >= tick + 3) {
      tick = x;
      ctx.fillRect(x - 0.5, top, 1, 4);
      pen.noteStroke({ kind: "line", at }, { x, y: top, w: 0, h: 4 });
    }
    const width = Math.min(line.text.length, CHARACTERS_MAX) * characterWidth + 8;
    // The user cannot pan beyond the end, so put the last texts to the left of their ticks.
    const isBefore = x + width > edge && x - width > pen.left;
    const start = isBefore ? x - width : x;
    // The judge's own lines get a tick, and text only if selected.
    let level = isByJudge(line) ? levels : 0;
    while (level < levels && (ends[level] ?? 0) > start) {
      level += 1;
    }
    if (level < levels) {
      ends[level] = start + width + 8;
    }
    if (x >= pen.left && (level < levels || pen.isPicked("line", at))) {
      written.push({
        at,
        x,
        isBefore,
        level: skipped + (level < levels ? level : 0),
        text: line.text.replace(STAMP, ""),
      });
    }
  }
  for (const { x, level } of written) {
    pen.line(x, top, x, top + (level + 1) * LINE, theme.ink);
  }
  written.sort((a, b) => Number(pen.isPicked("line", a.at)) - Number(pen.isPicked("line", b.at)));
  for (const { at, x, isBefore, level, text } of written) {
    const short = text.length > CHARACTERS_MAX ? `${text.slice(0, CHARACTERS_MAX - 1)}…` : text;
    const box = pen.label(
      short,
      isBefore ? x - 4 - pen.width(short) : x + 4,
      top + 10 + level * LINE,
      isCrowded ? theme.muted : theme.ink,
    );
    pen.note({ kind: "line", at }, box);
    if (pen.isPicked("line", at)) {
      pen.ring(box);
    }
  }
}
