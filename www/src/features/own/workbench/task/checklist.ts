/** The list of the named tests, the kept tests and the random runs, with their results. A row shows its run. */
import { html, nothing } from "lit";
import ownWords from "../../../../../../src/text/en/own.json" with { type: "json" };
import stageWords from "../../../../../../src/text/en/stages.json" with { type: "json" };
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { sentenceCase } from "../../../../base/text/names.js";
import { counted, say } from "../../../../base/text/say.js";
import { itemAfter } from "../../../../cluster/ui/keys.js";
import { withCode } from "../../../report/code-spans.js";
import type { Settings } from "../../judge/protocol.js";
import { binIcon, crossIcon, dashIcon, tickIcon, unfoldIcon } from "../icons.js";
import type { Workbench } from "../workbench.js";

const SIGNS = {
  passed: [tickIcon, stageWords.test_passed],
  failed: [crossIcon, stageWords.test_failed],
  not_reached: [dashIcon, stageWords.test_not_reached],
  waiting: [nothing, words.not_run],
} as const;

interface Row {
  readonly kind: "named" | "kept" | "random" | "seed";
  readonly id: string;
  readonly title: string;
  readonly status: keyof typeof SIGNS;
  readonly isOld: boolean;
  /** A note that is always shown, and a text that is shown while the row is chosen. */
  readonly note?: string | undefined;
  readonly about?: string | undefined;
  show(): Promise<unknown>;
}

/** Renders the list. While `isLocked`, no row runs the code. `choose` gets the function that shows a row's run. */
export function checklist(
  workbench: Workbench,
  settings: Settings,
  isLocked: boolean,
  choose: (show: Row["show"]) => void,
) {
  const rows = [
    ...namedRows(workbench),
    ...keptRows(workbench, settings),
    ...randomRows(workbench, settings),
  ];
  const chosen = rows.findLast(({ id }) => id === workbench.player.choice?.row?.id);
  const counting = rows.filter(({ kind }) => kind !== "seed");
  const [passed, all] = [
    counting.filter(({ status }) => status === "passed").length,
    counting.length,
  ];
  const score =
    passed === all ? say(words.all_pass, { all }) : say(words.some_pass, { passed, all });
  const passedNamed = rows.filter(({ kind, status }) => kind === "named" && status === "passed");
  const isFolded = (row: Row) =>
    !workbench.showsPassed && row !== chosen && passedNamed.includes(row);
  const tabStop = chosen ?? rows.find((row) => !isFolded(row));
  const item = (row: Row) => {
    const { kind, id, title, status, isOld, note, about } = row;
    const [icon, label] = SIGNS[status];
    const [isChosen, isRemoving] = [row === chosen, workbench.removing === id];
    return html`<li class="${kind} ${status} ${isOld ? "old" : ""} ${isChosen ? "chosen" : ""}" ?hidden=${isFolded(row)}>
      <button class="choose" aria-current=${isChosen} aria-description=${isOld && status !== "waiting" ? `${label}, ${words.older_results}` : label}
        tabindex=${row === tabStop ? 0 : -1} aria-disabled=${isLocked} @click=${() => isLocked || choose(row.show)}>
        <span class="sign ${status === "failed" ? "cross" : ""}" title=${label} aria-hidden="true">${icon}</span>${title}
      </button>
      ${
        kind === "kept"
          ? html`<button class="plain remove" aria-label=${isRemoving ? words.really_remove : say(words.remove_test, { name: title })}
              @click=${() => workbench.remove(id)} @blur=${() => workbench.remove(undefined)}>${binIcon}</button>`
          : nothing
      }
      ${note || isRemoving ? html`<small>${isRemoving ? words.really_remove : note}</small>` : nothing}
      ${about && isChosen ? html`<small>${withCode(about)}</small>` : nothing}
    </li>`;
  };
  return html`<section class="checklist" aria-labelledby="tests">
    <header>
      <h3 id="tests" tabindex="-1">${words.tests}</h3>
      <span class="muted score" aria-live=${workbench.work ? "off" : "polite"}>${workbench.campaign && (workbench.isCurrent ? (all > 1 ? score : "") : words.older_results)}</span>
    </header>
    <ol @keydown=${moveFocus}>${foldRow(workbench, passedNamed.length)}${rows.map(item)}</ol>
  </section>`;
}

/** Renders the row that stands for the passed named tests, and unfolds them. */
function foldRow(workbench: Workbench, count: number) {
  return html`<li class="fold passed ${workbench.isCurrent ? "" : "old"}" ?hidden=${count === 0}>
    <button class="choose" aria-expanded=${workbench.showsPassed} @click=${() => workbench.togglePassed()}>
      <span class="sign" aria-hidden="true">${tickIcon}</span>${counted(words.passed_tests, count)}${unfoldIcon}
    </button>
  </li>`;
}

/** The tests are one stop of the Tab key. The arrow keys move among them. */
function moveFocus(event: KeyboardEvent): void {
  const buttons = [
    ...(event.currentTarget as Element).querySelectorAll<HTMLElement>("li:not([hidden]) .choose"),
  ];
  const next = itemAfter(
    event.key,
    buttons,
    buttons.indexOf(event.target as HTMLElement),
    "column",
  );
  if (next) {
    event.preventDefault();
    next.focus();
  }
}

function namedRows(workbench: Workbench): Row[] {
  const { failure, recording, isOpening } = workbench.player;
  const results = workbench.campaign?.results.checklist?.rows ?? [];
  return workbench.tests.map((test, place) => {
    const { status = "waiting", reason } = results[place] ?? {};
    const isRepeated =
      reason === results.slice(0, place).findLast((row) => row.status !== "passed")?.reason;
    return {
      kind: "named",
      id: test.name,
      title: sentenceCase(test.claim),
      status,
      isOld: !workbench.isCurrent,
      note: reason && !isRepeated ? say(stageWords.not_reached_because, { reason }) : undefined,
      // The rule would point at correct code if the run has failed for another reason.
      about: isOpening || (failure && !recording?.run.test?.rule_broke) ? undefined : test.rule,
      show: () => workbench.showTest(test),
    };
  });
}

function keptRows(workbench: Workbench, { stage }: Settings): Row[] {
  return workbench.kept.of(stage).map((test) => {
    const { status = "waiting", code } = workbench.resultOf(test);
    const note =
      status === "not_reached"
        ? say(stageWords.not_reached_because, { reason: words.action_missed })
        : status === "failed" && stage
          ? words.withholds_tick
          : undefined;
    return {
      ...test,
      kind: "kept",
      status,
      note,
      isOld: code !== workbench.player.code,
      show: () => workbench.showKept(test),
    };
  });
}

function randomRows(workbench: Workbench, { runs }: Settings): Row[] {
  const { campaign, work } = workbench;
  const { tried = [], undecided = 0 } = campaign?.results ?? {};
  const failed = campaign?.failedSeeds ?? [];
  const row = (seed: number) => ({
    id: `seed ${seed}`,
    isOld: !workbench.isCurrent,
    show: () => workbench.showSeed(seed),
  });
  const progress = say(ownWords.progress, {
    done: tried.length,
    all: campaign?.settings.runs ?? runs,
    failed: failed.length,
  });
  return [
    {
      ...row(failed[0] ?? 1),
      kind: "random",
      title: counted(words.random_runs, runs),
      status:
        failed.length > 0
          ? "failed"
          : campaign?.hasPassed
            ? "passed"
            : undecided > 0
              ? "not_reached"
              : "waiting",
      note: !work && tried.length > 0 && !campaign?.hasPassed ? progress : undefined,
    },
    ...failed.map(
      (seed): Row => ({
        ...row(seed),
        kind: "seed",
        status: "failed",
        title: say(words.failed_seed, { seed, failure: tried[seed - 1]?.failure ?? "" }),
      }),
    ),
  ];
}
