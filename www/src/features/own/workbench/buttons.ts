/** The buttons that run the tests, lead on after a pass, and keep a test. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/own.json" with { type: "json" };
import stageWords from "../../../../../src/text/en/stages.json" with { type: "json" };
import workbenchWords from "../../../../../src/text/en/workbench.json" with { type: "json" };
import { counted, say } from "../../../base/text/say.js";
import { addressOf, neighbourOf, numberOf, titleOf } from "../../../base/text/stage-names.js";
import { nextIcon, playIcon, zoomInIcon as plusIcon } from "../../../cluster/ui/icons.js";
import type { Campaign } from "../judge/campaign.js";
import { BASIC_FAULTS } from "../judge/protocol.js";
import { AFTER } from "../replicas/examples.js";
import { HAS_SOLUTIONS } from "../replicas/has-solutions.js";
import { isFromSolution } from "../replicas/solutions.js";
import { SETTINGS } from "./code/link.js";
import type { Opened } from "./code/opened.js";
import { tickIcon } from "./icons.js";
import type { Tick, Ticks } from "./task/ladder.js";
import type { Workbench } from "./workbench.js";

/** Renders the big button. `number` is that of the last stage which `runStages` runs. */
export function runButtons(
  workbench: Workbench,
  opened: Opened,
  number: number,
  run: () => void,
  runStages: () => void,
) {
  const { work, campaign } = workbench;
  const next = work ? undefined : nextLink(workbench, opened);
  const label = work ? words.stop : workbenchWords.run_tests;
  return html`<div class="act">
    <div class="discarded" aria-live="polite">${discardedNotice(workbench)}</div>
    ${work && campaign ? progress(campaign, work) : nothing}
    ${!work && number > 1 ? html`<button class="link" @click=${runStages}>${say(workbenchWords.run_stages, { number })}</button>` : nothing}
    <button class="big run ${next ? "again" : work ? "" : "primary"}" aria-label=${label} title=${next ? label : nothing}
      aria-keyshortcuts="Control+Enter" @click=${() => (work ? workbench.stop() : run())}>
      ${work ? nothing : playIcon}${next ? nothing : label}
    </button>
    ${next}
  </div>`;
}

export function keepButton(workbench: Workbench) {
  const { mode, recording, endUs, isPlaying, isLoading } = workbench.player;
  if (mode !== "play" || !recording) {
    return nothing;
  }
  const isKept = !isPlaying && workbench.kept.has(recording.plan, endUs);
  return html`<button class="keep" aria-disabled=${isKept || isLoading} @click=${() => isLoading || workbench.keep()}>
    ${isKept ? [tickIcon, workbenchWords.kept] : [plusIcon, workbenchWords.keep]}
  </button>`;
}

/** Returns the way in which the last campaign has passed its stage, if it has and no kept test fails. */
export function tickOf(workbench: Workbench, { stage, example }: Opened): Tick | undefined {
  const { campaign } = workbench;
  if (!stage || !campaign?.hasPassed || workbench.failsKept(campaign.code)) {
    return undefined;
  }
  return isFromSolution(stage, campaign.code, example) ? "solution" : "own";
}

/** Updates the open stage's sign. Keeping or removing a test can change it as well as a run. */
export function settleTick(ticks: Ticks, workbench: Workbench, opened: Opened): void {
  const [{ stage, code }, { campaign }] = [opened, workbench];
  const tick = tickOf(workbench, opened);
  if (stage && tick && campaign) {
    ticks.earn(stage, tick, campaign.code);
  } else if (stage) {
    if (workbench.failsKept(code)) {
      ticks.withdraw(stage, code);
    }
    if (
      campaign &&
      (campaign.failedTest || campaign.failedSeeds.length > 0 || workbench.failsKept(campaign.code))
    ) {
      ticks.fail(stage, campaign.code);
    }
  }
}

/**
 * Returns the next example, if the open code is a solved puzzle. A pass with easier settings does
 * not count, since they may hide the bug.
 */
export function nextPuzzle(
  { campaign, isCurrent }: Workbench,
  { stage, example = "" }: Opened,
): string | undefined {
  if (stage || !campaign?.hasPassed || !isCurrent) {
    return undefined;
  }
  const { nodes, runs, faults } = campaign.settings;
  const isHard =
    nodes >= SETTINGS.nodes &&
    runs >= SETTINGS.runs &&
    BASIC_FAULTS.every((kind) => faults.includes(kind));
  return isHard ? AFTER.get(example) : undefined;
}

function discardedNotice(workbench: Workbench) {
  const { play, stage } = workbench.discarded?.plan ?? {};
  if (!play) {
    return nothing;
  }
  const settle =
    (keeps: boolean) =>
    ({ target }: Event) => {
      // The pressed button vanishes with the notice.
      (target as Element).closest(".act")?.querySelector<HTMLElement>(".run")?.focus();
      workbench.settleDiscarded(keeps);
    };
  const keep = stage
    ? say(workbenchWords.keep_in_stage, { number: numberOf(stage) })
    : workbenchWords.keep_discarded;
  return html`<p>${counted(workbenchWords.discarded, play.actions.length)}</p>
    <button class="link" @click=${settle(true)}>${keep}</button>
    <button class="link" @click=${settle(false)}>${workbenchWords.discard}</button>`;
}

function nextLink(workbench: Workbench, opened: Opened) {
  const link = (href: string, text: string, label = text) =>
    html`<a class="button primary big next" href=${href} aria-label=${label}>${text}${nextIcon}</a>`;
  const example = nextPuzzle(workbench, opened);
  if (example) {
    return HAS_SOLUTIONS && AFTER.has(example)
      ? link(`#own.write.${example}`, words.next_puzzle)
      : link("#own.stage", words.write_your_own);
  }
  const stage =
    workbench.isCurrent &&
    tickOf(workbench, opened) &&
    opened.stage &&
    neighbourOf(opened.stage, 1);
  return stage
    ? link(
        addressOf(stage),
        titleOf(stage),
        say(stageWords.next, { number: numberOf(stage), name: stageWords[stage] }),
      )
    : undefined;
}

function progress({ results, failedSeeds: failed, settings }: Campaign, work: "runs" | "shrinks") {
  const { checklist, tried } = results;
  if (work === "shrinks") {
    return html`<label class="progress"><progress></progress>${words.shrinking}</label>`;
  }
  const bar = (done: number, all: number, text: string) =>
    html`<label class="progress"><progress max=${all} value=${done}></progress>${text}</label>`;
  if (settings.stage && checklist?.remaining !== 0) {
    const { rows = [], remaining = 1 } = checklist ?? {};
    return bar(rows.length, rows.length + remaining, stageWords.testing);
  }
  const [done, all] = [tried.length, settings.runs];
  return bar(done, all, say(words.progress, { done, all, failed: failed.length }));
}
