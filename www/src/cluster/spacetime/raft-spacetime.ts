/**
 * The space-time diagram, with a lane for each replica and client and a line for each message. The
 * selected event is described in a sentence with its causes and effects, and its causal past and
 * future are highlighted. The trace is built incrementally, and grows as the world runs.
 */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/spacetime.json" with { type: "json" };
import { HappeningField } from "../../../pkg/raftarium.js";
import { count, labelled, seconds } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { kindsByNumber } from "../../base/wasm/in-flight.js";
import { commandOf } from "../../model/commands.js";
import type { State } from "../../model/state/state.js";
import type { Frame } from "../../model/world/frame.js";
import { Trace } from "../../model/world/trace.js";
import { Axis } from "../../picture/canvas/axis.js";
import { Gestures } from "../../picture/canvas/gestures.js";
import type { Point } from "../../picture/canvas/hit.js";
import { pixelRatio } from "../../picture/canvas/pixels.js";
import { Surface } from "../../picture/canvas/surface.js";
import { type Span, ZOOM_STEP } from "../../picture/canvas/time-scale.js";
import { checkBox } from "../ui/fields.js";
import { hasModifier, shortcutKey } from "../ui/keys.js";
import { Part } from "../ui/part.js";
import { momentStyle } from "../ui/styles/moments.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { tooltip, tooltipStyle } from "../ui/tooltip.js";
import { about, type Described, list, textOf } from "./descriptions.js";
import { Downsampler } from "./downsample.js";
import { happeningAt, nextOf } from "./find.js";
import { heightOf, LABELS, type Lanes, layOut } from "./layout.js";
import { drawFrame, drawRing, drawTerms } from "./paint.js";
import { spacetimeStyles } from "./raft-spacetime.css.js";
import { Tiles } from "./tiles.js";

/**
 * The fraction of the diagram's width that lies left of the current time, while the diagram scrolls
 * along with the run.
 */
const PAST_SHARE = 0.92;
const SPAN_FIRST_US = 400_000;
const SPAN_MIN_US = 200;

export class RaftSpacetime extends Part {
  static override properties = {
    hovered: { state: true },
    progress: { state: true },
    listed: { state: true },
  };
  static override readonly draws = [
    "offScreen",
    "run",
    "branches",
    "colours",
    "playing",
    "happening",
  ] as const;
  /** The row of the event under the pointer, and the pointer's position. */
  declare private hovered: { row: number; x: number; y: number } | undefined;
  /** The text that reports how much of the run has been traced. */
  declare private progress: string;
  /** True if the list of events is open. */
  declare private listed: boolean;

  #trace: Trace | undefined;
  /** The visible span, or `undefined` while the diagram follows the current time. */
  #span: Span | undefined;
  #lengthUs = SPAN_FIRST_US;
  #lanes: Lanes = layOut(0, 0, undefined);
  /** The scroll position of the lanes. It is kept here, because reading it would force a page layout. */
  #scrollTop = 0;
  #relations: Uint8Array | undefined;
  #sampler: Downsampler | undefined;
  readonly #tiles = new Tiles();
  readonly #surface = new Surface(this, {
    resized: () => this.#draw() && this.#redraw(),
    colours: () => this.controller.state.colours,
    isOffScreen: () => this.controller.state.offScreen,
  });
  readonly #gestures = new Gestures(this.#surface, {
    pan: (pixels) => this.#pan(pixels),
    zoom: (by, x) => this.#zoom(by, this.#axis().us(x)),
    click: (point) => this.#click(point),
    hover: (point, { pointerType }) => pointerType === "mouse" && this.#hover(point),
  });

  static override styles = [shared, momentStyle, tooltipStyle, spacetimeStyles];

  constructor() {
    super();
    this.progress = "";
    this.listed = false;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#forget();
  }

  override stateChanged(before: State, after: State): void {
    if (before.run !== after.run) {
      this.#forget();
      this.#span = undefined;
      this.#lengthUs = SPAN_FIRST_US;
    }
    if (before.branches?.shown !== after.branches?.shown) {
      this.#forget();
    }
    if (before.colours !== after.colours || before.offScreen !== after.offScreen) {
      this.#tiles.forget();
    }
    if (before.happening !== after.happening) {
      this.#relate();
      this.#tiles.forget();
    }
    super.stateChanged(before, after);
  }

  drawFrame(frame: Frame): void {
    this.#surface.cancelFrame();
    if (this.isConnected && this.#look(frame)) {
      // There is more to be traced or drawn.
      this.#redraw();
    }
  }

  /** Requests a frame for the diagram alone, because nothing else changes during panning. */
  #redraw(): void {
    this.#surface.requestFrame(() => {
      const { frame } = this.controller.shown;
      if (frame) {
        this.drawFrame(frame);
      }
    });
  }

  override updated(): void {
    // Draw once in the next frame, however often the element renders before then.
    this.#redraw();
  }

  override render() {
    const { selected, hovered } = this;
    const trace = this.#trace;
    return html`
      <div class="tools" role="group" aria-label=${words.space_time_diagram}>
        <button @click=${() => this.#zoom(ZOOM_STEP)} title=${words.zoom_in}>+</button>
        <button @click=${() => this.#zoom(1 / ZOOM_STEP)} title=${words.zoom_out}>−</button>
        <button ?disabled=${this.#span === undefined} @click=${() => this.#follow()} title=${words.follow_the_present}>
          ${words.to_the_present}
        </button>
        ${checkBox(words.as_a_list, this.listed, (listed) => {
          this.listed = listed;
        })}
        <span class="muted">${this.progress}</span>
      </div>
      <div
        class="canvas"
        role="application"
        tabindex="0"
        aria-roledescription=${words.role}
        aria-label=${words.canvas}
        @pointerdown=${this.#gestures}
        @pointermove=${this.#gestures}
        @pointerup=${this.#gestures}
        @pointercancel=${this.#gestures}
        @pointerleave=${() => {
          this.hovered = undefined;
        }}
        @wheel=${this.#gestures}
        @scroll=${({ currentTarget }: Event) => {
          this.#scrollTop = (currentTarget as Element).scrollTop;
          this.#redraw();
        }}
        @keydown=${this.#keydown}
      >
        <canvas aria-hidden="true"></canvas>
        ${hovered && trace ? this.#tooltip(trace, hovered) : nothing}
      </div>
      <p class="unseen" role="status">
        ${selected !== undefined && trace ? textOf(this.#described(trace), selected) : ""}
      </p>
      ${selected !== undefined && trace ? about(this.#described(trace), selected) : nothing}
      ${this.listed && trace ? list(this.#described(trace), this.#middle(trace)) : nothing}
    `;
  }

  // --- descriptions ---

  /** Returns the data from which the descriptions are rendered. */
  #described(trace: Trace): Described {
    return {
      trace,
      run: this.controller.run,
      selected: this.selected,
      relations: this.#relations,
      select: (row, show) => this.select(row, show),
      goTo: (row) => this.#goTo(row),
    };
  }

  #tooltip(trace: Trace, { row, x, y }: { row: number; x: number; y: number }) {
    const { width, height } = this.#lanes;
    const below = y <= height / 2;
    const text = labelled(seconds(this.#at(row)), textOf(this.#described(trace), row));
    return tooltip(text, x / width, (y + (below ? 14 : -14)) * this.#surface.zoom, below);
  }

  /** Returns the row on which the list is centred. */
  #middle(trace: Trace): number {
    const nowUs = this.controller.shown.frame?.nowUs ?? 0;
    return this.selected ?? Math.max(0, trace.firstFrom(nowUs + 1) - 1);
  }

  #at(row: number): number {
    return this.#trace?.at(row, HappeningField.AtUs) ?? 0;
  }

  // --- actions ---

  /** The row of the selected event in the trace. */
  get selected(): number | undefined {
    const { happening } = this.controller.state;
    return this.#trace && happening !== undefined && happening < this.#trace.count
      ? happening
      : undefined;
  }

  /** Computes the causal relation of every event to the selected event. */
  #relate(): void {
    const row = this.selected;
    this.#relations =
      row === undefined ? undefined : this.controller.run?.look((world) => world.relations(row));
  }

  /** Selects an event. With `show`, scrolls it into view. */
  select(row: number | undefined, show = false): void {
    this.controller.selection.point(row);
    if (row !== undefined && show) {
      const at = this.#at(row);
      const span = this.#shown();
      if (at < span.from_us || at > span.to_us) {
        this.show({ from_us: at - 0.5 * this.#lengthUs, to_us: at + 0.5 * this.#lengthUs });
      }
    }
    this.#redraw();
  }

  #goTo(row: number): void {
    const event = this.#trace?.at(row, HappeningField.Event);
    if (event !== undefined) {
      this.#span ??= this.#shown();
      this.controller.goTo(event);
    }
  }

  #follow(): void {
    this.#span = undefined;
    this.requestUpdate();
    this.#redraw();
  }

  #zoom(by: number, atUs?: number): void {
    const span = this.#shown();
    const middle = atUs ?? this.controller.shown.frame?.nowUs ?? (span.from_us + span.to_us) / 2;
    this.#lengthUs = Math.min(
      Math.max(SPAN_MIN_US, (span.to_us - span.from_us) / by),
      Math.max(SPAN_FIRST_US, 1.1 * this.controller.time.endUs),
    );
    const inSight = middle >= span.from_us && middle <= span.to_us;
    if (this.#span || atUs !== undefined) {
      const fixed = inSight ? middle : (span.from_us + span.to_us) / 2;
      const share = (fixed - span.from_us) / (span.to_us - span.from_us);
      this.show({
        from_us: fixed - share * this.#lengthUs,
        to_us: fixed + (1 - share) * this.#lengthUs,
      });
    }
    this.#redraw();
  }

  /** Shows this span of the run, and stops following the current time. */
  show({ from_us, to_us }: Span): void {
    this.#lengthUs = to_us - from_us;
    const from = Math.max(-0.05 * this.#lengthUs, from_us);
    if (!this.#span) {
      this.requestUpdate();
    }
    this.#span = { from_us: from, to_us: from + this.#lengthUs };
    this.#redraw();
  }

  /** Returns the visible span. */
  #shown(): Span {
    if (this.#span) {
      return this.#span;
    }
    const nowUs = this.controller.shown.frame?.nowUs ?? 0;
    const from_us = Math.max(0, nowUs - PAST_SHARE * this.#lengthUs);
    return { from_us, to_us: from_us + this.#lengthUs };
  }

  // --- tracing and drawing ---

  #forget(): void {
    this.#trace = undefined;
    this.#sampler = undefined;
    this.hovered = undefined;
    this.#relations = undefined;
    this.#tiles.forget();
  }

  /** Extends the trace and draws it. Returns true if more work remains. */
  #look(frame: Frame): boolean {
    const { run, state } = this.controller;
    const shown = state.branches?.shown;
    if (!run || shown === undefined) {
      return false;
    }
    const span = this.#shown();
    const seenUs = Math.min(Math.max(span.from_us, 0), frame.nowUs);
    const fromUs = Math.max(0, span.from_us - 0.5 * this.#lengthUs);
    const known = run.trace;
    const enough = known?.branch === shown && known.fromUs <= Math.max(0, span.from_us);
    const trace = enough ? known : Trace.upTo(run, shown, seenUs, eventsAt(frame, seenUs), fromUs);
    if (trace !== this.#trace) {
      this.#forget();
      this.#trace = trace;
    }
    if (!trace) {
      return false;
    }
    // Trace up to the end of the visible span, but no further than the run has gone.
    const end = Math.max(frame.nowUs, this.controller.time.endUs);
    const wanted = Math.min(Math.max(frame.nowUs, span.to_us), end);
    let more = false;
    if (!trace.reaches(wanted)) {
      const [{ uptoUs }, selected] = [trace, this.selected];
      if (trace.advance(run, wanted)) {
        // A link may select an event that has only now been traced, which changes all tiles.
        this.#tiles.forget(selected === this.selected ? uptoUs - trace.longestUs : undefined);
        this.#relate();
      }
      more = !trace.reaches(wanted) && !trace.done;
    }
    this.progress = trace.full
      ? say(words.only_the_first, { count: count(trace.count), time: seconds(trace.fromUs) })
      : more
        ? say(words.loaded_up_to, { time: seconds(trace.uptoUs) })
        : "";
    return this.#draw() || more;
  }

  /** Draws the diagram. Returns true if some tiles remain to be drawn. */
  #draw(): boolean {
    const trace = this.#trace;
    const { width, height: room } = this.#surface;
    if (!trace || width < 80 || room < 40) {
      return false;
    }
    const fitted = layOut(width, room, trace);
    this.#lanes = { ...fitted, height: Math.max(room, heightOf(fitted)) };
    const brush = this.#surface.clear(width, this.#lanes.height, pixelRatio(2));
    if (!brush) {
      return false;
    }
    brush.ctx.canvas.style.height = `${this.#lanes.height * this.#surface.zoom}px`;
    this.#sampler ??= new Downsampler(trace, kindsByNumber());
    const [lanes, axis] = [this.#lanes, this.#axis()];
    const picture = { trace, lanes, axis, sampler: this.#sampler, relations: this.#relations };
    const missing = this.#tiles.draw(brush, picture);
    drawTerms(brush, picture);
    // The axis stays in sight if the lanes are too many for their box.
    const bottom = Math.min(lanes.height, this.#scrollTop / this.#surface.zoom + room);
    drawFrame(brush, picture, this.controller.shown.frame?.nowUs ?? 0, bottom);
    drawRing(brush, picture, this.selected, 3);
    drawRing(brush, picture, this.hovered?.row, 1.5);
    return missing;
  }

  #axis(): Axis {
    return new Axis(this.#shown(), LABELS, this.#lanes.width);
  }

  /** Returns the row of the event under a point. */
  #under({ x, y }: Point): number | undefined {
    return this.#trace && happeningAt(this.#trace, this.#lanes, this.#axis(), x, y);
  }

  // --- pointer, wheel and keys ---

  #hover(point: Point): void {
    const row = this.#under(point);
    if (row !== this.hovered?.row) {
      this.hovered = row === undefined ? undefined : { row, ...point };
    }
  }

  /** Selects the clicked event and goes to it. A click on empty space goes to that time. */
  #click(point: Point): void {
    const row = this.#under(point);
    this.hovered = undefined;
    this.#span ??= this.#shown();
    this.select(row);
    const us = Math.round(this.#axis().us(point.x));
    if (row !== undefined) {
      this.#goTo(row);
    } else if (us >= 0 && us <= this.controller.time.endUs) {
      this.controller.time.seek({ to: { time_us: us } });
    }
  }

  #pan(pixels: number): void {
    const from_us = Math.min(this.#axis().us(LABELS + pixels), this.controller.time.endUs);
    this.hovered = undefined;
    this.show({ from_us, to_us: from_us + this.#lengthUs });
  }

  #keydown(event: KeyboardEvent): void {
    if (hasModifier(event)) {
      return;
    }
    const own = this.#keys()[shortcutKey(event)];
    const command = own ? undefined : commandOf(shortcutKey(event), this.controller.state);
    if (own || command) {
      event.preventDefault();
      event.stopPropagation();
      own?.();
      command?.run(this.controller);
    }
  }

  #keys(): Record<string, () => void> {
    const { selected } = this;
    const always = {
      ArrowLeft: () => this.#step(-1, 0),
      ArrowRight: () => this.#step(1, 0),
      ArrowUp: () => this.#step(0, -1),
      ArrowDown: () => this.#step(0, 1),
      "+": () => this.#zoom(ZOOM_STEP),
      "=": () => this.#zoom(ZOOM_STEP),
      "-": () => this.#zoom(1 / ZOOM_STEP),
      "0": () => this.#follow(),
    };
    if (selected === undefined) {
      return always;
    }
    const cause = this.#trace?.at(selected, HappeningField.Cause) ?? -1;
    return {
      ...always,
      Enter: () => this.#goTo(selected),
      Escape: () => this.select(undefined),
      c: () => cause >= 0 && this.select(cause, true),
    };
  }

  /**
   * Selects the previous or next event in the same lane (`along`), or the nearest event in a
   * neighbouring lane (`across`). If nothing is selected, selects the last event up to the current
   * time.
   */
  #step(along: number, across: number): void {
    const trace = this.#trace;
    if (!trace || trace.count === 0) {
      return;
    }
    const { selected } = this;
    const to =
      selected === undefined
        ? this.#middle(trace)
        : nextOf(trace, this.#lanes, selected, along, across);
    if (to !== undefined) {
      this.select(to, true);
    }
  }
}

/** Estimates the number of events up to the given time. */
function eventsAt({ view, nowUs }: Frame, us: number): number {
  return (view.events * us) / Math.max(1, nowUs);
}
