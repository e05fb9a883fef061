// `cargo xtask package` runs this script. It builds all shipped scripts and pages into the given
// folder.
//
//     node packaging/build.mjs FOLDER

import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { argv, env } from "node:process";
import { fileURLToPath } from "node:url";
import { build } from "vite";
import { repositoryFields } from "./archives/repository.mjs";
import { pageBanner, withBanner } from "./banner.mjs";
import { BUNDLER_CHECKS, CONSTANTS, HAS_SOLUTIONS } from "./constants.mjs";
import { portableDeclarations } from "./declarations.mjs";
import { putCoreAndExample } from "./example.mjs";
import { firstPicture } from "./first-picture.mjs";
import { languageCodes } from "./languages/catalogue.mjs";
import { languageFile, languages } from "./languages/plugin.mjs";
import { putLight } from "./light.mjs";
import { putNodeTools } from "./node-tools.mjs";
import { oneFile, wasmGiven, wasmInside, workersInside } from "./plugins.mjs";
import { script, standaloneScript, wasmBeside } from "./script.mjs";
import { putInlineStore } from "./store.mjs";
import { words } from "./words.mjs";

const www = fileURLToPath(new URL("..", import.meta.url));
const { version, dependencies } = JSON.parse(readFileSync(join(www, "package.json"), "utf8"));
const folder = resolve(argv[2] ?? "");
const npm = join(folder, "npm");

rmSync(folder, { recursive: true, force: true });
mkdirSync(npm, { recursive: true });

await putLight(folder);
await standaloneScript(folder);
await script("src/app/embed/frame.ts", "embed.js", "iife", [], folder);
const inFrame = withBanner(readFileSync(join(www, "packaging/embed.html"), "utf8"));
writeFileSync(join(folder, "embed.html"), inFrame);
// Also write the embed page as one file, because some hosts, such as JupyterLab, do not let a frame
// load other files.
writeFileSync(
  join(folder, "frame.html"),
  inFrame.replaceAll(/<script src="([^"]+)"><\/script>/g, (_, name) => {
    const code = readFileSync(join(folder, name), "utf8");
    return `<script>${code.replaceAll("</script", "<\\/script")}</script>`;
  }),
);
await build({
  root: www,
  base: "./",
  configFile: false,
  logLevel: "warn",
  plugins: [
    words(),
    languages("single"),
    workersInside(),
    wasmInside(),
    firstPicture({ inline: true }),
    pageBanner(),
    oneFile(),
  ],
  worker: { plugins: () => [words(), wasmGiven()] },
  define: CONSTANTS,
  build: {
    outDir: folder,
    emptyOutDir: false,
    copyPublicDir: false,
    modulePreload: false,
    cssCodeSplit: false,
    // The page is meant to be one large file.
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    assetsInlineLimit: 100_000_000,
    rolldownOptions: {
      checks: BUNDLER_CHECKS,
      output: { codeSplitting: false },
    },
  },
});

await script("src/app/embed/module.ts", "raftarium.js", "es", [wasmBeside()], npm);
await script("src/app/embed/module.ts", "inline.js", "es", [wasmInside()], npm);
// A CDN serves the package's files as they are, and a browser can't resolve the modules' import of "lit".
copyFileSync(join(folder, "raftarium.js"), join(npm, "standalone.js"));
await putCoreAndExample(npm);
await script("src/app/embed/core.inline.ts", "core.inline.js", "es", [wasmInside()], npm);
await putInlineStore(npm);
await putNodeTools(npm);
if (HAS_SOLUTIONS) {
  copyFileSync(join(www, "../examples/replica.mjs"), join(npm, "examples/replica.mjs"));
}
copyFileSync(join(www, "packaging/README.md"), join(npm, "README.md"));
mkdirSync(join(npm, "types/pkg"), { recursive: true });
writeFileSync(
  join(npm, "types/pkg/raftarium.d.ts"),
  portableDeclarations(readFileSync(join(www, "pkg/raftarium.d.ts"), "utf8")),
);

const languageFiles = languageCodes().map((code) => {
  const name = `./raftarium.${code}.js`;
  writeFileSync(join(folder, name), languageFile(code));
  copyFileSync(join(folder, name), join(npm, name));
  return name;
});
// TypeScript wants declarations even for an import without names.
const LANGUAGE_TYPES = "./types/language.d.ts";
writeFileSync(join(npm, LANGUAGE_TYPES), "export {};\n");

mkdirSync(join(npm, "types/packaging"));
copyFileSync(join(www, "packaging/jsx.d.ts"), join(npm, "types/packaging/jsx.d.ts"));
const ELEMENT_TYPES = "./types/index.d.ts";
writeFileSync(
  join(npm, ELEMENT_TYPES),
  'import "./packaging/jsx.js";\nexport * from "./src/app/embed/module.js";\n',
);
const licences = ["./LICENSE-APACHE", "./LICENSE-MIT", "./THIRD-PARTY-LICENCES.txt"];

const types = (/** @type {string} */ entry) => `./types/src/app/embed/${entry}.d.ts`;
writeFileSync(
  join(npm, "package.json"),
  `${JSON.stringify(
    {
      name: "raftarium",
      version,
      description: "A Raft cluster that runs in a page: the element <raft-cluster>",
      keywords: [
        "raft",
        "consensus",
        "simulation",
        "custom-element",
        "web-component",
        "webassembly",
      ],
      license: "MIT OR Apache-2.0",
      ...repositoryFields(env),
      engines: { node: ">=26" },
      type: "module",
      customElements: "custom-elements.json",
      bin: { raftarium: "command-line.mjs" },
      unpkg: "./standalone.js",
      jsdelivr: "./standalone.js",
      // Before version 8, Vite's development server moves a package's scripts away from their `.wasm` file.
      // So do the bundlers for servers.
      exports: {
        ".": { types: ELEMENT_TYPES, development: "./inline.js", default: "./raftarium.js" },
        "./inline": { types: ELEMENT_TYPES, default: "./inline.js" },
        "./standalone.js": { types: "./types/packaging/jsx.d.ts", default: "./standalone.js" },
        "./core": {
          node: { types: types("core.inline"), default: "./core.inline.js" },
          default: { types: types("core"), development: "./core.inline.js", default: "./core.js" },
        },
        "./node": {
          node: { types: types("node"), default: "./raftarium-node.inline.js" },
          default: {
            types: types("node"),
            development: "./raftarium-node.inline.js",
            default: "./raftarium-node.js",
          },
        },
        "./markdown-it": {
          types: "./types/src/app/notes/markdown-it.d.ts",
          default: "./markdown-it.js",
        },
        ...Object.fromEntries(
          languageFiles.map((name) => [name, { types: LANGUAGE_TYPES, default: name }]),
        ),
        "./raftarium_bg.wasm": "./raftarium_bg.wasm",
        "./raftarium-node_bg.wasm": "./raftarium-node_bg.wasm",
        "./custom-elements.json": "./custom-elements.json",
        ...Object.fromEntries(licences.map((name) => [name, name])),
        "./package.json": "./package.json",
      },
      types: ELEMENT_TYPES,
      sideEffects: ["./raftarium.js", "./inline.js", "./standalone.js", ...languageFiles],
      dependencies: { lit: dependencies.lit },
    },
    null,
    2,
  )}\n`,
);
