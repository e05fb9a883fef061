/** The panel with the running scenario's narration and its scheduled actions. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/panels.json" with { type: "json" };
import narratorWords from "../../../../src/text/en/tour.json" with { type: "json" };
import type { Action } from "../../../pkg/raftarium.js";
import { isRoutine } from "../../base/text/actions.js";
import { bugsAmong, flawText, ruleDescription, ruleText } from "../../base/text/flaws.js";
import { keepPairs, seconds } from "../../base/text/names.js";
import { interventionText, mainActions } from "../../base/text/presses.js";
import { say, translated } from "../../base/text/say.js";
import { COMMANDS } from "../../model/commands.js";
import { moveText } from "../../model/narrator/move-text.js";
import { factText } from "../../model/narrator/sentences.js";
import { isChangedBefore, narrationNow, narrationSeed } from "../../model/state/captions.js";
import type { State } from "../../model/state/state.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { commandButton } from "../ui/command-button.js";
import { Part } from "../ui/part.js";
import { momentStyle } from "../ui/styles/moments.css.js";
import { panel } from "../ui/styles/panel.css.js";
import { shared } from "../ui/styles/shared.css.js";

/** The maximum number of actions in a list. */
const ACTIONS_MAX = 50;

export class RaftNarrationPanel extends Part {
  static override readonly draws = ["shown", "branches", "failure", "told", "line"] as const;

  static override styles = [
    shared,
    panel,
    momentStyle,
    css`
      h2,
      p,
      li span {
        unicode-bidi: isolate;
      }
      p {
        white-space: pre-line;
      }
      section {
        margin-block: 0.5rem;
        padding: 0.25rem 0.625rem;
        border: 2px dashed var(--_danger);
        border-radius: 6px;
      }
      section h3 {
        margin-block-start: 0.25rem;
      }
      li {
        display: grid;
        grid-template-columns: 4.5rem 1fr;
        gap: 0.5rem;
        align-items: baseline;
      }
      .seed {
        margin-block-end: 0.5rem;
        padding: 0.25rem 0.5rem;
        border-inline-start: 4px solid var(--_muted);
        color: var(--_muted);
        white-space: normal;
      }
      .steps {
        display: grid;
        gap: 0.25rem;
      }
      .steps li {
        display: block;
      }
      .steps button {
        display: grid;
        grid-template-columns: 3.75rem 1fr;
        gap: 0.5rem;
        align-items: baseline;
        width: 100%;
        padding: 0.25rem 0.375rem;
        border-inline-start: 4px solid transparent;
        border-radius: 4px;
        color: var(--_ink);
        text-align: start;
      }
      .steps .when {
        color: var(--_muted);
        font-size: 0.75rem;
      }
      .steps .to-come button,
      .steps .to-come button:hover,
      li.past > span {
        color: var(--_muted);
      }
      .steps .now button {
        border-inline-start-color: var(--_accent);
        background: var(--_tint);
        font-weight: 600;
      }
      .steps .now .when {
        color: var(--_accent);
        font-weight: 700;
      }
      li.here {
        border-block-start: 2px solid var(--_accent);
        line-height: 1;
      }
      li.here span {
        color: var(--_accent);
        font-size: 0.75rem;
        font-weight: 700;
      }
      li span:first-child {
        color: var(--_muted);
        font-variant-numeric: tabular-nums;
      }
    `,
  ];

  /** The element of the current step when it was last scrolled into view. */
  #seen: Element | null = null;

  /**
   * Scrolls the current step into view again when a failure's banner changes the panel's height.
   */
  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    if (before.failure !== after.failure) {
      this.#seen = null;
    }
  }

  /**
   * Scrolls each step into view as it begins, unless the pointer is over the panel, where the user
   * may be reading.
   */
  override updated(): void {
    const now =
      this.renderRoot.querySelector(".told li:last-child") ?? this.renderRoot.querySelector(".now");
    if (now === this.#seen) {
      return;
    }
    this.#seen = now;
    const panel = this.closest("[role=tabpanel]");
    // Ignore `:hover` on touch screens, where it sticks to the element that was tapped last.
    const read = this.matches(":hover") && matchMedia("(hover: hover)").matches;
    if (!now || !panel || read) {
      return;
    }
    // Only the panel is scrolled: `scrollIntoView` would move the page as well.
    const [step, viewport] = [now.getBoundingClientRect(), panel.getBoundingClientRect()];
    if (step.top < viewport.top || step.bottom > viewport.bottom) {
      panel.scrollTop += step.top - viewport.top - (viewport.height - step.height) / 3;
    }
  }

  override render() {
    const { branches } = this.controller.state;
    const { run, frame } = this.controller.state.shown;
    if (!run) {
      return nothing;
    }
    const { title } = run.scenario;
    const flaws = bugsAmong(frame?.view.flaws ?? [], run);
    const changes = [
      ...flaws.map((flaw) => ({ ...ruleDescription(flaw), is_bug: true, label: flawText(flaw) })),
      ...(frame?.view.rules ?? []).map((rule) => ({
        ...rule,
        ...ruleDescription(rule.name),
        label: ruleText(rule),
      })),
    ];
    return html`
      <h2>${translated(title) || words.your_own_scenario}</h2>
      ${this.#doubt(run)} ${this.#steps(run, branches?.shown)}
      ${changes.map(
        ({ is_bug, label, effect, source }) => html`<section>
              <h3>${is_bug ? `⚠ ${label}` : label}</h3>
              <p>${effect}</p>
              <p class="muted">${say(words.the_rule, { rule: source })}</p>
            </section>`,
      )}
      ${this.#told()} ${this.#actions(run, frame?.view.now_us ?? 0)} ${this.#plot(run)}
    `;
  }

  #actionText(action: Action, after_events: number): string {
    const { run } = this.controller.state.shown;
    return run ? keepPairs(interventionText({ action, after_events }, run)) : "";
  }

  get #isChanged(): boolean {
    const { state } = this.controller;
    return isChangedBefore(state, state.shown.frame?.view.events ?? 0);
  }

  /**
   * Renders a note if the narration may not match this run, because the seed differs or the user has
   * intervened, for example by crashing a replica.
   */
  #doubt(run: RunningWorld) {
    const { controller } = this;
    const seed = narrationSeed(run);
    if (seed === undefined) {
      // A run by hand whose narration has only a beginning is meant to be changed.
      const isInvited = run.scenario.by_hand && run.scenario.story.length <= 1;
      return this.#isChanged && !isInvited
        ? html`<p class="seed" role="note">
            ${words.changed} ${commandButton(COMMANDS.restart, controller)}
          </p>`
        : nothing;
    }
    return html`<p class="seed" role="note">
      ${say(words.other_seed, { written: seed, seed: run.seed })}
      <button @click=${() => controller.open(controller.source, seed)}>
        ${say(words.play_with_seed, { seed })}
      </button>
    </p>`;
  }

  #steps(run: RunningWorld, branch: number | undefined) {
    const narration = narrationNow(run, branch);
    if (!narration) {
      return html`<p>${keepPairs(translated(String(run.scenario.story)))}</p>`;
    }
    // The steps name the replicas and times of their own seed.
    if (narrationSeed(run) !== undefined) {
      return nothing;
    }
    const { steps, reached, moments } = narration;
    // After the user has acted, the steps may not be true, so none is marked as reached.
    const isAccurate = !this.#isChanged;
    const fact = this.controller.state.line?.fact;
    return html`<ol class="steps" aria-label=${words.step_by_step}>
      ${steps.map((step, at) => {
        const now = isAccurate && at === (fact?.kind === "caption" ? fact.step : reached - 1);
        const moment = moments[at];
        const us = step.on === undefined ? (step.at_us ?? moment?.at_us) : moment?.at_us;
        return html`<li class=${now ? "now" : isAccurate && at < reached ? "past" : "to-come"}>
          <button class="moment"
            title=${at < reached ? words.back_to_this_step : words.on_to_this_step}
            aria-current=${now ? "step" : nothing}
            @click=${() => this.controller.time.toStep(at)}
          >
            <span class="when">${now ? words.now : us === undefined ? "" : seconds(us)}</span>
            <span>${keepPairs(translated(step.say))}</span>
          </button>
        </li>`;
      })}
    </ol>`;
  }

  /** Renders the sentences that the narrator has shown, so that they can be read again. */
  #told() {
    // The captions have their own list.
    const told = this.controller.state.told?.filter(({ fact }) => fact.kind !== "caption") ?? [];
    if (told.length === 0) {
      return nothing;
    }
    return html`<h3>${narratorWords.told}</h3>
      <ol class="told">
        ${told.map(
          ({ fact, events, atUs }) => html`<li>
            <button class="moment"
              title=${words.go_to_this_moment}
              aria-label=${say(words.to, { time: seconds(atUs) })}
              @click=${() => this.controller.goTo(events)}
            >
              ${seconds(atUs)}
            </button>
            <span>${fact.kind === "move" ? moveText(fact) : factText(fact)}</span>
          </li>`,
        )}
      </ol>`;
  }

  /** Renders the scenario's timed actions, both past and future. */
  #actions({ scenario: { actions } }: RunningWorld, nowUs: number) {
    if (actions.length === 0) {
      return nothing;
    }
    const next = actions.findIndex(({ at_us }) => at_us > nowUs);
    const done = next < 0 ? actions.length : next;
    // Only the opening moves of a run by hand name messages, and each of them is one event.
    // In a long list, show the actions around the current time.
    const from = Math.max(0, Math.min(done - ACTIONS_MAX / 2, actions.length - ACTIONS_MAX));
    const shown = actions.slice(from, from + ACTIONS_MAX);
    const here = html`<li class="here" aria-hidden="true"><span>${words.now}</span></li>`;
    return html`<h3>${words.what_the_scenario_does}</h3>
      <ol>
        ${shown.map(
          ({ at_us, do: action }, at) => html`${from + at === done ? here : nothing}
            <li class=${at_us <= nowUs ? "past" : "to-come"}>
              <button class="moment"
                title=${words.go_to_this_moment}
                aria-label=${say(words.to, { time: seconds(at_us) })}
                @click=${() => this.controller.time.seek({ to: { time_us: at_us } })}
              >
                ${seconds(at_us)}
              </button>
              <span>${this.#actionText(action, from + at)}</span>
            </li>`,
        )}
        ${done === actions.length ? here : nothing}
      </ol>
      ${
        actions.length > shown.length
          ? html`<p class="muted">${say(words.and_more, { more: actions.length - shown.length })}</p>`
          : nothing
      }`;
  }

  #plot({ recorded }: RunningWorld) {
    const plot = mainActions(recorded).filter(
      ({ action }) => !isRoutine(action) || ("request" in action && action.request.new_client),
    );
    if (plot.length === 0) {
      return nothing;
    }
    return html`<h3>${words.what_was_done}</h3>
      <ol>
        ${plot.slice(0, ACTIONS_MAX).map(
          ({ after_events, at_us, action }) => html`<li>
            <button class="moment"
              title=${words.go_to_the_moment_before}
              aria-label=${say(words.to, { time: seconds(at_us) })}
              @click=${() => this.controller.goTo(after_events)}
            >
              ${seconds(at_us)}
            </button>
            <span>${this.#actionText(action, after_events)}</span>
          </li>`,
        )}
      </ol>
      ${plot.length > ACTIONS_MAX ? html`<p class="muted">${say(words.and_more, { more: plot.length - ACTIONS_MAX })}</p>` : nothing}`;
  }
}
