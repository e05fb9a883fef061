/** Single steps forwards and back. Each step names its event in the status line. */
import failures from "../../../../src/text/en/failures.json" with { type: "json" };
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { Due, type Notice } from "../../../pkg/raftarium.js";
import { withNotices } from "../../text/events/journal.js";
import { nextEventText } from "../../text/events/next-event.js";
import type { Controller } from "../controller.js";
import type { RunningWorld } from "../world/running-world.js";

/** After this many consecutive ticks, a step over ticks assumes that no other event will occur. */
const TICKS_MAX = 100_000;
/** The number of recent notices that are searched for those of the latest event. */
const NOTICES_MAX = 64;

export function stepForwards(controller: Controller, { overTicks }: { overTicks: boolean }): void {
  controller.pause();
  controller.withWorld((run) => {
    for (let ticks = 0; ticks < TICKS_MAX; ticks += 1) {
      const due = run.enter(nextEventText);
      const kind = controller.loop?.step();
      if (kind === Due.None) {
        controller.say(due);
        return;
      }
      if (kind !== Due.Tick || !overTicks) {
        controller.say(eventText(run, due, latestNotices(run)), "forwards");
        return;
      }
    }
    controller.say(failures.only_ticks_left);
  });
}

export function stepBack(controller: Controller): void {
  controller.withWorld((run) => {
    const { events } = run.now;
    const notices = latestNotices(run);
    const describe = () => {
      // The seek may have been cancelled, or a host's listener may have gone elsewhere.
      if (run === controller.run && run.now.events === events - 1) {
        controller.say(eventText(run, run.look(nextEventText) ?? "", notices), "back");
      }
    };
    controller.goTo(Math.max(events - 1, 0));
    if (events === 0) {
      controller.say(words.nothing_to_undo);
    } else {
      afterSeek(controller, describe);
    }
  });
}

/** Calls `arrived` once no seek is in progress. In a long run, one step back takes several frames. */
function afterSeek(controller: Controller, arrived: () => void): void {
  if (!controller.state.seeking) {
    arrived();
    return;
  }
  const leave = controller.observe({
    drawFrame: () => {
      if (!controller.state.seeking) {
        leave();
        arrived();
      }
    },
  });
}

function latestNotices(run: RunningWorld): Notice[] {
  const { events } = run.now;
  return run.call("journal", NOTICES_MAX).filter(({ event }) => event === events);
}

/** Describes an event and its first notable effect. `due` is the sentence for the scheduled event. */
function eventText(run: RunningWorld, due: string, notices: readonly Notice[]): string {
  const lines = withNotices([], notices, run.scenario.timing?.tick_us);
  // An action from outside was not scheduled. The journal lists it before its effects.
  const isAction = notices.some(({ what }) => "done" in what);
  const cause = isAction ? lines[0]?.text : due;
  const effect = lines.slice(isAction ? 1 : 0).find(({ weight }) => weight > 0);
  return [cause, effect?.text].filter(Boolean).join(" ");
}
