/**
 * Generates the markup that embeds a run in a page, for each publishing system.
 * `docs/src/publishing.md` says where the files go.
 */
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import type { Lesson, Recording, Step } from "../../../pkg/raftarium.js";

/** The menu label of each publishing system. */
export const SYSTEMS = {
  html: "HTML",
  hugo: "Hugo, Jekyll",
  mdbook: "mdBook",
  markdown: "Markdown: MkDocs, VitePress, Starlight",
  mdx: "MDX: Docusaurus, Starlight",
  iframe: "iframe: Moodle, Canvas",
  sandbox: "iframe sandbox",
  asciidoctor: "AsciiDoctor",
  sphinx: "Sphinx",
  pandoc: "pandoc, R Markdown",
  reveal: "reveal.js",
  jupyter: "Jupyter",
  npm: "Vite, webpack",
} as const;

export type System = keyof typeof SYSTEMS;

export const LIGHT_ARCHIVE = "raftarium-light.zip";

/** The characters that could end an attribute or a line, or that a generator's templates read even inside a tag. */
const IN_ATTRIBUTE = /[&'<>{}`$\u2028\u2029]/g;
/** The same for a value that may be JSON, whose single braces stay readable. */
const IN_VALUE = /[&'<>`$\u2028\u2029]|\{(?=[{%#])/g;
/** Between tags, some generators also read Markdown. */
const MARKUP = /[&"<>{}`$\u2028\u2029\n\r*_[\]\\~^@]/g;

export type Attributes = Readonly<Record<string, string>>;

/** A lesson as an author writes it. Without a `recording`, it is about the embedding's link. */
export interface WrittenLesson extends Partial<Omit<Lesson, "recording" | "steps">> {
  readonly title: string;
  readonly recording?: string | Recording;
  readonly steps: readonly Step[];
  /** Rules in addition to those of the recording. */
  readonly rules?: Recording["scenario"]["rules"];
}

/** The page and the attributes of an author's frame, which the code for the same system keeps. */
export interface Frame {
  readonly system: System;
  readonly page: string;
  readonly attributes?: Attributes | undefined;
}

export interface Embedding {
  /** The link's fragment, including the `#`. */
  readonly link: string;
  /** True if the run's actions do not fit into that link, so that no code may be offered. */
  readonly isTooLarge?: boolean;
  /** The title and the steps, if the linked run is to be shown as a lesson. */
  readonly lesson?: WrittenLesson;
  /** A scenario's name or JSON, which is written in place of the link. */
  readonly scenario?: string;
  /** Further attributes of the element. */
  readonly attributes?: Attributes;
  /** True if those attributes replace the usual `parts`, `level` and `paused`. */
  readonly hasOwnPlayback?: boolean;
  /** Attributes such as `style={{fontSize: 14}}`, which only MDX can have. */
  readonly expressions?: readonly string[] | undefined;
  /** The author's markup between the tags, which replaces the description. */
  readonly content?: string | undefined;
  readonly frame?: Frame | undefined;
  /** The code of the figure's language, unless that is English. */
  readonly language?: string | undefined;
  /** A description of the run, for print and for a browser without scripts. */
  readonly about?: string | undefined;
  /**
   * An SVG of the moment, shown where the cluster cannot run. Without it, the description is shown
   * instead.
   */
  readonly picture?: string | undefined;
  /** The URL of a site that serves the pages for iframes. Without it, those files are beside the author's page. */
  readonly site?: string | undefined;
  /** The URL of `raftarium.js`, or `undefined` if that file is beside the page. */
  readonly script?: string | undefined;
}

export function snippet(system: System, embedding: Embedding): string {
  const { language, script = "raftarium.js" } = embedding;
  const loader = [script, ...translationFiles(language)]
    .map((file) => `<script src="${file}" defer></script>`)
    .join("\n");
  const element = tag(system, embedding);
  switch (system) {
    case "html":
      return `${loader}\n${element}\n`;
    case "hugo":
      return `<script type="module" src="/raftarium-light.js"></script>\n${element}\n`;
    case "mdbook":
    case "markdown":
    case "reveal":
    case "mdx":
      return `${element}\n`;
    case "asciidoctor":
      return `++++\n${loader}\n${element}\n++++\n`;
    case "sphinx":
      return `.. raw:: html\n\n${indented(element)}\n`;
    case "pandoc":
      return `\`\`\`{=html}\n${loader}\n${element}\n\`\`\`\n`;
    case "jupyter":
      return `from IPython.display import IFrame\n\nIFrame("${frameAddress(system, embedding)}", width="100%", height=560)\n`;
    case "iframe":
    case "sandbox":
      return iframe(system, embedding);
    case "npm":
      return moduleText(embedding);
  }
}

/** Returns the files that the author must publish. `hasSite` is true if our own site serves the iframe's page. */
export function filesFor(system: System, hasSite: boolean, language?: string): string[] {
  const translation = translationFiles(language);
  switch (system) {
    // The pages of these generators need a server anyway. The archive has all translations.
    case "hugo":
    case "markdown":
    case "mdx":
      return [LIGHT_ARCHIVE];
    case "iframe":
      return hasSite ? [] : ["frame.html", ...translation];
    case "sandbox":
      return hasSite ? [] : ["embed.html", "embed.js", "raftarium.js", ...translation];
    case "jupyter":
      return ["frame.html", ...translation];
    case "npm":
      return [];
    default:
      return ["raftarium.js", ...translation];
  }
}

/** True if the system's configuration names `raftarium.js`, which therefore does not lie beside a page. */
export function configuresScript(system: System): boolean {
  return ["mdbook", "sphinx", "reveal"].includes(system);
}

/** True if the system's snippet can include a fallback picture. */
export function takesPicture(system: System): boolean {
  return !["iframe", "sandbox", "jupyter", "npm"].includes(system);
}

/** Gives an attribute another name. If both names occur, the later value wins, as in the element. */
export function renamed(attributes: Attributes, from: string, to: string): Attributes {
  const entries = Object.entries(attributes);
  return Object.fromEntries(entries.map(([name, value]) => [name === from ? to : name, value]));
}

function translationFiles(language: string | undefined): string[] {
  return language ? [`raftarium.${language}.js`] : [];
}

/** Returns the element's attributes, without the run. Only a tag says `paused`, although a link does too. */
function optionsOf(embedding: Embedding, isTag: boolean): Attributes {
  const { lesson, scenario, attributes, hasOwnPlayback, language } = embedding;
  const paused: Attributes = isTag || scenario ? { paused: "" } : {};
  const playback: Attributes = lesson ? { parts: "guide" } : { level: "steps", ...paused };
  const lang: Attributes = language && !attributes?.lang ? { lang: language } : {};
  return { ...(hasOwnPlayback ? {} : playback), ...attributes, ...lang };
}

function tag(system: System, embedding: Embedding): string {
  const { link, scenario, lesson, picture, content } = embedding;
  const about = escaped(embedding.about || words.embed_absent, MARKUP);
  const figure = picture && system === "mdx" ? image(picture, about) : picture;
  // A handout needs its author's captions, whereas a picture says more than a run's description.
  const paragraph = content ?? (figure && !lesson ? "" : `<p>${about}</p>`);
  const run: Attributes = scenario ? { scenario } : { link };
  const expressions = (system === "mdx" && embedding.expressions) || [];
  // pandoc takes `poster` for a file's address.
  const named = renamed(optionsOf(embedding, true), "poster", "data-poster");
  const options = [written(named, system), ...expressions].join(" ");
  const attributes = lesson
    ? `${options} scenario='${lessonAttribute(link, lesson)}'`
    : `${written(run, system)}${options}`;
  const lines = [`<raft-cluster${attributes}>`, figure, paragraph, "</raft-cluster>"];
  const markup = lines.filter(Boolean).join("\n");
  // Without the `div`, MkDocs puts each tag into a paragraph, and the fallback ends up outside. Any Markdown
  // does so with a tag of several lines.
  const needsBlock = attributes.includes("\n") || system === "markdown" || system === "mdbook";
  return needsBlock ? `<div>\n${markup}\n</div>` : markup;
}

function iframe(system: System, embedding: Embedding): string {
  const usual = {
    title: "A Raft cluster",
    width: "100%",
    height: "560",
    allow: "clipboard-write",
    ...(system === "sandbox" && { sandbox: "allow-scripts allow-downloads" }),
  };
  const { frame } = embedding;
  const attributes = (frame?.system === system && frame.attributes) || usual;
  return `<iframe${written({ src: frameAddress(system, embedding), ...attributes }, system)}></iframe>\n`;
}

function frameAddress(system: System, embedding: Embedding): string {
  const { link, lesson, frame } = embedding;
  const site = system === "jupyter" ? undefined : embedding.site;
  // Each query makes `frame.html` a new download, but only that file opens from a disk.
  const file = system === "sandbox" ? "embed.html" : site ? "player.html" : "frame.html";
  const page = frame?.system === system ? frame.page : site ? new URL(file, site) : file;
  const scenario = lesson ? JSON.stringify(withRun(lesson, link)) : embedding.scenario;
  const query = new URLSearchParams({
    ...optionsOf(embedding, false),
    ...(scenario && { scenario }),
  });
  return `${page}?${query}${scenario ? "" : link}`;
}

function moduleText(embedding: Embedding): string {
  const { link, lesson, scenario, language } = embedding;
  const literal = (value: unknown) => JSON.stringify(value, null, 2).replaceAll("<", "\\u003c");
  const imports = ["raftarium", ...translationFiles(language).map((file) => `raftarium/${file}`)];
  const run = lesson ? withRun(lesson, link) : scenario;
  return [
    ...imports.map((name) => `import "${name}";`),
    "",
    'const cluster = document.createElement("raft-cluster");',
    run ? `cluster.scenario = ${literal(run)};` : `cluster.link = "${link}";`,
    ...Object.entries(optionsOf(embedding, false)).map(
      ([name, value]) => `cluster.setAttribute(${literal(name)}, ${literal(value)});`,
    ),
    "document.body.append(cluster);\n",
  ].join("\n");
}

function withRun(lesson: WrittenLesson, link: string): WrittenLesson {
  return { ...lesson, recording: lesson.recording ?? link };
}

/** Writes attributes, each after a space. JSX would take a bare attribute for `true`. */
function written(attributes: Attributes, system: System): string {
  const all = Object.entries(attributes).map(([name, value]) => {
    const quote = value.includes('"') ? "'" : '"';
    const text = escaped(value, IN_VALUE).replaceAll("&#38;", "&amp;");
    return value === "" && system !== "mdx" ? ` ${name}` : ` ${name}=${quote}${text}${quote}`;
  });
  return all.join("");
}

/**
 * Wraps an SVG in an `<img>` with a data URL, because JSX uses other names for the attributes of an
 * inline SVG.
 */
function image(picture: string, about: string): string {
  return `<img src="data:image/svg+xml,${encodeURIComponent(picture)}" alt="${about}" />`;
}

/** Writes a lesson for an attribute in single quotes, with a line for each step so that its author can edit it. */
function lessonAttribute(link: string, lesson: WrittenLesson): string {
  const { title, recording, steps, ...others } = withRun(lesson, link);
  // Only the texts are escaped, and not the JSON around them.
  const json = (value: unknown) =>
    JSON.stringify(value, (_, field) =>
      typeof field === "string" ? escaped(field, IN_ATTRIBUTE) : field,
    );
  const fields = Object.entries({ title, recording, ...others }).map(
    ([name, value]) => `"${name}":${json(value)},\n`,
  );
  return `{${fields.join("")}"steps":[\n${steps.map(json).join(",\n")}\n]}`;
}

function escaped(text: string, characters: RegExp): string {
  return text.replaceAll(characters, (character) => `&#${character.charCodeAt(0)};`);
}

function indented(lines: string): string {
  return lines.replaceAll(/^/gm, "   ");
}
