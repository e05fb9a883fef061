/**
 * Computes the latencies of the network links at a moment. The `View` lacks them, so they are
 * derived from the scenario and the actions.
 */
import type { Action, Latency, Scenario } from "../../../pkg/raftarium.js";

/** The latency from which a link or a disk counts as slow. It is several times the usual latency. */
export const SLOW_US = 50_000;

/**
 * Returns the latency of the link from `from` to `to`. Replicas have positive IDs, and clients have
 * negative ones.
 */
export type Latencies = (from: number, to: number) => Latency | undefined;

export function latenciesAfter(scenario: Scenario, actions: readonly Action[]): Latencies {
  let { network, client_network: clientNetwork } = scenario;
  const own = new Map(scenario.links?.map(({ from, to, quality }) => [`${from} ${to}`, quality]));
  for (const { client, replica, quality } of scenario.client_links ?? []) {
    own.set(`${-client} ${replica}`, quality).set(`${replica} ${-client}`, quality);
  }
  for (const action of actions) {
    if ("set_network" in action) {
      network = action.set_network.quality;
    } else if ("set_client_network" in action) {
      clientNetwork = action.set_client_network.quality;
    } else if ("set_link" in action) {
      own.set(`${action.set_link.from} ${action.set_link.to}`, action.set_link.quality);
    }
  }
  return (from, to) =>
    (own.get(`${from} ${to}`) ?? (from < 0 || to < 0 ? clientNetwork : network))?.latency;
}

/** Returns the typical and the maximum delay of a message. */
export function timesOf(latency: Latency): { usualUs: number; mostUs: number } {
  if ("fixed" in latency) {
    return { usualUs: latency.fixed.us, mostUs: latency.fixed.us };
  }
  if ("uniform" in latency) {
    const { min_us: leastUs, max_us: mostUs } = latency.uniform;
    return { usualUs: (leastUs + mostUs) / 2, mostUs };
  }
  return { usualUs: latency.long_tail.typical_us, mostUs: latency.long_tail.max_us };
}
