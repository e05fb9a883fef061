/**
 * Generates the markup that embeds a moment in a page, for each publishing system.
 * `docs/src/publishing.md` says where the files go.
 */
import words from "../../../../src/text/en/controls.json" with { type: "json" };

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

export interface Embedding {
  /** The link's fragment, including the `#`. */
  readonly link: string;
  /**
   * An SVG of the moment, shown where the cluster cannot run. Without it, a sentence is shown
   * instead.
   */
  readonly picture?: string | undefined;
  /** The URL of a site that serves the pages for iframes. Without it, those files are beside the author's page. */
  readonly site?: string | undefined;
  /** The URL of `raftarium.js`, or `undefined` if that file is beside the page. */
  readonly script?: string | undefined;
}

export function snippet(system: System, moment: Embedding): string {
  const { link, picture, site, script = "raftarium.js" } = moment;
  const loader = `<script src="${script}" defer></script>`;
  const tag = (inner: string, attributes = "paused") =>
    `<raft-cluster link="${link}" level="steps" ${attributes}>\n${inner}\n</raft-cluster>`;
  const element = tag(picture ?? `<p>${words.embed_absent}</p>`);
  const iframe = (file: string, attributes = "") =>
    `<iframe src="${site ? new URL(file, site) : file}?level=steps${link}" title="A Raft cluster" width="100%" height="560" allow="clipboard-write"${attributes}></iframe>\n`;
  switch (system) {
    case "html":
      return `${loader}\n${element}\n`;
    case "hugo":
      return `<script type="module" src="/raftarium.mjs"></script>\n${element}\n`;
    case "mdbook":
    case "markdown":
      // Without the `div`, MkDocs puts each tag into a paragraph, and the fallback ends up outside.
      return `<div>\n${element}\n</div>\n`;
    case "reveal":
      return `${element}\n`;
    case "mdx":
      return `${tag(picture === undefined ? `<p>${words.embed_absent}</p>` : image(picture), 'paused=""')}\n`;
    case "asciidoctor":
      return `++++\n${loader}\n${element}\n++++\n`;
    case "sphinx":
      return `.. raw:: html\n\n${indented(element)}\n`;
    case "pandoc":
      return `\`\`\`{=html}\n${loader}\n${element}\n\`\`\`\n`;
    case "jupyter":
      return `from IPython.display import IFrame\n\nIFrame("frame.html?level=steps${link}", width="100%", height=560)\n`;
    case "iframe":
      // Each query makes `frame.html` a new download, but only that file opens from a disk.
      return iframe(site ? "player.html" : "frame.html");
    case "sandbox":
      return iframe("embed.html", ' sandbox="allow-scripts allow-downloads"');
    case "npm":
      return `import "raftarium";\n\nconst cluster = document.createElement("raft-cluster");\ncluster.link = "${link}";\ncluster.level = "steps";\ndocument.body.append(cluster);\n`;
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

/** True if the system's snippet can include a fallback picture. */
export function takesPicture(system: System): boolean {
  return !["iframe", "sandbox", "jupyter", "npm"].includes(system);
}

/**
 * Wraps an SVG in an `<img>` with a data URL, because JSX uses other names for the attributes of an
 * inline SVG.
 */
function image(picture: string): string {
  return `<img src="data:image/svg+xml,${encodeURIComponent(picture)}" alt="${words.embed_absent}" />`;
}

function indented(lines: string): string {
  return lines.replaceAll(/^/gm, "   ");
}
