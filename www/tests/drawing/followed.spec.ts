/** While messages are followed, with or without captions, their labels and the marks on the logs show why things happen. */
import speech from "../../../src/text/en/speech.json" with { type: "json" };
import stage from "../../../src/text/en/stage.json" with { type: "json" };
import type { Action, Scenario } from "../../pkg/raftarium.js";
import { say } from "../../src/base/text/say.js";
import { pictureFor } from "../../src/model/describe/narrator-picture.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { gapBetween } from "../../src/picture/paint/layout.js";
import { planStage } from "../../src/picture/paint/layouts/plan.js";
import { Painter } from "../../src/picture/paint/painter.js";
import { expect } from "../cluster.js";
import { inkOf, isText } from "../geometry/ink.js";
import { ARRANGEMENTS, THEME } from "../geometry/pictures.js";
import { DEJAVU } from "../geometry/ruler.js";
import { type Laboratory, test } from "../laboratory/model.js";

/** The stages of a figure in a text column, and on a phone. */
const COLUMN = { width: 684, height: 388 };
const PHONE = { width: 344, height: 452 };
const LINK = { latency: { fixed: { us: 10_000 } } };

type Timed = readonly [ms: number, ...actions: Action[]];

const timeOut = (replica: number) => ({ time_out: { replica } });
const putAt = (replica: number, value: string, client = 1): Action[] => [
  { mislead: { client, replica } },
  { request: { client, operation: { put: { key: "x", value } } } },
];

/** Returns captions that begin at these times. */
const captionsAt = (...timesMs: number[]) =>
  timesMs.map((ms) => ({ at_us: 1000 * ms, say: "Watch this." }));

/** Plays a run from `fromMs` to `untilMs`, fails if two labels overlap, and returns all labels and texts for each stage. */
function watch(
  lab: Laboratory,
  [fromMs, untilMs]: [number, number],
  timed: readonly Timed[],
  settings: Scenario = {},
): string[][] {
  const { controller } = lab;
  const actions = timed.flatMap(([ms, ...all]) => all.map((it) => ({ at_us: 1000 * ms, do: it })));
  const usual = { seed: 1, replicas: 3, network: LINK, client_network: LINK };
  lab.open(
    JSON.stringify({ ...usual, candidates_catch_up: false, ...settings, actions }),
    1000 * fromMs,
  );
  controller.pace.speed = FIRST_SPEED;
  controller.play();
  const stages = [COLUMN, PHONE].map((size) => ({
    layout: planStage(size, lab.view.replicas.length, 1, ARRANGEMENTS.ring),
    painter: new Painter(),
    seen: new Set<string>(),
  }));
  for (let frames = 0; frames < 900 && lab.view.now_us < 1000 * untilMs; frames += 1) {
    lab.drawFrame();
    const { run, frame } = controller.shown;
    const setting = { parts: ARRANGEMENTS.ring, reducedMotion: false };
    const picture = run && frame && pictureFor(controller)(controller, run, frame, setting);
    for (const { layout, painter, seen } of stages) {
      const brush = new SketchBrush(DEJAVU, THEME);
      const plates = picture ? painter.paint(brush, brush, { ...picture, layout }).plates : [];
      const labels = plates.filter(({ lines }) => lines.length > 0);
      const covered = labels.filter((one) =>
        labels.some((other) => other !== one && gapBetween(one, other) < 0),
      );
      if (covered.length > 0) {
        expect(
          covered.map(({ lines }) => lines),
          `at ${lab.view.now_us} µs`,
        ).toEqual([]);
      }
      const texts = inkOf(brush.sketch(layout.width, layout.height)).filter(isText);
      for (const text of [
        ...labels.map(({ lines }) => lines.join(" ")),
        ...texts.map(({ mark }) => mark.text),
      ]) {
        seen.add(text);
      }
    }
  }
  return stages.map(({ seen }) => [...seen]);
}

test("a get at R1 has its labels, and its round asks whether R1 still leads", ({ lab }) => {
  const get = { request: { operation: { get: { key: "x" } } } };
  const timed: Timed[] = [
    [10, timeOut(1)],
    [70, ...putAt(1, "1")],
    [150, get],
  ];
  for (const seen of watch(lab, [145, 195], timed, {
    protocol: { reads: { read_index: {} } },
    story: captionsAt(150, 170, 200),
  })) {
    expect(seen).toEqual(
      expect.arrayContaining(["What is x?", speech.do_i_lead, speech.you_lead, "x is 1"]),
    );
  }
});

test("a voter says why it refuses, and does not call a longer log behind", ({ lab }) => {
  const timed: Timed[] = [
    [10, timeOut(2)],
    [90, { isolate: { replica: 2 } }, ...putAt(2, "1"), ...putAt(2, "2", 2)],
    [150, timeOut(3)],
    [230, { crash: { replica: 3 } }, { heal_all: {} }],
    [320, timeOut(2)],
  ];
  for (const seen of watch(lab, [315, 345], timed, {
    clients: { attempts_max: 1 },
    story: captionsAt(320, 350),
  })) {
    expect(seen).toContain(speech.last_term_is_older);
    expect(seen).not.toContain(speech.log_is_shorter);
    const last = say(speech.my_last_entry, { index: 3, term: 1 });
    expect(seen).toContain(`${speech.brief_request_vote} ${last}`);
  }
});

test("a refusal says whether the candidate's log is shorter, or ends in an older term", ({
  lab,
}) => {
  const missing = (...missed: Action[]) => {
    const timed: Timed[] = [
      [10, timeOut(1)],
      [90, { crash: { replica: 3 } }, ...missed],
      [195, { crash: { replica: "leader" } }],
      [200, { restart: { replica: 3 } }, timeOut(3)],
      [230, timeOut(3)],
    ];
    const [seen = []] = watch(lab, [190, 255], timed, { story: captionsAt(200, 230, 260) });
    return [speech.log_is_shorter, speech.last_term_is_older].filter((it) => seen.includes(it));
  };
  expect(missing(...putAt(1, "1"))).toEqual([speech.log_is_shorter]);
  expect(missing(timeOut(2))).toEqual([speech.last_term_is_older]);
});

test("a refusal knows the last term of a log that a snapshot has replaced", ({ lab }) => {
  const missing = (...missed: Action[]) => {
    const timed: Timed[] = [
      [10, timeOut(1)],
      [130, { take_snapshot: { replica: 3 } }],
      [150, { crash: { replica: 3 } }, ...missed],
      [255, { crash: { replica: "leader" } }],
      [260, { restart: { replica: 3 } }, timeOut(3)],
      [290, timeOut(3)],
    ];
    const [seen = []] = watch(lab, [250, 315], timed, {
      snapshots: { retain_entries: 0 },
      story: captionsAt(260, 290, 320),
    });
    expect(lab.view.replicas[2]?.log).toMatchObject({ last_index: 1, terms: [] });
    const reasons = [speech.log_is_shorter, speech.last_term_is_older, speech.log_is_behind];
    return reasons.filter((it) => seen.includes(it));
  };
  expect(missing(...putAt(1, "1"))).toEqual([speech.log_is_shorter]);
  expect(missing(timeOut(2))).toEqual([speech.last_term_is_older]);
});

test("a lost answer is called lost, and a request that may be repeated shows its number", ({
  lab,
}) => {
  const timed: Timed[] = [
    [10, timeOut(2)],
    [100, ...putAt(2, "1")],
    [120, { set_client_network: { quality: { ...LINK, loss: "1/1" } } }],
    [150, { set_client_network: { quality: LINK } }],
  ];
  const settings = { clients: { request_timeout_us: 200_000 }, story: captionsAt(100, 300, 400) };
  const numbered = `Put x = 1 ${say(speech.request_number, { sequence: 1 })}`;
  for (const seen of watch(lab, [95, 150], timed, settings)) {
    expect(seen).toContain(`x = 1 saved ${speech.lost}`);
    expect(seen).toContain(numbered);
  }
  // Without losses, only a timeout repeats a request.
  const crash: Timed[] = [...timed.slice(0, 2), [105, { crash: { replica: 2 } }]];
  const [first = []] = watch(lab, [95, 150], crash, settings);
  const [second = []] = watch(lab, [295, 340], crash, settings);
  expect([first.includes(numbered), second.includes(numbered)]).toEqual([false, true]);
});

test("the refusals in an election with two candidates cover no other label", ({ lab }) => {
  const timed: Timed[] = [[20, timeOut(2), timeOut(5)]];
  const [seen] = watch(lab, [0, 60], timed, { replicas: 5 });
  expect(seen).toContain(say(speech.voted_for_other, { replica: "R2" }));
});

test("a repair shows why entries are rejected, and how the next index goes back", ({ lab }) => {
  const timed: Timed[] = [
    [10, timeOut(1)],
    [90, { isolate: { replica: 1 } }, ...putAt(1, "1")],
    [150, timeOut(2)],
    [250, timeOut(3)],
    [350, { heal_all: {} }],
  ];
  const [seen = []] = watch(lab, [345, 480], timed, {
    clients: { attempts_max: 1 },
    story: captionsAt(350, 500),
  });
  const question = say(speech.do_you_have, { index: 2, term: 2 });
  expect(seen).toContain(`${question} ${say(speech.then_add, { entries: "no-op" })}`);
  expect(seen).toContain(say(speech.other_entry, { index: 2, term: 1 }));
  expect(seen.filter((text) => text.includes("◁"))).toEqual(
    [3, 2].map((index) => say(stage.next_try, { index })),
  );
});

test("a repeated command is marked as skipped, unless a bug applies it", ({ lab }) => {
  const timed: Timed[] = [
    [10, timeOut(2)],
    [100, ...putAt(2, "1")],
    [120, { set_client_network: { quality: { ...LINK, loss: "1/1" } } }],
    [150, { set_client_network: { quality: LINK } }],
  ];
  const clients = { request_timeout_us: 200_000 };
  for (const seen of watch(lab, [480, 490], timed, { clients })) {
    expect(seen).toContain(stage.skipped_repeat);
  }
  const flawed = watch(lab, [480, 490], timed, { clients, flaw: "applies-retries" });
  expect(lab.view.replicas[1]?.last_applied).toBe(3);
  expect(flawed.flat()).not.toContain(stage.skipped_repeat);
});
