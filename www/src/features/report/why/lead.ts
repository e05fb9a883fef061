/** Explains why a replica leads, or does not (§5.2). */
import words from "../../../../../src/text/en/reasons.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import { roleText } from "../model/descriptions.js";
import { arrival, type Band, type Lanes } from "../model/lanes.js";
import { logAt } from "../model/log.js";
import { type Answer, certain, hindrances } from "./answer.js";
import { votersOf } from "./vote.js";

export function whyLead(lanes: Lanes, node: number, us: number): Answer {
  const name = lanes.name(node);
  const band = lanes.bandAt(node, us);
  const hindered = hindrances(lanes, [node], us);
  if (!band) {
    const kills = lanes.faultsAt(us).filter((it) => it.kind === "kill" && it.nodes.includes(node));
    const isDown = kills.some(({ guessed }) => !guessed);
    return {
      question: say(words.does_lead, { name }),
      reasons: [isDown ? words.is_down : words.role_untold, ...hindered],
    };
  }
  const leads = band.role === "leader";
  const [role, time] = [roleText(band), lanes.time(band.from_us)];
  if (band.guessed) {
    return {
      question: say(words.does_lead, { name }),
      reasons: [
        say(leads ? words.probably_leads : words.probably_does_not_lead, { name, role, time }),
        words.role_guessed,
        ...hindered,
      ],
    };
  }
  const since = say(words.since, { name, role, time });
  const hasTerms = lanes.reported.some(({ term }) => term > 0);
  const reasons = hasTerms ? (leads ? ofLeader : ofOther)(lanes, band, us) : [words.terms_untold];
  return {
    question: leads ? say(words.why_lead, { name }) : say(words.why_not_lead, { name }),
    reasons: [since, ...reasons, ...hindered],
  };
}

function ofLeader(lanes: Lanes, band: Band, us: number): string[] {
  const { node, term } = band;
  const voters = votersOf(lanes, band, band.from_us);
  const [names, needed] = [lanes.names(voters), lanes.majority];
  const reasons: string[] = [];
  if (voters.length >= needed) {
    reasons.push(say(words.elected, { names, votes: voters.length, all: lanes.nodes.length }));
  } else if (lanes.reports.votes) {
    // Missing votes are conclusive only in the judge's own runs (those with a seed), where every
    // replica is observed on one clock.
    const isImported = lanes.run.seed === undefined;
    reasons.push(say(isImported ? words.too_few_logged : words.too_few_votes, { names, needed }));
  } else {
    reasons.push(words.votes_untold);
  }
  const rival = winnerOf(lanes, band, us);
  if (rival) {
    reasons.push(
      say(words.rival, { other: lanes.name(rival.node), term, time: lanes.time(rival.from_us) }),
    );
  }
  const isLater = (other: number, us: number) =>
    term > 0 && (lanes.stateAt(other, us)?.term ?? 0) > term;
  const later = lanes.nodes.filter((other) => isLater(other, us));
  if (later.length > 0) {
    reasons.push(say(words.outdated, { names: lanes.names(later) }));
    const received = certain(lanes.of(node).received);
    const news = received.find(
      (it) => arrival(it) >= band.from_us && arrival(it) <= us && isLater(it.from, it.sent_us),
    );
    if (news) {
      reasons.push(
        say(words.news_came, {
          kind: news.kind,
          other: lanes.name(news.from),
          time: lanes.time(arrival(news)),
        }),
      );
    } else if (received.length > 0) {
      reasons.push(words.no_news);
    }
  }
  return reasons;
}

function ofOther(lanes: Lanes, band: Band, us: number): string[] {
  const { node, term, role } = band;
  const reasons: string[] = [];
  const reign = lanes.reigns.findLast((it) => it.node === node && it.from_us <= us);
  if (reign) {
    const sentence = reign.guessed || reign.endIsGuessed ? words.probably_led : words.led_until;
    const values = { term: reign.term, time: lanes.time(reign.to_us) };
    reasons.push(
      say(reign.endIsOpen && reign.guessed ? words.last_known_to_lead : sentence, values),
    );
  }
  const winner = winnerOf(lanes, band, us);
  if (winner) {
    const other = lanes.name(winner.node);
    reasons.push(say(words.other_won, { other, term, time: lanes.time(winner.from_us) }));
    const heard = certain(lanes.of(node).received).findLast(
      (it) => it.from === winner.node && arrival(it) <= us,
    );
    if (heard) {
      reasons.push(say(words.last_heard, { other, time: lanes.time(arrival(heard)) }));
    }
  }
  if (role === "candidate") {
    const names = lanes.names(votersOf(lanes, band, us));
    reasons.push(
      lanes.reports.votes
        ? say(words.has_votes, { names, needed: lanes.majority })
        : words.votes_untold,
    );
  } else {
    reasons.push(role === "follower" ? words.follower_waits : words.asks_first);
  }
  const own = logAt(lanes, node, us);
  const ahead = lanes.nodes.filter((other) => logAt(lanes, other, us)?.isAheadOf(own));
  if (lanes.nodes.length - ahead.length < lanes.majority) {
    reasons.push(say(words.cannot_win, { names: lanes.names(ahead) }));
  }
  return reasons;
}

/**
 * Returns the band of another replica that has reported, by the time `us`, that it leads the given
 * band's term. Returns `undefined` if there is none, or if the term is 0, which means unknown.
 */
function winnerOf(lanes: Lanes, { node, term }: Band, us: number): Band | undefined {
  const known = lanes.reigns.filter((reign) => !reign.guessed && reign.term > 0);
  return known.findLast(
    (reign) => reign.term === term && reign.node !== node && reign.from_us <= us,
  );
}
