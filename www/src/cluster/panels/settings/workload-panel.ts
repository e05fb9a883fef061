/**
 * The settings panel for the background workload: the request rate, the number of clients, the
 * share of reads and the number of keys.
 */

import { html, nothing } from "lit";
import words from "../../../../../src/text/en/settings.json" with { type: "json" };
import type { Workload } from "../../../../pkg/raftarium.js";
import type { DeepRequired } from "../../../base/wasm/load.js";
import { percentOf, ratioOf } from "../../../base/wasm/ratio.js";
import { numberField } from "../../ui/fields.js";
import { Part } from "../../ui/part.js";
import { panel } from "../../ui/styles/panel.css.js";
import { shared } from "../../ui/styles/shared.css.js";
import { withWorkload } from "./fitted.js";

export class RaftWorkloadPanel extends Part {
  static override readonly draws = ["frame"] as const;

  static override styles = [shared, panel];

  override render() {
    const workload = this.controller.state.frame?.view.workload as
      | DeepRequired<Workload>
      | undefined;
    if (!workload) {
      return nothing;
    }
    const set = (change: Partial<Workload>) => {
      this.controller.attempt({ set_workload: { workload: withWorkload(workload, change) } });
      this.requestUpdate();
    };
    return html`
      <h2 id="heading">${words.workload}</h2>
      <p class="muted">${words.workload_about}</p>
      <div class="fields" role="group" aria-labelledby="heading">
        ${numberField(
          words.operations_a_second,
          workload.operations_per_second,
          { max: 100_000 },
          (value) => set({ operations_per_second: value }),
        )}
        ${numberField(words.clients, workload.clients, { max: 1000 }, (value) => set({ clients: value }))}
        ${numberField(
          words.reads_percent,
          percentOf(workload.reads),
          { max: 100, step: "any" },
          (value) => set({ reads: ratioOf(value) }),
        )}
        ${numberField(words.keys, workload.keys, { min: 1, max: 1_000_000 }, (value) => set({ keys: value }))}
      </div>
    `;
  }
}
