/** Draws a client in a lesson: a card with its name, and the state of its latest request. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { ClientView, Notice } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import { commandText, outcomeText, spaced } from "../../../text/message-words.js";
import { clientName } from "../../../text/names.js";
import { say } from "../../../text/say.js";
import { PERSON } from "../../../wasm/person.js";
import { isBroken } from "../../harm/find.js";
import { drawTorn } from "../harm/signs.js";
import { boxAround, type Disc, discIn } from "../layout.js";
import type { Picture } from "../stage.js";

/** The minimum width at which a client's card shows the number of attempts. */
const WIDE = 180;
/** A head and shoulders. `packaging/first-picture.mjs` has the same shape. */
export const PERSON_SHAPE =
  "M-.45,-.5 a.45,.45 0 0 0 .9,0 a.45,.45 0 0 0 -.9,0 M-.9,.95 a.9,.8 0 0 1 1.8,0 z";

/**
 * Draws a client's card. `ending` is the notice with which its latest request ended. If the user
 * plays a replica, the card is not labelled as the user.
 */
export function drawClientCard(
  brush: Brush,
  seat: Disc,
  client: ClientView,
  ending: Notice | undefined,
  { plain, harm, view }: Picture,
) {
  const { theme } = brush;
  const { x, y, w, h } = boxAround(seat);
  const own = plain?.playsReplica ? words.card_client : words.card_you;
  const name = client.id === PERSON ? own : clientName(client.id);
  const [left, size] = [x + 1.55 * seat.r, Math.max(TEXT_MIN, Math.round(0.48 * seat.r))];
  if (harm?.lost?.client === client.id) {
    brush.bar(x, y, w, h, theme.ground);
    brush.shape(PERSON_SHAPE, x + 0.65 * seat.r, y + 0.32 * h, 0.45 * seat.r).fill(theme.ink);
    brush
      .font("center", 700, size)
      .squeezed(name, x + 0.65 * seat.r, y + 0.78 * h, theme.ink, 1.4 * seat.r);
    drawTorn(brush, discIn({ x: left, y: y + 3, w: x + w - left, h: h - 6 }), harm.lost.command);
    return;
  }
  const state = stateOf(client, ending, w >= WIDE);
  drawCard(brush, seat, { name, state, isAway: client.away }, harm !== undefined || isBroken(view));
}

/** The texts on a client's card. */
export interface Card {
  readonly name: string;
  readonly state:
    | { readonly kind: "waiting" | "done" | "failed"; readonly text: string }
    | undefined;
  readonly isAway?: boolean;
}

/** Draws a card. Beside a harm, an answer is not coloured as a success. */
export function drawCard(
  brush: Brush,
  seat: Disc,
  { name, state, isAway }: Card,
  isHarmed: boolean,
) {
  const { theme } = brush;
  const { x, y, w, h } = boxAround(seat);
  const [left, size] = [x + 1.55 * seat.r, Math.max(TEXT_MIN, Math.round(0.48 * seat.r))];
  brush
    .box(x, y, w, h, 0.5 * seat.r)
    .fill(theme.surface)
    .stroke(theme.ink, 2, isAway ? [4, 4] : []);
  brush.shape(PERSON_SHAPE, x + 0.85 * seat.r, seat.y, 0.45 * seat.r).fill(theme.ink);
  brush
    .font("left", 700, size)
    .text(name, left, state ? seat.y - 0.38 * seat.r : seat.y, theme.ink);
  if (state) {
    const done = isHarmed ? theme.ink : theme.success.edge;
    const colour = { waiting: theme.muted, done, failed: theme.danger.edge }[state.kind];
    const room = x + w - left - 0.3 * seat.r;
    brush.font("left", 700, Math.max(TEXT_MIN, Math.round(0.55 * seat.r)));
    // The text is squeezed a little before it is cut short.
    brush.squeezed(
      brush.fitted(spaced(state.text), 1.5 * room),
      left,
      seat.y + 0.36 * seat.r,
      colour,
      room,
    );
  }
}

function stateOf({ current }: ClientView, ending: Notice | undefined, isWide: boolean) {
  if (current) {
    const { operation, attempts: tries } = current;
    const state =
      "get" in operation
        ? say(words.card_reading, { key: operation.get.key })
        : say(words.card_saving, { command: commandText(operation) });
    const text = tries > 1 && isWide ? say(words.card_try, { state, tries }) : `${state} …`;
    return { kind: "waiting", text } as const;
  }
  const what = ending?.what;
  if (what && "answered" in what) {
    const { text, succeeded } = outcomeText(what.answered.operation, what.answered.answer);
    return {
      kind: succeeded ? "done" : "failed",
      text: `${succeeded ? "✓" : "✕"} ${text}`,
    } as const;
  }
  if (what && "gave_up" in what) {
    const text = say(words.card_gave_up, { command: commandText(what.gave_up.operation) });
    return { kind: "failed", text } as const;
  }
  return undefined;
}
