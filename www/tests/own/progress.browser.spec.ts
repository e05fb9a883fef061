/** The ticks of the stages: what earns one, what withholds it, and the ending. */
import { STAGES } from "../../src/base/text/stage-names.js";
import { fingerprint } from "../../src/cluster/ui/storage.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import {
  button,
  heading,
  link,
  needOneRun,
  open,
  run,
  runTests,
  solution,
  startPaused,
  write,
} from "./workbench.js";

test("a kept test that fails takes the tick, until it is removed", async ({ page }) => {
  await open(page, "store", solution("store").replace("to : value", "to : value % 987654"));
  const tick = page.getByRole("link", { name: /^Stage 1: Store, passed/ });
  await needOneRun(page);
  await runTests(page);
  await expect(tick).toBeVisible();
  await startPaused(page);
  await page.getByRole("spinbutton", { name: "Value" }).fill("987655");
  await button(page, "Write to n1").click();
  await expect(heading(page)).toContainText("write");
  await button(page, "Read from n1").click();
  await expect(page.locator(".cm-amber")).toContainText("reply(");
  await button(page, "Keep as a test").click();
  await expect(tick).toHaveCount(0);
  await page.reload();
  await runTests(page);
  await expect(page.locator(".random.passed")).toBeVisible();
  await expect(page.locator(".kept.failed")).toContainText("no tick");
  await expect(tick.or(page.locator(".act .next"))).toHaveCount(0);
  await page.getByRole("button", { name: /^Remove the test/ }).dblclick();
  await expect(tick).toBeVisible();
});

test("a stored tick holds only for the code that earned it", async ({ page }) => {
  await test.step("a stage that fails now has a cross, except with the code that passed it", async () => {
    await open(page, "store", "let let;");
    await page.evaluate((print) => {
      localStorage.setItem("raftarium.stage.store", "own");
      localStorage.setItem("raftarium.stage-code.store", print);
    }, fingerprint("// passed"));
    await runTests(page);
    await expect(
      link(page, "Stage 1: Store, passed earlier, but failed in the last run"),
    ).toBeVisible();
    await write(page, "// passed");
    await expect(link(page, "Stage 1: Store, passed")).toBeVisible();
  });

  await test.step("code that has passed all seven stages gets the ending, and changed code does not", async () => {
    const code = solution("store").replaceAll("store", "mine").replaceAll("\r", "");
    await write(page, code);
    await page.evaluate(
      ({ stages, print }) => {
        for (const stage of stages) {
          localStorage.setItem(`raftarium.stage.${stage}`, "own");
          localStorage.setItem(`raftarium.stage-code.${stage}`, print);
        }
      },
      { stages: STAGES.slice(1), print: fingerprint(code) },
    );
    expect(await run(page)).toMatch(/^All seven stages passed.*You have built Raft/s);
    await expect(page.locator(".ending")).toBeInViewport({ ratio: 0.99 });
    expect(await violations(page)).toEqual([]);
    await write(page, `${code};`);
    expect(await run(page)).toMatch(/^Stage 1 passed/);
  });
});

test("a tick of older code says so, and one button runs the stages until one fails", async ({
  page,
}) => {
  const votesTwice = solution("elections").replace(" && (vote === null || vote === from)", "");
  await open(page, "replication", votesTwice);
  await button(page, "Run stages 1 to 3").click();
  await expect(heading(page)).toHaveText("n3 voted twice in one term");
  await expect(page).toHaveURL(/elections$/);
  const tick = link(page, "Stage 1: Store, passed with the published solution").or(
    link(page, "Stage 1: Store, passed"),
  );
  await expect(tick).not.toHaveAccessibleDescription(/Older code/);
  await write(page, "// broken");
  await page.reload();
  await expect(tick).toHaveAccessibleDescription(/Older code earned this tick/);
});
