/** The stage as tables: replicas, messages in flight, cut links, clients. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/table.json" with { type: "json" };
import type { LinkView, ReplicaView, View } from "../../../pkg/raftarium.js";
import { clientName, count, operationText, replicaName, stateName } from "../../base/text/names.js";
import { counted, type Forms, joined, say } from "../../base/text/say.js";
import { configurationOf, standingIn } from "../../base/wasm/membership.js";
import type { Frame } from "../../model/world/frame.js";
import { Part } from "../ui/part.js";
import { panel } from "../ui/styles/panel.css.js";
import { shared } from "../ui/styles/shared.css.js";

/** The maximum number of items in each list of links. Further items are only counted. */
const LINKS_MAX = 60;

export class RaftTable extends Part {
  static override readonly draws = ["shown", "selected"] as const;

  static override styles = [
    shared,
    panel,
    css`
      :host {
        overflow-x: auto;
      }
      raft-messages {
        margin-block-start: 0.75rem;
      }
      td,
      th {
        padding-inline: 0 0.25rem;
      }
      td.state,
      td button {
        overflow-wrap: normal;
      }
      td button {
        min-height: 1.625rem;
        min-width: 0;
        padding: 0 0.375rem;
        font-size: 0.8125rem;
      }
      td.check {
        width: 1.5rem;
        vertical-align: middle;
      }
      @media (pointer: coarse) {
        td button {
          min-height: 2.5rem;
        }
        input[type="checkbox"] {
          width: 2.5rem;
          height: 2.5rem;
        }
      }
    `,
  ];

  override render() {
    const { frame } = this.controller.state.shown;
    if (!frame) {
      return nothing;
    }
    return html`${this.#replicas(frame)} ${links(frame.view.cuts, words.cut)}
    ${links(frame.view.clogs, words.clogged)} ${this.#clients(frame)}
    <raft-messages .controller=${this.controller}></raft-messages>`;
  }

  #replicas({ view }: Frame) {
    return html`
      <h2>${words.replicas}</h2>
      <table>
        <thead>
          <tr>
            <td></td>
            <th>${words.name}</th><th>${words.state}</th><th>${words.term}</th><th>${words.log}</th><th>${words.commit}</th><th>${words.applied}</th>
          </tr>
        </thead>
        <tbody>
          ${view.replicas.map((replica) => this.#replica(replica, view))}
        </tbody>
      </table>
    `;
  }

  #replica(replica: ReplicaView, view: View) {
    const { id } = replica;
    const state = stateName(replica, standingIn(configurationOf(view), id));
    const name = replicaName(id);
    const select = (event: Event) => {
      const { checked } = event.target as HTMLInputElement;
      if (checked !== this.controller.state.selected.includes(id)) {
        this.controller.selection.toggle(id);
      }
    };
    return html`<tr>
      <td class="check">
        <input
          type="checkbox"
          ?hidden=${!view.offers.links}
          aria-label=${say(words.select, { name })}
          .checked=${this.controller.state.selected.includes(id)}
          @change=${select}
        />
      </td>
      <td>
        <button aria-label=${say(words.actions_on, { name })} @click=${() => this.controller.selection.openMenu({ kind: "replica", id })}>
          ${name}
        </button>
      </td>
      <td class="state">${state}</td>
      <td class="number">${replica.term}</td>
      <td class="number">${count(replica.log.last_index)}</td>
      <td class="number">${count(replica.commit_index)}</td>
      <td class="number">${count(replica.last_applied)}</td>
    </tr>`;
  }

  #clients({ view }: Frame) {
    return html`
      <h2>${words.clients}</h2>
      <table>
        <thead>
          <tr><th>${words.name}</th><th>${words.leader}</th><th>${words.in_progress}</th><th>${words.waiting}</th></tr>
        </thead>
        <tbody>
          ${view.clients.map(
            (client) => html`<tr>
              <td>
                <button
                  aria-label=${say(words.actions_on_client, { name: clientName(client.id) })}
                  @click=${() => this.controller.selection.openMenu({ kind: "client", id: client.id })}
                >
                  ${clientName(client.id)}
                </button>
                ${client.away ? words.disconnected : nothing}
              </td>
              <td>${client.believed_leader === undefined ? "?" : replicaName(client.believed_leader)}</td>
              <td>${client.current ? operationText(client.current.operation) : "—"}</td>
              <td class="number">${count(client.queued)}</td>
            </tr>`,
          )}
        </tbody>
      </table>
    `;
  }
}

/** Renders a list of faulty links, with each direction as its own item. */
function links(ways: readonly LinkView[], title: Forms) {
  if (ways.length === 0) {
    return nothing;
  }
  const way = ({ from, to }: LinkView) => `${replicaName(from)} → ${replicaName(to)}`;
  return html`
    <h2>${counted(title, ways.length)}</h2>
    <p>${joined("items", ways.slice(0, LINKS_MAX).map(way))}</p>
  `;
}
