/** Describes the next event in a sentence, for a user who steps through events. */
import words from "../../../../../src/text/en/happenings.json" with { type: "json" };
import timeline from "../../../../../src/text/en/timeline.json" with { type: "json" };
import type { Action, Simulation } from "../../../../pkg/raftarium.js";
import { Due } from "../../../../pkg/raftarium.js";
import { findMessage } from "../../wasm/in-flight.js";
import { actionText } from "../actions.js";
import { messageText } from "../messages.js";
import { replicaName, sentence } from "../names.js";
import { say } from "../say.js";

export function nextEventText(simulation: Simulation): string {
  const dueUs = simulation.dueAt();
  if (dueUs === undefined) {
    return words.nothing_more;
  }
  const subject = simulation.dueSubject() ?? 0;
  switch (simulation.nextDue(dueUs)) {
    case Due.Tick:
      return sentence(say(timeline.clock_ticks, { replica: replicaName(subject) }));
    case Due.Delivery: {
      const message = findMessage(simulation.messages(), subject);
      return message
        ? say(words.message_arrives, { message: messageText(message) })
        : words.some_message_arrives;
    }
    case Due.Other: {
      const action = simulation.dueAction();
      return action ? dueText(action, simulation) : words.nothing_more;
    }
    case Due.None:
      return words.stopped;
  }
}

/** Describes a due action that the simulator or the scenario has scheduled. */
function dueText(action: Action, simulation: Simulation): string {
  if (typeof action === "object" && "drop" in action) {
    const message = findMessage(simulation.messages(), action.drop.message);
    return message
      ? say(words.message_lost, { message: messageText(message) })
      : words.some_message_lost;
  }
  return actionText(action);
}
