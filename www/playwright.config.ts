import process, { env } from "node:process";
import { defineConfig } from "@playwright/test";
import { PINNED_FONTS } from "./tests/fonts.mjs";

// `cargo xtask test page` builds the site, finds the browser and picks a free port.
const port = Number(env.RAFTARIUM_PORT ?? 4733);
const site = env.RAFTARIUM_FIRST_TIER ? "dist-dev" : "dist";
const chromium = env.RAFTARIUM_CHROMIUM;

// Served below a path, as the site may be: an address that is not relative fails here.
const base = "/some/sub/path/";
const url = `http://127.0.0.1:${port}${base}`;

// Chromium's sandbox refuses to start as root (containers, CI).
const asRoot = process.getuid?.() === 0 ? ["--no-sandbox"] : [];

/**
 * Chromium's address bar prepares lists of suggestions as pages of its own, for each window anew, which
 * takes as long as our page. The last list of features counts: the others are Playwright's.
 */
const WITHOUT = [
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  "AimEnabled",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
];

/** These features parse each script while it arrives, even if the process has already compiled it. */
const STREAMING = ["BackgroundResourceFetch", "ScriptStreaming", "SmallScriptStreaming"];

/**
 * A test's page lives for seconds, so optimising its scripts costs more than it saves, and so does
 * collecting a small heap. Wasm is still optimised.
 */
const SHORT_LIVED = [
  "--no-maglev",
  "--no-turbofan",
  "--no-flush-bytecode",
  "--min-semi-space-size=32",
  "--initial-old-space-size=256",
];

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
  reporter: "list",
  use: {
    baseURL: url,
    // Otherwise a missing button holds up its worker for the whole timeout of a test.
    actionTimeout: 120_000,
    viewport: { width: 1280, height: 800 },
    screenshot: "only-on-failure",
  },
  projects: [
    {
      name: "chromium",
      use: {
        browserName: "chromium",
        launchOptions: {
          env: PINNED_FONTS,
          args: [
            "--disable-background-networking",
            // Plain software drawing is cheaper than an emulated graphics card, and the same everywhere.
            "--disable-gpu",
            "--disable-software-rasterizer",
            // A new tab uses the process of the last one, which has compiled the page's code.
            "--renderer-process-limit=1",
            "--process-per-site",
            `--disable-features=${[...WITHOUT, ...STREAMING].join(",")}`,
            `--js-flags=${SHORT_LIVED.join(" ")}`,
            ...asRoot,
          ],
          ...(chromium === undefined ? {} : { executablePath: chromium }),
        },
      },
    },
  ],
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --config tests/fixture/vite.config.ts --outDir ${site} --strictPort --port ${port} --base ${base}`,
    url,
    reuseExistingServer: false,
  },
});
