/**
 * Draws terms, roles, logs and commit indexes at the cursor, using the painters of the simulator's
 * stage. It can also play the run.
 */
import { css, html, type PropertyValues } from "lit";
import words from "../../../src/text/en/report.json" with { type: "json" };
import { FOLLOWING } from "../core/log-window.js";
import { BackPainter } from "../stage/paint/back.js";
import { type Layout, planStage } from "../stage/paint/layout.js";
import { drawReplicas } from "../stage/paint/world/replicas.js";
import { say } from "../text/say.js";
import { pauseIcon, playIcon } from "../ui/icons.js";
import { shared } from "../ui/shared.css.js";
import { canvasStyle, Drawn, type Look, type Sheet } from "./drawn.js";
import { thingText } from "./model/descriptions.js";
import { pick } from "./model/things.js";
import { momentOf } from "./model/view.js";
import { Playback } from "./playback.js";
import type { Run } from "./run.js";

/** The maximum number of replicas that the stage can draw. */
export const STAGED_MAX = 51;
const SPEEDS = [1, 5, 25];
/**
 * The maximum wall time by which one frame advances playback, so that a tab that was hidden does
 * not jump ahead.
 */
const FRAME_MS_MAX = 100;

/**
 * True if the stage can draw a run: the run has states, reported or inferred, and at most
 * `STAGED_MAX` replicas.
 */
export function hasStage({ states, nodes }: Run): boolean {
  return states.length > 0 && nodes.length <= STAGED_MAX;
}

export class ReportStage extends Drawn {
  static override properties = { isPlaying: { state: true } };
  static override styles = [
    shared,
    canvasStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
      }
      canvas {
        flex: 1;
        height: 0;
        min-height: 0;
        cursor: pointer;
      }
      p {
        display: flex;
        flex: none;
        gap: 0.375rem;
        align-items: center;
        padding: 0.25rem;
        overflow-x: auto;
        white-space: nowrap;
      }
      button {
        flex: none;
      }
      small {
        font-size: 0.8125rem;
      }
      .play {
        min-width: 6rem;
      }
      b {
        font-variant-numeric: tabular-nums;
      }
      span {
        margin-inline-end: auto;
      }
    `,
  ];

  declare private isPlaying: boolean | undefined;

  readonly #back = new BackPainter();
  #layout: Layout | undefined;
  #playback: Playback | undefined;
  #speed = 1;
  #frame = 0;

  override connectedCallback(): void {
    super.connectedCallback();
    this.#playback = new Playback(this.lanes);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#pause();
  }

  /**
   * Updates only if the cursor or the selection has changed, or playback has started or stopped.
   * Other changes, such as panning the diagram, do not affect the stage.
   */
  protected override shouldUpdate(changed: PropertyValues): boolean {
    const before: Look | undefined = changed.get("look");
    const hasMoved = before?.cursorUs !== this.look.cursorUs || before.picked !== this.look.picked;
    return hasMoved || changed.has("isPlaying");
  }

  /**
   * Pauses playback when the user selects something, here or elsewhere in the report, or goes to
   * another of the failure's steps.
   */
  protected override willUpdate(changed: PropertyValues): void {
    const before: Look | undefined = changed.get("look");
    if (
      before &&
      ((this.look.picked && this.look.picked !== before.picked) || this.look.step !== before.step)
    ) {
      this.#pause();
    }
  }

  protected override render() {
    const { lanes } = this;
    const us = this.look.cursorUs;
    const silent = lanes.nodes.filter((node) => !lanes.roleAt(node, us));
    const guessed = this.#guessed();
    const descriptions = lanes.nodes.map((at) => thingText(lanes, { kind: "replica", at }, us));
    const chooseSpeed = ({ target }: Event) => {
      this.#speed = Number((target as HTMLSelectElement).value);
    };
    return html`<p>
        <button class="play" @click=${this.isPlaying ? this.#pause : this.#play}>
          ${this.isPlaying ? [pauseIcon, words.pause] : [playIcon, words.play]}
        </button>
        <select aria-label=${words.speed} @change=${chooseSpeed}>
          ${SPEEDS.map((speed) => html`<option value=${speed}>${speed}×</option>`)}
        </select>
        <b>${say(words.stage_at, { time: lanes.time(us) })}</b>
        <span class="muted">
          ${silent.length > 0 ? say(words.untold, { names: lanes.names(silent) }) : ""}
          ${guessed.length > 0 ? say(words.stage_guessed, { names: lanes.names(guessed) }) : ""}
          ${lanes.reports.logs && !lanes.reports.commits ? words.commits_untold : ""}
        </span>
        <b id="why">${words.why}</b>
        ${lanes.nodes.map((node) => html`<button aria-describedby="why" @click=${() => this.#pick(node)}>${lanes.name(node)}</button>`)}
      </p>
      <canvas role="img" aria-label=${descriptions.join("; ")} @click=${this.#click}></canvas>
      <small class="muted" ?hidden=${!lanes.run.implied_logs}>${words.logs_implied}</small>`;
  }

  protected draw({ brush, width, height }: Sheet): void {
    const { lanes } = this;
    const { cursorUs, picked, step = -1 } = this.look;
    const { view, logs } = momentOf(lanes, cursorUs);
    const shown = {
      ring: true,
      logs: lanes.reports.logs || Boolean(lanes.run.implied_logs),
      stores: false,
    };
    const both = planStage(width, height, lanes.nodes.length, 0, shown);
    // If ring and logs do not both fit, drop the ring: the diagram also shows the roles, but not
    // the logs.
    const layout =
      shown.logs && !both.logs
        ? planStage(width, height, lanes.nodes.length, 0, { ...shown, ring: false })
        : both;
    const watched = picked?.kind === "replica" ? picked.at + 1 : undefined;
    const { lane, index, at_us } = lanes.run.failure?.steps[step] ?? {};
    const ofStep =
      lane !== undefined && index && at_us === cursorUs ? { replica: lane + 1, index } : undefined;
    const selected = watched && picked?.index ? { replica: watched, index: picked.index } : ofStep;
    const picture = {
      view,
      selected: watched ? [watched] : [],
      focus: undefined,
      store: () => [],
      followers: [],
      logs: { ...logs, view: FOLLOWING, selected, watched, secondUs: 0 },
      playing: false,
      jumps: 0,
    };
    this.#layout = layout;
    this.#back.draw(brush, layout, picture);
    if (this.isPlaying) {
      this.#playback?.draw(brush, layout, cursorUs);
    }
    drawReplicas(brush, layout, view.replicas, cursorUs);
    for (const { x, y, r } of this.#guessed().flatMap((node) => layout.replicas[node] ?? [])) {
      // Put the badge at the lower right, since a replica's other badges are higher up.
      const [at, size] = [(r + 3) * Math.SQRT1_2, Math.max(7, Math.min(11, r * 0.3))];
      brush
        .circle(x + at, y + at, size)
        .fill(brush.theme.surface)
        .stroke(brush.theme.ink, 1.5);
      brush.font("center", 700, 1.5 * size).text("≈", x + at, y + at, brush.theme.ink);
    }
  }

  /**
   * Plays from the cursor to the failure, or to the end of a run without one. If the cursor is
   * already there or beyond, plays from the start.
   */
  #play(): void {
    const playback = this.#playback;
    let lastMs: number | undefined;
    const step = (nowMs: number) => {
      // Pause if the element is hidden, in which case its width is zero.
      if (!playback || this.clientWidth === 0) {
        return this.#pause();
      }
      const { cursorUs: beforeUs, picked } = this.look;
      const isOver = beforeUs >= playback.endUs;
      if (isOver && lastMs !== undefined) {
        return this.#pause();
      }
      const ms = Math.min(nowMs - (lastMs ?? nowMs), FRAME_MS_MAX);
      const cursorUs = isOver ? 0 : playback.after(beforeUs, ms * this.#speed);
      lastMs = nowMs;
      // Clear the selection, because it refers to the moment at which it was made.
      this.lookAt({ cursorUs, ...(picked && { picked: undefined }) });
      this.#frame = requestAnimationFrame(step);
    };
    this.isPlaying = true;
    this.#frame = requestAnimationFrame(step);
  }

  #pause(): void {
    cancelAnimationFrame(this.#frame);
    this.isPlaying = false;
  }

  /** Returns the replicas whose role at the cursor is a guess, or that have a guessed fault then. */
  #guessed(): number[] {
    const { lanes } = this;
    const us = this.look.cursorUs;
    const faults = lanes.faultsAt(us).filter(({ guessed }) => guessed);
    return lanes.nodes.filter(
      (node) => lanes.bandAt(node, us)?.guessed || faults.some(({ nodes }) => nodes.includes(node)),
    );
  }

  #click({ offsetX: x, offsetY: y }: MouseEvent): void {
    const { grid } = this.#back;
    const seat =
      this.#layout?.replicas.findIndex((it) => Math.hypot(it.x - x, it.y - y) <= it.r + 8) ?? -1;
    const entry = grid?.at(x, y);
    const id = (grid?.rowAt(x, y) ?? (entry && grid?.rows[0]))?.head ?? seat + 1;
    if (id > 0) {
      this.#pick(id - 1, entry?.index);
    }
  }

  #pick(at: number, index?: number): void {
    this.lookAt({
      picked: pick(
        this.lanes,
        { kind: "replica", at, ...(index && { index }) },
        this.look.cursorUs,
      ),
    });
  }
}
