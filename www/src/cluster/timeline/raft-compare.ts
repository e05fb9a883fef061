/**
 * A dialog that compares two branches side by side. It shows where they first differ, each
 * replica's term, role, log and store, and the answers that clients received.
 */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/comparison.json" with { type: "json" };
import type {
  ComparedAnswer,
  ComparedReplica,
  Comparison,
  EntryView,
  Side,
} from "../../../pkg/raftarium.js";
import { actionPhrase, branchNameOf, momentText } from "../../base/text/branches.js";
import { violationText } from "../../base/text/events/violations.js";
import {
  answerText,
  clientName,
  count,
  datum,
  operationText,
  remarked,
  replicaName,
  seconds,
  stateName,
} from "../../base/text/names.js";
import { counted, say, shown } from "../../base/text/say.js";
import { standingIn } from "../../base/wasm/membership.js";
import { dialogHeader } from "../ui/dialog.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { shared } from "../ui/styles/shared.css.js";

/** The maximum number of entries that are shown of each log. */
const ENTRIES_MAX = 16;

export class RaftCompare extends Part {
  static override readonly draws = ["comparison", "branches"] as const;

  static override styles = [
    shared,
    dialog,
    css`
      dialog {
        width: min(64rem, calc(100vw - 1rem));
        max-height: calc(100dvh - 1rem);
        overscroll-behavior: contain;
        padding: 0.75rem 1rem 1rem;
        box-shadow: 0 12px 40px rgb(0 0 0 / 30%);
      }
      h3 {
        margin-block: 0.875rem 0.25rem;
      }
      table {
        table-layout: fixed;
      }
      col:first-child {
        width: 5rem;
      }
      .differs {
        background: var(--_tint);
      }
      .differs::before {
        content: "≠ ";
        font-weight: 650;
      }
      .log {
        display: flex;
        flex-wrap: wrap;
        gap: 2px;
        font-variant-numeric: tabular-nums;
      }
      .log span {
        min-width: 1.5rem;
        padding: 0 0.25rem;
        border: 1px solid var(--_edge);
        border-radius: 3px;
        font-size: 0.75rem;
        text-align: center;
      }
      .log .other {
        border: 2px solid var(--_danger);
        font-weight: 650;
      }
      .log small {
        align-self: center;
        color: var(--_muted);
      }
      .bidi {
        unicode-bidi: isolate;
      }
      progress {
        width: 100%;
        accent-color: var(--_accent);
      }
      @container (max-width: 36rem) {
        dialog {
          padding-inline: 0.5rem;
        }
        col:first-child {
          width: 4rem;
        }
      }
    `,
  ];

  override updated(): void {
    const dialog = this.renderRoot.querySelector("dialog");
    const wanted = this.controller.state.comparison !== undefined;
    if (dialog && dialog.open !== wanted) {
      wanted ? dialog.showModal() : dialog.close();
    }
  }

  override render() {
    const { comparison, branches } = this.controller.state;
    const a = branchNameOf(branches, comparison?.a ?? 0);
    const b = branchNameOf(branches, comparison?.b ?? 0);
    const close = () => this.controller.time.closeComparison();
    return html`<dialog aria-labelledby="title" @close=${close}>
      ${
        comparison
          ? html`${dialogHeader(words.two_branches, words.close_the_comparison, close)}
              ${comparison.result ? this.#result(comparison.result, a, b) : this.#progress(comparison)}`
          : html`<h2 id="title" hidden></h2>`
      }
    </dialog>`;
  }

  #progress({ replayed, left }: { replayed: number; left: number }) {
    return html`<p role="status">${words.repeating}</p>
      <progress aria-label=${words.repeated} max=${replayed + left || 1} value=${replayed}></progress>`;
  }

  #result(result: Comparison, a: string, b: string) {
    const { sides, differ_after: after, first } = result;
    const [left, right] = sides;
    return html`
      <p>
        ${
          after === undefined
            ? words.the_same_so_far
            : shown(words.the_same_up_to, {
                moment: momentText(after),
                a: html`<b class="bidi">${a}</b>`,
                does_a: actionPhrase(first[0]),
                b: html`<b class="bidi">${b}</b>`,
                does_b: actionPhrase(first[1]),
              })
        }
      </p>
      <table>
        ${COLUMNS}
        <thead>
          <tr>
            <th scope="col"><span class="unseen">${words.what}</span></th>
            <th scope="col" class="bidi">${a}</th>
            <th scope="col" class="bidi">${b}</th>
          </tr>
        </thead>
        <tbody>
          ${line(words.at, momentText(left.now), momentText(right.now))}
          ${line(words.leader, leaderText(left), leaderText(right))}
          ${line(words.elected, count(left.counters.elections_won), count(right.counters.elections_won))}
          ${
            left.violation || right.violation
              ? line(words.broken, brokenText(left), brokenText(right))
              : nothing
          }
        </tbody>
      </table>
      ${result.replicas.map((replica) => replicaSection(replica, a, b))}
      <h3>${words.answers}</h3>
      ${answersSection(result, a, b)}
      <p class="muted">${say(words.digests, { a: left.digest.slice(0, 8), b: right.digest.slice(0, 8) })}</p>
    `;
  }
}

/** The columns of the comparison: a narrow one for labels, and two equal ones for the branches. */
const COLUMNS = html`<colgroup><col /><col /><col /></colgroup>`;

function line(name: string, a: string, b: string) {
  const kind = a === b ? "" : "differs";
  return html`<tr>
    <th scope="row">${name}</th>
    <td class=${kind}>${a}</td>
    <td class=${kind}>${b}</td>
  </tr>`;
}

function leaderText({ leader }: Side): string {
  return leader === undefined ? words.none : replicaName(leader);
}

function brokenText({ violation }: Side): string {
  return violation ? violationText(violation) : words.nothing;
}

function replicaSection({ id, a, b, ...rest }: ComparedReplica, left: string, right: string) {
  const { log_differs_at: from, log_a, log_b, store, store_more: more } = rest;
  const state = (replica: ComparedReplica["a"]) =>
    stateName(replica, standingIn(replica.membership, id));
  return html`
    <h3>${replicaName(id)}</h3>
    <table aria-label=${replicaName(id)}>
      ${COLUMNS}
      <thead class="unseen">
        <tr><th scope="col">${words.what}</th><th scope="col">${left}</th><th scope="col">${right}</th></tr>
      </thead>
      <tbody>
        ${line(words.role, state(a), state(b))} ${line(words.term, count(a.term), count(b.term))}
        ${line(words.commit, count(a.commit_index), count(b.commit_index))}
        <tr>
          <th scope="row">${words.log}</th>
          <td class=${from === undefined ? "" : "differs"}>${logText(log_a, from, a.log.last_index)}</td>
          <td class=${from === undefined ? "" : "differs"}>${logText(log_b, from, b.log.last_index)}</td>
        </tr>
        ${
          store.length === 0
            ? html`<tr>
                <th scope="row">${words.store}</th>
                <td colspan="2">${words.the_same}</td>
              </tr>`
            : store.map(({ key, a, b }) => line(datum(key), heldText(a), heldText(b)))
        }
        ${more > 0 ? html`<tr><th></th><td colspan="2">${counted(words.other_keys, more)}</td></tr>` : nothing}
      </tbody>
    </table>
  `;
}

/**
 * Renders the index and term of the entries around `from`, the index at which the two logs diverge.
 * If they do not diverge, renders the last entries.
 */
function logText(entries: readonly EntryView[], from: number | undefined, last: number) {
  if (last === 0) {
    return words.empty;
  }
  const start = Math.max(
    0,
    entries.findIndex(({ index }) => from !== undefined && index >= from - 3),
  );
  const shown =
    from === undefined ? entries.slice(-ENTRIES_MAX) : entries.slice(start).slice(0, ENTRIES_MAX);
  return html`<div class="log">
    ${shown.map(
      ({ index, term }) =>
        html`<span class=${from !== undefined && index >= from ? "other" : ""} title=${say(words.entry, { index, term })}
          ><small>${index}:</small> ${term}</span
        >`,
    )}
    <small>${say(words.ends_at, { last: count(last) })}</small>
  </div>`;
}

function answersSection({ told, same, more_told: more }: Comparison, a: string, b: string) {
  if (told.length === 0) {
    return html`<p>${same === 0 ? words.nothing_yet : counted(words.same_answers, same)}</p>`;
  }
  return html`<table>
      <thead>
        <tr>
          <th scope="col">${words.client}</th>
          <th scope="col">${words.asked}</th>
          <th scope="col" class="bidi">${a}</th>
          <th scope="col" class="bidi">${b}</th>
        </tr>
      </thead>
      <tbody>
        ${told.map(
          ({ client, operation, a, b }) => html`<tr>
            <th scope="row">${clientName(client)}</th>
            <td>${operationText(operation)}</td>
            <td class="differs">${outcomeText(a)}</td>
            <td class="differs">${outcomeText(b)}</td>
          </tr>`,
        )}
      </tbody>
    </table>
    <p class="muted">
      ${more > 0 ? counted(words.others_differ, more) : ""} ${counted(words.are_the_same, same)}
    </p>`;
}

function heldText(value: string | undefined): string {
  return value === undefined ? words.not_there : datum(value);
}

function outcomeText(outcome: ComparedAnswer | undefined): string {
  if (!outcome) {
    return words.nothing_told;
  }
  return remarked(
    outcome.answer ? answerText(outcome.answer) : words.gave_up,
    seconds(outcome.at_us),
  );
}
