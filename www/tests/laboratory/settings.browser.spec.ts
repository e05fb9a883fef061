/** Everything that can be set in the page. */
import { readFile } from "node:fs/promises";
import type { Locator } from "@playwright/test";
import words from "../../../src/text/en/settings.json" with { type: "json" };
import {
  afterTimers,
  call,
  expect,
  goTo,
  leaderOf,
  nextFrames,
  openPage,
  speedUp,
  test,
  type,
  view,
} from "../cluster.js";
import { exportAs, showTab } from "../menus.mjs";

test("size, timing and a broken rule are set in the page, for the next start", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await showTab(cluster, "Settings");
  const start = cluster.locator("raft-start-panel");
  await start.getByLabel("Replicas", { exact: true }).fill("7");
  await start.getByLabel("Replicas", { exact: true }).press("Tab");
  await start.getByText("Tick and planted flaw").click();
  await type(start, "Tick, ms", 20);
  await type(cluster, "Election, longest", 60);
  await start.getByLabel("Planted flaw").selectOption({ index: 1 });
  await start.getByRole("button", { name: "Start with these settings", exact: true }).click();
  await expect.poll(async () => (await view(cluster)).replicas.length).toBe(7);
  expect((await view(cluster)).timing.election_timeout_ticks_max).toBe(60);
  expect(await call(cluster, (element) => element.run?.scenario.timing.tick_us)).toBe(20_000);
  expect(await call(cluster, (element) => element.run?.scenario.flaw)).toBeTruthy();
  expect(await call(cluster, (element) => element.seed)).toBe(1);
});

test("settings that are changed within one frame all reach the next start", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await showTab(cluster, "Settings");
  const field = (name: string) =>
    cluster.getByRole("spinbutton", { name, exact: true }).elementHandle();
  const fields = [await field(words.election_longest), await field(words.ask_again_after)];
  const start = cluster.getByRole("button", { name: words.restart, exact: true });
  await start.evaluate(async (button: HTMLElement, fields) => {
    for (const field of fields) {
      Object.assign(field ?? {}, { value: "60" });
      field?.dispatchEvent(new Event("change"));
      // The panels render in microtasks, during which no frame is drawn.
      for (let turn = 0; turn < 20; turn += 1) {
        await Promise.resolve();
      }
    }
    button.click();
  }, fields);
  await expect
    .poll(() => call(cluster, (element) => element.run?.scenario.timing))
    .toMatchObject({ election_timeout_ticks_max: 60, retry_ticks: 60 });
});

/** Returns the value of each field in the tab “Settings”, by its label. */
function shownSettings(cluster: Locator) {
  return cluster.locator("raft-side-panel :is(.field, .check)").evaluateAll((labels) =>
    Object.fromEntries(
      labels.map((label) => {
        const { type, checked, value } = label.querySelector("input, select") as HTMLInputElement;
        return [label.querySelector("span")?.textContent, type === "checkbox" ? checked : value];
      }),
    ),
  );
}

test("a new cluster keeps every setting that the panel shows, and the planted flaws", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);
  await call(cluster, (element) => {
    element.apply({ break_rule: { flaw: "half-is-majority" } });
    element.apply({ break_rule: { flaw: "reads-too-early" } });
  });
  await showTab(cluster, "Settings");
  await cluster.getByRole("checkbox", { name: "Pre-vote" }).check();
  for (const [label, value] of Object.entries({
    "Operations a second": 7,
    "Election, longest": 60,
    "Every N entries": 9,
    "From here on": 4711,
    "Latency to, ms": 30,
    "Loss, %": 5,
    "Write to, ms": 4,
    Replicas: 4,
  })) {
    await type(cluster, label, value);
  }
  await expect.poll(async () => (await shownSettings(cluster))["Write to, ms"]).toBe("4");
  const wanted = await shownSettings(cluster);
  const { flaws } = await view(cluster);
  const expectKept = async () => {
    await expect.poll(async () => (await view(cluster)).replicas).toHaveLength(4);
    expect((await view(cluster)).flaws).toEqual(flaws);
    await expect.poll(() => shownSettings(cluster)).toEqual(wanted);
  };
  await cluster.getByRole("button", { name: "Start with these settings", exact: true }).click();
  await expectKept();

  await call(cluster, (element) => {
    element.apply({
      set_network: { quality: { ...element.simulation?.view().network, loss: "1/10" } },
    });
    element.controller.showTab("flaws");
  });
  wanted["Loss, %"] = "10";
  await cluster.getByRole("switch", { name: "lowers its next index by one" }).click();
  await expect.poll(async () => (await view(cluster)).rules).toHaveLength(1);
  await showTab(cluster, "Settings");
  await expectKept();

  await cluster.getByText("Tick and planted flaw").click();
  await cluster.getByRole("combobox", { name: "Planted flaw" }).selectOption("none");
  await cluster.getByRole("button", { name: "Start with these settings", exact: true }).click();
  await expect.poll(async () => (await view(cluster)).flaws).toEqual([]);
  expect((await view(cluster)).rules).toHaveLength(1);
});

test("a pending choice of members ends with its cluster, and the panel says how to get a further replica", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);
  await showTab(cluster, "Settings");
  const members = cluster.locator("raft-membership-panel");
  await members.getByRole("radio", { name: "R1 learner" }).check();
  await type(cluster, "Replicas", 3);
  const start = cluster.getByRole("button", { name: "Start with these settings", exact: true });
  await start.click();
  await expect(members.getByRole("radio", { name: "R4 voter" })).toHaveCount(0);
  await expect(members.getByRole("radio", { name: "R1 voter" })).toBeChecked();
  await expect(members.getByRole("button", { name: "Reset" })).toBeDisabled();

  await expect(members).toContainText(words.extra_replicas_not_members);
  await type(cluster, words.extra_replicas_not_members, 1);
  await start.click();
  await expect(members.getByRole("radio", { name: "R4 out" })).toBeChecked();
  await expect(members).not.toContainText(words.extra_replicas_not_members);
});

test("a typed setting stays, and those that depend on it give way", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);
  await showTab(cluster, "Settings");
  const expectShown = (settings: Record<string, string | boolean>) =>
    expect.poll(() => shownSettings(cluster)).toMatchObject(settings);
  await type(cluster, "Election, shortest", 40);
  await expectShown({ "Election, shortest": "40", "Election, longest": "40" });
  await type(cluster, "Heartbeat every", 50);
  await expectShown({ "Heartbeat every": "50", "Election, shortest": "51" });
  await type(cluster, "Election, longest", 20);
  await expectShown({ "Heartbeat every": "19", "Election, shortest": "20" });

  await cluster.locator("raft-protocol-panel").getByLabel("Reads").selectOption("lease");
  await expectShown({ "Check quorum": true });
  await cluster.getByRole("checkbox", { name: "Check quorum" }).click();
  await expectShown({ "Check quorum": false, Reads: "read_index" });

  await type(cluster, "Operations a second", 5);
  await expectShown({ "Operations a second": "5" });
  await type(cluster, "Clients", 0);
  await expectShown({ "Operations a second": "0", Clients: "0" });
  await type(cluster, "Operations a second", 6);
  await expectShown({ "Operations a second": "6", Clients: "1" });
});

test("the one “Undo” takes back each change of a setting", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 500_000);
  await showTab(cluster, "Settings");
  const undo = cluster.getByRole("button", { name: /^Undo/ });
  expect(await undo.count()).toBe(1);
  await expect(undo).toBeDisabled();
  const before = await view(cluster);
  const latency = cluster.getByLabel("Latency to, ms");
  await expect(latency).toHaveValue("16");
  await latency.fill("40");
  await latency.press("Tab");
  await cluster.getByLabel("Operations a second").fill("90");
  await cluster.getByLabel("Operations a second").press("Tab");
  await cluster.getByRole("checkbox", { name: "Pre-vote" }).check();
  await expect.poll(async () => (await view(cluster)).protocol.pre_vote).toBe(true);
  await undo.click();
  await expect.poll(async () => (await view(cluster)).protocol.pre_vote).toBe(false);
  await undo.click();
  await expect.poll(async () => (await view(cluster)).workload).toEqual(before.workload);
  await undo.click();
  await expect(latency).toHaveValue("16");
  await expect(undo).toBeDisabled();
});

test("a scenario that was saved comes to the same digest", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await speedUp(cluster, 1);
  const leader = await leaderOf(cluster);
  await cluster.evaluate((element, leader) => {
    const cluster = element as import("../../src/app/element/raft-cluster.js").RaftCluster;
    cluster.attempt({ pause: { replica: (leader % 5) + 1 } });
    cluster.attempt({ set_workload: { workload: { clients: 4, operations_per_second: 60 } } });
  }, leader);
  await expect.poll(async () => (await view(cluster)).now_us).toBeGreaterThan(1_500_000);
  await call(cluster, (element) => element.pause());
  const now = await call(cluster, (element) => ({
    events: element.simulation?.events ?? 0,
    digest: element.simulation?.digest(),
  }));
  await showTab(cluster, "Settings");
  const [saved] = await Promise.all([page.waitForEvent("download"), exportAs(cluster, "scenario")]);
  const text = await readFile(await saved.path(), "utf8");
  expect(JSON.parse(text).actions.length).toBe(4);
  const digest = await cluster.evaluate(
    async (element, { text, events }) => {
      const cluster = element as import("../../src/app/element/raft-cluster.js").RaftCluster;
      cluster.open(text);
      cluster.goTo(events);
      do {
        await new Promise(requestAnimationFrame);
      } while (cluster.controller.state.seeking);
      return cluster.simulation?.digest();
    },
    { text, events: now.events },
  );
  expect(digest).toBe(now.digest);
});

test("what is typed into a setting stays there while the world plays", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await showTab(cluster, "Settings");
  const operations = cluster.getByLabel("Operations a second");
  const before = await operations.inputValue();
  await operations.focus();
  await page.keyboard.press("ControlOrMeta+a");
  for (const digit of "125") {
    await page.keyboard.press(digit);
    // The panels are updated at most every 125 ms.
    await afterTimers(page, 130);
    await nextFrames(page, 1);
  }
  await expect(operations).toHaveValue("125");
  await page.keyboard.press("Enter");
  await expect.poll(async () => (await view(cluster)).workload.operations_per_second).toBe(125);
  // An out-of-range value is clamped while the field still has the focus.
  await page.keyboard.press("ControlOrMeta+a");
  await operations.pressSequentially("999999");
  await page.keyboard.press("Enter");
  await expect(operations).toHaveValue("100000");
  expect(before).not.toBe("125");
});
