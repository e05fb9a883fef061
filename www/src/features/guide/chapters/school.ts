/** Leads a learner through the lessons: opens their parts and pages, and records the progress. */

import firstLesson from "../../../../../src/runs/lesson/chapters/01.json" with { type: "json" };
import { readLesson } from "../../../../pkg/raftarium.js";
import { enterCore } from "../../../base/wasm/load.js";
import type { Controller } from "../../../model/controller.js";
import type { State } from "../../../model/state/state.js";
import type { WorldSource } from "../../../model/world/running-world.js";
import type { Guesses } from "../../authoring/logs/answers.js";
import {
  type CoursePage,
  type GuideState,
  type Place,
  TOPICS,
  type Topic,
} from "../guide-state.js";
import { isFinished, KeptWork } from "../place/kept-work.js";
import {
  type Chapter,
  type DeadEnd,
  type Destination,
  type Endings,
  EXAM,
  pageText,
  type Screen,
  type Stop,
  stepName,
  type WaitingAdvice,
  workNameAt,
} from "./course.js";
import { ALL_CHAPTERS } from "./loading.js";
import {
  isSkipped,
  lastTaskIn,
  orderOf,
  type Section,
  sectionsOf,
  type Theme,
  themesOf,
} from "./outline.js";
import { Progress, quizStop, type Sitting } from "./progress.js";

/** The learner's progress, which all elements of a page share. */
const progress = new Progress();
/** A cache of the steps of the shipped scenarios, by scenario name. */
const scenarios = new Map<string, readonly Screen[]>();

export class School {
  /** The lessons and the exam. Until `load` has finished, this is lesson 1 alone. */
  chapters: readonly Chapter[] = [firstLesson];
  readonly progress = progress;
  readonly work = new KeptWork();
  /** True if the page shows a screen of its own before lesson 1. */
  hasOpening = false;
  /** The step that waits for the lessons' download. */
  #awaited: Destination | undefined;
  readonly #controller: Controller;
  readonly #beginAt: (step: number, place: Place) => void;

  /**
   * `beginAt` is called before a part is opened. It tells the guide which step to begin with, and
   * where that part is in the lessons.
   */
  constructor(controller: Controller, beginAt: (step: number, place: Place) => void) {
    this.#controller = controller;
    this.#beginAt = beginAt;
    controller.observe({ stateChanged: (before, after) => this.#follow(before, after) });
  }

  async load(): Promise<void> {
    this.chapters = await ALL_CHAPTERS.load();
  }

  get isLoaded(): boolean {
    return this.chapters.length > EXAM;
  }

  // --- the outline ---

  /** Returns the parts of a chapter in teaching order, with their steps. */
  sectionsOf(chapter: number): Section[] {
    const file = this.chapters[chapter];
    return file ? sectionsOf(file, (name) => this.#stepsOfScenario(name)) : [];
  }

  /** Returns the parts that a chapter offers as more practice. */
  practiceOf(chapter: number): Section[] {
    const file = this.chapters[chapter];
    const parts = file?.practice?.map((number) => number - 1) ?? [];
    return file ? sectionsOf(file, (name) => this.#stepsOfScenario(name), parts) : [];
  }

  /** Returns the next or previous step that is not skipped. The result may be beyond the part's steps. */
  stepFrom(place: Place | undefined, step: number, by: 1 | -1): number {
    const skips = place && isSkipped(this.chapters[place.chapter], place.part, step + by);
    return skips ? this.stepFrom(place, step + by, by) : step + by;
  }

  /** Returns the number of screens that come before a chapter's first part. */
  screensBefore(chapter: number): number {
    return chapter === 0 && this.hasOpening ? 1 : 0;
  }

  /** Returns the number of screens that follow a lesson's last part: its quiz, if any, and its rule. */
  screensAfter(chapter: number): number {
    return this.chapters[chapter]?.quiz ? 2 : 1;
  }

  /** Returns the known dead ends of a step's task. */
  deadEndsAt({ place, at }: Pick<GuideState, "place" | "at">): readonly DeadEnd[] {
    const all = place && this.chapters[place.chapter]?.dead_ends;
    return all?.filter(({ step }) => place && step === stepName(place.part, at)) ?? [];
  }

  waitingAdviceAt({ place, at }: Pick<GuideState, "place" | "at">): readonly WaitingAdvice[] {
    const all = place && this.chapters[place.chapter]?.while_waiting;
    return all?.filter(({ step }) => place && step === stepName(place.part, at)) ?? [];
  }

  /** True if the opening screen comes right before this part. */
  followsOpening({ chapter, part }: Place): boolean {
    return this.screensBefore(chapter) > 0 && part === this.startOf(chapter).part;
  }

  /** Returns the two endings that a step shows in place of the stage, if any. */
  endingsAt({
    place,
    lesson,
    at,
  }: Pick<GuideState, "place" | "lesson" | "at">): Endings | undefined {
    const all =
      place && at === lesson.steps.length - 1 ? this.chapters[place.chapter]?.endings : undefined;
    return all?.find(({ on }) => on - 1 === place?.part);
  }

  topicsAt({ chapter, part }: Place): Topic[] {
    return TOPICS.filter((topic) => this.chapters[chapter]?.topics?.[topic]?.includes(part + 1));
  }

  /** Returns the part, if its reader tries the rates of a clock. */
  clockTrialAt({ place }: Pick<GuideState, "place">) {
    const chapter = place && this.chapters[place.chapter];
    return place && chapter?.clock_trial === place.part + 1 ? chapter.parts[place.part] : undefined;
  }

  /** True if still pictures with a slider take the place of the stage. */
  hidesStageAt(state: Pick<GuideState, "place" | "lesson" | "at">): boolean {
    return (this.endingsAt(state) ?? this.clockTrialAt(state)) !== undefined;
  }

  #stepsOfScenario(name: string): readonly Screen[] {
    // Only the core knows these scenarios. Until it is loaded, each counts as one step.
    if (!scenarios.has(name) && this.#controller.state.shipped.length > 0) {
      scenarios.set(name, enterCore(() => readLesson(name)).steps);
    }
    return scenarios.get(name) ?? [{}];
  }

  /**
   * Returns the position of the last task in each of a chapter's parts, in teaching order. Solving
   * that task solves the part. A part is omitted if it has no task, or skips that one.
   */
  tasksOf(chapter: number): Stop[] {
    return this.sectionsOf(chapter)
      .map(({ part, steps }) => ({ place: { chapter, part }, step: lastTaskIn(steps) }))
      .filter(
        ({ place, step }) => step >= 0 && !isSkipped(this.chapters[chapter], place.part, step),
      );
  }

  /** True if solving the task of this step completes its lesson. */
  isLastTask({ chapter, part }: Place, step: number): boolean {
    const last = chapter === EXAM ? undefined : this.tasksOf(chapter).at(-1);
    return last?.place.part === part && last.step === step;
  }

  get themes(): Theme[] {
    const exam = this.chapters[EXAM];
    return exam ? themesOf(exam) : [];
  }

  /** Returns the index of the first question without an answer in the current sitting, if any. */
  openQuestion(sitting: Sitting): number | undefined {
    const { current } = progress.exam(sitting);
    return this.sectionsOf(EXAM).find(({ part }) => current[part] === undefined)?.part;
  }

  /** For a question of the exam whose answer is final, returns whether that answer was correct. */
  finalAnswerAt(place: Place | undefined): boolean | undefined {
    return place?.chapter === EXAM
      ? progress.exam(sittingAt(place)).finalAnswer(place.part)
      : undefined;
  }

  /** True for a question of the exam that has an answer in the current sitting, final or not. */
  isAnsweredAt(place: Place | undefined): boolean {
    return (
      place?.chapter === EXAM && progress.exam(sittingAt(place)).current[place.part] !== undefined
    );
  }

  /** Returns the first part of a chapter. */
  startOf(chapter: number, blind = false): Place {
    const file = this.chapters[chapter];
    return { chapter, part: (file && orderOf(file)[0]) ?? 0, blind };
  }

  /** Returns the part that is `by` parts further in teaching order, within the same chapter. */
  neighbour(place: Place, by: 1 | -1): Place | undefined {
    const file = this.chapters[place.chapter];
    const practice = file?.practice?.map((number) => number - 1) ?? [];
    const order = file && !practice.includes(place.part) ? orderOf(file) : practice;
    const part = order[order.indexOf(place.part) + by];
    return part === undefined ? undefined : { ...place, part };
  }

  /** Returns the step at which the learner left a lesson, or else its first step. */
  stopIn(chapter: number): Stop {
    const stop = progress.stops.find(({ place }) => place.chapter === chapter);
    const start = this.startOf(chapter);
    return stop && (stop.isAtQuiz ? this.chapters[chapter]?.quiz : this.#source(stop.place))
      ? stop
      : { place: start, step: this.stepFrom(start, -1, 1) };
  }

  /**
   * The index of the lesson to continue with. It is the unfinished lesson that was last
   * visited or marked as up next, or else the first. It is `undefined` if all are done.
   */
  get currentLesson(): number | undefined {
    const lessons = Array.from({ length: EXAM }, (_, chapter) => chapter);
    return (
      progress.currentStop?.place.chapter ?? lessons.find((chapter) => !progress.isDone(chapter))
    );
  }

  // --- navigation ---

  /** Opens a part at a step. Returns false if the loaded chapters have no such part. */
  open(place: Place, step = this.stepFrom(place, -1, 1)): boolean {
    const source = this.prepare({ place, step });
    if (source !== undefined) {
      this.#controller.open(source);
      this.#controller.set({ coursePage: undefined });
    }
    return source !== undefined;
  }

  /** Returns the source of a part, if there is one. The guide begins the next run at the stop's step. */
  prepare({ place, step }: Stop): WorldSource | undefined {
    const source = this.#source(place);
    if (source !== undefined) {
      this.cancelVisit();
      this.#beginAt(step, place);
    }
    return source;
  }

  /** Opens a step without the finished attempt that the learner has left there. */
  openAfresh({ place, step }: Stop): void {
    const { attempt } = this.work.get("step", workNameAt(place)) ?? {};
    if (attempt && isFinished(attempt)) {
      this.work.set("step", workNameAt(place), undefined);
    }
    this.open(place, step);
  }

  /** Opens the step that an address names. Returns false if the loaded chapters have no such part. */
  openAt(destination: Destination): boolean {
    const { place, step } = this.stopAt(destination);
    return this.open(place, step);
  }

  /** Returns the step that an address names. The bare address of an exam that has all its answers begins a retake. */
  stopAt({ chapter, part, step, blind }: Destination): Stop {
    const start = this.startOf(chapter, blind);
    if (part !== undefined) {
      return { place: { ...start, part }, step };
    }
    const place = chapter === EXAM ? this.#nextQuestion(sittingAt(start)) : start;
    return { place, step: this.stepFrom(place, -1, 1) };
  }

  /** Opens the first question of the exam that has no answer yet. If there is none, begins a retake. */
  sit(sitting: Sitting): boolean {
    return this.open(this.#nextQuestion(sitting));
  }

  #nextQuestion(sitting: Sitting): Place {
    if (this.isLoaded && this.openQuestion(sitting) === undefined) {
      progress.beginRetake(sitting);
      for (const { part } of this.sectionsOf(EXAM)) {
        const question = workNameAt({ chapter: EXAM, part, blind: sitting === "before" });
        this.work.set("step", question, undefined);
      }
    }
    const part = this.openQuestion(sitting) ?? 0;
    return { chapter: EXAM, part, blind: sitting === "before" };
  }

  /**
   * Opens the step that an address names, loading the lessons first if necessary. Opens the list of
   * lessons instead if the lesson or the part does not exist. Opens nothing if the learner has gone elsewhere meanwhile.
   */
  async visit(destination: Destination): Promise<void> {
    this.#awaited = destination;
    if (!this.chapters[destination.chapter]) {
      await this.load().catch((error: unknown) => {
        if (this.#awaited === destination) {
          throw error;
        }
      });
    }
    if (this.#awaited === destination && !this.openAt(destination)) {
      this.openPage({ kind: "lessons" });
    }
  }

  /** Forgets the step that waits for the lessons' download. @internal */
  cancelVisit(): void {
    this.#awaited = undefined;
  }

  /** Opens a lesson where the learner left it. */
  resume(chapter: number): void {
    const { place, step, isAtQuiz } = this.stopIn(chapter);
    if (isAtQuiz) {
      this.#openQuiz(chapter);
    } else if (this.followsOpening(place) && !progress.has(place)) {
      this.openPage({ kind: "opening" });
    } else {
      this.open(place, step);
    }
  }

  #openQuiz(chapter: number): void {
    progress.stopAt(quizStop(chapter));
    this.openPage({ kind: "quiz", chapter });
  }

  openPage(coursePage: CoursePage): void {
    this.cancelVisit();
    this.#controller.set({ coursePage });
  }

  /** Opens the next part. The last part leads to the lesson's quiz or rule, or to the exam's result. */
  openAfter(place: Place): void {
    const { chapter } = place;
    const file = this.chapters[chapter];
    const next = this.neighbour(place, 1);
    if (next) {
      this.open(next);
    } else if (chapter === EXAM) {
      this.openPage({ kind: "exam" });
    } else if (file?.quiz && !file.practice?.includes(place.part + 1)) {
      this.#openQuiz(chapter);
    } else {
      this.openRule(chapter);
    }
  }

  /** Opens the last screen of a lesson, which makes the next lesson the current one. */
  openRule(chapter: number): void {
    progress.leave(chapter);
    this.openPage({ kind: "end", chapter });
  }

  /** Opens the last step of a lesson's last part. */
  openLastStep(chapter: number): void {
    this.openEndOf({ chapter, part: this.sectionsOf(chapter).at(-1)?.part ?? 0 });
  }

  /** Opens the last step of a part. */
  openEndOf(place: Place): void {
    const section = [...this.sectionsOf(place.chapter), ...this.practiceOf(place.chapter)].find(
      ({ part }) => part === place.part,
    );
    this.open(place, section?.shown.at(-1));
  }

  #source({ chapter, part }: Place): WorldSource | undefined {
    return this.chapters[chapter]?.parts[part] as WorldSource | undefined;
  }

  // --- progress ---

  /** Adds the progress in a file, whose stops are compared in the loaded lessons. Returns false for any other text. */
  addProgress(text: string): boolean {
    return progress.read(text, this.#isFurther);
  }

  /** Adds the progress in an address. Returns false if the address has none. */
  addProgressAt(address: string): boolean {
    const hasProgress = progress.readCode(address, this.#isFurther);
    if (hasProgress && !this.isLoaded) {
      // Only the loaded lessons can compare two stops, so the link is then added again.
      void ALL_CHAPTERS.loadOrReport(() => undefined).then((chapters) => {
        this.chapters = chapters;
        progress.undoAdding();
        progress.readCode(address, this.#isFurther);
      });
    }
    return hasProgress;
  }

  readonly #isFurther = (stop: Stop, other: Stop): boolean => {
    if (stop.isAtQuiz || other.isAtQuiz) {
      return !other.isAtQuiz;
    }
    const file = this.chapters[stop.place.chapter];
    const order = file ? orderOf(file) : [];
    const parts = order.indexOf(stop.place.part) - order.indexOf(other.place.part);
    return parts > 0 || (stop.place.part === other.place.part && stop.step > other.step);
  };

  /** Erases the progress and the kept work. Returns a function that brings both back. */
  forget(): () => void {
    const { text } = progress;
    progress.forget();
    const work = this.work.forget();
    return () => {
      progress.restore(text);
      this.work.restore(work);
    };
  }

  /** Keeps the answers to a lesson's quiz, or with `seed` to a table for practice. */
  keepGuesses(chapter: number, seed: number | undefined, guesses: Guesses): void {
    this.work.set("quiz", pageText({ kind: "quiz", chapter, seed }), guesses);
    if (seed === undefined) {
      progress.stopAt(quizStop(chapter));
    }
  }

  guessesAt(chapter: number, seed: number | undefined): Guesses | undefined {
    return this.work.get("quiz", pageText({ kind: "quiz", chapter, seed }));
  }

  #follow(before: State, after: State): void {
    if (before.run && !after.run && after.coursePage) {
      // Close the lessons' full page (such as the overview) when another cluster is opened.
      this.#controller.set({ coursePage: undefined });
    }
    const { guide } = after;
    if (!guide?.place || guide === before.guide) {
      return;
    }
    if (guide.place.chapter === EXAM) {
      if (guide.guessed && !before.guide?.guessed) {
        this.#recordAnswer(guide.place, guide);
      }
      return;
    }
    if (guide.lesson !== before.guide?.lesson || guide.at !== before.guide.at) {
      this.#recordStop(guide.place, guide.at);
    }
    if (guide.solved && !before.guide?.solved && !guide.shown) {
      this.#recordSolution(guide.place, guide);
    }
  }

  #recordStop(place: Place, step: number): void {
    // Don't record progress for the very first screen, so that the next visit still counts as a
    // first visit.
    const isFirstScreen = place.chapter === 0 && step === 0 && place.part === this.startOf(0).part;
    // A look back at a lesson that is done leaves its quiz up next.
    const awaitsQuiz = progress.isDone(place.chapter) && this.stopIn(place.chapter).isAtQuiz;
    if (!awaitsQuiz && (!isFirstScreen || !progress.isEmpty)) {
      progress.stopAt({ place, step });
    }
  }

  #recordSolution(place: Place, { lesson, at }: GuideState): void {
    if (at !== lastTaskIn(lesson.steps)) {
      return;
    }
    const completesLesson = this.isLastTask(place, at);
    if (completesLesson && !progress.isDone(place.chapter) && this.chapters[place.chapter]?.quiz) {
      progress.stopAt(quizStop(place.chapter));
    }
    progress.solve(place, completesLesson);
  }

  #recordAnswer(place: Place, { lesson, at, chosen }: GuideState): void {
    const answers = lesson.steps[at]?.task?.guess?.answers;
    if (answers) {
      const isCorrect = answers.every(({ right }, index) => right === chosen.includes(index));
      progress.answer(sittingAt(place), place.part, isCorrect, this.sectionsOf(EXAM).length);
    }
  }
}

function sittingAt({ blind }: Place): Sitting {
  return blind ? "before" : "after";
}
