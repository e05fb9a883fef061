/** The choices that decide how much of the simulator's state a scene holds. */
import type { ClientView, MessageDetail, MessageKind, Notice } from "../../../pkg/raftarium.js";
import type { InFlight } from "../../base/wasm/in-flight.js";
import type { StageParts } from "../../picture/paint/look.js";
import type { Message } from "../../picture/scene/scene.js";
import type { Spotlight } from "../../picture/scene/spotlight.js";

export interface SceneOptions extends SceneFilter {
  /** The parts that will be drawn. Details that only other parts need are not fetched. The default is everything. */
  readonly parts?: StageParts | undefined;
  /** The ratio of virtual time to wall time, by which flashes fade. Without it there are none. */
  readonly speed?: number | undefined;
  /** True if time runs too fast to read messages, or to follow each change of a store. */
  readonly isFast?: boolean | undefined;
  readonly isPlaying?: boolean;
  /** True to compare the stores key by key, once the discs cannot hold them. */
  readonly comparesStores?: boolean;
  /** True to mark the entries that were skipped as repeats, and the leader's next index during a repair. */
  readonly marksLogs?: boolean;
  /** The wall time, which limits how often the stores change in a fast or busy run. */
  readonly nowMs?: number;
  /** The replica that the reader inspects. */
  readonly watched?: number | undefined;
  /** The IDs of the messages that the reader points at or inspects. */
  readonly pointed?: readonly (number | undefined)[];
}

/** The details that a scene omits or adds, so that it suits an accompanying text. */
export interface SceneFilter {
  readonly hidesTimers?: boolean;
  readonly hidesTerms?: boolean;
  /** True to say which replicas lack a majority because of cut links. */
  readonly namesShortfalls?: boolean;
  /** True to omit what a leader knows of its followers, and unfinished writes unless the disks are drawn. */
  readonly hidesProgress?: boolean;
  /** True to omit the flashes of commits. */
  readonly hidesSuccess?: boolean;
  /** True if each replica has the standing that it believes in, instead of the newest. */
  readonly showsOwnStanding?: boolean;
  /** True if a store shows its newest write before applying it. */
  readonly showsPending?: boolean;
  /** The name on the card of the user's client. */
  readonly personName?: string;
  /** The messages that stay in the scene for a while after they are lost. */
  readonly spotlight?: Spotlight;
  /** The step of the narration that is shown. The messages for which steps wait get words. */
  readonly step?: number | undefined;
  /** `ending` is the notice with which the client's latest request ended. */
  showsClient?(client: ClientView, ending: Notice | undefined): boolean;
  showsMessage?(message: InFlight): boolean;
  /** True if a message that is lost at this share of its way gets no flash. */
  hidesLoss?(kind: MessageKind, share: number): boolean;
  /** Replaces the usual labels. It is called for every shown message, even a heartbeat. */
  wordsOf?(message: MessageDetail): Partial<Message>;
}

/** While terms are hidden, all look like the first, because a change of colour would mean nothing. */
export function termShown(term: number, hidesTerms = false): number {
  return hidesTerms ? Math.min(1, term) : term;
}
