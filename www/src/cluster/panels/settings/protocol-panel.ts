/** The settings for Raft's extensions, the timeouts, and how snapshots are taken and sent. */

import { html, nothing } from "lit";
import words from "../../../../../src/text/en/settings.json" with { type: "json" };
import type {
  Action,
  Protocol,
  ReplicationMode,
  SnapshotSettings,
  Timers,
  View,
} from "../../../../pkg/raftarium.js";
import {
  driftOf,
  offeredReadModes,
  readModeName,
  readModeOf,
} from "../../../base/text/read-modes.js";
import type { DeepRequired } from "../../../base/wasm/load.js";
import { checkField, choiceField, numberField } from "../../ui/fields.js";
import { Part } from "../../ui/part.js";
import { panel } from "../../ui/styles/panel.css.js";
import { shared } from "../../ui/styles/shared.css.js";
import { TIMER_BOUNDS, type TimerName, withProtocol, withTimer } from "./fitted.js";
import { shownSeed } from "./restart.js";
import { shownTimingNote } from "./timing-note.js";

const replicationNames = (): Record<ReplicationMode, string> => ({
  eager: words.all_at_once,
  quorum_first: words.a_majority_first,
});

export class RaftProtocolPanel extends Part {
  static override readonly draws = ["frame"] as const;

  static override styles = [shared, panel];

  override render() {
    const view = this.controller.state.frame?.view as DeepRequired<View> | undefined;
    if (!view) {
      return nothing;
    }
    const { offers, timing, snapshots } = view;
    return html`${this.#protocol(view)} ${offers.clocks ? this.#timing(timing) : nothing}
      ${this.#snapshots(snapshots)} ${offers.links ? this.#chance() : nothing}`;
  }

  #protocol({ protocol, offers }: DeepRequired<View>) {
    const set = (change: Partial<Protocol>) => {
      const changed = withProtocol<Protocol>(protocol, change);
      this.#attempt({ set_protocol: { replica: undefined, protocol: changed } });
    };
    const { reads } = protocol;
    const drift = driftOf(reads);
    return html`
      <h2 id="protocol">${words.protocol}</h2>
      <p class="muted">${words.protocol_about}</p>
      <div class="fields" role="group" aria-labelledby="protocol">
        ${offers.timed_extensions ? checkField(words.pre_vote, protocol.pre_vote, (pre_vote) => set({ pre_vote })) : nothing}
        ${offers.timed_extensions ? checkField(words.check_quorum, protocol.check_quorum, (check_quorum) => set({ check_quorum })) : nothing}
        ${choiceField(
          words.entries_go_to,
          protocol.replication,
          replicationNames(),
          (replication) => set({ replication }),
        )}
        ${numberField(
          words.window_messages,
          protocol.window_messages,
          { min: 1, max: 1024 },
          (window_messages) => set({ window_messages }),
        )}
        ${numberField(
          words.window_kibibytes,
          protocol.window_bytes / 1024,
          { max: 16_384, step: "any" },
          (kibi) => set({ window_bytes: Math.round(kibi * 1024) }),
        )}
        ${choiceField(words.reads, readModeName(reads), offeredReadModes(offers), (name) =>
          set({ reads: readModeOf(name, drift) }),
        )}
        ${
          "lease" in reads
            ? numberField(
                words.clocks_differ_by,
                drift / 10_000,
                { max: 100, step: "any" },
                (percent) => set({ reads: readModeOf("lease", Math.round(percent * 10_000)) }),
              )
            : nothing
        }
        ${
          offers.clocks
            ? numberField(
                words.requests_wait_ms,
                protocol.request_wait_us / 1000,
                { max: 60_000, step: "any" },
                (ms) => set({ request_wait_us: Math.round(ms * 1000) }),
              )
            : nothing
        }
      </div>
      ${
        protocol.pre_vote && !protocol.check_quorum
          ? html`<p class="muted">
              ${words.pre_vote_alone}
            </p>`
          : nothing
      }
    `;
  }

  #timing(timing: DeepRequired<Timers>) {
    const set = (change: Partial<Timers>) => {
      this.#attempt({ set_timing: { replica: undefined, timing: { ...timing, ...change } } });
    };
    const field = (label: string, name: TimerName) =>
      numberField(label, timing[name], TIMER_BOUNDS[name], (ticks) =>
        set(withTimer(timing, name, ticks)),
      );
    return html`
      <h2 id="timing">${words.timeouts}</h2>
      <p class="muted">${words.timeouts_about}</p>
      <div class="fields" role="group" aria-labelledby="timing">
        ${field(words.heartbeat_every, "heartbeat_ticks")}
        ${numberField(words.ask_again_after, timing.retry_ticks, { max: 10_000 }, (retry_ticks) => set({ retry_ticks }))}
        ${field(words.election_shortest, "election_timeout_ticks_min")}
        ${field(words.election_longest, "election_timeout_ticks_max")}
      </div>
      ${shownTimingNote(this.controller.state)}
      <p ?hidden=${!this.controller.offers("comparison")}>
        <button @click=${() => this.controller.showAs("comparison")}>${words.compare}</button>
      </p>
    `;
  }

  #snapshots(snapshots: DeepRequired<SnapshotSettings>) {
    const set = (change: Partial<SnapshotSettings>) => {
      this.#attempt({ set_snapshots: { snapshots: { ...snapshots, ...change } } });
    };
    const field = (label: string, name: keyof SnapshotSettings, min: number, max: number) =>
      numberField(label, snapshots[name], { min, max }, (value) => set({ [name]: value }));
    return html`
      <h2 id="snapshots">${words.snapshots}</h2>
      <p class="muted">${words.snapshots_about}</p>
      <div class="fields" role="group" aria-labelledby="snapshots">
        ${field(words.every_n_entries, "every_entries", 0, 1_000_000)}
        ${field(words.or_every_n_bytes, "every_bytes", 4_096, 67_108_864)}
        ${field(words.entries_kept_in_the_log, "retain_entries", 0, 1_000_000)}
        ${field(words.bytes_kept_for_followers_that_lag, "catch_up_bytes", 0, 67_108_864)}
        ${field(words.bytes_in_a_chunk, "chunk_bytes", 1, 1_048_576)}
      </div>
    `;
  }

  #chance() {
    return html`
      <h2>${words.chance}</h2>
      <p class="muted">${words.chance_about}</p>
      <div class="fields">
        ${numberField(words.seed_from_here, shownSeed(this.controller) ?? 0, { max: Number.MAX_SAFE_INTEGER }, (seed) => this.#attempt({ reseed: { seed } }))}
      </div>
    `;
  }

  /**
   * Applies a change, which the next view shows. After a refusal, renders again to restore the old
   * value.
   */
  #attempt(action: Action) {
    if (!this.controller.attempt(action)) {
      this.requestUpdate();
    }
  }
}
