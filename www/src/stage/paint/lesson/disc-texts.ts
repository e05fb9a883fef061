/**
 * Draws the text on a replica's disc in a lesson. It shows only concepts that the lesson has
 * explained.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { ReplicaView, View } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import type { DiskState, Held } from "../../../core/world/details.js";
import { spaced } from "../../../text/message-words.js";
import { replicaName } from "../../../text/names.js";
import { say } from "../../../text/say.js";
import type { Disc, Layout } from "../layout.js";
import type { Rect } from "../layout-tables.js";
import { termOf } from "../name.js";
import type { Member } from "../world/replicas.js";

/** The display options of a lesson's step. */
export interface Plain {
  readonly timers: boolean;
  readonly terms: boolean;
  readonly logs: boolean;
  /** True if the task is "Be a replica". */
  readonly playsReplica: boolean;
  /** True if working links are drawn, because the learner may act on them. */
  readonly links: boolean;
  /** True if the client is drawn even before its first request. */
  readonly client: boolean;
  /** The messages that are drawn: all, all but heartbeats and their replies, or only those that the step names. */
  readonly messages: "all" | "notable" | "named";
  /** True if the stage may show why a replica decides as it does. That would give away the answer to a question. */
  readonly explains: boolean;
  held(replica: ReplicaView): Held;
  disk(replica: ReplicaView): DiskState;
}

/** A smaller disc has room for its term or its role, but not for both. */
const ROLE_RADIUS_MIN = 30;

/** Writes the replica's name and values, and its role and term as far as they fit. */
export function drawLessonTexts(
  brush: Brush,
  { x, y, r }: Disc,
  member: Member,
  plain: Plain,
  holdsStore: boolean,
) {
  const { replica, ink } = member;
  const crashed = replica.status === "crashed";
  const { applied, pending } = plain.held(replica);
  // Where the logs are shown, they show the pending value.
  const values = holdsStore ? [...applied, ...(pending && !plain.logs ? [pending] : [])] : [];
  const size = Math.round(Math.max(12, Math.min(21, r * (holdsStore ? 0.36 : 0.45))));
  const small = Math.round(Math.max(TEXT_MIN, Math.min(14, r * 0.28)));
  const box = Math.max(15, r * (values.length > 1 ? 0.43 : 0.5));
  const room = Math.max(0, Math.floor((1.62 * r - size - values.length * box) / (small + 2)));
  const term = plain.terms && !crashed ? say(words.term, { term: termOf(replica) }) : undefined;
  const role =
    room >= (term ? 2 : 1) && (!term || r >= ROLE_RADIUS_MIN) ? roleOf(member, plain) : undefined;
  const lines = [role, room > 0 ? term : undefined].filter((line) => line !== undefined);
  let top = y - Math.max(2 * size, size + lines.length * (small + 2) + values.length * box + 4) / 2;
  top += lines.length + values.length === 0 ? size / 2 : 0;
  brush
    .font("center", 700, size)
    .text(replica.name ?? replicaName(replica.id), x, top + size / 2, ink);
  top += size + 1;
  for (const line of lines) {
    brush.font("center", line === role ? 700 : 400, small);
    brush.squeezed(line, x, top + small / 2 + 1, crashed ? brush.theme.danger.edge : ink, 1.75 * r);
    top += small + 2;
  }
  for (const [at, value] of values.entries()) {
    const w = Math.max(38, r * (values.length > 1 ? 1.1 : 1.25));
    drawValue(
      brush,
      { x: x - w / 2, y: top + 2 + at * box, w, h: box - 2.5 },
      value,
      at >= applied.length,
    );
  }
}

/**
 * Returns the label for the replica's role or status. An ordinary follower gets `undefined`, or
 * during an election a label that names the candidate it voted for.
 */
function roleOf({ replica, standing }: Member, { terms }: Plain): string | undefined {
  const { status, role, leader, voted_for: vote } = replica;
  if (status !== "running") {
    return status === "crashed" ? words.crashed : words.paused;
  }
  if (role !== "follower") {
    return { leader: words.leader, candidate: words.candidate, pre_candidate: words.asks_before }[
      role
    ];
  }
  if (standing === "learner" || standing === "outsider") {
    return standing === "learner" ? words.learner : words.outside;
  }
  // Show a follower's vote only until it hears from the new leader.
  const hasVoted = terms && leader === undefined && vote !== undefined && vote !== replica.id;
  return hasVoted
    ? say(words.voted_for, { replica: replica.voteName ?? replicaName(vote) })
    : undefined;
}

/** Draws a value. A pending one, which is only in the log, is dashed and in lighter letters. */
function drawValue(brush: Brush, { x, y, w, h }: Rect, value: string, isPending: boolean): void {
  const { surface, ink } = brush.theme;
  brush.box(x, y, w, h, h / 4).fill(surface);
  if (isPending) {
    // The border under the dashes makes them visible on a leader's filled disc too.
    brush.stroke(surface, 3).stroke(ink, 1.5, [4, 3]);
  }
  brush.font("center", isPending ? 400 : 700, Math.max(TEXT_MIN, Math.round(0.68 * h)));
  brush.squeezed(brush.fitted(spaced(value), 1.15 * w), x + w / 2, y + h / 2, ink, w - 5);
}

/** Writes in the middle of a ring how many replicas are running, if some are not. */
export function drawRunningCount(
  brush: Brush,
  { replicas: seats, count }: Layout,
  { replicas }: Pick<View, "replicas">,
): void {
  const running = replicas.filter(({ status }) => status !== "crashed").length;
  const [x, y] = [
    seats.reduce((sum, { x }) => sum + x, 0) / count,
    seats.reduce((sum, { y }) => sum + y, 0) / count,
  ];
  const size = Math.round(0.6 * (seats[0]?.r ?? 0));
  if (running < count && count > 2 && size >= TEXT_MIN) {
    brush
      .font("center", 700, size)
      .text(say(words.running_count, { running, count }), x, y - 0.3 * size, brush.theme.ink);
    brush
      .font("center", 400, Math.max(TEXT_MIN, Math.round(0.45 * size)))
      .text(say(words.are_running, { count: running }), x, y + 0.6 * size, brush.theme.muted);
  }
}
