/** The button with the running scenario's title. It opens the list of scenarios, the seed and the file picker. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import menus from "../../../../src/text/en/menus.json" with { type: "json" };
import type { ShippedTitle } from "../../../pkg/raftarium.js";
import { say, translated } from "../../base/text/say.js";
import { COMMANDS } from "../../model/core/commands.js";
import { openFile } from "../controls/scenario-file.js";
import { commandButton } from "../ui/command-button.js";
import { focusWhenDefined } from "../ui/define.js";
import { dialogHeader } from "../ui/dialog.js";
import { downIcon, fileIcon, newSeedIcon, restartIcon } from "../ui/icons.js";
import { closeMenuAround, place, returnFocus } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { COLUMN, WINDOW } from "../ui/styles/widths.css.js";

export class RaftScenarioPicker extends Part {
  static override properties = {
    look: { attribute: false },
    opened: { state: true },
    isSeedWrong: { state: true },
  };
  static override readonly draws = ["shipped", "source", "run", "seed"] as const;
  /** The button shows the scenario's title, or is a quiet “Scenario”, or is a line of a menu. */
  declare look: "titled" | "quiet" | "listed";
  declare private opened: boolean | undefined;
  /** True if the last text in the field “Seed” was not a valid seed. */
  declare private isSeedWrong: boolean | undefined;

  static override styles = [
    shared,
    dialog,
    css`
      .opener {
        display: flex;
        justify-content: space-between;
        width: 100%;
        padding-inline-end: 0.375rem;
      }
      .titled {
        min-height: var(--_button);
        padding-inline: 1rem 0.625rem;
        border-radius: 8px;
        font-weight: 650;
      }
      .opener span {
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      /* The size is fixed, so that the field stays in place while the list gets shorter. */
      [popover]:popover-open {
        display: flex;
        flex-direction: column;
        gap: 0.5rem;
        width: min(36rem, 100vw - 1rem);
        height: min(46rem, 100dvh - 2rem);
        padding-block-start: 0.625rem;
      }
      raft-scenarios {
        flex: 1 0 10rem;
      }
      footer {
        display: flex;
        flex-wrap: wrap;
        gap: 0.5rem;
        padding-block-start: 0.75rem;
        border-block-start: 1px solid var(--_line);
      }
      p {
        width: 100%;
        color: var(--_danger);
        text-align: end;
      }
      .group {
        display: contents;
      }
      label {
        flex: 1 1 8rem;
        white-space: nowrap;
      }
      label input {
        flex: 1;
        width: 4rem;
        font-family: var(--_mono);
        font-size: 0.8125rem;
      }
      raft-logs-dialog {
        width: 100%;
      }
      footer button {
        flex: 1 1 35%;
      }
      /* If the logs are beside the ring, the list lies over them and leaves the replicas in view. */
      @container ${COLUMN} or ${WINDOW} {
        [popover]:popover-open {
          --_width: clamp(18rem, 40cqi, 40rem);
          position: absolute;
          inset: var(--_top) auto auto max(8px, var(--_right) - var(--_width));
          width: var(--_width);
          max-height: var(--_room);
          margin: 0;
          padding-inline: 0.875rem;
          border-color: var(--_line);
          box-shadow: 0 8px 28px rgb(0 0 0 / 22%);
        }
        [data-upwards] {
          translate: 0 -100%;
        }
        ::backdrop {
          background: none;
        }
      }
    `,
  ];

  override render() {
    const { controller } = this;
    const { shipped, source, run, seed } = controller.state;
    const title = run?.omitsNoOps
      ? translated(run.scenario.title)
      : caption(shipped.find(({ name }) => name === source) ?? run?.scenario);
    const close = () => this.#close();
    return html`<button class="opener ${this.look}" part="opener" popovertarget="scenarios" title=${title}
        aria-label=${say(menus.scenario_now, { title })}
      >
        <span>${this.look === "quiet" ? menus.scenario : title}</span>${downIcon}
      </button>
      <div id="scenarios" popover role="dialog" aria-labelledby="title"
        @beforetoggle=${this.#toggling}
        @toggle=${this.#toggled}
        @keydown=${(event: Event) => event.stopPropagation()}
      >
        ${dialogHeader(menus.scenarios, words.close, close)}
        ${this.opened ? html`<raft-scenarios .controller=${controller} @chosen=${this.#chosen}></raft-scenarios>` : nothing}
        <footer>
          <raft-logs-dialog .controller=${controller} @started=${close}></raft-logs-dialog>
          <span class="group" @click=${close}>
            ${commandButton(COMMANDS.restart, controller, { icon: restartIcon })}
            <button title=${words.open_file_about} @click=${this.pickFile}>${fileIcon}${words.open_file}</button>
          </span>
          <label>
            ${words.seed}
            <input inputmode="numeric" autocomplete="off" spellcheck="false" .value=${String(seed ?? "")} @change=${this.#reseed} />
          </label>
          <span class="group" @click=${close}>
            ${commandButton(COMMANDS.newSeed, controller, { icon: newSeedIcon })}
          </span>
          ${this.isSeedWrong ? html`<p role="alert">${say(words.seed_is, { most: Number.MAX_SAFE_INTEGER })}</p>` : nothing}
        </footer>
      </div>
      <input hidden type="file" aria-label=${words.scenario_file} @change=${this.#picked} />`;
  }

  #toggling(event: ToggleEvent) {
    this.opened = event.newState === "open";
    this.isSeedWrong = false;
    if (this.opened) {
      place(event);
    } else {
      returnFocus(event);
    }
  }

  /**
   * Focuses the search field when the dialog opens, except on a touch screen, where the keyboard
   * would cover the list.
   */
  #toggled({ newState }: ToggleEvent) {
    if (newState === "open" && this.renderRoot.querySelector("#scenarios :focus") === null) {
      const first = matchMedia("(pointer: coarse)").matches ? "header button" : "raft-scenarios";
      void focusWhenDefined(this.renderRoot.querySelector<HTMLElement>(first));
    }
  }

  #close(): void {
    this.renderRoot.querySelector<HTMLElement>("#scenarios")?.togglePopover(false);
    closeMenuAround(this);
  }

  #chosen({ detail: name }: CustomEvent<string>) {
    this.#close();
    if (this.controller.open(name)) {
      this.controller.selectTab("story");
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
    // Close the dialog only if the user pressed Enter, in which case the field still has the focus.
    if (box.matches(":focus")) {
      this.#close();
    }
    this.controller.open(this.controller.source, seed);
  }

  /** Opens the browser's dialog for choosing a file. */
  pickFile(): void {
    this.renderRoot.querySelector<HTMLInputElement>("input[type=file]")?.click();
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
}

/** Returns the scenario's title, with a warning if a rule is broken in it. */
function caption(scenario: Pick<ShippedTitle, "title" | "flaw"> | undefined): string {
  const title = translated(scenario?.title ?? "") || words.your_own;
  return scenario?.flaw === undefined ? title : say(words.with_a_bug, { title });
}
