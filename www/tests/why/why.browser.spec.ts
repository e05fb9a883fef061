/** Tests “Why?”: the answers in the inspector, and the pixels of the space-time diagram. */

import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import words from "../../../src/text/en/decisions.json" with { type: "json" };
import inspectorWords from "../../../src/text/en/inspector.json" with { type: "json" };
import { say } from "../../src/base/text/say.js";
import { strandedNote } from "../../src/cluster/controls/flaw.js";
import { RaftInspector } from "../../src/cluster/panels/inspector/inspector.js";
import { questionsOf } from "../../src/cluster/panels/inspector/questions.js";
import { RaftWhy } from "../../src/cluster/panels/inspector/raft-why.js";
import { Trace } from "../../src/model/core/time/trace.js";
import { rowText } from "../../src/model/core/time/trace-text.js";
import type { Subject } from "../../src/picture/scene/subject.js";
import { violations } from "../access/axe.js";
import { call, clickOnStage, expect, goTo, openPage } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { showTab, use } from "../menus.mjs";
import { textIn } from "../rendered.js";

/** A paused world at a moment. */
async function at(page: Page, scenario: string, us: number): Promise<Locator> {
  const cluster = await openPage(page, `?scenario=${scenario}`);
  await goTo(cluster, us);
  return cluster;
}

/** Inspects a subject, and returns the answer to its first question that matches. */
function answerAbout(lab: Laboratory, subject: Subject, question = /./): string {
  lab.controller.inspect(subject);
  const questions = questionsOf(lab.controller.state).filter(({ label }) => question.test(label));
  return textIn(lab.render(RaftWhy, { questions }));
}

const why = (cluster: Locator) => cluster.getByRole("region", { name: "Why?" });
const diagram = (cluster: Locator) => cluster.getByRole("application");
const told = (cluster: Locator) => cluster.locator("raft-spacetime [role=status]");

test("why a replica starts no election is two clicks away, with what led there", {
  tag: "@journey",
}, async ({ page }) => {
  const cluster = await at(page, "leader-crash", 900_000);
  const leader = await call(cluster, (element) => element.snapshot?.view.leader ?? 0);
  const other = leader === 1 ? 2 : 1;
  await clickOnStage(cluster, other);
  await expect(why(cluster)).toContainText(
    `R${other} follows R${leader}. It is not starting an election`,
  );
  await expect(why(cluster)).toContainText("It will start one if it hears from no leader for");
  await expect(why(cluster)).toContainText("§5.2");
  // The list of causes goes back to the election, and clicking a cause seeks to its moment.
  const causes = why(cluster).getByRole("list", { name: "What led here" }).getByRole("button");
  await expect(causes.first()).toContainText(`R${other} receives`);
  await expect(causes.nth(1)).toContainText(`R${leader} sends`);
  const text = (await causes.nth(1).textContent()) ?? "";
  await causes.nth(1).click();
  const moment = Number(/([\d.]+) s/.exec(text)?.[1]) * 1e6;
  await expect
    .poll(() => call(cluster, (element) => element.simulation?.nowUs ?? 0))
    .toBeLessThan(moment + 1000);
});

test("under a broken rule its decision gets no clean bill", ({ lab }) => {
  lab.open("commits-older-term", 864_000);
  const answer = answerAbout(lab, { kind: "replica", id: 1 }, /Why is entry 2 /);
  expect(answer).toContain("A rule is broken on purpose here (commits-older-term");
  expect(answer).toContain("§5.4.2");
});

test("a commit's reason is the whole rule, and is not claimed if a flaw broke that rule", ({
  lab,
}) => {
  for (const [scenario, atUs, id, sentence] of [
    ["replicated-put", 666_000, 3, words.commit_advanced_in_full],
    ["commits-older-term", 864_000, 1, words.commit_by_broken_rule_in_full],
  ] as const) {
    lab.open(scenario, atUs);
    lab.controller.inspect({ kind: "replica", id });
    const inspector = lab.render(RaftInspector, { open: new Set([inspectorWords.decisions]) });
    const run = lab.controller.session.world();
    const trace = Trace.upTo(run, 0, atUs, lab.view.events);
    trace?.advance(run, atUs);
    const rows = trace
      ? Array.from({ length: trace.count }, (_, row) => rowText(run, trace, row))
      : [];
    for (const text of [textIn(inspector), rows.join(" ")]) {
      const reason = /Committed up to index 2[^(.]*/.exec(text)?.[0] ?? "";
      expect(/majority.*term/.test(reason), reason).toBe(scenario === "replicated-put");
      expect(text).toContain(say(sentence, { to: 2 }));
    }
  }
});

test("an entry of a deposed leader says why nobody will confirm it", async ({ page }) => {
  const cluster = await at(page, "minority-partition", 2_000_000);
  const [leader, index] = await call(cluster, (element) => {
    const view = element.snapshot?.view;
    const cutOff = view?.replicas.find(
      ({ role, commit_index, log }) => role === "leader" && log.last_index > commit_index,
    );
    return [cutOff?.id ?? 0, (cutOff?.commit_index ?? 0) + 1] as const;
  });
  expect(leader).toBeGreaterThan(0);
  // With nothing selected, the key asks about the entry.
  const asked = why(cluster).getByRole("button", { pressed: true });
  await showTab(cluster, "Why?");
  await why(cluster).getByRole("button", { name: "What happened last" }).click();
  await expect(asked).toContainText("What happened last");
  await expect(why(cluster).getByRole("button", { name: /entry \d+ not committed/ })).toBeVisible();
  await page.keyboard.press("w");
  await expect(asked).toContainText(/Why is entry \d+ not committed/);
  await clickOnStage(cluster, leader);
  await why(cluster)
    .getByRole("button", { name: `Why is entry ${index} not committed?` })
    .click();
  await expect(why(cluster)).toContainText(/can no longer commit entry \d+: .* in a later term/);
  await expect(why(cluster)).toContainText(/[Tt]he links? R\d → .* (is|are) cut/);
});

test("the diagram shows terms, crashes and lost messages, and tells what is selected", async ({
  page,
}) => {
  const cluster = await at(page, "leader-crash", 1_300_000);
  await use(cluster, "Space-time");
  await expect(diagram(cluster)).toBeVisible();
  await expect
    .poll(() => call(cluster, (element) => element.run?.trace?.reaches(1_300_000)))
    .toBe(true);
  // The crashed leader's lane is a dotted line with lost messages on it. The other lanes are solid.
  const dead = await call(cluster, (element) => {
    const replicas = element.snapshot?.view.replicas ?? [];
    return replicas.find(({ status }) => status === "crashed")?.id ?? 0;
  });
  const coloured = () =>
    cluster.evaluate(async (element) => {
      await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
      const part = element.shadowRoot?.querySelector("raft-spacetime");
      const canvas = part?.shadowRoot?.querySelector("canvas") as HTMLCanvasElement;
      const ctx = canvas.getContext("2d") as CanvasRenderingContext2D;
      const pixels = canvas.width / canvas.clientWidth;
      const names = element.shadowRoot ? 7 : 0;
      const high = Math.min(72, Math.max(26, (canvas.clientHeight - 46) / names));
      // Sample many pixels just below the middle of each replica's lane.
      return [0, 1, 2, 3, 4].map((lane) => {
        const y = Math.round((26 + (lane + 0.5) * high - 2) * pixels);
        const row = ctx.getImageData(Math.round(canvas.width * 0.6), y, 120, 1).data;
        const ground = ctx.getImageData(Math.round(canvas.width * 0.98), y, 1, 1).data;
        let coloured = 0;
        for (let at = 0; at < row.length; at += 4) {
          const far = [0, 1, 2].some(
            (part) => Math.abs((row[at + part] ?? 0) - (ground[part] ?? 0)) > 6,
          );
          coloured += far ? 1 : 0;
        }
        return coloured;
      });
    });
  // Retry, since the diagram is drawn incrementally.
  await expect(async () => {
    const lanes = await coloured();
    expect(lanes[dead - 1]).toBeLessThan(72);
    lanes.splice(dead - 1, 1);
    expect(Math.min(...lanes)).toBeGreaterThan(100);
  }).toPass();
  // Use the keyboard to step through the events, and to go to an event's cause.
  await diagram(cluster).focus();
  await page.keyboard.press("ArrowLeft");
  await expect(told(cluster)).not.toBeEmpty();
  const first = await told(cluster).textContent();
  await page.keyboard.press("c");
  await expect(told(cluster)).not.toHaveText(first ?? "");
  await expect(cluster.getByRole("list", { name: "What led here" })).toBeVisible();
  await page.keyboard.press("Enter");
  await expect
    .poll(() => call(cluster, (element) => element.simulation?.nowUs ?? 0))
    .toBeLessThan(1_300_000);
  expect(await violations(page, { within: ["raft-cluster"] })).toEqual([]);
});

test("what is selected lights up its past and its future", async ({ sharedPage: page }) => {
  const cluster = await at(page, "leader-crash", 1_500_000);
  await use(cluster, "Both");
  await expect
    .poll(() => call(cluster, (element) => element.run?.trace?.reaches(1_500_000)))
    .toBe(true);
  // The last election that was won.
  const [past, future] = await call(cluster, (element) => {
    const trace = element.run?.trace;
    const world = element.simulation;
    let star = -1;
    for (let row = 0; trace && row < trace.count; row += 1) {
      const leader = world?.happening(row).what;
      if (leader && "became" in leader && leader.became.role === "leader") {
        star = row;
      }
    }
    element.controller.point(star);
    const relations = world?.relations(star) ?? [];
    return [1, 2].map((each) => relations.filter((relation) => relation === each).length);
  });
  expect(past).toBeGreaterThan(50);
  expect(future).toBeGreaterThan(20);
  const section = cluster.getByRole("region", { name: "The selected event" });
  await expect(section).toContainText("is the leader");
  await expect(section).toContainText("receives vote granted");
  await expect(section).toContainText(`${past?.toLocaleString("en")} of `);
});

test("a step says what comes, whoever acts", ({ lab }) => {
  lab.open("leader-crash", 995_000);
  const said = Array.from({ length: 25 }, () => {
    lab.controller.stepOverTicks();
    return lab.controller.state.status;
  });
  expect(said.filter((text) => /acts\.$/.test(text))).toEqual([]);
  expect(said.some((text) => /crashes/.test(text))).toBe(true);
});

test("a message says what becomes of it", ({ lab }) => {
  lab.open("leader-crash", 1_150_000);
  const [id = 0] = lab.simulation.messages();
  expect(id).toBeGreaterThan(0);
  const answer = answerAbout(lab, { kind: "message", id });
  expect(answer).toMatch(/If it arrived now|It will be lost|It is on its way/);
});

test("everything that happened is told whole, and each line goes to its moment", async ({
  sharedPage: page,
}) => {
  const cluster = await at(page, "leader-crash", 1_300_000);
  await showTab(cluster, "Events");
  const list = cluster.locator("raft-event-list");
  await list.getByText("everything").click();
  const lines = list.getByRole("listitem");
  await expect(lines.first()).toBeVisible();
  await expect.poll(async () => await lines.count()).toBeGreaterThan(50);
  // No line names a message by its number alone.
  const texts = await lines.allTextContents();
  expect(texts.filter((text) => /Message \d+ is lost/.test(text))).toEqual([]);
  // Filter by one kind of event and one replica.
  await list.getByRole("combobox").last().selectOption("timers, votes, roles");
  await list.getByRole("combobox").first().selectOption("R2");
  await expect
    .poll(async () => (await lines.allTextContents()).join())
    .not.toMatch(/sends|receives/);
  const told = await lines.allTextContents();
  expect(told.length).toBeGreaterThan(3);
  expect(told.filter((text) => !text.includes("R2"))).toEqual([]);
  await list.getByRole("combobox").last().selectOption("all kinds");
  await list.getByRole("combobox").first().selectOption("all");
  // A vote that was denied, with its reason.
  await list.getByPlaceholder("a key, a kind …").fill("No vote for");
  await expect(lines.first()).toContainText(/R\d: No vote for R\d in term \d+: .*§|thesis/);
  const text = (await lines.first().textContent()) ?? "";
  const moment = Number(/([\d.]+) s/.exec(text)?.[1]) * 1e6;
  await lines.first().getByRole("button").click();
  await expect
    .poll(() => call(cluster, (element) => element.simulation?.nowUs ?? 0))
    .toBeLessThan(moment + 1000);
});

test("the inspector has the clock, also the stage; and the disk, sessions, and who must agree", async ({
  sharedPage: page,
}) => {
  const cluster = await at(page, "fast-clock", 1_300_000);
  await expect(
    cluster.locator("raft-stage-a11y").getByRole("button", { name: /^R5,.*400 % too fast/ }),
  ).toBeAttached();
  await clickOnStage(cluster, 5);
  const inspector = cluster.locator("raft-inspector");
  await expect(inspector).toContainText("runs 400 % too fast");
  await expect(inspector).toContainText(/of 5 (voters|votes).* \(3 /);
  // Each section is collapsed to one line until it is opened.
  await inspector.getByText("Disk", { exact: true }).click();
  await expect(inspector).toContainText(/a write takes\s*up to 1 ms/);
  await inspector.getByText("Client sessions", { exact: true }).click();
  await expect(inspector.getByRole("row", { name: /^C2 1 #\d+/ })).toBeVisible();
  // A new answer is scrolled into view, however far down the user has scrolled.
  await inspector.getByText("Client sessions", { exact: true }).scrollIntoViewIfNeeded();
  await clickOnStage(cluster, 1);
  await expect(why(cluster).getByText(/^R1 follows R5/)).toBeInViewport();
});

test("a follower that has less than it acknowledged is explained until a new term repairs it", ({
  lab,
}) => {
  const file =
    "../../../tests/worlds/why/reports/etcd-10166-follower-loses-acknowledged-entries.json";
  const note = () => textIn(strandedNote(lab.controller));
  lab.controller.showPanel();
  lab.open(readFileSync(new URL(file, import.meta.url), "utf8"), 900_000);
  expect(lab.simulation.scenario().title).toContain("etcd#10166");
  expect(note()).toBe("");
  lab.goTo(3_000_000);
  expect(note()).toContain("R3 is stranded. It lacks entries that it has acknowledged");
  expect(note()).toContain("R1 will not send them again in term 1. A new term repairs it.");
  const answer = answerAbout(lab, { kind: "replica", id: 3 });
  expect(answer).toContain("R1 will never send the missing entries again");
  lab.apply({ transfer_leadership: { to: 2 } });
  lab.goTo(4_000_000);
  expect(note()).toBe("");
});
