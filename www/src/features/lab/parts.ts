/** The laboratory's instruments. Each is loaded when the user first opens it. */
import type { Part } from "../../cluster/ui/part.js";

export type PartName = "clients" | "plots" | "comparison" | "search" | "properties" | "flaws";

/** The functions that load the class of each `<raft-NAME>`, by name. */
export const PARTS: Record<PartName, () => Promise<new () => Part>> = {
  clients: async () => (await import("./watch/raft-clients.js")).RaftClients,
  plots: async () => (await import("./watch/raft-plots.js")).RaftPlots,
  comparison: async () => (await import("./compare/raft-comparison.js")).RaftComparison,
  search: async () => (await import("./search/raft-search.js")).RaftSearch,
  properties: async () => (await import("./properties/raft-properties.js")).RaftProperties,
  flaws: async () => (await import("./flaws/raft-flaws.js")).RaftFlaws,
};
