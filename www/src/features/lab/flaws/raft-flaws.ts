/** One switch for each rule that can be broken while the world runs, and for each variant. */

import { css, html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import controls from "../../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../../src/text/en/flaws.json" with { type: "json" };
import type { Flaw, RuleView, View } from "../../../../pkg/raftarium.js";
import { bugsAmong, ruleDescription } from "../../../base/text/flaws.js";
import { remarked, replicaNames } from "../../../base/text/names.js";
import { joined, say, worded } from "../../../base/text/say.js";
import { variants } from "../../../base/wasm/load.js";
import { hasBug } from "../../../base/wasm/rules.js";
import { restart, withShownSettings } from "../../../cluster/panels/settings/restart.js";
import { Part } from "../../../cluster/ui/part.js";
import { panel } from "../../../cluster/ui/styles/panel.css.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { GROUP_OF } from "./groups.js";

const FLAWS = Object.keys(GROUP_OF) as Flaw[];
/** The longest election timeout that a scenario allows. */
const FROZEN_TICKS = 10_000;

export class RaftFlaws extends Part {
  static override readonly draws = ["frame"] as const;

  static override styles = [
    shared,
    panel,
    css`
      :host {
        padding-block-start: 0;
      }
      .about {
        font-size: 0.8125rem;
      }
      /* The buttons are at the bottom, so that no switch moves when they appear. */
      .buttons {
        position: sticky;
        inset-block-end: 0;
        display: flex;
        flex-wrap: wrap;
        gap: 0.375rem;
        padding-block: 0.375rem;
        background: var(--_surface);
      }
      fieldset {
        margin: 0.5rem 0 0;
        padding: 0;
        border: 0;
      }
      legend {
        padding: 0;
        font-weight: 650;
      }
      .flaw {
        margin-inline: -0.5rem;
        padding-inline: 0.375rem;
        border-inline-start: 2px solid transparent;
        font-size: 0.8125rem;
      }
      .flaw:not(.correct):has(:checked) {
        border-color: var(--_danger);
      }
      label {
        display: flex;
        gap: 0.5rem;
        padding-block: calc(var(--_target) / 2 - 0.8125rem);
        cursor: pointer;
      }
      label:has(:checked) {
        font-weight: 650;
      }
      input[type="checkbox"] {
        flex: none;
        scroll-margin-block: 4rem;
        accent-color: var(--_danger);
      }
      .correct input[type="checkbox"] {
        accent-color: auto;
      }
      .flaw p {
        margin: 0 0 0.375rem 1.625rem;
      }
    `,
  ];

  #variants: RuleView[] | undefined;

  override render() {
    const view = this.controller.state.frame?.view;
    if (!view) {
      return nothing;
    }
    this.#variants ??= variants();
    const stopped = view.violation !== undefined;
    const idle = stopped || !hasBug(view);
    return html`
      <p class="about muted">${stopped ? words.stopped : words.about}</p>
      ${Object.entries(words.groups).map(
        ([group, title]) => html`<fieldset ?disabled=${stopped}>
          <legend>${title}</legend>
          ${FLAWS.filter((flaw) => GROUP_OF[flaw] === group).map((flaw) => this.#switch(flaw, view))}
        </fieldset>`,
      )}
      <fieldset>
        <legend>${words.variants}</legend>
        <p class="about muted">${words.variants_about}</p>
        ${this.#variants.map((variant) => this.#variantSwitch(variant, view))}
      </fieldset>
      <p class="buttons" ?hidden=${idle}>
        <button @click=${() => this.controller.selection.showTab("search")}>${words.search}</button>
        <button ?hidden=${view.flaws.length === 0} @click=${() => this.#mendAll(view)}>${words.mend_all}</button>
      </p>
    `;
  }

  #switch(flaw: Flaw, view: View) {
    const broken = view.flaws.includes(flaw);
    const reason = broken && this.controller.run?.look((world) => world.idleText(flaw));
    return html`<div class="flaw">
      <label>
        <input
          type="checkbox"
          role="switch"
          aria-describedby=${flaw}
          .checked=${live(broken)}
          @change=${({ target }: Event) => this.#set(flaw, (target as HTMLInputElement).checked)}
        />
        ${ruleDescription(flaw).title}
      </label>
      <div id=${flaw}>
        ${broken ? nothing : onlyIn(flaw, view)}
        ${broken ? description(flaw) : nothing}
        ${reason ? html`<p>${say(controls.no_difference, { reason: worded(reason) })}</p>` : nothing}
        ${bugsAmong(view.mended_flaws, this.controller.run).includes(flaw) ? html`<p class="muted">${words.mended}</p>` : nothing}
      </div>
    </div>`;
  }

  #variantSwitch({ name, is_bug }: RuleView, view: View) {
    const isOn = view.rules?.some((rule) => rule.name === name) ?? false;
    return html`<div class="flaw ${is_bug ? "" : "correct"}">
      <label>
        <input
          type="checkbox"
          role="switch"
          aria-describedby=${name}
          .checked=${live(isOn)}
          @change=${() => this.#restart(name, !isOn, view)}
        />
        ${ruleDescription(name).title}
      </label>
      <div id=${name}>
        ${is_bug ? nothing : html`<p class="muted">${words.correct}</p>`}
        ${isOn ? description(name) : nothing}
        ${onlyIn(name, view)}
      </div>
    </div>`;
  }

  /** Starts the run again with or without a variant. The other rules keep their replicas. */
  #restart(name: string, isOn: boolean, view: View): void {
    const { controller } = this;
    if (controller.run) {
      const first = controller.run.scenario;
      const shown = withShownSettings(controller.run, view);
      const others = (shown.rules ?? []).filter(
        (rule) => (typeof rule === "string" ? rule : rule.name) !== name,
      );
      // Timers that never expire suit only the recorded actions of a table, which a new cluster lacks.
      const isScripted =
        first.test === undefined && first.timing.election_timeout_ticks_min >= FROZEN_TICKS;
      const scenario = isScripted ? { replicas: first.replicas, flaw: shown.flaw } : shown;
      const refusal = restart(controller, {
        ...scenario,
        rules: isOn ? [...others, name] : others,
      });
      if (refusal) {
        controller.say(refusal());
      }
    }
    this.requestUpdate();
  }

  #set(flaw: Flaw, broken: boolean): void {
    // A refused action produces no new frame, so render again to reset the switch.
    if (!this.controller.attempt(broken ? { break_rule: { flaw } } : { mend_rule: { flaw } })) {
      this.requestUpdate();
    }
  }

  #mendAll({ flaws }: View): void {
    // The button is about to be hidden, and would lose the focus.
    this.renderRoot.querySelector("input")?.focus();
    for (const flaw of flaws) {
      this.#set(flaw, false);
    }
  }
}

/** Names the replicas that follow a rule, if the rule was given to single replicas. */
function onlyIn(name: string, { rules = [] }: View) {
  const ids = rules.filter((rule) => rule.name === name).flatMap(({ replica }) => replica ?? []);
  return ids.length > 0
    ? html`<p>${say(words.only_in, { replicas: replicaNames(ids) })}</p>`
    : nothing;
}

function description(name: string) {
  const { effect, source } = ruleDescription(name);
  return html`<p class="muted">${remarked(effect, joined("clauses", [name, source]))}</p>`;
}
