/** `<raft-logs>` in a page, and tables of logs in the laboratory. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { violations } from "../access/axe.js";
import { button } from "../arrangement/embed.js";
import { expect, nextFrames, openAsVisitor, ready, test, view } from "../cluster.js";
import { sharedTabOf } from "../fixture/shared-tab.js";
import { notes as lightNotes } from "../story/notes.js";
import { given, SEVEN, TRAP } from "./tables.js";

async function notes(page: Page, body: string) {
  await (sharedTabOf(page)?.reset() ?? openAsVisitor(page));
  await page.evaluate((body) => {
    for (const sheet of document.styleSheets) {
      sheet.disabled = true;
    }
    document.body.dataset.section = "";
    document.body.innerHTML = body;
  }, body);
  return page.locator("raft-logs");
}

test("a table in a page is read, edited and answered", async ({ sharedPage: page }) => {
  await test.step("the table reads the same, whatever a generator made of its text", async () => {
    const tables = await notes(
      page,
      [
        "\n  a: 1 _ 2 _ 2\n\n  b: 1\n",
        "<p>a: 1 <em> 2 </em> 2</p><p>“b”: 1</p>",
        "<h1>Figure 1</h1>a: 1 _ 2 _ 2<br>b: 1",
        "<pre><button>Copy</button><code><div>a: 1 _ 2 _ 2<br></div><div>b: 1</div></code></pre>",
        "<table><thead><tr><th>Who<th>1<th>2<th>3<th>4<th>5<tbody><tr><td>a<td>1<td><td>2<td><td>2<tr><td>b<td>1<td></table>",
      ]
        .map((text) => `<raft-logs>${text}</raft-logs>`)
        .join(""),
    );
    await expect(tables.getByRole("row", { name: "a 1 gap 2 gap 2", exact: true })).toHaveCount(5);
    await expect(tables.getByRole("rowheader")).toHaveText([..."ab".repeat(5)]);
    await tables.first().evaluate((table) => table.append("c: x"));
    await expect(tables.getByRole("alert")).toContainText("Line 4:");
  });

  await test.step("the shared tag keeps names as text", async () => {
    const table = await notes(page, given('"<b>&amp;": 1(x<y)').tag(new Map([["answers", ""]])));
    await expect(table.getByRole("row", { name: "<b>&amp; 1, x<y, safe" })).toHaveCount(1);
  });

  await test.step("an excerpt gets its missing replica", async () => {
    const table = await notes(page, "<raft-logs answers>old: 1 2 2\nnew: 1 3 3</raft-logs>");
    await button(table, "Add the missing replicas").click();
    await expect(table.getByRole("rowheader")).toHaveCount(3);
    await expect(table).toContainText("These logs can occur");
  });

  await test.step("typing a term updates the answers", async () => {
    const table = await notes(page, `<raft-logs answers editable>${SEVEN}</raft-logs>`);
    await table.getByLabel("Term of entry 5 of b").click();
    expect(await violations(page, { within: ["raft-logs"] })).toEqual([]);
    // An input method may give a full-width digit, and uses the space bar to choose it.
    await table
      .getByLabel("Term of entry 5 of b")
      .dispatchEvent("keydown", { key: " ", isComposing: true });
    await page.keyboard.insertText("５");
    await expect(table.getByLabel("Term of entry 5 of b")).toHaveValue("5");
    await expect(table).toContainText("Term 5 had one leader.");
    await page.keyboard.press("Backspace");
    await page.keyboard.type("4x 5 5 6 6 6");
    await expect(table).toContainText("b, c and d can win");
    await button(table, "Undo my changes").click();
    await expect(table).toContainText("a, c and d can win");
  });

  await test.step("a quiz shows its answers last, and they print and save", async () => {
    const table = await notes(page, `<raft-logs quiz>${TRAP}</raft-logs>`);
    for (const name of ["Yes", "a", "b", "c", "Check", "1"]) {
      await expect(table).not.toContainText("may be lost");
      await button(table, name).click();
    }
    await expect(table.locator(".finding strong")).toHaveText([
      "Correct.",
      "Correct.",
      "Not quite.",
    ]);
    await expect(button(table, "Lose entry 1 of a")).toBeVisible();
    for (const [name, hasAnswers] of [
      ["Save as SVG", true],
      ["Save as SVG without answers", false],
    ] as const) {
      const [file] = await Promise.all([
        page.waitForEvent("download"),
        button(table, name).click(),
      ]);
      expect(readFileSync(await file.path(), "utf8").includes("may be lost")).toBe(hasAnswers);
    }
    await page.emulateMedia({ media: "print" });
    await expect(table.getByRole("img")).toContainText("may be lost");
    await expect(button(table, /Save|Lose/)).toHaveCount(0);
  });
});

test("a doubt is only for the console", async ({ page }) => {
  const warnings: string[] = [];
  page.on(
    "console",
    (message) => message.text().startsWith("<raft-") && warnings.push(message.text()),
  );
  await lightNotes(page, "<raft-logs editable>old: 1 2 2\nleader: 1 3 3</raft-logs>");
  const table = page.locator("raft-logs");
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    button(table, "Save as SVG").click(),
  ]);
  expect(readFileSync(await file.path(), "utf8")).not.toContain("Line 2");
  await expect(table.getByRole("note")).toHaveCount(0);
  await table.getByLabel("Term of entry 3 of old").fill("4");
  await expect(table.getByRole("note")).toHaveCount(0);
  expect(warnings).toEqual([expect.stringContaining("Line 2: “leader”")]);
});

test("a link plays an election, and the laboratory opens with the logs", {
  tag: "@journey",
}, async ({ page }) => {
  const table = await notes(
    page,
    `<a href="#t.elect.f">try</a><raft-logs id="t" answers>${SEVEN}</raft-logs>`,
  );
  await expect(table.getByRole("rowheader")).toHaveCount(7);
  await page.getByRole("link").click();
  await expect(button(table, "Next")).toBeFocused();
  await expect(table.locator(".state")).toHaveAccessibleName(/f: candidate/);
  await button(table, "Back to the table").click();
  await expect(page.getByRole("link")).toBeFocused();
  await button(table, "Open in the laboratory").click();
  const cluster = table.locator("raft-cluster");
  await ready(cluster);
  await expect
    .poll(async () => (await view(cluster)).replicas.map(({ log }) => log.last_index))
    .toEqual([10, 9, 4, 11, 12, 7, 11]);
  await expect(cluster).toContainText("no opening no-op");
  await expect(cluster.getByText(/\bbug\b/i).filter({ visible: true })).toHaveCount(0);
  // The table renders again at another width, which must not bring its own cluster back.
  await cluster.evaluate((element: HTMLElementTagNameMap["raft-cluster"]) =>
    element.open({ replicas: 3 }),
  );
  await page.setViewportSize({ width: 900, height: 800 });
  await nextFrames(page, 5);
  expect((await view(cluster)).replicas).toHaveLength(3);
});

test("the laboratory starts from a figure, and shares its logs as a tag", async ({
  sharedPage: page,
}) => {
  const cluster = await openAsVisitor(page);
  for (const name of [/^Scenario:/, "Start from logs", "Figure 8 (c)"]) {
    await button(cluster, name).click();
  }
  await cluster.getByLabel("Term of entry 3 of S2").fill("4");
  for (const name of ["Open in the laboratory", "Share", "Logs as a tag"]) {
    await button(cluster, name).click();
  }
  await expect(cluster.getByLabel("The tag for a page")).toHaveValue(
    "<raft-logs>\n<pre>\nterm: 4\nS1: 1 2 4, leader\nS2: 1 2 4\nS3: 1 2\nS4: 1\nS5: 1 3\n</pre>\n</raft-logs>",
  );
});
