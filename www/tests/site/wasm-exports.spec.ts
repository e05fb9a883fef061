import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";

// `src/wasm/core/lib.rs` describes the bug in V8.
test("no wasm export returns a single object, which can abort an older V8", () => {
  for (const module of ["raftarium", "grader", "judge"]) {
    const types = readFileSync(
      new URL(`../../pkg/${module}_bg.wasm.d.ts`, import.meta.url),
      "utf8",
    );
    expect(types).toMatch(/^export const \w+: \(.*\) => number;$/m);
    expect(types.match(/^.* => any;$/gm), "return a Result from these").toBeNull();
  }
});
