/** The site and a saved report in old browsers. `compare.mjs` checks the elements and the frame. */
import { readdirSync, readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import words from "../../../src/text/en/browsers.json" with { type: "json" };
import { expect, test } from "../cluster.js";

const ROOT = new URL("../../../", import.meta.url);
const read = (path: string) => readFileSync(new URL(path, ROOT), "utf8");

const without = (feature: string) => `const { supports } = CSS;
  CSS.supports = (...query) => !query.join().includes("${feature}") && supports(...query);`;
/** Scripts that remove the feature which each browser lacks. */
const OLD = {
  "Chrome 124": without(":state"),
  "Firefox 127": "delete CSS.registerProperty",
  "Safari 17.4": without("light-dark"),
};

async function expectOnlyTheReason(page: Page, address: string): Promise<void> {
  await page.goto("about:blank");
  await page.goto(address);
  await expect(page.getByRole("alert")).toHaveText(words.too_old);
  await expect(page.getByRole("main")).toHaveText(words.too_old, { useInnerText: true });
  await expect(page.locator("raft-cluster:defined")).toHaveCount(0);
}

for (const [browser, script] of Object.entries(OLD)) {
  test(`the site explains that ${browser} is too old`, async ({ page, complaints }) => {
    await page.addInitScript(script);
    await expectOnlyTheReason(page, "./");
    await expectOnlyTheReason(page, "./#own");
    expect(complaints.splice(0).filter((text) => !text.includes(words.too_old))).toEqual([]);
  });
}

test("the site gives the reason even if its main script can't be parsed", async ({
  page,
  complaints,
}) => {
  await page.addInitScript(OLD["Safari 17.4"]);
  await page.route(/assets\/index-.*\.js/, (route) =>
    route.fulfill({ contentType: "text/javascript", body: "unknown syntax" }),
  );
  await expectOnlyTheReason(page, "./#laboratory");
  expect(complaints.splice(0)).toHaveLength(1);
});

test("a saved report explains that the browser is too old", async ({ page }) => {
  await page.addInitScript(OLD["Safari 17.4"]);
  await page.goto(new URL("src/cli/programs/judge/viewer.html", ROOT).href);
  await expect(page.getByRole("status")).toHaveText(words.too_old);
});

test("the manual and the pages name the same versions", () => {
  const versions = words.too_old.slice(words.too_old.indexOf("Chrome"));
  for (const file of [
    "docs/src/browsers.md",
    "www/packaging/embed.html",
    "www/packaging/viewer.html",
  ]) {
    expect(read(file), file).toContain(versions);
  }
});

test("no style has a declaration that Safari ignores", () => {
  const IGNORED = [
    // Before 26.2, the shorthand takes only the kind of line.
    /text-decoration: [\w-]+ [^;]+;/g,
    // Safari knows only the prefixed name.
    /(?<!-)user-select: (\w+);(?!\s*-webkit-user-select: \1;)/g,
  ];
  const found = readdirSync(new URL("www/src", ROOT), { recursive: true, encoding: "utf8" })
    .filter((file) => /\.(ts|css)$/.test(file))
    .flatMap((file) => {
      const source = read(`www/src/${file}`);
      return IGNORED.flatMap((pattern) => source.match(pattern) ?? []).map(
        (text) => `${file}: ${text}`,
      );
    });
  expect(found).toEqual([]);
});
