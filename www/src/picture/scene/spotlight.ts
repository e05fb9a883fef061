/** Decides which things on the stage a step is about. */
import type { MessageKind, Notice, StepSubject } from "../../../pkg/raftarium.js";
import { PERSON } from "../../base/wasm/person.js";
import { endOf, type Link } from "./scene.js";

/**
 * A lost message is shown for this long after its loss, in virtual time. If the run has paused at
 * the lesson step and no matching message is in flight, this time is measured back from the latest
 * matching loss instead of from the current time.
 */
export const JUST_US = 60_000;

/** A message that was lost on its way. */
export interface Loss extends Link {
  readonly id: number;
  readonly kind: MessageKind;
  readonly atUs: number;
  /** The fraction of its route that the message had travelled. */
  readonly share: number;
}

export class Spotlight {
  readonly about: readonly StepSubject[];
  /**
   * The strength of the highlight. It is 0 while time runs to the step's moment, and rises to 1
   * shortly after time pauses there.
   */
  readonly strength: number;

  constructor(about: readonly StepSubject[] = [], strength = 0) {
    this.about = about;
    this.strength = about.length > 0 ? strength : 0;
  }

  /** True if the step names the replica or the client itself. Clients have negative numbers. */
  names(end: number): boolean {
    return this.about.some((subject) =>
      subject === "client" ? end === -PERSON : "replica" in subject && subject.replica === end,
    );
  }

  /**
   * Returns the log indices of the entries that the lesson step names, in the given replica's log
   * or by default in all logs.
   */
  cells(replica?: number): number[] {
    return this.about.flatMap((subject) =>
      subject !== "client" &&
      "cell" in subject &&
      subject.cell.replica === (replica ?? subject.cell.replica)
        ? [subject.cell.index]
        : [],
    );
  }

  /** True if the step is about the messages on this link. */
  lights(link: Link): boolean {
    return this.about.some((subject) => isOn(subject, link));
  }

  /**
   * Returns the recently lost messages that the step is about: the latest one on each link. A
   * heartbeat is chosen only if no other kind of message was lost there.
   */
  losses(recent: readonly Notice[], flight: readonly Link[], nowUs: number): Loss[] {
    if (this.about.length === 0) {
      return [];
    }
    const all = recent.flatMap(lossIn).filter(({ atUs }) => atUs <= nowUs);
    const shown = new Map<string, Loss>();
    for (const subject of this.about) {
      // A message in flight takes the place of earlier losses on its link.
      const isFree = (loss: Loss) =>
        !flight.some(({ from, to }) => from === loss.from && to === loss.to);
      const lost = all.filter((loss) => isOn(subject, loss) && isFree(loss));
      // If no matching message is in flight at the step's moment, the step refers to the latest
      // loss.
      const waits = this.strength > 0 && !flight.some((message) => isOn(subject, message));
      const sinceUs = (waits ? (lost.at(-1)?.atUs ?? nowUs) : nowUs) - JUST_US;
      for (const loss of lost.filter(({ atUs }) => atUs >= sinceUs)) {
        const link = `${loss.from} ${loss.to}`;
        if (loss.kind !== "heartbeat" || (shown.get(link)?.kind ?? "heartbeat") === "heartbeat") {
          shown.set(link, loss);
        }
      }
    }
    return [...shown.values()];
  }
}

/** True if the subject refers to the messages on this link. */
export function isOn(subject: StepSubject, link: Link): boolean {
  if (subject === "client" || !("message" in subject)) {
    return false;
  }
  const { from = link.from, to = link.to } = subject.message;
  return endNamed(from) === link.from && endNamed(to) === link.to;
}

/** True if the subject refers to messages from or to the user's client. */
export function isClientMessage(subject: StepSubject): boolean {
  return (
    subject !== "client" &&
    "message" in subject &&
    Object.values(subject.message).includes("client")
  );
}

/** Returns the loss that a notice reports, in a list that is empty for other notices. */
export function lossIn({ what, at_us: atUs }: Notice): Loss[] {
  if (!("message_lost" in what)) {
    return [];
  }
  const { message: id, from, to, kind, way_ppm: ppm } = what.message_lost;
  return [{ id, from: endOf(from), to: endOf(to), kind, atUs, share: ppm / 1e6 }];
}

function endNamed(party: number | "client"): number {
  return party === "client" ? -PERSON : party;
}
