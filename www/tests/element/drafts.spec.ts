/** An author's captions outlast changes to the run. These tests need no browser. */
import { createHash } from "node:crypto";
import { expect, test } from "@playwright/test";
import words from "../../../src/text/en/embed.json" with { type: "json" };
import { type Action, readLesson, type Step } from "../../pkg/raftarium.js";
import { seconds } from "../../src/base/text/names.js";
import { say } from "../../src/base/text/say.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { captionFields } from "../../src/cluster/captions/caption-fields.js";
import { Draft } from "../../src/cluster/captions/draft.js";
import { givenByLesson } from "../../src/cluster/captions/given.js";
import { stepsOf } from "../../src/cluster/captions/moments.js";
import { revise } from "../../src/cluster/captions/revise.js";
import { Work } from "../../src/cluster/captions/work.js";
import { COMMANDS } from "../../src/model/commands.js";
import { FIRST_SCENARIO } from "../../src/model/state/state.js";
import { goOn, inCopy } from "../../src/model/world/copies.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { GALLERY } from "../drawing/stops.js";
import { Driver, FRAMES_MAX } from "../driver.js";
import { put } from "../lessons/learner.js";
import { textsIn as renderedTextsIn, textIn } from "../rendered.js";
import { EVERY_CASE, seeds } from "../wide.js";
import { CRASH, randomRun } from "./random-run.js";

class Author extends Driver {
  readonly work = Work.of(this.controller);

  constructor(source: string) {
    super();
    this.controller.wanted.open({ source: source }, undefined);
  }

  get draft(): Draft {
    return this.work.draftFor(this.controller.session.world());
  }

  actAt(us: number, action: Action): void {
    this.controller.time.jumpTo(us);
    this.controller.actions.attemptQuietly(action);
  }

  /** Writes into the last row whose key matches. */
  write(key: RegExp, text: string): void {
    const { draft } = this;
    const row = draft.rows.findLast((row) => key.test(row.key));
    expect(row, String(key)).toBeDefined();
    draft.write(row as NonNullable<typeof row>, text);
  }
}

const stepsIn = ({ rows }: Draft) => stepsOf(rows.filter((row) => row.text && !row.isRemoved));
const textsIn = (draft: Draft) => stepsIn(draft).map(({ say }) => say);
const asideIn = ({ setAside }: Draft) => setAside.map(({ text }) => text);

test("the dialog shows that an inserted caption cuts the one before it short", () => {
  const author = new Author('{"seed": 7}');
  author.actAt(1_000_000, put("1"));
  const notes = () =>
    renderedTextsIn(
      captionFields(author.draft, () => undefined),
      ".cut",
    );
  const full = seconds(stepsIn(author.draft)[2]?.at_us ?? 0);
  author.controller.time.jumpTo(1_005_000);
  expect(notes()).toEqual([]);
  author.write(/^moment/, "It waits.");
  const time = seconds(stepsIn(author.draft)[2]?.at_us ?? 0);
  expect(notes()).toEqual([textIn(say(words.cut_short, { time, full }))]);
});

test("the paused moment gets a caption, and the step before it ends there at the latest", () => {
  const author = new Author('{"seed": 7}');
  author.actAt(1_000_000, { isolate: { replica: "leader" } });
  author.actAt(1_000_000, put("1"));
  author.controller.time.jumpTo(1_040_000);
  author.write(/^\[.*request/, "It can't commit.");
  author.write(/^moment/, "It waits.");
  const steps = stepsIn(author.draft);
  const index = steps.findIndex(({ say }) => say === "It waits.");
  expect(steps[index]?.at_us).toBe(1_040_000);
  expect(steps[index - 1]?.say).toBe("It can't commit.");
  expect(steps[index - 1]?.at_us).toBeLessThanOrEqual(1_040_000);

  // An action at that moment belongs to the next step.
  author.actAt(1_040_000, { heal_all: {} });
  expect(stepsIn(author.draft).slice(index, index + 2)).toMatchObject([
    { say: "It waits.", at_us: 1_039_999 },
    { from_us: 1_040_000 },
  ]);
});

test("captions after a change are set aside, and return with their run", () => {
  const author = new Author('{"seed": 7}');
  author.actAt(1_000_000, put("1"));
  author.actAt(2_000_000, CRASH);
  author.write(/^\[.*request/, "Put.");
  author.write(/^\[.*crash/, "Crash.");
  author.write(/^end/, "End.");
  const before = stepsIn(author.draft);
  author.actAt(1_500_000, put("2"));
  expect(textsIn(author.draft).filter((text) => before.some(({ say }) => say === text))).toEqual(
    before.slice(0, 3).map(({ say }) => say),
  );
  expect(asideIn(author.draft)).toEqual(["Crash.", "End."]);
  author.controller.time.seek({ branch: 0, to: { time_us: 2_000_000 } }, { atOnce: true });
  expect(stepsIn(author.draft)).toEqual(before);

  author.actAt(1_700_000, put("3"));
  const { draft } = author;
  draft.drop(draft.setAside[0] as Draft["setAside"][number]);
  expect(asideIn(draft)).toEqual(["End."]);
});

test("only another run begins a new draft, and the old text is kept", () => {
  const author = new Author('{"seed": 7}');
  const { controller, work } = author;
  author.actAt(1_000_000, put("1"));
  author.actAt(2_000_000, CRASH);
  author.write(/^\[.*request/, "Put.");
  expect(controller.open("{")).toBe(false);
  controller.undo();
  expect(textsIn(author.draft)).toContain("Put.");
  COMMANDS.restart.run(controller);
  author.actAt(1_000_000, put("1"));
  expect(textsIn(author.draft)).not.toContain("Put.");
  expect(work.earlier.map(({ draft }) => draft?.texts)).toEqual([["Put."]]);
});

test("a scenario's captions are the first draft, as far as they are true", () => {
  const author = new Author("failover");
  const story = readLesson("failover").steps.map(({ say }) => say);
  expect(textsIn(author.draft)).toEqual(story);
  // The scenario's leader crashes at 0.6 s.
  const earlier = stepsIn(author.draft).filter(({ at_us = 0 }) => at_us < 599_000);
  author.actAt(599_000, { isolate: { replica: 1 } });
  const kept = textsIn(author.draft).filter((text) => story.includes(text));
  expect(kept).toEqual(story.slice(0, earlier.length));
  expect(kept.length).toBeGreaterThan(2);
  expect(kept.length).toBeLessThan(story.length);
  expect(asideIn(author.draft)).toEqual([]);
});

test("a lesson's steps keep their fields, and stay valid around a new one", () => {
  const steps: Step[] = [
    { say: "First." },
    { say: "Leader.", on: "leader_elected", at_us: 5, title: "Won", so: { leaders: 1 } },
    { say: "Later.", at_us: 900_000, about: ["client"], may: ["crash"] },
  ];
  const lesson = { title: "Mine", recording: { scenario: {}, seed: 7 }, steps };
  const author = new Author(JSON.stringify(lesson));
  expect(stepsIn(author.draft)).toEqual(steps);
  author.controller.time.jumpTo(50_000);
  author.write(/^moment/, "New.");
  const revised = stepsIn(author.draft);
  expect(revised.toSpliced(1, 1)).toEqual([steps[0], { ...steps[1], at_us: 50_000 }, steps[2]]);
  expect(readLesson(JSON.stringify({ ...lesson, steps: revised })).steps[1]?.say).toBe("New.");
});

test("a random lesson keeps its steps, and a change loses no text", { tag: "@wide" }, () => {
  for (const seed of seeds(EVERY_CASE ? 300 : 6, 1)) {
    const { scenario, moves, draw } = randomRun(seed);
    const author = new Author(JSON.stringify(scenario));
    for (const [delayUs, action] of moves) {
      author.actAt(author.view.now_us + delayUs, action);
    }
    const run = author.controller.session.world();
    const lastUs = run.now.at_us;
    author.controller.time.jumpTo(draw(lastUs + 1));
    const first = author.draft;
    for (const [index, row] of first.rows.entries()) {
      first.write(row, index === 0 || draw(3) > 0 ? `Caption ${index}` : "");
    }
    const recording = run.enter((world) => world.recording());
    const lesson = { title: "Mine", recording, steps: stepsIn(first) };

    author.controller.open(recording);
    const again = author.controller.session.world();
    const draft = new Draft(again, givenByLesson(lesson, again));
    expect(stepsIn(draft), `seed ${seed}`).toEqual(lesson.steps);

    const changeUs = draw(lastUs + 1_000_000);
    author.actAt(changeUs, put("9"));
    draft.follow(again);
    const steps = stepsIn(draft);
    const texts = [...textsIn(draft), ...asideIn(draft)].filter((it) => it?.startsWith("Caption"));
    expect(texts, `seed ${seed}`).toEqual(lesson.steps.map(({ say }) => say));
    const earlier = lesson.steps.filter(({ at_us = 0 }) => at_us < changeUs);
    expect(steps.slice(0, earlier.length), `seed ${seed}`).toEqual(earlier);
    expect(() => readLesson(JSON.stringify({ ...lesson, steps })), `seed ${seed}`).not.toThrow();
    author.controller.session.detach();
  }
});

test("the furthest moment can get a caption too, which stays while the end moves on", () => {
  const author = new Author('{"seed": 7}');
  author.controller.time.jumpTo(2_000_000);
  author.write(/^moment/, "Now.");
  expect(textsIn(author.draft).at(-2)).toBe("Now.");
  author.controller.time.jumpTo(6_000_000);
  const times = stepsIn(author.draft).map(({ at_us }) => at_us);
  expect(times.slice(-2)).toEqual([2_000_000, 6_000_000]);
});

test("an action leaves a rewritten end where its author last saw it", () => {
  const author = new Author('{"seed": 7}');
  const endUs = () => stepsIn(author.draft).find(({ say }) => say === "End.")?.at_us;
  author.controller.time.jumpTo(2_000_000);
  author.write(/^end/, "End.");
  author.controller.time.jumpTo(6_000_000);
  expect(endUs()).toBe(6_000_000);
  author.actAt(7_000_000, CRASH);
  expect(endUs()).toBe(6_000_000);
});

test("an inserted step looks like the pasted step before it", () => {
  const look: Step = { show: ["logs"], layout: "rows", may: ["crash"] };
  const steps: Step[] = [
    { say: "First." },
    { say: "Second.", title: "Two", at_us: 300_000, ...look },
    { say: "Last.", at_us: 900_000 },
  ];
  const recording = { scenario: {}, seed: 7 };
  const author = new Author(JSON.stringify({ title: "Mine", recording, steps }));
  author.controller.time.jumpTo(500_000);
  author.write(/^moment/, "New.");
  expect(stepsIn(author.draft)[2]).toEqual({ say: "New.", at_us: 500_000, ...look });
});

test("a run that is too long or too large is refused, and the run and the draft stay", () => {
  const lateUs = 600_000_000;
  const other = new Author('{"seed": 7}');
  other.controller.time.jumpTo(lateUs);
  const lateMoment = `#${other.controller.sharing.address()?.fragment}`;
  other.actAt(lateUs, CRASH);
  const lateAction = other.controller.session.world().enter((world) => world.recording());
  const lesson = (recording: object, at_us = 0) =>
    JSON.stringify({ title: "Mine", recording, steps: [{ say: "Only.", at_us }] });
  // Hashes do not compress.
  const hashes = Array.from({ length: 110 }, (_, index) =>
    createHash("sha512").update(String(index)).digest("base64"),
  );
  const busy = new Author('{"seed": 7}');
  for (const [index, hash] of hashes.entries()) {
    busy.actAt(500_000 + index * 100_000, put(hash));
  }
  const manyActions = busy.controller.session.world().enter((world) => world.recording());

  const author = new Author('{"seed": 7}');
  author.write(/^start/, "Mine.");
  const { run } = author.controller;
  for (const [text, cause] of [
    [lateMoment, words.too_long],
    [lesson(lateAction), words.too_long],
    [lesson({ scenario: {}, seed: 7 }, lateUs), words.too_long],
    [JSON.stringify(manyActions), words.too_large],
    [JSON.stringify({ story: hashes.join(" ") }), words.too_large],
  ] as const) {
    expect
      .soft(revise(author.controller, text))
      .toMatchObject({ message: expect.stringContaining(cause) });
  }
  expect(author.controller.run === run).toBe(true);
  expect(textsIn(author.draft)[0]).toBe("Mine.");
});

test("“Undo” of a trial brings a pasted figure back, and no other run", () => {
  const author = new Author('{"seed": 7}');
  const { controller } = author;
  const actions = () => author.simulation.recording().interventions ?? [];
  const undo = () => {
    controller.undo();
    author.awaitSeek();
    return actions().length;
  };
  author.actAt(1_000_000, put("1"));
  author.actAt(2_000_000, CRASH);
  author.actAt(3_000_000, put("2"));
  const recording = author.simulation.recording();
  const steps = stepsIn(author.draft);
  expect(revise(controller, JSON.stringify({ title: "Mine", recording, steps }))).toMatchObject({
    isOpen: true,
  });

  // The first trial comes after all actions, and so starts no branch.
  for (const us of [4_000_000, 1_500_000, 500_000, 2_000_000]) {
    author.actAt(us, put("8"));
    const tried = actions().length;
    author.actAt(us + 100_000, put("9"));
    expect(undo()).toBe(tried);
    undo();
    expect(author.view.now_us).toBe(us);
    expect(actions()).toEqual(recording.interventions);
    expect(stepsIn(author.draft)).toEqual(steps);
    expect(asideIn(author.draft)).toEqual([]);
  }
  // The figure's own actions can still be taken back.
  expect([undo(), undo()]).toEqual([2, 1]);

  controller.open(recording);
  author.actAt(1_500_000, put("8"));
  expect(undo()).toBe(1);
});

/** Steps through a scenario as a figure, and returns the moment of each caption's stop. */
function stopsOf(author: Author, count: number): number[] {
  const { controller } = author;
  controller.set({ room: { line: "reserved", ends: true } });
  controller.pace.speed = FIRST_SPEED;
  author.goTo(0);
  return Array.from({ length: count }, (_, step) => {
    controller.steps.next();
    for (let frame = 0; frame < FRAMES_MAX && controller.playing; frame += 1) {
      author.drawFrame();
    }
    expect(controller.state.line?.fact).toMatchObject({ kind: "caption", step });
    return author.view.now_us;
  });
}

test("a gallery's caption rests on the picture that it has in the gallery", {
  tag: "@wide",
}, () => {
  const names = new Set(GALLERY.map(({ name }) => name));
  expect(names.size).toBeGreaterThan(10);
  for (const name of [...names].filter((_, at) => EVERY_CASE || at % 4 === 0)) {
    const author = new Author(name);
    const endsUs = stepsIn(author.draft).map(({ at_us = 0 }) => at_us);
    const picturesAt = (timesUs: number[]) =>
      inCopy(name, author.simulation.seed, (world) =>
        timesUs.map((us) => {
          goOn(world, us);
          const { replicas, clients } = world.view();
          return {
            replicas: replicas.map((it) => [it.status, it.role, it.term, it.log, it.last_applied]),
            requests: clients.map(({ current }) => current?.operation),
            messages: readMessages(world.messages(), 100).map(({ id }) => id),
          };
        }),
      );
    // A figure also stops when its caption has been read, which may be before the next heartbeat leaves.
    const stops = picturesAt(stopsOf(author, endsUs.length)).map((stop) => ({
      ...stop,
      messages: expect.arrayContaining(stop.messages),
    }));
    expect.soft(picturesAt(endsUs), name).toEqual(stops);
    author.controller.session.detach();
  }
});

test("a late first caption passes the opening, and keeps that in its own lesson", () => {
  const story = [
    { at_us: 1_000_000, say: "A leader has been elected." },
    { at_us: 1_200_001, say: "It has crashed." },
  ];
  const actions = [{ at_us: 1_200_000, do: CRASH }];
  const author = new Author(JSON.stringify({ seed: 7, story, actions }));
  const steps = stepsIn(author.draft);
  expect(steps.map(({ say, from_us }) => [say, from_us])).toEqual([
    [story[0]?.say, 1_000_000],
    [story[1]?.say, undefined],
  ]);
  expect(steps[0]?.at_us).toBeLessThan(1_200_000);
  const recording = author.simulation.recording();
  revise(author.controller, JSON.stringify({ title: "Mine", recording, steps }));
  expect(stepsIn(author.draft)).toEqual(steps);
});

test("the first scenario offers its captions only if its figure was pasted", () => {
  const author = new Author(FIRST_SCENARIO);
  expect(textsIn(author.draft)[0]).toBe(words.run_starts);
  revise(author.controller, `player.html?scenario=${FIRST_SCENARIO}`);
  expect(textsIn(author.draft)).toEqual(readLesson(FIRST_SCENARIO).steps.map(({ say }) => say));
});

test("the captions that the run does not reach are set aside, until their author drops them", () => {
  const story = [
    { on: "leader_elected", say: "One." },
    { on: "log_truncated", say: "Two." },
    { say: "Three." },
  ];
  const { draft } = new Author(JSON.stringify({ seed: 1, replicas: 3, story }));
  const [two, three] = draft.unreached;
  expect(textsIn(draft)).toEqual(["One."]);
  expect([two, three]).toEqual([
    { number: 2, text: "Two." },
    { number: 3, text: "Three." },
  ]);
  draft.drop(two as NonNullable<typeof two>);
  expect(draft.unreached).toEqual([three]);
});

test("a caption keeps the client that it waits for", () => {
  const operation = { get: { key: "x" } };
  const actions = [{ at_us: 1_000_000, do: { request: { client: 2, operation } } }];
  const awaited = { on: { arrived: { kind: "client_answer" } }, client: 2 };
  const workload = { clients: 1, operations_per_second: 0 };
  const story = [{ ...awaited, say: "C2 gets its answer." }];
  const { draft } = new Author(JSON.stringify({ seed: 1, workload, actions, story }));
  expect(stepsIn(draft)).toMatchObject([awaited]);
});
