// Checks the plugin for markdown-it in VitePress's renderer, without building a site.

import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const IGNORED = new URL("../commands_and_files/notes/ignored.json", import.meta.url);
const EXERCISE = readFileSync(new URL("../worlds/lessons/majority.json", import.meta.url), "utf8");
const STORY = "replicas: A B C\nA wins\n";

/** `site` has our package, and `work` has VitePress. */
export async function checksPlugin(site, work) {
  const load = (folder, file) => import(pathToFileURL(join(folder, "node_modules", file)));
  const { default: plugin } = await load(site, "raftarium/markdown-it.js");
  const { createMarkdownRenderer } = await load(work, "vitepress/dist/node/index.js");
  const renderer = await createMarkdownRenderer(site, { highlight: () => "", config: (md) => md.use(plugin) });
  const cases = JSON.parse(readFileSync(IGNORED, "utf8"));
  cases.push({ markdown: "Text\n\n<raft-cluster></raft-cluster>\n", warning: "a.md:3: warning: <raft-cluster>" });
  const unknown = 'Text\n\n<raft-cluster scenario="brigde" />\n';
  assert.throws(() => renderer.render(unknown, { path: "a.md" }), /a\.md:3: error: There is no scenario/);
  for (const { markdown, warning } of cases) {
    const printed = warningsOf(() => renderer.render(markdown, { path: "a.md" }));
    assert.ok(printed.includes(warning), `${markdown}: ${printed}`);
  }
  assert.equal(warningsOf(() => renderer.render(`\`<raft-cluster>\`\n~~~raft-story [Title]\n${STORY}~~~\n`)), "");

  const draw = (options, content = STORY) => {
    const rules = {};
    plugin({ renderer: { rules } }, options);
    return rules.fence([{ type: "fence", info: "raft-story", content }], 0).replace(/data-text="[^"]*"/, "");
  };
  assert.match(warningsOf(() => draw({ script: "nowhere.js" })), /`nowhere.js` was not found/);
  assert.match(warningsOf(() => draw({ layuot: "slide" })), /"layuot" is ignored/);
  assert.throws(() => draw({ layout: "wide" }), /write slide or page/);
  assert.ok(draw({ layout: "slide" }) === draw({}, `# layout=slide\n${STORY}`), "the option is each block's default");
  assert.ok(draw({ layout: "slide" }) !== draw({}), "a slide differs from a page");
  const asking = `${STORY}? A leads\n`;
  assert.ok(draw({ answers: true }, asking) === draw({}, `# answers\n${asking}`), "the option shows the answers");
  refusesSolutions(plugin, work);
}

/** A solution fails the build, whether a tag holds it or names its file. */
function refusesSolutions(plugin, work) {
  const srcDir = mkdtempSync(join(work, "solutions-"));
  for (const folder of ["public/week", ".vuepress/public"]) {
    mkdirSync(join(srcDir, folder), { recursive: true });
    writeFileSync(join(srcDir, folder, "sheet.json"), EXERCISE);
  }
  const build = (attribute, page, options) => {
    const renderer = { rules: {}, render: () => "" };
    plugin({ renderer }, { script: "", ...options });
    const content = `<raft-cluster ${attribute}></raft-cluster>`;
    warningsOf(() => renderer.render([{ type: "html_block", content }], {}, page));
  };
  const vitePress = { srcDir, site: { base: "/course/", lang: "en" } };
  const before = globalThis.VITEPRESS_CONFIG;
  for (const [config, page, attribute] of [
    [undefined, {}, `scenario='${EXERCISE.replaceAll("'", "&#39;")}'`],
    [undefined, { filePath: join(srcDir, "week/a.md") }, 'src="/sheet.json"'],
    [vitePress, { relativePath: "a.md" }, 'src="/course/week/sheet.json"'],
    [vitePress, { relativePath: "week/a.md" }, 'src="sheet.json"'],
  ]) {
    globalThis.VITEPRESS_CONFIG = config;
    assert.throws(() => build(attribute, page), /exercise's link.*answers: true/, attribute);
    build(attribute, page, { answers: true });
  }
  build('src="/last-year/week/sheet.json"', { relativePath: "a.md" });
  globalThis.VITEPRESS_CONFIG = before;
  rmSync(srcDir, { recursive: true });
}

function warningsOf(call) {
  const { warn } = console;
  const lines = [];
  console.warn = (line) => lines.push(line);
  try {
    call();
  } finally {
    console.warn = warn;
  }
  return lines.join("\n");
}
