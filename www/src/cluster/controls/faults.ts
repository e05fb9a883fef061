/**
 * The buttons that crash the leader and cut it off, and those that repair the damage. Each button keeps its
 * place whatever the cluster does, so a second press never lands on another action.
 */
import { css, html } from "lit";
import actions from "../../../../src/text/en/actions.json" with { type: "json" };
import words from "../../../../src/text/en/form.json" with { type: "json" };
import type { Action, View } from "../../../pkg/raftarium.js";
import { replicaActions } from "../../base/text/action-menus.js";
import { replicaName } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { COMMANDS } from "../../model/commands.js";
import { showsReplay } from "../../model/run/shown.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";

interface Choice {
  readonly label: string;
  /** The label for screen readers, if the visible one is shortened. */
  readonly name?: string;
  readonly about: string;
  /** The button's action, or `undefined` if there is nothing to act on. */
  readonly action: Action | undefined;
}

export class RaftFaults extends Part {
  static override readonly draws = ["run", "frame", "seeking", "shown"] as const;

  static override styles = [
    shared,
    css`
      div {
        display: grid;
        grid-template-columns: repeat(3, minmax(0, 5fr)) minmax(0, 3fr);
        gap: 0.25rem;
      }
      button {
        padding: 0;
        font-weight: 650;
        line-height: 1.1;
      }
      button.fault {
        border-color: currentColor;
        color: var(--_danger);
      }
      button.fault:hover:not(:disabled) {
        border-color: currentColor;
        background: color-mix(in srgb, currentColor 8%, transparent);
      }
      div button[aria-disabled="true"],
      div button[aria-disabled="true"]:hover:not(:disabled) {
        border-color: var(--_line);
        background: none;
        color: var(--_muted);
        font-weight: 400;
        cursor: default;
      }
      @media (forced-colors: active) {
        div button[aria-disabled="true"] {
          color: GrayText;
        }
      }
    `,
  ];

  override render() {
    const { state } = this.controller;
    // The buttons act on the present, whose leader a replay may not show.
    const view = showsReplay(state) ? undefined : state.frame?.view;
    // The repair is offered for one replica at a time. A corrupt disk can't be restarted.
    const crashed = view?.replicas.find(({ status, corrupt }) => status === "crashed" && !corrupt);
    return html`<div role="group" aria-label=${words.faults} @keydown=${ignoreRepeat}>
      ${this.#button(onReplica("crash", view, view?.leader), "fault")}
      ${this.#button(onReplica("isolate", view, view?.leader), "fault")}
      ${this.#button(onReplica("restart", view, crashed?.id), "repair")}
      ${this.#button(healing(view), "repair")}
    </div>`;
  }

  #button({ label, name = label, about, action }: Choice, kind: "fault" | "repair") {
    const { run, seeking } = this.controller.state;
    const isPossible =
      action !== undefined && !seeking && !run?.look((world) => world.refusal(action));
    const press = ({ detail: clicks }: MouseEvent) => {
      // By the second click of a double click, the button may name another replica.
      if (isPossible && clicks <= 1) {
        this.controller.attempt(action);
      }
    };
    // A button with the attribute `disabled` would lose the focus.
    return html`<button class=${kind} aria-label=${name} title=${about} aria-disabled=${!isPossible} @click=${press}>${label}</button>`;
  }
}

/** Returns an action of a replica's menu. Without a replica, the label is only the verb. */
function onReplica(
  verb: "crash" | "isolate" | "restart",
  view: View | undefined,
  id: number | undefined,
): Choice {
  const replica = view?.replicas.find((replica) => replica.id === id);
  const about = words[`${verb}_about`];
  if (!view || !replica) {
    return { label: actions[`${verb}_line`], about, action: undefined };
  }
  return {
    label: say(words[`${verb}_button`], { replica: replicaName(replica.id) }),
    about,
    action: replicaActions(replica, view, []).find(({ action }) => verb in action)?.action,
  };
}

function healing(view: View | undefined): Choice {
  const hasBadLinks = view !== undefined && view.cuts.length + view.clogs.length > 0;
  return {
    label: actions.heal_verb,
    name: COMMANDS.healAll.label(),
    about: COMMANDS.healAll.label(),
    action: hasBadLinks ? { heal_all: {} } : undefined,
  };
}

/** Keeps a held Enter key from crashing one leader after another. */
function ignoreRepeat(event: KeyboardEvent): void {
  if (event.repeat && event.key === "Enter") {
    event.preventDefault();
  }
}
