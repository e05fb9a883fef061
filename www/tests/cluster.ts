/**
 * Helpers for the page tests: a page that fails on any error, and functions to inspect and operate
 * a cluster.
 */
import { expect, type JSHandle, type Locator, type Page } from "@playwright/test";
import type { ReplicaView, View } from "../pkg/raftarium.js";
import type { RaftCluster } from "../src/app/element/raft-cluster.js";
import { visit } from "./fixture/shared-tab.js";

export { test } from "./fixture/test.js";
export { expect };

/** A locator finds its element again for each call, so a test that makes hundreds of calls keeps a handle. */
export type Cluster = Locator | JSHandle<RaftCluster>;

/** Runs `body` with the element, inside the page. */
export async function call<T>(
  cluster: Cluster,
  body: (element: RaftCluster) => T | Promise<T>,
): Promise<T> {
  if ("evaluateAll" in cluster) {
    // This costs less than half as much as `evaluate`, which creates a handle. But it does not wait for the element.
    const ifUnique = new Function(
      "all",
      `return all.length === 1 && Promise.all(all.map(${body}))`,
    );
    const results = await cluster.evaluateAll(ifUnique as () => Promise<[T] | false>);
    if (results) {
      return results[0];
    }
  }
  return (cluster as JSHandle<RaftCluster>).evaluate(body);
}

/** Opens the laboratory, and waits until the world runs. */
export async function openAsVisitor(page: Page, query = "#laboratory"): Promise<Locator> {
  await visit(page, query);
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  return cluster;
}

/** Opens the laboratory with its side panel, in which most tests read their results. */
export async function openPage(page: Page, query?: string): Promise<Locator> {
  const cluster = await openAsVisitor(page, query);
  await call(cluster, async ({ controller }) => {
    controller.selection.showPanel("docked");
    // The site fetches the guide after its first frame, and some tests call it directly.
    await customElements.whenDefined("raft-guide");
  });
  return cluster;
}

export async function ready(cluster: Locator): Promise<void> {
  await expect.poll(() => call(cluster, (element) => element.snapshot !== undefined)).toBe(true);
}

/**
 * Waits until the stage has its final size, and its accessible buttons lie over what is drawn. The
 * stage shrinks when the later parts arrive, so an earlier position may miss its target.
 */
export function laidOut(cluster: Locator): Promise<void> {
  return call(cluster, async ({ controller }) => {
    await customElements.whenDefined("raft-action-menu");
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    // The buttons move with the panels, which skip some frames of a playing world.
    const { frame } = controller.state;
    while (controller.state.frame === frame) {
      controller.redraw();
      await new Promise(requestAnimationFrame);
    }
  });
}

/**
 * Sets the speed. The default is fast enough that no test waits for an election, yet slow enough to
 * click.
 */
export async function speedUp(cluster: Locator, speed = 3): Promise<void> {
  await cluster.evaluate((element, speed) => {
    (element as RaftCluster).speed = speed;
  }, speed);
}

/** Pauses, seeks to a moment without playing up to it, and waits until that moment is drawn. */
export async function goTo(cluster: Locator, us: number): Promise<void> {
  await cluster.evaluate(async (element, us) => {
    const { controller } = element as RaftCluster;
    controller.pause();
    controller.time.seek({ to: { time_us: us } });
    do {
      await new Promise(requestAnimationFrame);
    } while (controller.state.seeking);
  }, us);
  await laidOut(cluster);
}

/** Pauses, and seeks forward by this much virtual time. */
export async function runFor(cluster: Locator, us: number): Promise<void> {
  const nowUs = await call(cluster, (element) => {
    element.pause();
    return element.simulation?.nowUs ?? Number.NaN;
  });
  await goTo(cluster, nowUs + us);
}

/** Opens the laboratory, paused at a moment at which a leader has committed its first entry. */
export async function openElected(page: Page, query?: string): Promise<Locator> {
  const cluster = await openPage(page, query);
  await goTo(cluster, 500_000);
  return cluster;
}

/** Waits until the page has drawn this many frames, however long they take. */
export function nextFrames(page: Page, count: number): Promise<void> {
  return page.evaluate(async (count) => {
    for (let frame = 0; frame < count; frame += 1) {
      await new Promise(requestAnimationFrame);
    }
  }, count);
}

/**
 * Waits until every timer of the page that is due within `ms` has fired. A page fires its timers in
 * order, so this holds on a busy machine too, unlike a pause in the test.
 */
export function afterTimers(page: Page, ms: number): Promise<void> {
  return page.evaluate(async (ms) => {
    await new Promise(requestAnimationFrame);
    await new Promise((resolve) => setTimeout(resolve, ms));
  }, ms);
}

/** Returns the cluster as the next frame draws it. The last frame may be from before an action or a jump in time. */
export function view(cluster: Locator): Promise<View> {
  return call(cluster, async (element) => {
    do {
      await new Promise(requestAnimationFrame);
    } while (!element.snapshot);
    return element.snapshot.view;
  });
}

/** The replica on the stage, as a screen reader finds it. */
export function replica(cluster: Locator, description: RegExp | number): Locator {
  const name = typeof description === "number" ? new RegExp(`^R${description},`) : description;
  return cluster.locator("raft-stage-a11y").getByRole("button", { name });
}

/** Waits for an election, and returns the leader's id. */
export async function leaderOf(cluster: Locator): Promise<number> {
  await expect(replica(cluster, /^R\d+, leader/).first()).toBeAttached();
  await expect.poll(async () => (await view(cluster)).leader).toBeGreaterThan(0);
  return (await view(cluster)).leader ?? 0;
}

/** Clicks on the canvas where the replica is drawn, as a mouse would. */
export async function clickOnStage(
  cluster: Locator,
  id: number,
  modifiers: "Shift"[] = [],
): Promise<void> {
  await laidOut(cluster);
  // The replica's accessible button lets the click through to the canvas.
  await replica(cluster, id).click({ force: true, modifiers });
}

export async function choose(cluster: Locator, label: string | RegExp): Promise<void> {
  // “Crash” comes before “Crash and restart”.
  const item = cluster.getByRole("menuitem", { name: label }).first();
  await cluster.getByRole("menuitem").first().waitFor();
  while (!(await item.isVisible()) && (await showAllActions(cluster)));
  await item.click();
}

/** Chooses the direction in a link's menu, by its receiving end. */
export function chooseDirection(cluster: Locator, to: number): Promise<void> {
  return cluster.getByRole("menuitemradio", { name: `to R${to}` }).click();
}

/** Fills in and sends the request form, and returns the answer. */
export async function send(
  cluster: Locator,
  operation: "put" | "get" | "delete" | "compare and set",
  fields: { key: string; value?: string; expects?: string },
): Promise<string> {
  const form = cluster.getByRole("form", { name: "Ask the cluster" });
  const { expects, ...inRow } = fields;
  for (const [label, text] of Object.entries(inRow)) {
    await form.getByLabel(label, { exact: true }).fill(text);
  }
  if (operation !== "put" && operation !== "get") {
    await form.getByRole("button", { name: "More requests" }).click();
    await form.getByLabel("Expected").fill(expects ?? "");
  }
  const output = form.locator("output");
  await form.getByRole("button", { name: new RegExp(`^${operation}`, "i") }).click();
  await expect(output).toHaveAttribute("data-state", "answered");
  return (await output.textContent()) ?? "";
}

/** Chooses an option in the menu of the request form. */
export async function setRequestOption(cluster: Locator, name: "Send to" | "Read", label: string) {
  const form = cluster.getByRole("form", { name: "Ask the cluster" });
  await form.getByRole("button", { name: "More requests" }).click();
  const field = form.getByRole("combobox", { name });
  await field.selectOption({ label });
  await field.press("Escape");
}

export function storesOf(cluster: Locator): Promise<Record<string, string>[]> {
  return call(cluster, (element) =>
    (element.snapshot?.view.replicas ?? []).map(({ id }) =>
      Object.fromEntries(
        (element.simulation?.store(id, 100) ?? []).map(({ key, value }) => [key, value]),
      ),
    ),
  );
}

export function leadersIn({ replicas }: View): ReplicaView[] {
  return replicas.filter(({ role, status }) => role === "leader" && status === "running");
}

/** Chooses “More” in the open menu, and returns false if it has no such line. */
export async function showAllActions(cluster: Locator): Promise<boolean> {
  await cluster.getByRole("menuitem").first().waitFor();
  const more = cluster.getByRole("menuitem", { name: "More" });
  const hasMore = await more.isVisible();
  if (hasMore) {
    await more.click();
  }
  return hasMore;
}

/** Types a number into a field, and leaves the field. */
export async function type(within: Locator, label: string, value: number): Promise<void> {
  const field = within.getByRole("spinbutton", { name: label, exact: true });
  await field.fill(String(value));
  await field.press("Tab");
}
