/** The text column keeps its heading, its lines and its controls in view when it is full. */

import type { Locator } from "@playwright/test";
import { call, expect, laidOut, nextFrames, replica, test, view } from "../cluster.js";
import { boxOf } from "../looks.js";
import { EVERY_CASE } from "../wide.js";
import { TASKS } from "./lesson-files.js";
import { choose, hurry, openScreen, press, showStep } from "./lesson-screens.js";
import { illegibleIn, sketchOf } from "./lesson-sketch.js";

const DESKTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };
const SMALL_PHONE = { width: 360, height: 740 };

async function expectHeadingAndVerdict(cluster: Locator) {
  const guide = cluster.locator("raft-guide");
  await guide.locator(".yes, .not").waitFor();
  const where = await boxOf(guide.locator(".where"));
  const heading = await boxOf(guide.locator("h2"));
  expect(heading.y).toBeGreaterThan(where.y + where.height - 1);
  const verdict = await boxOf(guide.locator(".answer p"));
  expect(verdict.y + verdict.height).toBeLessThan((await boxOf(guide.locator(".act"))).y + 1);
  const sliced = await guide.locator(".words > :not(h2, .unseen)").evaluateAll(
    (blocks, edge) =>
      blocks.flatMap((block) => {
        const range = new Range();
        range.selectNodeContents(block);
        return [...range.getClientRects()].filter(
          ({ top, bottom }) => top < edge - 2 && bottom > edge + 2,
        );
      }),
    heading.y + heading.height,
  );
  expect(sliced).toEqual([]);
}

/** Expects a thing to be wholly between the column's pinned heading and its buttons. */
async function expectInColumn(cluster: Locator, thing: Locator) {
  await thing.waitFor();
  await laidOut(cluster);
  const { y, height } = await boxOf(thing);
  const heading = await boxOf(cluster.locator("raft-guide h2"));
  expect(y).toBeGreaterThan(heading.y + heading.height - 1);
  expect(y + height).toBeLessThan((await boxOf(cluster.locator("raft-guide .act"))).y + 1);
}

/** Returns the difference between the stage's vertical and horizontal scale. */
function stretchOf(cluster: Locator): Promise<number> {
  return cluster
    .locator("canvas.front")
    .evaluate(
      (canvas: HTMLCanvasElement) =>
        canvas.height / canvas.clientHeight - canvas.width / canvas.clientWidth,
    );
}

/** Shows the question of a step such as "3.6", and chooses a wrong answer. */
async function chooseWrongIn(cluster: Locator, step: string): Promise<void> {
  const address = `#learn.lesson-${step}`;
  await showStep(cluster, address);
  await choose(cluster, TASKS.find((it) => it.address === address)?.task.guess, false);
}

test("the verdict on a question leaves the rest of the column in view", async ({
  sharedPage: page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-2.2");

  await test.step("a menu shows the name of its replica", async () => {
    await showStep(cluster, "lesson-10.5.2");
    await replica(cluster, 3).press("Enter");
    const name = cluster.locator("raft-guide-bar .about > span");
    await expect(name).toContainText("R3");
    expect((await boxOf(name)).height).toBeGreaterThan(10);
  });

  await test.step("the big button stays in its place, so a double click chooses no answer", async () => {
    await showStep(cluster, "lesson-2.1");
    const before = await cluster.locator(".big").boundingBox();
    await cluster.locator(".big").dblclick();
    await expect(cluster.locator(".answers button:enabled")).toHaveCount(2);
    expect(await cluster.locator(".big").boundingBox()).toEqual(before);
  });

  await test.step("five marked choices and a long verdict leave the question in view", async () => {
    await showStep(cluster, "lesson-6.5");
    await cluster.locator(".answers").waitFor();
    for (const choice of await cluster.locator(".answers button").all()) {
      await choice.click();
    }
    await press(cluster, "Check my answer");
    await cluster.locator(".not").waitFor();
    await expectInColumn(cluster, cluster.locator(".words > p").first());
  });

  for (const [part, size] of [
    ["3.6", DESKTOP],
    ["6.5", DESKTOP],
    ["8.5", DESKTOP],
    ["3.6", PHONE],
  ] as const) {
    await test.step(`the verdict of ${part} leaves the heading and whole lines, at ${size.width} px`, async () => {
      await page.setViewportSize(size);
      await chooseWrongIn(cluster, part);
      await cluster.locator(".big").click();
      await expectHeadingAndVerdict(cluster);
    });
  }
});

test("on a small phone, a wrong answer keeps the picture's layout, and shows the right choice", {
  tag: "@wide",
}, async ({ sharedPage: page }) => {
  await page.setViewportSize(SMALL_PHONE);
  const cluster = await openScreen(page, "#learn.lesson-2.2");
  const kind = async () => {
    await laidOut(cluster);
    return call(
      cluster,
      ({ shadowRoot }) => shadowRoot?.querySelector("raft-stage")?.layout?.kind ?? "ring",
    );
  };
  const others = EVERY_CASE ? ["7.7", "8.3", "8.6.2", "9.6"] : [];
  for (const part of ["7.6.2", "8.5", "9.5", ...others]) {
    await test.step(`in ${part}`, async () => {
      await chooseWrongIn(cluster, part);
      const asked = await kind();
      await press(cluster, "Check my answer");
      await cluster.locator(".not").waitFor();
      expect.soft(await kind()).toBe(asked);
      await expectInColumn(cluster, cluster.locator("[data-missed]").last());
      const drawn = await sketchOf(cluster);
      expect(drawn && illegibleIn(drawn)).toEqual([]);
    });
  }
});

test("a phone's column has room for the pictures that replace the stage", async ({
  sharedPage: page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-2.2");

  await test.step("on a phone, nothing covers the controls of two endings", async () => {
    await page.setViewportSize(PHONE);
    await showStep(cluster, "lesson-4.8.3");
    for (const size of [PHONE, { width: 360, height: 640 }]) {
      await page.setViewportSize(size);
      const { y, height } = await boxOf(cluster.locator("raft-endings .controls"));
      for (const button of await cluster.locator("raft-guide .act button:visible").all()) {
        expect(y + height).toBeLessThan((await boxOf(button)).y);
      }
    }
  });

  await test.step("on a small phone, the big button leads to the second ending before it leads on", async () => {
    await page.setViewportSize(SMALL_PHONE);
    await showStep(cluster, "lesson-5.8.4");
    await cluster.getByRole("button", { name: "With the rule on" }).press("ArrowRight");
    await expect(cluster.getByRole("img", { name: /^Rule on/ })).toBeInViewport({ ratio: 0.99 });
    await expect(cluster.locator(".big")).toHaveText("Next");
  });

  await test.step("on a small phone, the lease's axis is in view with its slider", async () => {
    await page.setViewportSize(SMALL_PHONE);
    await showStep(cluster, "lesson-8.9");
    const { y, height } = await boxOf(cluster.locator("raft-clock-trial canvas"));
    expect(y + height).toBeLessThan((await boxOf(cluster.locator("raft-guide .big"))).y);
  });

  await test.step("on a phone held sideways, the big button shows the top and the bottom of both endings", async () => {
    await page.setViewportSize({ width: 844, height: 360 });
    await showStep(cluster, "lesson-1.9.3");
    const buttonsTop = (await boxOf(cluster.locator(".act"))).y;
    await cluster.locator(".big").evaluate((big) => big.focus({ preventScroll: true }));
    const columnTop = (await boxOf(cluster.locator("raft-guide"))).y;
    for (const [label, name] of [
      ["More", /^Rule off/],
      ["With the rule on", /^Rule on/],
    ] as const) {
      const ending = cluster.getByRole("img", { name });
      await expect(cluster.locator(".big")).toHaveText(label);
      await page.keyboard.press("Enter");
      expect((await boxOf(ending)).y).toBeCloseTo(columnTop, -1);
      await nextFrames(page, 2);
      await expect(cluster.locator(".big")).toHaveText("More");
      await page.keyboard.press("Enter");
      const { y, height } = await boxOf(ending);
      expect(y + height).toBeCloseTo(buttonsTop, -1);
    }
    await expect(cluster.locator(".big")).toHaveText("Next");
  });
});

test("a phone's column has room for a task's advice and controls", async ({ sharedPage: page }) => {
  const cluster = await openScreen(page, "#learn.lesson-2.2");
  await hurry(cluster);

  await test.step("on a small phone, the lease's task keeps its shape after the question before it", async () => {
    await page.setViewportSize(SMALL_PHONE);
    await showStep(cluster, "lesson-8.5");
    await cluster.locator(".answers button").first().click();
    await press(cluster, "Check my answer");
    await cluster.locator(".yes, .not").waitFor();
    await press(cluster, "Next");
    await cluster.locator(".offers").waitFor();
    await laidOut(cluster);
    await expect.poll(() => stretchOf(cluster)).toBeCloseTo(0);
  });

  await test.step("on a small phone, a long verdict leaves Continue uncovered", async () => {
    await page.setViewportSize(SMALL_PHONE);
    await showStep(cluster, "lesson-6.2");
    await press(cluster, "Put");
    await cluster.locator(".so-far").waitFor();
    const { y, height } = await boxOf(cluster.getByRole("button", { name: "Continue" }));
    expect(y + height).toBeLessThan((await boxOf(cluster.locator(".act"))).y - 24);
    const pausedUs = (await view(cluster)).now_us;
    await press(cluster, "Continue");
    await expect.poll(async () => (await view(cluster)).now_us).toBeGreaterThan(pausedUs);
  });

  await test.step("on a phone, a task's goal stays in view, and Continue in its place", async () => {
    await page.setViewportSize(PHONE);
    await showStep(cluster, "lesson-8.4");
    const places = new Set<number>();
    for (const name of [/^Stop R1/, "Hint", "Read x"]) {
      await press(cluster, name);
      const button = cluster.getByRole("button", { name: "Continue" });
      await button.waitFor();
      await expectInColumn(cluster, cluster.locator(".words > p").first());
      places.add((await boxOf(button)).y);
    }
    expect(places.size).toBe(1);
  });

  await test.step("on a phone, the next task's picture keeps its shape, and a hint leaves Continue in sight", async () => {
    await page.setViewportSize(PHONE);
    await showStep(cluster, "lesson-7.2");
    await press(cluster, "Skip");
    await press(cluster, "Change x from 0 to 1");
    for (let hints = 0; hints < 3; hints += 1) {
      await press(cluster, "Hint");
    }
    await press(cluster, "Lose client messages");
    await expect(cluster.getByRole("button", { pressed: true })).toHaveText("Lose client messages");
    const { y, height } = await boxOf(cluster.getByRole("button", { name: "Continue" }));
    expect(y + height).toBeLessThan((await boxOf(cluster.locator(".act"))).y - 24);
    expect(await stretchOf(cluster)).toBeCloseTo(0);
  });

  await test.step("on a small phone, the newest of a hint, a move's result and a shown move is in view", async () => {
    await page.setViewportSize(SMALL_PHONE);
    await showStep(cluster, "lesson-8.2");
    await press(cluster, "Hint");
    await press(cluster, "Hint");
    await press(cluster, "Talk to R2");
    await expectInColumn(cluster, cluster.locator(".so-far b"));
    await press(cluster, "Hint");
    await expectInColumn(cluster, cluster.locator(".hint").getByText("Hint 3 of 3"));
    await press(cluster, "Show me how");
    await expectInColumn(cluster, cluster.locator(".answer .hint:not(:has(b))"));
  });

  await test.step("on a phone, a solved task keeps its heading and whole lines", async () => {
    await page.setViewportSize(PHONE);
    await showStep(cluster, "lesson-1.10");
    await press(cluster, "Hint");
    await press(cluster, "Show me how");
    await cluster.locator(".yes").waitFor();
    await expectHeadingAndVerdict(cluster);
  });

  await test.step("on a small phone, a wrong rule is marked, and nothing fades its verdict", async () => {
    await page.setViewportSize(SMALL_PHONE);
    await showStep(cluster, "lesson-5.6");
    for (let hints = 0; hints < 3; hints += 1) {
      await press(cluster, "Hint");
    }
    await press(cluster, "Show me how");
    await press(cluster, "A replica votes for only one candidate per term.");
    await press(cluster, "Check my answer");
    await expect.soft(cluster.locator('[data-mark="✗"]')).toContainText("only one candidate");
    await expectHeadingAndVerdict(cluster);
    await expect(cluster.locator(".more")).toHaveCount(0);
  });
});
