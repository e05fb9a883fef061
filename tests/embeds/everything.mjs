// Exercises a page's whole laboratory as a user would: opens each panel, menu and dialog once.

import assert from "node:assert/strict";
import { showTab, use } from "../../www/tests/menus.mjs";

/** The kinds of objects on the stage that have a menu. */
const MENUS = ["replica", "client", "link", "message"];

/** Gives the cluster of a page or a frame all controls, and tries them. */
export async function useEverything(frame) {
  const cluster = frame.locator("raft-cluster").first();
  const button = (name) => cluster.getByRole("button", { name, exact: true });
  const laboratory = frame.getByRole("link", { name: "Laboratory" });
  if ((await laboratory.count()) > 0) {
    // Our own page also has the lessons. Its welcome has left at the first put.
    await frame.getByRole("link", { name: "Learn", exact: true }).click();
    await frame.getByRole("link", { name: "Try it with five" }).click();
    await button("Skip").click();
    await laboratory.click();
  }
  // Run until the cluster has some history and messages are in flight.
  await cluster.evaluate(async (element) => {
    element.level = "all";
    element.failures = [];
    element.addEventListener("raft-error", ({ detail }) => element.failures.push(detail.message));
    element.speed = 20;
    element.play();
    await element.put("lecture", "7");
    element.pause();
    while (element.simulation.messages().length === 0) element.step();
    // Until a frame has shown this moment, the stage's buttons stand for messages that have arrived.
    while (element.controller.state.frame?.view.events !== element.simulation.events) {
      await new Promise(requestAnimationFrame);
    }
  });

  for (const kind of MENUS) {
    const subject = cluster.locator(`raft-stage-a11y [data-subject^="${kind} "]`).first();
    await subject.dispatchEvent("click");
    await cluster.getByRole("menu").getByRole("menuitem").first().waitFor();
    await cluster.getByRole("menu").press("Escape");
  }
  const tools = (await cluster.evaluate((element) => element.instruments)) ? ["Search", "Properties"] : [];
  for (const tab of ["Narration", "Why?", "Table", "Settings", ...tools]) {
    await showTab(cluster, tab);
    await isFilled(cluster.getByRole("tabpanel"));
  }
  await showTab(cluster, "Events");
  await isFilled(cluster.locator("raft-event-list ol"));
  await showTab(cluster, "Why?");
  await isFilled(cluster.locator("raft-why"));
  for (const sight of ["Space-time", "Both", "Ring"]) {
    await use(cluster, sight);
  }

  // Create a second branch.
  await cluster.evaluate((element) => {
    element.rewind(50);
    element.apply({ crash: { replica: 2 } });
  });
  await showTab(cluster, "Events");
  await cluster.getByRole("treeitem").first().click();
  await button("Compare with the current run").click();
  await cluster.getByRole("dialog").getByRole("table").first().waitFor();
  await button("Close the comparison").click();

  for (const name of ["Embed", "Export"]) {
    await use(cluster, name);
    const dialog = cluster.getByRole("dialog", { name });
    await isFilled(dialog);
    await dialog.getByRole("button", { name: "Close" }).click();
  }
  await cluster.locator("raft-stage-a11y [tabindex='0']").press("?");
  await cluster.getByRole("tab", { name: "Symbols" }).click();
  await isFilled(cluster.locator("raft-legend"));
  await button("Close the help").click();

  const course = frame.locator("raft-course");
  if ((await course.count()) > 0) {
    await frame.getByRole("link", { name: "Your own Raft" }).click();
    await frame.getByRole("link", { name: "Go to the stages" }).click();
    await frame.getByRole("button", { name: "Run the tests" }).click();
    await frame.locator(".cm-ran:not(.cm-red, .cm-amber)").first().waitFor();
    const tab = frame
      .locator("raft-workbench")
      .getByRole("button", { name: "Cluster", exact: true });
    if (await tab.isVisible()) await tab.click();
    await frame
      .locator("raft-workbench")
      .getByRole("button", { name: "By hand", exact: true })
      .click();
    await frame.locator("raft-workbench").getByRole("button", { name: "Pause" }).waitFor();
    await frame.getByRole("link", { name: "For teachers" }).first().click();
    await frame.getByRole("link", { name: "CS3700's test files" }).click();
    await course.getByRole("button", { name: "Run the built-in files" }).click();
    await course
      .getByRole("button", { name: /^Watch / })
      .first()
      .waitFor();
    await frame.getByRole("link", { name: "For teachers" }).first().click();
    await isFilled(frame.locator("raft-teachers"));
    await frame.locator("raft-teachers").getByRole("link", { name: "Write a story" }).click();
    await frame.getByRole("button", { name: "Take over from here" }).waitFor();
    await frame.getByRole("link", { name: "Laboratory" }).click();
  }

  const wrong = await cluster.evaluate((element) => {
    const missing = new Set();
    const look = (root) => {
      for (const each of root.querySelectorAll("*")) {
        if (each.matches(":not(:defined)")) missing.add(each.localName);
        if (each.shadowRoot) look(each.shadowRoot);
      }
    };
    look(document);
    return { failures: element.failures, missing: [...missing] };
  });
  assert.deepEqual(wrong, { failures: [], missing: [] });
}

/** Waits until the element contains text. */
async function isFilled(place) {
  await place.filter({ hasText: /\S/ }).waitFor();
}
