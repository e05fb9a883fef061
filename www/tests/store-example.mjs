// Uses `examples/store` as a visitor does. It needs only what Playwright and Puppeteer share, so
// that `tests/embeds` runs it in Chromium and the smoke test runs it in Firefox.

import assert from "node:assert/strict";

/**
 * @param {Pick<import("puppeteer-core").Page, "goto" | "reload" | "evaluate">} page
 * @param {string} address
 */
export async function useStoreExample(page, address) {
  /** @type {(selector: string, attribute: string, pattern: RegExp) => Promise<string[]>} */
  const until = async (selector, attribute, pattern) => {
    let text = "";
    for (let tries = 0; tries < 1_200; tries += 1) {
      text = await page.evaluate(
        ({ selector, attribute }) => {
          const element = document.querySelector(selector);
          return element?.getAttribute(attribute) ?? element?.textContent ?? "";
        },
        { selector, attribute },
      );
      const match = pattern.exec(text);
      if (match) return match;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    assert.fail(`${selector} shows "${text}", not ${pattern}`);
  };
  // In Firefox, Puppeteer's own `click` keeps a handle of the document from before a reload.
  /** @param {string} selector */
  const click = (selector) =>
    page.evaluate((selector) => {
      /** @type {HTMLElement} */ (document.querySelector(selector)).click();
    }, selector);
  /** Writes a value of x, and returns the id of the leader. @param {string} value */
  const write = async (value) => {
    await until("#put", "aria-disabled", /false/);
    await page.evaluate((value) => {
      document.querySelector("[name=value]")?.setAttribute("value", value);
    }, value);
    await click("#put");
    return (await until("output", "text", new RegExp(`R(\\d) has committed x = ${value}`)))[1];
  };
  /** Reads x, and returns the id of the leader. @param {string} answer */
  const read = async (answer) => {
    await until("#get", "aria-disabled", /false/);
    await click("#get");
    return (await until("output", "text", new RegExp(`R(\\d) answers: x ${answer}`)))[1];
  };
  /** @param {string} value */
  const allHold = (value) =>
    until("canvas", "aria-label", new RegExp(`^(R\\d [a-z-]+: x = ${value}(; |$)){3}`));

  await page.goto(address);
  await read("has no value");
  const leader = await write("one");
  await click(`#power-${leader}`);
  await until("canvas", "aria-label", new RegExp(`R${leader} crashed`));
  assert.notEqual(await write("two"), leader);
  // These entries cause a snapshot, which replaces the stored records.
  await write("three");
  await write("four");
  await click(`#power-${leader}`);
  await allHold("four");

  await page.reload();
  await allHold("four");
  const cut = await read("= four");
  await click(`#link-${cut}`);
  // The reloaded client must not be mistaken for a retry of the earlier one.
  assert.notEqual(await write("five"), cut);
  await until("canvas", "aria-label", new RegExp(`R${cut} [a-z-]+, cut off: x = four`));
  await click(`#link-${cut}`);
  await allHold("five");
}
