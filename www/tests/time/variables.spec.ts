/** The page “Variables” of a menu on the stage, while the reader steps. */
import type { Locator, Page } from "@playwright/test";
import how from "../../../src/text/en/how.json" with { type: "json" };
import words from "../../../src/text/en/stage-menus.json" with { type: "json" };
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { menuVariables, variableList } from "../../src/cluster/stage/menu/variable-list.js";
import type { RaftStage } from "../../src/cluster/stage/raft-stage.js";
import { COMMANDS } from "../../src/model/core/commands.js";
import { perform } from "../../src/model/core/demonstrations.js";
import { TRACKED_MAX } from "../../src/model/core/world/detail-cache.js";
import { violations } from "../access/axe.js";
import { button } from "../arrangement/embed.js";
import {
  choose,
  clickOnStage,
  expect,
  goTo,
  laidOut,
  openAsVisitor,
  replica,
  view,
} from "../cluster.js";
import { host } from "../element/host-page.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { boxOf, overlap } from "../looks.js";
import { openHelp, openMenu } from "../menus.mjs";
import { textIn, textsIn } from "../rendered.js";

function listOf(lab: Laboratory, id: number) {
  return variableList(menuVariables({ kind: "replica", id }, lab.controller.state));
}

function stepToCommit(lab: Laboratory): void {
  lab.open("log-repair", 565_000);
  while (lab.view.replicas[0]?.commit_index === 3) {
    lab.controller.step();
  }
  lab.drawFrame();
}

test("all values that a step has changed are marked with their old ones, until the next step", ({
  lab,
}) => {
  stepToCommit(lab);
  expect(textsIn(listOf(lab, 1), "mark")).toEqual(["3 → 4", "3 → 4", "R2:2 → 5", "R2:0 → 4"]);
  expect(textIn(listOf(lab, 1))).toContain(words.next_index_shortcuts);
  expect(textsIn(listOf(lab, 2), "mark")).toEqual([]);
  expect(textIn(listOf(lab, 2))).not.toContain("nextIndex");
  lab.controller.step();
  expect(textsIn(listOf(lab, 1), "mark")).toEqual([]);
});

test("playing, a step back and an action clear the marks", ({ lab }) => {
  const { controller } = lab;
  for (const clear of [
    () => controller.play(),
    () => controller.steps.back(),
    () => controller.apply({ time_out: { replica: 2 } }),
  ]) {
    stepToCommit(lab);
    clear();
    controller.pause();
    lab.awaitSeek();
    expect(textsIn([listOf(lab, 1), listOf(lab, 2)], "mark"), String(clear)).toEqual([]);
  }
});

test("a step by sentences marks its changes too", ({ lab }) => {
  lab.open("log-repair");
  lab.controller.pace.speed = 0.1;
  const marks = [];
  while (lab.view.now_us < 565_000) {
    COMMANDS.stepForward.run(lab.controller);
    while (lab.controller.playing) {
      lab.drawFrame();
    }
    expect(lab.controller.state.statusLine?.kind).not.toBe("step_forwards");
    marks.push(...textsIn(listOf(lab, 1), "mark"));
  }
  expect(marks).toContain("R2:4 → 2");
});

test("a large cluster lists only those of a leader's followers whose values have changed", ({
  lab,
}) => {
  const followersAfterAnAnswer = (replicas: number) => {
    lab.open({ replicas, seed: 1, actions: [{ at_us: 1_000, do: { time_out: { replica: 1 } } }] });
    while (!lab.simulation.replica(1, 0).followers.some(({ match_index }) => match_index > 0)) {
      lab.controller.stepOverTicks();
    }
    lab.drawFrame();
    const all = menuVariables({ kind: "replica", id: 1 }, lab.controller.state);
    expect(all.filter(({ follower }) => !follower)).toHaveLength(5);
    return all.filter(({ name }) => name === "matchIndex");
  };
  expect(followersAfterAnAnswer(TRACKED_MAX)).toHaveLength(TRACKED_MAX - 1);
  expect(followersAfterAnAnswer(TRACKED_MAX + 1)).toMatchObject([{ old: "0", value: "1" }]);
});

test("the help's task turns the narrator off, and its steps show nextIndex fall and rise", async ({
  lab,
}) => {
  const { controller } = lab;
  controller.pace.speed = 0.1;
  perform("variables", controller);
  lab.drawFrame();
  await Promise.resolve();
  expect(controller.state).toMatchObject({ playing: false, status: how.variables });
  const marks = [];
  for (let press = 0; press < 12; press += 1) {
    COMMANDS.stepForward.run(controller);
    const { opened } = controller.state;
    const all = opened ? menuVariables(opened, controller.state) : [];
    marks.push(...all.filter((it) => it.name === "nextIndex" && it.follower === "R2" && it.old));
  }
  expect(marks.map(({ old, value }) => [old, value])).toEqual([
    ["4", "2"],
    ["2", "5"],
  ]);
});

test("the reply to an old leader blames the request's term, and not its own", ({ lab }) => {
  lab.open("log-repair", 470_000);
  const messages = readMessages(lab.simulation.messages(), Infinity);
  const reply = messages.find(({ kind }) => kind === "append_rejected");
  const list = menuVariables({ kind: "message", id: reply?.id ?? 0 }, lab.controller.state);
  expect(textIn(variableList(list))).toMatch(/^term 2 success false: the request's term/);
});

test("a message's variables are its arguments from Figure 2", ({ lab }) => {
  lab.open("log-repair", 545_000);
  const [append] = readMessages(lab.simulation.messages(), Infinity).filter(({ to }) => to === 2);
  const list = menuVariables({ kind: "message", id: append?.id ?? 0 }, lab.controller.state);
  expect(textIn(variableList(list))).toMatch(
    /^term 3 prevLogIndex 3 prevLogTerm 2 leaderCommit 3 .*entries\[\] 1 entry$/,
  );
});

/** Opens a figure just before the leader learns of a rejection. A host's speed makes it step by events. */
async function openFigure(page: Page, width: number): Promise<Locator> {
  await page.setViewportSize({ width, height: 900 });
  const tag = `<raft-cluster scenario="log-repair" level="steps" speed="0.1" paused></raft-cluster>`;
  const cluster = await host(page, `<button>Elsewhere</button>${tag}`);
  await goTo(cluster, 562_000);
  return cluster;
}

for (const width of [750, 360]) {
  test(`at ${width} px, the variables stay open beside the steps, and a step's whole text is in sight`, async ({
    sharedPage: page,
  }) => {
    const cluster = await openFigure(page, width);
    const menu = cluster.locator("raft-action-menu");
    const status = cluster.locator("p.status");
    await clickOnStage(cluster, 1);
    await choose(cluster, "Variables");
    await button(cluster, "Step forward").click();
    await expect(menu.locator("mark")).toHaveText(["R2:4 → 2"]);
    while (!(await status.innerText()).includes("commitIndex 3 → 4")) {
      await button(cluster, "Step forward").click();
      await view(cluster);
      for (const part of [replica(cluster, 1), cluster.locator("raft-transport"), status]) {
        expect(overlap(await boxOf(menu), await boxOf(part))).toBe(false);
      }
      expect(await status.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
    }
    const list = await openMenu(cluster, "Time:");
    await expect(list.locator("kbd")).toHaveCount(0);
    await list.getByRole("button", { name: "Next event, skipping clock ticks" }).click();
    await view(cluster);
    expect((await list.isVisible()) && overlap(await boxOf(list), await boxOf(status))).toBe(false);
    await button(cluster, "Play").click();
    await expect(menu.locator("mark")).toHaveCount(0);
    await expect(menu).toContainText("commitIndex");
    await page.getByRole("button", { name: "Elsewhere" }).click();
    await expect(menu).toHaveCount(0);
  });
}

test("the help's variables leave R2, and the messages on their way to it, in sight", async ({
  sharedPage: page,
}) => {
  const cluster = await openAsVisitor(page);
  for (const [width, height] of [
    [1280, 800],
    [390, 844],
    [360, 640],
  ] as const) {
    await page.setViewportSize({ width, height });
    await openHelp(cluster, "Explore");
    await cluster.getByRole("button", { name: "Follow the paper's variables" }).click();
    await cluster.locator(".variables").waitFor();
    await laidOut(cluster);
    const menu = await boxOf(cluster.locator("raft-action-menu"));
    const [from, to] = [await boxOf(replica(cluster, 1)), await boxOf(replica(cluster, 2))];
    expect.soft(overlap(menu, to), `R2 at ${width} px`).toBe(false);
    for (const share of [0.35, 0.5, 0.65]) {
      const x = from.x + from.width / 2 + share * (to.x - from.x);
      const y = from.y + from.height / 2 + share * (to.y - from.y);
      const message = { x: x - 6, y: y - 6, width: 12, height: 12 };
      expect.soft(overlap(menu, message), `${share} of the way at ${width} px`).toBe(false);
    }
  }
});

test("the help's variables cover no message's words, at any step of the repair", async ({
  sharedPage: page,
}) => {
  const cluster = await openAsVisitor(page);
  for (const [width, height] of [
    [1280, 800],
    [390, 844],
    [360, 640],
  ] as const) {
    await page.setViewportSize({ width, height });
    await openHelp(cluster, "Explore");
    await cluster.getByRole("button", { name: "Follow the paper's variables" }).click();
    await cluster.locator(".variables").waitFor();
    for (let step = 0; step < 4; step += 1) {
      await laidOut(cluster);
      const menu = await boxOf(cluster.locator("raft-action-menu"));
      const labels = await cluster.locator("raft-stage").evaluate((stage: RaftStage) => {
        const { x: left, y: top, width } = stage.getBoundingClientRect();
        const zoom = width / (stage.layout?.width ?? width);
        const own = stage.drawing?.plates.filter(({ message }) =>
          [message.from, message.to].includes(2),
        );
        return (own ?? []).map(({ x, y, r, halfWidth, lines }) => ({
          lines: lines.length,
          x: left + zoom * (x - halfWidth),
          y: top + zoom * (y - r),
          width: 2 * zoom * halfWidth,
          height: 2 * zoom * r,
        }));
      });
      // Beside the list, the narrowest phone has room only for an append's brief label.
      const linesMin = width > 360 ? 2 : 1;
      const readable = labels.map((label) => label.lines >= linesMin && !overlap(menu, label));
      expect.soft(readable, `R2's message at step ${step} and ${width} px`).toEqual([true]);
      await button(cluster, "Step forward").click();
    }
  }
});

test("a changed value can be read in the forced colours of a dark theme", async ({
  sharedPage: page,
}) => {
  const cluster = await openFigure(page, 750);
  await page.emulateMedia({ forcedColors: "active", colorScheme: "dark" });
  await clickOnStage(cluster, 1);
  await choose(cluster, "Variables");
  await button(cluster, "Step forward").click();
  const coloursOf = (part: string) =>
    cluster.locator(`raft-action-menu ${part}`).evaluate((it) => {
      const { color, backgroundColor } = getComputedStyle(it);
      return [color, backgroundColor];
    });
  expect(await coloursOf("mark")).toEqual(["rgb(255, 255, 255)", "rgb(0, 0, 0)"]);
});

test("the keyboard steps from the variables and from the buttons, and Enter elsewhere closes them", async ({
  sharedPage: page,
}) => {
  const cluster = await openFigure(page, 750);
  const menu = cluster.locator("raft-action-menu");
  await replica(cluster, 1).press("Enter");
  await menu.getByRole("menuitem", { name: "Variables" }).press("Enter");
  await expect(menu.getByRole("group", { name: "Variables" })).toBeFocused();
  await page.keyboard.press(">");
  await expect(menu.locator("mark")).toHaveText(["R2:4 → 2"]);
  expect(await violations(page, { within: ["raft-cluster"] })).toEqual([]);
  const step = button(cluster, "Step forward");
  while (!(await step.evaluate((it) => it.matches(":focus")))) {
    await page.keyboard.press("Tab");
  }
  await page.keyboard.press("Enter");
  await expect(menu.locator("mark")).toHaveCount(0);
  await expect(menu).toContainText("commitIndex");
  await page.getByRole("button", { name: "Elsewhere" }).press("Enter");
  await expect(menu).toHaveCount(0);
});

test("Escape closes the variables while a step button has the focus", async ({
  sharedPage: page,
}) => {
  const cluster = await openFigure(page, 750);
  await clickOnStage(cluster, 1);
  await choose(cluster, "Variables");
  const step = button(cluster, "Step forward");
  await step.press("Enter");
  await page.keyboard.press("Escape");
  await view(cluster);
  expect(await cluster.locator("raft-action-menu").count()).toBe(0);
  await expect(step).toBeFocused();
});
