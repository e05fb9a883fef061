/** Renders the details of a report's selection, with the answers to “Why?”. */
import { html, nothing } from "lit";
import laneWords from "../../../../src/text/en/lanes.json" with { type: "json" };
import words from "../../../../src/text/en/report.json" with { type: "json" };
import { counted, say } from "../../base/text/say.js";
import { backIcon, closeIcon, nextIcon } from "../../cluster/ui/icons.js";
import type { LookAt } from "./drawn.js";
import type { Causes } from "./model/causes.js";
import { fateText, indented, operationDetails, thingText } from "./model/descriptions.js";
import type { Lanes } from "./model/lanes.js";
import { impliedAt, logAt } from "./model/log.js";
import { beside, type Picked } from "./model/things.js";
import { STAGED_MAX } from "./stage.js";
import { command } from "./verdict.js";
import { type Answer, hindrances } from "./why/answer.js";
import { whyEntry } from "./why/entry.js";
import { whyLead } from "./why/lead.js";
import { whyThisVote, whyVote } from "./why/vote.js";

export function inspector(
  lanes: Lanes,
  picked: Picked,
  causes: Causes | undefined,
  lookAt: LookAt,
) {
  const { title, body } = about(lanes, picked, lookAt);
  const name = lanes.name(picked.lane);
  const go = (by: 1 | -1, label: string, icon: unknown) => html`<button class="plain"
    ?hidden=${picked.kind === "seed"} aria-label=${label} title=${label}
    @click=${() => lookAt({ picked: beside(lanes, picked, by) ?? picked })}>${icon}</button>`;
  const many = (side: string) =>
    lanes.run.messages.reduce((sum, it) => sum + Number(causes?.sideOf(it) === side), 0);
  return html`<section class="inspector" aria-label=${words.selected}>
    <div class="head">
      <h3>${title}</h3>
      ${go(-1, say(words.before_on, { name }), backIcon)}
      ${go(1, say(words.after_on, { name }), nextIcon)}
      <button class="plain" aria-label=${words.close} @click=${() => lookAt({ picked: undefined })}>${closeIcon}</button>
    </div>
    <div class="body" tabindex="0">${body}</div>
    ${
      causes &&
      html`<p class="causes">
      <span class="past">${counted(words.past, many("past"))}</span>
      <span class="future">${counted(words.future, many("future"))}</span>
      ${lanes.guesses.messages ? words.causes_guessed : nothing}
    </p>`
    }
  </section>`;
}

function about(lanes: Lanes, picked: Picked, lookAt: LookAt): { title: string; body: unknown } {
  const { run } = lanes;
  const { kind, at, lane, us } = picked;
  const message = kind === "message" && run.messages[at];
  if (message) {
    const vote = whyThisVote(lanes, message);
    return {
      title: `${lanes.name(message.from)} → ${lanes.name(message.to)}: ${message.kind}`,
      body: html`<p>${say(words.sent, { time: lanes.time(message.sent_us), fate: fateText(lanes, message) })}</p>
        ${message.guessed ? html`<p class="muted">${words.message_guessed}</p>` : nothing}
        ${vote && answer(vote, true)}
        <pre class="mono">${indented(message.text)}</pre>`,
    };
  }
  const operation = kind === "operation" && run.operations[at];
  if (operation) {
    return {
      title: thingText(lanes, picked, us),
      body: html`<p>${operationDetails(lanes, operation, at)}</p>`,
    };
  }
  const fault = kind === "fault" && run.faults[at];
  if (fault) {
    const when = say(laneWords.from_until, {
      from: lanes.time(fault.from_us),
      until: lanes.time(fault.until_us),
    });
    const meaning = fault.guessed ? words.fault_guessed : fault.kind === "hold" && words.hold_about;
    return {
      title: thingText(lanes, picked, us),
      body: html`<p>${when}</p>${fault.text}${meaning ? html`<p class="muted">${meaning}</p>` : nothing}`,
    };
  }
  const tried = kind === "seed" && run.campaign[at];
  if (tried) {
    return {
      title: say(words.seed, { seed: tried.seed }),
      body: html`<p>${tried.failure ?? words.no_failure}</p>${tried.again && command(tried.again)}`,
    };
  }
  return {
    title: say(words.name_at, { name: lanes.name(lane), time: lanes.time(us) }),
    body:
      kind === "line"
        ? html`<pre class="mono">${indented(run.lines[at]?.text ?? "")}</pre>`
        : replica(lanes, picked, lookAt),
  };
}

function replica(lanes: Lanes, picked: Picked, lookAt: LookAt) {
  const { at: node, us } = picked;
  if (lanes.run.states.length === 0) {
    return [...hindrances(lanes, [node], us), words.roles_untold].map(
      (text) => html`<p>${text}</p>`,
    );
  }
  const { last } = logAt(lanes, node, us) ?? impliedAt(lanes, node, us).log;
  // Default to the first uncommitted entry, or to the last entry if all are committed.
  const index = picked.index ?? Math.min(last, (lanes.stateAt(node, us)?.commit ?? last) + 1);
  const choose = ({ target }: Event) => {
    const index = (target as HTMLInputElement).valueAsNumber;
    if (Number.isSafeInteger(index) && index > 0) {
      lookAt({ picked: { ...picked, index } });
    }
  };
  const candidacy = lanes
    .of(node)
    .bands.filter(({ role, guessed }) => role === "candidate" && !guessed)
    .findLast((band) => band.term > 0 && band.from_us <= us);
  const voters = lanes.nodes.filter((voter) => voter !== node).slice(0, STAGED_MAX);
  return html`${answer(whyLead(lanes, node, us), !picked.index)}
    ${
      index > 0
        ? html`${answer(whyEntry(lanes, node, index, us), Boolean(picked.index))}
      <label>${words.entry}<input type="number" min="1" .value=${String(index)} @input=${choose} /></label>`
        : nothing
    }
    ${candidacy && voters.map((voter) => answer(whyVote(lanes, candidacy, voter, us), false))}
    ${lanes.of(node).states.length > 0 ? html`<p class="muted">${say(words.derived, { all: lanes.nodes.length })}</p>` : nothing}`;
}

function answer({ question, reasons }: Answer, isOpen: boolean) {
  return html`<details ?open=${isOpen}>
    <summary>${question}</summary>
    <ul class="reasons">${reasons.map((reason) => html`<li>${reason}</li>`)}</ul>
  </details>`;
}
