/** Each name in the laboratory and the lessons has one meaning. */
import { readFileSync } from "node:fs";
import { expect, test } from "../cluster.js";

/** Returns the English sentences of some subjects. */
function sentencesOf(subjects: string): string[] {
  const leaves = (value: string | object): string[] =>
    typeof value === "string" ? [value] : Object.values(value).flatMap(leaves);
  return subjects.split(" ").flatMap((subject) => {
    const file = new URL(`../../../src/text/en/${subject}.json`, import.meta.url);
    return leaves(JSON.parse(readFileSync(file, "utf8")));
  });
}

for (const [title, word, subjects] of [
  ["a story is only a script", /\bstor(y|ies)\b/i, "menus panels guide how help commands"],
  [
    "only time is paused",
    /\b(paus|resum)/i,
    "actions happenings names legend entries search stage-menus",
  ],
  [
    "the laboratory has properties and flaws",
    /\b(rule|bug)s?\b/i,
    "menus instruments how flaws search",
  ],
  [
    "a replica crashes, and a client puts",
    /\b(kill|reboot)|^(request|write)$/i,
    "actions stage-menus form guide",
  ],
] as const) {
  test(title, () => {
    expect(sentencesOf(subjects).filter((sentence) => word.test(sentence))).toEqual([]);
  });
}
