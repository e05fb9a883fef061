/** Reads the files that the user chooses or drops. */
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { decode, decodeLossy } from "../../base/text/decode.js";
import { say } from "../../base/text/say.js";

/** A file is not valid text. The message names the file and the cure. */
export class NotTextError extends Error {}

/** Returns the text of a file, or throws a `NotTextError`. A longer file than `bytesMax` is cut, and so not checked. */
export async function fileText(file: File, bytesMax = file.size): Promise<string> {
  if (file.size > bytesMax) {
    return lossyText(file.slice(0, bytesMax));
  }
  const text = decode(new Uint8Array(await file.arrayBuffer()));
  if (text === undefined) {
    throw new NotTextError(say(words.file_not_text, { file: file.name }));
  }
  return text;
}

/** Returns the text of a log or of a student's own file, or enough of any file to find its kind. */
export async function lossyText(file: Blob): Promise<string> {
  return decodeLossy(new Uint8Array(await file.arrayBuffer()));
}
