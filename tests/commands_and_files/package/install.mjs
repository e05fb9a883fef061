// Run by `cargo xtask test packages` and by each release job. Installs every package of the native
// program into an empty folder, without a registry, has it judge a correct replica and a broken
// one, and has it draw a page of notes.
//
//     node tests/commands_and_files/package/install.mjs PACKAGES

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { argv, platform } from "node:process";

const EXAMPLE = new URL("../../../examples/replica.py", import.meta.url);

const packages = resolve(argv[2] ?? "");
const isWindows = platform === "win32";
const python = isWindows ? "python" : "python3";

/** Runs a command, asserts that it exits with the status `expected`, and returns its output. */
function run(cwd, [program, ...args], expected = 0) {
  // On Windows, npm's commands are scripts for the shell.
  const shell = isWindows && ["npm", "npx"].includes(program);
  const { status, stdout, stderr, error } = spawnSync(program, args, { cwd, shell, encoding: "utf8" });
  assert.equal(status, expected, `${program} ${args.join(" ")}\n${error ?? ""}${stdout}${stderr}`);
  return stdout;
}

/**
 * For each file extension, a function that installs such a package and returns the program's
 * command.
 */
const INSTALL = {
  ".whl"(file, folder) {
    const scripts = join(folder, "venv", isWindows ? "Scripts" : "bin");
    run(folder, [python, "-m", "venv", "venv"]);
    run(folder, [join(scripts, "pip"), "install", "--no-index", "--disable-pip-version-check", file]);
    return [join(scripts, "raftarium")];
  },
  ".tgz"(file, folder) {
    writeFileSync(join(folder, "package.json"), "{}");
    run(folder, ["npm", "install", "--offline", "--ignore-scripts", "--no-audit", "--no-fund", file]);
    const { dependencies } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    const installed = join(folder, "node_modules", Object.keys(dependencies)[0], "package.json");
    const { libc, engines } = JSON.parse(readFileSync(installed, "utf8"));
    assert.deepEqual([libc, engines], [platform === "linux" ? ["glibc"] : undefined, { node: ">=26" }]);
    return ["npx", "--offline", "raftarium"];
  },
  ".zip"(file, folder) {
    // Python's unzip drops the executable bit, so it is used only on Windows.
    run(folder, isWindows ? [python, "-m", "zipfile", "-e", file, "."] : ["unzip", "-q", file]);
    return [join(folder, "raftarium")];
  },
};

for (const [ending, install] of Object.entries(INSTALL)) {
  const names = readdirSync(packages).filter((name) => name.endsWith(ending));
  assert.equal(names.length, 1, `one ${ending} in ${packages}`);
  const folder = mkdtempSync(join(tmpdir(), "raftarium-install-"));
  try {
    const command = install(join(packages, names[0]), folder);
    const judge = [...command, "judge", "--seed", "1", "--time", "1", "--wait", "60", "--json", "--", python];
    run(folder, [...command, "new", "python", "starter"]);
    const store = ["judge", "--stage", "store", "--seed", "1", "--wait", "60"];
    run(folder, [...command, ...store, "--", python, join("starter", "replica.py")]);
    // The copy for GitHub has no example replica.
    if (existsSync(EXAMPLE)) {
      cpSync(EXAMPLE, join(folder, "replica.py"));
      const right = JSON.parse(run(folder, [...judge, "replica.py"]));
      assert(right.clean && right.answered > 0, JSON.stringify(right));
    }
    writeFileSync(join(folder, "ends.py"), "raise SystemExit(3)\n");
    assert.equal(JSON.parse(run(folder, [...judge, "ends.py"], 1)).failures[0].kind, "ended");

    cpSync(new URL("../../embeds/built/lecture.md", import.meta.url), join(folder, "lecture.md"));
    assert.match(run(folder, [...command, "notes", "lecture.md", "--out", "copy"]), /3 blocks: 0 errors/);
    assert.match(readFileSync(join(folder, "copy", "raft-lecture.md-3.svg"), "utf8"), /选举/);

    const installed = readdirSync(folder, { recursive: true });
    const licences = installed.find((path) => path.endsWith("THIRD-PARTY-LICENCES.txt"));
    assert.match(readFileSync(join(folder, licences), "utf8"), /^clap_mangen \d/m);
    for (const [place, content] of [
      [join("share", "man", "man1", "raftarium.1"), /^\.TH raftarium 1/m],
      [join("share", "bash-completion", "completions", "raftarium"), /--lock-step/],
      [join("share", "fish", "vendor_completions.d", "raftarium.fish"), /lock-step/],
      [join("share", "zsh", "site-functions", "_raftarium"), /^#compdef raftarium/],
    ]) {
      const file = installed.find((path) => path.endsWith(place));
      assert(file, `${names[0]} has no ${place}`);
      assert.match(readFileSync(join(folder, file), "utf8"), content);
    }
    console.log(`  ${names[0]} ok`);
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
