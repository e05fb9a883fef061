/** Chooses and measures the text of each message: its sentences, its brief label, or none. */
import type { Brush } from "../../canvas/brush.js";
import { halves, lettersIn, wrapped } from "../../canvas/lines.js";
import type { Message } from "../../scene/scene.js";
import type { Picture } from "../drawing.js";
import { type Layout, LINKED_MAX, PHONE_WIDTH } from "../layout.js";
import type { PlacedMessage } from "./flight.js";
import { gutterWidth } from "./gutter.js";
import type { Label, PlateRequest } from "./plates.js";
import { isClientLink, isSameLink } from "./tracks.js";

/** The radius of a heartbeat, and of any other message without room for its label. */
export const QUIET_DOT = 4;
const DOT_RADIUS = 6;
/** The greatest number of labels at one time. Further messages are dots. */
const LABELS_MAX = 10;
/** If more messages than this could speak, a sender says the same sentence only once. */
const FEW = 4;
const SPEECHES_MAX = 5;
/** A message that will be lost is placed after the other lit ones. */
const DOOMED_RANK = 3.5;
/** The distance between neighbours below which a sentence is said once. */
const TIGHT_SPACING = 125;
/** A line is split from `most` times the font's size on, or from `least` if it takes this `share` of a link. */
const LINE = { least: 8, most: 17, share: 0.53, cutAt: 25 };
/** The number of characters up to which a line counts as short. */
const SHORT_LINE = 16;
/**
 * The widths of a line in rows. A wide one takes a share of a phone's stage, or else a multiple of the
 * gutter. A narrow one takes a share of the gutter.
 */
const IN_ROWS = { ofPhone: 0.5, wide: 1.5, narrow: 0.78 };
/** The greatest number of lines of a sentence in rows. */
const LINES_MAX = { captioned: 5, alone: 4, shared: 2 };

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
      isFollowed: false,
      mayRepeat: true,
    }));
  }
  const speeches = speechesOf(
    picture,
    flight.map(({ message }) => message),
  );
  const isLit = (message: Message) => look.spotlight?.lights(message) ?? false;
  const rank = ({ message }: PlacedMessage) =>
    message.isDoomed
      ? DOOMED_RANK
      : (speeches.has(message) ? 0 : isLit(message) ? 1 : 2) * 2 + Number(isRoutine(message));
  const isRows = layout.kind === "rows";
  const isPhoneRows = isRows && layout.width < PHONE_WIDTH;
  // A tall label in the gutter of a phone would hide the lanes and the arrowheads of the others.
  const prominent = flight.filter(({ message }) => isLit(message) || speeches.has(message));
  const onPhone = prominent.length > 1 ? "shared" : "alone";
  // A caption may quote an append's question, which takes five lines together with its entries.
  const linesMax = LINES_MAX[isPhoneRows ? onPhone : look.hasCaption ? "captioned" : "alone"];
  let labelled = 0;
  return flight
    .toSorted((a, b) => rank(a) - rank(b))
    .map((placed) => {
      const { message } = placed;
      // The evidence of a harm fills the gutter of a phone.
      const givesWay = isPhoneRows && picture.scene.harm && !isLit(message);
      const measure = (lines: readonly string[] = []) =>
        givesWay || labelled >= LABELS_MAX ? [] : formsOf(brush, layout, placed, lines);
      const spoken = speeches.get(message);
      const sentences = [spoken, spoken && isRows ? message.speech?.brief : undefined]
        .flatMap((lines) => measure(lines))
        .filter(({ lines }) => !isRows || lines.length <= linesMax || !message.label?.length)
        .map((label) => ({ ...label, asks: message.speech?.asks, isSentence: true }));
      const labels = [...sentences, ...measure(message.label)];
      labelled += Math.min(1, labels.length);
      const dot = message.label?.length === 0 && !isLit(message) ? QUIET_DOT : DOT_RADIUS;
      // A lesson's step relies on its messages' sentences, and the narrator does not.
      const isFollowed = isLit(message) && !look.spotlight?.about.length;
      const isNeeded = isLit(message) && !isFollowed && sentences.length > 0;
      const mayRepeat = isLit(message) || !isRows || !layout.style.rows.sharesLabels;
      return { placed, labels, dot, isNeeded, isFollowed, mayRepeat };
    });
}

function isRoutine({ kind, isDoomed }: Message): boolean {
  return !isDoomed && (kind === "heartbeat" || kind === "append_accepted");
}

/** Returns the sentences of the messages that a text is about, or of the few that are on a paused stage. */
function speechesOf({ scene, look, layout }: Picture, messages: readonly Message[]) {
  const { spotlight } = look;
  const notable = messages.filter((message) => !isRoutine(message));
  const few = !look.playing && !scene.harm && notable.length <= FEW ? notable : [];
  const lit = messages.filter((message) => spotlight?.lights(message));
  const chosen = spotlight?.about.length || lit.length > 0 ? lit : few;
  const isPhone = layout.width < PHONE_WIDTH;
  // On a phone, the gaps between machines are too narrow for a sentence.
  const isCramped = isPhone && layout.kind === "disk";
  const mayRepeat = chosen.length <= FEW && layout.spacing >= TIGHT_SPACING;
  const speeches = new Map<Message, readonly string[]>();
  const spoken = new Set<string>();
  for (const message of chosen.toSorted((a, b) => Number(isRoutine(a)) - Number(isRoutine(b)))) {
    const { speech, from } = message;
    // A routine message speaks only at a step's moment, if nothing more notable shares its way, or if it asks about an entry.
    const isOutshone =
      !spotlight?.strength ||
      chosen.some((other) => isSameLink(other, message) && !isRoutine(other));
    if (!speech || (isRoutine(message) && speech.asks === undefined && isOutshone)) {
      continue;
    }
    const { lines } = speech;
    const fits =
      speeches.size < SPEECHES_MAX && (!isCramped || lettersIn(lines.join()) <= SHORT_LINE);
    if (fits && (mayRepeat || !spoken.has(`${from} ${lines}`))) {
      spoken.add(`${from} ${lines}`);
      speeches.set(message, lines);
    }
  }
  return speeches;
}

/** Returns the ways to break a text into lines, best first. In rows, a wide one may fit between two logs. */
function formsOf(
  brush: Brush,
  layout: Layout,
  { message, ids }: PlacedMessage,
  texts: readonly string[],
): Label[] {
  if (texts.length === 0) {
    return [];
  }
  const size = layout.labelSize;
  brush.font("center", 700, size);
  const lines = texts
    .map((line, at) => (at === 0 && ids.length > 1 ? `${line} ×${ids.length}` : line))
    .map((line) => brush.fitted(line, LINE.cutAt * size));
  if (layout.kind !== "rows") {
    const isLong = (width: number) =>
      width > LINE.most * size ||
      (width > LINE.share * layout.spacing && width > LINE.least * size);
    const parts = lines.map((line) => (isLong(brush.width(line)) ? halves(line) : [line]));
    // A line that is no wider than another line's half gains nothing by being split.
    const room = Math.max(...parts.flat().map((part) => brush.width(part)));
    const halved = lines.flatMap((line, at) =>
      brush.width(line) <= room ? line : (parts[at] ?? []),
    );
    return [measured(brush, halved, size)];
  }
  const gutter = gutterWidth(layout);
  const wide = Math.max(
    IN_ROWS.wide * gutter,
    layout.width < PHONE_WIDTH ? IN_ROWS.ofPhone * layout.width : 0,
  );
  const wrap = (parts: readonly string[], room: number) =>
    parts.flatMap((part) => wrapped(brush, part, room));
  // The way from the client to the first row is short, but has room at its side.
  const flat = isClientLink(message) ? [lines.join(" ")] : lines;
  return [
    ...(layout.style.rows.hasWideLabels ? [wrap(flat, wide)] : []),
    wrap(lines, IN_ROWS.narrow * gutter),
  ]
    .filter((form, at, forms) => form.length !== forms[at - 1]?.length)
    .map((form) => measured(brush, form, size));
}

/** Returns the size of the box around some lines. */
export function measured(brush: Brush, lines: readonly string[], size: number): Label {
  const r = (lines.length * (size + 3) + 7) / 2;
  const width = Math.max(...lines.map((line) => brush.font("center", 700, size).width(line)));
  return { lines, r, halfWidth: Math.max(r, (width + size) / 2) };
}
