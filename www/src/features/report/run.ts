/**
 * A run of the user's replicas, as `src/judge/data/run.rs` writes it. That file explains each field. A
 * lane is an index into `nodes` followed by `clients`.
 */

const CLOCKS = ["real", "virtual", "order"] as const;
const LOSSES = ["cut", "dropped", "down", "unknown"] as const;
const OUTCOMES = ["ok", "fail", "info"] as const;
const FAULTS = ["cut", "mute", "deaf", "loss", "pause", "kill", "hold", "other"] as const;
const ROLES = ["follower", "pre_candidate", "candidate", "leader", "unknown"] as const;
const STATUSES = ["shown", "not_shown", "not_tested", "measured", "warning"] as const;
const TEST_STATUSES = ["passed", "failed", "not_reached"] as const;

export interface Run {
  judged_run: number;
  source: string;
  seed?: number;
  again?: string;
  clock: (typeof CLOCKS)[number];
  time_of_day_us?: number;
  end_us: number;
  nodes: string[];
  clients: string[];
  messages: Message[];
  operations: Operation[];
  order?: number[];
  faults: Fault[];
  unanswered?: Unanswered[];
  lines: Line[];
  states: State[];
  implied_logs?: ImpliedState[];
  failure?: Failure;
  undecided: boolean;
  why_undecided?: string;
  notes: string[];
  caveat_count?: number;
  campaign: Tried[];
  findings?: Finding[];
  stage?: string;
  part?: string;
  test?: TestResult;
  costs?: Cost[];
}

export interface TestResult {
  name: string;
  claim: string;
  rule: string;
  /** True if the test has failed because its own rule broke. Older runs do not say. */
  rule_broke?: boolean;
  status: (typeof TEST_STATUSES)[number];
  reason?: string;
}

export interface Message {
  from: number;
  to: number;
  sent_us: number;
  arrived_us?: number;
  lost?: (typeof LOSSES)[number];
  kind: string;
  label?: string;
  text: string;
  guessed?: boolean;
}

export interface Operation {
  client: number;
  node?: number;
  answered_by?: number;
  called_us: number;
  ended_us?: number;
  key: string;
  asked: string;
  /** Old files and operations that are only listed lack this. Only a write has a `value`. */
  request?: { type: string; value?: string };
  outcome: (typeof OUTCOMES)[number];
  answer: string;
}

export interface Fault {
  kind: (typeof FAULTS)[number];
  nodes: number[];
  from_us: number;
  until_us: number;
  text?: string;
  guessed?: boolean;
}

export interface Unanswered {
  node: number;
  elections: number;
  from_us: number;
  until_us: number;
  unreachable?: string[];
  is_ongoing: boolean;
}

export interface Line {
  lane?: number;
  at_us: number;
  text: string;
  by_judge?: boolean;
}

export interface State {
  node: number;
  at_us: number;
  term: number;
  role: (typeof ROLES)[number];
  vote?: number;
  commit?: number;
  log?: LogChange;
  guessed?: boolean;
}

export interface ImpliedState {
  node: number;
  at_us: number;
  applied: number;
  log: LogChange;
}

export interface LogChange {
  from: number;
  entries: Entry[];
  snapshot?: boolean;
}

export interface Step extends Line {
  message?: number;
  index?: number;
  is_culprit?: boolean;
}

export interface Entry {
  term: number;
  command?: string;
}

export interface Failure {
  kind: string;
  title: string;
  what: string;
  at_us: number;
  node?: string | null;
  operations: string[];
  contradicting: number[];
  steps: Step[];
  hints?: string[];
  check?: string;
  is_at_start: boolean;
}

export interface Tried {
  seed: number;
  failure?: string;
  again?: string;
}

export interface Finding {
  /** The name of the topic for code. Older runs have none. */
  id?: string;
  topic: string;
  status: (typeof STATUSES)[number];
  text: string;
  advice?: string;
}

export interface Cost {
  name: string;
  label: string;
  value: number;
  target: number;
  unit: string;
  is_met: boolean;
}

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

/**
 * Validates a value. Returns `undefined` if it is valid, or else a path and the problem:
 * `[3].from is not a lane`.
 */
type Check = (value: unknown) => string | undefined;

function is(what: string, holds: (value: unknown) => boolean): Check {
  return (value) => (holds(value) ? undefined : ` is not ${what}`);
}

function below(what: string, limit: number): Check {
  return is(what, (it) => Number.isInteger(it) && Number(it) >= 0 && Number(it) < limit);
}

function oneOf(names: readonly unknown[]): Check {
  return is(`one of ${names.join(", ")}`, (it) => names.includes(it));
}

function maybe(check: Check): Check {
  return (value) => (value === undefined ? undefined : check(value));
}

function list(check: Check): Check {
  return (value) => {
    if (!Array.isArray(value)) {
      return " is not a list";
    }
    const at = value.findIndex(check);
    return at < 0 ? undefined : `[${at}]${check(value[at])}`;
  };
}

function fields(checks: Record<string, Check>): Check {
  const all = Object.entries(checks);
  return (value) => {
    for (const [name, check] of all) {
      const wrong = check(Object(value)[name]);
      if (wrong) {
        return `.${name}${wrong}`;
      }
    }
    return undefined;
  };
}

function checked(run: Partial<Run>): Run {
  if (Number(run.judged_run) > EDITION) {
    throw new Error(`This run needs a newer Raftarium: judged_run is ${run.judged_run}.`);
  }
  const text = is("a text", (it) => typeof it === "string");
  const whole = below("a whole number", 2 ** 65);
  const nodes = run.nodes?.length ?? 0;
  const node = below("a replica", nodes);
  const lane = below("a lane", nodes + (run.clients?.length ?? 0));
  const operations = list(below("an operation", run.operations?.length ?? 0));
  const line = { lane: maybe(lane), at_us: whole, text };
  const sent = below("a message", run.messages?.length ?? 0);
  const entries = list(fields({ term: whole, command: maybe(text) }));
  const log = fields({ from: whole, entries });
  const message = fields({
    from: lane,
    to: lane,
    sent_us: whole,
    arrived_us: maybe(whole),
    lost: maybe(oneOf(LOSSES)),
    kind: text,
    label: maybe(text),
    text,
  });
  const operation = fields({
    client: lane,
    node: maybe(lane),
    answered_by: maybe(lane),
    called_us: whole,
    ended_us: maybe(whole),
    key: text,
    asked: text,
    request: maybe(fields({ type: text, value: maybe(text) })),
    outcome: oneOf(OUTCOMES),
    answer: text,
  });
  const fault = fields({
    kind: oneOf(FAULTS),
    nodes: list(node),
    from_us: whole,
    until_us: whole,
    text: maybe(text),
  });
  const unanswered = fields({
    node,
    elections: whole,
    from_us: whole,
    until_us: whole,
    unreachable: maybe(list(text)),
  });
  const state = fields({
    node,
    at_us: whole,
    term: whole,
    role: oneOf(ROLES),
    vote: maybe(node),
    commit: maybe(whole),
    log: maybe(log),
  });
  const failure = fields({
    kind: text,
    title: text,
    what: text,
    at_us: whole,
    operations: list(text),
    contradicting: operations,
    steps: list(fields({ ...line, message: maybe(sent), index: maybe(whole) })),
    hints: maybe(list(text)),
    check: maybe(text),
  });
  const finding = fields({ topic: text, status: oneOf(STATUSES), text, advice: maybe(text) });
  const number = is("a number", Number.isFinite);
  const cost = fields({ label: text, value: number, target: number, unit: text });
  const wrong = fields({
    judged_run: is(String(EDITION), (it) => it === EDITION),
    source: text,
    seed: maybe(whole),
    again: maybe(text),
    clock: oneOf(CLOCKS),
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
        status: oneOf(TEST_STATUSES),
        reason: maybe(text),
      }),
    ),
    costs: maybe(list(cost)),
  })(run);
  if (wrong) {
    throw new Error(`This run is damaged: ${wrong.slice(1)}.`);
  }
  return run as Run;
}
