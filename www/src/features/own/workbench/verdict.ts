/** The verdict on the shown run: a pass with its costs, or a failure with its advice. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/own.json" with { type: "json" };
import reportWords from "../../../../../src/text/en/report.json" with { type: "json" };
import stageWords from "../../../../../src/text/en/stages.json" with { type: "json" };
import workbenchWords from "../../../../../src/text/en/workbench.json" with { type: "json" };
import { counted, say } from "../../../base/text/say.js";
import { neighbourOf, numberOf } from "../../../base/text/stage-names.js";
import { withCode } from "../../report/code-spans.js";
import { costsTable, findingsTable } from "../../report/findings.js";
import type { Failure, Run } from "../../report/run.js";
import { stopped, testAndRule } from "../../report/verdict.js";
import type { Results } from "../judge/campaign.js";
import { ending } from "./ending.js";
import type { Tick } from "./task/ladder.js";
import type { Workbench } from "./workbench.js";

export interface Verdict {
  readonly workbench: Workbench;
  /** True for a puzzle, whose bug the advice would give away. */
  readonly isPuzzle: boolean;
  readonly isSolved: boolean;
  /** The way in which the runs passed the stage, if they did. */
  readonly tick: Tick | undefined;
  /** True if the open code has passed all stages. */
  readonly hasPassedAll: boolean;
}

/** Returns the verdict's title, and its body. */
export function verdict(given: Verdict) {
  const { workbench, tick, hasPassedAll } = given;
  const { report: run, shownCampaign: campaign } = workbench;
  const { failure } = workbench.player;
  const isEnding = tick && hasPassedAll && campaign && workbench.isCurrent;
  const [title, ...sentences] = failure
    ? [failure.title]
    : isEnding
      ? [stageWords.all_passed]
      : passText(given);
  const body =
    run &&
    html`<div class="verdict">
    ${campaign && !workbench.isCurrent ? html`<p class="muted">${words.changed_since}</p>` : nothing}
    ${isEnding ? ending(tick) : nothing}
    ${sentences.map((text) => html`<p>${withCode(text)}</p>`)}
    ${failure ? explanation(given, run, failure) : run.test && testAndRule(run.test)}
    <div class="more">${findingsTable(run.findings)} ${costsTable(run.costs)}</div>
  </div>`;
  return { title, body };
}

/** Renders the clues, or else the failure itself, and the advice. The rest is folded. */
function explanation({ workbench, isPuzzle }: Verdict, run: Run, failure: Failure) {
  const { shownCampaign: campaign, player, work } = workbench;
  const crash = player.recording?.replay.crash;
  const what = html`<p>${withCode(sentence(failure.what))}</p>`;
  const clues = (isPuzzle ? [] : (failure.hints ?? [])).map(
    (clue) => html`<p class="clue"><b>${workbenchWords.clue}</b> ${withCode(clue)}</p>`,
  );
  // An error's own message says more than any clue.
  const startsWithClue = clues.length > 0 && !crash;
  const count = campaign?.results.tried.length ?? 0;
  const details = [
    startsWithClue && what,
    // Code that cannot start has broken no rule.
    run.test && !failure.is_at_start && [testAndRule(run.test), testSteps(run)],
    campaign &&
      count > 0 &&
      !crash &&
      html`<p class="muted">
        ${say(words.failed, { failed: campaign.failedSeeds.length, count })}
        ${count < campaign.settings.runs && work !== "runs" ? words.ended_early : nothing}
      </p>`,
  ].filter(Boolean);
  return html`${startsWithClue ? nothing : what} ${clues}
    ${failure.check && !isPuzzle ? html`<p class="check">${withCode(failure.check)}</p>` : nothing}
    ${details.length > 0 ? html`<details><summary>${workbenchWords.details}</summary> <div>${details}</div></details>` : nothing}`;
}

/** Lists a test's steps. The last is the failure itself, which the verdict has stated. */
function testSteps({ failure }: Run) {
  const steps = failure?.steps.slice(0, -1) ?? [];
  return steps.length > 0
    ? html`<ol class="test-steps" aria-label=${stageWords.steps}>${steps.map(({ text }) => html`<li>${sentence(text)}</li>`)}</ol>`
    : nothing;
}

/** Returns the title and the sentences for runs without a failure. */
function passText({ workbench, isSolved, tick }: Verdict): string[] {
  const { shownCampaign: campaign, player } = workbench;
  if (!campaign || campaign.results.tried.length === 0 || campaign.failedSeeds.length > 0) {
    const { test, why_undecided } = player.recording?.run ?? {};
    const reason =
      test?.reason ??
      why_undecided ??
      (player.recording?.replay.missed ? workbenchWords.action_missed : undefined);
    return [
      workbenchWords.run_passed,
      reason ? say(stageWords.not_reached_because, { reason }) : workbenchWords.one_run,
    ];
  }
  const { tried, undecided } = campaign.results;
  const { stage, runs } = campaign.settings;
  if (stage && tick) {
    return [
      say(stageWords.passed, { number: numberOf(stage), name: stageWords[stage] }),
      say(tick === "own" ? stageWords.passed_about : stageWords.passed_by_solution, { runs }),
      ...(neighbourOf(stage, 1) ? [] : [stageWords.last_passed]),
    ];
  }
  if (undecided === tried.length) {
    return [reportWords.no_verdict_title, ...undecidedText(campaign.results)];
  }
  const about = isSolved ? words.solved : words.passed_about;
  return [
    counted(words.passed, tried.length - undecided),
    ...(tried.length < runs ? [words.stopped] : stage ? [] : [about]),
    ...(stage && workbench.failsKept(campaign.code) ? [workbenchWords.tick_withheld] : []),
    ...(undecided > 0 ? undecidedText(campaign.results) : []),
    ...(workbench.report?.notes ?? []),
  ];
}

function undecidedText({ undecided, whyUndecided }: Results): string[] {
  return whyUndecided
    ? [counted(words.no_verdict, undecided), sentence(whyUndecided)]
    : [counted(words.undecided, undecided)];
}

/** Returns a text with a capital and a full stop. A name such as n1 stays unchanged. */
export function sentence(text: string): string {
  return stopped(text.replace(/^[a-z](?!\d)/, (letter) => letter.toUpperCase()));
}
