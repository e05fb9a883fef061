/** The dialogs of a teacher who pauses for minutes between or after their actions. */
import embed from "../../../src/text/en/embed.json" with { type: "json" };
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { call, expect, goTo, test } from "../cluster.js";
import { use } from "../menus.mjs";
import { crashLeader, openDialog, openElection } from "./dialog.js";

test("the form checks the whole time limit, and its trial can be skipped", async ({
  sharedPage: page,
}) => {
  const cluster = await openElection(page, 1_000_000, 7);
  await call(cluster, ({ controller }) => {
    controller.requests.submit({ put: { key: "x", value: "1" } }, {}).catch(() => undefined);
  });
  await goTo(cluster, 71_000_000);
  await crashLeader(cluster);
  const dialog = await openDialog(page);
  await expect(dialog.getByLabel(words.goal)).toHaveValue("new_leader");
  await expect(dialog.getByRole("status")).toContainText(words.solvable);

  await dialog.getByRole("button", { name: words.skip_trial }).click();
  await expect(dialog.getByLabel(words.own_seed)).not.toBeChecked();
  await expect(dialog.getByLabel(words.own_seed)).toBeFocused();
  await expect(dialog.getByRole("status")).toContainText(words.shared);
  await expect(dialog.getByRole("button", { name: words.save })).toBeEnabled();
});

test("“Embed” says beforehand which of its figures it cannot open again", async ({
  sharedPage: page,
}) => {
  await openElection(page, 500_000_000, 7);
  await use(page, "Embed");
  const dialog = page.getByRole("dialog", { name: embed.heading });
  for (const kind of ["moment", "start"] as const) {
    await dialog.getByLabel(embed.kinds[kind]).check();
    const opens = kind === "start";
    await expect(dialog.getByText(embed.cannot_revise)).toBeVisible({ visible: !opens });
    const tag = await dialog.getByLabel("Code", { exact: true }).inputValue();
    await dialog.getByLabel(embed.revise).fill(tag);
    await expect(dialog.getByText(opens ? embed.opened : embed.too_long)).toBeVisible();
  }
});
