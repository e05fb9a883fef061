/** A script's calls go to the run that it has last asked for, whichever property holds that run's source. */
import type { Page } from "@playwright/test";
import { Simulation } from "../../pkg/raftarium.js";
import { call, expect, openPage, test } from "../cluster.js";
import { Driver } from "../driver.js";
import { EVERY_CASE, HOST_SEEDS, seeds } from "../wide.js";
import { host, rehost } from "./host-page.js";
import { type Batch, type Command, FIRST_SEED, Model, type Outcome } from "./source-model.js";

/** The number of elements for each seed. Only a new element has a first source. */
const ELEMENTS = EVERY_CASE ? 16 : 8;
const BATCHES = 8;
const LESSON = "lesson-1";
const TEST = { lifetime: 8, replicas: 3, requests: 2 };

function linkTo(title: string, paused: boolean): string {
  const world = new Simulation({ title, replicas: 3 }, 1);
  const { fragment } = world.link({ paused });
  world.free();
  return `#${fragment}`;
}

/** Returns the value of a source's property. A file's address holds its text. */
function textOf(command: Command): string | undefined {
  if (command.do !== "set") {
    return undefined;
  }
  const { property, kind, title, isGood } = command;
  if (kind === "lesson") {
    return `${property === "link" ? "#learn." : ""}${isGood ? LESSON : "lesson-44"}`;
  }
  const replicas = isGood ? 3 : 99;
  const text = JSON.stringify(kind === "test" ? { ...TEST, replicas } : { title, replicas });
  if (property === "link") {
    return linkTo(title, true).slice(0, isGood ? undefined : 12);
  }
  const isMissing = !isGood && title.length % 2 === 0;
  return property === "src"
    ? `figure.json?${new URLSearchParams(isMissing ? {} : { text })}`
    : text;
}

/** Runs in the page. Returns a function that runs a batch on one new element. */
function newScript(firstSeed: number) {
  const cluster = document.createElement("raft-cluster");
  Object.assign(cluster, { level: "none", parts: "ring score", paused: true, seed: firstSeed });
  const seen = { runs: 0, failures: 0, refused: 0, rejected: [] as string[] };
  cluster.addEventListener("raft-ready", () => (seen.runs += 1));
  cluster.addEventListener("raft-error", ({ detail }) => {
    seen[detail.code === "refused" ? "refused" : "failures"] += 1;
  });
  const downloads: (() => void)[] = [];
  const fetchOthers = window.fetch;
  window.fetch = async (address, options) => {
    if (!String(address).includes("figure.json")) {
      return fetchOthers(address, options);
    }
    // The answer also comes after a cancellation, as it may if the two cross.
    await new Promise<void>((resolve) => downloads.push(resolve));
    const text = new URL(String(address)).searchParams.get("text");
    return new Response(text, { status: text ? 200 : 404 });
  };

  const request = (key: string) => ({ request: { operation: { put: { key, value: "1" } } } });
  const perform = (command: Command, value: string | undefined) => {
    if (command.do === "set" || command.do === "clear") {
      cluster[command.property] = command.do === "set" ? value : command.value;
    } else if (command.do === "seed") {
      cluster.seed = command.seed;
    } else if (command.do === "step") {
      cluster.step();
    } else if (command.do === "goTo") {
      cluster.goTo(command.events);
    } else if (command.do === "put") {
      cluster.put(command.key, "1").catch(({ name }: Error) => {
        seen.rejected.push(name === "NoWorldError" ? command.key : name);
      });
    } else if (command.do === "attempt") {
      seen.refused += cluster.attempt(request(command.key)) ? 0 : 1;
    } else {
      try {
        cluster.apply(request(command.key));
      } catch {
        seen.refused += 1;
      }
    }
  };

  return async (batch: Batch, values: (string | undefined)[]): Promise<Outcome> => {
    // An earlier insertion would start the default scenario before the first commands.
    if (!cluster.isConnected) {
      document.body.replaceChildren(cluster);
    }
    for (const [at, command] of batch.commands.entries()) {
      perform(command, values[at]);
    }
    for (const end of batch.endsDownloads ? downloads.splice(0) : []) {
      end();
    }
    const { runs, failures } = batch.expected;
    // A missing event must end in a comparison that names the seed.
    const endMs = performance.now() + 20_000;
    const isBusy = () =>
      seen.runs + seen.failures < runs + failures || cluster.controller.state.seeking;
    do {
      await new Promise((resolve) => setTimeout(resolve));
    } while (isBusy() && performance.now() < endMs);
    const world = cluster.simulation;
    const run = world && {
      title: world.scenario().title ?? "",
      seed: world.seed,
      events: world.events,
      keys: JSON.stringify(world.recording().interventions ?? []).match(/(?<="key":")n\d+/g) ?? [],
    };
    return { ...seen, run, rejected: seen.rejected.toSorted() };
  };
}

/** Returns the title and the seed of the run that a new element opens. */
function firstRun(page: Page, scenario: string) {
  return page.evaluate(async (scenario) => {
    const cluster = document.createElement("raft-cluster");
    document.body.replaceChildren(Object.assign(cluster, { parts: "ring score", scenario }));
    await new Promise((resolve) => cluster.addEventListener("raft-ready", resolve));
    return { title: cluster.run?.scenario.title ?? "", seed: cluster.seed ?? 0 };
  }, scenario);
}

for (const seed of seeds(HOST_SEEDS, 1)) {
  test(`each call reaches the run that was last asked for, unless its source fails or is replaced, seed ${seed}`, {
    tag: "@wide",
  }, async ({ page }) => {
    const { shipped, source } = new Driver().controller.state;
    const defaultTitle = shipped.find(({ name }) => name === source)?.title ?? "";
    await openPage(page);
    const [graded, lesson] = [
      await firstRun(page, JSON.stringify(TEST)),
      await firstRun(page, LESSON),
    ];
    const known = { defaultTitle, testTitle: graded.title, lesson };
    for (let element = 0; element < ELEMENTS; element += 1) {
      const model = new Model(seed * ELEMENTS + element, known);
      const script = await page.evaluateHandle(newScript, FIRST_SEED);
      const history: Command[][] = [];
      while (history.length < BATCHES) {
        const batch = model.nextBatch();
        history.push(batch.commands);
        const given = { batch, texts: batch.commands.map(textOf) };
        const outcome = await script.evaluate((run, { batch, texts }) => run(batch, texts), given);
        expect(outcome, JSON.stringify(history)).toEqual(batch.expected);
      }
    }
  });
}

async function expectClusterBelowError(page: Page, name: string): Promise<void> {
  const cluster = await openPage(page, `?scenario=${name}`);
  await expect(cluster.getByRole("alert")).toContainText(name);
  await expect(cluster.locator("raft-stage")).toBeVisible();
}

test("a source that waits or fails leaves a run in the element", async ({ sharedPage: page }) => {
  await test.step("a waiting seek pauses a link that plays, and a later play() still holds", async () => {
    // This loads the core for `linkTo`.
    new Driver();
    const cluster = await host(page, "<raft-cluster paused></raft-cluster>");
    const states = await cluster.evaluate(
      async (element, link) => {
        const it = element as HTMLElementTagNameMap["raft-cluster"];
        const states = [];
        for (const plays of [false, true]) {
          it.link = link;
          it.goTo(5);
          if (plays) it.play();
          await new Promise((resolve) => setTimeout(resolve));
          states.push([it.playing, (it.simulation?.events ?? 0) >= 5]);
        }
        return states;
      },
      linkTo("Plays", false),
    );
    expect(states).toEqual([
      [false, true],
      [true, true],
    ]);
  });

  await test.step("a source that fails while the element is outside the page leaves its old run", async () => {
    const cluster = await rehost(page, '<raft-cluster scenario="failover" paused></raft-cluster>');
    const [before, after] = await call(cluster, async (it) => {
      it.apply({ crash: { replica: 2 } });
      const before = it.simulation?.digest();
      it.remove();
      it.scenario = "failovr";
      document.body.append(it);
      await new Promise((resolve) => it.addEventListener("raft-ready", resolve));
      return [before, it.simulation?.digest()];
    });
    expect(after).toBe(before);
    await expect(cluster.getByRole("alert")).toContainText("failovr");
  });

  await test.step("the site opens a cluster below the error for failovr", () =>
    expectClusterBelowError(page, "failovr"));
});

test("the site opens a cluster below the error for lesson-44", ({ page }) =>
  expectClusterBelowError(page, "lesson-44"));
