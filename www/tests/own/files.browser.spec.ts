/** The start page of “Your own Raft”, and the runs that come to it as files. */

import { mkdirSync, writeFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import type { RaftReport } from "../../src/features/report/raft-report.js";
import { violations } from "../access/axe.js";
import { call, expect, openPage, test } from "../cluster.js";
import { button, read } from "./workbench.js";

const shown = (page: Page) => page.locator("raft-report").evaluate((it) => (it as RaftReport).run);

async function drop(page: Page, name: string, text: string): Promise<void> {
  await page.evaluate(
    ({ name, text }) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], name));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    },
    { name, text },
  );
}

test(
  "histories, folders and saved runs end in the report, and the laboratory waits",
  { tag: "@journey" },
  async ({ page }, testInfo) => {
    const cluster = await openPage(page, "?scenario=bridge");
    const events = [
      { process: 0, type: "invoke", f: "write", value: 1 },
      { process: 0, type: "ok", f: "write", value: 1 },
      { process: 1, type: "invoke", f: "read", value: 0 },
      { process: 1, type: "ok", f: "read", value: 2 },
    ];
    await drop(page, "history.json", events.map((it) => JSON.stringify(it)).join("\r\n"));
    const judged = await shown(page);
    expect(judged?.failure?.kind).toBe("linearizability");
    await page.goBack();

    const folder = testInfo.outputPath("store");
    const edn = events.map(
      (it) => `{:process ${it.process} :type :${it.type} :f :${it.f} :value 1}`,
    );
    mkdirSync(folder);
    writeFileSync(`${folder}/history.edn`, edn.join("\n"));
    writeFileSync(`${folder}/settings.json`, "{}");
    await page.locator("[webkitdirectory]").setInputFiles(folder);
    await expect.poll(async () => (await shown(page))?.failure).toBeUndefined();
    expect((await shown(page))?.operations).toHaveLength(2);
    await drop(page, "saved.json", JSON.stringify(judged));
    await expect.poll(async () => (await shown(page))?.failure).toEqual(judged?.failure);
    await drop(page, "empty.log", "");
    await expect(page.getByRole("alert")).toContainText("is empty");

    await page.goBack();
    await page.goBack();
    await expect(cluster).toBeVisible();
    expect(await call(cluster, (it) => it.scenario)).toBe("bridge");
    await page.goForward();
    // A dropped scenario still goes to the cluster, even a malformed one.
    await drop(page, "mine.json", '// by hand\n{ "title": "}{", "replicas": ');
    await expect(cluster.getByRole("alert")).toContainText("line 2");
  },
);

test("the start page reads the files that are dropped or chosen", async ({ page }) => {
  await test.step("axe finds nothing wrong, and a phone has room", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    await page.goto("./#own");
    await button(page, "Choose logs").waitFor();
    expect(await violations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    await page.setViewportSize({ width: 1280, height: 800 });
  });

  await test.step("the assumed initial value is said, and can be set", async () => {
    const events = ["invoke", "ok"].map((type) => ({ process: 0, type, f: "read", value: 0 }));
    await drop(page, "history.json", events.map((event) => JSON.stringify(event)).join("\n"));
    const verdict = page.locator("raft-report .verdict");
    await expect(verdict).toContainText(/Failed.*begins as null.*if every key begins as 0\./s);
    await expect(page.locator("raft-report")).not.toContainText("--initial");
    const field = page.getByRole("textbox", { name: "Initial value" });
    await field.fill("{");
    await field.press("Enter");
    await expect(page.getByRole("alert")).toContainText("begins like JSON");
    await field.fill("0");
    await field.press("Enter");
    await expect(verdict).toContainText(/Passed.*The initial value is set to 0\./s);
    await expect(field).toBeFocused();
    expect(await violations(page)).toEqual([]);

    await drop(
      page,
      "out.log",
      "0.1 S0 opens its files\n0.2 S1 opens its files\n0.3 S0 is ready\n",
    );
    await expect(verdict).toContainText(/shown as text.*"raft"/s);
    await expect(field).toHaveCount(0);
  });

  await test.step("a history is read as CSV, and as UTF-16", async () => {
    const events = ["invoke", "ok"].map((type) => ({ process: 0, type, f: "write", value: 1 }));
    const lines = Buffer.from(
      `\ufeff${events.map((event) => JSON.stringify(event)).join("\n")}`,
      "utf16le",
    );
    for (const [name, buffer] of [
      ["rows.csv", Buffer.from("client,op,key,value,start,end\na,put,x,1,0,1\n")],
      ["little.jsonl", lines],
      ["big.jsonl", Buffer.from(lines).swap16()],
    ] as const) {
      await page
        .locator(".ways [multiple]")
        .setInputFiles({ name, mimeType: "text/plain", buffer });
      await expect(page.locator("raft-report .source")).toContainText(
        new RegExp(`${name}\\s*Passed`),
      );
    }
  });

  await test.step("a history in an object is judged, and a store that stops has not passed", async () => {
    const report = page.locator("raft-report");
    for (const [done, title] of [
      [35, "No answer was wrong"],
      [20, "The store stopped making progress"],
    ] as const) {
      const operations = Array.from({ length: 40 }, (_, at) => {
        const status = at < done ? "ok" : "timeout";
        return {
          client: "a",
          op: "put",
          key: "x",
          value: at,
          start_s: at,
          end_s: at + 0.5,
          status,
        };
      });
      await drop(page, "mine.json", JSON.stringify({ seed: 7, replicas: 3, operations }, null, 1));
      await expect(report.getByRole("heading", { level: 2 })).toHaveText(title);
      await expect(report).toContainText(`${40 - done} with an unknown outcome`);
    }
    await expect(report.locator("details[open]")).toContainText("write 19 → done");
    await expect(report).toContainText("39.000 s to 39.500 s");
  });

  await test.step("a test's page and its output are one run, dropped one after the other", async () => {
    const Annotations = [
      { Tag: "$ Failure", Start: 0, End: 9, Description: "partition = [0] [1]" },
    ];
    const html = `<script>const data = ${JSON.stringify({ Partitions: [], Annotations })}</script>`;
    const output = read("../../../src/extras/import/tests/readers/files/raft.log").replace(
      "--- FAIL",
      "info: wrote visualization to /tmp/porcupine-123456.html\n--- FAIL",
    );
    for (const [name, text, source] of [
      ["out.txt", output, "out.txt"],
      ["porcupine-123456.html", html, "out.txt, porcupine-123456.html"],
      ["porcupine-123456.html", html, "porcupine-123456.html"],
      ["again.txt", output, "again.txt, porcupine-123456.html"],
      ["out.txt", output, "out.txt"],
      ["porcupine-654321.html", html, "porcupine-654321.html"],
    ] as const) {
      await drop(page, name, text);
      await expect.poll(async () => (await shown(page))?.source).toBe(source);
    }
  });
});
