/** Describes the next event in a sentence, for a user who steps through events. */
import words from "../../../../../src/text/en/happenings.json" with { type: "json" };
import timeline from "../../../../../src/text/en/timeline.json" with { type: "json" };
import type { Action, LinkView, LossCause, Simulation, View } from "../../../../pkg/raftarium.js";
import { Due } from "../../../../pkg/raftarium.js";
import { findMessage, type InFlight, messageIdIn } from "../../wasm/in-flight.js";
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
function deliveryText(inFlight: InFlight, view: View): string {
  const isItsLink = ({ from, to }: LinkView) => from === inFlight.from && to === inFlight.to;
  if (view.cuts.some(isItsLink)) {
    return lossText(inFlight, "cut");
  }
  return view.clogs.some(isItsLink)
    ? say(words.message_waits_in_clog, { message: messageText(inFlight) })
    : arrivalText(inFlight, view);
}

/** Describes a message that has passed its link. The view may be from just before or just after the arrival. */
export function arrivalText(inFlight: InFlight, { replicas, clients }: View): string {
  const message = messageText(inFlight);
  const receiver = replicas.find(({ id }) => id === inFlight.to);
  if (receiver?.status === "crashed") {
    return lossText(inFlight, "dead");
  }
  if (receiver?.status === "paused") {
    return say(words.message_waits, { message });
  }
  if (clients.some(({ id, away }) => id === -inFlight.to && away)) {
    return lossText(inFlight, "away");
  }
  return say(words.message_arrives, { message });
}

function lossText(inFlight: InFlight, cause: LossCause): string {
  const message = messageText(inFlight);
  return say(words.message_lost_because, { message, cause: lossCauses()[cause] });
}

/** Describes a due action that the simulator or the scenario has scheduled. */
function dueText(action: Action, simulation: Simulation): string {
  if (typeof action === "object" && "drop" in action) {
    const message = findMessage(simulation.messages(), action.drop.message);
    return message
      ? say(words.message_lost, { message: messageText(message) })
      : words.some_message_lost;
  }
  const id = messageIdIn(action);
  const { shown } = simulation.branches();
  return actionText(
    action,
    undefined,
    id === undefined ? undefined : simulation.messageAt(shown, simulation.events, id),
  );
}
