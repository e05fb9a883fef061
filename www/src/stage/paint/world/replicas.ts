/**
 * Draws the replicas on the ring. The role is told three times: by a word, by the rim
 * (a leader's is double, a candidate's dashed, a pre-candidate's dotted), and by a badge
 * (a star, the votes). A replica without a vote has a thin rim; one that is not a member is grey.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type {
  MemberKind,
  MembershipView,
  ReplicaView,
  RoleKind,
} from "../../../../pkg/raftarium.js";
import { halvesOf, isJoint, standingIn } from "../../../core/membership.js";
import type { Held } from "../../../core/world/details.js";
import { say } from "../../../text/say.js";
import { fit, setFont, TEXT_MIN, textWidth, write } from "../canvas-text.js";
import { NAMED_INSIDE, type Seat, TERM_INSIDE } from "../layout.js";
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
import { traceCross } from "../marks/shapes.js";
import { nameOf } from "../name.js";
import { type Paint, type Theme, termPlace } from "../palette.js";
import { DiscStamps, drawDisc, drawTimer, timerOf } from "./discs.js";

/** Nodes smaller than this have two lines of text instead of three. */
const ROLE_INSIDE = 30;

/** Each name, and shorter forms of it for less and less room. */
const ROLE_NAMES: Record<RoleKind, readonly string[]> = {
  leader: [words.leader, words.leader_short],
  candidate: [words.candidate, words.candidate_short],
  pre_candidate: [words.pre_candidate, words.pre_candidate_short, words.pre_candidate_shortest],
  follower: [words.follower, words.follower_short],
};

/** A replica with its place in the cluster. */
interface Member {
  readonly replica: ReplicaView;
  readonly standing: MemberKind;
  readonly membership: MembershipView | undefined;
}

/** What of a replica is told to whoever learns. */
interface Told {
  readonly timers: boolean;
  readonly terms: boolean;
  held(replica: ReplicaView): Held | undefined;
}

/** Draws replicas. Keeps what it has drawn of small ones, which are many, from frame to frame. */
export class ReplicaPainter {
  #stamps: DiscStamps | undefined;

  /**
   * Draws one replica as it is at `nowUs`, in a cluster of this configuration. A unit is `scale` device
   * pixels. `plain`: only that is told of it.
   */
  draw(
    ctx: CanvasRenderingContext2D,
    theme: Theme,
    seat: Seat,
    replica: ReplicaView,
    membership: MembershipView | undefined,
    nowUs: number,
    scale: number,
    plain?: Told,
  ): void {
    const standing = standingIn(membership, replica.id);
    const member = { replica, standing, membership };
    const { status, role, term } = replica;
    const crashed = status === "crashed";
    const outside = standing === "outsider";
    const place = crashed || outside ? -1 : termPlace(theme, term);
    const paint = theme.terms[place] ?? theme.plain;
    const votes = standing === "voter" || standing === "outgoing";
    const look = { place, role, crashed, outside, votes };
    const running = plain?.timers === false ? undefined : timerOf(replica, nowUs);
    const timer = running?.kind === "leader" ? undefined : running;
    if (seat.r < NAMED_INSIDE) {
      this.#stamps = DiscStamps.for(this.#stamps, theme, seat.r, scale);
      this.#stamps.draw(ctx, seat, look, timer);
    } else {
      if (timer) {
        drawTimer(ctx, theme, seat, timer);
      }
      drawDisc(ctx, theme, seat, look);
    }
    drawReceived(ctx, theme, seat, replica);
    if (plain && seat.r >= NAMED_INSIDE) {
      drawPlainTexts(ctx, theme, seat, member, paint, plain);
    } else {
      drawTexts(ctx, theme, seat, member, paint);
    }
    drawBadges(ctx, theme, seat, replica, paint);
    if (seat.r >= NAMED_INSIDE && !crashed) {
      drawPills(ctx, theme, seat, member, nowUs);
    }
  }
}

/** A follower that starts anew from a snapshot fills up along its rim. */
function drawReceived(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  { x, y, r }: Seat,
  { receiving }: ReplicaView,
): void {
  if (!receiving) {
    return;
  }
  const share = receiving.received / Math.max(1, receiving.total);
  const top = -Math.PI / 2;
  ctx.beginPath();
  ctx.arc(x, y, r - (r < NAMED_INSIDE ? 2.5 : 4), top, top + share * 2 * Math.PI);
  ctx.lineCap = "butt";
  ctx.lineWidth = r < NAMED_INSIDE ? 2.5 : 4;
  ctx.strokeStyle = theme.accent.edge;
  ctx.stroke();
}

/** What a replica does, for whoever has not heard of roles yet; a follower does nothing special. */
const DOES: Record<RoleKind, string | undefined> = {
  leader: words.leader,
  candidate: words.asks_for_votes,
  pre_candidate: words.asks_before,
  follower: undefined,
};

/** Its name, what it does, and the value that it holds: solid if it knows that this is committed. */
function drawPlainTexts(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  { x, y, r }: Seat,
  { replica, standing }: Member,
  paint: Paint,
  { terms, held }: Told,
): void {
  const crashed = replica.status === "crashed";
  const leads = replica.role === "leader" && !crashed;
  const value = crashed ? undefined : held(replica);
  const does = crashed
    ? words.crashed
    : replica.status === "paused"
      ? words.paused
      : DOES[replica.role];
  const lines = [
    `R${replica.id}`,
    // A star or a cross tells it too.
    r >= ROLE_INSIDE ? does : undefined,
    terms && !crashed ? say(words.term, { term: replica.term }) : undefined,
  ].filter((line) => line !== undefined);
  const [size, small] = [
    Math.max(12, Math.min(21, r * 0.36)),
    Math.max(TEXT_MIN, Math.min(15, r * 0.25)),
  ];
  const pitch = small * 1.25;
  const box = value ? r * 0.44 : 0;
  let middle = y - (box + (lines.length - 1) * pitch) / 2;
  ctx.textAlign = "center";
  ctx.fillStyle = leads ? paint.ink : crashed || standing === "outsider" ? theme.muted : theme.ink;
  for (const [place, line] of lines.entries()) {
    const high = place === 0 ? size : small;
    setFont(ctx, theme.font, high, place === 0 || leads ? 700 : 400);
    write(ctx, fit(ctx, line, 1.9 * r), x, middle, high);
    middle += place === 0 ? size * 0.5 + pitch * 0.55 : pitch;
  }
  if (value) {
    drawHeld(ctx, theme, paint, value, x, middle - pitch / 2 + 2, r);
  }
}

/** A plate from its upper edge on. */
function drawHeld(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  paint: Paint,
  { text, sure }: Held,
  x: number,
  top: number,
  r: number,
): void {
  const size = Math.max(TEXT_MIN, r * 0.27);
  const [width, height] = [Math.max(34, r * 1.1), size + Math.max(4, r * 0.16)];
  ctx.beginPath();
  ctx.roundRect(x - width / 2, top, width, height, r * 0.11);
  ctx.fillStyle = theme.surface;
  ctx.fill();
  if (!sure) {
    ctx.lineWidth = 1.75;
    ctx.strokeStyle = paint.edge;
    ctx.setLineDash([4, 3]);
    ctx.stroke();
    ctx.setLineDash([]);
  }
  setFont(ctx, theme.font, size, 700);
  ctx.fillStyle = theme.ink;
  write(ctx, fit(ctx, text, width - 6), x, top + height / 2, size);
}

function drawTexts(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  seat: Seat,
  member: Member,
  paint: Paint,
): void {
  const { x, y, r } = seat;
  const { replica } = member;
  const faint = replica.status === "crashed" || member.standing === "outsider";
  const leads = replica.role === "leader" && !faint;
  const ink = faint ? theme.muted : leads ? paint.ink : theme.ink;
  ctx.textAlign = "center";
  ctx.fillStyle = ink;
  if (r >= ROLE_INSIDE) {
    const pitch = Math.max(12.5, r * 0.37);
    const size = Math.max(12, Math.min(21, r * 0.36));
    const below = Math.max(TEXT_MIN, Math.min(15, r * 0.26));
    setFont(ctx, theme.font, size, 700);
    write(ctx, nameOf(ctx, replica, 1.6 * r), x, y - pitch, size);
    setFont(ctx, theme.font, below, replica.role === "follower" ? 400 : 600);
    write(ctx, roleWord(ctx, member, 2 * r - 8), x, y + 1, below);
    setFont(ctx, theme.font, below);
    write(ctx, fit(ctx, say(words.term, { term: replica.term }), 1.5 * r), x, y + pitch + 1, below);
  } else if (r >= NAMED_INSIDE) {
    setFont(ctx, theme.font, 12, 700);
    write(ctx, nameOf(ctx, replica, 1.8 * r), x, y - 6.5, 12);
    setFont(ctx, theme.font, TEXT_MIN);
    write(ctx, fit(ctx, `t${replica.term}`, 1.7 * r), x, y + 7, TEXT_MIN);
  } else {
    drawSmallTexts(ctx, theme, seat, replica);
  }
}

/** The term inside, the name outside, as far as there is room for them. */
function drawSmallTexts(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  { x, y, r, labelX, labelY }: Seat,
  replica: ReplicaView,
): void {
  if (replica.status === "crashed") {
    ctx.strokeStyle = theme.muted;
    ctx.lineWidth = 2;
    ctx.beginPath();
    traceCross(ctx, x, y, r * 0.45);
    ctx.stroke();
  } else if (r >= TERM_INSIDE) {
    setFont(ctx, theme.font, TEXT_MIN, replica.role === "follower" ? 400 : 700);
    const term = String(replica.term);
    if (textWidth(ctx, term) <= 2 * r - 4) {
      write(ctx, term, x, y, TEXT_MIN);
    }
  }
  const tellsName = r >= 11 || replica.role !== "follower";
  if (tellsName) {
    setFont(ctx, theme.font, TEXT_MIN, replica.role === "leader" ? 700 : 400);
    ctx.fillStyle = replica.role === "follower" ? theme.muted : theme.ink;
    const off = r + 6 + 8;
    write(ctx, nameOf(ctx, replica, 30, ""), x + labelX * off, y + labelY * off, TEXT_MIN);
  }
}

function roleWord(
  ctx: CanvasRenderingContext2D,
  { replica: { status, role, corrupt }, standing }: Member,
  room: number,
): string {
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
  return names.find((name) => textWidth(ctx, name) <= room) ?? names.at(-1) ?? "";
}

function drawBadges(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  { x, y, r }: Seat,
  replica: ReplicaView,
  paint: Paint,
): void {
  const small = r < NAMED_INSIDE;
  // Half past ten: what is left of a timer is seen longest on the other side.
  const reach = (small ? r + 1 : r + 3) * Math.SQRT1_2;
  const left = x - reach;
  const top = y - reach;
  const size = small ? 5.5 : Math.max(8, Math.min(11, r * 0.23));
  if (replica.status === "crashed") {
    if (!small) {
      drawCrossBadge(ctx, theme, left, top, size);
    }
    if (replica.corrupt) {
      drawCorruptBadge(ctx, theme, x + reach + 2, y + reach + 2, size);
    }
    return;
  }
  if (replica.role === "leader") {
    drawStarBadge(ctx, theme, paint, left, top, size);
  }
  if (replica.status === "paused") {
    drawPauseBadge(ctx, theme, x + reach, top, size);
  } else if (replica.stalled_until_us !== undefined) {
    drawStalledBadge(ctx, theme, x + reach, top, size);
  } else if (replica.clock_rate_ppm !== 1_000_000 && replica.status === "running") {
    // At three o'clock: above there may be a lease, and it is this clock that decides when that ends.
    const side = small ? x + reach : x + r + 12;
    drawRateBadge(ctx, theme, side, small ? top : y, size, replica.clock_rate_ppm);
  }
  if (replica.writing && !small) {
    drawDiskBadge(ctx, theme, x + reach + 2, y + reach + 2, size);
  }
}

/** Above: what belongs to the role. Below: the halves of a joint configuration. At the side: waiting requests. */
function drawPills(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  { x, y, r }: Seat,
  { replica, membership }: Member,
  nowUs: number,
): void {
  const above = y - r - 5;
  const { role, receiving, handing_over_to: successor, lease_until_us: leaseUs } = replica;
  // Somebody else's replicas may not tell their votes.
  const isCounted = !("name" in replica) || replica.votes.length > 0;
  if ((role === "candidate" || role === "pre_candidate") && isCounted) {
    // Wider than a badge: further up, where it hides no name.
    const halves = halvesOf(replica.membership);
    drawVotesPill(ctx, theme, halves, replica.votes, x - 0.45 * r, above);
  } else if (receiving) {
    const share = receiving.received / Math.max(1, receiving.total);
    drawReceivingPill(ctx, theme, share, x - 0.45 * r, above);
  } else if (successor !== undefined) {
    drawHandoverPill(ctx, theme, successor, x + 0.35 * r, above);
  } else if (leaseUs !== undefined && leaseUs > nowUs) {
    drawLeasePill(ctx, theme, leaseUs - nowUs, x + 0.35 * r, above);
  }
  const waiting = replica.waiting_reads + replica.waiting_requests;
  if (waiting > 0) {
    drawWaitingPill(ctx, theme, waiting, x - r - 2, y + 0.3 * r);
  }
  if (membership && isJoint(membership)) {
    const { id } = replica;
    const votesIn = { old: membership.outgoing.includes(id), new: membership.voters.includes(id) };
    if (votesIn.old || votesIn.new) {
      drawHalvesPill(ctx, theme, votesIn, x, y + r + 5);
    }
  }
}
