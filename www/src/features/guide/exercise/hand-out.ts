/** The ways to hand out a finished exercise, and to grade it. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import type { Lesson } from "../../../../pkg/raftarium.js";
import { shown } from "../../../base/text/say.js";
import { snippet } from "../../../base/text/snippets.js";
import { fallbackPicture } from "../../../cluster/stage/picture.js";
import { download } from "../../../cluster/ui/files/download.js";
import { linkIcon, nextIcon, saveIcon } from "../../../cluster/ui/icons.js";
import type { Controller } from "../../../model/core/controller.js";
import { fragmentOf } from "./exercise.js";

interface Finished {
  /** The text of the exercise's file. */
  readonly text: string;
  readonly title: string;
  /** True if this version of the exercise was saved for Hugo. */
  readonly isSaved: boolean;
  onSaved(): void;
  onTry(text: string): void;
}

export function handOut(controller: Controller, exercise: Finished) {
  const { text, title, onTry } = exercise;
  const { run, sharing } = controller;
  const fragment = fragmentOf(text);
  // Students can open a link only if the page is served over HTTP. Only then are the script and the
  // npm archive available next to the page.
  const site = sharing.base?.startsWith("http") ? sharing.base : undefined;
  const save = () => controller.say(download("exercise.json", "application/json", text));
  const select = (event: Event) => (event.target as HTMLInputElement).select();
  const { steps }: Lesson = JSON.parse(text);
  return html`<div class="buttons">
      <button class="primary" @click=${() => onTry(text)}>${words.try} ${nextIcon}</button>
      <button @click=${save}>${saveIcon} ${words.save}</button>
      ${
        site && fragment
          ? html`<button @click=${() => sharing.copy(`${site}#${fragment}`)}>${linkIcon} ${words.copy_link}</button>`
          : nothing
      }
    </div>
    ${steps.some(({ task }) => task?.solution?.length) ? html`<p class="next">${words.has_solution}</p>` : nothing}
    ${sharing.base !== undefined && !site ? html`<p class="next">${words.no_site}</p>` : nothing}
    ${sharing.base === undefined ? nothing : html`<p class="next">${words.grade_in_page}</p>`}
    ${fragment === undefined ? html`<p>${words.too_long}</p>` : nothing}
    <details>
      <summary>${words.more_ways}</summary>
      ${site && fragment ? html`<div class="buttons">${hugoButton(controller, exercise, shortcode(site, fragment))}</div>` : nothing}
      <label class="next">
        ${words.grade}
        <input readonly .value=${gradeCommand(site, fragment)} @focus=${select} />
      </label>
      ${
        fragment === undefined
          ? nothing
          : html`<raft-snippet
              .controller=${controller}
              .embedding=${{ link: `#${fragment}`, about: title, picture: run && fallbackPicture(run, controller.state, title) }}
            ></raft-snippet>`
      }
    </details>`;
}

function hugoButton(controller: Controller, { title, isSaved, onSaved }: Finished, text: string) {
  const name = shortcodeName(title);
  const save = () => {
    controller.say(download(`${name}.html`, "text/html", text));
    onSaved();
  };
  const code = (text: string) => html`<code>${text}</code>`;
  const how = {
    file: code(`${name}.html`),
    folder: code("layouts/shortcodes"),
    call: code(`{{< ${name} >}}`),
  };
  return html`<button @click=${save}>${saveIcon} ${words.hugo}</button>
    <p aria-live="polite">${isSaved ? shown(words.hugo_how, how) : nothing}</p>`;
}

/**
 * Returns the shell command that grades the students' codes. If the exercise fits into a link, the
 * command contains that link and needs no exercise file.
 */
function gradeCommand(site: string | undefined, fragment: string | undefined): string {
  // npm 12 refuses the address of an archive without this flag.
  const program = site ? `npx --allow-remote=all ${new URL("raftarium.tgz", site)}` : "raftarium";
  const exercise = fragment === undefined ? "exercise.json" : `"${site ?? ""}#${fragment}"`;
  return `${program} grade codes.txt --exercise ${exercise}`;
}

/**
 * Returns a Hugo shortcode that embeds the exercise. Unlike HTML in Markdown, a shortcode needs no
 * Hugo setting. The grading command is in a template comment, which Hugo omits from the page.
 */
function shortcode(site: string, fragment: string): string {
  const script = new URL("raftarium.js", site).href;
  const code = snippet("html", { link: `#${fragment}`, script });
  return `{{/* ${words.grade}\n${gradeCommand(site, fragment)}\n*/}}\n${code}`;
}

function shortcodeName(title: string): string {
  const parts = title.toLowerCase().match(/[a-z\d]+/g) ?? ["exercise"];
  return ["raft", ...parts.slice(0, 4)].join("-");
}
