/** The lines of the menu “Scenario”: a search field, the shipped scenarios by chapter, and other ways to start. */
import { css, html, nothing, type PropertyValues } from "lit";
import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/menus.json" with { type: "json" };
import stage from "../../../../src/text/en/stage-menus.json" with { type: "json" };
import type { ShippedTitle } from "../../../pkg/raftarium.js";
import { ruleDescription } from "../../base/text/flaws.js";
import { say, translated } from "../../base/text/say.js";
import { BY_HAND, chaptersOf, type Section } from "../../base/text/scenarios.js";
import { flawedScenarios, shippedScenarios } from "../../base/wasm/load.js";
import { COMMANDS } from "../../model/commands.js";
import { openFile } from "../controls/scenario-file.js";
import { downIcon } from "../ui/icons.js";
import { siteLink } from "../ui/manual.js";
import { closeMenuAround, commandLine, menuLine, pagesOf } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { scenarioLabel } from "./scenario-label.js";
import { searchScenarios, searchTests } from "./scenario-search.js";

type Line = ShippedTitle | Folder;

interface Folder {
  readonly title: string;
  readonly lines: readonly Line[];
}

export class RaftScenarios extends Part {
  static override properties = {
    isOpen: { attribute: false },
    isNested: { attribute: false },
    query: { state: true },
    path: { state: true },
    isSeedWrong: { state: true },
  };
  static override readonly draws = ["shipped", "source", "seed"] as const;
  static override shadowRootOptions = { ...Part.shadowRootOptions, delegatesFocus: true };
  /** True while the menu around this part is open. */
  declare isOpen: boolean;
  /** True inside another menu, whose way back takes the room of one line. */
  declare isNested: boolean | undefined;
  declare private query: string;
  /** The open folders, from the outermost one. */
  declare private path: readonly Folder[];
  /** True if the last text in the field “Seed” was not a valid seed. */
  declare private isSeedWrong: boolean;

  /** The text of each scenario by its name. It is read at the first search. */
  #texts: ReadonlyMap<string, string> | undefined;

  static override styles = [
    shared,
    menuStyle,
    css`
      input[type="search"] {
        width: 100%;
        margin-block-end: 0.25rem;
        outline-offset: -1px;
      }
      input::placeholder {
        color: var(--_muted);
      }
      .entry[aria-current] {
        background: var(--_tint);
        font-weight: 650;
      }
      a {
        display: flex;
        align-items: center;
        min-height: var(--_target);
        padding: 0.25rem calc(0.5rem + 1px);
        outline-offset: -2px;
        color: var(--_accent);
      }
      p,
      label {
        display: flex;
        padding-inline: calc(0.5rem + 1px);
      }
      label input {
        flex: 1;
        width: 4rem;
        font-family: var(--_mono);
      }
      p {
        font-size: 0.8125rem;
      }
      [role="alert"] {
        color: var(--_danger);
      }
    `,
  ];

  override willUpdate(changed: PropertyValues): void {
    if (changed.has("isOpen")) {
      this.query = "";
      this.path = [];
      this.isSeedWrong = false;
    }
    this.toggleAttribute("data-nested", this.path.length > 0);
  }

  languageChanged(): void {
    this.#texts = undefined;
  }

  override render() {
    const folder = this.path.at(-1);
    return html`<div @keydown=${keepKeys}>${folder ? this.#folder(folder) : this.#top()}</div>
      <input hidden type="file" aria-label=${controls.scenario_file} @change=${this.#picked} />`;
  }

  #top() {
    const { query } = this;
    const shipped = this.isOpen ? this.controller.state.shipped : [];
    const found = query ? this.#search(shipped) : undefined;
    const count = found?.length;
    return html`<input
        class="line"
        type="search"
        aria-label=${words.find_a_scenario}
        placeholder=${words.find_a_scenario_example}
        autocomplete="off"
        .value=${query}
        @input=${({ target }: Event) => {
          this.query = (target as HTMLInputElement).value;
        }}
        @keydown=${(event: KeyboardEvent) => {
          if (event.key === "Enter" && found?.[0]) {
            event.preventDefault();
            this.#open(found[0].name);
          }
        }}
      />
      <p class="muted" role="status">${count === 0 ? words.no_scenario : count && say(words.scenario_count, { count })}</p>
      ${this.#lines(found ?? outline(shipped, this.isNested))}
      ${found ? nothing : siteLink("examples/store/", words.separate_nodes)}
      <div ?hidden=${found !== undefined}>${this.#otherStarts()}</div>`;
  }

  #search(shipped: readonly ShippedTitle[]): ShippedTitle[] {
    // Only our own site adds the score when a test opens. The core is ready once it has listed the scenarios.
    const hasTests = this.controller.state.fillsWindow && shipped.length > 0;
    const tests = hasTests ? searchTests(this.query) : [];
    return [...searchScenarios(shipped, this.query, this.#narrations()), ...tests];
  }

  #folder({ title, lines }: Folder) {
    return html`${this.#folderLine(title, this.path.slice(0, -1))}${this.#lines(lines)}`;
  }

  #lines(lines: readonly Line[]) {
    const [page = [], ...later] = pagesOf(lines);
    const more = later.length > 0 ? [{ title: stage.more, lines: later.flat() }] : [];
    return [...page, ...more].map((line) =>
      "lines" in line
        ? this.#folderLine(line.title, [...this.path, line])
        : html`<button
            class="entry"
            value=${line.name}
            aria-current=${line.name === this.controller.state.source ? "true" : nothing}
            @click=${() => this.#open(line.name)}
          >${this.#label(line)}</button>`,
    );
  }

  /** Returns a scenario's line. A search mixes the folders, so its results mark the flaws. */
  #label(scenario: ShippedTitle): string {
    const title = scenarioLabel(scenario);
    return this.query && scenario.flaw !== undefined ? say(controls.with_a_bug, { title }) : title;
  }

  /** Renders a line that leads to `path`. Unlike a `submenu`, a folder has no elements while it is closed. */
  #folderLine(title: string, path: readonly Folder[]) {
    const leadsBack = path.length < this.path.length;
    const go = async () => {
      this.path = path;
      await this.updateComplete;
      const lines = this.renderRoot.querySelectorAll<HTMLElement>(
        ".entry:not([aria-expanded=true])",
      );
      [...lines].find((line) => !leadsBack || line.textContent === title)?.focus();
    };
    return html`<button class="entry" aria-expanded=${leadsBack} @click=${go}><span>${title}</span>${downIcon}</button>`;
  }

  #otherStarts() {
    const { controller } = this;
    const pickFile = () => this.renderRoot.querySelector<HTMLElement>("[type=file]")?.click();
    return html`<hr />
      <raft-logs-dialog .controller=${controller}></raft-logs-dialog>
      <div title=${controls.open_file_about}>${menuLine(controls.open_file, pickFile)}</div>
      ${commandLine(COMMANDS.newSeed, controller)}
      <label>
        ${controls.seed}
        <input class="line" inputmode="numeric" autocomplete="off" spellcheck="false" .value=${String(controller.state.seed ?? "")} @change=${this.#reseed} />
      </label>
      ${this.isSeedWrong ? html`<p role="alert">${say(controls.seed_is, { most: Number.MAX_SAFE_INTEGER })}</p>` : nothing}`;
  }

  #open(name: string): void {
    closeMenuAround(this);
    if (this.controller.open(name)) {
      this.controller.selection.selectTab("story");
    }
  }

  #reseed(event: Event) {
    const box = event.target as HTMLInputElement;
    const text = box.value.trim();
    const seed = Number(text);
    this.isSeedWrong = text === "" || !Number.isSafeInteger(seed) || seed < 0;
    if (this.isSeedWrong) {
      box.value = String(this.controller.seed ?? "");
      return;
    }
    // Close the menu only if the user pressed Enter, in which case the field still has the focus.
    if (box.matches(":focus")) {
      closeMenuAround(this);
    }
    this.controller.openWithSeed(seed);
  }

  #picked(event: Event) {
    const input = event.target as HTMLInputElement;
    const file = input.files?.[0];
    // Reset the input, so that the same file can be chosen again after editing.
    input.value = "";
    if (file) {
      void openFile(file, this.controller);
    }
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
}

/** Returns a folder for each main chapter, the run by hand, and one folder with the other chapters. */
function outline(shipped: readonly ShippedTitle[], isNested = false): Line[] {
  const byHand = shipped.filter(({ name }) => name === BY_HAND);
  const chapters = chaptersOf(shipped);
  const folders = (wanted: Section) =>
    chapters
      .filter(({ section }) => section === wanted)
      .map(({ title, scenarios }) => ({ title, lines: scenarios }));
  const flawed = { title: words.flawed_scenarios, lines: folders("flawed") };
  const more = [...(isNested ? byHand : []), ...folders("further"), flawed];
  return [
    ...folders("main"),
    ...(isNested ? [] : byHand),
    { title: words.more_scenarios, lines: more.filter(isFilled) },
  ].filter(isFilled);
}

function isFilled(line: Line): boolean {
  return !("lines" in line) || line.lines.length > 0;
}

/** Keeps typed keys from the page's shortcuts. The menu gets the keys that move through it. */
function keepKeys(event: KeyboardEvent): void {
  const isTyping = (event.target as Element).localName === "input";
  if (!(isTyping ? /^(ArrowUp|ArrowDown|Escape)$/ : /^(Arrow|Home|End|Escape)/).test(event.key)) {
    event.stopPropagation();
  }
}
