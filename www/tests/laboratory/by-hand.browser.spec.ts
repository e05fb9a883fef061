/** The panel of a run by hand, with real presses, and its place at each size. */

import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, laidOut, openAsVisitor, test, view } from "../cluster.js";
import { host, rehost } from "../element/host-page.js";
import { boxOf } from "../looks.js";
import { openHelp } from "../menus.mjs";
import { EVERY_CASE } from "../wide.js";
import { Laboratory } from "./model.js";
import { buttonOf, FIGURE_8, makeMove } from "./moves.js";
import { reopen } from "./screen.js";

/** The command line gives this digest for the saved link of Figure 8. */
const DIGEST = /by-hand\.link (\w+)/.exec(
  readFileSync(new URL("../../../tests/saved/files/digests", import.meta.url), "utf8"),
)?.[1];

/** The numbers of moves that the keyboard makes, before the mouse makes the rest. The first twelve reach five kinds of button. */
const MOVES_BY_KEYBOARD = EVERY_CASE ? [0, 43] : [12];

async function openByHand(page: Page): Promise<Locator> {
  const cluster = await openAsVisitor(page, "?scenario=by-hand");
  await expect(buttonOf(cluster, "t1")).toBeVisible();
  return cluster;
}

async function expectMoves(cluster: Locator, count: number): Promise<void> {
  await expect
    .poll(() => call(cluster, ({ controller }) => controller.state.frame?.view.events))
    .toBe(count);
}

/** Moves the focus to a move's button with the keys alone, and presses it. After a delivery, the focus rests on the heading, so that a screen reader speaks the result next. */
async function moveByKeyboard(cluster: Locator, move: string, done: number): Promise<void> {
  const { keyboard } = cluster.page();
  const panel = cluster.locator("raft-network");
  const button = buttonOf(panel, move);
  const isDelivery = move.includes(">");
  const focused = isDelivery
    ? panel.locator("raft-messages [role=row] :focus")
    : panel.getByRole("grid", { name: /^Replicas/ }).locator(":focus");
  while ((await focused.count()) === 0) {
    await keyboard.press(isDelivery ? "Tab" : "Shift+Tab");
  }
  while (!(await button.evaluate((it) => it.closest("[role=row]")?.matches(":focus-within")))) {
    await keyboard.press("ArrowDown");
  }
  while (!(await button.evaluate((it) => it.matches(":focus")))) {
    await keyboard.press("ArrowRight");
  }
  await keyboard.press("Enter");
  await expectMoves(cluster, done + 1);
  await expect(isDelivery ? panel.locator("h2:focus") : focused).toHaveCount(1);
}

/** Makes moves in Node.js, in a run that commits entries of older terms. Returns its link and its number of events. */
function withFlawAfter(moves: string[]) {
  const lab = new Laboratory();
  lab.controller.wanted.open({ source: "by-hand" }, undefined);
  lab.apply({ break_rule: { flaw: "commits-older-term" } });
  for (const move of moves) {
    makeMove(lab.controller, move);
    lab.drawFrame();
  }
  const run = {
    link: lab.simulation.link({ paused: true }).fragment ?? "",
    events: lab.view.events,
  };
  lab.controller.session.detach();
  return run;
}

for (const byKeyboard of MOVES_BY_KEYBOARD) {
  test(`“Help” leads to the run by hand, where Figure 8 takes 43 presses, ${byKeyboard} of them by keyboard`, {
    tag: "@wide",
  }, async ({ page }) => {
    const cluster = await openAsVisitor(page);
    await openHelp(cluster, "Cause faults");
    await cluster.getByRole("button", { name: "Deliver each message yourself" }).click();
    await expectMoves(cluster, 0);
    const panel = cluster.locator("raft-network");
    await buttonOf(panel, "t1").focus();
    for (const [done, move] of FIGURE_8.split(" ").entries()) {
      if (done < byKeyboard) {
        await moveByKeyboard(cluster, move, done);
      } else {
        await buttonOf(panel, move).click();
        await expectMoves(cluster, done + 1);
      }
    }
    const { replicas } = await view(cluster);
    expect(replicas.map(({ log }) => log.terms.join(""))).toEqual(["1", "1", "2", "", "2"]);
    expect(await call(cluster, ({ simulation }) => simulation?.digest())).toBe(DIGEST);
    await expect(cluster.getByRole("button", { name: /Cut off|Heal/ })).toHaveCount(0);
  });
}

test("the panel of a run by hand lists the messages, and leaves the picture in view", async ({
  sharedPage: page,
}) => {
  const cluster = await openByHand(page);

  await test.step("a row tells its content, and its menu duplicates it", async () => {
    await buttonOf(cluster, "t1").click();
    await buttonOf(cluster, "c5").click();
    await expect(buttonOf(cluster, "1>2")).toHaveAccessibleName(
      "Deliver: RequestVote from R1 to R2, term 1: Vote for me in term 1?",
    );
    await expect(cluster.getByRole("button", { name: /^R5 is down/ })).toBeDisabled();
    await cluster.getByRole("button", { name: "RequestVote from R1 to R3: actions" }).click();
    await cluster.getByRole("button", { name: /^Duplicate/ }).click();
    await expect(cluster.getByRole("heading", { name: "5 messages wait" })).toBeVisible();
    await cluster.getByRole("button", { name: "Drop all" }).click();
    await expect(cluster.getByRole("heading", { name: "No message waits" })).toBeVisible();
    await cluster.locator("raft-network").getByRole("button", { name: "Undo" }).click();
    await expect(cluster.getByRole("heading", { name: "5 messages wait" })).toBeVisible();
  });

  await test.step("each grid is one stop for Tab, and old messages are folded", async () => {
    await buttonOf(cluster, "t2").click();
    await buttonOf(cluster, "t2").click();
    await expect(cluster.locator("raft-network [role=grid] [tabindex='0']")).toHaveCount(2);
    await expect(buttonOf(cluster, "1>2")).toHaveCount(0);
    await expect(cluster.locator("raft-messages .heading")).toContainText("9 are old");
    await cluster.getByRole("button", { name: "9 messages from earlier terms" }).click();
    await expect(buttonOf(cluster, "1>2")).toBeVisible();
  });

  await test.step("a double click makes one move, and a status hides no sentence", async () => {
    await reopen(cluster, "by-hand", 0);
    await buttonOf(cluster, "t1").dblclick();
    await buttonOf(cluster, "c2").dblclick();
    await expectMoves(cluster, 2);
    await cluster.locator("raft-network").getByRole("button", { name: "Undo" }).click();
    await expect(cluster.getByText(/^Undone/)).toBeVisible();
    await expect(cluster.locator("raft-now .narration")).toBeVisible();
  });

  await test.step("a screen reader gets no sign, and “Explain” leaves room for three messages", async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await reopen(cluster, "by-hand", 0);
    for (const move of "t1 >> >> 1>2".split(" ")) {
      await buttonOf(cluster, move).click();
    }
    const list = cluster.locator("raft-messages");
    await expect(buttonOf(list, "1>3")).toHaveAccessibleName(/: I lead term 1$/);
    await expect(buttonOf(list, "2>1")).toHaveAccessibleName(/: I follow you$/);
    expect(await list.ariaSnapshot()).not.toMatch(/[♥✓]/);
    const explain = cluster.getByRole("button", { name: "Explain", exact: true });
    await explain.click();
    await expect(cluster.getByRole("tab", { name: "Narration" })).toBeVisible();
    await expect(list.getByRole("row").nth(2)).toBeInViewport({ ratio: 0.95 });
    await explain.click();
  });

  await test.step("the long sentence about a flaw covers no move", async () => {
    // The last of these moves commits an entry of an older term. A link leads up to it.
    const moves = FIGURE_8.split(" ").slice(0, 32);
    const last = moves.pop() ?? "";
    const { link, events } = withFlawAfter(moves);
    await cluster.evaluate(({ controller }: RaftCluster, link) => controller.open(link), link);
    await expectMoves(cluster, events);
    // The link's last put is x = 1.
    await expect(cluster.locator("raft-client-form [name=value]")).toHaveValue("2");
    await buttonOf(cluster, last).click();
    const sentence = cluster.locator("raft-now .narration");
    await expect(sentence).toContainText("commits-older-term");
    const { y, height } = await boxOf(sentence);
    expect(y + height).toBeLessThanOrEqual((await boxOf(cluster.locator("raft-network"))).y);
  });

  for (const [width, height] of [
    [1366, 768],
    [760, 900],
    [390, 664],
  ] as const) {
    await test.step(`at ${width} px, no move shifts a control, and the sentence and the picture stay in view`, async () => {
      await page.setViewportSize({ width, height });
      await reopen(cluster, "by-hand", 0);
      await laidOut(cluster);
      const controls = cluster.locator("raft-network :is(.tools, .replica) button");
      const places = async () => {
        const { x, y } = await boxOf(cluster.locator("raft-network"));
        const boxes = await Promise.all((await controls.all()).map(boxOf));
        return boxes.map((box) => [box.x - x, box.y - y].map(Math.round));
      };
      const before = await places();
      for (const [done, move] of "t1 >> >> p1 c2".split(" ").entries()) {
        await buttonOf(cluster, move).click();
        await expectMoves(cluster, done + 1);
      }
      expect(await places()).toEqual(before);
      await cluster.locator("raft-client-form").scrollIntoViewIfNeeded();
      await expect(cluster.locator("raft-now .narration")).toBeInViewport({ ratio: 0.9 });
      await expect(cluster.locator("raft-stage")).toBeInViewport({ ratio: 0.9 });
    });
  }

  await test.step("on a phone, the question about a selected replica hides no sentence", async () => {
    await call(cluster, ({ controller }) =>
      controller.selection.inspect({ kind: "replica", id: 2 }),
    );
    await expect(cluster.locator("raft-now button.offer")).toBeAttached();
    await expect(cluster.locator("raft-now .narration")).toBeVisible();
  });

  await test.step("a tag has the panel at every level, unless its own parts lack it", async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.evaluate(() => {
      document.body.innerHTML = [
        'level="all"',
        'level="steps"',
        'level="steps" parts="ring"',
        'level="steps" parts="ring network"',
      ]
        .map(
          (attributes) =>
            `<raft-cluster scenario="by-hand" ${attributes} style="height: auto"></raft-cluster>`,
        )
        .join("");
    });
    for (const [at, count] of [1, 1, 0, 1].entries()) {
      const cluster = page.locator("raft-cluster").nth(at);
      await cluster.scrollIntoViewIfNeeded();
      await expect(cluster.getByText("Nothing happens by itself").first()).toBeVisible();
      await expect(buttonOf(cluster, "t1")).toHaveCount(count);
    }
  });
});

test("an embedded run by hand has its moves, in the guide after its last caption", async ({
  sharedPage: page,
}) => {
  const cluster = await host(
    page,
    '<raft-cluster scenario="by-hand" level="steps"></raft-cluster>',
  );
  await buttonOf(cluster, "t1").click();
  await expect(buttonOf(cluster, "1>2")).toBeVisible();

  const recording = await call(cluster, (element) => element.link);
  const lesson = { title: "Mine", recording, steps: [{ say: "R1 times out.", at_us: 10_000 }] };
  await rehost(page, `<raft-cluster scenario='${JSON.stringify(lesson)}'></raft-cluster>`);
  await expect(cluster.getByText("R1 times out.").first()).toBeVisible();
  await expect(cluster.locator("raft-guide-network")).toHaveCount(0);
  await call(cluster, ({ controller: { guide } }) => {
    guide.show(0);
    guide.next();
  });
  await buttonOf(cluster, "1>2").click();
  await buttonOf(cluster, "2>1").click();
  await expectMoves(cluster, 3);
  await cluster.locator("raft-guide-network").getByRole("button", { name: "Undo" }).click();
  await expectMoves(cluster, 2);
});
