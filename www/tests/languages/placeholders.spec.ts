/**
 * Checks that the page gives each sentence of the catalogue exactly the values that its placeholders name.
 * The compiler can't: it knows the keys of a JSON file, but not the text. These tests need no browser.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "@playwright/test";
import { type ESTree, parseSync, Visitor } from "vite";

const SOURCES = fileURLToPath(new URL("../../src", import.meta.url));
const ENGLISH = fileURLToPath(new URL("../../../src/text/en", import.meta.url));

/** A sentence, or its plural forms. */
type Sentence = string | Record<string, string>;
type Catalogue = Record<string, Sentence>;

/** Returns the files of the catalogue that a script imports, by the names that it gives them. */
function importedCatalogues(program: ESTree.Program): Map<string, Catalogue> {
  const catalogues = new Map<string, Catalogue>();
  for (const statement of program.body) {
    if (statement.type !== "ImportDeclaration") continue;
    const file = /\/text\/en\/([\w-]+\.json)$/.exec(statement.source.value)?.[1];
    const name = statement.specifiers[0]?.local.name;
    if (file && name) {
      catalogues.set(name, JSON.parse(readFileSync(join(ENGLISH, file), "utf8")));
    }
  }
  return catalogues;
}

/** Returns the sentences that an expression names: `words.key`, or a choice between such names. */
function sentencesIn(node: ESTree.Argument, catalogues: Map<string, Catalogue>): Sentence[] {
  if (node.type === "ConditionalExpression") {
    return [node.consequent, node.alternate].flatMap((branch) => sentencesIn(branch, catalogues));
  }
  if (node.type !== "MemberExpression" || node.computed || node.object.type !== "Identifier") {
    return [];
  }
  const sentence = catalogues.get(node.object.name)?.[node.property.name];
  return sentence === undefined ? [] : [sentence];
}

/** Returns the names of the values in a call that fills a sentence, if the call spells them all out. */
function valuesGiven({ callee, arguments: [, values] }: ESTree.CallExpression) {
  const name = callee.type === "Identifier" ? callee.name : "";
  if (name === "counted") return ["count"];
  if (!["say", "shown"].includes(name) || values?.type !== "ObjectExpression") return undefined;
  const names = values.properties.flatMap((value) =>
    value.type === "Property" && !value.computed && value.key.type === "Identifier"
      ? [value.key.name]
      : [],
  );
  return names.length === values.properties.length ? names : undefined;
}

/** Checks a script. Returns its mistakes, and the number of calls that could be checked. */
function check(code: string): { mistakes: string[]; calls: number } {
  const { program } = parseSync("script.ts", code);
  const catalogues = importedCatalogues(program);
  const mistakes: string[] = [];
  let calls = 0;
  new Visitor({
    CallExpression(call) {
      const given = valuesGiven(call);
      const [first] = call.arguments;
      if (!given || !first) return;
      const sentences = sentencesIn(first, catalogues);
      if (sentences.length === 0) return;
      calls += 1;
      const forms = sentences.flatMap((sentence) =>
        typeof sentence === "string" ? [sentence] : Object.values(sentence),
      );
      for (const form of forms) {
        const taken = Array.from(form.matchAll(/\{(\w+)\}/g), ([, name = ""]) => name);
        for (const name of taken.filter((name) => !given.includes(name))) {
          mistakes.push(`“${form}” gets no value for {${name}}`);
        }
        // A count may only choose the form. In a choice of sentences, one of them may skip a value.
        const unused = given.filter((name) => name !== "count" && !taken.includes(name));
        for (const name of unused) {
          if (sentences.length === 1 || !forms.some((other) => other.includes(`{${name}}`))) {
            mistakes.push(`“${form}” has no placeholder {${name}}`);
          }
        }
      }
    },
  }).visit(program);
  return { mistakes, calls };
}

test("each sentence gets exactly the values that it has placeholders for", () => {
  const scripts = readdirSync(SOURCES, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts"))
    .map((file) => ({ file, ...check(readFileSync(join(SOURCES, file), "utf8")) }));
  expect(
    scripts.flatMap(({ file, mistakes }) => mistakes.map((mistake) => `${file}: ${mistake}`)),
  ).toEqual([]);
  // If the page changed how it fills sentences, this test would otherwise pass without checking any.
  expect(scripts.reduce((sum, { calls }) => sum + calls, 0)).toBeGreaterThan(500);
});

test("a missing value and a spare value are both found", () => {
  const mistakesIn = (call: string) =>
    check(`import words from "../../../src/text/en/controls.json"; ${call}`).mistakes;
  const missing = expect.stringContaining("gets no value for {time}");
  const spare = expect.stringContaining("has no placeholder {when}");
  expect(mistakesIn("say(words.back_to, { time })")).toEqual([]);
  expect(mistakesIn("say(words.back_to, {})")).toEqual([missing]);
  expect(mistakesIn("shown(words.back_to, { time, when })")).toEqual([spare]);
  expect(mistakesIn("say(past ? words.back_to : words.everything, { when })")).toEqual([
    missing,
    spare,
    spare,
  ]);
  expect(mistakesIn("counted(words.back_to, 2)")).toEqual([missing]);
});
