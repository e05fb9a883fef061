/** Tests that a reload keeps the run, the view, the welcome and the right address. */
import {
  afterTimers,
  call,
  expect,
  leaderOf,
  openAsVisitor,
  openPage,
  ready,
  speedUp,
  test,
  view,
} from "../cluster.js";
import { opener, showTab, use } from "../menus.mjs";
import { settled, stateOf } from "./address.js";

test("a reload keeps the laboratory as it was left", async ({ page }) => {
  const cluster = await openAsVisitor(page);

  await test.step("a reload keeps the request form and the sentences that were explained", async () => {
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

  await test.step("a reload comes back to the moment of a run that was only watched, with its diagram and told events", async () => {
    await call(cluster, (element) => element.open("first-election"));
    await call(cluster, (element) => element.play());
    await speedUp(cluster);
    await leaderOf(cluster);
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
    const before = await stateOf(cluster);
    expect(before.events).toBeGreaterThan(0);
    await page.reload();
    await ready(cluster);
    await expect.poll(() => stateOf(cluster)).toEqual(before);
    await expect.poll(() => call(cluster, (element) => element.playing)).toBe(false);
    await expect(opener(cluster, "View:")).toHaveAccessibleName("View: Both");
    await expect(cluster.getByRole("checkbox", { name: "everything" })).toBeChecked();
    await expect(at).toHaveValue("3");
    await expect(sort).toHaveValue("messages");
    await expect(cluster.getByPlaceholder("a key, a kind")).toHaveValue("vote");
  });
});

test("the site takes no address that belongs to another page", async ({ page }) => {
  const cluster = await openPage(page);

  // The first redirect keeps the path, so that only the count of redirects reveals it.
  for (const moved of ["?from=old-site", "index.html"]) {
    await test.step(`a reload that is redirected to ${moved} keeps its new address`, async () => {
      const location = new URL(moved, page.url()).href;
      await page.route(
        ({ pathname }) => pathname.endsWith("/"),
        (route) => route.fulfill({ status: 302, headers: { location } }),
        {
          times: 1,
        },
      );
      await page.reload();
      await ready(cluster);
      expect(page.url().split("#")[0]).toBe(location);
    });
  }

  await test.step("an element within another page leaves its address alone", async () => {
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
});

test("a reload keeps a newcomer's page", async ({ page, complaints }) => {
  // This listener runs before the page's own, so no timer can write the address first.
  await page.addInitScript(() => {
    addEventListener("beforeunload", () => {
      if ("actsWhenLeaving" in window) {
        const { controller } = document.querySelector("raft-cluster") ?? {};
        controller?.attempt({ set_clock: { replica: 1, rate_ppm: 900_000 } });
      }
    });
  });
  const cluster = await openAsVisitor(page, "?lang=zh-Hans");

  await test.step("a reload keeps the welcome after a change of language", async () => {
    await call(cluster, (element) => element.pause());
    await settled(page);
    await page.locator("header summary").click();
    await page.locator(".language select").selectOption("en");
    await page.reload();
    await ready(cluster);
    await expect(page.locator(".welcome")).toBeVisible();
  });

  await test.step("a reload keeps an action that the address did not hold yet, and the welcome", async () => {
    await page.evaluate(() => Object.assign(window, { actsWhenLeaving: true }));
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

  await test.step("a reload opens a link whose first load has failed", async () => {
    await page.route(/\?scenario=/, (route) => route.fulfill({ status: 503, body: "Busy" }), {
      times: 1,
    });
    await page.goto("./?scenario=leader-crash");
    // A user needs longer to retry than the page allows for the rounding of clocks.
    await afterTimers(page, 500);
    complaints.splice(0);
    await page.reload();
    await ready(cluster);
    expect(await call(cluster, ({ controller }) => controller.source)).toBe("leader-crash");
  });
});
