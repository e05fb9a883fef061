/** The text column keeps its heading, its lines and its controls in view when it is full. */

import type { Locator } from "@playwright/test";
import { call, expect, laidOut, nextFrames, replica, test } from "../cluster.js";
import { boxOf } from "../looks.js";
import { choose, hurry, openScreen, press } from "./lesson-screens.js";
import { illegibleIn, sketchOf } from "./lesson-sketch.js";

const DESKTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };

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

for (const [part, size] of [
  ["3.6", DESKTOP],
  ["6.5", DESKTOP],
  ["8.5", DESKTOP],
  ["3.6", PHONE],
] as const) {
  test(`the verdict of ${part} leaves the heading and whole lines, at ${size.width} px`, async ({
    sharedPage: page,
  }) => {
    await page.setViewportSize(size);
    const cluster = await openScreen(page, `#learn.lesson-${part}`);
    const question = await call(cluster, ({ controller }) => {
      const { guide } = controller.state;
      return guide?.lesson.steps[guide.at]?.task?.guess;
    });
    await choose(cluster, question, false);
    await cluster.locator(".big").click();
    await expectHeadingAndVerdict(cluster);
  });
}

test("on a phone, a solved task keeps its heading and whole lines", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize(PHONE);
  const cluster = await openScreen(page, "#learn.lesson-1.10");
  await hurry(cluster);
  await press(cluster, "Hint");
  await press(cluster, "Show me how");
  await cluster.locator(".yes").waitFor();
  await expectHeadingAndVerdict(cluster);
});

test("on a phone, nothing covers the controls of two endings", async ({ sharedPage: page }) => {
  await page.setViewportSize(PHONE);
  const cluster = await openScreen(page, "#learn.lesson-4.8.3");
  for (const size of [PHONE, { width: 360, height: 640 }]) {
    await page.setViewportSize(size);
    const { y, height } = await boxOf(cluster.locator("raft-endings .controls"));
    for (const button of await cluster.locator("raft-guide .act button:visible").all()) {
      expect(y + height).toBeLessThan((await boxOf(button)).y);
    }
  }
});

test("on a small phone, a wrong rule is marked, and nothing fades its verdict", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, "#learn.lesson-5.6");
  await hurry(cluster);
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

test("on a small phone, a long verdict leaves Continue uncovered", async ({ sharedPage: page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, "#learn.lesson-6.2");
  await press(cluster, "Put");
  await cluster.locator(".so-far").waitFor();
  const { y, height } = await boxOf(cluster.getByRole("button", { name: "Continue" }));
  expect(y + height).toBeLessThan((await boxOf(cluster.locator(".act"))).y - 24);
});

test("on a small phone, the big button leads to the second ending before it leads on", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, "#learn.lesson-5.8.4");
  await cluster.getByRole("button", { name: "With the rule on" }).press("ArrowRight");
  await expect(cluster.getByRole("img", { name: /^Rule on/ })).toBeInViewport({ ratio: 0.99 });
  await expect(cluster.locator(".big")).toHaveText("Next");
});

test("on a phone held sideways, the big button shows the top and the bottom of both endings", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 844, height: 360 });
  const cluster = await openScreen(page, "#learn.lesson-1.9.3");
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

test("a verdict names the wrong answer, which may have scrolled out of sight", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, "#learn.lesson-8.6.2");
  await press(cluster, "As soon as a majority confirms that it leads");
  await press(cluster, "Check my answer");
  await expect(cluster.locator(".not")).toContainText(
    "You chose “As soon as a majority confirms that it leads”. That is not enough.",
  );
  await page.goto("about:blank");
  await openScreen(page, "#learn.exam-after.4");
  await press(cluster, "Entry 1");
  await press(cluster, "Check my answer");
  await expect(cluster.locator(".not")).toContainText("You missed “Entry 2”.");
});

test("on a small phone, the lease's axis is in view with its slider", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, "#learn.lesson-8.9");
  const { y, height } = await boxOf(cluster.locator("raft-clock-trial canvas"));
  expect(y + height).toBeLessThan((await boxOf(cluster.locator("raft-guide .big"))).y);
});

test("on a phone, the next task's picture keeps its shape, and a hint leaves Continue in sight", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const cluster = await openScreen(page, "#learn.lesson-7.2");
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

test("on a small phone, the lease's task keeps its shape after the question before it", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, "#learn.lesson-8.5");
  await cluster.locator(".answers button").first().click();
  await press(cluster, "Check my answer");
  await cluster.locator(".yes, .not").waitFor();
  await press(cluster, "Next");
  await cluster.locator(".offers").waitFor();
  await laidOut(cluster);
  await expect.poll(() => stretchOf(cluster)).toBeCloseTo(0);
});

test("a menu shows the name of its replica", async ({ sharedPage: page }) => {
  const cluster = await openScreen(page, "#learn.lesson-10.5.2");
  await replica(cluster, 3).press("Enter");
  const name = cluster.locator("raft-guide-bar .about > span");
  await expect(name).toContainText("R3");
  expect((await boxOf(name)).height).toBeGreaterThan(10);
});

for (const part of ["7.6.2", "7.7", "8.3", "8.5", "8.6.2", "9.5", "9.6"]) {
  test(`on a small phone, a wrong answer in ${part} keeps the picture's layout, and shows the right choice`, async ({
    sharedPage: page,
  }) => {
    await page.setViewportSize({ width: 360, height: 740 });
    const cluster = await openScreen(page, `#learn.lesson-${part}`);
    const question = await call(cluster, ({ controller }) => {
      const { guide } = controller.state;
      return guide?.lesson.steps[guide.at]?.task?.guess;
    });
    const kind = async () => {
      await laidOut(cluster);
      return call(
        cluster,
        ({ shadowRoot }) => shadowRoot?.querySelector("raft-stage")?.layout?.kind ?? "ring",
      );
    };
    await choose(cluster, question, false);
    const asked = await kind();
    await press(cluster, "Check my answer");
    await cluster.locator(".not").waitFor();
    expect.soft(await kind()).toBe(asked);
    await expectInColumn(cluster, cluster.locator("[data-missed]").last());
    const drawn = await sketchOf(cluster);
    expect(drawn && illegibleIn(drawn)).toEqual([]);
  });
}

test("on a small phone, the newest of a hint, a move's result and a shown move is in view", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, "#learn.lesson-8.2");
  await press(cluster, "Hint");
  await press(cluster, "Hint");
  await press(cluster, "Talk to R2");
  await expectInColumn(cluster, cluster.locator(".so-far b"));
  await press(cluster, "Hint");
  await expectInColumn(cluster, cluster.locator(".hint").getByText("Hint 3 of 3"));
  await press(cluster, "Show me how");
  await expectInColumn(cluster, cluster.locator(".answer .hint:not(:has(b))"));
});

test("on a phone, a task's goal stays in view, and Continue in its place", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize(PHONE);
  const cluster = await openScreen(page, "#learn.lesson-8.4");
  await hurry(cluster);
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

test("five marked choices and a long verdict leave the question in view", async ({
  sharedPage: page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-6.5");
  await cluster.locator(".answers").waitFor();
  for (const choice of await cluster.locator(".answers button").all()) {
    await choice.click();
  }
  await press(cluster, "Check my answer");
  await cluster.locator(".not").waitFor();
  await expectInColumn(cluster, cluster.locator(".words > p").first());
});
