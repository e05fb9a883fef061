/**
 * The settings that take effect only on a restart: the size of the cluster, its ticks, and a rule
 * to break. A restart keeps the settings of the other panels.
 */

import { css, html, nothing } from "lit";
import failures from "../../../../../src/text/en/failures.json" with { type: "json" };
import words from "../../../../../src/text/en/settings.json" with { type: "json" };
import type { Flaw } from "../../../../pkg/raftarium.js";
import { flawTitle } from "../../../base/text/flaws.js";
import { say } from "../../../base/text/say.js";
import type { State } from "../../../model/state/state.js";
import { delaysOf } from "../../../model/world/settings.js";
import { choiceField, numberField } from "../../ui/fields.js";
import { Part } from "../../ui/part.js";
import { panel } from "../../ui/styles/panel.css.js";
import { shared } from "../../ui/styles/shared.css.js";
import { restart, withFlaws, withShownSettings } from "./restart.js";
import { timingNote } from "./timing-note.js";

/** The largest cluster, its spares included. */
const REPLICAS_MAX = 51;

interface Draft {
  readonly replicas?: number;
  readonly spares?: number;
  readonly tick_us?: number;
  readonly flaws?: readonly Flaw[];
}

export class RaftStartPanel extends Part {
  static override properties = { draft: { state: true }, refusal: { state: true } };
  static override readonly draws = ["run", "frame", "shipped"] as const;
  /** The settings that the user has changed for the next restart. */
  declare private draft: Draft | undefined;
  /** The reason why the cluster did not start. */
  declare private refusal: (() => string) | undefined;

  static override styles = [
    shared,
    panel,
    css`
      .buttons {
        display: flex;
        flex-wrap: wrap;
        gap: 0.375rem;
      }
      summary {
        min-height: 1.5rem;
        margin-block: 0.25rem;
        cursor: pointer;
      }
      .fields {
        align-items: end;
      }
    `,
  ];

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    if (before.run !== after.run) {
      this.#forget();
    }
  }

  override render() {
    const { controller, draft = {} } = this;
    const { run, frame } = controller.state;
    if (!run || !frame) {
      return nothing;
    }
    const { view } = frame;
    const { replicas = run.scenario.replicas, spares = run.scenario.spares } = draft;
    const { tick_us = run.scenario.timing.tick_us, flaws = view.flaws } = draft;
    const timing = { ...run.scenario.timing, ...view.timing, tick_us };
    const start = () => {
      const scenario = withFlaws(withShownSettings(run, view), view, flaws);
      this.refusal = restart(controller, { ...scenario, replicas, spares, timing });
    };
    return html`
      <h2>${words.restart_with_other_settings}</h2>
      <p class="muted">${words.restart_about}</p>
      <div class="fields">
        ${numberField(words.replicas, replicas, { min: 1, max: REPLICAS_MAX - spares }, (replicas) => this.#set({ replicas }))}
        ${numberField(words.extra_replicas_not_members, spares, { max: REPLICAS_MAX - replicas }, (spares) => this.#set({ spares }))}
      </div>
      <details>
      <summary>${words.restart_more}</summary>
      <div class="fields">
        ${view.offers.clocks ? numberField(words.tick_ms, tick_us / 1000, { min: 0.1, max: 10_000, step: "any" }, (ms) => this.#set({ tick_us: Math.round(ms * 1000) })) : nothing}
        ${this.#flawField(flaws)}
      </div>
      ${view.offers.clocks ? timingNote(timing, delaysOf(run, view)) : nothing}
      </details>
      <p class="buttons">
        <button class="primary" @click=${start}>${words.restart}</button>
        <button ?disabled=${this.draft === undefined} @click=${() => this.#forget()}>${words.reset}</button>
      </p>
      <p class="warning" aria-live="polite" .textContent=${this.refusal?.() ?? ""}></p>
    `;
  }

  /** Renders the choice of one flaw. Several planted flaws get one line together. */
  #flawField(flaws: readonly Flaw[]) {
    const chosen = flaws.join();
    const titles: Record<string, string> = { "": words.none };
    if (flaws.length > 1) {
      titles[chosen] = say(failures.flaws_text, { count: flaws.length });
    }
    const shipped = this.controller.state.shipped.flatMap(({ flaw }) => flaw ?? []);
    for (const flaw of [...shipped, ...flaws]) {
      titles[flaw] = flawTitle(flaw);
    }
    return choiceField(words.bug_on_purpose, chosen, titles, (name) =>
      this.#set({ flaws: name === "" ? [] : [name as Flaw] }),
    );
  }

  #set(change: Draft) {
    this.draft = { ...this.draft, ...change };
    this.refusal = undefined;
  }

  #forget() {
    this.draft = undefined;
    this.refusal = undefined;
  }
}
