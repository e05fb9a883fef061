/** Brings a worker's find into the page's own timeline, as a branch. */
import words from "../../../../src/text/en/search.json" with { type: "json" };
import type { Find, Moment, SearchOrder, SeekRequest, View } from "../../../pkg/raftarium.js";
import type { RunningWorld } from "../../core/world/running-world.js";
import { diskFaultText } from "../../text/events/violations.js";
import { listed, replicaName, seconds, sentence } from "../../text/names.js";
import { say } from "../../text/say.js";
import { type Failure, failuresIn } from "./failures.js";
import type { Search } from "./hunt.js";
import { goalText, propertyName } from "./questions.js";

/** The core takes no longer name for a branch. */
const NAME_CHARS_MAX = 80;

export interface Grafted {
  readonly branch: number;
  /** What is so at the end of the way. */
  readonly text: string;
  /** Whether something went wrong there, as opposed to a harmless goal being reached. */
  readonly isAlarm: boolean;
  readonly failure: Failure;
  /** Of a link to the find, unless the run is too long for one. */
  readonly fragment: string | undefined;
}

/** Leaves the world at the end of the find. Throws what the core refuses, such as one branch too many. */
export function graft(run: RunningWorld, { origin, question, order }: Search, find: Find): Grafted {
  const known = run.call("branches").branches.map(({ id }) => id);
  reach(run, { branch: origin.branch, to: { moment: origin.from } });
  replay(run, find);
  const branch = run.call("branches").shown;
  const what = question ? goalText(question) : propertyName(find.property ?? "any");
  if (!known.includes(branch)) {
    const name = say(question ? words.branch : words.branch_broken, { what }).replaceAll(
      /\p{Cc}/gu,
      " ",
    );
    run.call("renameBranch", branch, [...name].slice(0, NAME_CHARS_MAX).join(""));
  }
  return { branch, ...describe(run, find.at, order, what) };
}

function replay(run: RunningWorld, { interventions, at }: Find): void {
  const [first] = interventions;
  // Acting at the end of a branch lengthens it, so the search may not have known all of this one.
  const [{ events }, leaves] = [run.now, first ?? { after_events: at.events, at_us: at.at_us }];
  const next = run.call("recording").interventions?.find((it) => it.after_events >= events);
  if (next && (next.after_events < leaves.after_events || next.at_us < leaves.at_us)) {
    throw new Error(words.run_changed);
  }
  if (first) {
    // An action at the very end of a branch would lengthen that branch, and begin no new one.
    reach(run, { to: { events: first.after_events + 1 } });
  }
  for (const { after_events, at_us, action } of interventions) {
    reach(run, { to: { moment: { events: after_events, at_us } } });
    run.call("apply", action);
  }
  const end = reach(run, { to: { moment: at } });
  if (end.events !== at.events || end.at_us !== at.at_us) {
    throw new Error(words.went_otherwise);
  }
}

function reach(run: RunningWorld, request: SeekRequest): Moment {
  let progress = run.seek(request);
  while (!progress.done) {
    progress = run.seekOn();
  }
  return progress.now;
}

function describe(run: RunningWorld, at: Moment, { goal, from }: SearchOrder, what: string) {
  const world = run.simulation;
  const alarm = failuresIn(world).find(
    (it) => "goal" in it.outcome && (!goal || it.at.events === at.events),
  );
  const text =
    alarm?.text ??
    (goal
      ? (leadersText(world.view()) ?? say(words.happens_at, { time: seconds(at.at_us) }))
      : say(words.broken, { property: what }));
  const link = world.link({ paused: true, tab: "inspect", sight: alarm ? "spacetime" : "ring" });
  return {
    text: alarm ? `${text} ${diskFaultText(world.view())}` : text,
    isAlarm: alarm !== undefined,
    failure: alarm ?? {
      at,
      outcome: { goal: goal ?? { broken: "any" } },
      from_us: from.at_us,
      text: sentence(what),
    },
    fragment: link.whole || link.left_out === "other_branches" ? link.fragment : undefined,
  };
}

/** Who leads which term, if several lead. */
function leadersText({ replicas }: View): string | undefined {
  const leaders = replicas.filter(({ role, status }) => role === "leader" && status === "running");
  if (leaders.length < 2) {
    return undefined;
  }
  const each = leaders.map(({ id, term }) =>
    say(words.leads_term, { replica: replicaName(id), term }),
  );
  const differ = new Set(leaders.map(({ term }) => term)).size === leaders.length;
  return `${sentence(listed(each))} ${differ ? words.different_terms : ""}`;
}
