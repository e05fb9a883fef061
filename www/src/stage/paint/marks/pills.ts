/**
 * Draws pills: small rounded labels at a replica's rim, for information that a badge's symbol
 * cannot show.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../../canvas/brush.js";
import { say } from "../../../text/say.js";
import type { Half } from "../../../wasm/membership.js";
import { SHEET } from "./shapes.js";

const HEIGHT = 17;
const PAD = 6;
const GLYPH = 9;
/**
 * Votes are drawn as dots only if a candidate needs at most this many. More dots would make the
 * pill wider than its replica.
 */
const PIPS_MAX = 3;
const PIP = 3;

const CLOCK = "M-4.5,0 a4.5,4.5 0 0 0 9,0 a4.5,4.5 0 0 0 -9,0 M0,-2.8 V0 L2,1.2";
const ARROW = "M-4.5,0 h9 M1,-3.5 L4.5,0 1,3.5";
const HOURGLASS = "M-3.5,-4.5 h7 l-7,9 h7 z";

/** Draws a pill with a symbol and a text, centred on (x, y). */
function drawPill(brush: Brush, glyph: string, text: string, x: number, y: number): void {
  const left = drawPlate(brush, text, x, y, GLYPH + 4);
  brush.shape(glyph, left + GLYPH / 2, y).stroke(brush.theme.ink, 1.25);
}

/**
 * Draws a pill with `room` pixels free before its text. Returns the x coordinate at which that
 * space starts.
 */
function drawPlate(brush: Brush, text: string, x: number, y: number, room: number): number {
  const { theme } = brush;
  const width = brush.font("right", 700).width(text) + room + 2 * PAD;
  brush.box(x - width / 2, y - HEIGHT / 2, width, HEIGHT, HEIGHT / 2);
  brush.fill(theme.surface).stroke(theme.ink, 1.5);
  brush.text(text, x + width / 2 - PAD, y, theme.ink);
  return x - width / 2 + PAD;
}

/**
 * Draws the numbers of votes that a candidate has received and needs, such as “2/3”. A joint
 * configuration gets one count for each half. If a single majority of at most `PIPS_MAX` votes is
 * needed and `isWorded` is false, also draws a dot for each needed vote, filled once that vote is
 * received.
 */
export function drawVotesPill(
  brush: Brush,
  halves: readonly Pick<Half, "voters" | "needed">[],
  votes: readonly number[],
  x: number,
  y: number,
  isWorded = false,
): void {
  const { theme } = brush;
  const got = ({ voters }: Pick<Half, "voters">) =>
    voters.filter((id) => votes.includes(id)).length;
  const tally = halves.map((half) => `${got(half)}/${half.needed}`).join(" ");

  const [only, second] = halves;
  const needed = only?.needed ?? 0;
  const worded =
    only && !second
      ? say(words.pill_votes, { count: got(only), needed })
      : say(words.pill_joint_votes, { votes: tally });
  const text = isWorded ? worded : tally;
  const pips = isWorded || second || needed > PIPS_MAX ? 0 : needed;
  const pitch = 2 * PIP + 2;
  const left = drawPlate(brush, text, x, y, pips > 0 ? pips * pitch + 3 : 0);
  for (let pip = 0; only && pip < pips; pip += 1) {
    brush.circle(left + PIP + pip * pitch, y, PIP);
    brush.fill(pip < got(only) ? theme.ink : theme.surface).stroke(theme.ink, 1.25);
  }
}

/**
 * Draws a pill that shows whether a replica votes in the old half, the new half or both halves of a
 * joint configuration. A half in which it has no vote shows a dash.
 */
export function drawHalvesPill(
  brush: Brush,
  votesIn: { readonly old: boolean; readonly new: boolean },
  x: number,
  y: number,
): void {
  const { theme } = brush;
  brush.font("center", 700);
  const half = Math.max(brush.width(words.old), brush.width(words.new)) + 2 * PAD;
  const r = HEIGHT / 2;
  brush.box(x - half, y - r, 2 * half, HEIGHT, r);
  brush.fill(theme.surface).stroke(theme.ink, 1.5);
  const drawHalf = (name: "old" | "new", left: number, fill: string, ink: string) => {
    const votes = votesIn[name];
    if (votes) {
      brush.box(left, y - r, half, HEIGHT, name === "old" ? [r, 0, 0, r] : [0, r, r, 0]).fill(fill);
    }
    const text = name === "old" ? words.old : words.new;
    brush.text(votes ? text : "–", left + half / 2, y, votes ? ink : theme.muted);
  };
  drawHalf("old", x - half, theme.ink, theme.ground);
  drawHalf("new", x, theme.accent.fill, theme.accent.ink);
}

/** Draws the remaining time of a leader's lease. */
export function drawLeasePill(
  brush: Brush,
  leftUs: number,
  x: number,
  y: number,
  isWorded = false,
): void {
  const text = leftUs < 1e6 ? `${Math.ceil(leftUs / 1e3)} ms` : `${(leftUs / 1e6).toFixed(1)} s`;
  drawPill(brush, CLOCK, isWorded ? say(words.pill_lease, { time: text }) : text, x, y);
}

/** Draws the name of the replica to which a leader is transferring leadership. */
export function drawHandoverPill(brush: Brush, to: number, x: number, y: number): void {
  drawPill(brush, ARROW, `R${to}`, x, y);
}

/** Draws the percentage of a snapshot that has been received. */
export function drawReceivingPill(brush: Brush, share: number, x: number, y: number): void {
  drawPill(brush, SHEET, `${Math.floor(share * 100)} %`, x, y);
}

/** Draws the number of reads and requests that are waiting at a replica. */
export function drawWaitingPill(brush: Brush, waiting: number, x: number, y: number): void {
  drawPill(brush, HOURGLASS, waiting > 99 ? "99+" : String(waiting), x, y);
}
