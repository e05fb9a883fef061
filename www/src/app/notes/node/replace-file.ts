/** Replaces a file completely, or leaves it unchanged, as `src/cli/output/replace.rs` does. */
import { randomUUID } from "node:crypto";
import * as fs from "node:fs";
import { dirname } from "node:path";

/** These errors mean that the folder allows no temporary file, the file is a mount point, or it would lose its owner. */
const NO_RENAME = ["EACCES", "EPERM", "EROFS", "EBUSY", "EXDEV"];
const CHUNK_BYTES = 1 << 16;

/** Writes the new contents into an open file, and returns their length. */
type Fill = (descriptor: number) => number;

/** Replaces the file or the symbolic link at `file`. An existing file keeps its owner and its permissions. */
export function replaceFile(file: string, contents: Uint8Array): void {
  replace(file, (descriptor) => {
    fs.writeFileSync(descriptor, contents);
    return contents.length;
  });
}

/** Like `replaceFile`, with the contents and the permissions of a file of any size. */
export function replaceByCopy(file: string, source: string): void {
  const fill: Fill = (to) => withOpen(source, "r", (from) => copyChunks(from, to));
  replace(file, fill, fs.statSync(source).mode);
}

/** Returns a system error's name, such as `ENOENT`. */
export function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? "";
}

function replace(file: string, fill: Fill, mode?: number): void {
  const existing = fs.lstatSync(file, { throwIfNoEntry: false });
  const old = existing?.isFile() ? existing : undefined;
  try {
    replaceByRenaming(file, fill, old, mode ?? old?.mode);
  } catch (error) {
    if (!old || !NO_RENAME.includes(codeOf(error))) {
      throw error;
    }
    overwrite(file, fill);
  }
}

function replaceByRenaming(file: string, fill: Fill, old?: fs.Stats, mode?: number): void {
  // `join` would resolve a `..` after a symbolic link wrongly.
  const temporary = `${dirname(file)}/.raftarium-${randomUUID()}.part`;
  try {
    withOpen(temporary, "wx", (descriptor) => {
      if (old) {
        keepOwner(descriptor, file, old);
      }
      if (mode !== undefined) {
        fs.fchmodSync(descriptor, mode);
      }
      fill(descriptor);
      // Waiting for the disk protects the old contents in a power cut. It would slow down a thousand new pictures.
      if (old) {
        fs.fsyncSync(descriptor);
      }
    });
    fs.renameSync(temporary, file);
  } catch (error) {
    fs.rmSync(temporary, { force: true });
    throw error;
  }
}

/** Gives the new file the owner of the old one. Fails if only overwriting the old file would keep its owner. */
function keepOwner(descriptor: number, file: string, old: fs.Stats): void {
  const { uid, gid } = fs.fstatSync(descriptor);
  try {
    // Some file systems refuse even a change to the same owner.
    if (uid !== old.uid || gid !== old.gid) {
      fs.fchownSync(descriptor, old.uid, old.gid);
    }
  } catch (error) {
    if (isWritable(file)) {
      throw error;
    }
  }
}

function isWritable(file: string): boolean {
  try {
    fs.accessSync(file, fs.constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Overwrites a file without truncating it first, so that a full disk still has room for the old contents. */
function overwrite(file: string, fill: Fill): void {
  const old = fs.readFileSync(file);
  try {
    withOpen(file, "r+", (descriptor) => fs.ftruncateSync(descriptor, fill(descriptor)));
  } catch (error) {
    fs.truncateSync(file, old.length);
    fs.writeFileSync(file, old, { flag: "r+" });
    throw error;
  }
}

function copyChunks(from: number, to: number): number {
  const chunk = Buffer.alloc(CHUNK_BYTES);
  let total = 0;
  for (let length = fs.readSync(from, chunk); length > 0; length = fs.readSync(from, chunk)) {
    fs.writeFileSync(to, chunk.subarray(0, length));
    total += length;
  }
  return total;
}

function withOpen<T>(file: string, flags: string, use: (descriptor: number) => T): T {
  const descriptor = fs.openSync(file, flags);
  try {
    return use(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}
