/** A run by hand: the replicas' menus, the client's form, and the tests that are kept from it. */
import type { WorkbenchPart } from "../../src/features/own/workbench/part.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import {
  act,
  button,
  enter,
  heading,
  link,
  needOneRun,
  onStage,
  open,
  runTests,
  slider,
  solution,
  startPaused,
  stepUntil,
  write,
} from "./workbench.js";

test("a cluster of the correct solution is played with", async ({ page }) => {
  await test.step("the keyboard drops a message, writes, reads, cuts a leader off and goes back", async () => {
    await page.goto("./#own.write.solution-clients");
    await startPaused(page);
    await stepUntil(page, /started an election/);
    await onStage(page, /^n1/).press("ArrowUp");
    await expect(onStage(page, /^vote from/).first()).toBeFocused();
    await act(page, /^vote from/, "Drop");
    await expect(onStage(page, /^vote from/)).toHaveCount(1);
    await expect(page.locator("raft-workbench-step")).toContainText(
      /\(lost\).*Saved\s*\{\sterm:\s1/s,
    );
    await stepUntil(page, /became the leader of term 1/);

    const card = page.locator("raft-workbench-cluster .card");
    await page.getByRole("spinbutton", { name: "Value" }).press("Enter");
    await expect(card).toHaveText("You: k0=7 …");
    await stepUntil(page, /committed up to entry 2/);
    await page.getByRole("button", { name: /^Read from/ }).press("Enter");
    await expect(card).toHaveText("You: read k0 …");
    await stepUntil(page, /committed up to entry 3/);
    await expect(card).toHaveText("You: ✓ k0=7");

    await act(page, /leader/, "Cut off");
    await stepUntil(page, /became the leader of term [2-9]/);
    await expect(onStage(page, /leader/)).toHaveCount(2);
    await page.reload();
    await expect(onStage(page, /, cut$/)).toHaveCount(2);
    await act(page, /, cut$/, "Heal");
    await expect(onStage(page, /, cut$/)).toHaveCount(1);
    await slider(page).press("Home");
    await expect(onStage(page, /leader|cut$/)).toHaveCount(0);
  });

  await test.step("a long log shows its commands on request", async () => {
    await button(page, "Start a new cluster").press("Enter");
    await button(page, "Pause").press("Enter");
    await slider(page).press("Home");
    await stepUntil(page, /became the leader of term 1/);
    const card = page.locator("raft-workbench-cluster .card");
    for (const value of [7, 8]) {
      await page.getByRole("spinbutton", { name: "Value" }).press("Enter");
      await expect(card).toContainText(`k0=${value}`);
    }
    // Each write cancels the replay of the one before, so only the last is replayed.
    await card.evaluate((card) => {
      const { player } = (card.getRootNode() as ShadowRoot).host as WorkbenchPart;
      const write = player.choice?.plan.play?.actions[0]?.action;
      for (let value = 9; write?.kind === "write" && value <= 26; value += 1) {
        player.cursorUs += 500;
        void player.act({ ...write, value });
      }
    });
    await expect(card).toContainText("k0=26");
    await stepUntil(page, /committed up to entry/);
    const texts = await page.evaluateHandle(() => {
      const texts: string[] = [];
      const { fillText } = CanvasRenderingContext2D.prototype;
      CanvasRenderingContext2D.prototype.fillText = function (...args) {
        texts.push(args[0]);
        fillText.apply(this, args);
      };
      return texts;
    });
    const box = page.getByRole("checkbox", { name: "Commands" });
    const commandsAfterClick = async () => {
      await box.click();
      const drawn = await texts.evaluate((texts) => texts.splice(0));
      return drawn.filter((text) => /^k0 ?= ?\d+$/.test(text)).length;
    };
    await expect(box).not.toBeChecked();
    const withCommands = await commandsAfterClick();
    expect(await commandsAfterClick()).toBeLessThan(withCommands);
  });
});

test("the menus and the form act on the replicas", async ({ page }) => {
  await test.step("a replica's menu opens at it, and times out code that polls a deadline", async () => {
    await open(
      page,
      "disk",
      `let term = 0;
    setInterval(() => Date.now() > 900 * (term + 1) && send("n1", { type: "vote", term: ++term }), 20);
    const onMessage = () => {};
    const onShow = () => ({ term, role: term ? "candidate" : "follower", vote: term ? "n3" : null, log: [], commit: 0 });`,
    );
    await startPaused(page);
    await act(page, /^n2/, "Freeze");
    await onStage(page, /^n3/).press("Enter");
    await expect(page.getByRole("menu", { name: "n3" })).toBeVisible();
    const gap = await page.locator("raft-action-menu").evaluate(
      (menu, replica) => {
        const [one, other = one] = [menu.getBoundingClientRect(), replica?.getBoundingClientRect()];
        return Math.max(
          one.left - other.right,
          other.left - one.right,
          one.top - other.bottom,
          other.top - one.bottom,
        );
      },
      await onStage(page, /^n3/).elementHandle(),
    );
    expect(gap).toBeLessThan(48);
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press("Escape");
    await expect(onStage(page, /^n3/)).toBeFocused();

    await act(page, /^n3/, "Time out now");
    await expect(slider(page)).toHaveAttribute(
      "aria-valuetext",
      /^0.001.s, n3 started an election for term 1/,
    );
    await act(page, /^n2, frozen/, "Unfreeze");
    await act(page, /^n1/, "Crash and restart");
    await expect(heading(page)).toHaveText("n1 started");
    await button(page, "Keep as a test").click();
    await expect(page.locator(".kept")).toContainText(
      "Freeze n2, time n3 out, unfreeze n2 and 1 more",
    );
  });

  await test.step("the client chooses a key, compares and sets, and reads errors in words", async () => {
    await enter(page, "store", solution("store"));
    await startPaused(page);
    await page.getByRole("combobox", { name: "Key" }).selectOption("k4");
    await button(page, "Cas").click();
    for (const [request, answer] of [
      ["Read from n1", "✕ no such key (20)"],
      ["Write to n1", "✓ k4=7"],
      ["Cas to n1", "✓ k4=7→8"],
      ["Cas to n1", "✕ value differs (22)"],
      ["Read from n1", "✓ k4=8"],
    ] as const) {
      await button(page, request).click();
      await expect(page.locator("raft-workbench-cluster .card")).toHaveText(`You: ${answer}`);
    }
  });

  await test.step("too much memory stops a playing cluster with its cause", async () => {
    const line = "new ArrayBuffer(3e8);";
    await write(page, `function onMessage(from, body) {\n${line}\n}`);
    await button(page, "Start a new cluster").click();
    await button(page, "Pause").waitFor();
    await button(page, "Write to n1").click();
    await expect(heading(page)).toHaveText(/out of memory/);
    await expect(button(page, "Play")).toBeVisible();
    await expect(page.locator(".cm-ran").last()).toHaveText(line);
  });
});

test("actions are kept as tests", async ({ page }) => {
  await test.step("actions that are left behind in a run by hand can still be kept", async () => {
    const notice = page.locator(".discarded");
    await page.goto("./#own.write.solution-elections");
    await startPaused(page);
    await act(page, /^n1/, "Crash");
    await act(page, /^n2/, "Cut off");
    await expect(notice).toBeEmpty();
    await button(page, "Start a new cluster").click();
    await expect(notice).toContainText("2 actions");
    await button(page, "Discard it").click();
    await expect(notice).toBeEmpty();
    await act(page, /^n3/, "Crash");
    await link(page, "Stage 3: Replication").click();
    await expect(notice).toContainText("1 action.");
    await button(page, "Keep it as a test of stage 2").click();
    await link(page, "Stage 2: Elections").click();
    await expect(page.locator(".kept")).toHaveText("Crash n3");
  });

  await test.step("a rule that is broken in play leads to its line, and the kept test runs with new code", async () => {
    await enter(
      page,
      "disk",
      solution("disk").replace(/vote = from;\s+persist\(\);/, "vote = from;"),
    );
    await startPaused(page);
    await stepUntil(page, /voted for/);
    await act(page, /follower, term 1/, "Crash");
    await act(page, /crashed/, "Restart");
    await expect(page.locator("raft-workbench-cluster .harm")).toContainText("Not on disk");
    await button(page, "Go to the step that made the change").click();
    await expect(page.locator(".cm-amber")).toHaveText("vote = from;");
    await button(page, "Keep as a test").click();
    await expect(page.locator(".kept.failed")).toHaveText(/Crash n\d, restart n\d/);
    await expect(page.locator(".kept")).toBeInViewport();

    const failure = await heading(page).innerText();
    await page.reload();
    await expect(page.locator(".cm-amber")).toHaveText("vote = from;");
    expect(await heading(page).innerText()).toBe(failure);
    await expect(page.locator(".kept.failed")).toHaveCount(1);
    await write(page, solution("disk"));
    await needOneRun(page);
    await runTests(page);
    await expect(page.locator(".kept.passed")).toHaveCount(1);
    await page.getByRole("button", { name: /^Remove the test/ }).press("Enter");
    await page.keyboard.press("Enter");
    await expect(page.locator(".kept")).toHaveCount(0);
  });

  await test.step("a kept test in the stored format runs, and says if an action is impossible", async () => {
    const actions = [
      { kind: "crash", node: 0 },
      { kind: "restart", node: 0 },
      { kind: "cut", node: 1, peers: [0, 2] },
      { kind: "heal", node: 1, peers: [0] },
      { kind: "write", node: 2, key: 0, value: 7 },
      { kind: "read", node: 2, key: 0 },
      { kind: "drop", from: 0, to: 1, name: "never sent", sent_us: 5 },
    ].map((action) => ({ at_us: 2000, action }));
    const plan = {
      stage: "disk",
      seed: 1,
      nodes: 3,
      faults: [],
      play: { from_us: 0, actions, until_us: 9000 },
    };
    await page.evaluate(
      (text) => {
        localStorage.setItem("raftarium.kept-test.a", text);
        localStorage.setItem("raftarium.kept-test.b", "{ damaged");
      },
      JSON.stringify({ id: "a", title: "Mine", number: 1, plan }),
    );
    await page.goto("./#own.write.solution-disk");
    await expect(button(page, "A granted vote survives a crash")).toBeVisible();
    await button(page, "Mine").click();
    await expect(page.locator(".verdict")).toContainText("one of the actions was impossible");
    await slider(page).press("End");
    await expect(onStage(page, /, cut$/)).toHaveAccessibleName("Link between n2 and n3, cut");
  });
});
