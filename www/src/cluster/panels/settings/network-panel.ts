/** The settings for the network between the replicas, and for the write latency of the disks. */

import { html, nothing } from "lit";
import words from "../../../../../src/text/en/settings.json" with { type: "json" };
import type { Latency, LinkQuality, View } from "../../../../pkg/raftarium.js";
import { say } from "../../../base/text/say.js";
import type { DelayRange } from "../../../base/text/timing.js";
import type { DeepRequired } from "../../../base/wasm/load.js";
import { match } from "../../../base/wasm/match.js";
import { percentOf, ratioOf } from "../../../base/wasm/ratio.js";
import { numberField } from "../../ui/fields.js";
import { Part } from "../../ui/part.js";
import { panel } from "../../ui/styles/panel.css.js";
import { shared } from "../../ui/styles/shared.css.js";
import { shownTimingNote } from "./timing-note.js";

/** One minute, the longest delay that the core allows. */
const DELAY_MS_MAX = 60_000;

export class RaftNetworkPanel extends Part {
  static override readonly draws = ["run", "frame"] as const;

  static override styles = [shared, panel];

  override render() {
    const { run, frame } = this.controller.state;
    if (!run || !frame) {
      return nothing;
    }
    const { network: quality, disk } = frame.view as DeepRequired<View>;
    const setQuality = (change: Partial<LinkQuality>) => {
      this.controller.attempt({ set_network: { quality: { ...quality, ...change } } });
      this.requestUpdate();
    };
    const setDisk = (write_latency: Latency) => {
      this.controller.attempt({ set_disk: { replica: undefined, disk: { write_latency } } });
      this.requestUpdate();
    };
    const chance = (label: string, name: "loss" | "duplication" | "reordering") =>
      numberField(label, percentOf(quality[name]), { max: 100, step: "any" }, (percent) =>
        setQuality({ [name]: ratioOf(percent) }),
      );
    return html`
      <h2 id="network">${words.network}</h2>
      <p class="muted">${words.network_about}</p>
      <div class="fields" role="group" aria-labelledby="network">
        ${latencyFields(words.latency, quality.latency, (latency) => setQuality({ latency }))}
        ${chance(words.loss, "loss")} ${chance(words.duplication, "duplication")}
        ${chance(words.reordering, "reordering")}
      </div>
      ${shownTimingNote(this.controller.state)}
      <h2 id="disk">${words.disks}</h2>
      <p class="muted">${words.disks_about}</p>
      <div class="fields" role="group" aria-labelledby="disk">
        ${latencyFields(words.write, disk.write_latency, setDisk)}
      </div>
    `;
  }
}

/** Renders the fields for the shortest and the longest delay. Equal values give a fixed delay. */
function latencyFields(label: string, latency: Latency, set: (latency: Latency) => void) {
  const { minUs, maxUs } = bounds(latency);
  const between = (shortest: number, longest: number) =>
    set(withBounds(latency, Math.round(shortest * 1000), Math.round(longest * 1000)));
  const limits = { max: DELAY_MS_MAX, step: "any" } as const;
  return html`
    ${numberField(say(words.from_ms, { label }), minUs / 1000, limits, (value) =>
      between(value, Math.max(value, maxUs / 1000)),
    )}
    ${numberField(
      "long_tail" in latency ? say(words.mostly_to_ms, { label }) : say(words.to_ms, { label }),
      maxUs / 1000,
      limits,
      (value) => between(Math.min(value, minUs / 1000), value),
    )}
  `;
}

function bounds(latency: Latency): DelayRange {
  return match<Latency, DelayRange>(latency, {
    fixed: ({ us }) => ({ minUs: us, maxUs: us }),
    uniform: ({ min_us, max_us }) => ({ minUs: min_us, maxUs: max_us }),
    long_tail: ({ min_us, typical_us }) => ({ minUs: min_us, maxUs: typical_us }),
  });
}

function withBounds(latency: Latency, min_us: number, to_us: number): Latency {
  if ("long_tail" in latency) {
    const max_us = Math.max(latency.long_tail.max_us, to_us);
    return { long_tail: { min_us, typical_us: to_us, max_us } };
  }
  return min_us === to_us ? { fixed: { us: min_us } } : { uniform: { min_us, max_us: to_us } };
}
