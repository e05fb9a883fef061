/** The laboratory in the pseudo-language, without a browser. */

import { happeningText } from "../../src/base/text/events/happenings.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { RaftFlaw } from "../../src/cluster/controls/flaw.js";
import { RaftSituation } from "../../src/cluster/controls/situation.js";
import { questionsOf } from "../../src/cluster/panels/inspector/questions.js";
import { RaftWhy } from "../../src/cluster/panels/inspector/raft-why.js";
import { RaftNarrationPanel } from "../../src/cluster/panels/narration.js";
import { menuFor } from "../../src/cluster/stage/menu-items.js";
import { Trace } from "../../src/model/world/trace.js";
import type { Subject } from "../../src/picture/scene/subject.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { inLanguage, PSEUDO, strayEnglish } from "../languages.js";
import { textIn } from "../rendered.js";
import { EVERY_CASE } from "../wide.js";

/** The most replicas, messages and events of a scenario whose texts are read. */
const MOST = EVERY_CASE
  ? { replicas: Infinity, messages: Infinity, events: Infinity }
  : { replicas: 3, messages: 2, events: 100 };

/** Returns the menus of some subjects, and the answer to each question about them. */
function subjectTexts(lab: Laboratory): unknown[] {
  const { state, frame } = lab.controller;
  const subjects: (Subject | undefined)[] = [
    undefined,
    { kind: "client", id: 1 },
    { kind: "link", from: 1, to: 2 },
    ...lab.view.replicas
      .slice(0, MOST.replicas)
      .map(({ id }) => ({ kind: "replica", id }) as const),
    ...readMessages(lab.simulation.messages(), MOST.messages).map(
      ({ id }) => ({ kind: "message", id }) as const,
    ),
  ];
  return subjects.flatMap((inspected) => {
    const menu = inspected && frame && menuFor(inspected, frame, state);
    const answers = questionsOf({ ...state, inspected }).map((asked) =>
      textIn(lab.render(RaftWhy, { questions: [asked], brief: true })),
    );
    return [
      menu?.title,
      ...(menu?.items ?? []).flatMap((it) => [it.label, it.refused]),
      ...answers,
    ];
  });
}

/** Returns the last lines of the list of all events. */
function happenings(lab: Laboratory): unknown[] {
  const run = lab.controller.session.world();
  const { now_us, events } = lab.view;
  const trace = Trace.upTo(run, 0, now_us, events);
  trace?.advance(run, now_us);
  return Array.from({ length: Math.min(MOST.events, trace?.count ?? 0) }, (_, back) => {
    const happening = trace?.detail(run, trace.count - 1 - back);
    return happening && happeningText(happening);
  });
}

test(
  "the narration, the journal, the menus and “Why?” of every scenario can be translated",
  { tag: "@wide" },
  ({ lab }) =>
    inLanguage(PSEUDO, () => {
      const scenarios = lab.controller.state.shipped.filter((_, at) => EVERY_CASE || at % 3 === 0);
      const texts = scenarios.flatMap(({ name }) => {
        lab.open(name);
        const { actions } = lab.controller.session.world().scenario;
        lab.goTo(Math.min(3e6, (actions.at(-1)?.at_us ?? 0) + 400_000));
        return [
          lab.journal,
          ...[RaftNarrationPanel, RaftSituation].map((part) => textIn(lab.render(part))),
          textIn(lab.render(RaftFlaw, { explains: true })),
          ...subjectTexts(lab),
          ...happenings(lab),
        ];
      });
      expect(new Set(texts).size).toBeGreaterThan(EVERY_CASE ? 2000 : 600);
      // A flaw's name is what an address or a file calls it, and a value of the store is data.
      const flaws = lab.controller.state.shipped.flatMap(({ flaw }) => flaw ?? []);
      const data = new RegExp([...flaws, "x = [a-z]+"].join("|"), "g");
      expect(strayEnglish(texts.join("\n").replaceAll(data, ""))).toEqual([]);
    }),
);

test("links, files, digests and events are the same in every language", async ({ lab }) => {
  const { controller } = lab;
  const play = () => {
    const events: unknown[] = [];
    controller.send = (name, detail) => name !== "raft-ready" && events.push([name, detail]);
    controller.open("no-such-scenario");
    lab.open("votes-twice");
    controller.attempt({ restart: { replica: 1 } });
    const refusal = controller.state.status;
    lab.playUntil(() => controller.pace.halted);
    const saved = [events, lab.digest, controller.sharing.address(), lab.simulation.tree()];
    return {
      shown: `${refusal}\n${controller.state.failure}`,
      saved: JSON.stringify(saved, (key, value) => (key === "timestamp" ? "" : value), 1),
    };
  };
  const english = play();
  const pseudo = await inLanguage(PSEUDO, play);
  expect(english.saved).toContain("The simulation has stopped.");
  expect(pseudo.saved).toBe(english.saved);
  expect(strayEnglish(english.shown)).toHaveLength(2);
  expect(strayEnglish(pseudo.shown)).toEqual([]);
  expect(lab.journal).not.toContain("⟦");
  controller.rewordFailure();
  expect(controller.state.failure).toBe(english.shown.split("\n")[1]);
  expect(controller.state.failure).toContain(controller.state.harm);
});

test("the watchdog's report and the error of a cut link can be translated", ({ lab }) =>
  inLanguage(PSEUDO, () => {
    lab.open("pre-vote-resets-timer", 6e6);
    expect(lab.simulation.journal(1000).some(({ what }) => "stuck" in what)).toBe(true);
    const { alarms } = lab;
    expect(alarms).not.toEqual([]);
    expect(lab.controller.open("#run.1.abcd")).toBe(false);
    expect(strayEnglish(`${alarms}\n${lab.controller.state.failure}`)).toEqual([]);
  }));
