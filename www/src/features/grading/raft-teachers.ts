/**
 * `<raft-teachers>`: the page “For teachers”. The address selects one of its four tabs (rooms):
 * grading, ready exercises, making an exercise, or exam results.
 */

import { html, LitElement, nothing } from "lit";
import words from "../../../../src/text/en/teachers.json" with { type: "json" };
import { anyLanguage } from "../../cluster/ui/any-language.js";
import type { NamedFile } from "../../cluster/ui/files/drops.js";
import { manual, siteLink } from "../../cluster/ui/manual.js";
import { palette, shared } from "../../cluster/ui/styles/shared.css.js";
import { RaftClass } from "./raft-class.js";
import { RaftGrades } from "./raft-grades.js";
import { RaftGrading } from "./raft-grading.js";
import { RaftReady } from "./raft-ready.js";
import { frame, room } from "./teachers.css.js";

const ROOMS = {
  "#teachers": words.room_grade,
  "#teachers.ready": words.room_ready,
  "#teachers.exercise": words.room_exercise,
  "#teachers.exam": words.room_exam,
} as const;
type Room = keyof typeof ROOMS;

const ELEMENTS = {
  "raft-class": RaftClass,
  "raft-grades": RaftGrades,
  "raft-grading": RaftGrading,
  "raft-ready": RaftReady,
};

export class RaftTeachers extends anyLanguage(LitElement) {
  static override properties = { theme: { reflect: true }, room: { state: true } };
  declare theme: "light" | "dark" | undefined;
  declare private room: Room;

  static override styles = [shared, palette, room, frame];

  static define(): void {
    for (const [name, element] of Object.entries({ ...ELEMENTS, "raft-teachers": RaftTeachers })) {
      if (!customElements.get(name)) {
        customElements.define(name, element);
      }
    }
  }

  constructor() {
    super();
    this.room = roomOf(location.hash);
    window.addEventListener("popstate", () => {
      this.room = roomOf(location.hash);
    });
  }

  /** Passes dropped files to the exam's table if it is shown, and otherwise to grading. */
  async take(files: readonly NamedFile[]): Promise<void> {
    await this.updateComplete;
    if (this.room === "#teachers.exam") {
      await this.renderRoot.querySelector("raft-class")?.take(files);
    } else {
      location.hash = "#teachers";
      await this.renderRoot.querySelector("raft-grading")?.take(files);
    }
  }

  readonly #gradeReady = async ({ detail: file }: CustomEvent<File>) => {
    location.hash = "#teachers";
    this.renderRoot.querySelector<HTMLElement>("nav a")?.focus();
    await this.renderRoot.querySelector("raft-grading")?.take([{ name: file.name, file }]);
  };

  override render() {
    const link = ([href, label]: [string, string]) =>
      html`<a href=${href} aria-current=${href === this.room ? "page" : nothing}>${label}</a>`;
    return html`<div class="page">
      <h2>${words.title}</h2>
      <p class="row lecturing">${manual("cluster", words.embedding)} ${siteLink("examples/store/", words.separate_nodes)}</p>
      <nav aria-label=${words.rooms}>${Object.entries(ROOMS).map(link)}<a href="#story">${words.room_story}</a><a href="#course">${words.room_course}</a></nav>
      <raft-grading ?hidden=${this.room !== "#teachers"}></raft-grading>
      ${this.room === "#teachers.ready" ? html`<raft-ready @raft-grade=${this.#gradeReady}></raft-ready>` : nothing}
      <div ?hidden=${this.room !== "#teachers.exercise"}>${exerciseSteps()}</div>
      <raft-class ?hidden=${this.room !== "#teachers.exam"}></raft-class>
      ${manualLinks()}
    </div>`;
  }
}

function roomOf(hash: string): Room {
  return hash in ROOMS ? (hash as Room) : "#teachers";
}

function exerciseSteps() {
  const steps = [
    [words.exercise_solve, words.exercise_solve_how],
    [words.exercise_describe, words.exercise_describe_how],
    [words.exercise_hand_out, words.exercise_hand_out_how],
  ];
  return html`<p class="about">${words.exercise_about}</p>
    <ol class="cards">
      ${steps.map(
        ([title, text], index) => html`<li class="card">
          <h3><span class="step">${index + 1}</span> ${title}</h3>
          <p>${text}</p>
        </li>`,
      )}
    </ol>
    <p><a class="button" href="?scenario=first-election" target="_blank">${words.exercise_start}</a></p>
    <p class="muted">${words.exercise_practice}</p>`;
}

function manualLinks() {
  const links = [
    manual("teachers", words.manual_teaching),
    manual("grading#a-study-in-an-hour", words.manual_study),
  ];
  return links.includes(nothing)
    ? nothing
    : html`<p class="manual row"><span class="muted">${words.manual}</span> ${links}</p>`;
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-teachers": RaftTeachers;
  }
}
