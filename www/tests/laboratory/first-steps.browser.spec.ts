/** The first steps of a newcomer: watch an election, try the keys, break, mend. */

import {
  call,
  choose,
  chooseDirection,
  clickOnStage,
  expect,
  goTo,
  leaderOf,
  leadersIn,
  openElected,
  openPage,
  replica,
  send,
  setRequestOption,
  speedUp,
  storesOf,
  test,
  view,
} from "../cluster.js";
import { showTab, use } from "../menus.mjs";
import { reopen } from "./screen.js";

test("a first visit plays by itself, and obeys the keyboard", async ({ page }) => {
  const cluster = await openPage(page);

  await test.step("elects a leader on screen, on its own", async () => {
    // Nothing was pressed: it plays by itself, slowly.
    await expect(cluster.getByRole("button", { name: "Pause" })).toBeVisible();
    await expect(cluster.getByText("1/10×")).toBeVisible();
    const leader = await leaderOf(cluster);
    await call(cluster, ({ controller }) => controller.selection.showTab("events"));
    await expect(cluster.getByText(`R${leader} is elected leader of term`).first()).toBeVisible();
    await expect(replica(cluster, leader)).toHaveAccessibleName(/leader, term [1-9]/);

    // And the canvas shows more than one colour.
    const colours = await cluster.locator("canvas.front").evaluate((canvas) => {
      const { width, height } = canvas as HTMLCanvasElement;
      const ctx = (canvas as HTMLCanvasElement).getContext("2d");
      const { data } = ctx?.getImageData(0, 0, width, height) ?? { data: [] };
      const seen = new Set<number>();
      for (let at = 0; at < data.length; at += 4) {
        seen.add(((data[at] ?? 0) << 16) | ((data[at + 1] ?? 0) << 8) | (data[at + 2] ?? 0));
      }
      return seen.size;
    });
    expect(colours).toBeGreaterThan(50);
  });

  await test.step("characters are shortcuts only inside the cluster, and the page stays where it is", async () => {
    await page.keyboard.press("Space");
    await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
    expect(await page.evaluate(() => scrollY)).toBe(0);
    const { events } = await view(cluster);
    await page.getByRole("link", { name: "For teachers" }).first().focus();
    await page.keyboard.press("+");
    expect(await call(cluster, (element) => element.speed)).toBe(1 / 10);
    await cluster.getByRole("button", { name: "Play", exact: true }).focus();
    await page.keyboard.press(".");
    await expect.poll(async () => (await view(cluster)).events).toBe(events + 1);
    await page.keyboard.press("+");
    expect(await call(cluster, (element) => element.speed)).toBe(1 / 5);
    await page.keyboard.press("ArrowRight");
    await expect(cluster.locator("raft-stage-a11y button:focus")).toHaveCount(1);

    // In a text field, shortcut keys type their letters.
    const key = cluster.getByLabel("key", { exact: true });
    await key.fill("");
    await key.press("Space");
    await key.press("h");
    await expect(key).toHaveValue(" h");
    expect(await call(cluster, (element) => element.playing)).toBe(false);
    // On a button, the space bar presses the button instead of toggling play.
    await cluster.getByRole("tab", { name: "Events" }).focus();
    await page.keyboard.press("Space");
    expect(await call(cluster, (element) => element.playing)).toBe(false);
    await page.keyboard.press("?");
    await expect(cluster.getByRole("dialog", { name: "Help" })).toBeVisible();
    await page.keyboard.press("Escape");
  });

  await test.step("the keyboard chooses a link's direction, and then a verb", async () => {
    await reopen(cluster);
    await replica(cluster, /^Link R2 – R4/).press("Enter");
    await expect(cluster.getByRole("menuitem")).toContainText(["Cut", "Clog", "Hold next"]);
    for (const key of ["ArrowUp", "ArrowLeft", "Enter", "Tab", "Enter"]) {
      await page.keyboard.press(key);
    }
    expect((await view(cluster)).cuts).toEqual([{ from: 4, to: 2 }]);
    await page.keyboard.press("Enter");
    await choose(cluster, "Clog both ways");
    const { clogs, events } = await view(cluster);
    expect(clogs).toHaveLength(2);
    await page.keyboard.press("Enter");
    await choose(cluster, "Hold next message both ways");
    expect((await view(cluster)).events).toBe(events + 2);
  });
});

test("the network is partitioned on the stage", async ({ sharedPage: page }) => {
  const cluster = await openElected(page);

  await test.step("a partition leaves the old leader alone; healed, it steps down", async () => {
    const old = await leaderOf(cluster);
    const friend = (old % 5) + 1;
    await clickOnStage(cluster, old, ["Shift"]);
    await clickOnStage(cluster, friend, ["Shift"]);
    await clickOnStage(cluster, friend);
    await choose(cluster, /^Partition R\d and R\d from the rest$/);
    await expect.poll(async () => (await view(cluster)).cuts.length).toBe(2 * 2 * 3);
    await expect(cluster.getByRole("button", { name: "Clear selection" })).toHaveCount(0);

    await speedUp(cluster);
    await call(cluster, (element) => element.play());
    await expect.poll(async () => leadersIn(await view(cluster)).length).toBe(2);
    expect((await view(cluster)).leader).not.toBe(old);
    expect(await send(cluster, "put", { key: "side", value: "majority" })).toContain("Saved");
    expect((await storesOf(cluster))[old - 1]).toEqual({});

    await cluster.getByRole("button", { name: "Heal all links" }).click();
    await expect.poll(async () => leadersIn(await view(cluster)).length).toBe(1);
    await expect
      .poll(() => storesOf(cluster))
      .toEqual(Array.from({ length: 5 }, () => ({ side: "majority" })));
    expect((await view(cluster)).cuts).toEqual([]);
  });

  await test.step("the network is split by clicks alone, and a certain replica is asked", async () => {
    await call(cluster, ({ controller }) => controller.set({ isNarratorOff: true }));
    await reopen(cluster, "leader-crash", 500_000);
    await use(cluster, "Partition the network");
    await expect(cluster.getByText("Click the replicas of one side.")).toBeVisible();
    await clickOnStage(cluster, 1);
    await clickOnStage(cluster, 2);
    await cluster.getByRole("button", { name: "Partition R1 and R2 from the rest" }).click();
    await expect.poll(async () => (await view(cluster)).cuts.length).toBe(12);
    await expect(cluster.locator("p.status")).toContainText(/^Just now:.*R1 and R2/);
    // From now on a click opens the menu again.
    await clickOnStage(cluster, 3);
    await expect(cluster.getByRole("menuitem", { name: "Crash", exact: true })).toBeVisible();
    await page.keyboard.press("Escape");
    await setRequestOption(cluster, "Send to", "R2");
    await cluster.getByRole("button", { name: "Put", exact: true }).click();
    await expect
      .poll(async () => (await view(cluster)).clients.find(({ id }) => id === 1)?.current?.asked)
      .toBe(2);
  });
});

test("a link is cut one way, then the other, and healed", { tag: "@journey" }, async ({ page }) => {
  const cluster = await openPage(page);
  await goTo(cluster, 50_000);
  // Half-way between two neighbours on the ring there is nothing but their link.
  const boxes = await Promise.all([1, 2].map((id) => replica(cluster, id).boundingBox()));
  const [x, y] = (["x", "y"] as const).map(
    (side) => boxes.reduce((sum, box) => sum + (box?.[side] ?? 0) + (box?.width ?? 0) / 2, 0) / 2,
  );
  const openLink = () => page.mouse.click(x ?? 0, y ?? 0);
  const cuts = async () => (await view(cluster)).cuts;

  await openLink();
  await chooseDirection(cluster, 2);
  await choose(cluster, "Cut R1 → R2");
  await expect.poll(cuts).toEqual([{ from: 1, to: 2 }]);
  await openLink();
  await chooseDirection(cluster, 1);
  await choose(cluster, "Cut R2 → R1");
  await expect.poll(async () => (await cuts()).length).toBe(2);
  await openLink();
  await choose(cluster, "Heal both ways");
  await expect.poll(cuts).toEqual([]);
});

test("a message is held, released, duplicated, delivered and dropped", { tag: "@journey" }, async ({
  page,
}) => {
  const cluster = await openPage(page, "?scenario=replicated-put");
  await goTo(cluster, 500_000);
  await showTab(cluster, "Table");
  // Step to a moment at which messages are in flight.
  await expect
    .poll(async () => {
      await use(cluster, "Next event, skipping clock ticks");
      return call(cluster, (element) => element.simulation?.messages().length ?? 0);
    })
    .toBeGreaterThan(40);
  const messages = cluster.locator("raft-table").getByRole("button", { name: / to .*: actions$/ });
  const total = await messages.count();

  const act = async (label: string) => {
    await messages.first().click();
    await choose(cluster, label);
  };
  await act("Hold");
  await expect(cluster.locator("raft-table").getByText("held")).toHaveCount(1);
  await act("Release");
  await expect(cluster.locator("raft-table").getByText("held")).toHaveCount(0);
  await act("Duplicate");
  await expect(messages).toHaveCount(total + 1);
  const lost = (await view(cluster)).counters.lost_messages;
  await act("Drop");
  await expect(messages).toHaveCount(total);
  expect((await view(cluster)).counters.lost_messages).toBe(lost + 1);
  const { events } = await view(cluster);
  await act("Deliver now");
  await expect.poll(async () => (await view(cluster)).events).toBe(events + 1);
  expect((await view(cluster)).counters.lost_messages).toBe(lost + 1);
});
