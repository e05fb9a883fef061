/** Turns the stage's mouse, touch and keyboard events into hovering, selections and commands. */
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { commandOf } from "../../model/commands.js";
import { pointOn } from "../../picture/canvas/pixels.js";
import type { Stage } from "../../picture/paint/stage.js";
import { type Subject, sameSubject } from "../../picture/scene/subject.js";
import { usesPointer } from "../ui/focus.js";
import { hasModifier, PANELS_KEY, shortcutKey, switchFocus } from "../ui/keys.js";
import { LogDrag } from "./log-drag.js";
import { LongPress } from "./long-press.js";
import type { RaftStage } from "./raft-stage.js";

export class StageInput {
  readonly #host: RaftStage;
  readonly #stage: () => Stage | undefined;
  readonly #canvas: () => HTMLCanvasElement;
  readonly #press = new LongPress();
  #swallowClick = false;
  readonly #logDrag = new LogDrag({
    stage: () => this.#stage(),
    logs: () => this.#host.controller.logs,
    onCanvas: (event) => this.#onCanvas(event),
    capture: (pointer) => this.#canvas().setPointerCapture(pointer),
  });
  /** The last position of the mouse on the canvas. */
  #pointer: { x: number; y: number } | undefined;
  /** True once the hint about the stage's keys has been shown. */
  #keysHintShown = false;

  constructor(host: RaftStage, stage: () => Stage | undefined, canvas: () => HTMLCanvasElement) {
    this.#host = host;
    this.#stage = stage;
    this.#canvas = canvas;
  }

  get isFocusVisible(): boolean {
    const twin =
      this.#host.pointed && this.#host.renderRoot.querySelector("raft-stage-a11y")?.shadowRoot;
    return !usesPointer() && Boolean(twin?.querySelector(":focus-visible"));
  }

  /** Repeats the hit test, because messages move under a stationary pointer. */
  refreshHover(): void {
    if (this.#pointer) {
      this.#hover(this.#stage()?.at(this.#pointer.x, this.#pointer.y));
    }
  }

  turnTo(subject: Subject): void {
    const { shown, state } = this.#host.controller;
    if (subject.kind === "message" && shown.isCopy && !state.showsPoster) {
      // The message has long arrived, so there is nothing to do to it.
      this.#host.controller.pause();
    } else if (subject.kind === "replica" && this.#host.controller.state.splitting) {
      this.#host.controller.selection.toggle(subject.id);
    } else if (subject.kind === "entry" || this.#host.plain) {
      this.#host.controller.selection.inspect(subject);
    } else {
      this.#host.controller.selection.openMenu(subject);
    }
  }

  readonly movedTo = (subject: Subject | undefined) => {
    // `pointed` tracks only the keyboard focus. The item under the mouse is tracked in `hovered`.
    this.#host.pointed = subject;
    // Show the hint only for keyboard focus. The focus also returns here after a touch closes a
    // menu.
    if (subject && !this.#host.plain && !this.#keysHintShown && this.isFocusVisible) {
      this.#keysHintShown = true;
      this.#host.controller.status.showHint(words.stage_keys);
    }
  };

  readonly focusLeft = () => this.#host.controller.status.endHint();

  readonly point = (event: PointerEvent) => {
    if (this.#press.hasLeft(event)) {
      this.endPress();
    }
    if (this.#logDrag.pull(event)) {
      this.#swallowClick = true;
      return;
    }
    if (event.pointerType !== "mouse") {
      return;
    }
    this.#pointer = this.#onCanvas(event);
    this.refreshHover();
  };

  readonly leave = () => {
    this.#pointer = undefined;
    this.#host.hovered = undefined;
    this.endPress();
  };

  /**
   * Starts a drag or a long press. A long press selects a replica, because touch has no Shift key.
   */
  readonly pressDown = (event: PointerEvent) => {
    this.endPress();
    const subject = this.#at(event);
    this.#swallowClick = this.#logDrag.take(event);
    if (event.pointerType === "mouse" || subject?.kind !== "replica" || this.#host.plain) {
      return;
    }
    const { id } = subject;
    this.#press.begin(event, () => {
      this.#swallowClick = true;
      this.#host.controller.selection.toggle(id);
    });
  };

  readonly endPress = (event?: PointerEvent) => {
    this.#logDrag.letGo(event);
    this.#press.end();
  };

  readonly click = (event: MouseEvent) => {
    if (this.#swallowClick) {
      this.#swallowClick = false;
      return;
    }
    const subject = this.#at(event);
    // A finger cannot hover, so a tap on an item highlights its names in the director's text.
    this.#host.director?.pointAt(this.#host.drawing, subject);
    if (!subject) {
      this.#host.controller.selection.closeMenu();
      this.#host.controller.selection.inspect(undefined);
    } else if (subject.kind === "entry") {
      this.#host.controller.selection.closeMenu();
      this.#host.controller.selection.inspect(subject);
      // A finger cannot hover, so a touch shows the entry's tooltip.
      this.#host.hovered = subject;
    } else if (event.shiftKey && subject.kind === "replica" && !this.#host.plain) {
      this.#host.controller.selection.toggle(subject.id);
    } else {
      this.turnTo(subject);
    }
  };

  readonly context = (event: MouseEvent) => {
    // Suppress the browser's menu. A long press also sends this event, but has already been
    // handled.
    event.preventDefault();
    const subject = this.#at(event);
    if (subject && !this.#swallowClick && event.button === 2) {
      this.turnTo(subject);
    }
  };

  readonly keydown = (event: KeyboardEvent) => {
    if (this.#host.plain || hasModifier(event)) {
      return;
    }
    const { controller, pointed } = this.#host;
    const key = shortcutKey(event);
    const command = commandOf(key, controller.state, pointed);
    if (command) {
      event.preventDefault();
      command.run(controller, pointed);
    } else if (key === PANELS_KEY) {
      event.preventDefault();
      switchFocus(this.#host.getRootNode() as ShadowRoot);
    }
  };

  readonly wheel = (event: WheelEvent) => this.#logDrag.wheel(event);

  #onCanvas(event: MouseEvent): { x: number; y: number } {
    return pointOn(this.#canvas(), event);
  }

  #at(event: MouseEvent): Subject | undefined {
    const { x, y } = this.#onCanvas(event);
    return this.#stage()?.at(x, y);
  }

  #hover(subject: Subject | undefined) {
    if (!sameSubject(subject, this.#host.hovered)) {
      this.#host.hovered = subject;
      this.#canvas().style.cursor = subject ? "pointer" : "";
    }
  }
}
