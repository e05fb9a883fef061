/** The user's code in drafts, links and files. */
import { deflateSync } from "node:zlib";
import own from "../../../src/text/en/own.json" with { type: "json" };
import { expect, test } from "../cluster.js";
import { button, editor, enter, heading, menu, solution, startPaused, write } from "./workbench.js";

test("code is shared by links", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);

  await test.step("code outlives a reload, an example and a link, whose code waits to be run", async () => {
    await page.goto("./#own.write.skeleton");
    await write(page, "// shared ✓");
    await button(page, "Copy a link").click();
    await page.getByText("The link is on the clipboard.").waitFor();
    const address = await page.evaluate(() => navigator.clipboard.readText());
    await write(page, "// mine");
    await page.reload();
    await expect(editor(page)).toHaveText("// mine");
    await page.goto(address.slice(0, -5));
    await expect(page.getByRole("alert")).toContainText("Its end may be missing");
    await page.goto(address);
    await expect(editor(page)).toHaveText("// shared ✓");
    await write(page, "// theirs, changed");
    await menu(page).selectOption("skeleton");
    await write(page, "// another");
    await menu(page).selectOption("My replica");
    await expect(editor(page)).toHaveText("// mine");
    await expect.poll(() => page.workers()).toEqual([]);
  });

  await test.step("a link keeps its stage, and an unknown stage is named", async () => {
    await page.goto("./#own.stage.disk");
    await expect(page.locator("#stage")).toHaveText("Stage 5: Disk");
    await button(page, "Copy a link").click();
    await page.getByText("The link is on the clipboard.").waitFor();
    const address = await page.evaluate(() => navigator.clipboard.readText());
    await page.goto("./#own.stage.discs");
    await expect(page.getByRole("alert")).toContainText(/no stage “discs”.*snapshots/);
    await page.goto("./#own.write.puzzle-1");
    await expect(page.locator(".task .rules")).toHaveCount(0);
    await page.goto(address);
    await expect(page.getByRole("heading", { name: "Stage 5: Disk" })).toBeVisible();
  });

  await test.step("a link's code runs only on request, also after a reload and with another run open", async () => {
    await enter(page, "elections", solution("elections"));
    await startPaused(page);
    const linked = deflateSync(
      JSON.stringify({ code: "throw Error('it ran')", stage: "elections" }),
    );
    await page.goto(`./#own.code.1.${linked.toString("base64url")}`);
    await expect(editor(page)).toContainText("it ran");
    await expect(heading(page)).toHaveText("No run is open yet");
    await page.reload();
    await page.locator(".named .choose").first().click({ force: true });
    await expect(page.locator(".loading, .checklist .chosen")).toHaveCount(0);
    await expect(heading(page)).toHaveText("No run is open yet");
    await button(page, "By hand").click();
    await expect(heading(page)).toHaveText("n1 threw an error");
  });
});

test("drafts are opened, listed and deleted", async ({ page }) => {
  await test.step("after the latest draft is deleted, the stages open the one that remains", async () => {
    await page.goto("./#own.stage.store");
    await write(page, "// first");
    const file = (name: string, text: string) =>
      page
        .locator("raft-workbench [type=file]")
        .setInputFiles({ name, mimeType: "text/javascript", buffer: Buffer.from(text) });
    await file("picture.png", "\x89PNG\0\0");
    await expect(page.getByRole("alert")).toContainText("picture.png");
    await file("second.js", "// second");
    await expect(editor(page)).toHaveText("// second");
    page.once("dialog", (dialog) => dialog.accept());
    await button(page, own.delete).click();
    await expect(editor(page)).toHaveText("// first");
    await page.evaluate(() => window.addEventListener("pagehide", () => sessionStorage.clear()));
    await page.goto("about:blank");
    await page.goto("./#own.stage.store");
    await expect(editor(page)).toHaveText("// first");
  });

  await test.step("the menu stays short with many drafts, and leads to each", async () => {
    await page.evaluate(() => {
      for (let number = 10; number < 30; number++) {
        localStorage.setItem(`raftarium.draft.Try ${number}`, `{"code":"// ${number}"}`);
      }
    });
    await page.goto("./#own.write.solution-store");
    await expect(menu(page).locator("option")).toHaveCount(12);
    await menu(page).selectOption("All of yours…");
    await button(page, "Try 29").click();
    await expect(editor(page)).toHaveText("// 29");
    await expect(menu(page).locator("option:checked")).toHaveText("Try 29");
  });
});
