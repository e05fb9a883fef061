/** The site and a saved report in old browsers. `compare.mjs` checks the elements and the frame. */
import type { Page } from "@playwright/test";
import words from "../../../src/text/en/browsers.json" with { type: "json" };
import { expect, test } from "../cluster.js";

const ROOT = new URL("../../../", import.meta.url);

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

test("an old browser gets the reason, and nothing else", async ({ page, complaints }) => {
  for (const [browser, script] of Object.entries(OLD)) {
    await test.step(`the site explains that ${browser} is too old`, async () => {
      await using _ = await page.addInitScript(script);
      await expectOnlyTheReason(page, "./");
      await expectOnlyTheReason(page, "./#own");
      expect(complaints.splice(0).filter((text) => !text.includes(words.too_old))).toEqual([]);
    });
  }

  await page.addInitScript(OLD["Safari 17.4"]);

  await test.step("the site gives the reason even if its main script can't be parsed", async () => {
    await page.route(/assets\/index-.*\.js/, (route) =>
      route.fulfill({ contentType: "text/javascript", body: "unknown syntax" }),
    );
    await expectOnlyTheReason(page, "./#laboratory");
    expect(complaints.splice(0)).toHaveLength(1);
  });

  await test.step("a saved report explains that the browser is too old", async () => {
    await page.goto(new URL("src/cli/programs/judge/viewer.html", ROOT).href);
    await expect(page.getByRole("status")).toHaveText(words.too_old);
  });
});
