/** Describes the next event in a sentence, for a user who steps through events. */
import words from "../../../../../src/text/en/happenings.json" with { type: "json" };
import timeline from "../../../../../src/text/en/timeline.json" with { type: "json" };
import type { Action, LossCause, Simulation, View } from "../../../../pkg/raftarium.js";
import { Due } from "../../../../pkg/raftarium.js";
import { findMessage, type InFlight } from "../../wasm/in-flight.js";
import { actionText } from "../actions.js";
import { messageText } from "../messages.js";
import { replicaName, sentence } from "../names.js";
import { say } from "../say.js";
import { lossCauses } from "./notices.js";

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
      return message ? deliveryText(message, simulation.view()) : words.some_message_arrives;
    }
    case Due.Other: {
      const action = simulation.dueAction();
      return action ? dueText(action, simulation) : words.nothing_more;
    }
    case Due.None:
      return words.stopped;
  }
}

/** Describes a message at the end of its link. The obstacles are checked in the simulator's order. */
function deliveryText(inFlight: InFlight, { cuts, clogs, replicas, clients }: View): string {
  const { from, to } = inFlight;
  const message = messageText(inFlight);
  const lost = (cause: LossCause) =>
    say(words.message_lost_because, { message, cause: lossCauses()[cause] });
  const isItsLink = (link: { from: number; to: number }) => link.from === from && link.to === to;
  const status = replicas.find(({ id }) => id === to)?.status;
  if (cuts.some(isItsLink)) {
    return lost("cut");
  }
  if (clogs.some(isItsLink)) {
    return say(words.message_waits_in_clog, { message });
  }
  if (status === "crashed") {
    return lost("dead");
  }
  if (clients.some(({ id, away }) => id === -to && away)) {
    return lost("away");
  }
  return say(status === "paused" ? words.message_waits : words.message_arrives, { message });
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
