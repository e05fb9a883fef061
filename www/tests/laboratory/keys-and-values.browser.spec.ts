/** Each picture and each sentence shows a key or a value as it is: with its spaces, when empty, and in Hebrew or Arabic. */

import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { afterTimers, call, expect, laidOut, openElected, speedUp, test } from "../cluster.js";
import { showTab } from "../menus.mjs";
import { reopen } from "./screen.js";

const CASES = [
  // Each pattern finds the key or the value without its quotes or its isolate.
  { name: "spaces and an empty value", key: "qq ", value: "", bare: /(?<!“)qq|(=|is) ?\.$/ },
  { name: "Arabic and Hebrew", key: "عمر", value: "דנה", bare: /(?<!\u2068)(عمر|דנה)/ },
];

/** Runs in the page. Returns a set that collects the texts on the canvases, and those of the elements after each frame. */
function collectTexts({ controller }: RaftCluster): Set<string> {
  const seen = new Set<string>();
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
  controller.observe({ drawFrame: () => void setTimeout(() => read(document)) });
  return seen;
}

test("no picture and no sentence changes a key or a value", async ({ page }) => {
  const cluster = await openElected(page);
  const seen = await cluster.evaluateHandle(collectTexts);
  const form = cluster.locator("raft-client-form");
  await speedUp(cluster, 0.1);

  for (const { name, key, value, bare } of CASES) {
    await test.step(`no picture and no sentence hides ${name}`, async () => {
      await reopen(cluster);
      await call(cluster, ({ controller }) => controller.selection.showTab("story"));
      await form.locator("[name=key]").fill(key);
      await form.locator("[name=value]").fill(value);
      for (const [verb, outcome] of [
        ["Put", /^Saved/],
        ["Get", /^Answer/],
      ] as const) {
        await form.getByRole("button", { name: verb }).first().click();
        await call(cluster, (element) => element.play());
        await expect(form.locator("output")).toHaveText(outcome);
      }
      await call(cluster, (element) => {
        element.pause();
        element.inspect({ kind: "replica", id: 1 });
      });
      await cluster.locator("raft-inspector").getByText("Store", { exact: true }).click();
      await expect(cluster.locator("raft-inspector td.mono").first()).toContainText(key.trim());
      await laidOut(cluster);
      await afterTimers(page, 0);
      await showTab(cluster, "Events");
      await laidOut(cluster);
      await afterTimers(page, 0);
      const naming = (await seen.evaluate((texts) => [...texts])).filter((text) =>
        text.includes(key.trim()),
      );
      expect(naming.length).toBeGreaterThan(8);
      expect(naming.filter((text) => bare.test(text))).toEqual([]);
    });
  }
});
