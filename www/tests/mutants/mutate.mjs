// Makes mutants: copies of a script that each differ from it in one mechanical change.

import { parseSync, Visitor } from "vite";

/** @typedef {{ start: number, end: number }} Span */
/** @typedef {{ name: string, line: number, code: string }} Mutant */

/** The operators that replace an operator. @type {Record<string, string[]>} */
const SWAPS = {
  "<": ["<=", ">"],
  "<=": ["<", ">="],
  ">": [">=", "<"],
  ">=": [">", "<="],
  "===": ["!=="],
  "!==": ["==="],
  "+": ["-"],
  "-": ["+"],
  "&&": ["||"],
  "||": ["&&"],
};

/**
 * Returns all mutants of a script. A mutant's name has its function and its change, but no line number, so that it
 * outlasts edits elsewhere.
 *
 * @param {string} source
 * @returns {Mutant[]}
 */
export function mutantsOf(source) {
  const program = parsed(source);
  const text = (/** @type {Span} */ { start, end }) => source.slice(start, end);
  /** @type {(Span & { by: string })[]} */
  const changes = [];
  const change = (/** @type {Span} */ { start, end }, /** @type {string} */ by) => {
    changes.push({ start, end, by });
  };
  const remove = (/** @type {Span} */ statement) => change(statement, ";");
  const negate = (/** @type {{ test: Span | null }} */ { test }) => {
    if (test) change(test, `!(${text(test)})`);
  };
  const swap = (/** @type {Span & { left: Span, operator: string, right: Span }} */ node) => {
    for (const operator of SWAPS[node.operator] ?? []) {
      change(node, `${text(node.left)} ${operator} ${text(node.right)}`);
    }
  };
  new Visitor({
    ExpressionStatement: remove,
    ReturnStatement: remove,
    IfStatement(node) {
      negate(node);
      change(node.test, "true");
    },
    ConditionalExpression: negate,
    WhileStatement: negate,
    ForStatement: negate,
    BinaryExpression: swap,
    LogicalExpression(node) {
      swap(node);
      change(node, text(node.left));
      change(node, text(node.right));
    },
    Literal(node) {
      if (typeof node.value === "boolean") change(node, `${!node.value}`);
      if (typeof node.value === "number") {
        change(node, `${node.value + 1}`);
        change(node, `${node.value - 1}`);
      }
    },
  }).visit(program);

  /** @type {Map<string, number>} */
  const uses = new Map();
  return changes.map(({ start, end, by }) => {
    const outer = program.body.find((statement) => start < statement.end);
    const place = outer?.type === "FunctionDeclaration" ? outer.id?.name : "top";
    const old = text({ start, end });
    const name = `${place}: ${by === ";" ? `delete ${old}` : `${old} → ${by}`}`.replaceAll(
      /\s+/g,
      " ",
    );
    const use = (uses.get(name) ?? 0) + 1;
    uses.set(name, use);
    return {
      name: use > 1 ? `${name} (${use})` : name,
      line: source.slice(0, start).split("\n").length,
      code: source.slice(0, start) + by + source.slice(end),
    };
  });
}

/** Returns the script with a call of `countIteration()` in the condition of each loop. */
export function withCountedLoops(/** @type {string} */ source) {
  /** @type {number[]} */
  const starts = [];
  const note = (/** @type {{ test: Span | null }} */ { test }) => {
    if (test) starts.push(test.start);
  };
  new Visitor({ WhileStatement: note, ForStatement: note }).visit(parsed(source));
  const parts = [0, ...starts].map((start, place) => source.slice(start, starts[place]));
  return parts.join("countIteration(), ");
}

/** Throws on a syntax error, which must not count as a mistake that the judge has found. */
function parsed(/** @type {string} */ source) {
  const { program, errors } = parseSync("replica.js", source);
  if (errors[0]) throw new SyntaxError(errors[0].message);
  return program;
}
