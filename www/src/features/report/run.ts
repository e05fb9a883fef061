/**
 * A run of the user's replicas, as `src/extras/judge/data/run.rs` writes it. That file explains each field. A
 * lane is an index into `nodes` followed by `clients`.
 */
import {
  type Accepted,
  below,
  fields,
  is,
  list,
  maybe,
  number,
  oneOf,
  orNull,
  text,
  unchecked,
  whole,
} from "./checks.js";

export type Run = Accepted<ReturnType<typeof formatOf>>;
type Item<List extends unknown[] | undefined> = NonNullable<List>[number];

export type Message = Item<Run["messages"]>;
export type Operation = Item<Run["operations"]>;
export type Fault = Item<Run["faults"]>;
export type Unanswered = Item<Run["unanswered"]>;
export type Line = Item<Run["lines"]>;
export type State = Item<Run["states"]>;
export type ImpliedState = Item<Run["implied_logs"]>;
export type Finding = Item<Run["findings"]>;
export type Cost = Item<Run["costs"]>;
export type TestResult = NonNullable<Run["test"]>;
export type Failure = NonNullable<Run["failure"]>;
export type Step = Item<Failure["steps"]>;
export type LogChange = ImpliedState["log"];
export type Entry = Item<LogChange["entries"]>;

const EDITION = 1;
/** The tag that precedes the run's JSON in a report's HTML. */
const OPENING = /<script type="application\/json" id="raftarium-run">/;

/**
 * Parses the run in a report's HTML or in JSON. Returns `undefined` if the text is neither. Throws
 * if the run is damaged.
 */
export function runIn(text: string): Run | undefined {
  const whole = text.trimStart();
  const place = whole.startsWith("<") ? placeIn(whole) : undefined;
  if (!place && !(whole.startsWith("{") && whole.includes('"judged_run"'))) {
    return undefined;
  }
  let value: unknown;
  try {
    value = JSON.parse(place ? whole.slice(place.from, place.to) : whole);
  } catch (cause) {
    if (place || /^\{\s*"judged_run"/.test(whole)) {
      throw new Error("This run is damaged: its JSON is cut short or was changed.", { cause });
    }
    return undefined;
  }
  return place || "judged_run" in Object(value) ? checked(Object(value)) : undefined;
}

/** Returns a report's HTML with its embedded run replaced by `run`. */
export function withRun(report: string, run: Run): string {
  const { from, to } = placeIn(report) ?? {};
  return report.slice(0, from) + JSON.stringify(run).replaceAll("<", "\\u003c") + report.slice(to);
}

function placeIn(report: string): { from: number; to: number } | undefined {
  const found = OPENING.exec(report);
  if (!found) {
    return undefined;
  }
  const from = found.index + found[0].length;
  const to = report.indexOf("<", from);
  return { from, to: to < 0 ? report.length : to };
}

function checked(run: Partial<Run>): Run {
  if (Number(run.judged_run) > EDITION) {
    throw new Error(`This run needs a newer Raftarium: judged_run is ${run.judged_run}.`);
  }
  const wrong = formatOf(run)(run);
  if (wrong) {
    throw new Error(`This run is damaged: ${wrong.slice(1)}.`);
  }
  return run as Run;
}

/** Returns the check of a run, which also defines its type. The lengths of the run's lists limit its indices. */
function formatOf(run: { [List in "nodes" | "clients" | "operations" | "messages"]?: unknown[] }) {
  const flag = maybe(unchecked<boolean>());
  const nodes = run.nodes?.length ?? 0;
  const node = below("a replica", nodes);
  const lane = below("a lane", nodes + (run.clients?.length ?? 0));
  const operations = list(below("an operation", run.operations?.length ?? 0));
  const line = { lane: maybe(lane), at_us: whole, text, by_judge: flag };
  const sent = below("a message", run.messages?.length ?? 0);
  const entries = list(fields({ term: whole, command: maybe(text) }));
  const log = fields({ from: whole, entries, snapshot: flag });
  const message = fields({
    from: lane,
    to: lane,
    sent_us: whole,
    arrived_us: maybe(whole),
    lost: maybe(oneOf("cut", "dropped", "down", "unknown")),
    kind: text,
    label: maybe(text),
    text,
    guessed: flag,
  });
  const operation = fields({
    client: lane,
    node: maybe(lane),
    answered_by: maybe(lane),
    called_us: whole,
    ended_us: maybe(whole),
    key: text,
    asked: text,
    // Old files and operations that are only listed lack this. Only a write has a `value`.
    request: maybe(fields({ type: text, value: maybe(text) })),
    outcome: oneOf("ok", "fail", "info"),
    answer: text,
  });
  const fault = fields({
    kind: oneOf("cut", "mute", "deaf", "loss", "pause", "kill", "hold", "other"),
    nodes: list(node),
    from_us: whole,
    until_us: whole,
    text: maybe(text),
    guessed: flag,
  });
  const unanswered = fields({
    node,
    elections: whole,
    from_us: whole,
    until_us: whole,
    unreachable: maybe(list(text)),
    is_ongoing: flag,
  });
  const state = fields({
    node,
    at_us: whole,
    term: whole,
    role: oneOf("follower", "pre_candidate", "candidate", "leader", "unknown"),
    vote: maybe(node),
    commit: maybe(whole),
    log: maybe(log),
    guessed: flag,
  });
  const failure = fields({
    kind: text,
    title: text,
    what: text,
    at_us: whole,
    operations: list(text),
    contradicting: operations,
    steps: list(fields({ ...line, message: maybe(sent), index: maybe(whole), is_culprit: flag })),
    hints: maybe(list(text)),
    // The message that each hint describes, and the replica's step that the first one describes.
    hint_messages: maybe(list(orNull(sent))),
    clue_step: maybe(fields({ node, at_us: whole })),
    check: maybe(text),
    advice: maybe(list(text)),
    causes: maybe(list(text)),
    node: maybe(unchecked<string | null>()),
    is_at_start: flag,
  });
  const finding = fields({
    // The name of the topic for code. Older runs have none.
    id: maybe(unchecked<string>()),
    topic: text,
    status: oneOf("shown", "not_shown", "not_tested", "measured", "warning"),
    text,
    advice: maybe(text),
  });
  const cost = fields({
    name: unchecked<string>(),
    label: text,
    value: number,
    target: number,
    unit: text,
    is_met: flag,
  });
  return fields({
    judged_run: is<number>(String(EDITION), (it) => it === EDITION),
    source: text,
    seed: maybe(whole),
    again: maybe(text),
    clock: oneOf("real", "virtual", "order"),
    time_of_day_us: maybe(whole),
    end_us: whole,
    nodes: list(text),
    clients: list(text),
    messages: list(message),
    operations: list(operation),
    order: maybe(operations),
    faults: list(fault),
    unanswered: maybe(list(unanswered)),
    lines: list(fields(line)),
    states: list(state),
    implied_logs: maybe(list(fields({ node, at_us: whole, applied: whole, log }))),
    failure: maybe(failure),
    warning: maybe(failure),
    undecided: unchecked<boolean>(),
    why_undecided: maybe(text),
    notes: list(text),
    caveat_count: maybe(whole),
    campaign: list(fields({ seed: whole, failure: maybe(text), again: maybe(text) })),
    findings: maybe(list(finding)),
    stage: maybe(text),
    part: maybe(text),
    test: maybe(
      fields({
        name: text,
        claim: text,
        rule: text,
        // True if the test has failed because its own rule broke. Older runs do not say.
        rule_broke: flag,
        status: oneOf("passed", "failed", "not_reached"),
        reason: maybe(text),
      }),
    ),
    costs: maybe(list(cost)),
  });
}
