/** A partition is unmistakable: every side has an outline, and a replica without a majority says so. */
import { expect, test } from "@playwright/test";
import words from "../../../src/text/en/stage.json" with { type: "json" };
import type { Action } from "../../pkg/raftarium.js";
import { LESSON_STYLE } from "../../src/features/guide/stage/style.js";
import { contrast } from "../../src/picture/canvas/colour.js";
import { defaultTheme, type Theme } from "../../src/picture/canvas/palette.js";
import { boxAround, type Disc } from "../../src/picture/paint/layout.js";
import { cutOffPaint } from "../../src/picture/paint/world/sides.js";
import { type Ink, isIn, middleOf, rgbOf } from "./ink.js";
import { illegible } from "./legibility.js";
import { after, PARTITIONS, sceneIn } from "./partitions.js";
import { ARRANGEMENTS, type Drawn, expectNoFaults, inEverySize, THEME } from "./pictures.js";

const STAGES = [
  { width: 344, height: 530 },
  { width: 784, height: 422 },
  { width: 1216, height: 446 },
];
/** A side's outline and a replica's tag are at most this far from its disc. */
const REACH = { outline: 20, tag: 60 };

for (const { name, groups, cutOff } of PARTITIONS) {
  test(`${name}: each side has an outline, and those without a majority have words`, () => {
    const world = after(groups.flat().length, { partition: { groups } });
    const scene = sceneIn(world);
    world.free();
    const pictures = (["ring", "rows", "disk", "logs alone"] as const).flatMap((layout) =>
      inEverySize(layout, ARRANGEMENTS[layout], scene, { hidesIdleLinks: true }, STAGES),
    );
    expectNoFaults(pictures, (drawn) => [
      ...illegible(drawn),
      ...unoutlined(drawn, (id) => (cutOff.includes(id) ? THEME.danger.edge : THEME.muted)),
      ...wrongTags(drawn, cutOff),
    ]);
  });
}

test("a lesson outlines all sides alike, and says nothing about majorities", () => {
  const world = after(5, {
    partition: {
      groups: [
        [1, 3],
        [2, 4, 5],
      ],
    },
  });
  const scene = sceneIn(world, { namesShortfalls: false });
  world.free();
  const pictures = [ARRANGEMENTS.ring, ARRANGEMENTS.rows].flatMap((parts) =>
    inEverySize("lesson", { ...parts, style: LESSON_STYLE }, scene, {}, STAGES),
  );
  expectNoFaults(pictures, (drawn) => [
    ...unoutlined(drawn, () => THEME.muted),
    ...wrongTags(drawn, []),
  ]);
});

test("the outlines have a contrast of 3:1 with both grounds, in both themes", () => {
  const world = after(3, { isolate: { replica: 1 } });
  const scene = sceneIn(world);
  world.free();
  const pairsIn = (theme: Theme) => {
    const { edge = "", tint = "" } = cutOffPaint(theme, scene, [1]) ?? {};
    return [theme.panel, theme.ground, theme.faint, tint].flatMap((ground) =>
      [edge, theme.muted].map((line) => contrast(rgbOf(line), rgbOf(ground))),
    );
  };
  const ratios = [...pairsIn(defaultTheme("light")), ...pairsIn(defaultTheme("dark"))];
  expect(Math.min(...ratios)).toBeGreaterThanOrEqual(3);
});

test("only a running member that cut links deny a majority is marked", () => {
  const shortfallsAfter = (...actions: Action[]) => {
    const world = after(5, ...actions);
    const { replicas } = sceneIn(world);
    world.free();
    return replicas.map(({ shortfall }) => shortfall ?? "-").join(" ");
  };
  const crash = (replica: number) => ({ crash: { replica } });
  const isolate = { isolate: { replica: 5 } };
  const cutTo = (to: number) => ({ cut: { from: 5, to, both: false } });
  expect(shortfallsAfter(cutTo(1), cutTo(2))).toBe("- - - - -");
  expect(shortfallsAfter(cutTo(1), cutTo(2), cutTo(3))).toBe("- - - - cannot_send");
  const cutFrom = (from: number) => ({ cut: { from, to: 5, both: false } });
  expect(shortfallsAfter(...[1, 2, 3].map(cutFrom))).toBe("- - - - cannot_receive");
  expect(shortfallsAfter(cutTo(1), cutTo(2), cutFrom(3))).toBe("- - - - no_majority");
  expect(shortfallsAfter(isolate, crash(5))).toBe("- - - - -");
  expect(shortfallsAfter(isolate, crash(1), crash(2))).toBe("- - no_majority no_majority cut_off");
  // Healing would not help.
  expect(shortfallsAfter(isolate, crash(1), crash(2), crash(3))).toBe("- - - - -");
});

/** Returns the colour that shows at a point. */
function colourAt({ inks }: Drawn, x: number, y: number): string | undefined {
  const isNear = ({ box }: Ink) => isIn({ x, y }, box);
  for (const ink of inks.filter(isNear).toReversed()) {
    const distance = ink.distanceTo({ x, y });
    if (ink.mark.kind === "shape" && ink.opacity === 1 && distance < 0) {
      const { fill, stroke } = ink.mark;
      return stroke && (!fill || distance > -stroke.width) ? stroke.colour : fill;
    }
  }
  return undefined;
}

/** Returns a fault for each disc from which no outline of its side's colour is in sight. */
function unoutlined(drawn: Drawn, colourOf: (id: number) => string): string[] {
  const { kind, replicas, width } = drawn.layout;
  // The rays begin beyond the timers, which may have the same colour.
  const raysOf = ({ x, y, r }: Disc) =>
    kind === "rows"
      ? Array.from({ length: REACH.outline }, (_, step) => [width - step - 0.5, y] as const)
      : Array.from({ length: 16 * REACH.outline }, (_, at) => {
          const [angle, far] = [(Math.PI * (at % 16)) / 8, r + 5.75 + Math.floor(at / 16)];
          return [x + far * Math.cos(angle), y + far * Math.sin(angle)] as const;
        });
  return replicas.flatMap((seat, at) =>
    raysOf(seat).some(([x, y]) => colourAt(drawn, x, y) === colourOf(at + 1))
      ? []
      : [`R${at + 1} has no outline`],
  );
}

function wrongTags({ texts, layout, grid }: Drawn, cutOff: readonly number[]): string[] {
  const tags = texts
    .filter(({ mark }) => mark.text === words.cut_off)
    .map(({ box }) => middleOf(box));
  const places = cutOff.flatMap((id) => {
    const [seat, row] = [layout.replicas[id - 1], grid?.rowOf(id)];
    return [
      ...(seat ? [{ id, box: boxAround({ ...seat, r: seat.r + REACH.tag }) }] : []),
      ...(row && !layout.kind ? [{ id, box: row.box }] : []),
    ];
  });
  return [
    ...places.flatMap(({ id, box }) =>
      tags.some((tag) => isIn(tag, box)) ? [] : `R${id} lacks a tag`,
    ),
    ...(tags.length === places.length ? [] : [`${tags.length} tags, not ${places.length}`]),
  ];
}
