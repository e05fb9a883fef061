/** Decides which directions of links a fault cuts. */
import type { Fault } from "../run.js";
import type { Lanes } from "./lanes.js";
import { countUntil } from "./sorted.js";

/** True if a fault loses every message from one replica to another, as `Active::loses` in the judge's engine decides it. */
export function cuts(lanes: Lanes, fault: Fault, from: number, to: number): boolean {
  const { kind, nodes } = fault;
  const [leaves, comes] = [nodes.includes(from), nodes.includes(to)];
  if (kind !== "other") {
    return leaves !== comes && (kind === "cut" || kind === (leaves ? "mute" : "deaf"));
  }
  if (!leaves || !comes || from === to) {
    return false;
  }
  // The judge's only other fault is a bridge, which parts its first replica from the rest of its
  // replicas. In a log file it may be anything, so only lost messages show a cut.
  return lanes.isJudged ? nodes[0] === from || nodes[0] === to : losesMost(lanes, fault, from, to);
}

/** Only this many of a replica's messages are examined, so that a long fault does not slow a frame. */
const EXAMINED_MAX = 500;

function losesMost(lanes: Lanes, { from_us, until_us }: Fault, from: number, to: number): boolean {
  const { sent } = lanes.of(from);
  const first = countUntil(sent, from_us, ({ sent_us }) => sent_us);
  const during = sent
    .slice(first, first + EXAMINED_MAX)
    .filter((message) => message.to === to && message.sent_us < until_us);
  return 2 * during.filter(({ lost }) => lost === "cut").length > during.length;
}
