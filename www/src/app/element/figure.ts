/** Makes still pictures of what an element shows, for paper and for “Save picture”. */
import { html, type LitElement, type ReactiveController } from "lit";
import { runSummary } from "../../base/text/run-summary.js";
import { translated } from "../../base/text/say.js";
import { isSimulationError } from "../../base/wasm/errors.js";
import { CORE } from "../../base/wasm/load.js";
import { COLUMN_WIDTH, stillOfRun } from "../../cluster/stage/picture.js";
import { Printout } from "../../cluster/ui/printout.js";
import type { Controller } from "../../model/core/controller.js";
import type { StageMode } from "../../model/core/state.js";
import type { RunningWorld } from "../../model/core/world/running-world.js";
import { defaultTheme, type Theme } from "../../picture/canvas/palette.js";
import { asSvgElement, type Still, themeAt } from "../../picture/canvas/still.js";
import { clamp } from "../../picture/paint/layout.js";
import type { StageParts } from "../../picture/paint/look.js";

/** Children of these kinds are the author's own picture. Any others are a caption. */
const PICTURES = "img, svg, canvas, video, object, embed, iframe, table, pre";
const LOGS_ALONE: StageParts = { ring: false, logs: true, stores: false };
/** The layouts need at least this width. */
const WIDTH_MIN = 344;
/** An element with less than this share of the window has something beside it. */
const NARROW_SHARE = 0.8;

export class Figure implements ReactiveController {
  readonly #host: LitElement;
  readonly #controller: Controller;
  readonly #partsIn: (stageMode: StageMode) => StageParts;
  readonly #printout: Printout;

  /** `partsIn` returns the parts that the element's stage has in a view, outside the guide. */
  constructor(
    host: LitElement,
    controller: Controller,
    partsIn: (stageMode: StageMode) => StageParts,
  ) {
    this.#host = host;
    this.#controller = controller;
    this.#partsIn = partsIn;
    this.#printout = new Printout(host, () => this.#onPaper());
    controller.sharing.picture = (subject) => this.#toSave(subject === "logs");
    host.addController(this);
  }

  hostConnected(): void {
    // Printing cannot wait for the core. The session reports a failure when the element comes into view.
    CORE.prefetch();
  }

  /** Renders the parts that appear only on paper. */
  render() {
    return html`${this.#printout.place()}<div class="instead" ?data-asleep=${!this.#controller.run}><slot></slot></div>`;
  }

  get #stage() {
    return this.#host.renderRoot.querySelector("raft-stage");
  }

  #toSave(logsAlone: boolean): Still | undefined {
    const { state } = this.#controller;
    const { run } = state.shown;
    const { width = COLUMN_WIDTH, height } = (!logsAlone && this.#stage?.layout) || {};
    const parts = logsAlone ? LOGS_ALONE : this.#partsIn(state.stageMode);
    return run && stillOfRun(run, state, { parts, width, height, theme: themeAt(this.#host) });
  }

  #onPaper(): Node | undefined {
    const [host, stage] = [this.#host, this.#stage];
    const { session, sharing, state } = this.#controller;
    const isReplaced = host.querySelector(PICTURES) !== null;
    host.renderRoot.querySelector(".instead")?.classList.toggle("picture", isReplaced);
    if (isReplaced || !stage || stage.hidden || !CORE.value) {
      return undefined;
    }
    const describe = stage.director?.still(stage.drawing?.look);
    // The paper's width is not known yet. An element keeps its own only if the page has made it narrow.
    const isNarrow = host.clientWidth > 0 && host.clientWidth < NARROW_SHARE * innerWidth;
    const width = isNarrow ? clamp(WIDTH_MIN, host.clientWidth, COLUMN_WIDTH) : COLUMN_WIDTH;
    try {
      return session.peek((run, isNew) => {
        const shown = { ...state, ...(isNew && sharing.stageAsLinked(state.source)) };
        const parts = (describe && stage.shown) || this.#partsIn(shown.stageMode);
        const format = { parts, describe, width, theme: this.#paperTheme() };
        const figure = new DocumentFragment();
        figure.append(asSvgElement(stillOfRun(this.#controller.shown.run ?? run, shown, format)));
        // Before a run has begun, its picture shows only empty logs.
        if (run.now.at_us === 0 && !host.textContent?.trim()) {
          figure.append(captionOf(run, describe !== undefined));
        }
        return figure;
      });
    } catch (error) {
      if (!isSimulationError(error)) {
        throw error;
      }
      // An invalid scenario has no picture. It is reported when the element comes into view.
      return undefined;
    }
  }

  /** Paper is white, so the picture is dark only if the author has asked for that. */
  #paperTheme(): Theme {
    const host = this.#host;
    const theme = themeAt(host);
    const followsDarkPage = host.matches(":state(dark):not([theme=light], [theme=dark])");
    return followsDarkPage ? { ...defaultTheme("light"), font: theme.font } : theme;
  }
}

/** Says what a run is about. A lesson gets only its title, because its actions could answer its questions. */
function captionOf(run: RunningWorld, isLesson: boolean): HTMLElement {
  const { title, timing } = run.scenario;
  const summary = isLesson ? undefined : runSummary(run.recorded, timing.tick_us);
  return Object.assign(document.createElement("p"), { textContent: summary ?? translated(title) });
}
