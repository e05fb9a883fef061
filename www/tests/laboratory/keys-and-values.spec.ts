/** A key or a value is shown as it is: with its spaces, when empty, and in Hebrew or Arabic. */
import type { Operation } from "../../pkg/raftarium.js";
import { commandText } from "../../src/base/text/message-words.js";
import { spaced } from "../../src/base/text/notation.js";
import { call, expect, nextFrames, openElected, speedUp } from "../cluster.js";
import { showTab } from "../menus.mjs";
import { test } from "./model.js";

test("the page writes a command as the core writes it in a log's cell", ({ lab }) => {
  const texts = ["x", "x ", " ", "a  b", "a = b", "–", "a → b", "عمر", " שם", "\u202e1"];
  const operations = texts.flatMap((key): Operation[] => [
    { put: { key, value: "" } },
    { get: { key } },
    { delete: { key } },
    { compare_and_set: { key, expected: key, value: key } },
  ]);
  lab.elect();
  for (const operation of operations) {
    lab.apply({ request: { operation } });
  }
  lab.goTo(10_000_000);
  const cells = lab.simulation.logCommands(1, 2, operations.length);
  expect(cells).toEqual(operations.map(commandText));
  expect(cells.slice(4, 6)).toEqual(["“x ”=“”", "“x ”?"]);
  expect(cells).toContain("a → b=a → b→a → b");
});

test("a key or a value can't pass for the signs of a command", () => {
  const shown = (key: string, value: string) => spaced(commandText({ put: { key, value } }));
  expect(shown("a=b", "c=d")).toBe("“a=b” = “c=d”");
  expect(shown("x", "–")).toBe("x = “–”");
  expect(spaced(commandText({ get: { key: "a=b" } }))).toBe("“a=b”?");
});

for (const { name, key, value, bare } of [
  // Each pattern finds the key or the value without its quotes or its isolate.
  { name: "spaces and an empty value", key: "qq ", value: "", bare: /(?<!“)qq|(=|is) ?\.$/ },
  { name: "Arabic and Hebrew", key: "عمر", value: "דנה", bare: /(?<!\u2068)(عمر|דנה)/ },
]) {
  test(`no picture and no sentence hides ${name}`, async ({ page }) => {
    await page.addInitScript(() => {
      const seen = new Set<string>();
      Object.assign(window, { seen });
      const { fillText } = CanvasRenderingContext2D.prototype;
      CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
        seen.add(text);
        fillText.call(this, text, ...place);
      };
      const read = (root: Document | ShadowRoot) => {
        for (const element of root.querySelectorAll("*")) {
          seen.add(element.ariaLabel ?? "");
          seen.add(element.matches("p, li, td, output, button") ? element.textContent.trim() : "");
          if (element.shadowRoot) {
            read(element.shadowRoot);
          }
        }
      };
      setInterval(() => read(document), 100);
    });
    const cluster = await openElected(page);
    const form = cluster.locator("raft-client-form");
    await form.locator("[name=key]").fill(key);
    await form.locator("[name=value]").fill(value);
    await speedUp(cluster, 0.1);
    for (const [verb, outcome] of [
      ["Put", /^Saved/],
      ["Get", /^Answer/],
    ] as const) {
      await form.getByRole("button", { name: verb }).first().click();
      await call(cluster, (element) => element.play());
      await expect(form.locator("output")).toHaveText(outcome, { timeout: 60_000 });
    }
    await call(cluster, (element) => element.inspect({ kind: "replica", id: 1 }));
    await cluster.locator("raft-inspector").getByText("Store", { exact: true }).click();
    const texts = () => page.evaluate(() => [...(window as unknown as { seen: Set<string> }).seen]);
    await expect(cluster.locator("raft-inspector td.mono").first()).toContainText(key.trim());
    await nextFrames(page, 10);
    await showTab(cluster, "Events");
    await nextFrames(page, 10);
    const naming = (await texts()).filter((text) => text.includes(key.trim()));
    expect(naming.length).toBeGreaterThan(8);
    expect(naming.filter((text) => bare.test(text))).toEqual([]);
  });
}
