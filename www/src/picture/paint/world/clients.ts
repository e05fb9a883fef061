/** Draws each client as a card with its name and its latest request, or as a square if it has no card. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { spaced } from "../../../base/text/notation.js";
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Client } from "../../scene/scene.js";
import { groundsOf, type Picture } from "../drawing.js";
import { drawTorn } from "../harm/signs.js";
import { boxAround, clamp, type Disc, discIn, type Layout, seatOfClient } from "../layout.js";
import { PERSON_SHAPE } from "../marks/shapes.js";
import { detour, pathOf, trackBetween } from "./tracks.js";

/** The measures of a card, as shares of half its height. */
const SHARES = {
  figure: 0.45,
  smallFigure: 0.3,
  figureAt: 0.8,
  textAt: 1.5,
  padding: 0.5,
  leastPadding: 0.3,
  name: 0.48,
  state: 0.55,
  line: 0.38,
};
/** A card's text is narrowed by up to this factor before it is cut short. */
const SQUEEZE = 1.25;

/** Returns the clients that are drawn, each with its place. */
export function shownClients({ scene, look: { focus }, layout }: Picture) {
  return scene.clients.flatMap((client) => {
    const seat = seatOfClient(layout, client.id);
    const isFocused = focus?.kind === "client" && focus.id === client.id;
    return seat && (!client.isHidden || isFocused) ? [{ client, seat }] : [];
  });
}

/** Draws a dotted line from each waiting client to the replica that it asked, if it can avoid the others. */
export function drawClientTies(brush: Brush, { scene, layout }: Picture): void {
  for (const { id, asked } of scene.clients) {
    const track =
      asked === undefined
        ? undefined
        : trackBetween(layout, { cuts: [] }, { from: -id, to: asked });
    if (track && (layout.kind || detour(layout, track.from, track.to) !== undefined)) {
      brush
        .path(pathOf(track), "round")
        .stroke(brush.theme.rim, layout.style.hasBoldClients ? 2 : 1, [1, 5]);
    }
  }
}

export function drawClients(brush: Brush, picture: Picture): void {
  const { harm, isBroken = false } = picture.scene;
  for (const { client, seat } of shownClients(picture)) {
    if (!seat.halfWidth) {
      drawSquare(brush, seat, client);
    } else if (harm?.lost?.client === client.id) {
      drawTornCard(brush, picture.layout, seat, client.name, harm.lost.command);
    } else {
      drawCard(
        brush,
        seat,
        client,
        isBroken || harm !== undefined,
        picture.layout.style.hasBoldClients,
      );
    }
  }
}

function drawSquare(
  brush: Brush,
  { x, y, r }: Disc,
  { name, state, isAway, usedAt }: Client,
): void {
  const { ink, surface, muted, success, danger } = brush.theme;
  const waits = state?.kind === "waiting";
  brush
    .box(x - r, y - r, 2 * r, 2 * r, r / 2)
    .fill(waits ? muted : surface)
    .stroke(muted, 1, isAway ? [2, 2] : []);
  brush.font("center", 600);
  if (usedAt && state && !waits) {
    brush.text(
      state.kind === "done" ? "✓" : "✕",
      x,
      y,
      (state.kind === "done" ? success : danger).edge,
    );
  } else if (brush.width(name) <= 2 * r - 2) {
    brush.text(name, x, y, waits ? surface : ink);
  } else if (usedAt) {
    brush.text("…", x, y, surface);
  }
}

/** Draws a card. Beside a harm, an answer is not coloured as a success. */
function drawCard(
  brush: Brush,
  seat: Disc,
  client: Client,
  isHarmed: boolean,
  isStressed: boolean,
): void {
  const { theme } = brush;
  const { state, isAway } = client;
  const { r } = seat;
  const { x, y, w, h } = boxAround(seat);
  brush.box(x, y, w, h, r / 2).fill(theme.surface);
  brush.stroke(
    isStressed || isAway ? theme.ink : theme.line,
    isStressed ? 2 : 1,
    isAway ? [4, 4] : [],
  );
  const stateSize = Math.max(TEXT_MIN, Math.round(SHARES.state * r));
  const text = spaced(state?.text ?? "");
  // On a small card, the figure moves up beside the name, and leaves the whole width to the request.
  const isTight = state !== undefined && stateSize === TEXT_MIN;
  // A long text needs the room more than the margins do.
  const isLong = brush.font("left", 700, TEXT_MIN).width(text) > w - 2 * SHARES.padding * r;
  const padding = (isLong ? SHARES.leastPadding : SHARES.padding) * r;
  const [upper, end] = [state ? seat.y - SHARES.line * r : seat.y, x + w - padding];
  brush
    .shape(
      PERSON_SHAPE,
      x + SHARES.figureAt * r,
      isTight ? upper : seat.y,
      (isTight ? SHARES.smallFigure : SHARES.figure) * r,
    )
    .fill(theme.ink);
  const left = x + SHARES.textAt * r;
  const size = Math.max(TEXT_MIN, Math.round(SHARES.name * r));
  brush.font("left", 700, size).text(client.name, left, upper, theme.ink, end - left);
  const free = end - left - brush.width(client.name) - SHARES.leastPadding * r;
  const note = brush.font("right", 400, size).firstFitting(notesOf(client), free);
  if (note) {
    brush.text(note, end, upper, theme.muted);
  }
  if (state) {
    const colour = {
      waiting: theme.muted,
      done: isHarmed ? theme.ink : theme.success.edge,
      failed: theme.danger.edge,
    }[state.kind];
    const start = isTight ? x + padding : left;
    const room = SQUEEZE * (end - start);
    const fitting = (stateSize * (end - start)) / brush.font("left", 700, stateSize).width(text);
    const shown =
      brush
        .font("left", 700, Math.floor(clamp(TEXT_MIN, fitting, stateSize)))
        .firstFitting([text], room) ?? brush.fitted(state.brief ?? state.text, room);
    brush.squeezed(shown, start, seat.y + SHARES.line * r, colour, end - start);
  }
}

/** Returns the note beside a client's name, in ever shorter forms. */
function notesOf({ queued: count = 0, attempts = 0 }: Client): string[] {
  if (count > 0) {
    return [say(words.card_queued, { count }), `+${count}`];
  }
  return attempts > 1 ? [say(words.card_attempt, { attempts })] : [];
}

function drawTornCard(
  brush: Brush,
  layout: Layout,
  seat: Disc,
  name: string,
  command: string,
): void {
  const { ink } = brush.theme;
  const { x, y, w, h } = boxAround(seat);
  brush.font("center", 700, Math.max(TEXT_MIN, Math.round(SHARES.name * seat.r)));
  const padding = SHARES.leastPadding * seat.r;
  const indent = clamp(SHARES.textAt * seat.r, brush.width(name) + padding, w / 3);
  // The client's lanes begin underneath its name.
  brush.box(x, y, indent, h, seat.r / 2).fill(groundsOf(brush.theme, layout).ground);
  brush
    .shape(PERSON_SHAPE, x + indent / 2, seat.y - SHARES.line * seat.r, SHARES.figure * seat.r)
    .fill(ink);
  brush.squeezed(name, x + indent / 2, seat.y + SHARES.state * seat.r, ink, indent - padding);
  drawTorn(brush, discIn({ x: x + indent, y: y + 3, w: w - indent, h: h - 6 }), command);
}
