/** A log entry shows its command: how many do so in the laboratory, on a laptop and on a phone. */
import { mock } from "node:test";
import { expect, test } from "@playwright/test";
import { entryReader, sceneOf } from "../../src/model/describe/simulated.js";
import { DetailCache } from "../../src/model/world/detail-cache.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import type { LogsPlan, Size } from "../../src/picture/paint/layout.js";
import { LogTable } from "../../src/picture/paint/logs/table.js";
import { CALM_MS } from "../../src/picture/paint/logs/window.js";
import type { Look } from "../../src/picture/paint/look.js";
import { zoomFor } from "../../src/picture/paint/stage.js";
import type { Replica } from "../../src/picture/scene/scene.js";
import { isIn, middleOf } from "../geometry/ink.js";
import { illegible } from "../geometry/legibility.js";
import { runFor, started } from "../geometry/moments.js";
import { ARRANGEMENTS, type Drawn, draw, expectNoFaults, THEME } from "../geometry/pictures.js";
import { DEJAVU } from "../geometry/ruler.js";
import { stateOf } from "../geometry/state.js";
import { untrue } from "../geometry/truth.js";

/** The laboratory's stage in windows of 1366×768, with “Explain” closed, and of 390×664. */
const LAPTOP = { width: 1302, height: 473 };
const PHONE = { width: 374, height: 428 };

const LECTURE = "name=ann city=rome pet=cat x=1 y=2 name=bob x=3 pet=dog y=5 name=eve".split(" ");
const TEN_KEYS =
  "name=ann city=rome pet=cat team=red food=rice lang=rust room=a12 door=open mood=calm song=help".split(
    " ",
  );
const ONE_KEY = "ann bob eve joe sam tom max amy ben zoe".split(" ").map((name) => `name=${name}`);
const LONG = "colour=a rather long value here";

/** Returns puts such as `x=1` that take the given keys in turns. */
function short(count: number, keys: string): string[] {
  return Array.from({ length: count }, (_, at) => `${keys[at % keys.length]}=${at % 10}`);
}

/** Draws a cluster whose logs hold a no-op and the puts, and checks that the picture is legible and true. */
function drawn(puts: readonly string[], size: Size, layout: "ring" | "rows", look: Look = {}) {
  const world = runFor(started({ replicas: 5 }), 500_000);
  for (const [key = "", value = ""] of puts.map((put) => put.split("="))) {
    world.apply({ request: { operation: { put: { key, value } } } });
    runFor(world, 200_000);
  }
  const parts = ARRANGEMENTS[layout];
  const details = new DetailCache((see) => see(world));
  const frame = {
    view: world.view(),
    messages: new Float64Array(),
    nowUs: world.nowUs,
    recent: [],
  };
  const zoom = zoomFor(size, 5, parts);
  const picture = draw(
    layout,
    { width: size.width / zoom, height: size.height / zoom },
    parts,
    sceneOf(frame, details, { parts, comparesStores: true }),
    { ...look, readEntries: entryReader(frame.view, details) },
  );
  expectNoFaults([picture], () => [
    ...illegible(picture, /=|rather/),
    ...untrue(picture, stateOf(world)),
  ]);
  world.free();
  return picture;
}

/** Returns the text after the term in each of a replica's cells that has any, without the spaces around “=”. */
function commandsIn({ grid, texts }: Drawn, id = 1): string[] {
  const { columns = [], strip } = grid?.rowOf(id) ?? {};
  return columns
    .map(({ x, w }) => texts.filter(({ box }) => strip && isIn(middleOf(box), { ...strip, x, w })))
    .map(([, ...lines]) => lines.map(({ mark }) => mark.text.replace(" = ", "=")).join(""))
    .filter(Boolean);
}

function keysOf(commands: readonly string[]): string[] {
  return commands.map((command) => command.replace(/[=…].*/, ""));
}

test("on a laptop, ten entries show their keys in the ring, and their whole commands in “Logs”", () => {
  for (const puts of [LECTURE, TEN_KEYS, ONE_KEY]) {
    const all = ["no-op", ...puts];
    const [ring, rows] = [drawn(puts, LAPTOP, "ring"), drawn(puts, LAPTOP, "rows")];
    expect.soft(keysOf(commandsIn(ring))).toEqual(keysOf(all));
    expect.soft(commandsIn(rows)).toEqual(all);
    for (const { storeList, layout } of puts === ONE_KEY ? [] : [ring, rows]) {
      expect(storeList?.rows).toHaveLength(new Set(keysOf(puts)).size);
      expect(layout.clients[0]).toBeDefined();
    }
  }
});

test("a long value is shortened, and costs no other entry its command", () => {
  for (const puts of [LECTURE.with(7, LONG), TEN_KEYS.with(7, LONG)]) {
    for (const layout of ["ring", "rows"] as const) {
      const commands = commandsIn(drawn(puts, LAPTOP, layout));
      expect.soft(keysOf(commands), layout).toEqual(keysOf(["no-op", ...puts]));
      expect.soft(commands[8], layout).toMatch(/^colour.*…$/);
    }
  }
});

test("a phone shows the latest five short commands, or the latest two beside the list", () => {
  for (const count of [5, 9, 10, 11, 16, 30]) {
    const puts = short(count, "xy");
    for (const layout of ["ring", "rows"] as const) {
      const commands = commandsIn(drawn(puts, PHONE, layout));
      expect.soft(commands.slice(-5), `${count} in ${layout}`).toEqual(puts.slice(-5));
    }
  }
  for (const puts of [short(6, "abcdef"), short(10, "abcdefghij"), short(30, "abcdef")]) {
    const picture = drawn(puts, PHONE, "ring");
    expect(picture.storeList?.area.x).toBeGreaterThan(picture.layout.logs?.area.x ?? Infinity);
    expect.soft(commandsIn(picture).slice(-2)).toEqual(puts.slice(-2));
  }
  const latest = commandsIn(drawn(ONE_KEY, PHONE, "ring")).slice(-2);
  expect.soft(keysOf(latest)).toEqual(["name", "name"]);
});

test("logs that are scrolled back show the commands there", () => {
  const puts = short(30, "xy");
  const picture = drawn(puts, PHONE, "ring", { window: { first: 2, zoom: 1, row: 0 } });
  const end = picture.grid?.rowOf(1)?.columns.at(-1)?.index ?? 0;
  expect(commandsIn(picture).slice(-4)).toEqual(puts.slice(end - 5, end - 1));
});

test("the entries at which long logs conflict show their commands", () => {
  const logWith = (term: number, ...puts: string[]) => {
    const entries = [
      ...short(16, "xy").map((command) => ({ term: 1, command })),
      ...puts.map((command) => ({ term, command })),
    ];
    return { last: entries.length, commit: 16, entries };
  };
  const replicas = [1, 2, 3, 4, 5].map(
    (id): Replica => ({
      id,
      name: `R${id}`,
      status: "running",
      log: id === 1 ? logWith(1, "z=9") : logWith(2, ...short(8, "xy")),
    }),
  );
  for (const size of [LAPTOP, PHONE]) {
    const scene = { replicas, clients: [], messages: [], cuts: [] };
    const picture = draw("conflict", size, ARRANGEMENTS.ring, scene);
    expect(commandsIn(picture).at(-1)).toBe("z=9");
    expect(commandsIn(picture, 2).at(-1)).toBe("y=7");
    expect(picture.grid?.cell(1, 16)).toBeDefined();
  }
});

test("while time runs, commands of mixed widths do not end the columns' rest", () => {
  const frameMs = 20;
  const now = mock.method(performance, "now", () => 0);
  const entries = short(90, "xy").map((put, at) => ({ term: 1, command: at % 7 < 3 ? LONG : put }));
  const sceneUpTo = (last: number) => {
    const log = { last, commit: last, entries: entries.slice(0, last) };
    const replicas = [1, 2, 3].map(
      (id): Replica => ({ id, name: `R${id}`, status: "running", log }),
    );
    return { replicas, clients: [], messages: [], cuts: [] };
  };
  const brush = new SketchBrush(DEJAVU, THEME);
  for (const size of [LAPTOP, PHONE]) {
    const { layout } = draw("mixed", size, ARRANGEMENTS.ring, sceneUpTo(40));
    const plan = layout.logs as LogsPlan;
    const table = new LogTable();
    const seen = new Set<string>();
    for (let frame = 0; frame < (2 * CALM_MS) / frameMs; frame += 1) {
      now.mock.mockImplementation(() => frame * frameMs);
      const picture = { scene: sceneUpTo(40 + frame), layout, look: { playing: true } };
      const { panes, rows } = table.draw(brush, plan, picture, () => {});
      seen.add(JSON.stringify(panes));
      const { x = Infinity, w = 0 } = rows[0]?.columns.at(-1) ?? {};
      expect(x + w).toBeLessThanOrEqual(plan.area.x + plan.area.w);
    }
    expect.soft(seen.size, `${size.width} wide`).toBe(2);
  }
  now.mock.restore();
});

test("a figure's entries are not folded away for the sake of commands", () => {
  const { grid } = drawn(short(11, "xy"), { ...PHONE, height: 352 }, "rows", { hasCaption: true });
  expect(grid?.columns).toBe(12);
});

test("a log that is folded anyway has the same columns with and without a caption", () => {
  const puts = short(30, "xy");
  for (const layout of ["ring", "rows"] as const) {
    const captioned = drawn(puts, PHONE, layout, { hasCaption: true });
    expect.soft(commandsIn(captioned).slice(-5), layout).toEqual(puts.slice(-5));
    expect.soft(captioned.grid?.panes, layout).toEqual(drawn(puts, PHONE, layout).grid?.panes);
  }
});

test("on a phone, “Logs” shows the list, and the keys of the latest entries", () => {
  const picture = drawn(LECTURE, PHONE, "rows");
  expect(picture.storeList?.rows).toHaveLength(5);
  expect(keysOf(commandsIn(picture).slice(-2))).toEqual(keysOf(LECTURE.slice(-2)));
});
