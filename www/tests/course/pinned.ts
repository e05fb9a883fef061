/** The files that pin the command line's output for the course's tests. */
import { readFileSync } from "node:fs";

/** Reads a pinned file: the command line's output, or one of its inputs. */
export const pinned = (name: string) =>
  readFileSync(
    new URL(`../../../tests/commands_and_files/course/${name}`, import.meta.url),
    "utf8",
  );

/** The rows that `raftarium course --shipped --csv` prints, each with its four figures and their tiers. */
export const ROWS = pinned("shipped.csv")
  .trim()
  .split("\n")
  .slice(1)
  .map((line) => {
    const cells = line.split(",");
    const every = (first: number) => [0, 3, 6, 9].map((offset) => cells[first + offset] ?? "");
    return { name: cells[0] ?? "", figures: every(3), tiers: every(4) };
  });

/** A test file that ends after nine seconds. */
export const SHORT = { lifetime: 5, replicas: 3, requests: 20, start_wait: 3, end_wait: 1 };
