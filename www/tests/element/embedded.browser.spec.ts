/** The element in pages that were not made for it: their styles, their policies, their scales. */
import type { Locator } from "@playwright/test";
import type { RaftStage } from "../../src/cluster/stage/raft-stage.js";
import { call, choose, clickOnStage, expect, laidOut, ready, test, view } from "../cluster.js";
import { opener, openPanel, showTab } from "../menus.mjs";
import { EVERY_SIZE } from "../wide.js";
import { host, rehost } from "./host-page.js";

/** Returns the font sizes of all text in the element, except on the canvas. */
function textSizes(cluster: Locator): Promise<number[]> {
  return call(cluster, (element) => {
    const sizes = new Set<number>();
    const look = (root: ParentNode) => {
      for (const each of root.querySelectorAll<HTMLElement>("*")) {
        const text = [...each.childNodes].some(
          (node) => node.nodeType === Node.TEXT_NODE && node.textContent?.trim(),
        );
        if (text && each.checkVisibility()) {
          sizes.add(Number.parseFloat(getComputedStyle(each).fontSize));
        }
        if (each.shadowRoot) {
          look(each.shadowRoot);
        }
      }
    };
    look(element.renderRoot as ShadowRoot);
    return [...sizes].sort((a, b) => a - b);
  });
}

/** Clicks on the name before the row of a replica's log. */
async function clickOnRow(cluster: Locator, id: number): Promise<void> {
  const canvas = cluster.locator("raft-stage canvas.front");
  await canvas.scrollIntoViewIfNeeded();
  const position = await cluster.locator("raft-stage").evaluate((stage: RaftStage, id) => {
    const { x = 0, y = 0 } = stage.drawing?.grid?.rowOf(id)?.box ?? {};
    const zoom = stage.clientWidth / (stage.layout?.width ?? 1);
    return { x: (x + 10) * zoom, y: (y + 8) * zoom };
  }, id);
  await canvas.click({ position, force: true });
}

test("the host's styles reach the element only where they should", async ({ sharedPage: page }) => {
  const cluster = await host(
    page,
    `<main dir="rtl" style="width: 750px; text-align: center; letter-spacing: 3px; text-transform: uppercase;
      white-space: pre; cursor: wait; line-height: 3; word-spacing: 1em; font-style: italic">
    <raft-cluster scenario="leader-crash" paused></raft-cluster>
  </main>`,
    "<style>:root { font-size: 62.5% }</style>",
  );

  await test.step("a root of 62.5 % leaves the sizes as they are, and the host's font size changes them", async () => {
    const usual = await textSizes(cluster);
    expect(usual[0]).toBeGreaterThanOrEqual(10);
    expect(usual).toContain(14);
    await cluster.evaluate((element) => {
      element.style.fontSize = "24px";
    });
    expect(Math.max(...(await textSizes(cluster)))).toBeGreaterThan(20);
    await cluster.evaluate((element) => {
      element.style.fontSize = "6px";
    });
    expect((await textSizes(cluster))[0]).toBeGreaterThanOrEqual(10);
    await cluster.evaluate(({ style }) => style.removeProperty("font-size"));
  });

  await test.step("nothing of the host's text style comes in, and right-to-left stays outside", async () => {
    await openPanel(cluster);
    const steps = cluster.locator("raft-narration-panel .steps");
    const style = await steps.evaluate((element) => {
      const { textAlign, letterSpacing, textTransform, cursor, direction, fontStyle } =
        getComputedStyle(element);
      return { textAlign, letterSpacing, textTransform, cursor, direction, fontStyle };
    });
    expect(style).toEqual({
      textAlign: "start",
      letterSpacing: "normal",
      textTransform: "none",
      cursor: "auto",
      direction: "ltr",
      fontStyle: "normal",
    });
  });
});

test("at any width the log is there", { tag: "@wide" }, async ({ sharedPage: page }) => {
  // The sample has one width for each arrangement of the controls.
  for (const [level, sample] of [
    ["all", [320, 750, 1100]],
    ["none", [320]],
  ] as const) {
    for (const width of EVERY_SIZE ? [320, 360, 750, 1100, 2560] : sample) {
      await test.step(`${width} pixels, with ${level} of the controls`, async () => {
        await page.setViewportSize({ width, height: 900 });
        const cluster = await rehost(
          page,
          `<raft-cluster scenario="leader-crash" paused level=${level}></raft-cluster>`,
          "<style>:root { font-size: 62.5% } body { margin: 0 }</style>",
        );
        const wide = await page.evaluate(() => document.documentElement.scrollWidth);
        expect(wide).toBeLessThanOrEqual(width);
        await clickOnRow(cluster, 2);
        await expect(cluster.getByRole("menu")).toBeVisible();
        await expect(cluster.locator("raft-action-menu header")).toContainText("R2");
      });
    }
  }
});

test("an element with few controls keeps to its room and its parts", async ({
  sharedPage: page,
}) => {
  const cluster = await host(page, "<raft-cluster level='none' paused></raft-cluster>");
  const set = async (controls: string, parts: string | null) => {
    await call(cluster, (element) => element.updateComplete);
    await cluster.evaluate(
      (element, { controls, parts }) => {
        element.setAttribute("level", controls);
        if (parts === null) {
          element.removeAttribute("parts");
        } else {
          element.setAttribute("parts", parts);
        }
      },
      { controls, parts },
    );
    return call(cluster, (element) => element.updateComplete);
  };

  await test.step("parts and controls are graded", async () => {
    const there = () =>
      call(cluster, ({ renderRoot }) =>
        [
          "scenario-picker",
          "timeline",
          "transport",
          "client-form",
          "side-panel",
          "narration-panel",
          "event-list",
          "stage",
        ].filter((name) => {
          const hasPart = (root: ParentNode): boolean =>
            [...root.querySelectorAll("*")].some(
              ({ localName, shadowRoot }) =>
                localName === `raft-${name}` || (shadowRoot && hasPart(shadowRoot)),
            );
          return hasPart(renderRoot);
        }),
      );
    expect(await there()).toEqual(["stage"]);
    await set("play", null);
    expect(await there()).toEqual(["transport", "stage"]);
    await expect(cluster.getByRole("slider")).toHaveCount(0);
    await set("steps", "ring logs story, form, something-of-later");
    expect(await there()).toEqual([
      "timeline",
      "transport",
      "client-form",
      "narration-panel",
      "stage",
    ]);
    // There is no panel that could answer.
    const why = opener(cluster, "Tools");
    await expect(why).toHaveCount(0);
    await set("play", "narration");
    expect(await there()).toEqual(["transport", "event-list"]);
    await set("all", null);
    expect(await there()).toEqual([
      "scenario-picker",
      "timeline",
      "transport",
      "client-form",
      "side-panel",
      "narration-panel",
      "event-list",
      "stage",
    ]);
    await expect(why).toBeVisible();
  });

  await test.step("logs alone are acted on by their rows", async () => {
    await set("play", "logs");
    await clickOnStage(cluster, 3);
    await choose(cluster, "Crash");
    await expect.poll(async () => (await view(cluster)).replicas[2]?.status).toBe("crashed");
  });

  await test.step("in 200 pixels of height it keeps to them, and the rest is scrolled", async () => {
    await set("play", null);
    await cluster.evaluate((element) => element.setAttribute("style", "height: 200px"));
    await laidOut(cluster);
    expect((await cluster.boundingBox())?.height).toBe(200);
    await clickOnRow(cluster, 5);
    await expect(cluster.locator("raft-action-menu header")).toContainText("R5");
    await expect(cluster.getByRole("button", { name: "Play" })).toBeVisible();
  });
});

test("the mouse meets what it points at, however the host scales it", { tag: "@wide" }, async ({
  sharedPage: page,
}) => {
  const sample = ["transform: scale(.7)", "zoom: 1.5"];
  for (const scaled of EVERY_SIZE ? [...sample, "transform: scale(1.6)", "zoom: .8"] : sample) {
    const cluster = await rehost(
      page,
      `<main style="width: 760px; transform-origin: 0 0; ${scaled}">
        <raft-cluster level="steps" paused></raft-cluster>
      </main>`,
    );
    for (const id of [1, 3, 4]) {
      await clickOnStage(cluster, id);
      const menu = cluster.locator("raft-action-menu header");
      await expect(menu, scaled).toContainText(`R${id}`);
      await page.keyboard.press("Escape");
    }
    // A press in the middle of the timeline goes to the middle of the run.
    await call(cluster, (element) => {
      element.simulation?.proceedUntil(400_000, 5000);
      element.goTo(0);
    });
    await expect.poll(async () => (await view(cluster)).events).toBe(0);
    await cluster.getByRole("slider", { name: "Virtual time" }).click();
    const nowUs = async () => (await view(cluster)).now_us;
    await expect.poll(nowUs, scaled).toBeGreaterThan(100_000);
  }
});

test("under a strict policy it logs nothing, and each thing on the stage has its place", async ({
  page,
}) => {
  await page.route("**/index.html", async (route) => {
    const response = await route.fetch();
    await route.fulfill({
      response,
      headers: {
        ...response.headers(),
        "content-security-policy":
          "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; require-trusted-types-for 'script'; trusted-types lit-html; img-src 'self' data:",
      },
    });
  });
  await page.goto("./index.html#laboratory");
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  const boxes = await cluster
    .locator("raft-stage-a11y button")
    .evaluateAll((buttons) => buttons.map((button) => button.getBoundingClientRect().width));
  expect(boxes.length).toBeGreaterThan(9);
  expect(Math.min(...boxes)).toBeGreaterThan(4);
  await clickOnStage(cluster, 2);
  await choose(cluster, "Crash");
  await expect.poll(async () => (await view(cluster)).replicas[1]?.status).toBe("crashed");
});

test("without WebAssembly the reason and the children are shown", async ({ page, complaints }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, "WebAssembly"));
  await page.goto("./");
  await page.evaluate(() => {
    document.body.innerHTML = "<raft-cluster><p>Five replicas elect a leader.</p></raft-cluster>";
  });
  const cluster = page.locator("raft-cluster");
  await expect(cluster.getByRole("alert")).toContainText("This browser has no WebAssembly");
  await expect(page.getByText("Five replicas elect a leader.")).toBeVisible();
  await expect(cluster.locator("canvas")).toHaveCount(0);
  complaints.splice(0);
});

test("long words, addresses and turned text stay within", async ({ sharedPage: page }) => {
  await page.setViewportSize({ width: 360, height: 800 });
  const cluster = await host(page, "<raft-cluster paused></raft-cluster>");
  await call(cluster, async (element) => {
    const long = "W".repeat(120);
    element.open({
      title: long,
      story: `https://example.org/${"a".repeat(200)}`,
      actions: [
        {
          at_us: 1000,
          do: {
            request: {
              client: 1,
              operation: { put: { key: "K".repeat(200), value: `\u202e${"V".repeat(400)}` } },
            },
          },
        },
      ],
    } as never);
    element.simulation?.proceedUntil(2_000_000, 90_000);
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  });
  await showTab(cluster, "Events");
  await cluster.getByRole("checkbox", { name: "everything" }).check();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  for (const panel of ["raft-event-list", "[role=tabpanel]"]) {
    const over = await cluster
      .locator(panel)
      .evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
    expect(over, panel).toBeLessThanOrEqual(0);
  }
});

test("a script sets properties before the element is known", async ({ sharedPage: page }) => {
  const cluster = page.locator("#early");

  await test.step("what is set before the element is known is kept", async () => {
    await page.evaluate(() => {
      document.body.replaceChildren();
      // A document without a window upgrades no elements, so these own properties shadow the
      // accessors for now.
      const element = document
        .createElement("template")
        .content.ownerDocument.createElement("raft-cluster");
      Object.assign(element, {
        scenario: { replicas: 3 },
        seed: 77,
        speed: 2,
        level: "play",
        playing: false,
      });
      element.id = "early";
      document.body.append(element);
    });
    await ready(cluster);
    expect(
      await call(cluster, (element) => ({
        seed: element.seed,
        speed: element.speed,
        level: element.level,
        playing: element.playing,
        replicas: element.snapshot?.view.replicas.length,
      })),
    ).toEqual({ seed: 77, speed: 2, level: "play", playing: false, replicas: 3 });
  });

  await test.step("a tag keeps its file if a router assigns `src` to itself before the element is known", async () => {
    await page.evaluate(() => {
      const file = `data:application/json,${encodeURIComponent('{"replicas": 4}')}`;
      const tag = `<raft-cluster id="early" src="${file}" level="none" paused></raft-cluster>`;
      const { body } = new DOMParser().parseFromString(tag, "text/html");
      Object.assign(body.children[0] ?? {}, { src: undefined });
      document.body.replaceChildren(...body.children);
    });
    await ready(cluster);
    expect(await call(cluster, (it) => it.snapshot?.view.replicas.length)).toBe(4);
  });
});
