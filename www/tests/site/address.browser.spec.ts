/** Tests that the address and links contain all of the user's actions. */
import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import {
  afterTimers,
  call,
  expect,
  leaderOf,
  openAsVisitor,
  openElected,
  openPage,
  ready,
  speedUp,
  test,
  view,
} from "../cluster.js";
import { exportAs, opener, pickScenario, showTab, use } from "../menus.mjs";

const stateOf = (cluster: Locator) =>
  call(cluster, (element) => ({
    digest: element.simulation?.digest(),
    events: element.simulation?.events,
    tree: element.simulation
      ?.branches()
      .branches.map(({ name, parent, end }) => ({ name, parent, end })),
    shown: element.simulation?.branches().shown,
  }));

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

async function settled(page: Page): Promise<void> {
  await expect(async () => {
    const before = page.url();
    await afterTimers(page, 600);
    const after = await page.evaluate(() => location.href);
    expect(after).toBe(before);
    expect(after).toContain("#run.");
  }).toPass();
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

test("reload, back and forward lose no branch", async ({ page }) => {
  const cluster = await play(page);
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
  await page.goBack();
  await expect.poll(() => stateOf(cluster)).toEqual(first);
  await page.goForward();
  await expect.poll(() => stateOf(cluster)).toEqual(second);
});

test("a reload comes back to the moment of a run that was only watched", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=first-election");
  await speedUp(cluster);
  await leaderOf(cluster);
  await call(cluster, (element) => element.pause());
  await settled(page);
  const before = await stateOf(cluster);
  expect(before.events).toBeGreaterThan(0);
  await page.reload();
  await ready(cluster);
  await expect.poll(() => stateOf(cluster)).toEqual(before);
  await expect.poll(() => call(cluster, (element) => element.playing)).toBe(false);
});

test("a reload keeps an action that the address did not hold yet, and the welcome", async ({
  page,
}) => {
  // This listener runs before the page's own, so no timer can write the address first.
  await page.addInitScript(() => {
    addEventListener("beforeunload", () => {
      const { controller } = document.querySelector("raft-cluster") ?? {};
      controller?.attempt({ set_clock: { replica: 1, rate_ppm: 900_000 } });
    });
  });
  const cluster = await openAsVisitor(page, "");
  await call(cluster, (element) => element.pause());
  await settled(page);
  await page.reload();
  await ready(cluster);
  expect(await call(cluster, (it) => it.simulation?.recording().interventions?.length)).toBe(1);
  await expect(page.locator(".welcome")).toBeVisible();

  // Another visit in the same tab is no reload. The query makes the browser load the page again.
  await page.goto("./?from=mail#learn.lesson-1");
  await ready(cluster);
  await expect(page.locator("body")).toHaveAttribute("data-section", "learn");
});

test("a reload opens a link whose first load has failed", async ({ page, complaints }) => {
  await openPage(page);
  await page.route(/\?scenario=/, (route) => route.fulfill({ status: 503, body: "Busy" }), {
    times: 1,
  });
  await page.goto("./?scenario=leader-crash");
  // A user needs longer to retry than the page allows for the rounding of clocks.
  await afterTimers(page, 500);
  complaints.splice(0);
  await page.reload();
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  expect(await call(cluster, ({ controller }) => controller.source)).toBe("leader-crash");
});

test("a reload keeps the welcome after a change of language", async ({ page }) => {
  const cluster = await openAsVisitor(page, "?lang=zh-Hans");
  await call(cluster, (element) => element.pause());
  await settled(page);
  await page.locator("header summary").click();
  await page.locator(".language select").selectOption("en");
  await page.reload();
  await ready(cluster);
  await expect(page.locator(".welcome")).toBeVisible();
});

test("a reload keeps a link's start after an action under an open menu", async ({ page }) => {
  const cluster = await openAsVisitor(page, MADE_BY_ANOTHER_VERSION);
  await call(cluster, ({ controller }) => {
    controller.pause();
    controller.openMenu({ kind: "replica", id: 1 });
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

test("a link that another version made opens, and says where it goes differently", async ({
  page,
}) => {
  const cluster = await openPage(page, MADE_BY_ANOTHER_VERSION);
  await expect(
    cluster.getByText("Made by another version; it runs differently from 0.284 s on."),
  ).toBeVisible();
  // The run was replayed up to that point, and continues.
  await expect.poll(async () => (await view(cluster)).events).toBeGreaterThanOrEqual(400);
  expect((await view(cluster)).replicas.find(({ id }) => id === 4)?.status).toBe("crashed");
});

test("what the address can't hold is said, and leaving asks first", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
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
  await expect(cluster.getByText("The address can no longer hold all your actions")).toBeVisible();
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

test("hostile links are refused with a sentence, and the page goes on", async ({ page }) => {
  const cluster = await openPage(page);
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

test("where the clipboard is denied, the link is there to be copied by hand", async ({ page }) => {
  const cluster = await play(page);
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

test("another scenario is a step of the history, and its link opens it", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await call(cluster, (element) => element.pause());
  await settled(page);
  await pickScenario(cluster, "bridge");
  await call(cluster, (element) => element.pause());
  await settled(page);
  const title = () => call(cluster, (element) => element.simulation?.scenario().title);
  const bridge = await title();
  const { hash } = new URL(page.url());
  await page.goBack();
  await expect.poll(title).not.toBe(bridge);
  await page.goForward();
  await expect.poll(title).toBe(bridge);

  // The fragment takes precedence over the query.
  await page.goto("about:blank");
  await page.goto(`./?scenario=leader-crash${hash}`);
  await ready(cluster);
  expect(await title()).toBe(bridge);
});

test("a damaged link is told, and left in the address to be mended", async ({ page }) => {
  const cluster = await openPage(page);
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

test("a saved file is opened with its branches, dropped or picked", async ({ page }) => {
  const cluster = await play(page);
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

test("an element within another page leaves its address alone", async ({ page }) => {
  const cluster = await openPage(page);
  // Remove the page's own cluster, which leaves an ordinary host page with an element.
  await page.evaluate(() => {
    document.querySelector("raft-cluster")?.remove();
    history.replaceState(null, "", "#mine");
    document.querySelector("main")?.append(document.createElement("raft-cluster"));
  });
  await ready(cluster);
  await call(cluster, (element) => element.apply({ crash: { replica: 1 } }));
  await afterTimers(page, 2500);
  expect(new URL(page.url()).hash).toBe("#mine");
  expect((await view(cluster)).events).toBeGreaterThan(0);
});

test("diagram and told events survive a link and a reload", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await call(cluster, (element) => element.pause());
  await use(cluster, "Both");
  await showTab(cluster, "Events");
  await cluster.getByRole("checkbox", { name: "everything" }).check();
  const eventList = cluster.locator("raft-event-list");
  const at = eventList.getByRole("combobox").first();
  const sort = eventList.getByRole("combobox").last();
  await at.selectOption("R3");
  await sort.selectOption("messages");
  await cluster.getByPlaceholder("a key, a kind").fill("vote");
  await settled(page);
  await page.reload();
  await ready(cluster);
  await expect(opener(cluster, "View:")).toHaveAccessibleName("View: Both");
  await expect(cluster.getByRole("checkbox", { name: "everything" })).toBeChecked();
  await expect(at).toHaveValue("3");
  await expect(sort).toHaveValue("messages");
  await expect(cluster.getByPlaceholder("a key, a kind")).toHaveValue("vote");
});

for (const moved of ["index.html", "?from=old-site"]) {
  test(`a reload that is redirected to ${moved} keeps its new address`, async ({ page }) => {
    const cluster = await openPage(page);
    const location = new URL(moved, page.url()).href;
    await page.route("**/", (route) => route.fulfill({ status: 302, headers: { location } }), {
      times: 1,
    });
    await page.reload();
    await ready(cluster);
    expect(page.url().split("#")[0]).toBe(location);
  });
}

test("a reload keeps the request form and the sentences that were explained", async ({ page }) => {
  const cluster = await openAsVisitor(page);
  const form = cluster.locator("raft-client-form");
  await form.locator("[name=key]").fill("name");
  await form.locator("[name=value]").fill("Ada");
  await form.getByRole("button", { name: "Put" }).click();
  const told = () =>
    call(cluster, ({ controller }) => controller.state.told?.map(({ fact }) => fact.kind) ?? []);
  await expect.poll(async () => (await told()).length).toBeGreaterThan(2);
  await call(cluster, (element) => element.pause());
  const before = await told();
  await page.reload();
  await ready(cluster);
  await expect(form.getByRole("button", { name: "Get name" })).toBeVisible();
  await expect(form.locator("[name=value]")).toHaveValue("Ada");
  // The narrator may add the sentence that it had not yet said when the run paused.
  await expect.poll(async () => (await told()).slice(0, before.length)).toEqual(before);
});
