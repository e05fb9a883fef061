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
import { PHONE } from "../../ui/styles/widths.css.js";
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
      section {
        display: flex;
        flex-direction: var(--_moves-direction, column);
        height: 100%;
      }
      [role="grid"] {
        flex: var(--_replicas-flex, 0 1 auto);
        max-height: var(--_replicas-height, 50%);
        overflow: auto;
        scrollbar-width: thin;
      }
      raft-messages {
        flex: 1 1 0;
        min-width: 0;
        border-inline-start: var(--_moves-divider, 0) solid var(--_line);
      }
      .timer {
        min-width: 5.5rem;
      }
      .power {
        min-width: 4.25rem;
      }
      /* Waiting messages are next to the picture, and the page then scrolls to the replicas. */
      @container ${PHONE} {
        [role="grid"] {
          order: 1;
          max-height: 20rem;
          border-block-start: 1px solid var(--_line);
        }
        raft-messages {
          flex: none;
          height: calc(4.5 * (var(--_target) + 0.5rem));
        }
        raft-messages[empty] {
          order: 2;
        }
        [role="grid"]:has(+ [empty]) {
          border: 0;
        }
        .timer,
        .power {
          min-width: 0;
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
      make: this.undo(),
    };
    return html`<section aria-label=${words.panel}>
      <div role="grid" aria-label=${words.replicas} @keydown=${this.#rows.keyPressed} @focusin=${this.#rows.focused}>
        ${view.replicas.map((replica) => this.#replica(replica, view))} ${waiting.map((client) => this.#client(client))}
      </div>
      <raft-messages .controller=${this.controller} .allows=${this.allows}>${moveButton(undo, "quiet")}</raft-messages>
    </section>`;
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
    return row(name, say(words.in_term, { state, term }), [timer, put, power]);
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
    return wake === nothing ? nothing : row(name, words.awaits_answer, [wake]);
  }

  #button(
    replica: string,
    label: string,
    what: string,
    action: Action,
    kind: string,
    make = (): unknown => this.controller.attempt(action),
  ) {
    if (this.allows?.(action) === false) {
      return nothing;
    }
    const refusal = this.controller.state.shown.run?.look((world) => world.refusal(action));
    const name = say(words.of_replica, { move: label, replica });
    const about = refusal ? sentenceCase(worded(refusal)) : what;
    return moveButton({ label, name, about, make: refusal ? undefined : make }, kind);
  }
}

function row(name: string, state: string, buttons: readonly unknown[]) {
  return html`<div role="row">
    <div role="rowheader"><b>${name}</b> <small>${state}</small></div>
    <div role="gridcell">${buttons}</div>
  </div>`;
}
