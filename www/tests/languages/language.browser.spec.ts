/**
 * Visits the learner's screens in the pseudo-language, where a word without accents can't be translated.
 * `tests/languages/laboratory.spec.ts` covers more sentences, without a browser.
 */
import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { SYSTEMS } from "../../src/base/text/snippets.js";
import type { RaftStory } from "../../src/features/authoring/story/raft-story.js";
import { STAGE_MODES, TABS } from "../../src/model/state/state.js";
import { call, expect, goTo, nextFrames, openPage, test } from "../cluster.js";
import { servePseudo, strayEnglish } from "../languages.js";
import { hurry, openScreen } from "../lessons/lesson-screens.js";
import { SEVEN } from "../logs/tables.js";
import { example, FAULTS } from "../story/stories.js";

declare const painted: Set<string>;

/** The names of other products. */
const NAMES: string[] = Object.values(SYSTEMS);

test.beforeEach(async ({ page }) => {
  await servePseudo(page);
  await page.addInitScript(() => {
    Object.assign(window, { painted: new Set() });
    for (const { prototype } of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D]) {
      const { fillText } = prototype;
      prototype.fillText = function (...given) {
        painted.add(given[0]);
        fillText.apply(this, given);
      };
    }
  });
});

/** Returns the texts of the page, also those of closed menus, and all that was painted since the last call. */
function textsOf(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const SPOKEN = /^(title|alt|placeholder|aria-(label|(role)?description|valuetext))$/;
    const textsIn = (node: Node): string[] => {
      if (!(node instanceof Element)) {
        return node instanceof Text ? [node.data] : [];
      }
      if (node.matches("script, style, noscript, textarea, code, desc.fields, [lang=en]")) {
        return [];
      }
      // The children of a table or a story are its source.
      const children = node.matches("raft-logs, raft-story") ? [] : node.childNodes;
      // The label of an exchange repeats its children, with the fields that the paper names.
      const attributes = node.matches(".exchange") ? [] : [...node.attributes];
      return [
        ...attributes.filter(({ name }) => SPOKEN.test(name)).map(({ value }) => value),
        ...[...children, ...(node.shadowRoot?.childNodes ?? [])].flatMap(textsIn),
      ];
    };
    const texts = [document.title, ...textsIn(document.body), ...painted];
    painted.clear();
    return texts;
  });
}

/** Waits for a part of a screen, and checks the whole page. */
async function check(part: Locator): Promise<void> {
  await expect(part.filter({ visible: true }).first()).toBeVisible();
  await nextFrames(part.page(), 2);
  const stray = strayEnglish((await textsOf(part.page())).join("\n"));
  expect
    .soft(
      stray.filter((line) => !NAMES.includes(line)),
      String(part),
    )
    .toEqual([]);
}

test("the lessons and the editor can be translated", async ({ page }) => {
  // The first picture stays until the core arrives.
  await page.route(
    "**/*.wasm",
    async (route) => {
      await check(page.getByRole("heading", { name: "⟦" }));
      await route.fallback();
    },
    { times: 1 },
  );
  const cluster = await openScreen(page, "?lang=zh-Hans#learn");
  await hurry(cluster);
  const visit = async (address: string, part: string) => {
    await page.evaluate((address) => location.assign(`#learn.${address}`), address);
    await check(cluster.locator(part));
  };
  await visit("lesson-1.1.3", "raft-guide .word");
  await cluster.locator("raft-guide .word").first().click();
  await call(cluster, (element) => element.inspect({ kind: "replica", id: 3 }));
  await cluster.locator("raft-lesson-why button").first().click();
  await check(cluster.locator("raft-why .answer"));
  await page.keyboard.press("Escape");
  await visit("lessons", "raft-lessons li");
  await visit("lesson-1.2", ".answers");
  await visit("lesson-1.3.2", "raft-guide button");
  await visit("lesson-3.quiz.1", "raft-lessons button");
  await visit("lesson-1.9.3", "raft-endings canvas");
  await visit("exam", "raft-lessons button");
  await visit("exam-after.1", "raft-guide button");
  await visit("rules", "raft-lessons button");

  await test.step("the editor explains a damaged link, and offers its examples, in translation", async () => {
    await page.evaluate(() => location.assign("#story.1.AAAA"));
    await check(page.locator("raft-editor-page [role=alert]"));
    await page.locator("#choices").selectOption(example("one-command"));
    for (const field of ["#text", "#wrapped"]) {
      await expect(page.locator(field)).toHaveValue(/^> ⟦/m);
    }
  });
});

test("the laboratory can be translated", async ({ page }) => {
  const cluster = await openPage(page, "?lang=zh-Hans&scenario=leader-crash#laboratory");
  const click = (part: string) => cluster.locator(part).first().click();
  await goTo(cluster, 1_500_000);
  const parts: Record<string, string> = {
    story: "raft-narration-panel li",
    inspect: "raft-why .answer",
    events: "raft-event-list li",
    table: "raft-table table",
    settings: "raft-network-panel input",
    legend: "raft-legend li",
    search: "raft-search section",
    rules: "raft-properties li",
    flaws: "raft-flaws input",
    spacetime: "raft-spacetime canvas",
    clients: "raft-clients canvas",
    plots: "raft-plots .shaded span",
    comparison: "raft-comparison h2",
  };
  for (const tab of TABS) {
    await cluster.evaluate(
      ({ controller }: RaftCluster, tab) => controller.selection.showTab(tab),
      tab,
    );
    await check(cluster.locator(parts[tab] ?? tab));
  }
  await call(cluster, ({ controller }) => controller.selection.showTab("settings"));
  const clients = cluster.locator("raft-workload-panel input").nth(1);
  await clients.fill("2.6");
  await clients.blur();
  await expect(clients).toHaveValue("3");
  for (const stageMode of STAGE_MODES) {
    await cluster.evaluate(
      ({ controller }: RaftCluster, stageMode) => controller.showAs(stageMode),
      stageMode,
    );
    await check(cluster.locator(parts[stageMode] ?? "raft-stage"));
  }
  await click("raft-comparison .questions button");
  await check(cluster.locator("raft-comparison section"));

  await call(cluster, ({ controller }) => {
    controller.showAs("ring");
    controller.selection.openMenu({ kind: "replica", id: 2 });
  });
  await expect(cluster.locator("raft-inspector .parts")).toBeVisible();
  await cluster
    .locator("raft-inspector summary")
    .evaluateAll((all: HTMLElement[]) => all.map((it) => it.click()));
  await check(cluster.getByRole("menu"));
  await click("raft-action-menu .quiet button:nth-of-type(2)");
  await check(cluster.locator("raft-store dialog"));
  await page.keyboard.press("Escape");
  await click("button.how");
  await check(cluster.locator("raft-help b"));
  await page.keyboard.press("Escape");
  for (const [dialog, part] of [
    ["raft-scenario-picker", "raft-scenarios [aria-expanded]"],
    ["raft-export-dialog", "raft-export-dialog select"],
    ["raft-embed-dialog", "raft-snippet select"],
  ] as const) {
    const opener = cluster.locator(`${dialog} button`).first();
    if (await opener.isHidden()) {
      await click("raft-share .opener");
    }
    await opener.click();
    await check(cluster.locator(part));
    await page.keyboard.press("Escape");
  }
  await call(cluster, async ({ controller }) => {
    controller.time.jumpTo(100_000);
    controller.actions.apply({ crash: { replica: 3 } });
    await controller.time.compare(0, 1);
  });
  await check(cluster.locator("raft-compare table"));

  await call(cluster, ({ controller }) => {
    controller.open("votes-twice");
    controller.speed = 10;
    controller.play();
  });
  await check(cluster.locator(".banner"));
  await call(cluster, ({ controller }) => controller.instruments?.search("certainty"));
  await check(cluster.locator("raft-search td"));
  await call(cluster, ({ controller }) => {
    controller.open("stale-lease");
    controller.showAs("clients");
  });
  await goTo(cluster, 4_000_000);
  await check(cluster.locator("raft-clients .wrong"));
  await click("raft-clients .tools > button");
  await click("raft-report-list li button");
  await check(cluster.locator("raft-clients .judgement b"));
});

test("a table and a story can be translated", async ({ page }) => {
  // Captions and the names of rows are the author's own words.
  const body = `<!doctype html><html lang="zh-Hans"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="raftarium.mjs"></script>
    <raft-logs answers editable>${SEVEN.replace(/^\w{2,}:/m, "S1:")}</raft-logs>
    <raft-story>${FAULTS.replaceAll(/^> .*/gm, "> 1")}</raft-story>`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("notes.html");
  await expect(page.locator("raft-logs")).toContainText("⟦");
  await page.locator("raft-story").scrollIntoViewIfNeeded();
  await check(page.locator("raft-story").getByRole("button", { name: "⟦" }));
  await page.emulateMedia({ media: "print" });
  await check(page.locator("raft-story .paper svg"));
  const file = await page.locator("raft-story").evaluate((story: RaftStory) => story.svg());
  expect(file).toMatch(/^<svg [^>]*xml:lang="zh-Hans".*⟦/s);
  expect(strayEnglish(file.replaceAll(/<[^>]*>|&\w+;/g, "\n"))).toEqual([]);
});
