/** Offers files to the user as downloads. */
import words from "../../../../../src/text/en/status.json" with { type: "json" };
import { say } from "../../../base/text/say.js";

/**
 * The time for which a download's URL stays valid. Some browsers read the data only after the
 * click.
 */
const READ_MS = 10_000;

/** Downloads a text or a picture as a file. Returns the message for the user. */
export function download(name: string, type: string, content: string | Blob): string {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), READ_MS);
  // A sandboxed frame may forbid downloads, and the page cannot detect whether it does.
  return self.origin === "null" && self !== top
    ? say(words.may_not_save, { file: name })
    : say(words.saved, { file: name });
}
