/** The space-time diagram of a run, with mouse, touch and keyboard controls. */
import { css, html, type PropertyValues } from "lit";
import words from "../../../../../src/text/en/lanes.json" with { type: "json" };
import { styled } from "../../../cluster/ui/styled.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { Gestures } from "../../../picture/canvas/gestures.js";
import type { Point } from "../../../picture/canvas/hit.js";
import { moved, ZOOM_STEP } from "../../../picture/canvas/time-scale.js";
import { canvasStyle, Drawn, type Look, type Sheet } from "../drawn.js";
import { thingText } from "../model/descriptions.js";
import { nearer, wholeSpan } from "../model/spans.js";
import { beside, endsOf, type Picked, pick } from "../model/things.js";
import { paint } from "./paint.js";
import { Pen } from "./pen.js";
import { AXIS, planRows, type Row, type Rows } from "./rows.js";

export class ReportDiagram extends Drawn {
  static override shadowRootOptions = { ...Drawn.shadowRootOptions, delegatesFocus: true };
  static override styles = [
    shared,
    canvasStyle,
    css`
      :host {
        position: relative;
      }
      .lanes {
        position: absolute;
        inset: 0;
        overflow: hidden auto;
      }
      canvas {
        position: sticky;
        top: 0;
        cursor: grab;
      }
      p {
        display: none;
        position: absolute;
        inset: 0 0 auto auto;
        padding: 0.25rem 0.5rem;
        background: var(--_panel);
        font-size: 0.75rem;
        pointer-events: none;
      }
      :focus-visible + p {
        display: block;
      }
    `,
  ];

  #rows: Rows | undefined;
  #height = 0;
  /** The pen that drew the last frame, kept for hit testing. */
  #pen: Pen | undefined;
  /** The row to scroll into view in the next frame. */
  #wanted: Row | undefined;
  readonly #gestures = new Gestures(this.surface, {
    pan: (pixels) => this.#pan(pixels),
    zoom: (by, x) => this.#zoom(by, x),
    click: (point, event) => this.#click(point, event),
    hover: (point, event) => this.#hover(point, event),
  });

  protected override willUpdate(changed: PropertyValues): void {
    const { lanes, look, clientHeight } = this;
    const before: Look | undefined = changed.has("look") ? changed.get("look") : look;
    const isResized = clientHeight !== this.#height;
    const isRegrouped = before?.allClients !== look.allClients || before?.byKey !== look.byKey;
    if (isRegrouped || isResized || changed.has("lanes")) {
      this.#height = clientHeight;
      this.#rows = planRows(lanes, clientHeight - AXIS, look);
    }
    const { failure } = lanes.run;
    if (isResized || isRegrouped || before?.picked !== look.picked || before?.step !== look.step) {
      // After a resize, scroll to the lane of the failure's last step. That is unnecessary if the
      // failure has contradicting operations, since their rows are at the top.
      const step = look.step ?? (isResized && failure?.contradicting.length === 0 ? -1 : undefined);
      const { picked } = look;
      const lane = picked?.lane ?? (step === undefined ? undefined : failure?.steps.at(step)?.lane);
      this.#wanted =
        picked?.kind === "operation"
          ? this.#rows?.byOperation[picked.at]
          : this.#rows?.byLane[lane ?? -1];
    }
  }

  protected override render() {
    const beyond = Math.max(0, (this.#rows?.height ?? 0) + AXIS - this.#height);
    return html`<div class="lanes" tabindex="0" role="application" aria-label=${words.diagram}
        aria-describedby="keys" @keydown=${this.#key} @scroll=${() => this.requestUpdate()}>
        <canvas @pointerdown=${this.#gestures} @pointermove=${this.#gestures} @pointerup=${this.#gestures}
          @pointercancel=${this.#gestures} @wheel=${this.#gestures}
          @dblclick=${({ offsetX }: MouseEvent) => this.#zoom(3, offsetX)}></canvas>
        <div ${styled({ height: `${beyond}px` })}></div>
      </div>
      <p id="keys">${this.look.clientsOnly ? words.lanes_keys : words.diagram_keys}</p>`;
  }

  protected draw(sheet: Sheet): void {
    const scroller = sheet.brush.ctx.canvas.parentElement;
    if (!this.#rows || !scroller) {
      return;
    }
    const row = this.#wanted;
    this.#wanted = undefined;
    if (row) {
      scroller.scrollTop = Math.min(
        row.top,
        Math.max(scroller.scrollTop, row.top + row.height + AXIS - sheet.height),
      );
    }
    this.#pen = new Pen(sheet, this.lanes, this.look, this.#rows, scroller.scrollTop);
    paint(this.#pen);
  }

  #hover(point: Point, event: PointerEvent): void {
    const canvas = event.target as HTMLElement;
    const under = this.#under(point, event);
    canvas.title = under ? thingText(this.lanes, under, under.us) : "";
    canvas.style.cursor = under ? "pointer" : "";
  }

  #click(point: Point, event: PointerEvent): void {
    const picked = this.#under(point, event);
    this.lookAt({ picked, cursorUs: picked?.us ?? this.#momentAt(point.x), span: this.look.span });
  }

  #momentAt(x: number): number {
    const pen = this.#pen;
    return pen && x >= pen.left
      ? Math.min(Math.round(pen.us(x)), this.lanes.run.end_us)
      : this.look.cursorUs;
  }

  #under({ x, y }: Point, { pointerType }: PointerEvent): Picked | undefined {
    const pen = this.#pen;
    // A point on a lane's name selects the band next to the name.
    const thing = pen?.thingAt(
      Math.max(x, pen.left),
      y + pen.top,
      pointerType === "touch" ? 18 : 7,
    );
    return thing && pick(this.lanes, thing, this.#momentAt(x));
  }

  #key(event: KeyboardEvent): void {
    const along = (by: 1 | -1) =>
      event.shiftKey ? this.#pan((by * this.clientWidth) / 5) : this.#along(by);
    const act = {
      ArrowLeft: () => along(-1),
      ArrowRight: () => along(1),
      ArrowUp: () => this.#across(-1),
      ArrowDown: () => this.#across(1),
      Enter: () => this.#follow(),
      "+": () => this.#zoom(ZOOM_STEP),
      "=": () => this.#zoom(ZOOM_STEP),
      "-": () => this.#zoom(1 / ZOOM_STEP),
      "0": () => this.#zoom(0),
    }[event.key];
    if (act && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      event.stopPropagation();
      act();
    }
  }

  /** The key of the selected operation's row, if the rows are grouped by key. */
  get #pickedKey(): string | undefined {
    const { picked } = this.look;
    return picked?.kind === "operation" ? this.#rows?.byOperation[picked.at]?.key : undefined;
  }

  #along(by: 1 | -1): void {
    const { picked } = this.look;
    if (picked && (picked.kind === "operation" || !this.look.clientsOnly)) {
      this.lookAt({ picked: beside(this.lanes, picked, by, this.#pickedKey) ?? picked });
    } else {
      this.#across(1);
    }
  }

  /**
   * Moves the selection up or down to the next non-empty lane. In a replica's lane it selects the
   * replica. In any other lane it selects the last item at or before the cursor, or else the first
   * item after it.
   */
  #across(by: 1 | -1): void {
    const { lanes } = this;
    const { picked, cursorUs: us } = this.look;
    const all = [
      ...new Set(this.#rows?.all.flatMap<string | number>((row) => row.key ?? row.lanes)),
    ];
    const order = by > 0 ? all : all.toReversed();
    for (const stop of order.slice(order.indexOf(this.#pickedKey ?? picked?.lane ?? -1) + 1)) {
      const [lane, key] = typeof stop === "string" ? [lanes.unownedLane, stop] : [stop];
      const next =
        lane < lanes.nodes.length
          ? pick(lanes, { kind: "replica", at: lane }, us)
          : (beside(lanes, { lane, us }, -1, key) ?? beside(lanes, { lane, us }, 1, key));
      if (next) {
        this.lookAt({ picked: next, cursorUs: us });
        return;
      }
    }
  }

  /** Moves the selection to the other end of the selected message. */
  #follow(): void {
    const { picked } = this.look;
    if (picked) {
      const end = endsOf(this.lanes, picked, picked.us).find(({ lane }) => lane !== picked.lane);
      this.lookAt({ picked: { ...picked, ...end } });
    }
  }

  #pan(pixels: number): void {
    const { left = 0, right = 1 } = this.#pen ?? {};
    this.lookAt({
      span: moved(this.look.span, wholeSpan(this.lanes.run), pixels / (right - left)),
    });
  }

  #zoom(by: number, x = -1): void {
    this.lookAt({ span: nearer(this.lanes.run, this.look.span, this.#momentAt(x), by) });
  }
}
