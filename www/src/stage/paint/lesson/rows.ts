/** Draws what surrounds the rows of logs: the sides of a split network, and a voter's comparison of two logs. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import { termPaint } from "../../../canvas/palette.js";
import { lastTermOf } from "../../../picture/logs.js";
import { replicaName } from "../../../text/names.js";
import { say } from "../../../text/say.js";
import { type Drawing, groundsOf } from "../drawing.js";
import type { Layout, Rect } from "../layout.js";
import { orderOf, PHONE_WIDTH } from "../layout.js";

/** The middle of the text between two sides, as a share of the width. */
const SPLIT_AT = 0.64;
/** With less room between its rows of cells, a phone has a brief text, about as wide as the stores. */
const BRIEF = { gapBelow: 22, storeWidths: 1.4 };

/** Shades each run of rows that can reach one another, and says between the runs that the network is split. */
export function drawRowGroups(
  brush: Brush,
  layout: Layout,
  islands: readonly number[][],
  nameOf: (id: number) => string,
): void {
  const { replicas, spacing, width, logs } = layout;
  const { danger } = brush.theme;
  const { ground, group } = groundsOf(brush.theme, layout);
  const isPhone = width < PHONE_WIDTH;
  const margin = isPhone ? 4 : 24;
  const order = orderOf(layout);
  const islandOf = (row: number) => islands.find((ids) => ids.includes(order[row] ?? 0));
  const starts = [...order.keys()].filter((row) => islandOf(row) !== islandOf(row - 1));
  const inset = Math.min(14, 0.1 * spacing);
  const isTight = isPhone && logs !== undefined && spacing - logs.cellHeight < BRIEF.gapBelow;
  // A replica that is cut off lies between two lines, and only the first one names it.
  let lastAlone: number | undefined;
  for (const [at, row] of starts.entries()) {
    const top = (replicas[(order[row] ?? 0) - 1]?.y ?? 0) - spacing / 2;
    const rows = (starts[at + 1] ?? replicas.length) - row;
    const [above, below] = [at > 0 ? inset : 2, at + 1 < starts.length ? inset : 2];
    brush
      .box(
        margin,
        top + above,
        width - 2 * margin,
        rows * spacing - above - below,
        isPhone ? 12 : 20,
      )
      .fill(layout.isLesson ? group : ground);
    if (at > 0) {
      const [alone] = [islandOf(row), islandOf(row - 1)].find((ids) => ids?.length === 1) ?? [];
      const sides = islands.map((ids) => ids.map(nameOf).join(" ")).join(" | ");
      brush.font("center", 700, isPhone ? TEXT_MIN : 14);
      const named =
        starts.length > islands.length
          ? [say(words.network_sides, { sides }), say(words.split_sides, { sides })]
          : [];
      const split = brush.firstFitting(named, 2 * (1 - SPLIT_AT) * width - 4 * margin);
      const whole = alone
        ? say(words.is_cut_off, { replica: nameOf(alone) })
        : (split ?? words.network_split);
      // The sides' names cannot be left out, since the rows don't show them.
      const isBrief = isTight && !split;
      const text = isBrief
        ? (brush.firstFitting([whole], BRIEF.storeWidths * logs.storeWidth) ?? words.split_brief)
        : whole;
      const half = brush.width(text) / 2 + 10;
      brush.faded(0.5, () =>
        brush.line(2 * margin, top, width - 2 * margin, top).stroke(danger.edge, 2, [7, 5]),
      );
      if (alone ? alone !== lastAlone : at === 1) {
        // The margin of a lease runs through the middle of its axis.
        const usual = layout.axis ? layout.axis.x + half - 10 : SPLIT_AT * width;
        // On a phone, the middle has the tags of the entries.
        const x = isPhone && logs ? width - margin - half : usual;
        brush.bar(x - half, top - 2, 2 * half, 4, ground);
        brush.text(text, x, top, danger.edge);
      }
      lastAlone = alone;
    }
  }
}

/** Draws the comparison of two logs, if the step is about a vote. */
export function drawVoteComparison(brush: Brush, drawing: Drawing): void {
  const { scene, look, layout } = drawing;
  const compared = layout.kind === "rows" && look.explains && !scene.harm && comparisonIn(drawing);
  if (compared && layout.banner) {
    drawComparison(brush, layout.banner, compared);
  }
}

interface LogEnd {
  readonly id: number;
  readonly term: number;
  readonly index: number;
}

/** Returns the ends of a candidate's and a voter's logs, the more up-to-date one first. */
function comparisonIn({ plates, scene, look }: Drawing): LogEnd[] | undefined {
  const vote = plates.find(
    ({ message }) =>
      look.spotlight?.lights(message) &&
      (message.kind === "vote_granted" || message.kind === "vote_denied"),
  )?.message;
  const ends = scene.replicas
    .filter(({ id }) => id === vote?.from || id === vote?.to)
    .map((replica) => ({
      id: replica.id,
      term: lastTermOf(replica) ?? 0,
      index: replica.log?.last ?? 0,
    }))
    .filter(({ term }) => term > 0);
  return ends.length === 2 ? ends.sort((a, b) => b.term - a.term || b.index - a.index) : undefined;
}

function drawComparison(
  brush: Brush,
  { x, y, w, h }: Rect,
  [ahead, behind]: readonly LogEnd[],
): void {
  if (!ahead || !behind) {
    return;
  }
  const { ink, muted } = brush.theme;
  const by = ahead.term === behind.term ? "index" : "term";
  const isEqual = ahead[by] === behind[by];
  const [tile, middle, size] = [0.8 * h, y + h / 2, h > 40 ? 16 : TEXT_MIN];
  const left = x + Math.max(0, (w - 8 * h) / 2);
  brush.font("center", 700, Math.round(0.66 * h));
  for (const [at, end] of [ahead, behind].entries()) {
    const paint = by === "term" ? termPaint(brush.theme, end.term) : brush.theme.client;
    brush.box(left + at * 1.8 * tile, y, tile, h, h / 6).fill(paint.fill);
    brush.squeezed(String(end[by]), left + (at * 1.8 + 0.5) * tile, middle, paint.ink, tile - 4);
  }
  brush
    .font("center", 700, Math.round(0.5 * h))
    .text(isEqual ? "=" : ">", left + 1.4 * tile, middle, ink);
  const [textX, room] = [left + 3.05 * tile, x + w - left - 3.05 * tile];
  const verdict = isEqual
    ? words.equally_up_to_date
    : say(words.more_up_to_date, { replica: replicaName(ahead.id) });
  brush
    .font("left", 400, size)
    .squeezed(
      by === "term" ? words.last_term : words.last_index,
      textX,
      middle - 0.7 * size,
      muted,
      room,
    );
  brush.font("left", 700, size).squeezed(verdict, textX, middle + 0.7 * size, ink, room);
}
