/** The choices of layout and drawing that the stage leaves to its user. */
import type { Brush } from "../canvas/brush.js";
import type { Drawing, Picture } from "./drawing.js";
import type { Disc, Layout, Size } from "./layout.js";
import type { Needs } from "./layouts/needs.js";
import type { StageParts } from "./look.js";

export interface Style {
  /** The theme's colours behind everything, behind a group of discs, and behind a group of rows. */
  readonly grounds: Record<"ground" | "group" | "rows", "ground" | "panel" | "shade" | "faint">;
  /** On a canvas larger than this, the drawing is scaled up to use the space. */
  readonly fullSize: Size;
  /** The size of a client's card, and the measures of the band that holds it. A phone has its own. */
  readonly card: { readonly r: number; readonly halfWidth: number };
  readonly band: { readonly margin: number; readonly top: number; readonly labelSize: number };
  readonly hasBoldClients: boolean;
  readonly idleLinkOpacity: number;
  /** True if an undivided ring without links is shaded as one group. */
  readonly shadesWholeRing: boolean;
  /** True if a labelled message has a line from its sender even on a cut link. */
  readonly tracesCutMessages: boolean;
  readonly hasRingLegend: boolean;
  readonly showsEmptyStores: boolean;
  /** True if the layout `disk` says that a reply waits for a write. */
  readonly notesHeldReplies: boolean;
  readonly logs: {
    readonly hasMap: boolean;
    readonly hasTermTabs: boolean;
    /** True if the inspected replica's row marks its snapshot and its applied entries. */
    readonly marksInspected: boolean;
  };
  readonly harm: {
    readonly greysWhilePlaying: boolean;
    /** True if evidence within one log is drawn on its entries. */
    readonly coversEntries: boolean;
  };
  /** The choices for the layout `rows`. */
  readonly rows: {
    /** A disc's radius and a cell's height, as shares of the row. */
    readonly shares: { readonly radius: number; readonly cell: number };
    /** The things that get room if the stage has enough. */
    readonly roomFor: readonly ("menus" | "roles" | "stores in discs" | "board" | "evidence")[];
    /** True if a message's label may reach in between the logs. */
    readonly hasWideLabels: boolean;
    /** True if a sender's equal messages share one label, and each has a line from that sender. */
    readonly sharesLabels: boolean;
  };
  /** Replaces the layout `ring`. */
  planRing?(size: Size, count: number, clients: number, parts: StageParts, needs: Needs): Layout;
  /** Returns the least height of the stage, if it differs from the layout's own. */
  leastHeight?(width: number, count: number, parts: StageParts): number | undefined;
  /**
   * Returns two heights in layout units. With a larger font, the stage requests `least`, and scales the
   * drawing up only as long as it keeps `kept`. By default the stage grows as needed.
   */
  largeFontHeights?(parts: StageParts): { least: number; kept: number };
  readonly overlays?: Overlays;
}

/** Further marks, which the painter draws at four depths, in this order. */
export interface Overlays {
  behindMessages(brush: Brush, drawing: Drawing): void;
  behindReplicas(brush: Brush, drawing: Drawing): void;
  /** Places the notes that are drawn over the replicas. Messages keep clear of them. */
  placeNotes(brush: Brush, picture: Picture, pills: readonly Disc[]): (Disc & { draw(): void })[];
  inFront(brush: Brush, drawing: Drawing): void;
}

/** The style of a picture that must explain itself, because no text accompanies it. */
export const DEFAULT_STYLE: Style = {
  grounds: { ground: "panel", group: "faint", rows: "panel" },
  // The laboratory's stage has this height in a window of 720 px, so labels keep their share of larger windows.
  fullSize: { width: 900, height: 446 },
  card: { r: 17, halfWidth: 72 },
  band: { margin: 12, top: 6, labelSize: 13 },
  hasBoldClients: false,
  // Working links must not compete with the messages.
  idleLinkOpacity: 0.7,
  shadesWholeRing: false,
  tracesCutMessages: false,
  hasRingLegend: true,
  showsEmptyStores: true,
  notesHeldReplies: false,
  logs: { hasMap: true, hasTermTabs: false, marksInspected: true },
  harm: { greysWhilePlaying: false, coversEntries: false },
  rows: {
    shares: { radius: 0.45, cell: 0.68 },
    roomFor: ["menus", "roles", "stores in discs"],
    hasWideLabels: false,
    sharesLabels: false,
  },
};
