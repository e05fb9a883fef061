// The inputs of each reader, and the forms in which people save them. The program's own tests use the same table.

import { readFileSync } from "node:fs";

/**
 * @typedef {{ encoding: string, has_mark: boolean, line_end: string, is_valid: boolean }} Form
 * @typedef {{ file: string, text: string, commands: string[], page?: string, is_lossy?: boolean }} Input
 * @type {{ refusal: string, code: string, forms: Form[], inputs: Input[] }}
 */
export const TABLE = JSON.parse(
  readFileSync(
    new URL("../../tests/commands_and_files/command_line/encodings.json", import.meta.url),
    "utf8",
  ),
);

export function encode(/** @type {string} */ text, /** @type {Form} */ form) {
  const saved = (form.has_mark ? "\ufeff" : "") + text.replaceAll("\n", form.line_end);
  return form.encoding === "utf-16be"
    ? Buffer.from(saved, "utf16le").swap16()
    : Buffer.from(saved, /** @type {BufferEncoding} */ (form.encoding));
}
