/**
 * Checks that no module reads a sentence while it loads, as it would keep the language of that moment for good.
 * These tests need no browser.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "@playwright/test";
import { type ESTree, parseSync } from "vite";

const SOURCES = fileURLToPath(new URL("../../src", import.meta.url));
const STAYS_ENGLISH = /^features[\\/](own|report|grading|course)\b/;
/** The catalogue's files, and the modules that make sentences. */
const WORDS = /\/text\/en\/[\w-]+\.json$/;
const WORDING = /\/text\/(?!language)[\w/-]+\.js$|\/say\.js$/;
/** Methods that call their argument at once. */
const EAGER = /^(map|flatMap|filter|forEach|reduce|from)$/;

/** Returns the expressions that read a sentence while the script loads, also through its own functions. */
function earlyReads(code: string): string[] {
  const { program } = parseSync("script.ts", code);
  const imports = new Map<string, string>();
  const functions = new Map<string, unknown>();
  for (const statement of program.body) {
    const node = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
    if (node?.type === "ImportDeclaration") {
      for (const { local } of node.specifiers) imports.set(local.name, node.source.value);
    } else if (node?.type === "FunctionDeclaration" && node.id) {
      functions.set(node.id.name, node.body);
    } else if (node?.type === "VariableDeclaration") {
      for (const { id, init } of node.declarations) {
        if (init?.type === "ArrowFunctionExpression") functions.set(nameOf(id), init.body);
      }
    }
  }
  const isFrom = (source: RegExp, node: ESTree.Node | null) =>
    source.test(imports.get(nameOf(node)) ?? "");
  // A group of sentences may be kept, as its properties follow the language.
  const isGroup = ({ object, property }: ESTree.MemberExpression) => {
    const file = join(
      SOURCES,
      "../../src",
      WORDS.exec(imports.get(nameOf(object)) ?? "")?.[0] ?? "",
    );
    const value = JSON.parse(readFileSync(file, "utf8"))[nameOf(property)];
    return typeof value === "object" && !("other" in value);
  };
  const isKeptGroup = ({ id, init }: ESTree.VariableDeclarator) =>
    id.type === "Identifier" &&
    init?.type === "MemberExpression" &&
    isFrom(WORDS, init.object) &&
    isGroup(init);
  const reads: string[] = [];
  const call = (callee: ESTree.Node) => {
    const body =
      callee.type === "ArrowFunctionExpression" ? callee.body : functions.get(nameOf(callee));
    // Visiting a function only once ends a recursion.
    functions.delete(nameOf(callee));
    visit(body);
  };
  const visit = (value: unknown): void => {
    if (typeof value !== "object" || value === null) return;
    const node = value as ESTree.Node;
    if (/Function/.test(node.type) || (node.type === "PropertyDefinition" && !node.static)) return;
    // Thrown errors are English.
    if (node.type === "ThrowStatement" || (node.type === "VariableDeclarator" && isKeptGroup(node)))
      return;
    if (
      (node.type === "MemberExpression" && isFrom(WORDS, node.object)) ||
      (node.type === "SpreadElement" && isFrom(WORDS, node.argument)) ||
      (node.type === "VariableDeclarator" &&
        node.id.type === "ObjectPattern" &&
        isFrom(WORDS, node.init)) ||
      (node.type === "CallExpression" &&
        isFrom(WORDING, node.callee) &&
        nameOf(node.callee) !== "replicaName")
    ) {
      reads.push(code.slice(node.start, node.end));
      return;
    }
    if (node.type === "CallExpression") {
      call(node.callee);
      if (node.callee.type === "MemberExpression" && EAGER.test(nameOf(node.callee.property))) {
        node.arguments.forEach(call);
      }
    }
    Object.values(node).forEach(visit);
  };
  visit(program);
  return reads;
}

function nameOf(node: ESTree.Node | null): string {
  return node?.type === "Identifier" ? node.name : "";
}

test("no module reads a sentence while it loads", () => {
  const found = readdirSync(SOURCES, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts") && !STAYS_ENGLISH.test(file))
    .flatMap((file) => {
      const reads = earlyReads(readFileSync(join(SOURCES, file), "utf8"));
      return reads.length > 0 ? [`${file}: ${reads.join(", ")}`] : [];
    });
  expect(found).toEqual([]);
});

test("a read is early in a constant, a static field, or a function that one of them calls", () => {
  const readsIn = (code: string) =>
    earlyReads(`import words from "../text/en/names.json"; ${code}`);
  for (const early of [
    "const A = { label: words.a };",
    "const A = words.a;",
    "class A { static label = words.a; }",
    "const A = [1].map(() => words.a);",
    "const A = label(); function label() { return words.a; }",
  ]) {
    expect(readsIn(early), early).toEqual(["words.a"]);
  }
  expect(readsIn("const A = { label: () => words.a, get b() { return words.b; } };")).toEqual([]);
});
