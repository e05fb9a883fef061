/** An input method uses Enter, Escape and the arrows to choose characters. */
import type { Locator } from "@playwright/test";
import { call, expect, openAsVisitor, test, view } from "../cluster.js";

/** Presses these keys during a composition, and then as Safari reports the key that ends one. */
async function compose(field: Locator): Promise<void> {
  const page = field.page();
  const browser = await page.context().newCDPSession(page);
  const keys = ["ArrowDown", "Enter", "Escape"];
  await field.clear();
  await browser.send("Input.imeSetComposition", {
    text: "log",
    selectionStart: 3,
    selectionEnd: 3,
  });
  for (const key of keys) {
    await page.keyboard.press(key);
  }
  await browser.send("Input.insertText", { text: "log=日志" });
  for (const key of keys) {
    await browser.send("Input.dispatchKeyEvent", {
      type: "rawKeyDown",
      key,
      windowsVirtualKeyCode: 229,
    });
  }
  await expect(field).toBeFocused();
  await expect(field).toHaveValue("log=日志");
}

test("an input method's keys send no request, close no dialog and submit no form", async ({
  page,
}) => {
  const cluster = await openAsVisitor(page);
  await call(cluster, (element) => element.pause());
  const request = async () => (await view(cluster)).clients[0]?.current?.operation;
  await compose(cluster.locator("input[name=value]"));
  expect(await request()).toBeUndefined();
  await page.keyboard.press("Enter");
  await expect.poll(request).toEqual({ put: { key: "x", value: "log=日志" } });

  await cluster.locator("raft-scenario-picker .opener").first().click();
  await compose(cluster.getByRole("searchbox"));
  await cluster.locator("raft-scenario-picker .opener").click();

  await call(cluster, ({ controller }) => controller.instruments?.search("goal"));
  await cluster.locator("raft-search summary").first().click();
  const form = cluster.locator("raft-search form");
  await form.getByRole("combobox").first().selectOption("committed");
  // The pattern alone would keep the unfinished text from being submitted.
  await form.getByRole("textbox").evaluate((field) => field.removeAttribute("pattern"));
  await compose(form.getByRole("textbox"));
  await page.keyboard.press("Enter");
  await expect(form).toBeHidden();
});
