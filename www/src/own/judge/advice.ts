/** The judge speaks of processes and their lines. Here its failures are put into the words of the editor. */
import words from "../../../../src/text/en/own.json" with { type: "json" };
import type { Run } from "../../report/run.js";
import { say } from "../../text/say.js";
import type { Crash } from "./protocol.js";

export function inOwnWords(run: Run, crash: Crash | undefined): Run {
  const { failure } = run;
  if (crash) {
    return withCrash(run, crash);
  }
  if (failure?.kind === "form" && failure.what.includes("`in_reply_to`")) {
    return { ...run, failure: { ...failure, check: words.use_reply } };
  }
  if (failure?.kind === "silent" && failure.is_at_start && run.states.length > 0) {
    return { ...run, failure: { ...failure, what: words.never_answers, check: nextStep(run) } };
  }
  // Advice on deposed leaders is of no use to a replica that has no Raft yet.
  const copiesNothing = reached(run).length === 1 && run.states.some(({ log }) => log);
  if (failure?.kind === "linearizability" && (keepApart(run) || copiesNothing)) {
    return { ...run, failure: { ...failure, check: nextStep(run) } };
  }
  return run;
}

function keepApart({ nodes: { length }, messages }: Run): boolean {
  return length > 1 && !messages.some(({ from, to }) => from < length && to < length);
}

function nextStep(run: Run): string {
  if (keepApart(run)) {
    return words.next_talk;
  }
  const stands = run.states.some(({ role }) => role === "candidate");
  const steps = [stands ? words.next_win : words.next_elect, words.next_copy, words.next_commit];
  return steps[reached(run).length] ?? words.next_answer;
}

/** How far replicas came on the way to Raft, by what they showed: a sentence for each step. */
export function reached({ states, nodes }: Run): string[] {
  const copies = states.filter(({ role }) => role === "follower" || nodes.length === 1);
  const steps = [
    states.some(({ role }) => role === "leader"),
    copies.some(({ log }) => log?.entries.length),
    states.some(({ commit }) => commit),
    false,
  ];
  return [words.has_elected, words.has_copied, words.has_committed].slice(0, steps.indexOf(false));
}

/** The judge knows only that a replica ended. This says why. */
function withCrash(run: Run, { kind, message, lines: [line] }: Crash): Run {
  const { failure } = run;
  if (!failure) {
    return run;
  }
  const node = failure.node ?? "";
  const { title, reason } = {
    syntax: { title: words.syntax_error, reason: plainly(message) },
    thrown: { title: say(words.threw, { node }), reason: plainly(message) },
    endless: { title: say(words.hangs, { node }), reason: words.endless },
    memory: { title: say(words.is_full, { node }), reason: words.memory },
  }[kind];
  const what = line === undefined ? reason : say(words.in_line, { line, reason });
  const last = { at_us: failure.at_us, lane: run.nodes.indexOf(node), text: what };
  const steps = [...failure.steps.slice(0, -1), last];
  const { check: _ofProcesses, ...rest } = failure;
  return { ...run, failure: { ...rest, title, what, steps } };
}

/** Some of the interpreter's messages tell a person little. */
function plainly(message: string): string {
  const plain = new Map([
    ["SyntaxError: unexpected token in expression: ''", words.ends_early],
    ["SyntaxError: unsupported keyword: export", words.no_modules],
    ["ReferenceError: 'require' is not defined", words.no_modules],
    ["TypeError: not a function", words.no_function],
    ["TypeError: cannot convert to object", words.no_object],
  ]);
  return plain.get(message) ?? message;
}
