/** The client's form: one row, which sends each kind of request, and says why a request waits. */

import refused from "../../../src/sim/text/en/refused.json" with { type: "json" };
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { say } from "../../src/base/text/say.js";
import { violations } from "../access/axe.js";
import {
  call,
  expect,
  goTo,
  laidOut,
  leaderOf,
  openAsVisitor,
  openElected,
  replica,
  runFor,
  send,
  setRequestOption,
  speedUp,
  storesOf,
  test,
  view,
} from "../cluster.js";
import { boxOf } from "../looks.js";
import { reopen } from "./screen.js";

test("the form sends each kind of request", async ({ page }) => {
  const cluster = await openElected(page);

  await test.step("stepping keeps the answer, also from a moment between two microseconds", async () => {
    await call(cluster, ({ controller }) =>
      controller.pace.follow({ after: () => 500_000.5, endUs: 500_000 }),
    );
    await expect
      .poll(() => call(cluster, ({ controller }) => controller.frame?.nowUs))
      .toBe(500_000.5);
    const form = cluster.getByRole("form", { name: "Ask the cluster" });
    await form.getByRole("button", { name: "Put" }).click();
    await expect(form.locator("output")).toContainText("press Play");
    await call(cluster, (element) => {
      while (element.simulation?.view().clients[0]?.current) {
        element.stepOverTicks();
      }
    });
    await expect(form.locator("output")).toHaveText("Saved x = 1");
    await cluster.getByRole("button", { name: "Step back" }).click();
    await expect(form.locator("output")).toContainText("Saving x = 1");
  });

  await test.step("what was asked is forgotten at a moment before it", async () => {
    await reopen(cluster, "leader-crash", 2_000_000);
    await cluster.getByLabel("value", { exact: true }).fill("1");
    await cluster.getByRole("button", { name: "Put", exact: true }).click();
    const said = cluster.locator("raft-client-form output");
    await expect(said).toContainText("Saving x = 1");
    await goTo(cluster, 1_000_000);
    await expect(said).toHaveText("");
  });

  await test.step("“Send to” begins at the leader only for a client that gives up, and yields to the client's menu", async () => {
    await reopen(cluster);
    const form = cluster.getByRole("form", { name: "Ask the cluster" });
    const choice = form.locator("select").first();
    const putAndGetTarget = async () => {
      await form.getByRole("button", { name: "Put" }).click();
      return call(cluster, ({ simulation }) => {
        const action = simulation?.recording().interventions?.at(-1)?.action;
        return action && "request" in action ? action.request.to : "no request";
      });
    };
    expect(await putAndGetTarget()).toBeUndefined();
    await call(cluster, ({ controller }) => {
      controller.open(JSON.stringify({ seed: 1, clients: { attempts_max: 1 } }));
      controller.time.jumpTo(1_000_000);
    });
    await expect(form).toHaveAttribute("data-adjusted");
    await form.getByRole("button", { name: "More requests" }).click();
    await expect(choice).toHaveValue("leader");
    await page.keyboard.press("Escape");
    expect(await putAndGetTarget()).toBe(await leaderOf(cluster));
    await call(cluster, ({ controller }) =>
      controller.attempt({ mislead: { client: 1, replica: 4 } }),
    );
    expect(await putAndGetTarget()).toBeUndefined();
  });

  await test.step("puts, gets, compares and deletes by typing; every store has it", async () => {
    await reopen(cluster);
    await speedUp(cluster);
    await call(cluster, (element) => element.play());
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

  await test.step("a get by read index is answered without an entry in the log", async () => {
    const leader = await leaderOf(cluster);
    await send(cluster, "put", { key: "colour", value: "blue" });
    const lastIndex = async () => (await view(cluster)).replicas[leader - 1]?.log.last_index;
    const before = await lastIndex();
    for (const way of ["read index", "read index, at any replica"]) {
      await setRequestOption(cluster, "Read", way);
      expect(await send(cluster, "get", { key: "colour" })).toBe("Answer: colour = blue");
      expect(await lastIndex(), way).toBe(before);
    }
    await setRequestOption(cluster, "Read", "through the log");
    expect(await send(cluster, "get", { key: "colour" })).toBe("Answer: colour = blue");
    expect(await lastIndex()).toBe((before ?? 0) + 1);
  });

  await test.step("the request form says that a key or a value is too long, also in Chinese", async () => {
    const form = cluster.locator("raft-client-form");
    await form.locator("[name=value]").fill("é".repeat(2049));
    await form.locator("[name=value]").press("Enter");
    const tooLong = say(refused.value_size, { limit: 4096, bytes: 4098 });
    await expect(form.locator("output")).toContainText(tooLong, { ignoreCase: true });

    await page.goto("about:blank");
    await page.goto("./?lang=zh-Hans#laboratory");
    await form.locator("[name=key]").fill("k".repeat(300));
    await form.locator("[name=key]").press("Enter");
    await expect(form.locator("output")).toHaveText(/^[^a-z]*256[^a-z]*300[^a-z]*$/);
  });
});

test("on a phone, the form keeps its one row, and shows what matters", async ({
  sharedPage: page,
}) => {
  await test.step("requests without a majority queue, and are shown in one row", async () => {
    const cluster = await openElected(page);
    const leader = await leaderOf(cluster);
    const followers = [1, 2, 3, 4, 5].filter((id) => id !== leader).slice(0, 3);
    const applyToFollowers = (verb: "crash" | "restart") =>
      cluster.evaluate(
        (element: RaftCluster, actions) => actions.map((action) => element.apply(action)),
        followers.map((replica) =>
          verb === "crash" ? { crash: { replica } } : { restart: { replica } },
        ),
      );
    await applyToFollowers("crash");
    const form = cluster.getByRole("form", { name: "Ask the cluster" });
    const put = form.getByRole("button", { name: "Put" });
    await setRequestOption(cluster, "Send to", "the leader");
    for (const value of ["1", "2", "3"]) {
      await form.getByLabel("value", { exact: true }).fill(value);
      await put.click();
    }
    await runFor(cluster, 100_000);
    expect(
      await call(cluster, ({ simulation }) => simulation?.logCommands(2, 2, 3).filter(Boolean)),
    ).toEqual(["x=1"]);
    const output = form.locator("output");
    await expect(output).toHaveText(
      "Saving x = 1 … No majority can answer. R2 has 2 of 3 needed copies. 2 more wait. A leader's “Put here” skips the queue.",
    );

    await page.setViewportSize({ width: 360, height: 700 });
    const brief = form.getByText("3 waiting: 2 of 3 copies");
    await brief.scrollIntoViewIfNeeded();
    await expect(brief).toBeInViewport({ ratio: 0.99 });
    expect((await form.boundingBox())?.height).toBe((await put.boundingBox())?.height);
    expect(await form.evaluate((row) => row.scrollWidth - row.clientWidth)).toBe(0);

    await applyToFollowers("restart");
    await expect(output).toContainText("Time is paused: press Play.");
    await speedUp(cluster);
    await call(cluster, (element) => element.play());
    await expect(output).toHaveText("Saved x = 3");
    await form.getByRole("button", { name: "Get x" }).click();
    await expect(output).toHaveText("Answer: x = 3");
    await expect(form.getByText(/^in [\d.]+\sms$/)).toBeInViewport({ ratio: 0.99 });
    // A screen reader gets the drawn answer, and no client that is not drawn.
    await expect(cluster.locator("[data-subject^=client]")).toHaveAccessibleName(/x\sis\s3/);
  });

  await test.step("the hint about a minority shows beside any request, and moves no control", async () => {
    const cluster = await openElected(page);
    const form = cluster.getByRole("form", { name: "Ask the cluster" });
    const put = form.getByRole("button", { name: "Put" });
    const hint = form.locator(".minority");
    const state = form.locator(".brief, output:not(.brief + output)");
    const places = () =>
      Promise.all([put, cluster.getByRole("button", { name: "Play", exact: true })].map(boxOf));
    await put.click();
    await runFor(cluster, 100_000);
    const before = await places();
    const expectBoth = async (text: string) => {
      await expect(state).toContainText(text);
      await expect(hint).toBeInViewport({ ratio: 0.99 });
      const [row, above, below] = [await boxOf(form), await boxOf(state), await boxOf(hint)];
      expect(above.y).toBeGreaterThanOrEqual(row.y - 5);
      expect(above.y + above.height).toBeLessThanOrEqual(below.y + 0.5);
      expect(below.y + below.height).toBeLessThanOrEqual(row.y + row.height + 5);
      expect(await places()).toEqual(before);
    };
    await call(cluster, (element) => element.apply({ partition: { groups: [[1, 2]] } }));
    await expectBoth("Saved");
    await put.click();
    await runFor(cluster, 100_000);
    await expectBoth("1 waiting");
    await runFor(cluster, 3_000_000);
    await expectBoth("Saved");
  });

  await test.step("on a phone, a row leads to its entry and to the form, which shows the whole answer", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    const cluster = await openAsVisitor(page);
    await goTo(cluster, 500_000);
    const height = (await cluster.boundingBox())?.height;
    await call(cluster, (element) => {
      for (const key of [..."stuvwxyz", "home_address", "a"]) {
        const value = key.length > 1 ? "12 Huntington Av" : "1";
        element.apply({ request: { operation: { put: { key, value } } } });
      }
    });
    await runFor(cluster, 1_000_000);

    const rows = cluster.getByRole("toolbar", { name: "Store" });
    const more = rows.getByRole("button", { name: /^Stored keys: \+\d more$/ });
    await replica(cluster, 1).press("Tab");
    await expect(more).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(cluster.locator("raft-store tbody tr")).toHaveCount(10);
    await page.keyboard.press("Escape");
    await expect(more).toBeFocused();
    for (const key of ["ArrowDown", "ArrowDown", "Enter"]) {
      await page.keyboard.press(key);
    }
    await expect(rows.getByLabel("home_address = 12 Huntington Av: all 5")).toBeFocused();
    expect(await call(cluster, ({ controller }) => controller.state.inspected)).toMatchObject({
      kind: "entry",
      index: 10,
    });
    expect(await violations(page, { within: ["raft-cluster", "raft-stage", ".keys"] })).toEqual([]);

    const form = cluster.getByRole("form", { name: "Ask the cluster" });
    await expect(form.getByLabel("key", { exact: true })).toHaveValue("home_address");
    await form.getByLabel("value", { exact: true }).fill("360 Commonwealth");
    await form.getByRole("button", { name: "Get home_address" }).click();
    await runFor(cluster, 200_000);
    await expect(form.locator("output")).toHaveText("Answer: home_address = 12 Huntington Av");
    await laidOut(cluster);
    const hidden = await form.evaluate((row) =>
      [...row.querySelectorAll(":scope > input, output")].map(
        (text) =>
          Math.max(text.scrollWidth - text.clientWidth, text.scrollHeight - text.clientHeight) > 1,
      ),
    );
    expect(hidden).toEqual([false, false, false]);
    await expect(form.locator("output")).toBeInViewport({ ratio: 0.99 });
    expect((await cluster.boundingBox())?.height).toBeCloseTo(height ?? 0, 1);
  });
});
