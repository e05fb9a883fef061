/** The site's choice of a language, and its switch. */
import { expect, ready, test } from "../cluster.js";
import { servePseudo } from "../languages.js";

test.use({ freshContext: true });

test("the address chooses the language", async ({ page }) => {
  await servePseudo(page);
  await page.goto("./?lang=zh-Hans#laboratory");
  await ready(page.locator("raft-cluster"));
  await expect(page.getByRole("link", { name: "⟦Learn⟧" })).toBeVisible();
  await expect(page.getByRole("button", { name: "⟦Pause⟧" })).toBeVisible();
});
