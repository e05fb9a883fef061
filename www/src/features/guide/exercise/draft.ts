/**
 * A teacher's draft of an exercise, and the conversion of a draft and a run into a lesson. This
 * file uses no element.
 */
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import {
  type Goal,
  isCalled,
  type Lesson,
  type Offer,
  type Recording,
} from "../../../../pkg/raftarium.js";
import { listed, sentence } from "../../../base/text/names.js";
import { mainActions } from "../../../base/text/presses.js";
import { say } from "../../../base/text/say.js";
import { inCopy } from "../../../model/world/copies.js";
import type { Script } from "../guide-state.js";
import { gradedTasks } from "./exercise.js";
import {
  ALLOWED,
  type GoalName,
  type Group,
  goalOf,
  groupsFor,
  isAllowed,
  type KnownGoal,
  nameOf,
} from "./goals.js";
import { withRequests } from "./offers.js";
import { type Opening, openingOf, withActionsAfter } from "./opening.js";

const WRITE = "x=1";
const SECONDS = 5;
/** The time that students get beyond the time that the teacher took. */
const SPARE_SECONDS = 3;
/** In a run by hand, students get twice as many moves as the teacher made, within these bounds. */
export const MOVES = { least: 1, usual: 20, most: 500 };
/** The groups without which a run by hand is hard to play. */
const USUAL_BY_HAND: readonly Group[] = ["crash", "timers", "heartbeat", "wake", "deliver", "tidy"];

/** The actions applied to a run, in order. */
export type Done = NonNullable<Recording["interventions"]>;

/** The features of the exercise's run, and the virtual time that each of its actions takes. */
type RunKind = ReturnType<typeof kindOf>;

/** The run that an exercise is made from, captured when the dialog was opened. */
export interface Basis extends RunKind {
  readonly recording: Recording;
  readonly done: Done;
  readonly opening: Opening | undefined;
  /** The shown time, but not before the end of the opening. */
  readonly nowUs: number;
}

/** An existing exercise that is being edited. */
export interface Original {
  readonly lesson: Lesson;
  /** The index of the step that the form shows, and the time at which that step begins. */
  readonly step: number;
  readonly fromUs: number;
}

export interface Draft extends RunKind {
  /** The exercise that the draft changes. Everything that the form does not show is taken from it. */
  readonly original: Original | undefined;
  readonly title: string;
  readonly say: string;
  /**
   * `fromUs` is the time at which the exercise begins, and `before` is the number of the run's
   * actions before that time. Later actions are not part of the exercise.
   */
  readonly fromUs: number;
  readonly before: number;
  readonly goal: Goal;
  /** The put that the predefined goals are about, such as `x=1`. */
  readonly write: string;
  readonly may: readonly string[];
  readonly actions: number | undefined;
  /** The time limit. In a run by hand, it limits the moves. */
  readonly seconds: number;
  readonly hints: readonly string[];
  readonly ownSeed: boolean;
  /** The students' buttons for requests, if they no longer follow the run. */
  readonly buttons?: readonly Offer[] | undefined;
}

export function kindOf({ scenario, seed }: Recording) {
  return inCopy(scenario, seed, (world) => ({ offers: world.view().offers, moveUs: world.moveUs }));
}

export function basisOf(run: Recording, shownUs: number): Basis {
  const kind = kindOf(run);
  const opening = openingOf(run);
  const [first] = run.interventions ?? [];
  const playedUs = first ? first.at_us - kind.moveUs : shownUs;
  const recording = opening ? withActionsAfter(opening, run) : withoutUnplayedMoves(run, playedUs);
  const nowUs = Math.max(Math.round(shownUs), opening?.endUs ?? 0);
  return { ...kind, recording, done: recording.interventions ?? [], opening, nowUs };
}

/** Leaves out the opening moves of a run by hand that the teacher has not played, since no student would. */
function withoutUnplayedMoves(run: Recording, playedUs: number): Recording {
  const { scenario } = run;
  const actions = scenario.actions?.filter(({ at_us }) => at_us <= playedUs);
  return scenario.by_hand && actions ? { ...run, scenario: { ...scenario, actions } } : run;
}

/** Returns the exercise as the text of a lesson file. */
export function fileOf(basis: Basis, draft: Draft): string {
  const { original, title, say, fromUs, before, goal, may, actions, seconds, hints, ownSeed } =
    draft;
  const { lesson, step: index = 0 } = original ?? {};
  const scripted = lesson?.recording.interventions?.length ?? 0;
  const isUnmoved = lesson !== undefined && before === scripted && fromUs === original?.fromUs;
  const {
    scenario,
    seed,
    behaviour,
    interventions = [],
  } = isUnmoved ? lesson.recording : basis.recording;
  // The steps take the place of the scenario's narration.
  const { story: _, ...cluster } = scenario;

  const steps = lesson?.steps ?? [{ show: ["logs", "terms", "timers"] }];
  const beginning = { at_us: fromUs, from_us: fromUs, on: undefined, replica: undefined };
  const until_us = fromUs + Math.round(seconds * 1e6);
  const offers = offersOf(basis, draft);
  const edited = {
    ...steps[index],
    say,
    ...(isUnmoved ? {} : beginning),
    may,
    task: {
      ...steps[index]?.task,
      goal,
      until_us,
      actions,
      hints,
      ...(offers.length > 0 && { offers }),
    },
  };
  const file = {
    ...lesson,
    title,
    recording: {
      scenario: cluster,
      seed,
      behaviour,
      interventions: interventions.slice(0, before),
    },
    own_seed: ownSeed || undefined,
    steps: steps.map((step, at) => (at === index ? edited : step)),
  };
  return JSON.stringify(file, null, 2);
}

/** Returns the offers of the draft's task. */
export function offersOf({ recording }: Basis, draft: Draft): readonly Offer[] {
  const { original, buttons } = draft;
  const own = original?.lesson.steps[original.step]?.task?.offers ?? [];
  return buttons ?? withRequests(own, recording, draft);
}

/**
 * Returns a new draft. The teacher's actions are the solution, so the exercise begins before the
 * first of them, or where the teacher took over.
 */
export function freshDraft(basis: Basis): Draft {
  const { recording, done: all, opening, nowUs, offers, moveUs } = basis;
  const before = opening?.actions ?? 0;
  const done = all.slice(before);
  const isByHand = Boolean(recording.scenario.by_hand);
  const fromUs = opening?.endUs ?? (done[0] ? done[0].at_us - moveUs : nowUs);
  const tookS = ((done.at(-1)?.at_us ?? fromUs) - fromUs) / 1e6;
  const moves = Math.min(MOVES.most, Math.max(MOVES.usual, 2 * done.length));
  const used = groupsFor(offers).filter(
    (group) =>
      (isByHand && USUAL_BY_HAND.includes(group)) ||
      mainActions(done).some(({ action }) => ALLOWED[group].some((name) => isCalled(action, name))),
  );
  return withGoal("two_leaders", {
    original: undefined,
    title: recording.scenario.title || words.exercise,
    say: "",
    fromUs,
    before,
    goal: {},
    write: lastWrite(basis),
    may: (used.length > 0 ? used : (["crash", "links"] as const)).flatMap(
      (group) => ALLOWED[group],
    ),
    actions: undefined,
    offers,
    moveUs,
    seconds: isByHand
      ? (moves * moveUs) / 1e6
      : Math.max(SECONDS, Math.ceil(tookS) + SPARE_SECONDS),
    hints: [],
    ownSeed: false,
  });
}

/** Returns the teacher's last put that a goal can name, or else an example. */
function lastWrite({ done, opening }: Basis): string {
  const puts = done
    .slice(opening?.actions)
    .flatMap(({ action }) =>
      "request" in action && "put" in action.request.operation
        ? [action.request.operation.put]
        : [],
    );
  const put = puts.findLast(({ key }) => !key.includes("="));
  return put ? `${put.key}=${put.value}` : WRITE;
}

/**
 * Converts a task of an existing exercise into a draft for editing. Uses the task of the step
 * `shown`, or else the first task. `stepsUs` has the times of the steps, and `basis` is the exercise's
 * run. Returns `undefined` if the exercise has no graded task.
 */
export function draftOf(
  lesson: Lesson,
  shown: number,
  stepsUs: readonly number[],
  basis: Basis,
): Draft | undefined {
  const tasks = gradedTasks(lesson as Script);
  const chosen = tasks.find(({ step }) => step === shown) ?? tasks[0];
  const step = chosen && (lesson as Script).steps[chosen.step];
  if (!chosen || !step) {
    return undefined;
  }
  const fromUs = stepsUs[chosen.step] ?? step.at_us ?? 0;
  const { goal, until_us, actions, hints } = chosen.task;
  return {
    original: { lesson, step: chosen.step, fromUs },
    title: lesson.title,
    say: step.say,
    fromUs,
    before: lesson.recording.interventions?.length ?? 0,
    goal,
    write: nameOf(goal)?.write ?? lastWrite(basis),
    may: step.may,
    actions,
    offers: basis.offers,
    moveUs: basis.moveUs,
    seconds: (until_us - fromUs) / 1e6,
    hints,
    ownSeed: lesson.own_seed ?? false,
  };
}

/** Returns the draft with the named goal, and with generated instructions for that goal. */
export function withGoal(name: KnownGoal, draft: Draft): Draft {
  const goal = goalOf(name, draft.write);
  const allowed = Object.entries(words.allowed)
    .filter(([group]) => isAllowed(group as Group, draft.may))
    .map(([, text]) => text);
  const text = sentence(goalText(name, draft));
  const instructions =
    allowed.length > 0 ? say(words.told, { goal: text, allowed: listed(allowed) }) : text;
  return { ...draft, goal, say: instructions };
}

export function goalText(name: GoalName, { write }: Draft): string {
  return say(words.goals[name], { write: write.replace("=", " = ") });
}
