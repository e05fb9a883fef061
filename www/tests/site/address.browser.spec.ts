/** Tests that the address and links contain all of the user's actions, and that a bad link is refused. */
import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import {
  afterTimers,
  call,
  expect,
  openAsVisitor,
  openElected,
  ready,
  test,
  view,
} from "../cluster.js";
import { exportAs, pickScenario, use } from "../menus.mjs";
import { settled, stateOf } from "./address.js";

/** A paused world with two branches. */
async function play(page: Page): Promise<Locator> {
  const cluster = await openElected(page, "?scenario=leader-crash");
  await call(cluster, (element) => {
    element.apply({ crash: { replica: 2 } });
    element.goTo(element.snapshot ? element.snapshot.view.events - 40 : 0);
  });
  await expect
    .poll(() => call(cluster, (element) => element.controller.state.seeking))
    .toBe(undefined);
  await call(cluster, (element) => {
    element.apply({ crash: { replica: 3 } });
    element.controller.time.rename(1, "other");
  });
  await expect.poll(() => call(cluster, (element) => element.playing)).toBe(false);
  return cluster;
}

/**
 * A link made by an older version. In the current version, its run diverges after the crash of R4.
 */
const MADE_BY_ANOTHER_VERSION =
  "#run.1.AUkAtv8CAwUMbGVhZGVyLWNyYXNoBpDJlMcMCgcNISAJCAcCkAMEwM8kCwQBCOkADQUBEWVlIA8EAwYCDBEBOQ8MCwSQAwbAzyQJAokG.0a6ec2";

test("a copied link shows another browser the same state, digest and tree", {
  tag: "@journey",
}, async ({ page, browser, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const cluster = await play(page);
  await use(cluster, "Copy link");
  await expect(cluster.getByText("The link is on the clipboard.")).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(new URL(link).hash.length).toBeLessThan(1000);

  const elsewhere = await browser.newContext();
  const other = await elsewhere.newPage();
  await other.goto(link);
  const theirs = other.locator("raft-cluster");
  await ready(theirs);
  await expect.poll(() => stateOf(theirs)).toEqual(await stateOf(cluster));
  await expect(theirs.getByRole("treeitem", { name: /other/ })).toBeVisible();
  await elsewhere.close();
});

test("a run with two branches is kept by the history, a file and a link", async ({ page }) => {
  const cluster = await play(page);
  const title = () => call(cluster, (element) => element.simulation?.scenario().title);

  await test.step("reload, back and forward lose no branch, and another scenario is a step of the history", async () => {
    await settled(page);
    const first = await stateOf(cluster);
    expect(first.tree).toHaveLength(2);
    await page.reload();
    await ready(cluster);
    await expect.poll(() => stateOf(cluster)).toEqual(first);

    await pickScenario(cluster, "bridge");
    await call(cluster, (element) => element.pause());
    await settled(page);
    const second = await stateOf(cluster);
    expect(second.tree).toHaveLength(1);
    const bridge = await title();
    await page.goBack();
    await expect.poll(() => stateOf(cluster)).toEqual(first);
    expect(await title()).not.toBe(bridge);
    await page.goForward();
    await expect.poll(() => stateOf(cluster)).toEqual(second);
    expect(await title()).toBe(bridge);
  });

  await test.step("a saved file is opened with its branches, dropped or picked", async () => {
    await page.goBack();
    await expect.poll(async () => (await stateOf(cluster)).tree?.length).toBe(2);
    await settled(page);
    const state = await stateOf(cluster);
    const [download] = await Promise.all([page.waitForEvent("download"), exportAs(cluster, "run")]);
    const text = await readFile(await download.path(), "utf8");
    await pickScenario(cluster, "bridge");
    await expect.poll(async () => (await stateOf(cluster)).tree?.length).toBe(1);
    await cluster.evaluate((element, text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "world.json", { type: "application/json" }));
      element.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, composed: true }));
    }, text);
    await expect.poll(() => stateOf(cluster)).toEqual(state);

    await call(cluster, (element) => element.open("bridge"));
    expect((await stateOf(cluster)).tree).toHaveLength(1);
    await cluster.locator("input[type=file]").setInputFiles(await download.path());
    await expect.poll(() => stateOf(cluster)).toEqual(state);
  });

  await test.step("where the clipboard is denied, the link is there to be copied by hand", async () => {
    await page.evaluate(() => {
      Object.defineProperty(navigator, "clipboard", { value: undefined, configurable: true });
    });
    await use(cluster, "Copy link");
    const field = cluster.getByRole("textbox", { name: "Link" });
    await expect(field).toBeFocused();
    await expect(field).toHaveValue(/#run\./);
    expect(
      await field.evaluate((input) => {
        const { selectionStart, selectionEnd, value } = input as HTMLInputElement;
        return selectionStart === 0 && selectionEnd === value.length;
      }),
    ).toBe(true);
  });

  await test.step("a scenario's link opens it, although the query names another", async () => {
    await call(cluster, (element) => element.open("bridge"));
    await call(cluster, (element) => element.pause());
    await settled(page);
    const bridge = await title();
    const { hash } = new URL(page.url());
    await page.goto("about:blank");
    await page.goto(`./?scenario=leader-crash${hash}`);
    await ready(cluster);
    expect(await title()).toBe(bridge);
  });

  await test.step("what the address can't hold is said, and leaving asks first", async () => {
    await call(cluster, (element) => {
      element.pause();
      // Random values, which do not compress.
      for (let n = 0; n < 40; n += 1) {
        const value = Array.from({ length: 400 }, () =>
          String.fromCharCode(33 + Math.floor(Math.random() * 90)),
        ).join("");
        element.apply({ request: { client: 1, operation: { put: { key: `k${n}`, value } } } });
      }
    });
    await expect(
      cluster.getByText("The address can no longer hold all your actions"),
    ).toBeVisible();
    // The browser confirms leaving only if the user has interacted with the page.
    await use(cluster, "Zoom in");
    const asked = new Promise<string>((resolve) => {
      page.on("dialog", (dialog) => {
        resolve(dialog.type());
        void dialog.accept();
      });
    });
    await page.close({ runBeforeUnload: true });
    expect(await asked).toBe("beforeunload");
  });
});

test("the site opens an old link, and refuses bad ones", async ({ page }) => {
  const cluster = await openAsVisitor(page, MADE_BY_ANOTHER_VERSION);

  await test.step("a link that another version made opens, and says where it goes differently", async () => {
    await expect(
      cluster.getByText("Made by another version; it runs differently from 0.284 s on."),
    ).toBeVisible();
    // The run was replayed up to that point, and continues.
    await expect.poll(async () => (await view(cluster)).events).toBeGreaterThanOrEqual(400);
    expect((await view(cluster)).replicas.find(({ id }) => id === 4)?.status).toBe("crashed");
  });

  await test.step("a reload keeps a link's start after an action under an open menu", async () => {
    await call(cluster, ({ controller }) => {
      controller.pause();
      controller.selection.openMenu({ kind: "replica", id: 1 });
      controller.attempt({ crash: { replica: 2 } });
    });
    await settled(page);
    await page.keyboard.press("Escape");
    await expect(cluster.locator("raft-action-menu")).toBeHidden();
    await page.reload();
    await ready(cluster);
    expect(await call(cluster, ({ controller }) => controller.state.sharedRun?.link)).toBe(
      MADE_BY_ANOTHER_VERSION,
    );
  });

  await test.step("hostile links are refused with a sentence, and the page goes on", async () => {
    await call(cluster, (element) => element.play());
    const before = await call(cluster, (element) => element.simulation?.scenario().title);
    for (const fragment of [
      "#run.1.",
      "#run.99.AAAA.000000",
      "#run.1.%00%ff.123456",
      `#run.1.${"A".repeat(200_000)}.000000`,
      "#run.1.<script>alert(1)</script>.000000",
      // A damaged link: one character is missing.
      `${MADE_BY_ANOTHER_VERSION.slice(0, 40)}${MADE_BY_ANOTHER_VERSION.slice(41)}`,
    ]) {
      await page.evaluate((hash) => {
        location.hash = hash;
      }, fragment);
      await expect(cluster.getByRole("alert")).toContainText(/link/i);
      expect(await call(cluster, (element) => element.simulation?.scenario().title)).toBe(before);
      await cluster.getByRole("alert").getByRole("button").last().click();
      await expect(cluster.getByRole("alert")).toHaveCount(0);
    }
    const { events } = await view(cluster);
    await expect.poll(async () => (await view(cluster)).events).toBeGreaterThan(events);
  });

  await test.step("a damaged link is told, and left in the address to be mended", async () => {
    await call(cluster, (element) => element.open("first-election"));
    await call(cluster, (element) => element.pause());
    await settled(page);
    const damaged = new URL(page.url()).hash.slice(0, -9);
    await page.goto("about:blank");
    await page.goto(`./${damaged}`);
    await ready(cluster);
    await expect(cluster.getByRole("alert")).toContainText(/link/i);
    await afterTimers(page, 2000);
    expect(new URL(page.url()).hash).toBe(damaged);
  });
});
