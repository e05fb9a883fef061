/** The facts that a lesson's stage states in words: sessions, slow links and disks, a harm, and a broken rule. */
import { expect, test } from "@playwright/test";
import { latenciesAfter } from "../../src/model/world/latencies.js";
import { textsIn } from "../rendered.js";
import { type Learner, withLearner } from "./learner.js";
import { screenOf } from "./learner-controls.js";
import { CHAPTERS } from "./lesson-files.js";
import { PHONE, pictureOf, textsOn } from "./lesson-sketch.js";

interface Part {
  title: string;
  recording?: { scenario: { flaw?: string } };
  steps?: { task?: { decide?: object } }[];
}

/** Opens a step, and returns the texts on its stage. `lesson` and `step` count from 1, and lesson 11 is the exam. */
function textsAt(
  learner: Learner,
  lesson: number,
  wanted: string | ((part: Part) => unknown),
  step = 1,
): string[] {
  const parts = CHAPTERS[lesson - 1]?.parts as Part[];
  const part = parts.findIndex(
    typeof wanted === "string" ? ({ title }) => title === wanted : wanted,
  );
  expect(learner.guide.school.open({ chapter: lesson - 1, part })).toBe(true);
  learner.guide.show(step - 1);
  learner.watch();
  return textsOn(pictureOf(learner));
}

const including = (...texts: string[]) => expect.arrayContaining(texts);
const flawNotes = (learner: Learner) => textsIn(screenOf(learner), ".flaw");

test("a link has the latency that was set last, and its own before the network's", () => {
  const quality = (us: number) => ({ latency: { fixed: { us } } });
  const scenario = {
    network: quality(1),
    client_network: quality(2),
    links: [{ from: 1, to: 2, quality: quality(3) }],
    client_links: [{ client: 1, replica: 2, quality: quality(4) }],
  };
  const latencies = latenciesAfter(scenario, [
    { set_link: { from: 1, to: 3, quality: quality(5) } },
    { set_link: { from: 1, to: 3 } },
    { set_network: { quality: quality(6) } },
  ]);
  expect([latencies(1, 2), latencies(1, 3), latencies(-1, 1), latencies(2, -1)]).toEqual(
    [3, 6, 2, 4].map((us) => quality(us).latency),
  );
});

test(
  "sessions, delays and skipped entries are shown where the steps are about them",
  withLearner((learner) => {
    const sessions = "With the rule: sessions";
    expect(textsAt(learner, 7, sessions)).toEqual(
      including("#1: Put x=1 (delayed)", "Your session", "last applied: #1"),
    );
    expect(textsAt(learner, 7, sessions, 3)).toEqual(
      including("#1", "#2", "last applied: #2", "#1 skipped"),
    );
    const broken = textsAt(learner, 7, "Without the rule: an old request comes back", 4);
    expect(flawNotes(learner)).toEqual([
      expect.stringContaining("Broken on purpose: here a command that a client sends again"),
    ]);
    expect(broken.join(" ")).not.toMatch(/session|skipped|#/);
    expect(textsAt(learner, 7, "Gone for too long")).toContain("kept for 2 s");
    const idle = textsAt(learner, 7, "Gone for too long", 2);
    expect(idle).toEqual(including("kept for 2 s", "#2: Put x=2"));
    expect(idle).not.toContain("(delayed)");
    expect(textsAt(learner, 7, "No reply, but saved")).toContain("Never retries");
  }),
);

test(
  "slow links and slow disks show their times",
  withLearner((learner) => {
    const cities = including("Sydney", "120 ms", "Paris");
    expect(textsAt(learner, 10, "Two in Sydney, three in Paris", 2)).toEqual(cities);
    expect(textsOn(pictureOf(learner, PHONE))).toEqual(cities);
    expect(textsAt(learner, 10, "Around the world")).toContain("200 ms");
    expect(textsAt(learner, 6, "Three slow disks")).toEqual(including("Slow disk, 400 ms"));
    expect(textsAt(learner, 6, "With the rule: disk first")).toEqual(
      including("writing", "reply waits for the disk"),
    );
    expect(textsAt(learner, 6, "With the rule: disk first", 2)).toEqual(
      including("wiped", "✕ never written"),
    );
    expect(textsAt(learner, 6, "The power fails", 2)).not.toContain("✕ never written");
    expect(textsAt(learner, 10, "Too far behind").join(" ")).not.toMatch(/\d ms/);
  }),
);

test(
  "a task says that there is a bug but not which, and the exam says neither",
  withLearner((learner) => {
    const task = textsAt(learner, 10, "A snapshot that takes too much").join(" ");
    expect(flawNotes(learner)).toEqual(["Broken on purpose: this cluster has a flaw."]);
    expect(task).not.toContain("deletes");
    const exam = textsAt(learner, 11, (part) => part.recording?.scenario.flaw).join(" ");
    expect(exam).toContain("R1");
    expect(exam).not.toMatch(/bug|flaw|rule/);
    expect(flawNotes(learner)).toEqual([]);
  }),
);

test(
  "the replica that the learner plays is tagged",
  withLearner((learner) => {
    expect(textsAt(learner, 2, (part) => part.steps?.[0]?.task?.decide)).toContain("You");
  }),
);

test(
  "a crashed replica's row stays as it was, and says that it is off",
  withLearner((learner) => {
    learner.open("lesson-2.10.4");
    const drawn = pictureOf(learner);
    expect(drawn.scene.harm).toBeDefined();
    expect(drawn.scene.replicas[0]).toMatchObject({
      status: "crashed",
      log: { last: 2, commit: 2 },
    });
    expect(textsOn(drawn).filter((text) => /^(off|wiped)$/.test(text))).toEqual(["off"]);
  }),
);

test(
  "a request's number is larger than the term of its entry",
  withLearner((learner) => {
    learner.open("lesson-7.9.3");
    const { texts } = pictureOf(learner);
    const sizeOf = (text: string) =>
      texts.find(({ mark }) => mark.text === text)?.mark.size ?? Number.NaN;
    expect(sizeOf("#2")).toBeGreaterThan(sizeOf("term 1"));
  }),
);

test(
  "the evidence of a harm replaces the counters, and each outline's name is beside one of its voters",
  withLearner((learner) => {
    learner.open("lesson-9.1.4");
    const drawn = pictureOf(learner);
    expect(drawn.scene.harm).toBeDefined();
    expect(textsOn(drawn).join()).not.toMatch(/\d of \d/);
    for (const [name, id] of [
      ["3 old voters", 3],
      ["5 new voters", 4],
    ] as const) {
      const { x = 0, y = 0, w = 0 } = drawn.texts.find(({ mark }) => mark.text === name)?.box ?? {};
      const seat = drawn.layout.replicas[id - 1];
      expect(seat && Math.hypot(seat.x - x - w, seat.y - y) - seat.r, name).toBeLessThan(30);
    }
  }),
);
