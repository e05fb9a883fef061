/** The table of logs that closes a lesson as a quiz, and the further tables of “More practice”. */
import { html } from "lit";
import guideWords from "../../../../../src/text/en/guide.json" with { type: "json" };
import words from "../../../../../src/text/en/lessons.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Guesses } from "../../authoring/logs/answers.js";
import { practiceTable } from "../../authoring/logs/practice.js";
import { stepsIn } from "../chapters/outline.js";
import type { School } from "../chapters/school.js";
import { bigButton } from "../panel/big-button.js";
import { head, lessonHead, practiceLabel } from "../panel/whereabouts.js";
import { backRow, type Sheet } from "./sheet.js";

export function quizPage(school: School, chapter: number, rows: readonly string[]): Sheet {
  const press = () => school.openRule(chapter);
  return {
    head: lessonHead(school, chapter, stepsIn(school.sectionsOf(chapter))),
    words: html`<h2>${words.quiz_title}</h2>
      <p>${words.quiz_about}</p>`,
    buttons: html`${bigButton({ label: guideWords.next, look: "forward", press })}
      ${backRow(() => school.openLastStep(chapter))}`,
    main: table(school, chapter, undefined, rows),
  };
}

export function practicePage(
  school: School,
  chapter: number,
  replicas: number,
  seed: number,
): Sheet {
  const press = () => school.openPage({ kind: "quiz", chapter, seed: seed + 1 });
  return {
    head: head(school, practiceLabel(chapter)),
    words: html`<h2>${say(words.table_number, { number: String(seed) })}</h2>
      <p>${words.quiz_about}</p>`,
    buttons: html`${bigButton({ label: words.another_table, look: "forward", press })}
      ${backRow(() => school.openPage({ kind: "end", chapter }))}`,
    main: table(school, chapter, seed, practiceTable(replicas, seed)),
  };
}

function table(school: School, chapter: number, seed: number | undefined, rows: readonly string[]) {
  const keep = (guesses: Guesses) => school.keepGuesses(chapter, seed, guesses);
  return html`<raft-logs quiz .firstGuesses=${school.guessesAt(chapter, seed)} .onGuess=${keep}>${rows.join("\n")}</raft-logs>`;
}
