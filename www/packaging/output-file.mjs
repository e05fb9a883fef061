// Writes the Node command's output file, with the same care as `src/cli/output`.

import {
  accessSync,
  appendFileSync,
  constants,
  fstatSync,
  lstatSync,
  readlinkSync,
  realpathSync,
  statSync,
} from "node:fs";
import { dirname, resolve } from "node:path";
import { replaceFile } from "./replace-file.js";

const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;
/** The names of the process's own open files, and of Windows' devices and pipes. */
const STREAM = /^(\/dev\/(stdout$|stderr$|fd\/)|\/proc\/self\/fd\/|\\\\\.\\)/;

/**
 * Checks that a file can be written, and returns the function that writes it. If the file is one of
 * `inputs` or is not empty, `reasonToKeep` decides. `isForced` overrules it, unless it is final.
 * @param {string} file
 * @param {string[]} inputs
 * @param {boolean} isForced
 * @param {(target: string, readAs: string[]) => { text: string, is_final: boolean } | undefined} reasonToKeep
 * @returns {(text: string) => void}
 */
export function outputTo(file, inputs, isForced, reasonToKeep) {
  const old = statSync(file, { bigint: true, throwIfNoEntry: false });
  if (old?.isDirectory()) throw new Error("this is a folder, not a file");
  const isSame = (/** @type {string | number} */ other) => {
    const own =
      typeof other === "number"
        ? fstatSync(other, { bigint: true })
        : statSync(other, { bigint: true });
    return own.dev === old?.dev && own.ino === old.ino;
  };
  const readAs = old?.isFile()
    ? inputs.filter((input) => isSame(input === "-" ? STDIN : input))
    : [];
  if (readAs.length === 0 && (STREAM.test(file) || (old && !old.isFile()))) {
    // A second opening of a redirected output would have its own position, so later lines would overwrite it.
    const redirected = old?.isFile() ? [STDOUT, STDERR].find(isSame) : undefined;
    return (text) => appendFileSync(redirected ?? file, text);
  }
  const target = targetOf(file);
  const mayHoldWork = readAs.length > 0 || (old && old.size > 0);
  const reason = mayHoldWork ? reasonToKeep(target, readAs) : undefined;
  if (reason && (reason.is_final || !isForced)) {
    const advice = `give the output another name${reason.is_final ? "" : ", or add --force"}`;
    throw new Error(`${reason.text}; ${advice}`);
  }
  try {
    accessSync(old ? target : dirname(target), constants.W_OK);
  } catch ({ code }) {
    throw new Error(
      code === "ENOENT"
        ? "there is no such folder to write into"
        : "you do not have permission to write it",
    );
  }
  return (text) => replaceFile(target, Buffer.from(text));
}

/** Follows symbolic links, also to a file that does not exist yet. @returns {string} */
function targetOf(/** @type {string} */ file) {
  const isLink = lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink();
  return isLink ? targetOf(resolve(realpathSync(dirname(file)), readlinkSync(file))) : file;
}
