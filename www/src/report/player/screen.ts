/** The canvases on which the report and the workbench show a scene. */
import { css, html, type LitElement, type ReactiveController } from "lit";
import { Stage } from "../../stage/paint/stage.js";
import type { Look } from "../../stage/scene/look.js";
import type { Scene } from "../../stage/scene/scene.js";
import type { Lanes } from "../model/lanes.js";

/** With reduced motion, a playing cluster is a series of still pictures, each for this long. */
const STILL_MS = 500;

/** The host renders these in an element of the class `screen`. */
export const canvases = html`<canvas class="back" aria-hidden="true"></canvas>
  <canvas class="between" aria-hidden="true"></canvas>
  <canvas class="front" aria-hidden="true"></canvas>`;

export const screenStyle = css`
  .screen {
    position: relative;
    flex: 1;
    /* The logs never fold away. If they have no room, the surroundings scroll. */
    min-height: var(--_least-height);
    border-radius: 16px;
    overflow: hidden;
  }
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    user-select: none;
  }
  .between {
    inset: 0 auto auto 0;
  }
  /* The end of this transition signals a change of the colours. */
  .front {
    color: var(--_ink);
    transition: color 1ms;
  }
`;

export class Screen implements ReactiveController {
  /** The stage exists after the host's first update. */
  stage: Stage | undefined;
  readonly #host: LitElement;
  readonly #sizes = new ResizeObserver(() => this.#refresh());
  readonly #motion = matchMedia("(prefers-reduced-motion: reduce)");
  #box: HTMLElement | null = null;
  #picture: { readonly scene: Scene; readonly look: Look } | undefined;
  #rows = { count: 0, logs: false };
  #drawnMs = 0;

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    if (this.#box) {
      this.#sizes.observe(this.#box);
    }
  }

  hostUpdated(): void {
    if (this.stage) {
      return;
    }
    this.#box = this.#host.renderRoot.querySelector(".screen");
    const [back, between, front] = this.#box?.querySelectorAll("canvas") ?? [];
    if (back && between && front) {
      this.stage = new Stage(back, between, front);
      front.addEventListener("transitionend", () => this.#refresh());
      this.#arrange();
      this.hostConnected();
    }
  }

  hostDisconnected(): void {
    this.#sizes.disconnect();
  }

  /** Shows a scene of a run, and keeps it up through changes of size and colours. */
  show(lanes: Lanes, scene: Scene, look: Look): void {
    const reducedMotion = this.#motion.matches;
    if (reducedMotion && look.playing && performance.now() - this.#drawnMs < STILL_MS) {
      return;
    }
    const count = lanes.nodes.length;
    const logs = lanes.reports.logs || lanes.run.implied_logs !== undefined;
    if (count !== this.#rows.count || logs !== this.#rows.logs) {
      this.#rows = { count, logs };
      this.#arrange();
    }
    this.#picture = { scene, look: { ...look, reducedMotion } };
    this.#draw();
  }

  #refresh(): void {
    this.stage?.refreshTheme();
    this.stage?.resize();
    this.#draw();
    // The host may have placed something beside a replica.
    this.#host.requestUpdate();
    // A new width may call for a new height, which must not change while the observer reports.
    requestAnimationFrame(() => this.#reserveHeight());
  }

  #arrange(): void {
    if (this.stage) {
      this.stage.shown = { ring: true, logs: this.#rows.logs, stores: false, isLesson: false };
      this.#reserveHeight();
    }
  }

  #reserveHeight(): void {
    const height = Math.ceil(this.stage?.heightFor(this.#rows.count) ?? 0);
    this.#box?.style.setProperty("--_least-height", `${height}px`);
  }

  #draw(): void {
    if (this.#picture) {
      this.stage?.draw(this.#picture.scene, this.#picture.look);
      this.#drawnMs = performance.now();
    }
  }
}
