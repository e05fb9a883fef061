/** Shows the exam results of a class. They are not sent or stored, and the teacher's own progress is not changed. */

import { css, html, LitElement, nothing } from "lit";
import words from "../../../../src/text/en/lessons.json" with { type: "json" };
import teacherWords from "../../../../src/text/en/teachers.json" with { type: "json" };
import { counted, say } from "../../base/text/say.js";
import { anyLanguage } from "../../cluster/ui/any-language.js";
import { download } from "../../cluster/ui/files/download.js";
import type { NamedFile } from "../../cluster/ui/files/drops.js";
import { picker } from "../../cluster/ui/files/pickers.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import { examThemes } from "../guide/chapters/chapters.js";
import { themesAsked } from "../guide/chapters/outline.js";
import { type Addition, additionList, withFiles } from "./additions.js";
import {
  askedIn,
  compared,
  type HandedIn,
  type Person,
  peopleCsv,
  peopleIn,
  percentRight,
  readClass,
  rightIn,
  themesCsv,
  took,
  withAll,
} from "./class.js";
import { room } from "./teachers.css.js";

export class RaftClass extends anyLanguage(LitElement) {
  static override properties = {
    additions: { state: true },
    pasted: { state: true },
    notice: { state: true },
    said: { state: true },
  };
  readonly #themes = examThemes();
  declare private additions: readonly Addition[];
  /** The results in each addition, once it has been read. */
  readonly #read = new WeakMap<Addition, HandedIn>();
  declare private pasted: HandedIn | undefined;
  /** The sentence about the files that the latest ones have replaced. */
  declare private notice: string | undefined;
  declare private said: string;

  static override styles = [
    shared,
    room,
    css`
      :host {
        max-width: 46rem;
      }
      .card,
      table,
      details,
      p,
      .save {
        margin-block-end: 1rem;
      }
      th,
      td {
        padding-block: 0.375rem;
      }
      caption {
        padding-block: 0.5rem 0.25rem;
        font-weight: 650;
        text-align: start;
      }
      td + td,
      th + th {
        white-space: nowrap;
        text-align: end;
      }
    `,
  ];

  constructor() {
    super();
    this.additions = [];
    this.said = "";
  }

  /** Adds the results in these files. */
  async take(files: readonly NamedFile[]): Promise<void> {
    const { additions, notice } = withFiles(this.additions, files);
    this.additions = additions;
    this.notice = notice;
    const unread = additions.filter((addition) => !this.#read.has(addition));
    await Promise.all(
      unread.map(async (addition) => this.#read.set(addition, await readClass(addition.files))),
    );
    this.requestUpdate();
  }

  readonly #keep = (additions: readonly Addition[]) => {
    this.additions = additions;
    this.notice = undefined;
    this.renderRoot.querySelector<HTMLElement>(".add button")?.focus();
  };

  override render() {
    const all = [...this.additions.map((it) => this.#read.get(it)), this.pasted].filter(
      (it) => it !== undefined,
    );
    const people = all.flatMap((it) => it.people);
    const leftOut = all.flatMap((it) => it.leftOut);
    const take = (files: NamedFile[]) => this.take(files);
    return html`<p class="about">${words.class_about}</p>
      <div class="card">
        ${this.additions.length > 0 ? additionList(this.additions, this.#keep) : nothing}
        <div class="row add">
          ${picker("files", teacherWords.choose_files, take)} ${picker("folder", teacherWords.choose_folder, take)}
        </div>
        <label class="field">${words.class_paste} <textarea name="list" rows="3" @input=${this.#paste}></textarea></label>
      </div>
      ${this.notice ? html`<p class="problem" role="alert">${this.notice}</p>` : nothing}
      ${leftOut.length === 0 ? nothing : leftOutText(leftOut)}
      ${people.length === 0 ? nothing : this.#results(people)}
      <output>${this.said}</output>`;
  }

  #results(people: readonly Person[]) {
    const those = compared(people);
    const both = those.every((person) => took(person, "before") && took(person, "after"));
    const percent = (when: "before" | "after", questions: readonly number[]) => {
      const percent = percentRight(those, when, questions);
      return percent === undefined ? "" : say(words.percent, { percent });
    };
    const themes = themesAsked(
      this.#themes,
      people.flatMap(({ before, after }) => [before, after]),
    );
    const all = withAll(themes);
    const whole = all.at(-1)?.questions ?? [];
    const heads = html`<th scope="col">${words.before}</th><th scope="col">${words.after}</th>`;
    return html`<table>
        <caption>
          ${both ? counted(words.class_both, those.length) : counted(words.class_any, those.length)}
        </caption>
        <thead>
          <tr><th scope="col">${words.theme}</th>${heads}</tr>
        </thead>
        <tbody>
          ${all.map(
            ({ title, questions }) => html`<tr>
              <td>${title}</td>
              <td>${percent("before", questions)}</td>
              <td>${percent("after", questions)}</td>
            </tr>`,
          )}
        </tbody>
      </table>
      ${
        those.length === people.length
          ? nothing
          : html`<p>${counted(words.class_rest, people.length - those.length)}</p>`
      }
      <details>
        <summary>${words.by_person}</summary>
        <table>
          <thead>
            <tr><th scope="col">${words.person}</th>${heads}</tr>
          </thead>
          <tbody>
            ${people.map((person) => {
              const right = (when: "before" | "after") =>
                took(person, when)
                  ? say(words.of, {
                      right: rightIn(person[when], whole),
                      whole: askedIn(person, when, whole),
                    })
                  : "";
              return html`<tr>
                <td>${person.name}</td>
                <td>${right("before")}</td>
                <td>${right("after")}</td>
              </tr>`;
            })}
          </tbody>
        </table>
      </details>
      <div class="save row">
        <button @click=${() => this.#save("raftarium-themes.csv", themesCsv(people, themes))}>
          ${words.save_themes}
        </button>
        <button @click=${() => this.#save("raftarium-people.csv", peopleCsv(people, themes))}>
          ${words.save_people}
        </button>
      </div>`;
  }

  #save(name: string, text: string): void {
    this.said = download(name, "text/csv", text);
  }

  readonly #paste = ({ target }: Event) => {
    this.pasted = peopleIn((target as HTMLTextAreaElement).value);
  };
}

function leftOutText(leftOut: readonly string[]) {
  return html`<p>${say(words.class_left_out, { number: leftOut.length })}</p>
    <ul class="muted left-out">
      ${leftOut.map((it) => html`<li>${it}</li>`)}
    </ul>`;
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-class": RaftClass;
  }
}
