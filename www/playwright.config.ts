import { env } from "node:process";
import { defineConfig } from "@playwright/test";
import { LAUNCH_OPTIONS } from "./tests/fixture/launch.mjs";

// `cargo xtask test page` builds the site, finds the browser and picks a free port.
const port = Number(env.RAFTARIUM_PORT ?? 4733);
const isQuickBuild = Boolean(env.RAFTARIUM_FIRST_TIER);
// Both have the solutions. `tests/own/published.browser.spec.ts` tests how the default site differs.
const site = isQuickBuild ? "dist-dev" : "dist-solutions";

// Served below a path, as the site may be: an address that is not relative fails here.
const base = "/some/sub/path/";
const url = `http://127.0.0.1:${port}${base}`;

/** The files whose tests may start a browser. All other tests run in Node.js alone. */
const IN_BROWSER = "*.browser.spec.ts";
/** Playwright prints this path if one of those other tests asks for a browser. */
const NO_BROWSER = `(a test that needs a browser belongs in a file ${IN_BROWSER})`;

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
  reporter: [
    ["list"],
    ["./tests/fixture/browser-limit.ts"],
    ...(isQuickBuild ? [["./tests/fixture/quick-build.ts"] as const] : []),
  ],
  use: {
    baseURL: url,
    // Otherwise a missing button holds up its worker for the whole timeout of a test.
    actionTimeout: 120_000,
    viewport: { width: 1280, height: 800 },
    screenshot: "only-on-failure",
  },
  projects: [
    {
      name: "node",
      testIgnore: IN_BROWSER,
      use: { launchOptions: { executablePath: NO_BROWSER } },
    },
    { name: "browser", testMatch: IN_BROWSER, use: { launchOptions: LAUNCH_OPTIONS } },
  ],
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --config tests/fixture/vite.config.ts --outDir ${site} --strictPort --port ${port} --base ${base}`,
    url,
    reuseExistingServer: false,
  },
});
