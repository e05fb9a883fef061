/**
 * The panel “Why?”. It answers a question about the selected object with a sentence, the rule, and
 * the conditions that are still unmet. It also lists the chain of causes, each with a button that
 * goes to its moment.
 */
import { css, html, nothing } from "lit";
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import type { Explanation, Question, Trail } from "../../../../pkg/raftarium.js";
import { HappeningField } from "../../../../pkg/raftarium.js";
import { seconds } from "../../../base/text/names.js";
import { say, worded } from "../../../base/text/say.js";
import { space } from "../../../base/text/spacing.js";
import type { State } from "../../../model/state/state.js";
import type { Frame } from "../../../model/world/frame.js";
import { Trace } from "../../../model/world/trace.js";
import { rowText } from "../../../model/world/trace-text.js";
import { Part } from "../../ui/part.js";
import { momentStyle } from "../../ui/styles/moments.css.js";
import { panel } from "../../ui/styles/panel.css.js";
import { shared } from "../../ui/styles/shared.css.js";
import { PHONE } from "../../ui/styles/widths.css.js";

/**
 * The number of causes shown at first (`CHAIN_FIRST`), and after the user asks for more
 * (`CHAIN_MAX`).
 */
const CHAIN_FIRST = 3;
const CHAIN_MAX = 24;

/** A question that the user can choose, with its label. */
export interface Asked {
  readonly label: string;
  readonly question: Question;
}

export class RaftWhy extends Part {
  static override properties = {
    questions: { attribute: false },
    brief: { type: Boolean },
    chosen: { state: true },
    whole: { state: true },
  };
  static override readonly draws = ["shown", "playing", "branches"] as const;
  declare questions: readonly Asked[];
  /**
   * True to hide the chain of causes. Lessons do so, because clicking a cause would jump to another
   * moment and leave the narration.
   */
  declare brief: boolean;
  /** The label of the chosen question; by default the first question. */
  declare private chosen: string | undefined;
  /** True if up to `CHAIN_MAX` causes are shown, and not only the first few. */
  declare private whole: boolean;

  static override styles = [
    shared,
    panel,
    momentStyle,
    css`
      :host {
        padding: 0;
      }
      section {
        margin-block: 0.375rem;
        padding: 0.375rem 0.625rem;
        border: 1px solid var(--_line);
        border-inline-start: 4px solid var(--_accent);
        border-radius: 6px;
        background: var(--_ground);
      }
      .questions {
        display: flex;
        flex-wrap: wrap;
        gap: 0.25rem;
        margin-block-end: 0.25rem;
      }
      .questions button,
      .more {
        min-height: 1.5rem;
        padding: 0 0.3125rem;
        font-size: 0.75rem;
      }
      .questions button[aria-pressed="true"] {
        border-color: var(--_accent);
        background: var(--_tint);
        font-weight: 650;
      }
      .asked {
        font-size: 0.8125rem;
        font-weight: 650;
      }
      .rule {
        color: var(--_muted);
        font-size: 0.8125rem;
      }
      .needs {
        margin-block-start: 0.25rem;
        padding-inline-start: 1rem;
        list-style: "→ ";
      }
      .broken {
        margin-block: 0.25rem;
        padding: 0.25rem 0.375rem;
        border: 1px solid var(--_danger);
        border-inline-start-width: 5px;
        border-radius: 4px;
        font-weight: 650;
      }
      .broken::before {
        content: "⚠ ";
        color: var(--_danger);
      }
      h3 {
        margin-block-start: 0.375rem;
      }
      .title {
        display: flex;
        flex-wrap: wrap;
        align-items: baseline;
        justify-content: space-between;
        gap: 0 0.5rem;
      }
      :host([brief]) section {
        margin: 0;
        padding: 0;
        border: 0;
        background: none;
        font-size: 0.9375rem;
      }
      :host([brief]) .questions {
        margin-block-end: 0.5rem;
      }
      :host([brief]) .questions button {
        padding: 0.125rem 0.5rem;
        font-size: 0.8125rem;
        text-align: start;
      }
      /* The panel is low here, and a list of questions would push the answer out of sight. */
      @container ${PHONE} {
        :host(:not([brief])) .questions {
          flex-wrap: nowrap;
          overflow-x: auto;
          scrollbar-width: thin;
        }
        :host(:not([brief])) .questions button {
          flex: none;
          max-width: 85%;
          outline-offset: -2px;
        }
      }
      @media (pointer: coarse) {
        .questions button {
          min-height: 2.5rem;
        }
      }
    `,
  ];

  constructor() {
    super();
    this.questions = [];
    this.brief = false;
    this.whole = false;
  }

  override stateChanged(before: State, after: State): void {
    if (before.inspected !== after.inspected || before.whyTopic !== after.whyTopic) {
      this.chosen = undefined;
      this.whole = false;
    }
    super.stateChanged(before, after);
  }

  /** Extends the trace in which causes are looked up, while the world is paused. */
  drawFrame(frame: Frame): void {
    const { state, playing } = this.controller;
    const { run } = this.controller.shown;
    if (this.brief || !run || playing || state.seeking) {
      return;
    }
    const branch = run.call("branches").shown;
    const trace = Trace.upTo(run, branch, frame.nowUs, frame.view.events);
    if (trace && !trace.reaches(frame.nowUs)) {
      trace.advance(run, frame.nowUs);
      this.controller.redraw();
      this.requestUpdate();
    }
  }

  override render() {
    const { questions, chosen } = this;
    const asked = questions.find(({ label }) => label === chosen) ?? questions[0];
    if (!asked) {
      return nothing;
    }
    const why = this.controller.state.shown.run?.look((world) => world.explain(asked.question));
    return html`<section aria-label=${words.why}>
      ${questions.length > 1 ? this.#choice(asked) : html`<p class="asked">${asked.label}</p>`}
      ${why ? this.#answer({ ...why, answer: this.#dropText(asked) ?? why.answer }) : html`<p class="muted">${words.there_is_no_answer_to_this}</p>`}
    </section>`;
  }

  /** Returns the answer about a message that the user has dropped. The core does not know who dropped it. */
  #dropText({ question }: Asked): string | undefined {
    const { run, frame } = this.controller.state.shown;
    if (!run || !frame || !("message" in question)) {
      return undefined;
    }
    const drop = run
      .interventionsUntil(frame.view.events)
      .find(({ action }) => "drop" in action && action.drop.message === question.message.message);
    return drop && say(words.you_dropped, { time: seconds(drop.at_us) });
  }

  #choice(asked: Asked) {
    return html`<div class="questions" role="group" aria-label=${words.questions}>
      ${this.questions.map(
        ({ label }) => html`<button
          aria-pressed=${label === asked.label}
          @click=${() => {
            this.chosen = label;
            this.whole = false;
          }}
        >
          ${label}
        </button>`,
      )}
    </div>`;
  }

  #answer({ answer, rule, needs, broken, trail }: Explanation) {
    const source = worded(rule);
    return html`
      ${broken === undefined ? nothing : html`<p class="broken">${worded(broken)}</p>`}
      <p class="answer">${worded(answer)}${source === "" ? nothing : html`${space()}<span class="rule">${say(words.source, { source })}</span>`}</p>
      ${
        needs.length === 0
          ? nothing
          : html`<ul class="needs">
              ${needs.map((need) => html`<li>${worded(need)}</li>`)}
            </ul>`
      }
      ${trail === undefined || this.brief ? nothing : this.#led(trail)}
    `;
  }

  /** Renders the chain of causes, backwards from the event that produced the current state. */
  #led(trail: Trail) {
    const { playing } = this.controller;
    const { run } = this.controller.shown;
    if (playing) {
      return html`<p class="rule">${words.pause_to_see_what_led_here}</p>`;
    }
    const trace = run?.trace;
    const nowUs = this.controller.shown.frame?.nowUs ?? 0;
    if (!run || !trace?.reaches(nowUs)) {
      return html`<p class="rule">${words.looking_for_what_led_here}</p>`;
    }
    const row = run.look((world) => world.whereLeads(trail));
    if (row === undefined) {
      return html`<p class="rule">${say(words.cause_long_before, { time: seconds(trace.fromUs) })}</p>`;
    }
    const all = run.look((world) => [...world.ledHere(row, CHAIN_MAX)]) ?? [];
    const rows = this.whole ? all : all.slice(0, CHAIN_FIRST);
    const more = html`<button
      class="more"
      @click=${() => {
        this.whole = true;
      }}
    >
      ${words.show_earlier_causes}
    </button>`;
    return html`<div class="title">
        <h3 id="led">${words.what_led_here}</h3>
        ${rows.length < all.length ? more : nothing}
      </div>
      <ol class="led" aria-labelledby="led">
        ${rows.map((each) => {
          const happening = trace.detail(run, each);
          return happening
            ? html`<li>
                <button class="cause" title=${words.go_to_this_moment} @click=${() => this.#goTo(trace, each)}>
                  <span class="muted">${seconds(happening.at_us)}</span> ${rowText(run, trace, each)}
                </button>
              </li>`
            : nothing;
        })}
      </ol>`;
  }

  #goTo(trace: Trace, row: number): void {
    this.controller.goTo(trace.at(row, HappeningField.Event));
    // The rows of a replay's trace may have other numbers than those of the live run.
    this.controller.selection.point(trace === this.controller.shown.run?.trace ? row : undefined);
  }
}
