/** A run of the user's code as a list of steps. In each step, one replica handles one input. */
import { Lanes } from "../../../report/model/lanes.js";
import { logAt } from "../../../report/model/log.js";
import { countUntil } from "../../../report/model/sorted.js";
import { FLIGHT_US, type Flying, Playback } from "../../../report/player/playback.js";
import type { Message, Run } from "../../../report/run.js";
import type { Blame, Plan, Replay } from "../../judge/plan.js";
import { type Exchange, FIELDS, type Field } from "../../trace/protocol.js";
import { type Loss, lossIn } from "./loss.js";

/** The usual time of a message between replicas in the manual mode. */
const PLAY_FLIGHT_US = 7000;
/** The client from which the judge sends `init`. */
const JUDGE_CLIENT = "c0";

export interface Step extends Exchange {
  /** The place of the step in the run. */
  readonly index: number;
  readonly us: number;
}

export class Recording {
  readonly code: string;
  readonly plan: Plan;
  readonly replay: Replay;
  readonly run: Run;
  readonly lanes: Lanes;
  readonly playback: Playback;
  /** The time of the failure, or else of the run's end. */
  readonly endUs: number;
  readonly steps: readonly Step[];
  /** The step that broke a rule or crashed, or with which the judge began to wait in vain. */
  readonly offending: Step | undefined;
  /** The step at which a failure opens: the one that its clue describes, or else the offending one. */
  readonly blamed: Step | undefined;
  /** The place at which state was lost, if the failure is a restart without it. */
  readonly loss: Loss<Step> | undefined;
  readonly #removedUs: ReadonlyMap<number, number>;

  constructor(code: string, plan: Plan, replay: Replay) {
    const { run, exchanges, inputs_us, blame, removed } = replay;
    this.code = code;
    this.plan = plan;
    this.replay = replay;
    this.run = run;
    this.lanes = new Lanes(run);
    this.endUs = run.failure?.at_us ?? run.end_us;
    this.steps = exchanges
      .map((exchange, index) => ({ ...exchange, index, us: inputs_us[index] ?? 0 }))
      .filter(({ us }) => us <= this.endUs);
    const step = blame ? this.#stepOf(blame) : undefined;
    const since = this.steps.filter(({ node, us }) => node === step?.node && us >= step.us);
    this.loss = blame?.offence === "forgot" ? lossIn(since, this.lanes, blame) : undefined;
    this.offending = this.loss?.step ?? step;
    const clue = blame?.clue;
    const described =
      clue && this.steps.find(({ node, us }) => node === clue.node && us >= clue.at_us);
    this.blamed = described ?? this.offending;
    this.#removedUs = new Map(removed);
    this.playback = new Playback(this.lanes, {
      clients: run.clients.flatMap((name, at) =>
        name === JUDGE_CLIENT ? [] : run.nodes.length + at,
      ),
      removedUs: this.#removedUs,
      flightUs: (us) => (plan.play && us >= plan.play.from_us ? PLAY_FLIGHT_US : FLIGHT_US),
    });
  }

  /** True if the run was too large to keep all its steps. */
  get isCutShort(): boolean {
    return this.stepAt(this.endUs) === undefined;
  }

  /** The time from which the failure is a fact. */
  get failedUs(): number {
    const offence = this.replay.blame?.offence;
    const sinceUs = offence === "state" || offence === "message" ? this.offending?.us : undefined;
    return sinceUs ?? this.run.failure?.at_us ?? Number.POSITIVE_INFINITY;
  }

  /** Returns the last step up to a time, unless the run was too large to keep that step. */
  stepAt(us: number): Step | undefined {
    return this.steps[countUntil(this.replay.inputs_us, us, (at) => at) - 1];
  }

  /** Returns the fields of the reported state that a step has changed. */
  changesOf({ node, us }: Step): Field[] {
    const [before, after] = [this.lanes.stateAt(node, us - 1), this.lanes.stateAt(node, us)];
    if (!before || !after || before === after) {
      return [];
    }
    return FIELDS.filter((field) =>
      field === "log"
        ? after.log
        : field === "snapshot"
          ? after.log?.snapshot
          : before[field] !== after[field],
    );
  }

  /** Returns a replica's last step up to a time that changed a field. With an index, it must have written that entry. */
  lastChange(
    node: number,
    field: Field,
    untilUs: number,
    index = Number.POSITIVE_INFINITY,
  ): Step | undefined {
    return this.steps.findLast(
      (step) =>
        step.node === node &&
        step.us <= untilUs &&
        this.changesOf(step).includes(field) &&
        (this.lanes.stateAt(node, step.us)?.log?.from ?? 0) <= index,
    );
  }

  /** True if a message is still in the network, where the user can drop it. */
  canDrop({ id, to, lost, dueUs }: Flying, us: number): boolean {
    return to < this.run.nodes.length && us < dueUs && (!lost || this.#removedUs.has(id));
  }

  #stepOf({ offence, node, field, index, at_us }: Blame): Step | undefined {
    const own = this.steps.filter((step) => step.node === (node ?? step.node));
    const last = own.findLast(({ us }) => us <= at_us);
    if (offence === "stall" && field === null) {
      const waiting = own.filter(({ us, disk }) => us >= at_us && disk === undefined);
      return this.#answerDue(waiting) ?? waiting[0] ?? last;
    }
    if (node === null || field === null || offence === "step" || offence === "answer") {
      return last;
    }
    // A new term can make an unchanged vote or role wrong.
    const changes =
      offence === "state"
        ? [this.lastChange(node, field, at_us), this.lastChange(node, "term", at_us)]
        : [this.lastChange(node, field, at_us - 1, index ?? undefined)];
    return own.findLast((step) => changes.includes(step)) ?? last;
  }

  /** Returns the step that committed the first request among these steps, or else the one that got it. */
  #answerDue(steps: readonly Step[]): Step | undefined {
    const { messages, nodes } = this.run;
    const requests = messages.filter(({ from, kind }) => from >= nodes.length && kind !== "init");
    const arrivals = new Set(requests.map(({ arrived_us }) => arrived_us));
    const asked = steps.find(({ us }) => arrivals.has(us));
    const index =
      asked &&
      this.changesOf(asked).includes("log") &&
      logAt(this.lanes, asked.node, asked.us)?.last;
    const commits = ({ node, us }: Step) =>
      index && node === asked.node && (this.lanes.stateAt(node, us)?.commit ?? 0) >= index;
    return steps.find(commits) ?? asked;
  }
}

/** Returns a recording in which no replica has started. */
export function emptyRecording(length: number): Recording {
  const nodes = Array.from({ length }, (_, node) => `n${node + 1}`);
  const lists = {
    clients: [],
    messages: [],
    operations: [],
    faults: [],
    lines: [],
    states: [],
    notes: [],
    campaign: [],
  };
  const run: Run = {
    judged_run: 1,
    source: "",
    clock: "virtual",
    end_us: 0,
    undecided: false,
    nodes,
    ...lists,
  };
  const replay = {
    run,
    exchanges: [],
    inputs_us: [],
    removed: [],
    missed: 0,
    blame: null,
    crash: undefined,
  };
  return new Recording("", { seed: 1 }, replay);
}

/** Returns the body of a message, or an empty object if the judge has cut its text short. */
export function bodyOf({ text }: Pick<Message, "text">): Record<string, unknown> {
  try {
    return Object(JSON.parse(text).body);
  } catch {
    return {};
  }
}
