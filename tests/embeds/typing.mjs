// Uses a cluster's form as a reader does. Many hosts have shortcuts, such as `n` for the next page and `/` for a search.

import assert from "node:assert/strict";

const KEY = "abcdefghijklmnopqrstuvwxyz/?.";
const VALUE = "1.5";

/** Puts and gets a key by keyboard, if the frame's first cluster has a form. */
export async function typesIntoForm(frame) {
  const cluster = frame.locator("raft-cluster").first();
  const form = cluster.locator("raft-client-form");
  if ((await form.count()) === 0) return;
  const { keyboard } = frame.page();
  const key = form.locator("[name=key]");
  await key.selectText();
  await keyboard.type(KEY);
  assert.equal(await key.inputValue(), KEY);
  await keyboard.press("Tab");
  await keyboard.type(`${VALUE}\n`);
  await cluster.evaluate((element) => element.play());
  const answer = form.locator("output[data-state=answered]");
  const written = await answer.textContent();
  for (const press of ["Tab", "Tab", "Enter"]) await keyboard.press(press);
  await answer.filter({ hasText: VALUE, hasNotText: written }).waitFor({ state: "attached" });
  await cluster.evaluate((element) => element.pause());
}
