/** The error of a file that the reader has chosen covers the narrator's line, so it must not stay. */
import { openFile } from "../../src/cluster/controls/scenario-file.js";
import { COMMANDS } from "../../src/model/commands.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "./model.js";

const BAD = { name: "bad.json", text: '{"replicas": 0}' };
const PNG = new File([Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0)], "a.png");

const SEQUELS: Record<string, (lab: Laboratory) => unknown> = {
  "a put": (lab) => lab.submit({ put: { key: "x", value: "1" } }),
  "a fault": (lab) => lab.controller.attempt({ crash: { replica: 1 } }),
  "“Play”": (lab) => COMMANDS.play.run(lab.controller),
  "a step": (lab) => COMMANDS.stepForward.run(lab.controller),
  "a seek": (lab) => lab.goTo(100_000),
  "another file's error": (lab) => openFile(PNG, lab.controller),
};

function openBadFile(lab: Laboratory, by: "person" | "host"): void {
  lab.controller.openFile(BAD.name, BAD.text, by);
  lab.drawFrame();
}

for (const [name, sequel] of Object.entries(SEQUELS)) {
  test(`${name} replaces a file's error`, async ({ lab }) => {
    lab.controller.pause();
    lab.goTo(500_000);
    openBadFile(lab, "person");
    expect(lab.controller.state.failure).toContain(BAD.name);
    await sequel(lab);
    lab.drawFrame();
    expect(lab.controller.state.failure).toBeUndefined();
  });
}

test("a file's error stays while the run plays on, and when a script acts", ({ lab }) => {
  lab.controller.play();
  openBadFile(lab, "person");
  lab.controller.attempt({ crash: { replica: 1 } }, "host");
  lab.playUntil(() => lab.view.now_us > 2_000_000);
  expect(lab.controller.state.failure).toContain(BAD.name);
});

test("the error of a figure's own file stays when the reader acts", ({ lab }) => {
  openBadFile(lab, "host");
  lab.controller.attempt({ crash: { replica: 1 } });
  expect(lab.controller.state.failure).toContain(BAD.name);
});
