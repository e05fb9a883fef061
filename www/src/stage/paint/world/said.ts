/** Where there is room for words, a message says what it is: `x=7`, `vote?`, `yes`. A heartbeat is a heart. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { MessageKind } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { fit, TEXT_MIN } from "../../../canvas/canvas-text.js";
import { type Paint, termPaint } from "../../../canvas/palette.js";
import type { Flight, PlacedMessage } from "./flight.js";
import type { MessageStyle } from "./messages.js";
import type { Spot } from "./tracks.js";

/** Of more messages than these nobody reads each. */
export const SAID_MAX = 32;
/** And smaller ones have no room. */
export const SAID_RADIUS = 9;
/** Whoever learns gets them even on a phone. */
export const SAID_RADIUS_PLAIN = 7;
const WIDTH_MAX = 96;
const TAIL = 44;
const HEART = "M0,.9 C-1.7,-.2 -.8,-1.3 0,-.4 C.8,-1.3 1.7,-.2 0,.9";

/** What a message says by its kind alone; `undefined` if it says what it carries. */
const WORDS: Record<MessageKind, string | undefined> = {
  request_vote: words.says_request_vote,
  vote_granted: words.says_vote_granted,
  vote_denied: words.says_vote_denied,
  heartbeat: "♥",
  append_entries: undefined,
  append_accepted: "✓",
  append_rejected: "✕",
  client_request: undefined,
  client_answer: "✓",
  client_redirect: words.says_client_redirect,
  request_pre_vote: words.says_request_pre_vote,
  pre_vote_granted: words.says_pre_vote_granted,
  pre_vote_denied: words.says_pre_vote_denied,
  install_snapshot: words.snapshot,
  snapshot_received: "✓",
  read_index: words.says_read_index,
  read_index_answer: words.says_read_index_answer,
  timeout_now: words.says_timeout_now,
  fetch_log: words.says_fetch_log,
  fetched_entries: undefined,
  fetched_snapshot: words.snapshot,
};
/** Those that say no, or only try. */
const HOLLOW: readonly MessageKind[] = [
  "vote_denied",
  "append_rejected",
  "request_pre_vote",
  "pre_vote_granted",
  "pre_vote_denied",
  "append_accepted",
  "snapshot_received",
];

/** Draws the messages; `carried` is what one carries, in a few characters. */
export function drawSaid(
  brush: Brush,
  flight: Flight,
  { tails, radius }: Pick<MessageStyle, "tails" | "radius">,
  carried: (id: number) => string,
): void {
  const { theme } = brush;
  const size = Math.max(TEXT_MIN, Math.min(14, radius * 1.4));
  for (const message of flight) {
    const { id, kind, x, y } = message;
    const paint = termPaint(theme, message.term);
    brush.faded(message.opacity, () => {
      if (tails && !message.held) {
        drawTail(brush, paint, message, kind === "heartbeat" ? 0.5 : 1);
      }
      if (kind === "heartbeat") {
        brush.shape(HEART, x, y, 8).fill(paint.fill).stroke(theme.ground, 1.5);
      } else {
        drawPlate(brush, paint, message, WORDS[kind] ?? carried(id), size);
      }
    });
  }
}

/** Where it comes from: a streak that fades away behind it. */
function drawTail(brush: Brush, paint: Paint, { x, y, angle }: Spot, strength: number): void {
  const length = TAIL * strength;
  const [endX, endY] = [x - Math.cos(angle) * length, y - Math.sin(angle) * length];
  const fade = brush.ctx.createLinearGradient(endX, endY, x, y);
  fade.addColorStop(0, "transparent");
  fade.addColorStop(1, paint.edge);
  brush.line(endX, endY, x, y, "round").stroke(fade, 5 * strength);
}

function drawPlate(brush: Brush, paint: Paint, message: PlacedMessage, text: string, size: number) {
  const { theme } = brush;
  const { x, y, kind } = message;
  const hollow = HOLLOW.includes(kind);
  brush.font("center", 700, size);
  const said = fit(brush.ctx, text, WIDTH_MAX);
  const height = size + 9;
  const width = Math.max(height, brush.width(said) + size + 2);
  brush.box(x - width / 2, y - height / 2, width, height, height / 2);
  brush.fill(hollow ? theme.surface : paint.fill).stroke(hollow ? paint.edge : theme.ground, 2);
  brush.text(said, x, y, hollow ? theme.ink : paint.ink);
}
