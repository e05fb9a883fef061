/** The ways to hand out a finished exercise, and to grade it. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import status from "../../../../../src/text/en/status.json" with { type: "json" };
import type { Lesson } from "../../../../pkg/raftarium.js";
import { shown } from "../../../base/text/say.js";
import { snippet } from "../../../base/text/snippets.js";
import { fallbackPicture } from "../../../cluster/stage/picture.js";
import { copyText } from "../../../cluster/ui/clipboard.js";
import { download } from "../../../cluster/ui/files/download.js";
import { linkIcon, nextIcon, saveIcon } from "../../../cluster/ui/icons.js";
import type { Controller } from "../../../model/controller.js";
import { fragmentOf } from "./exercise.js";

/** The outcome of a button, with the link if the teacher must copy it by hand. */
export interface Said {
  readonly text: string;
  readonly link?: string;
}

interface Finished {
  /** The text of the exercise's file. */
  readonly text: string;
  readonly title: string;
  /** True while the exercise is tried with many student numbers, which may still change it. */
  readonly isWaiting: boolean;
  readonly said: Said | undefined;
  onSaid(said: Said): void;
  /** Called when the teacher copies or saves the exercise. */
  onHandOut(): void;
  /** True if this version of the exercise was saved for Hugo. */
  readonly isSaved: boolean;
  onSaved(): void;
  onTry(text: string): void;
  /** Ends the trial, and gives all students one cluster. */
  onSkip(): void;
}

export function handOut(controller: Controller, exercise: Finished) {
  const { text, title, isWaiting, said, onSaid, onHandOut, onTry, onSkip } = exercise;
  const { run, linkBase } = controller.state;
  const fragment = fragmentOf(text);
  // Students can open a link only if the page is served over HTTP. Only then are the script and the
  // npm archive available next to the page.
  const site = linkBase?.startsWith("http") ? linkBase : undefined;
  const say = (text: string) => {
    onHandOut();
    onSaid({ text });
  };
  const save = () => say(download("exercise.json", "application/json", text));
  const copy = async () => {
    onHandOut();
    const link = `${site}#${fragment}`;
    const isCopied = await copyText(link);
    onSaid(isCopied ? { text: status.link_copied } : { text: words.copy_by_hand, link });
  };
  const select = (event: Event) => (event.target as HTMLInputElement).select();
  const { steps }: Lesson = JSON.parse(text);
  return html`<div class="buttons">
      <button class="primary" ?disabled=${isWaiting} @click=${() => onTry(text)}>${words.try} ${nextIcon}</button>
      <button ?disabled=${isWaiting} @click=${save}>${saveIcon} ${words.save}</button>
      ${
        site && fragment
          ? html`<button ?disabled=${isWaiting} @click=${copy}>${linkIcon} ${words.copy_link}</button>`
          : nothing
      }
      ${isWaiting ? html`<button @click=${onSkip}>${words.skip_trial}</button>` : nothing}
    </div>
    ${steps.some(({ task }) => task?.solution?.length) ? html`<p class="next">${words.has_solution}</p>` : nothing}
    ${linkBase !== undefined && !site ? html`<p class="next">${words.no_site}</p>` : nothing}
    ${linkBase === undefined ? nothing : html`<p class="next">${words.grade_in_page}</p>`}
    ${fragment === undefined ? html`<p>${words.too_long}</p>` : nothing}
    <details @focusin=${(event: Event) => (event.target as Element).localName !== "summary" && onHandOut()}>
      <summary>${words.more_ways}</summary>
      ${isWaiting ? html`<p>${words.after_trial}</p>` : moreWays()}
    </details>
    <div class="said" aria-live="polite">${said ? html`<p>${said.text}</p>` : nothing}${
      said?.link
        ? html`<input readonly aria-label=${words.copy_link} .value=${said.link} @focus=${select} />`
        : nothing
    }</div>`;

  function moreWays() {
    return html`
      ${site && fragment ? html`<div class="buttons">${hugoButton(exercise, shortcode(site, fragment), say)}</div>` : nothing}
      <label class="next">
        ${words.grade}
        <input readonly .value=${gradeCommand(site, fragment)} @focus=${select} />
      </label>
      ${
        fragment === undefined
          ? nothing
          : html`<raft-snippet
              .controller=${controller}
              .say=${say}
              .embedding=${{ link: `#${fragment}`, about: title, picture: run && fallbackPicture(run, controller.state, title) }}
            ></raft-snippet>`
      }`;
  }
}

function hugoButton(
  { title, isSaved, onSaved }: Finished,
  text: string,
  say: (text: string) => void,
) {
  const name = shortcodeName(title);
  const save = () => {
    say(download(`${name}.html`, "text/html", text));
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
