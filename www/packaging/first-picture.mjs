// Writes the first picture into the page: one computer that the visitor can crash, which needs no WebAssembly.
// Its value comes from the first part of lesson 1, which follows it.

import { resolve } from "node:path";
import { build } from "vite";
import { BUNDLER_CHECKS } from "./constants.mjs";
import { compile, languageCodes } from "./languages/catalogue.mjs";
import { SECTIONS, sectionOf } from "./languages/parts.mjs";
import { languages } from "./languages/plugin.mjs";
import { ROOT, read } from "./languages/sources.mjs";
import { escaped, words } from "./words.mjs";

/** The place in `index.html` where the picture goes. */
const MARKER = "<!-- first picture -->";
const SCRIPT = "first-picture.js";

/** The learner's sign, as in `picture/paint/marks/shapes.ts`. */
const PERSON = "M-.45,-.5 a.45,.45 0 0 0 .9,0 a.45,.45 0 0 0 -.9,0 M-.9,.95 a.9,.8 0 0 1 1.8,0 z";

/**
 * Adds the first picture and its script to the page. In the site, the script is a file of its own, because
 * a strict content security policy forbids inline scripts. `inline` is for the page that is one file.
 *
 * @param {{ inline?: boolean }} [options]
 * @returns {import("vite").Plugin}
 */
export function firstPicture({ inline = false } = {}) {
  return {
    name: "raftarium:first-picture",
    async renderStart() {
      if (!inline) {
        this.emitFile({ type: "asset", name: SCRIPT, source: await earlyScript(inline) });
      }
    },
    transformIndexHtml: {
      order: "post",
      async handler(html, { bundle = {}, path }) {
        // The development server passes its other pages through here too.
        if (path !== "/" && path !== "/index.html") {
          return html;
        }
        if (!html.includes(MARKER)) {
          throw new Error(`index.html has no ${MARKER}`);
        }
        const file = Object.values(bundle).find(
          (output) => output.type === "asset" && output.names.includes(SCRIPT),
        );
        const script = file
          ? `<script src="./${file.fileName}"></script>`
          : `<script>${await earlyScript(inline)}</script>`;
        const page = html
          .replace(MARKER, () => script + pictureMarkup())
          .replace("<!-- languages -->", () => languageCodes().map(option).join(""));
        return inline ? withMainScriptLast(page) : page;
      },
    },
  };
}

/** Compiles `early.ts` into a classic script. */
async function earlyScript(/** @type {boolean} */ inline) {
  const built = await build({
    configFile: false,
    logLevel: "warn",
    plugins: [words(), languages(inline ? "single" : "site")],
    build: {
      // Browsers that can't parse the main script must still run this one, which says so.
      target: "es2015",
      write: false,
      rolldownOptions: { checks: BUNDLER_CHECKS },
      lib: {
        entry: resolve(ROOT, "www/src/app/site/first-picture/early.ts"),
        formats: ["iife"],
        name: "firstPicture",
      },
    },
  });
  const [bundle] = [built].flat();
  if (!bundle || !("output" in bundle)) {
    throw new Error("early.ts was not compiled");
  }
  return bundle.output[0].code;
}

/** Moves the main script to the end. In one file it is megabytes long, and the picture must not wait for it. */
function withMainScriptLast(/** @type {string} */ html) {
  const [tag = ""] = /<script type="module"[^>]*><\/script>/.exec(html) ?? [];
  return html.replace(tag, "").replace("</body>", () => `${tag}</body>`);
}

/** Returns the markup of the picture, which `first-picture.css` lays out and `early.ts` brings to life. */
function pictureMarkup() {
  const {
    title,
    order: [number],
    parts,
  } = read("src/runs/lesson/chapters/01.json");
  /** @type {{ do: { request?: { operation: { put: { key: string, value: string } } } } }[]} */
  const actions = parts[number - 1].recording.scenario.actions;
  const put = actions.map((action) => action.do.request?.operation.put).find(Boolean);
  if (!put) {
    throw new Error("The first picture needs a put in the first part of lesson 1.");
  }
  const [key, value] = [escaped(put.key), escaped(`${put.key} = ${put.value}`)];
  const say = (/** @type {string} */ name, subject = "opening") =>
    `<span data-say="${subject}.${name}">${english(name, subject)}</span>`
      .replace("{value}", `<b data-value="value">${value}</b>`)
      .replace("{key}", `<span data-value="key">${key}</span>`)
      .replace("{number}", '<span data-value="number">1</span>');
  const either = (/** @type {string} */ up, /** @type {string} */ down) =>
    `<span class="if-up">${up}</span> <span class="if-down">${down}</span>`;
  return `<div class="first-picture">
    <div class="first-step">
      <p class="first-about">${say("about")}</p>
      <div class="first-stage">
        <button class="first-computer" aria-describedby="first-title first-text first-task">
          <b>${say("computer")}</b>
          <b class="first-value">${either(value, `${key} = ?`)}</b>
          <b class="first-status">${either(say("running"), say("crashed", "stage"))}</b>
          <b class="first-action">${either(say("crash"), say("restart"))}</b>
        </button>
        <p class="first-wire"><b class="if-down">${say("no_answer")}</b><b class="if-down first-question">${say("question")}</b></p>
        <p class="first-you">
          <svg viewBox="-1 -1 2 2" aria-hidden="true"><path d="${PERSON}" /></svg>
          <b>${say("card_you", "stage")}</b>${either(say("saved"), say("out_of_reach"))}
        </p>
      </div>
      <div class="first-guide">
        <p class="first-where">
          <span><b>${say("lesson", "lessons")}</b> <span data-say="${escaped(title)}">${escaped(title)}</span></span>
          <a href="#learn.lessons">${say("all_lessons", "lessons")}</a>
        </p>
        <div class="first-words">
          <h2 id="first-title">${say("title")}</h2>
          <p id="first-text">${say("text")}</p>
          <p class="first-task"><span id="first-task">${say("task")}</span></p>
          <div role="status"><p class="if-down first-lost"><b>${say("lost_title")}</b> ${say("lost")}</p></div>
        </div>
        <a class="first-next" href="#learn.lesson-1.${number}">${say("next")} <span aria-hidden="true">→</span></a>
      </div>
    </div>
    <div class="first-placeholder"><p class="first-loading">${say("loading", "stage")}</p></div>
    <p class="first-failure" role="alert">${say("not_started", "page")}</p>
  </div>`;
}

function english(/** @type {string} */ name, /** @type {string} */ subject) {
  return escaped(read(`src/text/en/${subject}.json`)[name]);
}

/** Returns a language's option in the switch, which also lists the sections that it leaves in English. */
function option(/** @type {string} */ code) {
  const { sentences } = compile(code);
  const name =
    sentences["language.name"] ?? new Intl.DisplayNames(code, { type: "language" }).of(code);
  const begun = Object.keys(sentences).map(sectionOf);
  const left = Object.keys(SECTIONS).filter((section) => !begun.includes(section));
  return `<option value="${code}" lang="${code}" data-english="${left.join(" ")}">${escaped(String(name))}</option>`;
}
