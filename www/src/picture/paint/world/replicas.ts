/**
 * Draws the replicas as discs with their names, stores and terms. The role is shown by the rim and
 * a badge, and by a word if there is room. A non-voting replica has a faint rim, and a non-member is
 * grey.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { replicaName } from "../../../base/text/names.js";
import { spaced } from "../../../base/text/notation.js";
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { HAN } from "../../canvas/lines.js";
import { termPaint } from "../../canvas/palette.js";
import type { Replica } from "../../scene/scene.js";
import type { Picture } from "../drawing.js";
import { clamp, type Disc, type Layout, NAMED_INSIDE, type Seat } from "../layout.js";
import { roleName } from "../logs/row-label.js";
import { drawBadges } from "../marks/badges.js";
import { CROSS } from "../marks/shapes.js";
import { drawDisc, drawTimer } from "./discs.js";
import {
  drawStoreBox,
  LINE_HEIGHT_MIN,
  lastUsedLines,
  lineCount,
  stackedIfLong,
  storeLines,
  storeWidthInDisc,
} from "./store-box.js";

/** The measures inside a disc, as shares of its radius. */
const SHARES = {
  height: 1.7,
  name: 0.34,
  loneName: 0.45,
  caption: 0.262,
  storeLine: 0.38,
  storeHeight: 0.86,
  twoKeysHeight: 0.66,
  lastUsedHeight: 0.62,
  nameWidth: 1.5,
  termWidth: 1.6,
  roleWidth: 1.8,
  pendingWidth: 1.2,
};
const NAME_SIZE = { least: 12, most: 21 };
const CAPTION_SIZE_MAX = 14;
/** The least radius of a disc that shows both its role and its term. */
export const BOTH_CAPTIONS_FROM = 30;
/** The least radius of a disc that holds a key above its value, besides both captions. */
const STACKED_FROM = 38.5;
const LONG_TERM_FROM = 32;
const LEADING = 3;
/** A long term is narrowed by up to this factor before it is left out. */
const SQUEEZE = 1.35;
/** A small disc: the least radii for a name inside and for a follower's label outside, and that label's measures. */
const SMALL = { named: 9, labelled: 11, reach: 14, width: 30 };

/** Draws the replicas. Those in `covered` get no texts, because the evidence of a harm replaces them. */
export function drawReplicas(brush: Brush, picture: Picture, covered: readonly number[]): void {
  const { scene, look, layout } = picture;
  const { theme } = brush;
  // Beside a harm the replicas are grey, so that only the harm has a colour.
  const isGrey = scene.harm !== undefined && (layout.style.harm.greysWhilePlaying || !look.playing);
  for (const replica of scene.replicas) {
    const seat = layout.replicas[replica.id - 1];
    if (!seat) {
      continue;
    }
    const isFaint = replica.status === "crashed" || replica.standing === "outsider";
    const paint = isFaint || isGrey ? theme.plain : termPaint(theme, replica.term ?? 0);
    const ink = isFaint ? theme.muted : replica.role === "leader" ? paint.ink : theme.ink;
    drawTimer(brush, seat, replica.timer, paint);
    drawDisc(brush, seat, replica, paint);
    if (isLabelledOutside(seat, layout) && !look.hidesTerms) {
      drawSmallName(brush, seat, replica, ink);
    } else if (!covered.includes(replica.id)) {
      drawTexts(brush, seat, replica, ink, picture);
    }
    drawBadges(brush, seat, replica, paint);
  }
}

/** Returns the places of the labels beside small discs, which the labels of messages avoid. */
export function outsideLabels({ layout }: Picture): Disc[] {
  return layout.replicas.filter((seat) => isLabelledOutside(seat, layout)).map(outsideLabel);
}

/** True if a disc is too small for its term. In rows it never is, since messages pass beside it. */
function isLabelledOutside({ r }: Disc, { kind }: Layout): boolean {
  return r < NAMED_INSIDE && kind !== "rows";
}

/** Writes the name and the store, then the term and the role as far as they fit. */
function drawTexts(
  brush: Brush,
  { x, y, r }: Disc,
  replica: Replica,
  ink: string,
  picture: Picture,
): void {
  const { layout, look } = picture;
  const isCrashed = replica.status === "crashed";
  const storeFrom = layout.kind === "rows" ? NAMED_INSIDE : 0;
  const store = layout.hasStoresInDiscs && !isCrashed && r >= storeFrom ? replica.store : undefined;
  const w = storeWidthInDisc(r);
  const lastUsed = store && lastUsedLines(replica, picture);
  const single = lastUsed && r >= STACKED_FROM ? stackedIfLong(brush, lastUsed, w) : lastUsed;
  // Two keys leave room for the role.
  const share = store?.keys === 2 ? SHARES.twoKeysHeight : SHARES.storeHeight;
  const storeRoom = Math.max(2 * LINE_HEIGHT_MIN, (single ? SHARES.lastUsedHeight : share) * r);
  const lines =
    store && (store.keys > 0 || layout.style.showsEmptyStores)
      ? (single ?? storeLines(replica, storeRoom))
      : undefined;
  const lineHeight = Math.max(LINE_HEIGHT_MIN, SHARES.storeLine * r);
  const storeHeight = lines ? Math.min(storeRoom, lineCount(lines) * lineHeight + LEADING) : 0;
  const nameSize = Math.round(
    clamp(
      NAME_SIZE.least,
      r * (layout.hasStoresInDiscs ? SHARES.name : SHARES.loneName),
      NAME_SIZE.most,
    ),
  );
  const size = Math.round(clamp(TEXT_MIN, SHARES.caption * r, CAPTION_SIZE_MAX));

  let height = nameSize + LEADING + storeHeight + (store?.pending ? lineHeight + LEADING : 0);
  const caption = (texts: readonly string[], weight: 400 | 700, width: number) => {
    const fits = height + size <= SHARES.height * r && layout.logs?.label !== "role";
    const text = fits
      ? brush.font("center", weight, size).firstFitting(texts, width * r)
      : undefined;
    height += text ? size + LEADING : 0;
    return text;
  };
  const terms =
    replica.term === undefined
      ? []
      : [say(words.term, { term: replica.term }), say(words.term_short, { term: replica.term })];
  // Below two lines of a store, the long form would reach the badge of a small disc.
  const isTight = lines !== undefined && lineCount(lines) > 1 && r < LONG_TERM_FROM;
  const shownTerms = isCrashed || look.hidesTerms ? [] : terms.slice(isTight ? 1 : 0);
  const term =
    caption(shownTerms, 400, SHARES.termWidth) ??
    caption(shownTerms.slice(-1), 400, SQUEEZE * SHARES.termWidth);
  // A further line would push the term out of a small disc.
  const role = caption(
    term && r < BOTH_CAPTIONS_FROM ? [] : rolesOf(replica),
    700,
    SHARES.roleWidth,
  );

  let top = y - height / 2;
  const nextLine = (height: number) => {
    top += height;
    return top - height / 2;
  };
  // A long name gets smaller letters before it is shortened.
  const fitting =
    (nameSize * SHARES.nameWidth * r) / brush.font("center", 700, nameSize).width(replica.name);
  brush
    .font("center", 700, Math.floor(clamp(TEXT_MIN, fitting, nameSize)))
    .text(
      brush.fittedEnds(replica.name, SHARES.nameWidth * r),
      x,
      nextLine(nameSize + LEADING),
      ink,
    );
  if (role) {
    brush
      .font("center", 700, size)
      .text(role, x, nextLine(size + LEADING), isCrashed ? brush.theme.danger.edge : ink);
  }
  if (lines) {
    drawStoreBox(
      brush,
      { x: x - w / 2, y: nextLine(storeHeight) - storeHeight / 2, w, h: storeHeight },
      lines,
    );
  }
  if (store?.pending) {
    drawPending(
      brush,
      x,
      nextLine(lineHeight + LEADING),
      Math.max(3.5 * TEXT_MIN, SHARES.pendingWidth * r),
      lineHeight,
      store.pending,
    );
  }
  if (term) {
    // Chinese reaches below the baseline, where a small disc has its badge.
    top -= r < BOTH_CAPTIONS_FROM && HAN.test(term) ? 2 : 0;
    brush
      .font("center", 400, size)
      .squeezed(term, x, nextLine(size + LEADING), ink, SHARES.termWidth * r);
  }
}

/** Returns the vote that an ordinary follower shows in place of its role. */
export function voteText(replica: Replica): string | undefined {
  const { votedFor } = replica;
  return votedFor && isOrdinaryFollower(replica)
    ? say(words.voted_for, { replica: votedFor })
    : undefined;
}

function isOrdinaryFollower({ status, role = "follower", standing }: Replica): boolean {
  const isVoter = standing !== "learner" && standing !== "outsider";
  return status === "running" && role === "follower" && isVoter;
}

/** Returns the words for the replica's role, longest first. An ordinary follower has none. */
function rolesOf(replica: Replica): string[] {
  const { status, role } = replica;
  if (isOrdinaryFollower(replica)) {
    const vote = voteText(replica);
    return vote ? [vote] : [];
  }
  const shorter =
    status === "crashed"
      ? [words.off]
      : status === "running" && role === "pre_candidate"
        ? [words.pre_candidate_short]
        : [];
  return [roleName(replica), ...shorter];
}

/** Draws a value that is only in the log: dashed, and in lighter letters. */
function drawPending(
  brush: Brush,
  x: number,
  y: number,
  w: number,
  h: number,
  command: string,
): void {
  const { surface, ink } = brush.theme;
  // The border under the dashes makes them visible on a leader's filled disc too.
  brush
    .box(x - w / 2, y - h / 2 + 1, w, h - 1, h / 4)
    .fill(surface)
    .stroke(surface, 3)
    .stroke(ink, 1.5, [4, 3]);
  brush
    .font("center", 400, Math.max(TEXT_MIN, Math.round(0.7 * h)))
    .text(spaced(command), x, y, ink, w - 4);
}

/**
 * Writes a small replica's name inside its disc, and a text outside: its term, or its name if it has
 * crashed or the name does not fit inside. A very small follower has no text outside.
 */
function drawSmallName(brush: Brush, seat: Seat, replica: Replica, ink: string): void {
  const { theme } = brush;
  const { x, y, r } = seat;
  const { id, name, term, role = "follower" } = replica;
  const follows = role === "follower";
  let outside = brush.font("center", follows ? 400 : 700).fittedEnds(name, SMALL.width);
  const inside = brush.firstFitting(
    name === replicaName(id) ? [name, String(id)] : [outside],
    2 * r - 3,
  );
  if (replica.status === "crashed") {
    brush.shape(CROSS, x, y, r * 0.4).stroke(theme.muted, 2);
  } else if (r >= SMALL.named && inside) {
    brush.text(inside, x, y, ink);
    outside = term === undefined ? "" : say(words.term_short, { term });
  }
  if (outside && (r >= SMALL.labelled || !follows)) {
    const label = outsideLabel(seat);
    brush.text(outside, label.x, label.y, follows ? theme.muted : theme.ink);
  }
}

function outsideLabel({ x, y, r, labelX, labelY }: Seat): Disc {
  return {
    x: x + labelX * (r + SMALL.reach),
    y: y + labelY * (r + SMALL.reach),
    r: TEXT_MIN / 2,
    halfWidth: TEXT_MIN,
  };
}
