/** The form fields for the settings: the number of replicas, the number of runs, and the faults. */
import { html } from "lit";
import words from "../../../../../../src/text/en/own.json" with { type: "json" };
import stageWords from "../../../../../../src/text/en/stages.json" with { type: "json" };
import { counted, say } from "../../../../base/text/say.js";
import { FAULTS, type Settings } from "../../judge/protocol.js";
import { NODES, RUNS } from "../code/link.js";

const NAMES = {
  delay: words.delay,
  loss: words.loss,
  duplicate: words.duplicate,
  partition: words.partition,
  pause: words.pause,
  kill: words.kill,
  hold: words.hold,
  "stale-leader": words.stale_leader,
  "figure-8": words.figure_8,
};

export function settingsFields(settings: Settings, set: (settings: Settings) => void) {
  const { nodes, runs, faults, stage } = settings;
  if (stage) {
    return html`<p class="leave muted">
      ${say(stageWords.settings, { runs })}
      <button class="link" @click=${() => set({ ...settings, stage: undefined })}>${stageWords.leave}</button>
    </p>`;
  }
  const choice = (label: string, name: "nodes" | "runs", values: number[]) => html`<label>
    ${label}
    <select @change=${({ target }: Event) => set({ ...settings, [name]: Number((target as HTMLSelectElement).value) })}>
      ${values.map((value) => html`<option .selected=${value === settings[name]}>${value}</option>`)}
    </select>
  </label>`;
  const toggle = (fault: string) =>
    set({ ...settings, faults: FAULTS.filter((it) => faults.includes(it) !== (it === fault)) });
  const kinds =
    faults.length === FAULTS.length ? words.all_faults : counted(words.fault_kinds, faults.length);
  return html`<details>
    <summary>${counted(words.n_replicas, nodes)} · ${counted(words.n_runs, runs)} · ${kinds}</summary>
    <div class="fields">
      ${choice(words.replicas, "nodes", NODES)} ${choice(words.runs, "runs", RUNS)}
      ${FAULTS.map(
        (fault) => html`<label>
          <input type="checkbox" .checked=${faults.includes(fault)} @change=${() => toggle(fault)} />
          ${NAMES[fault]}
        </label>`,
      )}
    </div>
  </details>`;
}
