/**
 * The script of `embed.html` and `player.html`, which show an element in an iframe. The query sets its
 * attributes, and the fragment is a link. If the query has `origin=`, a parent page of exactly that
 * origin can control the element by messages, and receives its events. `docs/src/element.md`
 * describes the protocol. With `logs=`, `story=` or the link to a story, the page shows that figure
 * instead of a cluster.
 */

import words from "../../../../src/text/en/frame.json" with { type: "json" };
import { CODES, DEFAULT_CODE, FILES } from "../../base/languages/language-files.js";
import { inLanguageOf, watchLanguage } from "../../base/languages/languages.js";
import { matching, runLanguageFile } from "../../base/languages/translations.js";
import { catchLostFocus } from "../../cluster/ui/focus.js";
import { attributesIn } from "../../features/authoring/first-line.js";
import type { RaftStory } from "../../features/authoring/story/raft-story.js";
import type { RaftCluster } from "../element/raft-cluster.js";

/**
 * The protocol version, which each message carries in its `raftarium` field. Later versions also
 * accept the earlier ones.
 */
const PROTOCOL = 1;
/** Two presses of Escape within this time count as a double press. */
const TWICE_MS = 600;
const CLUSTER_ATTRIBUTES = [
  "scenario",
  "seed",
  "speed",
  "paused",
  "level",
  "parts",
  "layout",
  "poster",
  "instruments",
  "theme",
];
/**
 * The boolean attributes, which are true whenever they are present. If the query gives `false` or
 * `0` for one, the attribute is not set.
 */
const BOOLEANS = ["paused", "instruments", "answers", "editable", "quiz"];
const ATTRIBUTES = {
  "raft-cluster": CLUSTER_ATTRIBUTES,
  "raft-logs": ["answers", "editable", "quiz", "theme"],
  "raft-story": [
    "step",
    "theme",
    "range",
    "width",
    "view",
    "layout",
    "print",
    "hide",
    "lang",
    "answers",
  ],
};
const STORY_LINK = /^#story\./i;
const CALLS = [
  "play",
  "pause",
  "step",
  "stepOverTicks",
  "goTo",
  "put",
  "get",
  "delete",
  "ask",
  "apply",
  "attempt",
  "open",
  "inspect",
  "select",
  "say",
] as const;
const SET = [
  "scenario",
  "seed",
  "speed",
  "playing",
  "level",
  "parts",
  "layout",
  "poster",
  "instruments",
  "theme",
  "link",
] as const;
const READ = [...SET, "view"] as const;
const EVENTS = [
  "raft-ready",
  "raft-notice",
  "raft-select",
  "raft-activity",
  "raft-solved",
  "raft-rewind",
  "raft-error",
] as const;

interface Question {
  readonly id?: unknown;
  readonly call?: unknown;
  readonly args?: unknown;
  readonly set?: unknown;
  readonly read?: unknown;
}

const wanted = new URLSearchParams(location.search);

const sheet = new CSSStyleSheet();
sheet.replaceSync(`
  html, body, main { height: 100%; margin: 0; }
  raft-cluster { height: 100%; }
  raft-logs, raft-story { margin: 0; }
  [role=alert] { margin: 0; padding: 1em; font-family: system-ui; }
  :root:has([theme=light]) { color-scheme: light; }
  :root:has([theme=dark]) { color-scheme: dark; }
  button { position: absolute; z-index: 9; inset: 4px auto auto 4px; padding: 8px; font: 14px system-ui; }
  h1 { position: absolute; margin: 0; }
  h1, button:not(:focus) { width: 1px; height: 1px; padding: 0; overflow: hidden; clip-path: inset(50%); }
`);
document.adoptedStyleSheets = [sheet];

const root = document.documentElement;
setLanguage(wanted.get("lang") ?? (DEFAULT_CODE in FILES ? DEFAULT_CODE : "en"));

const cluster = create("raft-cluster");
let shown = STORY_LINK.test(location.hash) ? notice("") : (figureInQuery() ?? cluster);
void follow();
window.addEventListener("hashchange", follow);

// A skip button for keyboard users. It moves the focus to the end, so that the next Tab leaves the
// frame.
const past = document.createElement("button");
const heading = document.createElement("h1");
watchLanguage(root, () =>
  inLanguageOf(root, () => {
    document.title = words.title;
    heading.textContent = words.title;
    past.textContent = shown === cluster ? words.skip_cluster : words.skip_figure;
  }),
);
const end = document.createElement("span");
end.tabIndex = -1;
past.addEventListener("click", () => end.focus());
// If `raftarium.js` could not be loaded, the placeholder stays to explain the empty frame.
if (customElements.get("raft-cluster")) {
  document.getElementById("placeholder")?.remove();
}
document.body.appendChild(document.createElement("main")).append(heading, past, shown, end);
catchLostFocus();

const origin = wanted.get("origin");
if (origin !== null && shown === cluster && window.parent !== window) {
  serve(origin);
}

/** The figure follows the page. In `player.html` it also downloads the language. */
function setLanguage(tag: string): void {
  const code = matching(tag, CODES);
  root.lang = code ?? "en";
  if (tag && !code && !matching(tag, ["en"])) {
    console.warn(`lang="${tag}" is not valid. Allowed: ${["en", ...CODES].join(", ")}.`);
  }
  if (code && !FILES[code]) {
    void runLanguageFile(code);
  }
}

/** Creates an element with the attributes that the query gives, or else the first line of a table. */
function create<Tag extends keyof typeof ATTRIBUTES>(tag: Tag, text = "") {
  const element = document.createElement(tag);
  element.textContent = text;
  if (tag === "raft-logs") {
    element.id = "logs";
  }
  const options = attributesIn(text);
  const language = options.get("lang");
  if (language && !wanted.has("lang")) {
    setLanguage(language);
  }
  for (const name of ATTRIBUTES[tag]) {
    // A story reads its first line itself.
    const value = wanted.get(name) ?? (tag === "raft-logs" ? options.get(name) : undefined);
    if (value !== undefined && !(BOOLEANS.includes(name) && ["false", "0"].includes(value))) {
      element.setAttribute(name, value);
    }
  }
  return element;
}

function notice(text: string): HTMLElement {
  return Object.assign(document.createElement("p"), { role: "alert", textContent: text });
}

function figureInQuery(): HTMLElement | undefined {
  const name = (["logs", "story"] as const).find((name) => wanted.has(name));
  return name && create(`raft-${name}`, wanted.get(name) ?? "");
}

async function figureInLink(link: string): Promise<HTMLElement> {
  // In a browser that is too old, the tag is a stand-in that says so.
  const Story = customElements.get("raft-story") as Partial<typeof RaftStory> | undefined;
  try {
    const figure = await Story?.figureIn?.(link);
    return create(figure?.tag ?? "raft-story", figure?.text);
  } catch (error) {
    return notice((error as Error).message);
  }
}

async function follow(): Promise<void> {
  const { hash } = location;
  let next = shown;
  if (STORY_LINK.test(hash)) {
    next = await figureInLink(hash);
  } else if (/^#(?:run|course|exercise|learn)\./i.test(hash)) {
    cluster.setAttribute("link", hash);
    next = figureInQuery() ?? cluster;
  }
  if (next !== shown && hash === location.hash) {
    shown.replaceWith(next);
    shown = next;
  }
}

/**
 * Answers messages from the parent page if it has the given origin. Local files and sandboxed pages
 * have the origin `null`.
 */
function serve(origin: string): void {
  const send = (message: Record<string, unknown>) => {
    // An opaque origin cannot be named as the target. `*` is safe here, because only the parent
    // receives the message.
    window.parent.postMessage(
      { raftarium: PROTOCOL, ...message },
      origin === "null" ? "*" : origin,
    );
  };
  window.addEventListener("message", ({ source, origin: from, data }) => {
    if (source !== window.parent || from !== origin || data?.raftarium !== PROTOCOL) {
      return;
    }
    const question = data as Question;
    answer(question).then(
      (result) => send({ id: question.id, result }),
      (error: unknown) => send({ id: question.id, error: plainError(error) }),
    );
  });
  for (const name of EVENTS) {
    cluster.addEventListener(name, ({ detail }) => {
      // The simulation object cannot be sent out of the frame.
      const payload =
        name === "raft-ready" ? { seed: cluster.seed, events: events() } : plain(detail);
      send({ event: name, detail: payload });
    });
  }
  // Let keyboard users leave for the parent page with a double Escape, because a single Escape
  // closes whatever is open here. Shift+Escape also works, but some browsers use it for their task
  // manager.
  let escapedMs = Number.NEGATIVE_INFINITY;
  const noteEscape = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || event.repeat) {
      return;
    }
    if (event.shiftKey || event.timeStamp - escapedMs < TWICE_MS) {
      send({ event: "raft-leave", detail: {} });
    }
    escapedMs = event.timeStamp;
  };
  // An Escape that the cluster has used does not bubble to the window.
  cluster.addEventListener("keydown", (event) => noteEscape(event as KeyboardEvent));
  window.addEventListener("keydown", (event) => event.target !== cluster && noteEscape(event));
}

async function answer({ call, args, set, read }: Question): Promise<unknown> {
  const called = CALLS.find((name) => name === call);
  if (called) {
    const method = cluster[called] as (...args: unknown[]) => unknown;
    return plain(await method.apply(cluster, Array.isArray(args) ? args : []));
  }
  if (typeof set === "object" && set !== null) {
    if ("lang" in set) {
      setLanguage(String(set.lang));
    }
    for (const name of SET) {
      if (name in set) {
        Object.assign(cluster, { [name]: (set as Record<string, unknown>)[name] });
      }
    }
    return undefined;
  }
  if (read === "lang") {
    return root.lang;
  }
  const asked = READ.find((name) => name === read);
  if (asked) {
    return plain(asked === "view" ? cluster.snapshot?.view : cluster[asked as keyof RaftCluster]);
  }
  throw new Error("A message must have a `call` to the element, a `set` or a `read`.");
}

function events(): number {
  return cluster.simulation?.events ?? 0;
}

function plain(value: unknown): unknown {
  return value === undefined ? undefined : JSON.parse(JSON.stringify(value));
}

function plainError(error: unknown): Record<string, unknown> {
  const { name, message, code, path } = error as Error & { code?: string; path?: string };
  return { name, message: message ?? String(error), code, path };
}
