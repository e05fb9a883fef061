/** Which world runs: the menu of scenarios, the file picker, the seed. Before them, “How do I…?”. */

import { css, html, nothing } from "lit";
import words from "../../../src/text/en/controls.json" with { type: "json" };
import type { ShippedTitle } from "../../pkg/raftarium.js";
import { COMMANDS } from "../core/commands.js";
import { chaptersOf } from "../guide/stories.js";
import { say } from "../text/say.js";
import { commandButton } from "../ui/command-button.js";
import { dialog } from "../ui/dialog.css.js";
import { closeIcon, diceIcon, fileIcon, linkIcon, moreIcon, restartIcon } from "../ui/icons.js";
import { switchFocus } from "../ui/keys.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/shared.css.js";
import type { RaftHow } from "./how.js";
import { openFile } from "./scenario-file.js";

export class RaftScenarioBar extends Part {
  static override properties = {
    opened: { state: true },
    asking: { state: true },
    whole: { attribute: false },
  };
  /** Whether the laboratory has all the parts that “How do I…?” leads to. */
  declare whole: boolean | undefined;
  /** Whether that list is open. */
  declare private asking: boolean | undefined;
  /** Whether time ran before it was opened. */
  #played = false;
  /** On a phone, what is seldom needed is shown when asked for. */
  declare private opened: boolean;

  static override readonly draws = ["shipped", "source", "run", "seed"] as const;

  static override styles = [
    shared,
    dialog,
    css`
      :host {
        position: relative;
        display: flex;
        gap: 0.375rem;
      }
      /* Seen only by whoever comes to it with the Tab key. */
      .skip {
        position: absolute;
        z-index: 4;
      }
      .skip:not(:focus) {
        clip-path: inset(50%);
      }
      .how {
        border-color: var(--_accent);
        background: var(--_tint);
        color: var(--_accent);
        font-weight: 700;
        white-space: nowrap;
      }
      [popover] {
        width: min(42rem, calc(100vw - 1rem));
      }
      /* Only on a phone is the other button for it out of sight. */
      @container (min-width: 36rem) {
        .share {
          display: none;
        }
      }
      .scenario {
        flex: 1;
        min-width: 0;
      }
      select {
        flex: 1;
        min-width: 0;
        text-overflow: ellipsis;
      }
      .seed input {
        width: 8.5rem;
        font-family: var(--_mono);
        font-size: 0.8125rem;
      }
      /* Over what is below, which keeps its place. */
      .more {
        position: absolute;
        z-index: 3;
        inset-block-start: calc(100% + 0.25rem);
        inset-inline: 0;
        display: flex;
        flex-wrap: wrap;
        gap: 0.5rem;
        padding: 0.75rem;
        border: 1px solid var(--_edge);
        border-radius: 8px;
        background: var(--_surface);
        box-shadow: 0 4px 16px rgb(0 0 0 / 0.25);
      }
    `,
  ];

  constructor() {
    super();
    this.opened = false;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.addEventListener("keydown", ({ key }) => {
      this.opened &&= key !== "Escape";
    });
    this.addEventListener("focusout", ({ relatedTarget }) => {
      this.opened &&= !(relatedTarget instanceof Node) || this.renderRoot.contains(relatedTarget);
    });
  }

  override render() {
    const { controller } = this;
    const { shipped, source, run, seed } = controller.state;
    const own = !shipped.some(({ name }) => name === source);
    return html`
      ${this.whole ? [this.#skip(), this.#how()] : nothing}
      <label class="scenario">
        <span class="unseen">${words.scenario}</span>
        <select @change=${this.#choose}>
          ${chaptersOf(shipped).map(
            ({ title, stories }) =>
              html`<optgroup label=${title}>${this.#options(stories)}</optgroup>`,
          )}
          ${own ? html`<option value="" selected>${caption(run?.scenario)}</option>` : nothing}
        </select>
      </label>
      ${commandButton(COMMANDS.restart, controller, { icon: restartIcon, named: false })}
      <button
        aria-label=${words.more_ways_to_start}
        aria-expanded=${this.opened}
        @click=${() => {
          this.opened = !this.opened;
        }}
      >
        ${moreIcon}
      </button>
      <div class="more" ?hidden=${!this.opened}>
        <button title=${words.open_file_about} @click=${this.#pick}>
          ${fileIcon}<span class="word">${words.open_file}</span>
        </button>
        <input class="unseen" type="file" accept=".json,application/json" tabindex="-1"
          aria-label=${words.scenario_file} @change=${this.#picked} />
      <label class="seed">
        ${words.seed}
        <input
          inputmode="numeric"
          autocomplete="off"
          spellcheck="false"
          .value=${String(seed ?? "")}
          @change=${this.#reseed}
        />
      </label>
      ${commandButton(COMMANDS.newSeed, controller, { icon: diceIcon })}
      ${
        this.opened && controller.sharing.base !== undefined
          ? html`<span class="share" @click=${() => {
              this.opened = false;
            }}>${commandButton(COMMANDS.copyLink, controller, { icon: linkIcon })}</span>`
          : nothing
      }
      </div>
    `;
  }

  #skip() {
    const skip = () => switchFocus(this.getRootNode() as ShadowRoot);
    return html`<button class="skip primary" @click=${skip}>${words.skip_to_the_panels}</button>`;
  }

  #how() {
    return html`<button class="how" popovertarget="how">${words.how}</button>
      <div id="how" popover role="dialog" aria-label=${words.how}
        @beforetoggle=${this.#toggling}
        @toggle=${() => this.renderRoot.querySelector<HTMLElement>("raft-how")?.focus()}
        @keydown=${this.#keyInList}
      >
        ${
          this.asking
            ? html`<header>
                  <h2>${words.how}</h2>
                  <button class="plain" popovertarget="how" aria-label=${words.close}>${closeIcon}</button>
                </header>
                <raft-how .controller=${this.controller} @chosen=${this.#chosen}></raft-how>`
            : nothing
        }
      </div>`;
  }

  #keyInList(event: KeyboardEvent) {
    event.stopPropagation();
    const close = this.renderRoot.querySelector<HTMLElement>("header button");
    this.renderRoot.querySelector<RaftHow>("raft-how:defined")?.wrapTab(event, close);
  }

  /** Time waits while one reads the list. */
  #toggling({ newState }: ToggleEvent) {
    this.asking = newState === "open";
    if (this.asking) {
      this.#played = this.controller.playing;
      this.controller.pause();
    } else {
      this.controller.playing = this.#played;
      this.renderRoot.querySelector<HTMLElement>(".how")?.focus();
    }
  }

  /** Closes the list, and goes to the part that shows the result, once that is drawn. */
  async #chosen({ detail: part }: CustomEvent<string | null>) {
    this.#played = false;
    this.renderRoot.querySelector<HTMLElement>("[popover]")?.hidePopover();
    if (part) {
      await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
      const shown = (this.getRootNode() as ShadowRoot).querySelector<HTMLElement>(part);
      // The part may have taken the focus itself, or the person may have moved on.
      if (this.matches(":focus-within")) {
        tabStopIn(shown)?.focus();
      }
      shown?.scrollIntoView({ block: "nearest" });
    }
  }

  #options(scenarios: readonly ShippedTitle[]) {
    return scenarios.map(
      (scenario) =>
        html`<option value=${scenario.name} .selected=${scenario.name === this.controller.state.source}>${caption(scenario)}</option>`,
    );
  }

  #choose(event: Event) {
    const name = (event.target as HTMLSelectElement).value;
    if (name !== "") {
      this.controller.open(name);
    }
  }

  #reseed(event: Event) {
    const box = event.target as HTMLInputElement;
    const text = box.value.trim();
    const seed = Number(text);
    if (text === "" || !Number.isSafeInteger(seed) || seed < 0) {
      this.controller.say(say(words.seed_is, { most: Number.MAX_SAFE_INTEGER }));
      box.value = String(this.controller.seed ?? "");
      return;
    }
    this.controller.open(this.controller.source, seed);
  }

  #pick() {
    this.renderRoot.querySelector<HTMLInputElement>("input[type=file]")?.click();
  }

  #picked(event: Event) {
    const input = event.target as HTMLInputElement;
    const file = input.files?.[0];
    // The same file may be chosen again after it was mended.
    input.value = "";
    if (file) {
      void openFile(file, this.controller);
    }
  }
}

/** The scenario's name in the menu; one with a flaw says so. */
function caption(scenario: Pick<ShippedTitle, "title" | "flaw"> | undefined): string {
  const title = scenario?.title || words.your_own;
  return scenario?.flaw === undefined ? title : say(words.with_a_bug, { title });
}

/** The first widget of a part, however deep it lies: its selected tab, its slider, its canvas. */
function tabStopIn(part: HTMLElement | null): HTMLElement | undefined {
  return part?.matches('[tabindex="0"]')
    ? part
    : [...(part?.shadowRoot?.querySelectorAll<HTMLElement>("*") ?? [])]
        .map(tabStopIn)
        .find(Boolean);
}
