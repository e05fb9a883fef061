/**
 * Builds the page in a pseudo-language: English with each sentence in ⟦brackets⟧. Any text outside
 * brackets is missing from the catalogue, `src/text`, and can't be translated.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { execPath } from "node:process";
import { fileURLToPath } from "node:url";
import { expect, type Page, test } from "@playwright/test";
import { preview } from "vite";
import firstLesson from "../../../src/lesson/course/01.json" with { type: "json" };
import type { RaftCluster } from "../../src/element/raft-cluster.js";
import { SYSTEMS } from "../../src/text/snippets.js";

const WWW = fileURLToPath(new URL("../..", import.meta.url));
const ENGLISH = join(WWW, "../src/text/en");

/** Writes the language into a folder. */
function makeLanguage(folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(ENGLISH).filter((name) => name.endsWith(".json"))) {
    const english = readFileSync(join(ENGLISH, name), "utf8");
    const bracketed = JSON.parse(english, (_, value) =>
      typeof value === "string" ? `⟦${value}⟧` : value,
    );
    writeFileSync(join(folder, name), JSON.stringify(bracketed));
  }
  writeFileSync(join(folder, "language.json"), '{ "code": "en-XA" }');
}

/** Returns the lines of text outside all brackets that contain words. */
function foreignLines(text: string, known: readonly string[] = []): string[] {
  let rest = text;
  for (let before = ""; before !== rest; ) {
    before = rest;
    rest = rest.replaceAll(/⟦[^⟦⟧]*⟧/g, " ");
  }
  for (const sentence of known) {
    const at = () => rest.toLowerCase().indexOf(sentence.toLowerCase());
    for (let start = at(); start >= 0; start = at()) {
      rest = `${rest.slice(0, start)} ${rest.slice(start + sentence.length)}`;
    }
  }
  const lines = rest.split("\n").filter((line) => {
    const words = line.replaceAll("log[]", "").match(/[\p{L}\d]{2,}/gu) ?? [];
    return words.some((word) => !SAME_EVERYWHERE.test(word));
  });
  return [...new Set(lines.map((line) => line.trim()))];
}

/**
 * Matches words that need no translation: names of replicas, clients, keys, values and the paper's
 * fields, digests, units, “no-op”, and “Raftarium”.
 */
const SAME_EVERYWHERE = /^(([RCkv]?\d+)+|[\da-f]{8,}|ms|[a-z]+[A-Z]\w*|no|op|Raftarium)$/;

/** Returns all text that the page shows or gives to screen readers, except on canvases. */
function textOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const SAID = ["title", "aria-label", "aria-description", "aria-valuetext", "placeholder"];
    const textsIn = (root: HTMLElement | ShadowRoot): (string | null)[] => [
      root.textContent,
      ...[...root.querySelectorAll("*")].flatMap((element) => [
        ...SAID.map((name) => element.getAttribute(name)),
        ...(element.shadowRoot ? textsIn(element.shadowRoot) : []),
      ]),
    ];
    return textsIn(document.body).join("\n");
  });
}

/**
 * Records the strings that come from the core, which has its own texts, here in English. Runs in
 * the page before its scripts.
 */
function listenToCore(): void {
  const told = new Set<string>();
  const { decode } = TextDecoder.prototype;
  TextDecoder.prototype.decode = function (...given) {
    const text = decode.apply(this, given);
    if (text.includes(" ")) {
      told.add(text.replace(/\.$/, ""));
    }
    return text;
  };
  Object.assign(window, { told });
}

test("the page says everything in its language", { tag: "@all" }, async ({ page }, testInfo) => {
  const language = testInfo.outputPath("language");
  const outDir = testInfo.outputPath("site");
  makeLanguage(language);
  execFileSync(execPath, ["node_modules/vite/bin/vite.js", "build", "--outDir", outDir], {
    cwd: WWW,
    env: { ...process.env, RAFTARIUM_LANGUAGE: language },
  });
  const server = await preview({
    root: WWW,
    build: { outDir },
    logLevel: "warn",
    preview: { host: "127.0.0.1", port: 0 },
  });
  const site = server.resolvedUrls?.local[0] ?? "";
  const cluster = page.locator("raft-cluster");
  const foreign = async () => {
    const ofCore = await page.evaluate(() => [
      ...(window as unknown as { told: Set<string> }).told,
    ]);
    const known = [...ofCore, ...Object.values(SYSTEMS), firstLesson.title].sort(
      (a, b) => b.length - a.length,
    );
    return foreignLines(await textOf(page), known);
  };
  const does = (act: (element: RaftCluster) => void | Promise<void>) =>
    cluster.evaluate(act as (element: Element) => void | Promise<void>);

  await page.addInitScript(listenToCore);
  await page.goto(site);
  await expect(page.locator("html")).toHaveAttribute("lang", "en-XA");
  await expect(page.locator("raft-guide .act")).toContainText("⟦");
  expect.soft(await foreign()).toEqual([]);

  await page.goto(`${site}?scenario=leader-crash#laboratory`);
  const journal = () =>
    cluster.evaluate((element) =>
      (element as RaftCluster).controller.state.journal.map(({ text }) => text).join("\n"),
    );
  await expect.poll(journal).toMatch(/starts an election/);
  expect.soft(foreignLines(await journal())).toEqual([]);
  await does((element) => element.pause());
  await expect(cluster.locator("raft-help")).toContainText("⟦");
  for (const tab of ["story", "inspect", "table", "settings", "legend"] as const) {
    await cluster.evaluate((element, tab) => (element as RaftCluster).controller.showTab(tab), tab);
    await expect(cluster.getByRole("tabpanel")).toContainText("⟦");
    expect.soft(await foreign(), tab).toEqual([]);
  }
  await cluster.locator("raft-legend").getByRole("checkbox").check();
  await does(({ controller }) => {
    controller.apply({ crash: { replica: 2 } }, "host");
    controller.apply({ cut: { from: 1, to: 3 } }, "host");
    controller.select([1]);
    controller.showAs("both");
    controller.filterEvents({ at: undefined, sought: "", sort: undefined });
    controller.openMenu({ kind: "replica", id: 1 });
  });
  await expect(cluster.getByRole("menu")).toContainText("⟦");
  expect.soft(await foreign(), "a menu, the diagram, everything").toEqual([]);
  await does((element) => element.inspect({ kind: "replica", id: 1 }));
  await cluster.locator("raft-inspector summary", { hasText: "votedFor" }).click();
  await expect(cluster.locator("raft-inspector dl").first()).toContainText("⟦");
  expect.soft(await foreign(), "a replica").toEqual([]);
  await does(async ({ controller }) => {
    controller.goTo(100);
    controller.apply({ crash: { replica: 3 } }, "host");
    await controller.time.compare(0, 1);
  });
  await expect(cluster.getByRole("dialog").getByRole("table").first()).toContainText("⟦");
  expect.soft(await foreign(), "two branches").toEqual([]);
  await server.close();
});
