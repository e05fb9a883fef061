/** The style of a lesson's stage. The step's text replaces the legends, and messages need room for sentences. */

import { LINKED_MAX } from "../../../picture/paint/layout.js";
import { planRing } from "../../../picture/paint/layouts/ring.js";
import { planRows, rowsHeights } from "../../../picture/paint/layouts/rows.js";
import { type StageParts, subjectParts } from "../../../picture/paint/look.js";
import { drawOutlines } from "../../../picture/paint/marks/outlines.js";
import { DEFAULT_STYLE, type Overlays, type Style } from "../../../picture/paint/style.js";
import { isClientMessage } from "../../../picture/scene/spotlight.js";
import type { GuideState } from "../guide-state.js";
import { drawAskedCells, drawNamed } from "./overlays/highlights.js";
import { drawLeases } from "./overlays/leases.js";
import { drawReadIndex, drawReadTimes } from "./overlays/reads.js";
import { drawRunningCount } from "./overlays/running-count.js";
import { drawRequestNumbers, drawSlowLinks, drawTag, placeTags } from "./overlays/tags.js";
import { drawVoteComparison } from "./overlays/votes.js";
import { planLessonRing } from "./ring.js";

/** A ring that would have smaller discs beside its logs gives way to rows. */
const RADIUS_MIN = 22;
const HEIGHT_MIN = 200;

const overlays: Overlays = {
  behindMessages(brush, drawing) {
    drawLeases(brush, drawing);
    drawSlowLinks(brush, drawing);
  },
  behindReplicas(brush, drawing) {
    drawRunningCount(brush, drawing);
    drawVoteComparison(brush, drawing);
    drawOutlines(brush, drawing);
    drawRequestNumbers(brush, drawing);
    drawReadIndex(brush, drawing);
    drawReadTimes(brush, drawing);
  },
  placeNotes: (brush, picture, pills) =>
    placeTags(brush, picture, pills).map((tag) => ({ ...tag, draw: () => drawTag(brush, tag) })),
  inFront(brush, drawing) {
    drawAskedCells(brush, drawing);
    drawNamed(brush, drawing);
  },
};

export const LESSON_STYLE: Style = {
  grounds: { ground: "ground", group: "shade", rows: "shade" },
  fullSize: { width: 900, height: 680 },
  card: { r: 29, halfWidth: 108 },
  band: { margin: 24, top: 12, labelSize: 14 },
  hasBoldClients: true,
  idleLinkOpacity: 1,
  shadesWholeRing: true,
  tracesCutMessages: true,
  hasRingLegend: false,
  // A lesson does not speak of stores before they hold something.
  showsEmptyStores: false,
  notesHeldReplies: true,
  logs: { hasMap: false, hasTermTabs: true, marksInspected: false },
  harm: { greysWhilePlaying: true, coversEntries: true },
  rows: {
    shares: { radius: 0.36, cell: 0.62 },
    roomFor: ["board", "evidence"],
    hasWideLabels: true,
    sharesLabels: true,
  },
  planRing(size, count, clients, parts, needs) {
    // A large cluster has no room for sentences, so it keeps only the overlays.
    if (!parts.ring || count > LINKED_MAX || count === 0) {
      return planRing(
        size,
        count,
        clients,
        { ...parts, style: { ...DEFAULT_STYLE, overlays } },
        { cast: needs.cast },
      );
    }
    const ring = planLessonRing(
      size,
      count,
      needs.cast?.drawn.length ?? clients,
      parts,
      needs.cast,
    );
    const isCramped = !ring.logs || (ring.replicas[0]?.r ?? 0) < RADIUS_MIN;
    return parts.logs && isCramped ? planRows(size, count, parts, needs) : ring;
  },
  leastHeight(width, count, { layout, logs }) {
    if (count > LINKED_MAX || layout === "disk") {
      return undefined;
    }
    return logs ? rowsHeights(width, count, LESSON_STYLE).least : HEIGHT_MIN;
  },
  // With the usual font a lesson fits on one screen. With a larger font the page scrolls.
  largeFontHeights: ({ logs }) =>
    logs ? { least: 300, kept: 410 } : { least: 0, kept: HEIGHT_MIN },
  overlays,
};

/** Returns the parts of the stage that the current step needs. */
export function stepParts(
  guide: GuideState | undefined,
  hostLayout?: StageParts["layout"],
): StageParts {
  const step = guide?.lesson.steps[guide.at];
  const show = step?.show ?? [];
  const layout = step?.layout ?? hostLayout;
  const client =
    guide?.lesson.steps.some(
      ({ about = ["client"], may }) => about.includes("client") || may.includes("request"),
    ) ?? true;
  // All steps decide this together, so that the rows don't move from one step to the next.
  const requests = guide?.lesson.steps.some(
    ({ about = [] }) => about.filter(isClientMessage).length > 1,
  );
  return { ...subjectParts(layout, show.includes("logs")), client, requests, style: LESSON_STYLE };
}
