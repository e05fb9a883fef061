/** The laboratory's dialog for tables of logs. It starts a cluster from a table, and gives a table's tag. */
import { css, html, nothing } from "lit";
import controls from "../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../src/text/en/logs.json" with { type: "json" };
import { closeMenuAround, returnFocus } from "../menus/menu.js";
import { say } from "../text/say.js";
import { dialog } from "../ui/dialog.css.js";
import { dialogHeader } from "../ui/dialog.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/shared.css.js";
import { errorText } from "../wasm/errors.js";
import { PAPER_FIGURES } from "./examples.js";
import { tableOf } from "./from-cluster.js";
import { Given, originOf } from "./given.js";

const style = css`
  [part="opener"] {
    width: 100%;
  }
  [popover] {
    width: min(70rem, 100vw - 1rem);
    --_target: var(--_usual-target);
    height: 44rem;
    padding-inline: clamp(0.5rem, 2vw, 1.25rem);
  }
  .sides, .row {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem;
  }
  .sides {
    align-items: start;
    gap: 1rem;
    margin-block-start: 0.5rem;
  }
  .fields {
    display: grid;
    flex: 1 1 19rem;
    gap: 0.625rem;
  }
  raft-logs {
    flex: 99 1 26rem;
    margin: 0;
  }
  label {
    display: grid;
    color: var(--_muted);
    font-size: 0.8125rem;
  }
  textarea {
    width: 100%;
    padding: 0.5rem;
    border: 1px solid var(--_edge);
    border-radius: 6px;
    background: var(--_ground);
    color: var(--_ink);
    resize: vertical;
  }
  [aria-pressed="true"] {
    border-color: var(--_accent);
    background: var(--_tint);
  }
`;

/** It dispatches `started` after it has opened a cluster. */
export class RaftLogsDialog extends Part {
  static override properties = {
    shares: { type: Boolean },
    text: { state: true },
    isOpen: { state: true },
    status: { state: true },
  };
  static override styles = [shared, dialog, style];
  /** True in the menu “Share”, where the dialog opens with the cluster's own logs and their tag. */
  declare shares: boolean;
  declare private text: string;
  declare private isOpen: boolean;
  declare private status: string;

  constructor() {
    super();
    this.text = PAPER_FIGURES[7];
  }

  override render() {
    const title = this.shares ? words.share_logs : words.start_from_logs;
    return html`<button part="opener" popovertarget="logs">${title}</button>
      <div id="logs" popover role="dialog" aria-labelledby="title" @beforetoggle=${this.#toggling} @keydown=${(event: Event) => event.stopPropagation()}>
        ${this.isOpen ? [dialogHeader(title, controls.close, () => this.#close()), this.#sides()] : nothing}
      </div>`;
  }

  #sides() {
    const given = tableIn(this.text);
    const start = html`<div class="row">
        ${Object.entries(PAPER_FIGURES).map(([number, text]) => html`<button aria-pressed=${text === this.text} @click=${() => this.#write(text)}>${say(words.figure_number, { number })}</button>`)}
        <button @click=${this.#takeLogs}>${words.current_logs}</button>
      </div>
      <label>
        ${words.text_field}
        <textarea class="mono" rows="9" wrap="off" spellcheck="false" autocapitalize="off" .value=${this.text}
          @input=${({ target }: Event) => this.#write((target as HTMLTextAreaElement).value)}
        ></textarea>
      </label>
      <button class="primary" ?disabled=${!given} @click=${() => given && this.#start(given)}>${words.open}</button>`;
    const status = html`<p role="status">${this.status}</p>`;
    const tag = html`<label>
        ${words.tag_field}
        <textarea id="tag" class="mono" rows=${this.shares ? 11 : 4} wrap="off" readonly .value=${given?.tag() ?? ""}></textarea>
      </label>
      <button class=${this.shares ? "primary" : nothing} ?disabled=${!given} @click=${this.#copy}>${words.copy_tag}</button>`;
    return html`<div class="sides">
      <div class="fields">${this.shares ? [tag, status] : [start, status, tag]}</div>
      <raft-logs answers editable ?hidden=${this.text === ""} .onEdit=${({ text }: Given) => this.#write(text)}>${this.text}</raft-logs>
    </div>`;
  }

  #toggling(event: ToggleEvent): void {
    this.isOpen = event.newState === "open";
    if (!this.isOpen) {
      returnFocus(event);
    } else if (this.shares) {
      this.#takeLogs();
    }
  }

  #write(text: string, status = ""): void {
    this.text = text;
    this.status = status;
  }

  #takeLogs(): void {
    const { run, source } = this.controller;
    const table = run?.look((world) => tableOf(world, originOf(source)));
    const given = table && tableIn(table);
    this.#write(given?.text ?? "", given ? "" : words.no_table);
  }

  #start(given: Given): void {
    try {
      this.controller.open(given.laboratory());
      this.#close();
      this.dispatchEvent(new Event("started"));
    } catch (error) {
      this.status = say(words.no_run, { reason: errorText(error) });
    }
  }

  async #copy(): Promise<void> {
    const field = this.renderRoot.querySelector<HTMLTextAreaElement>("#tag");
    field?.select();
    try {
      await navigator.clipboard.writeText(field?.value ?? "");
      this.status = controls.on_the_clipboard;
    } catch {
      this.status = controls.copy_from_the_field;
    }
  }

  #close(): void {
    this.renderRoot.querySelector<HTMLElement>("#logs")?.togglePopover(false);
    closeMenuAround(this);
  }
}

function tableIn(source: ConstructorParameters<typeof Given>[0]): Given | undefined {
  try {
    return new Given(source);
  } catch {
    // The figure beside the field names the mistake.
    return undefined;
  }
}
