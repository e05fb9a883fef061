// Drives WebKit, the engine of every iPhone, through Debian's small WebKit browser on a virtual
// display. Neither Playwright nor Puppeteer can drive that browser, so this file implements as much
// of the WebDriver protocol (https://www.w3.org/TR/webdriver2/) as a smoke test needs.

import { spawn } from "node:child_process";
import { createServer } from "node:net";
import { env } from "node:process";

const SIZE = { width: 1280, height: 900 };

/**
 * @typedef {object} WebKit
 * @property {(address: string) => Promise<unknown>} goto until the page is loaded
 * @property {(script: string) => Promise<any>} evaluate an expression in the page, its promise awaited
 * @property {(place: { x: number, y: number }) => Promise<unknown>} click with the mouse, in pixels of the page
 * @property {(text: string) => Promise<unknown>} type by keys, to whatever has the focus
 * @property {() => Promise<Buffer>} screenshot as PNG
 * @property {() => Promise<void>} close
 */

/**
 * Starts the browser that `driver` (WebKitWebDriver) knows.
 *
 * @param {string} driver
 * @param {NodeJS.ProcessEnv} [environment]
 * @returns {Promise<WebKit>}
 */
export async function launchWebKit(driver, environment = env) {
  const screen = `${SIZE.width}x${SIZE.height}x24`;
  const display = spawn(
    env.RAFTARIUM_XVFB ?? "Xvfb",
    ["-displayfd", "3", "-screen", "0", screen, "-nolisten", "tcp"],
    {
      stdio: ["ignore", "ignore", "ignore", "pipe"],
    },
  );
  const number = await firstOutput(
    display,
    /** @type {import("node:stream").Readable} */ (display.stdio[3]),
  );
  const port = await freePort();
  const server = spawn(driver, [`--port=${port}`], {
    stdio: "ignore",
    env: { ...environment, DISPLAY: `:${number.trim()}`, GDK_BACKEND: "x11" },
  });

  /** @type {(method: string, path: string, body?: unknown) => Promise<any>} */
  const ask = async (method, path, body) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  await listening(port);
  const { sessionId } = await ask("POST", "/session", {
    // The default of 30 s is too short for a busy machine.
    capabilities: { alwaysMatch: { timeouts: { script: 120_000 } } },
  });
  const session = `/session/${sessionId}`;
  await ask("POST", `${session}/window/rect`, { x: 0, y: 0, ...SIZE });
  return {
    goto: (url) => ask("POST", `${session}/url`, { url }),
    evaluate: async (script) => {
      const told = await ask("POST", `${session}/execute/async`, {
        script: `const tell = arguments[0];
          (async () => (${script}))().then((result) => tell({ result }), (error) => tell({ error: String(error) }));`,
        args: [],
      });
      if (told.error !== undefined) throw new Error(told.error);
      return told.result;
    },
    click: (place) =>
      ask("POST", `${session}/actions`, {
        actions: [
          {
            type: "pointer",
            id: "mouse",
            actions: [
              { type: "pointerMove", ...place },
              { type: "pointerDown", button: 0 },
              { type: "pointerUp", button: 0 },
            ],
          },
        ],
      }),
    type: (text) =>
      ask("POST", `${session}/actions`, {
        actions: [
          {
            type: "key",
            id: "keys",
            actions: [...text].flatMap((value) => [
              { type: "keyDown", value },
              { type: "keyUp", value },
            ]),
          },
        ],
      }),
    screenshot: async () => Buffer.from(await ask("GET", `${session}/screenshot`), "base64"),
    close: async () => {
      await ask("DELETE", session).catch(() => undefined);
      server.kill();
      display.kill();
    },
  };
}

/**
 * @param {import("node:child_process").ChildProcess} child
 * @param {import("node:stream").Readable} stream
 * @returns {Promise<string>}
 */
function firstOutput(child, stream) {
  return new Promise((resolve, reject) => {
    stream.once("data", (bytes) => resolve(String(bytes)));
    child.once("error", reject);
    child.once("exit", (code) => reject(new Error(`${child.spawnfile} ended with ${code}`)));
  });
}

/** @returns {Promise<number>} */
function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
      server.close(() => resolve(port));
    });
  });
}

/** @param {number} port */
async function listening(port) {
  for (let tries = 0; tries < 1_200; tries += 1) {
    const status = await fetch(`http://127.0.0.1:${port}/status`).catch(() => undefined);
    if (status?.ok) return;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error("WebKit's driver does not answer");
}
