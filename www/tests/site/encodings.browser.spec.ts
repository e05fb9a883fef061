/** Drops each input of the program's table of encodings, in each form in which people save text. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { call, expect, openPage, test } from "../cluster.js";
import { encode, TABLE } from "../encodings.mjs";
import { EVERY_CASE } from "../wide.js";

const EXERCISE = readFileSync(
  new URL("../../../tests/worlds/lessons/majority.json", import.meta.url),
);

async function drop(page: Page, files: Record<string, Uint8Array>): Promise<void> {
  const listed = Object.entries(files).map(([name, bytes]) => ({ name, bytes: [...bytes] }));
  await page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const { name, bytes } of files) {
      dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
    }
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, listed);
}

// Without a mark, UTF-16 is of no known kind. The program's tests cover the reader that then gets it.
const FORMS = TABLE.forms.filter((form) => form.is_valid || form.encoding === "latin1");
/** All readers share their decoder, so only the first input needs the other forms. */
const SAMPLE = FORMS.filter(({ encoding }) => ["utf-16le", "latin1"].includes(encoding));

test("each input opens with a mark or CRLF, and is refused in any other encoding", {
  tag: "@wide",
}, async ({ page }) => {
  const cluster = await openPage(page);
  await call(cluster, (element) => element.pause());
  const inputs = TABLE.inputs.filter(({ page }) => page);
  for (const [number, { file, text, page: section }] of inputs.entries()) {
    await test.step(file, async () => {
      await page.evaluate((section) => location.assign(`#${section}`), section);
      await expect(page.locator("body")).toHaveAttribute("data-section", `${section}`);
      const others = { "majority.json": EXERCISE, "code.txt": Buffer.from(TABLE.code) };
      const isList = section === "teachers" && file.endsWith(".csv");
      const refusal = page
        .getByText(TABLE.refusal)
        .filter({ hasText: file, visible: true })
        .first();
      const forms = EVERY_CASE || number === 0 ? FORMS : SAMPLE;
      for (const [index, form] of forms.entries()) {
        // Each drop has its own name, so an earlier result can't pass for it.
        const name = `Zoë${number}${"abcdef"[index]}`;
        await drop(page, {
          ...(isList ? others : {}),
          [file]: encode(text.replaceAll("Zoë", name), form),
        });
        await expect(form.is_valid ? page.getByText(name).first() : refusal).toBeAttached();
      }
    });
  }
});
