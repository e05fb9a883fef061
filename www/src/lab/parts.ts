/** The laboratory's instruments. Each is fetched when somebody first turns to it. */
import type { Part } from "../ui/part.js";

export type PartName = "clients" | "plots" | "comparison" | "search" | "properties" | "flaws";

/** The class of `<raft-NAME>`, by its name. */
export const PARTS: Partial<Record<PartName, () => Promise<new () => Part>>> = {
  // In place of the ring: the clients' lanes and the plots …
  clients: async () => (await import("./watch/raft-clients.js")).RaftClients,
  plots: async () => (await import("./watch/raft-plots.js")).RaftPlots,
  // … and two settings side by side.
  comparison: async () => (await import("./compare/raft-comparison.js")).RaftComparison,
  // The tab “Search”.
  // The tab “Rules”: what holds …
  properties: async () => (await import("./properties/raft-properties.js")).RaftProperties,
  // … and the switches that break a rule.
  flaws: async () => (await import("./flaws/raft-flaws.js")).RaftFlaws,
};
