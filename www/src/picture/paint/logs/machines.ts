/** Draws each replica's memory above its disk, and the write that is on its way from one to the other. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { assignmentText, duration } from "../../../base/text/names.js";
import { spaced } from "../../../base/text/notation.js";
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { wrapped } from "../../canvas/lines.js";
import { termPaint } from "../../canvas/palette.js";
import { lastIndexOf, slotsOf } from "../../scene/logs.js";
import type { Disk, Log, Replica, Store } from "../../scene/scene.js";
import type { Picture } from "../drawing.js";
import type { Rect } from "../layout.js";
import type { Look } from "../look.js";
import { KEY_ORDER } from "../world/store-box.js";
import { cellOf, drawCell, drawSnapshot, spellsTerm } from "./cells.js";
import type { Column } from "./columns.js";
import { type GridRow, LogGrid } from "./grid.js";

const ARROW = "M0,0 L-.6,-1.1 H.6 z";
const BOLT = "M.2,-1 L-.7,.2 H0 L-.2,1 L.7,-.2 H0 z";

/** The place of the entries in the memory and on the disk, as shares of its box. */
const SHELVES = {
  margin: 0.07,
  gap: 0.045,
  memory: { top: 0.57, height: 0.35 },
  disk: { top: 0.3, height: 0.33 },
};
/** The room for the number of earlier entries, and the least width of an entry that shows its command. */
const EARLIER_WIDTH = { narrow: 16, wide: 30, from: 110 };
const WORDED_WIDTH = 32;
/** The least width of an entry that shows only its term. */
const BARE_WIDTH = 14;
/** The lines of text in the memory and on the disk, as shares of its height. */
const MEMORY_LINES = { title: 0.13, store: 0.3, commit: 0.44, wiped: 0.73 };
const DISK_LINES = { lid: 0.11, damaged: 0.55, term: 0.74, vote: 0.87 };
/** A machine of at least this size has larger letters. */
const LARGE = { w: 180, h: 110, size: 14 };

/** A replica with its boxes, and the size of their small text. */
interface Machine {
  readonly replica: Replica;
  readonly log: Log;
  readonly stored: Disk;
  readonly memory: Rect;
  readonly disk: Rect;
  readonly size: number;
  readonly look: Look;
}

/** Returns the positions of the entries in memory, or on the disk of a crashed replica. */
export function placeMachines(picture: Picture): LogGrid | undefined {
  const rows = machinesOf(picture).map((machine): GridRow => {
    const { id, status } = machine.replica;
    const strip = shelfOf(machine, status === "crashed" ? "disk" : "memory");
    return {
      sharing: "alone",
      ids: [id],
      head: id,
      box: machine.memory,
      strip,
      columns: columnsOf(strip, machine.log),
    };
  });
  const indices = [
    ...new Set(rows.flatMap(({ columns }) => columns.map(({ index }) => index))),
  ].sort((a, b) => a - b);
  const panes = indices.map((first, at) => ({ first, count: 1, at }));
  return rows.length > 0 ? new LogGrid(rows, panes, lastIndexOf(picture.scene)) : undefined;
}

export function drawMachines(brush: Brush, picture: Picture): void {
  const { scene, layout } = picture;
  const machines = machinesOf(picture);
  for (const machine of machines) {
    const { replica, memory, stored, size } = machine;
    const { x = 0, y = 0, r = 0 } = layout.replicas[replica.id - 1] ?? {};
    brush.line(x, y, x, memory.y).stroke(brush.theme.line, 2);
    drawMemory(brush, machine);
    drawDisk(brush, machine);
    if (stored.holdsReply && layout.style.notesHeldReplies) {
      const lines = wrapped(brush.font("center", 600, size), words.reply_waits, memory.w);
      for (const [at, text] of lines.toReversed().entries()) {
        brush.text(text, x, y - r - (at + 1) * (size + 2), brush.theme.muted);
      }
    }
    if (!scene.harm) {
      drawWrite(brush, machine, scene.isBroken ?? false);
    }
  }
  // The machines leave no room for a legend below them. A harm and the voters' counters need the banner more.
  if (layout.banner && !scene.harm && !scene.majorities && machines.some(hasBareTerms)) {
    const { x, y, w } = layout.banner;
    brush.font("right").text(words.digit_is_term_short, x + w, y + TEXT_MIN, brush.theme.muted, w);
  }
}

/** True if a cell in the memory or on the disk shows its term as a bare digit. */
function hasBareTerms(machine: Machine): boolean {
  const { log } = machine;
  return (["memory", "disk"] as const).some((place) => {
    const shelf = shelfOf(machine, place);
    return columnsOf(shelf, log).some(
      ({ index, w }) =>
        index > (log.snapshot ?? 0) && index <= log.last && !spellsTerm({ ...shelf, w }),
    );
  });
}

function machinesOf({ scene, look, layout }: Picture): Machine[] {
  return (layout.machines ?? []).flatMap((boxes, place) => {
    const replica = scene.replicas[place];
    const size = boxes.memory.w >= LARGE.w && boxes.memory.h >= LARGE.h ? LARGE.size : TEXT_MIN;
    return replica?.log && replica.disk
      ? [{ ...boxes, replica, log: replica.log, stored: replica.disk, size, look }]
      : [];
  });
}

function shelfOf(machine: Machine, place: "memory" | "disk"): Rect {
  const [{ x, y, w, h }, { top, height }] = [machine[place], SHELVES[place]];
  return {
    x: x + SHELVES.margin * w,
    y: y + top * h,
    w: (1 - 2 * SHELVES.margin) * w,
    h: height * h,
  };
}

/** Returns the places of the last two entries of a log. The earlier ones are counted. */
function columnsOf(shelf: Rect, { last }: Log): Column[] {
  const first = Math.max(1, last - 1);
  const indent = first > 1 ? EARLIER_WIDTH[shelf.w > EARLIER_WIDTH.from ? "wide" : "narrow"] : 0;
  const gap = SHELVES.gap * shelf.w;
  const room = shelf.w - indent - gap;
  // If only one command fits, the newer entry takes room from the older one.
  const newer = room >= WORDED_WIDTH + BARE_WIDTH ? Math.max(WORDED_WIDTH, room / 2) : room / 2;
  const older = room - newer;
  return [older, newer].map((w, at) => ({
    index: first + at,
    x: shelf.x + indent + at * (older + gap),
    w,
    isWorded: w >= WORDED_WIDTH,
  }));
}

/** Says how many entries come before the drawn ones. A bare number there would look like a term. */
function drawEarlier(brush: Brush, { x, y, w, h }: Rect, count: number): void {
  const room = w + 2;
  const lines = wrapped(brush.font("center"), say(words.earlier_entries, { count }), room);
  const shown = lines.every((line) => brush.width(line) <= room) ? lines : ["…"];
  for (const [at, line] of shown.entries()) {
    const middle = y + h / 2 + (at - (shown.length - 1) / 2) * (TEXT_MIN + 2);
    brush.text(line, x + w / 2 - 3, middle, brush.theme.muted);
  }
}

function drawEntries(brush: Brush, machine: Machine, place: "memory" | "disk"): void {
  const { surface, rim } = brush.theme;
  const { replica, log, look } = machine;
  const shelf = shelfOf(machine, place);
  const last = place === "disk" ? (log.durable ?? log.last) : log.last;
  for (const [at, { index, x, w, isWorded }] of columnsOf(shelf, log).entries()) {
    const [box, [slot]] = [{ ...shelf, x, w }, slotsOf(replica, look, index, 1)];
    if (at === 0 && index > 1) {
      drawEarlier(brush, { ...shelf, w: x - shelf.x }, Math.min(index - 1, last));
    }
    if (slot === "snapshot") {
      drawSnapshot(brush, box, log.snapshot ?? index);
    } else if (slot && index > last) {
      brush.box(x, box.y, w, box.h, 8).fill(surface).stroke(rim, 1.5, [2, 4]);
    } else if (slot) {
      // A disk does not know what is committed.
      const known = { last, commit: place === "disk" ? undefined : log.commit };
      drawCell(
        brush,
        box,
        cellOf(isWorded ? slot : { ...slot, command: undefined }, index, known),
        "on tab",
      );
    }
  }
}

/** Returns a store as one line, in ever shorter forms that mark the omitted keys. */
function storeTexts({ pairs, keys }: Store): string[] {
  const textOf = (count: number) => {
    const shown = pairs.slice(0, count).sort((a, b) => KEY_ORDER(a.key, b.key));
    const more = keys > shown.length ? ", …" : "";
    return shown.map((pair) => assignmentText(pair)).join(", ") + more;
  };
  return keys === 0 ? [words.empty] : [textOf(2), textOf(1), say(words.key_count, { count: keys })];
}

function drawMemory(brush: Brush, machine: Machine): void {
  const {
    memory: { x, y, w, h },
    replica,
    size,
  } = machine;
  const { surface, line, rim, ink, muted, danger } = brush.theme;
  const isWiped = replica.status === "crashed";
  const { x: left, w: room } = shelfOf(machine, "memory");
  for (const share of [0.16, 0.33, 0.5, 0.67, 0.84]) {
    brush.box(x - 0.03 * w, y + share * h - 3, 1.06 * w, 6, 2).fill(line);
  }
  brush
    .box(x, y, w, h, 10)
    .fill(surface)
    .stroke(rim, 1.5, isWiped ? [2, 4] : []);
  brush
    .font("left", 700, size + 2)
    .squeezed(words.memory, left, y + MEMORY_LINES.title * h, isWiped ? muted : ink, room);
  if (isWiped) {
    brush.shape(BOLT, x + w / 2, y + MEMORY_LINES.commit * h, size).stroke(danger.edge, 2);
    brush
      .font("center", 700, 2 * size - 7)
      .text(words.wiped, x + w / 2, y + MEMORY_LINES.wiped * h, danger.edge);
    return;
  }
  const label = w > 130 || (w > 90 && !replica.store?.keys) ? `${words.store_word} ` : "";
  const indent = brush.font("left", 400, size).width(label);
  brush.text(label, left, y + MEMORY_LINES.store * h, muted);
  const commit = { index: machine.log.commit ?? 0 };
  brush.squeezed(
    brush.firstFitting(
      [say(words.commit_index, commit), say(words.commit_short, commit)],
      1.2 * room,
    ) ?? `✓ ${commit.index}`,
    left,
    y + MEMORY_LINES.commit * h,
    muted,
    room,
  );
  brush.font("left", 700, size + 1);
  // Without its label, “empty” would seem to describe the whole memory.
  const isBare = label === "" && replica.store?.keys === 0;
  const texts = isBare ? [words.no_values] : replica.store ? storeTexts(replica.store) : [];
  brush.squeezed(
    brush.firstFitting(texts, 1.25 * (room - indent)) ?? texts.at(-1) ?? "",
    left + indent,
    y + MEMORY_LINES.store * h,
    ink,
    room - indent,
  );
  drawEntries(brush, machine, "memory");
}

function drawDisk(brush: Brush, machine: Machine): void {
  const {
    disk: { x, y, w, h },
    replica,
    size,
    stored,
  } = machine;
  const { shade, faint, rim, ink, danger } = brush.theme;
  const lid = DISK_LINES.lid * h;
  const arc = (by: number) => `a${w / 2},${lid} 0 0 0 ${by},0`;
  brush
    .path(`M${x},${y + lid} v${h - 2 * lid} ${arc(w)} V${y + lid}`)
    .fill(shade)
    .stroke(rim, 1.5);
  brush
    .path(`M${x},${y + lid} ${arc(w)} ${arc(-w)}`)
    .fill(faint)
    .stroke(rim, 1.5);
  const names = stored.slowUs
    ? [say(words.slow_disk_of, { time: duration(stored.slowUs) }), words.slow_disk]
    : [words.disk];
  brush
    .font("center", 700, size + 1)
    .squeezed(
      brush.firstFitting(names, 0.85 * w) ?? names.at(-1) ?? "",
      x + w / 2,
      y + lid,
      ink,
      0.85 * w,
    );
  if (replica.isCorrupt) {
    brush.squeezed(words.unreadable, x + w / 2, y + DISK_LINES.damaged * h, danger.edge, w - 8);
    return;
  }
  drawEntries(brush, machine, "disk");
  const vote = stored.votedFor ? say(words.voted_for, { replica: stored.votedFor }) : words.no_vote;
  brush
    .font("center", 600, size)
    .squeezed(
      say(words.term, { term: stored.term }),
      x + w / 2,
      y + DISK_LINES.term * h,
      ink,
      w - 8,
    );
  brush.squeezed(vote, x + w / 2, y + DISK_LINES.vote * h, ink, w - 8);
}

function drawWrite(
  brush: Brush,
  { memory, disk, replica, size, log, look, stored }: Machine,
  broken: boolean,
): void {
  const { ground, rim, ink, muted, danger, success } = brush.theme;
  const [x, top] = [memory.x + memory.w / 2, memory.y + memory.h];
  const y = (top + disk.y) / 2 - 3;
  const note = (text: string, colour: string) => {
    brush.bar(x - 4, y - 0.75 * size, 8, 1.5 * size, ground);
    brush.font("center", 700, size).squeezed(text, x, y, colour, memory.w);
  };
  if (replica.status === "crashed") {
    if (stored.write === "lost") {
      brush.line(x, top, x, y).stroke(danger.edge, 2, [2, 4]);
      note(words.never_written, danger.edge);
    }
    return;
  }
  const paint = termPaint(brush.theme, replica.term ?? 0);
  const isWriting = stored.write === "running";
  const colour = isWriting ? paint.edge : rim;
  brush.line(x, top, x, disk.y - 4).stroke(colour, 2, isWriting ? [3, 4] : []);
  brush.shape(ARROW, x, disk.y, 0.65 * size).fill(colour);
  if (!isWriting) {
    if (stored.write === "done") {
      note(words.written, broken ? muted : success.edge);
    }
    return;
  }
  const [cell] = slotsOf(replica, look, (log.durable ?? log.last) + 1, 1);
  const isRoomy = size > TEXT_MIN && typeof cell === "object";
  const text = isRoomy ? spaced(cell.command ?? "") : words.pill_writing;
  brush.box(x - 2.7 * size, y - size, 5.4 * size, 2 * size, size).fill(paint.fill);
  brush.font("center", 700, isRoomy ? 17 : size).text(text, x, y, paint.ink, 5 * size);
  if (isRoomy) {
    brush.font("right", 700, size).text(words.pill_writing, x - 3.2 * size, y, ink);
  }
}
