/** Renders the submissions whose owners the teacher decides. An answered question stays, so that it can be corrected. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/teachers.json" with { type: "json" };
import type { GradingQuestion, GradingReport } from "../../../pkg/grader.js";
import { count, counted, say } from "../../base/text/say.js";
import { repeat } from "../../cluster/ui/repeat.js";
import { type Answer, type Answers, withOwners } from "./answers.js";
import { badge, explanation, submissionText } from "./rows.js";

export function openQuestions({ questions }: GradingReport): number {
  return questions.filter(({ answer }) => !answer).length;
}

/** `pending` has the teacher's latest answers while the report does not reflect them yet. */
export function questionList(report: GradingReport, answer: Answer, pending: Answers | undefined) {
  const { questions, students } = report;
  if (questions.length === 0) {
    return nothing;
  }
  const open = openQuestions(report);
  const names = new Map(
    students.map(({ key, name, label }) => [key, key.startsWith(name) ? key : label]),
  );
  const item = (question: GradingQuestion) => {
    const chosen = pending ? pending.submissions[question.submission.key] : question.answer;
    return questionItem(question, Array.isArray(chosen) ? chosen : undefined, names, answer);
  };
  return html`<section class="card questions" aria-labelledby="questions">
    <h3 id="questions" aria-live="polite">${open > 0 ? counted(words.questions_open, open) : words.questions_answered}</h3>
    <p class="muted small">${words.questions_about}</p>
    <datalist id="students">${[...names.values()].map((name) => html`<option value=${name}></option>`)}</datalist>
    ${repeat(questions, ({ submission }) => submission.key, item)}
  </section>`;
}

/** `names` has the displayed name for each student's key. */
function questionItem(
  { submission, why, likely }: GradingQuestion,
  chosen: readonly string[] | undefined,
  names: ReadonlyMap<string, string>,
  answer: Answer,
) {
  const { key, label, status, points, handed_in } = submission;
  const owners = chosen?.filter((owner) => owner !== key) ?? [];
  const choose = (owners?: readonly string[]) =>
    answer((answers) => withOwners(answers, key, owners));
  const box = (
    text: string,
    isChecked: boolean,
    on: string[],
    off?: string[],
  ) => html`<label class="owner">
    <input type="checkbox" .checked=${isChecked} @change=${() => choose(isChecked ? off : on)} /> ${text}
  </label>`;
  const student = (student: string) => {
    const others = owners.filter((owner) => owner !== student);
    return box(
      names.get(student) ?? student,
      owners.includes(student),
      [...others, student],
      others.length > 0 ? others : undefined,
    );
  };
  const add = ({ target }: Event) => {
    const input = target as HTMLInputElement;
    const typed = input.value.trim().toLowerCase();
    const fitting = [...names].filter(
      ([other, name]) => other !== key && name.toLowerCase().includes(typed),
    );
    const found =
      fitting.length === 1 ? fitting[0] : fitting.find(([, name]) => name.toLowerCase() === typed);
    input.setCustomValidity(found || typed === "" ? "" : words.no_such_student);
    if (input.reportValidity() && found && typed !== "") {
      input.value = "";
      choose([...new Set([...owners, found[0]])]);
    }
  };
  const earns = points === undefined ? "" : say(words.would_earn, { points: count(points) });
  return html`<div role="group" aria-label=${say(words.whose, { name: label })} class="question ${chosen ? "" : "review"}">
    <p><b>${say(words.whose, { name: label })}</b> <span class="muted small">${why}</span></p>
    ${handed_in.map(submissionText)}
    <p>${badge(status)} <span class="muted small">${[explanation(submission), earns].filter(Boolean).join(" · ")}</span></p>
    <div class="row">
      ${repeat(new Set([...likely, ...owners]), (key) => key, student)}
      <span class="field"><input list="students" aria-label=${words.other_student} placeholder=${words.other_student} @change=${add} /></span>
      ${box(words.own_row, chosen?.includes(key) === true, [key])}
      ${box(words.ignore, chosen?.length === 0, [])}
    </div>
  </div>`;
}
