/**
 * The switches that `cargo xtask test wide` sets. That command runs only the tests with the tag `@wide`, so each
 * test that uses a switch needs the tag.
 */
import { env } from "node:process";

/** True if each picture is drawn in every size, and not in a sample of the sizes. */
export const EVERY_SIZE = Boolean(env.RAFTARIUM_EVERY_SIZE);
/** True if a test runs all its cases, and not a sample. */
export const EVERY_CASE = Boolean(env.RAFTARIUM_EVERY_CASE);
/** The number of random sequences of calls by a host page. */
export const HOST_SEEDS = wholeNumber("RAFTARIUM_HOST_SEEDS") ?? 1;
/** The first seed of every random test, in place of the test's usual one. */
export const FIRST_SEED = wholeNumber("RAFTARIUM_FIRST_SEED");

/** Returns consecutive seeds for a random test. The test must name the seed when it fails. */
export function seeds(count: number, usualFirst: number): number[] {
  return Array.from({ length: count }, (_, at) => (FIRST_SEED ?? usualFirst) + at);
}

function wholeNumber(variable: string): number | undefined {
  const text = env[variable];
  if (text && !/^\d{1,9}$/.test(text)) {
    throw new Error(`${variable} must be a whole number of at most nine digits, not “${text}”.`);
  }
  return text ? Number(text) : undefined;
}

/** Returns a function that draws whole numbers below a limit. */
export function generator(seed: number): (limit: number) => number {
  let state = seed;
  return (limit) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}
