/** Plays a table's run as a story, in the place of the table. It is downloaded on first use. */

import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import controls from "../../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import player from "../../../../../src/text/en/story-player.json" with { type: "json" };
import type { WrittenLine } from "../../../../pkg/raftarium.js";
import { copyText } from "../../../cluster/ui/clipboard.js";
import { backIcon, copyIcon } from "../../../cluster/ui/icons.js";
import { RaftStory } from "../story/raft-story.js";
import type { Demo } from "./findings.js";
import type { Given } from "./given.js";
import type { RaftLogs } from "./raft-logs.js";
import { storyOf, storyText } from "./to-cluster.js";

export { clusterOf } from "./to-cluster.js";

export class Run {
  readonly #host: RaftLogs;
  readonly #demo: Demo;
  readonly #lines: readonly WrittenLine[];
  readonly #choosesLogs: boolean;
  /** The control that started the run, and gets the focus back. */
  readonly #opener: HTMLElement | undefined;
  #status = "";

  /** Throws the reason if there is no such run. */
  constructor(host: RaftLogs, given: Given, demo: Demo, opener?: HTMLElement) {
    RaftStory.define();
    this.#host = host;
    this.#demo = demo;
    this.#lines = storyOf(given, demo.request);
    this.#choosesLogs = given.table.rows.some(({ log }) => !log);
    this.#opener = opener;
  }

  /** Starts the story once it is rendered. It takes the focus only if a control started it. */
  async start(): Promise<void> {
    const story = this.#host.renderRoot.querySelector("raft-story");
    await story?.ready;
    // Every other run has the table as its first step, which the reader has just seen.
    story?.player?.play("history" in this.#demo.request ? 1 : 2);
    story?.parentElement?.scrollIntoView({ block: "nearest" });
    if (this.#opener) {
      story?.player?.focus();
    }
  }

  render(close: () => void) {
    const leave = async () => {
      close();
      await this.#host.updateComplete;
      this.#opener?.focus({ preventScroll: true });
    };
    const run = html`<div class="run" role="group" aria-labelledby="run">
      <div class="finding">
        <p><strong id="run">${this.#demo.title}</strong> ${this.#choosesLogs ? html`<br />${words.chosen_logs}` : nothing}</p>
        <div class="demos"><button @click=${leave}>${backIcon}${words.back}</button></div>
      </div>
      <raft-story .isGenerated=${true} .theme=${this.#host.theme} .text=${this.#text}></raft-story>
      <details class="small">
        <summary>${player.source}</summary>
        <pre class="mono">${this.#text}</pre>
        <button @click=${() => this.#copy()}>${copyIcon}${player.copy}</button>
        <span role="status">${this.#status}</span>
      </details>
    </div>`;
    return keyed(this, run);
  }

  get #text(): string {
    return storyText(this.#lines);
  }

  async #copy(): Promise<void> {
    const isCopied = await copyText(this.#text);
    this.#status = isCopied ? controls.on_the_clipboard : controls.copy_from_the_field;
    this.#host.requestUpdate();
  }
}
