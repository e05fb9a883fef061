/** Compiling and updating translations. These tests need no browser. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import { po } from "gettext-parser";
import {
  compile,
  languageCodes,
  pluralCategories,
  readCatalogue,
} from "../../packaging/languages/catalogue.mjs";
import { messages } from "../../packaging/languages/sources.mjs";
import { pluralForms, problems, updated } from "../../packaging/languages/update.mjs";
import { matching } from "../../src/base/languages/translations.js";

const ENGLISH = [
  { key: "a.good", english: "{who} votes" },
  { key: "a.ticks", english: "{count} tick", plural: "{count} ticks" },
  { key: "a.changed", english: "New" },
  { key: "a.wrong", english: "{who} wins" },
  { key: "a.half", english: "{count} log", plural: "{count} logs" },
  { key: "a.absent", english: "Absent" },
  { key: "", english: "The leader sends a new heartbeat." },
  { key: "page.translation_note", english: "A model" },
  { key: "teachers.title", english: "Grades" },
  { key: "own.title", english: "Yours" },
  { key: "stage-text.one", english: "Task" },
].map((message) => ({ ...message, file: "a.json" }));

const GERMAN = po.parse(`
# A remark
msgctxt "a.good" msgid "{who} votes" msgstr "Es wählt {who}"
msgctxt "a.ticks" msgid "{count} tick" msgid_plural "{count} ticks" msgstr[0] "ein Tick" msgstr[1] "{count} Ticks"
msgctxt "a.changed" msgid "Old" msgstr "Alt"
msgctxt "a.wrong" msgid "{who} wins" msgstr "{wer} gewinnt"
msgctxt "a.half" msgid "{count} log" msgid_plural "{count} logs" msgstr[0] "ein Log"
msgctxt "a.gone" msgid "Gone" msgstr "Weg"
msgid "The leader sends a heartbeat." msgstr "Ein Herzschlag."
msgctxt "stage-text.one" msgid "Task" msgstr "<b>Aufgabe</b>"
`);

test("only current and correct sentences are compiled, and the others are listed", () => {
  for (const catalogue of [GERMAN, updated("de", GERMAN, ENGLISH)]) {
    expect(compile("de", catalogue, ENGLISH)).toEqual({
      sentences: {
        "a.good": "Es wählt {who}",
        "a.ticks": { one: "ein Tick", other: "{count} Ticks" },
      },
      content: {},
    });
    expect(
      problems("de", catalogue, ENGLISH).map(({ key, problem }) => `${key}: ${problem}`),
    ).toEqual([
      "a.changed: outdated",
      "a.wrong: wrong placeholders",
      "a.half: wrong plural forms",
      "a.absent: missing",
      ": outdated",
      "own.title: missing",
      "stage-text.one: wrong Markdown",
    ]);
  }
});

test("an update loses nothing, and a second one changes nothing", () => {
  const text = po.compile(updated("de", GERMAN, ENGLISH)).toString();
  for (const kept of [
    "# A remark",
    '#, fuzzy\n#| msgid "Old"',
    '"Alt"',
    '#~ msgstr "Weg"',
    "Herzschlag",
    "{wer}",
  ]) {
    expect(text).toContain(kept);
  }
  expect(po.compile(updated("de", po.parse(text), ENGLISH)).toString()).toBe(text);
});

test("gettext's formula chooses the same plural form as the page", () => {
  const numbers = [...Array(1200).keys()];
  for (const code of ["zh-Hans", "de", "fr", "ru", "pl", "cs", "ar", "sl", "lt", "ro"]) {
    const formula = new Function("n", `return ${pluralForms(code).split("plural=")[1]}`);
    const [rules, categories] = [new Intl.PluralRules(code), pluralCategories(code)];
    expect(
      numbers.filter((n) => categories[formula(n)] !== rules.select(n)),
      code,
    ).toEqual([]);
  }
});

test("a file may have gettext's name for its language, and a bad name is reported", () => {
  const texts = test.info().outputPath();
  writeFileSync(join(texts, "pt_BR.po"), 'msgctxt "a.changed" msgid "New" msgstr "Novo"');
  const { sentences } = compile("pt-BR", readCatalogue("pt-BR", texts), ENGLISH);
  expect(sentences).toEqual({ "a.changed": "Novo" });
  expect(languageCodes(texts)).toEqual(["pt-BR"]);
  writeFileSync(join(texts, "pt-BR.po"), "");
  expect(() => languageCodes(texts)).toThrow("pt_BR.po: another file");
  writeFileSync(join(texts, "be@latin.po"), "");
  expect(() => languageCodes(texts)).toThrow("be@latin.po: the name");
});

test("a file's own Plural-Forms numbers its forms, unless the header is unusable", () => {
  const usual = { one: "a", other: "b" };
  for (const [code, length, formula, expected] of [
    ["fr", 3, "(n==0 || n==1) ? 0 : n%1000000==0 ? 1 : 2", { one: "a", other: "c" }],
    ["he", 4, "n==1 ? 0 : n==2 ? 1 : n>10 && n%10==0 ? 2 : 3", { one: "a", two: "b", other: "d" }],
    ["lv", 3, "n%10==1 && n%100!=11 ? 0 : n!=0 ? 1 : 2", { zero: "b", ...usual }],
    ["pt", 2, "(n != 1)", usual],
    ["de", 2, "EXPRESSION", usual],
    ["de", 2, "(n", usual],
    ["de", 2, "n", usual],
  ] as const) {
    const forms = [..."abcd"].slice(0, length).map((form, at) => `msgstr[${at}] "${form}"`);
    const file = po.parse(`msgid "" msgstr "Plural-Forms: nplurals=${length}; plural=${formula};"
msgctxt "a.ticks" msgid "{count} tick" msgid_plural "{count} ticks" ${forms.join(" ")}`);
    expect(compile(code, file, ENGLISH).sentences, formula).toEqual({ "a.ticks": expected });
    expect(problems(code, file, ENGLISH).map(({ key }) => key)).not.toContain("a.ticks");
    const added = updated(code, file, ENGLISH).translations["a.half"]?.["{count} log"];
    expect(added?.msgstr).toHaveLength(length);
  }
});

test("an update flags the sentences whose placeholders an editor can check", () => {
  const flagOf = (english: string, more = {}) =>
    updated("de", GERMAN, [{ key: "a.good", file: "a.json", english, ...more }]).translations[
      "a.good"
    ]?.[english]?.comments?.flag;
  expect(flagOf("{who} votes")).toBe("python-brace-format");
  expect(flagOf("a vote", { plural: "{count} votes" })).toBe("fuzzy, python-brace-format");
  expect(flagOf("{who} votes", { plural: "{who} vote" })).toBe("fuzzy");
  expect(flagOf("{who} returns { term }")).toBe("fuzzy");
  expect(flagOf("Votes")).toBe("fuzzy");
});

test("a tag matches by its language and its script", () => {
  const tags = [
    "zh",
    "zh-CN",
    "zh_CN",
    "ZH-sg",
    "zh-Hans-HK",
    "zh_Hans_CN",
    "zh-cmn-Hans",
    "zh-cmn",
    "zh-cmn-Hant",
    "zh-yue",
    "zh-TW",
    "zh-Hant",
    "ja",
    "",
    "../x",
  ];
  expect(tags.filter((tag) => matching(tag, ["zh-Hans"]))).toEqual(tags.slice(0, 8));
});

test("the subjects of a step's picture are not offered for translation", () => {
  expect(messages().filter(({ key, english }) => !key && english === "client")).toEqual([]);
});
