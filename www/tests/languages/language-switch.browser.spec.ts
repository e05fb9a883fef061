/** The choice of a language: by the site, by its switch, and by `lang` on a figure. */
import type { Page } from "@playwright/test";
import words from "../../../src/text/en/page.json" with { type: "json" };
import { pseudoSentence } from "../../packaging/languages/catalogue.mjs";
import { call, expect, ready, test } from "../cluster.js";
import { servePseudo } from "../languages.js";

/** Serves the pseudo-language, and collects the names of the parts that the page asks for. */
async function watchDownloads(page: Page): Promise<string[]> {
  const parts: string[] = [];
  await servePseudo(page);
  page.on("request", (request) =>
    parts.push(...(/zh-Hans\.(\w+)/.exec(request.url())?.slice(1) ?? [])),
  );
  return parts;
}

test.describe("in a Chinese browser", () => {
  test.use({ freshContext: true, locale: "zh-CN" });

  test("the address, the last choice and the browser choose the language, without the main script", async ({
    page,
  }) => {
    const downloads = await watchDownloads(page);
    await page.route(/\/index-[^/]*\.js$|\.wasm$/, (route) =>
      route.fulfill({ contentType: "text/javascript" }),
    );
    const [root, note] = [page.locator("html"), page.locator(".translation-note")];
    await page.goto("./#learn");
    await expect(root).toHaveAttribute("lang", "zh-Hans");
    await expect(page.locator(".first-words p").first()).toHaveText(/^⟦.*⟧$/);
    await note.getByRole("button").press("Enter");
    for (const key of ["Enter", "Tab", "ArrowUp"]) {
      await page.keyboard.press(key);
    }
    await expect(page.locator(".first-words")).not.toContainText("⟦");

    downloads.length = 0;
    await page.reload();
    await expect(root).toHaveAttribute("lang", "en");
    expect(downloads).toEqual([]);

    await page.goto("./?lang=zh-SG#learn");
    await expect(page.getByRole("link", { name: pseudoSentence(words.learn) })).toBeVisible();
    await expect(note).toBeHidden();

    await page.addInitScript(() => {
      localStorage.clear();
      Object.defineProperty(navigator, "languages", { value: ["tlh", "en-US", "zh"] });
    });
    await page.setViewportSize({ width: 360, height: 640 });
    await page.goto("./?lang=!#learn");
    await expect(root).toHaveAttribute("lang", "en");
    await page.locator("header summary").click();
    await expect(page.locator(".language")).toBeInViewport({ ratio: 1 });
    expect(await root.evaluate(({ scrollWidth }) => scrollWidth)).toBe(360);
  });

  test("a failed download leaves the site in English", async ({ page, complaints }) => {
    await page.route(/zh-Hans/, (route) => route.abort());
    await page.goto("./#laboratory");
    await ready(page.locator("raft-cluster"));
    await expect(page.locator("html")).toHaveAttribute("lang", "en");
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    expect(complaints.splice(0).filter((text) => text.startsWith("threw"))).toEqual([]);
  });
});

test("the switch keeps the lesson, the run and the text, and leaves no old sentence", async ({
  page,
}) => {
  await servePseudo(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./?lang=zh-Hans#learn.lesson-2.1.2");
  const [cluster, choice] = [page.locator("raft-cluster"), page.locator(".language select")];
  const translated = page.getByText("⟦");
  const keeps = async (work: () => Promise<unknown>) => {
    const before = await work();
    await page.locator("header summary").click();
    await choice.selectOption("en");
    await expect(translated).toHaveText([]);
    expect(await work()).toEqual(before);
    await choice.selectOption("zh-Hans");
    await page.keyboard.press("Escape");
  };
  await ready(cluster);
  await expect(cluster.locator("raft-guide h2")).toContainText("⟦");
  expect(await call(cluster, ({ controller }) => controller.state.linkBase)).not.toContain("lang");
  await keeps(() => call(cluster, ({ controller }) => controller.state.guide?.at));

  await page.locator('nav [href="#laboratory"]').click();
  await call(cluster, (element) => {
    element.pause();
    element.apply({ crash: { replica: 2 } });
    element.step();
    element.inspect({ kind: "replica", id: 1 });
  });
  await expect(cluster.getByRole("tabpanel")).toContainText("⟦");
  expect(await call(cluster, (element) => element.open("no-such-scenario"))).toBe(false);
  await keeps(() => call(cluster, ({ link }) => link));

  await page.locator('nav [href="#own"]').click();
  await expect(page.locator("raft-own").getByRole("heading").first()).toBeVisible();
  await expect(page.locator("raft-own")).toHaveAttribute("lang", "en");
  await expect(page.locator("raft-own").getByText("⟦")).toHaveText([]);

  await page.evaluate(() => location.assign("#story"));
  const editor = page.locator("raft-editor-page");
  const broken = editor.locator('option[value*="bug: vote-not-persisted"]');
  await editor.locator("#choices").selectOption(await broken.getAttribute("value"));
  await editor.locator("raft-story .bar button").click();
  await editor.locator("[data-do=live]").click();
  const live = editor.locator("raft-cluster");
  await ready(live);
  await call(live, (element) => element.step());
  await keeps(() => call(live, ({ simulation }) => simulation?.digest()));
  await expect(editor.locator("raft-story .bar s")).toBeAttached();

  await editor.locator("textarea").first().fill("a: 1 2\nb: 1\nc: 1");
  await expect(editor.locator("raft-logs .tools")).toContainText("⟦");
  await keeps(() => editor.locator("textarea").first().inputValue());
});

test("each figure of a page has its own language, and a table downloads only its part", async ({
  page,
}) => {
  const downloads = await watchDownloads(page);
  await page.setViewportSize({ width: 900, height: 4000 });
  await page.goto("player.html?lang=zh&answers&logs=a:1+2%0Ab:1%0Ac:1");
  await expect(page.locator("raft-logs [aria-live]")).toContainText("⟦");
  await expect(page).toHaveTitle(/⟦/);
  expect(downloads).toEqual(["table"]);
  const withOwnPart = await page.locator("raft-logs").ariaSnapshot();

  await page.evaluate(() => {
    const figures = (lang: string) => `<div id="${lang || "page"}">
      <raft-cluster ${lang && `lang=${lang}`} speed="1" style="height: 600px"></raft-cluster>
      <raft-story ${lang && `lang=${lang}`}>replicas: S1 S2 S3\nS1 wins</raft-story>
      <pre class="raft-logs"># answers ${lang && `lang=${lang}`}\na:1 2\nb:1\nc:1</pre></div>`;
    document.body.innerHTML = figures("") + figures("en");
  });
  const [following, english] = [page.locator("#page"), page.locator("#en")];
  for (const group of [english, following]) {
    await call(group.locator("raft-cluster"), (element) => element.put("x", "1"));
    await group.locator("raft-story [data-do=live]").waitFor();
  }
  await following.locator("raft-logs [aria-expanded]").first().dblclick();
  for (const group of [english, following]) {
    await call(group.locator("raft-cluster"), (element) => element.step());
  }
  for (const tag of ["raft-cluster", "raft-story", "raft-logs"]) {
    await expect(following.locator(tag)).toContainText("⟦");
  }
  await expect(following.locator("raft-logs")).toHaveCSS("-webkit-locale", /zh/);
  await expect(english.getByText("⟦")).toHaveText([]);
  // Fields, such as `term=1`, keep the names that the paper gives them.
  await expect(following.getByText(/\b(the|term|leader)\b(?!=)/)).toHaveText([]);
  expect(await following.locator("raft-logs").ariaSnapshot()).toBe(withOwnPart);
  expect(downloads).toEqual(["table", "all"]);

  await page.locator("html").evaluate((root) => root.setAttribute("lang", "en"));
  await english.locator("raft-story").evaluate((story) => story.setAttribute("lang", "zh"));
  await expect(english.locator("raft-story")).toContainText("⟦");
  await expect(following.getByText("⟦")).toHaveText([]);
});

test("a frame warns of an unknown language, and its host sets and reads the language", async ({
  page,
  baseURL,
}) => {
  const messages: string[] = [];
  page.on("console", (message) => messages.push(message.text()));
  await servePseudo(page);
  const body = `<link rel="icon" href="data:,"><iframe width="800" height="600"
    src="player.html?paused&lang=xx&origin=${new URL(baseURL ?? "").origin}"></iframe>`;
  await page.route("**/host.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("host.html");
  const cluster = page.frameLocator("iframe").locator("raft-cluster");
  await ready(cluster);
  await expect.poll(() => messages.join()).toContain('lang="xx" is not valid. Allowed: en, ');
  await expect(cluster).not.toContainText("⟦");
  const ask = (message: object) =>
    page.evaluate(
      (message) =>
        new Promise((resolve) => {
          addEventListener("message", ({ data }) => data.id === 1 && resolve(data.result));
          frames[0]?.postMessage({ raftarium: 1, id: 1, ...message }, location.origin);
        }),
      message,
    );
  await ask({ set: { lang: "zh" } });
  expect(await ask({ read: "lang" })).toBe("zh-Hans");
  await expect(cluster).toContainText("⟦");
});
