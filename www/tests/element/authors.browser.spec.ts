/** Tests an author's way from a run to a page, and what the author learns of a mistake in the tag. */
import type { Locator, Page } from "@playwright/test";
import { marked } from "marked";
import failover from "../../../src/sim/scenario/shipped/330-failover.json" with { type: "json" };
import words from "../../../src/text/en/controls.json" with { type: "json" };
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { say } from "../../src/base/text/say.js";
import { type System, snippet } from "../../src/base/text/snippets.js";
import { call, expect, goTo, leaderOf, openElected, ready, test, view } from "../cluster.js";
import { boxOf } from "../looks.js";
import { use } from "../menus.mjs";
import { host, rehost, replaceBody } from "./host-page.js";

const ODD = `It's "cut" & <b>is</b> {{ x }} {% y %} \`z\` *a* $1 \\n &amp; 领导者`;

/** Opens the laboratory, and crashes the leader right after a single step. */
async function crashLeader(page: Page) {
  const cluster = await openElected(page);
  const leader = await leaderOf(cluster);
  await call(cluster, (element) => element.stepOverTicks());
  await call(cluster, (element) =>
    element.apply({ crash: { replica: element.snapshot?.view.leader ?? 0 } }),
  );
  return { cluster, leader, dialog: cluster.getByRole("dialog", { name: "Embed this run" }) };
}

/** Returns the page that mdBook makes of the dialog's code. */
async function inBook(dialog: Locator): Promise<string> {
  await dialog.getByRole("combobox").selectOption("mdBook");
  await expect(dialog.getByLabel("Code")).toHaveValue(/^<div>/);
  return marked.parse(await dialog.getByLabel("Code").inputValue());
}

const statusOf = async (cluster: Locator, id: number) =>
  (await view(cluster)).replicas[id - 1]?.status;

test("the code of “Embed” shows the author's run elsewhere", async ({ sharedPage: page }) => {
  const { cluster, dialog, leader } = await crashLeader(page);
  await use(cluster, "Embed");
  const { events } = await view(cluster);

  await test.step("the advice on the script fits the publishing system", async () => {
    const files = "raftarium.js";
    await expect(dialog).toContainText(say(words.embed_script, { files }));
    await dialog.getByRole("combobox").selectOption("mdBook");
    await expect(dialog).toContainText(say(words.embed_site_script, { files }));
  });

  const fromStart = await inBook(dialog);

  const atMoment =
    await test.step("“At this moment” has a link for each publishing system", async () => {
      await dialog.getByLabel("At this moment").check();
      const area = dialog.getByLabel("Code");
      const system = dialog.getByRole("combobox", { name: "For" });
      for (const name of ["Sphinx", "Jupyter", "pandoc, R Markdown"]) {
        await system.selectOption(name);
        await expect(area).toHaveValue(/#run\.1\./);
      }
      // A learning platform has only the address.
      await system.selectOption("iframe: Moodle, Canvas");
      await expect(area).toHaveValue(/src="http:[^"]+\/player\.html\?level=steps#run\.1\./);
      await system.selectOption("iframe sandbox");
      await expect(area).toHaveValue(/src="http:[^"]+\/embed\.html\?.* sandbox="allow-scripts/);
      await system.selectOption("Hugo, Jekyll");
      await expect(area).toHaveValue(/raftarium-light\.js/);
      await expect(dialog.locator("a[download]")).toHaveAttribute("href", /raftarium-light\.zip$/);
      await expect(dialog.getByRole("link", { name: "A cluster in your course" })).toHaveAttribute(
        "href",
        "docs/cluster.html",
      );
      await system.selectOption("HTML");
      await expect(area).not.toHaveValue(/<svg/);
      await dialog.getByLabel("Include a picture for print").check();
      const written = await area.inputValue();
      expect(written).toContain("<svg");
      await dialog.getByRole("button", { name: "Close" }).click();
      return written;
    });

  await test.step("“At this moment” in “Embed” gives what shows this very moment elsewhere", async () => {
    const again = await rehost(page, atMoment.replace(/<script.*<\/script>/, ""));
    await expect.poll(async () => (await view(again)).events).toBe(events);
    expect(await statusOf(again, leader)).toBe("crashed");
    // The fallback picture shows the crash too.
    await page.evaluate(() => {
      const svg = document.querySelector("raft-cluster svg");
      document.body.replaceChildren(svg as Node);
    });
    await expect(page.locator("svg").first()).toContainText("Crashed");
  });

  await test.step("the default tag plays the author's run from its start, as often as its reader likes", async () => {
    const figure = await rehost(page, fromStart);
    await expect(figure.locator("raft-now")).toContainText(`R${leader} crashes`);
    for (const level of ["steps", "play", "steps"]) {
      await figure.evaluate((element, level) => element.setAttribute("level", level), level);
      await expect.poll(async () => (await view(figure)).events).toBe(0);
      await goTo(figure, 700_000);
      const crashed = (await view(figure)).replicas.filter(({ status }) => status === "crashed");
      expect(crashed.map(({ id }) => id)).toEqual([leader]);
      // A fault of the reader's own is gone after the restart.
      await call(figure, (element) => element.apply({ crash: { replica: "follower" } }));
      await figure.getByRole("button", { name: "Start again" }).click();
    }
  });
});

test("an author's captions are kept", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const { cluster, dialog, leader } = await crashLeader(page);
  expect(await page.evaluate(() => customElements.get("raft-embedding")?.name)).toBeUndefined();
  await use(cluster, "Embed");
  await dialog.getByLabel("With my own captions").check();
  const fields = dialog.getByLabel(/^Caption/);
  const first = fields.first();
  const suggested = await first.inputValue();
  const opening = `First: ${ODD}`;
  const asks = () =>
    page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

  await test.step("the browser asks before a reload discards the author's text", async () => {
    expect(await asks()).toBe(false);
    await first.fill(opening);
    await dialog.getByRole("button", { name: "Close" }).click();
    const question = page.waitForEvent("dialog");
    await page.evaluate(() => void setTimeout(() => location.reload()));
    expect((await question).type()).toBe("beforeunload");
    await (await question).dismiss();
    await use(cluster, "Embed");
    await expect(first).toHaveValue(opening);
  });

  const captioned = await test.step("captions outlive the dialog", async () => {
    // The start, a leader, the crash, the shown moment, the next leader and the end.
    await expect(fields).toHaveCount(6);
    await fields.nth(2).fill(ODD);
    await dialog.getByRole("button", { name: "Remove" }).first().click();
    await dialog.getByRole("button", { name: "Close" }).click();
    // The narrow arrangement has another dialog. The end is now too distant for the guide to play up to it.
    await page.setViewportSize({ width: 700, height: 800 });
    await goTo(cluster, 70_000_000);
    await use(cluster, "Embed");
    await dialog.getByLabel("With my own captions").check();
    await expect(fields.nth(2)).toHaveValue(ODD);
    return inBook(dialog);
  });

  await test.step("another seed starts with new captions, and the old ones can be reopened", async () => {
    await dialog.getByRole("button", { name: "Close" }).click();
    await cluster.evaluate((element) => element.setAttribute("seed", "77"));
    await use(cluster, "Embed");
    await dialog.getByLabel("With my own captions").check();
    await expect(first).toHaveValue(suggested);
    await dialog.getByText("Earlier draft").click();
    await expect(dialog.locator("details")).toContainText(ODD);
    await dialog.getByRole("button", { name: "Reopen" }).click();
    await expect(first).toHaveValue(opening);
    await expect(fields.nth(2)).toHaveValue(ODD);
    expect(await call(cluster, ({ seed }) => seed)).not.toBe(77);
    await expect(dialog.locator("details")).toHaveCount(0);
  });

  await test.step("the browser no longer asks once the text has left the page with its cluster", async () => {
    expect(await asks()).toBe(true);
    await cluster.evaluate((element) => element.remove());
    expect(await asks()).toBe(false);
  });

  await test.step("each caption appears at its moment", async () => {
    const figure = await rehost(page, captioned);
    const next = figure.getByRole("button", { name: "Next" });
    await expect.poll(() => leaderOf(figure)).toBe(leader);
    await next.click();
    await expect(figure.locator("raft-guide")).toContainText(ODD);
    await expect.poll(() => statusOf(figure, leader)).toBe("crashed");
    await next.click();
    await expect.poll(async () => (await view(figure)).leader ?? leader).not.toBe(leader);
    await next.click();
    await expect.poll(async () => (await view(figure)).now_us).toBeGreaterThan(69_000_000);
  });
});

test("the recommended tag shows its title and its captions in full, at one height", async ({
  sharedPage: page,
}) => {
  for (const width of [700, 328]) {
    const figure = await rehost(
      page,
      `<raft-cluster scenario="failover" level="steps" paused style="width: ${width}px"></raft-cluster>`,
    );
    const line = figure.locator("raft-now .narration span");
    const { height } = await boxOf(figure);
    for (const [us, text] of [
      [0, failover.title],
      [950_000, "You ask R3"],
      [1_500_000, "x is 1"],
    ] as const) {
      if (us > 0) {
        await goTo(figure, us);
      }
      await expect(line).toContainText(text);
      await expect(line).toBeVisible();
      expect(await line.evaluate((span) => span.scrollHeight - span.clientHeight)).toBeLessThan(4);
      expect((await boxOf(figure)).height).toBe(height);
    }
  }
});

test("a tag holds an author's lesson", async ({ sharedPage: page }) => {
  await test.step("any caption survives Markdown, templates and a frame's address", async () => {
    const text = `${ODD}\n\n# '></raft-cluster>\u2028\`\`\``;
    const lesson = { title: text, steps: [{ say: text }] };
    for (const system of ["html", "hugo", "markdown", "mdx", "iframe"] satisfies System[]) {
      const code = snippet(system, { link: "#run.1.A_A_", lesson, about: text });
      expect(code, system).not.toMatch(/\{[{%#]|`|\n\n/);
      const scenario = await page.evaluate(
        (markup) => {
          const parsed = new DOMParser().parseFromString(markup, "text/html");
          const query = parsed.querySelector("iframe")?.getAttribute("src")?.split("?")[1];
          return (
            parsed.querySelector("raft-cluster")?.getAttribute("scenario") ??
            new URLSearchParams(query).get("scenario")
          );
        },
        await marked.parse(code),
      );
      expect(JSON.parse(scenario ?? ""), system).toEqual({ ...lesson, recording: "#run.1.A_A_" });
    }
  });

  await test.step("a lesson without a task opens as a guide", async () => {
    const lesson = {
      title: "Mine",
      recording: { scenario: {}, seed: 1 },
      steps: [{ say: "Look." }],
    };
    const cluster = await rehost(
      page,
      `<raft-cluster scenario='${JSON.stringify(lesson)}'></raft-cluster>`,
    );
    await expect(cluster.locator("raft-guide")).toContainText("Look.");
  });

  await test.step("on a phone, “Next” stays in one place under captions of any length", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const texts = ["Short.", "R1 leads in term 1, and stores x = 1. ".repeat(6), "Two\nlines."];
    const lesson = { title: "Mine", steps: texts.map((say) => ({ say, at_us: 0 })) };
    const scenario = JSON.stringify({ ...lesson, recording: { scenario: {}, seed: 1 } });
    const figure = await rehost(
      page,
      `<raft-cluster parts="guide" scenario='${scenario}' style="width: 328px"></raft-cluster>`,
    );
    const next = figure.getByRole("button", { name: "Next" });
    const tops = new Set<number>();
    for (const text of texts) {
      await expect(figure.locator("raft-guide")).toContainText(text);
      tops.add(Math.round((await boxOf(next)).y - (await boxOf(figure)).y));
      await next.click();
    }
    expect(tops.size).toBe(1);
  });
});

test("a mistake in a tag is named once", async ({ page }) => {
  const warnings: string[] = [];
  page.on("console", (message) => {
    if (message.text().startsWith("<raft-cluster>")) {
      warnings.push(message.text());
    }
  });
  await host(
    page,
    `<raft-cluster level="Steps" controls speed=".5" parts="ring, logs" poster="0.332 s" lang="en-GB" paused></raft-cluster>`,
  );
  expect(warnings).toEqual([]);

  const wrong =
    'lang="cn" layout="row" level="step" parts="log" paused="false" poster="332ms" speed="1/2" theme="Dark"';
  const cluster = await rehost(page, `<raft-cluster ${wrong}></raft-cluster>`);
  expect(warnings.map((warning) => warning.split(" ")[1]).sort()).toEqual(wrong.split(" "));
  expect(warnings.join()).toContain("none, play, steps, all");
  expect(await call(cluster, ({ speed, paused }) => [speed, paused])).toEqual([0.1, true]);

  warnings.length = 0;
  await rehost(page, '<raft-cluster data-poster="0,332" paused></raft-cluster>');
  await rehost(page, '<raft-cluster level="steps" data-poster="1472" paused></raft-cluster>');
  await expect
    .poll(() => warnings)
    .toEqual(
      [`data-poster="0,332" is not valid`, `data-poster="1472" can't be reached`].map((text) =>
        expect.stringContaining(text),
      ),
    );

  for (const [attributes, advice] of [
    ['scenario="my-run.json"', 'src="my-run.json"'],
    [`scenario='{"story": "R1's log is hidden from us."}'`, "&#39;"],
    [`parts="guide" scenario='{"steps": [{"say": "R1's log is long."}]}'`, "&#39;"],
  ] as const) {
    warnings.length = 0;
    const cluster = await replaceBody(page, `<raft-cluster ${attributes}></raft-cluster>`);
    await expect(cluster.getByText(advice).first()).toBeVisible();
    expect(warnings).toEqual([expect.stringContaining(advice)]);
  }
});

test("a tag whose source fails shows the error and the paragraph, until it gets a good source", async ({
  sharedPage: page,
}) => {
  const cases: [string, (element: RaftCluster) => unknown][] = [
    [`parts="guide" scenario='{"title": "A" "steps": []}'`, (it) => it.open("first-election")],
    ['scenario="failovr" seed="3"', (it) => it.setAttribute("scenario", "failover")],
    ['scenario="lesson-44"', (it) => it.setAttribute("scenario", "lesson-4")],
    ['link="#run.1.A"', (it) => it.setAttribute("link", "#learn.lesson-2")],
  ];
  for (const [attributes, mend] of cases) {
    const figure = await replaceBody(
      page,
      `<raft-cluster ${attributes} paused><p>Mine.</p></raft-cluster>`,
    );
    await expect(figure.getByRole("alert")).toBeVisible();
    expect(await call(figure, (it) => it.put("x", "1").catch(({ name }) => name))).toBe(
      "NoWorldError",
    );
    expect(await call(figure, (element) => element.open("{"))).toBe(false);
    await expect(page.getByText("Mine.")).toBeVisible();
    await expect(figure.locator("raft-stage, raft-guide, button")).toHaveCount(0);
    expect((await boxOf(figure)).height).toBeLessThan(200);
    expect(await call(figure, ({ simulation }) => simulation)).toBeUndefined();
    await call(figure, mend);
    await ready(figure);
    await expect(figure.locator("raft-stage")).toBeVisible();
    await expect(figure.getByRole("alert")).toHaveCount(0);
    await expect(page.getByText("Mine.")).toBeHidden();
  }
});

test("a bad seed is only ignored", async ({ sharedPage: page }) => {
  const tag = '<raft-cluster scenario="failover" seed="-1" level="none" paused></raft-cluster>';
  const figure = await host(page, tag);
  await expect(figure.locator("raft-stage")).toBeVisible();
  await expect(figure.getByRole("alert")).toContainText("seed");
  expect(await call(figure, ({ scenario }) => scenario)).toBe("failover");
  await call(figure, (it) => Object.assign(it, { seed: -2, scenario: "partition" }) && undefined);
  expect(await call(figure, (it) => it.simulation?.scenario().title)).toMatch(/partition/i);
});
