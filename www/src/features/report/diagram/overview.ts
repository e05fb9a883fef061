/**
 * A strip that summarises the whole run: the leaders, the faults, the number of sent and lost
 * messages, and the visible span.
 */
import { css, html } from "lit";
import words from "../../../../../src/text/en/report.json" with { type: "json" };
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { termPaint } from "../../../picture/canvas/palette.js";
import { momentAt, moved, shareOf } from "../../../picture/canvas/time-scale.js";
import { canvasStyle, Drawn, type Sheet } from "../drawn.js";
import { signed, thingText } from "../model/descriptions.js";
import { wholeSpan } from "../model/spans.js";
import { notch } from "./pen.js";

const BARS = 240;
const REIGN = 15;

export class ReportOverview extends Drawn {
  static override styles = [
    shared,
    canvasStyle,
    css`
      canvas {
        height: 2.75rem;
        border-radius: 6px;
        background: var(--_panel);
        cursor: ew-resize;
      }
    `,
  ];

  #bars: { all: number; lost: number }[] | undefined;

  protected override render() {
    const { lanes } = this;
    const { cursorUs } = this.look;
    const leaders = lanes.nodes
      .filter((node) => lanes.bandAt(node, cursorUs)?.role === "leader")
      .map((at) => thingText(lanes, { kind: "replica", at }, cursorUs));
    return html`<canvas tabindex="0" role="slider" aria-label=${words.overview} aria-valuemin="0"
      aria-valuemax=${lanes.run.end_us} aria-valuenow=${cursorUs}
      aria-valuetext=${[lanes.time(cursorUs), ...leaders].join("; ")}
      @pointerdown=${this.#point} @pointermove=${this.#point} @keydown=${this.#key}></canvas>`;
  }

  protected draw({ brush, width, height }: Sheet): void {
    const { theme } = brush;
    const { run, reigns } = this.lanes;
    const whole = wholeSpan(run);
    const x = (us: number) => shareOf(whole, us) * width;
    const fill = (colour: string, from: number, to: number, y = 0, h = height) =>
      brush.bar(from, y, Math.max(1, to - from), h, colour);
    for (const { from_us, until_us, guessed } of run.faults) {
      fill(theme.danger.tint, x(from_us), x(until_us));
      if (guessed) {
        const w = x(until_us) - x(from_us);
        brush.box(x(from_us), 0.5, w, height - 1, 0).stroke(theme.danger.edge, 1, [1, 4]);
      }
    }
    this.#bars ??= this.#count();
    const most = Math.max(1, ...this.#bars.map(({ all }) => all));
    const high = (many: number) => Math.ceil((many / most) * (height - REIGN - 7));
    for (const [at, { all, lost }] of this.#bars.entries()) {
      const [from, to] = [(at * width) / BARS, ((at + 0.7) * width) / BARS];
      fill(theme.rim, from, to, height, -high(all));
      fill(theme.danger.edge, from, to, height, -high(lost));
    }
    brush.font("left", 700, 11);
    for (const { node, term, from_us, to_us, outdated_us = to_us, guessed } of reigns) {
      const paint = termPaint(theme, term);
      const name = this.lanes.name(node);
      fill(paint.fill, x(from_us), x(outdated_us), 2, REIGN);
      // Draw a deposed leader that still believes it leads as a thin bar below its successor.
      fill(paint.fill, x(outdated_us), x(to_us), 3 + REIGN, outdated_us < to_us ? 3 : 0);
      const w = x(outdated_us) - x(from_us);
      if (guessed) {
        notch(brush, { x: x(from_us), y: 2, w, h: REIGN }, theme.ground);
      }
      const texts = [`★ ${name}`, name].map((text) => signed(text, guessed));
      const text = brush.firstFitting(texts, w - 5);
      brush.text(text ?? "", x(from_us) + 3, 2 + REIGN / 2, paint.ink);
    }
    const { span, cursorUs } = this.look;
    fill(theme.accent.edge, x(cursorUs) - 1, x(cursorUs) + 1);
    if (run.failure) {
      fill(theme.danger.edge, x(run.failure.at_us) - 1.5, x(run.failure.at_us) + 1.5);
    }
    const [from, to] = [Math.max(1, x(span.from_us) - 3), Math.min(width - 1, x(span.to_us) + 3)];
    brush.box(from, 1, to - from, height - 2, 5).stroke(theme.accent.edge, 2);
  }

  /**
   * Counts the messages for each bar. If the run has no messages, counts operations and log lines
   * instead.
   */
  #count() {
    const { run } = this.lanes;
    const whole = wholeSpan(run);
    const bars = Array.from({ length: BARS }, () => ({ all: 0, lost: 0 }));
    const times = () => [
      ...run.operations.map((it) => it.called_us),
      ...run.lines.map((it) => it.at_us),
    ];
    const counted =
      run.messages.length > 0
        ? run.messages
        : times().map((sent_us) => ({ sent_us, lost: undefined }));
    for (const { sent_us, lost } of counted) {
      const bar = bars[Math.floor(shareOf(whole, sent_us) * BARS)];
      if (bar) {
        bar.all += 1;
        bar.lost += lost ? 1 : 0;
      }
    }
    return bars;
  }

  #point({ type, target, pointerId, offsetX }: PointerEvent): void {
    const canvas = target as Element;
    if (type === "pointerdown") {
      canvas.setPointerCapture(pointerId);
    }
    if (canvas.hasPointerCapture(pointerId)) {
      this.#goTo(momentAt(wholeSpan(this.lanes.run), offsetX / canvas.clientWidth));
    }
  }

  #key(event: KeyboardEvent): void {
    const { span, cursorUs } = this.look;
    const far = Number.POSITIVE_INFINITY;
    const by = {
      ArrowLeft: -0.05,
      ArrowDown: -0.05,
      ArrowRight: 0.05,
      ArrowUp: 0.05,
      PageDown: -1,
      PageUp: 1,
      Home: -far,
      End: far,
    }[event.key];
    if (by && !event.altKey) {
      event.preventDefault();
      event.stopPropagation();
      this.#goTo(Math.round(cursorUs + by * (span.to_us - span.from_us)));
    }
  }

  #goTo(us: number): void {
    const { run } = this.lanes;
    const { span, picked } = this.look;
    const cursorUs = Math.max(0, Math.min(us, run.end_us));
    this.lookAt({
      cursorUs,
      span: moved(span, wholeSpan(run), shareOf(span, cursorUs) - 0.5),
      // If a replica is selected, set the selection's time to the cursor, since the “Why?” answers
      // depend on the time.
      ...(picked?.kind === "replica" && { picked: { ...picked, us: cursorUs } }),
    });
  }
}
