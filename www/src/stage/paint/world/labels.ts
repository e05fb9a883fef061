/** Chooses and measures the text of each message: its sentences, its brief label, or none. */
import type { Brush } from "../../../canvas/brush.js";
import { halves } from "../../../canvas/canvas-text.js";
import type { Message } from "../../scene/scene.js";
import type { Picture } from "../drawing.js";
import { type Layout, LINKED_MAX, PHONE_WIDTH } from "../layout.js";
import { wrapped } from "../lesson/tags.js";
import type { PlacedMessage } from "./flight.js";
import type { Label, PlateRequest } from "./plates.js";

/** The radius of a heartbeat, and of any other message without room for its label. */
export const QUIET_DOT = 4;
const DOT_RADIUS = 6;
/** The greatest number of labels at one time. Further messages are dots. */
const LABELS_MAX = 10;
/** If more messages than this could speak, a sender says the same sentence only once. */
const FEW = 4;
const SPEECHES_MAX = 5;
/** The distances between neighbours below which a sentence is said once, and from which its long form is used. */
const SPACING = { tight: 125, roomy: 260 };
/** A line is split from `most` times the font's size on, or from `least` if it takes this `share` of a link. */
const LINE = { least: 8, most: 17, share: 0.53, cutAt: 25 };
/** The number of characters up to which a line counts as short. */
const SHORT_LINE = 16;
/** The room between two rows of logs that a label of two lines needs. */
const BETWEEN_ROWS = 40;
/** The width of a line beside rows, as a share of their gutter. */
const IN_GUTTER = { short: 0.5, long: 0.75, betweenRows: 1.5, phoneMargin: 14 };

/** Returns the labels of each message, best first. The messages that a text is about come first. */
export function labelMessages(
  brush: Brush,
  picture: Picture,
  flight: readonly PlacedMessage[],
): PlateRequest[] {
  const { look, layout } = picture;
  const isCrowd = layout.count > LINKED_MAX;
  if (look.isFast || isCrowd) {
    return flight.map((placed) => ({
      placed,
      labels: [],
      dot: isCrowd || placed.message.label?.length === 0 ? QUIET_DOT : DOT_RADIUS,
      isNeeded: false,
    }));
  }
  const speeches = speechesOf(
    picture,
    flight.map(({ message }) => message),
  );
  const isLit = (message: Message) => look.spotlight?.lights(message) ?? false;
  const rank = ({ message }: PlacedMessage) =>
    (speeches.has(message) ? 0 : isLit(message) ? 1 : 2) * 2 + Number(isRoutine(message));
  // The evidence of a harm fills the gutter of a phone.
  const isGutterFull = picture.scene.harm && layout.kind === "rows" && layout.width < PHONE_WIDTH;
  let labelled = 0;
  return flight
    .toSorted((a, b) => rank(a) - rank(b))
    .map((placed) => {
      const { message, ids } = placed;
      const measure = (lines: readonly string[] = [], asks?: number) => {
        const counted =
          ids.length > 1
            ? lines.map((line, at) => (at === 0 ? `${line} ×${ids.length}` : line))
            : lines;
        return lines.length > 0 && labelled < LABELS_MAX && (isLit(message) || !isGutterFull)
          ? [{ ...labelOf(brush, layout, counted), asks }]
          : [];
      };
      const labels = [
        ...measure(speeches.get(message), message.speech?.asks),
        ...measure(message.label),
      ];
      labelled += Math.min(1, labels.length);
      const dot = message.label?.length === 0 && !isLit(message) ? QUIET_DOT : DOT_RADIUS;
      return { placed, labels, dot, isNeeded: isLit(message) && speeches.has(message) };
    });
}

function isRoutine({ kind }: Message): boolean {
  return kind === "heartbeat" || kind === "append_accepted";
}

/** Returns the sentences of the messages that a step is about, or of the few that are on a paused stage. */
function speechesOf({ scene, look, layout }: Picture, messages: readonly Message[]) {
  const { spotlight } = look;
  const notable = messages.filter((message) => !isRoutine(message));
  const few = !look.playing && !scene.harm && notable.length <= FEW ? notable : [];
  const chosen = spotlight?.about.length
    ? messages.filter((message) => spotlight.lights(message))
    : few;
  const isPhone = layout.width < PHONE_WIDTH;
  const isRoomy = layout.kind === "rows" ? !isPhone : layout.spacing >= SPACING.roomy;
  // On a phone, the gutter and the gaps between machines are too narrow for a sentence.
  const isCramped =
    isPhone && (layout.kind === "disk" || (layout.kind === "rows" && !hasRoomBetweenRows(layout)));
  const mayRepeat = chosen.length <= FEW && layout.spacing >= SPACING.tight;
  const speeches = new Map<Message, readonly string[]>();
  const spoken = new Set<string>();
  for (const message of chosen.toSorted((a, b) => Number(isRoutine(a)) - Number(isRoutine(b)))) {
    const { speech, from, to } = message;
    // A routine message speaks only at a step's moment, if nothing more notable shares its way, or if it asks about an entry.
    const isOutshone =
      !spotlight?.strength ||
      chosen.some((other) => other.from === from && other.to === to && !isRoutine(other));
    if (!speech || (isRoutine(message) && speech.asks === undefined && isOutshone)) {
      continue;
    }
    const lines = (isRoomy && speech.roomy) || speech.lines;
    const fits = speeches.size < SPEECHES_MAX && (!isCramped || lines.join().length <= SHORT_LINE);
    if (fits && (mayRepeat || !spoken.has(`${from} ${lines}`))) {
      spoken.add(`${from} ${lines}`);
      speeches.set(message, lines);
    }
  }
  return speeches;
}

function labelOf(brush: Brush, layout: Layout, texts: readonly string[]): Label {
  const size = layout.labelSize;
  brush.font("center", 700, size);
  const lines = texts
    .map((line) => brush.fitted(line, LINE.cutAt * size))
    .flatMap((line) => {
      if (layout.kind === "rows") {
        return wrapped(brush, line, gutterRoom(layout, line));
      }
      const width = brush.width(line);
      const isLong =
        width > LINE.most * size ||
        (width > LINE.share * layout.spacing && width > LINE.least * size);
      return isLong ? halves(line) : [line];
    });
  return measured(brush, lines, size);
}

/** Returns the size of the box around some lines. */
export function measured(brush: Brush, lines: readonly string[], size: number): Label {
  const r = (lines.length * (size + 3) + 7) / 2;
  const width = Math.max(...lines.map((line) => brush.font("center", 700, size).width(line)));
  return { lines, r, halfWidth: Math.max(r, (width + size) / 2) };
}

/** Returns the width of a line beside the rows. A short text is kept narrow, so that two fit side by side. */
function gutterRoom(layout: Layout, line: string): number {
  const [seat] = layout.replicas;
  const gutter = seat ? seat.x - seat.r : 0;
  if (layout.width < PHONE_WIDTH) {
    return hasRoomBetweenRows(layout) ? layout.width / 2 : gutter - IN_GUTTER.phoneMargin;
  }
  if (hasRoomBetweenRows(layout) && layout.count <= 3) {
    return IN_GUTTER.betweenRows * gutter;
  }
  return (line.length <= SHORT_LINE ? IN_GUTTER.short : IN_GUTTER.long) * gutter;
}

function hasRoomBetweenRows({ logs, isLesson }: Layout): boolean {
  return isLesson && logs !== undefined && logs.rowHeight - logs.cellHeight >= BETWEEN_ROWS;
}
