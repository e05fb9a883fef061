/**
 * Inserts calls of `tracer.js` into a replica's code, with the editor's parser. Nothing is removed
 * or moved, and every line keeps its number.
 */
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { Text } from "@codemirror/state";

type Node = ReturnType<typeof javascriptLanguage.parser.parse>["topNode"];

/** The global variable that `tracer.js` defines. */
const TRACER = "__raftarium";

const FUNCTIONS = [
  "FunctionDeclaration",
  "FunctionExpression",
  "ArrowFunction",
  "MethodDeclaration",
  "Property",
];
/** An anonymous function or class takes the name of its variable, unless it is wrapped in a call. */
const NAMED_BY_PLACE = ["FunctionExpression", "ArrowFunction", "ClassExpression"];
const PATTERNS = ["ArrayPattern", "ObjectPattern", "PatternProperty"];
const STATEMENT_LISTS = ["Script", "Block", "SwitchBody"];
const BRANCHING = ["IfStatement", "WhileStatement", "DoStatement", "SwitchStatement"];
const SIMPLE = ["ExpressionStatement", "ReturnStatement", "ThrowStatement", "VariableDeclaration"];
const STATEMENTS = [
  ...SIMPLE,
  ...BRANCHING,
  "ForStatement",
  "TryStatement",
  "LabeledStatement",
  "BreakStatement",
  "ContinueStatement",
];

/** A piece of code whose execution is recorded: a statement, or the head of a function. */
export interface Probe {
  readonly line: number;
  /** The last line that belongs to this piece, and not to a block inside it. */
  readonly lastLine: number;
  /** The range of a statement in the code. A function has none. */
  readonly range?: { readonly from: number; readonly to: number };
  /** The name of a function, if it has one. */
  readonly name?: string | undefined;
}

export interface Instrumented {
  readonly code: string;
  /** The probes. The inserted calls name each by its index. */
  readonly probes: readonly Probe[];
  /** The names of the top-level variables. */
  readonly variables: readonly string[];
  /** The first line that the parser can't read, although it may be valid. */
  readonly unreadLine: number | undefined;
}

/** Returns the code with its probes. A top-level statement that the parser can't read gets none. */
export function instrument(source: string): Instrumented {
  return new Rewriter(Text.of(source.split(/\r\n?|\n/))).result;
}

class Rewriter {
  readonly result: Instrumented;
  readonly #text: Text;
  readonly #probes: Probe[] = [];
  /** The insertions. Those at one position are in the order in which the tree is entered and left. */
  readonly #insertions: { at: number; text: string }[] = [];

  constructor(text: Text) {
    this.#text = text;
    const source = text.toString();
    let unreadLine: number | undefined;
    const variables: Node[] = [];
    for (const statement of childrenOf(javascriptLanguage.parser.parse(source).topNode)) {
      if (statement.name === "VariableDeclaration") {
        variables.push(...declaredIn(statement));
      }
      const error = find(statement, ({ type }) => type.isError);
      if (error) {
        unreadLine ??= text.lineAt(error.from).number;
      } else {
        this.#visit(statement, -1);
      }
    }
    const sorted = this.#insertions.toSorted((one, other) => one.at - other.at);
    const pieces = sorted.map(
      ({ at, text }, place) => source.slice(sorted[place - 1]?.at, at) + text,
    );
    this.result = {
      code: pieces.join("") + source.slice(sorted.at(-1)?.at),
      unreadLine,
      variables: variables.map(({ from, to }) => source.slice(from, to)),
      probes: this.#probes,
    };
  }

  /** `outer` is the probe of the statement or function around the node. */
  #visit(node: Node, outer: number): void {
    const parent = node.parent as Node;
    let [probe, before, after] = [outer, "", ""];
    if (STATEMENTS.includes(node.name) && !["ForSpec", "LabeledStatement"].includes(parent.name)) {
      probe = this.#add(node, { range: { from: node.from, to: node.to } });
      const mark = ` ${TRACER}.ran(${probe});`;
      [before, after] = STATEMENT_LISTS.includes(parent.name) ? [mark, ""] : [`{${mark}`, "}"];
    } else if (isWatched(node, parent)) {
      [before, after] = [` ${TRACER}.leave(${outer},${TRACER}.enter(${outer}),(`, "))"];
    } else if (node.name === "Block" && FUNCTIONS.includes(parent.name)) {
      this.#insertions.push({ at: node.from + 1, text: `${TRACER}.ran(${outer});` });
    } else if (FUNCTIONS.includes(node.name) && node.getChild("ParamList")) {
      probe = this.#add(node, { name: this.#nameOf(node) });
    }
    this.#insertions.push({ at: node.from, text: before });
    for (const child of childrenOf(node)) {
      this.#visit(child, probe);
    }
    this.#insertions.push({ at: node.to, text: after });
  }

  #add(node: Node, details: Pick<Probe, "range" | "name">): number {
    const isBody = ({ name, from }: Node) =>
      from > node.from && (STATEMENT_LISTS.includes(name) || STATEMENTS.includes(name));
    const body = find(node, isBody);
    const end = body ? (body.prevSibling?.to ?? body.from) : node.to;
    const [line, lastLine] = [this.#text.lineAt(node.from).number, this.#text.lineAt(end).number];
    return this.#probes.push({ line, lastLine, ...details }) - 1;
  }

  #nameOf(node: Node): string | undefined {
    const name =
      node.getChild("VariableDefinition") ??
      node.getChild("PropertyDefinition") ??
      (node.prevSibling?.name === "Equals" ? node.prevSibling.prevSibling : null);
    return name ? this.#text.sliceString(name.from, name.to) : undefined;
  }
}

/** True for the outermost expressions. A change of the state is attributed to the one that is running. */
function isWatched(node: Node, parent: Node): boolean {
  const isCondition =
    parent.name === "ParenthesizedExpression" && BRANCHING.includes(parent.parent?.name ?? "");
  const isOutermost = isCondition || [...SIMPLE, "ArrowFunction", "ForSpec"].includes(parent.name);
  return isOutermost && node.type.is("Expression") && !isNamedByPlace(node);
}

function isNamedByPlace(node: Node): boolean {
  return node.name === "ParenthesizedExpression"
    ? childrenOf(node).some(isNamedByPlace)
    : NAMED_BY_PLACE.includes(node.name);
}

/** Returns the names that a declaration or a pattern binds. */
function declaredIn(node: Node): Node[] {
  return childrenOf(node).flatMap((child) => {
    const isShorthand = child.name === "PropertyName" && !node.getChild(":");
    if (child.name === "VariableDefinition" || isShorthand) {
      return [child];
    }
    return PATTERNS.includes(child.name) ? declaredIn(child) : [];
  });
}

function childrenOf(node: Node): Node[] {
  const children = [];
  for (let child = node.firstChild; child; child = child.nextSibling) {
    children.push(child);
  }
  return children;
}

/** Returns the first matching node in a subtree. */
function find(node: Node, matches: (node: Node) => boolean): Node | undefined {
  let found = matches(node) ? node : undefined;
  for (let child = node.firstChild; child && !found; child = child.nextSibling) {
    found = find(child, matches);
  }
  return found;
}
