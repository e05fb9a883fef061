/** The rules that are broken on purpose, in words. */
import words from "../../../src/text/en/failures.json" with { type: "json" };
import type { Flaw, FlawStory } from "../../pkg/raftarium.js";
import { flaws } from "../wasm/load.js";
import { say } from "./say.js";

let known: readonly FlawStory[] | undefined;

/** The story of a flaw. The core must be loaded. */
export function flawStory(flaw: Flaw): FlawStory | undefined {
  known ??= flaws();
  return known.find(({ name }) => name === flaw);
}

/** "a leader counts copies of entries from older terms". */
export function flawTitle(flaw: Flaw): string {
  const title = flawStory(flaw)?.title ?? flaw;
  return title.charAt(0).toLowerCase() + title.slice(1).replace(/\.$/, "");
}

/** "Bug on purpose: a leader counts copies of entries from older terms". */
export function flawText(flaw: Flaw): string {
  return say(words.flaw_text, { flaw: flawTitle(flaw) });
}
