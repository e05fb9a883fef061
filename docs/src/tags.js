// Loads the site's tags for the manual. A server may give `.mjs` the wrong type.
await import("../raftarium-light.js").catch(() => import("../raftarium.js"));
