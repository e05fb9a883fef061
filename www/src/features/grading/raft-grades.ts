/**
 * `<raft-grades>`: shows the results of a class. It sends `raft-options` when the teacher changes a
 * choice, `raft-answers` when they answer a question or enter points, and `raft-saved`.
 */

import { html, LitElement, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../src/text/en/teachers.json" with { type: "json" };
import type { ExerciseIdentity, GradingOptions, GradingReport } from "../../../pkg/grader.js";
import { count, counted, say } from "../../base/text/say.js";
import { anyLanguage } from "../../cluster/ui/any-language.js";
import { download } from "../../cluster/ui/files/download.js";
import { repeat } from "../../cluster/ui/repeat.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import { type Answer, type Answers, answersText, hasInput } from "./answers.js";
import { grades } from "./grading.css.js";
import type { Results } from "./jobs.js";
import { openQuestions, questionList } from "./questions.js";
import { overview, studentRow } from "./rows.js";
import { room } from "./teachers.css.js";

/** The value of the selector's option that lets the grader detect the column automatically. */
const AUTOMATIC = "#0";

type SavedFile = "gradebook" | "details" | "answers";

export class RaftGrades extends anyLanguage(LitElement) {
  static override properties = {
    results: { attribute: false },
    options: { attribute: false },
    problem: { attribute: false },
    busy: { attribute: false },
    onlyReview: { state: true },
    said: { state: true },
    warns: { state: true },
    answers: { attribute: false },
  };
  declare results: Results;
  declare options: GradingOptions;
  declare answers: Answers;
  /** The reason why the options can't be applied. The results are then out of date, and are hidden. */
  declare problem: string | undefined;
  declare busy: boolean;
  /** The start of the saved files' names. */
  declare fileName: string;
  declare identity: ExerciseIdentity;
  declare private onlyReview: boolean;
  declare private said: string | undefined;
  /** True while the teacher is asked whether to save the table despite open questions. */
  declare private warns: boolean;
  /**
   * The file to save once regrading has finished, if the teacher pressed a save button during
   * regrading.
   */
  #wanted: SavedFile | undefined;
  /** The key of the question that gets the focus once regrading has finished. */
  #focused: string | undefined;

  static override styles = [shared, room, grades];

  override render() {
    const { report } = this.results;
    const { solved, students } = report;
    return html`<section class="card" aria-labelledby="summary">
        <h3 id="summary" aria-live="polite">${say(words.summary, { solved: count(solved), count: students.length })}</h3>
        ${overview(students)} ${this.#choices(report)}
        ${this.problem ? html`<p class="problem" role="alert">${this.problem}</p>` : this.#saving(report)}
      </section>
      ${this.problem ? nothing : [questionList(report, this.#answer, this.busy ? this.answers : undefined), this.#table(report)]}`;
  }

  override firstUpdated(): void {
    // On a small screen the results would appear out of sight.
    this.renderRoot.querySelector("h3")?.scrollIntoView({ block: "nearest" });
  }

  override updated(): void {
    if (this.#focused !== undefined && !this.busy) {
      const index = this.results.report.questions.findIndex(
        ({ submission }) => submission.key === this.#focused,
      );
      this.renderRoot.querySelectorAll(".question")[index]?.querySelector("input")?.focus();
      this.#focused = undefined;
    }

    const wanted = this.#wanted;
    if (wanted && !this.busy) {
      this.#wanted = undefined;
      if (!this.problem) {
        queueMicrotask(() => this.#save(wanted));
      }
    }
  }

  #choose(change: Partial<Record<keyof GradingOptions, string | boolean | undefined>>): void {
    [this.said, this.warns, this.busy] = [undefined, false, true];
    this.dispatchEvent(new CustomEvent("raft-options", { detail: { ...this.options, ...change } }));
  }

  readonly #answer: Answer = (change, focus) => {
    this.#focused = focus;
    [this.said, this.warns, this.busy] = [undefined, false, true];
    this.dispatchEvent(new CustomEvent("raft-answers", { detail: change(this.answers) }));
  };

  #choices({ columns, own_seed, points_max }: GradingReport) {
    const { options } = this;
    const typed = (option: "points" | "into") => (event: Event) =>
      this.#choose({ [option]: (event.target as HTMLInputElement).value.trim() || undefined });
    const isCanvas = options.canvas || columns.table === "canvas_gradebook";
    const canvas = ({ target }: Event) =>
      this.#choose({ canvas: (target as HTMLInputElement).checked });
    return html`<div class="choices">
        ${
          columns.table
            ? [
                this.#column("name", words.column_name, columns.name),
                own_seed || columns.number || options.number !== undefined
                  ? this.#column(
                      "number",
                      words.column_number,
                      columns.number ? [columns.number] : [],
                    )
                  : nothing,
                columns.code.length > 0 || options.code
                  ? this.#column("code", words.column_code, columns.code)
                  : nothing,
              ]
            : nothing
        }
        <label class="field">${words.points}
          <input inputmode="decimal" .value=${options.points ?? String(points_max)} @change=${typed("points")} />
        </label>
        <label class="field">${isCanvas ? words.into_canvas : words.into}
          <input list="columns" .value=${options.into ?? columns.into} @change=${typed("into")} />
          <datalist id="columns">${options.canvas && columns.table === "canvas_quiz" ? nothing : columns.all.map((name) => html`<option value=${name}></option>`)}</datalist>
        </label>
      </div>
      ${
        columns.table === "canvas_quiz"
          ? html`<label><input type="checkbox" .checked=${options.canvas ?? false} @change=${canvas} /> ${words.for_canvas}</label>`
          : nothing
      }`;
  }

  /** Renders the selector for a column. `taken` has the columns that the grader has used. */
  #column(option: "name" | "number" | "code", label: string, taken: readonly string[]) {
    const chosen = this.options[option];
    const value = chosen ?? (taken.length === 1 ? taken[0] : AUTOMATIC);
    const choice = (name: string, text = name) =>
      html`<option value=${name} .selected=${live(name === value)}>${text}</option>`;
    const automatic =
      taken.length === 0 && chosen === undefined
        ? words.column_unknown
        : taken.length > 1
          ? taken.join(" + ")
          : words.column_automatic;
    const change = ({ target }: Event) => {
      const { value } = target as HTMLSelectElement;
      this.#choose({ [option]: value === AUTOMATIC ? undefined : value });
    };
    return html`<label class="field">${label}
      <select @change=${change}>
        ${choice(AUTOMATIC, automatic)} ${this.results.report.columns.all.map((name) => choice(name))}
        ${option === "number" ? choice("", words.column_none) : nothing}
      </select>
    </label>`;
  }

  #saving({ warnings, students, columns }: GradingReport) {
    const empty = students.filter(({ points }) => points === undefined).length;
    const isCanvas = this.options.canvas || columns.table === "canvas_gradebook";
    const next =
      columns.table === "moodle_worksheet" ? words.next_moodle : isCanvas ? words.next_canvas : "";
    // Remove the names of command-line options, since the page has fields instead.
    const warning = (text: string) => html`<li>${text.replace(/ \(--\w+\)/, "")}</li>`;
    return html`${warnings.length > 0 ? html`<ul class="warnings">${warnings.map(warning)}</ul>` : nothing}
      <div class="row">
        <button class="primary" @click=${() => this.#save("gradebook")}>${words.save}</button>
        <button @click=${() => this.#save("details")}>${words.save_details}</button>
        ${hasInput(this) ? html`<button @click=${() => this.#save("answers")}>${words.save_answers}</button>` : nothing}
        <output>${this.said ?? nothing}</output>
      </div>
      ${this.warns ? this.#openWarning() : nothing}
      <p class="muted small">${empty > 0 ? counted(words.empty_points, empty) : ""} ${next} ${words.answers_not_kept}</p>`;
  }

  #openWarning() {
    const saveAnyway = () => {
      this.#save("gradebook", true);
      this.renderRoot.querySelector<HTMLElement>(".primary")?.focus();
    };
    return html`<div class="warnings">
      <p role="alert">${counted(words.save_open, openQuestions(this.results.report))}</p>
      <div class="row">
        <button @click=${() => this.renderRoot.querySelector<HTMLElement>(".question.review input")?.focus()}>${words.to_questions}</button>
        <button @click=${saveAnyway}>${words.save_anyway}</button>
      </div>
    </div>`;
  }

  #save(file: SavedFile, isWarned = false): void {
    // Clicking the button also commits an edited field, which starts regrading. Wait for the new
    // results, so that the file reflects the edit.
    if (this.busy) {
      this.#wanted = file;
      return;
    }
    // A field with invalid points shows something else than the file would hold.
    if (
      this.renderRoot.querySelector<HTMLInputElement>("td input:invalid")?.reportValidity() ===
      false
    ) {
      return;
    }
    this.warns = file === "gradebook" && !isWarned && openQuestions(this.results.report) > 0;
    if (this.warns) {
      return;
    }
    if (file === "answers") {
      const text = answersText(this.identity, this);
      this.said = download("answers.json", "application/json", text);
    } else {
      const name = `${this.fileName}${file === "gradebook" ? "points" : "details"}.csv`;
      this.said = download(name, "text/csv", this.results[file]);
    }
    this.dispatchEvent(new CustomEvent("raft-saved"));
  }

  #table({ students, skipped }: GradingReport) {
    const marked = students.filter(({ needs_review }) => needs_review);
    const onlyReview = this.onlyReview && marked.length > 0;
    const filter = (isReview: boolean, label: string) =>
      html`<button
        aria-pressed=${isReview === Boolean(onlyReview)}
        @click=${() => {
          this.onlyReview = isReview;
        }}
      >${label}</button>`;
    return html`${
      marked.length > 0
        ? html`<div class="row filter" role="group" aria-label=${words.show}>
            ${filter(false, say(words.show_all, { number: count(students.length) }))}
            ${filter(true, say(words.show_review, { number: count(marked.length) }))}
          </div>`
        : nothing
    }
      <table aria-label=${words.results}>
        <thead>
          <tr>
            <th scope="col">${words.student}</th>
            <th scope="col">${words.result}</th>
            <th scope="col" class="points">${words.points}</th>
            <th scope="col"><span class="unseen">${words.solution}</span></th>
          </tr>
        </thead>
        <tbody>${repeat(
          onlyReview ? marked : students,
          ({ key }) => key,
          (student) => studentRow(student, this.results.links.get(student.key) ?? [], this.#answer),
        )}</tbody>
      </table>
      ${
        skipped.length > 0
          ? html`<details class="muted small">
              <summary>${say(words.skipped, { number: count(skipped.length) })}</summary>
              <ul>${skipped.map((line) => html`<li>${line}</li>`)}</ul>
            </details>`
          : nothing
      }`;
  }
}
