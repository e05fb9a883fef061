/** The diagram goes by a run's data, and by its texts only if the data is missing. */
import { expect, test } from "@playwright/test";
import { gistOf, judgeLineTest } from "../../src/features/report/model/old-files.js";

test("a replica's line is not the judge's, whatever it says", () => {
  const tagged = { at_us: 0, text: "[judge] starts" };
  const lines = [tagged, { at_us: 0, text: "starts", by_judge: true }];
  expect(lines.map(judgeLineTest({ part: "3A", lines }))).toEqual([false, true]);
  expect(judgeLineTest({ part: "3A", lines: [tagged] })(tagged)).toBe(true);
});

test("an operation's request counts, whatever its texts say", () => {
  const old = {
    client: 1,
    called_us: 0,
    key: "",
    asked: "write 5",
    outcome: "ok",
    answer: "done",
  } as const;
  expect(gistOf(old)).toEqual({ isRead: false, written: "5", isDone: true });
  expect(gistOf({ ...old, request: { type: "read" } })).toEqual({ isRead: true, isDone: false });
});
