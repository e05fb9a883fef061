/**
 * Divides a row's width among its columns, each by its own content. As many columns as possible get the
 * least room for their commands, and the rest of the width then makes those commands whole, and larger.
 */
import { clamp } from "../layout.js";

/** The pitches that a column needs for ever better forms of its commands, in rising order. */
export interface CommandPitches {
  /** The room for a key, with its value cut short. */
  readonly least: number;
  /** The room for all of an ordinary command, in the smallest letters, and on two lines if the cell is high. */
  readonly whole: number;
  /** The same in letters of a good size. */
  readonly good: number;
  /** The room for all of a long command. */
  readonly full: number;
  /** The same on one line. */
  readonly line: number;
}

export interface Claim {
  /** The column's needs, if it shows its commands. */
  readonly pitches: CommandPitches | undefined;
  /** True if the column's commands become whole before those of the others. */
  readonly isNamed: boolean;
}

export interface Limits {
  /** The least and the greatest pitch of a column that has only terms. */
  readonly bare: number;
  readonly bareMost: number;
  /** The pitch that all columns with commands get if there is room, so that the table is even. */
  readonly even: number;
}

/** Returns the pitch of each column. The least pitches must fit into `room`. */
export function sharedPitches(
  claims: readonly Claim[],
  room: number,
  { bare, bareMost, even }: Limits,
): number[] {
  const widest = Math.max(even, ...claims.map(({ pitches }) => pitches?.good ?? 0));
  const steps: ((claim: Claim) => number | undefined)[] = [
    ({ pitches, isNamed }) => (isNamed ? pitches?.whole : undefined),
    ({ pitches }) => pitches?.whole,
    ({ pitches }) => pitches?.good,
    ({ pitches }) => pitches?.full,
    ({ pitches }) => (pitches ? widest : bareMost),
    ({ pitches }) => pitches?.line,
  ];
  let shares = claims.map(({ pitches }) => Math.max(bare, pitches?.least ?? 0));
  for (const goalOf of steps) {
    shares = grown(shares, claims.map(goalOf), room);
  }
  return shares;
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/** Widens the columns towards their goals, the narrowest first, as far as the room allows. */
function grown(shares: number[], goals: readonly (number | undefined)[], room: number): number[] {
  const upTo = (level: number) =>
    shares.map((share, at) => clamp(share, level, Math.floor(goals[at] ?? 0)));
  let fitting = 0;
  let tooWide = Math.floor(room) + 1;
  while (tooWide - fitting > 1) {
    const level = Math.floor((fitting + tooWide) / 2);
    if (sum(upTo(level)) <= room) {
      fitting = level;
    } else {
      tooWide = level;
    }
  }
  return upTo(fitting);
}
