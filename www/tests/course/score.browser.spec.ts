/** A test's graded run in a tag and on the site: its attributes, its buttons and its link. `score.spec.ts` tests its numbers. */
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { violations } from "../access/axe.js";
import { call, expect, goTo, openAsVisitor, test, view } from "../cluster.js";
import { host, printed, rehost, replaceBody } from "../element/host-page.js";
import { showTab, use } from "../menus.mjs";
import { pinned, ROWS, SHORT } from "./pinned.js";
import { expectFigures, press, strip } from "./strip.js";

const tag = (attributes: string) =>
  `<raft-cluster parts="ring logs score narration" ${attributes}></raft-cluster>`;

test("a tag plays a test with its score", async ({ sharedPage: page }) => {
  const cluster = await host(page, tag(`scenario='${JSON.stringify(SHORT)}' speed="20"`));

  await test.step("a test file pauses at its end, also after a seek, and follows the tag's seed", async () => {
    const expectEnd = async () => {
      await expect.poll(() => call(cluster, (element) => element.playing)).toBe(false);
      expect((await view(cluster)).now_us).toBe(9_000_000);
    };
    await expectEnd();
    await expect(strip(cluster).getByRole("status")).toContainText("seed 1: the run passes");
    await goTo(cluster, 8_000_000);
    await call(cluster, (element) => element.play());
    await expectEnd();

    await call(cluster, (element) => element.setAttribute("seed", "4"));
    await expect(strip(cluster).getByRole("status")).toContainText("seed 4: the run passes");
    await expectEnd();

    // Without the part, the next run of the file is a scenario.
    await call(cluster, (element) => element.setAttribute("parts", "ring"));
    await expect(strip(cluster)).toHaveCount(0);
    await use(cluster, "Start again");
    expect(await call(cluster, ({ run }) => run?.scenario.actions.length)).toBe(SHORT.requests);
  });

  await test.step("a failing file in `src` gets its verdict", async () => {
    const kill = { type: "kill_non_leader", time: 1 };
    const file = JSON.stringify({ ...SHORT, events: [kill, kill] });
    await rehost(page, tag(`src="data:application/json,${encodeURIComponent(file)}" paused`));
    expect(await call(cluster, (element) => element.speed)).toBe(1);
    await press(cluster, "Go to the end");
    await expect(strip(cluster).getByRole("status")).toContainText("fails");
    await expect(strip(cluster)).toContainText("were not answered");
  });

  await test.step("a redirect is listed as one, with the course's JSON of the whole exchange", async () => {
    await rehost(page, tag('scenario="crash-leader" paused'));
    const list = cluster.locator("raft-event-list");
    await press(cluster, "Next redirect");
    await expect(list.locator("li").last()).toContainText(/R\d redirects C\d's “put .*” to R\d\./);
    await list.getByText("JSON: redirect").click();
    await expect(list.locator("details[open] code")).toBeVisible();
    expect(await violations(page, { within: ["raft-cluster"] })).toEqual([]);

    await goTo(cluster, 5_050_000);
    await expect(list.locator("code")).toHaveCount(4);
    const texts = await list.locator("code").allTextContents();
    const [put, redirect, again, ok] = texts.map((text) => JSON.parse(text));
    const { leader } = redirect;
    expect(Number.parseInt(leader, 16) + 1).toBe((await view(cluster)).leader);
    expect(put).toMatchObject({ type: "put", leader: "FFFF", key: "k1", value: "v1" });
    expect(redirect).toEqual({
      type: "redirect",
      src: put.dst,
      dst: put.src,
      leader,
      MID: put.MID,
    });
    expect(again).toEqual({ ...put, dst: leader, leader, MID: ok.MID });
    expect(ok).toEqual({ type: "ok", src: leader, dst: put.src, leader, MID: again.MID });
    expect(again.MID).not.toBe(put.MID);

    await list.getByLabel("Everything").check();
    await expect(list.locator("code")).toHaveText(texts);
    await expect(list).not.toContainText("gives up");
  });

  await test.step("an action leaves the graded run, and a button leads back", async () => {
    await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
    await expect(strip(cluster).getByRole("status")).toContainText("no longer the graded run");
    await expect(strip(cluster).locator(".value").first()).toBeHidden();
    await expect(cluster.locator("details.json")).toHaveCount(0);
    await press(cluster, "Back to the graded run");
    await expect(strip(cluster).getByRole("status")).toContainText("crash-leader, seed 1");
  });

  await test.step("the list follows its newest line, also if lines arrive before its own scroll event", async () => {
    await rehost(page, tag('scenario="simple-reads" paused'));
    await goTo(cluster, 8_000_000);
    const list = cluster.locator("raft-event-list");
    const belowPx = () => list.evaluate((it) => it.scrollHeight - it.scrollTop - it.clientHeight);
    await expect.poll(() => list.evaluate((it) => it.scrollTop)).toBeGreaterThan(100);
    await list.evaluate((it) => {
      it.shadowRoot?.querySelector("ol")?.style.setProperty("padding-block-end", "200px");
      it.dispatchEvent(new Event("scroll"));
      it.shadowRoot?.querySelector("ol")?.style.removeProperty("padding-block-end");
    });
    await goTo(cluster, 9_000_000);
    await expect(list.locator("li").last()).toContainText(/8\.9\d\d|9\.000/);
    await expect.poll(belowPx).toBeLessThan(2);

    await list.locator("summary").last().click();
    await expect(list.locator("details[open] code")).toBeInViewport({ ratio: 1 });
    await expect.poll(belowPx).toBeLessThan(24);
  });

  await test.step("a test ignores a seed that is no number", async () => {
    await rehost(page, tag(`scenario='${JSON.stringify(SHORT)}' seed="one" paused`));
    await expect(strip(cluster).getByRole("status")).toContainText(
      "Custom test “Test file”, seed 1",
    );
    await expect(cluster.getByRole("alert")).toContainText("seed");
  });

  await test.step("a built-in test needs no part, and a malformed file gets its error", async () => {
    await rehost(page, '<raft-cluster scenario="crash-leader" level="play" paused></raft-cluster>');
    await expect(strip(cluster).getByRole("status")).toContainText("crash-leader, seed 1");
    await rehost(page, '<raft-cluster parts="ring" paused></raft-cluster>');
    const errorAt = (parts: string, scenario: string) =>
      cluster.evaluate(
        (element: RaftCluster, given) =>
          new Promise((resolve) => {
            element.addEventListener("raft-error", ({ detail }) => resolve(detail.message));
            Object.assign(element, given);
          }),
        { parts, scenario },
      );
    expect(await errorAt("ring score", pinned("malformed.json"))).toContain("lifetime: must be");
    await expect(strip(cluster)).toHaveCount(0);
  });

  await test.step("typographic quotes get their right spelling", async () => {
    await replaceBody(page, "<raft-cluster scenario=“crash-leader”></raft-cluster>");
    await expect(cluster.getByRole("alert")).toContainText('Write scenario="crash-leader"');
  });

  await test.step("paper has the picture and the score of one moment, also of a figure that was never in view", async () => {
    const far = '<div style="height: 5000px"></div>';
    await rehost(page, [1, 2].map(() => tag('scenario="crash-leader" paused')).join(far));
    await expect(strip(page.locator("raft-cluster").last()).getByRole("status")).toBeAttached();
    const [messages] = ROWS.find(({ name }) => name === "crash-leader")?.figures ?? [];
    const verdict = new RegExp(`the run passes the test.messages: ${messages} `);
    const texts = async () => (await printed(page)).map((text) => text.replaceAll(",", ""));
    expect(await texts()).toEqual([1, 2].map(() => expect.stringMatching(verdict)));

    await goTo(cluster, 6_000_000);
    const sofar = (await view(cluster)).counters.replica_messages;
    expect((await texts())[0]).toMatch(new RegExp(`the totals so far.*messages: ${sofar}\\D`));
    await page.emulateMedia({ media: "print" });
    await expect(strip(cluster)).toBeHidden();
    await page.emulateMedia({ media: null });
  });

  await test.step("`open` reports a test once, after its grading", async () => {
    await rehost(page, tag('scenario="failover" paused'));
    const activities = await cluster.evaluateHandle((element: RaftCluster) => {
      const activities: unknown[] = [];
      element.addEventListener("raft-activity", ({ detail }) => activities.push(detail));
      element.open("simple-reads");
      return activities;
    });
    await expect(strip(cluster).getByRole("status")).toContainText("simple-reads");
    expect(await activities.jsonValue()).toHaveLength(1);
  });
});

test("the site keeps a graded run through its link, a reload, Back and another section", async ({
  page,
}) => {
  await page.addInitScript(() => {
    const announced: unknown[] = [];
    Object.assign(window, { announced });
    void customElements.whenDefined("raft-cluster").then(() =>
      document.querySelector("raft-cluster")?.controller.observe({
        stateChanged: (_before, { spoken }) => void (spoken && announced.push(spoken)),
      }),
    );
  });
  const cluster = await openAsVisitor(page, "#course.crash-leaders");
  const status = strip(cluster).getByRole("status");
  const expectAt = async (title: string, us: number) => {
    await expect(status).toContainText(title);
    await expect.poll(async () => (await view(cluster)).now_us).toBe(us);
  };
  await test.step("the run introduces itself, has no live speed, and invites no crash", async () => {
    // The next announcement follows soon.
    await expect
      .poll(() => page.evaluate(() => Reflect.get(window, "announced")))
      .toContainEqual(expect.stringMatching(/^crash-leaders, seed 1.*The test ends at 37/));
    await expect(
      cluster.locator(".speed").getByRole("status", { includeHidden: true }),
    ).toHaveCount(0);
    await expect(cluster.locator("p.offer")).toHaveCount(0);
  });
  await press(cluster, "Go to the end");
  await expectFigures(cluster, ROWS.find(({ name }) => name === "crash-leaders")?.figures);
  await expect(page).toHaveURL(/#course\.crash-leaders\.1\.\d+-37000000\./);

  await test.step("Back and another section return to the moment", async () => {
    await page.evaluate(() => location.assign("#course.simple-reads.7"));
    await expect(status).toContainText("simple-reads, seed 7");
    await goTo(cluster, 6_000_000);
    await expect(page).toHaveURL(/-6000000\./);
    await page.goBack();
    await expectAt("crash-leaders, seed 1: the run passes", 37_000_000);
    await page.goForward();
    await expectAt("simple-reads, seed 7", 6_000_000);
    await page.getByRole("link", { name: "Learn" }).click();
    await expect(strip(cluster)).toHaveCount(0);
    await page.getByRole("link", { name: "Laboratory" }).first().click();
    await expectAt("simple-reads, seed 7", 6_000_000);
  });

  await test.step("a reload keeps a redirect with its JSON", async () => {
    await goTo(cluster, 0);
    await press(cluster, "Next redirect");
    await showTab(cluster, "Events");
    const { now_us } = await view(cluster);
    const fragment = await call(cluster, (element) => element.link);
    await expect.poll(() => new URL(page.url()).hash).toBe(fragment);
    await page.reload();
    await expectAt("simple-reads, seed 7", now_us);
    await strip(cluster).getByText("JSON: redirect").click();
    await expect(cluster.locator("details[open] code")).toContainText('"redirect"');
  });

  await test.step("a changed run that fits into no link offers its file, and survives a reload", async () => {
    await page.evaluate(() => location.assign("#course.advanced-all"));
    await expect(status).toContainText("advanced-all, seed 1");
    await goTo(cluster, 36_000_000);
    await call(cluster, (element) => element.apply({ heal_all: {} }));
    await expect(page).toHaveURL(/#laboratory$/);
    const download = page.waitForEvent("download");
    await cluster.getByRole("button", { name: "Save the file" }).click();
    expect((await download).suggestedFilename()).toBe("raftarium-seed-1.json");
    page.once("dialog", (dialog) => void dialog.accept());
    await page.reload();
    await expectAt("no longer the graded run", 36_000_000);
    await press(cluster, "Back to the graded run");
    await expect(page).toHaveURL(/#course\.advanced-all\./);
  });

  await test.step("closing “Embed” ends the grading of a pasted test", async () => {
    await use(cluster, "Embed");
    const paste = async (field: HTMLTextAreaElement, pasted: string) => {
      const content = (field.getRootNode() as ShadowRoot).host;
      const isGrading = () =>
        document.querySelector("raft-cluster")?.controller.state.status.startsWith("Grading");
      const pause = () => new Promise((resolve) => setTimeout(resolve));
      field.value = pasted;
      field.dispatchEvent(new Event("input"));
      while (!isGrading()) {
        await pause();
      }
      content.closest<HTMLElement>("[popover]")?.hidePopover();
      while (isGrading()) {
        await pause();
      }
    };
    await cluster
      .getByLabel("A figure to revise")
      .evaluate(paste, tag('scenario="crash-leaders" seed="5"'));
    expect(await call(cluster, ({ run }) => run?.scenario.title)).toBe("advanced-all");
  });

  await test.step("“Embed” confirms “Copy” in the dialog", async () => {
    await use(cluster, "Embed");
    await cluster.getByRole("dialog").getByRole("button", { name: "Copy" }).click();
    await expect(cluster.locator("raft-embedding .said")).toContainText(/clipboard|field/);
    await expect(cluster.locator("raft-embedding .said")).toBeInViewport();
    await page.keyboard.press("Escape");
  });

  await test.step("a run that is chosen during a grading does not get the origin of the test's link", async () => {
    const origin = await cluster.evaluate(async (element: RaftCluster) => {
      const { controller } = element;
      const state = { sharedRun: { title: "Another run" } };
      history.pushState(state, "", "#course.crash-leader.9");
      dispatchEvent(new PopStateEvent("popstate", { state }));
      dispatchEvent(new HashChangeEvent("hashchange"));
      while (!controller.wanted.isResolving) {
        await new Promise((resolve) => setTimeout(resolve));
      }
      element.open("failover");
      await new Promise((resolve) => setTimeout(resolve));
      return controller.state.sharedRun;
    });
    expect(origin).toBeUndefined();
  });

  await page.evaluate(() => location.assign("#course.crash-ledaer"));
  await expect(cluster.getByRole("alert")).toContainText("no built-in test");
});
