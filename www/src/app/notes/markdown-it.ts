/**
 * The entry point of `raftarium/markdown-it`: checks and draws a page's stories and tables while it is built.
 * `src/extras/figures/adapters/markdown_it.rs` does that work, and this file connects it to the renderer.
 */
import { ask } from "./node/adapters.js";
import { assetsForVue, figureForVue, withAssets } from "./node/markup.js";
import {
  fileOf,
  isSetUpForTags,
  linesBeforeContent,
  type Page,
  pathOf,
  publishedSite,
  siteLanguage,
} from "./node/site.js";
import { infoOf, markdownOf, rawHtmlOf, type Token } from "./node/tokens.js";

export interface BuildOptions {
  /** `true` shows the answers of all figures, and permits an exercise with its solutions, as for self-study. */
  answers?: boolean;
  /** The figures' language, unless a page's front matter or a block names its own. The default is VitePress's, or English. */
  lang?: string;
  /** `"slide"` fits each step of a story to a slide, as for Marp, unless a block names its own layout. */
  layout?: "page" | "slide";
  /**
   * The address of `raftarium-light.js` or `raftarium.js`. A page fetches it when its reader first needs a cluster.
   * In VitePress, the plugin supplies a script by default, which `""` turns off.
   */
  script?: string;
}

/** The parts of markdown-it that the plugin uses. */
export interface MarkdownIt {
  renderer: { rules: { fence?: unknown }; render?: unknown };
}

type Rule = (
  tokens: Token[],
  at: number,
  settings: unknown,
  page: Page | undefined,
  self: unknown,
) => string;
type Render = (tokens: Token[], settings: unknown, page: Page | undefined) => string;

const OPTIONS = ["answers", "lang", "layout", "script"];
const TAG_ADVICE =
  'Put raftarium.js beside the page, and give the plugin `script: "raftarium.js"`.';
const TAG_ADVICE_FOR_VUE =
  "Add raftarium-light.js to the site's `head`, and name the tag in Vue's `isCustomElement`.";

/** Turns each code block that is marked `raft-story` or `raft-logs` into a figure. An error in one fails the build. */
export default function raftarium({ renderer }: MarkdownIt, options: BuildOptions = {}): void {
  warnOfUnknown(options);
  const builder = new Builder(options);
  /** The position of each page's first figure, by the page's tokens. */
  const firstFigures = new WeakMap<Token[], number>();

  const renderCode = renderer.rules.fence as Rule;
  const fence: Rule = (tokens, at, settings, page, self) => {
    const token = tokens[at] as Token;
    const asCode = () => renderCode(tokens, at, settings, page, self);
    if (!/raft/i.test(infoOf(token) + token.content)) {
      return asCode();
    }
    if (token.src) {
      // VitePress reads an imported file only when it renders the block. It has no colours for our languages.
      const plain = { ...token, info: "txt" };
      renderCode([Object.setPrototypeOf(plain, token)], 0, settings, page, self);
      token.content = plain.content;
    }
    const figure = builder.figure(token, page ?? {});
    if (figure === undefined) {
      return asCode();
    }
    if (!firstFigures.has(tokens)) {
      firstFigures.set(tokens, at);
    }
    if (page?.sfcBlocks) {
      return figureForVue(figure, tokens, at);
    }
    return firstFigures.get(tokens) === at ? withAssets(figure) : `${figure}\n`;
  };
  renderer.rules.fence = fence;

  const renderPage = renderer.render as Render;
  const render: Render = (tokens, settings, page) => {
    const html =
      renderPage.call(renderer, tokens, settings, page) + builder.loaderForTags(tokens, page ?? {});
    // The top of the page is outside every `v-pre`.
    return page?.sfcBlocks && firstFigures.has(tokens) ? assetsForVue() + html : html;
  };
  renderer.render = render;
}

function warnOfUnknown(options: BuildOptions): void {
  for (const name of Object.keys(options)) {
    if (!OPTIONS.includes(name)) {
      console.warn(
        `raftarium: warning: The option "${name}" is ignored: there are only ${OPTIONS.join(", ")}.`,
      );
    }
  }
}

/** Sends the requests for one site. */
class Builder {
  readonly #options: BuildOptions;
  /** The script is chosen on first use, so that a site without figures gets no new files. */
  #script: { address: string | undefined } | undefined;

  constructor(options: BuildOptions) {
    this.#options = options;
  }

  /** Returns the figure for a code block, unless it is neither a story nor a table. */
  figure(token: Token, page: Page): string | undefined {
    const script = /raft-/.test(infoOf(token)) && this.#scriptAddress(page);
    const request = { ...this.#settings(page), script };
    const markdown = markdownOf(token);
    if (token.src) {
      const file = token.src.filter(Boolean).join("#");
      return ask({ ...request, file, task: { block: { markdown, line: 0 } } });
    }
    const line = linesBeforeContent(page) + (token.map?.[0] ?? 0) + 1;
    return ask({ ...request, task: { block: { markdown, line } } });
  }

  /** Checks tags such as `<raft-cluster>`. Returns the markup that loads their script, or warns if that is impossible. */
  loaderForTags(tokens: Token[], page: Page): string {
    const content = rawHtmlOf(tokens);
    if (!/<raft-/i.test(content)) {
      return "";
    }
    const html = "\n".repeat(linesBeforeContent(page)) + content;
    const isForVue = Boolean(page.sfcBlocks);
    const checkTags = { html, isForVue, page: pathOf(page), site: publishedSite() };
    ask({ ...this.#settings(page), task: { checkTags } });
    if (isSetUpForTags()) {
      return "";
    }
    // Vue takes an unknown tag for a missing component, so a script alone would not help.
    const script = !page.sfcBlocks && this.#scriptAddress(page);
    const advice = page.sfcBlocks ? TAG_ADVICE_FOR_VUE : TAG_ADVICE;
    return ask({ ...this.#settings(page), script, task: { tags: { html, advice } } }) ?? "";
  }

  #scriptAddress(page: Page): string | undefined {
    if (!this.#script) {
      const task = { script: { site: publishedSite() } };
      this.#script = {
        address: ask({ ...this.#settings(page), script: this.#options.script, task }),
      };
    }
    return this.#script.address;
  }

  #settings(page: Page) {
    const lang = page.frontmatter?.lang ?? this.#options.lang ?? siteLanguage(page) ?? "en";
    const { answers, layout } = this.#options;
    return { file: fileOf(page), lang: String(lang), layout, answers: answers === true };
  }
}
