/** Says which things on the stage a task lets the learner act on. */
import words from "../../../../../src/text/en/guide.json" with { type: "json" };
import { joined, say } from "../../../base/text/say.js";
import type { Step } from "../guide-state.js";

/** The actions and groups of actions that each kind of thing offers. */
const THINGS = [
  {
    name: "a_replica",
    actions: [
      "crash",
      "restart",
      "pause",
      "resume",
      "isolate",
      "rejoin",
      "time_out",
      "transfer_leadership",
      "change_membership",
      "take_snapshot",
      "jump_clock",
      "stall_clock",
      "corrupt",
      "format",
      "forget_vote",
      "lose_entries",
      "timers",
      "members",
      "links",
      "clocks",
    ],
  },
  { name: "a_link", actions: ["cut", "heal", "hold_next", "links"] },
  { name: "a_message", actions: ["drop", "duplicate", "deliver", "hold", "release"] },
  { name: "a_client", actions: ["leave", "return", "mislead"] },
] as const;

export function meansText({ may, task }: Step): string {
  const things = THINGS.filter(({ actions }) => actions.some((action) => may.includes(action))).map(
    ({ name }) => words[name],
  );
  if (task?.offers.length) {
    return things.length > 0
      ? say(words.buttons_or_things, { things: joined("or", things) })
      : words.use_buttons;
  }
  return things.length > 0 ? say(words.select_things, { things: joined("or", things) }) : "";
}
