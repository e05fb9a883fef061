/** A comparison in words, and as a table for other programs. */
import words from "../../../../src/text/en/experiment.json" with { type: "json" };
import settings from "../../../../src/text/en/settings.json" with { type: "json" };
import type { CompareReport, Contrast, Measure } from "../../../pkg/raftarium.js";
import { duration, listed } from "../../text/names.js";
import { READ_MODES, readModeName } from "../../text/read-modes.js";
import { count, say } from "../../text/say.js";
import { type Ground, type Plan, SIDE_NAMES, SIDES, type Side, type Tuning } from "./plan.js";

export const MEASURES = Object.keys(words.measures) as Measure[];
export const REPLICATION = { eager: settings.all_at_once, quorum_first: settings.a_majority_first };

export function amount(measure: Measure, value: number): string {
  if (measure.endsWith("_us")) {
    return duration(value);
  }
  return count(value < 100 ? Number(value.toPrecision(value < 10 ? 2 : 3)) : Math.round(value));
}

/** What sets one side apart from the other. */
export function sideText({ sides }: Plan, side: Side, tickUs: number): string {
  const both = [traits(sides[0], tickUs), traits(sides[1], tickUs)] as const;
  return (
    both[side].filter((_, at) => both[0][at] !== both[1][at]).join(", ") || words.same_settings
  );
}

/** Says so if a side's timeout has no room for the other side's heartbeat, so that two things are compared at once. */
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
    say(words.entries_go, { whom: REPLICATION[protocol.replication] }),
    say(words.reads_are, { how: READ_MODES[readModeName(protocol.reads)] }),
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

/** Which side is ahead in what, each with the two means: a sure difference may still be a small one. */
export function verdicts({ contrasts }: CompareReport): string[] {
  if (contrasts.every(({ difference }) => difference === "too_few")) {
    return [words.too_few];
  }
  const lines = SIDES.flatMap((side) => {
    const won = contrasts
      .filter((it) => winner(it) === side)
      .map(({ measure, sides }) => ({
        measure: words.advantages[measure],
        own: amount(measure, sides[side].mean),
        other: amount(measure, sides[side === 0 ? 1 : 0].mean),
      }))
      .filter(({ own, other }) => own !== other)
      .map((means) => say(words.means, means));
    return won.length > 0
      ? say(words.is_ahead, { side: SIDE_NAMES[side], measures: listed(won) })
      : [];
  });
  return lines.length > 0 ? lines : [words.no_winner];
}

function winner({ measure, difference }: Contrast): Side | undefined {
  if (difference !== "lower" && difference !== "higher") {
    return undefined;
  }
  return (difference === "higher") === (measure === "answered") ? 1 : 0;
}

/** A row for each run, with its settings, so that the file can be read without the page. */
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
        // One's own cluster may have another latency on each link and at each moment.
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
