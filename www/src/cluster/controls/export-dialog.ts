/** The dialog “Export”, which saves a time span of the run as a file for other tools. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import type { ExportFormat, TraceProgress } from "../../../pkg/raftarium.js";
import { exportFormats } from "../../base/text/exports.js";
import { errorText } from "../../base/wasm/errors.js";
import { forASlice } from "../../model/core/world/slices.js";
import type { Span } from "../../picture/canvas/time-scale.js";
import { dialogHeader } from "../ui/dialog.js";
import { choiceField, numberField } from "../ui/fields.js";
import { download } from "../ui/files/download.js";
import { saveIcon } from "../ui/icons.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { panel } from "../ui/styles/panel.css.js";
import { shared } from "../ui/styles/shared.css.js";

const US = 1e6;
const titles = () =>
  Object.fromEntries(
    Object.entries(exportFormats()).map(([format, { title }]) => [format, title]),
  ) as Record<ExportFormat, string>;

export class RaftExportDialog extends Part {
  static override properties = {
    format: { state: true },
    span: { state: true },
    endUs: { state: true },
    progress: { state: true },
    problem: { state: true },
  };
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
    this.format = "svg";
    this.span = { from_us: 0, to_us: US };
    this.endUs = US;
    this.problem = "";
  }

  override render() {
    const { format, span, progress, problem } = this;
    const whole = format === "history";
    const endS = this.endUs / US;
    return html`
      <button part="opener" title=${words.export_about} @click=${this.#open}>
        ${words.export}
      </button>
      <div popover role="dialog" aria-labelledby="title" @toggle=${this.#toggled}>
        ${dialogHeader(words.export_what_happened, words.close, () => this.#close())}
        ${choiceField(words.format, format, titles(), (format) => {
          this.#stop();
          this.format = format;
        })}
        <p class="about muted">${exportFormats()[format].about}</p>
        <div class="fields">
          ${
            whole
              ? nothing
              : numberField(words.from_s, span.from_us / US, { max: endS, step: "any" }, (from) =>
                  this.#set({ ...span, from_us: Math.round(from * US) }),
                )
          }
          ${numberField(words.to_s, span.to_us / US, { max: endS, step: "any" }, (to) =>
            this.#set({ ...span, to_us: Math.round(to * US) }),
          )}
        </div>
        <div class="buttons">
          ${
            progress
              ? html`<button @click=${this.#stop}>${words.stop}</button>`
              : html`<button @click=${this.#export}>${saveIcon} ${words.save_the_file}</button>`
          }
        </div>
        <p role="status" class=${problem ? "problem" : "muted"}>
          ${progress ? words.collecting : problem}
        </p>
      </div>
    `;
  }

  /** True if the cluster was playing before the dialog was opened. */
  #played = false;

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
    this.#played = controller.playing;
    controller.pause();
    const { run } = controller;
    if (!run) {
      return;
    }
    // The host page may have advanced the world since the last frame.
    const now = run.look((world) => world.nowUs) ?? 0;
    const endUs = Math.max(1, controller.time.endUs, now);
    const { from_us, to_us } = controller.state.span ?? { from_us: 0, to_us: endUs };
    this.endUs = endUs;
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
    if (this.#played) {
      this.controller.play();
    }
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

  async #export() {
    const { controller, format, span } = this;
    const { run } = controller;
    const branch = controller.state.branches?.shown;
    if (!run || branch === undefined) {
      return;
    }
    this.#stop();
    const wanted = this.#wanted;
    try {
      const fromUs = format === "history" ? 0 : span.from_us;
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
      this.#close();
      controller.say(message);
    } catch (error) {
      this.problem = errorText(error);
    }
    this.progress = undefined;
  }
}
