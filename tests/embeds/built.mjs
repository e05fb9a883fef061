// Builds `built/lecture.md` with each adapter, and checks the figures, which need no wasm.

import assert from "node:assert/strict";
import { appendFileSync, cpSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { showsChinese } from "./languages.mjs";
import { licencesNamedIn } from "./licences.mjs";
import { checksPlugin } from "./plugin.mjs";
import { serve } from "./serve.mjs";

const LECTURE = readFileSync(new URL("built/lecture.md", import.meta.url), "utf8");
/** The claim is in line 6 of the file, and in line 3 of its block. */
const WRONG = LECTURE.replace("S1 wins", "S1 is leader");
const MARKUP = String.raw`Markup stays text: <b>x</b> & {{ 1 + 1 }} \input{x} 50% $y$.`;
/** The marks' words make the logs higher than the lifelines beside them. */
const MARKED = `~~~raft-story
replicas: S1 S2 S3 S4 S5
S1 wins
put x=a at S1
S1 sends to S3 S5
mark entry 1 at S1 > the leader's own copy
mark entry 1 at S3 S5 > two more make a majority
> C<sub>old</sub> has the entry.
~~~
`;
/** Starlight puts space between any two elements, and Bootstrap and Tailwind place subscripts themselves. */
const OTHER_THEMES = "body * + * { margin-top: 1rem } sub { position: relative; bottom: -0.25em; line-height: 0 }";

/** `tools` has the functions of `run.mjs`, and its folders `work` and `shipped`. */
export async function buildsInMdBook(browser, tools) {
  const site = copyOf("mdbook", tools);
  appendFileSync(join(site, "book.toml"), 'script = "raftarium-light.js"\n');
  const build = (text) => {
    writeFileSync(join(site, "src/lecture.md"), text);
    tools.run(site, "mdbook", "build");
  };
  assert.throws(() => build(`{{#include index.md}}\n${WRONG}`), /src.lecture\.md:7: error: /);
  build(LECTURE);
  await visit(join(site, "book"), browser, tools, async (page, address, complaints) => {
    await steps(page, join(tools.work, "built-mdbook.png"));
    await goesLive(page, () => tools.putLight(join(site, "book")));
    assert.match(complaints.shift(), /404/);
    await keepsItsSize(browser, `${address}lecture.html`);
    await readsWithoutScripts(browser, `${address}print.html`);
  });
}

/** With the npm package, "Take over" and tags need no setting, and also work from a disk. */
export async function suppliesScriptToMdBook(browser, tools) {
  const site = copyOf("mdbook", tools);
  const command = `node '${join(tools.shipped, "npm/command-line.mjs")}' notes --mdbook`;
  writeFileSync(join(site, "book.toml"), `book.language = "zh-CN"\npreprocessor.raftarium.command = ${JSON.stringify(command)}\n`);
  writeFileSync(join(site, "src/lecture.md"), LECTURE);
  // mdBook copies the first chapter out of its folder, as the front page.
  writeFileSync(join(site, "src/SUMMARY.md"), "- [Exercise](week/tag.md)\n- [Lecture](lecture.md)\n");
  mkdirSync(join(site, "src/week"));
  writeFileSync(join(site, "src/week/tag.md"), "<raft-cluster paused></raft-cluster>\n");
  const script = join(site, "src/raftarium_files/standalone.js");
  const build = () => {
    tools.run(site, "mdbook", "build");
    return statSync(script).mtimeMs;
  };
  assert.equal(build(), build(), "a second write would make `mdbook serve` build for ever");
  licencesNamedIn(join(site, "book/raftarium_files"));

  const page = await browser.newPage();
  for (const name of ["index.html", "week/tag.html"]) {
    await page.goto(pathToFileURL(join(site, "book", name)).href);
    await showsChinese(page, "raft-cluster");
  }
  await page.goto(pathToFileURL(join(site, "book/lecture.html")).href);
  assert.equal(await page.locator("script[src*=raftarium]").count(), 0);
  await page.locator("#story[data-started] [data-do=live]").click();
  await showsChinese(page, "raft-story raft-cluster");
  await page.close();

  writeFileSync(script, "// Edited");
  build();
  assert.equal(readFileSync(script, "utf8"), "// Edited");
}

export async function buildsInPandoc(browser, tools, site, pandoc) {
  const build = (text, ...options) => {
    writeFileSync(join(site, "lecture.md"), text);
    tools.run(site, pandoc, "--filter", "raftarium", "--standalone", "lecture.md", ...options);
  };
  assert.throws(() => build(WRONG), /block 1:3: error: .*\n +S1 is leader/);
  assert.throws(() => build(WRONG, "--from", "commonmark_x+sourcepos"), /lecture\.md:6: error: /);
  build(LECTURE, "--output", "lecture.html");
  await visit(site, browser, tools, async (page) => {
    await steps(page, join(tools.work, "built-pandoc.png"));
    assert.equal(await page.getByRole("button", { name: "Take over" }).count(), 0, "the page has no light script");
  });
  build(MARKED, "--output", "lecture.html");
  await visit(site, browser, tools, keepsRowsLevel);
}

export async function buildsInVitePress(browser, tools) {
  const site = copyOf("vitepress", tools);
  tools.installPackage(site);
  await checksPlugin(site, tools.work);
  addChinesePart(site);
  const build = (text) => {
    writeFileSync(join(site, "lecture.md"), `---\ntitle: Commits\n---\n${text}`.replaceAll("\n", "\r\n"));
    tools.run(site, join(tools.work, "node_modules/.bin/vitepress"), "build");
  };
  assert.throws(() => build(WRONG), /lecture\.md:9: error: /);
  build(LECTURE);
  await visit(join(site, ".vitepress/dist"), browser, tools, async (page, address) => {
    await steps(page, join(tools.work, "built-vitepress.png"));
    const script = await page.locator("link[href$='.lean.js']").evaluate(async ({ href }) => (await fetch(href)).text());
    assert.ok(!script.includes("outlives"), "a reader downloads the figures only once");
    // The router makes the page in the browser, and then makes it again.
    await page.goto(address);
    await page.waitForFunction(() => "__vue_app__" in document.getElementById("app"));
    for (const _ of [1, 2]) {
      await page.getByRole("link", { name: "To the lecture" }).click();
      await steps(page);
      await page.goBack();
    }
    await page.goto(`${address}zh/`);
    for (const id of ["verbatim", "imported"]) {
      await page.locator(`#${id}[lang=zh-Hans][data-started] .raft-caption:visible`).getByText("{{ 1 + 1 }}").waitFor();
    }
    await page.locator("#verbatim [data-do=live]").click();
    await showsChinese(page, "raft-story raft-cluster");
  });
}

/** Gives a VitePress site a locale, with one story inside `v-pre` and one from a file. */
function addChinesePart(site) {
  const config = join(site, ".vitepress/config.mjs");
  const locales = 'locales: { root: { label: "English" }, zh: { label: "中文", lang: "zh-CN" } },';
  writeFileSync(config, readFileSync(config, "utf8").replace("markdown:", `${locales} markdown:`));
  const story = (id) => `# id=${id}\nreplicas: A B C\nA wins\n> {{ 1 + 1 }}`;
  writeFileSync(join(site, "story.txt"), story("imported"));
  mkdirSync(join(site, "zh"));
  writeFileSync(join(site, "zh/index.md"), `::: v-pre\n~~~raft-story\n${story("verbatim")}\n~~~\n:::\n\n<<< @/story.txt{raft-story}\n`);
}

/** Each press of a clicker is one step or one answer, and the next press turns the slide. The PDF has a page for each. */
export async function presentsBuiltStory(browser, tools, site, plugin) {
  const rules = {};
  (await import(plugin)).default({ renderer: { rules } });
  const figure = (options) => {
    const content = LECTURE.split(/```.*\n/)[1].replace("id=story", options);
    return rules.fence([{ type: "fence", info: "raft-story", content }], 0);
  };
  for (const layout of ["page", "slide"]) {
    writeFileSync(
      join(site, "lecture.html"),
      `<!doctype html><meta charset="utf-8"><link rel="stylesheet" href="reveal/reveal.css">
      <div class="reveal"><div class="slides">
        <section id="first">${figure(`layout=${layout}`)}</section>
        <section id="after"><div style="height: 400px"></div>${figure("layout=slide step=3")}</section>
      </div></div>
      <script src="reveal/reveal.js"></script><script>Reveal.initialize({ transition: "none" })</script>`,
    );
    await visit(site, browser, tools, async (page, address) => {
      await page.locator("#first .raft-steps").waitFor({ state: "attached" });
      for (const shown of [".raft-asking", "[data-step='2']:not(.raft-asking)", "[data-step='3']"]) {
        await page.keyboard.press("PageDown");
        await page.locator(`#first.present .raft-current${shown}`).waitFor();
      }
      await page.keyboard.press("PageDown");
      await page.locator("#after.present .raft-current[data-step='3']").waitFor();
      await page.waitForFunction(() => document.querySelector("#after").scrollHeight <= Reveal.getConfig().height);
      // This slide leaves its story too little room.
      const messages = await page.consoleMessages();
      assert.equal(messages.filter((message) => message.text().includes("a lecture hall needs")).length, 1);
      await page.goto(`${address}lecture.html?print-pdf`);
      await page.locator(".pdf-page").nth(4).waitFor();
      const printed = await page.locator(".raft-current").evaluateAll((frames) => frames.map(({ dataset }) => dataset.step));
      assert.deepEqual(printed, ["1", "2", "2", "3", "3"]);
    });
  }
}

function copyOf(name, { work }) {
  const site = join(work, `built-${name}`);
  rmSync(site, { recursive: true, force: true });
  cpSync(new URL(`built/${name}`, import.meta.url), site, { recursive: true });
  return site;
}

async function visit(root, browser, { open }, check) {
  const server = await serve(root);
  try {
    const { page, complaints } = await open(browser, `${server.address}lecture.html`);
    await check(page, server.address, complaints);
    assert.deepEqual(complaints, []);
    await page.close();
  } finally {
    server.close();
  }
}

async function steps(page, screenshot) {
  const story = page.locator("#story[data-started]");
  const words = () => story.locator(".raft-words:visible").innerText();
  const press = (name) => story.getByRole("button", { name, exact: true }).click();
  const { height } = await story.boundingBox();
  assert.equal(await words(), `Step 1 of 3\n${MARKUP}`);
  await press("Next");
  assert.doesNotMatch(await story.ariaSnapshot(), /Yes\.|outlives/, "nothing gives the answer away");
  await press("No");
  assert.match(await words(), /\nNot quite\. Yes\.[^\n]*$/);
  // A book would turn its page at this key.
  await page.keyboard.press("ArrowRight");
  assert.equal(await words(), "Step 3 of 3\nThe entry outlives its leader.");
  assert.ok(Math.abs((await story.boundingBox()).height - height) < 0.1, "the height is steady");
  assert.match(await page.locator("#table").innerText(), /a and b can win the next election/);
  assert.match(await page.locator("#chinese .raft-words").innerText(), /<i>\{\{ a \}\}.*选举/);
  const fetched = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name).join());
  assert.doesNotMatch(fetched, /raftarium|wasm/);
  if (screenshot) await page.screenshot({ path: screenshot });
}

/** Each log is level with its lifeline under the page's own style, and the rules of other themes move nothing. */
async function keepsRowsLevel(page) {
  const measure = () =>
    page.locator("[data-started] .raft-current").evaluate((frame) => {
      const { top, height } = frame.getBoundingClientRect();
      const parts = [...frame.querySelectorAll(".raft-wide .beside svg")];
      return { height: Math.round(height), tops: parts.map((part) => Math.round(part.getScreenCTM().f - top)) };
    });
  const before = await measure();
  const [names, columns, logs] = before.tops;
  assert.deepEqual([before.tops.length, names, columns], [3, logs, logs]);
  await page.addStyleTag({ content: OTHER_THEMES });
  assert.deepEqual(await measure(), before);
}

async function goesLive(page, serveLightScript) {
  const takeOver = page.locator("#story[data-started]").getByRole("button", { name: "Take over from here" });
  await takeOver.click();
  await page.getByRole("alert").getByText("could not be loaded").waitFor();
  serveLightScript();
  await page.reload();
  await page.locator("#story[data-started]").getByRole("button", { name: "Next" }).click();
  await takeOver.click();
  await page.getByText("This cluster continues from step 2.").waitFor();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.getByRole("link", { name: "let c try" }).click();
  await page.locator("raft-logs#table").getByRole("img", { name: /c: candidate; term 3;/ }).waitFor();
}

/** Compares the page before and after the stepper starts, on a laptop and on a phone. */
async function keepsItsSize(browser, address) {
  for (const [width, chosen] of [[1280, "raft-wide"], [360, "raft-narrow"]]) {
    const page = await browser.newPage({ viewport: { width, height: 800 } });
    await page.addInitScript(() => (window[Symbol.for("raftarium.notes")] = true));
    await page.goto(address);
    const [before, after] = await page.evaluate(async () => {
      const parts = [...document.querySelectorAll(".raft-figure, .raft-controls button, .raft-current")];
      const boxes = () => parts.map((part) => part.getBoundingClientRect().toJSON());
      await document.fonts.ready;
      const before = boxes();
      delete window[Symbol.for("raftarium.notes")];
      new Function(document.querySelector("#story + script").textContent)();
      return [before, boxes()];
    });
    assert.deepEqual(after, before);
    assert.equal(await page.locator("[data-started] :has(> .picture):visible").getAttribute("class"), chosen);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await page.close();
  }
}

async function readsWithoutScripts(browser, address) {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(address);
  const captions = () => page.locator(".raft-caption:visible").allInnerTexts();
  assert.deepEqual(await captions(), [MARKUP, "S2 gets the entry."]);
  assert.equal(await page.locator(".raft-figure button:visible").count(), 0);
  await page.getByText("Show the answers").click();
  assert.equal((await captions()).at(-1), "The entry outlives its leader.");
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator("#story svg:visible").count(), 3, "two steps and the legend");
  assert.equal(await page.locator(".raft-rows svg:visible").count(), 2);
  await page.close();
}
