/** The learner's attempt at a task: it follows moves and answers, gives hints, and judges the result. */
import byHand from "../../../../src/text/en/by-hand.json" with { type: "json" };
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import lessons from "../../../../src/text/en/lessons.json" with { type: "json" };
import {
  type Action,
  type AttemptSoFar,
  foresee,
  isCalled,
  needsFlaw,
  type TimedAction,
} from "../../../pkg/raftarium.js";
import { actionText } from "../../base/text/actions.js";
import type { Wording } from "../../base/text/language.js";
import { operationText } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { enterCore } from "../../base/wasm/load.js";
import { PERSON } from "../../base/wasm/person.js";
import type { Controller } from "../../model/controller.js";
import { EXAM } from "./chapters/course.js";
import type { School } from "./chapters/school.js";
import { actAgainst, firstTime } from "./decide/consequence.js";
import type { Homework } from "./exercise/homework.js";
import { earlyMiss, isSpent, nextMoveInUs } from "./fairness.js";
import type { GuideState, Question, Step, Task } from "./guide-state.js";
import { moveText } from "./moves.js";
import { isOwnRequest } from "./offered.js";
import { limitIn, outcomeOf } from "./outcome.js";
import { stampAt } from "./outlook.js";
import type { Playback } from "./playback.js";
import {
  goalsOf,
  lossAhead,
  lossIn,
  lossWithoutMoves,
  type Rest,
  verdictAt,
  withWayOut,
} from "./standing.js";
import { changeGuide, lessonText, ofAttempt, questionOf, wrongIn } from "./state.js";
import { knowingOfWaiting, recoveredUs, waitingText } from "./waiting.js";

/**
 * The wall time for which an attempt plays at normal speed when its result is already certain.
 * After that, playback speeds up.
 */
const DECIDED_MS = 2500;
/** The same for an attempt that is certain to fail. */
const LOST_MS = 1000;

const NO_VERDICT = {
  rests: false,
  undone: false,
  notYet: undefined,
  missing: undefined,
  outcome: undefined,
};

/** All that is needed to take up an attempt again. */
export interface Standing {
  readonly state: ReturnType<typeof ofAttempt>;
  readonly moves: readonly TimedAction[];
  /** The shown moment. While time runs, it is the moment of the last move or of “Continue”. */
  readonly nowUs: number;
  /** True if “Continue” came after the last move. */
  readonly hasWaited: boolean;
  /** The number of the solution's moves that are still to be shown. */
  readonly toShow: number;
  readonly advice: readonly (string | undefined)[];
}

export class Attempt {
  /** The learner's moves in the task, with their times. */
  moves: readonly TimedAction[] = [];
  readonly #controller: Controller;
  readonly #playback: Playback;
  readonly #homework: Homework;
  readonly #school: School;
  /** The moves of the solution that are still to be shown. */
  #toShow: readonly TimedAction[] = [];
  #rest: Rest | undefined;
  /** The time at which the learner pressed “Continue”, unless a move has followed. */
  #continuedUs: number | undefined;
  /** The time at which the outcome of an answer has been shown. */
  #verdictUs = 0;
  /** The advice after each wrong move of this try, including the moves that were taken back. */
  #advice: (string | undefined)[] = [];

  constructor(controller: Controller, playback: Playback, homework: Homework, school: School) {
    this.#controller = controller;
    this.#playback = playback;
    this.#homework = homework;
    this.#school = school;
  }

  get #state(): GuideState | undefined {
    return this.#controller.state.guide;
  }

  get #step(): Step | undefined {
    return this.#state?.lesson.steps[this.#state.at];
  }

  /** True if no time runs between the moves. Each move is then judged at once. */
  get #isByHand(): boolean {
    return this.#playback.run?.timekeeping.by === "moves";
  }

  get #deadEnds() {
    return this.#state ? this.#school.deadEndsAt(this.#state) : [];
  }

  /** Returns the task with the advice that suits the shown moment. */
  #withAdvice(task: Task): Task {
    const state = this.#state;
    const view = this.#playback.run?.look((world) => world.view());
    return state && view
      ? knowingOfWaiting(task, this.#school.waitingAdviceAt(state), view, state.made)
      : task;
  }

  /** Asks the core to track the goal of the shown step's task, its `not_yet` cases and its dead ends. */
  begin(): void {
    const task = this.#step?.task?.guess ? undefined : this.#step?.task;
    const goals = task ? [...goalsOf(task), ...this.#deadEnds.map((it) => it.if)] : [];
    // A detour from a lesson is kept, so that the user can return to it in the laboratory.
    this.#playback.forgetTries(this.#step?.task !== undefined);
    const fromUs = this.#playback.endUs(this.#state?.at ?? 0);
    this.#playback.run?.look((world) => world.pursue(goals, fromUs));
    const solved = this.#school.finalAnswerAt(this.#state?.place);
    if (solved !== undefined && !this.#state?.guessed) {
      this.#change({ guessed: true, recalled: true, solved });
    }
  }

  /** Cancels the timer and the queued moves. */
  stop(): void {
    this.#playback.cancel();
    this.#toShow = [];
    this.#rest = undefined;
  }

  /** Stops, and forgets the moves. This must precede a change of step, or the moves would be kept for the new step. */
  clear(): void {
    this.stop();
    this.moves = [];
    this.#continuedUs = undefined;
  }

  // --- moves ---

  /** Pauses while the learner inspects something on the stage, and resumes afterwards. */
  looked(isLooking: boolean): void {
    if (this.#state?.phase === "trying") {
      this.stop();
      this.#controller.pause();
      if (!isLooking) {
        this.#playback.later(() => this.#goOn());
      }
    }
  }

  /**
   * Lets time run without a move of the learner. Playback pauses again once the cluster has changed
   * and settled, or has not changed for a while. If the goal will be reached without another move,
   * playback runs on to the goal.
   */
  letRun(): void {
    this.stop();
    this.#continuedUs = this.#playback.run?.look((world) => world.nowUs);
    this.#change({ phase: "trying", ...NO_VERDICT });
    this.#goOn(true);
  }

  /** Handles an action or a request of the learner. */
  acted(action: Action): void {
    const state = this.#state;
    const step = this.#step;
    if (!state || !step || state.ended) {
      return;
    }
    this.stop();
    this.#continuedUs = undefined;
    if (state.made.length === 0) {
      this.#advice = [];
    }
    const { task } = step;
    const counts = !("request" in action);
    const used = state.used + (counts ? 1 : 0);
    const at_us = this.#playback.run?.now.at_us ?? 0;
    this.moves = [...this.moves, { at_us, do: action }];
    this.#change({ made: [...state.made, action], textUs: undefined, ...NO_VERDICT });
    if (!allows(step, action)) {
      this.#change({ phase: "left", did: () => didText(action) });
      if (!this.#isByHand) {
        this.#playback.runUntil(Number.POSITIVE_INFINITY);
      }
    } else if (used > (task?.actions ?? used)) {
      this.#change({ used });
      this.#end(() => words.one_too_many);
    } else {
      this.#change({ phase: task ? "trying" : "waiting", used, corrected: false });
      if (task?.reads !== undefined && counts) {
        this.#read(task.reads);
        this.#goOn();
      } else if (task && counts && !this.#isByHand) {
        this.looked(false);
      } else {
        this.#goOn();
      }
    }
  }

  /** Reads a key for the learner. A second read would still be waiting when the first earns the verdict. */
  #read(key: string): void {
    if (!this.#playback.run?.look((world) => world.view().clients[PERSON - 1]?.current)) {
      this.#controller.actions.attemptQuietly({ request: { operation: { get: { key } } } });
    }
  }

  /** Repeats some moves from the beginning of the task, and pauses where the last one was made. */
  repeatAllButLast(moves: readonly TimedAction[]): void {
    const task = this.#step?.task;
    const last = moves.at(-1);
    if (!task || !last || moves.length === 1) {
      return;
    }
    this.#repeat(task, moves.slice(0, -1), last.at_us);
    const made = this.moves.map((move) => move.do);
    this.#change({ made, undone: true, used: made.filter((move) => !("request" in move)).length });
    this.#pause(task, { us: last.at_us, miss: -1 });
  }

  /** Returns the attempt as it stands, unless the learner has not begun it. */
  get standing(): Standing | undefined {
    const state = this.#state;
    const shownUs = this.#playback.run?.look((world) => world.nowUs);
    if (!state || !this.#step?.task || shownUs === undefined) {
      return undefined;
    }
    const { hints, chosen, made, shown, phase } = state;
    const hasWaited = this.#continuedUs !== undefined;
    if (hints + chosen.length + made.length === 0 && !shown && !hasWaited) {
      return undefined;
    }
    // The next pause is planned from the moment at which time began to run.
    const begunUs = phase === "trying" ? (this.#continuedUs ?? this.moves.at(-1)?.at_us) : shownUs;
    return {
      state: ofAttempt(state),
      moves: this.moves,
      nowUs: begunUs ?? shownUs,
      hasWaited,
      toShow: this.#toShow.length,
      advice: [...this.#advice],
    };
  }

  /** Takes up an attempt in a new run of its lesson. The world must be at the beginning of the task. */
  takeUp({ state, moves, nowUs, hasWaited, toShow, advice }: Standing): void {
    const task = this.#step?.task;
    if (!task) {
      return;
    }
    if (task.guess && state.phase !== "left") {
      this.#takeUpAnswer(task.guess, state);
      return;
    }
    if (state.shown) {
      const shownMoves = task.solution.slice(0, task.solution.length - toShow);
      for (const { at_us, do: action } of shownMoves.filter(({ at_us }) => at_us <= nowUs)) {
        this.#runTo(at_us);
        this.#controller.actions.attemptQuietly(action);
      }
      this.#toShow = task.solution.slice(shownMoves.length);
    }
    this.#repeat(task, moves, nowUs);
    this.#continuedUs = hasWaited ? nowUs : undefined;
    this.#advice = [...advice];
    this.#change(state);
    // The controller pauses a run that it has just opened, so playback goes on after that.
    if (state.phase === "trying") {
      this.#playback.later(() => this.#goOn(hasWaited), 0);
    } else if (state.phase === "showing") {
      this.#playback.later(() => this.#showOn(task), 0);
    } else if (this.#state?.exercise?.solvedSteps.includes(this.#state.at) === false) {
      // A solved task has no code if grading refused it, or if the browser keeps none.
      this.#handIn();
    }
  }

  /** In the exam, the progress decides whether an answer is final. Another tab may have given a different one. */
  #takeUpAnswer(question: Question, { chosen, guessed }: Standing["state"]): void {
    const { place, recalled, solved } = this.#state ?? {};
    if (recalled && solved !== !wrongIn(question, chosen)) {
      return;
    }
    this.#change({ chosen });
    const isRevealed = place?.chapter === EXAM ? recalled && !place.blind : guessed;
    if (isRevealed) {
      this.#change({ guessed: true, recalled: false, solved: false });
      this.showOutcome();
      if (this.#state?.phase === "showing") {
        this.skipToVerdict();
      }
    }
  }

  #repeat(task: Task, moves: readonly TimedAction[], untilUs: number): void {
    this.moves = moves;
    for (const { at_us, do: action } of moves) {
      this.#runTo(at_us);
      this.#controller.actions.attemptQuietly(action);
      if (task.reads !== undefined) {
        this.#read(task.reads);
      }
    }
    this.#runTo(untilUs);
  }

  #runTo(us: number): void {
    if (!this.#isByHand && us > (this.#playback.run?.now.at_us ?? us)) {
      this.#controller.time.jumpTo(us);
    }
  }

  /**
   * Resumes playback after a move. If the attempt will succeed or is lost, plays on until the picture
   * shows that. Otherwise pauses for the next move once the cluster has settled, or sooner
   * if the solution needs a quick move.
   */
  #goOn(waitsForChange = false): void {
    if (this.#isByHand) {
      this.#controller.loop?.drawNow();
      return;
    }
    const state = this.#state;
    const task = this.#step?.task;
    const playback = this.#playback;
    const soFar = state && task && this.#soFar(task, state.at);
    if (!soFar || task.guess || state.solved) {
      playback.runUntil(task?.until_us ?? Number.POSITIVE_INFINITY);
      return;
    }
    const { solves, settled_us, miss = -1 } = enterCore(() => foresee(soFar, waitsForChange));
    const soonUs = waitsForChange ? undefined : nextMoveInUs(task, state);
    const loss = solves ? undefined : lossWithoutMoves(soFar, task, state);
    if (loss) {
      // The reason speaks of what the move leads to, so let the cluster react first.
      const reactedUs = enterCore(() => foresee(soFar, true)).settled_us ?? task.until_us;
      this.#rest = { us: Math.max(loss.us, reactedUs), miss, loss: loss.reason };
      playback.runUntil(this.#rest.us, LOST_MS);
    } else if (solves || isSpent(task, state)) {
      playback.runUntil(task.until_us, DECIDED_MS);
    } else if (
      task.reads !== undefined ||
      (limitIn(task.goal) !== undefined &&
        "request" in (state.made.at(-1) ?? {}) &&
        !waitsForChange)
    ) {
      // The verdict is about the request, so it waits for the answer.
      const answeredUs = firstTime(
        this.#controller,
        (world) => !world.view().clients[PERSON - 1]?.current,
      );
      this.#rest = { us: answeredUs ?? settled_us ?? task.until_us, miss };
      playback.runUntil(Math.min(this.#rest.us, task.until_us), DECIDED_MS);
    } else {
      // A quick move may still avert a dead end, so only a pause of a settled cluster waits for one.
      const settledUs = settled_us ?? task.until_us;
      const us = soonUs === undefined ? this.#restUs(soFar, settledUs) : soFar.now_us + soonUs;
      this.#rest = { us, miss, hasWaited: waitsForChange };
      playback.runUntil(Math.min(us, task.until_us));
    }
  }

  /** Returns the time of the pause in a settled cluster. The picture first shows a dead end, or a lesson's recovery. */
  #restUs(soFar: AttemptSoFar, settledUs: number): number {
    const { made = [], place } = this.#state ?? {};
    const loss = lossAhead(soFar, this.#deadEnds, settledUs, made);
    // In a teacher's exercise, the wait for a leader may be the moment to act.
    return Math.max(settledUs, loss?.us ?? (place && recoveredUs(soFar, settledUs)) ?? 0);
  }

  /** Describes the attempt at the task of step `at` for the core's look-ahead. */
  #soFar(task: Task, at: number): AttemptSoFar | undefined {
    const from_us = this.#playback.endUs(at);
    return this.#playback.run?.look((world) => ({
      recording: world.recording(),
      goals: goalsOf(task),
      from_us,
      now_us: world.nowUs,
      until_us: task.until_us,
    }));
  }

  // --- questions ---

  /**
   * Chooses an answer, in place of the earlier choice. If the question allows several answers,
   * toggles this answer instead.
   */
  choose(answer: number): void {
    const state = this.#state;
    const question = state && questionOf(state);
    if (question) {
      const { chosen } = state;
      const others = question.several ? chosen.filter((it) => it !== answer) : [];
      const taken = question.several && chosen.includes(answer);
      this.#change({ chosen: taken ? others : [...others, answer], notYet: undefined });
    }
  }

  /**
   * Submits the chosen answers. For a prediction (`guess`), playback then shows the outcome before
   * the verdict. The exam before the lessons shows neither. Any other question gets its verdict at
   * once.
   */
  check(): void {
    const state = this.#state;
    const question = state && questionOf(state);
    const task = this.#step?.task;
    if (!task || !question) {
      return;
    }
    if (task.guess) {
      this.#change({ guessed: true, notYet: undefined });
      if (!state.place?.blind) {
        this.showOutcome();
      }
    } else {
      const wrong = wrongIn(question, state.chosen);
      this.#change(wrong ? { notYet: wrong.why ?? (() => lessons.try_another) } : { solved: true });
      this.#handIn();
    }
  }

  /** Plays what follows a prediction. The world must be at the moment of the question. */
  showOutcome(): void {
    const { task, ruling, at_us } = this.#step ?? {};
    if (!task?.guess) {
      return;
    }
    const isWrong = wrongIn(task.guess, this.#state?.chosen ?? []);
    const wrong = ruling && isWrong && actAgainst(this.#controller, ruling);
    this.#verdictUs = wrong?.endUs ?? task.until_us;
    const stamp = stampAt(this.#controller, this.#verdictUs);
    this.#change({ phase: "showing", outcome: wrong?.text, stamp });
    this.#playback.follow(this.#playback.paceTo(this.#verdictUs));
    if (this.#controller.platform.prefersStillness() || this.#verdictUs === at_us) {
      this.skipToVerdict();
    }
  }

  /** Jumps to the end of the playback that reveals the outcome of the learner's prediction. */
  skipToVerdict(): void {
    this.#controller.time.jumpTo(this.#verdictUs);
    this.#controller.pause();
  }

  // --- help ---

  /** Gives the next hint. Returns false if none is left. */
  hint(): boolean {
    const state = this.#state;
    const task = this.#step?.task;
    if (!state || !task) {
      return false;
    }
    // The hints assume a fresh start, so first point out a wrong move that the learner has made.
    const isCorrected = state.corrected || (state.notYet ?? state.missing) !== undefined;
    // While the cluster still reacts to a move, a right one may look like a wrong one.
    const miss =
      state.used > 0 && state.phase === "waiting" && !isCorrected
        ? earlyMiss(this.#withAdvice(task), this.#miss, state)
        : undefined;
    if (miss !== undefined) {
      this.#change({ notYet: miss, corrected: true });
      return true;
    }
    if (state.hints < task.hints.length) {
      this.#change({
        hints: state.hints + 1,
        notYet: undefined,
        missing: undefined,
        corrected: true,
      });
      return true;
    }
    return false;
  }

  /** Plays the solution. The world must be at the beginning of the task. */
  showSolution(): void {
    const task = this.#step?.task;
    if (task) {
      this.#toShow = task.solution;
      this.#change({ phase: "showing", shown: true });
      this.#showOn(task);
    }
  }

  /** Plays to the next move of the solution, or to the end of the task. */
  #showOn(task: Task): void {
    const [next] = this.#toShow;
    const moveUs = this.#playback.run?.timekeeping.moveUs ?? 0;
    this.#playback.runUntil(next ? next.at_us - moveUs : task.until_us);
  }

  /**
   * Handles a pause of playback while an outcome or a solution is being shown. Gives the verdict on
   * the learner's prediction, or makes the next move of the solution.
   */
  paused(): void {
    const state = this.#state;
    const task = this.#step?.task;
    if (state?.phase !== "showing" || !task) {
      return;
    }
    const [next, ...rest] = this.#toShow;
    if (state.recalled) {
      this.#change({ phase: "waiting" });
    } else if (task.guess) {
      const wrong = wrongIn(task.guess, state.chosen);
      this.#change({ phase: "waiting", solved: !wrong, notYet: wrong?.why });
    } else if (next && !this.#playback.isWaiting) {
      this.#toShow = rest;
      this.#controller.actions.attemptQuietly(next.do);
      this.#change({ did: () => moveText(next.do, task, state) });
      this.#playback.later(() => this.#showOn(task));
    }
  }

  // --- the verdict ---

  /**
   * The index of the task's first `not_yet` case (a known wrong outcome) that holds at the shown
   * moment, or -1.
   */
  get #miss(): number {
    const [, ...cases] = this.#playback.run?.look((world) => world.goals()) ?? [];
    return cases.slice(0, this.#step?.task?.not_yet.length).findIndex(({ holds }) => holds);
  }

  /**
   * Updates the attempt's state for the time `nowUs`. Pauses if the goal is reached, gives feedback
   * if the task is lost, and waits for the next move if a planned pause is reached.
   */
  judge(nowUs: number): void {
    const state = this.#state;
    const task = this.#step?.task;
    const runs = state?.phase === "trying" || state?.phase === "showing";
    if (!runs || !task || state.solved || task.guess) {
      return;
    }
    const { run } = this.#playback;
    const [goal, ...cases] = run?.look((world) => world.goals()) ?? [];
    const loss = lossIn(this.#deadEnds, cases.slice(task.not_yet.length), state.made);
    const rest = this.#rest && nowUs >= this.#rest.us ? this.#rest : undefined;
    const stop = this.#controller.frame?.view.violation && (() => words.checker_stopped);
    const reason = loss?.reason ?? rest?.loss ?? stop;
    const isMeasured = limitIn(task.goal) !== undefined;
    if (goal?.since) {
      this.stop();
      this.#controller.pause();
      const soFar = task.rule && this.#soFar(task, state.at);
      const found = soFar && enterCore(() => needsFlaw(soFar));
      this.#change({
        phase: "waiting",
        solved: !task.rule,
        reached: found ?? false,
        ended: found === false,
        outcome: isMeasured ? this.#outcome(task) : undefined,
        notYet: found === false ? () => lessons.harm_anyway : undefined,
      });
      this.#handIn();
    } else if (reason) {
      this.#end(reason);
    } else if (nowUs >= task.until_us) {
      const miss = this.#withAdvice(task).not_yet[this.#miss]?.say ?? task.hints[state.hints];
      this.#end(
        () =>
          joined("sentences", [
            lessonText(state, miss ?? words.not_it),
            this.#isByHand ? byHand.no_moves_left : words.time_is_over,
          ]),
        this.#outcome(task),
      );
    } else if (rest) {
      this.#pause(task, rest);
    } else if (state.phase === "trying" && (this.#controller.pace.halted || this.#isByHand)) {
      // A harm that is not the goal, such as a stale read, has paused the run. The learner must be able to go on.
      this.#pause(task, { us: nowUs, miss: -1 });
    }
  }

  /** Ends an attempt that can no longer be won. */
  #end(notYet: Wording, outcome?: Wording): void {
    this.stop();
    this.#change({ phase: "waiting", notYet, outcome, ended: true });
    this.#controller.pause();
  }

  /** Waits for the next move, and says what was wrong or what is still missing. */
  #pause(task: Task, rest: Rest): void {
    if (this.#isByHand) {
      this.#change({ phase: "waiting" });
      return;
    }
    const state = this.#state;
    // An outcome needs time to have passed since the move.
    const hasRun = rest.us > (this.moves.at(-1)?.at_us ?? 0);
    const outcome = hasRun ? this.#outcome(task) : this.#waiting();
    const timing = this.#playback.run?.scenario.timing;
    const timerUs = timing ? timing.election_timeout_ticks_min * timing.tick_us : 0;
    if (state) {
      const verdict = verdictAt(rest, this.#miss, this.#withAdvice(task), state, timerUs);
      const advice = rest.hasWaited ? verdict : withWayOut(verdict, this.#advice, task, state);
      this.#change({ phase: "waiting", rests: true, outcome, ...advice });
    }
  }

  #waiting(): Wording | undefined {
    const made = this.#state?.made ?? [];
    const view = this.#playback.run?.look((world) => world.view());
    return view && made.some(isOwnRequest) ? () => waitingText(view, made) : undefined;
  }

  #outcome(task: Task): Wording | undefined {
    const made = this.#state?.made ?? [];
    const fromUs = this.#playback.endUs(this.#state?.at ?? 0);
    const movedUs = this.moves.at(-1)?.at_us ?? fromUs;
    return this.#playback.run?.look((world) => outcomeOf(world, task, made, fromUs, movedUs));
  }

  /**
   * Adds the task's solution to the code that the student submits, if the student solved it without
   * being shown the solution.
   */
  #handIn(): void {
    const { solved, shown } = this.#state ?? {};
    const { run } = this.#playback;
    const [goal] = run?.look((world) => world.goals()) ?? [];
    if (solved && !shown && run && goal?.since) {
      this.#homework.handIn(run, goal.since.at_us);
    }
  }

  #change(change: Partial<GuideState>): void {
    changeGuide(this.#controller, change);
  }
}

/** True if the step allows the learner's action. A step with a task always allows requests. */
function allows({ may, task }: Step, action: Action): boolean {
  return "request" in action
    ? task !== undefined || may.includes("request")
    : may.some((name) => isCalled(action, name));
}

/** Returns a sentence that describes the action with which the learner deviated from the lesson. */
function didText(action: Action): string {
  return "request" in action
    ? say(words.you_asked, { operation: operationText(action.request.operation) })
    : say(words.you_did, { action: actionText(action) });
}
