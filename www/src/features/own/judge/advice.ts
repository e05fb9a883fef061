/** Adds what only the workbench knows to the judge's results: the cause of a crash, and its settings. */
import words from "../../../../../src/text/en/own.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Finding, Run } from "../../report/run.js";
import type { Crash, Evidence, Settings } from "./protocol.js";

/**
 * Replaces a finding's advice, which names flags and files, by advice on the workbench's functions and
 * settings.
 */
export function findingInOwnWords(
  finding: Finding,
  { nodes, faults, stage }: Settings,
  evidence: readonly Evidence[],
): Finding {
  const { id = "", status, advice } = finding;
  const advise = (advice: string) => ({ ...finding, advice });
  if (stage) {
    // A stage of the programming exercise has fixed settings, so don't advise changing them.
    return finding;
  }
  if (id === "failover" && nodes < 3) {
    return advise(words.choose_replicas);
  }
  if (advice === undefined) {
    return finding;
  }
  if (["failover", "restarts"].includes(id) && evidence.some((run) => run.counts.uses_services)) {
    return advise(words.keep_data);
  }
  switch (id) {
    case "failover":
      if (status === "shown") {
        return advise(words.failover_slow);
      }
      return advise(status === "not_tested" ? words.choose_partitions : words.failover_missing);
    case "restarts":
      if (!faults.includes("kill")) {
        return advise(words.choose_kills);
      }
      return advise(status === "not_tested" ? words.save_state : words.choose_runs);
    case "rules":
      return advise(words.report_state);
    default:
      return finding;
  }
}

/**
 * Rewrites the run's failure so that it states the cause of the crash, and removes the judge's
 * advice. The judge itself knows only that a replica ended.
 */
export function withCrash(run: Run, crash: Crash | undefined): Run {
  const { failure } = run;
  if (failure?.kind !== "ended" || !crash) {
    return run;
  }
  const { kind, message, lines } = crash;
  const [line] = lines;
  const node = failure.node ?? "";
  const { title, reason } = {
    syntax: {
      title: words.syntax_error,
      reason: crash.isUnclosed ? words.unclosed : plainly(message),
    },
    thrown: { title: say(words.threw, { node }), reason: plainly(message) },
    endless: { title: say(words.hangs, { node }), reason: words.endless },
    memory: { title: say(words.is_full, { node }), reason: words.memory },
  }[kind];
  const what = line === undefined ? reason : say(words.in_line, { line, reason });
  const last = { at_us: failure.at_us, lane: run.nodes.indexOf(node), text: what };
  const steps = [...failure.steps.slice(0, -1), last];
  const { check: _ofProcesses, advice = [], ...rest } = failure;
  // Advice on an earlier step that led to the crash still applies.
  const isEarlier = failure.clue_step && failure.causes?.[0] !== "Ended";
  return {
    ...run,
    failure: { ...rest, title, what, steps, advice: isEarlier ? advice.slice(0, 1) : [] },
  };
}

/** Replaces the interpreter's more cryptic error messages by clearer ones. */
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
