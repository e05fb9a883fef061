/** The teacher's list of files for grading, without a browser. */
import { withFiles } from "../../src/features/grading/additions.js";
import { expect, test } from "../cluster.js";

test("a corrected table replaces the one in a folder, but a student's file does not", () => {
  const named = (...names: string[]) => names.map((name) => ({ name, file: new File([], name) }));
  const { additions } = withFiles([], named("hw/class.csv", "hw/code.txt"));
  const later = withFiles(additions, named("class.csv", "code.txt"));
  const names = later.additions.flatMap(({ files }) => files.map(({ name }) => name));
  expect(names.sort()).toEqual(["class.csv", "code.txt", "hw/code.txt"]);
  expect(later.notice).toContain("hw/class.csv");
});
