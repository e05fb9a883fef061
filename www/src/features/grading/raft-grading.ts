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
import { type Answers, findAnswers, hasAnswers, merged, NO_ANSWERS } from "./answers.js";
import { GRADER_MODULE } from "./grader.js";
import { inputs } from "./grading.css.js";
import {
  type Addition,
  additionsOf,
  type Exercise,
  exerciseText,
  findExercise,
  readExercise,
} from "./inputs.js";
import type { JOBS, Progress, Refusal, Results } from "./jobs.js";
import { room } from "./teachers.css.js";
import WorkerFile from "./worker.js?worker";

/** Grading starts this long after the last keystroke in the pasted text. */
const TYPING_MS = 300;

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

  #options: GradingOptions = {};
  #answers = NO_ANSWERS;
  /** The latest answers that the grader has accepted. They are restored if a dropped file is refused. */
  #accepted = NO_ANSWERS;
  /** The link to the exercise that the answers are for. */
  #answered: string | undefined;
  #isSaved = true;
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
      if (!this.#isSaved && hasAnswers(this.#answers)) {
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
    const added = additionsOf(
      files.filter((named) => !isLoose(named) || (named !== exercise && named !== saved?.named)),
    );
    const kept = this.additions.filter(
      ({ key }) => !added.some((addition) => addition.key === key),
    );
    const replaced = this.additions.filter((addition) => !kept.includes(addition));
    this.additions = [...kept, ...added];
    if (exercise) {
      await this.#readExercise(exerciseText(exercise.file));
    }
    if (saved) {
      this.#answers = merged(this.#answers, saved.answers);
    }
    this.#start();
    if (replaced.length > 0) {
      this.notice = say(words.replaced, { names: replaced.map(({ label }) => label).join(", ") });
    }
  }

  override render() {
    const { results, progress, problem } = this;
    const waits = !this.exercise && this.#files().length > 0;
    return html`<p class="about">${words.grade_about}</p>
      <div class="cards">${this.#exerciseCard()} ${this.#filesCard()}</div>
      ${progress && !results ? progressBar(progress) : nothing}
      <p class="muted" role="status">${waits ? words.needs_exercise : nothing}</p>
      ${this.notice ? html`<p class="problem" role="alert">${this.notice}</p>` : nothing}
      ${problem && !results ? html`<p class="problem" role="alert">${problem}</p>` : nothing}
      ${
        results
          ? html`<raft-grades
              .results=${results}
              .options=${this.#options}
              .answers=${this.#answers}
              .problem=${problem}
              .busy=${progress !== undefined}
              .fileName=${this.#fileName()}
              @raft-options=${({ detail }: CustomEvent<GradingOptions>) => this.#grade(detail)}
              @raft-answers=${this.#onAnswers}
              @raft-saved=${this.#onSaved}
            ></raft-grades>`
          : nothing
      }`;
  }

  readonly #onAnswers = ({ detail }: CustomEvent<Answers>) => {
    [this.#answers, this.#isSaved] = [detail, false];
    void this.#grade(this.#options);
  };

  readonly #onSaved = () => {
    this.#isSaved = true;
  };

  #exerciseCard() {
    const { exercise, exerciseProblem } = this;
    const choose = ([named]: NamedFile[]) => named && this.#setExercise(exerciseText(named.file));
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
    const item = (addition: Addition) => html`<li>
      ${addition.label}
      <button class="plain" aria-label=${say(words.remove, { name: addition.label })} @click=${() => this.#remove(addition)}>×</button>
    </li>`;
    return html`<section class="card" aria-labelledby="handed-in">
      <h3 id="handed-in">${step(2, this.#files().length > 0)} ${words.handed_in}</h3>
      ${
        this.additions.length > 0
          ? html`<ul class="added row">${this.additions.map(item)}</ul>`
          : html`<p class="muted">${words.handed_in_kinds}</p>`
      }
      <div class="row add">${picker("files", words.choose_files, take)} ${picker("folder", words.choose_folder, take)}</div>
      <label class="field">${words.handed_in_paste} <textarea rows="1" wrap="off" spellcheck="false" @input=${paste}></textarea></label>
    </section>`;
  }

  #remove(removed: Addition): void {
    this.additions = this.additions.filter((addition) => addition !== removed);
    this.renderRoot.querySelector<HTMLElement>(".add button")?.focus();
    this.#start();
  }

  async #setExercise(given: string | Promise<string>): Promise<void> {
    await this.#readExercise(given);
    this.#start();
  }

  async #readExercise(given: string | Promise<string>): Promise<void> {
    try {
      const text = await given;
      this.exercise = text.trim() === "" ? undefined : await readExercise(text);
      this.exerciseProblem = undefined;
    } catch (error) {
      this.exercise = undefined;
      this.exerciseProblem = say(words.exercise_bad, { reason: errorText(error) });
    }
    if (this.exercise) {
      // Points that were entered for one exercise must not end up in the grades of another.
      const link = fragmentOf(this.exercise.text) ?? this.exercise.text;
      if (link !== (this.#answered ?? link)) {
        [this.#answers, this.#accepted, this.#options] = [NO_ANSWERS, NO_ANSWERS, {}];
      }
      this.#answered = link;
    }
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
  #start(): void {
    if (this.progress) {
      this.#worker.stop();
    }
    this.results = undefined;
    this.notice = undefined;
    this.#filesVersion += 1;
    void this.#grade(this.#options);
  }

  async #grade(options: GradingOptions): Promise<void> {
    const turn = ++this.#turn;
    const files = this.#files();
    [this.#options, this.problem, this.progress] = [options, undefined, undefined];
    if (!this.exercise || files.length === 0) {
      return;
    }
    this.progress = { done: 0, all: 0 };
    const request = {
      exercise: this.exercise.text,
      files,
      filesVersion: this.#filesVersion,
      options: { ...options, answers: JSON.stringify(this.#answers) },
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
      await this.#grade({ ...options, canvas: true });
    } else {
      [this.results, this.#accepted] = [outcome, this.#answers];
    }
  }

  /** Reports a refusal. If new files do not fit an earlier choice, grades them without that choice. */
  async #refused({ reason, option }: Refusal): Promise<void> {
    const chosen = Object.entries(this.#options);
    const kept = chosen.filter(([name]) => name !== option);
    if (option === "answers" && this.#answers !== this.#accepted) {
      this.notice = say(words.answers_bad, { reason });
      this.#answers = this.#accepted;
      await this.#grade(this.#options);
    } else if (!this.results && kept.length < chosen.length) {
      this.notice = option === "canvas" ? this.notice : say(words.choice_dropped, { reason });
      await this.#grade(Object.fromEntries(kept));
    } else {
      this.problem = say(words.failed, { reason });
    }
  }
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
