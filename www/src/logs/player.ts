/** Plays a run in the place of its table, and renders its controls and sentences. */
import { html, type LitElement, nothing, type ReactiveController } from "lit";
import words from "../../../src/text/en/logs.json" with { type: "json" };
import { Ticker } from "../report/player/ticker.js";
import { backIcon, pauseIcon, playIcon, restartIcon } from "../ui/icons.js";
import type { Replay } from "./replay.js";

export class Player implements ReactiveController {
  replay: Replay | undefined;
  readonly #host: LitElement;
  readonly #ticker = new Ticker();
  /** The control that started the run, and gets the focus back. */
  #opener: HTMLElement | undefined;
  #scrolledTo: HTMLElement | undefined;

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  /** Shows a run. It takes the focus only if a control started it. */
  start(replay: Replay, opener?: HTMLElement): void {
    this.stop();
    this.replay = replay;
    this.#opener = opener;
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) {
      replay.goTo(0, "end");
    } else {
      this.#toggle(replay);
    }
    if (opener) {
      void this.#host.updateComplete.then(() =>
        this.#find(".run button")?.focus({ preventScroll: true }),
      );
    }
  }

  stop(): void {
    this.hostDisconnected();
    this.replay = undefined;
    this.#host.requestUpdate();
  }

  hostDisconnected(): void {
    this.#ticker.stop();
    this.replay?.close();
  }

  /** Keeps the current sentence and the next in view. `scrollIntoView` would also move the page. */
  hostUpdated(): void {
    const current = this.#find(".run [aria-current]");
    if (current && current !== this.#scrolledTo) {
      this.#scrolledTo = current;
      this.#find(".run ol")?.scrollTo({ top: current.offsetTop - current.offsetHeight });
    }
  }

  render() {
    const { replay } = this;
    if (!replay) {
      return nothing;
    }
    const [icon, label] = this.#ticker.isRunning
      ? [pauseIcon, words.pause]
      : replay.hasEnded
        ? [restartIcon, words.replay]
        : [playIcon, words.play];
    return html`<div class="run" role="group" aria-labelledby="run">
      <div class="finding">
        <p id="run"><strong>${replay.demo.title}</strong></p>
        <div class="demos">
          <button class="primary" @click=${() => this.#toggle(replay)}>${icon}${label}</button>
          <button @click=${() => this.#leave()}>${backIcon}${words.back}</button>
        </div>
      </div>
      <ol>
        ${replay.sentences.map(
          (sentence, at) => html`<li>
            <button class="plain" aria-current=${at === replay.at ? "step" : nothing} @click=${() => this.#show(replay, at)}>${sentence}</button>
          </li>`,
        )}
      </ol>
      ${replay.notes.map((note) => html`<p class="small">${note}</p>`)}
    </div>`;
  }

  #toggle(replay: Replay): void {
    this.#host.requestUpdate();
    if (this.#ticker.isRunning) {
      this.#ticker.stop();
      return;
    }
    if (replay.hasEnded) {
      replay.goTo(0, "beginning");
    }
    this.#ticker.start((ms) => {
      replay.advance(ms);
      if (replay.hasEnded) {
        this.#ticker.stop();
      }
      this.#host.requestUpdate();
    });
  }

  #show(replay: Replay, at: number): void {
    this.#ticker.stop();
    replay.goTo(at, "end");
    this.#host.requestUpdate();
  }

  async #leave(): Promise<void> {
    this.stop();
    await this.#host.updateComplete;
    this.#opener?.focus({ preventScroll: true });
  }

  #find(selector: string) {
    return this.#host.renderRoot.querySelector<HTMLElement>(selector);
  }
}
