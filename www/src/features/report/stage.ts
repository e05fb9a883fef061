/** Shows the cluster at the cursor, and plays the run. */
import { css, html, type PropertyValues } from "lit";
import words from "../../../../src/text/en/report.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import { pauseIcon, playIcon } from "../../cluster/ui/icons.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import { Ticker } from "../../cluster/ui/ticker.js";
import { pointOn } from "../../picture/canvas/pixels.js";
import type { Scene } from "../../picture/scene/scene.js";
import type { Subject } from "../../picture/scene/subject.js";
import { type Look, ReportPart } from "./drawn.js";
import { thingText } from "./model/descriptions.js";
import { pick } from "./model/things.js";
import { Playback } from "./player/playback.js";
import { sceneAt, spotlightAt } from "./player/scene.js";
import { canvases, Screen, screenStyle } from "./player/screen.js";
import type { Run } from "./run.js";

/** The maximum number of replicas that the stage can draw. */
export const STAGED_MAX = 51;
const SPEEDS = [1, 5, 25];

/**
 * True if the stage can draw a run: the run has states, reported or inferred, and at most
 * `STAGED_MAX` replicas.
 */
export function hasStage({ states, nodes }: Run): boolean {
  return states.length > 0 && nodes.length <= STAGED_MAX;
}

export class ReportStage extends ReportPart {
  static override properties = { isPlaying: { state: true } };
  static override styles = [
    shared,
    screenStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
      }
      .screen {
        margin: 0 0.25rem 0.25rem;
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

  readonly #screen = new Screen(this, { commands: true });
  readonly #ticker = new Ticker();
  #playback: Playback | undefined;
  #scene: Scene | undefined;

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
    this.#show();
  }

  protected override render() {
    const { lanes } = this;
    const us = this.look.cursorUs;
    const silent = lanes.nodes.filter((node) => !lanes.roleAt(node, us));
    const guessed = lanes.nodes.filter((node) => this.#scene?.replicas[node]?.isGuessed);
    const descriptions = lanes.nodes.map((at) => thingText(lanes, { kind: "replica", at }, us));
    const chooseSpeed = ({ target }: Event) => {
      this.#ticker.speed = Number((target as HTMLSelectElement).value);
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
        ${this.#screen.commandsBox()}
        <b id="why">${words.why}</b>
        ${lanes.nodes.map((node) => html`<button aria-describedby="why" @click=${() => this.#pick(node)}>${lanes.name(node)}</button>`)}
      </p>
      <div class="screen" role="img" tabindex="-1" aria-label=${descriptions.join("; ")} @click=${this.#click}>${canvases}</div>
      <small class="muted" ?hidden=${!lanes.run.implied_logs}>${words.logs_implied}</small>`;
  }

  #show(): void {
    const { lanes, isPlaying } = this;
    const { cursorUs, picked } = this.look;
    if (this.#playback?.lanes !== lanes) {
      this.#playback = new Playback(lanes);
    }
    this.#scene = sceneAt(this.#playback, cursorUs, isPlaying);
    this.#screen.show(lanes, this.#scene, {
      playing: isPlaying,
      selected: picked?.kind === "replica" ? [picked.at + 1] : [],
      inspected: this.#inspected(),
      spotlight: isPlaying ? undefined : spotlightAt(this.#playback, cursorUs),
    });
  }

  /** Returns the selected entry, or else the entry of the failure's step, or else the selected replica. */
  #inspected(): Subject | undefined {
    const { cursorUs, picked, step = -1 } = this.look;
    const { lane, index, at_us } = this.lanes.run.failure?.steps[step] ?? {};
    if (picked?.kind === "replica" && picked.index) {
      return { kind: "entry", replica: picked.at + 1, index: picked.index };
    }
    if (lane !== undefined && index && at_us === cursorUs) {
      return { kind: "entry", replica: lane + 1, index };
    }
    return picked?.kind === "replica" ? { kind: "replica", id: picked.at + 1 } : undefined;
  }

  /**
   * Plays from the cursor to the failure, or to the end of a run without one. If the cursor is
   * already there or beyond, plays from the start.
   */
  #play(): void {
    const { failure, end_us } = this.lanes.run;
    const endUs = failure?.at_us || end_us;
    // Clear the selection, because it refers to the moment at which it was made.
    const moveTo = (cursorUs: number) =>
      this.lookAt({ cursorUs, ...(this.look.picked && { picked: undefined }) });
    if (this.look.cursorUs >= endUs) {
      moveTo(0);
    }
    this.isPlaying = true;
    this.#ticker.start((ms) => {
      const { cursorUs } = this.look;
      const isHidden = this.clientWidth === 0;
      if (!this.#playback || isHidden || cursorUs >= endUs) {
        this.#pause();
      } else {
        moveTo(Math.min(endUs, this.#playback.after(cursorUs, ms)));
      }
    });
  }

  #pause(): void {
    this.#ticker.stop();
    this.isPlaying = false;
  }

  #click(event: MouseEvent): void {
    const { stage } = this.#screen;
    const { x, y } = pointOn(event.target as HTMLElement, event);
    const [subject, entry] = [stage?.at(x, y), stage?.atLogs(x, y)];
    // An empty cell can be asked about too, and the logs' heading stands for the first row.
    const row =
      stage?.grid?.rowAt(x / stage.zoom, y / stage.zoom) ?? (entry && stage?.grid?.rows[0]);
    if (row) {
      this.#pick(row.head - 1, entry?.index);
    } else if (subject?.kind === "replica") {
      this.#pick(subject.id - 1);
    } else if (subject?.kind === "message") {
      const { cursorUs } = this.look;
      this.lookAt({
        cursorUs,
        picked: pick(this.lanes, { kind: "message", at: subject.id }, cursorUs),
      });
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
