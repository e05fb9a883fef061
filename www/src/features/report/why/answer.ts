/**
 * Answers “Why?” for replicas whose code is unknown. An answer gives the reported state and the
 * conclusions that follow by the Raft paper's rules. It never claims to know a replica's reasoning,
 * and it names the data that was not reported.
 */
import words from "../../../../../src/text/en/reasons.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import { faultText } from "../model/descriptions.js";
import type { Lanes } from "../model/lanes.js";
import type { Message } from "../run.js";

export interface Answer {
  readonly question: string;
  readonly reasons: readonly string[];
}

/**
 * Returns the messages that were observed and not inferred. Only these may explain a replica's
 * behaviour or its obligations.
 */
export function certain(messages: readonly Message[]): Message[] {
  return messages.filter(({ guessed }) => !guessed);
}

/** Describes the faults at a moment that affect any of these replicas, or the whole cluster. */
export function hindrances(lanes: Lanes, nodes: readonly number[], us: number): string[] {
  return lanes
    .faultsAt(us)
    .filter((it) => it.nodes.length === 0 || it.nodes.some((node) => nodes.includes(node)))
    .map((it) =>
      say(words.hindered, { fault: faultText(lanes, it), time: lanes.time(it.from_us) }),
    );
}
