/** Shows a run with a rule off beside the same run with the rule on. One slider moves both. */

import { html, nothing } from "lit";
import words from "../../../../../src/text/en/harm.json" with { type: "json" };
import { duration } from "../../../base/text/names.js";
import { translated } from "../../../base/text/say.js";
import { download } from "../../../cluster/ui/files/download.js";
import { saveIcon } from "../../../cluster/ui/icons.js";
import type { Brush } from "../../../picture/canvas/brush.js";
import { CanvasBrush } from "../../../picture/canvas/canvas-brush.js";
import { readTheme } from "../../../picture/canvas/palette.js";
import { sizeCanvas } from "../../../picture/canvas/pixels.js";
import type { Size } from "../../../picture/paint/layout.js";
import type { Endings } from "../chapters/course.js";
import type { GuidedController } from "../controller.js";
import { SliderPictures } from "../slider-pictures.js";
import { type Ending, endingsAt, endUsOf } from "./ending.js";
import { drawPanel, panelText } from "./panel.js";

/** The measures of the picture that is saved. */
const SAVED = { width: 1280, height: 700, margin: 32, top: 120, scale: 2 };

export class RaftEndings extends SliderPictures {
  static override properties = { endings: { attribute: false }, us: { state: true } };
  declare controller: GuidedController;
  declare endings: Endings;
  /** The time on the slider, or `undefined` for the end. */
  declare private us: number | undefined;

  #panels: readonly Ending[] = [];

  override willUpdate(changed: Map<string, unknown>): void {
    if (changed.has("endings")) {
      this.us = undefined;
    }
  }

  override render() {
    const { endings, controller } = this;
    const chapter = controller.guide.school.chapters.find((each) =>
      each.endings?.includes(endings),
    );
    if (!chapter) {
      return nothing;
    }
    const endUs = endUsOf(chapter, endings);
    const us = this.us ?? endUs;
    this.#panels = endingsAt(chapter, endings, us);
    return html`<div class="panels">
        ${this.#panels.map((panel) => html`<canvas role="img" aria-label=${panelText(panel)}></canvas>`)}
      </div>
      <div class="controls">
        <label>
          ${words.time}
          <input type="range" max=${endUs} step="1000" .value=${String(us)} aria-valuetext=${duration(us)} @input=${this.#slide} />
        </label>
        <button @click=${this.#save}>${saveIcon} ${words.share}</button>
      </div>`;
  }

  readonly #slide = ({ target }: Event) => {
    this.us = (target as HTMLInputElement).valueAsNumber;
  };

  protected override paint(brush: Brush, { width: w, height: h }: Size, at: number): void {
    const panel = this.#panels[at];
    if (panel) {
      drawPanel(brush, { x: 0, y: 0, w, h }, panel);
    }
  }

  /** Downloads the step's text and both panels as one picture. */
  readonly #save = () => {
    const { guide } = this.controller.state;
    const { title = "", say: text = "" } = guide?.lesson.steps[guide.at] ?? {};
    const [shown, ctx] = [
      this.renderRoot.querySelector("canvas"),
      document.createElement("canvas").getContext("2d"),
    ];
    if (!shown || !ctx) {
      return;
    }
    const { width, height, margin, top, scale } = SAVED;
    const brush = new CanvasBrush(ctx, readTheme(shown, ctx));
    sizeCanvas(ctx, width, height, scale);
    brush.bar(0, 0, width, height, brush.theme.shade);
    brush.font("left", 700, 28).text(translated(title), margin, 44, brush.theme.ink);
    brush.font("right", 700, 18).text("Raftarium", width - margin, 44, brush.theme.muted);
    brush
      .font("left", 400, 18)
      .squeezed(translated(text), margin, 84, brush.theme.muted, width - 2 * margin);
    const w = (width - 2.5 * margin) / 2;
    for (const [at, panel] of this.#panels.entries()) {
      drawPanel(
        brush,
        { x: margin + at * (w + margin / 2), y: top, w, h: height - top - margin },
        panel,
      );
    }
    ctx.canvas.toBlob((png) => png && download("raftarium-two-endings.png", png.type, png));
  };
}
