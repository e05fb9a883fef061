/** The dialog “Export”, which saves the run, a picture, or the events of a time span. */

import { css, html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import names from "../../../../src/text/en/exports.json" with { type: "json" };
import type { ExportFormat, TraceProgress } from "../../../pkg/raftarium.js";
import { exportFormats } from "../../base/text/exports.js";
import { shownError } from "../../base/text/failures.js";
import { isSimulationError } from "../../base/wasm/errors.js";
import { LAYOUTS } from "../../model/state/state.js";
import { forASlice } from "../../model/world/slices.js";
import type { Span } from "../../picture/canvas/time-scale.js";
import { dialogHeader } from "../ui/dialog.js";
import { choiceField, numberField, select } from "../ui/fields.js";
import { download } from "../ui/files/download.js";
import { saveIcon } from "../ui/icons.js";
import { closeMenuAround, coverMenu } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { panel } from "../ui/styles/panel.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { PICTURE_FORMATS, type PictureFormat, savePicture } from "./save-picture.js";

const CONTENTS = ["run", "scenario", "stage", "logs", "events"] as const;
type Content = (typeof CONTENTS)[number];

const US = 1e6;
const titles = () =>
  Object.fromEntries(
    Object.entries(exportFormats()).map(([format, { title }]) => [format, title]),
  ) as Record<ExportFormat, string>;

export class RaftExportDialog extends Part {
  static override properties = {
    content: { state: true },
    pictureFormat: { state: true },
    format: { state: true },
    span: { state: true },
    endUs: { state: true },
    progress: { state: true },
    problem: { state: true },
  };
  declare private content: Content;
  declare private pictureFormat: PictureFormat;
  declare private format: ExportFormat;
  declare private span: Span;
  /** The time up to which the shown branch had run when the dialog was opened. */
  declare private endUs: number;
  /** The progress of collecting the trace, while an export is running. */
  declare private progress: TraceProgress | undefined;
  /** The error message of a failed export, or an empty string. */
  declare private problem: string;
  /** A counter that is incremented to cancel the running export. */
  #wanted = 0;

  static override styles = [
    shared,
    dialog,
    panel,
    css`
      :host {
        padding: 0;
      }
      [popover] {
        width: min(26rem, calc(100vw - 2rem));
      }
      header,
      .buttons {
        flex-wrap: wrap;
        gap: 0.5rem;
      }
      [popover] > :is(.field, .buttons) {
        margin-block-start: 0.75rem;
      }
      .about {
        margin-top: 0.3rem;
      }
      .problem {
        color: var(--_danger);
      }
    `,
  ];

  constructor() {
    super();
    this.content = "run";
    this.pictureFormat = "SVG";
    this.format = "svg";
    this.span = { from_us: 0, to_us: US };
    this.endUs = US;
    this.problem = "";
  }

  override render() {
    const { progress, problem } = this;
    const contents = this.#contents.map((content) => [content, names[content]] as const);
    return html`
      <button part="opener" title=${words.export_about} @click=${this.#open}>
        ${words.export}
      </button>
      <div popover role="dialog" tabindex="-1" aria-labelledby="title" @beforetoggle=${coverMenu} @toggle=${this.#toggled}>
        ${dialogHeader(words.export, words.close, () => this.#close())}
        <label class="field">
          <span>${names.content}</span>
          ${keyed(
            contents.length,
            select(this.content, contents, (content) => {
              this.#stop();
              this.content = content;
            }),
          )}
        </label>
        ${this.#options()}
        <div class="buttons">
          ${
            progress
              ? html`<button @click=${this.#stop}>${words.stop}</button>`
              : html`<button class="primary" @click=${this.#save}>${saveIcon} ${words.save_the_file}</button>`
          }
        </div>
        <p role="status" class=${problem ? "problem" : "muted"}>
          ${progress ? words.collecting : problem}
        </p>
      </div>
    `;
  }

  /** The contents that can be saved now. Some views have no picture of the cluster. */
  get #contents(): Content[] {
    const hasPicture = [...LAYOUTS, "both"].includes(this.controller.state.stageMode);
    return CONTENTS.filter((content) => content !== "stage" || hasPicture);
  }

  #options() {
    const { content, format, span } = this;
    if (content === "run" || content === "scenario") {
      return html`<p class="about muted">${names[`${content}_about`]}</p>`;
    }
    if (content !== "events") {
      return choiceField(words.format, this.pictureFormat, PICTURE_FORMATS, (format) => {
        this.pictureFormat = format;
      });
    }
    const timeField = (label: string, end: "from_us" | "to_us") =>
      numberField(label, span[end] / US, { max: this.endUs / US, step: "any" }, (seconds) =>
        this.#set({ ...span, [end]: Math.round(seconds * US) }),
      );
    return html`${choiceField(words.format, format, titles(), (format) => {
      this.#stop();
      this.format = format;
    })}
      <p class="about muted">${exportFormats()[format].about}</p>
      <div class="fields">
        ${format === "history" ? nothing : timeField(words.from_s, "from_us")}
        ${timeField(words.to_s, "to_us")}
      </div>`;
  }

  /** Lets time go on as it did before the dialog was opened. */
  #release: (() => void) | undefined;

  #popover(): HTMLElement | null {
    return this.renderRoot.querySelector<HTMLElement>("[popover]");
  }

  #set(span: Span) {
    this.#stop();
    this.span = span;
  }

  /**
   * Opens the dialog. The initial span is the scrubber's, limited to the time that has been
   * simulated.
   */
  async #open() {
    const { controller } = this;
    const { run } = controller;
    if (!run) {
      return;
    }
    this.#release = controller.pace.hold();
    // The host page may have advanced the world since the last frame.
    const now = run.look((world) => world.nowUs) ?? 0;
    const endUs = Math.max(1, controller.time.endUs, now);
    const { from_us, to_us } = controller.state.span ?? { from_us: 0, to_us: endUs };
    this.endUs = endUs;
    if (!this.#contents.includes(this.content)) {
      this.content = "run";
    }
    this.span = {
      from_us: Math.floor(Math.max(0, Math.min(from_us, endUs - 1))),
      to_us: Math.ceil(Math.min(to_us, endUs)),
    };
    this.problem = "";
    await this.updateComplete;
    this.#popover()?.showPopover();
    this.renderRoot.querySelector("select")?.focus();
  }

  #close() {
    this.#popover()?.hidePopover();
  }

  #toggled(event: ToggleEvent) {
    if (event.newState !== "closed") {
      return;
    }
    this.#stop();
    this.#release?.();
    // Return the focus to the button, unless the user has moved it elsewhere.
    const isLost = document.activeElement === null || document.activeElement === document.body;
    if (isLost || this.#popover()?.contains(this.shadowRoot?.activeElement ?? null)) {
      this.renderRoot.querySelector("button")?.focus();
    }
  }

  #stop() {
    this.#wanted += 1;
    this.progress = undefined;
    this.problem = "";
  }

  async #save() {
    const { controller, content } = this;
    if (content === "events") {
      return this.#saveEvents();
    }
    closeMenuAround(this);
    if (content === "run") {
      controller.sharing.save();
    } else if (content === "scenario") {
      controller.sharing.saveScenario();
    } else {
      const still = controller.host.picture(content);
      if (still) {
        controller.say(await savePicture(still, `raftarium-${content}`, this.pictureFormat));
      }
    }
  }

  async #saveEvents() {
    const { controller, format, span } = this;
    const { run } = controller;
    const branch = controller.state.branches?.shown;
    if (!run || branch === undefined) {
      return;
    }
    this.#stop();
    const wanted = this.#wanted;
    const fromUs = format === "history" ? 0 : span.from_us;
    if (span.to_us <= fromUs) {
      this.problem = words.span_is_empty;
      return;
    }
    try {
      this.progress = run.call("export", branch, fromUs, span.to_us);
      while (!this.progress.done) {
        // Yield so that the page can draw. A timer fires even in a background tab.
        await new Promise((resolve) => setTimeout(resolve));
        if (this.#wanted !== wanted) {
          return;
        }
        this.progress = forASlice(run.clock, (events) => run.call("exportOn", events));
      }
      const { file, type } = exportFormats()[format];
      const name = file(run.seed);
      const message = download(name, type, run.call("exported", format));
      closeMenuAround(this);
      controller.say(message);
    } catch (error) {
      // The span is not empty, so the core can refuse its end only for the number of events.
      const isTooLong = isSimulationError(error) && error.path === "to_us";
      this.problem = isTooLong ? words.span_is_too_long : shownError(error);
    }
    this.progress = undefined;
  }
}
