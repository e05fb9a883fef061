/**
 * Renders a search's progress and its result: the actions that reach the goal, or the faults that
 * were tried without success.
 */
import { html, nothing } from "lit";
import inspector from "../../../../../src/text/en/inspector.json" with { type: "json" };
import lab from "../../../../../src/text/en/instruments.json" with { type: "json" };
import words from "../../../../../src/text/en/search.json" with { type: "json" };
import type { Find, SearchReport } from "../../../../pkg/raftarium.js";
import { actionText } from "../../../base/text/actions.js";
import { duration, seconds } from "../../../base/text/names.js";
import { count, counted, joined, say, worded } from "../../../base/text/say.js";
import { hasBug } from "../../../base/wasm/rules.js";
import { toStage } from "../to-stage.js";
import { faultNames, type Hunt, type Job, type Search } from "./hunt.js";
import { conditionText, needsSameMembers, propertyName, titleOf } from "./questions.js";

const whyQuestions = () => [{ label: inspector.why, question: { moment: {} } }];

export function searchResults(hunt: Hunt, first: Search, sequel: Search | undefined) {
  const last = sequel ?? first;
  return html`${[first, sequel].map((it) => it && [answer(it), details(hunt, it)])}
    ${last.state === "running" ? html`<progress aria-hidden="true" max=${last.request.ms_max} value=${last.report?.ms ?? 0}></progress>` : nothing}
    ${jobControls(hunt, last, () => hunt.again(first))}`;
}

/**
 * Renders a job's counters and its button. The same button stops and repeats the job, so that it
 * keeps the focus.
 */
export function jobControls(
  hunt: Hunt,
  { state, report }: Job<Pick<SearchReport, "worlds" | "events" | "ms">>,
  again: () => void,
) {
  const { worlds = 0, events = 0, ms = 0 } = report ?? {};
  const rate = (total: number) => count(Math.round((total * 1000) / Math.max(ms, 1)));
  const counters = say(words.counters, {
    worlds: counted(words.worlds, worlds),
    time: (ms / 1000).toFixed(1),
    worlds_s: rate(worlds),
    events_s: rate(events),
  });
  const runs = state === "running";
  return html`<div class="buttons">
      <button @click=${runs ? () => hunt.stop() : again}>${runs ? words.stop : words.again}</button>
    </div>
    <p class="counters muted">${counters}</p>`;
}

/**
 * Returns the search's answer so far. Screen readers announce it, so it has no number that changes
 * during the search.
 */
export function searchVerdict({ state, report, error, grafted, origin }: Search): string {
  if (error !== undefined) {
    return error;
  }
  if (state === "running") {
    return report?.shrinking ? words.shrinking : words.searching;
  }
  if (report?.find) {
    return joined("sentences", [words.yes, grafted?.text ?? ""]);
  }
  if (origin.view.violation) {
    return words.no_future;
  }
  return report?.worlds ? counted(words.not_found, report.worlds) : words.stopped_early;
}

function answer(search: Search) {
  return html`<h2>${titleOf(search.question)}</h2>
    <p class=${search.grafted?.isAlarm || search.error ? "verdict alarm" : "verdict"}>${searchVerdict(search)}</p>`;
}

function details(hunt: Hunt, search: Search) {
  const { state, report } = search;
  if (state === "running" || !report || (search.origin.view.violation && !report.find)) {
    return nothing;
  }
  return report.find ? found(hunt, search, report.find) : inVain(hunt, search, report);
}

function found(hunt: Hunt, search: Search, find: Find) {
  const { controller } = hunt;
  const { sharing } = controller;
  const { grafted } = search;
  const weigh = () => {
    // Show the result first, which recreates its branch if the user has deleted it.
    hunt.show(search);
    return search.grafted && hunt.weigh(search.grafted.failure, search.grafted.branch);
  };
  const show = toStage(() => hunt.show(search));
  const copy = () => sharing.copy(`${controller.state.linkBase}#${grafted?.fragment}`);
  return html`${steps(hunt, search, find)}
    <div class="buttons">
      <button @click=${show}>${words.show}</button>
      ${grafted?.fragment && html`<button @click=${copy}>${words.copy_link}</button>`}
      <button title=${lab.since_when_certain} @click=${weigh}>${lab.since_when}</button>
    </div>
    ${grafted?.isAlarm && hunt.isAt(grafted.branch, find.at) ? html`<raft-why .controller=${controller} .questions=${whyQuestions()}></raft-why>` : nothing}`;
}

function steps(hunt: Hunt, search: Search, { interventions, at, actions_before }: Find) {
  // This action only lets the search go on past other broken properties, and does nothing to the cluster.
  const listed = interventions.filter(({ action }) => !("set_stopped_by" in action));
  const { length } = listed;
  const before = actions_before - (interventions.length - length);
  if (length === 0) {
    return html`<p>${at.events <= search.origin.from.events ? words.holds_already : words.by_itself}</p>`;
  }
  return html`<h3>${counted(words.steps, length)} ${before > length ? say(words.shrunk, { before }) : nothing}</h3>
    <ol class="lines steps">
      ${listed.map(
        ({ after_events, at_us, action }) => html`<li>
          <button @click=${toStage(() => hunt.show(search, { events: after_events + 1, at_us }))}>
            <span>${seconds(at_us)}</span> ${actionText(action)}
          </button>
        </li>`,
      )}
    </ol>`;
}

function inVain({ controller }: Hunt, { origin, request, question }: Search, report: SearchReport) {
  const [flaw] = origin.view.flaws;
  const parts =
    question?.join === "all" && question.conditions.length > 1 ? question.conditions : [];
  return html`<ul class="facts">
      ${parts.map((it, at) => html`<li>${say(words.part_held, { part: conditionText(it), worlds: counted(words.worlds, report.parts[at] ?? 0) })}</li>`)}
      ${report.stopped.map(({ property, times: worlds }) => html`<li>${say(words.broke_first, { property: propertyName(property), worlds: counted(words.worlds, worlds) })}</li>`)}
    </ul>
    <p>${joined("sentences", [words.no_proof, hasBug(origin.view) ? words.flawed : words.correct])}</p>
    <div class="buttons">
      <button @click=${() => (flaw ? controller.open(flaw) : controller.selection.showTab("flaws"))}>${flaw ? words.demonstration : lab.flaws}</button>
    </div>
    <details>
      <summary>${words.what_was_tried}</summary>
      <p>
        ${say(words.tried_from, { length: duration(request.for_us), time: seconds(origin.from.at_us), faults: request.faults_max })}
        ${needsSameMembers(question) ? words.same_members : nothing}
      </p>
      <table ?hidden=${report.tried.length === 0}>
        <tr><th>${words.fault}</th><th>${words.times}</th></tr>
        ${report.tried.map(({ kind, times }) => html`<tr><td>${faultNames()[kind]}</td><td>${count(times)}</td></tr>`)}
      </table>
      <h3 ?hidden=${report.never.length === 0}>${words.never}</h3>
      <ul class="facts">${report.never.map((text) => html`<li>${worded(text)}</li>`)}</ul>
    </details>`;
}
