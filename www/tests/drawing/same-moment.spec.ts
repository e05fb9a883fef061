/** Compares each stop of the gallery with the same moment, reached in other ways. */
import { COMMANDS } from "../../src/model/commands.js";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { EVERY_CASE } from "../wide.js";
import { GALLERY, posterOf, type Stop, stopOf, stopsOf } from "./stops.js";

/** At this speed, a caption is read before the word “replaced” would fade. */
const FAST_SPEED = 0.5;

/** These figures have arrived messages, replaced entries, marks, a crash and a snapshot among them. */
const SAMPLE = ["heartbeats", "log-repair", "refused-vote", "overwritten-entry", "snapshot"];

/** Returns the logs, the marks and the caption of a stop. */
function contentsOf({ text, scene, look }: Stop) {
  return {
    text,
    logs: scene.replicas.map(({ log }) => JSON.stringify([log?.entries, log?.commit])),
    marked: scene.replicas.map(({ id }) => [...new Set(look.marks?.cells(id))].sort().join()),
    replaced: scene.overwrites?.map(({ replica, first, last }) => [replica, first, last].join()),
    arrived: scene.messages.filter(({ hasArrived }) => hasArrived).map(({ id }) => id),
  };
}

test("a stop is the same for a fast reader, after “Step back”, in a link and as a poster", {
  tag: "@wide",
}, ({ lab }) => {
  test.slow();
  const { controller } = lab;
  expect(GALLERY.map(({ name }) => name)).toEqual(expect.arrayContaining(SAMPLE));
  for (const tag of GALLERY.filter(({ name }) => EVERY_CASE || SAMPLE.includes(name))) {
    const { name, parts } = tag;
    // The last stop is the figure's end.
    const played = stopsOf(lab, name, parts).slice(0, -1).map(contentsOf);
    const expectStop = (way: string, at: number, stop: Stop) =>
      expect.soft(contentsOf(stop), `${name} ${at + 1}, ${way}`).toEqual(played[at]);
    const links: string[] = [];
    for (const at of [...played.keys()].reverse()) {
      COMMANDS.stepBack.run(controller);
      lab.drawFrame();
      expectStop("back", at, stopOf(lab, parts));
      links.unshift(lab.simulation.link({ paused: true }).fragment ?? "");
    }
    for (const [at, link] of links.entries()) {
      controller.open(link);
      lab.drawFrame();
      expectStop("linked", at, stopOf(lab, parts));
      expectStop("poster", at, posterOf(lab, { ...tag, posterUs: lab.view.now_us }));
    }
    if (played.some(({ replaced }) => replaced?.length)) {
      for (const [at, stop] of stopsOf(lab, name, parts, FAST_SPEED).slice(0, -1).entries()) {
        expectStop("fast", at, stop);
      }
    }
  }
});

test("“Step back” from the first caption returns to the start, and “Step forward” to that caption", ({
  lab,
}) => {
  const { controller } = lab;
  const press = (command: "stepBack" | "stepForward") => {
    COMMANDS[command].run(controller);
    lab.drawFrame();
    return [controller.state.line?.text, lab.view.now_us];
  };
  for (const name of ["quorum", "batching"]) {
    const [first, ...later] = stopsOf(lab, name);
    const [text, us] = later.map(() => press("stepBack")).at(-1) ?? [];
    expect(text, name).toBe(first?.text);
    expect.soft(press("stepBack")[1], name).toBe(0);
    expect.soft(press("stepForward"), name).toEqual([text, us]);
  }
  // A link's reader has been told nothing, and steps back by the run's changes.
  lab.open("quorum", 80_000);
  expect(press("stepBack")[1]).toBe(0);
});
