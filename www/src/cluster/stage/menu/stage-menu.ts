/** Connects the stage to the open action menu, and to the dialog with a replica's keys. */
import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../../src/text/en/stage-menus.json" with { type: "json" };
import { COMMANDS, type Command } from "../../../model/commands.js";
import type { Disc, Rect } from "../../../picture/paint/layout.js";
import type { Stage } from "../../../picture/paint/stage.js";
import { type Subject, subjectKey } from "../../../picture/scene/subject.js";
import { clusterRoot, formBeside } from "../../ui/cluster-root.js";
import { hasModifier, shortcutKey } from "../../ui/keys.js";
import { choose, type MenuItem, menuFor } from "../menu-items.js";
import type { Opener } from "../raft-action-menu.js";
import type { RaftStage } from "../raft-stage.js";
import type { Surroundings } from "./placing.js";
import { menuVariables } from "./variable-list.js";

/** Selects the parts that play and step. A narrow element has the clock's menu and the narrator's switch in the menu “…”. */
const TIME_CONTROLS = "raft-transport, raft-more-menu";
/** The commands whose keys also work while the variables have the focus. */
const TIME_COMMANDS: readonly Command[] = [
  COMMANDS.play,
  COMMANDS.step,
  COMMANDS.stepOverTicks,
  COMMANDS.eventBack,
];

export class StageMenu {
  readonly #host: RaftStage;
  /** The replica whose keys are listed, and the function that returns the focus afterwards. */
  #listed: { readonly id: number; readonly refocus: () => void } | undefined;

  constructor(host: RaftStage) {
    this.#host = host;
  }

  render(stage: Stage | undefined) {
    return html`${stage && this.#menu(stage)}${this.#store()}`;
  }

  /** Opens the table of a replica's keys. */
  listKeys(id: number, refocus: () => void): void {
    this.#listed = { id, refocus };
    this.#host.requestUpdate();
  }

  /** Closes the menu if a press is outside it. The variables stay open while the user steps or plays. */
  pressed(event: Event): void {
    const menu = this.#element;
    if (!menu) {
      return;
    }
    const controls = clusterRoot(this.#host)?.querySelectorAll(TIME_CONTROLS) ?? [];
    const inside = menu.showsVariables ? [menu, ...controls] : [menu];
    if (!inside.some((part) => event.composedPath().includes(part))) {
      this.#host.controller.selection.closeMenu();
    }
  }

  /** Treats a click by a key as a press, because the variables stay open when the focus leaves them. */
  readonly clicked = (event: MouseEvent) => {
    if (event.detail === 0 && this.#element?.showsVariables) {
      this.pressed(event);
    }
  };

  /** Closes the variables on an Escape that no open menu has taken, because the focus may have left them. */
  readonly keyPressed = (event: KeyboardEvent) => {
    if (event.key === "Escape" && this.#element?.showsVariables) {
      this.#host.controller.selection.closeMenu();
    }
  };

  /** Returns the area under a replica's variables, in layout units. A message's menu follows its label, which must not flee from it. */
  coveredIn({ zoom }: Stage): Rect | undefined {
    const isReplica = this.#host.controller.state.opened?.kind === "replica";
    const area = isReplica ? this.#element?.variablesArea : undefined;
    return area && { x: area.x / zoom, y: area.y / zoom, w: area.w / zoom, h: area.h / zoom };
  }

  get #element() {
    return this.#host.renderRoot.querySelector("raft-action-menu");
  }

  #menu(stage: Stage) {
    const { state } = this.#host.controller;
    const { opened, frame } = state;
    const menu = opened && frame && menuFor(opened, frame, state);
    // An idle client is not drawn, but the table can open its menu.
    if (!menu || (opened.kind !== "client" && !stage.place(opened))) {
      return nothing;
    }
    return keyed(
      subjectKey(opened),
      html`<raft-action-menu
        .menu=${menu}
        .variables=${menuVariables(opened, state)}
        .opensAtVariables=${state.opensAtVariables}
        .openers=${this.#openers(opened)}
        .around=${this.#around(stage, opened)}
        .peers=${this.#peers(stage, opened)}
        .choose=${(item: MenuItem) => this.#choose(item, opened)}
        .moved=${() => this.#host.controller.redraw()}
        .dismiss=${() => this.#close(opened)}
        @keydown=${(event: KeyboardEvent) => this.#keydown(event, opened)}
        @focusout=${this.#left}
      ></raft-action-menu>`,
    );
  }

  #around(stage: Stage, subject: Subject): Surroundings {
    const { clientWidth: width, clientHeight: height, controller } = this.#host;
    const replicas = controller.state.frame?.view.replicas ?? [];
    const { zoom, layout } = stage;
    const logs = layout.logs?.area;
    return {
      width,
      height,
      logs: logs && { x: logs.x * zoom, y: logs.y * zoom, w: logs.w * zoom, h: logs.h * zoom },
      subject: stage.place(subject) ?? { x: 0, y: height, r: 0 },
      replicas: replicas.flatMap(({ id }) => stage.place({ kind: "replica", id }) ?? []),
    };
  }

  /** Returns the places of the other replicas that are up, if the subject is a replica. */
  #peers(stage: Stage, subject: Subject): Disc[] | undefined {
    const replicas = this.#host.controller.state.frame?.view.replicas ?? [];
    return subject.kind === "replica"
      ? replicas
          .filter(({ id, status }) => id !== subject.id && status !== "crashed")
          .flatMap(({ id }) => stage.place({ kind: "replica", id }) ?? [])
      : undefined;
  }

  #openers(subject: Subject): Opener[] {
    const { controller, explains } = this.#host;
    const openers: Opener[] = [];
    if (subject.kind === "replica") {
      const open = () => {
        this.listKeys(subject.id, () => this.#close(subject));
        controller.selection.closeMenu();
      };
      openers.push({ label: words.all_keys, open });
    }
    if (explains) {
      const isReplica = subject.kind === "replica";
      const open = () => {
        this.#close(subject);
        if (isReplica) {
          controller.selection.askWhyOf(subject);
        }
        // With no entry to explain, “Why?” turns to the latest event, but this menu is about its subject.
        controller.selection.inspect(subject);
        controller.selection.showTab("inspect");
      };
      openers.push({ label: isReplica ? COMMANDS.why.label() : words.details, open });
    }
    return openers;
  }

  #store() {
    if (!this.#listed) {
      return nothing;
    }
    const { id, refocus } = this.#listed;
    const closed = () => {
      this.#listed = undefined;
      this.#host.requestUpdate();
      refocus();
    };
    return html`<raft-store .controller=${this.#host.controller} .replica=${id} .closed=${closed}></raft-store>`;
  }

  #choose(item: MenuItem, subject: Subject): void {
    const { controller } = this.#host;
    choose(item, subject, controller, formBeside(this.#host));
    this.#close(subject);
    // The selection's ring and its question would cover the consequences. An open inspector keeps its subject.
    if (this.#host.explains && controller.state.panel === "closed") {
      controller.selection.inspect(undefined);
    }
  }

  /** Closes the menu, and returns the focus to its subject. */
  #close(subject: Subject): void {
    this.#host.controller.selection.closeMenu();
    this.#host.renderRoot.querySelector("raft-stage-a11y")?.focusOn(subject);
  }

  readonly #left = ({ currentTarget, relatedTarget }: FocusEvent) => {
    // Without a related target, nothing has the focus or the window has lost it, so keep the menu
    // open. The variables also stay, because Tab passes other controls on its way to the step buttons.
    const hasLeft =
      relatedTarget instanceof Node && !(currentTarget as Node).contains(relatedTarget);
    if (hasLeft && !this.#element?.showsVariables) {
      this.#host.controller.selection.closeMenu();
    }
  };

  #keydown(event: KeyboardEvent, subject: Subject): void {
    if (event.key === "Escape") {
      event.preventDefault();
      event.stopPropagation();
      this.#close(subject);
    } else if (this.#element?.showsVariables && !hasModifier(event)) {
      const key = shortcutKey(event);
      const command = TIME_COMMANDS.find(({ keys }) => keys.includes(key));
      const pressesButton = key === " " && event.composedPath()[0] instanceof HTMLButtonElement;
      if (command && !pressesButton && !event.defaultPrevented) {
        event.preventDefault();
        void command.run(this.#host.controller);
      }
    }
  }
}
