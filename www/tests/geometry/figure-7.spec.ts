/** The paper's Figure 7 as a scene that no simulator made. It also tests the comparison with the state. */
import { expect, test } from "@playwright/test";
import { goodHeightFor } from "../../src/picture/paint/layouts/plan.js";
import type { Scene } from "../../src/picture/scene/scene.js";
import { illegible } from "./legibility.js";
import { ARRANGEMENTS, draw, expectNoFaults, inBothLanguages, inEverySize } from "./pictures.js";
import type { ClusterState, ReplicaState } from "./state.js";
import { untrue } from "./truth.js";

/** Each digit is the term of an entry. */
const LOGS = [
  "1114455666",
  "111445566",
  "1114",
  "11144556666",
  "111445566677",
  "1114444",
  "11122233333",
].map((terms) => [...terms].map((term, at) => ({ term: Number(term), command: `x=${at + 1}` })));
const WITH_LOGS = ["ring", "rows", "ring and logs", "logs and stores", "logs alone"] as const;
/** The stage of an element that is 390 pixels wide. */
const PHONE = 374;

const STATE: ClusterState = {
  cuts: [],
  queued: 0,
  replicas: LOGS.map((entries, at) => ({
    id: at + 1,
    name: `R${at + 1}`,
    isCrashed: false,
    leads: at === 0,
    term: 8,
    last: entries.length,
    commit: 3,
    store: new Map([["x", "3"]]),
    entry: (index) => entries[index - 1],
  })),
};
const SCENE: Scene = {
  clients: [],
  messages: [],
  cuts: [],
  replicas: STATE.replicas.map(({ id, name, leads, term, last, commit }) => ({
    id,
    name,
    term,
    status: "running",
    role: leads ? "leader" : "follower",
    log: { last, commit, entries: LOGS[id - 1] },
    store: { pairs: [{ key: "x", value: "3" }], keys: 1, applied: commit },
  })),
};

test(
  "Figure 7 shows all twelve entries of its seven replicas, from 390 pixels on",
  inBothLanguages(() => {
    const pictures = WITH_LOGS.flatMap((name) => {
      const parts = ARRANGEMENTS[name];
      const figure = draw(
        name,
        { width: PHONE, height: goodHeightFor(PHONE, 7, parts) },
        parts,
        SCENE,
      );
      return [figure, ...inEverySize(name, parts, SCENE)];
    });
    expectNoFaults(pictures, (drawn) => [
      ...illegible(drawn),
      ...untrue(drawn, STATE),
      ...(drawn.layout.width < PHONE || drawn.grid?.columns === 12
        ? []
        : [`has ${drawn.grid?.columns} columns`]),
    ]);
  }),
);

test("a picture that differs from the state is noticed", () => {
  const size = { width: 1000, height: 520 };
  const drawn = draw("ring", size, ARRANGEMENTS.ring, SCENE);
  const changes: [Partial<ReplicaState>, string][] = [
    [{ name: "R9" }, "no name on its disc"],
    [{ term: 9 }, "“term 8” on its disc"],
    [{ leads: true }, "colour of a leader"],
    [{ last: 3 }, "no entry 4, but one is drawn"],
    [{ commit: 4 }, "entry 4 as committed"],
    [{ commit: 2 }, "entry 3 as uncommitted"],
    [{ entry: () => ({ term: 1 }) }, "shows entry 4 as “4"],
    [{ entry: () => undefined }, "in its snapshot"],
    [{ store: new Map([["x", "4"]]) }, "does not store “x = 3”"],
    [{ store: new Map(Object.entries({ x: "3", y: "1" })) }, "marks 0 as omitted"],
  ];
  for (const [change, fault] of changes) {
    const replicas = STATE.replicas.map((replica) => ({ ...replica, ...change }));
    expect(untrue(drawn, { ...STATE, replicas }).join()).toContain(fault);
  }
  const cutTo = (to: number) => [
    { from: 1, to },
    { from: to, to: 1 },
  ];
  const cut = draw("ring", size, ARRANGEMENTS.ring, { ...SCENE, cuts: cutTo(2) });
  expect(untrue(cut, STATE)).toEqual(["a cut is drawn, but all links work"]);
  expect(untrue(cut, { ...STATE, cuts: cutTo(3) })).toContain("the cut from R1 to R3 is not drawn");

  const scrolled = draw("ring", size, ARRANGEMENTS.ring, SCENE, {
    window: { first: 5, zoom: 2, row: 0 },
  });
  const texts = scrolled.texts.filter((ink) => ink.mark.text !== "…");
  expect(untrue(scrolled, STATE)).toEqual([]);
  expect(untrue({ ...scrolled, texts }, STATE)).toContain(
    "R1 omits entries from 1 on without a mark",
  );
});
