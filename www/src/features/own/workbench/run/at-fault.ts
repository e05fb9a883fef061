/**
 * Decides whether the run shows that a line is itself wrong. Only such a line is red.
 *
 * Most failures show at a correct line: `commit = index` after a wrong count, or `log[i].term` with
 * a wrong `i`. So a line is at fault only if no other line has supplied its values or its condition.
 */
import { javascriptLanguage } from "@codemirror/lang-javascript";
import type { Crash } from "../../judge/protocol.js";
import type { Probe } from "../../trace/instrument.js";
import type { Recording } from "./recording.js";

type Node = ReturnType<typeof javascriptLanguage.parser.parse>["topNode"];

/** The causes that no message excuses: the replica had to check its own state first. */
const UNCHECKED = ["LogCut", "CommitLowered"];
const STALE_READ = ["ReadWithoutMajority", "ReadBeforeApply"];

/** True if the line fails whatever the values are. */
export function isCrashAtFault({ kind, message }: Crash, code: string): boolean {
  const name = /^ReferenceError: '?([\w$]+)'? is not defined/.exec(message)?.[1];
  // A name that several lines use has more likely lost its declaration.
  const uses = namesIn(javascriptLanguage.parser.parse(code).topNode, "VariableName").filter(
    ({ from, to }) => code.slice(from, to) === name,
  );
  return kind === "syntax" || uses.length === 1;
}

/** True if the statement that made the offending change or answer is at fault. */
export function isAtFault({ code, run, replay }: Recording, { range }: Probe): boolean {
  const { blame } = replay;
  if (!range || !blame || blame.clue) {
    return false;
  }
  if (blame.lacks_reply_id) {
    return /\bsend\(/.test(code.slice(range.from, range.to)) && !/in_reply_to"?\s*[:=]/.test(code);
  }
  const causes = run.failure?.causes ?? [];
  const own = blame.offence === "answer" ? STALE_READ : UNCHECKED;
  const isOwn = causes.length > 0 && causes.every((cause) => own.includes(cause));
  return isOwn && actsOnMessageAlone(code, range.from);
}

/**
 * True if the line of a statement reads a field of its function's parameter, but no local
 * variable, and is in no loop or branch that another line begins.
 */
function actsOnMessageAlone(code: string, at: number): boolean {
  const lineStart = code.lastIndexOf("\n", at) + 1;
  let statement = javascriptLanguage.parser.parse(code).resolveInner(at, 1);
  while (statement.parent && statement.parent.from >= lineStart) {
    statement = statement.parent;
  }
  let body = statement.parent;
  // An `else if` has its own condition.
  while (body?.name === "IfStatement" && statement.name === "IfStatement") {
    body = body.parent;
  }
  const parameters = body?.parent?.getChild("ParamList");
  if (!body || !parameters) {
    return false;
  }
  const text = ({ from, to }: Node) => code.slice(from, to);
  const defined = (node: Node) => namesIn(node, "VariableDefinition").map(text);
  const used = namesIn(statement, "VariableName");
  const isField = (name: Node) =>
    defined(parameters).includes(text(name)) && name.nextSibling?.name === ".";
  return used.some(isField) && !used.some((name) => defined(body).includes(text(name)));
}

function namesIn(node: Node, type: "VariableName" | "VariableDefinition"): Node[] {
  const found: Node[] = [];
  node.cursor().iterate((inner) => {
    if (inner.name === type) {
      found.push(inner.node);
    }
  });
  return found;
}
