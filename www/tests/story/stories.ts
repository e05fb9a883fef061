/** Stories for the tests. The core runs in Node. */
import { readFileSync } from "node:fs";
import { initSync, performStory } from "../../pkg/raftarium.js";
import { stepsOf } from "../../src/features/authoring/story/scenes.js";

export function example(name: string): string {
  return readFileSync(new URL(`../../../src/story/examples/${name}.txt`, import.meta.url), "utf8");
}

export const FAULTS = `replicas: a b c
a wins
put x=1 at a
> A request waits.
a sends to b, delayed
> Its entry is slow.
a sends to c, lost
> Another copy is lost.
the delayed message arrives
the reply arrives
> The first copy arrives.
split a b | c
a takes a snapshot
> A snapshot replaces it.`;

export const LONG_NAMES = `first index: 500
"Frankfurt am Main": 1 1 3, leader
"São Paulo": 1 2 2
Oslo: 1
> Three cities.
"Frankfurt am Main" sends to all
> They agree.`;

export const LONGEST = `replicas: a b c d e f g h i\na wins\n${"a appends an entry\na sends to b\n".repeat(99)}a sends to c`;

/** Performs a story, which must play to its end. */
export function perform(text: string) {
  initSync({ module: readFileSync(new URL("../../pkg/raftarium_bg.wasm", import.meta.url)) });
  const story = performStory(text, false);
  if (story.error) {
    throw new Error(`Line ${story.error.line}: ${story.error.message}`);
  }
  return { story, steps: stepsOf(story) };
}
