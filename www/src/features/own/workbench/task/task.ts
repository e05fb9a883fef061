/** The task, the links to its lessons, and on demand its requirements, its hint and solution, or the reference. */
import { html, nothing } from "lit";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import ownWords from "../../../../../../src/text/en/own.json" with { type: "json" };
import words from "../../../../../../src/text/en/stages.json" with { type: "json" };
import workbenchWords from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { sentenceCase } from "../../../../base/text/names.js";
import { say } from "../../../../base/text/say.js";
import {
  LESSONS,
  neighbourOf,
  numberOf,
  type Stage,
  titleOf,
} from "../../../../base/text/stage-names.js";
import { manual } from "../../../../cluster/ui/manual.js";
import { setWayBack } from "../../../../cluster/ui/way-back.js";
import { solutionOf } from "../../replicas/solutions.js";
import type { Opened } from "../code/opened.js";
import { awayIcon } from "../icons.js";
import { reference } from "./reference.js";

/** A stage's text as HTML. `packaging/words.mjs` makes it, and refuses raw HTML and links. */
interface StageText {
  readonly task: string;
  readonly hint: string;
}

const TEXTS = import.meta.glob<StageText>(
  "../../../../../../src/extras/judge/text/en/stages/*.md",
  {
    eager: true,
    import: "default",
  },
);

export type Section = "rules" | "hint" | "functions";

interface Task {
  readonly opened: Opened;
  /** The description of the code, with a puzzle's hints. */
  readonly about: unknown;
  readonly settings: unknown;
  /** The section that is unfolded. */
  readonly section: Section | undefined;
  unfold(section: Section | undefined): void;
  /** Puts the solution of this stage, or of the previous stage, into the editor. */
  openSolution(solved: Stage): void;
}

export function task({
  opened: { stage, name, kind, example },
  about,
  settings,
  section,
  unfold,
  openSolution,
}: Task) {
  const text = TEXTS[`../../../../../../src/extras/judge/text/en/stages/${stage}.md`];
  const previous = stage && neighbourOf(stage, -1);
  const openOwn =
    stage &&
    solutionOf(stage) &&
    html`<button @click=${() => openSolution(stage)}>${words.open_solution}</button>`;
  const openPrevious =
    previous &&
    solutionOf(previous) &&
    html`<button @click=${() => openSolution(previous)}>${say(words.open_previous, { number: numberOf(previous) })}</button>`;
  const hasSkipped = previous && kind === "example" && example === "skeleton";
  const offers = [openOwn, hasSkipped ? undefined : openPrevious];
  const toggle = (own: Section) =>
    html`<button class="link" aria-expanded=${own === section} @click=${() => unfold(own === section ? undefined : own)}>${words[own]}</button>`;
  return html`<section class="task" aria-labelledby="stage">
    <h2 id="stage" tabindex="-1">${stage ? titleOf(stage) : name}</h2>
    ${stage && html`<p class="goal">${words[`${stage}_goal`]} ${lessons(stage)}</p>`} ${about} ${stage ? nothing : settings}
    ${hasSkipped ? html`<p class="muted">${words.builds_on}</p>${openPrevious}` : nothing}
    <div class="sections row">${stage && [toggle("rules"), toggle("hint")]} ${toggle("functions")}</div>
    ${
      stage &&
      html`<div class="rules" ?hidden=${section !== "rules"}>${unsafeHTML(text?.task)} ${settings}</div>
        <div class="help" ?hidden=${section !== "hint"}>
          <div class="hints">${unsafeHTML(text?.hint)}</div>
          ${offers}
          ${offers.some(Boolean) ? html`<p class="muted">${words.code_stays}</p>` : nothing}
        </div>`
    }
    <div class="reference" ?hidden=${section !== "functions"}>${reference} ${manual("own", ownWords.more_in_manual)}</div>
  </section>`;
}

/** Renders the first `shown` hints of a puzzle, and the button for the next. The last hint is the solution. */
export function puzzleHints(
  hints: readonly string[],
  shown: number,
  isSolved: boolean,
  show: (count: number) => void,
) {
  if (hints.length === 0) {
    return nothing;
  }
  if (isSolved) {
    return html`<div class="hints"><p>${hints.at(-1)}</p></div>`;
  }
  const left = hints.length - shown;
  return html`<div class="hints">
    <div aria-live="polite">${hints.slice(0, shown).map((hint) => html`<p>${hint}</p>`)}</div>
    <button @click=${() => show(left === 0 ? 0 : shown + 1)}>${[ownWords.hide_hints, ownWords.solution][left] ?? ownWords.hint}</button>
  </div>`;
}

function lessons(stage: Stage) {
  const label = say(workbenchWords.back_to_stage, { title: titleOf(stage) });
  const leave = () => setWayBack({ href: location.hash, label, note: workbenchWords.lesson_names });
  return LESSONS[stage].map(
    (number) =>
      html`<a class="away" href="#learn.lesson-${number}" @click=${leave}>${sentenceCase(say(words.lesson, { number }))}${awayIcon}</a>`,
  );
}
