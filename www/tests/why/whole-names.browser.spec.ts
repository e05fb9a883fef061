/** The inspector's names, and the numbers of the diagram's axis, can be read whole. */
import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import type { Subject } from "../../src/picture/scene/subject.js";
import { call, expect, goTo, nextFrames, openPage, test } from "../cluster.js";
import { use } from "../menus.mjs";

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

for (const language of ["en", "zh-Hans"]) {
  test(`in the language ${language}, no section of the inspector breaks a name`, async ({
    page,
  }) => {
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
    for (const width of [360, 640, 900, 1366]) {
      await page.setViewportSize({ width, height: 768 });
      for (const subject of subjects) {
        await cluster.evaluate((element, subject) => {
          const { controller } = element as RaftCluster;
          controller.inspect(subject);
          controller.showTab("inspect");
        }, subject);
        await inspector.locator("h2").first().waitFor();
        await inspector.locator("details").evaluateAll((all) => {
          for (const section of all) {
            section.setAttribute("open", "");
          }
        });
        await nextFrames(page, 3);
        expect(await brokenWords(inspector), `${width} px, ${JSON.stringify(subject)}`).toEqual([]);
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

test("under “Both”, the time axis is in sight wherever the lanes are scrolled", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const cluster = await openPage(page, "?scenario=replicated-put");
  await goTo(cluster, 660_000);
  await use(cluster, "Both");
  const lanes = cluster.locator("raft-spacetime .canvas");
  await expect.poll(() => lanes.evaluate((it) => it.scrollHeight > it.clientHeight)).toBe(true);
  for (const top of [1000, 0]) {
    // The distance from the baseline of the axis's numbers to the lower edge of the box.
    const margin = await lanes.evaluate(async (box, top) => {
      const ctx = box.querySelector("canvas")?.getContext("2d") as CanvasRenderingContext2D;
      const { fillText } = ctx;
      let baseline = Number.NaN;
      ctx.fillText = (text, x, y) => {
        baseline = /^[\d.]+ s$/.test(text) ? y : baseline;
        fillText.call(ctx, text, x, y);
      };
      box.scrollTop = top;
      for (let frames = 0; frames < 4; frames += 1) {
        await new Promise(requestAnimationFrame);
      }
      ctx.fillText = fillText;
      return box.scrollTop + box.clientHeight - baseline;
    }, top);
    expect(margin).toBeGreaterThan(2);
    expect(margin).toBeLessThan(10);
  }
});
