/** At each stop of a figure, the picture points at what the caption says, and everything has its room. */
import speech from "../../../src/text/en/speech.json" with { type: "json" };
import words from "../../../src/text/en/stage.json" with { type: "json" };
import type { Action, Scenario, StoryStep } from "../../pkg/raftarium.js";
import { say } from "../../src/base/text/say.js";
import { boxAround } from "../../src/picture/paint/layout.js";
import { shownClients } from "../../src/picture/paint/world/clients.js";
import { spotOnTrack } from "../../src/picture/paint/world/tracks.js";
import { expect } from "../cluster.js";
import { isIn } from "../geometry/ink.js";
import { illegible } from "../geometry/legibility.js";
import { type Drawn, expectNoFaults } from "../geometry/pictures.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { COLUMN, drawStop, GALLERY, PHONE, type Stop, stopOf, stopsOf } from "./stops.js";

const LINK = { latency: { fixed: { us: 10_000 } } };

const put = (key: string, value: string) => ({ request: { operation: { put: { key, value } } } });

/** Returns the stops of a run in which R1 leads from 40 ms on. The times are in milliseconds. */
function stopsIn(
  lab: Laboratory,
  timed: [number, ...Action[]][],
  captions: Record<number, string>,
  more: Scenario = {},
): Stop[] {
  const start: Action[] = [{ time_out: { replica: 1 } }, { mislead: { client: 1, replica: 1 } }];
  const actions = [[10, ...start] as const, ...timed].flatMap(([ms, ...all]) =>
    all.map((it) => ({ at_us: 1000 * ms, do: it })),
  );
  const story = Object.entries(captions).map(
    ([ms, text]): StoryStep => ({ at_us: 1000 * Number(ms), say: text }),
  );
  const usual = { seed: 1, replicas: 3, network: LINK, client_network: LINK };
  const settings = { candidates_catch_up: false, clients: { attempts_max: 1 }, ...more };
  const stops = stopsOf(lab, JSON.stringify({ ...usual, ...settings, actions, story }));
  return stops.slice(0, story.length);
}

function labelsOf(stop: Stop): string[] {
  return drawStop(stop).plates.flatMap(({ lines }) => lines);
}

test("a caption marks the cells whose command it quotes, and no other word does", ({ lab }) => {
  const get = { request: { operation: { get: { key: "x" } } } };
  const captions = {
    500: "R1 has x = 1.",
    510: "看看x=12和ax = 1。",
    520: "The no-op is entry 1. Who has x? Not x = 1.5.",
    530: "“x?” is a get.",
    540: "That was x = 12.",
  };
  const actions = [put("x", "1"), put("x", "12"), put("ax", "1"), get];
  const stops = stopsIn(lab, [[100, ...actions]], captions);
  const marked = [...stops, stopOf(lab)].map(({ look }) => look.marks?.cells(3));
  expect(lab.controller.state.hasEnded).toBe(true);
  expect(marked).toEqual([[2], [3, 4], [], [5], [3], [3]]);
});

test("“replaced” stays while its caption does, also after a seek", ({ lab }) => {
  const timed: [number, ...Action[]][] = [
    [90, { isolate: { replica: 1 } }, put("x", "1")],
    [150, { time_out: { replica: 2 } }],
    [300, { heal_all: {} }],
  ];
  const long =
    "R1 has deleted the entry that it could not commit, and stores the leader's instead.";
  const captions = { 290: "R1 is cut off.", 450: long, 460: "Time passes.", 470: "The end." };
  const counts = stopsIn(lab, timed, captions).map(({ scene }) => scene.overwrites?.length);
  expect(counts).toEqual([0, 1, 0, 0]);
  lab.controller.pace.speed = 0.001;
  lab.goTo(455_000);
  expect(stopOf(lab).scene.overwrites).toMatchObject([{ replica: 1, first: 2 }]);
});

test("a lost message is called lost under the caption that follows it, and under no later one", ({
  lab,
}) => {
  const timed: [number, ...Action[]][] = [
    [100, put("x", "1"), { cut: { from: 1, to: 3, both: false } }],
  ];
  const captions = { 100: "You put.", 118: "A copy is lost.", 125: "R2 replies.", 126: "The end." };
  const stops = stopsIn(lab, timed, captions).slice(0, 3);
  const lost = stops.map((stop) => labelsOf(stop).includes(`✕ ${speech.lost_entries}`));
  expect(lost).toEqual([false, true, false]);
});

test("a reply is called lost if its leader crashes before it can commit", ({ lab }) => {
  const labelsAfter = (ms: number) => {
    const crash: [number, Action] = [ms, { crash: { replica: 1 } }];
    const stops = stopsIn(lab, [[100, put("x", "1")], crash], { [ms]: "R1 crashes." });
    return stops.flatMap(labelsOf);
  };
  expect(labelsAfter(126)).toContain(`✕ ${speech.lost_reply}`);
  expect(labelsAfter(180)).toEqual([]);
});

test("a caption marks a snapshot that shows a quoted value", ({ lab }) => {
  const timed: [number, ...Action[]][] = [
    [100, put("x", "1")],
    [200, { take_snapshot: { replica: 1 } }],
  ];
  const [stop] = stopsIn(
    lab,
    timed,
    { 210: "All have x = 1." },
    { snapshots: { retain_entries: 0 } },
  );
  expect([1, 2].map((id) => stop?.look.marks?.cells(id))).toEqual([[1, 2], [2]]);
});

test("a count of copies names its entry where several wait, and a store says that it is one", ({
  lab,
}) => {
  const timed: [number, ...Action[]][] = [
    [90, { isolate: { replica: 1 } }, put("x", "1"), { mislead: { client: 2, replica: 1 } }],
    [130, { request: { client: 2, ...put("y", "2").request } }],
  ];
  const stops = stopsIn(lab, timed, { 110: "R1 has one.", 125: "Wait.", 150: "R1 has two." });
  for (const size of [COLUMN, PHONE]) {
    const texts = stops.map((stop) => drawStop(stop, size).texts.map(({ mark }) => mark.text));
    const counts = texts.map((all) => all.find((text) => text.includes("1 copy")));
    // A phone has the count at the disc, where it always names its entry.
    const copies = say(words.copies_short, { count: 1, needed: 2 });
    expect(counts[0]).toBe(
      size === PHONE ? say(words.copies_of_entry, { index: 2, copies }) : copies,
    );
    expect(counts[2]).toMatch(/^entry 2: 1 copy/);
    expect(texts[2]).toContain(words.empty_store);
  }
});

/** Returns a fault for each client's message whose way passes behind another client's card. */
function behindCards(drawn: Drawn): string[] {
  return drawn.plates.flatMap(({ message: { from, to }, track }) => {
    const way = Array.from({ length: 51 }, (_, step) => spotOnTrack(track, step / 50));
    return shownClients(drawn)
      .filter(({ client }) => Math.min(from, to) < 0 && Math.min(from, to) !== -client.id)
      .filter(({ seat }) => way.some((spot) => isIn(spot, boxAround(seat))))
      .map(({ client }) => `the message from ${from} to ${to} passes behind ${client.name}`);
  });
}

/** Returns a fault for each sign that lacks its words. */
function unexplained({ texts }: Drawn): string[] {
  const bare = [words.empty, words.no_majority];
  return texts
    .map(({ mark }) => mark.text)
    .filter((text) => bare.includes(text) || /\d\/\d|match \d/.test(text))
    .map((text) => `“${text}” explains nothing`);
}

test("at each stop of the gallery, every label is legible, and no arrow passes behind a card", ({
  lab,
}) => {
  const pictures = GALLERY.flatMap((name) => stopsOf(lab, name).map((stop) => drawStop(stop)));
  expect(pictures.length).toBeGreaterThan(100);
  expectNoFaults(pictures, (drawn) => {
    // A skipped command is struck out on purpose.
    const isStruck = (fault: string) =>
      fault.includes("by a path") && drawn.scene.replicas.some(({ log }) => log?.skipped?.length);
    const covered = illegible(drawn).filter((fault) => !isStruck(fault));
    return [...covered, ...behindCards(drawn), ...unexplained(drawn)];
  });
});

test("on a phone, the tag of overwritten entries names them, and leaves the headings visible", ({
  lab,
}) => {
  const wanted = {
    "overwritten-entry": say(words.entry_replaced, { index: 2 }),
    partition: say(words.entry_replaced, { index: 2 }),
    "log-repair": say(words.entries_replaced, { first: 2, last: 3 }),
  };
  for (const [name, tag] of Object.entries(wanted)) {
    const stops = stopsOf(lab, name).filter(({ scene }) => scene.overwrites?.length);
    expect(stops.length).toBeGreaterThan(0);
    for (const drawn of stops.map((stop) => drawStop(stop, PHONE))) {
      const texts = drawn.texts.map(({ mark }) => mark.text);
      expect(texts).toEqual(expect.arrayContaining([tag, words.committed, words.not_known]));
      expect(illegible(drawn)).toEqual([]);
    }
  }
});

test("the legend explains the caption's marks, and keeps its place from stop to stop", ({
  lab,
}) => {
  for (const name of ["election", "overwritten-entry", "log-repair"]) {
    const stops = stopsOf(lab, name);
    for (const size of [COLUMN, PHONE]) {
      const pictures = stops.map((stop) => drawStop(stop, size)).filter(({ legend }) => legend);
      expectNoFaults(pictures, ({ texts }) =>
        texts.some(({ mark }) => mark.text === words.in_the_caption) ? [] : ["the line is missing"],
      );
      expect(new Set(pictures.map(({ legend }) => JSON.stringify(legend))).size).toBe(1);
    }
  }
});
