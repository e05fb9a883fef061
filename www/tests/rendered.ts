/** Reads the text of a Lit template without a DOM. Styles and nested elements' templates are ignored. */
import { type DirectiveResult, type PartInfo, PartType } from "lit/directive.js";
import { getDirectiveClass, isTemplateResult } from "lit/directive-helpers.js";

/** Returns the text of each element that matches `tag`, `.class` or `tag.class`, up to the next end tag of its name. */
export function textsIn(template: unknown, selector: string): string[] {
  const [tag, name] = selector.split(".");
  const classes = name ? `[^>]* class=(?:"(?:[^">]* )?)?${name}(?![\\w-])` : "";
  const element = new RegExp(`<(${tag || "\\w+"})\\b${classes}[^>]*>(.*?)</\\1>`, "gs");
  return Array.from(markupOf(template).matchAll(element), ([, , inner = ""]) => withoutTags(inner));
}

export function textIn(template: unknown): string {
  return withoutTags(markupOf(template));
}

/** Returns the listeners of a template, each with the markup of its own tag up to it, and the text of its template. */
export function listenersIn(
  value: unknown,
): { tag: string; text: string; call(event: object): void }[] {
  if (Array.isArray(value)) {
    return value.flatMap(listenersIn);
  }
  if (!(isTemplateResult(value) && "strings" in value)) {
    return [];
  }
  return value.values.flatMap((part, at) => {
    const before = value.strings.slice(0, at + 1).join("");
    const tag = before.slice(before.lastIndexOf("<"));
    return typeof part === "function"
      ? [{ tag, text: textIn(value), call: (event: object) => part(event) }]
      : listenersIn(part);
  });
}

function withoutTags(markup: string): string {
  const text = markup.replaceAll(/<[^>]*>/g, "").replaceAll(/\s+/g, " ");
  return text.replaceAll("&lt;", "<").replaceAll("&gt;", ">").trim();
}

function markupOf(value: unknown): string {
  if (isTemplateResult(value) && "strings" in value) {
    return value.strings.reduce((markup, next, at) => {
      const part = value.values[at - 1];
      const isInTag = markup.lastIndexOf("<") > markup.lastIndexOf(">");
      return markup + (isInTag && typeof part === "object" ? "" : markupOf(part)) + next;
    });
  }
  const Directive = getDirectiveClass(value);
  if (Directive) {
    const { values } = value as DirectiveResult & { values: unknown[] };
    return markupOf(new Directive({ type: PartType.CHILD } as PartInfo).render(...values));
  }
  if (Array.isArray(value)) {
    return value.map(markupOf).join("");
  }
  const text = typeof value === "symbol" || typeof value === "function" ? "" : String(value ?? "");
  return text.replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}
