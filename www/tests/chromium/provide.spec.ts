/** The set-up of the browser and its driver, with stand-ins for both and for their download. */
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { basename } from "node:path";
import { env, execPath, platform } from "node:process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "@playwright/test";
import { strToU8, zipSync } from "fflate";

/** A driver that starts only a browser whose file holds "matching". Its child lives until the output is closed. */
const DRIVER = `#!/usr/bin/env node
process.getBuiltinModule("child_process").spawn("sh", ["-c", "while echo; do sleep 1; done"], { stdio: "inherit" });
const { createServer } = process.getBuiltinModule("http");
const server = createServer(async (request, response) => {
  const body = (await request.toArray()).join("");
  const browser = body && JSON.parse(body).capabilities.alwaysMatch["goog:chromeOptions"].binary;
  if (browser && process.getBuiltinModule("fs").readFileSync(browser, "utf8") !== "matching") response.statusCode = 500;
  response.end('{"value":{"sessionId":"1","message":"another version"}}');
}).listen(0, "127.0.0.1", () => console.log("started on port " + server.address().port));`;

test("a pair is fetched only if the system's does not work, and again after a failed download", async () => {
  test.skip(platform === "win32", "the stand-ins are scripts");
  const fetched: string[] = [];
  // A faulty unpacker may stall on all but tiny files.
  const resources = strToU8(randomBytes(2_000_000).toString("hex"));
  let hasDriver = false;
  const mirror = createServer(({ url = "" }, response) => {
    const folder = basename(url, ".zip");
    const name = folder.startsWith("chromedriver") ? "chromedriver" : "chrome-headless-shell";
    fetched.push(name);
    const file = strToU8(name === "chromedriver" ? DRIVER : "matching");
    const zip = zipSync({
      [`${folder}/resources.pak`]: [resources, { level: 1 }],
      [`${folder}/${name}`]: [file, { os: 3, attrs: 0o755 << 16 }],
    });
    response.end(name === "chromedriver" && !hasDriver ? zip.subarray(0, 50) : zip);
  }).listen(0, "127.0.0.1");
  await once(mirror, "listening");
  const RAFTARIUM_CHROME_MIRROR = `http://127.0.0.1:${(mirror.address() as AddressInfo).port}`;
  // The stand-ins run on any processor, so the test chooses the system that the script sees.
  let arch = "x64";
  const pretend = () =>
    `data:text/javascript,import os from "node:os"; os.platform = () => "linux"; os.arch = () => "${arch}";`;
  const provide = (...options: string[]) =>
    promisify(execFile)(
      execPath,
      ["--import", pretend(), fileURLToPath(new URL("provide.mjs", import.meta.url)), ...options],
      {
        env: { PATH: env.PATH, RAFTARIUM_CHROME_MIRROR },
      },
    );
  const browser = test.info().outputPath("browser");
  const driver = test.info().outputPath("driver");
  const tools = test.info().outputPath("my tools");
  const system = ["--browser", browser, "--driver", driver];
  try {
    writeFileSync(driver, DRIVER, { mode: 0o755 });
    writeFileSync(browser, "matching");
    expect(await provide(...system, "--fetch-into", tools)).toEqual({
      stdout: `${browser}\n${driver}\n`,
      stderr: "",
    });

    writeFileSync(browser, "updated");
    await expect(provide(...system)).rejects.toThrow("another version");
    arch = "arm64";
    await expect(provide("--fetch-into", tools)).rejects.toThrow("linux on arm64");
    arch = "x64";
    expect(fetched).toEqual([]);
    await expect(provide("--fetch-into", tools)).rejects.toThrow("the download failed");

    hasDriver = true;
    const { stdout, stderr } = await provide(...system, "--fetch-into", tools);
    expect(stderr).toContain("fetching");
    expect(stdout).toMatch(/my tools.*chrome-headless-shell\n.*my tools.*chromedriver\n$/);

    fetched.length = 0;
    const notAProgram = ["--browser", browser, "--driver", browser];
    expect((await provide(...notAProgram, "--fetch-into", tools)).stdout).toBe(stdout);
    expect(fetched).toEqual([]);
  } finally {
    mirror.close();
  }
});
