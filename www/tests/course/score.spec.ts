/** The numbers and the verdict of a test's graded run, and the course's files in a cluster without a score. */

import words from "../../../src/text/en/score.json" with { type: "json" };
import { say } from "../../src/base/text/say.js";
import { courseFiles, gradedScenario } from "../../src/base/wasm/load.js";
import { RaftEventList } from "../../src/cluster/controls/event-list.js";
import { openFile } from "../../src/cluster/controls/scenario-file.js";
import { RaftNarrationPanel } from "../../src/cluster/panels/narration.js";
import { RaftScore } from "../../src/features/course/raft-score.js";
import { testResolver } from "../../src/features/course/resolver.js";
import { expect } from "../cluster.js";
import { Laboratory } from "../laboratory/model.js";
import { listenersIn, textIn, textsIn } from "../rendered.js";
import { test } from "../site/downloaded.js";
import { EVERY_CASE } from "../wide.js";
import { pinned, ROWS, SHORT } from "./pinned.js";

/** The cluster of a paused tag with the part `score`. */
class Scored extends Laboratory {
  /** Starts a test as the tag's first run, and waits for its grading. */
  static async start(source: string, seed?: number): Promise<Scored> {
    const scored = new Scored();
    const { controller } = scored;
    controller.host.resolve = testResolver(controller, () => "named");
    controller.pause();
    controller.source = source;
    controller.seed = seed;
    controller.session.attach();
    await controller.session.wake();
    await expect.poll(() => controller.run !== undefined, { intervals: [20] }).toBe(true);
    scored.drawFrame();
    return scored;
  }

  get status(): string | undefined {
    return this.texts("p")[0];
  }

  /** The strip's messages, failures, duplicates, median latency and redirects. */
  get totals(): string[] {
    return this.texts(".value").map((text) => text.replace(/[^\d.]/g, ""));
  }

  texts(selector: string): string[] {
    return textsIn(this.render(RaftScore), selector);
  }

  seekTo(us: number): void {
    this.goTo(us);
    this.awaitSeek();
  }

  press(label: string): void {
    const place = this.texts("button").indexOf(label);
    expect(place, label).not.toBe(-1);
    listenersIn(this.render(RaftScore))[place]?.call({});
    this.awaitSeek();
  }

  [Symbol.dispose](): void {
    this.controller.session.detach();
  }
}

/** These have no fault, a crash, and every kind of fault. The table's test compares all rows with the command line's. */
const SAMPLE = ["simple-reads", "crash-leader", "advanced-all"];

test("each built-in test ends with the command line's numbers, also after seeking back and forth", {
  tag: "@wide",
}, async ({ lab: _ }) => {
  expect(ROWS).toHaveLength(16);
  expect(ROWS.map(({ name }) => name)).toEqual(expect.arrayContaining(SAMPLE));
  for (const { name, figures, tiers } of ROWS.filter(
    ({ name }) => EVERY_CASE || SAMPLE.includes(name),
  )) {
    using scored = await Scored.start(name);
    expect(scored.status).toContain(`${name}, seed 1`);
    scored.press("Go to the end");
    expect(scored.totals.slice(0, 4), name).toEqual(figures);

    scored.seekTo(15_200_000);
    const { counters } = scored.view;
    const sofar = [counters.replica_messages, 0, 0, counters.redirected_operations].map(String);
    expect(scored.totals.toSpliced(3, 1), name).toEqual(sofar);
    expect(scored.texts(".tier"), name).toEqual([]);

    scored.press("Go to the end");
    expect(scored.totals.slice(0, 4), name).toEqual(figures);
    expect(scored.texts(".tier"), name).toEqual(tiers);
    expect(scored.status, name).toContain("passes");
  }
});

test("only the unchanged built-in test gets its name on the strip and on paper", async ({
  lab: _,
}) => {
  const title = "crash-leader";
  const real = gradedScenario(courseFiles().find(({ name }) => name === title)?.text ?? "", title);
  for (const [scenario, name] of [
    [real, title],
    [gradedScenario(JSON.stringify(SHORT), title), say(words.custom, { title })],
    [{ ...real, timing: { ...real.timing, heartbeat_ticks: 30 } }, say(words.custom, { title })],
  ] as const) {
    using scored = await Scored.start(JSON.stringify(scenario));
    scored.press("Go to the end");
    const { controller } = scored;
    const run = controller.session.world();
    const [printed] = Object.assign(new RaftScore(), { controller }).printed(run, run.now);
    const verdict = say(words.passed, { title: name, seed: "1" });
    expect([scored.status, printed]).toEqual([verdict, verdict]);
  }
});

test("“Next redirect” shows the redirect with its JSON", async ({ lab: _ }) => {
  using scored = await Scored.start("crash-leader");
  expect(scored.texts(".redirect")).toEqual([""]);
  scored.press("Next redirect");
  expect(scored.texts(".redirect")[0]).toMatch(/^R\d redirects C\d's “put/);
  expect(JSON.parse(scored.texts("code")[0] ?? "")).toMatchObject({ type: "redirect" });
  scored.seekTo(6_000_000);
  expect(scored.texts(".redirect")).toEqual([""]);
});

test("a failing file's waiting requests fail only at the end", async ({ lab: _ }) => {
  const kill = { type: "kill_non_leader", time: 1 };
  using scored = await Scored.start(JSON.stringify({ ...SHORT, events: [kill, kill] }));
  scored.seekTo(8_900_000);
  expect(scored.totals[1]).toBe("0");
  scored.press("Go to the end");
  expect(scored.status).toContain("fails");
  expect(Number(scored.totals[1])).toBeGreaterThan(5);
});

test("a run with wrong gets fails, and the strip says that it is linearizable", async ({
  lab: _,
}) => {
  using scored = await Scored.start("advanced-all", 13);
  scored.press("Go to the end");
  expect(scored.status).toContain("fails");
  expect(scored.texts(".remark")).toEqual([expect.stringMatching(/27 wrong gets.*linearizable/)]);
});

test("an action leaves the graded run, before its end and after it, and a button leads back", async ({
  lab: _,
}) => {
  using scored = await Scored.start("simple-reads");
  for (const us of [8_000_000, 37_000_000]) {
    scored.seekTo(us);
    scored.apply({ crash: { replica: 2 } });
    expect(scored.status).toContain("no longer the graded run");
    // The style sheet hides the numbers of this class.
    expect(scored.texts("dl.void")).toHaveLength(1);
    expect(textsIn(scored.render(RaftEventList), "details.json")).toEqual([]);
    scored.press("Back to the graded run");
    expect(scored.status).toContain("simple-reads, seed 1");
    const { now_us, replicas } = scored.view;
    expect([now_us, replicas[1]?.status]).toEqual([us, "running"]);
  }
  expect(scored.totals.slice(0, 4)).toEqual(ROWS[0]?.figures);
});

test("a test ignores a bad seed", async ({ lab: _ }) => {
  for (const seed of [-1, Number.NaN]) {
    using scored = await Scored.start("simple-reads", seed);
    expect(scored.status).toContain("simple-reads, seed 1");
    expect(scored.controller.state.failure).toContain("seed");
  }
});

test("a test's speed holds for its run alone, and yields to any choice", async ({ lab: _ }) => {
  using scored = await Scored.start(JSON.stringify(SHORT));
  const { controller } = scored;
  const speedOf = (source: string) => controller.open(source) && controller.speed;
  expect([controller.speed, speedOf("failover")]).toEqual([1, 0.1]);
  // This choice equals the default.
  controller.speed = 0.1;
  expect([speedOf(JSON.stringify(SHORT)), controller.narrator.isOn]).toEqual([0.1, false]);
  controller.speed = null;
  expect([controller.speed, speedOf("failover"), controller.narrator.isOn]).toEqual([1, 0.1, true]);
  controller.pace.speed = 0.5;
  expect([speedOf(JSON.stringify(SHORT)), speedOf("failover")]).toEqual([0.5, 0.5]);
});

test("a grading stops for another source and at the tag's removal, and begins again when the tag is back", async ({
  lab: _,
}) => {
  using scored = await Scored.start("failover");
  const { controller } = scored;
  const { resolve } = controller.host;
  const results: unknown[] = [];
  controller.host.resolve = (...given) => {
    const result = resolve(...given);
    results.push(result);
    return result;
  };
  // Without its majority, this test takes many slices.
  const kills = [3, 8].map((time) => ({ type: "kill_leader", time }));
  const long = JSON.stringify({ lifetime: 300, replicas: 3, requests: 5000, events: kills });

  controller.open(long);
  controller.open("partition");
  expect(await results[0]).toHaveProperty("refusal");
  expect([controller.source, controller.speed]).toEqual(["partition", 0.1]);

  controller.open(long);
  controller.session.detach();
  expect(await results[2]).toHaveProperty("refusal");

  controller.source = JSON.stringify(SHORT);
  for (const _move of [1, 2]) {
    controller.session.detach();
    controller.session.attach();
    await controller.session.wake();
  }
  await expect.poll(() => controller.state.opening?.graded, { intervals: [20] }).toBeDefined();
  expect(controller.state.failure).toBeUndefined();
});

test("a test file and a recording are opened like a scenario", async ({ lab }) => {
  const { controller } = lab;
  await openFile(new File([pinned("few-messages.json")], "few-messages.json"), controller);
  lab.drawFrame();
  expect(controller.run?.scenario.title).toContain("A test file of the course");
  expect(textIn(lab.render(RaftNarrationPanel))).toContain("The leader crashes.");

  const crash = { after_events: 0, at_us: 0, action: { crash: { replica: 2 } } };
  const recording = { scenario: { title: "Kept" }, seed: 5, interventions: [crash] };
  const kept = { failure: null, end: { events: 9, at_us: 9, rest: null }, recording };
  await openFile(new File([JSON.stringify(kept)], "kept.json"), controller);
  expect([controller.run?.scenario.title, controller.state.seed]).toEqual(["Kept", 5]);
  lab.playUntil(() => lab.view.replicas[1]?.status === "crashed");
  // A recording cannot be replayed with another seed, so the seed box starts its scenario again.
  controller.open(controller.source, 6);
  expect(controller.state.failure).toContain("the recording is of seed 5, not 6");
  controller.openWithSeed(6);
  expect([controller.run?.scenario.title, controller.seed]).toEqual(["Kept", 6]);
  expect(controller.state.failure).toBeUndefined();
});
