/** The laboratory's instruments. Each is fetched when somebody first turns to it. */
import type { Part } from "../ui/part.js";

export type PartName = "clients" | "plots" | "comparison" | "search" | "properties" | "flaws";

/** The class of `<raft-NAME>`, by its name. */
export const PARTS: Record<PartName, () => Promise<new () => Part>> = {
  clients: async () => (await import("./watch/raft-clients.js")).RaftClients,
  plots: async () => (await import("./watch/raft-plots.js")).RaftPlots,
  comparison: async () => (await import("./compare/raft-comparison.js")).RaftComparison,
  search: async () => (await import("./search/raft-search.js")).RaftSearch,
  properties: async () => (await import("./properties/raft-properties.js")).RaftProperties,
  flaws: async () => (await import("./flaws/raft-flaws.js")).RaftFlaws,
};
