/** Reads and writes files for the adapters in wasm. `src/wasm/notes/host.rs` calls these methods, and catches their errors. */
import { spawnSync } from "node:child_process";
import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  rmdirSync,
  rmSync,
  statSync,
  unlinkSync,
  writeSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import { env } from "node:process";
import { isatty } from "node:tty";
import { fileURLToPath } from "node:url";
import { codeOf, replaceByCopy, replaceFile } from "./replace-file.js";

const RETRY_MS = 1;

export const HOST = {
  environment: (name: string) => env[name],
  isTerminal: isatty,
  stat: (path: string) => statSync(path, { bigint: true }),
  realPath: (path: string) => withSlashes(realpathSync.native(path)),
  list: (folder: string) => readdirSync(folder, "buffer").map(decodeName),
  openFile: (file: string) => openSync(file, "r"),
  readBytes: (descriptor: number, into: Uint8Array) => whenReady(() => readSync(descriptor, into)),
  writeBytes: (descriptor: number, bytes: Uint8Array) =>
    whenReady(() => writeSync(descriptor, bytes)),
  close: closeSync,
  makeFolders: (folder: string) => mkdirSync(folder, { recursive: true }),
  replaceFile,
  replaceByCopy,
  unlink: (file: string) => unlinkSync(file),
  removeFolder: (folder: string) => rmdirSync(folder),
  runConverter(svg: string, words: string[]): Uint8Array | undefined {
    const { status, stdout } = spawnSync("rsvg-convert", words, {
      input: svg,
      maxBuffer: Infinity,
    });
    return status === 0 ? stdout : undefined;
  },
  spawnGit(
    cwd: string,
    words: string[],
    withoutVariables: string[],
    names: string[],
    values: string[],
  ) {
    const kept = Object.entries(env).filter(([name]) => !withoutVariables.includes(name));
    const variables = Object.fromEntries([...kept, ...names.map((name, at) => [name, values[at]])]);
    const ended = spawnSync("git", words, { cwd, env: variables, maxBuffer: Infinity });
    if (ended.error) {
      throw ended.error;
    }
    return ended;
  },
  makeTemporaryFolder: () => withSlashes(mkdtempSync(join(tmpdir(), "raftarium-"))),
  removeWithContents: (folder: string) => rmSync(folder, { recursive: true }),
  ownFolder: () => withSlashes(dirname(fileURLToPath(import.meta.url))),
};

/** In wasm, Rust splits a path only at `/`, which Windows accepts too. */
export function withSlashes(path: string): string {
  return path.replaceAll(sep, "/");
}

/** A name that is not UTF-8 would lead nowhere as a string, so its file would be skipped without a word. */
function decodeName(bytes: Buffer): string {
  const name = bytes.toString();
  if (!bytes.equals(Buffer.from(name))) {
    throw new Error(`the name ${JSON.stringify(name)} is not UTF-8; rename that file`);
  }
  return name;
}

/** Repeats a read or a write until its pipe is ready, and returns the number of bytes. Wasm can't await an event. */
function whenReady(transfer: () => number): number {
  for (;;) {
    try {
      return transfer();
    } catch (error) {
      // Windows reports the end of a pipe as an error.
      if (codeOf(error) === "EOF") {
        return 0;
      }
      if (codeOf(error) !== "EAGAIN") {
        throw error;
      }
      sleep(RETRY_MS);
    }
  }
}

function sleep(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}
