/** A quiet cluster draws fewer frames, but none fewer of a message. */
import { MessageField } from "../../pkg/raftarium.js";
import { FIRST_SPEED } from "../../src/model/core/speed.js";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";

const FRAME_MS = 16;

test("between heartbeats frames are skipped, and each heartbeat is drawn from its start", ({
  lab,
}) => {
  const { controller } = lab;
  lab.goTo(2_000_000);
  controller.speed = FIRST_SPEED;
  const timers = new Set<{ ms: number; call: () => void }>();
  controller.platform.after = (ms, call) => {
    const timer = { ms: controller.platform.nowMs() + ms, call };
    timers.add(timer);
    return () => timers.delete(timer);
  };
  let drawn = 0;
  let lastUs = 2_000_000;
  let unseenUs = 0;
  controller.observe({
    drawFrame({ messages, nowUs }) {
      const sentUs = messages[MessageField.SentUs] ?? nowUs;
      unseenUs = Math.max(unseenUs, nowUs - Math.max(sentUs, lastUs));
      lastUs = nowUs;
      drawn += 1;
    },
  });
  controller.play();
  for (let frame = 0; frame < 300; frame += 1) {
    for (const timer of [...timers].filter(
      ({ ms }) => ms <= controller.platform.nowMs() + FRAME_MS,
    )) {
      timers.delete(timer);
      timer.call();
    }
    lab.drawFrame(FRAME_MS);
  }
  expect(drawn).toBeLessThan(225);
  expect(unseenUs).toBeLessThanOrEqual(FRAME_MS * 1000 * FIRST_SPEED);
  expect(lastUs, "time keeps its speed").toBeGreaterThan(2_470_000);
});
