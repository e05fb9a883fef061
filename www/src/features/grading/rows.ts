/** Renders the students' results: the overview, and a row for each student. */
import { html, noChange, nothing } from "lit";
import { Directive, directive, type PropertyPart } from "lit/directive.js";
import words from "../../../../src/text/en/teachers.json" with { type: "json" };
import type { GradedStudent, GradeStatus, HandedIn } from "../../../pkg/grader.js";
import { count, counted, say } from "../../base/text/say.js";
import { styled } from "../../cluster/ui/styled.js";
import { type Answer, withOwners, withPoints } from "./answers.js";

/** The statuses in the order of the summary, each with a sign that does not depend on colour. */
const SIGNS: Record<GradeStatus, string> = {
  solved: "✓",
  partly_solved: "◐",
  not_solved: "✕",
  undecided: "?",
  no_code: "–",
};

/** Returns a bar and a legend with the number of students of each status. */
export function overview(students: readonly GradedStudent[]) {
  const groups = (Object.keys(SIGNS) as GradeStatus[])
    .map((status) => ({
      status,
      size: students.filter((student) => student.status === status).length,
    }))
    .filter(({ size }) => size > 0);
  return html`<div class="bar" aria-hidden="true">
      ${groups.map(({ status, size }) => html`<span class=${status} ${styled({ "flex-grow": String(size) })}></span>`)}
    </div>
    <ul class="row legend small">
      ${groups.map(({ status, size }) => html`<li>${badge(status)} ${count(size)}</li>`)}
    </ul>`;
}

export function badge(status: GradeStatus) {
  return html`<span class="status ${status}"><span aria-hidden="true">${SIGNS[status]}</span> ${words.status[status]}</span>`;
}

/** `links` has the fragment that shows each task's solution. */
export function studentRow(
  student: GradedStudent,
  links: readonly (string | undefined)[],
  answer: Answer,
) {
  const { name, number, status, needs_review } = student;
  const watch = (link: string | undefined, index: number) => {
    const task = index + 1;
    const [text, label] =
      links.length > 1
        ? [say(words.watch_task, { task }), say(words.watch_whose_task, { task, name })]
        : [words.watch, say(words.watch_whose, { name })];
    return link
      ? html`<a href="#${link}" target="_blank" aria-label=${label}>${text}</a>`
      : nothing;
  };
  return html`<tr class=${needs_review ? "review" : ""}>
    <th scope="row">${name} ${number && number !== name ? html`<small>${number}</small>` : nothing}</th>
    <td class="result">
      ${badge(status)} <span class="muted small">${explanation(student)}</span>
      ${needs_review ? html`<span class="unseen">${words.review}</span>` : nothing}
      ${handedIn(student, answer)}
    </td>
    <td class="points">${pointsField(student, answer)}</td>
    <td class="watch">${links.map(watch)}</td>
  </tr>`;
}

export function submissionText({ path, text }: HandedIn) {
  return html`<p class="handed-in"><span class="muted">${path}</span> <samp>${text}</samp></p>`;
}

function handedIn({ handed_in, needs_review }: GradedStudent, answer: Answer) {
  const item = (submission: HandedIn) => {
    const disown = () =>
      answer((answers) => withOwners(answers, submission.key, []), submission.key);
    return html`<li>${submissionText(submission)} ${submission.matched ? html`<button @click=${disown}>${words.disown}</button>` : nothing}</li>`;
  };
  const files = new Set(handed_in.map(({ path }) => path.split("/").slice(-2).join("/")));
  return handed_in.length === 0
    ? nothing
    : html`<details class="small" ?open=${needs_review}>
        <summary class="muted">${say(words.handed_in_files, { files: [...files].join(", ") })}</summary>
        <ul>${handed_in.map(item)}</ul>
      </details>`;
}

/** Sets a field's value, unless the teacher is typing in it. Results arrive some time after the change that caused them. */
const unlessTyping = directive(
  class extends Directive {
    #last = "";

    render(value: string): unknown {
      return value;
    }

    override update({ element }: PropertyPart, [value]: [string]): unknown {
      const input = element as HTMLInputElement;
      const hasFocus = input.matches(":focus");
      const isTyping = hasFocus && input.value !== this.#last;
      if (value !== this.#last && !isTyping) {
        input.value = value;
        // A new value moves the caret to its end, where a typed 3 would turn 10 points into 103.
        if (hasFocus) {
          input.select();
        }
      }
      this.#last = value;
      return noChange;
    }
  },
);

function pointsField({ key, entered_as, label, points }: GradedStudent, answer: Answer) {
  const shown = String(points ?? "");
  const enter = ({ target }: Event) => {
    const input = target as HTMLInputElement;
    const text = input.value.trim().replace(",", ".");
    input.setCustomValidity(/^(\d{1,6}(\.\d{1,2})?)?$/.test(text) ? "" : words.points_bad);
    if (input.reportValidity()) {
      input.value = text || shown;
      answer((answers) =>
        withPoints(answers, [key, ...entered_as], text ? Number(text) : undefined),
      );
    }
  };
  return html`<span class="field">
    <input inputmode="decimal" class=${entered_as.length > 0 ? "entered" : ""} aria-label=${say(words.points_of, { name: label })} .value=${unlessTyping(shown)} @change=${enter} />
  </span>`;
}

export function explanation(student: GradedStudent): string {
  const { status, tasks, why, notes, same_as, number, seed, number_confirmed, handed_in } = student;
  const parts: string[] = [];
  if (tasks.length > 1) {
    parts.push(
      say(words.tasks_solved, {
        solved: tasks.filter(({ solved }) => solved).length,
        all: tasks.length,
      }),
    );
  } else if (status === "solved") {
    parts.push(counted(words.actions, tasks[0]?.actions ?? 0));
  }
  if (status === "not_solved" && number_confirmed === false && tasks.length === 0 && number) {
    parts.push(say(words.other_number, { used: String(seed), own: number }));
  } else if (status !== "no_code" || handed_in.length > 0) {
    parts.push(why);
  }
  parts.push(...notes);
  if (same_as !== undefined) {
    const name = same_as;
    parts.push(
      number_confirmed === undefined
        ? say(words.same_actions, { name })
        : say(words.same_number, { name }),
    );
  }
  return parts.filter(Boolean).join(" · ");
}
