/** Lists the files that the user has dropped, and reads their first bytes. */
import { lossyText } from "../../../model/input/file-text.js";
import type { Dropped, NamedFile } from "./drops.js";

/**
 * The maximum number of files that can be opened together (`FILES_MAX`), and the size of the
 * largest file that is read whole on the page's thread (`BYTES_MAX`).
 */
export const FILES_MAX = 10_000;
export const BYTES_MAX = 256 << 20;
/** The core needs this many bytes of a file to decide its kind. */
const HEAD_BYTES = 1 << 18;

/**
 * Returns the dropped files, including those in folders. Stops reading folders soon after
 * `FILES_MAX` files.
 */
export async function filesIn(dropped: readonly Dropped[]): Promise<NamedFile[]> {
  const files: NamedFile[] = [];
  for (const { file, entry } of dropped) {
    if (entry?.isDirectory) {
      const within: NamedFile[] = [];
      await gather(entry, within);
      files.push(...within.sort((one, other) => (one.name < other.name ? -1 : 1)));
    } else if (file) {
      files.push({ name: file.name, file });
    }
  }
  return files;
}

/**
 * Adds the files below `entry` to `files`. Skips entries whose names begin with a dot, and
 * unreadable entries such as broken links.
 */
async function gather(entry: FileSystemEntry, files: NamedFile[]): Promise<void> {
  if (entry.isFile) {
    const file = await new Promise<File | undefined>((resolve) =>
      (entry as FileSystemFileEntry).file(resolve, () => resolve(undefined)),
    );
    files.push(...(file ? [{ name: entry.fullPath.slice(1), file }] : []));
    return;
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const more = () =>
    new Promise<FileSystemEntry[]>((resolve) => reader.readEntries(resolve, () => resolve([])));
  // The browser returns a folder's entries in batches of a hundred.
  for (let some = await more(); some.length > 0 && files.length <= FILES_MAX; some = await more()) {
    for (const each of some.filter(({ name }) => !name.startsWith("."))) {
      await gather(each, files);
    }
  }
}

/** Returns the beginning of a file, or an empty string if the file can't be read. */
export function headOf(file: File): Promise<string> {
  return lossyText(file.slice(0, HEAD_BYTES)).catch(() => "");
}

/**
 * True if the two files are the HTML page of a failed test and the test output that names this
 * page, and both are still readable.
 */
export async function areOfOneTest(one: File, other: File): Promise<boolean> {
  const [page, output] = one.name.endsWith(".html") ? [one, other] : [other, one];
  if (!page.name.endsWith(".html") || output.size > BYTES_MAX || !(await headOf(page))) {
    return false;
  }
  const text = await lossyText(output).catch(() => "");
  const named = text.matchAll(/visualization to (?:.*[/\\])?(.+)/g);
  return Array.from(named, ([, name]) => name?.trim()).includes(page.name);
}
