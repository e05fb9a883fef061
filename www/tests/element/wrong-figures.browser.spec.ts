/** A wrong figure says so. `tests/commands_and_files/notes/cluster_figures.rs` tests the check itself. */
import type { Page } from "@playwright/test";
import { call, expect, test } from "../cluster.js";
import { host, rehost } from "./host-page.js";

const say = "A caption.";
const RIGHT = { seed: 1, replicas: 3, story: [{ say, on: "leader_elected" }] };
const WRONG = { ...RIGHT, story: [...RIGHT.story, { say, on: "log_truncated" }] };

const tag = (scenario: object, attributes = "") =>
  `<raft-cluster level="steps" paused ${attributes} scenario='${JSON.stringify(scenario)}'></raft-cluster>`;

/** Returns a list that gets the element's warnings. */
function warningsOf(page: Page): string[] {
  const warnings: string[] = [];
  page.on("console", (message) => {
    if (message.text().startsWith("<raft-cluster>")) {
      warnings.push(message.text());
    }
  });
  return warnings;
}

test("a wrong figure says so, and no other does", async ({ page }) => {
  const warnings = warningsOf(page);
  const cluster = await host(page, tag(WRONG));

  await test.step("a figure names its wrong caption before it is played, and tells its host", async () => {
    await expect(cluster.getByRole("alert")).toContainText(/Step 2.*log_truncated/);
    expect(warnings).toEqual([expect.stringContaining("Step 2")]);

    await cluster.evaluate(
      (it, right) => it.setAttribute("scenario", right),
      JSON.stringify(RIGHT),
    );
    await expect(cluster.getByRole("alert")).toHaveCount(0);
    const code = await cluster.evaluate((it, wrong) => {
      it.setAttribute("scenario", wrong);
      return new Promise((resolve) => {
        it.addEventListener("raft-error", (event) => resolve((event as CustomEvent).detail.code));
      });
    }, JSON.stringify(WRONG));
    expect(code).toBe("mistake");
    await call(cluster, (it) => it.updateComplete);
    expect(warnings).toHaveLength(2);
  });

  await test.step("a mistake can be closed in a figure without controls", async () => {
    await rehost(page, tag(WRONG).replace('level="steps"', 'level="none"'));
    await cluster.getByRole("alert").getByRole("button").click();
    await expect(cluster.getByRole("alert")).toHaveCount(0);
  });

  await test.step("a tag's seed counts as the figure's", async () => {
    await rehost(page, tag({ ...WRONG, seed: undefined }, 'seed="1"'));
    await expect(cluster.getByRole("alert")).toContainText(/Step 2.*log_truncated/);
  });

  await test.step("a figure without a seed, a refused action and a misplaced field get only warnings", async () => {
    warnings.length = 0;
    const actions = [{ at_us: 0, do: { restart: { replica: 1 } } }];
    await rehost(page, tag(RIGHT, 'title="Mine" seed="1"'));
    for (const [body, warning] of [
      [tag({ ...WRONG, seed: undefined }), "Step 2"],
      [tag({ ...RIGHT, actions }), "“restart”"],
      [tag(RIGHT, 'spares="2"'), `scenario='{"spares": 2}'`],
    ] as const) {
      await rehost(page, body);
      await expect.poll(() => warnings).toEqual([expect.stringContaining(warning)]);
      await expect(cluster.getByRole("alert")).toHaveCount(0);
      warnings.length = 0;
    }
  });

  await test.step("another seed and a reader's link are not checked", async () => {
    await rehost(page, tag(WRONG, 'seed="2"'));
    await rehost(page, tag(RIGHT));
    const link = await call(cluster, (it) => {
      it.apply({ crash: { replica: 1 } });
      it.apply({ crash: { replica: 2 } });
      return it.link;
    });
    for (const parts of ["ring", "guide"]) {
      await rehost(page, `<raft-cluster parts="${parts}" link="${link}"></raft-cluster>`);
      await call(cluster, (it) => it.updateComplete);
    }
    expect(warnings).toEqual([]);
  });
});
