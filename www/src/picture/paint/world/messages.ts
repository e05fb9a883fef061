/**
 * Draws the messages in flight, in the colours of their terms. A message is a plate with its text,
 * or a dot if it is a heartbeat or has no room. Requests are filled, and replies are outlined.
 */
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { type Paint, termPaint } from "../../canvas/palette.js";
import type { Message } from "../../scene/scene.js";
import type { Drawing } from "../drawing.js";
import { boxAround, type Disc, gapBetween, LINKED_MAX } from "../layout.js";
import { drawPauseBadge } from "../marks/badges.js";
import type { Label, Plate } from "./plates.js";
import { isClientLink, pathOf } from "./tracks.js";

const ARROWHEAD = "M.3,0 L-1.3,.8 V-.8 z";
/** An arrowhead on a short stem, which begins under its plate. */
const NOSE = "M11,0 L3,4.5 V1 H-3 V-1 H3 V-4.5 z";
const CORNER_MAX = 12;
const TAIL = { length: 15, width: 3, opacity: 0.3 };
/** With more messages than this, their tails would blur together. */
const TAILED_MAX = 32;
/** The greatest number of groups of dots that show their count. */
const COUNTS_MAX = 12;

type Style = Pick<Message, "isReply" | "isLost" | "isDoomed" | "isDuplicate" | "isHeld">;

/**
 * Draws each message's route behind the replicas: a line from the sender to a plate, a tail behind
 * a dot, and an arrow to the receiver for a message that a text is about.
 */
export function drawWays(brush: Brush, { plates, look, layout }: Drawing): void {
  const hasTails = plates.length <= TAILED_MAX && layout.count <= LINKED_MAX;
  for (const plate of plates) {
    const { message, track, spot, tip, lines } = plate;
    const { edge } = paintOf(brush, message);
    const isLit = look.spotlight?.lights(message);
    // A message that shares a label is a dot, which alone would not show its sender.
    const isInLane =
      layout.style.rows.sharesLabels && layout.kind === "rows" && Boolean(message.label?.length);
    const hasLine = isLit || lines.length > 0 || isInLane;
    if (tip) {
      brush.path(pathOf(track, tip)).stroke(edge, 2.5);
      brush.shape(ARROWHEAD, tip.x, tip.y, 8, tip.angle).fill(edge);
    } else if (hasLine && (!track.isCut || layout.style.tracesCutMessages)) {
      brush.path(pathOf(track, spot)).stroke(edge, isLit ? 2.5 : isClientLink(message) ? 1 : 2);
    } else if (hasTails && !message.isHeld) {
      const { x, y, angle } = spot;
      const [endX, endY] = [x - Math.cos(angle) * TAIL.length, y - Math.sin(angle) * TAIL.length];
      brush.faded(TAIL.opacity, () => brush.line(endX, endY, x, y).stroke(edge, TAIL.width));
    }
  }
}

/** Draws the messages without labels. The largest groups get their count, where it covers nothing. */
export function drawDots(
  brush: Brush,
  { plates, layout: { field } }: Drawing,
  taken: readonly Disc[],
): void {
  // A client's track may curve out of the ring, but no dot may enter the tables.
  const dots = plates.filter(
    ({ lines, x, y, r }) => lines.length === 0 && x + r < field.width && y + r < field.height,
  );
  for (const dot of dots) {
    brush.faded(dot.message.opacity ?? 1, () =>
      drawDot(brush, dot, paintOf(brush, dot.message), dot.message),
    );
  }
  const obstacles = [...taken, ...plates.filter(({ lines }) => lines.length > 0)];
  const groups = dots
    .filter(({ ids }) => ids.length > 1)
    .sort((a, b) => b.ids.length - a.ids.length);
  for (const { x, y, r, ids } of groups.slice(0, COUNTS_MAX)) {
    const text = `×${ids.length}`;
    const halfWidth = brush.font("center", 700).width(text) / 2;
    const places = [1, -1].flatMap((across) =>
      [-1, 1].map((down) => ({
        x: x + across * (r + halfWidth),
        y: y + down * (r + TEXT_MIN / 2),
        r: TEXT_MIN / 2,
        halfWidth,
      })),
    );
    const place = places.find(
      (place) =>
        place.x > halfWidth &&
        place.y > place.r &&
        place.x + halfWidth < field.width &&
        place.y + place.r < field.height &&
        obstacles.every((other) => gapBetween(place, other) > 3),
    );
    if (place) {
      obstacles.push(place);
      brush.label(text, place.x, place.y);
    }
  }
}

export function drawDot(brush: Brush, { x, y, r }: Disc, { edge }: Paint, style: Style): void {
  if (style.isHeld) {
    drawPauseBadge(brush, x, y, r + 2);
  } else if (style.isReply) {
    brush
      .circle(x, y, r - 0.5)
      .fill(brush.theme.surface)
      .stroke(edge);
  } else {
    brush.circle(x, y, r).fill(edge);
  }
  if (style.isDuplicate) {
    brush.circle(x, y, r + 3).stroke(edge);
  }
}

/** Draws the arrowheads of the plates. They go behind everything that has a text. */
export function drawDirections(brush: Brush, { plates, look, layout }: Drawing): void {
  for (const plate of plates.filter(({ lines }) => lines.length > 0)) {
    const { message, spot, x, y, r, halfWidth } = plate;
    const paint = paintOf(brush, message);
    const isLit = look.spotlight?.lights(message);
    // An arrow shows the direction, unless another message comes the other way on its line.
    const hasOwnLane = isClientLink(message) ? layout.kind === "rows" : plate.track.bend !== 0;
    const isOpposed = plates.some(
      ({ message: { from, to } }) => from === message.to && to === message.from,
    );
    const isDirected = plate.tip && (hasOwnLane || !isOpposed);
    brush.faded(isLit ? 1 : (message.opacity ?? 1), () => {
      if (Math.abs(spot.x - x) > halfWidth || Math.abs(spot.y - y) > r) {
        // Connect a plate that is beside its track to its position on the track.
        brush.line(x, y, spot.x, spot.y).stroke(paint.edge, 1.5);
        (isDirected
          ? brush.circle(spot.x, spot.y, 3)
          : brush.shape(ARROWHEAD, spot.x, spot.y, 5, spot.angle)
        ).fill(paint.edge);
      } else if (!isDirected && !message.isLost) {
        drawNose(brush, plate, paint.edge);
      }
    });
  }
}

/** Draws the plates in reverse order, so that the first ones end up on top. */
export function drawPlates(brush: Brush, { plates, look, layout }: Drawing): void {
  for (const plate of plates.filter(({ lines }) => lines.length > 0).reverse()) {
    const { message } = plate;
    brush.faded(look.playing ? (message.opacity ?? 1) : 1, () =>
      drawPlate(brush, plate, paintOf(brush, message), message, layout.labelSize),
    );
  }
}

export function drawPlate(
  brush: Brush,
  plate: Label & Disc,
  paint: Paint,
  style: Style,
  size: number,
): void {
  const { theme } = brush;
  const { lines } = plate;
  const { x, y, w, h } = boxAround(plate);
  const isLost = style.isLost || style.isDoomed;
  const isHollow = isLost || style.isReply;
  brush.box(x, y, w, h, Math.min(plate.r, CORNER_MAX));
  if (style.isDuplicate) {
    // A duplicated message has a second outline.
    brush.stroke(paint.edge, 8).stroke(theme.ground, 5);
  }
  brush.fill(isHollow ? theme.surface : paint.fill);
  if (isHollow) {
    brush.stroke(paint.edge, 2);
  }
  const ink = isLost ? paint.edge : isHollow ? theme.ink : paint.ink;
  brush.font("center", 700, size);
  for (const [place, line] of lines.entries()) {
    brush.text(line, plate.x, plate.y + (place - (lines.length - 1) / 2) * (size + 3), ink);
  }
  if (style.isHeld) {
    drawPauseBadge(brush, x + w - 1, y + 1, 5);
  }
}

function paintOf({ theme }: Brush, message: Message): Paint {
  const { isLost, isDoomed, term = 0, from, to, kind } = message;
  if (isLost || isDoomed) {
    return theme.danger;
  }
  // A snapshot travels in the colour of its card.
  return from < 0 || to < 0 || kind === "install_snapshot" ? theme.client : termPaint(theme, term);
}

/** Draws a tip on the front edge of a plate, so that a still picture shows the direction of travel. */
function drawNose(brush: Brush, { spot, x, y, r, halfWidth }: Plate, colour: string): void {
  const [cos, sin] = [Math.cos(spot.angle), Math.sin(spot.angle)];
  const corner = Math.min(r, CORNER_MAX);
  const isInside = (reach: number) =>
    Math.hypot(
      Math.max(0, Math.abs(spot.x + cos * reach - x) - halfWidth + corner),
      Math.max(0, Math.abs(spot.y + sin * reach - y) - r + corner),
    ) <= corner;
  let reach = 0;
  while (isInside(reach)) {
    reach += 1;
  }
  brush.shape(NOSE, spot.x + cos * reach, spot.y + sin * reach, 1, spot.angle).fill(colour);
}
