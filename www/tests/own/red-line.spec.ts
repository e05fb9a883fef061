/** The red line is the one that made the offending change, or else there is none. */
import type { Page } from "@playwright/test";
import { expect, test } from "../cluster.js";
import { button, heading, open, solution } from "./workbench.js";

/** Shows a named test of a stage's solution with one mistake. */
async function show(
  page: Page,
  stage: string,
  claim: RegExp,
  right: string | RegExp,
  wrong: string,
) {
  expect(solution(stage)).toMatch(right);
  await open(page, stage, solution(stage).replace(right, wrong));
  await page.getByRole("button", { name: claim }).click();
}

test("an entry that is replaced in the middle of the log has its line and its row", async ({
  page,
}) => {
  await show(
    page,
    "repair",
    /^Conflicting entries are replaced/,
    /log\.splice\(.*/,
    "log[index] = entry;",
  );
  await expect(page.locator(".cm-red")).toContainText("log[index] = entry;");
  await expect(page.locator(".wrong").last()).toHaveText(/entry \d\s*term 1\s*term 2/);
});

test("an early answer is blamed on the commit, unless nothing was committed", {
  tag: "@all",
}, async ({ page }) => {
  const claim = /^The leader logs, commits/;
  await show(page, "replication", claim, "isMajority(copies)", "log[index].client || $&");
  await expect(page.locator(".cm-red")).toContainText("++commit");
  await show(
    page,
    "replication",
    claim,
    "propose({ client, command });",
    "$&\nreply(client, command, apply(command));",
  );
  await expect(page.locator(".cm-red")).toHaveText("reply(client, command, apply(command));");
});

test("a malformed or misdirected answer has its line, and no tick", async ({ page }) => {
  const claim = /^A read returns the/;
  await show(page, "store", claim, '"read_ok"', '"write_ok"');
  await expect(page.locator(".cm-red")).toContainText("reply(from");
  await expect(page.locator("raft-workbench-cluster .card")).toContainText('✕ "write_ok"');
  await show(page, "store", claim, "reply(from", 'reply("nowhere"');
  await expect(page.locator(".cm-red")).toContainText('reply("nowhere"');
});

test("lost state is blamed on the save that lacks it, and not on one that has it", {
  tag: "@all",
}, async ({ page }) => {
  const [claim, red] = [/^A granted vote survives/, page.locator(".cm-red")];
  await show(
    page,
    "disk",
    claim,
    /vote = from;\s+persist\(\);/,
    "$&\ndisk.save({ term, vote: null, log });",
  );
  await expect(red).toHaveText("disk.save({ term, vote: null, log });");
  await show(page, "disk", claim, /vote = from;\s+persist\(\);/, "persist();\nvote = from;");
  await expect(red).toHaveText("vote = from;");
  await show(page, "disk", claim, "me = id;", "$& vote = null;");
  await expect(button(page, "onInit")).toBeVisible();
  await expect(page.locator(".about")).toContainText("Compare its disk");
  await expect(red).toHaveCount(0);
});

test("a test that fails for another reason does not quote its rule", async ({ page }) => {
  await show(page, "elections", /^A second candidate/, "votes.add(", "votes.push(");
  await expect(page.locator(".cm-red")).toContainText("votes.push(");
  await expect(page.locator(".verdict .test")).not.toContainText("Rule:");
  await expect(page.locator(".checklist .chosen small")).toHaveCount(0);
});

test("of two answers in one step, the wrong one is red", { tag: "@all" }, async ({ page }) => {
  const refusal = 'reply(from, body, { type: "error", code: 11 });';
  await show(page, "store", /^A read returns the/, "apply(body));", `$&\n${refusal}`);
  await expect(page.locator(".cm-red")).toHaveText(refusal);
});

test("a forbidden vote or heartbeat is named, and has its line", { tag: "@all" }, async ({
  page,
}) => {
  await show(
    page,
    "elections",
    /^A candidate of an earlier term gets no vote$/,
    "body.term === term && ",
    "",
  );
  await expect(heading(page)).toHaveText("n5 voted for a candidate of an earlier term");
  await expect(page.locator(".cm-red")).toHaveText("vote = from;");
  await show(
    page,
    "elections",
    /^A deposed leader has an election timer/,
    /clearTimer\(timer\);\s+timer = (?=setTimer\(HEART)/,
    'if (role === "leader") clearTimer(timer);',
  );
  await expect(page.locator(".cm-red")).toContainText('type: "append"');
});

test("an error in an async helper that nobody awaits has its line", { tag: "@all" }, async ({
  page,
}) => {
  const broken = "async function onVoted(from, body) {\nvotes.push(from);";
  await show(page, "elections", /^A single replica/, "function onVoted(from, body) {", broken);
  await expect(page.locator(".verdict")).toContainText("TypeError");
  await expect(page.locator(".cm-red")).toContainText("votes.push(");
});
