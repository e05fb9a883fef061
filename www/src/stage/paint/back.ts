/**
 * Paints the background canvas with the static content: the background, the islands of a partition,
 * the links between replicas, and the tables of logs and stores. Only the areas that have changed
 * are redrawn. Moving content is on a canvas in front.
 */
import type { FollowerView, PairView, ReplicaView, View } from "../../../pkg/raftarium.js";
import type { Brush } from "../../canvas/brush.js";
import type { Theme } from "../../canvas/palette.js";
import type { Subject } from "../../core/subject.js";
import { configurationOf, standingIn } from "../../wasm/membership.js";
import type { Layout } from "./layout.js";
import type { LogGrid } from "./logs/grid.js";
import { LogPainter, type LogSource } from "./logs/logs.js";
import { StorePainter } from "./logs/stores.js";
import { drawNetwork } from "./world/links.js";
import { membershipShown } from "./world/replicas.js";

type Still = Pick<View, "now_us" | "leader" | "replicas" | "cuts" | "clogs">;

/** The data of a frame that the background canvas shows. */
export interface BackPicture {
  readonly view: Still;
  readonly selected: readonly number[];
  readonly focus: Subject | undefined;
  store(replica: ReplicaView): readonly PairView[];
  /** The leader's record of each follower's progress. */
  readonly followers: readonly FollowerView[];
  readonly logs: LogSource;
  readonly playing: boolean;
  /**
   * The number of times that the world has jumped to another moment. Ordinary playing does not
   * count.
   */
  readonly jumps: number;
  /** The display options of a lesson, whose logs are drawn on the front canvas. */
  readonly plain?: { readonly links: boolean } | undefined;
}

export class BackPainter {
  readonly #logs = new LogPainter();
  readonly #stores = new StorePainter();
  #theme: Theme | undefined;
  #layout: Layout | undefined;
  /**
   * A key for the state of the ring at the last draw: the highlighted link, the cut and clogged
   * links, and whether idle links are shown. The canvas is redrawn in full when the key changes.
   */
  #ring = "";

  /** The positions of the log entries. */
  get grid(): LogGrid | undefined {
    return this.#layout?.logs ? this.#logs.grid : undefined;
  }

  /**
   * Draws the parts that have changed. Draws everything if the theme, the layout or the state of
   * the ring (see `#ring`) has changed. `cut` is the first index that a log has just lost by
   * truncation.
   */
  draw(brush: Brush, layout: Layout, picture: BackPicture, cut?: number): void {
    const { view, selected, focus, store, followers, logs, playing, jumps } = picture;
    const lit = focus?.kind === "link" ? focus : undefined;
    const plain = layout.isLesson ? picture.plain : undefined;
    const ring = JSON.stringify([lit, view.cuts, view.clogs, plain?.links]);
    const fresh = this.#theme !== brush.theme || this.#layout !== layout || this.#ring !== ring;
    if (fresh) {
      this.#theme = brush.theme;
      this.#layout = layout;
      this.#ring = ring;
      brush.bar(0, 0, layout.width, layout.height, brush.theme.ground);
      drawNetwork(brush, layout, view, lit, plain?.links ?? true);
    }

    const membership = configurationOf(view);
    const isLit = (id: number) =>
      selected.includes(id) || (focus?.kind === "replica" && focus.id === id);
    if (layout.logs && !plain) {
      const rows = view.replicas.map((replica) => ({
        replica,
        standing: standingIn(membershipShown(layout, replica, membership), replica.id),

        progress: followers.find(({ id }) => id === replica.id),
        lit: isLit(replica.id),
      }));
      this.#logs.draw(brush, layout.logs, rows, logs, { fresh, nowUs: view.now_us, cut, playing });
    }
    if (layout.stores) {
      const shown = layout.stores.rows < view.replicas.length ? furthest(view) : view.replicas;
      const rows = shown.map((replica) => ({
        replica,
        standing: standingIn(membership, replica.id),
        pairs: store(replica),
        lit: isLit(replica.id),
      }));
      this.#stores.draw(brush, layout.stores, rows, { fresh, playing, jumps });
    }
  }
}

/**
 * Returns the replica whose store is shown for a large cluster: the leader, or else the replica
 * that has applied most.
 */
function furthest({ leader, replicas }: Still): ReplicaView[] {
  const most = (a: ReplicaView, b: ReplicaView) => (b.last_applied > a.last_applied ? b : a);
  const leads = replicas.find(({ id }) => id === leader);
  return leads ? [leads] : replicas.slice(0, 1).map((first) => replicas.reduce(most, first));
}
