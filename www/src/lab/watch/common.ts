/** What the clients' lanes and the plots both say and offer. */
import { html } from "lit";
import words from "../../../../src/text/en/watch.json" with { type: "json" };
import type { Controller } from "../../core/controller.js";
import { Lanes } from "../../report/model/lanes.js";
import { faultText } from "../../report/model/told.js";
import type { Run } from "../../report/run.js";
import { seconds } from "../../text/names.js";
import { say } from "../../text/say.js";

/** Few keys, so that operations meet; few operations, so that each can be read. */
const WORKLOAD = { clients: 3, operations_per_second: 40, reads: "1/2", keys: 2 } as const;

/** Rounds moments as the laboratory's clock does, which stands beside them. */
class LiveLanes extends Lanes {
  override time(us: number): string {
    return seconds(us);
  }
}

/** The lanes of a followed run, in the laboratory's words where a report has others. */
export function lanesOf(run: Run): Lanes {
  run.clients[0] = words.you;
  run.faults = run.faults.map((it) =>
    it.kind === "kill" ? { ...it, kind: "other", text: words.crashed } : it,
  );
  run.operations = run.operations.map((it) =>
    it.ended_us === undefined ? { ...it, answer: words.under_way } : it,
  );
  return new LiveLanes(run);
}

/** When the scenario itself next gives the cluster work, if it does. */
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

/** A button that gives the cluster work, unless it has some. More clients would spoil a scenario's own requests. */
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

/** What is drawn behind a moment, in words. */
export function situationAt(lanes: Lanes, us: number): string {
  const leaders = lanes.nodes.flatMap((node) => {
    const band = lanes.bandAt(node, us);
    return band?.role === "leader"
      ? say(words.leads, { name: lanes.name(node), term: band.term })
      : [];
  });
  const faults = lanes.faultsAt(us).map((it) => faultText(lanes, it));
  const facts = [leaders.join("; ") || words.no_leader, ...faults].join("; ");
  return say(words.situation, { time: lanes.time(us), facts });
}

/** Shows a moment of the branch, as far as that has been run. */
export function goTo({ time }: Controller, us: number): void {
  time.seek({ to: { time_us: Math.round(Math.max(0, Math.min(us, time.endUs))) } });
}
