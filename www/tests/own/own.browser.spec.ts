/** “Your own Raft”: a replica that is written in the page, and runs that come as files. */

import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { deflateSync } from "node:zlib";
import type { Page } from "@playwright/test";
import { FAULTS } from "../../src/features/own/judge/protocol.js";
import type { RaftReport } from "../../src/features/report/raft-report.js";
import { violations } from "../access/axe.js";
import { call, expect, openPage, test } from "../cluster.js";
import { afterRun } from "./model/bench.js";
import { button, editor, heading, link, menu, read, run, write } from "./workbench.js";

const shown = (page: Page) => page.locator("raft-report").evaluate((it) => (it as RaftReport).run);

/** Opens the editor without a stage, so that the settings can be chosen. */
async function openWithoutStage(page: Page): Promise<void> {
  await page.goto("./#own.write");
  await page.getByRole("button", { name: /^Leave the stages/ }).click();
}

async function choose(page: Page, name: string, value: string): Promise<void> {
  await page.getByText(/ runs? · /).click();
  await page.getByRole("combobox", { name }).selectOption(value);
  await page.getByText(/ runs? · /).click();
}

async function underPolicy(page: Page, policy: string, fragment: string): Promise<void> {
  await page.route(/index\.html|worker-/, async (route) => {
    const response = await route.fetch();
    const headers = { ...response.headers(), "content-security-policy": policy };
    await route.fulfill({ response, headers });
  });
  await page.goto(`./index.html${fragment}`);
}

async function drop(page: Page, name: string, text: string): Promise<void> {
  await page.evaluate(
    ({ name, text }) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], name));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    },
    { name, text },
  );
}

test("the right replica passes under a strict policy, and a seed gives the same run", async ({
  page,
}) => {
  expect(read("../../src/features/own/replicas/correct.js").split("\n").length).toBeLessThan(150);
  const policy = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src data:";
  await underPolicy(page, policy, "#own.write.right");
  await choose(page, "Runs", "10");
  expect(await run(page)).toMatch(/10 runs passed.*Shown: failover.*Shown: Raft's rules/s);
  await link(page, "Report").click();
  const ofSeed = async (detail: number) => {
    await page
      .locator("raft-report")
      .evaluate((it, detail) => it.dispatchEvent(new CustomEvent("raft-seed", { detail })), detail);
    await expect(page.locator("raft-report")).toContainText(`seed ${detail}`);
    return page.locator("raft-report").evaluate((it) => JSON.stringify((it as RaftReport).run));
  };
  // Passing runs are not cached, so each is run again.
  const [second, third, again] = [await ofSeed(2), await ofSeed(3), await ofSeed(2)];
  expect([again === second, third === second]).toEqual([true, false]);
  expect(/"kind":"kill"/.test(second + third)).toBe(true);
  expect(/"kind":"hold"/.test(second + third)).toBe(true);
});

test("one server without replication gets no verdict, unless the faults are the user's own", async ({
  page,
}) => {
  const code = `const store = new Map();
    let isServer;
    function onInit(id, ids) { isServer = id === ids[0]; }
    function onMessage(from, body) {
      if (!isServer || body.type === "cas") return reply(from, body, { type: "error", code: 11 });
      if (body.type === "write") store.set(body.key, body.value);
      reply(from, body, { type: body.type + "_ok", value: store.get(body.key) ?? null });
    }`;
  const linked = deflateSync(JSON.stringify({ code, nodes: 3, runs: 10, faults: FAULTS }));
  await page.goto(`./#own.code.1.${linked.toString("base64url")}`);
  expect(await run(page)).toMatch(/^There is no verdict.*served while n1 was/s);
  await link(page, "Report").click();
  await expect(page.locator("raft-report")).toContainText(/Not decided.*served while n1 was/s);

  await link(page, "Workbench").click();
  await page.getByText(/ runs? · /).click();
  await page.getByRole("checkbox", { name: "Figure 8" }).uncheck();
  expect(await run(page)).toContain("10 runs passed");
});

test("a link and a draft that know six kinds of faults repeat their runs", async ({ page }) => {
  const code = read("../../src/features/own/replicas/correct.js");
  const faults = ["delay", "loss", "duplicate", "partition", "pause", "kill"];
  const linked = deflateSync(JSON.stringify({ code, nodes: 3, runs: 1, faults }));
  const repeatsItsRun = async () => {
    await expect(page.getByText("3 replicas · 1 run · 6 kinds of faults")).toBeVisible();
    expect(await run(page)).toContain("1 run passed");
    await link(page, "Report").click();
    const { messages, end_us } = (await shown(page)) ?? {};
    expect([messages?.length, end_us]).toEqual([1865, 7_372_360]);
  };
  await page.goto(`./#own.code.1.${linked.toString("base64url")}`);
  await repeatsItsRun();

  await page.evaluate((code) => {
    localStorage.setItem("raftarium.draft.Mine", JSON.stringify({ code }));
    localStorage.setItem("raftarium.last-draft", "Mine");
  }, code);
  await page.goto("./index.html#own.write");
  await choose(page, "Runs", "1");
  await repeatsItsRun();

  await link(page, "Workbench").click();
  await page.getByText(/ runs? · /).click();
  await page.getByRole("checkbox", { name: "Figure 8" }).check();
  await menu(page).selectOption("right");
  await expect(page.getByText(/ · all faults$/)).toBeVisible();
  await menu(page).selectOption("Mine");
  await expect(page.getByText(/ · 7 kinds of faults$/)).toBeVisible();
});

test("a replica that saves and reports nothing is advised in the workbench's words", async ({
  page,
}) => {
  const right = read("../../src/features/own/replicas/correct.js");
  const quiet = right.replace("disk.save({ term, vote, log })", "{}").replace("onShow", "unused");
  await openWithoutStage(page);
  await choose(page, "Runs", "1");
  await write(page, quiet);
  const verdict = await run(page);
  expect(verdict).toMatch(/Not tested: restarts.*disk\.save.*Not tested: Raft's rules.*onShow/s);
  expect(verdict).not.toMatch(/--|RAFTARIUM|standard error/);
  expect(await violations(page)).toEqual([]);
  await link(page, "Report").click();
  await expect(page.locator("raft-report")).toContainText(
    /Not tested: restarts.*led when \(guessed/s,
  );

  await link(page, "Workbench").click();
  await write(page, quiet.replace("votes.add(from).size", "votes.size"));
  expect(await run(page)).toMatch(
    /Clue: The judge recognised no heartbeat.*Are votes counted.*Details/s,
  );
});

for (const [name, verdict, tag] of [
  ["Puzzle 1", /old answer/, ["@all"]],
  ["Puzzle 2", /voted/, []],
  ["Puzzle 3", /entr/, ["@all"]],
] as const) {
  test(`the fault of ${name} is found`, { tag: [...tag] }, async ({ page }) => {
    await openWithoutStage(page);
    await choose(page, "Runs", "10");
    await menu(page).selectOption(name);
    expect(await run(page)).toMatch(verdict);
    await expect(page.locator(".checklist .seed.chosen")).toContainText(
      await heading(page).innerText(),
    );
    await expect(page.locator(".cm-red, .cm-amber")).toBeInViewport();
  });
}

test("a puzzle gives its hint on request", async ({ page }) => {
  await page.goto("./#own.write.puzzle-3");
  await expect(button(page, "Hint")).toBeVisible();
  await expect(page.getByText(/^Find the last message/)).toHaveCount(0);
  await button(page, "Hint").click();
  await expect(page.getByText(/^Find the last message/)).toBeVisible();
});

const handler = (line: string) => `function onMessage(from, body) {\n${line}\n}`;

test("code that can't go on is told why and where", async () => {
  const talks = `${handler("")} const onInit = () => send("n1", { type: "hello" });`;
  for (const [code, verdict] of [
    [handler("let a = ;"), /syntax error\s+Line 2: /],
    [handler("if (from) {"), /Line \d: A closing brace is missing/],
    [handler("(async () => {\nawait 1; fetch; })();"), /Line 3: .*'fetch' is not defined/],
    [handler("send(from, {});"), /Answer a client with reply/],
    [`${talks} const onShow = () => ({ role: "candidate" });`, /sent no request for votes/],
    ["let a;", /no function onMessage/],
    [handler("body.no.term;"), /threw an error\s+Line 2: TypeError.*term/],
    [`async ${handler("await 1; fetch;")}`, /Line 2: .*'fetch' is not defined/],
    // At some points of a loop, the interpreter knows only the first line of the function.
    [handler("try { while (from) body.a = 1; } catch {}"), /endless loop\s+Line [12]/],
    [
      handler(`const { m } = structuredClone({ m: new Map([[1, new Set([2])]]) });
        console.table(m); console.assert(false, "so");
        queueMicrotask(() => { throw Error([...m.get(1), crypto.randomUUID().length]) });`),
      /Line 4: Error: 2,36/,
    ],
    [handler("send(2, body);"), /Line 2: .*must be a name/],
    [handler("for (;;) send(from, body);"), /Line 2: .*more than 2000 messages/],
  ] as const) {
    expect.soft((await afterRun(code)).verdict, code).toMatch(verdict);
  }
});

test("code that exhausts a worker's stack or memory has its line, and other code runs after it", async ({
  page,
}) => {
  await openWithoutStage(page);
  await choose(page, "Runs", "1");
  for (const [code, verdict] of [
    [handler("onMessage();"), /Line 2: .*stack overflow/],
    [handler("new ArrayBuffer(3e8);"), /out of memory/],
  ] as const) {
    await write(page, code);
    expect.soft(await run(page), code).toMatch(verdict);
  }
  await button(page, "Go to line 2").click();
  await expect(page.locator(".cm-activeLine")).toHaveText("new ArrayBuffer(3e8);");

  await write(page, read("../../src/features/own/stages/store.js"));
  expect(await run(page)).toContain("1 of 1 run failed");
  await choose(page, "Replicas", "1");
  await choose(page, "Runs", "1000");
  await button(page, "Run the tests").click();
  await page.getByText(/[1-9]\d* of 1000 runs/).waitFor();
  await button(page, "Stop").click();
  await expect(page.locator(".verdict")).toContainText(
    /You stopped before.*Choose three replicas.*Not tested: restarts/s,
  );
});

test("code outlives a reload, an example and a link, whose code waits to be run", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto("./#own.write.skeleton");
  await write(page, "// shared ✓");
  await button(page, "Copy a link").click();
  await page.getByText("The link is on the clipboard.").waitFor();
  const address = await page.evaluate(() => navigator.clipboard.readText());
  await write(page, "// mine");
  await page.reload();
  await expect(editor(page)).toHaveText("// mine");
  await page.goto(address.slice(0, -5));
  await expect(page.getByRole("alert")).toContainText("Its end may be missing");
  await page.goto(address);
  await expect(editor(page)).toHaveText("// shared ✓");
  await write(page, "// theirs, changed");
  await menu(page).selectOption("skeleton");
  await write(page, "// another");
  await menu(page).selectOption("My replica");
  await expect(editor(page)).toHaveText("// mine");
  await expect.poll(() => page.workers()).toEqual([]);
});

test("where no worker may start, the page says what it needs", async ({ page, complaints }) => {
  await underPolicy(page, "worker-src 'none'", "#own.write");
  await button(page, "Run the tests").click();
  await expect(page.getByRole("alert")).toContainText("worker-src 'self'");
  complaints.splice(0);
});

test("where only workers from blobs may start, a replica runs in one", async ({
  page,
  complaints,
}) => {
  await underPolicy(page, "worker-src blob:", "#own.write.right");
  await choose(page, "Runs", "1");
  expect(await run(page)).toContain("1 run passed");
  expect(new Set(page.workers().map((worker) => new URL(worker.url()).protocol))).toEqual(
    new Set(["blob:"]),
  );
  expect(complaints.splice(0).filter((text) => !text.includes("Content Security"))).toEqual([]);
});

test("a module that cannot be fetched is reported, and the next run fetches it", async ({
  page,
  complaints,
}) => {
  await page.goto("./#own.write.right");
  await choose(page, "Runs", "1");
  await page.route("**/emscripten-module*.wasm", (route) => route.fulfill({ status: 503 }));
  await button(page, "Run the tests").click();
  await expect(page.getByRole("alert")).toContainText(/could not be loaded: .* 503/);
  await page.unroute("**/emscripten-module*.wasm");
  expect(await run(page)).toContain("1 run passed");
  expect(complaints.splice(0).filter((text) => !/503|emscripten-module/.test(text))).toEqual([]);
});

test(
  "histories, folders and saved runs end in the report, and the laboratory waits",
  { tag: "@journey" },
  async ({ page }, testInfo) => {
    const cluster = await openPage(page, "?scenario=bridge");
    const events = [
      { process: 0, type: "invoke", f: "write", value: 1 },
      { process: 0, type: "ok", f: "write", value: 1 },
      { process: 1, type: "invoke", f: "read", value: 0 },
      { process: 1, type: "ok", f: "read", value: 2 },
    ];
    await drop(page, "history.json", events.map((it) => JSON.stringify(it)).join("\r\n"));
    const judged = await shown(page);
    expect(judged?.failure?.kind).toBe("linearizability");
    await page.goBack();

    const folder = testInfo.outputPath("store");
    const edn = events.map(
      (it) => `{:process ${it.process} :type :${it.type} :f :${it.f} :value 1}`,
    );
    mkdirSync(folder);
    writeFileSync(`${folder}/history.edn`, edn.join("\n"));
    writeFileSync(`${folder}/settings.json`, "{}");
    await page.locator("[webkitdirectory]").setInputFiles(folder);
    await expect.poll(async () => (await shown(page))?.failure).toBeUndefined();
    expect((await shown(page))?.operations).toHaveLength(2);
    await drop(page, "saved.json", JSON.stringify(judged));
    await expect.poll(async () => (await shown(page))?.failure).toEqual(judged?.failure);
    await drop(page, "empty.log", "");
    await expect(page.getByRole("alert")).toContainText("is empty");

    await page.goBack();
    await page.goBack();
    await expect(cluster).toBeVisible();
    expect(await call(cluster, (it) => it.scenario)).toBe("bridge");
    await page.goForward();
    // A dropped scenario still goes to the cluster, even a malformed one.
    await drop(page, "mine.json", '// by hand\n{ "title": "}{", "replicas": ');
    await expect(cluster.getByRole("alert")).toContainText("line 2");
  },
);

test("the assumed initial value is said, and can be set", async ({ page }) => {
  await page.goto("./#own");
  await button(page, "Choose logs").waitFor();
  const events = ["invoke", "ok"].map((type) => ({ process: 0, type, f: "read", value: 0 }));
  await drop(page, "history.json", events.map((event) => JSON.stringify(event)).join("\n"));
  const verdict = page.locator("raft-report .verdict");
  await expect(verdict).toContainText(/Failed.*begins as null.*if every key begins as 0\./s);
  await expect(page.locator("raft-report")).not.toContainText("--initial");
  const field = page.getByRole("textbox", { name: "Initial value" });
  await field.fill("{");
  await field.press("Enter");
  await expect(page.getByRole("alert")).toContainText("begins like JSON");
  await field.fill("0");
  await field.press("Enter");
  await expect(verdict).toContainText(/Passed.*The initial value is set to 0\./s);
  await expect(field).toBeFocused();
  expect(await violations(page)).toEqual([]);

  await drop(page, "out.log", "0.1 S0 opens its files\n0.2 S1 opens its files\n0.3 S0 is ready\n");
  await expect(verdict).toContainText(/shown as text.*"raft"/s);
  await expect(field).toHaveCount(0);
});

test("a history is read as CSV, and as UTF-16", async ({ page }) => {
  await page.goto("./#own");
  const events = ["invoke", "ok"].map((type) => ({ process: 0, type, f: "write", value: 1 }));
  const lines = Buffer.from(
    `\ufeff${events.map((event) => JSON.stringify(event)).join("\n")}`,
    "utf16le",
  );
  for (const [name, buffer] of [
    ["rows.csv", Buffer.from("client,op,key,value,start,end\na,put,x,1,0,1\n")],
    ["little.jsonl", lines],
    ["big.jsonl", Buffer.from(lines).swap16()],
  ] as const) {
    await page.locator(".ways [multiple]").setInputFiles({ name, mimeType: "text/plain", buffer });
    await expect(page.locator("raft-report .source")).toContainText(
      new RegExp(`${name}\\s*Passed`),
    );
  }
});

test("a history in an object is judged, and a store that stops has not passed", async ({
  page,
}) => {
  await page.goto("./#own");
  await button(page, "Choose logs").waitFor();
  const report = page.locator("raft-report");
  for (const [done, title] of [
    [35, "No answer was wrong"],
    [20, "The store stopped making progress"],
  ] as const) {
    const operations = Array.from({ length: 40 }, (_, at) => {
      const status = at < done ? "ok" : "timeout";
      return { client: "a", op: "put", key: "x", value: at, start_s: at, end_s: at + 0.5, status };
    });
    await drop(page, "mine.json", JSON.stringify({ seed: 7, replicas: 3, operations }, null, 1));
    await expect(report.getByRole("heading", { level: 2 })).toHaveText(title);
    await expect(report).toContainText(`${40 - done} with an unknown outcome`);
  }
  await expect(report.locator("details[open]")).toContainText("write 19 → done");
  await expect(report).toContainText("39.000 s to 39.500 s");
});

test("a log and a store each show leaders, losses and the failure", async ({ page }) => {
  await page.goto("./#own");
  const report = page.locator("raft-report");
  for (const [field, name, said] of [
    ["[multiple]", "raft.log", /TestRejoin3B failed.*S1, term 2.*S0 → S1: the link was cut/s],
    ["[webkitdirectory]", "store", /old answer.*n1, term 2.*n0 → n1: the link was cut/s],
  ] as const) {
    const path = fileURLToPath(
      new URL(`../../../src/extras/import/tests/readers/files/${name}`, import.meta.url),
    );
    await page.locator(`.ways ${field}`).setInputFiles(path);
    await expect(report).toContainText(said);
  }
});

test("a test's page and its output are one run, dropped one after the other", async ({ page }) => {
  await page.goto("./#own");
  await button(page, "Choose logs").waitFor();
  const Annotations = [{ Tag: "$ Failure", Start: 0, End: 9, Description: "partition = [0] [1]" }];
  const html = `<script>const data = ${JSON.stringify({ Partitions: [], Annotations })}</script>`;
  const output = read("../../../src/extras/import/tests/readers/files/raft.log").replace(
    "--- FAIL",
    "info: wrote visualization to /tmp/porcupine-123456.html\n--- FAIL",
  );
  for (const [name, text, source] of [
    ["out.txt", output, "out.txt"],
    ["porcupine-123456.html", html, "out.txt, porcupine-123456.html"],
    ["porcupine-123456.html", html, "porcupine-123456.html"],
    ["again.txt", output, "again.txt, porcupine-123456.html"],
    ["out.txt", output, "out.txt"],
    ["porcupine-654321.html", html, "porcupine-654321.html"],
  ] as const) {
    await drop(page, name, text);
    await expect.poll(async () => (await shown(page))?.source).toBe(source);
  }
});

test("axe finds nothing wrong, and a phone has room", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  for (const [fragment, colorScheme, name] of [
    ["#own", "light", "Choose logs"],
    ["#own.write", "dark", "Run the tests"],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.goto(`./${fragment}`);
    await button(page, name).waitFor();
    expect(await violations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  }
});
