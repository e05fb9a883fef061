/**
 * Draws the scrubber, the timeline's slider. From top to bottom: pins for rare events, a band with
 * the terms in their colours, the number of commits, and the time axis. Each kind of pin has its
 * own shape.
 */
import words from "../../../../src/text/en/timeline.json" with { type: "json" };
import type { Bucket, Notice, Overview, TraceEvent } from "../../../pkg/raftarium.js";
import { isAlarming } from "../../base/text/events/notices.js";
import { say } from "../../base/text/say.js";
import type { Axis } from "../../picture/canvas/axis.js";
import type { Brush } from "../../picture/canvas/brush.js";
import { bandPaint, termPaint } from "../../picture/canvas/palette.js";
import { CROSS, STAR } from "../../picture/paint/marks/shapes.js";

/** Vertical positions and heights, in CSS pixels. */
const PINS = 7;
export const BAND = 15;
export const BAND_HEIGHT = 20;
const BAND_CORNER = 4;
/** The height of the band of a stale leader, whose term has already ended elsewhere. */
const RIVAL_HEIGHT = 12;
const COMMITS = BAND + BAND_HEIGHT + 1;
const COMMITS_HEIGHT = 4;
export const ABOVE_AXIS = COMMITS + COMMITS_HEIGHT;
const AXIS = ABOVE_AXIS + 9;
export const SCRUBBER_HEIGHT = AXIS + 9;
/**
 * The width that one pin needs. The axis is divided into slots of this width, and only the most
 * important pin in each slot is drawn.
 */
const PIN_ROOM = 13;

export interface ScrubberPicture {
  readonly overview: Overview | undefined;
  readonly marks: readonly Notice[];
  /** The time up to which the overview knows the branch. */
  readonly endUs: number;
  /** The time at which the branch leaves its parent, or `undefined` for the first branch. */
  readonly leftUs: number | undefined;
}

export function drawScrubber(brush: Brush, axis: Axis, picture: ScrubberPicture): void {
  const { theme } = brush;
  const { overview, marks } = picture;
  // The band's background extends past the end of the run, and leaves room for future events.
  brush.box(0, BAND, axis.right, BAND_HEIGHT, BAND_CORNER).fill(theme.faint);
  if (overview) {
    drawTerms(brush, overview, picture.endUs, axis);
    drawCommits(brush, overview, axis);
  }
  axis.drawTimes(brush, ABOVE_AXIS, AXIS);
  if (picture.leftUs !== undefined) {
    // To the left of this line the branch and its parent are the same.
    const x = axis.x(picture.leftUs);
    brush.line(x, BAND - 3, x, COMMITS + COMMITS_HEIGHT).stroke(theme.ink, 1.5, [3, 3]);
  }
  for (const { mark, x } of choosePins(marks, axis)) {
    drawPin(brush, mark, x);
  }
}

/** Returns the notice whose pin is at `x`, if there is one. */
export function pinAt(marks: readonly Notice[], axis: Axis, x: number): Notice | undefined {
  const shown = choosePins(marks, axis);
  return shown.find((pin) => Math.abs(pin.x - x) <= PIN_ROOM / 2)?.mark;
}

/** A new segment of the band starts wherever one of these fields changes. */
const REIGN = ["term", "leader", "leader_term", "rival"] as const;

/**
 * Draws the band of terms. Each segment has its term's colour, and shows the term and its leader if
 * there is room.
 */
function drawTerms(brush: Brush, { buckets, to_us }: Overview, endUs: number, axis: Axis): void {
  const last = axis.x(Math.min(to_us, endUs));
  const reigns = buckets.filter((bucket, at) =>
    REIGN.some((field) => bucket[field] !== buckets[at - 1]?.[field]),
  );
  for (const [at, first] of reigns.entries()) {
    const left = Math.max(0, axis.x(first.at_us));
    const right = Math.min(last, axis.x(reigns[at + 1]?.at_us ?? to_us));
    if (right > left && first.term > 0) {
      drawReign(brush, first, left, right);
    }
  }
  for (const [at, { at_us, dead, cut }] of buckets.entries()) {
    if (dead === 0 && !cut) {
      continue;
    }
    const left = Math.max(0, axis.x(at_us));
    const right = Math.min(last, axis.x(buckets[at + 1]?.at_us ?? to_us));
    if (right <= left) {
      continue;
    }
    // The lower bar grows with the number of crashed replicas, up to three. A dashed line at the
    // top marks cut or clogged links.
    const high = Math.min(3, dead) * 1.5;
    brush.bar(left, BAND + BAND_HEIGHT - high, right - left, high, brush.theme.danger.edge);
    if (cut && at % 2 === 0) {
      brush.bar(left, BAND, right - left, 2.5, brush.theme.danger.edge);
    }
  }
}

function drawReign(
  brush: Brush,
  { term, leader, leader_term, rival, rival_term }: Bucket,
  left: number,
  right: number,
): void {
  const { theme } = brush;
  // Use the leader's term. Other replicas may be in a higher term that the leader has not seen.
  const paint = bandPaint(theme, leader > 0 ? leader_term : term, leader > 0);
  brush.box(left, BAND, right - left, BAND_HEIGHT, BAND_CORNER).fill(paint.fill);
  if (leader === 0) {
    // There is no leader, so only the outline has the term's full colour.
    brush.box(left + 0.5, BAND + 0.5, Math.max(0, right - left - 1), BAND_HEIGHT - 1, BAND_CORNER);
    brush.stroke(paint.edge);
  }
  if (rival > 0) {
    // A stale leader that has not seen the newer term gets a lane above the band. The pins would cover a label there.
    const { fill } = termPaint(theme, rival_term);
    brush.bar(left, BAND - RIVAL_HEIGHT - 1, right - left, RIVAL_HEIGHT, fill);
  }
  brush.font("left", 600);
  const texts = [
    ...(leader > 0
      ? [
          say(words.term_led_by, { term: leader_term, leader }),
          say(words.term_of, { term: leader_term, leader }),
          say(words.bare_term, { term: leader_term }),
          `${leader_term}: R${leader}`,
        ]
      : []),
    `${leader > 0 ? leader_term : term}`,
  ];
  const text = brush.firstFitting(texts, right - left - 12);
  if (text !== undefined) {
    brush.text(text, left + 6, BAND + BAND_HEIGHT / 2, paint.ink);
  }
}

function drawCommits(brush: Brush, { buckets, to_us }: Overview, axis: Axis): void {
  const most = buckets.reduce((max, { commits }) => Math.max(max, commits), 0);
  const { edge } = brush.theme.success;
  for (const [at, { at_us, commits }] of buckets.entries()) {
    if (commits > 0) {
      const left = axis.x(at_us);
      const right = axis.x(buckets[at + 1]?.at_us ?? to_us);
      const high = Math.max(2, (commits / most) * COMMITS_HEIGHT);
      brush.bar(left, COMMITS + COMMITS_HEIGHT - high, Math.max(1, right - left), high, edge);
    }
  }
}

/** The kinds of pin, from least to most important. */
const LOOKS = ["harmless", "mended", "election", "fault", "network", "alarm"] as const;
type Look = (typeof LOOKS)[number];

/** Returns the kind of pin for an event, or `undefined` if the event has no pin. */
function lookOf(what: TraceEvent): Look | undefined {
  if ("leader_elected" in what) {
    return "election";
  }
  if ("done" in what) {
    const [name = ""] = Object.keys(what.done.action);
    if (name === "mislead") {
      return undefined;
    }
    if (HARMLESS.test(name)) {
      return "harmless";
    }
    return NETWORK.has(name) ? "network" : MENDED.test(name) ? "mended" : "fault";
  }
  return isAlarming({ at_us: 0, event: 0, what }) ? "alarm" : undefined;
}

function importance({ what }: Notice): number {
  const look = lookOf(what);
  return look ? LOOKS.indexOf(look) : -1;
}

interface Pin {
  readonly mark: Notice;
  readonly x: number;
}

/** Returns the pins to draw: the most important one in each slot of width `PIN_ROOM`. */
function choosePins(marks: readonly Notice[], axis: Axis): Pin[] {
  const byImportance = marks
    .filter(({ what }) => lookOf(what) !== undefined)
    .map((mark) => ({ mark, x: axis.x(mark.at_us) }))
    .sort((a, b) => importance(b.mark) - importance(a.mark));
  const taken = new Set<number>();
  return byImportance.filter(({ x }) => {
    const slot = Math.floor(x / PIN_ROOM);
    const free = !taken.has(slot);
    taken.add(slot);
    return free;
  });
}

/**
 * Draws a pin: a star for an election, a cross for a fault, two bars for a network fault, a ring
 * for a repair, a warning triangle for an alarm, and otherwise a dot.
 */
function drawPin(brush: Brush, mark: Notice, x: number): void {
  const { ink, danger, success } = brush.theme;
  switch (lookOf(mark.what)) {
    case "election":
      brush.shape(STAR, x, PINS, 6.5).fill(ink);
      break;
    case "alarm":
      brush.shape("M0,-7 L7,6 H-7 z", x, PINS).fill(danger.fill);
      brush.shape("M0,-2.5 V1 M0,3.8 V4", x, PINS).stroke(danger.ink, 1.75);
      break;
    case "harmless":
      brush.circle(x, PINS, 2.5).fill(brush.theme.muted);
      break;
    case "mended":
      brush.circle(x, PINS, 4.5).stroke(success.edge, 2);
      break;
    case "network":
      brush.shape("M-3,-5 V5 M3,-5 V5", x, PINS).stroke(danger.edge, 2);
      break;
    case "fault":
      brush.circle(x, PINS, 6.5).fill(danger.fill);
      brush.shape(CROSS, x, PINS, 2.5).stroke(danger.ink, 1.5);
      break;
  }
}

/** The names of the actions that are network faults, and of the actions that repair a fault. */
const NETWORK: ReadonlySet<string> = new Set(["partition", "isolate", "cut", "clog"]);
const MENDED = /^(heal|restart|resume|rejoin|unclog|return|replace|release|mend)/;
/**
 * The names of the actions that also occur in a healthy cluster. For example, many scenarios choose
 * their first leader with a timeout.
 */
const HARMLESS =
  /^(request|time_out|tick|deliver|persist|wake|offer|leave|change_|transfer_|take_|reseed|set_(protocol|timing|snapshots|workload|stopped_by))/;
