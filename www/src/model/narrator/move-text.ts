/** Makes the sentences for a move of a run by hand: the action or the arrivals, and then the conclusion. */
import words from "../../../../src/text/en/by-hand.json" with { type: "json" };
import type { LostElection, Simulation } from "../../../pkg/raftarium.js";
import { actionText } from "../../base/text/actions.js";
import { noticeText, noticeWeight } from "../../base/text/events/notices.js";
import { keepPairs, replicaName, replicaNames } from "../../base/text/names.js";
import { counted, joined, say } from "../../base/text/say.js";
import { clausesOf } from "./arrivals.js";
import { type MoveFact, reportMove } from "./moves.js";

/** A round's sentence has room for this many outcomes. */
const OUTCOMES_MAX = 2;

/** Returns the sentences for a world's latest move. */
export function latestMoveText(world: Simulation): string {
  const move = reportMove(world);
  return move ? moveText(move) : "";
}

export function moveText(move: MoveFact): string {
  const { action, arrivals, lost } = move;
  const texts =
    "deliver_all" in action
      ? roundTexts(move)
      : arrivals[0]
        ? clausesOf(arrivals[0], move).map((it) => it.text([it.subject]))
        : actionTexts(move);
  return keepPairs(joined("sentences", [...texts, lost && lostText(lost)]));
}

function actionTexts({ action, message, notices, asked, leader }: MoveFact) {
  const [campaign] = notices.flatMap(({ what }) =>
    "election_started" in what ? what.election_started : [],
  );
  const effects = notices.filter((it) => noticeWeight(it) > 0);
  if (campaign && "time_out" in action) {
    const { replica, term } = campaign;
    return [
      say(words.times_out, { candidate: replicaName(replica), term }),
      ...effects.filter(({ what }) => !("election_started" in what)).map(noticeText),
    ];
  }
  const isAstray = asked !== undefined && leader !== undefined && asked !== leader;
  const isAimed = "request" in action && action.request.to !== undefined;
  return [
    actionText(action, undefined, message),
    asked !== undefined &&
      "wake" in action &&
      say(words.asks_again, { replica: replicaName(asked) }),
    isAstray && !isAimed && say(words.misses_leader, { leader: replicaName(leader) }),
    ...effects.map(noticeText),
  ];
}

/** Counts the arrivals, and gives their most important outcomes. Replicas that did the same share a sentence. */
function roundTexts(move: MoveFact): string[] {
  const clauses = move.arrivals.flatMap((arrival) => clausesOf(arrival, move));
  const groups = Map.groupBy(clauses, ({ topic }) => topic);
  const outcomes = [...groups.values()].flatMap((group) => {
    const main = group.reduce((one, other) => (other.weight >= one.weight ? other : one));
    const subjects = [...new Set(group.map(({ subject }) => subject))].sort((a, b) => a - b);
    return { weight: main.weight, text: (main.brief ?? main.text)(subjects) };
  });
  const ranked = outcomes.toSorted((one, other) => other.weight - one.weight);
  const chosen = ranked
    .slice(0, move.lost ? 1 : OUTCOMES_MAX)
    .filter(({ weight }, place) => weight > 0 || place === 0);
  const hasViolation = move.notices.some(({ what }) => "violated" in what);
  return [
    counted(words.round, move.arrivals.length),
    ...outcomes.filter((outcome) => chosen.includes(outcome)).map(({ text }) => text),
    hasViolation ? words.round_breaks : "",
  ];
}

function lostText(lost: LostElection): string {
  const { term, candidates, is_split, leader, deciders, lacks_voters } = lost;
  const unsplit = deciders.length > 0 ? words.cannot_win_yet : words.cannot_win;
  const values = { term, candidates: replicaNames(candidates) };
  const defeat =
    leader !== undefined
      ? say(words.term_has_leader, { ...values, leader: replicaName(leader) })
      : say(is_split ? words.votes_split : unsplit, values);
  const replicas = replicaNames(deciders);
  if (lacks_voters) {
    return joined("sentences", [defeat, words.restart_first]);
  }
  const help = deciders.length > 0 ? say(words.restart_helps, { replicas }) : words.timeout_helps;
  return joined("sentences", [defeat, help]);
}
