/** The attribute `src`, which loads a figure from a file. */
import type { Locator, Page, Route } from "@playwright/test";
import failures from "../../../src/text/en/failures.json" with { type: "json" };
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, choose, clickOnStage, expect, ready, test } from "../cluster.js";
import { printed } from "./host-page.js";

const TITLE = "Élection à 100% #1";
const SCENARIO = JSON.stringify({
  title: TITLE,
  replicas: 3,
  seed: 4,
  story: [{ say: "It's quiet." }, { on: "leader_elected", say: "One replica leads." }],
});
const LESSON = JSON.stringify({
  title: "Mine",
  recording: { scenario: { replicas: 3 }, seed: 1 },
  steps: [{ say: "Look." }],
});

type Answer = Parameters<Route["fulfill"]>[0] | ((route: Route) => unknown);

/**
 * Opens a page in a folder, beside these files. It notes the titles of its runs, and its errors, in `window.seen`.
 * The returned function replaces the page's content, adds files, and empties those notes.
 */
async function openNotes(page: Page, content: string, files: Record<string, Answer> = {}) {
  await page.addInitScript(() => {
    const seen: string[] = [];
    Object.assign(window, { seen });
    addEventListener("raft-ready", ({ target }) => {
      seen.push((target as RaftCluster).simulation?.scenario().title ?? "");
    });
    addEventListener("raft-error", (event) => seen.push((event as CustomEvent).detail.code));
  });
  const head = `<meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="../raftarium-light.js"></script>`;
  const notes = { contentType: "text/html", body: `<!doctype html>${head}${content}` };
  const all: Record<string, Answer> = { "notes.html": notes, ...files };
  await page.route("**/week/*", (route) => {
    const answer = all[route.request().url().split("/").at(-1) ?? ""] ?? { status: 404 };
    return typeof answer === "function" ? answer(route) : route.fulfill(answer);
  });
  await page.goto("week/notes.html", { waitUntil: "domcontentloaded" });
  return async (content: string, files: Record<string, Answer> = {}) => {
    Object.assign(all, files);
    await page.evaluate((content) => {
      Reflect.get(window, "seen").length = 0;
      document.body.replaceChildren();
      scrollTo(0, 0);
      document.body.innerHTML = content;
    }, content);
    return page.locator("raft-cluster");
  };
}

/** Returns a file that arrives only after `release`. */
function heldBack(body: string | Buffer) {
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  return { release, file: (route: Route) => released.then(() => route.fulfill({ body })) };
}

const seenIn = (page: Page) => page.evaluate(() => Reflect.get(window, "seen") as string[]);
const titleOf = (cluster: Locator) => call(cluster, (it) => it.simulation?.scenario().title);

test("a figure comes from its file", async ({ page }) => {
  const { release, file } = heldBack(`\ufeff// A comment\r\n${SCENARIO}`);
  const tag = `<raft-cluster src="a.json" seed="9" speed="5"><p>Mine.</p></raft-cluster>`;
  const show = await openNotes(page, tag, { "a.json": file });

  await test.step("a file's scenario is the first run, and gets the tag's settings and a script's request", async () => {
    const cluster = page.locator("raft-cluster");
    await page.waitForFunction(() => document.querySelector("raft-cluster")?.controller);
    const answer = call(cluster, (it) => it.put("x", "1"));
    await call(cluster, (it) => it.loadFullModule());
    // The default scenario would be the wrong picture.
    expect(await printed(page)).toEqual([""]);
    release();
    expect(await answer).toBe("written");
    expect(await seenIn(page)).toEqual([TITLE]);
    expect(await call(cluster, ({ src, seed }) => [src, seed])).toEqual(["a.json", 9]);
  });

  await test.step("a file's poster is shown, its lesson opens as a guide, and a distant figure prints", async () => {
    const figure = `<raft-cluster src="a.json" level="steps" data-poster="1" paused></raft-cluster>`;
    const clusters = await show(
      `${figure}<raft-cluster src="b.json"></raft-cluster><p style="height: 300vh"></p>${figure}`,
      {
        "a.json": { body: Buffer.from(`\ufeff${SCENARIO}`, "utf16le") },
        "b.json": { body: LESSON },
      },
    );
    await expect(clusters.first().locator("raft-now")).toContainText("One replica leads.");
    await expect(clusters.nth(1).locator("raft-guide")).toContainText("Look.");
    expect((await printed(page))[2]).toContain("One replica leads.");
  });

  await test.step("an element that leaves the page during its download gets its file on its return", async () => {
    const { release, file } = heldBack(SCENARIO);
    const tag = `<raft-cluster src="a.json" paused></raft-cluster>`;
    const cluster = await show(tag, { "a.json": file });
    await page.waitForFunction(() => document.querySelector("raft-cluster")?.controller);
    await call(cluster, (it) => it.loadFullModule());
    const element = await cluster.elementHandle();
    await element?.evaluate((it) => it.remove());
    release();
    expect(await seenIn(page)).toEqual([]);
    await element?.evaluate((it) => document.body.append(it));
    await expect.poll(() => seenIn(page)).toEqual([TITLE]);
  });

  await test.step("a file that fails late is explained in the element's language", async () => {
    const { release, file } = heldBack(Buffer.from(SCENARIO, "latin1"));
    const tag = `<raft-cluster src="a.json" lang="zh-Hans"></raft-cluster>`;
    const clusters = await show(`<raft-cluster></raft-cluster>${tag}`, { "a.json": file });
    const cluster = clusters.last();
    await expect(cluster.locator(".loading")).toContainText(/\p{Script=Han}/u);
    // Each frame of this cluster makes English the current language.
    await ready(clusters.first());
    release();
    await expect(cluster.getByRole("alert")).toContainText(/a\.json.*UTF-8/);
    await expect(cluster.getByRole("alert")).not.toContainText(/opened|text/);
  });
});

test("sources and calls arrive during a download", async ({ page }) => {
  const { release, file } = heldBack('{"title": "Late"}');
  const other = `scenario='{"title": "Written"}'`;
  const show = await openNotes(
    page,
    `<raft-cluster src="late.json" ${other} paused style="height: 200px"></raft-cluster>
    <raft-cluster ${other} src="a.json" paused></raft-cluster>`,
    { "a.json": { body: SCENARIO }, "late.json": file },
  );

  await test.step("the latest of src, scenario and link wins, however late a file arrives", async () => {
    const clusters = page.locator("raft-cluster");
    const [first, second] = [clusters.first(), clusters.last()];
    await expect.poll(() => titleOf(first)).toBe("Written");
    await expect.poll(() => titleOf(second)).toBe(TITLE);
    await call(second, (it) => {
      const { link } = it;
      it.src = "late.json";
      it.link = link;
    });
    release();
    await call(first, (it) => it.setAttribute("src", "a.json"));
    await expect.poll(() => titleOf(first)).toBe(TITLE);
    expect(await titleOf(second)).toBe(TITLE);
    expect((await seenIn(page)).sort()).toEqual(["Written", TITLE, TITLE, TITLE]);
  });

  await test.step("a script's action waits for a lesson whose code is still on its way", async () => {
    const cluster = await show('<raft-cluster level="none" paused></raft-cluster>');
    await ready(cluster);
    await call(cluster, (it) => {
      // Both lessons wait for the same download.
      it.link = "#learn.failover.1";
      it.link = "#learn.partition.1";
      it.apply({ crash: { replica: 2 } });
    });
    await expect.poll(() => seenIn(page)).toHaveLength(2);
    expect(await call(cluster, (it) => it.controller.source)).toBe("partition");
    expect(await call(cluster, (it) => it.simulation?.view().replicas[1]?.status)).toBe("crashed");
  });

  await test.step("the reader acts on the shown run during a download, and a script does not", async () => {
    const { release, file } = heldBack(SCENARIO);
    const cluster = await show("<raft-cluster paused></raft-cluster>", { "a.json": file });
    await ready(cluster);
    const crashed = () =>
      call(cluster, (it) =>
        it.simulation
          ?.view()
          .replicas.flatMap(({ id, status }) => (status === "crashed" ? id : [])),
      );
    await call(cluster, (it) => {
      it.src = "a.json";
      it.apply({ crash: { replica: 1 } });
    });
    await clickOnStage(cluster, 2);
    await choose(cluster, "Crash");
    expect(await crashed()).toEqual([2]);
    release();
    await expect.poll(() => titleOf(cluster)).toBe(TITLE);
    expect(await crashed()).toEqual([1]);
  });

  await test.step("clearing src cancels its download", async () => {
    const { file } = heldBack(SCENARIO);
    const asked = page.waitForRequest("**/a.json");
    const tag = '<raft-cluster src="a.json" paused></raft-cluster>';
    const cluster = await show(tag, { "a.json": file });
    const request = await asked;
    await call(cluster, (it) => it.removeAttribute("src"));
    await expect.poll(() => request.failure()?.errorText).toBe("net::ERR_ABORTED");
    await ready(cluster);
    expect(await call(cluster, ({ scenario }) => scenario)).toBe("first-election");
  });

  await test.step("a download without an end is given up", async () => {
    const cluster = await show("<raft-cluster paused></raft-cluster>");
    await ready(cluster);
    await call(cluster, (it) => {
      const pull = (stream: ReadableStreamDefaultController) =>
        stream.enqueue(new Uint8Array(1 << 22));
      const { fetch } = window;
      window.fetch = async (address, how) =>
        /endless/.test(String(address))
          ? new Response(new ReadableStream({ pull }))
          : fetch(address, how);
      it.src = "endless.json";
    });
    await expect(cluster.getByRole("alert")).toContainText(/endless\.json.*64 MiB/);
  });
});

test("an address is opened, or named with the cause of its failure", async ({
  page,
  complaints,
}) => {
  const policy = `<meta http-equiv="content-security-policy" content="connect-src 'self'">`;
  const show = await openNotes(page, policy, { "a.json": { body: SCENARIO } });

  await test.step("an address is resolved when it is set, even if the element's code arrives later", async () => {
    await page.evaluate(async () => {
      await customElements.whenDefined("raft-cluster");
      document.body.innerHTML = '<raft-cluster src="a.json" paused></raft-cluster>';
      history.pushState(null, "", "../other/");
    });
    await expect.poll(() => seenIn(page)).toEqual([TITLE]);
    expect(await call(page.locator("raft-cluster"), ({ src }) => src)).toBe("a.json");
    await page.evaluate(() => history.replaceState(null, "", "../week/notes.html"));
  });

  await test.step("an address with its data opens under a policy that forbids fetching it", async () => {
    const addresses = [
      `data:application/json;base64,${Buffer.from(SCENARIO).toString("base64")}`,
      `data:text/plain,${encodeURIComponent(SCENARIO)}`,
      `data:application/json;base64 ,${Buffer.from(SCENARIO).toString("base64")}#figure-1`,
      `data:application/json;base64,${"!".repeat(5000)}`,
    ];
    // pandoc writes this role.
    const tags = addresses.map(
      (it) => `<raft-cluster role="img" src="${it}" paused></raft-cluster>`,
    );
    const clusters = await show(tags.join(""));
    for (const cluster of [clusters.nth(0), clusters.nth(1), clusters.nth(2)]) {
      await cluster.evaluate((it) => it.scrollIntoView());
      await expect.poll(() => titleOf(cluster)).toBe(TITLE);
      await expect(cluster).not.toHaveAttribute("role");
    }
    await expect(clusters.last().getByRole("alert")).toHaveText(
      /^.{0,40}data:application.{0,150}$/,
    );
  });

  await test.step("a served page that names a file on a disk is not said to be on a disk", async () => {
    const cluster = await show('<raft-cluster src="file:///notes/a.json"></raft-cluster>');
    await expect(cluster.getByRole("alert")).toContainText(failures.file_on_disk);
  });

  await test.step("a file that can't be opened is named with the cause, above the tag's paragraph", async () => {
    const cases: [string, Answer, RegExp][] = [
      ["gone.json", { status: 404 }, /404/],
      ["offline.json", (route) => route.abort(), /connection/],
      ["shared.json", (route) => route.abort(), /CORS.*connect-src/],
      ["typo.json", { body: '{"replica": 3}' }, /replicas/],
      ["latin.json", { body: Buffer.from(SCENARIO, "latin1") }, /UTF-8/],
      ["word.json", { body: "nothing" }, /nothing/],
      ["empty.json", { body: "" }, /JSON/],
      ["page.json", { body: "<!doctype html><p>Not found</p>" }, /not JSON/],
      ["long.json", { body: "{}".padEnd(1 << 21) }, /the limit is/],
    ];
    const tags = cases.map(([name]) => `<raft-cluster src="${name}"><p>Mine.</p></raft-cluster>`);
    const clusters = await show(tags.join(""), {
      ...Object.fromEntries(cases),
      "a.json": { body: SCENARIO },
    });
    for (const [at, [name, , cause]] of cases.entries()) {
      const cluster = clusters.nth(at);
      await cluster.evaluate((it) => it.scrollIntoView());
      await expect(cluster.getByRole("alert")).toContainText(`/week/${name}`);
      await expect.soft(cluster.getByRole("alert")).toContainText(cause);
      await expect(cluster.getByText("Mine.")).toBeVisible();
      await expect(cluster.locator("raft-stage")).toHaveCount(0);
    }
    expect((await seenIn(page)).filter((it) => it === "scenario")).toHaveLength(cases.length);

    const cluster = clusters.last();
    await call(cluster, (it) => it.setAttribute("src", "a.json"));
    await expect.poll(() => titleOf(cluster)).toBe(TITLE);
    await expect(cluster.locator("raft-stage")).toBeVisible();
    await expect(cluster.getByRole("alert")).toHaveCount(0);
    // As with `scenario`, a run that has begun goes on.
    await call(cluster, (it) => it.setAttribute("src", "gone.json"));
    await expect(cluster.getByRole("alert")).toContainText("gone.json");
    await expect(cluster.locator("raft-stage")).toBeVisible();
    expect(await titleOf(cluster)).toBe(TITLE);
    expect(
      complaints.splice(0).filter((text) => !/404|offline|shared|ERR_FAILED/.test(text)),
    ).toEqual([]);
  });
});
