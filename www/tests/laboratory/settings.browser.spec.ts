/** The tab “Settings”, with real input. `settings.spec.ts` has the rules between its fields. */

import words from "../../../src/text/en/settings.json" with { type: "json" };

import {
  afterTimers,
  call,
  expect,
  goTo,
  nextFrames,
  openPage,
  test,
  type,
  view,
} from "../cluster.js";
import { showTab } from "../menus.mjs";
import { reopen } from "./screen.js";

test("the fields of the tab “Settings” take typed values", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 500_000);
  await showTab(cluster, "Settings");

  await test.step("the one “Undo” takes back each change of a setting", async () => {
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

  await test.step("what is typed into a setting stays there while the world plays", async () => {
    await call(cluster, (element) => element.play());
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
    await call(cluster, (element) => element.pause());
    // An out-of-range value is clamped while the field still has the focus.
    await page.keyboard.press("ControlOrMeta+a");
    await operations.pressSequentially("999999");
    await page.keyboard.press("Enter");
    await expect(operations).toHaveValue("100000");
    expect(before).not.toBe("125");
  });

  await test.step("size, timing and a broken rule are set in the page, for the next start", async () => {
    await reopen(cluster);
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

  await test.step("settings that are changed within one frame all reach the next start", async () => {
    await reopen(cluster);
    expect((await view(cluster)).timing.election_timeout_ticks_max).not.toBe(60);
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

  await test.step("a list and a checkbox that depend on each other show the change", async () => {
    const reads = cluster.locator("raft-protocol-panel").getByLabel("Reads");
    const checkQuorum = cluster.getByRole("checkbox", { name: "Check quorum" });
    await reads.selectOption("lease");
    await expect(checkQuorum).toBeChecked();
    await checkQuorum.click();
    await expect(reads).toHaveValue("read_index");
    await expect(checkQuorum).not.toBeChecked();
  });

  await test.step("the other numbers can be typed, and stay in the next run", async () => {
    await reopen(cluster);
    const numbers = Object.entries({
      "Loss, %": 5,
      "Write to, ms": 4,
      "Every N entries": 9,
      "Heartbeat every": 7,
      Clients: 2,
      [words.extra_replicas_not_members]: 1,
    });
    for (const [label, value] of numbers) {
      await type(cluster, label, value);
    }
    await cluster.getByRole("button", { name: words.restart }).click();
    await expect.poll(async () => (await view(cluster)).replicas.length).toBe(6);
    for (const [name, value] of numbers) {
      await expect(cluster.getByRole("spinbutton", { name, exact: true })).toHaveValue(`${value}`);
    }
  });
});
