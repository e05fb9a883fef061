/**
 * Draws the replicas on the ring. The role is shown three ways: by a word, by the rim (double for a
 * leader, dashed for a candidate, dotted for a pre-candidate), and by a badge (a star, or the
 * votes). A non-voting replica has a thin rim, and a non-member is grey.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type {
  MemberKind,
  MembershipView,
  ReplicaView,
  RoleKind,
} from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import { type Paint, termPaint } from "../../../canvas/palette.js";
import { say } from "../../../text/say.js";
import { halvesOf, isJoint, standingIn } from "../../../wasm/membership.js";
import { type Layout, NAMED_INSIDE, type Seat, TEXT_INSIDE } from "../layout.js";
import { drawLessonTexts, type Plain } from "../lesson/disc-texts.js";
import {
  drawCorruptBadge,
  drawCrossBadge,
  drawDiskBadge,
  drawPauseBadge,
  drawRateBadge,
  drawStalledBadge,
  drawStarBadge,
} from "../marks/badges.js";
import {
  drawHalvesPill,
  drawHandoverPill,
  drawLeasePill,
  drawReceivingPill,
  drawVotesPill,
  drawWaitingPill,
} from "../marks/pills.js";
import { CROSS } from "../marks/shapes.js";
import { type Named, nameOf, termOf } from "../name.js";
import { drawDisc, drawTimer } from "./discs.js";

/**
 * A replica's disc with a smaller radius than this omits the role, and so has two lines of text
 * instead of three.
 */
const ROLE_INSIDE = 30;

/** The name of each role, followed by increasingly short forms. */
const ROLE_NAMES: Record<RoleKind, readonly string[]> = {
  leader: [words.leader, words.leader_short],
  candidate: [words.candidate, words.candidate_short],
  pre_candidate: [words.pre_candidate, words.pre_candidate_short, words.pre_candidate_shortest],
  follower: [words.follower, words.follower_short],
};

/** A replica with its membership status and its colours. */
export interface Member {
  readonly replica: Named;
  readonly standing: MemberKind;
  readonly membership: MembershipView | undefined;
  readonly paint: Paint;
  /** The colour of the texts on its disc. */
  readonly ink: string;
}

/**
 * Draws the replicas as they are at `nowUs`. `newest` is the cluster's newest configuration. Beside
 * a harm they are grey, so that only the harm has a colour.
 */
export function drawReplicas(
  brush: Brush,
  layout: Layout,
  replicas: readonly ReplicaView[],
  nowUs: number,
  newest?: MembershipView,
  plain?: Plain,
  isGrey = false,
): void {
  for (const replica of replicas) {
    const membership = membershipShown(layout, replica, newest);
    const { theme } = brush;
    const seat = layout.replicas[replica.id - 1];
    const standing = standingIn(membership, replica.id);
    const faint = replica.status === "crashed" || standing === "outsider";
    const paint = faint || isGrey ? theme.plain : termPaint(theme, replica.term);
    const ink = faint ? theme.muted : replica.role === "leader" ? paint.ink : theme.ink;
    if (seat) {
      drawReplica(
        brush,
        seat,
        { replica, standing, membership, paint, ink },
        nowUs,
        plain,
        !layout.storeBoxes,
      );
    }
  }
}

/**
 * Returns the cluster configuration that determines how a replica is drawn. A lesson uses the
 * replica's own configuration, unless its log is empty. Otherwise `newest` is used.
 */
export function membershipShown(
  layout: Layout,
  replica: ReplicaView,
  newest: MembershipView | undefined,
) {
  return layout.isLesson && replica.log.last_index > 0 ? replica.membership : newest;
}

function drawReplica(
  brush: Brush,
  seat: Seat,
  member: Member,
  nowUs: number,
  plain: Plain | undefined,
  holdsStore: boolean,
): void {
  const { replica, standing, paint } = member;
  const small = seat.r < NAMED_INSIDE;
  if (plain?.timers !== false) {
    drawTimer(brush, seat, replica, nowUs);
  }
  drawDisc(brush, seat, replica, standing, paint);
  if (replica.receiving) {
    // An arc along the rim shows how much of a snapshot the follower has received.
    const share = replica.receiving.received / Math.max(1, replica.receiving.total);
    const width = small ? 2.5 : 4;
    brush.circle(seat.x, seat.y, seat.r - width, share).stroke(brush.theme.accent.edge, width);
  }
  if (small && plain?.terms !== false) {
    drawSmallTexts(brush, seat, member);
  } else if (plain) {
    drawLessonTexts(brush, seat, member, plain, holdsStore);
  } else {
    drawTexts(brush, seat, member);
  }
  // A lesson adds words to the symbols if there is room.
  const isWorded = plain !== undefined && seat.r >= ROLE_INSIDE;
  // A lesson shows writes only in the layout for disks.
  drawBadges(brush, seat, plain ? { ...replica, writing: false } : replica, paint, isWorded);
  if (!small && replica.status !== "crashed") {
    drawPills(brush, seat, member, nowUs, isWorded, plain !== undefined);
  }
}

function drawTexts(brush: Brush, { x, y, r }: Seat, member: Member): void {
  const { replica, ink } = member;
  if (r >= ROLE_INSIDE) {
    const pitch = Math.max(12.5, r * 0.37);
    const size = Math.max(12, Math.min(21, r * 0.36));
    const below = Math.max(TEXT_MIN, Math.min(15, r * 0.26));
    brush.font("center", 700, size).text(nameOf(brush, replica, 1.6 * r), x, y - pitch, ink);
    brush.font("center", replica.role === "follower" ? 400 : 600, below);
    brush.text(roleWord(brush, member, 2 * r - 8), x, y + 1, ink);
    brush.font("center", 400, below);
    brush.text(say(words.term, { term: termOf(replica) }), x, y + pitch + 1, ink, 1.5 * r);
  } else {
    brush.font("center", 700, 12).text(nameOf(brush, replica, 1.8 * r), x, y - 6.5, ink);
    brush.font("center").text(`t${termOf(replica)}`, x, y + 7, ink, 1.7 * r);
  }
}

/**
 * Writes a small replica's name inside its disc and its term outside. If the replica has crashed or
 * the name does not fit inside, the name is written outside instead of the term. A very small
 * follower gets no text outside.
 */
function drawSmallTexts(brush: Brush, { x, y, r, labelX, labelY }: Seat, { replica, ink }: Member) {
  const { theme } = brush;
  const follows = replica.role === "follower";
  brush.font("center", follows ? 400 : 700);
  let outside = nameOf(brush, replica, 30);
  const inside = [outside, nameOf(brush, replica, 30, "")].find(
    (it) => brush.width(it) <= 2 * r - 3,
  );
  if (replica.status === "crashed") {
    brush.shape(CROSS, x, y, r * 0.4).stroke(theme.muted, 2);
  } else if (r >= TEXT_INSIDE && inside) {
    brush.text(inside, x, y, ink);
    outside = `t${termOf(replica)}`;
  }
  if (r >= 11 || !follows) {
    brush.font("center", replica.role === "leader" ? 700 : 400);
    brush.text(
      outside,
      x + labelX * (r + 14),
      y + labelY * (r + 14),
      follows ? theme.muted : theme.ink,
    );
  }
}

function roleWord(brush: Brush, { replica, standing }: Member, room: number): string {
  const { status, role, corrupt } = replica;
  if (status === "crashed") {
    return corrupt ? words.corrupt : words.crashed;
  }
  if (role === "follower" && standing === "learner") {
    return words.learner;
  }
  if (role === "follower" && standing === "outsider") {
    return words.outside;
  }
  const names = ROLE_NAMES[role];
  return names.find((name) => brush.width(name) <= room) ?? names.at(-1) ?? "";
}

export function drawBadges(
  brush: Brush,
  { x, y, r }: Seat,
  replica: ReplicaView,
  paint: Paint,
  isWorded: boolean,
): void {
  const small = r < NAMED_INSIDE;
  // Put the badge at the upper left, because the end of the timer's arc stays visible longest on
  // the right.
  const reach = (small ? r + 1 : r + 3) * Math.SQRT1_2;
  const left = x - reach;
  const top = y - reach;
  const size = small ? 5.5 : Math.max(8, Math.min(11, r * 0.23));
  if (replica.status === "crashed") {
    if (!small) {
      drawCrossBadge(brush, left, top, size);
    }
    if (replica.corrupt) {
      drawCorruptBadge(brush, x + reach + 2, y + reach + 2, size);
    }
    return;
  }
  if (replica.role === "leader") {
    drawStarBadge(brush, paint, left, top, size);
  }
  if (replica.status === "paused") {
    drawPauseBadge(brush, x + reach, top, size);
  } else if (replica.stalled_until_us !== undefined) {
    drawStalledBadge(brush, x + reach, top, size);
  } else if (replica.clock_rate_ppm !== 1_000_000 && replica.status === "running") {
    // Put the badge at three o'clock. The top may show a lease, whose expiry depends on this clock.
    const side = small ? x + reach : x + r + 12;
    drawRateBadge(
      brush,
      isWorded ? x : side,
      small ? top : isWorded ? y + r + 5 : y,
      size,
      replica.clock_rate_ppm,
      isWorded,
    );
  }
  if (replica.writing && !small) {
    drawDiskBadge(brush, x + reach + 2, y + reach + 2, size);
  }
}

/**
 * Draws a replica's pills (small labels at its rim): its votes, snapshot progress, leadership
 * transfer or lease above it, the halves of a joint configuration below it, and its waiting
 * requests at the side.
 */
function drawPills(
  brush: Brush,
  { x, y, r }: Seat,
  { replica, membership }: Member,
  nowUs: number,
  isWorded: boolean,
  isLesson: boolean,
): void {
  const above = y - r - 5;
  const { role, receiving, handing_over_to: successor, lease_until_us: leaseUs } = replica;
  // External replicas may not report their votes. In that case, omit the pill with the votes.
  const isCounted = !("name" in replica) || replica.votes.length > 0;
  if ((role === "candidate" || role === "pre_candidate") && isCounted) {
    // The pill is wider than a badge, so it goes further up, where it does not hide the name.
    const halves = halvesOf(replica.membership);
    drawVotesPill(
      brush,
      halves,
      replica.votes,
      isWorded ? x : isLesson ? x + 1.4 * r : x - 0.45 * r,
      isLesson && !isWorded ? above - 3 : above,
      isLesson,
    );
  } else if (receiving) {
    const share = receiving.received / Math.max(1, receiving.total);
    drawReceivingPill(brush, share, x - 0.45 * r, above);
  } else if (successor !== undefined) {
    drawHandoverPill(brush, successor, x + 0.35 * r, above);
  } else if (leaseUs !== undefined && leaseUs > nowUs) {
    drawLeasePill(brush, leaseUs - nowUs, x + (isWorded ? 0.55 : 0.35) * r, above, isWorded);
  }
  const waiting = replica.waiting_reads + replica.waiting_requests;
  if (waiting > 0) {
    drawWaitingPill(brush, waiting, x - r - 2, y + 0.3 * r);
  }
  if (membership && isJoint(membership)) {
    const { id } = replica;
    const votesIn = { old: membership.outgoing.includes(id), new: membership.voters.includes(id) };
    if (votesIn.old || votesIn.new) {
      drawHalvesPill(brush, votesIn, x, y + r + 5);
    }
  }
}
