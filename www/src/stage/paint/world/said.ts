/**
 * Draws messages as plates (text labels), if there is room. The messages that a lesson step is
 * about get their full text and an arrow along their whole route. Other messages get a brief text,
 * and a heartbeat is drawn as a heart.
 */
import type { MessageKind } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { halves, TEXT_MIN } from "../../../canvas/canvas-text.js";
import { type Paint, termPaint } from "../../../canvas/palette.js";
import {
  annotated,
  briefWords,
  fullWords,
  lostWords,
  sampleWords,
  type Words,
} from "../../../text/message-words.js";
import { boxAround, type Layout, PHONE_WIDTH } from "../layout.js";
import type { Spotlight } from "../lesson/spotlight.js";
import { wrapped } from "../lesson/tags.js";
import { drawPauseBadge } from "../marks/badges.js";
import type { Picture } from "../stage.js";
import type { Flight, PlacedMessage } from "./flight.js";
import type { Label, Plate, PlateRequest } from "./plates.js";
import { pathOf, spotOnTrack } from "./tracks.js";

/**
 * With more messages in flight than this, all are drawn as shapes instead of text labels. On a
 * small ring the limit is half as high.
 */
const SAID_MAX = 32;
const RADIUS_MIN = 7;
const RADIUS_ROOMY = 8;
/**
 * The maximum number of messages that all get their full text. If a lesson step highlights more, a
 * sender's identical messages show their full text only once. If no step highlights any, a paused
 * stage shows full texts only when at most this many non-routine messages are in flight.
 */
const FEW = 4;
/** The maximum number of messages that show their full text at the same time. */
const FULL_MAX = 5;
/**
 * If neighbours on the ring are closer than this, a sender's identical messages show their full
 * text only once.
 */
const SPACING_TIGHT = 125;
/**
 * In a lesson whose neighbours on the ring are at least this far apart, `AppendEntries` uses the
 * longer form of its question about the previous entry.
 */
const SPACING_ROOMY = 260;
/**
 * A line of a message's text is split in two if it is wider than this multiple of the font's size.
 */
const LINE_MAX = 17;
/**
 * A line of a message's text is also split in two if the distance between neighbouring replicas is
 * less than this multiple of the line's width. Short lines are not split.
 */
const BREAK_AT = 1.9;
const TAIL = 44;
const SHORT_LINE = 16;
const HEART = "M0,.9 C-1.7,-.2 -.8,-1.3 0,-.4 C.8,-1.3 1.7,-.2 0,.9";
const ARROWHEAD = "M.3,0 L-1.3,.8 V-.8 z";
const NOSE = "M1,0 L-.7,1.2 V-1.2 z";

/**
 * The kinds of message whose label is outlined instead of filled: most replies, and pre-vote
 * requests.
 */
const HOLLOW: readonly MessageKind[] = [
  "vote_denied",
  "append_rejected",
  "request_pre_vote",
  "pre_vote_granted",
  "pre_vote_denied",
  "append_accepted",
  "snapshot_received",
  "client_redirect",
];

/**
 * True if the messages in flight are few and large enough to be drawn as text labels. Otherwise
 * they are drawn as shapes.
 */
export function hasRoomForWords(flight: Flight, { messageRadius }: Layout): boolean {
  const most = messageRadius >= RADIUS_ROOMY ? SAID_MAX : SAID_MAX / 2;
  return messageRadius >= RADIUS_MIN && flight.length <= most;
}

/**
 * Chooses the full or the brief text for each message in flight, and measures its label. The
 * highlighted messages come first in the result.
 */
export function plateRequestsOf(
  brush: Brush,
  layout: Layout,
  flight: Flight,
  picture: Picture,
): PlateRequest[] {
  const { spotlight, view, plain, playing, facts } = picture;
  const { external } = picture;
  if (external) {
    return flight.map((message) => ({
      message,
      label: labelOf(brush, layout, { lines: [external.label(message.id)] }),
    }));
  }
  const taught = {
    logs: !plain || plain.logs,
    terms: !plain || plain.terms,
    cells: spotlight.cells(),
    isRoomy:
      plain !== undefined &&
      (layout.kind === "rows" ? layout.width >= PHONE_WIDTH : layout.spacing >= SPACING_ROOMY),
  };
  const isRoutine = ({ kind }: PlacedMessage) => kind === "heartbeat" || kind === "append_accepted";
  const notable = flight.filter((message) => !isRoutine(message));
  const few =
    !playing && !picture.harm && layout.messageRadius >= RADIUS_ROOMY && notable.length <= FEW
      ? notable
      : [];
  const chosen =
    spotlight.about.length > 0 ? flight.filter((message) => spotlight.lights(message)) : few;
  // Routine messages (heartbeats and acknowledgements) keep their brief text, except when paused at
  // a lesson step. Even then they keep it if a highlighted non-routine message travels the same way
  // on their link. A message that asks about an entry is exempt from both rules.
  const isOutshone = (message: PlacedMessage) =>
    spotlight.strength === 0 ||
    chosen.some(
      (other) => other.from === message.from && other.to === message.to && !isRoutine(other),
    );
  const requests: PlateRequest[] = [];
  const spoken: string[] = [];
  for (const message of new Set([
    ...chosen.toSorted((a, b) => +isRoutine(a) - +isRoutine(b)),
    ...flight,
  ])) {
    const detail = message.lost ? undefined : picture.message(message.id);
    const withFacts = (said: Words) =>
      facts && detail && !isRoutine(message) && said.lines.length > 0
        ? annotated(said, detail, facts.numbersRequests, facts.isDelayed(detail))
        : said;
    const brief = labelOf(
      brush,
      layout,
      message.lost ? { lines: ["✕"] } : withFacts(briefWords(message.kind, detail, taught)),
    );
    const words = message.lost
      ? lostWords(message.kind)
      : detail && withFacts(fullWords(detail, view, taught));
    const isQuiet = isRoutine(message) && words?.asks === undefined && isOutshone(message);
    const speech = `${message.from} ${words?.lines}`;
    const hasRoom =
      spoken.length < FULL_MAX &&
      ((chosen.length <= FEW && layout.spacing >= SPACING_TIGHT) || !spoken.includes(speech));
    // The gutter of a phone is too narrow for a sentence.
    const isCramped =
      layout.kind === "rows" && layout.width < PHONE_WIDTH && !hasRoomBetweenRows(layout);
    const fits = !isCramped || (words?.lines.join().length ?? 0) <= SHORT_LINE;
    if (words && chosen.includes(message) && !isQuiet && hasRoom && fits) {
      spoken.push(speech);
      requests.push({ message, label: labelOf(brush, layout, words), shorter: brief });
    } else {
      requests.push({ message, label: brief });
    }
  }
  return requests;
}

function fontSize({ messageRadius }: Layout): number {
  return Math.max(TEXT_MIN, Math.min(14, Math.round(messageRadius * 1.35)));
}

function labelOf(brush: Brush, layout: Layout, words: Words): Label {
  const size = fontSize(layout);
  brush.font("center", 700, size);
  const lines = words.lines
    .map((line) => brush.fitted(line, LINE_MAX * size * 1.5))
    .flatMap((line) => {
      if (layout.kind === "rows") {
        return wrapped(brush, line, gutterRoom(layout, line));
      }
      const width = brush.width(line);
      const isLong =
        width > LINE_MAX * size || (width * BREAK_AT > layout.spacing && width > 8 * size);
      return isLong ? halves(line) : [line];
    });
  const r = lines.length === 0 ? 8 : (lines.length * (size + 3) + 7) / 2;
  const width = Math.max(0, ...lines.map((line) => brush.width(line)));
  return { lines, r, halfWidth: Math.max(r, (width + size) / 2), asks: words.asks };
}

/**
 * Draws each message's route behind the replicas. A highlighted message gets an arrow to its
 * receiver, or only a line up to its position if it was lost or its link is cut. Any other message
 * gets a tail, unless it is held.
 */
export function drawWays(brush: Brush, plates: readonly Plate[], spotlight: Spotlight): void {
  for (const plate of plates) {
    const { message, spot } = plate;
    const { track } = message;
    if (message.lost) {
      brush.path(pathOf(track, spot), "round").stroke(brush.theme.danger.edge, 2.5);
    } else if (spotlight.lights(message) && track.isCut) {
      // Draw the route only up to the message. The rest is still shown as a cut link.
      brush.path(pathOf(track, spot)).stroke(paintOf(brush, message).edge, 2.5);
    } else if (spotlight.lights(message)) {
      const { edge } = paintOf(brush, message);
      const tip = spotOnTrack(track, 1);
      brush.path(pathOf(track, tip)).stroke(edge, 2.5);
      brush.shape(ARROWHEAD, tip.x, tip.y, 8, tip.angle).fill(edge);
    } else if (!message.held) {
      // A tail is straight, so a track with corners is drawn up to the message instead.
      brush.faded(message.opacity, () =>
        track.corners
          ? brush.path(pathOf(track, spot)).stroke(paintOf(brush, message).edge, 1.5)
          : drawTail(brush, plate),
      );
    }
  }
}

/** Draws the messages' text labels in reverse order, so that the first ones end up on top. */
export function drawPlates(
  brush: Brush,
  layout: Layout,
  plates: readonly Plate[],
  spotlight: Spotlight,
): void {
  for (const plate of plates.toReversed()) {
    const { message } = plate;
    const isLit = spotlight.lights(message);
    // A highlighted message's arrow already shows its direction, so its label needs no pointed tip.
    // It does get one if its link is cut, or if another message travels the opposite way on the
    // link.
    const isCrossed = plates.some(
      ({ message: other }) => other.from === message.to && other.to === message.from,
    );
    const hasArrow = isLit && !isCrossed && !message.track.isCut;
    brush.faded(isLit ? 1 : message.opacity, () =>
      drawPlate(brush, plate, fontSize(layout), !hasArrow),
    );
    if (message.held) {
      drawPauseBadge(brush, plate.x + plate.halfWidth, plate.y - plate.r, 7);
    }
  }
}

/** Draws a sample label for a kind of message in the legend, with its left edge at `left`. */
export function drawSamplePlate(
  brush: Brush,
  kind: MessageKind,
  paint: Paint,
  left: number,
  y: number,
): void {
  const [text] = sampleWords(kind).lines;
  if (text === undefined) {
    drawHeart(brush, paint, left + 10, y);
    return;
  }
  const isHollow = HOLLOW.includes(kind);
  const width = Math.max(21, brush.font("center", 700).width(text) + TEXT_MIN);
  brush.box(left, y - 10.5, width, 21, 10.5).fill(isHollow ? brush.theme.surface : paint.fill);
  brush.stroke(isHollow ? paint.edge : paint.fill, 1.5);
  brush.text(text, left + width / 2, y, isHollow ? brush.theme.ink : paint.ink);
}

function drawHeart(brush: Brush, paint: Paint, x: number, y: number): void {
  brush.shape(HEART, x, y, 8).stroke(brush.theme.ground, 3).fill(paint.fill);
}

function paintOf({ theme }: Brush, { lost, term, from, to }: PlacedMessage): Paint {
  if (lost) {
    return theme.danger;
  }
  return from < 0 || to < 0 ? theme.client : termPaint(theme, term);
}

/** Draws a streak that fades away towards the sender. */
function drawTail(brush: Brush, { message, spot, lines }: Plate): void {
  const strength = lines.length === 0 ? 0.6 : 1;
  const length = Math.min(TAIL * strength, spot.along);
  const { x, y, angle } = spot;
  const [endX, endY] = [x - Math.cos(angle) * length, y - Math.sin(angle) * length];
  brush.faded(0.4, () =>
    brush.line(endX, endY, x, y, "round").stroke(paintOf(brush, message).edge, 5 * strength),
  );
}

function drawPlate(brush: Brush, plate: Plate, size: number, hasNose: boolean): void {
  const { theme } = brush;
  const { message, lines, spot, x, y, r, halfWidth } = plate;
  const paint = paintOf(brush, message);
  if (lines.length === 0) {
    drawHeart(brush, paint, x, y);
    return;
  }
  const isHollow = message.lost || HOLLOW.includes(message.kind);
  const box = boxAround(plate);
  const trace = () => brush.box(box.x, box.y, box.w, box.h, Math.min(r, 12));
  trace().stroke(theme.ground, 5);
  if (message.duplicate) {
    // A duplicated message has a second outline.
    brush.stroke(paint.edge, 8).stroke(theme.ground, 5);
  }
  if (Math.abs(spot.x - x) > halfWidth || Math.abs(spot.y - y) > r) {
    // Connect a plate that is beside its track to its position on the track.
    brush.line(x, y, spot.x, spot.y).stroke(paint.edge, 1.5);
    brush.circle(spot.x, spot.y, 4).fill(paint.edge);
  } else if (hasNose && !message.lost) {
    drawNose(brush, plate, isHollow ? paint.edge : paint.fill);
  }
  trace().fill(isHollow ? theme.surface : paint.fill);
  if (isHollow) {
    brush.stroke(paint.edge, 2);
  }
  const ink = message.lost ? paint.edge : isHollow ? theme.ink : paint.ink;
  brush.font("center", 700, size);
  for (const [place, line] of lines.entries()) {
    brush.text(line, x, y + (place - (lines.length - 1) / 2) * (size + 3), ink);
  }
}

/**
 * Draws a pointed tip on the front edge of a message's label, so that a still picture shows the
 * direction of travel.
 */
function drawNose(brush: Brush, { spot, x, y, r, halfWidth }: Plate, colour: string): void {
  const [cos, sin] = [Math.cos(spot.angle), Math.sin(spot.angle)];
  const corner = Math.min(r, 12);
  const isInside = (reach: number) =>
    Math.hypot(
      Math.max(0, Math.abs(spot.x + cos * reach - x) - halfWidth + corner),
      Math.max(0, Math.abs(spot.y + sin * reach - y) - r + corner),
    ) <= corner;
  let reach = 0;
  while (isInside(reach)) {
    reach += 1;
  }
  brush.shape(NOSE, spot.x + cos * reach, spot.y + sin * reach, 6, spot.angle).fill(colour);
}

/** Returns the width of a line beside the rows. A short text is kept narrow, so that two fit side by side. */
function gutterRoom(layout: Layout, line: string): number {
  const {
    replicas: [seat],
    width,
  } = layout;
  const gutter = seat ? seat.x - seat.r : 0;
  if (width < PHONE_WIDTH) {
    return hasRoomBetweenRows(layout) ? width / 2 : gutter - 14;
  }
  if (hasRoomBetweenRows(layout) && layout.count <= 3) {
    return 1.5 * gutter;
  }
  return (line.length <= SHORT_LINE ? 0.5 : 0.75) * gutter;
}

/** True if a label of two lines fits between two rows of logs. */
function hasRoomBetweenRows({ logs }: Layout): boolean {
  return logs !== undefined && logs.rowHeight - logs.cellHeight >= 40;
}
