/** Adds to a scene what only lessons draw: read indexes, the times of reads, leases, and the contents of snapshots. */
import type { Pane } from "../../../../pkg/raftarium.js";
import { currentLanguage } from "../../../base/text/language.js";
import type { DetailCache } from "../../../model/world/detail-cache.js";
import type { Frame } from "../../../model/world/frame.js";
import type { Message, Scene } from "../../../picture/scene/scene.js";
import { leaseHistory, leasesAt } from "./leases.js";
import { readIndexIn, readTimesIn } from "./reads.js";
import { snapshotsIn } from "./snapshots.js";

/** Entries take this much virtual time to fold. Lessons play it in about a second. */
const FOLDING_US = 18_000;
/** Leases are measured this far ahead, so that a promise has its end. A frame waits for it, so the run must be short. */
const LEASES = { aheadUs: 2_000_000, eventsMax: 20_000 };

export interface Moment {
  readonly show: readonly Pane[];
  /** The number of actions so far. Each changes the run's future. */
  readonly actions: number;
  readonly isMoving: boolean;
}

export function withSubjects(
  scene: Scene,
  frame: Pick<Frame, "view" | "nowUs">,
  details: DetailCache,
  { show, actions, isMoving }: Moment,
): Scene {
  const { view, nowUs } = frame;
  const untilUs = (Math.ceil(nowUs / LEASES.aheadUs) + 1) * LEASES.aheadUs;
  const history =
    show.includes("leases") && view.events <= LEASES.eventsMax
      ? details.kept("leases", `${actions} ${untilUs} ${currentLanguage().code}`, (world) =>
          leaseHistory(world.recording(), untilUs),
        )
      : undefined;
  const indices = view.replicas.map(({ snapshot_index }) => snapshot_index);
  const snapshots = details
    .kept("snapshots", indices.join(), (world) => snapshotsIn(world, view))
    .map(
      (snapshot) =>
        snapshot && {
          ...snapshot,
          folded:
            isMoving && snapshot.takenUs !== undefined
              ? Math.min(1, (nowUs - snapshot.takenUs) / FOLDING_US)
              : 1,
        },
    );
  const carrying = (message: Message): Message => {
    const values = message.kind === "install_snapshot" && snapshots[message.from - 1]?.values;
    return values && message.speech && !message.isLost
      ? { ...message, speech: { lines: [...message.speech.lines, values] } }
      : message;
  };
  return {
    ...scene,
    replicas: scene.replicas.map((replica, at) => ({ ...replica, snapshot: snapshots[at] })),
    messages: scene.messages.map(carrying),
    readIndex: show.includes("read_index")
      ? details.derived("read index", view, readIndexIn)
      : undefined,
    readTimes: show.includes("read_times")
      ? details.derived("read times", view, readTimesIn)
      : undefined,
    leases: history && leasesAt(history, nowUs),
  };
}
