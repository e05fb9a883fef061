/** The fields of a comparison: its situation, and the settings of both sides. */

import { html } from "lit";
import words from "../../../../../src/text/en/experiment.json" with { type: "json" };
import settings from "../../../../../src/text/en/settings.json" with { type: "json" };
import type { Protocol } from "../../../../pkg/raftarium.js";
import { duration } from "../../../base/text/names.js";
import { driftOf, readModeName, readModeNames, readModeOf } from "../../../base/text/read-modes.js";
import { joined, say } from "../../../base/text/say.js";
import {
  TIMER_BOUNDS,
  type TimerName,
  withProtocol,
  withTimer,
} from "../../../cluster/panels/settings/fitted.js";
import { timingNote } from "../../../cluster/panels/settings/timing-note.js";
import { checkField, choiceField, numberField } from "../../../cluster/ui/fields.js";
import { type Ground, type Plan, SECONDS_MAX, SIDE_NAMES, SIDES, type Tuning } from "./plan.js";
import { heartbeatText, replicationNames } from "./wording.js";

export function planForm(
  plan: Plan,
  { tickUs, delays }: Ground,
  set: (change: Partial<Plan>) => void,
) {
  const [a, b] = plan.sides;
  const isOwn = plan.situation === "own";
  return html`
    <div class="fields situation">
      ${choiceField(words.situation, plan.situation, words.situations, (situation) => set({ situation }))}
      ${
        isOwn
          ? numberField(
              words.seconds,
              plan.seconds,
              { min: 1, max: SECONDS_MAX, step: "any" },
              (seconds) => set({ seconds }),
            )
          : [
              numberField(settings.replicas, plan.replicas, { min: 2, max: 51 }, (it) =>
                set({ replicas: it }),
              ),
              numberField(
                words.latency,
                plan.latencyMs,
                { min: 0.1, max: 2000, step: "any" },
                (latencyMs) => set({ latencyMs }),
              ),
            ]
      }
      ${numberField(words.seeds, plan.seeds, { min: 30, max: 2000 }, (it) => set({ seeds: it }))}
    </div>
    <div class="cards">
      ${SIDES.map((side) => {
        const tuning = plan.sides[side];
        const tune = (it: Tuning) => set({ sides: side === 0 ? [it, b] : [a, it] });
        return html`<fieldset class=${SIDE_NAMES[side]}>
          <legend>${say(words.side, { side: SIDE_NAMES[side] })}</legend>
          <div class="fields">${timerFields(tuning, tickUs, tune)}</div>
          <p class="small" aria-live="polite">${heartbeatText(plan, side, tickUs)}</p>
          <div class="fields">${protocolFields(tuning, tune)}</div>
          ${timingNote({ ...tuning.timing, tick_us: tickUs }, delays)}
        </fieldset>`;
      })}
    </div>
    <p class="muted">${joined("sentences", [say(words.in_ticks, { tick: duration(tickUs) }), isOwn ? words.own_about : ""])}</p>
  `;
}

function timerFields({ timing, protocol }: Tuning, tickUs: number, tune: (tuning: Tuning) => void) {
  const ms = (ticks: number) => (ticks * tickUs) / 1000;
  const field = (label: string, name: TimerName) => {
    const { min, max } = TIMER_BOUNDS[name];
    return numberField(
      label,
      ms(timing[name]),
      { min: ms(min), max: ms(max), step: ms(1) },
      (typed) => tune({ protocol, timing: withTimer(timing, name, Math.round(typed / ms(1))) }),
    );
  };
  return [
    field(words.timeout_from, "election_timeout_ticks_min"),
    field(words.timeout_to, "election_timeout_ticks_max"),
    field(words.heartbeat, "heartbeat_ticks"),
  ];
}

function protocolFields({ timing, protocol }: Tuning, tune: (tuning: Tuning) => void) {
  const set = (change: Protocol) => tune({ timing, protocol: withProtocol(protocol, change) });
  return [
    choiceField(settings.entries_go_to, protocol.replication, replicationNames(), (replication) =>
      set({ replication }),
    ),
    choiceField(settings.reads, readModeName(protocol.reads), readModeNames(), (name) =>
      set({ reads: readModeOf(name, driftOf(protocol.reads)) }),
    ),
    checkField(settings.pre_vote, protocol.pre_vote, (pre_vote) => set({ pre_vote })),
    checkField(settings.check_quorum, protocol.check_quorum, (check_quorum) =>
      set({ check_quorum }),
    ),
  ];
}
