/** The card that closes each lesson, and the page on which the ten cards add up to Raft's rules. */
import { html, nothing } from "lit";
import guideWords from "../../../../../src/text/en/guide.json" with { type: "json" };
import words from "../../../../../src/text/en/lessons.json" with { type: "json" };
import stageWords from "../../../../../src/text/en/stages.json" with { type: "json" };
import { say, shown, translated } from "../../../base/text/say.js";
import { space } from "../../../base/text/spacing.js";
import { addressOf, STAGE_AFTER_LESSON, titleOf } from "../../../base/text/stage-names.js";
import { type Chapter, ESSENTIALS, EXAM } from "../chapters/course.js";
import type { School } from "../chapters/school.js";
import { type BigButton, bigButton } from "../panel/big-button.js";
import { head, lessonHead } from "../panel/whereabouts.js";
import { picture } from "./pictures.js";
import { backRow, type Sheet } from "./sheet.js";

const PAPER = "https://raft.github.io/raft.pdf";
const THESIS = "https://github.com/ongardie/dissertation";

/**
 * Returns the last screen of a lesson, with the rule card. On Raftarium's own page, it also links
 * to the lesson's stage of the programming exercise, if there is one. Other pages have no workbench
 * for that.
 */
export function lessonEnd(school: School, chapter: number, ownsPage: boolean): Sheet {
  const { progress, chapters } = school;
  const isDone = progress.isDone(chapter);
  const lastTask = isDone ? undefined : school.tasksOf(chapter).at(-1);
  const back = () =>
    chapters[chapter]?.quiz
      ? school.openPage({ kind: "quiz", chapter })
      : school.openLastStep(chapter);
  const next = chapters[chapter + 1];
  const stage = ownsPage ? STAGE_AFTER_LESSON.get(chapter + 1) : undefined;
  const stageLink = stage && html`<a href=${addressOf(stage)}>${titleOf(stage)}</a>`;
  return {
    head: lessonHead(school, chapter),
    words: html`<h2>${say(isDone ? words.lesson_done : words.end_of_lesson, { number: chapter + 1 })}</h2>
      ${isDone ? nothing : html`<p>${words.to_complete}</p>`}
      ${chapter + 1 === ESSENTIALS ? html`<p>${words.essentials_over}</p>` : nothing}
      <p>${guideWords.next_is}${space()}<b>${translated(next?.title ?? "")}</b></p>`,
    buttons: html`${bigButton(afterLesson(school, chapter))}${backRow(back)}`,
    note: html`<p class="links">
      ${lastTask ? html`<button class="link" @click=${() => school.openAfresh(lastTask)}>${words.try_last_task}</button>` : nothing}
      <button class="link" @click=${() => school.openPage({ kind: "rules" })}>${words.all_rules}</button>
    </p>
      ${practice(school, chapter)}
      ${stageLink ? html`<p>${shown(stageWords.after_lesson, { link: stageLink })}</p>` : nothing}`,
    main: html`<div class="single">
      ${ruleCard(chapters[chapter], chapter)}
      <p class="muted source">${sources()}</p>
    </div>`,
  };
}

function afterLesson(school: School, chapter: number): BigButton {
  return chapter + 1 < EXAM
    ? { label: words.next_lesson, look: "forward", press: () => school.resume(chapter + 1) }
    : { label: words.take_exam, look: "forward", press: () => school.openPage({ kind: "exam" }) };
}

/**
 * Returns the page that shows the rule cards of all ten lessons. On Raftarium's own page, it also
 * links to the workbench.
 */
export function allRules(school: School, ownsPage: boolean): Sheet {
  return {
    head: head(school, words.all_lessons),
    words: html`<h2>${words.rules}</h2>
      <p>${words.rules_about}</p>
      <p class="muted small">${sources()}</p>`,
    buttons: bigButton({
      label: guideWords.to_the_lessons,
      press: () => school.openPage({ kind: "lessons" }),
    }),
    note: ownsPage
      ? html`<p>${shown(words.write_your_own, { link: html`<a href="#own.stage">${words.your_own_raft}</a>` })}</p>`
      : nothing,
    main: html`<div class="rules">${school.chapters.slice(0, EXAM).map(ruleCard)}</div>`,
  };
}

function ruleCard(lesson: Chapter | undefined, chapter: number) {
  const { title = lesson?.title, lines = [lesson?.about], section, thesis } = lesson?.rule ?? {};
  return html`<article class="rule">
    <header>
      ${picture(chapter)}
      <div>
        <p class="muted">
          ${say(words.rule_of_lesson, { number: chapter + 1 })} ${section ? html`· ${sectionLinks(section, thesis)}` : nothing}
        </p>
        <h3>${translated(title ?? "")}</h3>
      </div>
    </header>
    <ol>
      ${lines.map((line) => html`<li>${translated(line ?? "")}</li>`)}
    </ol>
  </article>`;
}

/** Links a rule's sections in the paper, and those in the thesis if it has any. */
function sectionLinks(section: string, thesis: string | undefined) {
  const paper = link(PAPER, translated(section));
  return thesis
    ? shown(words.both_sections, { paper, thesis: link(THESIS, translated(thesis)) })
    : paper;
}

/** Names the paper and the thesis that the sections refer to. */
function sources() {
  return shown(words.sources, {
    paper: link(PAPER, words.paper_title),
    thesis: link(THESIS, words.thesis),
  });
}

function link(address: string, label: string) {
  return html`<a href=${address} target="_blank" rel="noopener">${label}</a>`;
}

/** Lists the tasks that repeat a lesson's subject. */
function practice(school: School, chapter: number) {
  const links = school.practiceOf(chapter).map(({ part }) => {
    const source = school.chapters[chapter]?.parts[part];
    return html`<button class="link" @click=${() => school.open({ chapter, part })}>
      ${typeof source === "string" ? source : translated(source?.title ?? "")}${school.progress.has({ chapter, part }) ? " ✓" : ""}
    </button>`;
  });
  if (school.chapters[chapter]?.quiz) {
    links.push(
      html`<button class="link" @click=${() => school.openPage({ kind: "quiz", chapter, seed: 1 })}>${words.more_tables}</button>`,
    );
  }
  return links.length === 0
    ? nothing
    : html`<div><b>${words.more_practice}</b><p class="links">${links}</p></div>`;
}
