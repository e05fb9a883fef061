/** Draws the number of old messages that wait on each link of a run by hand. */
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Drawing } from "../drawing.js";
import { boxAround, type Disc, gapBetween } from "../layout.js";
import { arrowheadAt } from "./flight.js";
import { linkTrack, pathOf, spotOnTrack } from "./tracks.js";

const RADIUS = 9;
const GAP = 2;
/** The places that a count tries, best first: on its link, and then touching it. */
const PLACES = [0, RADIUS, -RADIUS].flatMap((aside) =>
  [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9, 0, 1].map((share) => ({ share, aside })),
);
const LINE_OPACITY = 0.5;

/** Draws the links that have a count, if the picture has no idle links. */
export function drawBacklogLinks(brush: Brush, { scene, layout, look }: Drawing): void {
  for (const backlog of look.hidesIdleLinks ? (scene.backlogs ?? []) : []) {
    const track = linkTrack(layout, backlog);
    if (track) {
      brush.faded(LINE_OPACITY, () => brush.path(pathOf(track)).stroke(brush.theme.rim));
    }
  }
}

/** A count takes the first free place, or else the one that is least covered. It is left out if it would be illegible. */
export function drawBacklogs(brush: Brush, drawing: Drawing, taken: readonly Disc[]): void {
  const { scene, layout, plates } = drawing;
  const { theme } = brush;
  if (!scene.backlogs) {
    return;
  }
  const arrowheads = plates.flatMap(({ tip }) => (tip ? arrowheadAt(tip) : []));
  const obstacles: Disc[] = [...taken, ...plates, ...arrowheads];
  const room = (place: Disc) => Math.min(GAP, ...obstacles.map((it) => gapBetween(place, it)));
  for (const backlog of scene.backlogs) {
    const track = linkTrack(layout, backlog);
    const text = String(backlog.count);
    const width = brush.font("center", 400, TEXT_MIN).width(text);
    const size = { r: RADIUS, halfWidth: Math.max(RADIUS, width / 2 + 2 * GAP) };
    const place =
      track &&
      PLACES.map(({ share, aside }) => ({ ...spotOnTrack(track, share, aside), ...size })).reduce(
        (best, next) => (room(next) > room(best) ? next : best),
      );
    if (place && room(place) > -RADIUS / 2) {
      obstacles.push(place);
      const { x, y, w, h } = boxAround(place);
      brush.box(x, y, w, h, RADIUS).fill(theme.surface).stroke(theme.rim);
      brush.text(text, place.x, place.y, theme.muted);
    }
  }
}
