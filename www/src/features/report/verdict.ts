/**
 * The report's text column: the verdict, the steps that led to the failure, and a summary of the
 * run.
 */
import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import laneWords from "../../../../src/text/en/lanes.json" with { type: "json" };
import words from "../../../../src/text/en/report.json" with { type: "json" };
import { sentenceCase } from "../../base/text/names.js";
import { count, counted, say } from "../../base/text/say.js";
import { copyText } from "../../cluster/ui/clipboard.js";
import { backIcon, copyIcon, nextIcon } from "../../cluster/ui/icons.js";
import { withCode } from "./code-spans.js";
import type { LookAt } from "./drawn.js";
import { costsTable, findingsTable } from "./findings.js";
import { openingClueStep, stepOfClue } from "./model/clues.js";
import { faultText, LOSSES, marked, thingText, unansweredText } from "./model/descriptions.js";
import { arrival, type Lanes } from "./model/lanes.js";
import { spanAt, viewOfStep } from "./model/spans.js";
import { stallOf } from "./model/stall.js";
import { type Picked, pick } from "./model/things.js";
import type { Operation, Run, TestResult } from "./run.js";

/**
 * The maximum number of rows in each list of the run's summary. The diagram is not affected by this
 * limit.
 */
const ROWS_MAX = 100;

/**
 * Returns the style and the texts of a run's verdict. A decided run without a failure passes if it
 * is a stage of the exercise. Any other such run passes only if an operation succeeded and the run
 * did not end in a stall.
 */
export function verdictOf(run: Run) {
  const { failure, undecided, why_undecided, operations, stage, test } = run;
  if (failure) {
    return {
      look: "failed",
      word: words.failed,
      title: failure.title,
      what: stopped(failure.what, run),
    };
  }
  if (undecided) {
    return {
      look: "",
      word: words.undecided,
      title: why_undecided ? words.no_verdict_title : words.undecided_title,
      what: why_undecided ? stopped(why_undecided, run) : words.undecided_what,
    };
  }
  if (test?.status === "not_reached") {
    const what = test.reason ? stopped(test.reason, run) : "";
    return { look: "", word: words.not_reached, title: words.not_reached_title, what };
  }
  if (run.part && !test) {
    const title = say(words.part_passed_title, { part: run.part });
    return { look: "passed", word: words.passed, title, what: words.part_passed_what };
  }
  // A stage of the programming exercise has its own pass criteria, and can pass without any client
  // request.
  if (stage) {
    const title = test ? words.test_passed_title : say(words.stage_passed_title, { stage });
    return { look: "passed", word: words.passed, title, what: words.stage_passed_what };
  }
  if (run.warning) {
    const { title, what } = run.warning;
    return { look: "passed", word: words.passed_with_warning, title, what: stopped(what, run) };
  }
  const stall = stallOf(operations);
  if (stall) {
    const what = say(words.stalled_what, { count: count(stall.unserved) });
    return { look: "", word: words.stalled, title: words.stalled_title, what };
  }
  if (operations.some(({ outcome }) => outcome === "ok")) {
    return {
      look: "passed",
      word: words.passed,
      title: words.passed_title,
      what: words.passed_what,
    };
  }
  const series = run.unanswered?.find(({ is_ongoing }) => is_ongoing);
  if (series) {
    const title = say(words.unanswered_title, { name: run.nodes[series.node] ?? "" });
    return { look: "", word: words.unjudged, title, what: unansweredText(run, series) };
  }
  return { look: "", word: words.unjudged, title: words.unjudged_title, what: words.unjudged_what };
}

export function verdict(run: Run) {
  const { look, word, title, what } = verdictOf(run);
  const { test, seed } = run;
  const name = test
    ? say(words.test_named, { name: test.name })
    : seed !== undefined && say(words.seed, { seed });
  const isSummed = run.campaign.length > 1 && Boolean(run.findings?.length);
  return html`<div class="verdict">
    <p class="source">
      <span class="muted">${run.source}${name ? ` · ${name}` : ""}</span>
      <b class=${look}>${word}</b>
    </p>
    <h2>${withCode(title)}</h2>
    <p class="what">${withCode(what)}</p>
    ${test && testAndRule(test)}
    ${isSummed ? html`<p class="muted">${say(words.in_all_runs, { runs: count(run.campaign.length) })}</p>` : nothing}
    ${findingsTable(run.findings)} ${costsTable(run.costs)}
    ${run.notes.slice(0, run.caveat_count ?? 0).map((note) => html`<p class="card caveat">${stopped(note, run)}</p>`)}
    <slot></slot>
  </div>`;
}

/** States what a named test checks, and the rule that it is for. */
export function testAndRule({ claim, rule, status, rule_broke }: TestResult) {
  // The rule would point at correct code if the run has failed for another reason.
  const isQuoted = rule !== claim && (status === "passed" || rule_broke !== false);
  return html`<div class="test">
    <p><b>${words.test}</b> ${stopped(claim)}</p>
    ${isQuoted ? html`<p><b>${words.rule}</b> ${withCode(rule)}</p>` : nothing}
  </div>`;
}

/** Renders the current step and its buttons. `inDrawer` has the clues that the drawer shows. */
export function steps(lanes: Lanes, step: number | undefined, lookAt: LookAt, inDrawer: string[]) {
  const all = lanes.run.failure?.steps ?? [];
  // The last step is the failure itself, which the verdict already shows.
  if (all.length < 2 && openingClueStep(lanes.run) === undefined) {
    return nothing;
  }
  const now = step ?? -1;
  const current = all[now];
  const go = (step: number) => (event: Event) => {
    lookAt({ ...viewOfStep(lanes.run, step), picked: undefined });
    // On a phone the diagram is below the steps, so scroll the steps to the top.
    const box = (event.target as Element).closest(".steps");
    if (box?.parentElement?.clientWidth === 0) {
      box.scrollIntoView();
    }
  };
  return html`<div class="steps">
    <p class="buttons">
      <button ?hidden=${!current} aria-label=${words.back} aria-disabled=${now === 0}
        @click=${go(Math.max(0, now - 1))}>${backIcon}</button>
      <button class="primary" @click=${go((now + 1) % all.length)}>
        ${current ? (all[now + 1] ? words.next : words.from_start) : words.step_through}${nextIcon}
      </button>
    </p>
    <div aria-live="polite">
      ${
        current &&
        html`<p class="card step ${current.is_culprit ? "culprit" : ""}">
        ${current.is_culprit ? html`<b>${words.culprit}</b>` : nothing}
        <b>${say(words.step_of, { step: now + 1, steps: all.length, time: lanes.time(current.at_us) })}</b>
        ${inDrawer.includes(current.text) ? words.clue_in_drawer : withCode(stopped(current.text, lanes.run))}
      </p>`
      }
    </div>
  </div>`;
}

/**
 * Renders the part of the text column after the steps: the contradiction, advice, summary and
 * notes.
 */
export function advice(lanes: Lanes, lookAt: LookAt, inDrawer: string[]) {
  const { run } = lanes;
  const { failure, again } = run;
  const notes = run.notes.slice(run.caveat_count);
  return html`${contradiction(lanes, lookAt)}
    ${clues(run, lookAt, inDrawer)}
    ${failure?.check && html`<div class="card check"><h3>${words.what_to_check}</h3>${withCode(stopped(failure.check, run))}</div>`}
    ${again && command(again)}
    <div class="summary">${guard([], () => [leaders, unanswered, losses, faults, answers].map((part) => part(lanes, lookAt)))}</div>
    ${notes.length > 0 ? html`<div class="notes"><h3>${words.notes}</h3>${notes.map((note) => html`<p class="muted">${stopped(note, run)}</p>`)}</div>` : nothing}`;
}

/** Shows the hints of a failure. They may be wrong, so they are set apart from the verdict. */
function clues(run: Run, lookAt: LookAt, inDrawer: string[]) {
  const hints = run.failure?.hints ?? [];
  const link = (clue: number) => {
    const step = run.failure && stepOfClue(run.failure, clue);
    return step === undefined
      ? nothing
      : html` <button class="to-step" @click=${() => lookAt({ ...viewOfStep(run, step), picked: undefined })}>${words.show_clue}</button>`;
  };
  return hints.length > 0
    ? html`<div class="clues">
        <h3>${words.clues} <span class="muted">${words.clues_about}</span></h3>
        <ul>${hints.map((hint, clue) => html`<li>${inDrawer.includes(hint) ? words.clue_in_drawer : withCode(hint)}${link(clue)}</li>`)}</ul>
      </div>`
    : nothing;
}

export function command(text: string) {
  const copy = async ({ target }: Event) => {
    const card = (target as Element).closest(".command");
    const [code, status] = [card?.querySelector("code"), card?.querySelector("output")];
    const isCopied = await copyText(text, code);
    status?.replaceChildren(isCopied ? words.copied : words.copy_by_hand);
  };
  // Wrap each word in a span, so that a line never breaks inside a flag such as `--seed`.
  const parts = text
    .split(/(\S+)/)
    .map((part, at) => (at % 2 === 1 ? html`<span>${part}</span>` : part));
  return html`<div class="card command">
    <p><span class="muted">${words.again}</span> <output></output><code class="mono">${parts}</code></p>
    <button class="plain" aria-label=${words.copy} title=${words.copy} @click=${copy}>${copyIcon}</button>
  </div>`;
}

function contradiction(lanes: Lanes, lookAt: LookAt) {
  const { run, trigger } = lanes;
  const { operations = [], contradicting = [] } = run.failure ?? {};
  const row = (picked: Picked, text = thingText(lanes, picked, picked.us)) => html`<li>
    <button class="plain" @click=${() => lookAt({ picked, span: spanAt(run, picked.us) })}>
      ${text} <span class="muted">${lanes.time(picked.us)}</span>
    </button>
  </li>`;
  const rows =
    contradicting.length > 0
      ? contradicting.map((at) => {
          const called = pick(lanes, { kind: "operation", at });
          return row({ ...called, us: run.operations[at]?.ended_us ?? called.us });
        })
      : operations.map((text) => html`<li><p>${text}</p></li>`);
  if (trigger) {
    const { kind, from, to } = trigger;
    const text = say(words.trigger, {
      name: lanes.name(to),
      kind,
      other: lanes.name(from),
      sent: lanes.time(trigger.sent_us),
    });
    rows.push(
      row(
        { kind: "message", at: run.messages.indexOf(trigger), lane: to, us: arrival(trigger) },
        text,
      ),
    );
  }
  return rows.length > 0
    ? html`<ol class="rows contradiction" aria-label=${trigger ? nothing : words.contradicting}>${rows}</ol>`
    : nothing;
}

function leaders(lanes: Lanes, lookAt: LookAt) {
  const { run, reigns } = lanes;
  if (reigns.length === 0) {
    const unknown = lanes.guesses.roles ? words.no_leader_seen : words.roles_untold;
    return run.nodes.length > 0
      ? html`<p class="muted">${lanes.reported.length > 0 ? words.nobody_led : unknown}</p>`
      : nothing;
  }
  const areGuessed = reigns.every(({ guessed }) => guessed);
  return fold(
    marked(words.who_led, areGuessed),
    reigns,
    lookAt,
    isUnfolded(run, reigns),
    ({ node, term, from_us, to_us, guessed, endIsGuessed, endIsOpen }) => {
      const name = lanes.name(node);
      const [from, until] = [lanes.time(from_us), lanes.time(to_us)];
      const closed = endIsGuessed && !guessed ? words.from_until_about : laneWords.from_until;
      // A guessed leader's band ends at its last line, but a logged leader's ends at an estimate.
      const lasting = endIsGuessed && !guessed ? closed : words.from_until_at_least;
      const open = from === until ? words.seen_to_lead : lasting;
      return {
        text: marked(term > 0 ? `${name}, ${say(laneWords.term, { term })}` : name, guessed),
        aside: say(endIsOpen ? open : closed, { from, until }),
        picked: pick(lanes, { kind: "replica", at: node }, from_us),
      };
    },
  );
}

function unanswered(lanes: Lanes, lookAt: LookAt) {
  const { run } = lanes;
  const all = run.unanswered ?? [];
  return all.length > 0
    ? fold(words.unanswered, all, lookAt, isUnfolded(run, all), (series) => ({
        text: unansweredText(run, series),
        aside: say(laneWords.from_until, {
          from: lanes.time(series.from_us),
          until: lanes.time(series.until_us),
        }),
        picked: pick(lanes, { kind: "replica", at: series.node }, series.from_us),
      }))
    : nothing;
}

/**
 * Lists the lost messages, grouped by link and reason. Clicking a row selects its first message.
 */
function losses(lanes: Lanes, lookAt: LookAt) {
  const { messages } = lanes.run;
  const links = new Map<string, { text: string; at: number; many: number }>();
  for (const [at, { from, to, lost, guessed }] of messages.entries()) {
    if (lost) {
      const text = marked(`${lanes.name(from)} → ${lanes.name(to)}: ${LOSSES[lost]}`, guessed);
      const key = [from, to, lost, Boolean(guessed)].join();
      const link = links.get(key) ?? { text, at, many: 0 };
      link.many += 1;
      links.set(key, link);
    }
  }
  const all = [...links.values()].sort((a, b) => b.many - a.many);
  const title = say(words.lost_of, {
    count: messages.length,
    lost: count(all.reduce((sum, it) => sum + it.many, 0)),
  });
  return messages.length > 0
    ? fold(
        marked(
          all.length > 0 ? title : counted(words.none_lost, messages.length),
          lanes.guesses.messages,
        ),
        all,
        lookAt,
        isUnfolded(lanes.run, all),
        ({ text, at, many }) => ({
          text,
          aside: count(many),
          picked: pick(lanes, { kind: "message", at }),
        }),
      )
    : nothing;
}

function faults(lanes: Lanes, lookAt: LookAt) {
  const all = lanes.run.faults;
  return all.length > 0
    ? fold(
        marked(
          counted(words.fault_count, all.length),
          all.every(({ guessed }) => guessed),
        ),
        all,
        lookAt,
        false,
        (it, at) => ({
          text: faultText(lanes, it),
          aside: lanes.time(it.from_us),
          picked: pick(lanes, { kind: "fault", at }),
        }),
      )
    : nothing;
}

function answers(lanes: Lanes, lookAt: LookAt) {
  const { operations } = lanes.run;
  if (operations.length === 0) {
    return nothing;
  }
  const places = (outcome: Operation["outcome"]) =>
    [...operations.keys()].filter((at) => operations[at]?.outcome === outcome);
  const list = (title: string, all: number[], isOpen = false) =>
    all.length > 0
      ? fold(title, all, lookAt, isOpen, (at) => {
          const picked = pick(lanes, { kind: "operation", at });
          return {
            text: thingText(lanes, picked, picked.us),
            aside: lanes.time(picked.us),
            picked,
          };
        })
      : nothing;
  const [done, refused, open] = [places("ok"), places("fail"), places("info")];
  const stall = stallOf(operations);
  return html`<p>${say(words.carried_out, { count: operations.length, done: count(done.length) })}</p>
    ${list(counted(words.without_effect, refused.length), refused)}
    ${list(counted(words.outcome_unknown, open.length), open)}
    ${stall && list(words.last_done, [stall.last], true)}`;
}

/**
 * True if a list of leaders or lost messages starts expanded. It must have at most ten rows, and
 * the run must either be imported (no seed) or have no advice from the judge. These lists are then
 * the best clues.
 */
function isUnfolded({ seed, failure }: Run, rows: readonly unknown[]): boolean {
  return (seed === undefined || !failure?.check) && rows.length <= 10;
}

function fold<T>(
  title: string,
  all: readonly T[],
  lookAt: LookAt,
  isOpen: boolean,
  row: (it: T, at: number) => { text: string; aside: string; picked: Picked },
) {
  if (all.length === 0) {
    return html`<p>${title}</p>`;
  }
  const rows = all.slice(0, ROWS_MAX).map(row);
  return html`<details ?open=${isOpen}>
    <summary>${title}</summary>
    <ol class="rows">
      ${rows.map(
        ({
          text,
          aside,
          picked,
        }) => html`<li><button class="plain" @click=${() => lookAt({ picked })}>
        ${text} <span class="muted">${aside}</span>
      </button></li>`,
      )}
    </ol>
    ${all.length > ROWS_MAX ? say(laneWords.more, { more: count(all.length - ROWS_MAX) }) : nothing}
  </details>`;
}

/**
 * Formats a text as a sentence. Adds a full stop, unless the text already ends a sentence or has
 * several lines. Prevents line breaks before "s" and "ms". Capitalises a plain first word, unless
 * it is the name of one of the run's lanes or of its program.
 */
export function stopped(text: string, run?: Run): string {
  const names = run ? [...run.nodes, ...run.clients, run.source] : [];
  const isName = names.some((name) => text.startsWith(`${name} `));
  const said = text
    .replace(/^[a-z]+(?= )/, (word) => (isName ? word : sentenceCase(word)))
    .replaceAll(/(\d) (m?s)\b/g, "$1\u00a0$2");
  return /[.!?…]$|\n/.test(said) ? said : `${said}.`;
}
