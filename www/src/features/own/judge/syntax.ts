/** Reads from a replica's syntax what the interpreter does not report: async functions, unclosed braces, and endless loops. */
import { parser } from "@lezer/javascript";

type Node = ReturnType<typeof parser.parse>["topNode"];

const LOOPS = ["WhileStatement", "DoStatement", "ForStatement"];
const OPENING = "{ return __callAsync(__values, ";
const CLOSING = "); }";

/**
 * Wraps each async function in an ordinary one, which shows its promise to `rejections.js`. The
 * body becomes an arrow function, so it keeps `this`, `arguments` and `super`. `new Promise` shows
 * its promise too. Lines keep their numbers.
 */
export function withWatchedAsync(code: string): string {
  const edits: { from: number; to: number; text: string }[] = [];
  const insert = (at: number, text: string) => edits.push({ from: at, to: at, text });
  parser.parse(code).iterate({
    enter({ node }) {
      if (node.parent?.type.isTop && hasError(node)) {
        return false;
      }
      if (node.prevSibling?.name === "new" && code.slice(node.from, node.to) === "Promise") {
        edits.push({ from: node.from, to: node.to, text: "(__watched(Promise))" });
      }
      const [keyword, parameters] = [node.getChild("async"), node.getChild("ParamList")];
      if (keyword && parameters && !node.getChild("Star")) {
        if (node.name === "ArrowFunction") {
          insert(node.from, `(...__values) => ${OPENING}`);
        } else {
          edits.push({ from: keyword.from, to: keyword.to, text: "" });
          insert(parameters.from, `(...__values) ${OPENING}async `);
          insert(parameters.to, " =>");
        }
        insert(node.to, CLOSING);
      }
      return true;
    },
  });
  edits.sort((one, other) => one.from - other.from);
  const pieces = edits.map(
    ({ from, text }, place) => code.slice(edits[place - 1]?.to, from) + text,
  );
  return pieces.join("") + code.slice(edits.at(-1)?.to);
}

/** Removes the frames of those wrappers from a stack trace. */
export function withoutWrappers(stack: string): string {
  return stack.replaceAll(/at __callAsync .*\n.*/g, "");
}

/**
 * Returns the line of the brace that lacks its partner, if one does. The parser gives such a brace
 * the partner of the block around it, so only the indentation shows which one is meant.
 */
export function unclosedLine(code: string): number | undefined {
  const indentAt = (at: number) => code.slice(code.lastIndexOf("\n", at) + 1).search(/\S/);
  const open: Node[] = [];
  let misaligned: Node | undefined;
  parser.parse(code).iterate({
    enter({ name, node }) {
      if (name === "{") {
        open.push(node);
      } else if (name === "}") {
        const brace = open.pop();
        // A long condition may end on a line that is indented further than its statement.
        const owner = brace?.parent?.name === "Block" ? brace.parent.parent : brace;
        if (owner && indentAt(node.from) < indentAt(owner.from)) {
          misaligned ??= brace;
        }
      }
    },
  });
  const last = open.at(-1);
  const brace = last && misaligned && misaligned.from > last.from ? misaligned : last;
  return brace && code.slice(0, brace.from).split("\n").length;
}

/**
 * Corrects the lines of an endless loop's stack trace. If the interpreter stops at the jump back to a loop's start, it
 * names the line before that loop, which need not have run.
 */
export function endlessLines(code: string, lines: readonly number[]): number[] {
  const lineAt = (at: number) => code.slice(0, at).split("\n").length;
  const loops: { first: number; last: number; functionFirst: number }[] = [];
  parser.parse(code).iterate({
    enter({ name, from, to, node }) {
      if (LOOPS.includes(name)) {
        const functionFirst = lineAt(functionAround(node)?.from ?? 0);
        loops.push({ first: lineAt(from), last: lineAt(to), functionFirst });
      }
    },
  });
  const [named = Infinity, ...callers] = lines;
  const isInLoop = (line: number) => loops.some(({ first, last }) => first <= line && line <= last);
  // A long recursion is stopped too, and a loop in a later function has no part in it.
  const next = loops.find(({ first, functionFirst }) => functionFirst <= named && named < first);
  if (!next) {
    return [...lines];
  }
  if (!lines.some(isInLoop)) {
    return [next.first, ...callers];
  }
  // Another loop may be the endless one. The line just before this loop then proves nothing, but its function has run.
  const between = code.split("\n").slice(named, next.first - 1);
  const isJustBefore = between.every((line) => /^[\s});]*(\/\/.*)?$/.test(line));
  return isJustBefore ? [next.functionFirst, ...callers] : [...lines];
}

function functionAround({ parent }: Node): Node | undefined {
  if (!parent) {
    return undefined;
  }
  return parent.getChild("ParamList") ? parent : functionAround(parent);
}

function hasError(node: Node): boolean {
  let isFound = false;
  node.cursor().iterate(({ type }) => {
    isFound ||= type.isError;
  });
  return isFound;
}
