/** Attributes that are written beside a link. */
import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, ready, test } from "../cluster.js";
import { host, rehost } from "./host-page.js";

const LINKED = { paused: false, speed: 2, stageMode: "disk", seed: 7 };
const WRITTEN = { paused: true, speed: 0.5, stageMode: "rows", seed: 7 };
const SETTINGS = 'paused speed="0.5" layout="rows"';

function shown(cluster: Locator) {
  return call(cluster, ({ paused, speed, seed, controller }) => ({
    paused,
    speed,
    seed,
    stageMode: controller.state.stageMode,
  }));
}

test("a tag's settings win over its link, and a later link's settings over the tag", async ({
  sharedPage: page,
}) => {
  const linked = await host(page, '<raft-cluster speed="2" layout="disk" seed="7"></raft-cluster>');
  const fragment = await call(linked, ({ link }) => link ?? "");

  await test.step("paused, speed and layout in the tag win over its link, in either order", async () => {
    const link = `link="${fragment}"`;
    const tags = {
      [`${link} ${SETTINGS}`]: WRITTEN,
      [`${SETTINGS} ${link}`]: WRITTEN,
      [link]: LINKED,
      [`${link} layout="ring"`]: { ...LINKED, stageMode: "ring" },
      [`${link} speed="fast" layout="spiral"`]: LINKED,
      [`${link.replace("link", "scenario")} ${SETTINGS}`]: LINKED,
    };
    for (const [attributes, expected] of Object.entries(tags)) {
      const cluster = await rehost(
        page,
        `<raft-cluster level="none" ${attributes}></raft-cluster>`,
      );
      expect(await shown(cluster), attributes).toEqual(expected);
    }
  });

  await test.step("a link that is set later brings its own settings", async () => {
    for (const first of ["", `link="${fragment}"`]) {
      const cluster = await rehost(page, `<raft-cluster ${first} ${SETTINGS}></raft-cluster>`);
      await cluster.evaluate((element: RaftCluster, link) => {
        element.link = link;
      }, fragment);
      await expect.poll(() => shown(cluster)).toEqual(LINKED);
    }
  });

  await test.step("a tag that React turns into properties behaves like the tag", async () => {
    await page.evaluate((link) => {
      const written = { link, paused: "", instruments: "", speed: "0.5", layout: "rows" };
      document.body.replaceChildren(Object.assign(document.createElement("raft-cluster"), written));
    }, fragment);
    await ready(page.locator("raft-cluster"));
    expect(await shown(page.locator("raft-cluster"))).toEqual(WRITTEN);
    await expect(page.locator("raft-cluster")).toHaveJSProperty("instruments", true);
  });
});
