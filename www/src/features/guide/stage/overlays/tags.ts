/**
 * Places and draws tags, the small text boxes that state facts on a lesson's stage: beside
 * replicas, on slow links, and on log entries.
 */
import words from "../../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import { PERSON } from "../../../../base/wasm/person.js";
import type { Brush } from "../../../../picture/canvas/brush.js";
import { TEXT_MIN } from "../../../../picture/canvas/canvas-text.js";
import type { Point } from "../../../../picture/canvas/hit.js";
import { termPaint } from "../../../../picture/canvas/palette.js";
import type { Drawing, Picture } from "../../../../picture/paint/drawing.js";
import {
  boxAround,
  clamp,
  type Disc,
  gapBetween,
  type Layout,
  LINKED_MAX,
  orderOf,
  seatOfClient,
} from "../../../../picture/paint/layout.js";
import { drawSkipMark, STACKED_HEIGHT } from "../../../../picture/paint/logs/cells.js";
import type { Look } from "../../../../picture/paint/look.js";
import { badgePlaces } from "../../../../picture/paint/marks/badges.js";
import { inGutter } from "../../../../picture/paint/world/gutter.js";
import { pairsOf } from "../../../../picture/paint/world/links.js";
import { linkTrack, pathOf, spotAt, type Track } from "../../../../picture/paint/world/tracks.js";

/** A small box with a few lines of text. `r` is half its height. */
export interface Tag extends Disc {
  readonly halfWidth: number;
  readonly lines: readonly string[];
  /** The number of lines, from the first, that are bold. */
  readonly boldLines: number;
  readonly size: number;
  readonly kind: "remark" | "alarm" | "link";
}

/** A tag keeps this distance from a replica, which leaves room for the timer. */
const CLEARANCE = 9;
/** The distance that a tag tries to keep from anything else. */
const GAP = 4;
const DIRECTIONS = 24;
const LINK_DOTS = 15;
/** The positions that are tried for a link's tag, as fractions of the link's length, best first. */
const ON_LINK = [0.5, 0.42, 0.58, 0.35, 0.65, 0.28, 0.72];
/** The distances from the link that are tried, in half widths of the tag. */
const BESIDE_LINK = [0, 0.5, -0.5, 1, -1, 1.5, -1.5];
/** The disc radius from which tags use the larger font. */
const RADIUS_LARGE = 44;
const NUMBER_SIZE_MAX = 20;
/**
 * On a ring narrower than this, remarks use their brief form, and equally slow links share a tag.
 */
const WIDTH_ROOMY = 500;

export function placeTags(brush: Brush, picture: Picture, pills: readonly Disc[]): Tag[] {
  const { look, layout } = picture;
  const { facts } = picture.scene;
  if (!facts || layout.count > LINKED_MAX) {
    return [];
  }
  const size = (layout.replicas[0]?.r ?? 0) >= RADIUS_LARGE ? 13 : TEXT_MIN;
  const isSmall = (layout.kind ? layout : layout.field).width < WIDTH_ROOMY;
  const seats = [...layout.replicas, ...layout.clients, ...pills];
  const tags: Tag[] = [];
  const { height } = layout.field;
  const { width } = layout.kind === "rows" ? layout : layout.field;
  const margin = isSmall || layout.kind ? 2 : CLEARANCE;
  /**
   * Adds the tag at the position in `places` where it overlaps other items least. The earlier
   * position wins a tie.
   */
  const add = (tag: Tag, places: readonly Point[], avoided: readonly Disc[]) => {
    const trials = places.map(({ x, y }) => {
      const moved = {
        ...tag,
        x: Math.max(tag.halfWidth + margin, Math.min(width - tag.halfWidth - margin, x)),
        y: Math.max(tag.r + 2, Math.min(height - tag.r - 2, y)),
      };
      const cost = 10 * overlapOf(moved, [...seats, ...tags]) + overlapOf(moved, avoided);
      return { moved, cost: Math.round(cost) };
    });
    tags.push(trials.reduce((best, next) => (next.cost < best.cost ? next : best)).moved);
  };
  const links = facts.remarks.length > 0 ? dotsOnLinks(layout, look) : [];
  for (const { end, lines: all, brief = all, isAlarm } of facts.remarks) {
    const lines = isSmall ? brief : all;
    const seat = end > 0 ? layout.replicas[end - 1] : seatOfClient(layout, -end);
    // Regions show the client's distances themselves.
    if (seat && (end > 0 || layout.kind !== "regions")) {
      const tag = measure(
        brush,
        lines,
        end > 0 ? 1 : lines.length,
        size,
        isAlarm ? "alarm" : "remark",
      );
      const places =
        layout.kind === "rows" ? placesInRows(layout, seat, tag) : placesAround(seat, tag, width);
      add(tag, places, [...links, ...badgePlaces(picture)]);
    }
  }
  for (const link of layout.kind === "regions" ? [] : facts.slowLinks) {
    const alike = isSmall ? facts.slowLinks.filter(({ text }) => text === link.text) : [link];
    const track = linkTrack(layout, link);
    if (track && link === alike[0]) {
      const text = alike.length > 1 ? say(words.time_each, { time: link.text }) : link.text;
      const tag = measure(brush, [text], 1, size, "link");
      // A short link has no room between its replicas, so its tag goes beside it.
      const places = BESIDE_LINK.flatMap((aside) =>
        ON_LINK.map((part) => spotAt(track, part, aside * tag.halfWidth)),
      );
      add(tag, places, []);
    }
  }
  return tags;
}

/** Draws slow links as broad dotted lines. They go behind the replicas. */
export function drawSlowLinks(brush: Brush, { scene, layout }: Picture): void {
  for (const link of layout.kind === "regions" ? [] : (scene.facts?.slowLinks ?? [])) {
    const track = linkTrack(layout, link);
    if (track) {
      brush.path(pathOf(track)).stroke(brush.theme.line, 5, [2, 5]);
    }
  }
}

export function drawTag(brush: Brush, tag: Tag): void {
  const { danger, surface, ink, rim, muted } = brush.theme;
  const { lines, boldLines, size, kind } = tag;
  const { x, y, w, h } = boxAround(tag);
  const isRed = kind === "alarm";
  brush.box(x, y, w, h, 5).fill(isRed ? danger.tint : surface);
  brush.stroke(isRed ? danger.edge : kind === "link" ? rim : muted);
  for (const [place, line] of lines.entries()) {
    const middle = tag.y + (place - (lines.length - 1) / 2) * (size + 3);
    brush.font("center", place < boldLines ? 700 : 400, size);
    brush.text(line, tag.x, middle, isRed && place < boldLines ? danger.edge : ink);
  }
}

/** Writes each request's number on its log entry, and strikes out the entries that were skipped. */
export function drawRequestNumbers(brush: Brush, { scene, grid, layout }: Drawing): void {
  const { surface, ink, muted } = brush.theme;
  for (const { replica, index, sequence, isSkipped } of scene.facts?.cells ?? []) {
    const cell = grid?.cell(replica, index);
    const strip = grid?.rowOf(replica)?.strip;
    if (!strip || !cell) {
      continue;
    }
    const { x, y, w, h } = cell;
    const log = scene.replicas[replica - 1]?.log;
    const isLast = index === log?.last;
    const room = isLast ? strip.x + strip.w - x - w - 8 : 0;
    const note = brush
      .font("left", 700, 12)
      .firstFitting([words.skipped_repeat, words.skipped], room);
    if (isSkipped) {
      // A skipped entry is committed, so its cell is filled with the colour of its term.
      const paint = termPaint(brush.theme, log?.entries?.at(index - log.last - 1)?.term ?? 0);
      drawSkipMark(brush, cell, paint.ink);
      if (note) {
        brush.text(note, x + w + 8, y + h / 2, ink);
      }
    }
    const number = say(words.request_number, { sequence });
    const longer =
      isSkipped && !note ? [say(words.request_skipped, { sequence }), words.skipped] : [];
    const text = brush.font("left", 700).firstFitting(longer, w) ?? number;
    // The number is the step's subject, so it grows into the room above its cell.
    const above = layout.kind === "rows" && h >= STACKED_HEIGHT ? (layout.logs?.cellTop ?? 0) : 0;
    const fitting = Math.min(above, (TEXT_MIN * (w - 10)) / brush.width(text));
    const size = Math.floor(clamp(TEXT_MIN, fitting, NUMBER_SIZE_MAX));
    const height = size + 2;
    brush.font("left", 700, size);
    // The tag stays above the term, which a high cell has at its top.
    // On a low cell it would cover the command, so it goes after the cell if there is room.
    const isAfter = h < STACKED_HEIGHT && !isSkipped && brush.width(text) + 5 <= room;
    const isPacked = layout.logs !== undefined && layout.kind !== "rows" && h < STACKED_HEIGHT;
    if (isPacked && !isAfter && !isSkipped) {
      // A table under a ring has no room between its rows either, and the command matters more.
      continue;
    }
    const top = isAfter ? y + (h - height) / 2 : y - height + (above > 0 || w < 2 * h ? 3 : 9);
    const left = isAfter ? x + w + 5 : x + w - brush.width(text) - 5;
    brush
      .box(left, top, brush.width(text) + 5, height, 4)
      .fill(surface)
      .stroke(muted);
    brush.text(text, left + 2.5, top + height / 2, ink);
  }
}

function measure(
  brush: Brush,
  lines: readonly string[],
  boldLines: number,
  size: number,
  kind: Tag["kind"],
): Tag {
  const widths = lines.map((line, place) =>
    brush.font("center", place < boldLines ? 700 : 400, size).width(line),
  );
  const padding = kind === "link" ? 1 : 3;
  const halfWidth = Math.max(...widths) / 2 + padding + 3;
  const r = (lines.length * (size + 3)) / 2 + padding;
  return { x: 0, y: 0, r, halfWidth, lines, boldLines, size, kind };
}

function placesInRows(layout: Layout, seat: Disc, tag: Tag): Point[] {
  // Below the client's card, a tag would seem to belong to the first row.
  if (seat.halfWidth) {
    return [{ x: seat.x + seat.halfWidth + tag.halfWidth + GAP, y: seat.y }];
  }
  return inGutter(layout, seat, tag);
}

/**
 * Returns candidate positions for a tag around a replica or client, best first. The best is below a
 * client's card, or on the outer side of a replica.
 */
function placesAround(seat: Disc, tag: Tag, width: number): Point[] {
  const first = seat.halfWidth ? Math.PI / 2 : seat.x < width / 2 - 1 ? Math.PI : 0;
  return Array.from({ length: DIRECTIONS }, (_, place) => {
    const turns = (Math.ceil(place / 2) * (place % 2 === 0 ? 1 : -1)) / DIRECTIONS;
    const angle = first + 2 * Math.PI * turns;
    const at = (reach: number) => ({
      x: seat.x + reach * Math.cos(angle),
      y: seat.y + reach * Math.sin(angle),
    });
    let reach = seat.r;
    while (gapBetween({ ...tag, ...at(reach) }, seat) < CLEARANCE) {
      reach += 2;
    }
    return at(reach);
  });
}

/** Returns points that a tag should leave free: along the links of a ring, or the lanes that a text is about. */
function dotsOnLinks(layout: Layout, { spotlight }: Look): Disc[] {
  const dotsOn = (track: Track | undefined) =>
    Array.from({ length: LINK_DOTS }, (_, step) =>
      track ? [{ ...spotAt(track, (step + 1) / (LINK_DOTS + 1)), r: 4 }] : [],
    ).flat();
  if (layout.kind === "rows") {
    const ends = [-PERSON, ...orderOf(layout)];
    return ends
      .flatMap((from) => ends.map((to) => ({ from, to })))
      .filter((link) => link.from !== link.to && spotlight?.lights(link))
      .flatMap((link) => dotsOn(linkTrack(layout, link)));
  }
  const links = layout.kind ? [] : [...pairsOf(layout.count), { from: -PERSON, to: 1 }];
  return links.flatMap((link) => dotsOn(linkTrack(layout, link)));
}

function overlapOf(tag: Tag, others: readonly Disc[]): number {
  return others.reduce((sum, other) => sum + Math.max(0, GAP - gapBetween(tag, other)), 0);
}
