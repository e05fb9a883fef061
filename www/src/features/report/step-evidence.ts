/** The drawer for one of the failure's steps: its clue, its message in full, and its replica's prints from then on. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/report.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import { withCode } from "./code-spans.js";
import { cluesOfStep } from "./model/clues.js";
import { fateText } from "./model/descriptions.js";
import type { Lanes } from "./model/lanes.js";
import type { Message, Run, Step } from "./run.js";

const LINES_MAX = 20;
/** A program may print a message this long before it sends it. */
const SENDING_US = 1000;

export function stepEvidence(lanes: Lanes, place: number) {
  const step = lanes.run.failure?.steps[place];
  if (!step) {
    return nothing;
  }
  const message = messageOf(lanes, step);
  // A client prints nothing, so its step shows the replica at the other end of the message.
  const node = [step.lane, message?.to, message?.from].find(
    (lane) => lane !== undefined && lane < lanes.nodes.length,
  );
  const fromUs = Math.max(0, step.at_us - (node === message?.from ? SENDING_US : 0));
  return html`<div class="drawer evidence">
    ${cluesAt(lanes.run, place)}
    <div tabindex="0">${message ? quoted(lanes, message) : html`<p class="muted">${words.step_without_message}</p>`}</div>
    ${node === undefined ? nothing : html`<div tabindex="0">${prints(lanes, node, fromUs)}</div>`}
  </div>`;
}

/** Renders the clues that describe a step, and the first advice. In the text column, a long verdict pushes them out of sight. */
function cluesAt(run: Run, place: number) {
  const own = cluesOfStep(run, place);
  if (own.length === 0) {
    return nothing;
  }
  const first = run.failure?.advice?.[0];
  return html`<section class="at-clue" tabindex="0">
    ${own.map((hint) => html`<p><b>${words.clue}</b> ${withCode(hint)}</p>`)}
    ${first && html`<p><b>${words.check_first}</b> ${withCode(first)}</p>`}
  </section>`;
}

/** Returns the message that a step names, or else the one that its lane received or sent at that moment. */
function messageOf(lanes: Lanes, { message, lane = -1, at_us }: Step): Message | undefined {
  if (message !== undefined) {
    return lanes.run.messages[message];
  }
  const { received, sent } = lanes.of(lane);
  return (
    received.find(({ arrived_us }) => arrived_us === at_us) ??
    sent.find(({ sent_us }) => sent_us === at_us)
  );
}

function quoted(lanes: Lanes, message: Message) {
  const { from, to, kind, sent_us, text } = message;
  return html`<h3>${lanes.name(from)} → ${lanes.name(to)}: ${kind}</h3>
    <p class="muted">${say(words.sent, { time: lanes.time(sent_us), fate: fateText(lanes, message) })}</p>
    <pre class="mono">${text}</pre>`;
}

function prints(lanes: Lanes, node: number, fromUs: number) {
  const lines = lanes.run.lines.filter(({ lane, at_us }) => lane === node && at_us >= fromUs);
  const moment = { name: lanes.name(node), time: lanes.time(fromUs) };
  if (lines.length === 0) {
    return html`<p class="muted">${say(words.no_prints_from, moment)}</p>`;
  }
  return html`<h3>${say(words.prints_from, moment)}</h3>
    ${lines.slice(0, LINES_MAX).map(({ at_us, text }) => html`<pre class="mono"><span class="muted">${lanes.time(at_us)}</span> ${text}</pre>`)}`;
}
