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

/** Returns what a directive among an element's children renders. */
function outputOf(directive: unknown): unknown {
  const Directive = getDirectiveClass(directive);
  const { values } = directive as DirectiveResult & { values: unknown[] };
  return Directive && new Directive({ type: PartType.CHILD } as PartInfo).render(...values);
}

function markupOf(value: unknown): string {
  if (isTemplateResult(value) && "strings" in value) {
    return value.strings.reduce((markup, next, at) => {
      const part = value.values[at - 1];
      const isInTag = markup.lastIndexOf("<") > markup.lastIndexOf(">");
      return markup + (isInTag && typeof part === "object" ? "" : markupOf(part)) + next;
    });
  }
  if (getDirectiveClass(value)) {
    return markupOf(outputOf(value));
  }
  if (Array.isArray(value)) {
    return value.map(markupOf).join("");
  }
  const text = typeof value === "symbol" || typeof value === "function" ? "" : String(value ?? "");
  return text.replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}

/** An element of a template. */
export interface Rendered {
  readonly text: string;
  /** The values that are bound in its tag or in a tag inside it, by names such as `?disabled` and `@click`. */
  readonly bound: Readonly<Record<string, unknown>>;
  /** Returns the elements inside it that have this tag name. */
  readonly within: (tag: string) => Rendered[];
}

/** Returns the elements of a template that have this tag name. They must not contain each other. */
export function elementsIn(template: unknown, tag: string): Rendered[] {
  const values: unknown[] = [];
  return elementsOf(markupOf(withNumberedBindings(template, values)), tag, values);
}

function elementsOf(markup: string, tag: string, values: readonly unknown[]): Rendered[] {
  const element = new RegExp(`<${tag}\\b[^>]*>(.*?)</${tag}>`, "gs");
  return Array.from(markup.matchAll(element), ([whole, inner = ""]) => {
    const bindings = Array.from(whole.matchAll(/([\w.?@-]+)=#(\d+)#/g), ([, name, at]) => [
      name,
      values[Number(at)],
    ]);
    return {
      text: withoutTags(inner),
      // The outermost binding of a name takes precedence.
      bound: Object.fromEntries(bindings.toReversed()),
      within: (tag) => elementsOf(inner, tag, values),
    };
  });
}

/** Returns a copy of a template in which each bound attribute has its value's place in `values`. */
function withNumberedBindings(value: unknown, values: unknown[]): unknown {
  if (Array.isArray(value)) {
    return value.map((item) => withNumberedBindings(item, values));
  }
  if (!(isTemplateResult(value) && "strings" in value)) {
    return getDirectiveClass(value) ? withNumberedBindings(outputOf(value), values) : value;
  }
  const parts = value.values.map((part, at) => {
    const before = value.strings.slice(0, at + 1).join("");
    if (before.lastIndexOf("<") <= before.lastIndexOf(">")) {
      return withNumberedBindings(part, values);
    }
    // A directive in a tag, such as `live`, has the value as its first argument.
    values.push(getDirectiveClass(part) ? (part as { values: unknown[] }).values[0] : part);
    return `#${values.length - 1}#`;
  });
  return { ...value, values: parts };
}
