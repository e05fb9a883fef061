/** Helpers for the browser tests whose steps share one element. */
import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { FIRST_SCENARIO } from "../../src/model/state/state.js";
import { expect, goTo } from "../cluster.js";

/** Gives a step a run of its own, paused at a moment. By default, a leader has just committed its first entry. */
export async function reopen(cluster: Locator, source = FIRST_SCENARIO, us = 500_000) {
  const isOpen = await cluster.evaluate(
    ({ controller }: RaftCluster, source) => controller.open(source),
    source,
  );
  expect(isOpen, source).toBe(true);
  await goTo(cluster, us);
}

/** Returns the first line of the tab “Events” that has this text. */
export function eventLine(cluster: Locator, text: string | RegExp): Locator {
  return cluster.locator("raft-event-list li").filter({ hasText: text }).first();
}
