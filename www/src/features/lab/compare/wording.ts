/** Formats a comparison as sentences, and as CSV for other programs. */
import words from "../../../../../src/text/en/experiment.json" with { type: "json" };
import settings from "../../../../../src/text/en/settings.json" with { type: "json" };
import type { CompareReport, Contrast, Measure } from "../../../../pkg/raftarium.js";
import { duration, listed } from "../../../base/text/names.js";
import { readModeName, readModeNames } from "../../../base/text/read-modes.js";
import { count, joined, say } from "../../../base/text/say.js";
import { type Ground, type Plan, SIDE_NAMES, SIDES, type Side, type Tuning } from "./plan.js";

export const allMeasures = () => Object.keys(words.measures) as Measure[];
export const replicationNames = () => ({
  eager: settings.all_at_once,
  quorum_first: settings.a_majority_first,
});

export function amount(measure: Measure, value: number): string {
  if (measure.endsWith("_us")) {
    // `duration` cuts off the digits that it does not show.
    return duration(value < 1e6 ? Number(value.toPrecision(3)) : Math.round(value / 1e4) * 1e4);
  }
  return count(value < 100 ? Number(value.toPrecision(value < 10 ? 2 : 3)) : Math.round(value));
}

/** Describes the settings in which one side differs from the other. */
export function sideText({ sides }: Plan, side: Side, tickUs: number): string {
  const both = [traits(sides[0], tickUs), traits(sides[1], tickUs)] as const;
  return (
    joined(
      "phrases",
      both[side].filter((_, at) => both[0][at] !== both[1][at]),
    ) || words.same_settings
  );
}

/**
 * Returns a warning if this side's election timeout is too short for the other side's heartbeat
 * interval, so that the sides differ in both settings. Otherwise returns an empty string.
 */
export function heartbeatText({ sides }: Plan, side: Side, tickUs: number): string {
  const [own, other] = [sides[side].timing, sides[side === 0 ? 1 : 0].timing];
  return other.heartbeat_ticks < own.election_timeout_ticks_min
    ? ""
    : say(words.heartbeat_gave_way, {
        side: SIDE_NAMES[side],
        own: duration(own.heartbeat_ticks * tickUs),
        other: duration(other.heartbeat_ticks * tickUs),
      });
}

function traits({ timing, protocol }: Tuning, tickUs: number): string[] {
  const from = duration(timing.election_timeout_ticks_min * tickUs);
  const to = duration(timing.election_timeout_ticks_max * tickUs);
  return [
    from === to ? say(words.timeout_is_fixed, { time: to }) : say(words.timeout_is, { from, to }),
    say(words.heartbeat_is, { time: duration(timing.heartbeat_ticks * tickUs) }),
    protocol.pre_vote ? words.with_pre_vote : words.without_pre_vote,
    protocol.check_quorum ? words.with_check_quorum : words.without_check_quorum,
    say(words.entries_go, { whom: replicationNames()[protocol.replication] }),
    say(words.reads_are, { how: readModeNames()[readModeName(protocol.reads)] }),
  ];
}

export function differenceText(contrast: Contrast): string {
  const by = amount(contrast.measure, Math.abs(contrast.mean_difference));
  const uncertainty = amount(contrast.measure, contrast.uncertainty);
  const all = count(contrast.sides[0].values.length);
  return {
    too_few: words.too_few,
    same: words.same,
    unclear: say(words.unclear, { by, uncertainty }),
    lower: say(words.lower, { by, uncertainty, some: count(contrast.lower), all }),
    higher: say(words.higher, { by, uncertainty, some: count(contrast.higher), all }),
  }[contrast.difference];
}

/**
 * For each measure, the minimum ratio of a side's answered requests to the other side's. Below that
 * ratio, a better value does not count as an advantage. The reason is that the mean latency omits
 * unanswered requests, which are the slowest, and that a cluster that does no work scores well on
 * the other measures.
 */
const ANSWERED_SHARE_MIN: Partial<Record<Measure, number>> = {
  latency_us: 0.9,
  longest_wait_us: 0.5,
  messages: 0.5,
  elections: 0.5,
  leaderless_us: 0.5,
};
/**
 * A side's lower latency counts as an advantage only if it answered at least this many requests per
 * run on average.
 */
const LATENCY_ANSWERS_MIN = 10;

/**
 * Returns sentences that say which side is ahead in which measures. They give both means, since a
 * statistically clear difference may be small.
 */
export function verdicts(report: CompareReport): string[] {
  if (report.contrasts.every(({ difference }) => difference === "too_few")) {
    return [words.too_few];
  }
  const sides = SIDES.map((side) => verdictOn(report, side));
  const lines = [...sides.flatMap(({ praise }) => praise), ...sides.flatMap(({ doubt }) => doubt)];
  return lines.length > 0 ? lines : [words.no_winner];
}

/**
 * Returns sentences about the measures in which a side is better. `praise` lists the real
 * advantages. `doubt` lists those that don't count, because the side broke safety properties more
 * often or answered too few requests.
 */
function verdictOn({ contrasts, pairs }: CompareReport, side: Side) {
  const [name, rival] = [SIDE_NAMES[side], side === 0 ? 1 : 0] as const;
  const won = contrasts
    .filter((contrast) => winner(contrast) === side)
    .map(({ measure, sides }) => ({
      measure,
      own: amount(measure, sides[side].mean),
      other: amount(measure, sides[rival].mean),
    }))
    .filter(({ own, other }) => own !== other);
  const named = (some: typeof won) => listed(some.map(({ measure }) => words.advantages[measure]));

  const brokenRuns = (of: Side) => pairs.filter((pair) => pair[of].broken).length;
  if (won.length > 0 && brokenRuns(side) > brokenRuns(rival)) {
    const runs = count(brokenRuns(side));
    return { praise: [], doubt: [say(words.unsafe, { side: name, measures: named(won), runs })] };
  }

  const answered = contrasts.find(({ measure }) => measure === "answered")?.sides;
  const [own, other] = [answered?.[side].mean ?? 0, answered?.[rival].mean ?? 0];
  const isEarned = ({ measure }: { measure: Measure }) =>
    own >= other * (ANSWERED_SHARE_MIN[measure] ?? 0) &&
    (measure !== "latency_us" || own >= LATENCY_ANSWERS_MIN);
  const earned = won
    .filter(isEarned)
    .map((means) => say(words.means, { ...means, measure: words.advantages[means.measure] }));
  const unearned = won.filter((advantage) => !isEarned(advantage));
  const doubt = { side: name, measures: named(unearned), own: amount("answered", own) };
  return {
    praise:
      earned.length > 0 ? [say(words.is_ahead, { side: name, measures: listed(earned) })] : [],
    doubt: unearned.length > 0 ? [say(words.few_answers, doubt)] : [],
  };
}

function winner({ measure, difference }: Contrast): Side | undefined {
  if (difference !== "lower" && difference !== "higher") {
    return undefined;
  }
  return (difference === "higher") === (measure === "answered") ? 1 : 0;
}

/**
 * Returns CSV with a row for each run. Each row includes its settings, so that the file can be read
 * without the page.
 */
export function csvOf(
  { pairs, measured_us }: CompareReport,
  plan: Plan,
  { tickUs, replicas, situation }: Ground,
) {
  const rows = pairs.flatMap((pair) =>
    SIDES.map((side) => {
      const { timing, protocol } = plan.sides[side];
      return {
        side: SIDE_NAMES[side],
        ...pair[side],
        situation: plan.situation,
        replicas,
        // Leave the latency empty for the user's own cluster, where it may differ by link and over
        // time.
        network_latency_us_max: "standard" in situation ? situation.standard.latency_us_max : "",
        measured_us,
        timeout_us_min: timing.election_timeout_ticks_min * tickUs,
        timeout_us_max: timing.election_timeout_ticks_max * tickUs,
        heartbeat_us: timing.heartbeat_ticks * tickUs,
        pre_vote: protocol.pre_vote,
        check_quorum: protocol.check_quorum,
        replication: protocol.replication,
        reads: readModeName(protocol.reads),
      };
    }),
  );
  // Cells are numbers and fixed names, so none needs quoting.
  const lines = [Object.keys(rows[0] ?? {}), ...rows.map(Object.values)];
  return lines.map((cells) => `${cells.join(",")}\r\n`).join("");
}
