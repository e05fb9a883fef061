/** Texts and controls that the clients' lanes and the plots share. */
import { html } from "lit";
import words from "../../../../../src/text/en/watch.json" with { type: "json" };
import { seconds } from "../../../base/text/names.js";
import { joined, say, worded } from "../../../base/text/say.js";
import type { Controller } from "../../../model/controller.js";
import { faultText } from "../../report/model/descriptions.js";
import { Lanes } from "../../report/model/lanes.js";
import type { Answers, Series } from "./reports.js";

/**
 * The workload that the start button sets. It has few keys, so that operations conflict, and a low
 * rate, so that each operation is legible.
 */
const WORKLOAD = { clients: 3, operations_per_second: 40, reads: "1/2", keys: 2 } as const;

/**
 * A variant of `Lanes` that formats times like the laboratory's clock, so that the two displays
 * agree.
 */
class LiveLanes extends Lanes {
  override time(us: number): string {
    return seconds(us);
  }
}

/**
 * Builds the diagram lanes for the live run. First changes some labels in `run` (the user's client,
 * crashes, pending operations) from the judge's wording to the laboratory's.
 */
export function lanesOf(report: Answers | Series): Lanes {
  const { run, fault_texts } = report;
  run.clients[0] = words.you;
  run.faults = run.faults.map((fault, at) => {
    const text = fault_texts[at];
    if (!text && fault.kind !== "kill") {
      return fault;
    }
    return {
      ...fault,
      kind: "other",
      // The saved table reads this in English.
      get text() {
        return text ? worded(text) : words.crashed;
      },
    };
  });
  run.operations = run.operations.map((operation, at) => {
    const { asked, answer } = ("labels" in report && report.labels[at]) || operation;
    const isOpen = operation.ended_us === undefined;
    return {
      ...operation,
      asked: worded(asked),
      answer: isOpen ? words.under_way : worded(answer),
    };
  });
  return new LiveLanes(run);
}

/**
 * Returns the time at which the scenario itself next sends a request or starts a workload, if any.
 */
export function nextRequestUs({ run, state }: Controller): number | undefined {
  return run?.scenario.actions
    .filter(
      (it) =>
        "request" in it.do ||
        ("set_workload" in it.do && it.do.set_workload.workload.operations_per_second),
    )
    .map((it) => it.at_us)
    .sort((a, b) => a - b)
    .find((us) => us >= (state.frame?.nowUs ?? 0));
}

/**
 * Renders a button that starts a client workload and playback. If the scenario has requests of its
 * own still to come, the button only starts playback, since extra clients would disturb the
 * scenario. The button is hidden if a workload is running, after a violation, and while such a
 * scenario is playing.
 */
export function startClients(controller: Controller, started: () => void) {
  const { workload, violation } = controller.state.frame?.view ?? {};
  const hasOwn = nextRequestUs(controller) !== undefined;
  const start = () => {
    if (hasOwn || controller.attempt({ set_workload: { workload: WORKLOAD } })) {
      controller.play();
      started();
    }
  };
  return html`<button class="primary" ?hidden=${Boolean(workload?.operations_per_second || violation || (hasOwn && controller.playing))}
    @click=${start}>${hasOwn ? words.play_scenario : words.start_clients}</button>`;
}

/** Describes the leaders and the active faults at a moment. */
export function situationAt(lanes: Lanes, us: number): string {
  const leaders = lanes.nodes.flatMap((node) => {
    const band = lanes.bandAt(node, us);
    return band?.role === "leader"
      ? say(words.leads, { name: lanes.name(node), term: band.term })
      : [];
  });
  const faults = lanes.faultsAt(us).map((it) => faultText(lanes, it));
  const facts = joined("clauses", [joined("clauses", leaders) || words.no_leader, ...faults]);
  return say(words.situation, { time: lanes.time(us), facts });
}

/** Seeks to a moment of the shown branch, clamped to the time that has been simulated. */
export function goTo({ time }: Controller, us: number): void {
  time.seek({ to: { time_us: Math.round(Math.max(0, Math.min(us, time.endUs))) } });
}
