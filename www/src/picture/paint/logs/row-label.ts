/** Draws the label of a replica's row: its name, and its role as a word or a symbol. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import { type Brush, DOT } from "../../canvas/brush.js";
import { termPaint } from "../../canvas/palette.js";
import type { Replica } from "../../scene/scene.js";
import { clamp, type Disc, type LogsPlan, type Rect } from "../layout.js";
import { CROSS, PAUSE, STAR } from "../marks/shapes.js";
import { drawTag } from "../marks/tags.js";
import { copiesTexts } from "./copies.js";
import { boxOf, type GridRow } from "./grid.js";
import { captionSize } from "./headings.js";
import type { RowMark } from "./row-shortfall.js";

const SIGN_RADIUS = 5;
const GAP = 7;
/** A skipped entry keeps its note until this many entries follow it. */
const NOTED_ENTRIES = 3;

type Role = Pick<Replica, "status" | "role" | "term" | "standing">;
type RowLabel = ReturnType<typeof rowLabel>;

/** Returns the part of a replica that its label shows. A follower's label leaves room for a tag if its log `isOverwritten`. */
export function rowLabel(replica: Replica, isOverwritten = false) {
  const { name, alias, status, role, term, standing, log } = replica;
  /** The index of the entry that the note is about. */
  const noted = log?.copies?.tallies[0] ? log.copies.index : skippedAtEnd(log);
  const isBare = isOverwritten && status === "running" && role === "follower";
  return { name, alias, status, role, term, standing, notes: notesOf(replica), noted, isBare };
}

/** Returns the word for a replica's status or role. It is empty if the role is unknown. */
export function roleName({ status, role, standing }: Role): string {
  if (status !== "running") {
    return status === "crashed" ? words.crashed : words.paused;
  }
  if (role === "follower" && (standing === "learner" || standing === "outsider")) {
    return standing === "learner" ? words.learner : words.outside;
  }
  if (standing === "outsider" && (role === "candidate" || role === "pre_candidate")) {
    // It campaigns only because it has not heard of its removal (§6).
    return words.removed;
  }
  const names = {
    leader: words.leader,
    candidate: words.candidate,
    pre_candidate: words.pre_candidate,
    follower: words.follower,
  };
  return role ? names[role] : "";
}

export function drawRowLabel(
  brush: Brush,
  plan: LogsPlan,
  row: GridRow,
  label: RowLabel,
  mark?: RowMark,
): void {
  const { box, strip } = row;
  const { ink, muted, danger } = brush.theme;
  const isCrashed = label.status === "crashed";
  const isPlain = label.status === "running" && label.role === "follower";
  const [role, size, colour] = [
    roleName(label),
    captionSize(box),
    isCrashed ? danger.edge : isPlain ? muted : ink,
  ];
  if (plan.label === "name") {
    drawName(brush, { ...strip, x: box.x, w: plan.labelWidth }, label);
  } else if (plan.label === "alias") {
    const alias = brush.font("left", 700, 13).fittedEnds(label.alias ?? "", plan.labelWidth - GAP);
    brush.text(alias, box.x + 2, strip.y + strip.h / 2, isCrashed ? muted : ink);
  } else if (plan.label === "role") {
    const y = strip.y + strip.h / 2;
    const term = label.term === undefined ? "" : say(words.term, { term: label.term });
    brush
      .font("left", isPlain ? 400 : 700, size + 1)
      .squeezed(role, box.x, y - 0.7 * size, isCrashed ? colour : ink, plan.labelWidth - 2);
    brush
      .font("left", 400, size)
      .text(isCrashed ? (label.notes[0] ?? "") : term, box.x, y + 0.7 * size, muted);
  } else if (plan.label === "above") {
    // A frame around an entry needs the room below the letters.
    const y = (box.y + strip.y) / 2 - 1;
    const name = brush.font("left", 700, size + 1).fittedEnds(label.name, box.w / 2);
    brush.text(name, box.x, y, isCrashed ? muted : ink);
    if (label.isBare && !mark?.tag) {
      return;
    }
    let x = box.x + brush.width(name) + GAP;
    brush.font("left", isPlain ? 400 : 700, size).text(role, x, y, colour);
    x += brush.width(role) + GAP;
    if (label.role === "leader" && label.status === "running") {
      drawRoleSign(brush, label, { x: x + SIGN_RADIUS, y, r: SIGN_RADIUS });
      x += 2 * SIGN_RADIUS + GAP;
    }
    if (mark?.tag) {
      const { tag, paint } = mark;
      drawTag(brush, { ...tag, x: x + tag.halfWidth, y }, paint);
      x += 2 * tag.halfWidth + GAP;
    }
    const end = box.x + box.w - GAP / 2;
    const note = brush.font("left", 400, size).firstFitting(label.notes, end - x);
    if (note) {
      // A note stands above its entry, as far as the row allows.
      const start = clamp(x, boxOf(row, label.noted)?.x ?? x, end - brush.width(note));
      brush.text(note, start, y, label.role === "leader" ? ink : muted);
    }
  }
}

/** Draws a name, followed by the symbol of any role but an ordinary follower's. */
export function drawName(brush: Brush, { x, y, w, h }: Rect, label: RowLabel): void {
  const { status, role = "follower", standing } = label;
  const isFaint = status === "crashed" || standing === "outsider";
  const hasSign = status !== "running" || role !== "follower" || isFaint || standing === "learner";
  const name = brush
    .font("left", 700, 13)
    .fittedEnds(label.name, w - GAP - (hasSign ? 2 * SIGN_RADIUS : 0));
  brush.text(name, x + 2, y + h / 2, isFaint ? brush.theme.muted : brush.theme.ink);
  if (hasSign) {
    drawRoleSign(brush, label, {
      x: x + brush.width(name) + 2 * SIGN_RADIUS,
      y: y + h / 2,
      r: SIGN_RADIUS,
    });
  }
}

/** Returns the remark on a row, in ever shorter forms. */
function notesOf(replica: Replica): string[] {
  const { status, log, isCorrupt } = replica;
  if (status === "crashed") {
    return log?.last && !isCorrupt ? [words.log_is_kept] : [];
  }
  const copies = copiesTexts(replica);
  if (copies.length > 0) {
    return copies;
  }
  if (log?.progress) {
    const { match, next } = log.progress;
    const isSearch = match === undefined;
    return [isSearch ? say(words.next_try, { index: next }) : say(words.progress, { match, next })];
  }
  if (skippedAtEnd(log) > 0) {
    return [words.skipped_repeat, words.skipped];
  }
  const index = log?.snapshot;
  const forms = [words.snapshot_up_to_entry, words.snapshot_up_to];
  return index ? forms.map((form) => say(form, { index })) : [];
}

/** Returns the index of the last skipped entry while it is among the newest, and otherwise 0. */
export function skippedAtEnd(log: Replica["log"]): number {
  const index = log?.skipped?.at(-1) ?? 0;
  return !log?.progress && index > (log?.last ?? 0) - NOTED_ENTRIES ? index : 0;
}

/**
 * Draws the symbol of a replica's role or status. Leader: a star. Candidate: a dashed ring.
 * Pre-candidate: a dotted ring. Follower: a ring. Learner: a thin ring with a dot. Non-member: a
 * ring with a bar. Paused: two bars. Crashed: a cross.
 */
export function drawRoleSign(
  brush: Brush,
  { status, role = "follower", term = 0, standing }: Role,
  { x, y, r }: Disc,
): void {
  const { theme } = brush;
  const { edge } = termPaint(theme, term);
  // A replica that does not run has no role worth showing.
  if (status === "crashed") {
    brush.shape(CROSS, x, y, r * 0.7).stroke(theme.danger.edge, 2);
  } else if (status === "paused") {
    brush.shape(PAUSE, x, y, r).fill(theme.ink);
  } else if (role === "leader") {
    brush.shape(STAR, x, y, r * 1.25).fill(theme.ink);
  } else if (role === "follower" && standing === "learner") {
    brush.circle(x, y, r * 0.95).stroke(edge);
    brush.circle(x, y, r * 0.35).fill(edge);
  } else if (role === "follower" && standing === "outsider") {
    brush.circle(x, y, r * 0.95).stroke(theme.muted, 1.25);
    brush.line(x - r / 2, y, x + r / 2, y).stroke(theme.muted, 1.25);
  } else {
    const dashes = { candidate: [r * 0.7, r * 0.55], pre_candidate: [DOT, r * 0.6], follower: [] };
    brush.circle(x, y, r * 0.85).stroke(edge, 1.75, dashes[role]);
  }
}
