/** The report on a run of MIT's lab, in which a late AppendEntries cuts a log. */
import { Lanes } from "../../src/features/report/model/lanes.js";
import { viewOfCulprit } from "../../src/features/report/model/spans.js";
import { Playback } from "../../src/features/report/player/playback.js";
import { sceneAt } from "../../src/features/report/player/scene.js";
import { runIn } from "../../src/features/report/run.js";
import { whyEntry } from "../../src/features/report/why/entry.js";
import { expect, test } from "../cluster.js";
import { RUN } from "./late-append.js";

test("the guilty RPC is in sight from end to end, with the log that it meets", () => {
  const span = viewOfCulprit(RUN)?.span;
  expect(span?.from_us).toBeLessThan(100_000);
  expect(span?.to_us).toBeGreaterThan(300_000);
  const peer = (us: number) => sceneAt(new Playback(new Lanes(RUN)), us).replicas[1];
  expect(peer(300_000)).toMatchObject({ log: { commit: 1, entries: [{ term: 1 }, { term: 2 }] } });
  expect(peer(805_000)?.log?.entries).toMatchObject([{ term: 1 }]);
});

test("an entry of an implied log is explained", () => {
  const why = (index: number) => whyEntry(new Lanes(RUN), 1, index, 300_000).reasons.join(" ");
  expect(why(1)).toMatch(/in term 1\. \w+ has applied it/);
  expect(why(2)).toMatch(/in term 2\. \w+ has not applied it/);
  expect(why(3)).toContain("its log ends at 2");
});

test("a step about a message that the run lacks is refused", () => {
  expect(() => runIn(JSON.stringify({ ...RUN, messages: [] }))).toThrow(
    "steps[0].message is not a message",
  );
});
