/** Offers files to the user as downloads. */
import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Recording } from "../../../pkg/raftarium.js";
import { say } from "../../text/say.js";

/**
 * The time for which a download's URL stays valid. Some browsers read the data only after the
 * click.
 */
const READ_MS = 10_000;

/** Downloads a recording as a file that can be opened again. Returns the message for the user. */
export function saveRecording(recording: Recording): string {
  const name = `raftarium-seed-${recording.seed}.json`;
  return download(name, "application/json", JSON.stringify(recording, null, 2));
}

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
