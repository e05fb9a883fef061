/** The canvases on which the report and the workbench show a scene. */
import { css, html, type LitElement, nothing, type ReactiveController } from "lit";
import words from "../../../../../src/text/en/report.json" with { type: "json" };
import { onContextRestored, Resolution } from "../../../picture/canvas/repaint.js";
import type { Look } from "../../../picture/paint/look.js";
import { FOLLOWING } from "../../../picture/paint/look.js";
import { Stage } from "../../../picture/paint/stage.js";
import type { Scene } from "../../../picture/scene/scene.js";
import type { Lanes } from "../model/lanes.js";

/** With reduced motion, a playing cluster is a series of still pictures, each for this long. */
const STILL_MS = 500;
/** At any zoom above 1, every visible entry shows its command. */
const WITH_COMMANDS = { ...FOLLOWING, zoom: 1.1 };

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
  .commands {
    display: flex;
    flex: none;
    gap: 0.25rem;
    align-items: center;
    margin-inline-end: 0.5rem;
  }
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    user-select: none;
    -webkit-user-select: none;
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
  #lanes: Lanes | undefined;
  #hasCommands = false;
  #wantsCommands: boolean;

  /** `commands` is the first state of the checkbox “Commands”. */
  constructor(host: LitElement, { commands }: { commands: boolean }) {
    this.#wantsCommands = commands;
    this.#host = host;
    host.addController(this);
    host.addController(new Resolution(() => this.#refresh()));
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
      onContextRestored(this.#host.renderRoot, () => this.#refresh());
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
    if (lanes !== this.#lanes) {
      this.#lanes = lanes;
      this.#hasCommands = [...lanes.reported, ...(lanes.run.implied_logs ?? [])].some(({ log }) =>
        log?.entries.some(({ command }) => command),
      );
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

  /** Renders the checkbox that chooses between commands and more entries, if the run has commands. */
  commandsBox() {
    const choose = ({ target }: Event) => {
      this.#wantsCommands = (target as HTMLInputElement).checked;
      this.#draw();
    };
    return this.#hasCommands
      ? html`<label class="commands">
          <input type="checkbox" .checked=${this.#wantsCommands} @change=${choose} />${words.commands}
        </label>`
      : nothing;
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
      this.stage.shown = { ring: true, logs: this.#rows.logs, stores: false };
      this.#reserveHeight();
    }
  }

  #reserveHeight(): void {
    const height = Math.ceil(this.stage?.heightFor(this.#rows.count) ?? 0);
    this.#box?.style.setProperty("--_least-height", `${height}px`);
  }

  #draw(): void {
    if (this.#picture) {
      const prefersEntries = !this.#wantsCommands;
      const window = this.#hasCommands && !prefersEntries ? WITH_COMMANDS : FOLLOWING;
      this.stage?.draw(this.#picture.scene, { ...this.#picture.look, window, prefersEntries });
      this.#drawnMs = performance.now();
    }
  }
}
