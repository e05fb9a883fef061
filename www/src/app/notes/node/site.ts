/** Reads the facts that VitePress and VuePress give about a page and its site. Other generators give none. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { withSlashes } from "./host.js";

/** markdown-it's `env`. */
export interface Page {
  path?: string;
  realPath?: string;
  /** The page's path within the sources of a VitePress site. */
  relativePath?: string;
  filePath?: string | null;
  /** The text after the front matter, to which the tokens' lines refer. */
  content?: string;
  frontmatter?: { lang?: unknown };
  /** The page's key in VitePress's `locales`. */
  localeIndex?: string;
  /** Present if the result becomes a template of Vue. */
  sfcBlocks?: unknown;
}

interface VitePressConfig {
  srcDir: string;
  configPath?: string;
  site: {
    base: string;
    lang: string;
    locales?: Record<string, { lang?: string }>;
    head?: [string, { src?: string }?][];
  };
  vite?: { publicDir?: string | false };
  vue?: { template?: { compilerOptions?: { isCustomElement?: (tag: string) => boolean } } };
}

export function fileOf({ realPath, filePath, path }: Page): string {
  return realPath ?? filePath ?? path ?? "the page";
}

/** Returns the path from which the files of a page's tags are searched. */
export function pathOf(page: Page): string {
  return withSlashes(page.relativePath ?? fileOf(page));
}

/** Returns the number of lines of front matter that the generator has removed. */
export function linesBeforeContent(page: Page): number {
  try {
    const text = page.content ? readFileSync(fileOf(page), "utf8") : "";
    const frontMatter = /^\uFEFF?---[^\n]*\n(?:.*?\n)??---[^\n]*\n/s.exec(text)?.[0] ?? "";
    return frontMatter.split("\n").length - 1;
  } catch {
    // A generated page has no file.
    return 0;
  }
}

/** Returns the language of the page's part of a VitePress site. */
export function siteLanguage({ localeIndex = "root" }: Page): string | undefined {
  const site = vitePress()?.site;
  return site?.locales?.[localeIndex]?.lang ?? site?.lang;
}

/** Describes a VitePress site for `PublishedSite` in `src/extras/figures/adapters/live/script.rs`. */
export function publishedSite(): object | undefined {
  const config = vitePress();
  const folder = config?.vite?.publicDir ?? "public";
  if (!config || !folder) {
    return undefined;
  }
  const { base, head = [] } = config.site;
  return {
    publicFolder: withSlashes(resolve(config.srcDir, folder)),
    base,
    settingsFile: config.configPath ?? "the site",
    loadsScript: head.some(
      ([name, attributes]) => name === "script" && attributes?.src?.includes("raftarium"),
    ),
  };
}

/** True if the author has told VitePress about our tags. Its theme may then import our script, which we can't see. */
export function isSetUpForTags(): boolean {
  return Boolean(vitePress()?.vue?.template?.compilerOptions?.isCustomElement?.("raft-cluster"));
}

function vitePress(): VitePressConfig | undefined {
  return Reflect.get(globalThis, "VITEPRESS_CONFIG");
}
