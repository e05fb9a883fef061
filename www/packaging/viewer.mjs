// `cargo xtask viewer` runs this script. It builds the report viewer as one HTML file that holds no
// run yet, and the script and style of built notes. The files are committed, because the native
// program embeds them and is built without Node.
//
//     node packaging/viewer.mjs [--check]

import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "vite";
import { notesAssets } from "./notes.mjs";
import { words } from "./words.mjs";

const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));
const read = (/** @type {string} */ path) =>
  readFileSync(here(path), "utf8").replaceAll("\r\n", "\n");
const OPENING = '<script type="application/json" id="raftarium-run">';
/** The placeholder that is replaced with the run when a report is written. */
const NO_RUN = '{"judged_run":0}';

/**
 * A plugin that keeps the viewer from embedding itself, and from importing the core, so that
 * changes to the core do not change the viewer.
 *
 * @type {import("vite").Plugin}
 */
const alone = {
  name: "raftarium:viewer-alone",
  enforce: "pre",
  resolveId(id, importer) {
    if (id.includes("/pkg/")) throw new Error(`${importer} brings the core into the viewer`);
    return id.endsWith("/viewer.html?raw") ? "\0itself" : undefined;
  },
  load: (id) => (id === "\0itself" ? 'export default "";' : undefined),
};

async function script() {
  // Always use Lit's production build, whatever the caller's environment says.
  process.env.NODE_ENV = "production";
  const built = await build({
    root: here(".."),
    configFile: false,
    logLevel: "warn",
    plugins: [words(), alone],
    build: {
      write: false,
      lib: { entry: here("../src/features/report/viewer.ts"), formats: ["iife"], name: "viewer" },
    },
  });
  const [first] = [built].flat();
  if (!first || !("output" in first)) throw new Error("the viewer was not built");
  const { code } = first.output[0];
  for (const text of ["</script", "<!--", OPENING, NO_RUN]) {
    if (code.includes(text)) throw new Error(`the viewer's script must not have ${text} in it`);
  }
  return code;
}

function page(/** @type {string} */ code) {
  const frame = read("viewer.html").replaceAll(/^ +/gm, "");
  const hash = (text = "") => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
  const policy = [
    "default-src 'none'",
    `script-src ${hash(code)}`,
    `style-src ${hash(/<style>(.*)<\/style>/s.exec(frame)?.[1])}`,
    "img-src data:",
    "base-uri 'none'",
    "form-action 'none'",
  ];
  const notices = [
    "Made by `cargo xtask viewer` from www/src/features/report. Raftarium is under MIT or Apache-2.0.\n",
    read("../../LICENSE-MIT"),
    "The script has Lit inside (lit, lit-html, lit-element, @lit/reactive-element):\n",
    read("../node_modules/lit/LICENSE"),
  ];
  return frame
    .replace("%POLICY%", policy.join("; "))
    .replace("%RUN%", `${OPENING}${NO_RUN}</script>`)
    .replace('<script type="module">', (tag) => `<!--\n${notices.join("\n")}\n-->\n${tag}${code}`);
}

const generated = {
  "src/cli/programs/judge/viewer.html": page(await script()),
  ...(await notesAssets()),
};
for (const [file, made] of Object.entries(generated)) {
  if (!process.argv.includes("--check")) {
    writeFileSync(here(`../../${file}`), made);
    console.log(`${file}  ${Math.round(Buffer.byteLength(made) / 1000)} kB`);
  } else if (read(`../../${file}`) !== made) {
    console.error(`error: ${file} is stale: run \`cargo xtask viewer\`, and commit it`);
    process.exitCode = 1;
  }
}
