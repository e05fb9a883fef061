/** The base of a lesson's screens that replace the stage by still pictures and a slider. */
import { css } from "lit";
import { inLanguageOf } from "../../base/languages/languages.js";
import { Part } from "../../cluster/ui/part.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import { NARROW } from "../../cluster/ui/styles/widths.css.js";
import type { Brush } from "../../picture/canvas/brush.js";
import { CanvasBrush } from "../../picture/canvas/canvas-brush.js";
import { readTheme } from "../../picture/canvas/palette.js";
import { pixelRatio, sizeCanvas } from "../../picture/canvas/pixels.js";
import type { Size } from "../../picture/paint/layout.js";

export abstract class SliderPictures extends Part {
  static override readonly draws = ["colours", "offScreen"] as const;
  readonly #resized = new ResizeObserver(() => inLanguageOf(this, () => this.#draw()));

  static override styles = [
    shared,
    css`
      :host {
        display: contents;
      }
      .panels {
        display: grid;
        flex: 1 0 auto;
        grid-area: 2 / 1 / 3 / 3;
        grid: minmax(0, 1fr) / auto-flow 1fr;
        gap: 1rem;
        margin-block-end: 1rem;
      }
      canvas {
        contain: size;
        width: 100%;
        height: 100%;
      }
      .controls {
        display: flex;
        grid-area: 3 / 2;
        gap: 1rem;
        align-items: center;
        padding-block-end: 1rem;
      }
      label {
        display: grid;
        flex: 1;
        min-width: 0;
        color: var(--_muted);
      }
      input {
        width: 100%;
        margin: 0;
        padding: 0;
        accent-color: var(--_accent);
      }
      button {
        min-height: 2.75rem;
        font-weight: 700;
      }
      @container ${NARROW} {
        .panels {
          grid: auto-flow minmax(380px, 1fr) / minmax(0, 1fr);
          gap: 0.5rem;
          /* The slider comes first, so that it is in view however far the panels reach. */
          order: 1;
          margin-block: 0.25rem 0;
        }
        .controls {
          padding-block: 0.25rem 0;
          font-size: 0.75rem;
        }
        /* The slider keeps its height for a finger, and shares it with the caption. */
        label {
          gap: 0;
        }
        input {
          margin-block: -0.625rem -0.375rem;
        }
        input:focus-visible {
          outline-offset: -0.625rem;
        }
      }
    `,
  ];

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
  }

  override updated(): void {
    for (const canvas of this.renderRoot.querySelectorAll("canvas")) {
      this.#resized.observe(canvas);
    }
    this.#draw();
  }

  /** Paints the canvas with the given index. */
  protected abstract paint(brush: Brush, size: Size, at: number): void;

  #draw(): void {
    for (const [at, canvas] of this.renderRoot.querySelectorAll("canvas").entries()) {
      const ctx = canvas.getContext("2d");
      const { clientWidth: width, clientHeight: height } = canvas;
      if (ctx && width > 0) {
        const theme = readTheme(canvas, ctx);
        // Off screen, the picture is needed only for printing.
        sizeCanvas(ctx, width, height, this.controller.state.offScreen ? 1 : pixelRatio());
        ctx.clearRect(0, 0, width, height);
        this.paint(new CanvasBrush(ctx, theme), { width, height }, at);
      }
    }
  }
}
