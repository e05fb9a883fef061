/** The texts that the cluster's live region gets. */
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";

test("the events that matter are announced, not all of them", ({ lab }) => {
  const { controller } = lab;
  const announcements: string[] = [];
  lab.open("leader-crash");
  controller.observe({
    stateChanged(before, { spoken }) {
      if (spoken && spoken !== before.spoken) {
        announcements.push(spoken);
      }
    },
  });
  // So slow that no announcement has more to say than its three sentences.
  controller.speed = 0.25;
  lab.playUntil(() => /R\d crashes/.test(announcements.join(" ")));
  expect(announcements.join(" ")).toMatch(/is elected leader of term/);
  expect(announcements.join(" ")).not.toMatch(/has committed|is lost/);
  expect(announcements.length).toBeLessThan(8);
});
