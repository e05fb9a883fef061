// Loads the site's tags for the manual. The full script stands in if the light one fails to load.
await import("../raftarium-light.js").catch(() => import("../raftarium.js"));
