/** Paints a story with the stage's painters, in two layers: the logs, and everything that messages pass. */

import stage from "../../../../../src/text/en/stage.json" with { type: "json" };
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import { notationText } from "../../../base/text/notation.js";
import { joined, say } from "../../../base/text/say.js";
import { PERSON } from "../../../base/wasm/person.js";
import type { Brush } from "../../../picture/canvas/brush.js";
import { termPaint } from "../../../picture/canvas/palette.js";
import { drawStamp, stampSize } from "../../../picture/paint/harm/signs.js";
import { type Disc, discIn, type Rect } from "../../../picture/paint/layout.js";
import type { GridRow } from "../../../picture/paint/logs/grid.js";
import { drawIndices, drawLogLegend } from "../../../picture/paint/logs/headings.js";
import { drawOwnRow, ownRow } from "../../../picture/paint/logs/own-row.js";
import { roleName } from "../../../picture/paint/logs/row-label.js";
import { drawBadges } from "../../../picture/paint/marks/badges.js";
import { drawClients } from "../../../picture/paint/world/clients.js";
import { drawDisc } from "../../../picture/paint/world/discs.js";
import { placeMessages } from "../../../picture/paint/world/flight.js";
import { labelMessages } from "../../../picture/paint/world/labels.js";
import {
  drawDirections,
  drawDots,
  drawPlates,
  drawWays,
} from "../../../picture/paint/world/messages.js";
import { islandsOf } from "../../../picture/paint/world/partitions.js";
import { PlateArranger } from "../../../picture/paint/world/plates.js";
import { drawRowGroups } from "../../../picture/paint/world/row-groups.js";
import type { Replica } from "../../../picture/scene/scene.js";
import { Spotlight } from "../../../picture/scene/spotlight.js";
import { gridOf, ROLE, type StoryPlan } from "./plan.js";
import type { Frame, Moment } from "./scenes.js";

const STAMP_SIZE = 16;
/** The legend has small letters up to this width. */
const LEGEND_WIDTH = 439;
/** The size and the room of a name, as shares of its disc's radius. */
const NAME = { size: 0.78, width: 1.75 };

/** Paints the layer that changes only between events. */
export function paintLogs(brush: Brush, plan: StoryPlan, moment: Moment): void {
  const { layout, logs, footer } = plan;
  const { scene, harm, fresh, focus } = moment;
  const { accent, danger } = brush.theme;
  const grid = gridOf(plan, focus);
  if (scene.cuts.length > 0) {
    const nameOf = (id: number) => scene.replicas[id - 1]?.name ?? "";
    drawRowGroups(brush, layout, islandsOf(layout.count, scene.cuts), nameOf);
  }
  drawIndices(brush, logs, grid, harm?.index ? [harm.index] : []);
  for (const replica of scene.replicas) {
    const row = grid.rowOf(replica.id);
    if (row) {
      const content = ownRow(replica, row, grid, { scene, layout, look: {} });
      drawOwnRow(brush, logs, row, { ...content, termStyle: "plain" });
      drawRole(brush, plan, row, replica);
    }
  }
  for (const { id, first, last } of fresh) {
    drawRing(brush, grid.cells(id, first, last), accent.edge, 2);
  }
  if (harm) {
    for (const id of harm.replicas) {
      drawRing(brush, grid.cell(id, harm.index ?? 0), danger.edge, 3);
    }
    const size = stampSize(brush, harm.kind, STAMP_SIZE, footer.w);
    drawStamp(brush, harm.kind, { ...discIn(footer), ...size });
  } else {
    const w = Math.min(LEGEND_WIDTH, footer.w);
    const x = Math.min(logs.area.x + logs.labelWidth, footer.x + footer.w - w);
    drawLogLegend(brush, { ...footer, x, w }, true, true);
  }
}

/** Paints the replicas and the messages. A moving picture passes the arranger of its earlier frames. */
export function paintTraffic(
  brush: Brush,
  plan: StoryPlan,
  { moment, messages, rejected }: Frame,
  arranger?: PlateArranger,
): void {
  const { layout } = plan;
  const scene = { ...moment.scene, messages, clients: [{ id: PERSON, name: stage.card_client }] };
  // A message that arrives has an arrow to its receiver.
  const party = (end: number) => (end < 0 ? ("client" as const) : end);
  const arriving = messages
    .filter(({ isHeld, isLost }) => !isHeld && !isLost)
    .map(({ from, to }) => ({ message: { from: party(from), to: party(to) } }));
  const picture = { scene, layout, look: { spotlight: new Spotlight(arriving) } };
  const taken = [...layout.replicas, ...layout.clients];
  // The gutter is narrow, so a sender's equal messages share one label.
  const labels = labelMessages(brush, picture, placeMessages(scene, layout)).map((label) => ({
    ...label,
    mayRepeat: false,
  }));
  const plates = (arranger ?? new PlateArranger()).arrange(labels, taken, layout.field, true);
  const grid = gridOf(plan, moment.focus);
  const drawing = { ...picture, plates, grid, legend: undefined };

  for (const { id, first } of rejected) {
    drawRing(brush, grid.cell(id, first), brush.theme.danger.edge, 2);
  }
  drawWays(brush, drawing);
  drawDirections(brush, drawing);
  drawDots(brush, drawing, taken);
  drawClients(brush, picture);
  for (const replica of scene.replicas) {
    const seat = layout.replicas[replica.id - 1];
    if (seat) {
      drawReplica(brush, plan, seat, replica, moment.harm?.replicas.includes(replica.id));
    }
  }
  drawPlates(brush, drawing);
}

/** Returns the picture in words, for screen readers. */
export function describe({ scene }: Moment, hasCommands: boolean): string {
  const sentences = scene.replicas.map((replica) => {
    const { name, log, store } = replica;
    const entries = [
      ...(log?.snapshot ? [say(stage.snapshot_up_to, { index: log.snapshot })] : []),
      ...(log?.entries ?? []).map(({ term = 0, command }) =>
        hasCommands && command
          ? say(words.entry, { term, command: notationText(command) })
          : String(term),
      ),
    ];
    const values = joined(
      "phrases",
      store?.pairs.map(({ key, value }) => `${key} = ${value}`) ?? [],
    );
    return say(hasCommands && values ? words.replica_with_store : words.replica, {
      name,
      role: roleName(replica),
      term: termText(replica),
      log: joined("items", entries) || stage.no_entries,
      commit: log?.commit ?? 0,
      values,
    });
  });
  return joined("sentences", sentences);
}

function drawReplica(
  brush: Brush,
  plan: StoryPlan,
  seat: Disc,
  replica: Replica,
  isHarmed = false,
): void {
  const { theme } = brush;
  const { x, y, r } = seat;
  const { name, role, term = 0 } = replica;
  const paint = role ? termPaint(theme, term) : theme.plain;
  drawDisc(brush, seat, replica, paint);
  if (isHarmed) {
    brush.circle(x, y, r + 3).stroke(theme.danger.edge, 4);
  }
  drawBadges(brush, seat, replica, paint);
  // A long name is above the log, and the disc has its first letter and its number.
  const text = plan.hasLongNames ? name.replace(/^(.\p{M}*).*?(\d{0,2})$/u, "$1$2") : name;
  const ink = role === "leader" ? paint.ink : role ? theme.ink : theme.muted;
  brush.font("center", 700, Math.round(NAME.size * r)).squeezed(text, x, y, ink, NAME.width * r);
}

function drawRole(brush: Brush, plan: StoryPlan, { box, strip }: GridRow, replica: Replica): void {
  const { ink, muted, danger } = brush.theme;
  const [role, term] = [roleName(replica), termText(replica)];
  const colour = replica.role ? ink : danger.edge;
  const weight = replica.role === "follower" ? 400 : 700;
  if (plan.logs.labelWidth > 0) {
    const [y, room] = [strip.y + strip.h / 2, ROLE.width - 8];
    brush.font("left", weight, 13).squeezed(role, box.x, y - 8, colour, room);
    brush.font("left", 400, 12).squeezed(term, box.x, y + 9, muted, room);
    return;
  }
  let { x } = box;
  const write = (text: string, colour: string) => {
    brush.text(text, x, strip.y - ROLE.height / 2 - 1, colour);
    x += brush.width(text) + 6;
  };
  if (plan.hasLongNames) {
    write(brush.font("left", 700, 12).fittedEnds(replica.name, box.w - ROLE.width), ink);
  }
  brush.font("left", weight, 12);
  write(role, colour);
  const forms = [
    term,
    say(stage.term, { term: replica.term ?? 0 }),
    say(stage.term_short, { term: replica.term ?? 0 }),
  ];
  write(brush.font("left", 400, 12).firstFitting(forms, box.x + box.w - x) ?? "", muted);
}

function termText({ term = 0, votes, votedFor: name }: Replica): string {
  if (votes?.[0]) {
    return say(words.votes, { term, count: votes[0].count });
  }
  return name ? say(words.voted, { term, name }) : say(stage.term, { term });
}

function drawRing(brush: Brush, box: Rect | undefined, colour: string, width: number): void {
  if (box) {
    brush.box(box.x - 2.5, box.y - 2.5, box.w + 5, box.h + 5, 8).stroke(colour, width);
  }
}
