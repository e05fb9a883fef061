/** The entry point of `raftarium/markdown-it`: checks and draws a page's stories and tables while it is built. */
import { readFileSync } from "node:fs";
import style from "../../../../src/adapters/figure.css?raw";
import stepper from "../../../../src/adapters/stepper.js?raw";
import { type BuildOptions, build } from "./build.js";

export type { BuildOptions };

/** The parts of markdown-it that the plugin uses. */
export interface MarkdownIt {
  renderer: { rules: { fence?: unknown } };
}

interface Token {
  type: string;
  info: string;
  content: string;
  map: [number, number] | null;
}

/** The facts that VitePress and VuePress give about a page. */
interface Page {
  path?: string;
  realPath?: string;
  filePath?: string | null;
  /** The text after the front matter, to which the tokens' lines refer. */
  content?: string;
  frontmatter?: { lang?: unknown };
  /** Present if the result becomes a template of Vue. */
  sfcBlocks?: unknown;
}

type Rule = (
  tokens: Token[],
  at: number,
  options: unknown,
  page: Page | undefined,
  self: unknown,
) => string;

/** Turns each code block that is marked `raft-story` or `raft-logs` into a figure. An error in one fails the build. */
export default function raftarium(
  { renderer: { rules } }: MarkdownIt,
  options: BuildOptions = {},
): void {
  const other = rules.fence as Rule;
  const fence: Rule = (tokens, at, settings, page, self) => {
    const token = tokens[at];
    const tag = token && tagOf(token);
    if (!tag) {
      return other(tokens, at, settings, page, self);
    }
    const lang = String(page?.frontmatter?.lang ?? options.lang ?? "en");
    const { html, findings } = build(tag, token.content, { ...options, lang });
    const report = findings.map(
      ({ line, label, message }) =>
        `${placeOf(page, (token.map?.[0] ?? 0) + 1 + line)}: ${label}: ${message}`,
    );
    if (html === undefined) {
      throw new Error(report.join("\n"));
    }
    for (const line of report) {
      console.warn(line);
    }
    const isFirst = tokens.find(tagOf) === token;
    return page?.sfcBlocks ? forVue(html, isFirst, tabClasses(tokens, at)) : forHtml(html, isFirst);
  };
  rules.fence = fence;
}

function tagOf({ type, info }: Token): string | undefined {
  return type === "fence" ? /^[\s{.]*(raft-(?:story|logs))(?![\w-])/.exec(info)?.[1] : undefined;
}

function forHtml(figure: string, isFirst: boolean): string {
  return isFirst
    ? `<div><style>${style.trimEnd()}</style>${figure}<script>${stepper.trimEnd()}</script></div>\n`
    : `${figure}\n`;
}

/** Vue would evaluate a caption, and allows no `<style>` or `<script>` in a template. So it gets all three as strings. */
function forVue(figure: string, isFirst: boolean, classes: string): string {
  const literal = (text: string) =>
    JSON.stringify(text).replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  const html = isFirst ? `<style>${style}</style>${figure}` : figure;
  const script = isFirst ? `<component is="script" :innerHTML="${literal(stepper)}" />` : "";
  // Vue makes static HTML only of five or more elements. VitePress would send any other figure twice: in the page,
  // and in the page's script.
  const padding = "<span hidden></span>".repeat(4);
  return `<div class="${classes}"><div v-html="${literal(html)}"></div>${padding}${script}</div>\n`;
}

/** VitePress shows and hides the tabs of a code group by these classes. */
function tabClasses(tokens: Token[], at: number): string {
  const container = tokens.findLast(({ type }, place) => place < at && type !== "fence");
  const active = tokens[at]?.info.endsWith(" active") ? " active" : "";
  return container?.type === "container_code-group_open" ? `vp-block${active}` : "";
}

/** Returns `FILE:LINE`, as far as the host has named the file. */
function placeOf({ realPath, filePath, path, content = "" }: Page = {}, line = 0): string {
  const file = realPath ?? filePath ?? path;
  if (!file) {
    return `line ${line}`;
  }
  try {
    const frontMatter =
      /^\uFEFF?---[^\n]*\n(?:.*?\n)??---[^\n]*\n/s.exec(
        content && readFileSync(file, "utf8"),
      )?.[0] ?? "";
    return `${file}:${line + frontMatter.split("\n").length - 1}`;
  } catch {
    // A generated page has no file.
    return `${file}:${line}`;
  }
}
