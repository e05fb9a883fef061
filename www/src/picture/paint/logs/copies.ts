/** Words a leader's count of the copies of an entry. A fraction would seem to count all replicas, so there is none. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Replica } from "../../scene/scene.js";

/**
 * Returns the count in ever shorter forms, or nothing if the replica has none. It names its entry if several
 * wait, or if it `isApart` from the log.
 */
export function copiesTexts({ log, standing }: Replica, isApart = false): string[] {
  const [tally, second] = log?.copies?.tallies ?? [];
  if (!log?.copies || !tally) {
    return [];
  }
  const { index } = log.copies;
  const counts = second
    ? [say(words.copies_joint, { old: tally.count, new: second.count })]
    : [words.copies_known, words.copies_short, words.copies_bare].map((it) =>
        say(it, { ...tally }),
      );
  // A leader that votes counts its own copy once its disk has it.
  const isWriting = !second && tally.count === 0 && standing === "voter";
  const texts = isWriting ? [words.no_copy_yet, ...counts.slice(-1)] : counts;
  const namesEntry = isApart || log.last - (log.commit ?? 0) > 1;
  return namesEntry ? texts.map((copies) => say(words.copies_of_entry, { index, copies })) : texts;
}
