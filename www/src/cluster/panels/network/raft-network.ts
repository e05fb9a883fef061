/** The panel of a run by hand, which has every move at one press: the replicas' buttons, and the waiting messages. */
import { type CSSResultGroup, css, html, nothing } from "lit";
import actions from "../../../../../src/text/en/actions.json" with { type: "json" };
import words from "../../../../../src/text/en/by-hand.json" with { type: "json" };
import menuWords from "../../../../../src/text/en/stage-menus.json" with { type: "json" };
import type { Action, ClientView, ReplicaView, View } from "../../../../pkg/raftarium.js";
import { clientName, replicaName, sentenceCase, stateName } from "../../../base/text/names.js";
import { say, worded } from "../../../base/text/say.js";
import { configurationOf, standingIn } from "../../../base/wasm/membership.js";
import { COMMANDS } from "../../../model/commands.js";
import type { State } from "../../../model/state/state.js";
import { formBeside } from "../../ui/cluster-root.js";
import { Part } from "../../ui/part.js";
import { RovingRows } from "../../ui/roving-rows.js";
import { shared } from "../../ui/styles/shared.css.js";
import { COLUMN, PHONE } from "../../ui/styles/widths.css.js";
import { type Move, moveButton } from "./move-button.js";
import { rowsStyle } from "./rows.css.js";

export class RaftNetwork extends Part {
  static override readonly draws: readonly (keyof State)[] = ["shown"];
  /** True if an action gets a button. By default, all do. */
  protected readonly allows: ((action: Action) => boolean) | undefined;

  readonly #rows = new RovingRows(this);

  static override styles: CSSResultGroup = [
    shared,
    rowsStyle,
    css`
      :host {
        --_row-margin: 0.5rem;
        overflow: hidden;
        border: 1px solid var(--_line);
        border-radius: 12px;
        background: var(--_surface);
      }
      /* The buttons for all messages come first, and then the replicas, so that no row that comes or goes can move them. */
      section {
        display: grid;
        grid-template: auto auto minmax(5rem, 1fr) / minmax(0, 1fr);
        height: 100%;
      }
      .tools {
        display: flex;
        gap: 0.25rem;
        align-items: center;
        padding: 0.25rem var(--_row-margin);
        border-block-end: 1px solid var(--_line);
      }
      .tools button[aria-disabled="true"],
      .tools button[aria-disabled="true"]:hover:not(:disabled) {
        border-color: var(--_line);
        font-weight: 600;
      }
      .round:not([aria-disabled]) {
        border-color: var(--_accent);
        color: var(--_accent);
      }
      [role="grid"] {
        overflow: auto;
        scrollbar-width: thin;
      }
      raft-messages {
        min-width: 0;
      }
      /* A state that wrapped would make its row taller. */
      .replica small {
        display: block;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      .replica .subject {
        line-height: 1.1;
      }
      .timer {
        min-width: 5.875rem;
      }
      .power {
        min-width: 4.75rem;
      }
      @container ${COLUMN} {
        section {
          grid-template: auto minmax(0, 1fr) / 50% minmax(0, 1fr);
        }
        [role="grid"] {
          grid-area: 1 / 1 / 3;
          border-inline-end: 1px solid var(--_line);
        }
      }
      /* A column for each replica leaves room for the messages. The picture shows the roles and the terms. */
      @container ${PHONE} {
        :host {
          --_content-wrap: normal;
          --_row-margin: 0.25rem;
          --_button-padding: 0.3125rem;
          --_target: 2.125rem;
        }
        [role="grid"] {
          display: grid;
          grid-template-columns: repeat(auto-fill, minmax(4.125rem, 1fr));
          align-content: start;
          padding-inline: 0.125rem;
          border-block-end: 1px solid var(--_line);
        }
        [role="row"] {
          grid-column: 1 / -1;
          border: 0;
        }
        .replica,
        .replica .buttons {
          flex-direction: column;
          align-items: stretch;
          gap: 0.125rem;
        }
        .replica {
          grid-column: auto;
          padding-inline: 0.125rem;
          text-align: center;
        }
        .replica small {
          position: absolute;
          clip-path: inset(50%);
          width: 1px;
        }
        /* The focus must not go to a button below the picture, which stays in view. */
        button {
          scroll-margin-block-start: var(--_covered-height, 0px);
        }
        .tools button {
          padding-inline: 0.625rem;
        }
        .replica button {
          min-width: 0;
          min-height: 2rem;
          padding: 0;
          font-size: 0.71875rem;
          letter-spacing: -0.02em;
        }
      }
    `,
  ];

  override render(): unknown {
    const { frame } = this.controller.state.shown;
    if (!frame) {
      return nothing;
    }
    const { view } = frame;
    const waiting = view.clients.filter(({ current, away }) => current && !away);
    const undo = {
      label: COMMANDS.undo.label(),
      about: sentenceCase(COMMANDS.undo.help()),
      repeats: true,
      make: this.undo(),
    };
    const round = this.#move(words.deliver_all, actions.deliver_all_what, { deliver_all: {} });
    const dropAll = this.#move(words.drop_all, actions.drop_all_what, { drop_all: {} });
    return html`<section aria-label=${words.panel}>
      <div class="tools">
        ${moveButton(undo, "undo")}${round ? moveButton({ ...round, repeats: true }, "round") : nothing}${dropAll ? moveButton(dropAll) : nothing}${this.aside()}
      </div>
      <div role="grid" tabindex="-1" aria-label=${words.replicas} @keydown=${this.#rows.keyPressed} @focusin=${this.#rows.focused}>
        ${view.replicas.map((replica) => this.#replica(replica, view))} ${waiting.map((client) => this.#client(client))}
      </div>
      <raft-messages .controller=${this.controller} .allows=${this.allows}></raft-messages>
    </section>`;
  }

  /** Renders a remark beside the buttons for all messages. */
  protected aside(): unknown {
    return nothing;
  }

  /** Returns the function that takes back the last move, if there is one. */
  protected undo(): Move["make"] {
    const { controller } = this;
    return COMMANDS.undo.enabled(controller.state) ? () => controller.undo() : undefined;
  }

  protected put(replica: number): void {
    (formBeside(this) ?? this.controller.requests).putHere(replica);
  }

  #replica(replica: ReplicaView, view: View) {
    const { id, role, status, term } = replica;
    const name = replicaName(id);
    const it = { replica: id };
    const state = stateName(replica, standingIn(configurationOf(view), id));
    const timer =
      role === "leader" && status === "running"
        ? this.#button(name, words.heartbeat, actions.heartbeat_what, { heartbeat: it }, "timer")
        : this.#button(name, words.time_out, actions.time_out_what, { time_out: it }, "timer");
    const request = { request: { operation: { get: { key: "x" } } } };
    const put = this.#button(name, menuWords.request, menuWords.request_what, request, "", () =>
      this.put(id),
    );
    const power =
      status === "crashed"
        ? this.#button(name, actions.restart_line, actions.restart_what, { restart: it }, "power")
        : this.#button(name, actions.crash_line, actions.crash_what, { crash: it }, "power");
    return row("replica", name, say(words.in_term, { state, term }), [timer, put, power]);
  }

  #client({ id }: ClientView) {
    const name = sentenceCase(clientName(id));
    const wake = this.#button(
      name,
      words.time_out,
      actions.wake_what,
      { wake: { client: id } },
      "timer",
    );
    return wake === nothing ? nothing : row("client", name, words.awaits_answer, [wake]);
  }

  #button(
    replica: string,
    label: string,
    what: string,
    action: Action,
    kind: string,
    make?: () => unknown,
  ) {
    const move = this.#move(label, what, action, make);
    const name = say(words.of_replica, { move: label, replica });
    return move ? moveButton({ ...move, name }, kind) : nothing;
  }

  /** Returns a move, unless it gets no button. */
  #move(
    label: string,
    what: string,
    action: Action,
    make = (): unknown => this.controller.attempt(action),
  ): Move | undefined {
    if (this.allows?.(action) === false) {
      return undefined;
    }
    const refusal = this.controller.state.shown.run?.look((world) => world.refusal(action));
    const about = refusal ? sentenceCase(worded(refusal)) : what;
    return { label, about, make: refusal ? undefined : make };
  }
}

function row(kind: string, name: string, state: string, buttons: readonly unknown[]) {
  return html`<div role="row" class=${kind}>
    <div role="rowheader" class="subject"><b>${name}</b> <small>${state}</small></div>
    <div role="gridcell" class="buttons">${buttons}</div>
  </div>`;
}
