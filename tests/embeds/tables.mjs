// Checks a page with `<raft-logs>`, after a site generator has processed the text and the link.

import assert from "node:assert/strict";

/** The page must have the table `longest`, and a link that lets S1 try, unless its address does that. */
export async function showsTable(page) {
  const table = page.locator("raft-logs#longest, raft-logs#logs");
  await table.getByRole("table", { includeHidden: true }).waitFor({ state: "attached" });
  await table.scrollIntoViewIfNeeded();
  await table.getByText("S2 and S3 can win the next election.").waitFor({ state: "attached" });
  if (!page.url().includes(".elect.")) await page.getByRole("link", { name: "Let S1 try" }).click();
  await table.getByRole("img", { name: /^S1: candidate; term 9;.* S3: follower; term 9; log from index 1: term 5, term 8;/ }).waitFor();
  assert.deepEqual(await page.locator("raft-logs").getByRole("alert").allTextContents(), []);
}
