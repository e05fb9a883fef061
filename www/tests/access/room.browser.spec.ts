/** The laboratory's parts are in sight, its targets are large enough, and no width makes it scroll sideways. */
import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import type { Tab } from "../../src/model/state/state.js";
import { call, expect, goTo, laidOut, openPage, test } from "../cluster.js";
import { boxOf } from "../looks.js";
import { EVERY_SIZE } from "../wide.js";

const TABS = {
  story: "Narration",
  inspect: "Why?",
  table: "Table",
  settings: "Settings",
} satisfies Partial<Record<Tab, string>>;
const WIDTHS = EVERY_SIZE ? [360, 480, 768, 1024, 1280, 1920, 2560] : [360, 1024];

/** Shows each tab of the side panel, and calls `check` with its name. */
async function inEachTab(cluster: Locator, check: (name: string) => Promise<void>): Promise<void> {
  for (const [tab, name] of Object.entries(TABS)) {
    await cluster.evaluate(
      ({ controller }: RaftCluster, tab) => controller.selection.showTab(tab),
      tab as Tab,
    );
    await expect(cluster.locator("[role=tab][aria-selected=true]")).toHaveText(name);
    await check(name);
  }
}

function tooSmall(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const found: string[] = [];
    const walk = (root: Document | ShadowRoot) => {
      for (const element of root.querySelectorAll("*")) {
        if (element.shadowRoot) {
          walk(element.shadowRoot);
        }
        if (
          element.localName !== "raft-stage-a11y" &&
          element.matches("button, select, input:not(.unseen, [type=checkbox], [type=radio])") &&
          !(root instanceof ShadowRoot && root.host.localName === "raft-stage-a11y")
        ) {
          const { width, height } = element.getBoundingClientRect();
          if (width > 0 && (width < 24 || height < 24)) {
            found.push(`${element.localName} ${element.textContent?.trim()}: ${width} × ${height}`);
          }
        }
      }
    };
    walk(document);
    return found;
  });
}

test("the laboratory has room for its parts", { tag: "@wide" }, async ({ sharedPage: page }) => {
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);

  await test.step("stage, transport and form are in sight at 1280 × 800", async () => {
    for (const part of ["raft-stage", "raft-transport", "raft-client-form", "raft-side-panel"]) {
      await expect(cluster.locator(part)).toBeInViewport({ ratio: 1 });
    }
    const stage = await cluster.locator("raft-stage").boundingBox();
    expect((stage?.width ?? 0) * (stage?.height ?? 0)).toBeGreaterThan((1280 * 800) / 3);
  });

  await test.step("touch targets on the page are 24 pixels at least", () =>
    inEachTab(cluster, async (name) => expect(await tooSmall(page), name).toEqual([])));

  await test.step("no sideways scrolling from 360 to 2560 pixels", async () => {
    await call(cluster, (element) => element.open("leader-crash"));
    await goTo(cluster, 500_000);
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 800 });
      await laidOut(cluster);
      await inEachTab(cluster, async (name) => {
        const [wide, hidden] = await cluster
          .locator("raft-side-panel [role=tabpanel]")
          .evaluate(({ scrollWidth, clientWidth }) => [
            document.documentElement.scrollWidth,
            scrollWidth - clientWidth,
          ]);
        expect(wide, `${name} at ${width} pixels`).toBeLessThanOrEqual(width);
        expect(hidden, `${name} at ${width} pixels`).toBeLessThanOrEqual(0);
      });
    }
  });

  await test.step("with a tree of branches the client's form stays in sight", async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    await call(cluster, ({ controller }) => {
      controller.selection.showTab("story");
      controller.selection.showPanel("docked");
    });
    for (const replica of [1, 2, 3, 4]) {
      await goTo(cluster, 500_000 - replica * 1000);
      await cluster.evaluate(
        (element: RaftCluster, replica) => element.attempt({ pause: { replica } }),
        replica,
      );
    }
    await expect(cluster.locator("raft-branches")).toBeVisible();
    const send = await boxOf(cluster.getByRole("button", { name: "Put", exact: true }));
    expect(send.y + send.height).toBeLessThanOrEqual(800);
  });
});
