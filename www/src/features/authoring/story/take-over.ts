/** Explains the live cluster that continues a story. */
import logs from "../../../../../src/text/en/logs.json" with { type: "json" };
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import { listed, replicaName } from "../../../base/text/names.js";
import { joined, say } from "../../../base/text/say.js";

/** A live cluster's sentences number its replicas, so this text maps the names. */
export function continuation(step: number, names: readonly string[]): string {
  const pairs = names.flatMap((name, row) => {
    const replica = replicaName(row + 1);
    return name === replica ? [] : say(logs.renamed, { name, replica });
  });
  return joined("sentences", [
    say(words.live, { step }),
    pairs.length > 0 && say(words.names, { names: listed(pairs) }),
  ]);
}

/** Returns the rules that differ from the story's. The recording names the rules that held during the story. */
export function changedRules(recording: string): string {
  const { rules = [] }: { rules?: unknown[] } = JSON.parse(recording).scenario;
  return joined("sentences", [
    words.live_timers,
    rules.includes("omits-no-op") && words.live_no_op,
    words.live_reads,
  ]);
}
