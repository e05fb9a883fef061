/** Tests opening scenarios from an address, the menu, a file or a drop, including invalid ones. */
import type { Locator, Page } from "@playwright/test";
import { call, expect, openPage, speedUp, test, view } from "../cluster.js";
import { openMenu, pickScenario, showTab, use } from "../menus.mjs";

const OWN = JSON.stringify({
  title: "Three of my own",
  seed: 77,
  replicas: 3,
  actions: [{ at_us: 400_000, do: { put: 1 } }],
});
const GOOD = OWN.replace('{"put":1}', '{"crash":{"replica":"any"}}');
const STORY = "replicas: S1 S2 S3\r\nS1 wins\r\nput x=1 at S1\r\nS1 sends to S2";
const TABLE = "S1: 1 1 2\nS2: 1 1\nS3: 1";

function pick(cluster: Locator, text: string, name = "own.json"): Promise<void> {
  const file = { name, mimeType: "text/plain", buffer: Buffer.from(text) };
  return cluster.locator("input[type=file]").setInputFiles(file);
}

/** Simulates dropping a file on the stage. */
async function drop(page: Page, cluster: Locator, text: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], "own.json", { type: "application/json" }));
    return transfer;
  }, text);
  const stage = cluster.locator("canvas.front");
  await stage.dispatchEvent("dragover", { dataTransfer });
  await expect(cluster.locator(".cluster")).toHaveClass(/dropping/);
  await stage.dispatchEvent("drop", { dataTransfer });
}

test("the laboratory opens a scenario in each way", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash&seed=99");

  await test.step("the page's address chooses scenario and seed", async () => {
    expect(await call(cluster, (element) => element.seed)).toBe(99);
    const title = await call(cluster, (element) => element.simulation?.scenario().title);
    await expect(cluster.getByRole("heading", { name: title ?? "?" })).toBeVisible();
  });

  await test.step("the seed box and the dice begin the same scenario anew", async () => {
    await openMenu(cluster, "Scenario:");
    const seed = cluster.getByLabel("Seed", { exact: true });
    await expect(seed).toHaveValue("99");
    await seed.fill("4242");
    await seed.press("Enter");
    await expect.poll(() => call(cluster, (element) => element.simulation?.seed)).toBe(4242);
    await expect(seed).toBeHidden();
    await openMenu(cluster, "Scenario:");
    await seed.fill("nonsense");
    await seed.press("Enter");
    await expect(cluster.getByText("A seed is a whole number")).toBeVisible();
    await expect(seed).toHaveValue("4242");
    await use(cluster, "New seed");
    await expect.poll(() => call(cluster, (element) => element.simulation?.seed)).not.toBe(4242);
    const drawn = await call(cluster, (element) => element.seed);
    await expect(seed).toHaveValue(String(drawn));
  });

  await test.step("a picked file that is no scenario says what is wrong and where", async () => {
    await call(cluster, (element) => {
      Object.assign(window, { errors_: [] });
      element.addEventListener("raft-error", ({ detail }) => {
        (window as unknown as { errors_: unknown[] }).errors_.push(detail);
      });
    });
    const before = await view(cluster);
    await pick(cluster, OWN);
    await expect(cluster.getByRole("alert")).toContainText("actions[0].do");
    // The running cluster goes on, and is the same.
    await expect.poll(async () => (await view(cluster)).events).toBeGreaterThan(before.events);
    expect((await view(cluster)).replicas).toHaveLength(5);
    expect(await call(cluster, (element) => element.scenario)).toBe("leader-crash");

    await pick(cluster, '{ "replicas": 5, ');
    await expect(cluster.getByRole("alert")).toContainText(/“\w+\.json”.*line 1/);
    await pick(cluster, '{ "replicas": 52 }');
    await expect(cluster.getByRole("alert")).toContainText("replicas");
    const errors = await page.evaluate(
      () => (window as unknown as { errors_: { code: string; path: string }[] }).errors_,
    );
    expect(errors.map(({ code }) => code)).toEqual(["scenario", "scenario", "scenario"]);
    expect(errors[0]?.path).toContain("actions[0].do");

    // A valid file clears the message.
    await pick(cluster, GOOD);
    await expect(cluster.getByRole("alert")).toHaveCount(0);
    await expect.poll(async () => (await view(cluster)).replicas.length).toBe(3);
  });

  await test.step("the menu runs the chosen scenario", async () => {
    await speedUp(cluster, 20);
    await pickScenario(cluster, "bridge");
    await expect.poll(() => call(cluster, (element) => element.scenario)).toBe("bridge");
    await expect.poll(async () => (await view(cluster)).events).toBeGreaterThan(100);
    await expect(cluster.getByRole("alert")).toHaveCount(0);
    await speedUp(cluster, 1);
  });

  await test.step("a dropped scenario file runs", async () => {
    await drop(page, cluster, GOOD);
    await expect(cluster.getByRole("heading", { name: "Three of my own" })).toBeVisible();
    await expect(cluster.getByLabel("Seed", { exact: true })).toHaveValue("77");
    await expect.poll(async () => (await view(cluster)).replicas.length).toBe(3);
    await speedUp(cluster);
    await showTab(cluster, "Events");
    await expect(cluster.locator("raft-event-list").getByText(/^R\d crashes\.$/)).toBeVisible();
  });

  await test.step("a story or a table that is picked in a cluster opens there", async () => {
    const lengths = async () => (await view(cluster)).replicas.map(({ log }) => log.last_index);
    await pick(cluster, STORY, "mine.txt");
    await expect.poll(lengths).toEqual([1, 1, 0]);
    await pick(cluster, TABLE, "mine.txt");
    await expect.poll(lengths).toEqual([3, 2, 1]);
    await pick(cluster, `${STORY}\nS2 leads`, "mine.txt");
    await expect(cluster.getByText("Line 5: ").first()).toBeVisible();
  });

  await test.step("a bad seed in the address is named", async () => {
    await openPage(page, "?scenario=bridge&seed=-5");
    await expect(cluster.getByRole("alert")).toContainText("-5 is not a whole number");
  });
});
