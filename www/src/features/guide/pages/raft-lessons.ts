/**
 * The lessons' full pages (overview, exam, rules, end of a lesson), which replace the guide and the
 * stage.
 */
import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../../src/text/en/lessons.json" with { type: "json" };
import { counted, joined, say } from "../../../base/text/say.js";
import { errorText } from "../../../base/wasm/errors.js";
import { mayDeleteStorage } from "../../../cluster/ui/browser.js";
import { copyText } from "../../../cluster/ui/clipboard.js";
import { download } from "../../../cluster/ui/files/download.js";
import { Part } from "../../../cluster/ui/part.js";
import { retryButton } from "../../../cluster/ui/retry.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { lossyText } from "../../../model/input/file-text.js";
import type { State } from "../../../model/state/state.js";
import { ALL_CHAPTERS } from "../chapters/loading.js";
import type { GuidedController } from "../controller.js";
import { saveAllSolutions } from "../exercise/work-file.js";
import type { CoursePage } from "../guide-state.js";
import { columnStyles } from "../panel/column.css.js";
import { focusMainControl, isFocusFree, isFocusInCluster, pressArrow } from "../panel/focus.js";
import { examPage } from "./exam.js";
import { overview } from "./overview.js";
import { pictureStyles } from "./pictures.js";
import { practicePage, quizPage } from "./quiz.js";
import { lessonsStyles } from "./raft-lessons.css.js";
import { allRules, lessonEnd } from "./rules.js";
import { type Sheet, sheet } from "./sheet.js";

export class RaftLessons extends Part {
  declare controller: GuidedController;
  static override properties = {
    said: { state: true },
    undoForget: { state: true },
    asksForget: { state: true },
  };
  static override readonly draws = ["coursePage", "shipped"] as const;
  static override styles = [shared, columnStyles, pictureStyles, lessonsStyles];

  /** The status message about the user's last action. */
  declare private said: string | undefined;
  /** The reason why the lessons could not be downloaded. */
  #failure: string | undefined;
  /** Brings back what “Forget” has erased. */
  declare private undoForget: (() => void) | undefined;
  /** True while “Forget” asks what to do with the codes. */
  declare private asksForget: boolean;
  #rendered: CoursePage | undefined;
  /**
   * True if the focus was inside the `<raft-cluster>` when the current page (such as the exam) was
   * opened.
   */
  #hadFocus = false;

  constructor() {
    super();
    this.addEventListener(
      "keydown",
      (event) => this.controller.guide.ownsPage && pressArrow(this, event),
    );
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#hadFocus = isFocusInCluster(this);
    window.addEventListener("storage", this.#storedElsewhere);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    window.removeEventListener("storage", this.#storedElsewhere);
  }

  /** Shows the progress that another tab has made. */
  readonly #storedElsewhere = () => this.requestUpdate();

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    if (before.coursePage !== after.coursePage) {
      this.#hadFocus = isFocusInCluster(this);
      this.said = undefined;
      this.undoForget = undefined;
      this.asksForget = false;
    }
  }

  override async firstUpdated(): Promise<void> {
    await ALL_CHAPTERS.loadOrReport((error) => {
      this.controller.platform.resumeLanguage?.();
      this.#failure = say(words.not_loaded, { reason: errorText(error) });
      this.requestUpdate();
    });
    await this.controller.guide.school.load();
    this.requestUpdate();
  }

  override render() {
    const { coursePage } = this.controller.state;
    if (!this.controller.guide.school.isLoaded) {
      return html`<p class="loading" role="status">${this.#failure ?? words.loading} ${this.#failure && retryButton()}</p>`;
    }
    // Each page gets new elements, and so begins scrolled to its top.
    return coursePage ? keyed(coursePage, sheet(this.#sheetOf(coursePage))) : nothing;
  }

  override updated(): void {
    const { guide, state } = this.controller;
    if (guide.school.isLoaded && state.coursePage !== this.#rendered) {
      this.#rendered = state.coursePage;
      this.scrollTop = 0;
      if (this.#hadFocus || (guide.ownsPage && isFocusFree())) {
        void focusMainControl(this, true);
      }
    }
  }

  #sheetOf(page: CoursePage): Sheet {
    const { school, ownsPage } = this.controller.guide;
    switch (page.kind) {
      case "opening":
      case "lessons":
        return overview(school, this.#keeping());
      case "exam":
        return examPage(school, this.#keeping());
      case "rules":
        return allRules(school, ownsPage);
      case "quiz": {
        const rows = school.chapters[page.chapter]?.quiz;
        if (!rows) {
          return overview(school, this.#keeping());
        }
        return page.seed === undefined
          ? quizPage(school, page.chapter, rows)
          : practicePage(school, page.chapter, rows.length, page.seed);
      }
      case "end":
        return lessonEnd(school, page.chapter, ownsPage);
    }
  }

  get #progress() {
    return this.controller.guide.school.progress;
  }

  /** The solutions that the browser keeps, for each exercise and student number. */
  get #codes() {
    return this.controller.guide.homework.kept?.all ?? [];
  }

  /** Returns the controls that save, open and forget the progress. */
  #keeping() {
    const { isKept, hasSkippedAnswers, hasAdded } = this.#progress;
    const codes = this.#codes.length;
    const isEmpty =
      this.#progress.isEmpty && this.controller.guide.school.work.isEmpty && codes === 0;
    const advice = codes > 0 ? words.own_answers_kept_codes : words.own_answers_kept;
    const said = this.said ?? (hasAdded && words.progress_added);
    const hasLinks = this.controller.state.linkBase !== undefined;
    const kept = mayDeleteStorage() ? words.progress_may_be_deleted : words.progress_kept;
    const canUndo = this.undoForget !== undefined;
    return html`<div class="keeping" role="group" aria-label=${words.progress}>
      <output>${joined("sentences", [said, hasSkippedAnswers && advice])}</output>
      <p>${isKept ? kept : words.progress_not_kept}</p>
      <p class="links">
        <button class="link" @click=${this.#save}>${words.save}</button>
        ${hasLinks ? html`<button class="link" @click=${this.#copy}>${words.copy}</button>` : nothing}
        <label class="link">
          ${words.open}
          <input class="unseen" type="file" accept=".json,application/json" @change=${this.#open} />
        </label>
        <button id="forget" class="link" ?hidden=${isEmpty && !canUndo} @click=${canUndo ? this.#undo : this.#ask}>
          ${canUndo ? words.undo : words.forget}
        </button>
        ${hasAdded ? html`<button class="link" @click=${this.#undo}>${words.undo}</button>` : nothing}
      </p>
      ${this.asksForget && codes > 0 ? this.#question(codes) : nothing}
    </div>`;
  }

  #question(codes: number) {
    const { school, forgetting } = this.controller.guide;
    const save = () => {
      this.said = saveAllSolutions(this.#codes);
    };
    const cancel = ({ key }: KeyboardEvent) => key === "Escape" && this.#endQuestion();
    return html`<div class="question" role="group" aria-labelledby="codes" @keydown=${cancel}>
      <p id="codes">${counted(words.holds_codes, codes)}</p>
      <button @click=${save}>${words.save_codes}</button>
      <button @click=${() => this.#noteForgotten(forgetting.forget(), words.forgotten_codes)}>${words.forget_codes}</button>
      <button @click=${() => this.#noteForgotten(school.forget(), words.forgotten)}>${words.forget_progress}</button>
      <button @click=${() => this.#endQuestion()}>${words.cancel}</button>
    </div>`;
  }

  readonly #save = () => {
    this.said = download("raftarium-progress.json", "application/json", this.#progress.text);
  };

  readonly #copy = async () => {
    const link = `${this.controller.state.linkBase}#learn.${this.#progress.code}`;
    this.said = (await copyText(link)) ? words.copied : say(words.not_copied, { link });
  };

  readonly #open = async ({ target }: Event) => {
    const input = target as HTMLInputElement;
    const file = input.files?.[0];
    input.value = "";
    if (file) {
      const isRead = this.controller.guide.school.addProgress(await lossyText(file));
      this.controller.platform.resumeLanguage?.();
      this.said = say(isRead ? words.progress_read : words.not_progress, { file: file.name });
      this.undoForget = undefined;
      this.requestUpdate();
    }
  };

  readonly #ask = async () => {
    if (this.#codes.length === 0) {
      this.#noteForgotten(this.controller.guide.forgetting.forget(), words.forgotten);
      return;
    }
    this.asksForget = true;
    await this.updateComplete;
    const question = this.renderRoot.querySelector(".question");
    question?.scrollIntoView({ block: "nearest" });
    question?.querySelector("button")?.focus();
  };

  #noteForgotten(undo: () => void, said: string): void {
    this.undoForget = undo;
    this.said = said;
    this.#endQuestion();
  }

  #endQuestion(): void {
    this.asksForget = false;
    this.renderRoot.querySelector<HTMLElement>("#forget")?.focus();
  }

  readonly #undo = () => {
    if (this.undoForget) {
      this.undoForget();
    } else {
      this.#progress.undoAdding();
    }
    this.undoForget = undefined;
    this.said = words.restored;
  };
}
