/** The question that each scenario's narration raises: the clicks that the manual names lead to its answer. */

import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { expect, laidOut, openPage, test } from "../cluster.js";
import { EVERY_CASE } from "../wide.js";

interface Raised {
  readonly scenario: string;
  readonly at_us: number;
  readonly click: string;
  readonly then: string | null;
  readonly says: { broken: string | null; answer: string; rule: string; needs: string[] };
}

const QUESTIONS: readonly Raised[] = JSON.parse(
  readFileSync(new URL("../../../tests/worlds/why/questions.json", import.meta.url), "utf8"),
);

/** Returns the way to a question's answer and the parts of that answer, without names and numbers. */
function kindOf({ click, then, says }: Raised): string {
  return [click.replaceAll(/\d+/g, ""), then === null, says.broken === null].join();
}

/** One question of each kind. The native tests pin the answers to all of them. */
const SAMPLE = QUESTIONS.filter(
  (raised) => raised === QUESTIONS.find((it) => kindOf(it) === kindOf(raised)),
);

/** In the page: opens the scenario, and goes to the moment. */
async function goTo(element: RaftCluster, { scenario, at_us }: Raised) {
  const { controller } = element;
  const before = controller.run;
  const settled = async (until: () => unknown) => {
    while (!until()) {
      await new Promise(requestAnimationFrame);
    }
  };
  controller.open(scenario);
  await settled(() => controller.run !== before && element.snapshot !== undefined);
  element.pause();
  controller.selection.showTab("story");
  controller.time.seek({ to: { time_us: at_us } });
  // If a property breaks earlier, the world stops there.
  const arrived = () => element.snapshot?.nowUs === at_us || element.snapshot?.view.violation;
  await settled(() => !controller.state.seeking && arrived());
}

/** Returns the target of the manual's first click: something on the stage, or a tab. */
function thing(cluster: Locator, click: string): Locator {
  const [, index, replica] = /^entry (\d+) of R(\d+)$/.exec(click) ?? [];
  const [, kind, id] = /^([RC])(\d+)$/.exec(click) ?? [];
  if (index === undefined && kind === undefined) {
    return cluster.getByRole("tab", { name: "Why?" });
  }
  // The accessible button lies over the drawn object, and lets the click through to the canvas.
  const subject = index
    ? `entry ${replica} ${index}`
    : `${kind === "R" ? "replica" : "client"} ${id}`;
  return cluster.locator(`raft-stage-a11y [data-subject="${subject}"]`);
}

async function expectAnswers(page: Page, some: readonly Raised[]): Promise<void> {
  expect(some.length).toBeGreaterThan(5);
  const cluster = await openPage(page, "?scenario=first-election");
  const why = cluster.getByRole("region", { name: "Why?" });
  for (const raised of some) {
    await cluster.evaluate(goTo as never, raised as never);
    await laidOut(cluster);
    await thing(cluster, raised.click).click({ force: true });
    if (raised.then) {
      await why.getByRole("button", { name: raised.then, exact: true }).click();
    }
    const { broken, answer, rule, needs } = raised.says;
    const soft = expect.configure({ soft: true, message: raised.scenario });
    await soft(why.locator(".answer")).toHaveText(rule === "" ? answer : `${answer} (${rule})`);
    await soft(why.locator(".broken")).toHaveText(broken === null ? [] : [broken]);
    await soft(why.locator(".needs li")).toHaveText(needs);
    // The answer is visible without scrolling.
    await soft(why.locator(".answer")).toBeInViewport();
  }
}

test("each kind of click that the manual names answers its question", { tag: "@wide" }, async ({
  sharedPage: page,
}) => {
  test.slow(EVERY_CASE);
  await expectAnswers(page, EVERY_CASE ? QUESTIONS : SAMPLE);
});
