/** Wraps a figure for its page. The *assets* are the style and the script that all figures of a page share. */
import style from "../../../../../src/extras/figures/adapters/figure.css?raw";
import stepper from "../../../../../src/extras/figures/adapters/stepper.js?raw";
import type { Token } from "./tokens.js";

export function withAssets(figure: string): string {
  return `<div><style>${style.trimEnd()}</style>${figure}<script>${stepper.trimEnd()}</script></div>\n`;
}

/** Vue allows no `<style>` or `<script>` in a template, so it gets both as strings. */
export function assetsForVue(): string {
  const script = `<component is="script" :innerHTML="${literal(stepper)}" />`;
  return `<div hidden>${asString(`<style>${style}</style>`)}${script}</div>\n`;
}

/** Keeps Vue from evaluating the captions of the figure for `tokens[at]`. */
export function figureForVue(figure: string, tokens: Token[], at: number): string {
  const before = tokens.slice(0, at);
  const classes = tabClasses(before, tokens[at]);
  // Inside `v-pre`, Vue ignores `v-html` too. Plain markup is right anywhere, but takes Vue longer to compile.
  if (before.some(opensVPre)) {
    return `<div class="${classes}" v-pre>${figure}</div>\n`;
  }
  return `<div class="${classes}">${asString(figure)}</div>\n`;
}

function opensVPre({ type, content }: Token): boolean {
  return type === "container_v-pre_open" || (type.startsWith("html_") && content.includes("v-pre"));
}

function asString(html: string): string {
  // Vue makes static HTML only of five or more elements. VitePress would send any other figure twice: in the page,
  // and in the page's script.
  const padding = "<span hidden></span>".repeat(4);
  return `<div v-html="${literal(html)}"></div>${padding}`;
}

function literal(text: string): string {
  return JSON.stringify(text).replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

/** VitePress shows and hides the tabs of a code group by these classes. */
function tabClasses(before: Token[], token: Token | undefined): string {
  const container = before.findLast(({ type }) => type !== "fence");
  const active = token?.info.endsWith(" active") ? " active" : "";
  return container?.type === "container_code-group_open" ? `vp-block${active}` : "";
}
