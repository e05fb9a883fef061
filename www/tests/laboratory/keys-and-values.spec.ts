/** A key or a value is shown as it is: with its spaces, when empty, and in Hebrew or Arabic. */

import type { Operation } from "../../pkg/raftarium.js";
import { commandText } from "../../src/base/text/message-words.js";
import { spaced } from "../../src/base/text/notation.js";
import { expect } from "../cluster.js";
import { test } from "./model.js";

test("the page writes a command as the core writes it in a log's cell", ({ lab }) => {
  const texts = ["x", "x ", " ", "a  b", "a = b", "–", "a → b", "عمر", " שם", "\u202e1"];
  const operations = texts.flatMap((key): Operation[] => [
    { put: { key, value: "" } },
    { get: { key } },
    { delete: { key } },
    { compare_and_set: { key, expected: key, value: key } },
  ]);
  lab.elect();
  for (const operation of operations) {
    lab.apply({ request: { operation } });
  }
  lab.goTo(10_000_000);
  const cells = lab.simulation.logCommands(1, 2, operations.length);
  expect(cells).toEqual(operations.map(commandText));
  expect(cells.slice(4, 6)).toEqual(["“x ”=“”", "“x ”?"]);
  expect(cells).toContain("a → b=a → b→a → b");
});

test("a key or a value can't pass for the signs of a command", () => {
  const shown = (key: string, value: string) => spaced(commandText({ put: { key, value } }));
  expect(shown("a=b", "c=d")).toBe("“a=b” = “c=d”");
  expect(shown("x", "–")).toBe("x = “–”");
  expect(spaced(commandText({ get: { key: "a=b" } }))).toBe("“a=b”?");
});
