/**
 * The inspector's view of a replica: the state from Figure 2 of the Raft paper, with its values.
 */
import { html, nothing, type TemplateResult } from "lit";
import counts from "../../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import type {
  DecisionView,
  DiskView,
  PairView,
  ReplicaDetail,
  ReplicaView,
  View,
} from "../../../../pkg/raftarium.js";
import { decisionText, isBroken } from "../../../base/text/events/decisions.js";
import {
  answerText,
  clientName,
  count,
  datum,
  duration,
  entryText,
  rateText,
  replicaName,
  roleName,
  seconds,
  statusName,
} from "../../../base/text/names.js";
import { counted, joined, say } from "../../../base/text/say.js";
import type { DeepRequired } from "../../../base/wasm/load.js";
import { halvesOf } from "../../../base/wasm/membership.js";
import { comparesLengths } from "../../../base/wasm/rules.js";
import { fact } from "./facts.js";
import { followerFacts } from "./followers.js";
import { agreement, membershipFacts, receivingText } from "./members.js";

/** The state and callbacks for the inspector's expandable sections. */
export interface Parts {
  readonly why: TemplateResult;
  /** The replica's refusal of a vote or of entries, if its term and its log are still as they were then. */
  readonly refusal: DecisionView | undefined;
  /** The index of the first entry that is not committed, or else of the last one. */
  readonly entry: number;
  /** The names of the expanded sections, which are the same for every replica. */
  readonly open: ReadonlySet<string>;
  toggle(part: string, open: boolean): void;
  /** Asks why an entry is committed, or not. */
  ask(index: number): void;
  store(): readonly PairView[];
}

/**
 * Renders a replica: its refusal, its quorum, the answer to “Why?”, and its state. The other sections are
 * collapsed, so that everything fits.
 */
export function replicaFacts(
  detail: ReplicaDetail,
  { now_us: nowUs, protocol, rules }: DeepRequired<View>,
  parts: Parts,
) {
  const { view, timer_ticks: timer, pending_requests: pending, disk } = detail;
  const { refusal } = parts;
  const role = roleName(view.role);
  const receiving = receivingText(view);
  const part = (name: string, gist: unknown, content: () => unknown) => html`<details
    ?open=${parts.open.has(name)}
    @toggle=${(event: Event) => parts.toggle(name, (event.target as HTMLDetailsElement).open)}
  >
    <summary><strong>${name}</strong> <span class="muted">${gist}</span></summary>
    ${parts.open.has(name) ? content() : nothing}
  </details>`;
  return html`
    <h2>
      ${replicaName(view.id)}
      <small>${say(words.state_in_term, { state: view.status === "running" ? role : statusName(view.status), term: view.term })}</small>
    </h2>
    ${refusal ? html`<p class="refusal"><span>${seconds(refusal.at_us)}</span> ${decisionText(refusal.decision, undefined)}</p>` : nothing}
    ${agreement(detail, parts.entry)} ${parts.why}
    ${part(
      words.fields_part,
      "votedFor, commitIndex, …",
      () => html`<dl>
      ${fact("votedFor", view.voted_for === undefined ? words.none : replicaName(view.voted_for))}
      ${fact(words.leader, view.leader === undefined ? words.unknown : replicaName(view.leader))}
      ${fact("commitIndex", say(words.of, { part: count(view.commit_index), whole: count(view.log.last_index) }))}
      ${fact("lastApplied", count(view.last_applied))}
      ${view.status === "running" ? fact(words.clock, clockText(view, nowUs)) : nothing}
      ${
        timer
          ? fact(
              view.role === "leader" ? words.heartbeat_timer : words.election_timer,
              say(words.of_ticks, {
                elapsed: timer.elapsed,
                ticks: counted(counts.ticks, timer.timeout),
              }),
            )
          : nothing
      }
      ${receiving === undefined ? nothing : fact(words.receives_a_snapshot, receiving)}
      ${view.lease_until_us === undefined ? nothing : fact(words.lease, leaseText(view.lease_until_us, nowUs))}
      ${
        view.handing_over_to === undefined
          ? nothing
          : fact(words.handing_over_to, replicaName(view.handing_over_to))
      }
      ${view.waiting_reads > 0 ? fact(words.reads_waiting, count(view.waiting_reads)) : nothing}
      ${view.waiting_requests > 0 ? fact(words.requests_waiting_for_a_leader, count(view.waiting_requests)) : nothing}
      ${pending > 0 ? fact(words.requests_not_answered_yet, pending) : nothing}
    </dl>`,
    )}
    <div class="parts">
    ${
      detail.followers.length > 0
        ? part(words.followers, detail.followers.length, () => followerFacts(detail, protocol))
        : nothing
    }
    ${part(words.log_part, logText(view), () => entries(detail, parts.ask))}
    ${part(words.disk, diskText(view, disk), () => diskFacts(view, disk))}
    ${part(words.store, counted(counts.keys, view.keys), () => pairs(view, parts.store()))}
    ${part(words.client_sessions, count(detail.sessions_open), () => sessions(detail))}
    ${
      view.status === "crashed"
        ? nothing
        : part(words.membership_part, votersText(view), () => membershipFacts(view))
    }
    ${
      detail.decisions.length > 0
        ? part(words.decisions, words.the_latest, () =>
            decisions(detail, comparesLengths(rules, view.id)),
          )
        : nothing
    }
    </div>
  `;
}

function logText({ log, snapshot_index }: ReplicaView): string {
  const kept = log.last_index - snapshot_index;
  const entries = counted(counts.entries, kept);
  return snapshot_index > 0
    ? say(words.after_snapshot, { entries, index: count(snapshot_index) })
    : entries;
}

/**
 * Formats the number of voters. A joint configuration has two numbers, one for each half with its
 * own majority.
 */
function votersText({ membership }: ReplicaView): string {
  const halves = halvesOf(membership).map(({ voters }) => voters.length);
  return halves.length > 1
    ? joined("and", halves.map(count))
    : counted(counts.voters, halves[0] ?? 0);
}

// --- the replica's disk ---

function diskText(view: ReplicaView, { last_index, waiting }: DiskView): string {
  if (view.corrupt) {
    return words.corrupt;
  }
  const at =
    last_index === 0 ? words.no_entry : say(words.up_to_entry, { index: count(last_index) });
  return joined("phrases", [
    at,
    waiting > 0 && say(words.steps_waiting, { steps: counted(counts.steps, waiting) }),
  ]);
}

function diskFacts(view: ReplicaView, disk: DiskView) {
  return html`
    <p class="muted">
      ${words.disk_about}
    </p>
    <dl>
      ${fact("currentTerm", disk.term)}
      ${fact("votedFor", disk.voted_for === undefined ? words.none : replicaName(disk.voted_for))}
      ${fact(words.log, disk.last_index === 0 ? words.empty : say(words.up_to_entry, { index: count(disk.last_index) }))}
      ${view.snapshot_index > 0 ? fact(words.snapshot, say(words.up_to_entry, { index: count(view.snapshot_index) })) : nothing}
      ${fact(words.a_write_takes, disk.write_us_max === 0 ? words.no_time : say(words.up_to, { time: duration(disk.write_us_max) }))}
      ${fact(words.waiting_for_it, disk.waiting === 0 ? words.nothing : joined("phrases", [counted(counts.steps, disk.waiting), view.writing && words.is_writing]))}
    </dl>
  `;
}

// --- the clients' sessions ---

function sessions({ sessions, sessions_open }: ReplicaDetail) {
  if (sessions.length === 0) {
    return html`<p class="muted">${words.no_sessions}</p>`;
  }
  return html`
    <p class="muted">
      ${words.sessions_about}
    </p>
    <table>
      <thead>
        <tr><th>${words.client_column}</th><th>${words.session}</th><th>${words.last_command}</th><th>${words.answer}</th><th>${words.used_at}</th></tr>
      </thead>
      <tbody>
        ${sessions.map(
          ({ client, number, sequence, answer, used_us }) => html`<tr>
            <th scope="row">${clientName(client)}</th>
            <td class="number">${number}</td>
            <td class="number">#${count(sequence)}</td>
            <td>${answerText(answer)}</td>
            <td class="number">${seconds(used_us)}</td>
          </tr>`,
        )}
      </tbody>
    </table>
    ${
      sessions_open > sessions.length
        ? html`<p class="muted">${say(words.and_more, { count: count(sessions_open - sessions.length) })}</p>`
        : nothing
    }
  `;
}

/**
 * Describes the rate of a replica's clock and the time of its next tick, since replicas do not tick
 * together.
 */
function clockText(view: ReplicaView, nowUs: number): string {
  if (view.stalled_until_us !== undefined) {
    return say(words.stalled_until, { time: seconds(view.stalled_until_us) });
  }
  const next = view.next_tick_us;
  const tick =
    next === undefined
      ? ""
      : say(words.ticks_next_in, { time: duration(Math.max(0, next - Math.floor(nowUs))) });
  return joined("phrases", [say(words.runs, { rate: rateText(view.clock_rate_ppm) }), tick]);
}

function leaseText(untilUs: number, nowUs: number): string {
  return untilUs > nowUs
    ? say(words.lease_until, { time: seconds(untilUs), left: duration(untilUs - nowUs) })
    : words.lease_ran_out;
}

function decisions({ decisions }: ReplicaDetail, byLength: boolean) {
  return html`
    <ul class="decisions">
      ${decisions
        .map(
          ({ at_us, decision }, place) =>
            html`<li class=${isBroken(decision) ? "broken" : ""}><span>${seconds(at_us)}</span> ${decisionText(decision, decisions[place + 1]?.decision, byLength)}</li>`,
        )
        .toReversed()}
    </ul>
  `;
}

function entries({ view, entries }: ReplicaDetail, ask: (index: number) => void) {
  if (entries.length === 0) {
    const gone =
      view.snapshot_index > 0
        ? say(words.all_in_snapshot, { index: count(view.snapshot_index) })
        : words.is_empty;
    return html`<p class="muted">${gone}</p>`;
  }
  const more = view.log.last_index - entries.length;
  return html`
    ${more > 0 ? html`<p class="muted">${say(words.the_last_of, { part: entries.length, whole: count(view.log.last_index) })}</p>` : nothing}
    <table>
      <thead>
        <tr><th>${words.index}</th><th>${words.term}</th><th>${words.command}</th><th>${words.state}</th></tr>
      </thead>
      <tbody>
        ${entries.toReversed().map(
          (entry) => html`<tr class=${entry.index > view.commit_index ? "uncommitted" : ""}>
            <td class="number">
              <button class="why" title=${words.why_committed_or_not} @click=${() => ask(entry.index)}>
                ${entry.index}
              </button>
            </td>
            <td class="number">${entry.term}</td>
            <td>
              ${entryText(entry)}
              ${
                entry.command
                  ? html`<span class="muted">(${clientName(entry.command.client)} #${entry.command.sequence})</span>`
                  : nothing
              }
            </td>
            <td class="state">${entryState(entry.index, view)}</td>
          </tr>`,
        )}
      </tbody>
    </table>
  `;
}

function entryState(index: number, view: ReplicaView): string {
  if (index <= view.last_applied) {
    return words.applied;
  }
  if (index <= view.commit_index) {
    return words.committed;
  }
  return index <= view.durable_index ? words.on_disk : words.in_memory;
}

function pairs(view: ReplicaView, store: readonly PairView[]) {
  return html`
    ${
      store.length === 0
        ? html`<p class="muted">${words.is_empty}</p>`
        : html`<table>
            <thead>
              <tr><th>${words.key}</th><th>${words.value}</th></tr>
            </thead>
            <tbody>
              ${store.map(
                ({ key, value }) => html`<tr>
                  <td class="mono">${datum(key)}</td>
                  <td class="mono">${datum(value)}</td>
                </tr>`,
              )}
            </tbody>
          </table>`
    }
    ${view.keys > store.length ? html`<p class="muted">${say(words.and_more, { count: counted(counts.keys, view.keys - store.length) })}</p>` : nothing}
  `;
}
