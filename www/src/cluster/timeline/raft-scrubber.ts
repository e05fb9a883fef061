/**
 * A slider that shows an overview of the whole run. Dragging, the wheel and the keys navigate to
 * any moment. The overview is refreshed at most a few times per second, and only the handle moves
 * in each frame.
 */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/timeline.json" with { type: "json" };
import type { Notice, Overview } from "../../../pkg/raftarium.js";
import { noticeText } from "../../base/text/events/notices.js";
import { count, labelled, replicaName, seconds } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { COMMANDS, type Command, commandOf } from "../../model/commands.js";
import { clockFrame } from "../../model/run/shown.js";
import type { State } from "../../model/state/state.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { Axis } from "../../picture/canvas/axis.js";
import { Gestures, hasMovedSideways } from "../../picture/canvas/gestures.js";
import { Surface } from "../../picture/canvas/surface.js";
import {
  bucketsOf,
  moved,
  type Span,
  shareOf,
  showing,
  zoomed,
} from "../../picture/canvas/time-scale.js";
import { hasModifier, shortcutKey } from "../ui/keys.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { WINDOW } from "../ui/styles/widths.css.js";
import { tooltip, tooltipStyle } from "../ui/tooltip.js";
import { actionMarks } from "./actions.js";
import { ABOVE_AXIS, BAND, BAND_HEIGHT, drawScrubber, pinAt, SCRUBBER_HEIGHT } from "./paint.js";

/** The interval between refreshes of the overview while the world runs. */
const RENEWED_MS = 400;
/**
 * The width in pixels of one bucket, the time interval over which the overview aggregates events.
 */
const BUCKET_PX = 2;
const BUCKETS_MAX = 2000;
const MARKS_MAX = 512;
/** The distances that the arrow keys and the page keys move, as fractions of the visible span. */
const STEP = 0.01;
const LEAP = 0.1;

export class RaftScrubber extends Part {
  static override properties = { pointed: { state: true } };
  static override readonly draws = [
    "offScreen",
    "shown",
    "branches",
    "span",
    "colours",
    "run",
  ] as const;
  /** The pin under the pointer. */
  declare private pointed: Notice | undefined;

  #marks: readonly Notice[] = [];
  /**
   * A key made of the inputs for which the overview was last fetched. An unchanged key means that
   * no fetch is needed.
   */
  #seen = "";
  #seenMs = 0;
  #dragging = false;
  /** The press of a finger or a pen, until it turns out to be a tap, a drag or a scroll. */
  #touch: PointerEvent | undefined;
  /** The target time of the seek in progress, if any. */
  #wantedUs: number | undefined;
  /** The time resolution of the run's statistics. A longer run has a coarser resolution. */
  #slotUs = 1;
  readonly #surface = new Surface(this, {
    resized: () => this.requestUpdate(),
    colours: () => this.controller.state.colours,
    isOffScreen: () => this.controller.state.offScreen,
  });
  /** The gesture handler. It receives only wheel events, because dragging moves the handle. */
  readonly #gestures = new Gestures(this.#surface, {
    pan: (pixels) => {
      const { time } = this.controller;
      time.showSpan(moved(this.#span(), time.whole, Math.sign(pixels) * LEAP));
    },
    zoom: (by, x) => {
      const { time } = this.controller;
      time.showSpan(zoomed(this.#span(), time.whole, this.#timeAt(x), by));
    },
  });

  static override styles = [
    shared,
    tooltipStyle,
    css`
      :host {
        position: relative;
        touch-action: pan-y;
        user-select: none;
        -webkit-user-select: none;
      }
      .slider {
        /* One pixel of the drawing, which grows with the text. */
        --_pixel: max(0.0625rem, 1px);
        position: relative;
        height: calc(${ABOVE_AXIS} * var(--_pixel));
        border-radius: 4px;
        overflow: clip;
        cursor: ew-resize;
      }
      /* Only a wide element has room for the time axis. */
      @container ${WINDOW} {
        .slider {
          height: auto;
        }
      }
      canvas {
        display: block;
        width: 100%;
        height: calc(${SCRUBBER_HEIGHT} * var(--_pixel));
      }
      .now,
      .undone {
        position: absolute;
        top: calc(${BAND} * var(--_pixel));
        height: calc(${BAND_HEIGHT} * var(--_pixel));
        pointer-events: none;
      }
      /* The part of the run after the shown moment. */
      .undone {
        border: 1px dashed var(--_muted);
        border-radius: 0 4px 4px 0;
        background: color-mix(in srgb, var(--_ground) 70%, transparent);
      }
      /* The handle at the current time. */
      .now {
        left: -5px;
        box-sizing: content-box;
        width: 10px;
        margin-block-start: -5px;
        padding-block: 5px;
        border-radius: 5px;
        outline: 2px solid var(--_ground);
        background: var(--_accent);
        /* The handle moves in each frame, so give it its own layer to avoid repainting the
           canvas. */
        will-change: transform;
      }
      @media (forced-colors: active) {
        .now {
          forced-color-adjust: none;
          background: Highlight;
        }
      }
    `,
  ];

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#dragging = false;
  }

  override stateChanged(before: State, after: State): void {
    if (before.colours !== after.colours || before.offScreen !== after.offScreen) {
      this.#seen = "";
    }
    if (before.run !== after.run) {
      this.#seen = "";
      this.#marks = [];
    }
    super.stateChanged(before, after);
  }

  /** Moves the handle. The rest of the scrubber is updated with the panels, not in each frame. */
  drawFrame(): void {
    if (!this.controller.state.seeking) {
      this.#wantedUs = undefined;
    }
    this.#showNow(this.#nowUs);
  }

  override updated(): void {
    this.#look();
    this.#showNow(this.#nowUs);
  }

  get #nowUs(): number {
    const { state, shown } = this.controller;
    return clockFrame(state, shown)?.nowUs ?? 0;
  }

  override render() {
    const { branches } = this.controller.state;
    const frame = clockFrame(this.controller.state);
    const nowUs = frame?.nowUs ?? 0;
    const endUs = this.controller.time.endUs;
    const { pointed } = this;
    return html`
      <div
        class="slider"
        role="slider"
        tabindex="0"
        dir="ltr"
        aria-label=${words.virtual_time}
        aria-valuemin="0"
        aria-valuemax=${Math.floor(endUs / 1000)}
        aria-valuenow=${Math.floor(nowUs / 1000)}
        aria-valuetext=${this.#valueText(nowUs, endUs)}
        aria-disabled=${branches ? nothing : "true"}
        @pointerdown=${this.#press}
        @pointermove=${this.#move}
        @pointerup=${this.#release}
        @pointercancel=${this.#release}
        @pointerleave=${this.#leave}
        @wheel=${this.#gestures}
        @keydown=${this.#keydown}
      >
        <canvas aria-hidden="true"></canvas>
        <div class="undone" hidden></div>
        <div class="now"></div>
      </div>
      ${pointed ? this.#tooltip(pointed) : nothing}
    `;
  }

  #valueText(nowUs: number, endUs: number): string {
    const frame = clockFrame(this.controller.state);
    const replicas = [...(frame?.view.replicas ?? [])].sort((a, b) => b.term - a.term);
    const leaders = replicas.filter(
      ({ status, role }) => status === "running" && role === "leader",
    );
    const reign =
      leaders.length === 0
        ? say(words.no_leader, { term: replicas[0]?.term ?? 0 })
        : joined(
            "clauses",
            leaders.map(({ id, term }) => say(words.led_by, { term, leader: replicaName(id) })),
          );
    return say(words.moment_of_run, {
      time: seconds(nowUs),
      end: seconds(endUs),
      event: count(frame?.view.events ?? 0),
      reign,
    });
  }

  #span(): Span {
    return this.controller.state.span ?? this.controller.time.whole;
  }

  #tooltip(mark: Notice) {
    const text = labelled(seconds(mark.at_us), noticeText(mark));
    return tooltip(text, shareOf(this.#span(), mark.at_us), -4, false);
  }

  /**
   * Positions the handle at the current time, or at the target of a seek that is still in progress.
   */
  #showNow(nowUs: number): void {
    const handle = this.renderRoot.querySelector<HTMLElement>(".now");
    if (handle) {
      const share = shareOf(this.#span(), this.#wantedUs ?? nowUs);
      handle.hidden = share < 0 || share > 1;
      // Round to whole device pixels, so that in a long run most frames move nothing.
      const { width, zoom } = this.#surface;
      const x = Math.round(share * width * zoom * devicePixelRatio) / devicePixelRatio;
      const transform = `translateX(${x}px)`;
      if (handle.style.transform !== transform) {
        handle.style.transform = transform;
      }
      this.#showUndone(Math.max(0, share));
    }
  }

  /** Dashes the band from this share of its width to the end of the run. */
  #showUndone(from: number): void {
    const undone = this.renderRoot.querySelector<HTMLElement>(".undone");
    const to = Math.min(1, shareOf(this.#span(), this.controller.time.endUs));
    undone?.toggleAttribute("hidden", to <= from);
    if (undone && to > from) {
      undone.style.left = `${100 * from}%`;
      undone.style.width = `${100 * (to - from)}%`;
    }
  }

  /**
   * Fetches the overview of the run again and draws it, if it may have changed. While the world
   * plays, this happens at most once per `RENEWED_MS`, unless the branch, the span or the width has
   * changed.
   */
  #look(): void {
    const { run, branches, playing, seeking } = this.controller.state;
    const { width } = this.#surface;
    if (!run || !branches || width === 0) {
      return;
    }
    const span = this.#span();
    const viewport = [branches.shown, span.from_us, span.to_us, width].join();
    // A run from a link knows its end from the start, but its terms only as far as it has been replayed.
    const { at_us: endUs = 0, events } = run.look((world) => world.summarisedUntil()) ?? {};
    const shown = branches.branches.find(({ id }) => id === branches.shown);
    // Build a key that changes whenever the overview may change. It includes the number of events,
    // because an action during a pause adds an event but no time.
    const known = `${viewport} ${endUs} ${events}`;
    const nowMs = performance.now();
    const due = !(playing || seeking) || nowMs - this.#seenMs >= RENEWED_MS;
    if (this.#seen === known || (this.#seen.startsWith(`${viewport} `) && !due)) {
      return;
    }
    this.#seen = known;
    this.#seenMs = nowMs;
    const { from_us, to_us } = span;
    const past = run.look((world) => world.marks(branches.shown, from_us, to_us, MARKS_MAX)) ?? [];
    const actions = actionMarks(run, events ? endUs : -1);
    this.#marks = [...past, ...actions.filter(({ at_us }) => at_us >= from_us && at_us < to_us)];
    const overview = this.#overview(run, branches.shown, span, width);
    const leftUs = shown?.parent === undefined ? undefined : shown.left_at.at_us;
    const brush = this.#surface.clear(width, SCRUBBER_HEIGHT);
    if (brush) {
      drawScrubber(brush, this.#axis(), { overview, marks: this.#marks, endUs, leftUs });
    }
  }

  #overview(run: RunningWorld, branch: number, span: Span, width: number): Overview | undefined {
    const most = Math.max(1, Math.min(BUCKETS_MAX, Math.floor(width / BUCKET_PX)));
    const look = () => {
      const { from_us, to_us, count } = bucketsOf(span, most, this.#slotUs);
      return run.look((world) => world.overview(branch, from_us, to_us, count));
    };
    const overview = look();
    if (!overview || overview.resolution_us === this.#slotUs) {
      return overview;
    }
    // The run's resolution is known only from the result, so fetch the overview again with it.
    this.#slotUs = Math.max(1, overview.resolution_us);
    return look();
  }

  // --- pointer, wheel and keys ---

  #axis(): Axis {
    return new Axis(this.#span(), 0, this.#surface.width);
  }

  #timeAt(x: number): number {
    return Math.round(this.#axis().us(Math.min(this.#surface.width, Math.max(0, x))));
  }

  /**
   * Seeks to a time, clamped to the run. A long seek takes several frames, during which the handle
   * already shows the target.
   */
  #want(us: number): void {
    const to = Math.min(Math.max(0, Math.round(us)), this.controller.time.plannedUs);
    if (to !== this.#wantedUs) {
      this.#wantedUs = to;
      this.controller.time.seek({ to: { time_us: to } });
    }
  }

  #press(event: PointerEvent) {
    if (event.button !== 0) {
      return;
    }
    (event.currentTarget as HTMLElement).setPointerCapture(event.pointerId);
    this.pointed = undefined;
    if (event.pointerType === "mouse") {
      this.#dragging = true;
      this.#seekAt(event);
    } else {
      this.#touch = event;
    }
  }

  #seekAt(event: PointerEvent) {
    // A press near a pin goes to the pin's exact time, because fingers are imprecise.
    this.#want(this.#pinUnder(event)?.at_us ?? this.#timeAt(this.#surface.pointOf(event).x));
  }

  #move(event: PointerEvent) {
    if (this.#touch && hasMovedSideways(this.#touch, event)) {
      this.#touch = undefined;
      this.#dragging = true;
    }
    if (this.#dragging) {
      this.#want(this.#timeAt(this.#surface.pointOf(event).x));
    } else if (event.pointerType === "mouse") {
      this.pointed = this.#pinUnder(event);
    }
  }

  #pinUnder(event: MouseEvent): Notice | undefined {
    const { x, y } = this.#surface.pointOf(event);
    const amongPins = y <= BAND;
    return amongPins ? pinAt(this.#marks, this.#axis(), x) : undefined;
  }

  #release(event: PointerEvent) {
    // The browser cancels a pointer that scrolls the page.
    if (this.#touch && event.type === "pointerup") {
      this.#seekAt(event);
    }
    this.#touch = undefined;
    this.#dragging = false;
  }

  #leave() {
    this.pointed = undefined;
  }

  #keydown(event: KeyboardEvent) {
    if (hasModifier(event)) {
      return;
    }
    const span = this.#span();
    const length = span.to_us - span.from_us;
    const nowUs = this.#wantedUs ?? this.#nowUs;
    const steps: Record<string, number> = {
      ArrowLeft: nowUs - length * STEP,
      ArrowDown: nowUs - length * STEP,
      ArrowRight: nowUs + length * STEP,
      ArrowUp: nowUs + length * STEP,
      PageDown: nowUs - length * LEAP,
      PageUp: nowUs + length * LEAP,
      Home: 0,
      End: this.controller.time.endUs,
    };
    const to = steps[event.key];
    if (to !== undefined) {
      event.preventDefault();
      this.#want(to);
      if (this.controller.state.span) {
        this.controller.time.showSpan(
          showing(span, this.controller.time.whole, this.#wantedUs ?? to),
        );
      }
      return;
    }
    const command = SLIDER_KEYS[event.key] ?? commandOf(shortcutKey(event), this.controller.state);
    if (command) {
      event.preventDefault();
      event.stopPropagation();
      command.run(this.controller);
    }
  }
}

/**
 * The keys that zoom while the slider has the focus. On the stage, plus and minus change the speed
 * instead.
 */
const SLIDER_KEYS: Readonly<Record<string, Command>> = {
  "+": COMMANDS.zoomIn,
  "=": COMMANDS.zoomIn,
  "-": COMMANDS.zoomOut,
  "0": COMMANDS.zoomOff,
};
