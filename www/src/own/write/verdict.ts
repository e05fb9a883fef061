/** The editor's verdict on a campaign: a pass with its costs, or the first failure with its advice. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/own.json" with { type: "json" };
import stageWords from "../../../../src/text/en/stages.json" with { type: "json" };
import { withCode } from "../../report/code-spans.js";
import { costsTable, findingsTable } from "../../report/findings.js";
import type { Run } from "../../report/run.js";
import { hasStage as hasRing } from "../../report/stage.js";
import { clues, stopped, testAndRule } from "../../report/verdict.js";
import { counted, say } from "../../text/say.js";
import type { Campaign, Result } from "../judge/campaign.js";
import { AFTER } from "../replicas/examples.js";
import { addressOf, neighbourOf, numberOf, type Stage } from "../stage-names.js";
import type { Tick } from "./ladder.js";

export interface Verdict {
  readonly campaign: Campaign;
  readonly result: Result;
  /** True if the code and the settings have not changed since the runs. */
  readonly isCurrent: boolean;
  /** True for a puzzle, whose bug the advice would give away. */
  readonly isPuzzle: boolean;
  /** The example that follows a solved puzzle. */
  readonly nextExample: string | undefined;
  /**
   * The way the runs passed the stage (own code or solution), or `undefined` if they did not pass
   * one.
   */
  readonly tick: Tick | undefined;
  goToLine(line: number): void;
  /** Gives the run to the report. */
  report(): void;
}

export function verdict(given: Verdict) {
  const { campaign, result, isCurrent, isPuzzle } = given;
  const { tried, failed, settings } = campaign;
  const { failure, findings, costs, test } = result.run;
  // Code that cannot start has broken no rule.
  const tellsTest = test && !failure?.is_at_start;
  const [title, ...sentences] = failure ? [failure.title, sentence(failure.what)] : passText(given);
  return html`<div class="verdict ${failure ? "failed" : campaign.hasPassed ? "passed" : ""}">
    <h2>${withCode(title ?? "")}</h2>
    ${sentences.map((text) => html`<p>${withCode(text)}</p>`)}
    ${tellsTest ? [testAndRule(test), story(result.run)] : nothing}
    ${failure?.check && !isPuzzle ? html`<p class="check">${withCode(failure.check)}</p>` : nothing}
    ${
      failure && !result.crash && !test
        ? html`<p class="muted">
            ${say(words.failed, { failed: failed.length, count: tried.length })}
            ${tried.length < settings.runs ? words.ended_early : nothing}
          </p>`
        : nothing
    }
    ${isCurrent ? nothing : html`<p class="muted">${words.changed_since}</p>`}
    ${actions(given)} ${findingsTable(findings)} ${costsTable(costs)}
    ${isPuzzle ? nothing : clues(failure)}
  </div>`;
}

/** Lists a test's steps. The last is the failure itself, which the verdict has stated. */
function story({ failure }: Run) {
  const steps = failure?.steps.slice(0, -1) ?? [];
  return steps.length > 0
    ? html`<ol class="story" aria-label=${stageWords.steps}>${steps.map(({ text }) => html`<li>${sentence(text)}</li>`)}</ol>`
    : nothing;
}

/** Returns the title and the sentences for runs without a failure. */
function passText({ campaign, result, nextExample, tick }: Verdict): string[] {
  const { tried, undecided, settings } = campaign;
  const { stage, runs } = settings;
  if (stage && tick) {
    return [
      say(stageWords.passed, { number: numberOf(stage), name: stageWords[stage] }),
      say(tick === "own" ? stageWords.passed_about : stageWords.passed_by_solution, { runs }),
      ...(neighbourOf(stage, 1) ? [] : [stageWords.last_passed]),
    ];
  }
  const about = nextExample ? words.solved : words.passed_about;
  return [
    counted(words.passed, tried.length - undecided),
    ...(tried.length < runs ? [words.stopped] : stage ? [] : [about]),
    ...(undecided > 0 ? undecidedText(campaign) : []),
    ...result.run.notes,
  ];
}

function undecidedText({ undecided, whyUndecided }: Campaign): string[] {
  return whyUndecided
    ? [counted(words.no_verdict, undecided), sentence(whyUndecided)]
    : [counted(words.undecided, undecided)];
}

function actions({ campaign, result, isCurrent, nextExample, tick, goToLine, report }: Verdict) {
  const { run, crash } = result;
  const { stage } = campaign.settings;
  const next = stage && tick ? nextStage(stage) : nextExample && nextPuzzle(nextExample);
  const line = (line: number, place: number) =>
    html`<button @click=${() => goToLine(line)}>
      ${place === 0 ? say(words.go_to_line, { line }) : say(words.called_from, { line })}
    </button>`;
  const look = !crash && !next && isCurrent ? "primary" : "";
  const links = html`<a class="button ${look}" href="#own.report" @click=${report}>${words.see_report}</a>
    ${hasRing(run) ? html`<a class="button" href="#own.ring" @click=${report}>${words.watch}</a>` : nothing}`;
  return html`<div class="row">
    ${next} ${crash?.lines.map(line)} ${crash?.kind === "syntax" ? nothing : links}
  </div>`;
}

function nextStage(passed: Stage) {
  const stage = neighbourOf(passed, 1);
  return (
    stage &&
    html`<a class="button primary next" href=${addressOf(stage)}>${say(stageWords.next, { number: numberOf(stage), name: stageWords[stage] })}</a>`
  );
}

function nextPuzzle(example: string) {
  return AFTER.has(example)
    ? html`<a class="button primary next" href="#own.write.${example}">${words.next_puzzle}</a>`
    : html`<a class="button primary next" href="#own.stage">${words.write_your_own}</a>`;
}

/** Returns a text with a capital and a full stop. A name such as n1 stays unchanged. */
function sentence(text: string): string {
  return stopped(text.replace(/^[a-z](?!\d)/, (letter) => letter.toUpperCase()));
}
