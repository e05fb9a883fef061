/** All shipped scenarios in their chapters, with a search field. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/menus.json" with { type: "json" };
import type { ShippedTitle } from "../../../pkg/raftarium.js";
import { ruleDescription } from "../../base/text/flaws.js";
import { say, translated } from "../../base/text/say.js";
import { type Chapter, chaptersOf } from "../../base/text/scenarios.js";
import { flawedScenarios, shippedScenarios } from "../../base/wasm/load.js";
import { itemAfter } from "../ui/keys.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { searchScenarios } from "./scenario-search.js";

/** The searchable list of scenarios. It dispatches `chosen`, with the scenario's name as its detail. */
export class RaftScenarios extends Part {
  static override properties = { query: { state: true } };
  static override readonly draws = ["shipped", "source"] as const;
  static override shadowRootOptions = { ...Part.shadowRootOptions, delegatesFocus: true };
  declare private query: string;

  /** The text of each scenario by its name. It is read at the first search. */
  #texts: ReadonlyMap<string, string> | undefined;

  static override styles = [
    shared,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: 0.5rem;
        min-height: 0;
      }
      input {
        flex: none;
        min-height: max(2.25rem, var(--_target));
      }
      input::placeholder {
        color: var(--_muted);
      }
      .list {
        margin-inline: -0.5rem;
        overflow: auto;
        overscroll-behavior: contain;
        scrollbar-width: thin;
      }
      .columns {
        columns: 17rem;
        column-gap: 1rem;
      }
      section {
        padding-block: 0.375rem;
        break-inside: avoid;
      }
      h3 {
        padding-inline: calc(0.5rem + 1px);
        color: var(--_accent);
      }
      .flawed h3 {
        color: var(--_danger);
      }
      button.plain {
        display: block;
        width: 100%;
        min-height: calc(var(--_target) - 0.25rem);
        padding-inline: 0.5rem;
        outline-offset: -2px;
        text-align: start;
      }
      button.plain[aria-current] {
        background: var(--_tint);
        font-weight: 650;
      }
      p {
        font-size: 0.8125rem;
      }
    `,
  ];

  constructor() {
    super();
    this.query = "";
  }

  languageChanged(): void {
    this.#texts = undefined;
  }

  override render() {
    const { query } = this;
    const all = chaptersOf(this.controller.state.shipped);
    const chapters = query === "" ? all : searchScenarios(all, query, this.#narrations());
    const count = chapters.flatMap(({ scenarios }) => scenarios).length;
    return html`<input
        type="search"
        aria-label=${words.find_a_scenario}
        placeholder=${words.find_a_scenario_example}
        autocomplete="off"
        @input=${({ target }: Event) => {
          this.query = (target as HTMLInputElement).value;
        }}
        @keydown=${this.#keydown}
      />
      <p class="muted" role="status">${count === 0 ? words.no_scenario : say(words.scenario_count, { count })}</p>
      <div class="list" @keydown=${this.#keydown}>
        <div class="columns">${chapters.map((chapter) => this.#chapter(chapter))}</div>
      </div>`;
  }

  #chapter({ title, scenarios }: Chapter) {
    const isFlawed = scenarios.every(({ flaw }) => flaw !== undefined);
    return html`<section role="group" aria-label=${title} class=${isFlawed ? "flawed" : ""}>
      <h3>${title}</h3>
      ${scenarios.map((scenario) => this.#scenario(scenario))}
    </section>`;
  }

  #scenario({ name, title }: ShippedTitle) {
    return html`<button
      class="plain"
      value=${name}
      aria-current=${name === this.controller.state.source ? "true" : nothing}
      @click=${() => this.dispatchEvent(new CustomEvent("chosen", { detail: name }))}
    >
      ${translated(title)}
    </button>`;
  }

  #narrations(): ReadonlyMap<string, string> {
    const { shipped } = this.controller.state;
    // The core can be queried only once it has listed the scenarios.
    if (shipped.length === 0) {
      return new Map();
    }
    this.#texts ??= new Map(
      [...shippedScenarios(), ...flawedScenarios()].map(
        ({ name, scenario: { story: narration = "" } }) => {
          const flaw = shipped.find((other) => other.name === name)?.flaw;
          const text =
            typeof narration === "string"
              ? narration
              : narration.map((step) => translated(step.say)).join(" ");
          return [name, `${text} ${flaw === undefined ? "" : ruleDescription(flaw).title}`];
        },
      ),
    );
    return this.#texts;
  }

  /**
   * The up and down arrows move the focus through the search field and the scenarios. Enter in the
   * field opens the first matching scenario, unless the field is empty.
   */
  #keydown(event: KeyboardEvent): void {
    const stops = [...this.renderRoot.querySelectorAll<HTMLElement>("input, button")];
    const here = stops.indexOf(event.target as HTMLElement);
    if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      event.preventDefault();
      itemAfter(event.key, stops, here, "column")?.focus();
    } else if (event.key === "Enter" && here === 0 && this.query !== "") {
      event.preventDefault();
      stops[1]?.click();
    }
  }
}
