/**
 * Generates the markup that embeds a moment in a page, for each publishing system.
 * `docs/src/publishing.md` says where the files go.
 */
import words from "../../../../src/text/en/controls.json" with { type: "json" };

/** The menu label of each publishing system. */
export const SYSTEMS = {
  html: "HTML, Hugo, Jekyll",
  markdown: "Markdown: mdBook, MkDocs, VitePress, Starlight",
  mdx: "MDX: Docusaurus, Starlight",
  iframe: "iframe: Moodle, Canvas",
  asciidoctor: "AsciiDoctor",
  sphinx: "Sphinx",
  pandoc: "pandoc, R Markdown",
  reveal: "reveal.js",
  jupyter: "Jupyter",
  npm: "Vite, webpack",
} as const;

export type System = keyof typeof SYSTEMS;

export interface Embedding {
  /** The link's fragment, including the `#`. */
  readonly link: string;
  /**
   * An SVG of the moment, shown where the cluster cannot run. Without it, a sentence is shown
   * instead.
   */
  readonly picture?: string | undefined;
  /** The URL of `frame.html`, or `undefined` if that file is beside the page. */
  readonly frame?: string | undefined;
  /** The URL of `raftarium.js`, or `undefined` if that file is beside the page. */
  readonly script?: string | undefined;
}

export function snippet(system: System, moment: Embedding): string {
  const { link, picture, frame = "frame.html", script = "raftarium.js" } = moment;
  const loader = `<script src="${script}" defer></script>`;
  const tag = (inner: string, attributes = "paused") =>
    `<raft-cluster link="${link}" level="steps" ${attributes}>\n${inner}\n</raft-cluster>`;
  const element = tag(picture ?? `<p>${words.embed_absent}</p>`);
  switch (system) {
    case "html":
      return `${loader}\n${element}\n`;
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
      return `<iframe src="${frame}?level=steps${link}" title="A Raft cluster" width="100%" height="560" allow="clipboard-write"></iframe>\n`;
    case "npm":
      return `import "raftarium";\n\nconst cluster = document.createElement("raft-cluster");\ncluster.link = "${link}";\ncluster.level = "steps";\ndocument.body.append(cluster);\n`;
  }
}

/** True if the system's snippet can include a fallback picture. */
export function takesPicture(system: System): boolean {
  return system !== "iframe" && system !== "jupyter" && system !== "npm";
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
