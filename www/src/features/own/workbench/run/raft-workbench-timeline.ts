/**
 * `<raft-workbench-timeline>`: each replica's roles and steps around the cursor, a slider for the whole
 * run, and the buttons that move time. Its children are shown beside those buttons.
 */
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import stageWords from "../../../../../../src/text/en/stage.json" with { type: "json" };
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import { pauseIcon, playIcon, stepBackIcon, stepIcon } from "../../../../cluster/ui/icons.js";
import { shared } from "../../../../cluster/ui/styles/shared.css.js";
import type { Brush } from "../../../../picture/canvas/brush.js";
import { bandPaint } from "../../../../picture/canvas/palette.js";
import { Surface } from "../../../../picture/canvas/surface.js";
import { WorkbenchPart, workbenchStyle } from "../part.js";
import type { Recording } from "./recording.js";
import { emptyRecording } from "./recording.js";
import { timelineStyle } from "./run.css.js";
import { StepScale } from "./step-scale.js";
import { timeText, titleOf } from "./step-text.js";

const SPEEDS = [1, 5, 25];
const LABEL_PITCH = 90;
const [LEFT, RIGHT, TOP, AXIS] = [30, 10, 16, 20];
const CROSS = "M-1,-1 L1,1 M1,-1 L-1,1";
const SLASHES = "M-.2,-1 L-.7,1 M.7,-1 L.2,1";

export class WorkbenchTimeline extends WorkbenchPart {
  static override styles = [shared, workbenchStyle, timelineStyle];

  readonly #surface = new Surface(this, {
    resized: () => this.requestUpdate(),
    colours: () => getComputedStyle(this).color,
  });
  #scale = new StepScale(emptyRecording(0));
  /** The width of the part of the run that has scrolled out to the left. */
  #scrolled = 0;
  /** The factor that makes a short run fill the lanes. */
  #stretch = 1;
  #pitch = 1;

  /** Puts the focus on “Next step”. */
  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>(".square:last-of-type")?.focus();
  }

  override willUpdate(): void {
    const { recording = emptyRecording(this.player.clusterSize) } = this.player;
    if (recording !== this.#scale.recording) {
      this.#scale = new StepScale(recording);
    }
  }

  override render() {
    const { player } = this;
    const { recording, cursorUs, isPlaying, step } = player;
    const button = (label: string, icon: unknown, press: () => void) =>
      html`<button class="square" aria-label=${label} title=${label} ?disabled=${!recording} @click=${press}>${icon}</button>`;
    const chooseSpeed = ({ target }: Event) => {
      player.ticker.speed = Number((target as HTMLSelectElement).value);
    };
    const moment =
      recording && step && !isPlaying
        ? `${timeText(cursorUs)}, ${titleOf(recording, step)}`
        : timeText(cursorUs);
    return html`<div class="lanes" part="lanes">
        <canvas aria-hidden="true" @pointerdown=${this.#point} @pointermove=${this.#point} @transitionend=${() => this.requestUpdate()}></canvas>
      </div>
      <input type="range" part="slider" aria-label=${words.time} title=${words.time_keys} aria-valuetext=${moment}
        ?disabled=${!recording} max=${Math.ceil(this.#scale.x(player.endUs))} .value=${live(String(Math.ceil(this.#scale.x(cursorUs))))}
        @input=${this.#slide} @keydown=${this.#key} />
      <div class="transport">
        ${button(words.previous_step, stepBackIcon, () => player.stepBy(-1))}
        ${button(isPlaying ? words.pause : words.resume, isPlaying ? pauseIcon : playIcon, () => player.toggle())}
        ${button(words.next_step, stepIcon, () => player.stepBy(1))}
        <div class="clock">
          <b>${timeText(cursorUs)}</b>
          <select aria-label=${words.speed} @change=${chooseSpeed}>${SPEEDS.map((speed) => html`<option value=${speed}>${speed}×</option>`)}</select>
        </div>
        <slot>${this.#failure()}</slot>
      </div>`;
  }

  override updated(): void {
    const { width, height } = this.#surface;
    const brush = width > 0 && height > TOP + AXIS && this.#surface.clear(width, height);
    if (brush) {
      this.#draw(brush, this.#scale.recording, width, height);
    }
  }

  #failure() {
    const { player } = this;
    const isThere = player.cursorUs === (player.recording?.blamed?.us ?? player.endUs);
    return player.failure
      ? html`<button class="link" aria-disabled=${isThere} @click=${() => player.goToFailure()}>${isThere ? words.at_failure : words.to_failure}</button>`
      : nothing;
  }

  #draw(brush: Brush, recording: Recording, width: number, height: number): void {
    const { cursorUs, endUs, mode, step, failure } = this.player;
    const { nodes } = recording.lanes;
    const { theme } = brush;
    const scale = this.#scale;
    const [room, cursor, whole] = [width - LEFT - RIGHT, scale.x(cursorUs), scale.x(endUs)];
    // The lanes scroll only when the cursor comes near their edge.
    const near = Math.max(cursor - 0.8 * room, Math.min(this.#scrolled, cursor - 0.2 * room));
    this.#scrolled = Math.max(0, Math.min(near, whole - room));
    this.#stretch = mode === "play" ? 1 : Math.max(1, room / whole);
    const pitch = Math.min(36, (height - TOP - AXIS) / nodes.length);
    this.#pitch = pitch;
    const middle = (node: number) => TOP + (node + 0.5) * pitch;
    for (const node of nodes) {
      brush
        .font("left", node === step?.node ? 700 : 400, pitch > 16 ? 14 : 11)
        .text(recording.lanes.name(node), 0, middle(node), theme.ink);
      this.#drawLane(brush, recording, node, middle(node));
    }
    const bottom = TOP + nodes.length * pitch;
    if (this.player.recording) {
      const first = LEFT + LABEL_PITCH - ((this.#scrolled + LABEL_PITCH / 2) % LABEL_PITCH);
      for (let x = first; x < Math.min(width - 24, this.#x(endUs)); x += LABEL_PITCH) {
        brush.font("center", 400, 12).text(timeText(this.#us(x)), x, bottom + 12, theme.muted);
      }
      brush.bar(this.#x(cursorUs) - 1, 2, 2, bottom - 2, theme.accent.fill);
      brush.box(this.#x(cursorUs) - 6, 0, 12, 14, 4).fill(theme.accent.fill);
    }
    const { blamed, replay } = recording;
    if (failure && blamed && this.#x(blamed.us) >= LEFT && replay.blame?.offence !== "stall") {
      const [x, y] = [this.#x(blamed.us), middle(blamed.node)];
      brush.circle(x, y, 8).stroke(theme.ground, 3).fill(theme.danger.fill);
      brush.shape(CROSS, x, y, 3).stroke(theme.danger.ink, 2);
    }
  }

  #x(us: number): number {
    return LEFT + this.#scale.x(us) * this.#stretch - this.#scrolled;
  }

  #us(x: number): number {
    return this.#scale.us((x - LEFT + this.#scrolled) / this.#stretch);
  }

  #drawLane(brush: Brush, { lanes, steps }: Recording, node: number, y: number): void {
    const [{ theme }, h] = [brush, Math.min(20, this.#pitch - 6)];
    const [firstUs, lastUs] = [
      this.#us(LEFT),
      Math.min(Math.round(this.#us(this.#surface.width - RIGHT)), this.player.endUs),
    ];
    const extent = (fromUs: number, toUs: number) => {
      const x = this.#x(Math.max(firstUs, fromUs));
      return { x, w: this.#x(Math.min(lastUs, toUs)) - x };
    };
    brush.box(LEFT, y - h / 2, this.#x(lastUs) - LEFT, h, 4).fill(theme.shade);
    const pauses = lanes
      .of(node)
      .faults.filter(({ kind }) => kind === "pause")
      .map(({ from_us }) => this.#x(from_us));
    const cuts = lanes
      .of(node)
      .faults.filter(({ kind, nodes }) => kind === "cut" || (kind === "other" && nodes[0] === node))
      .filter(({ from_us }) => from_us >= firstUs && from_us <= lastUs)
      .map(({ from_us }) => this.#x(from_us));
    for (const { from_us, to_us, term, role, guessed } of lanes.of(node).bands) {
      const { x, w } = extent(from_us, to_us);
      if (w >= 0 && !guessed && term > 0) {
        const paint = bandPaint(theme, term, role === "leader");
        brush
          .box(x, y - h / 2, Math.max(2, w), h, 4)
          .stroke(theme.ground, 2)
          .fill(paint.fill);
        if (role !== "leader" && role !== "follower") {
          brush.stroke(paint.edge, 1.5, [3, 2]);
        }
        const vote = lanes.stateAt(node, from_us)?.vote ?? node;
        const voted =
          vote === node ? [] : [say(stageWords.voted_for, { replica: lanes.name(vote) })];
        const texts =
          role === "leader"
            ? [say(words.leads_term, { term }), "★"]
            : [...voted, say(stageWords.term, { term })];
        // The text stands after a cut that would cross it.
        const left = cuts.reduce(
          (left, cut) => (cut > left - 8 && cut < Math.min(x + w, left + 105) ? cut + 4 : left),
          x,
        );
        const text = brush
          .font("left", role === "leader" ? 700 : 400)
          .firstFitting(texts, Math.min(x + w, ...pauses.filter((at) => at >= x)) - left - 16);
        brush.text(h >= 12 ? (text ?? "") : "", left + 8, y, paint.ink);
      }
    }
    for (const { kind, from_us, until_us } of lanes.of(node).faults) {
      const { x, w } = extent(from_us, until_us);
      if (w >= 0 && (kind === "kill" || kind === "pause")) {
        brush.bar(x, y - h / 2 - 1, w + 1, h + 2, theme.ground);
        brush.line(x, y, x + w, y).stroke(theme.muted, 1.5, [1.5, 4]);
        brush
          .shape(CROSS, x + 6, y, 3.5)
          .stroke(theme.ground, 6)
          .stroke(theme.danger.edge, 2);
      }
    }
    for (const x of cuts) {
      brush
        .shape(SLASHES, x, y, h / 2 - 1)
        .stroke(theme.ground, 7)
        .stroke(theme.danger.edge, 2);
    }
    const own = steps.filter(
      (step) => step.node === node && step.us >= firstUs && step.us <= lastUs,
    );
    for (const x of new Set(own.map(({ us }) => Math.round(this.#x(us))))) {
      brush.bar(x, y + h / 2 + 1, 1.5, 3, theme.rim);
    }
  }

  #slide({ target }: Event): void {
    const { recording, endUs } = this.player;
    const us = this.#scale.us((target as HTMLInputElement).valueAsNumber);
    this.player.goTo(us >= endUs ? endUs : (recording?.stepAt(us)?.us ?? us));
  }

  /** Goes to the nearest step of the replica under the pointer. */
  #point(event: PointerEvent): void {
    const { recording, endUs } = this.player;
    if (event.buttons !== 1 || !recording) {
      return;
    }
    const { x, y } = this.#surface.pointOf(event);
    const [us, lane] = [this.#us(x), Math.floor((y - TOP) / this.#pitch)];
    const times = recording.steps
      .filter((step) => step.node === lane && step.us <= endUs)
      .map((step) => step.us);
    const [nearestUs = us] = times.sort((one, other) => Math.abs(one - us) - Math.abs(other - us));
    this.player.goTo(Math.min(endUs, Math.abs(this.#x(nearestUs) - x) < 24 ? nearestUs : us));
  }

  #key(event: KeyboardEvent): void {
    const { player } = this;
    const commands: Record<string, () => void> = {
      ArrowLeft: () => player.stepBy(-1),
      ArrowDown: () => player.stepBy(-1),
      ArrowRight: () => player.stepBy(1),
      ArrowUp: () => player.stepBy(1),
      PageUp: () => player.stepBy(-1, true),
      PageDown: () => player.stepBy(1, true),
      " ": () => player.toggle(),
    };
    if (event.key in commands && !event.altKey) {
      event.preventDefault();
      commands[event.key]?.();
    }
  }
}
