// `cargo xtask package` runs this script. It packages the native program for one system as a wheel,
// a plain archive and the folder of an npm package. Each installs the program itself as the
// command, so no wrapper script intercepts Ctrl-C.
//
//     node packaging/archives/program.mjs TARGET CONTENTS FOLDER
//
// CONTENTS holds the program, its licences, and the man page and completions in `share`. That
// folder becomes the npm package. The archives are written to FOLDER.

import { createHash } from "node:crypto";
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { argv, env, exit } from "node:process";
import { repositoryFields } from "./repository.mjs";
import { systemOf } from "./systems.mjs";
import { filesIn, writeZip } from "./zip.mjs";

const SUMMARY = "Runs your Raft replica as a cluster with faults, and reports what went wrong";
const README = `# raftarium

${SUMMARY}.

    raftarium judge -- ./my-node
    raftarium help
`;

const [target = "", contents = "", folder = ""] = argv.slice(2);
const { version, license } = JSON.parse(
  readFileSync(new URL("../../package.json", import.meta.url)),
);
const files = filesIn(contents);
const [command, program] = files.find(([name]) => name.startsWith("raftarium"));
const shared = files.filter(([name]) => name.startsWith("share/"));
const licences = files.filter(([name]) => name !== command && !name.startsWith("share/"));

const zip = (name, entries) => writeZip(join(folder, name), entries, program);

/**
 * Returns the files of a wheel in Python's "Binary distribution format". Installers put `scripts`
 * on the PATH, and `data` into the prefix.
 */
function wheel(tag) {
  const about = `raftarium-${version}.dist-info`;
  const metadata = [
    "Metadata-Version: 2.4",
    "Name: raftarium",
    `Version: ${version}`,
    `Summary: ${SUMMARY}`,
    `License-Expression: ${license}`,
    ...licences.map(([name]) => `License-File: ${name}`),
    "Description-Content-Type: text/markdown",
  ];
  const entries = [
    [`raftarium-${version}.data/scripts/${command}`, program],
    ...shared.map(([name, bytes]) => [`raftarium-${version}.data/data/${name}`, bytes]),
    ...licences.map(([name, bytes]) => [`${about}/licenses/${name}`, bytes]),
    [`${about}/METADATA`, `${metadata.join("\n")}\n\n${README}`],
    [
      `${about}/WHEEL`,
      `Wheel-Version: 1.0\nGenerator: raftarium\nRoot-Is-Purelib: false\nTag: py3-none-${tag}\n`,
    ],
  ];
  const record = entries.map(([path, bytes]) => {
    const hash = createHash("sha256").update(bytes).digest("base64url");
    return `${path},sha256=${hash},${Buffer.byteLength(bytes)}\n`;
  });
  return [...entries, [`${about}/RECORD`, `${record.join("")}${about}/RECORD,,\n`]];
}

zip(`raftarium-${version}-${target}.zip`, files);
const system = systemOf(target, program);
if (system === undefined) {
  console.warn(
    `  no wheel and no npm package: packaging/archives/systems.mjs does not know ${target}`,
  );
  exit(0);
}
const { os, cpu, tag } = system;
zip(`raftarium-${version}-py3-none-${tag}.whl`, wheel(tag));

const manifest = {
  // `raftarium` is the element's package, which is the same on every system.
  name: `raftarium-${os}-${cpu}`,
  version,
  description: SUMMARY,
  license,
  ...repositoryFields(env),
  bin: { raftarium: command },
  man: ["share/man/man1/raftarium.1"],
  os: [os],
  cpu: [cpu],
  // With this field npm refuses the package on Alpine, where the program would not start.
  ...(os === "linux" ? { libc: ["glibc"] } : {}),
  // The program itself needs no Node. This is the oldest version with which installing is supported.
  engines: { node: ">=26" },
};
chmodSync(join(contents, command), 0o755);
writeFileSync(join(contents, "README.md"), README);
writeFileSync(join(contents, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
