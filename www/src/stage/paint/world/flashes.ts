/**
 * Draws flashes, which briefly mark an event and fade: a lost message, a committed entry, an
 * elected leader, a truncated log, an answer. They depend only on virtual time, so they stay while
 * the world is paused and reappear when the user returns to a moment. At higher speeds they last
 * for more virtual time, so that they are visible at any speed.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Notice, ReplicaView, TraceEvent } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { flashKind, lifeUs } from "../../../core/time/flash-kinds.js";
import { isBroken } from "../../harm/find.js";
import type { Disc, Layout } from "../layout.js";
import type { Rect } from "../layout-tables.js";
import type { LogGrid } from "../logs/grid.js";
import { drawCrossBadge } from "../marks/badges.js";
import { CROSS } from "../marks/shapes.js";
import type { Picture } from "../stage.js";
import { answerText } from "./clients.js";
import { endOf, spotOnTrack, trackBetween } from "./tracks.js";

/** The maximum number of simultaneous flashes. */
const FLASHES_MAX = 96;
/**
 * The maximum number of simultaneous commit flashes. If there are more, none of them is shown. Each
 * lasts 0.7 s, so more would exceed three flashes per second.
 */
const COMMITTED_MAX = 2;

/**
 * With reduced motion, flashes do not grow, and keep the size that they would have at this fraction
 * of their lifetime.
 */
const STILL_AGE = 0.35;

interface Flash {
  readonly what: TraceEvent;
  readonly opacity: number;
  /** The flash's growth so far, from 0 to 1. */
  readonly growth: number;
  /**
   * For a commit, the replica's previous commit index, which identifies the newly committed
   * entries.
   */
  readonly before: number | undefined;
}

/** The flashes that are visible at `nowUs`, computed from the recent notices, oldest first. */
export class Flashes {
  /** The answer that each client has just received. */
  readonly answers = new Map<number, string>();
  /**
   * The first index that a recent truncation removed from a log, if there was such a truncation.
   */
  readonly cut: number | undefined;
  readonly #flashes: Flash[];

  constructor(recent: readonly Notice[], nowUs: number, speed: number, still: boolean) {
    const flashes: Flash[] = [];
    const committed = new Map<number, number>();
    for (const { at_us, what } of recent) {
      const kind = flashKind(what);
      if (kind === undefined || at_us > nowUs) {
        continue;
      }
      const age = (nowUs - at_us) / lifeUs(kind, speed);
      const before = "committed" in what ? committed.get(what.committed.replica) : undefined;
      if ("committed" in what) {
        committed.set(what.committed.replica, what.committed.commit_index);
      }
      if (age < 1 && "answered" in what) {
        this.answers.set(what.answered.client, answerText(what.answered.answer));
      } else if (age < 1) {
        flashes.push({ what, before, opacity: 1 - age * age, growth: still ? STILL_AGE : age });
        this.cut = "log_truncated" in what ? what.log_truncated.last_index + 1 : this.cut;
      }
    }
    // Only the latest loss on each link is shown, so that losses don't pile up.
    const lastLoss = new Map(flashes.map((flash) => [lostOn(flash.what), flash]));
    const latest = flashes
      .filter(
        (flash) => lostOn(flash.what) === undefined || lastLoss.get(lostOn(flash.what)) === flash,
      )
      .slice(-FLASHES_MAX);
    const calm = latest.filter(({ what }) => !("committed" in what));
    this.#flashes = latest.length - calm.length > COMMITTED_MAX ? calm : latest;
  }

  /**
   * Draws the ring-shaped flashes of stale reads and, unless `spotlit` is set, of elections. Call
   * this before drawing the replicas, so that the rings do not hide their badges.
   */
  drawBehind(
    brush: Brush,
    { replicas }: Layout,
    views: readonly ReplicaView[],
    spotlit: boolean,
  ): void {
    const { success } = brush.theme;
    for (const { what, opacity, growth } of this.#flashes) {
      const ring = ({ x, y }: Disc, r: number, colour: string, width: number) =>
        brush.faded(opacity, () => brush.circle(x, y, r).stroke(colour, width));

      const elected = "leader_elected" in what ? views[what.leader_elected.replica - 1] : undefined;
      const seat = elected && replicas[elected.id - 1];
      if (seat && !spotlit && elected.role === "leader" && elected.status !== "crashed") {
        // An election flashes only if its winner has not crashed or stepped down since.
        ring(seat, seat.r * (1.1 + 0.8 * growth), success.edge, 3);
      }
    }
  }

  /**
   * Draws the flashes in front of the replicas. If `spotlit` is set, a lesson step is highlighting
   * other items, so lost messages and commits do not flash.
   */
  draw(
    brush: Brush,
    layout: Layout,
    grid: LogGrid | undefined,
    view: Picture["view"],
    spotlit: boolean,
  ): void {
    for (const flash of this.#flashes) {
      const { what, opacity } = flash;
      if (!spotlit || !("message_lost" in what || "committed" in what)) {
        brush.faded(opacity, () => drawFlash(brush, layout, grid, view, flash));
      }
    }
  }
}

/** Returns a key for the link on which a message was lost, or `undefined` for another event. */
function lostOn(what: TraceEvent): string | undefined {
  return "message_lost" in what
    ? `${endOf(what.message_lost.from)} ${endOf(what.message_lost.to)}`
    : undefined;
}

function drawFlash(
  brush: Brush,
  layout: Layout,
  grid: LogGrid | undefined,
  view: Picture["view"],
  flash: Flash,
): void {
  const { what, before } = flash;
  const frame = ({ x, y, w, h }: Rect) => brush.box(x - 2, y - 2, w + 2, h + 4, 4);
  if ("message_lost" in what) {
    const { from, to, cause, way_ppm: ppm } = what.message_lost;
    const track = trackBetween(layout, view, { from: endOf(from), to: endOf(to) });
    // Draw no cross for a message lost to a cut, because the cut's own mark shows where messages
    // end.
    if (
      track &&
      cause !== "cut" &&
      !(layout.isLesson && (what.message_lost.kind === "heartbeat" || ppm === 1e6))
    ) {
      const { x, y } = spotOnTrack(track, ppm / 1e6);
      drawLost(brush, x, y, layout.messageRadius);
    }
  } else if ("committed" in what && !isBroken(view) && !layout.isLesson) {
    const { replica, commit_index: to } = what.committed;
    const cells = grid?.cells(replica, Math.min(to, (before ?? to) + 1), to);
    if (cells) {
      frame(cells).stroke(brush.theme.success.edge, 2.5);
    }
  } else if ("log_truncated" in what) {
    const { replica, last_index } = what.log_truncated;
    const cell = grid?.cells(replica, last_index + 1, last_index + 1);
    if (cell && layout.isLesson) {
      const isReplaced = (view.replicas[replica - 1]?.log.last_index ?? 0) > last_index;
      drawTag(
        brush,
        isReplaced ? words.replaced : words.deleted,
        cell.x + cell.w / 2 - 3,
        cell.y - 1,
      );
    } else if (cell) {
      frame(cell).stroke(brush.theme.danger.edge, 2.5);
      // Put the cross at the cell's corner, because the cell may already show the entry that
      // replaced the truncated one.
      drawCrossBadge(brush, cell.x + cell.w - 3, cell.y, 7);
    }
  }
}

/** Writes a word on the upper edge of a cell. */
function drawTag(brush: Brush, text: string, x: number, y: number): void {
  const { danger, ground } = brush.theme;
  const width = brush.font("center", 700).width(text) + 8;
  brush
    .box(x - width / 2, y - 7, width, 14, 7)
    .stroke(ground, 2)
    .fill(danger.fill);
  brush.text(text, x, y, danger.ink);
}

/** Draws the small cross that a lost message leaves for a moment. */
export function drawLost(brush: Brush, x: number, y: number, radius: number): void {
  brush.shape(CROSS, x, y, Math.max(3, radius * 0.4)).stroke(brush.theme.danger.edge, 1.75);
}
