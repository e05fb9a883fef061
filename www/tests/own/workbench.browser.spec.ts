/** The workbench: a failure's step and lines, playing with one's own cluster, and what survives. */

import { deflateSync } from "node:zlib";
import type { WorkbenchPart } from "../../src/features/own/workbench/part.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { afterTest } from "./model/bench.js";
import {
  act,
  button,
  editor,
  heading,
  link,
  onStage,
  open,
  runTests,
  slider,
  solution,
  startPaused,
  stepUntil,
  turnTo,
  write,
} from "./workbench.js";

const ELECTIONS = solution("elections");
const VOTES_TWICE = ELECTIONS.replace(" && (vote === null || vote === from)", "");

test("a failure opens at its line, the marks follow the steps, and a reload returns there", async ({
  page,
}) => {
  await open(page, "elections", VOTES_TWICE);
  await runTests(page);
  const [marked, step] = [page.locator(".cm-amber"), page.locator("raft-workbench-step .step")];
  await expect(marked).toHaveText("vote = from;");
  await expect(marked).toHaveAttribute("data-note", 'vote "n2" → "n1"');
  await expect(step).toContainText(
    /Received from n1.*"vote".*Sent to n1.*granted:\strue.*Saved nothing/s,
  );
  await expect(step.locator(".wrong td")).toHaveText(['"n2"', '"n1"']);
  await expect(page.locator("raft-workbench-cluster .harm")).toHaveText(
    "Voted twice. n3: voted for n2 and n1.",
  );
  for (const part of [
    ".goal",
    ".checklist .chosen",
    ".cm-amber",
    ".wrong",
    "raft-workbench-cluster",
    ".transport",
  ]) {
    await expect(page.locator(`raft-workbench ${part}`)).toBeInViewport({ ratio: 0.9 });
  }
  expect(await violations(page)).toEqual([]);

  await button(page, "Go to the step in which n1 sent it").click();
  await expect(page.locator(".cm-ran", { hasText: "function startElection" })).toBeInViewport();
  await expect(marked).toHaveCount(0);
  await link(page, "Report").click();
  await expect(page.locator("raft-report")).toContainText("test one-vote");
  await page.reload();
  await expect(heading(page)).toHaveText("n1 started an election for term 1");
  await expect(page).toHaveURL(/#own\.stage\.elections$/);
  await expect(page.locator(".checklist .chosen.failed")).toContainText("A second candidate");
  await expect(page.locator(".cm-ran")).not.toHaveCount(0);

  await write(page, ELECTIONS);
  await expect(page.locator(".cm-ran")).toHaveCount(0);
  await expect(page.locator(".score")).toHaveText("results of older code");
  await button(page, "Repeat it with the new code").click();
  await expect(step).toContainText("No rule is broken");
});

for (const [stage, claim, right, wrong, marked] of [
  [
    "disk",
    /^A granted vote survives/,
    /vote = from;\s+persist\(\);/,
    "vote = from;",
    "vote = from;",
  ],
  [
    "elections",
    /^A heartbeat from an earlier term/,
    /if \(body.term < term\).*/,
    "",
    'role = "follower";',
  ],
  [
    "clients",
    /^A replaced leader answers no read/,
    "else propose(",
    'else if (command.type === "read") reply(client, command, apply(command));\nelse propose(',
    expect.stringMatching(/^else if/),
  ],
] as const) {
  test(`the test ${claim.source.slice(1)} leads to its line`, async () => {
    expect((await afterTest(solution(stage).replace(right, wrong), stage, claim)).marked).toEqual(
      marked,
    );
  });
}

test("code that notices the instruments keeps its run, and gets no false marks", async () => {
  const show = async (code: string) => {
    const shown = await afterTest(code, "elections", /^A second candidate/);
    expect(shown.heading).toBe("n3 voted twice in one term");
    return shown;
  };
  const random = await show(VOTES_TWICE.replace("return { term,", "Math.random(); return { term,"));
  expect(textsIn(random.calls, "button")).toContain("onVote");
  expect(random.marked).toBeUndefined();
  const printed = await show(`${VOTES_TWICE}console.log(String(onVote).length);`);
  expect(textIn(printed.calls)).toContain("can’t be shown");
  expect(printed.ran?.size).toBe(0);
});

test("the keyboard drops a message, writes, reads, cuts a leader off and goes back", async ({
  page,
}) => {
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

test("a rule that is broken in play leads to its line, and the kept test runs with new code", async ({
  page,
}) => {
  await open(page, "disk", solution("disk").replace(/vote = from;\s+persist\(\);/, "vote = from;"));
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
  await button(page, "Run the tests").click();
  await expect(page.locator(".kept.passed")).toHaveCount(1);
  await page.getByRole("button", { name: /^Remove the test/ }).press("Enter");
  await page.keyboard.press("Enter");
  await expect(page.locator(".kept")).toHaveCount(0);
});

test("keeping the same actions again does not shorten their test", async ({ page }) => {
  await page.goto("./#own.write.solution-store");
  await startPaused(page);
  await button(page, "Keep as a test").click();
  const key = await page.evaluate(() => {
    const key = Object.keys(localStorage).find((key) => key.includes("kept-test")) ?? "";
    localStorage[key] = localStorage[key].replace(/"until_us":\d+/, '"until_us":121000000');
    return key;
  });
  await page.locator("button.keep").press("Enter");
  expect(await page.evaluate((key) => localStorage[key], key)).toContain('"until_us":121000000');
});

test("a seed that is being shrunk does not replace a run that is chosen later", async ({
  page,
}) => {
  await page.goto("./#own.write.puzzle-1");
  await write(page, solution("store"));
  await runTests(page);
  // Both clicks are in one task, so that the shrinking can't end between them.
  await page
    .locator(".seed .choose")
    .last()
    .evaluate(
      (seed: HTMLElement, play) => {
        seed.click();
        (play as HTMLElement).click();
      },
      await button(page, "By hand").elementHandle(),
    );
  await button(page, "Run the tests").waitFor();
  expect(await button(page, "By hand").getAttribute("aria-pressed")).toBe("true");
});

test("a click on a replica takes a test over, and the test stays as it was", async ({ page }) => {
  await open(page, "elections", VOTES_TWICE);
  await page.getByRole("button", { name: /^A second candidate/ }).click();
  // The canvas beneath the invisible button gets the click.
  await onStage(page, /^n3/).click({ force: true });
  await page.getByRole("menuitem", { name: "Crash" }).click();
  await expect(button(page, "By hand")).toHaveAttribute("aria-pressed", "true");
  await expect(onStage(page, /^n3, crashed/)).toHaveCount(1);
  await expect(onStage(page, /^n1, candidate, term (?!1$)/)).toHaveCount(1);
  await button(page, "Test").click();
  await expect(heading(page)).toHaveText("n3 voted twice in one term");
});

test("an endless loop, a flood and too much memory each stop the cluster with their cause", async ({
  page,
}) => {
  await page.goto("./#own.stage.store");
  await startPaused(page);
  for (const [line, cause] of [
    ["for (;;) body.a = 1;", /endless loop/],
    ['for (let n = 0; n < 1500; n++) send("n1", { type: "again" });', /flood/],
    ["new ArrayBuffer(3e8);", /out of memory/],
  ] as const) {
    await write(page, `function onMessage(from, body) {\n${line}\n}`);
    await button(page, "Start a new cluster").click();
    await button(page, "Pause").waitFor();
    await button(page, "Write to n1").click();
    await expect(heading(page)).toHaveText(cause);
    await expect(button(page, "Play")).toBeVisible();
    await expect(page.locator(".cm-ran").last()).toHaveText(line);
  }
});

test("a link's code runs only on request, also after a reload and with another run open", async ({
  page,
}) => {
  await open(page, "elections", ELECTIONS);
  await startPaused(page);
  const linked = deflateSync(JSON.stringify({ code: "throw Error('it ran')", stage: "elections" }));
  await page.goto(`./#own.code.1.${linked.toString("base64url")}`);
  await expect(editor(page)).toContainText("it ran");
  await expect(heading(page)).toHaveText("No run is open yet");
  await page.reload();
  await page.locator(".named .choose").first().click({ force: true });
  await expect(page.locator(".loading, .checklist .chosen")).toHaveCount(0);
  await expect(heading(page)).toHaveText("No run is open yet");
  await button(page, "By hand").click();
  await expect(heading(page)).toHaveText("n1 threw an error");
});

test("a tick of older code says so, and one button runs the stages until one fails", async ({
  page,
}) => {
  await open(page, "replication", VOTES_TWICE);
  await button(page, "Run stages 1 to 3").click();
  await expect(heading(page)).toHaveText("n3 voted twice in one term");
  await expect(page).toHaveURL(/elections$/);
  const tick = link(page, "Stage 1: Store, passed with the published solution").or(
    link(page, "Stage 1: Store, passed"),
  );
  await expect(tick).not.toHaveAccessibleDescription(/Older code/);
  await write(page, "// broken");
  await page.reload();
  await expect(tick).toHaveAccessibleDescription(/Older code earned this tick/);
});

test("a lesson leads back to its stage, and the old address of the ring opens the workbench", async ({
  page,
}) => {
  await open(page, "elections", "// mine");
  await link(page, "Lesson 2").click();
  await expect(page.locator("raft-guide")).toContainText("Lesson 2");
  await page.reload();
  await link(page, "← Back to Stage 2: Elections").click();
  await expect(editor(page)).toHaveText("// mine");
  await expect(page.locator(".way-back")).toHaveCount(0);
  await page.goto("./index.html#own.ring");
  await expect(editor(page)).toHaveText("// mine");
});

test("splitters move by pointer and keys, and a phone has tabs with Run in reach", async ({
  page,
}) => {
  await open(page, "elections", VOTES_TWICE);
  const splitter = page.getByRole("separator", { name: "Width of the task" });
  const width = () => page.locator("raft-workbench .side").evaluate((side) => side.clientWidth);
  await splitter.hover();
  await page.mouse.down();
  await page.mouse.move(400, 300);
  await page.mouse.up();
  expect(await width()).toBe(400);
  await splitter.press("ArrowLeft");
  await page.reload();
  await expect.poll(width).toBe(374);

  await page.setViewportSize({ width: 360, height: 640 });
  await page.emulateMedia({ colorScheme: "dark" });
  await page.getByRole("button", { name: /^A second candidate/ }).click();
  await expect(page.locator(".cm-amber")).toBeInViewport();
  expect(
    await page.locator(".cm-scroller").evaluate((code) => code.scrollWidth),
  ).toBeLessThanOrEqual(360);
  for (const tab of ["Code", "Cluster", "Task"]) {
    await turnTo(page, tab);
    await expect(button(page, "Run the tests")).toBeInViewport({ ratio: 1 });
    expect(await violations(page)).toEqual([]);
    expect(
      await page.locator("html").evaluate((root) => [root.scrollWidth, root.scrollHeight]),
    ).toEqual([360, 640]);
  }
});

test("a request without an answer opens at its commit, and blames no line", async () => {
  const code = solution("replication").replace("reply(client, command, result)", "");
  const shown = await afterTest(code, "replication", /^The leader logs, commits/);
  expect(shown.heading).toContain("served no");
  expect(textsIn(shown.calls, "button")).toContain("commitUpTo");
  expect(shown.marked).toBeUndefined();
});

test("a kept test in the stored format runs, and says if an action is impossible", async ({
  page,
}) => {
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
  await page.addInitScript(
    (text) => {
      localStorage.setItem("raftarium.kept-test.a", text);
      localStorage.setItem("raftarium.kept-test.b", "{ damaged");
    },
    JSON.stringify({ id: "a", title: "Mine", number: 1, plan }),
  );
  await page.goto("./#own.write.solution-disk");
  // The named tests load later, and move the rows below them.
  await expect(button(page, "A granted vote survives a crash")).toBeVisible();
  await button(page, "Mine").click();
  await expect(page.locator(".verdict")).toContainText("one of the actions was impossible");
  await slider(page).press("End");
  await expect(onStage(page, /, cut$/)).toHaveAccessibleName("Link between n2 and n3, cut");
});

test("a long log shows its commands on request", async ({ page }) => {
  await page.goto("./#own.write.solution-clients");
  await startPaused(page);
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
