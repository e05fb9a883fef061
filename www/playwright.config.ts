import { env } from "node:process";
import { defineConfig } from "@playwright/test";
import { LAUNCH_OPTIONS } from "./tests/fixture/launch.mjs";

// `cargo xtask test page` builds the site, finds the browser and picks a free port.
const port = Number(env.RAFTARIUM_PORT ?? 4733);
const isQuickBuild = Boolean(env.RAFTARIUM_FIRST_TIER);
// Both have the solutions. `tests/own/published.spec.ts` tests how the default site differs.
const site = isQuickBuild ? "dist-dev" : "dist-solutions";

// Served below a path, as the site may be: an address that is not relative fails here.
const base = "/some/sub/path/";
const url = `http://127.0.0.1:${port}${base}`;

export default defineConfig({
  testDir: "tests",
  outputDir: "test-results",
  forbidOnly: Boolean(env.CI),
  fullyParallel: true,
  workers: 2,
  // A test that fails only sometimes has found a race, in the page or in itself.
  retries: 0,
  // Nothing here measures time: a machine with other work to do may be slow.
  timeout: 400_000,
  expect: { timeout: 60_000 },
  reporter: isQuickBuild ? [["list"], ["./tests/fixture/quick-build.ts"]] : "list",
  use: {
    baseURL: url,
    // Otherwise a missing button holds up its worker for the whole timeout of a test.
    actionTimeout: 120_000,
    viewport: { width: 1280, height: 800 },
    screenshot: "only-on-failure",
  },
  projects: [{ name: "chromium", use: { browserName: "chromium", launchOptions: LAUNCH_OPTIONS } }],
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --config tests/fixture/vite.config.ts --outDir ${site} --strictPort --port ${port} --base ${base}`,
    url,
    reuseExistingServer: false,
  },
});
