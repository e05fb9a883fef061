// Prints the paths of a Chromium and a ChromeDriver that work together, for `xtask/src/chromium.rs`.
//
//     node tests/chromium/provide.mjs [--browser FILE] [--driver FILE] [--fetch-into FOLDER]

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, renameSync, rmSync } from "node:fs";
import os from "node:os";
import { join } from "node:path";
import { env, exit, stderr } from "node:process";
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";

const START_MS_MAX = 120_000;
/** The systems for which the library fetches a fitting build. On any other Linux, it would fetch the one for x64. */
const DOWNLOADABLE = /^(linux on x64|darwin|win32)/;

/** @typedef {{ browser?: string, driver?: string }} Pair */

/** Returns the reason why the driver can't drive the browser, or undefined if it can. */
async function obstacle(/** @type {Pair} */ { browser, driver }) {
  if (!browser) return "no Chromium or Chrome was found";
  if (!driver) return "no ChromeDriver was found";
  const signal = AbortSignal.timeout(START_MS_MAX);
  const server = spawn(driver, ["--port=0"], { signal, stdio: ["ignore", "pipe", "pipe"] });
  server.stderr.pipe(stderr);
  try {
    await Promise.race([
      openSession(server.stdout, browser),
      once(server, "error").then(([error]) => Promise.reject(error)),
    ]);
    return undefined;
  } catch (error) {
    return `${driver} cannot start ${browser}: ${/** @type {Error} */ (error).message}`;
  } finally {
    server.kill();
    // A browser that a wrapper script has started may outlive the driver, and keep these pipes open.
    server.stdout.destroy();
    server.stderr.destroy();
  }
}

/** Opens and closes a session. The driver refuses a browser whose version it does not support. */
async function openSession(
  /** @type {NodeJS.ReadableStream} */ output,
  /** @type {string} */ binary,
) {
  const sessions = `http://127.0.0.1:${await portIn(output)}/session`;
  // The runner of the wasm tests starts the browser with the same arguments.
  const args = ["headless", "no-sandbox", "disable-dev-shm-usage", "disable-background-networking"];
  const capabilities = { alwaysMatch: { "goog:chromeOptions": { binary, args } } };
  const response = await fetch(sessions, {
    method: "POST",
    body: JSON.stringify({ capabilities }),
  });
  const { value } = await response.json();
  if (!response.ok) throw new Error(value.message);
  await fetch(`${sessions}/${value.sessionId}`, { method: "DELETE" });
}

async function portIn(/** @type {NodeJS.ReadableStream} */ output) {
  for await (const line of createInterface(output)) {
    const port = /on port ([1-9]\d*)/.exec(line)?.[1];
    if (port) return port;
  }
  throw new Error("the driver ended at once");
}

/** Returns the Chrome for Testing that our Playwright was made for, and fetches it first if necessary. */
async function chromeForTesting(/** @type {string} */ tools) {
  // The library needs our `yauzl` on a system without `unzip`, and our `proxy-agent` behind a proxy.
  const { Browser, computeExecutablePath, install } = await import("@puppeteer/browsers");
  const list = new URL("browsers.json", import.meta.resolve("playwright-core/package.json"));
  /** @type {{ name: string, browserVersion: string }[]} */
  const browsers = JSON.parse(readFileSync(list, "utf8")).browsers;
  const buildId = browsers.find(({ name }) => name === "chromium")?.browserVersion ?? "";
  const cacheDir = join(tools, `chrome-${buildId}`);
  if (existsSync(cacheDir)) {
    console.error(`  setup: using the Chrome for Testing in ${cacheDir}`);
  } else {
    console.error(
      `  setup: fetching Chrome for Testing and its driver into ${cacheDir} (once, for all checkouts)`,
    );
    // The library would take the remains of an interrupted download for a complete one.
    const unfinished = `${cacheDir}.unfinished`;
    rmSync(unfinished, { recursive: true, force: true });
    const mirror = env.RAFTARIUM_CHROME_MIRROR && { baseUrl: env.RAFTARIUM_CHROME_MIRROR };
    for (const browser of [Browser.CHROMEHEADLESSSHELL, Browser.CHROMEDRIVER]) {
      await install({ browser, buildId, cacheDir: unfinished, ...mirror });
    }
    renameSync(unfinished, cacheDir);
  }
  return {
    browser: computeExecutablePath({ browser: Browser.CHROMEHEADLESSSHELL, buildId, cacheDir }),
    driver: computeExecutablePath({ browser: Browser.CHROMEDRIVER, buildId, cacheDir }),
  };
}

/** Prints the pair if it works, and otherwise the reason. True if it works. */
async function offer(/** @type {Pair} */ pair) {
  const reason = await obstacle(pair);
  if (reason) console.error(`  setup: ${reason}`);
  else console.log(`${pair.browser}\n${pair.driver}`);
  return !reason;
}

const text = /** @type {const} */ ({ type: "string" });
const { values } = parseArgs({ options: { browser: text, driver: text, "fetch-into": text } });
if (!(await offer(values))) {
  if (!values["fetch-into"]) exit(1);
  const system = `${os.platform()} on ${os.arch()}`;
  if (!DOWNLOADABLE.test(system)) {
    console.error(`  setup: no browser can be fetched for ${system}`);
    exit(1);
  }
  const fetched = await chromeForTesting(values["fetch-into"]).catch((error) => {
    console.error(`  setup: the download failed. ${error.message}`);
    exit(1);
  });
  if (!(await offer(fetched))) exit(1);
}
