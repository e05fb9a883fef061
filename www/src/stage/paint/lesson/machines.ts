/** Draws each replica's memory above its disk, and the write that is on its way from one to the other. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { ReplicaView } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import { termPaint } from "../../../canvas/palette.js";
import type { DiskState, Held } from "../../../core/world/details.js";
import { spaced } from "../../../text/message-words.js";
import { duration, replicaName } from "../../../text/names.js";
import { say } from "../../../text/say.js";
import { isBroken } from "../../harm/find.js";
import { SLOW_US } from "../../lesson-facts.js";
import type { Layout } from "../layout.js";
import type { LogsPlan, Rect } from "../layout-tables.js";
import { drawFolded } from "../logs/cells.js";
import type { LogSource } from "../logs/logs.js";
import type { Picture } from "../stage.js";
import { drawBigCell } from "./big-cell.js";
import type { Plain } from "./disc-texts.js";
import type { PlacedCell } from "./placed-grid.js";
import { entryAt, PlacedGrid } from "./placed-grid.js";
import { wrapped } from "./tags.js";

/** The number of entries shown at the end of a log. The earlier ones are counted. */
const SHOWN = 2;
const ARROW = "M0,0 L-.6,-1.1 H.6 z";
const BOLT = "M.2,-1 L-.7,.2 H0 L-.2,1 L.7,-.2 H0 z";

/** Returns the positions of the entries in memory, or on the disk of a crashed replica. */
export function placeMachines(
  { machines = [] }: Layout,
  plan: LogsPlan,
  { view, logs }: Picture,
): PlacedGrid {
  const boxes = view.replicas.flatMap((replica) => {
    const machine = machines[replica.id - 1];
    return machine
      ? slotsOf(
          replica.status === "crashed" ? diskShelf(machine.disk) : memoryShelf(machine.memory),
          replica,
        )
      : [];
  });
  const last = logs.overview.last_index;
  const indices = [...new Set(boxes.map(({ index }) => index))].sort((a, b) => a - b);
  return new PlacedGrid(
    plan,
    indices.map((first, at) => ({ first, count: 1, at })),
    last,
    boxes,
  );
}

export function drawMachines(brush: Brush, layout: Layout, picture: Picture, plain: Plain): void {
  for (const replica of picture.view.replicas) {
    const [seat, machine] = [layout.replicas[replica.id - 1], layout.machines?.[replica.id - 1]];
    if (seat && machine) {
      const size = machine.memory.w >= 180 && machine.memory.h >= 110 ? 14 : TEXT_MIN;
      const drawn = { ...machine, replica, size, logs: picture.logs, ...plain.disk(replica) };
      brush.line(seat.x, seat.y, seat.x, machine.memory.y).stroke(brush.theme.line, 2);
      drawMemory(brush, drawn, plain.held(replica));
      drawDisk(brush, drawn);
      const isBehind =
        replica.role === "follower" && replica.durable_index < replica.log.last_index;
      if (isBehind && drawn.stored.waiting > 0 && picture.view.flaws.length === 0) {
        const lines = wrapped(brush.font("center", 600, size), words.reply_waits, machine.memory.w);
        for (const [at, text] of lines.toReversed().entries()) {
          brush.text(text, seat.x, seat.y - seat.r - (at + 1) * (size + 2), brush.theme.muted);
        }
      }
      if (!picture.harm) {
        drawWrite(brush, drawn, isBroken(picture.view));
      }
    }
  }
}

/** A replica with its boxes, and the size of their small text. */
interface Machine extends DiskState {
  readonly replica: ReplicaView;
  readonly memory: Rect;
  readonly disk: Rect;
  readonly size: number;
  readonly logs: LogSource;
}

function memoryShelf({ x, y, w, h }: Rect): Rect {
  return { x: x + 0.07 * w, y: y + 0.57 * h, w: 0.86 * w, h: 0.35 * h };
}

function diskShelf({ x, y, w, h }: Rect): Rect {
  return { x: x + 0.07 * w, y: y + 0.3 * h, w: 0.86 * w, h: 0.33 * h };
}

function slotsOf(shelf: Rect, { id, log }: ReplicaView): PlacedCell[] {
  const first = Math.max(1, log.last_index - SHOWN + 1);
  const indent = first > 1 && shelf.w > 80 ? 22 : 0;
  const [x, w, gap] = [shelf.x + indent, shelf.w - indent, 0.045 * shelf.w];
  const split = (first === 1 && w > 80 ? 0.36 : 0.5) * w;
  return [
    { ...shelf, replica: id, index: first, x, w: split - gap / 2 },
    { ...shelf, replica: id, index: first + 1, x: x + split + gap / 2, w: w - split - gap / 2 },
  ];
}

function drawEntries(brush: Brush, shelf: Rect, { replica, logs }: Machine, onDisk: boolean): void {
  const { surface, rim, muted } = brush.theme;
  for (const [at, slot] of slotsOf(shelf, replica).entries()) {
    const cell = entryAt(logs, replica, slot.index);
    if (at === 0 && slot.x > shelf.x) {
      const count = Math.min(slot.index - 1, onDisk ? replica.durable_index : slot.index);
      brush
        .font("left")
        .squeezed(
          say(words.earlier_entries, { count }),
          shelf.x - 3,
          slot.y + slot.h / 2,
          muted,
          22,
        );
    }
    if (cell === "snapshot") {
      drawFolded(brush, slot, replica.snapshot_index);
    } else if (cell && onDisk && !cell.durable) {
      brush.box(slot.x, slot.y, slot.w, slot.h, 8).fill(surface).stroke(rim, 1.5, [2, 4]);
    } else if (cell) {
      drawBigCell(brush, slot, cell, { onDisk });
    }
  }
}

function drawMemory(brush: Brush, machine: Machine, { applied }: Held): void {
  const {
    memory: { x, y, w, h },
    replica,
    size,
  } = machine;
  const { surface, line, rim, ink, muted, danger } = brush.theme;
  const isWiped = replica.status === "crashed";
  const [left, room] = [x + 0.07 * w, 0.86 * w];
  for (const share of [0.16, 0.33, 0.5, 0.67, 0.84]) {
    brush.box(x - 0.03 * w, y + share * h - 3, 1.06 * w, 6, 2).fill(line);
  }
  brush
    .box(x, y, w, h, 10)
    .fill(surface)
    .stroke(rim, 1.5, isWiped ? [2, 4] : []);
  brush
    .font("left", 700, size + 2)
    .squeezed(words.memory, left, y + 0.14 * h, isWiped ? muted : ink, room);
  if (isWiped) {
    brush.shape(BOLT, x + w / 2, y + 0.47 * h, size).stroke(danger.edge, 2);
    brush.font("center", 700, 2 * size - 7).text(words.wiped, x + w / 2, y + 0.73 * h, danger.edge);
    return;
  }
  const label = w > 90 ? `${words.store_word} ` : "";
  const indent = brush.font("left", 400, size).width(label);
  brush.text(label, left, y + 0.32 * h, muted);
  const commit = { index: replica.commit_index };
  brush.squeezed(
    say(w > 90 ? words.commit_index : words.commit_short, commit),
    left,
    y + 0.46 * h,
    muted,
    room,
  );
  brush.font("left", 700, size + 1);
  brush.squeezed(
    brush.fitted(applied.map(spaced).join(", ") || words.empty, 1.3 * room),
    left + indent,
    y + 0.32 * h,
    ink,
    room - indent,
  );
  drawEntries(brush, memoryShelf(machine.memory), machine, false);
}

function drawDisk(brush: Brush, machine: Machine): void {
  const {
    disk: { x, y, w, h },
    replica,
    size,
    stored,
  } = machine;
  const { soil, faint, rim, ink, danger } = brush.theme;
  const lid = 0.11 * h;
  const arc = (by: number) => `a${w / 2},${lid} 0 0 0 ${by},0`;
  brush
    .path(`M${x},${y + lid} v${h - 2 * lid} ${arc(w)} V${y + lid}`)
    .fill(soil)
    .stroke(rim, 1.5);
  brush
    .path(`M${x},${y + lid} ${arc(w)} ${arc(-w)}`)
    .fill(faint)
    .stroke(rim, 1.5);
  const names =
    stored.write_us_max >= SLOW_US
      ? [say(words.slow_disk_of, { time: duration(stored.write_us_max) }), words.slow_disk]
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
  if (replica.corrupt) {
    brush.squeezed(words.unreadable, x + w / 2, y + 0.55 * h, danger.edge, w - 8);
    return;
  }
  drawEntries(brush, diskShelf(machine.disk), machine, true);
  const vote = stored.voted_for
    ? say(words.voted_for, { replica: replicaName(stored.voted_for) })
    : words.no_vote;
  brush
    .font("center", 600, size)
    .squeezed(say(words.term, { term: stored.term }), x + w / 2, y + 0.74 * h, ink, w - 8);
  brush.squeezed(vote, x + w / 2, y + 0.87 * h, ink, w - 8);
}

function drawWrite(
  brush: Brush,
  { memory, disk, replica, size, logs, stored, lostWrite }: Machine,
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
    if (lostWrite) {
      brush.line(x, top, x, y).stroke(danger.edge, 2, [2, 4]);
      note(words.never_written, danger.edge);
    }
    return;
  }
  const paint = termPaint(brush.theme, replica.term);
  const colour = replica.writing ? paint.edge : rim;
  brush.line(x, top, x, disk.y - 4).stroke(colour, 2, replica.writing ? [3, 4] : []);
  brush.shape(ARROW, x, disk.y, 0.65 * size).fill(colour);
  if (!replica.writing) {
    // A flawed replica may have a term or a vote that it never writes.
    if (stored.term === replica.term && stored.voted_for === replica.voted_for) {
      note(words.written, broken ? muted : success.edge);
    }
    return;
  }
  const cell = entryAt(logs, replica, replica.durable_index + 1);
  const isRoomy = size > TEXT_MIN && typeof cell === "object";
  const text = isRoomy ? spaced(cell.text ?? "") : words.pill_writing;
  brush.box(x - 2.7 * size, y - size, 5.4 * size, 2 * size, size).fill(paint.fill);
  brush.font("center", 700, isRoomy ? 17 : size).text(text, x, y, paint.ink, 5 * size);
  if (isRoomy) {
    brush.font("right", 700, size).text(words.pill_writing, x - 3.2 * size, y, ink);
  }
}
