/**
 * Generates the markup that embeds a run in a page, for each publishing system.
 * `docs/src/publishing.md` says where the files go.
 */
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import type { Step } from "../../../pkg/raftarium.js";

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
/** Between tags, some generators also read Markdown. */
const MARKUP = /[&"<>{}`$\u2028\u2029\n\r*_[\]\\~^@]/g;

export interface Embedding {
  /** The link's fragment, including the `#`. */
  readonly link: string;
  /** The title and the steps, if the linked run is to be shown as a lesson. */
  readonly lesson?: { readonly title: string; readonly steps: readonly Step[] };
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
  const { link, lesson, picture, site, script = "raftarium.js" } = embedding;
  const about = escaped(embedding.about || words.embed_absent, MARKUP);
  const loader = `<script src="${script}" defer></script>`;
  const paragraph = `<p>${about}</p>`;
  const tag = (figure: string | undefined, paused = "paused") => {
    // A handout needs its author's captions, whereas a picture says more than a run's description.
    const inner = figure && lesson ? `${figure}\n${paragraph}` : (figure ?? paragraph);
    const attributes = lesson
      ? `parts="guide" scenario='${lessonAttribute(link, lesson)}'`
      : `link="${link}" level="steps" ${paused}`;
    const markup = `<raft-cluster ${attributes}>\n${inner}\n</raft-cluster>`;
    // Without the `div`, MkDocs puts each tag into a paragraph, and the fallback ends up outside. Any Markdown
    // does so with a tag of several lines.
    const needsBlock = lesson || system === "markdown" || system === "mdbook";
    return needsBlock ? `<div>\n${markup}\n</div>` : markup;
  };
  const element = tag(picture);
  const scenario = lesson && { ...lesson, recording: link };
  const query = scenario
    ? `?${new URLSearchParams({ parts: "guide", scenario: JSON.stringify(scenario) })}`
    : `?level=steps${link}`;
  const iframe = (file: string, attributes = "") =>
    `<iframe src="${site ? new URL(file, site) : file}${query.replace("&", "&amp;")}" title="A Raft cluster" width="100%" height="560" allow="clipboard-write"${attributes}></iframe>\n`;
  switch (system) {
    case "html":
      return `${loader}\n${element}\n`;
    case "hugo":
      return `<script type="module" src="/raftarium-light.js"></script>\n${element}\n`;
    case "mdbook":
    case "markdown":
    case "reveal":
      return `${element}\n`;
    case "mdx":
      return `${tag(picture && image(picture, about), 'paused=""')}\n`;
    case "asciidoctor":
      return `++++\n${loader}\n${element}\n++++\n`;
    case "sphinx":
      return `.. raw:: html\n\n${indented(element)}\n`;
    case "pandoc":
      return `\`\`\`{=html}\n${loader}\n${element}\n\`\`\`\n`;
    case "jupyter":
      return `from IPython.display import IFrame\n\nIFrame("frame.html${query}", width="100%", height=560)\n`;
    case "iframe":
      // Each query makes `frame.html` a new download, but only that file opens from a disk.
      return iframe(site ? "player.html" : "frame.html");
    case "sandbox":
      return iframe("embed.html", ' sandbox="allow-scripts allow-downloads"');
    case "npm": {
      const settings = scenario
        ? `cluster.parts = "guide";\ncluster.scenario = ${JSON.stringify(scenario, null, 2).replaceAll("<", "\\u003c")};`
        : `cluster.link = "${link}";\ncluster.level = "steps";`;
      return `import "raftarium";\n\nconst cluster = document.createElement("raft-cluster");\n${settings}\ndocument.body.append(cluster);\n`;
    }
  }
}

/** Returns the files that the author must publish. `hasSite` is true if our own site serves the iframe's page. */
export function filesFor(system: System, hasSite: boolean): string[] {
  switch (system) {
    // The pages of these generators need a server anyway.
    case "hugo":
    case "markdown":
    case "mdx":
      return [LIGHT_ARCHIVE];
    case "iframe":
      return hasSite ? [] : ["frame.html"];
    case "sandbox":
      return hasSite ? [] : ["embed.html", "embed.js", "raftarium.js"];
    case "jupyter":
      return ["frame.html"];
    case "npm":
      return [];
    default:
      return ["raftarium.js"];
  }
}

/** True if the system's configuration names `raftarium.js`, which therefore does not lie beside a page. */
export function configuresScript(system: System): boolean {
  return ["mdbook", "sphinx"].includes(system);
}

/** True if the system's snippet can include a fallback picture. */
export function takesPicture(system: System): boolean {
  return !["iframe", "sandbox", "jupyter", "npm"].includes(system);
}

/**
 * Wraps an SVG in an `<img>` with a data URL, because JSX uses other names for the attributes of an
 * inline SVG.
 */
function image(picture: string, about: string): string {
  return `<img src="data:image/svg+xml,${encodeURIComponent(picture)}" alt="${about}" />`;
}

/** Writes a lesson for an attribute in single quotes, with a line for each step so that its author can edit it. */
function lessonAttribute(link: string, { title, steps }: NonNullable<Embedding["lesson"]>): string {
  // Only the texts are escaped, and not the JSON around them.
  const json = (value: unknown) =>
    JSON.stringify(value, (_, field) =>
      typeof field === "string" ? escaped(field, IN_ATTRIBUTE) : field,
    );
  return `{"title":${json(title)},\n"recording":"${link}",\n"steps":[\n${steps.map(json).join(",\n")}\n]}`;
}

function escaped(text: string, characters: RegExp): string {
  return text.replaceAll(characters, (character) => `&#${character.charCodeAt(0)};`);
}

function indented(lines: string): string {
  return lines.replaceAll(/^/gm, "   ");
}
