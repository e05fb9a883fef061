/** The first steps of a newcomer: watch an election, ask, break, mend. */

import type { Locator, Page } from "@playwright/test";
import { type JournalLine, withNotices } from "../../src/base/text/events/journal.js";
import {
  call,
  choose,
  chooseDirection,
  clickOnStage,
  expect,
  goTo,
  leaderOf,
  leadersIn,
  nextFrames,
  openElected,
  openPage,
  replica,
  runFor,
  send,
  speedUp,
  storesOf,
  view,
} from "../cluster.js";
import { showTab, use } from "../menus.mjs";
import { test } from "./model.js";

test("elects a leader on screen, on its own", async ({ page }) => {
  const cluster = await openPage(page);
  // Nothing was pressed: it plays by itself, slowly.
  await expect(cluster.getByRole("button", { name: "Pause" })).toBeVisible();
  await expect(cluster.getByText("1/10×")).toBeVisible();
  const leader = await leaderOf(cluster);
  await showTab(cluster, "Events");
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

test("puts, gets, compares and deletes by typing; every store has it", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await speedUp(cluster);
  expect(await send(cluster, "put", { key: "colour", value: "blue" })).toContain("Saved");
  await expect
    .poll(() => storesOf(cluster))
    .toEqual(Array.from({ length: 5 }, () => ({ colour: "blue" })));
  expect(await send(cluster, "get", { key: "colour" })).toBe("Answer: colour = blue");
  const swap = { key: "colour", expects: "red", value: "green" };
  expect(await send(cluster, "compare and set", swap)).toContain("not set: it holds blue");
  expect(await send(cluster, "compare and set", { ...swap, expects: "blue" })).toMatch(/→ set$/);
  expect(await send(cluster, "delete", { key: "colour" })).toContain("deleted");
  expect(await send(cluster, "get", { key: "colour" })).toBe("colour has no value");
  await expect.poll(() => storesOf(cluster)).toEqual(Array.from({ length: 5 }, () => ({})));
});

test("the leader crashes, and another is elected", async ({ lab }) => {
  const first = lab.elect();
  const { term } = lab.view.replicas[first - 1] ?? { term: 0 };
  lab.choose(first, "Crash");
  expect(lab.label(first)).toMatch(/crashed/);
  expect(lab.journal).toContain(`R${first} crashes.`);
  lab.playUntil(() => (lab.view.leader ?? first) !== first);
  expect(leadersIn(lab.view)[0]?.term).toBeGreaterThan(term);
  expect(await lab.send({ put: { key: "after", value: "crash" } })).toContain("Saved");

  lab.choose(first, "Restart");
  lab.playUntil(() => lab.stores[first - 1]?.after);
  expect(lab.stores[first - 1]).toEqual({ after: "crash" });
});

test("a partition leaves the old leader alone; healed, it steps down", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await speedUp(cluster);
  const old = await leaderOf(cluster);
  const friend = (old % 5) + 1;
  await clickOnStage(cluster, old, ["Shift"]);
  await clickOnStage(cluster, friend, ["Shift"]);
  await clickOnStage(cluster, friend);
  await choose(cluster, /^Partition R\d and R\d from the rest$/);
  await expect.poll(async () => (await view(cluster)).cuts.length).toBe(2 * 2 * 3);
  await expect(cluster.getByRole("button", { name: "Clear selection" })).toHaveCount(0);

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

/** Opens a world that plays, and whose messages will stay in flight for as long as a test may take. */
async function openWithSlowMessages(page: Page): Promise<Locator> {
  const cluster = await openElected(page);
  await call(cluster, (element) => {
    // The oldest message will then be one that carries an entry.
    while (element.simulation?.messages().length) {
      element.step();
    }
    element.apply({ set_network: { quality: { latency: { fixed: { us: 10_000_000 } } } } });
    element.apply({ change_membership: { voters: [1, 2, 3, 4] } });
  });
  await runFor(cluster, 5_000_000);
  await speedUp(cluster, 1 / 100);
  await call(cluster, (element) => element.play());
  return cluster;
}

test("the menu of a message that moves pauses the world, and says so", async ({
  sharedPage: page,
}) => {
  const cluster = await openWithSlowMessages(page);
  await showTab(cluster, "Table");
  await cluster
    .locator("raft-table")
    .getByRole("button", { name: /^heartbeat.*: actions$/ })
    .first()
    .click();
  await expect(cluster.getByText("Paused, so that the message stays where it is.")).toBeVisible();
  await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await expect(cluster.getByRole("menuitem", { name: "Drop" })).toBeFocused();
});

test("a message tells what it carries under a pointer, while the world runs", async ({
  sharedPage: page,
}) => {
  const cluster = await openWithSlowMessages(page);
  await nextFrames(page, 1);
  // Find the position on the stage of the first message between replicas.
  const at = await call(cluster, (element) => {
    const mirror = element.shadowRoot
      ?.querySelector("raft-stage")
      ?.shadowRoot?.querySelector("raft-stage-a11y");
    const id = element.simulation?.messages()[0] ?? 0;
    const place = mirror?.place({ kind: "message", id });
    const box = mirror?.getBoundingClientRect();
    return place && box ? { x: box.x + place.x, y: box.y + place.y } : undefined;
  });
  await page.mouse.move(at?.x ?? 0, at?.y ?? 0);
  await expect(cluster.locator(".tooltip")).toContainText(/ from .* to .*: ./);
  expect(await call(cluster, (element) => element.playing)).toBe(true);
});

test("what is told stays as short, however much happens", () => {
  let lines: readonly JournalLine[] = [];
  for (let event = 0; event < 200_000; event += 500) {
    const notices = Array.from({ length: 500 }, (_, more) => {
      const data = { replica: 1 + (event % 5), term: event };
      const what = more % 2 === 0 ? { leader_elected: data } : { election_started: data };
      return { event: event + more, at_us: event + more, what };
    });
    lines = withNotices(lines, notices);
  }
  expect(lines.length).toBeGreaterThan(50);
  expect(lines.length).toBeLessThanOrEqual(300);
  expect(lines.at(-1)?.event).toBe(199_999);
});
