/** The saved report on a run of MIT's lab, in which a late AppendEntries cuts a log. */
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { withRun } from "../../src/features/report/run.js";
import { expect, test } from "../cluster.js";
import { RUN } from "./late-append.js";

test(
  "the report opens on the guilty RPC, labels the arrows, and comes back to it",
  { tag: "@journey" },
  async ({ page }, info) => {
    const viewer = readFileSync(
      new URL("../../../src/cli/programs/judge/viewer.html", import.meta.url),
      "utf8",
    );
    const file = info.outputPath("report.html");
    writeFileSync(file, withRun(viewer, RUN));
    const drawn = new Set<string>();
    await page.exposeFunction("noteText", (text: string) => void drawn.add(text));
    await page.addInitScript(
      "CanvasRenderingContext2D.prototype.fillText = (text) => noteText(text)",
    );
    await page.goto(pathToFileURL(file).href);
    await expect(page.locator(".test p:visible")).toHaveCount(1);
    const step = page.locator(".step");
    await expect(step).toContainText(/The RPC to look at\s+Step 2 of 3.*must keep entry 2/s);
    await expect
      .poll(() => [...drawn])
      .toEqual(expect.arrayContaining(["AppendEntries: prev 0, +1", "Log"]));
    await page.getByRole("button", { name: "Next" }).click();
    await expect(step).not.toContainText("The RPC to look at");
    await expect.poll(() => [...drawn]).toContain("prev 2, +1");
    await page.getByRole("button", { name: "The failure" }).click();
    await expect(step).toContainText("Step 2 of 3");
  },
);
