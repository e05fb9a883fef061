/**
 * Draws log entries and the marks on them. An entry has the colour and the number of its term. Its
 * outline is dotted until it is on disk, and dashed until its replica knows that it is committed;
 * then it is filled. The entries that a snapshot has replaced form one block.
 */
import members from "../../../../../src/text/en/majorities.json" with { type: "json" };
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { keyIn, spaced } from "../../../base/text/notation.js";
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { termPaint } from "../../canvas/palette.js";
import type { Entry, Log } from "../../scene/scene.js";
import { clamp, type Rect, sized } from "../layout.js";
import { SHEET } from "../marks/shapes.js";

/** From this height on, a cell has its term above its command. Only the height decides, so a row has one style. */
export const STACKED_HEIGHT = 27;
/** The share of a stacked cell's height for its term, and the least height of that row. */
const TERM_ROW = { share: 0.36, least: 12 };
/** The room around a term that is beside its command. */
export const TERM_PADDING = 8;
/** From this size on, a cell says “term 1”, so that the digit is not taken for an index or a value. */
const CAPTION = { height: 38, width: 46 };
const TERM_SIZE = { ofHeight: 0.22, alone: 0.3, bold: 0.46, ofWidth: 0.75, least: 13 };
const COMMAND_SIZE = { ofHeight: 0.62, ofWidth: 0.94, good: 13, most: 24, plainMost: 14 };
/** A command is narrowed by up to this factor before it is cut short. */
const SQUEEZE = 1.2;
/** A command that is no wider than this in the smallest letters is neither broken nor cut short. */
export const SHORT_COMMAND = 40;
/** The height in which a command can have two lines. */
export const TWO_LINES = 24;
const DASHES = { unwritten: [1.5, 2.5], uncommitted: [4, 2.5], unknown: [] };

export interface Cell extends Entry {
  /** An entry is struck out if it can never be committed. */
  readonly state: "committed" | "struck" | keyof typeof DASHES;
  readonly isSkipped?: boolean | undefined;
  /** True if the term is a bare digit even in a large cell, because it is one in the cell's neighbours. */
  readonly hasBareTerm?: boolean;
}

export function cellOf(
  { term, command, isConfiguration, learners }: Entry,
  index: number,
  { commit, last, durable = last, skipped }: Log,
): Cell {
  const pending = index > durable ? "unwritten" : "uncommitted";
  return {
    term,
    command,
    isConfiguration,
    learners,
    isSkipped: skipped?.includes(index),
    state: commit === undefined ? "unknown" : index <= commit ? "committed" : pending,
  };
}

/**
 * A lesson hides terms until it has explained them. Then it shows them on a tab in their full colour.
 * A table of given logs is about terms, so a term without a command is bold there.
 */
export type TermStyle = "plain" | "on tab" | "bold" | "hidden";

export function drawCell(brush: Brush, box: Rect, cell: Cell, style: TermStyle = "plain"): void {
  const { x, y, w, h } = box;
  const { state, command } = cell;
  const paint = termPaint(brush.theme, cell.term ?? 0);
  const corner = cornerOf(box);
  const ink = state === "committed" ? paint.ink : brush.theme[state === "struck" ? "muted" : "ink"];
  if (state === "committed") {
    brush.box(x, y, w, h, corner).fill(paint.fill);
  } else if (state === "struck") {
    brush.box(x, y, w, h, corner).fill(paint.tint);
    brush.line(x + 2, y + h - 2, x + w - 2, y + 2).stroke(paint.edge, 1.25);
  } else {
    brush
      .box(x + 0.75, y + 0.75, w - 1.5, h - 1.5, corner)
      .fill(paint.tint)
      .stroke(paint.edge, 1.5, DASHES[state]);
  }
  const term = String(cell.term ?? "?");
  /** Draws the tab if there is one, and returns the colour of the term on it. */
  const drawTab = (w: number, h: number, corners: number[]) => {
    if (style === "on tab" && state !== "committed") {
      brush.box(x, y, w, h, corners).fill(paint.fill);
    }
    return style === "on tab" ? paint.ink : ink;
  };
  if (style === "hidden") {
    writeCommand(brush, box, cell, ink);
  } else if (!command) {
    writeTerm(brush, box, term, ink, style === "bold");
    if (cell.isConfiguration) {
      // A bar on top shows that the entry changes the cluster, not the store.
      brush.bar(x + 2, y, w - 4, 2.5, brush.theme.ink);
    }
  } else if (h < STACKED_HEIGHT) {
    const tab = brush.font("center").width(term) + TERM_PADDING;
    brush.text(term, x + tab / 2 + 0.5, y + h / 2, drawTab(tab, h, [corner, 0, 0, corner]));
    brush.faded(0.35, () => brush.bar(Math.round(x + tab), y + 0.2 * h, 1, 0.6 * h, ink));
    writeCommand(brush, { ...box, x: x + tab, w: w - tab }, cell, ink);
  } else {
    const row = h - commandHeight(h);
    const termInk = drawTab(w, row, [corner, corner, 0, 0]);
    const isSpelled = style !== "bold" && !cell.hasBareTerm && spellsTerm(box);
    const named = isSpelled ? [say(words.term, { term })] : [];
    brush.font("center", 400, sized(h, TERM_SIZE.ofHeight));
    const caption = brush.firstFitting(named, w - 4) ?? term;
    brush.squeezed(caption, x + w / 2, y + row / 2 + 1, termInk, w - 2);
    writeCommand(brush, { x, y: y + row - 1, w, h: h - row }, cell, ink);
  }
  if (cell.isSkipped) {
    drawSkipMark(brush, box, ink);
  }
}

/** Returns the height that a cell leaves to its command below its term. */
export function commandHeight(h: number): number {
  return h - Math.max(TERM_ROW.least, TERM_ROW.share * h);
}

/** Splits a command before its “=”, unless it is short. The brush must have the command's font, in the least size. */
export function brokenCommand(brush: Brush, command: string): string[] | undefined {
  const key = keyIn(command);
  return key !== undefined && brush.width(command) > SHORT_COMMAND
    ? [key, command.slice(key.length)]
    : undefined;
}

export function cornerOf({ w, h }: Pick<Rect, "w" | "h">): number {
  return Math.min(10, h / 6, w / 5);
}

/** Strikes out the command of an entry that the store has skipped. */
export function drawSkipMark(brush: Brush, { x, y, w, h }: Rect, ink: string): void {
  brush.line(x + 6, y + h - 5, x + w - 6, y + h / 2 - 1, "round").stroke(ink, 2);
}

/** True if a cell with a command is large enough to say “term 1”. */
export function spellsTerm({ w, h }: Pick<Rect, "w" | "h">): boolean {
  return h >= CAPTION.height && w >= CAPTION.width;
}

/** Writes a term in the middle of a box. */
export function writeTerm(
  brush: Brush,
  { x, y, w, h }: Rect,
  term: string,
  ink: string,
  isBold = false,
): void {
  const size = clamp(
    TEXT_MIN,
    (TERM_SIZE.ofWidth * w) / Math.sqrt(term.length),
    isBold ? Math.max(TERM_SIZE.least, TERM_SIZE.bold * h) : TERM_SIZE.alone * h,
  );
  brush
    .font("center", isBold ? 700 : 400, Math.round(size))
    .squeezed(term, x + w / 2, y + h / 2, ink, w - 1);
}

function writeCommand(
  brush: Brush,
  { x, y, w, h }: Rect,
  { command = "", isConfiguration, learners }: Cell,
  ink: string,
): void {
  const isNoOp = command === "no-op";
  const isPlain = isNoOp || isConfiguration;
  const room = w - 4;
  const weight = isPlain ? 400 : 700;
  const full = clamp(COMMAND_SIZE.good, COMMAND_SIZE.ofHeight * h, COMMAND_SIZE.most);
  // A command loses its spaces before its letters shrink.
  brush.font("center", weight, Math.floor(full));
  const roomy = isNoOp
    ? words.no_op
    : (brush.firstFitting([spaced(command)], COMMAND_SIZE.ofWidth * room) ?? command);
  brush.font("center", weight);
  const hasTwoLines = isConfiguration && h >= 2 * TEXT_MIN;
  const named =
    hasTwoLines && brush.width(members.learners) <= room
      ? [members.learners, `${learners}`]
      : [`+${learners}`];
  const lists = command.split(/(?=→)/);
  // A bare list of names does not say what it is a list of.
  const caption = lists.length === 1 && brush.width(members.voters) <= room ? [members.voters] : [];
  // Each of two lines has half the height, so a command is broken only if that gives it larger letters.
  const half = clamp(TEXT_MIN, (TEXT_MIN * h) / TWO_LINES, full);
  const sizeFor = (width: number) => (TEXT_MIN * COMMAND_SIZE.ofWidth * room) / width;
  const isCramped = sizeFor(brush.width(roomy)) < Math.min(COMMAND_SIZE.good, Math.floor(half));
  const broken = !isPlain && h >= TWO_LINES && isCramped && brokenCommand(brush, command);
  const whole = learners ? named : hasTwoLines ? [...caption, ...lists] : broken || [roomy];
  const widest = Math.max(1, ...whole.map((line) => brush.width(line)));
  const lines =
    isConfiguration && widest > room ? shortConfiguration(brush, command, whole, room) : whole;
  const most = isPlain ? Math.min(COMMAND_SIZE.plainMost, full / Math.sqrt(lines.length)) : full;
  const size = Math.floor(clamp(TEXT_MIN, sizeFor(widest), broken ? half : most));
  brush.font("center", weight, size, isNoOp);
  // Two lines fill the height, so they leave a pixel for the descenders.
  const middle = y + h / 2 - (broken ? 1 : 0);
  for (const [at, line] of lines.entries()) {
    // Long keys often begin alike, so one on a line of its own keeps its end.
    const isKey = broken && at === 0;
    brush.squeezed(
      isKey ? brush.fittedEnds(line, SQUEEZE * room) : brush.fittedPair(line, SQUEEZE * room),
      x + w / 2,
      middle + (at - (lines.length - 1) / 2) * size,
      ink,
      room,
    );
  }
}

/** A list of members that was cut short would be another list. So it loses the “R” of its names, and then becomes a word. */
function shortConfiguration(
  brush: Brush,
  command: string,
  lines: readonly string[],
  room: number,
): string[] {
  const numbers = lines.map((line) => line.replaceAll("R", ""));
  const word = brush.firstFitting(
    [command.includes("→") ? words.joint : words.members],
    SQUEEZE * room,
  );
  return numbers.every((line) => brush.width(line) <= SQUEEZE * room) ? numbers : [word ?? "…"];
}

/**
 * Draws the entries that a snapshot has replaced as one block, labelled with the snapshot's last
 * index.
 */
export function drawSnapshot(brush: Brush, { x, y, w, h }: Rect, index: number, values = ""): void {
  const { theme } = brush;
  brush.box(x + 0.5, y + 0.5, w - 1, h - 1, 3);
  brush.fill(theme.faint).stroke(theme.muted, 1.5);
  brush.font("right", 600, h >= 30 ? 13 : TEXT_MIN);
  const text = brush.firstFitting(
    [
      ...(values ? [say(words.snapshot_of, { values })] : []),
      say(words.snapshot_up_to_entry, { index }),
      say(words.snapshot_up_to, { index }),
      String(index),
    ],
    w - 20,
  );
  const width = text === undefined ? 0 : brush.width(text);
  brush.shape(SHEET, text ? x + w - width - 13 : x + w / 2, y + h / 2).stroke(theme.ink, 1.25);
  if (text) {
    brush.text(text, x + w - 5, y + h / 2, theme.ink);
  }
}

/** Draws a bracket over entries that are in the snapshot but still in the log. */
export function drawCovered(brush: Brush, x: number, y: number, w: number): void {
  brush.bar(x, y - 1, w, 2, brush.theme.muted);
  brush.bar(x + w - 1, y - 1, 2, 6, brush.theme.muted);
}

/** Draws an ellipsis for omitted entries. */
export function drawFold(brush: Brush, { x, y, w, h }: Rect): void {
  brush.font("center", 700).text("…", x + w / 2, y + h / 2 - 3, brush.theme.muted);
}

/**
 * Draws a dot at a follower's match index. `drawNextMark` draws the arrow before its next index.
 */
export function drawMatchMark(brush: Brush, x: number, y: number): void {
  brush.circle(x, y + 3, 2.75).fill(brush.theme.ink);
}

export function drawNextMark(brush: Brush, x: number, y: number): void {
  brush.shape("M0,3 L5,0 V6 z", x, y).stroke(brush.theme.ink, 1.25);
}

/** Draws a triangle at the last entry that the store has applied. */
export function drawAppliedMark(brush: Brush, x: number, y: number): void {
  brush.shape("M0,0 L4,5 H-4 z", x, y).stroke(brush.theme.surface, 2).fill(brush.theme.muted);
}
