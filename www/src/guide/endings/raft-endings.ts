/** Shows a run with a rule off beside the same run with the rule on. One slider moves both. */

import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/harm.json" with { type: "json" };
import type { Lesson } from "../../../pkg/raftarium.js";
import { CanvasBrush } from "../../canvas/canvas-brush.js";
import { readTheme } from "../../canvas/palette.js";
import { pixelRatio, sizeCanvas } from "../../canvas/pixels.js";
import { download } from "../../core/time/save.js";
import { harmText } from "../../stage/harm/harm.js";
import { duration, replicaName } from "../../text/names.js";
import { saveIcon } from "../../ui/icons.js";
import { Part } from "../../ui/part.js";
import { shared } from "../../ui/shared.css.js";
import type { GuidedController } from "../controller.js";
import type { Endings } from "../course/course.js";
import { NARROW } from "../panel/column.css.js";
import { endingAt, lastUs } from "./ending.js";
import { drawPanel, type Panel, stateLines } from "./panel.js";

/** The measures of the picture that is saved. */
const SAVED = { width: 1280, height: 672, margin: 32, top: 120, scale: 2 };

export class RaftEndings extends Part {
  static override properties = { endings: { attribute: false }, us: { state: true } };
  static override readonly draws = ["colours"] as const;
  declare controller: GuidedController;
  declare endings: Endings;
  /** The time on the slider, or `undefined` for the end. */
  declare private us: number | undefined;

  #panels: readonly Panel[] = [];
  readonly #resized = new ResizeObserver(() => this.#draw());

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
        grid-template: minmax(0, 1fr) / 1fr 1fr;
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
          grid-template: repeat(2, minmax(264px, 1fr)) / minmax(0, 1fr);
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
      }
    `,
  ];

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
  }

  override willUpdate(changed: Map<string, unknown>): void {
    if (changed.has("endings")) {
      this.us = undefined;
    }
  }

  override render() {
    const { endings, controller } = this;
    const parts = controller.guide.school.chapters.find((chapter) =>
      chapter.endings?.includes(endings),
    )?.parts;
    const [off, on] = [endings.off, endings.on].map(
      (number) => parts?.[number - 1] as Lesson | undefined,
    );
    if (!off || !on) {
      return nothing;
    }
    const endUs = Math.max(lastUs(off), lastUs(on));
    const us = this.us ?? endUs;
    const { harm } = endingAt(off, endUs);
    // Logs that disagree are shown where they part.
    const [wrong, against = wrong] = [harm?.wrong?.index, harm?.against?.index];
    const index = harm?.kind === "disagree" && wrong && against ? Math.min(wrong, against) : wrong;
    const show = off.steps.at(-1)?.show ?? [];
    this.#panels = [off, on].map((part) => ({
      ending: endingAt(part, us, index),
      isOn: part === on,
      about: part === on ? endings.with : endings.without,
      verdict: us < lastUs(part) ? undefined : part === on ? endings.good : endings.bad,
      hasValues: show.includes("logs"),
      hasTerms: show.includes("terms"),
      atStake: harm?.lost?.command,
    }));
    return html`<div class="panels">
        ${this.#panels.map((panel) => html`<canvas role="img" aria-label=${spoken(panel)}></canvas>`)}
      </div>
      <div class="controls">
        <label>
          ${words.time}
          <input type="range" max=${endUs} step="1000" .value=${String(us)} aria-valuetext=${duration(us)} @input=${this.#slide} />
        </label>
        <button @click=${this.#save}>${saveIcon} ${words.share}</button>
      </div>`;
  }

  override updated(): void {
    for (const canvas of this.renderRoot.querySelectorAll("canvas")) {
      this.#resized.observe(canvas);
    }
    this.#draw();
  }

  readonly #slide = ({ target }: Event) => {
    this.us = (target as HTMLInputElement).valueAsNumber;
  };

  #draw(): void {
    for (const [at, canvas] of this.renderRoot.querySelectorAll("canvas").entries()) {
      const [ctx, panel] = [canvas.getContext("2d"), this.#panels[at]];
      const { clientWidth: w, clientHeight: h } = canvas;
      if (ctx && panel && w > 0) {
        const theme = readTheme(canvas, ctx);
        sizeCanvas(ctx, w, h, pixelRatio());
        ctx.clearRect(0, 0, w, h);
        drawPanel(new CanvasBrush(ctx, theme), { x: 0, y: 0, w, h }, panel);
      }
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
    brush.bar(0, 0, width, height, brush.theme.soil);
    brush.font("left", 700, 28).text(title, margin, 44, brush.theme.ink);
    brush.font("right", 700, 18).text("Raftarium", width - margin, 44, brush.theme.muted);
    brush.font("left", 400, 18).squeezed(text, margin, 84, brush.theme.muted, width - 2 * margin);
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

function spoken({ isOn, about, verdict, ending, hasValues }: Panel): string {
  const states = ending.replicas.map(
    (replica) => `${replicaName(replica.view.id)}: ${stateLines(replica, hasValues).join(", ")}`,
  );
  return [
    isOn ? words.rule_on : words.rule_off,
    about,
    ...states,
    ending.harm ? harmText(ending.harm) : verdict,
  ]
    .filter(Boolean)
    .join(". ");
}
