/** The status line and the lines of events. `status-line.browser.spec.ts` has the cases that need a browser. */

import { RaftEventList } from "../../src/cluster/controls/event-list.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { FRAMES_MAX } from "../driver.js";
import { textIn } from "../rendered.js";
import { test } from "./model.js";

test("what is done is told in plain sentences", ({ lab }) => {
  lab.open("diverging-log", 200_000);
  expect(lab.journal).toContain("R1 times out early.");
  expect(textIn(lab.render(RaftEventList))).not.toMatch(/by hand|is to be|You believe/);
});

test("the status line does not speak of a moment that is gone", ({ lab }) => {
  lab.goTo(300_000);
  expect(lab.controller.state.status).toMatch(/^At 0\.300 s/);
  lab.playUntil(() => lab.controller.state.status === "");
});

test("a step under a hint goes on to the next caption", ({ lab }) => {
  const { controller } = lab;
  controller.pace.speed = FIRST_SPEED;
  lab.open("failover");
  const steps = [false, true, true].map((isHinted) => {
    if (isHinted) {
      controller.status.showHint("Press a key.");
    }
    controller.steps.next();
    for (let frame = 0; frame < FRAMES_MAX && controller.playing; frame += 1) {
      lab.drawFrame();
    }
    const fact = controller.state.line?.fact;
    return fact?.kind === "caption" && fact.step;
  });
  expect(steps).toEqual([0, 1, 2]);
});

test("a hint does not bring back a status that has ended under it", ({ lab }) => {
  const { controller } = lab;
  const kinds = [false, true].map((plays) => {
    lab.open({ replicas: 3, seed: 1 }, 1_000_000);
    // From 1×, there is no narrator that clears the line.
    controller.pace.speed = 1;
    controller.steps.next();
    controller.status.showHint("Press a key.");
    if (plays) {
      lab.playUntil(() => lab.view.now_us > 1_500_000);
      controller.pause();
    }
    controller.status.endHint();
    return controller.state.statusLine?.kind;
  });
  expect(kinds).toEqual(["step_forwards", undefined]);
});
