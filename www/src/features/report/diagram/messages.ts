/**
 * Draws the messages in the visible span, normally in the colour of their sender's term. If there
 * are too many, draws a sample that stays the same during panning.
 */
import words from "../../../../../src/text/en/report.json" with { type: "json" };
import { duration } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { sampleStep } from "../../../model/world/sorted.js";
import { termPaint } from "../../../picture/canvas/palette.js";
import type { Rect } from "../../../picture/paint/layout.js";
import { signed } from "../model/descriptions.js";
import { lateness } from "../model/lanes.js";
import type { Message } from "../run.js";
import type { Pen } from "./pen.js";
import { BAND, hidesClients } from "./rows.js";

/**
 * Thresholds for the level of detail, in pixels of diagram width per message. Sampling leaves about
 * `drawn` pixels or more for each message, and `lost` for each lost message. With at least `bold`
 * pixels each, messages are drawn in bold. With at least `named`, ordinary messages get labels too,
 * and not only lost and late ones. A message with a short label of its own needs only
 * `labelled`.
 */
const ROOM = { drawn: 1, lost: 4, bold: 7, labelled: 10, named: 16 };
/** The dash pattern of an inferred message. */
const GUESSED = [4, 4];
const MARKS = {
  cut: words.mark_cut,
  dropped: words.mark_dropped,
  down: words.mark_down,
  unknown: words.mark_unknown,
};

/** A message to draw, with its index in the run's messages. */
interface Stroke {
  readonly at: number;
  readonly message: Message;
  readonly way: Rect;
}

export class MessagesInSight {
  /**
   * The sampling interval: about one in this many messages is drawn. Lost messages are sampled
   * separately, and this is the larger of the two intervals.
   */
  readonly every: number;
  readonly #pen: Pen;
  readonly #drawn: Stroke[] = [];
  /** The available width per drawn message, in pixels. */
  readonly #room: number;

  constructor(pen: Pen) {
    const { messages, nodes } = pen.lanes.run;
    const isRpcOnly = hidesClients(pen.lanes.run) && !pen.look.allClients;
    const { from_us, to_us } = pen.look.span;
    const [lost, others]: [number[], number[]] = [[], []];
    for (let at = 0; at < messages.length; at += 1) {
      const it = messages[at];
      if (!it || it.sent_us > to_us) {
        break;
      }
      if (isRpcOnly && Math.max(it.from, it.to) >= nodes.length) {
        continue;
      }
      if ((it.arrived_us ?? it.sent_us) >= from_us && endInSight(pen, it) !== "neither") {
        (it.lost ? lost : others).push(at);
      }
    }
    const width = Math.max(1, pen.right - pen.left);
    this.#pen = pen;
    this.every = Math.max(
      this.#sample(others, width / ROOM.drawn),
      this.#sample(lost, width / ROOM.lost),
    );
    this.#room = width / this.#drawn.length;
  }

  drawWays(): void {
    const pen = this.#pen;
    const { ctx, theme, lanes, look } = pen;
    const isBold = this.#room >= ROOM.bold;
    // The message of the current step stands out from paler ones.
    const isStepShown =
      !look.causes && lanes.run.failure?.steps[look.step ?? -1]?.message !== undefined;
    const strength = Math.max(0.22, Math.min(isStepShown ? 0.5 : 1, this.#room / ROOM.bold / 1.5));
    for (const { at, message, way } of this.#drawn) {
      const side = look.causes?.sideOf(message);
      const isAside = look.causes ? !side : this.#isOfClient(message);
      const own = termPaint(theme, lanes.roleAt(message.from, message.sent_us)?.term ?? 0);
      const { edge } = side
        ? { past: theme.accent, future: theme.success }[side]
        : isAside
          ? theme.plain
          : own;
      const [x, y] = [way.x + way.w, way.y + way.h];
      ctx.globalAlpha = strength * (isAside ? 0.3 : 1);
      const dash = message.guessed ? GUESSED : undefined;
      pen.line(way.x, way.y, x, y, edge, isBold && !isAside ? 1.5 : 1, dash);
      if (isBold && message.arrived_us !== undefined && endInSight(pen, message) !== "start") {
        pen.dot(x, y - 2 * Math.sign(way.h), 3, edge);
      }
      pen.noteStroke({ kind: "message", at }, way);
    }
    ctx.globalAlpha = 1;
  }

  /**
   * Draws the top layer: the last message that the failing replica received, the selected message,
   * the marks of lost messages, and the labels that fit.
   */
  drawWords(): void {
    const pen = this.#pen;
    const { theme, look, lanes } = pen;
    const picked = look.picked?.kind === "message" && lanes.run.messages[look.picked.at];
    if (lanes.trigger && !look.causes) {
      const { x, y, w, h } = wayOf(pen, lanes.trigger);
      pen.line(x, y, x + w, y + h, theme.danger.edge, 2.5);
    }
    if (picked) {
      const { x, y, w, h } = wayOf(pen, picked);
      pen.line(x, y, x + w, y + h, theme.ground, 7);
      pen.line(x, y, x + w, y + h, theme.ink, 3, picked.guessed ? GUESSED : undefined);
      pen.dot(x + w, y + h, 5, picked.lost ? theme.danger.edge : theme.ink);
    }
    const isBold = this.#room >= ROOM.bold;
    for (const { at, way, message } of this.#drawn.filter(({ message }) => message.lost)) {
      const [x, y, r] = [way.x + way.w, way.y + way.h, isBold ? 3.5 : 2.5];
      const cross = { x: x - r, y: y - r, w: 2 * r, h: 2 * r };
      if (message.guessed) {
        pen.font(isBold ? 13 : 11, 700);
        pen.text("?", x - r, y, theme.danger.edge);
      } else {
        pen.line(x - r, y - r, x + r, y + r, theme.danger.edge, isBold ? 2 : 1);
        pen.line(x - r, y + r, x + r, y - r, theme.danger.edge, isBold ? 2 : 1);
      }
      pen.take(cross);
      pen.note({ kind: "message", at }, cross);
    }
    const marked = this.#drawSteps();
    if (!isBold) {
      return;
    }
    pen.font(11);
    // Label a very late message first, because only one end of its line is drawn.
    const isLate = ({ message }: Stroke) => endInSight(pen, message) !== undefined;
    const all = this.#drawn
      .filter(({ at }) => !marked.includes(at))
      .reverse()
      .sort((a, b) => Number(isLate(b)) - Number(isLate(a)));
    for (const drawn of all) {
      const { at, message, way } = drawn;
      const { lost } = message;
      const text = signed(labelOf(pen, message), message.guessed);
      const aside = lost ? 9 : -pen.width(text) / 2;
      // Try several positions, since the middle of the line may be covered by a band.
      const places = (lost ? [1] : [0.5, 0.22, 0.78]).map(
        (share) => [way.x + share * way.w + aside, way.y + share * way.h] as const,
      );
      if (isLate(drawn)) {
        places.unshift([way.x - pen.width(text) - 4, way.y + way.h / 4]);
      }
      const hasRoom = isLate(drawn) || this.#room >= (message.label ? ROOM.labelled : ROOM.named);
      const isNamed = lost || (hasRoom && !this.#isOfClient(message));
      const place = isNamed && places.find((it) => pen.isFree(text, ...it));
      if (place) {
        pen.note(
          { kind: "message", at },
          pen.label(text, ...place, lost ? theme.danger.edge : theme.muted),
        );
      }
    }
  }

  /**
   * Draws the current step's message in bold, with its label, or else the messages of all the
   * failure's steps. Returns their indices.
   */
  #drawSteps(): number[] {
    const pen = this.#pen;
    const { theme, lanes, look } = pen;
    const steps = lanes.run.failure?.steps ?? [];
    const current = steps[look.step ?? -1];
    const marks = (current?.message === undefined ? steps : [current]).flatMap(
      ({ message: at = -1, is_culprit }) => {
        const message = lanes.run.messages[at];
        const isInSight =
          message &&
          pen.stretch(message.sent_us, message.arrived_us ?? message.sent_us, 0, 0) &&
          endInSight(pen, message) !== "neither";
        return isInSight
          ? {
              at,
              message,
              way: wayOf(pen, message),
              paint: is_culprit ? theme.danger : theme.accent,
            }
          : [];
      },
    );
    for (const { way, paint } of marks) {
      const { x, y, w, h } = way;
      pen.line(x, y, x + w, y + h, theme.ground, 7);
      pen.line(x, y, x + w, y + h, paint.edge, 3.5);
      pen.dot(x + w, y + h, 5, paint.edge);
    }
    pen.font(13, 700);
    for (const { at, message, way, paint } of marks.toReversed()) {
      const short = labelOf(pen, message);
      const full = message.label || message.lost ? `${message.kind}: ${short}` : short;
      const text = pen.width(full) < (pen.right - pen.left) / 2 ? full : short;
      const width = pen.width(text);
      // Beside a short line, which the label would hide, and otherwise on it.
      const aside = way.w < width / 3 ? width + 12 : width / 2;
      const places = [0.5, 0.7, 0.3, 0.85, 0.15, 0.6, 0.4, 0.95, 0.05].map((share) => {
        const x = Math.min(way.x + share * way.w - aside, pen.right - width - 4);
        return [Math.max(pen.left + 4, x), way.y + share * way.h] as const;
      });
      const place =
        places.find((it) => pen.isFree(text, ...it)) ?? (marks.length === 1 && places[0]);
      if (place) {
        pen.note({ kind: "message", at }, pen.label(text, ...place, paint.ink, paint.fill));
      }
    }
    // Keep the other labels off these lines.
    for (const { x, y, w, h } of marks.map(({ way }) => way)) {
      for (let share = 0; share <= 1; share += 1 / 32) {
        pen.take({ x: x + share * w - 2, y: y + share * h - 2, w: 4, h: 4 });
      }
    }
    return marks.map(({ at }) => at);
  }

  /**
   * True if the message is from or to a client, and the run has operations. The operations already
   * show what the clients did, so such messages can be drawn pale.
   */
  #isOfClient({ from, to }: Message): boolean {
    const { nodes, operations } = this.#pen.lanes.run;
    return operations.length > 0 && Math.max(from, to) >= nodes.length;
  }

  #sample(places: readonly number[], most: number): number {
    const every = sampleStep(places.length, most);
    for (const at of places) {
      // Sample by hash, because every n-th message might always be on the same link.
      const message =
        (Math.imul(at, 0x9e3779b1) >>> 0) * every < 2 ** 32 && this.#pen.lanes.run.messages[at];
      if (message) {
        this.#drawn.push({ at, message, way: wayOf(this.#pen, message) });
      }
    }
    return every;
  }
}

function labelOf(pen: Pen, message: Message): string {
  const kind = message.label?.slice(0, 40) ?? message.kind.slice(0, 24);
  const end = endInSight(pen, message);
  if (!end) {
    return message.lost ? MARKS[message.lost] : kind;
  }
  const late = duration(lateness(pen.lanes.run, message) ?? 0);
  return say(end === "start" ? words.mark_arrives_late : words.mark_sent_early, { kind, late });
}

/**
 * For a late message that takes longer than the visible time span, returns which of its ends is
 * visible: `start`, `end` or `neither`. Returns `undefined` for any other message. Only that end is
 * drawn, since the full line would be almost horizontal.
 */
function endInSight({ lanes, look }: Pen, message: Message) {
  const { from_us, to_us } = look.span;
  const lateUs = lateness(lanes.run, message) ?? 0;
  if (lateUs <= to_us - from_us) {
    return undefined;
  }
  const { sent_us } = message;
  return sent_us >= from_us ? "start" : sent_us + lateUs <= to_us ? "end" : "neither";
}

/**
 * Returns a message's line, from the edge of the sender's band to the edge of the receiver's. A
 * message that never arrives gets only a stub at its sender. A message that is late by more than
 * the visible span gets only a stub at its visible end.
 */
function wayOf(pen: Pen, message: Message): Rect {
  const { from, to, sent_us, arrived_us } = message;
  const { byLane, between } = pen.rows;
  const [start = between, end = between] = [byLane[from]?.y, byLane[to]?.y];
  const down = end < start ? -1 : 1;
  const [x, y] = [pen.x(sent_us), start + (down * BAND) / 2];
  const inSight = endInSight(pen, message);
  if (arrived_us === undefined || inSight === "start") {
    const room = Math.max(6, (pen.rows.byLane[from]?.height ?? 0) - BAND - 6);
    return { x, y, w: 8, h: down * Math.min(30, room, 6 + Math.abs(end - start) / 14) };
  }
  if (inSight === "end") {
    const h = down * Math.max(6, Math.min(44, Math.abs(end - start) - 2 * BAND));
    return { x: pen.x(arrived_us) - 36, y: end - (down * BAND) / 2 - h, w: 36, h };
  }
  return { x, y, w: pen.x(arrived_us) - x, h: start === end ? 6 : end - start - down * BAND };
}
