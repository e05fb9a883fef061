// Loads the site's tags for the manual. A server may give `.mjs` the wrong type.
await import("../raftarium.mjs").catch(() => import("../raftarium.js"));
