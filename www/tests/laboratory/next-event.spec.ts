/** The sentence for a single event must agree with what the simulator then does. */
import words from "../../../src/text/en/happenings.json" with { type: "json" };
import { type Action, Due } from "../../pkg/raftarium.js";
import { nextEventText } from "../../src/base/text/events/next-event.js";
import { lossCauses } from "../../src/base/text/events/notices.js";
import { messageText } from "../../src/base/text/messages.js";
import { say } from "../../src/base/text/say.js";
import { findMessage } from "../../src/base/wasm/in-flight.js";
import { expect } from "../cluster.js";
import { test } from "./model.js";

const OBSTACLES: Action[] = [
  { crash: { replica: 4 } },
  { pause: { replica: 4 } },
  { cut: { from: 2, to: 4 } },
  { clog: { from: 2, to: 4 } },
  { leave: { client: 1 } },
];

for (const obstacle of OBSTACLES) {
  test(`after ${JSON.stringify(obstacle)}, only a delivered message is said to arrive`, ({
    lab,
  }) => {
    lab.open("first-election", 500_000);
    const world = lab.simulation;
    lab.tellLeader();
    lab.submit({ put: { key: "x", value: "1" } });
    // The put's copies are in flight.
    lab.goTo(515_000);
    lab.apply(obstacle);
    let stopped = 0;
    while (world.nowUs < 600_000) {
      const text = nextEventText(world);
      const isDelivery = world.nextDue(Infinity) === Due.Delivery;
      const due = isDelivery && findMessage(world.messages(), world.dueSubject() ?? 0);
      lab.controller.steps.forwards("event");
      if (!due) {
        continue;
      }
      const message = messageText(due);
      const [cause] = world
        .recent(world.nowUs)
        .flatMap(({ what }) =>
          "message_lost" in what && what.message_lost.message === due.id
            ? lossCauses()[what.message_lost.cause]
            : [],
        );
      const waits = findMessage(world.messages(), due.id) !== undefined;
      const waiting = "clog" in obstacle ? words.message_waits_in_clog : words.message_waits;
      expect(text).toBe(
        cause
          ? say(words.message_lost_because, { message, cause })
          : say(waits ? waiting : words.message_arrives, { message }),
      );
      stopped += cause || waits ? 1 : 0;
    }
    expect(stopped).toBeGreaterThan(0);
  });
}
