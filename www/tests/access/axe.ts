/** Checks a page with axe-core, the rule engine for accessibility. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "@playwright/test";
import type Axe from "axe-core";

declare const axe: typeof Axe;

const SCRIPT = createRequire(import.meta.url).resolve("axe-core/axe.min.js");

interface Scope {
  /** The selectors that lead to the element to check, each in the shadow tree of the one before. */
  readonly within?: string[];
  /** The only rules to apply. */
  readonly rules?: string[];
}

/** Returns a line for each element that breaks a rule. Throws if `within` leads to no element. */
export async function violations(page: Page, scope: Scope = {}): Promise<string[]> {
  if (await page.evaluate(() => typeof axe === "undefined")) {
    await page.evaluate(`${readFileSync(SCRIPT, "utf8")};undefined`);
  }
  return page.evaluate(async ({ within = [], rules }: Scope) => {
    const [outer, inner, ...rest] = within;
    const context: Axe.ContextSpec =
      outer && inner ? { fromShadowDom: [outer, inner, ...rest] } : (outer ?? document);
    // A menu's line is named by its label. This rule takes the line's description and shortcut for parts of that label.
    axe.configure({
      rules: [{ id: "label-content-name-mismatch", selector: ":not(button.entry)" }],
    });
    const { violations } = await axe.run(context, {
      // Describing the elements that pass would take longer than checking them.
      resultTypes: ["violations"],
      ...(rules && { runOnly: rules }),
    });
    return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
  }, scope);
}
