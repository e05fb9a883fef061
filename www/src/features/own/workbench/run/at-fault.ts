/**
 * Decides whether the run shows that a line is itself wrong. Only such a line is red.
 *
 * Most failures show at a correct line: `commit = index` after a wrong count, or `log[i].term` with
 * a wrong `i`. So a line is at fault only if no other line has supplied its values or its condition.
 */
import { javascriptLanguage } from "@codemirror/lang-javascript";
import type { Probe } from "../../trace/instrument.js";
import { bodyOf, type Recording } from "./recording.js";

type Node = ReturnType<typeof javascriptLanguage.parser.parse>["topNode"];

/** The causes that no message excuses: the replica had to check its own state first. */
const UNCHECKED = ["LogCut", "CommitLowered"];
const STALE_READ = ["ReadWithoutMajority", "ReadBeforeApply"];

/** True if the statement that made the offending change or answer is at fault. */
export function isAtFault({ code, run, replay, offending }: Recording, { range }: Probe): boolean {
  const { blame } = replay;
  if (!range || !offending || !blame || blame.clue) {
    return false;
  }
  if (blame.lacks_reply_id) {
    return /\bsend\(/.test(code.slice(range.from, range.to)) && !/in_reply_to"?\s*[:=]/.test(code);
  }
  const causes = run.failure?.causes ?? [];
  const own = blame.offence === "answer" ? STALE_READ : UNCHECKED;
  const isOwn = causes.length > 0 && causes.every((cause) => own.includes(cause));
  return isOwn && actsOnMessageAlone(code, range.from, bodyOf({ text: offending.input }));
}

/**
 * True if the line of a statement reads a field of the message, but no local variable, and is in no
 * loop or branch that another line begins. The conditions before it must be as direct.
 */
function actsOnMessageAlone(code: string, at: number, message: object): boolean {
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
  const isLocal = (name: Node) => defined(body).includes(text(name));
  const isParameter = (name: Node) => defined(parameters).includes(text(name));
  const fieldOf = ({ parent, nextSibling }: Node) => {
    const field = nextSibling?.name === "." && parent?.getChild("PropertyName");
    return field ? text(field) : "";
  };
  const used = namesIn(statement, "VariableName");
  const tested = body
    .getChildren("IfStatement")
    .filter(({ from }) => from <= at)
    .flatMap((branch) => branch.getChildren("ParenthesizedExpression"))
    .flatMap((condition) => namesIn(condition, "VariableName"));
  return (
    used.some((name) => isParameter(name) && fieldOf(name) in message) &&
    ![...used, ...tested].some(isLocal) &&
    tested.filter(isParameter).every(fieldOf)
  );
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
