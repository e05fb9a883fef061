/** The list that shows each key once: its rows, its room, and the entries to which its rows lead. */
import { expect, test } from "@playwright/test";
import words from "../../../src/text/en/stage.json" with { type: "json" };
import type { Operation, Scenario, Simulation } from "../../pkg/raftarium.js";
import { say } from "../../src/base/text/say.js";
import { originOf, writesOf } from "../../src/model/describe/key-writes.js";
import { entryReader, sceneOf } from "../../src/model/describe/simulated.js";
import { DetailCache } from "../../src/model/world/detail-cache.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { boxAround, type Rect, type Size } from "../../src/picture/paint/layout.js";
import { type Needs, needsOf } from "../../src/picture/paint/layouts/needs.js";
import { zoomFor } from "../../src/picture/paint/stage.js";
import { EVERY_CASE, seeds } from "../wide.js";
import { isIn, isText, middleOf } from "./ink.js";
import { illegible } from "./legibility.js";
import { inStoreList, listedRows } from "./listed.js";
import { followersOf, leaderOf, runFor, started, withValues } from "./moments.js";
import {
  ARRANGEMENTS,
  type Drawn,
  draw,
  expectNoFaults,
  inBothLanguages,
  inEverySize,
  STAGES,
  THEME,
} from "./pictures.js";
import { DEJAVU } from "./ruler.js";
import { stateOf } from "./state.js";

/** The laboratory's stage at 1366×768, the same with the side panel, a column of 700 px, and a phone whose form has two rows. */
const LAPTOP = { width: 1302, height: 480 };
const BESIDE_PANEL = { width: 890, height: 480 };
const COLUMN = { width: 684, height: 400 };
const PHONE = { width: 344, height: 440 };

/** Each world keeps its cache, as in the page, so that an outdated list fails a test. */
const caches = new WeakMap<Simulation, DetailCache>();

function pictureOf(world: Simulation) {
  const details = caches.get(world) ?? new DetailCache((look) => look(world));
  caches.set(world, details);
  const frame = { view: world.view(), messages: world.messages(), nowUs: world.nowUs, recent: [] };
  const scene = { ...sceneOf(frame, details, { comparesStores: true }), messages: [] };
  return [scene, { readEntries: entryReader(frame.view, details) }] as const;
}

function drawn(world: Simulation, size: Size = LAPTOP) {
  return draw("ring", size, ARRANGEMENTS.ring, ...pictureOf(world));
}

/** Sends the requests, and waits until the replicas that can have applied them. */
function ask(world: Simulation, ...operations: Operation[]): Simulation {
  for (const operation of operations) {
    world.apply({ request: { operation } });
    if (operation === operations.at(-1)) {
      // This fills the cache with the stores from before the request.
      pictureOf(world);
    }
    do {
      runFor(world, 60_000);
    } while (world.view().clients[0]?.current);
  }
  return runFor(world, 150_000);
}

function put(key: string, value: string): Operation {
  return { put: { key, value } };
}

function cutOff(world: Simulation, minority: number[]): void {
  const ids = world.view().replicas.map(({ id }) => id);
  world.apply({ partition: { groups: [minority, ids.filter((id) => !minority.includes(id))] } });
}

/** R2 leads, and entries 2 to 4 hold the puts. */
function withThreeKeys(scenario: Scenario = {}): Simulation {
  const world = runFor(started({ replicas: 5, ...scenario }), 500_000);
  return ask(world, put("name", "Alice"), put("city", "Boston"), put("zip", "02115"));
}

test("the rows say which replicas are behind, lack a key, or are down", () => {
  const world = withThreeKeys();
  cutOff(world, [4, 5]);
  ask(world, put("city", "Paris"), put("greeting", "hello world"), { delete: { key: "zip" } });
  expect(listedRows(drawn(world))).toEqual([
    ["city", "Paris", "R1 R2 R3"],
    ["old", "Boston", "R4 R5, behind"],
    ["greeting", "hello world", "R1 R2 R3; the others do not have it yet"],
    ["name", "Alice", "all 5"],
    ["zip", "no value", "R1 R2 R3"],
    ["old", "02115", "R4 R5, behind"],
  ]);
  world.apply({ crash: { replica: 5 } });
  const picture = drawn(world);
  expect(listedRows(picture)).toContainEqual(["name", "Alice", "4 of 5"]);
  expect(picture.texts.map(({ mark }) => mark.text)).toContain("✕ R5 is down");
});

test("a crashed replica no longer counts once it has been removed", () => {
  const world = withThreeKeys();
  world.apply({ crash: { replica: 5 } });
  world.apply({ change_membership: { voters: [1, 2, 3, 4] } });
  expect(listedRows(drawn(runFor(world, 1_000_000)))).toContainEqual(["name", "Alice", "all 4"]);
});

test("a third key leaves the cells their height, and the list only grows", () => {
  const world = ask(started({ replicas: 5 }), put("x", "1"), put("y", "2"));
  const before = drawn(world).layout.logs;
  const picture = drawn(ask(world, put("z", "3")));
  expect(picture.layout.logs?.cellHeight).toBe(before?.cellHeight);
  expect(listedRows(picture)).toHaveLength(3);

  const needsNow = (earlier?: Needs) =>
    needsOf(pictureOf(world)[0], new SketchBrush(DEJAVU, THEME), earlier);
  cutOff(world, followersOf(world).slice(0, 1));
  ask(world, put("x", "4"), put("y", "5"), put("z", "6"));
  expect(listedRows(drawn(world))).toHaveLength(6);
  const grown = needsNow();
  world.apply({ heal_all: {} });
  runFor(world, 2_000_000);
  expect([needsNow().listLines, needsNow(grown).listLines]).toEqual([5, 6]);
});

test("on a phone, a third key leaves the logs their commands, and the discs count every key", () => {
  const world = ask(started({ replicas: 5 }), put("a", "1"), put("b", "2"), put("c", "3"));
  for (const size of [PHONE, { width: 374, height: 440 }, COLUMN]) {
    const picture = drawn(world, size);
    const textsIn = (area: Rect | undefined) =>
      shownIn(picture, area).map(({ text }) => text.replaceAll(" = ", "="));
    const commands = [2, 3, 4].map((index) => textsIn(picture.grid?.cell(1, index)).at(-1));
    expect(commands, picture.name).toEqual(["a=1", "b=2", "c=3"]);
    const [disc] = picture.layout.replicas;
    expect(textsIn(disc && boxAround(disc)), picture.name).toEqual(
      expect.arrayContaining(["c=3", say(words.more_keys, { count: 2 })]),
    );
  }
});

test("a replica that a bug made apply something else is not called behind", () => {
  const world = withThreeKeys({ replicas: 4, flaw: "half-is-majority", stopped_by: [] });
  const { id: leader } = leaderOf(world);
  const [partner = 0, ...others] = followersOf(world);
  cutOff(world, [leader, partner]);
  runFor(ask(world, put("city", "Rome")), 1_000_000);
  world.apply({ mislead: { client: 1, replica: leaderOf(world).id } });
  ask(world, put("city", "Paris"), put("name", "Bob"));
  const names = (ids: number[]) =>
    ids
      .map((id) => `R${id}`)
      .sort()
      .join(" ");
  expect(listedRows(drawn(world)).slice(0, 4)).toEqual([
    ["city", "Paris", names(others)],
    ["Rome", `${names([leader, partner])}, applied something else`],
    ["name", "Bob", names(others)],
    ["old", "Alice", `${names([leader, partner])}, behind`],
  ]);

  // The recent entries no longer show how the difference arose.
  ask(world, ...Array.from({ length: 200 }, () => put("zip", "1")));
  expect(listedRows(drawn(world))[1]).toEqual(["Rome", `${names([leader, partner])}, different`]);
});

test("a store that is too large to compare says so", () => {
  const workload = { clients: 32, operations_per_second: 1000, reads: 0, keys: 10_000 } as const;
  const world = runFor(started({ replicas: 3, workload }), 3_000_000);
  const picture = drawn(world, PHONE);
  expect(picture.texts.map(({ mark }) => mark.text)).toContain("first 1000 keys compared");
  const { replicas } = stateOf(world);
  for (const { key, versions } of picture.scene.stores?.rows ?? []) {
    for (const { value, holders } of versions) {
      expect(holders.filter((id) => replicas[id - 1]?.store.get(key) !== value)).toEqual([]);
    }
  }
});

test("ordinary keys are whole and in order, and the ring stays as it is with two keys", () => {
  const pairs = [..."abcdefgh"].map(
    (end) => [`home_phone_${end}`, `+1 617 555 0100${end}`] as const,
  );
  const world = ask(started({ replicas: 5 }), ...pairs.map((pair) => put(...pair)).reverse());
  ask(world, { get: { key: "home_phone_g" } });
  const twoKeys = withValues({ replicas: 5 });
  for (const [size, least] of [
    [LAPTOP, 8],
    [BESIDE_PANEL, 4],
    [COLUMN, 4],
    [PHONE, 1],
  ] as const) {
    const picture = drawn(world, size);
    const legible = picture.texts
      .filter(({ mark }) => mark.size >= 12)
      .map(({ mark }) => mark.text);
    const whole = pairs.filter((pair) => pair.every((text) => legible.includes(text)));
    expect(whole.length, picture.name).toBeGreaterThanOrEqual(least);
    expect(whole).toContain(pairs[6]);
    expect(listedRows(picture)).toEqual(whole.map((pair) => [...pair, "all 5"]));

    const before = drawn(twoKeys, size);
    expect(before.storeList).toBeUndefined();
    expect(picture.layout.replicas).toEqual(before.layout.replicas);
    const disc = picture.layout.replicas[leaderOf(world).id - 1];
    const inDisc = picture.texts.filter(({ box }) => disc && isIn(middleOf(box), boxAround(disc)));
    expect(inDisc.map(({ mark }) => mark.whole ?? mark.text).join()).toMatch(
      /Leader,home_phone_g.*term 1/,
    );
  }
});

test("a value leads to the entry that wrote it, until snapshots have replaced that entry", () => {
  const world = withThreeKeys({ snapshots: { every_entries: 12, retain_entries: 1 } });
  cutOff(world, [4, 5]);
  const swap = { compare_and_set: { key: "city", expected: "Boston", value: "Paris" } };
  // The second swap and the second delete have no effect.
  ask(world, swap, swap, { delete: { key: "zip" } }, { delete: { key: "zip" } });
  const origin = (key: string, value: string | undefined, holder: number) =>
    originOf(world, key, { value, holders: [holder] });
  expect(origin("city", "Paris", 1)).toEqual({ replica: 1, index: 5, isCertain: true });
  expect(origin("city", "Boston", 4)).toEqual({ replica: 4, index: 3, isCertain: true });
  expect(origin("zip", undefined, 1)).toEqual({ replica: 1, index: 7, isCertain: true });
  const [scene, look] = pictureOf(world);
  for (const index of [1, 3, 7]) {
    const inspected = { kind: "entry", replica: 1, index } as const;
    const { grid } = draw("ring", PHONE, ARRANGEMENTS.ring, scene, { ...look, inspected });
    expect(grid?.cell(1, index), `a phone shows entry ${index}`).toBeDefined();
  }
  const { entries } = world.replica(1, 100);
  const retried = [...entries, ...entries.map((entry) => ({ ...entry, index: entry.index + 8 }))];
  expect(writesOf("name", retried, world.view()).at(-1)?.index).toBe(2);
  // Without the entries before them, either swap may have failed.
  expect(writesOf("city", entries.slice(3), world.view())).toEqual(
    [5, 6].map((index) => ({ index, value: "Paris", isCertain: false })),
  );

  ask(world, ...[..."abcdefg"].map((key) => put(key, "1")));
  expect(origin("city", "Paris", 1)).toBeUndefined();
  expect(origin("name", "Alice", 1)).toEqual({ replica: 4, index: 2, isCertain: true });
});

/** Returns the texts that are cut short in the discs, or in the boxes after the logs. */
function cutInStores({ texts, layout }: Drawn) {
  const boxes = layout.storeBoxes ?? layout.replicas.map(boxAround);
  return texts.filter(
    ({ mark, box }) => mark.text.includes("…") && boxes.some((own) => isIn(middleOf(box), own)),
  );
}

function shownIn({ texts }: Drawn, area: Rect | undefined) {
  return texts.filter(({ box }) => area && isIn(middleOf(box), area)).map(({ mark }) => mark);
}

test("a single value gets the list exactly where it does not fit its disc", () => {
  const world = ask(started({ replicas: 5 }), put("city", "Chicago"));
  expect(listedRows(drawn(world, PHONE))).toEqual([["city", "Chicago", "all 5"]]);
  expect(drawn(world).storeList).toBeUndefined();
  expect(cutInStores(drawn(world))).toEqual([]);
});

test("keys that begin alike, end alike or end with a space look different", () => {
  const path = "config/database/primary";
  for (const keys of [
    [`${path}/host`, `${path}/port`],
    [`${path}/a/${path}`, `${path}/b/${path}`],
    ["full name", "full name "],
  ]) {
    const world = ask(started({ replicas: 5 }), ...keys.map((key) => put(key, "Alice Smith")));
    for (const size of [LAPTOP, COLUMN, PHONE]) {
      const picture = drawn(world, size);
      const shown = picture.storeList?.rows.map(({ box }) => shownIn(picture, box)[0]?.text.trim());
      expect(new Set(shown).size, `${shown}`).toBe(2);
      expect(size === LAPTOP && `${shown}`.includes("…"), `${shown}`).toBe(false);
    }
  }
});

test("a log and a disc quote a key that ends with a space", () => {
  const picture = drawn(ask(started({ replicas: 5 }), put("x ", "1")));
  expect(picture.texts.filter(({ mark }) => mark.text === "“x ” = 1")).toHaveLength(10);
});

test("a wide stage cuts no command short, and lists its keys in two columns", () => {
  const world = ask(started({ replicas: 5 }), put("course", "Distributed systems"));
  const picture = drawn(world);
  const [term, command] = shownIn(picture, picture.grid?.cell(1, 2));
  expect(command?.text).toMatch(/^course ?= ?Distributed systems$/);
  expect(command?.size).toBeGreaterThan(term?.size ?? Infinity);
  expect([term?.weight, command?.weight]).toEqual([400, 700]);
  expect(Math.min(...picture.layout.replicas.map(({ x, r }) => x - r))).toBeLessThan(60);

  ask(world, ...[..."abcdefghijklmno"].map((key) => put(key, "1")));
  expect(listedRows(drawn(world))).toHaveLength(16);
});

test("the leader's labels have about 2 % of a window's height, and a low stage keeps them", () => {
  const world = withValues({ replicas: 5 });
  for (const [width, height, windowHeight] of [
    [830, 200, 390],
    [1216, 446, 720],
    [1216, 635, 1024],
    [1856, 670, 1080],
    [3776, 1340, 2160],
  ] as const) {
    const zoom = zoomFor({ width, height }, 5, ARRANGEMENTS.ring);
    const picture = drawn(world, { width: width / zoom, height: height / zoom });
    const disc = picture.layout.replicas[leaderOf(world).id - 1];
    const marks = shownIn(picture, disc && boxAround(disc));
    for (const label of ["Leader", "term 1"]) {
      const { size = 0 } = marks.find(({ text }) => text === label) ?? {};
      expect((size * zoom) / windowHeight, `${label} at ${windowHeight}`).toBeGreaterThan(0.018);
    }
  }
});

const KEY_COUNTS = [0, 2, 3, 5, 9, 40, 200];
const KEYS = ["k", "greeting", "城市", "🔑", "W".repeat(30)];
const VALUES = [
  "",
  "7",
  "hello world",
  "你好，世界",
  "很长的值".repeat(9),
  "🎉👩‍👩‍👧🎉",
  "W".repeat(90),
];
/** Matches the long keys and values, and any request in a disc, a card or an entry. */
const MAY_BE_CUT = /WWW|很长|=|✓/;

/** A disc puts a long value on the line below its key. Returns a picture in which a cut there is a cut of `key=value`. */
function withJoinedPairs({ sketch, inks }: Drawn) {
  const joined = inks.map((ink, at) => {
    const above = inks[at - 1];
    const key = above && isText(above) ? (above.mark.whole ?? above.mark.text) : "";
    return key.endsWith("=") && isText(ink) && ink.mark.whole !== undefined
      ? { ...ink, mark: { ...ink.mark, whole: key + ink.mark.whole } }
      : ink;
  });
  return { sketch, inks: joined };
}

/** With this seed, a disc has no room for a short value, which the list must still show in full. */
const VALUE_CUT_IN_DISC = 702_013_052;

/** Fills a store, and then cuts off or crashes one follower after another while it changes. */
function randomWorld(seed: number): Simulation {
  let state = seed + 1;
  const below = (limit: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const pick = (texts: readonly string[]) => texts[below(texts.length)] ?? "";
  // Seven seeds in a row have each number of keys, and nearly each number of replicas.
  const replicas = 3 + ((6 * seed + 6 + Math.floor(seed / 7)) % 7);
  const keys = Array.from({ length: KEY_COUNTS[seed % 7] ?? 0 }, (_, at) => pick(KEYS) + at);
  const world = runFor(started({ replicas }), 1_000_000);
  ask(world, ...keys.map((key) => put(key, pick(VALUES))));
  const lost = keys.length > 0 ? followersOf(world).slice(0, Math.floor((replicas - 1) / 2)) : [];
  for (const [at, replica] of lost.entries()) {
    cutOff(world, lost.slice(0, at + 1));
    if (at > 0 && below(2) === 0) {
      world.apply({ crash: { replica } });
    }
    ask(
      world,
      { delete: { key: pick(keys) } },
      put(pick(keys), pick(VALUES)),
      put(pick(keys), pick(VALUES)),
    );
  }
  return world;
}

test("random stores under partitions are legible, and the rows equal the stores", {
  tag: "@wide",
}, async () => {
  for (const seed of [...seeds(EVERY_CASE ? 70 : 7, 0), VALUE_CUT_IN_DISC]) {
    const world = randomWorld(seed);
    const state = stateOf(world);
    const hasManyKeys = state.replicas.some(({ store }) => store.size > 2);
    const stages = [PHONE, ...STAGES.filter((_, at) => (at + seed) % 3 === 0)];
    await inBothLanguages(() => {
      const pictures = inEverySize(`seed ${seed}`, ARRANGEMENTS.ring, ...pictureOf(world), stages);
      expectNoFaults(pictures, (picture) => [
        ...illegible(withJoinedPairs(picture), MAY_BE_CUT),
        ...inStoreList(picture, state),
        ...(!picture.storeList && (hasManyKeys || cutInStores(picture).length > 0)
          ? ["the list is missing"]
          : []),
      ]);
    })();
    world.free();
  }
});
