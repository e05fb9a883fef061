/** Stories for the tests. The core runs in Node. */
import { readFileSync } from "node:fs";
import { initSync, performStory } from "../../pkg/raftarium.js";

export function example(name: string): string {
  return readFileSync(
    new URL(`../../../src/extras/figures/story/examples/${name}.txt`, import.meta.url),
    "utf8",
  );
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

/** A story with two questions, for the content of a tag. */
export const QUESTIONS = `replicas: A B C
A wins
> One.
put x=1 at A
A sends to B
> Two.
? entry 1 is committed > Is <b> safe?
? A stores x=2 > Is it 2?
A crashes
> Later. ${"This caption is long. ".repeat(20)}`.replace("<", "&lt;");

/** Performs a story, which must play to its end. */
export function perform(text: string) {
  initSync({ module: readFileSync(new URL("../../pkg/raftarium_bg.wasm", import.meta.url)) });
  const story = performStory(text, false);
  if (story.error) {
    throw new Error(`Line ${story.error.line}: ${story.error.message}`);
  }
  return story;
}

/** Returns a story of random lines, without those that cannot happen. */
export function randomStory(seed: number): string {
  let state = (seed * 7919) % 0x7fff_ffff;
  const pick = <T>(items: readonly T[]) => {
    state = (state * 48_271) % 0x7fff_ffff;
    return items[state % items.length] as T;
  };
  const names = pick([
    ["A", "B", "C"],
    ["S1", "S2", "S3", "S4", "S5"],
    ["Wolverhampton", "Oslo", "乌鲁木齐"],
  ]);
  let text = `replicas: ${names.join(" ")}\n${names[0]} wins`;
  perform(text);
  for (let count = 0; count < 40; count += 1) {
    const [one, other] = [pick(names), pick(names)];
    const line = pick([
      `${one} ${pick(["wins", "times out", "crashes", "restarts"])}`,
      `${one} ${pick(["restarts", "takes a snapshot", "appends 4 entries"])}`,
      `${pick(["put x=a", "put balance=1000000", "put W=WWW", "get x"])} at ${one}`,
      `${one} sends to all`,
      `${one} sends to ${other}, ${pick(["lost", "delayed", "once"])}`,
      pick([
        "the delayed message arrives",
        "heal",
        `split ${one} | ${names.filter((name) => name !== one).join(" ")}`,
      ]),
      pick([
        "> A caption with **strong words**, which is too long for one line of a phone.",
        "> 领导者把条目复制给跟随者，但是这条消息在途中丢失了，所以没有提交。",
      ]),
    ]);
    text += performStory(`${text}\n${line}`, false).error ? "" : `\n${line}`;
  }
  return text;
}
