/** The reader of first lines, which the program has too. `tests/commands_and_files/notes/shared_cases.rs` gives it the same cases. */
import firstLines from "../../../tests/commands_and_files/notes/first-lines.json" with {
  type: "json",
};
import { attributesIn } from "../../src/features/authoring/first-line.js";
import { expect, test } from "../cluster.js";

test("a first line gives the options that the core finds in it", () => {
  for (const { text, options } of firstLines) {
    expect(Object.fromEntries(attributesIn(text)), text).toEqual(options);
  }
});
