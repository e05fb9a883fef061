/** Finds the failures in a run, for which the user can ask “Since when was it certain?”. */
import words from "../../../../../src/text/en/search.json" with { type: "json" };
import type { CertaintyOrder, Moment, Notice, Simulation } from "../../../../pkg/raftarium.js";
import { noticeText } from "../../../base/text/events/notices.js";
import { violationText } from "../../../base/text/events/violations.js";
import { replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { tagOf } from "../../../base/wasm/match.js";
import { brokenGoal } from "./questions.js";

export const NOTICES_MAX = 1000;

export interface Failure extends Pick<CertaintyOrder, "at" | "outcome" | "from_us"> {
  readonly text: string;
}

/**
 * Returns the failures up to the shown moment, the latest first: violations, stale reads, `stuck`
 * events and lost elections. Only the last `NOTICES_MAX` journal entries are searched.
 */
export function failuresIn(world: Simulation): Failure[] {
  const notices = world.journal(NOTICES_MAX);
  return [...notices.flatMap(alarmOf), ...lostElections(notices)].sort(
    (a, b) => b.at.events - a.at.events,
  );
}

function alarmOf(notice: Notice): Failure[] {
  const { what } = notice;
  const at = momentOf(notice);
  if ("violated" in what) {
    const { violation } = what.violated;
    return [
      { at, outcome: { goal: brokenGoal(tagOf(violation)) }, text: violationText(violation) },
    ];
  }
  const event = tagOf(what);
  return event === "stale_read" || event === "stuck"
    ? [{ at, outcome: { goal: { event } }, text: noticeText(notice) }]
    : [];
}

/**
 * Returns the lost elections. A candidate has lost when it starts another election, or when another
 * replica wins its term or a later one.
 */
function lostElections(notices: readonly Notice[]): Failure[] {
  const lost: Failure[] = [];
  const standing = new Map<number, number>();
  const lose = (replica: number, notice: Notice) => {
    const term = standing.get(replica);
    if (term !== undefined) {
      standing.delete(replica);
      const text = say(words.lost_election, { replica: replicaName(replica), term });
      lost.push({ at: momentOf(notice), outcome: { lost_election: { replica, term } }, text });
    }
  };
  for (const notice of notices) {
    const { what } = notice;
    if ("election_started" in what) {
      lose(what.election_started.replica, notice);
      standing.set(what.election_started.replica, what.election_started.term);
    } else if ("leader_elected" in what) {
      standing.delete(what.leader_elected.replica);
      for (const [replica, term] of standing) {
        if (term <= what.leader_elected.term) {
          lose(replica, notice);
        }
      }
    }
  }
  return lost;
}

function momentOf({ event, at_us }: Notice): Moment {
  return { events: event, at_us };
}
