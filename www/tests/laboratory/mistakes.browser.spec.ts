/** A mistake in a form gets a sentence in the reader's language, and never the path of a field. */
import type { Locator } from "@playwright/test";
import refused from "../../../src/sim/text/en/refused.json" with { type: "json" };
import failures from "../../../src/text/en/failures.json" with { type: "json" };
import search from "../../../src/text/en/search.json" with { type: "json" };
import settings from "../../../src/text/en/settings.json" with { type: "json" };
import type { Scenario } from "../../pkg/raftarium.js";
import { shownError } from "../../src/base/text/failures.js";
import { sentence } from "../../src/base/text/names.js";
import { say } from "../../src/base/text/say.js";
import { restart, withShownSettings } from "../../src/cluster/panels/settings/restart.js";
import { call, expect, goTo, openElected, openPage, type, view } from "../cluster.js";
import { showTab } from "../menus.mjs";
import { test } from "./model.js";

const tooFew = (count: number) => say(refused.too_few_replicas, { count });
const button = (within: Locator, name: string) => within.getByRole("button", { name, exact: true });

test("the request form says that a key or a value is too long, also in Chinese", async ({
  page,
}) => {
  const cluster = await openElected(page);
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

test("“Membership” says why a choice can't be requested", async ({ sharedPage: page }) => {
  const cluster = await openPage(page);
  await goTo(cluster, 0);
  await showTab(cluster, "Settings");
  const members = cluster.locator("raft-membership-panel");
  await members.getByRole("radio", { name: "R1 out" }).check();
  await expect(members.locator(".warning")).toHaveText(sentence(refused.no_leader));
  await expect(button(members, "Change")).toBeDisabled();
  await goTo(cluster, 600_000);
  await expect(button(members, "Change")).toBeEnabled();
  for (const id of [2, 3, 4, 5]) {
    await members.getByRole("radio", { name: `R${id} out` }).check();
  }
  await expect(members.locator(".warning")).toHaveText(sentence(refused.no_voter));
});

test("a scenario that needs more replicas says so beside the button, and its run stays", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=log-repair");
  const { replicas } = await view(cluster);
  await showTab(cluster, "Settings");
  await type(cluster, "Replicas", 2);
  await button(cluster, settings.restart).click();
  const refusal = say(settings.cannot_start, { reason: tooFew(2) });
  await expect(cluster.locator("raft-start-panel")).toContainText(refusal);
  await expect(cluster.getByRole("alert")).toHaveCount(0);
  expect((await view(cluster)).replicas).toHaveLength(replicas.length);
});

test("each built-in scenario starts with fewer replicas, or says that it needs more", ({ lab }) => {
  const { controller } = lab;
  const said = new Set<string | undefined>();
  for (const { name } of controller.state.shipped) {
    for (const replicas of [1, 2]) {
      lab.open(name);
      const scenario = withShownSettings(controller.run?.scenario as Scenario, lab.view);
      said.add(restart(controller, { ...scenario, replicas, spares: 0 })?.());
    }
  }
  const refusals = [1, 2].map((count) => say(settings.cannot_start, { reason: tooFew(count) }));
  expect(said).toEqual(new Set([undefined, ...refusals]));
});

test("a menu and the status line give no path, even for a mistake that has no words of its own", ({
  lab,
}) => {
  lab.open({ replicas: 1, seed: 1 });
  lab.elect();
  expect(lab.line(1, "Remove it from the cluster").refused).toBe(refused.no_voter);
  lab.controller.attempt({ jump_clock: { replica: 1, ticks: 0 } });
  expect(lab.controller.state.status).toBe(sentence(failures.not_accepted));
  const error = lab.controller.session.refusalOf(
    {
      replicas: 2,
      rules: ["no-opening-entry"],
      protocol: { reads: { read_index: { followers: false } } },
    },
    1,
  );
  expect(error?.message).toContain("protocol.reads");
  expect(shownError(error)).toBe(refused.read_needs_no_op);
});

test("“Compare” gives the reason from its worker without a path", async ({ sharedPage: page }) => {
  const cluster = await openPage(page);
  await call(cluster, (element) => element.open({ rules: ["no-opening-entry"] }, 1));
  await showTab(cluster, "Settings");
  await button(cluster, settings.compare).click();
  const part = cluster.locator("raft-comparison");
  await part.locator(".questions button").last().click();
  await part.getByRole("group", { name: "Settings B" }).getByLabel("Reads").selectOption("lease");
  await button(part, "Compare A and B").click();
  await expect(part.getByRole("status")).toContainText(`failed: ${refused.read_needs_no_op}`);
});

test("a question about a replica of an earlier cluster says that it is gone", async ({ page }) => {
  const cluster = await openElected(page);
  await call(cluster, ({ controller }) => controller.instruments?.search("goal"));
  const part = cluster.locator("raft-search");
  await part.getByText("Build your own question").click();
  await part.getByRole("combobox", { name: "Condition 1" }).selectOption("has");
  await part.getByRole("combobox", { name: "Replica" }).selectOption("R5");
  await call(cluster, (element) => element.open({ replicas: 3 }, 1));
  if (!(await button(part, "Search from here").isVisible())) {
    await part.getByText("Build your own question").click();
  }
  await button(part, "Search from here").click();
  await expect(part).toContainText(say(search.no_such_replica, { replica: "R5" }));
});
