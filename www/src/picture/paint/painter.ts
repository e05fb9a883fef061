/**
 * Paints a scene for lessons, the laboratory, embedded clusters, reports, the workbench and SVG
 * files. A lesson's two endings and a table of given logs have their own layouts, and share its marks.
 *
 * A frame has two steps. First everything that moves gets a place, in the order of its importance,
 * and keeps clear of what was placed before: pills, notes, the signs of a harm, and messages. Then
 * all is drawn from back to front. A painter remembers earlier frames only to keep a moving picture
 * calm and cheap, so a still picture does not depend on them.
 */
import type { Brush } from "../canvas/brush.js";
import type { Scene } from "../scene/scene.js";
import { Backdrop } from "./backdrop.js";
import type { Drawing, Picture } from "./drawing.js";
import { drawHarm, placeHarm, signsOf } from "./harm/on-stage.js";
import { discIn, gapBetween, type Size } from "./layout.js";
import { needsOf } from "./layouts/needs.js";
import { planStage } from "./layouts/plan.js";
import { drawMachines, placeMachines } from "./logs/machines.js";
import { drawOverwrites } from "./logs/overwrites.js";
import { drawStoreTable } from "./logs/stores.js";
import { LogTable } from "./logs/table.js";
import type { Look, StageParts } from "./look.js";
import { badgePlaces } from "./marks/badges.js";
import { drawMarks } from "./marks/outlines.js";
import { drawPill, placePills } from "./marks/pills.js";
import { drawCounters, placeVoterLabels } from "./members/counters.js";
import { drawVoterOutlines, voterColumn } from "./members/outlines.js";
import { ListPainter } from "./store/list.js";
import { drawBacklogLinks, drawBacklogs } from "./world/backlogs.js";
import { drawClients, drawClientTies, shownClients } from "./world/clients.js";
import { drawFlashes } from "./world/flashes.js";
import { placeMessages, withArrow } from "./world/flight.js";
import { logBands } from "./world/gutter.js";
import { labelMessages } from "./world/labels.js";
import { cutMarks } from "./world/links.js";
import { drawDirections, drawDots, drawPlates, drawWays } from "./world/messages.js";
import { PlateArranger } from "./world/plates.js";
import { drawRegions, regionHeadings } from "./world/regions.js";
import { drawReplicas, outsideLabels } from "./world/replicas.js";
import { drawRingLegend, placeRingLegend } from "./world/ring-legend.js";
import { drawFocus, drawSelected } from "./world/selection.js";

/** Draws a complete picture with one brush. */
export function paintStill(
  brush: Brush,
  size: Size,
  parts: StageParts,
  scene: Scene,
  look: Look = {},
): Drawing {
  const layout = planStage(
    size,
    scene.replicas.length,
    scene.clients.length,
    parts,
    needsOf(scene, brush),
  );
  return new Painter().paint(brush, brush, {
    scene,
    layout,
    look: { ...look, playing: false, isFast: false },
  });
}

export class Painter {
  readonly #backdrop = new Backdrop();
  readonly #table = new LogTable();
  readonly #list = new ListPainter();
  readonly #arranger = new PlateArranger();

  /** Draws a frame. `back` must still hold the last frame, and `brush` must be empty. */
  paint(back: Brush, brush: Brush, picture: Picture): Drawing {
    const { scene, look, layout } = picture;
    const { overlays, rows } = layout.style;
    const show = this.#backdrop.begin(back, picture);
    const grid = layout.logs
      ? this.#table.draw(back, layout.logs, picture, show)
      : placeMachines(picture);
    drawStoreTable(back, picture, show);
    const storeList = this.#list.draw(back, picture, show);

    const cards = shownClients(picture).map(({ seat }) => seat);
    const marks = look.isFast
      ? []
      : [
          ...cutMarks(picture),
          ...badgePlaces(picture),
          ...outsideLabels(picture),
          ...regionHeadings(layout),
        ];
    const allPills = placePills(brush, picture);
    const allNotes = overlays?.placeNotes(brush, picture, allPills) ?? [];
    const harm =
      scene.harm &&
      placeHarm(brush, layout, grid, scene.harm, cards, [...marks, ...allPills, ...allNotes]);
    // The evidence of a harm matters more than a note that it would half cover.
    const signs = harm ? signsOf(harm) : [];
    const pills = allPills.filter((pill) => signs.every((sign) => gapBetween(pill, sign) >= 0));
    const notes = allNotes.filter((note) => signs.every((sign) => gapBetween(note, sign) >= 0));
    const texts = [
      ...layout.replicas,
      ...cards,
      ...pills,
      ...notes,
      ...signs,
      ...outsideLabels(picture),
      ...regionHeadings(layout),
    ];
    const counters = placeVoterLabels(brush, picture, texts);
    const taken = [
      ...layout.replicas,
      ...cards,
      ...pills,
      ...notes,
      ...signs,
      ...marks,
      ...counters,
    ];
    const legend = placeRingLegend(brush, picture, grid, taken);
    const bands = rows.hasWideLabels ? logBands(layout) : [];
    const covers = look.spotlight ? [...pills, ...badgePlaces(picture)] : [];
    const flight = placeMessages(picture).map((it) => withArrow(it, look, covers));
    const plates = this.#arranger.arrange(
      labelMessages(brush, picture, flight),
      [
        ...taken,
        ...bands,
        ...voterColumn(picture),
        ...(legend ? [legend] : []),
        ...(look.covered ? [discIn(look.covered)] : []),
      ],
      bands.length > 0 ? { ...layout.field, width: layout.width } : layout.field,
      look.playing === true && !look.reducedMotion,
    );
    const drawing = { ...picture, grid, storeList, plates, legend };

    drawVoterOutlines(brush, picture);
    overlays?.behindMessages(brush, drawing);
    drawMarks(brush, drawing);
    drawClientTies(brush, picture);
    // At high speed the stage draws the density of the traffic instead.
    if (!look.isFast) {
      drawBacklogLinks(brush, drawing);
      drawWays(brush, drawing);
      drawDirections(brush, drawing);
      drawDots(brush, drawing, taken);
      drawBacklogs(brush, drawing, taken);
    }
    drawMachines(brush, picture);
    drawRegions(brush, picture);
    drawRingLegend(brush, legend);
    overlays?.behindReplicas(brush, drawing);
    drawCounters(brush, picture, counters);
    drawSelected(brush, drawing);
    drawClients(brush, picture);
    drawReplicas(brush, picture, harm?.covered ?? []);
    for (const note of notes) {
      note.draw();
    }
    drawFlashes(brush, drawing);
    if (harm) {
      drawHarm(brush, layout, grid, harm, scene.replicas);
    }
    for (const pill of pills) {
      drawPill(brush, pill);
    }
    drawOverwrites(brush, drawing);
    // The items that the user acts on come last, so that nothing covers them.
    drawPlates(brush, drawing);
    overlays?.inFront(brush, drawing);
    drawFocus(brush, drawing);
    return drawing;
  }
}
