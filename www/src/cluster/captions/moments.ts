/** Lists the moments of a run that may get a caption, and turns an author's captions into the steps of a lesson. */
import words from "../../../../src/text/en/embed.json" with { type: "json" };
import type { Intervention, Notice, Recording, Simulation, Step } from "../../../pkg/raftarium.js";
import { replicaName } from "../../base/text/names.js";
import { interventionText } from "../../base/text/presses.js";
import { visibleActions } from "../../base/text/run-summary.js";
import { say } from "../../base/text/say.js";
import { latestMoveText } from "../../model/narrator/move-text.js";
import { CONSEQUENCES_US, changesAfter } from "../../model/world/consequences.js";
import { goOn, inCopy, playedTo } from "../../model/world/copies.js";
import { actionAfter } from "../../model/world/end-of-plot.js";
import { RunningWorld } from "../../model/world/running-world.js";

/** A lesson lasts at least this long after the last action. */
const AFTERMATH_US = 1_000_000;
/** A step plays at most this much time, because the guide gives up on a distant step. */
const APPROACH_US = 10_000_000;
const NOTICES_MAX = 1000;

/** The key of the caption at the run's end. */
export const END = "end";
/** The panes that the guide shows for a new step. */
export const USUAL_PANES: NonNullable<Step["show"]> = ["logs", "terms", "timers"];

/** A step that the author has written earlier, and the moment at which it ends. */
export interface GivenStep {
  readonly step: Step;
  readonly endUs: number;
  /** A scenario's caption only appears at `endUs`, and rests on the picture of this moment. */
  readonly restUs?: number;
  readonly arrival?: Arrival;
}

/**
 * The event at which a caption's step ends. The picture then shows the message that has arrived, or the winner of an
 * election before an action of the same microsecond.
 */
type Arrival = Pick<Step, "on" | "replica" | "client">;

export interface Caption {
  /** Identifies the moment, also after the run has gone on. */
  readonly key: string;
  /** The moment of the action or the victory. The caption's step ends no earlier. */
  readonly at_us: number;
  readonly text: string;
  /** The moment of the action or the campaign, at which the step begins. The run's start and end have none. */
  readonly from_us?: number;
  /** The moments by which each later consequence of the latest action has occurred, in order. */
  readonly changesUs?: readonly number[];
  /** The moment at which the step of a scenario's caption ends, in place of those consequences. */
  readonly restUs?: number;
  readonly arrival?: Arrival;
  readonly given?: GivenStep;
}

/**
 * Suggests captions for the start, the actions, the new leaders and the end of the shown branch. The branch counts
 * as played up to `leastUs` at least.
 */
export function suggestedCaptions(run: RunningWorld, leastUs = 0): Caption[] {
  const recording = run.enter((world) => world.recording());
  if (run.scenario.by_hand) {
    return captionsOfMoves(RunningWorld.open(run.clock, recording));
  }
  const done = recording.interventions ?? [];
  // A link's run is known only as far as it has been played.
  const playedUs = run.enter((world) => world.summarisedUntil().at_us);
  const wantedUs = Math.max(playedUs, leastUs, (done.at(-1)?.at_us ?? 0) + AFTERMATH_US);
  const planned = run.scenario.actions
    .filter(({ at_us }) => at_us <= wantedUs)
    .map(({ at_us, do: action }, index) => ({ at_us, action, after_events: index }));
  const actions = visibleActions([...planned, ...done]).map((action) => ({
    ...momentOf(action),
    text: interventionText(action, run),
  }));
  // The copy leaves out a long, uneventful end. It also stops before a planned action that has no caption.
  const lastMarkUs = run.enter((world) => marksUntil(world, playedUs).at(-1)?.at_us ?? 0);
  const untilUs = Math.min(
    Math.max(AFTERMATH_US, lastMarkUs, ...actions.map(({ at_us }) => at_us + CONSEQUENCES_US)),
    (run.scenario.actions.find(({ at_us }) => at_us > wantedUs)?.at_us ?? Infinity) - 1,
  );
  return inCopy(recording, run.seed, (world) => {
    goOn(world, untilUs);
    const marks = marksUntil(world, untilUs);
    const violation = world.view().violation && marks.findLast(({ what }) => "violated" in what);
    const stoppedUs = violation?.at_us ?? Infinity;
    const leaders = electionsAmong(marks, world, done);
    const reached = actions.filter(({ at_us }) => at_us <= stoppedUs);
    const actionsUs = reached.map(({ at_us }) => at_us);
    const changes = changesAfter(
      playedTo(world, 0),
      actionsUs,
      leaders.map(({ from_us }) => from_us),
      Math.min(untilUs, stoppedUs),
    );
    const lastUs = Math.max(wantedUs, changes.at(-1)?.atUs ?? 0, leaders.at(-1)?.at_us ?? 0);
    const consequencesUs = (atUs: number, among = changes) => {
      const endUs = Math.max(...actionsUs.filter((us) => us <= atUs)) + CONSEQUENCES_US;
      return among.map((change) => change.atUs).filter((us) => us > atUs && us <= endUs);
    };
    // The sort is stable, so an election stays before an action that was made at its very moment.
    return [
      { key: "start", at_us: 0, text: words.run_starts },
      // An answer or a repair may have to wait for an election. That step shows it while its winner leads.
      ...leaders.map(({ term, ...election }) => {
        const whileLeading = changes.filter(({ ledTerms }) => ledTerms.includes(term));
        return { ...election, changesUs: consequencesUs(election.at_us, whileLeading) };
      }),
      ...reached.map((action) => ({ ...action, changesUs: consequencesUs(action.at_us) })),
      { key: END, at_us: Math.min(lastUs, stoppedUs), text: words.run_ends },
    ].sort((a, b) => a.at_us - b.at_us);
  });
}

function momentOf({ at_us, after_events, action }: Intervention) {
  return { key: JSON.stringify([at_us, after_events, action]), at_us, from_us: at_us };
}

/** Suggests the narrator's sentence for each move of a run by hand, whose consequences are immediate. Frees the copy. */
function captionsOfMoves(copy: RunningWorld): Caption[] {
  try {
    const captions: Caption[] = [{ key: "start", at_us: 0, text: words.run_starts }];
    copy.enter((world) => {
      playedTo(world, 0);
      for (
        let action = world.dueAction();
        action && !world.view().violation;
        action = world.dueAction()
      ) {
        const after_events = world.events;
        world.proceed();
        const moment = momentOf({ at_us: world.nowUs, after_events, action });
        captions.push({ ...moment, text: latestMoveText(world) });
      }
    });
    return captions;
  } finally {
    copy.free("The captions have been made.");
  }
}

/**
 * Makes a step of each caption. A step includes the latest action's consequences, until another step begins or
 * another caption's moment has come. A pasted step changes only as far as a new caption makes that necessary.
 */
export function stepsOf(captions: readonly Caption[], layout: Step["layout"] = "ring"): Step[] {
  let previousUs = 0;
  let writtenUs = 0;
  return captions.map((caption, index): Step => {
    const { given, text: say } = caption;
    const later = captions.slice(index + 1).filter((other) => !given || !other.given);
    const nextUs = Math.min(...later.map(({ from_us, at_us }) => from_us ?? at_us + 1));
    const leastUs = Math.max(previousUs, caption.at_us);
    if (given) {
      const { step, endUs } = given;
      previousUs = Math.max(leastUs, Math.min(endUs, nextUs - 1));
      if (step.at_us === undefined) {
        return { ...step, say };
      }
      // The steps' times must be in order, also that of a step which then waits for an event.
      writtenUs = Math.max(writtenUs, step.on ? step.at_us : Math.min(step.at_us, previousUs));
      return { ...step, say, at_us: writtenUs };
    }
    const { restUs, changesUs = [] } = caption;
    const wantedUs =
      restUs === undefined ? changesUs.findLast((us) => us < nextUs) : Math.min(restUs, nextUs - 1);
    const at_us = Math.max(leastUs, wantedUs ?? 0);
    const from_us = Math.max(caption.from_us ?? 0, at_us - APPROACH_US);
    const skip = from_us > previousUs ? { from_us } : {};
    previousUs = at_us;
    writtenUs = at_us;
    const isPasted = (other: Caption) => other.given;
    const neighbour = captions.slice(0, index).findLast(isPasted) ?? captions.find(isPasted);
    const usual: Step = { show: USUAL_PANES, ...(layout !== "ring" && { layout }) };
    const event = at_us === restUs && caption.arrival;
    return { say, ...skip, at_us, ...event, ...lookOf(neighbour?.given?.step ?? usual) };
  });
}

/** Makes the steps for the narrator's line, where a caption appears at its own moment, and stays until the next. */
export function narratedStepsOf(captions: readonly Caption[], recording: Recording): Step[] {
  return stepsOf(
    captions.map((caption) => ({
      ...caption,
      at_us:
        caption.given || caption.arrival ? caption.at_us : narratedUs(caption.at_us, recording),
      changesUs: [],
    })),
  );
}

/**
 * Returns the time of a moment's caption. The narrator holds back an action of that very time, so the picture would
 * lack it. A move of a run by hand is not held back.
 */
export function narratedUs(us: number, { scenario, interventions = [] }: Recording): number {
  return !scenario.by_hand && interventions.some(({ at_us }) => at_us === us) ? us + 1 : us;
}

/** Returns the fields that a new step shares with the pasted steps around it. */
function lookOf({ show, layout, regions, may }: Step): Step {
  return {
    ...(show && { show }),
    ...(layout && { layout }),
    ...(regions && { regions }),
    ...(may && { may }),
  };
}

function marksUntil(world: Simulation, untilUs: number) {
  return world.marks(world.branches().shown, 0, untilUs + 1, NOTICES_MAX);
}

/** Returns a caption for each election whose winner can be shown. This rewinds the world. */
function electionsAmong(
  marks: readonly Notice[],
  world: Simulation,
  done: readonly Intervention[],
) {
  return marks.flatMap(({ at_us, event, what }) => {
    if (!("leader_elected" in what)) {
      return [];
    }
    const { replica, term } = what.leader_elected;
    // The journal forgets older campaigns, so it is read at the victory.
    const campaign = playedTo(world, event)
      .journal(NOTICES_MAX)
      .findLast(
        ({ what }) => "election_started" in what && what.election_started.replica === replica,
      );
    // The narrator holds time at a victory, so the author's next action may have the same time.
    const next = actionAfter({ events: event, at_us }, done);
    if (next) {
      playedTo(world, next.after_events);
    } else {
      // The step shows the end of its moment, by which a planned action may have removed the winner.
      goOn(world, at_us);
    }
    const winner = world.view().replicas[replica - 1];
    if (winner?.status === "crashed" || winner?.role !== "leader") {
      return [];
    }
    const text = say(words.new_leader, { replica: replicaName(replica), term });
    const rest = next && { restUs: at_us, arrival: { on: "leader_elected", replica } as const };
    const from_us = campaign?.at_us ?? at_us;
    return { key: JSON.stringify(what), at_us, from_us, text, term, ...rest };
  });
}
