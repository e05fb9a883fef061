/** The report on a run of MIT's lab, in which a late AppendEntries cuts a log. */
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { Lanes } from "../../src/features/report/model/lanes.js";
import { viewOfCulprit } from "../../src/features/report/model/spans.js";
import { Playback } from "../../src/features/report/player/playback.js";
import { sceneAt } from "../../src/features/report/player/scene.js";
import { type Run, runIn, withRun } from "../../src/features/report/run.js";
import { whyEntry } from "../../src/features/report/why/entry.js";
import { expect, test } from "../cluster.js";
import { longRun } from "../long-run.mjs";

const append = { from: 0, to: 1, kind: "AppendEntries", text: "{}" };
const CLAIM = "a late AppendEntries removes no entry";
const RUN: Run = {
  ...longRun(0, 3, 0),
  part: "3B",
  test: { name: "late-append", claim: CLAIM, rule: CLAIM, status: "failed" },
  end_us: 900_000,
  messages: [
    { ...append, sent_us: 100_000, arrived_us: 300_000, label: "prev 0, +1" },
    { ...append, sent_us: 200_000, arrived_us: 205_000, label: "prev 0, +2" },
    { ...append, sent_us: 800_000, arrived_us: 805_000, label: "prev 2, +1" },
  ],
  states: [{ node: 0, at_us: 0, term: 2, role: "leader" }],
  implied_logs: [
    { node: 1, at_us: 205_000, applied: 1, log: { from: 1, entries: [{ term: 1 }, { term: 2 }] } },
    { node: 1, at_us: 805_000, applied: 1, log: { from: 2, entries: [] } },
  ],
  failure: {
    kind: "silent",
    title: "n1 lost an entry",
    what: "it rejected entry 3",
    at_us: 805_000,
    node: "n1",
    operations: [],
    contradicting: [],
    is_at_start: false,
    steps: [
      { at_us: 205_000, lane: 1, text: "it accepts entry 2", message: 1 },
      { at_us: 300_000, lane: 1, text: "it must keep entry 2", message: 0, is_culprit: true },
      { at_us: 805_000, lane: 1, text: "it rejected entry 3" },
    ],
  },
};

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

test(
  "the report opens on the guilty RPC, labels the arrows, and comes back to it",
  { tag: "@journey" },
  async ({ page }, info) => {
    const viewer = readFileSync(
      new URL("../../../src/cli/programs/judge/viewer.html", import.meta.url),
      "utf8",
    );
    const file = info.outputPath("report.html");
    writeFileSync(file, withRun(viewer, RUN));
    const drawn = new Set<string>();
    await page.exposeFunction("noteText", (text: string) => void drawn.add(text));
    await page.addInitScript(
      "CanvasRenderingContext2D.prototype.fillText = (text) => noteText(text)",
    );
    await page.goto(pathToFileURL(file).href);
    await expect(page.locator(".test p:visible")).toHaveCount(1);
    const step = page.locator(".step");
    await expect(step).toContainText(/The RPC to look at\s+Step 2 of 3.*must keep entry 2/s);
    await expect
      .poll(() => [...drawn])
      .toEqual(expect.arrayContaining(["AppendEntries: prev 0, +1", "Log"]));
    await page.getByRole("button", { name: "Next" }).click();
    await expect(step).not.toContainText("The RPC to look at");
    await expect.poll(() => [...drawn]).toContain("prev 2, +1");
    await page.getByRole("button", { name: "The failure" }).click();
    await expect(step).toContainText("Step 2 of 3");
  },
);
