/**
 * Tracks a student's work on an exercise: their student number, their solved tasks, and the
 * solution code, which is one string that they submit for all tasks.
 */
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import { checkCode, type Lesson, lessonWithSeed, seedOfNumber } from "../../../../pkg/raftarium.js";
import { say } from "../../../base/text/say.js";
import { errorText } from "../../../base/wasm/errors.js";
import { enterCore, openLink, plain } from "../../../base/wasm/load.js";
import type { Controller } from "../../../model/controller.js";
import type { RunningWorld, WorldSource } from "../../../model/world/running-world.js";
import type { Exercise, Script } from "../guide-state.js";
import type { KeptWork } from "../place/kept-work.js";
import { changeGuide } from "../state.js";
import { fragmentOf, gradedTasks, isExercise, pointsOf, workNameOf } from "./exercise.js";
import { KeptCodes } from "./kept.js";
import { isPreviewing, type Preview, previewOf } from "./preview.js";
import { codeOf, type Solution, saveSolutions, solutionsIn } from "./work-file.js";

export class Homework {
  readonly #controller: Controller;
  readonly #work: KeptWork;
  /** The exercise as the teacher handed it out, and as it runs with the student's number. */
  #handedOut: WorldSource | undefined;
  #running: WorldSource | undefined;
  #number: string | undefined;
  /** The solution code of each solved task, by the index of its step. */
  readonly #codes = new Map<number, string>();
  #code: string | undefined;
  /** The number of actions that belong to the exercise itself. */
  #scripted: number | undefined;
  /** The teacher's try that the solutions belong to. */
  #preview: Preview | undefined;
  /** True if solutions are kept in the browser. Only Raftarium's own page does that. */
  keepsInBrowser = false;
  readonly #kept = new KeptCodes();

  constructor(controller: Controller, work: KeptWork) {
    this.#controller = controller;
    this.#work = work;
  }

  /**
   * Returns the exercise state for a newly opened world, or `undefined` if the world is not an
   * exercise. The student number and the solutions are kept if the same exercise is opened again.
   */
  begin(lesson: Script): Exercise | undefined {
    const { source } = this.#controller;
    const preview = previewOf(this.#controller, this.handedOutAs(source));
    if (source !== this.#running || (preview && preview !== this.#preview)) {
      this.#reset(source, source, undefined);
    }
    this.#preview = preview;
    if (!isExercise(source)) {
      return undefined;
    }
    this.#scripted ??= (lesson as Partial<Lesson>).recording?.interventions?.length ?? 0;
    if (this.#codes.size === 0 && !this.#state(lesson).asksNumber) {
      this.#restore(lesson);
    }
    return this.#state(lesson);
  }

  /**
   * Opens the exercise with the seed that is derived from this student number. Solutions made with
   * another number do not count.
   */
  start(number: string): void {
    const handedOut = this.#handedOut;
    const seed = enterCore(() => seedOfNumber(number));
    if (handedOut === undefined || seed === undefined) {
      return;
    }
    const own = plain(enterCore(() => lessonWithSeed(plain(handedOut) as string, seed))) as string;
    if (own !== this.#running) {
      this.#reset(handedOut, own, number);
    }
    this.#number = number;
    if (this.#work.isInTab && !isPreviewing(this.#controller)) {
      this.#work.set("number", workNameOf(String(handedOut)), number);
    }
    this.#controller.open(own);
  }

  /** Starts with the number that the student has entered for this exercise in this tab, if any. */
  startWithKeptNumber(): void {
    const number = this.#work.get("number", workNameOf(String(this.#handedOut)));
    if (number !== undefined) {
      this.start(number);
    }
  }

  /** The solutions of all exercises and students, if they are kept in the browser. */
  get kept(): KeptCodes | undefined {
    return this.keepsInBrowser ? this.#kept : undefined;
  }

  /**
   * Drops the number, the solutions and the run that are in memory. An open exercise begins again with whatever
   * the browser keeps, and a page of the lessons stays in front of it.
   */
  startOver(): void {
    const controller = this.#controller;
    const { source, coursePage } = controller.state;
    if (isPreviewing(controller)) {
      return;
    }
    const handedOut = this.handedOutAs(source);
    this.#reset(undefined, undefined, undefined);
    if (isExercise(handedOut)) {
      controller.set({ guide: undefined });
      controller.open(handedOut);
      controller.set({ coursePage });
    }
  }

  /** Returns a running exercise as it was handed out. */
  handedOutAs(source: WorldSource): WorldSource {
    return source === this.#running ? (this.#handedOut ?? source) : source;
  }

  /** Shows the form for the student number again. */
  askNumber(): void {
    const exercise = this.#controller.state.guide?.exercise;
    this.#controller.pause();
    changeGuide(this.#controller, {
      exercise: exercise && { ...exercise, asksNumber: true, fileStatus: undefined },
    });
  }

  /**
   * True if the shown branch contains actions that the student has made. A task must not begin on
   * such a branch.
   */
  get isSpoiled(): boolean {
    const { run, state } = this.#controller;
    const scripted = this.#scripted ?? Number.POSITIVE_INFINITY;
    return run !== undefined && state.guide?.exercise !== undefined && actionsIn(run) > scripted;
  }

  /** Opens the exercise again without the student's actions, and keeps the solutions. */
  reopen(): void {
    const controller = this.#controller;
    // Disable `isSpoiled` while the world opens, so that it cannot trigger another reopening. A
    // fresh world has only the exercise's own actions.
    this.#scripted = Number.POSITIVE_INFINITY;
    controller.open(controller.source);
    this.#scripted = controller.run && actionsIn(controller.run);
  }

  /**
   * Adds the solution of the shown task to the student's solution code, and sends the host page a
   * `raft-solved` event. The new code is first verified as the grader will verify it, so the page
   * never shows points that the code does not earn.
   */
  handIn(run: RunningWorld, solvedUs: number): void {
    const controller = this.#controller;
    const { guide } = controller.state;
    if (!guide?.exercise) {
      return;
    }
    const { lesson, at, used } = guide;
    const solved = { seed: run.seed, actions: used, at_us: solvedUs };
    let refused: string | undefined;
    try {
      const single = run.enter((world) => world.handIn(plain(controller.source) as string));
      this.#restore(lesson);
      refused = this.#addAndKeep(lesson, at, single);
    } catch (error) {
      refused = errorText(error);
    }
    const exercise = this.#state(lesson);
    const warning = refused && say(words.does_not_count, { reason: refused });
    changeGuide(controller, { exercise: { ...exercise, warning } });
    const { points, points_max } = pointsOf(lesson, exercise.solvedSteps);
    controller.send("raft-solved", { ...solved, code: this.#code, points, points_max });
  }

  /** Downloads the solutions as a file that `open` reads. */
  save(): void {
    const exercise = this.#controller.state.guide?.exercise;
    if (exercise?.code !== undefined) {
      const fileStatus = saveSolutions(exercise.code, [...this.#codes]);
      changeGuide(this.#controller, { exercise: { ...exercise, fileStatus } });
    }
  }

  /** Adds the solutions in a saved file, if grading accepts them, and shows the result. */
  async open(file: File): Promise<void> {
    const exercises = await solutionsIn(file);
    this.#controller.platform.resumeLanguage?.();
    const { guide } = this.#controller.state;
    if (!guide?.exercise) {
      return;
    }
    if (guide.exercise.asksNumber) {
      const exercise = { ...guide.exercise, fileStatus: words.number_first };
      changeGuide(this.#controller, { exercise });
      return;
    }
    // The file from “Forget” may also hold other exercises.
    const fitting = exercises
      ?.map((solutions) => solutions.map((solution) => this.#addSaved(guide.lesson, solution)))
      .filter((accepted) => !accepted.includes(false));
    const result = fitting?.length ? words.work_opened : words.work_does_not_fit;
    const fileStatus = say(exercises ? result : words.not_work, { file: file.name });
    changeGuide(this.#controller, { exercise: { ...this.#state(guide.lesson), fileStatus } });
  }

  /** Adds a solution from a file. Returns true if it counts. */
  #addSaved(lesson: Script, [step, code]: Solution): boolean {
    try {
      // `checkCode` accepts the cluster of any student, because only the grader has the class list.
      const isOwn =
        !lesson.own_seed || openLink(code).recording.seed === this.#controller.run?.seed;
      const isTask = gradedTasks(lesson).some((task) => task.step === step);
      return isOwn && isTask && this.#addAndKeep(lesson, step, code) === undefined;
    } catch {
      // The code is damaged.
      return false;
    }
  }

  /** Adds the code of a single step as `#add` does, and keeps an accepted code in the browser. */
  #addAndKeep(lesson: Script, step: number, single: string): string | undefined {
    const refused = this.#add(lesson, step, single);
    const key = this.#storageKey();
    if (key !== undefined && refused === undefined) {
      this.#kept.add([{ exercise: key, codes: [[step, single]] }]);
    }
    return refused;
  }

  /** Returns the key of the running exercise in the browser's storage, if its solutions are kept there. */
  #storageKey(): string | undefined {
    const { source } = this.#controller;
    const isKept = this.keepsInBrowser && !this.#preview;
    return isKept ? (fragmentOf(source) ?? String(source)) : undefined;
  }

  /** Adds the solutions from an earlier visit or another tab, if grading accepts them. */
  #restore(lesson: Script): void {
    const key = this.#storageKey();
    const kept = key === undefined ? [] : this.#kept.of(key);
    for (const [step, code] of kept.filter(([step]) => !this.#codes.has(step))) {
      try {
        this.#add(lesson, step, code);
      } catch {
        // The stored code is damaged, so its task stays unsolved.
      }
    }
  }

  /** Adds the code of a single step. Returns the reason if grading would not accept it. */
  #add(lesson: Script, step: number, single: string): string | undefined {
    const source = plain(this.#controller.source) as string;
    const codes = new Map(this.#codes).set(step, single);
    const code = codeOf(lesson, codes);
    const checked = enterCore(() => checkCode(source, code));
    const failed = checked.find((task) => codes.has(task.step) && task.why_not !== undefined);
    if (!failed) {
      this.#codes.set(step, single);
      this.#code = code;
    }
    return failed?.why_not;
  }

  #state(lesson: Script): Exercise {
    const key = this.#code === undefined ? undefined : this.#storageKey();
    return {
      handedOut: this.#handedOut ?? "",
      asksNumber: lesson.own_seed === true && this.#number === undefined,
      number: this.#number,
      solvedSteps: [...this.#codes.keys()],
      code: this.#code,
      isUnstored: key !== undefined && this.#kept.isUnstored(key),
    };
  }

  #reset(
    handedOut: WorldSource | undefined,
    running: WorldSource | undefined,
    number: string | undefined,
  ): void {
    this.#handedOut = handedOut;
    this.#running = running;
    this.#number = number;
    this.#codes.clear();
    this.#code = undefined;
    this.#scripted = undefined;
  }
}

/** Returns the number of actions on the shown branch, including those that lie in its future. */
function actionsIn(run: RunningWorld): number {
  return run.look((world) => world.recording())?.interventions?.length ?? 0;
}
