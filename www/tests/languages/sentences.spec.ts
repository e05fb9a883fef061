/** Tests how sentences are made in another language. It needs no browser. */

import { expect, test } from "@playwright/test";
import counts from "../../../src/text/en/counts.json" with { type: "json" };
import harm from "../../../src/text/en/harm.json" with { type: "json" };
import { pseudoSentence } from "../../packaging/languages/catalogue.mjs";
import { Language } from "../../src/base/text/language.js";
import { counted, joined, recorded, say, translated, worded } from "../../src/base/text/say.js";
import { inLanguage, strayEnglish } from "../languages.js";

const partial = new Language("zh-Hans").add({
  sentences: {
    "harm.titles.two_votes": "投了两次票",
    "counts.entries": { other: "{count} 个条目" },
    "why.votes": { other: "{names}投了{count}票" },
  },
  content: {},
});

test("a missing sentence is English, also within a group, and keeps English plurals", async () => {
  await inLanguage(partial, () => {
    expect([harm.titles.two_votes, harm.titles.two_leaders]).toEqual(["投了两次票", "Two leaders"]);
    expect([counted(counts.entries, 1), counted(counts.ticks, 1)]).toEqual(["1 个条目", "1 tick"]);
  });
  expect(harm.titles.two_votes).toBe("Voted twice");
});

test("Chinese gets its spaces from the values, whose own text stays", () =>
  inLanguage(partial, () => {
    expect(say("发给 {who} 了", { who: "你" })).toBe("发给你了");
    expect(say("发给{who}了", { who: "a甲 乙b" })).toBe("发给 a甲 乙b 了");
    expect(joined("sentences", ["好。", "R1 wins.", "Yes."])).toBe("好。R1 wins. Yes.");
  }));

test("the core's keys and arguments become a sentence in each language", async () => {
  const text = () =>
    worded({
      key: "why.votes",
      english: "{count} votes from {names}",
      values: [
        ["count", "3"],
        ["names", { join: "and", items: ["R1", "R2", "R3"] }],
      ],
    });
  expect(text()).toBe("3 votes from R1, R2 and R3");
  expect(await inLanguage(partial, text)).toBe("R1、R2 和 R3 投了 3 票");
});

test("a recorded text is translated into a language that is chosen later", async () => {
  const english = recorded(() => counted(counts.entries, 7));
  expect(await inLanguage(partial, () => translated(english))).toBe("7 个条目");
});

test("English is found in a placeholder, and names are left alone", () => {
  const filled = (value: string) => pseudoSentence("It is {role}.").replace("{role}", value);
  expect(strayEnglish(filled("leader"))).toHaveLength(1);
  expect(strayEnglish(filled(`${pseudoSentence("leader")} R1, nextIndex, x = 1, 5 ms`))).toEqual(
    [],
  );
});
