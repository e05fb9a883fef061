/**
 * The section “Since when was it certain?” of the search tab: the list of failures to choose from,
 * and the result.
 */
import { html, nothing } from "lit";
import lab from "../../../../../src/text/en/instruments.json" with { type: "json" };
import words from "../../../../../src/text/en/search.json" with { type: "json" };
import type { Moment, Notice } from "../../../../pkg/raftarium.js";
import { momentText } from "../../../base/text/branches.js";
import { noticeText } from "../../../base/text/events/notices.js";
import { labelled, seconds } from "../../../base/text/names.js";
import { count, say } from "../../../base/text/say.js";
import { checkField, numberField } from "../../../cluster/ui/fields.js";
import { toStage } from "../to-stage.js";
import type { Certainty, Hunt } from "./hunt.js";
import { jobControls } from "./results.js";

const OFFERED_MAX = 12;

export function certaintyForm(hunt: Hunt) {
  const failures = hunt.failures().slice(0, OFFERED_MAX);
  return html`<h2>${lab.since_when_certain}</h2>
    <p>${failures.length === 0 ? words.no_failure : words.certainty_about}</p>
    <ul class="lines">
      ${failures.map(
        (it) => html`<li>
          <button @click=${() => hunt.weigh(it)}><span>${seconds(it.at.at_us)}</span> ${it.text}</button>
        </li>`,
      )}
    </ul>
    ${failures.length === 0 ? nothing : choices(hunt)}`;
}

export function certaintyVerdict({ state, report, error, failure }: Certainty): string {
  if (state !== "done") {
    return error ?? (state === "running" ? words.weighing : words.unfinished);
  }
  const certain = report?.certain;
  if (!certain || certain.at.events >= failure.at.events) {
    return words.not_certain;
  }
  const isEarliest = certain.at.events === report.points[0]?.at.events && certain.at.events > 0;
  return say(isEarliest ? words.certain_at_least : words.certain, {
    time: seconds(certain.at.at_us),
    tried: count(certain.tried),
  });
}

export function certaintyResult(hunt: Hunt, certainty: Certainty) {
  const { branch, failure, report, keepActions, notices } = certainty;
  const changes = report?.points.filter(({ failed }, at, all) => failed !== all[at - 1]?.failed);
  return html`<h2>${lab.since_when_certain}</h2>
    <p>${labelled(seconds(failure.at.at_us), failure.text)}</p>
    <p class="verdict">${certaintyVerdict(certainty)}</p>
    ${turningPoint(hunt, certainty)}
    <p class="muted">${keepActions ? words.actions_kept : words.actions_left_out}</p>
    ${jobControls(hunt, certainty, () => hunt.weigh(failure, branch))}
    ${choices(hunt)}
    <table class="lines" ?hidden=${!report?.points.length}>
      <caption>${words.curve}</caption>
      <tr><th>${words.from}</th><th>${words.happened_in}</th></tr>
      ${changes?.map(
        ({ at, tried, failed }) => html`<tr>
          <td><button @click=${toStage(() => hunt.goTo(branch, at))}><span>${momentText(at)}</span></button>${happenedAt(notices, at)}</td>
          <td>${say(words.share, { failed: count(failed), tried: count(tried) })}</td>
        </tr>`,
      )}
    </table>`;
}

function turningPoint(hunt: Hunt, { state, report, branch, notices }: Certainty) {
  const at = report?.certain?.at;
  if (state !== "done" || !at) {
    return nothing;
  }
  const what = happenedAt(notices, at);
  return html`${what && html`<p>${say(words.at_that_moment, { what })}</p>`}
    <div class="buttons">
      <button class="primary" @click=${toStage(() => hunt.goTo(branch, at))}>${words.go_there}</button>
    </div>`;
}

function happenedAt(notices: readonly Notice[], at: Moment): string | undefined {
  const notice = notices.find(({ event }) => event === at.events);
  return notice && noticeText(notice);
}

function choices(hunt: Hunt) {
  const { futures, keepActions } = hunt.choices;
  return html`<div class="fields">
    ${numberField(words.futures, futures, { min: 10, max: 1000 }, (futures) => hunt.choose({ futures }))}
    ${checkField(words.keep_actions, keepActions, (keepActions) => hunt.choose({ keepActions }))}
  </div>`;
}
