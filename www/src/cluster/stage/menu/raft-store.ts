/** A dialog that lists all keys of a replica's store, a page at a time. It follows the running world. */
import { css, html, nothing } from "lit";
import counts from "../../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../../src/text/en/stage-menus.json" with { type: "json" };
import type { PairView, ReplicaView } from "../../../../pkg/raftarium.js";
import { datum, replicaName } from "../../../base/text/names.js";
import { count, counted, say } from "../../../base/text/say.js";
import type { State } from "../../../model/state/state.js";
import { dialogHeader } from "../../ui/dialog.js";
import { Part } from "../../ui/part.js";
import { scrollable } from "../../ui/scrollable.js";
import { dialog } from "../../ui/styles/dialog.css.js";
import { shared } from "../../ui/styles/shared.css.js";

const PAGE_KEYS = 100;
/** A store with more keys than this gets a search field. */
const FEW_KEYS = 10;
/** The largest limit that `Simulation.store` accepts. */
const KEYS_MAX = 65_535;

export class RaftStore extends Part {
  static override properties = {
    replica: { attribute: false },
    closed: { attribute: false },
    sought: { state: true },
    page: { state: true },
  };
  declare replica: number;
  declare closed: () => void;
  declare private sought: string | undefined;
  declare private page: number | undefined;

  static override styles = [
    shared,
    dialog,
    css`
      dialog[open] {
        display: flex;
        flex-direction: column;
        gap: 0.5rem;
        width: min(28rem, 100vw - 2rem);
        max-height: min(36rem, 100dvh - 2rem);
      }
      /* The search field stays in place while the list gets shorter. */
      dialog:has(input) {
        height: 36rem;
      }
      .pairs {
        flex: 1 1 auto;
        min-height: 3rem;
        overflow: auto;
      }
      table {
        table-layout: fixed;
      }
      th:first-child {
        width: 35%;
      }
      td {
        white-space: pre-wrap;
      }
      [aria-disabled="true"] {
        border-color: var(--_line);
        color: var(--_muted);
      }
    `,
  ];

  /** Renders only when the store has changed, because reading thousands of keys takes time. */
  override stateChanged(before: State, after: State): void {
    const [old, now] = [this.#viewIn(before), this.#viewIn(after)];
    if (before.run !== after.run) {
      this.closed();
    } else if (old?.last_applied !== now?.last_applied || old?.status !== now?.status) {
      this.requestUpdate();
    }
  }

  override firstUpdated(): void {
    this.renderRoot.querySelector("dialog")?.showModal();
  }

  override render() {
    const view = this.#viewIn(this.controller.state);
    const replica = replicaName(this.replica);
    const close = () => this.renderRoot.querySelector("dialog")?.close();
    const nothingHeld =
      view?.status === "crashed" ? say(words.store_crashed, { replica }) : words.store_empty;
    // The page's shortcuts must not act on the cluster behind the dialog.
    return html`<dialog aria-labelledby="title" @close=${this.closed} @keydown=${(event: Event) => event.stopPropagation()}>
      ${dialogHeader(say(words.store_title, { replica }), words.close_the_store, close)}
      ${view?.keys ? this.#contents(view) : html`<p>${nothingHeld}</p>`}
    </dialog>`;
  }

  #viewIn({ shown: { frame } }: State): ReplicaView | undefined {
    return frame?.view.replicas.find(({ id }) => id === this.replica);
  }

  #contents({ id, keys, last_applied }: ReplicaView) {
    const { sought = "", page: wanted = 0 } = this;
    const limit = Math.min(sought ? keys : (wanted + 1) * PAGE_KEYS, KEYS_MAX);
    const read = this.controller.state.shown.run?.look((world) => world.store(id, limit)) ?? [];
    const found = read.filter(({ key }) => key.includes(sought));
    const total = sought ? found.length : Math.min(keys, KEYS_MAX);
    const page = Math.max(0, Math.min(wanted, Math.ceil(total / PAGE_KEYS) - 1));
    const pairs = found.slice(page * PAGE_KEYS, (page + 1) * PAGE_KEYS);
    return html`<p class="muted">
        ${say(words.store_applied, { keys: counted(counts.keys, keys), index: count(last_applied) })}
        ${keys > KEYS_MAX ? say(words.store_cut, { count: count(KEYS_MAX) }) : nothing}
      </p>
      ${keys > FEW_KEYS || sought ? html`<input type="search" aria-label=${words.find_a_key} placeholder=${words.find_a_key} autocapitalize="off" .value=${sought} @input=${this.#seek} />` : nothing}
      <div class="pairs" ${scrollable()}>${total > 0 ? table(pairs) : words.no_such_key}</div>
      ${total > PAGE_KEYS ? this.#pager(page, total) : nothing}`;
  }

  #pager(page: number, total: number) {
    const last = Math.min((page + 1) * PAGE_KEYS, total);
    const button = (label: string, to: number, exists: boolean) =>
      html`<button aria-disabled=${!exists} @click=${() => exists && this.#turnTo(to)}>${label}</button>`;
    return html`<div class="buttons">
      ${button(words.previous_keys, page - 1, page > 0)}
      ${say(words.keys_shown, { first: count(page * PAGE_KEYS + 1), last: count(last), total: count(total) })}
      ${button(words.next_keys, page + 1, last < total)}
    </div>`;
  }

  #seek({ target }: Event) {
    this.sought = (target as HTMLInputElement).value;
    this.#turnTo(0);
  }

  #turnTo(page: number) {
    this.page = page;
    this.renderRoot.querySelector(".pairs")?.scrollTo(0, 0);
  }
}

function table(pairs: readonly PairView[]) {
  return html`<table>
    <thead><tr><th>${words.key_heading}</th><th>${words.value_heading}</th></tr></thead>
    <tbody class="mono">
      ${pairs.map(({ key, value }) => html`<tr><td>${datum(key)}</td><td>${datum(value)}</td></tr>`)}
    </tbody>
  </table>`;
}
