/** A gallery figure keeps its player when its author changes it in “Embed”. These tests need no browser. */
import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import type { Attributes } from "../../src/base/text/snippets.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { reopen, revise } from "../../src/cluster/captions/revise.js";
import { posterUsIn } from "../../src/model/time/poster.js";
import type { WorldSource } from "../../src/model/world/running-world.js";
import { FRAMES_MAX } from "../driver.js";
import { Laboratory } from "../laboratory/model.js";
import { EVERY_CASE } from "../wide.js";
import { Author, measureWithoutCanvas } from "./reviser.js";

const PARTITION = { scenario: "partition", level: "steps", poster: "0.345", paused: "" };

measureWithoutCanvas();

/** Leaves out the test with its score, which has no captions. */
function galleryTags(): Attributes[] {
  const gallery = readFileSync(new URL("../../../docs/src/gallery.md", import.meta.url), "utf8");
  return [...new Set(gallery.match(/<raft-cluster scenario=(?![^>]*score)[^>]+/g))].map((tag) =>
    Object.fromEntries(
      [...tag.matchAll(/ (?:data-)?(\w+)(?:="(.*?)")?/g)].map(([, name, value = ""]) => [
        name,
        value,
      ]),
    ),
  );
}

/** Opens a figure as its tag does, and returns its poster and each stop of “Step forward”. */
function presented(source: WorldSource, poster?: string) {
  const lab = new Laboratory();
  const { controller } = lab;
  controller.set({ room: { line: "reserved", needsTitle: true, ends: true } });
  controller.host.posterUs = () => posterUsIn(poster);
  controller.pause();
  controller.wanted.open({ source: source }, undefined);
  const look = () => {
    const { shown, line } = controller.state;
    const messages = shown.run?.look((world) => readMessages(world.messages(), 100));
    return {
      text: line?.text,
      replicas: shown.frame?.view.replicas.map((it) => [it.status, it.role, it.term, it.log]),
      messages: messages?.map(({ id }) => id),
    };
  };
  lab.drawFrame();
  lab.drawFrame();
  const first = look();
  const { story } = lab.controller.session.world().scenario;
  const stops = Array.from({ length: story.length }, () => {
    controller.steps.next();
    for (let frame = 0; frame < FRAMES_MAX && controller.playing; frame += 1) {
      lab.drawFrame();
    }
    return look();
  });
  const timesUs = lab.simulation.story().map(({ at_us }) => at_us);
  controller.session.detach();
  return { first, stops, timesUs };
}

test("a reworded gallery figure keeps its attributes, its poster and its stops, and comes back unchanged", {
  tag: "@wide",
}, () => {
  const tags = galleryTags();
  expect(tags.length).toBeGreaterThan(10);
  const sample = tags.filter((_, at) => EVERY_CASE || at % 4 === 0);
  for (const { scenario = "", ...attributes } of sample) {
    const author = new Author({ scenario, ...attributes });
    const old = author.draft.rows.find(({ text, isRemoved }) => text && !isRemoved);
    author.draft.write(old as NonNullable<typeof old>, `${old?.text}!`);
    const { code } = author;
    const query = new URLSearchParams(/\?(.*?)"/.exec(code)?.[1]);
    const { scenario: lesson = "", ...written } = Object.fromEntries(query);
    expect.soft(written, scenario).toEqual({ parts: "ring logs stores", ...attributes });
    expect.soft(new Author(code).code, scenario).toBe(code);

    const expected = presented(scenario, attributes.poster);
    Object.assign(expected.stops[0] ?? {}, { text: `${expected.stops[0]?.text}!` });
    const actual = presented(lesson, attributes.poster);
    expect.soft(actual, scenario).toEqual(expected);
  }
});

test("a caption that waits for a message keeps that message in the guide", () => {
  const lab = new Author({ scenario: "heartbeats" });
  const { lesson } = lab;
  const { timesUs } = presented("heartbeats");
  const arrivals = lesson.steps.flatMap(({ on, at_us = 0 }) => {
    lab.open(JSON.stringify(lesson), at_us);
    const arrived = lab.simulation.storyMessages().filter(({ has_arrived }) => has_arrived);
    return on ? [[at_us, arrived.length]] : [];
  });
  lab.controller.session.detach();
  expect(arrivals).toEqual([
    [timesUs[1], 2],
    [timesUs[3], 2],
    [timesUs[7], 1],
  ]);
});

test("a removed poster leaves the tag", () => {
  const author = new Author(PARTITION);
  author.work.current.posterUs = "removed";
  const { poster: _, scenario: __, ...others } = PARTITION;
  expect(author.embeddings.fromStart().attributes).toEqual(others);
});

test("any other pasted figure gets its captions in the guide", () => {
  const { link } = new Author(PARTITION).embeddings.fromStart();
  for (const figure of [
    { ...PARTITION, level: "all" },
    { ...PARTITION, parts: "guide" },
    { ...PARTITION, seed: "99" },
    { ...PARTITION, scenario: '{"seed": 7}' },
    `player.html?level=steps${link}`,
  ]) {
    expect(new Author(figure).code).toMatch(/\.html\?parts=guide&(?!.*level=)/);
  }
});

/** Returns an author of the gallery's tag, and one who has pasted the first one's code. */
function authorsOfPartition(): Author[] {
  return [new Author(PARTITION), new Author(new Author(PARTITION).code)];
}

test("an inserted caption appears at its own moment, and a removed one moves no other", () => {
  const { timesUs } = presented("partition");
  for (const author of authorsOfPartition()) {
    // This moment is between an action and the caption that describes its outcome.
    author.goTo(120_000);
    author.write(/^moment/, "New.");
    const { draft } = author;
    // The last caption waits for the same kind of event as this one.
    const [answered] = draft.rows.filter(({ given }) => given?.step.on === "answered");
    draft.toggle(answered as NonNullable<typeof answered>);
    const shown = presented(JSON.stringify(author.lesson));
    const expected = [...timesUs.filter((us) => us !== answered?.at_us), 120_000];
    expect(shown.timesUs).toEqual(expected.sort((a, b) => a - b));
    expect(shown.stops[shown.timesUs.indexOf(120_000)]?.text).toBe("New.");
    expect(new Author(author.code).code).toBe(author.code);
  }
});

test("an added action keeps the poster and the earlier captions, and its own caption shows it", () => {
  const before = presented("partition", PARTITION.poster);
  // Most captions stay, so that the run still looks like the built-in one.
  const count = before.timesUs.filter((us) => us < 440_000).length;
  for (const author of authorsOfPartition()) {
    author.goTo(440_000);
    author.apply({ crash: { replica: 1 } });
    const { draft } = author;
    for (const suggested of draft.rows.filter(({ at_us }) => at_us > 440_000)) {
      draft.toggle(suggested);
    }
    expect(author.embedding.attributes?.poster).toBe(PARTITION.poster);
    // A script sets the lesson as an object.
    for (const source of [JSON.stringify(author.lesson), author.lesson as WorldSource]) {
      const { first, stops, timesUs } = presented(source, PARTITION.poster);
      expect(first).toEqual(before.first);
      expect(timesUs).toEqual([...before.timesUs.slice(0, count), 440_001]);
      expect(stops[count]?.text).toBe("R1 crashes.");
      expect(stops[count]?.replicas?.[0]?.[0]).toBe("crashed");
    }
    expect(new Author(author.code).code).toBe(author.code);
  }
});

test("a poster at the moment of an added action has that action's caption", () => {
  const author = new Author(PARTITION);
  author.goTo(300_000);
  author.apply({ crash: { replica: 4 } });
  author.work.current.posterUs = 300_000;
  const { first } = presented(JSON.stringify(author.lesson), author.embedding.attributes?.poster);
  expect([first.text, first.replicas?.[3]?.[0]]).toEqual(["R4 crashes.", "crashed"]);
});

test("a figure's new title and view reach its reader", () => {
  for (const author of authorsOfPartition()) {
    author.draft.title = "Mine";
    author.controller.showAs("rows");
    expect(presented(JSON.stringify(author.lesson)).first.text).toMatch(/^Mine\b/);
    expect(author.embedding.attributes?.layout).toBe("rows");
    const again = new Author(author.code);
    expect([again.code, again.controller.state.stageMode]).toEqual([author.code, "rows"]);
  }
});

test("a reopened draft has its view again", () => {
  const author = new Author({ ...PARTITION, layout: "rows" });
  author.write(/^given/, "Mine.");
  const { code, work, controller } = author;
  const project = work.current;
  revise(controller, "player.html?scenario=failover");
  expect(controller.state.stageMode).toBe("ring");
  reopen(controller, project);
  expect([controller.state.stageMode, author.code]).toEqual(["rows", code]);
});

test("a lesson with a task takes no poster, whose picture could give the answer away", () => {
  const steps = [
    { say: "First.", at_us: 300_000 },
    { say: "Try.", at_us: 600_000, task: { goal: { leaders: 2 }, until_us: 5_000_000 } },
  ];
  const scenario = JSON.stringify({ title: "Mine", recording: { scenario: {}, seed: 7 }, steps });
  const { embeddings, embedding } = new Author({ scenario, poster: "0.9" });
  expect(embeddings.takesPoster).toBe(false);
  for (const { picture } of [embedding, embeddings.fromStart(), embeddings.atMoment()]) {
    expect(picture).toContain("<title>Mine, at 0.300 s");
  }
});
