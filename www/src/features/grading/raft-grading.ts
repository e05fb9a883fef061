/**
 * `<raft-grading>`: takes an exercise and the students' submissions, and grades them in a worker.
 */

import { html, LitElement, nothing } from "lit";
import words from "../../../../src/text/en/teachers.json" with { type: "json" };
import type { GradingOptions } from "../../../pkg/grader.js";
import { isAbort, JobWorker } from "../../base/jobs/job-worker.js";
import { count, say } from "../../base/text/say.js";
import { errorText } from "../../base/wasm/errors.js";
import { anyLanguage } from "../../cluster/ui/any-language.js";
import { FILES_MAX } from "../../cluster/ui/files/dropped.js";
import type { NamedFile } from "../../cluster/ui/files/drops.js";
import { picker } from "../../cluster/ui/files/pickers.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import { fragmentOf } from "../guide/exercise/exercise.js";
import { type Addition, additionList, withFiles } from "./additions.js";
import {
  type Answers,
  answersInFolders,
  type FoundAnswers,
  findAnswers,
  hasInput,
  merged,
  NO_WORK,
  type Work,
} from "./answers.js";
import { GRADER_MODULE } from "./grader.js";
import { inputs } from "./grading.css.js";
import {
  type Exercise,
  exerciseText,
  findExercise,
  isOfOtherExercise,
  readExercise,
} from "./inputs.js";
import type { JOBS, Progress, Refusal, Results } from "./jobs.js";
import { room } from "./teachers.css.js";
import WorkerFile from "./worker.js?worker";

/** Grading starts this long after the last keystroke in the pasted text. */
const TYPING_MS = 300;

/** The state of the teacher's input for one exercise. */
interface Desk {
  /** The exercise's title, or `undefined` before the first exercise is chosen. */
  title?: string;
  work: Work;
  /** The latest input that the grader has accepted. It is restored if a dropped file is refused. */
  accepted: Work;
  isSaved: boolean;
}

export class RaftGrading extends anyLanguage(LitElement) {
  static override properties = {
    exercise: { state: true },
    exerciseProblem: { state: true },
    additions: { state: true },
    pasted: { state: true },
    results: { state: true },
    progress: { state: true },
    problem: { state: true },
    notice: { state: true },
  };
  declare private exercise: Exercise | undefined;
  declare private exerciseProblem: string | undefined;
  declare private additions: readonly Addition[];
  declare private pasted: string;
  declare private results: Results | undefined;
  /** The progress of the grading, while it is under way. */
  declare private progress: Progress | undefined;
  declare private problem: string | undefined;

  /** The reason why an option or a file is no longer used. */
  declare private notice: string | undefined;

  /** The input for each exercise by its link, since points for one exercise must not end up in the grades of another. */
  readonly #desks = new Map<string, Desk>();
  #desk = emptyDesk();
  /** The files of answers that wait for an exercise. */
  readonly #dropped: FoundAnswers[] = [];
  /** The files of answers that came in a folder, until the teacher drops one by itself. */
  #inFolders: NamedFile[] = [];
  #filesVersion = 0;
  /** The number of the latest grading. The results of earlier ones are dropped. */
  #turn = 0;
  #typing: ReturnType<typeof setTimeout> | undefined;
  readonly #worker = new JobWorker<typeof JOBS>({
    file: WorkerFile,
    blob: () => import("./worker.js?worker&inline"),
    modules: () => GRADER_MODULE.load(),
  });

  static override styles = [shared, room, inputs];

  constructor() {
    super();
    this.additions = [];
    this.pasted = "";
    // iOS never sends this event, so `<raft-grades>` also warns in a sentence.
    window.addEventListener("beforeunload", (event) => {
      if ([...this.#desks.values()].some(({ isSaved, work }) => !isSaved && hasInput(work))) {
        event.preventDefault();
      }
    });
  }

  /**
   * Adds files as submissions, and starts grading. If one of the files is an exercise, it replaces
   * the current exercise instead of being added. A file of answers is applied.
   */
  async take(files: readonly NamedFile[]): Promise<void> {
    if (files.length > FILES_MAX) {
      this.problem = say(words.too_many_files, { most: count(FILES_MAX) });
      return;
    }
    // A file in a folder may be a student's, so it never replaces the exercise, and it stays among the submissions.
    const isLoose = ({ name }: NamedFile) => !name.includes("/");
    const exercise =
      (await findExercise(files.filter(isLoose))) ??
      (this.exercise ? undefined : await findExercise(files));
    const saved = await findAnswers(files);
    const inFolders = await answersInFolders(files);
    this.#inFolders = saved ? [] : [...this.#inFolders, ...inFolders];
    const { additions, notice } = withFiles(
      this.additions,
      files.filter((named) => !isLoose(named) || (named !== exercise && named !== saved?.named)),
    );
    this.additions = additions;
    const putAside = exercise && (await this.#readFile(exercise));
    if (saved) {
      this.#dropped.push(saved);
      this.requestUpdate();
    }
    this.#start(saved?.problem, notice, putAside);
  }

  /** Applies the dropped answers, once there is an exercise. Returns a notice for each file of another exercise. */
  #useAnswers(): string[] {
    const { exercise } = this;
    if (!exercise) {
      return [];
    }
    const notices: string[] = [];
    for (const { named, answers } of this.#dropped.splice(0)) {
      if (isOfOtherExercise(answers, exercise)) {
        const title = answers.exercise ?? exercise.title;
        const sentence =
          title === exercise.title ? words.answers_of_namesake : words.answers_of_other;
        notices.push(say(sentence, { name: named.name, title }));
      } else {
        this.#desk.work = merged(this.#desk.work, answers);
      }
    }
    return notices;
  }

  override render() {
    const { results, progress, problem } = this;
    const files = this.#files();
    const waits = !this.exercise && files.length + this.#dropped.length > 0;
    const unused = this.#inFolders.filter((named) => files.includes(named));
    return html`<p class="about">${words.grade_about}</p>
      <div class="cards">${this.#exerciseCard()} ${this.#filesCard()}</div>
      ${progress && !results ? progressBar(progress) : nothing}
      <p class="muted" role="status">${waits ? words.needs_exercise : nothing}</p>
      ${this.notice ? html`<p class="problem" role="alert">${this.notice}</p>` : nothing}
      ${unused.map(({ name }) => html`<p class="problem" role="alert">${say(words.answers_in_folder, { path: name })}</p>`)}
      ${problem && !results ? html`<p class="problem" role="alert">${problem}</p>` : nothing}
      ${
        results
          ? html`<raft-grades
              .results=${results}
              .options=${this.#desk.work.options}
              .answers=${this.#desk.work.answers}
              .problem=${problem}
              .busy=${progress !== undefined}
              .identity=${this.exercise?.identity}
              .fileName=${this.#fileName()}
              @raft-options=${({ detail }: CustomEvent<GradingOptions>) => this.#edit({ options: detail })}
              @raft-answers=${({ detail }: CustomEvent<Answers>) => this.#edit({ answers: detail })}
              @raft-saved=${this.#onSaved}
            ></raft-grades>`
          : nothing
      }`;
  }

  #edit(change: Partial<Work>): void {
    this.#desk.isSaved = false;
    void this.#grade(change);
  }

  readonly #onSaved = () => {
    this.#desk.isSaved = true;
  };

  #exerciseCard() {
    const { exercise, exerciseProblem } = this;
    const choose = async ([named]: NamedFile[]) =>
      named && this.#start(await this.#readFile(named));
    const paste = ({ target }: Event) => this.#setExercise((target as HTMLInputElement).value);
    return html`<section class="card" aria-labelledby="exercise">
      <h3 id="exercise">${step(1, exercise !== undefined)} ${words.exercise}</h3>
      <p aria-live="polite">
        ${exercise ? html`<b>${exercise.title}</b><br /><span class="muted">${exercise.about}</span>` : html`<span class="muted">${words.exercise_kinds}</span>`}
      </p>
      <div class="row">${picker("file", words.choose_file, choose)}</div>
      <label class="field">${words.exercise_link} <input name="link" autocomplete="off" spellcheck="false" @input=${paste} /></label>
      ${exerciseProblem ? html`<p class="problem" role="alert">${exerciseProblem}</p>` : nothing}
    </section>`;
  }

  #filesCard() {
    const take = (files: NamedFile[]) => this.take(files);
    const paste = ({ target }: Event) => {
      this.pasted = (target as HTMLTextAreaElement).value;
      this.results = undefined;
      clearTimeout(this.#typing);
      this.#typing = setTimeout(() => this.#start(), TYPING_MS);
    };
    return html`<section class="card" aria-labelledby="handed-in">
      <h3 id="handed-in">${step(2, this.#files().length > 0)} ${words.handed_in}</h3>
      ${
        this.additions.length > 0
          ? additionList(this.additions, (rest) => this.#keep(rest))
          : html`<p class="muted">${words.handed_in_kinds}</p>`
      }
      <div class="row add">${picker("files", words.choose_files, take)} ${picker("folder", words.choose_folder, take)}</div>
      <label class="field">${words.handed_in_paste} <textarea rows="4" wrap="off" spellcheck="false" @input=${paste}></textarea></label>
    </section>`;
  }

  #keep(additions: readonly Addition[]): void {
    this.additions = additions;
    this.renderRoot.querySelector<HTMLElement>(".add button")?.focus();
    this.#start();
  }

  async #setExercise(link: string): Promise<void> {
    this.#start(await this.#readExercise(link));
  }

  /** Reads the exercise from a file, which replaces any pasted link. */
  #readFile({ file }: NamedFile): Promise<string | undefined> {
    const link = this.renderRoot?.querySelector<HTMLInputElement>("[name=link]");
    if (link) {
      link.value = "";
    }
    return this.#readExercise(exerciseText(file));
  }

  /** Returns a notice if the teacher's input for the previous exercise is put aside. */
  async #readExercise(given: string | Promise<string>): Promise<string | undefined> {
    try {
      const text = await given;
      this.exercise = text.trim() === "" ? undefined : await readExercise(text);
      this.exerciseProblem = undefined;
    } catch (error) {
      this.exercise = undefined;
      this.exerciseProblem = say(words.exercise_bad, { reason: errorText(error) });
    }
    return this.exercise && this.#turnTo(this.exercise);
  }

  #turnTo({ text, title }: Exercise): string | undefined {
    const link = fragmentOf(text) ?? text;
    const left = this.#desk;
    this.#desk = this.#desks.get(link) ?? emptyDesk();
    this.#desk.title = title;
    this.#desks.set(link, this.#desk);
    return left !== this.#desk && hasInput(left.work)
      ? say(words.work_kept, { title: left.title ?? "" })
      : undefined;
  }

  #files() {
    const pasted =
      this.pasted.trim() === "" ? [] : [{ name: words.pasted, file: new Blob([this.pasted]) }];
    return [...this.additions.flatMap(({ files }) => files), ...pasted];
  }

  /**
   * Returns the prefix for the names of saved files: the name of the teacher's table followed by a
   * hyphen. Returns an empty string unless there is exactly one table.
   */
  #fileName(): string {
    const tables = this.#files().filter(({ name }) => /^[^/]*\.([ct]sv|xlsx?)$/i.test(name));
    return tables.length === 1 ? `${tables[0]?.name.replace(/\.\w+$/, "")}-` : "";
  }

  /** Grades new files or a new exercise, with the teacher's answers and the options that still fit. */
  #start(...notices: (string | undefined)[]): void {
    if (this.progress) {
      this.#worker.stop();
    }
    this.results = undefined;
    this.notice = [...notices, ...this.#useAnswers()].filter(Boolean).join(" ");
    this.#filesVersion += 1;
    void this.#grade();
  }

  async #grade(change: Partial<Work> = {}): Promise<void> {
    const turn = ++this.#turn;
    const files = this.#files();
    const desk = this.#desk;
    const work = { ...desk.work, ...change };
    const { answers, options } = work;
    desk.work = work;
    this.problem = undefined;
    this.progress = undefined;
    if (!this.exercise || files.length === 0) {
      return;
    }
    this.progress = { done: 0, all: 0 };
    const request = {
      exercise: this.exercise.text,
      files,
      filesVersion: this.#filesVersion,
      options: { ...options, answers: JSON.stringify(answers) },
    };
    const report = (progress: Progress) => {
      this.progress = progress;
    };
    const outcome = await this.#worker
      .run("grade", request, report)
      .catch((error: unknown) => (isAbort(error) ? undefined : { reason: errorText(error) }));
    if (!outcome || turn !== this.#turn) {
      return;
    }
    this.progress = undefined;
    if ("reason" in outcome) {
      await this.#refused(outcome);
    } else if (options.canvas === undefined && outcome.report.columns.table === "canvas_quiz") {
      // Canvas can't import its own quiz report, so grade again to produce a table that it can
      // import.
      await this.#grade({ options: { ...options, canvas: true } });
    } else {
      this.results = outcome;
      desk.accepted = work;
    }
  }

  /** Reports a refusal. If new files do not fit an earlier choice, grades them without that choice. */
  async #refused({ reason, option }: Refusal): Promise<void> {
    const { work, accepted } = this.#desk;
    const chosen = Object.entries(work.options);
    const kept = chosen.filter(([name]) => name !== option);
    // Only a file can hold options that the grader cannot read.
    const isOfFile = option === "answers" || option?.startsWith("options");
    if (isOfFile && work.answers !== accepted.answers) {
      this.notice = say(words.answers_bad, { reason });
      await this.#grade(accepted);
    } else if (!this.results && kept.length < chosen.length) {
      this.notice = option === "canvas" ? this.notice : say(words.choice_dropped, { reason });
      await this.#grade({ options: Object.fromEntries(kept) });
    } else {
      this.problem = say(words.failed, { reason });
    }
  }
}

function emptyDesk(): Desk {
  return { work: NO_WORK, accepted: NO_WORK, isSaved: true };
}

function step(number: number, isDone: boolean) {
  return html`<span class="step ${isDone ? "done" : ""}" aria-hidden="true">${isDone ? "✓" : number}</span>`;
}

function progressBar({ done, all }: Progress) {
  return html`<label class="progress">
    ${all === 0 ? words.reading : say(words.progress, { done: count(done), all: count(all) })}
    ${all === 0 ? html`<progress></progress>` : html`<progress max=${all} value=${done}></progress>`}
  </label>`;
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-grading": RaftGrading;
  }
}
