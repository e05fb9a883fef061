/**
 * The settings that take effect only on a restart: the size of the cluster, its ticks, and a rule
 * to break.
 */
import { css, html, nothing } from "lit";
import words from "../../../../../src/text/en/settings.json" with { type: "json" };
import type { Flaw, Scenario, Timing } from "../../../../pkg/raftarium.js";
import { flawTitle } from "../../../base/text/flaws.js";
import type { DeepRequired } from "../../../base/wasm/load.js";
import { COMMANDS } from "../../../model/core/commands.js";
import { delaysOf } from "../../../model/core/settings.js";
import { commandButton } from "../../ui/command-button.js";
import { choiceField, numberField } from "../../ui/fields.js";
import { Part } from "../../ui/part.js";
import { panel } from "../../ui/styles/panel.css.js";
import { shared } from "../../ui/styles/shared.css.js";
import { timingNote } from "./timing-note.js";

/** The largest cluster, its spares included. */
const REPLICAS_MAX = 51;

export class RaftStartPanel extends Part {
  static override properties = { draft: { state: true } };
  static override readonly draws = ["run", "shipped", "undoable"] as const;
  /** The settings that the user has changed for the next restart. */
  declare private draft: Partial<Scenario> | undefined;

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
      .buttons + h2 {
        margin-top: 0.75rem;
      }
    `,
  ];

  override stateChanged(...change: Parameters<Part["stateChanged"]>): void {
    super.stateChanged(...change);
    if (change[0].run !== change[1].run) {
      this.draft = undefined;
    }
  }

  override render() {
    const { controller } = this;
    const { run, shipped } = controller.state;
    if (!run) {
      return nothing;
    }
    const wanted = { ...run.scenario, ...this.draft } as DeepRequired<Scenario>;
    const { replicas, spares, timing, flaw } = wanted;
    const set = (change: Partial<Scenario>) => {
      this.draft = { ...this.draft, ...change };
    };
    const ticks = (label: string, name: keyof Timing, min: number, max: number) =>
      numberField(label, timing[name], { min, max }, (value) =>
        set({ timing: { ...timing, [name]: value } }),
      );
    const { election_timeout_ticks_min: shortest, election_timeout_ticks_max: longest } = timing;
    const flaws: Record<string, string> = { "": words.none };
    for (const { flaw: broken } of shipped) {
      if (broken) {
        flaws[broken] = flawTitle(broken);
      }
    }
    return html`
      <p class="buttons">
        ${commandButton(COMMANDS.undoSetting, controller)}
      </p>
      <h2>${words.restart_with_other_settings}</h2>
      <p class="muted">${words.restart_about}</p>
      <div class="fields">
        ${numberField(words.replicas, replicas, { min: 1, max: REPLICAS_MAX - spares }, (value) =>
          set({ replicas: value }),
        )}
      </div>
      <details>
      <summary>${words.restart_more}</summary>
      <div class="fields">
        ${numberField(
          words.extra_replicas_not_members,
          spares,
          { max: REPLICAS_MAX - replicas },
          (value) => set({ spares: value }),
        )}
        ${numberField(
          words.tick_ms,
          timing.tick_us / 1000,
          { min: 0.1, max: 10_000, step: "any" },
          (ms) => set({ timing: { ...timing, tick_us: Math.round(ms * 1000) } }),
        )}
        ${ticks(words.heartbeat_every_ticks, "heartbeat_ticks", 1, shortest - 1)}
        ${ticks(words.election_timeout_from_ticks, "election_timeout_ticks_min", timing.heartbeat_ticks + 1, longest)}
        ${ticks(words.election_timeout_to_ticks, "election_timeout_ticks_max", shortest, 10_000)}
        ${choiceField(words.bug_on_purpose, flaw ?? "", flaws, (name) =>
          set({ flaw: name === "" ? undefined : (name as Flaw) }),
        )}
      </div>
      ${timingNote(timing, delaysOf(run, run.scenario))}
      </details>
      <p class="buttons">
        <button class="primary" ?disabled=${this.draft === undefined} @click=${() => this.#start(wanted)}>
          ${words.restart}
        </button>
        <button ?disabled=${this.draft === undefined} @click=${() => this.#forget()}>${words.reset}</button>
      </p>
    `;
  }

  #start(wanted: Scenario) {
    // The narration names the replicas and times of its own settings.
    this.controller.open({ ...wanted, story: "" }, this.controller.seed);
  }

  #forget() {
    this.draft = undefined;
  }
}
