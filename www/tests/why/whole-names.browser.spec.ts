/** The inspector's names can be read whole. */

import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import type { Subject } from "../../src/picture/scene/subject.js";
import { call, expect, goTo, nextFrames, openPage, test } from "../cluster.js";
import { EVERY_SIZE } from "../wide.js";

/** The widths of the window for each language. */
const WIDTHS = EVERY_SIZE
  ? { en: [360, 640, 900, 1366], "zh-Hans": [360, 640, 900, 1366] }
  : { en: [360, 900], "zh-Hans": [640] };

/** Returns the words in the inspector's lists and headings that lie on two lines, or beyond its side. */
function brokenWords(inspector: Locator): Promise<string[]> {
  return inspector.evaluate((element) => {
    const { right } = element.getBoundingClientRect();
    const range = new Range();
    const names = [...(element.shadowRoot?.querySelectorAll("dt, dd, th, h3") ?? [])];
    const texts = names.flatMap((name) => [...name.childNodes]).filter((it) => it instanceof Text);
    return texts.flatMap((text) =>
      [...text.data.matchAll(/[A-Za-z]+/g)].flatMap(({ 0: word, index }) => {
        range.setStart(text, index);
        range.setEnd(text, index + word.length);
        const boxes = [...range.getClientRects()].filter(({ width }) => width > 0);
        return boxes.length > 1 || boxes.some((box) => box.right > right) ? [word] : [];
      }),
    );
  });
}

test("no section of the inspector breaks a name", { tag: "@wide" }, async ({ page }) => {
  for (const [language, widths] of Object.entries(WIDTHS)) {
    await test.step(`in the language ${language}`, async () => {
      const cluster = await openPage(page, `?scenario=log-repair&lang=${language}`);
      await goTo(cluster, 560_000);
      const inspector = cluster.locator("raft-inspector");
      const message = await call(cluster, ({ simulation }) => simulation?.messages()[0] ?? 0);
      const subjects: (Subject | undefined)[] = [
        ...[1, 2, 3].map((id) => ({ kind: "replica", id }) as const),
        { kind: "message", id: message },
        { kind: "entry", replica: 1, index: 4 },
        { kind: "link", from: 1, to: 2 },
        { kind: "client", id: 1 },
        undefined,
      ];
      const names = new Set<string>();
      for (const width of widths) {
        await page.setViewportSize({ width, height: 768 });
        for (const subject of subjects) {
          await cluster.evaluate((element, subject) => {
            const { controller } = element as RaftCluster;
            controller.selection.inspect(subject);
            controller.selection.showTab("inspect");
          }, subject);
          await inspector.locator("h2").first().waitFor();
          await inspector.locator("details").evaluateAll((all) => {
            for (const section of all) {
              section.setAttribute("open", "");
            }
          });
          await nextFrames(page, 3);
          expect(await brokenWords(inspector), `${width} px, ${JSON.stringify(subject)}`).toEqual(
            [],
          );
          for (const name of await inspector.locator("dt, th").allInnerTexts()) {
            names.add(name);
          }
        }
      }
      expect([...names]).toEqual(
        expect.arrayContaining(["currentTerm", "lastApplied", "matchIndex ●", "conflictIndex"]),
      );
    });
  }
});
