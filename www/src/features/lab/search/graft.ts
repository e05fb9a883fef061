/** Adds a worker's search result to the page's own timeline, as a branch. */
import words from "../../../../../src/text/en/search.json" with { type: "json" };
import type { Find, Moment, SearchOrder, SeekRequest, View } from "../../../../pkg/raftarium.js";
import { diskFaultText } from "../../../base/text/events/violations.js";
import { listed, replicaName, seconds, sentence } from "../../../base/text/names.js";
import { joined, recorded, say } from "../../../base/text/say.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import { type Failure, failuresIn } from "./failures.js";
import type { Search } from "./hunt.js";
import { goalText, propertyName } from "./questions.js";

/** The maximum length of a branch name that the core accepts. */
const NAME_CHARS_MAX = 80;

export interface Grafted {
  readonly branch: number;
  /** A description of the state at the end of the found branch. */
  readonly text: string;
  /** True if the branch ends in a failure, and false if it only reaches a harmless goal. */
  readonly isAlarm: boolean;
  readonly failure: Failure;
  /**
   * The fragment of a link to the search result, or `undefined` if the run is too long for a link.
   */
  readonly fragment: string | undefined;
}

/**
 * Replays a search result as a branch, and leaves the world at its end. Throws if the core refuses,
 * for example because there are too many branches.
 */
export function graft(
  run: RunningWorld,
  { origin, question, request }: Search,
  find: Find,
): Grafted {
  const known = run.call("branches").branches.map(({ id }) => id);
  reach(run, { branch: origin.branch, to: { moment: origin.from } });
  replay(run, find);
  const branch = run.call("branches").shown;
  const describeGoal = () => (question ? goalText(question) : propertyName(find.property ?? "any"));
  const what = describeGoal();
  if (!known.includes(branch)) {
    const name = recorded(() => {
      const whole = say(question ? words.branch : words.branch_broken, { what: describeGoal() });
      return [...whole.replaceAll(/\p{Cc}/gu, " ")].slice(0, NAME_CHARS_MAX).join("");
    });
    run.call("renameBranch", branch, name);
  }
  return { branch, ...describe(run, find.at, request, what) };
}

function replay(run: RunningWorld, { interventions, at }: Find): void {
  const [first] = interventions;
  // Check for actions that the user has added to this branch since the search began. The result
  // cannot be replayed if one of them precedes the result's first action.
  const [{ events }, leaves] = [run.now, first ?? { after_events: at.events, at_us: at.at_us }];
  const next = run.call("recording").interventions?.find((it) => it.after_events >= events);
  if (next && (next.after_events < leaves.after_events || next.at_us < leaves.at_us)) {
    throw new Error(words.run_changed);
  }
  if (first) {
    // Run one event further first, because an action at the very end of a branch would extend it
    // and not start a new branch.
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
    text: alarm ? joined("sentences", [text, diskFaultText(world.view())]) : text,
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

/**
 * Describes each running leader and its term, or returns `undefined` if there are fewer than two.
 */
function leadersText({ replicas }: View): string | undefined {
  const leaders = replicas.filter(({ role, status }) => role === "leader" && status === "running");
  if (leaders.length < 2) {
    return undefined;
  }
  const each = leaders.map(({ id, term }) =>
    say(words.leads_term, { replica: replicaName(id), term }),
  );
  const differ = new Set(leaders.map(({ term }) => term)).size === leaders.length;
  return joined("sentences", [sentence(listed(each)), differ ? words.different_terms : ""]);
}
