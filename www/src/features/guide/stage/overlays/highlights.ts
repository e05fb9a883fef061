/**
 * Finds and highlights the items on the stage that a lesson step is about, and the items that a
 * name in the step's text refers to.
 */
import type { StepSubject } from "../../../../../pkg/raftarium.js";
import { PERSON } from "../../../../base/wasm/person.js";
import type { Brush } from "../../../../picture/canvas/brush.js";
import type { Drawing } from "../../../../picture/paint/drawing.js";
import { boxAround } from "../../../../picture/paint/layout.js";
import { type Outline, seatOutline, trace } from "../../../../picture/paint/marks/outlines.js";
import type { Plate } from "../../../../picture/paint/world/plates.js";
import { placeOf } from "../../../../picture/paint/world/selection.js";
import { slotsOf } from "../../../../picture/scene/logs.js";
import { isOn } from "../../../../picture/scene/spotlight.js";
import { hasName, type Name, type Subject } from "../../../../picture/scene/subject.js";

/**
 * Returns the outlines at which a step's subject is drawn. The list is empty if the subject is
 * missing or out of view.
 */
export function outlinesOf(drawing: Drawing, subject: StepSubject): Outline[] {
  if (subject === "client") {
    return outlineOf(drawing, { kind: "client", id: PERSON });
  }
  if ("replica" in subject) {
    return outlineOf(drawing, { kind: "replica", id: subject.replica });
  }
  if ("cell" in subject) {
    const { replica, index } = subject.cell;
    const last = drawing.scene.replicas[replica - 1]?.log?.last ?? 0;
    return index <= last ? outlineOf(drawing, { kind: "entry", replica, index }) : [];
  }
  return drawing.plates.filter(({ message }) => isOn(subject, message)).map(plateOutline);
}

/** Returns the names by which a step's text may refer to a thing on the stage. */
export function namesOf({ scene, look }: Drawing, subject: Subject): Name[] {
  const value = (text: string | undefined): Name[] => (text ? [{ kind: "value", text }] : []);
  const term = (number: number | undefined): Name[] =>
    number === undefined ? [] : [{ kind: "term", number }];
  switch (subject.kind) {
    case "replica": {
      const replica = scene.replicas[subject.id - 1];
      const { pairs = [], pending } = replica?.store ?? {};
      return [
        { kind: "replica", number: subject.id },
        ...(replica?.status === "crashed" || look.hidesTerms ? [] : term(replica?.term)),
        ...[...pairs.map((pair) => `${pair.key}=${pair.value}`), pending].flatMap(value),
      ];
    }
    case "entry": {
      const replica = scene.replicas[subject.replica - 1];
      const [entry] = replica ? slotsOf(replica, look, subject.index, 1) : [];
      return typeof entry === "object"
        ? [{ kind: "entry", number: subject.index }, ...term(entry.term), ...value(entry.command)]
        : [];
    }
    case "message":
      return value(scene.messages.find(({ id }) => id === subject.id)?.carries);
    default:
      return [];
  }
}

/**
 * Returns the outlines of all items on the stage that match one of the names, such as every entry
 * of a given term.
 */
export function outlinesNamed(drawing: Drawing, names: readonly Name[]): Outline[] {
  if (names.length === 0) {
    return [];
  }
  const { scene, grid, plates } = drawing;
  const ids = scene.replicas.map(({ id }) => id);
  const indices = (grid?.panes ?? []).flatMap(({ first, count }) =>
    Array.from({ length: count }, (_, column) => first + column),
  );
  const subjects: Subject[] = [
    ...ids.map((id) => ({ kind: "replica", id }) as const),
    ...ids.flatMap((replica) =>
      indices.map((index) => ({ kind: "entry", replica, index }) as const),
    ),
    ...plates.map(({ message }) => ({ kind: "message", id: message.id }) as const),
  ];
  return subjects
    .filter((subject) => namesOf(drawing, subject).some((name) => hasName(names, name)))
    .flatMap((subject) => outlineOf(drawing, subject));
}

/** Draws a line around the things that the name under the pointer refers to. */
export function drawNamed(brush: Brush, drawing: Drawing): void {
  for (const outline of outlinesNamed(drawing, drawing.look.named ?? [])) {
    const isDisc = outline.w === 2 * outline.corner;
    trace(brush, outline, isDisc ? 11 : 2.5).stroke(brush.theme.accent.edge, 3);
  }
}

/**
 * Marks the index in a follower's log that a highlighted message asks about, or that the follower
 * has rejected. The mark moves left while the leader searches for the last entry on which both logs
 * agree.
 */
export function drawAskedCells(brush: Brush, { look, grid, plates }: Drawing): void {
  const { theme } = brush;
  for (const { message, track, asks } of plates) {
    const isRefusal = message.kind === "append_rejected";
    const cell = asks && grid?.cell(isRefusal ? message.from : message.to, asks);
    if (cell && !track.isCut && look.spotlight?.lights(message)) {
      const paint = isRefusal ? theme.danger : theme.accent;
      trace(brush, { ...cell, corner: cell.h / 7 }, 3).stroke(paint.edge, 2);
      brush
        .circle(cell.x + 2, cell.y + 3, 8)
        .fill(paint.fill)
        .stroke(theme.ground, 1.5);
      brush.font("center", 700, 12).text(isRefusal ? "✕" : "?", cell.x + 2, cell.y + 3, paint.ink);
    }
  }
}

function outlineOf(drawing: Drawing, subject: Subject): Outline[] {
  const { grid, plates } = drawing;
  if (subject.kind === "entry") {
    const cell = grid?.cell(subject.replica, subject.index);
    return cell ? [{ ...cell, corner: 5 }] : [];
  }
  if (subject.kind === "message") {
    return plates.filter(({ message }) => message.id === subject.id).map(plateOutline);
  }
  const seat = placeOf(drawing, subject);
  return seat ? [seatOutline(seat)] : [];
}

function plateOutline(plate: Plate): Outline {
  return { ...boxAround(plate), corner: Math.min(plate.r, 11) };
}
