/** A figure goes from the dialog “Embed” into a page, and back. `revising.spec.ts` has the cases without a tag. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import words from "../../../src/text/en/embed.json" with { type: "json" };
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { SYSTEMS, type System } from "../../src/base/text/snippets.js";
import { call, expect, goTo, openAsVisitor, test, view } from "../cluster.js";
import { use } from "../menus.mjs";
import { EVERY_CASE, seeds } from "../wide.js";
import { randomRun } from "./random-run.js";

const saved = (name: string) =>
  readFileSync(new URL(`../../../tests/saved/files/${name}`, import.meta.url), "utf8");

const LESSON = { title: "Mine", recording: { scenario: {}, seed: 7 }, steps: [{ say: "First." }] };

const PIECES = [
  ...["It's", '"cut"', "&amp;", "&", "<b>is</b>", "</raft-cluster>", "<raft-cluster x>", "'>"],
  ...["{{ x }}", "{% y %}", "`z`", "*a*", "$1", "\\n", "\n", "\n\n   ", "领导者", "已提交。", "🙂"],
  ...["<iframe src='a?b'>", "?level=all", '"steps":', "++++", "%23", "#run.1.A"],
];

async function openDialog(page: Page) {
  const cluster = await openAsVisitor(page);
  await call(cluster, (element) => element.pause());
  await use(cluster, "Embed");
  // Finding it by role would look at every element of the cluster, at each use.
  const dialog = cluster.locator("raft-embed-dialog [role=dialog]");
  await expect(dialog).toHaveAccessibleName("Embed this run");
  const code = dialog.getByLabel("Code");
  // `fill` takes many seconds for the lines of a formatted picture.
  const paste = (text: string) =>
    dialog.getByLabel("A figure to revise").evaluate((field: HTMLTextAreaElement, text) => {
      field.value = text;
      field.dispatchEvent(new Event("input"));
    }, text);
  return { cluster, dialog, code, paste };
}

const valuesOf = (fields: Locator) =>
  fields.evaluateAll((all: HTMLTextAreaElement[]) =>
    all.filter(({ value, disabled }) => value && !disabled).map(({ value }) => value),
  );

test("random captioned runs go from the dialog to the code and back without a loss", {
  tag: "@wide",
}, async ({ sharedPage: page }) => {
  test.slow();
  const { cluster, dialog, code, paste } = await openDialog(page);
  const fields = dialog.getByLabel(/^Caption/);
  const systems = Object.keys(SYSTEMS) as System[];
  // This many seeds go through all systems.
  const period = EVERY_CASE ? 5 : 2;
  for (const seed of seeds(EVERY_CASE ? 26 : period, 1)) {
    const { scenario, moves, draw } = randomRun(seed);
    const text = () => Array.from({ length: 1 + draw(5) }, () => PIECES[draw(PIECES.length)]);
    await dialog.getByRole("button", { name: "Close" }).click();
    await cluster.evaluate(
      ({ controller }: HTMLElementTagNameMap["raft-cluster"], { scenario, moves }) => {
        controller.open(JSON.stringify(scenario));
        for (const [delayUs, action] of moves) {
          controller.time.jumpTo((controller.run?.now.at_us ?? 0) + delayUs);
          controller.actions.attemptQuietly(action);
        }
      },
      { scenario, moves },
    );
    await use(cluster, "Embed");
    await dialog.getByLabel("With my own captions").check();
    await dialog.getByLabel("Title").fill(text().join(" "));
    for (const [index, field] of (await fields.all()).entries()) {
      await field.fill(index === 0 || draw(3) > 0 ? `${index} ${text().join(" ")}` : "");
    }
    const captions = await valuesOf(fields);
    await dialog.getByRole("combobox").selectOption("html");
    await dialog.getByLabel("Include a picture").setChecked(seed % 2 === 0);

    for (const system of systems.filter((_, index) => index % period === seed % period)) {
      await dialog.getByRole("combobox").selectOption(system);
      const written = await code.inputValue();
      await paste('<script></script><raft-cluster scenario="failover"></raft-cluster>');
      await expect(fields).toHaveCount(0);
      await paste(written);
      const label = `seed ${seed}, ${system}`;
      expect(await valuesOf(fields), label).toEqual(captions);
      expect(await code.inputValue(), label).toBe(written);
      await expect(dialog.getByLabel("Keep my own text"), label).toHaveCount(0);
    }
  }
});

test("a revised figure keeps its own text, its picture and its poster", async ({
  sharedPage: page,
}) => {
  const { cluster, dialog, code, paste } = await openDialog(page);

  await test.step("a tag keeps what was edited by hand, and a changed run keeps the words", async () => {
    const pinned = saved("0.9.1/captions-and-picture.html");
    await paste(pinned);
    expect(await code.inputValue()).toBe(pinned);
    await dialog.getByLabel(/^Caption 4/).fill("R2 is gone.");
    await expect(code).toHaveValue(/<p>.* R2 is gone\. /);

    const content = '<img src="https://example.org/mine.png">\n<p>My <b>own</b> &mdash; text.</p>';
    const edited = pinned
      .replace('parts="guide"', 'id="mine" parts="guide" theme="dark"')
      .replace('"steps"', '"learned":"Logs survive.",\n"steps"')
      .replace('"from_us":500000', '"title":"A put","about":["client"],"from_us":500000')
      .replace(/<p>.*<\/p>/, content);
    await paste(`A <raft-cluster> follows.\n\n${edited}`);
    expect(await code.inputValue()).toBe(edited);

    await dialog.getByRole("button", { name: "Close" }).click();
    await goTo(cluster, 800_000);
    await call(cluster, (element) => element.apply({ crash: { replica: 5 } }));
    await use(cluster, "Embed");
    await expect(code).toHaveValue(/id="mine".*"learned".*"title":"A put".*R5 crashes.*&mdash;/s);
    await expect(code).not.toHaveValue(/R2 crashes|477ee9/);
    expect(await valuesOf(dialog.getByLabel(/^Old caption/))).toEqual([
      "R2 crashes.",
      "R3 becomes the leader of term 2.",
    ]);
  });

  await test.step("a pasted picture stays until the run changes, or its box is ticked anew", async () => {
    const pinned = saved("0.9.1/captions-and-picture.html");
    const old = /<svg .*<\/svg>/.exec(pinned)?.[0].replace("<rect", '<rect id="old"') ?? "";
    const pictures = async () => (await code.inputValue()).match(/<svg .*?<\/svg>/g);
    const outside = async (act: (element: RaftCluster) => unknown) => {
      await page.keyboard.press("Escape");
      await call(cluster, act);
      await use(cluster, "Embed");
    };
    // A formatter puts attributes, elements and texts on lines of their own.
    const formatted = old.replace(/" (?=[\w-]+=)/g, '"\n  ').replaceAll(">", "\n>\n");
    await paste(pinned.replace(/<svg .*<\/svg>/, formatted.replaceAll("/\n>", "\n/>")));
    await dialog.getByLabel(/^Caption 4/).fill("R2 is gone.");
    await expect(code).toHaveValue(/<p>.* R2 is gone\. /);
    expect(await pictures()).toEqual([old]);

    await dialog.getByRole("combobox").selectOption("mdx");
    await paste(await code.inputValue());
    await dialog.getByRole("combobox").selectOption("html");
    await expect(dialog.getByText(words.pasted_picture)).toBeVisible();
    expect(await pictures()).toEqual([old]);

    const renewed = [expect.not.stringContaining('id="old"')];
    await outside((element) => element.apply({ crash: { replica: 5 } }));
    expect(await pictures()).toEqual(renewed);
    await outside(({ controller }) => controller.undo());
    expect(await pictures()).toEqual([old]);
    await dialog.getByLabel("Include a picture").uncheck();
    await dialog.getByLabel("Include a picture").check();
    await expect(dialog.getByText(words.pasted_picture)).toHaveCount(0);
    expect(await pictures()).toEqual(renewed);
  });

  await test.step("a pasted poster is kept, and “Include a picture” draws its moment", async () => {
    const system = dialog.getByRole("combobox");
    const tag = (posters: string) =>
      `<raft-cluster scenario="partition" level="steps" ${posters} paused>`;
    for (const posters of [
      'poster="0.345"',
      'poster="0.1" data-poster="0.345"',
      'data-poster="0.1" poster="0.345"',
      'data-poster="0.345"',
    ]) {
      await paste(tag(posters));
      expect(await code.inputValue()).toContain(tag('data-poster="0.345"'));
    }
    for (const [name, written] of [
      ["npm", '("poster", "0.345")'],
      ["iframe", "&amp;poster=0.345"],
    ] as const) {
      await system.selectOption(name);
      expect(await code.inputValue()).toContain(written);
      await paste(await code.inputValue());
    }
    await system.selectOption("html");
    await dialog.getByLabel("Include a picture").check();
    await expect(code).toHaveValue(/ data-poster="0.345".*at 0.345 s.*cut off/s);
    await dialog.getByLabel(words.kinds.captions).check();
    await expect(code).toHaveValue(/ data-poster="0.345".*at 0.345 s.*cut off/s);
    await dialog.getByLabel(words.kinds.moment).check();
    await expect(code).toHaveValue(/^(?!.*at 0.345 s).*<svg/s);
  });

  await test.step("a button makes the paused moment the poster, to the microsecond", async () => {
    const button = dialog.getByRole("button", { name: /as the poster$/ });
    const pauseAt = async (us: number) => {
      await page.keyboard.press("Escape");
      await goTo(cluster, us);
      await use(cluster, "Embed");
    };
    await paste('<raft-cluster scenario="partition" level="steps" data-poster="0.345" paused>');
    await dialog.getByRole("combobox").selectOption("html");
    await dialog.getByLabel("Include a picture").check();
    await paste(await code.inputValue());
    await pauseAt(290_412);
    await button.press("Enter");
    await expect(button).toBeFocused();
    await expect(dialog.getByText("The poster is at 0.290 s.")).toBeVisible();
    // The choice outlasts the dialog, and replaces a pasted picture.
    await pauseAt(100_000);
    for (const kind of [words.kinds.captions, words.kinds.start]) {
      await dialog.getByLabel(kind).check();
      expect(await code.inputValue(), kind).toMatch(/ data-poster="0.290412".*at 0.290 s/s);
    }
    // The saved picture is the one on screen, whatever the tag holds.
    const download = page.waitForEvent("download");
    await dialog.getByRole("button", { name: "Picture (SVG)" }).click();
    expect(readFileSync(await (await download).path(), "utf8")).toContain("at 0.100 s");
    await dialog.getByLabel(words.kinds.moment).check();
    await expect(button).toHaveCount(0);

    await paste('<raft-cluster scenario="partition" poster="3600" data-poster={mine}>');
    await expect(dialog.getByText("too far from the start")).toBeVisible();
    await button.click();
    await expect(code).toHaveValue(/"partition" data-poster="0.\d+">/);
  });
});

test("the dialog opens what is pasted, or says why it does not", async ({ sharedPage: page }) => {
  const { cluster, dialog, code, paste } = await openDialog(page);

  await test.step("older code and plain tags open, and a text that can't be read changes nothing", async () => {
    const plain =
      '<raft-cluster scenario="failover" level="play" speed="2">\n<p>Mine.</p>\n</raft-cluster>';
    await paste(plain);
    await expect(code).toHaveValue(`<div>\n${plain}\n</div>\n`);
    const link = saved("0.4.0/leader-crash.link")
      .trim()
      .replace(/^.*#|^/, "#");
    await paste(`<iframe src="embed.html?level=steps${link}" width="800"></iframe>`);
    await expect(code).toHaveValue(/^<iframe src="embed.html\?level=steps#run[^"]*" width="800">/);
    await paste(`See https://example.org/${link}, please.`);
    await expect(dialog.getByRole("status")).toHaveText("The figure is open.");

    const old = saved("0.9.0/own-captions.html");
    await dialog.getByRole("combobox").selectOption("mdbook");
    await paste(old);
    const stepsIn = (tag: string) => tag.match(/^\{"say".*/gm)?.length;
    expect(stepsIn(await code.inputValue())).toBe(7);
    await dialog.getByLabel(/^Caption 1,/).fill("Mine.");
    const before = [await code.inputValue(), await call(cluster, (it) => it.simulation?.digest())];
    for (const [text, cause] of [
      ['<img src="x" onerror="throw 1"><script>throw 2</script> function f() {}', /no tag/],
      [old.replace("&#39;", "'"), /apostrophe/],
      [old.slice(0, 200), /ends too early/],
      [old.replace('"at_us":0', '"at_us":"soon"'), /steps\[0\]\.at_us/],
      [old.replace("AVoApf", "AVoAp"), /link/],
      ['<raft-cluster scenario="nothing"></raft-cluster>', /nothing/],
    ] as const) {
      await paste(text);
      await expect(dialog.getByRole("alert")).toHaveText(cause);
    }
    expect([await code.inputValue(), await call(cluster, (it) => it.simulation?.digest())]).toEqual(
      before,
    );
  });

  await test.step("a tag with src asks for its file, and the code has only the source that wins", async () => {
    const tag = (source: string) =>
      `<div>\n<raft-cluster ${source} level="steps" data-poster="0.2" paused>\n<p>Mine.</p>\n</raft-cluster>\n</div>\n`;
    const file = '// By hand\n{ "title": "From a file", "replicas": 3, }';
    for (const text of [
      tag('src="a.json"'),
      tag('scenario="failover" src="a.json"'),
      'const it = document.createElement("raft-cluster");\nit.src = "a.json";',
    ]) {
      await paste("");
      await paste(text);
      await expect(dialog.getByRole("alert")).toContainText("“a.json”");
    }
    for (const [text, expected] of [
      [tag('src="a.json" scenario="failover"'), /scenario="failover" level/],
      [tag('src="a.json"') + file, /From a file.*data-poster="0.2".*<p>Mine\.</s],
      [file, /link="#run|From a file/],
      ['<iframe src="player.html?scenario=bridge&src=a.json"></iframe>', /scenario=bridge/],
    ] as const) {
      await paste(text);
      await expect(dialog.getByRole("alert")).toHaveCount(0);
      await expect(code).toHaveValue(expected);
      await expect(code).not.toHaveValue(/a\.json/);
    }
  });

  await test.step("a figure's frame is found after a video's", async () => {
    const video = '<iframe src="https://example.org/video?id=1"></iframe>';
    await paste(`${video}<iframe src="frame.html?scenario=leader-crash"></iframe>`);
    await expect(code).toHaveValue(/=leader-crash"/);
  });

  await test.step("a frame of a story or a table is refused, as is a built-in lesson", async () => {
    for (const [text, cause] of [
      ['<iframe src="player.html?story=R1+crashes"></iframe>', words.no_figure],
      ['<iframe src="player.html?logs=1+1"></iframe>', words.no_figure],
      ['<iframe src="player.html#story.1.AA"></iframe>', words.no_figure],
      ['<raft-cluster scenario="lesson-3"></raft-cluster>', words.no_run],
    ] as const) {
      await paste(text);
      const alerts = await dialog.getByRole("alert").allTextContents();
      expect.soft(alerts, text).toEqual([expect.stringContaining(cause)]);
    }
  });

  await test.step("an expression of JSX is kept, and an empty value alone is no sign of MDX", async () => {
    const start = '<raft-cluster scenario="failover" title="a={b}" paused=""';
    await paste(`<script src="raftarium.js"></script>${start}></raft-cluster>`);
    await expect(dialog.getByRole("combobox")).toHaveValue("html");
    const tag = `${start} style={{fontSize: 14, color: "red"}}>\n<p>c={d}</p>\n</raft-cluster>\n`;
    await paste(tag);
    await expect(code).toHaveValue(tag);
  });

  await test.step("the dialog warns of a paragraph that differs from the captions", async () => {
    await paste(saved("0.9.1/captions-and-picture.html").replace("R2 crashes.", "R2 is gone."));
    await expect(dialog.getByText(words.other_content)).toBeVisible();
    await dialog.getByLabel(words.own_content).uncheck();
    await expect(code).toHaveValue(/<p>.* R2 is gone\. /);
    await expect(dialog.getByText(words.other_content)).toHaveCount(0);
  });

  await test.step("the code of a lesson with a task gives no answer away", async () => {
    const task = { goal: { leaders: 2 }, until_us: 5_000_000 };
    const steps = [
      { say: "First.", at_us: 300_000 },
      { say: "Try.", at_us: 600_000, task },
      { say: "The answer.", at_us: 900_000 },
    ];
    await paste(JSON.stringify({ ...LESSON, steps }));
    await dialog.getByRole("combobox").selectOption("html");
    await dialog.getByLabel("Include a picture").check();
    expect.soft(await code.inputValue()).toContain("<p>Mine</p>");
    expect.soft(await code.inputValue()).toContain("<title>Mine, at 0.300 s");
    await paste(await code.inputValue());
    await expect(dialog.getByLabel(words.own_content)).toHaveCount(0);
  });

  await test.step("the code of an exercise leaves out its solutions, and the dialog says so", async () => {
    const actions = [{ at_us: 600_000, do: { isolate: { replica: "leader" } } }];
    const explanation = { if: { leaders: 1 }, say: "Only one leads." };
    const bare = {
      goal: { leaders: 2 },
      until_us: 5_000_000,
      hints: ["Cut."],
      not_yet: [explanation],
    };
    const task = { ...bare, solution: actions, not_yet: [{ ...explanation, example: actions }] };
    await paste(JSON.stringify({ ...LESSON, steps: [{ say: "Try.", at_us: 600_000, task }] }));
    await expect(code).toHaveValue(/Cut\./);
    const tag = await code.inputValue();
    expect(JSON.parse(/scenario='([^']*)'/.exec(tag)?.[1] ?? "").steps[0].task).toEqual(bare);
    await expect(dialog.getByText(words.without_solutions)).toBeVisible();
    await paste(tag);
    await expect(dialog.getByText(words.without_solutions)).toHaveCount(0);
  });
});

test("a chapter opens as a file, whether it is chosen or dropped", async ({ page }) => {
  const cluster = await openAsVisitor(page);
  const chapter = (name: string) => `# Elections\n\nText.\n\n${saved(name)}`;
  const chooser = page.waitForEvent("filechooser");
  await use(cluster, "Open file");
  const buffer = Buffer.from(chapter("0.9.0/own-captions.html"));
  await (await chooser).setFiles({ name: "chapter.md", mimeType: "text/markdown", buffer });
  await expect.poll(async () => (await view(cluster)).now_us).toBeGreaterThan(21_000_000);

  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "chapter.md"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, chapter("0.9.1/captions-and-picture.html"));
  await expect.poll(async () => (await view(cluster)).now_us).toBeLessThan(3_000_000);
  await use(cluster, "Embed");
  await expect(cluster.getByLabel("Title")).toHaveValue("A leader's last put");
});

test("a Chinese figure names its language, and loads or names its translation", async ({
  page,
}) => {
  await page.goto("./?lang=zh-Hans#laboratory");
  await page.locator("raft-share .opener").click();
  await page.locator("raft-embed-dialog > button").click();
  await expect(page.locator("raft-snippet textarea")).toHaveValue(/zh-Hans\.js.* lang="zh-Hans"/s);
  await expect(page.locator("raft-snippet a[download]").last()).toContainText(
    "raftarium.zh-Hans.js",
  );
  await page.locator("raft-snippet select").selectOption("jupyter");
  await expect(page.locator("raft-snippet [role=alert]")).toContainText("JupyterLab");
});
