// Checks the plugin for markdown-it in VitePress's renderer, without building a site.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const IGNORED = new URL("../commands_and_files/notes/ignored.json", import.meta.url);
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
