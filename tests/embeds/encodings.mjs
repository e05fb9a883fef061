// Checks that the Node command decodes files as the native program does, with the table of its tests.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encode, TABLE } from "../../www/tests/encodings.mjs";

export function decodesFiles(/** @type {string} */ program, /** @type {string} */ folder) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "code.txt"), TABLE.code);
  cpSync(new URL("../worlds/lessons/majority.json", import.meta.url), join(folder, "majority.json"));
  for (const { file, text, commands, is_lossy } of TABLE.inputs) {
    for (const command of commands.filter((command) => /^(grade|notes) /.test(command))) {
      const run = (/** @type {string | Buffer} */ saved) => {
        writeFileSync(join(folder, file), saved);
        return spawnSync("node", [program, ...command.split(" ")], { cwd: folder, encoding: "utf8" });
      };
      const clean = run(text);
      assert.ok(clean.status !== 2 && clean.stdout !== "", `${command}: ${clean.stderr}`);
      for (const form of TABLE.forms) {
        const { status, stdout, stderr } = run(encode(text, form));
        const where = `${command}, ${JSON.stringify(form)}: ${stderr}`;
        if (form.is_valid || (is_lossy && form.encoding === "latin1")) {
          assert.deepEqual([status, stdout], [clean.status, clean.stdout], where);
        } else {
          assert.ok(status === 2 && stderr.includes(file) && stderr.includes(TABLE.refusal), where);
        }
      }
    }
  }
}
