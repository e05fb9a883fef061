/** Reads the exam results of a class, without a browser. */
import { peopleCsv, peopleIn, readClass } from "../../src/features/grading/class.js";
import { expect, test } from "../cluster.js";
import { LIST } from "./class-list.js";

test("a list in UTF-16 is read like a pasted one", async () => {
  const file = new File([Buffer.from(`\uFEFF${LIST}`, "utf16le")], "list.csv");
  const handedIn = await readClass([{ name: file.name, file }]);
  expect(handedIn.people).toHaveLength(3);
  expect(handedIn).toEqual(peopleIn(LIST));
});

test("a name is saved so that a spreadsheet does not run it as a formula", () => {
  const [, , ben] = peopleCsv(peopleIn(LIST).people, []).split("\r\n");
  expect(ben?.split(",")[0]).toBe("'=Ben");
});
