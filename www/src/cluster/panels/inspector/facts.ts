/** The inspector's views of the whole cluster, of a link and of a client. */
import { html, nothing, type TemplateResult } from "lit";
import counts from "../../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import type { LinkView, MembershipView, View } from "../../../../pkg/raftarium.js";
import { diskFaultText, violationText } from "../../../base/text/events/violations.js";
import { bugsAmong } from "../../../base/text/flaws.js";
import { messageText } from "../../../base/text/messages.js";
import {
  count,
  duration,
  listed,
  membershipText,
  operationText,
  readsText,
  replicaName,
} from "../../../base/text/names.js";
import { counted, joined, say } from "../../../base/text/say.js";
import { readMessages } from "../../../base/wasm/in-flight.js";
import { configurationOf, halvesOf, isJoint } from "../../../base/wasm/membership.js";
import { PERSON } from "../../../base/wasm/person.js";
import { furtherBugs } from "../../../base/wasm/rules.js";
import type { Frame } from "../../../model/world/frame.js";
import type { RunningWorld } from "../../../model/world/running-world.js";

/** A line of a list of facts: a name and its value. */
export function fact(name: string, value: unknown) {
  return html`<dt>${name}</dt>
    <dd>${value}</dd>`;
}

export function clusterFacts({ view }: Frame, run: RunningWorld, why: TemplateResult) {
  const { counters, leader, violation, broken } = view;
  const membership = configurationOf(view);
  const bugs = [...bugsAmong(view.flaws, run), ...furtherBugs(view).map(({ name }) => name)];
  const fault = diskFaultText(view);
  const timing = { ...run.scenario.timing, ...view.timing };
  const ticks = (number: number) => duration(number * timing.tick_us);
  return html`
    <h2>${words.the_cluster}</h2>
    <p class="muted">${words.click_something}</p>
    ${why}
    ${violation ? html`<p role="alert">${violationText(violation)}</p>` : nothing}
    ${broken.map((it) => html`<p>${say(words.went_on, { violation: violationText(it) })}</p>`)}
    ${fault ? html`<p>${fault}</p>` : nothing}
    <dl>
      ${bugs.length === 0 ? nothing : fact(words.bug_on_purpose, html`<strong>${joined("items", bugs)}</strong>`)}
      ${counters.stale_reads > 0 ? fact(words.stale_reads, html`<strong>${count(counters.stale_reads)}</strong>`) : nothing}
      ${fact(words.leader, leader === undefined ? words.none : replicaName(leader))}
      ${fact(words.replicas, count(view.replicas.length))}
      ${membership ? fact(words.membership, membershipText(membership)) : nothing}
      ${membership ? fact(words.majority_name, majorityText(membership, view)) : nothing}
      ${fact(words.reads, readsText(view.protocol.reads ?? { log: {} }))}
      ${fact(
        words.election_timeout,
        say(words.from_to, {
          min: ticks(timing.election_timeout_ticks_min),
          max: ticks(timing.election_timeout_ticks_max),
        }),
      )}
      ${fact(words.heartbeat, say(words.every, { ticks: ticks(timing.heartbeat_ticks) }))}
      ${timing.retry_ticks ? fact(words.asks_again, say(words.after, { ticks: ticks(timing.retry_ticks) })) : nothing}
      ${fact(words.digest, html`<span class="mono">${run.look((world) => world.digest())}</span>`)}
    </dl>
    <details>
      <summary>
        ${words.counters} <span class="muted">${words.counters_about}</span>
      </summary>
      <dl>
        ${fact(words.elections_won, count(counters.elections_won))}
        ${fact(words.entries_committed, count(counters.committed_entries))}
        ${fact(words.operations_answered, count(counters.answered_operations))}
        ${fact(words.snapshots_taken, count(counters.snapshots_taken))}
        ${fact(words.snapshots_received, count(counters.snapshots_installed))}
        ${fact(words.handovers_begun, count(counters.transfers))}
        ${fact(words.sessions_renewed, count(counters.sessions_renewed))}
        ${fact(words.messages_between_replicas, count(counters.replica_messages))}
        ${fact(words.messages_with_clients, count(counters.client_messages))}
        ${fact(words.messages_lost, count(counters.lost_messages))}
      </dl>
    </details>
  `;
}

/** Describes how many voters make a majority, and how many are running. */
function majorityText(membership: MembershipView, { replicas }: View): string {
  const runs = (id: number) => replicas[id - 1]?.status === "running";
  const halves = halvesOf(membership).map(({ name, voters, needed }) => {
    const majority = say(words.majority, {
      needed,
      count: voters.length,
      running: voters.filter(runs).length,
    });
    if (!isJoint(membership)) {
      return majority;
    }
    return name === "old" ? say(words.old_half, { majority }) : say(words.new_half, { majority });
  });
  return joined("clauses", halves);
}

export function linkFacts(a: number, b: number, { view, messages }: Frame) {
  const way = (from: number, to: number) => {
    const isHere = (link: LinkView) => link.from === from && link.to === to;
    const signs = [
      view.cuts.some(isHere) ? words.cut : "",
      view.clogs.some(isHere) ? words.clogged : "",
    ];
    const state = listed(signs.filter(Boolean)) || words.works;
    return fact(`${replicaName(from)} → ${replicaName(to)}`, state);
  };
  const onTheWay = readMessages(messages, Number.POSITIVE_INFINITY).filter(
    ({ from, to }) => (from === a && to === b) || (from === b && to === a),
  );
  return html`
    <h2>${say(words.link_between_and, { a: replicaName(a), b: replicaName(b) })}</h2>
    <dl>${way(a, b)} ${way(b, a)}</dl>
    <h3>${say(words.messages_on_the_way, { messages: counted(counts.messages, onTheWay.length) })}</h3>
    <ul>
      ${onTheWay.slice(0, 20).map((message) => html`<li>${messageText(message)}</li>`)}
    </ul>
  `;
}

export function clientFacts(id: number, { view, nowUs }: Frame, why: TemplateResult) {
  const client = view.clients.find((other) => other.id === id);
  if (!client) {
    return nothing;
  }
  const { current } = client;
  return html`
    <h2>${id === PERSON ? say(words.client_you, { id }) : say(words.client_name, { id })}</h2>
    ${why}
    <dl>
      ${client.away ? fact(words.connection, words.disconnected) : nothing}
      ${fact(
        words.believed_leader,
        client.believed_leader === undefined ? words.none : replicaName(client.believed_leader),
      )}
      ${fact(words.operations_waiting, count(client.queued))}
      ${
        current
          ? html`
              ${fact(words.in_progress, operationText(current.operation))}
              ${fact(words.sequence_number, current.sequence)}
              ${fact(words.waiting_for, duration(Math.max(0, Math.floor(nowUs) - current.since_us)))}
              ${fact(words.sent, counted(counts.times, current.attempts))}
              ${fact(
                words.last_sent_to,
                current.asked === undefined ? words.asks_none : replicaName(current.asked),
              )}
            `
          : fact(words.in_progress, words.none)
      }
    </dl>
  `;
}
