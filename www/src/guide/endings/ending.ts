/** Replays a part of a lesson to a moment, and keeps what the picture of its ending needs. */
import type { Lesson, ReplicaView } from "../../../pkg/raftarium.js";
import { goOn, inCopy } from "../../core/world/copies.js";
import { harmIn, isBroken } from "../../stage/harm/find.js";
import type { Harm } from "../../stage/harm/harm.js";
import type { Cell } from "../../stage/paint/logs/cells.js";
import { cellOf } from "../../stage/paint/logs/cells.js";
import { slotOf } from "../../stage/scene/simulated-replicas.js";
import { commandText, spaced } from "../../text/message-words.js";

export interface Ending {
  readonly replicas: readonly {
    readonly view: ReplicaView;
    readonly values: readonly string[];
    /** The replica's entry at `index`. */
    readonly cell: Cell | undefined;
  }[];
  /** The index of the entry that the harm is about. */
  readonly index: number | undefined;
  readonly harm: Harm | undefined;
  readonly isBroken: boolean;
  /** The puts that the learner was told are saved. */
  readonly saved: readonly string[];
}

const KEYS = 2;
const NOTICES = 200;

export function lastUs({ steps }: Lesson): number {
  return steps.at(-1)?.at_us ?? 0;
}

export function endingAt(part: Lesson, us: number, index?: number): Ending {
  return inCopy(part.recording, part.recording.seed, (world) => {
    goOn(world, Math.min(us, lastUs(part)));
    const view = world.view();
    const codes = index ? world.logWindow(index, 1) : [];
    return {
      replicas: view.replicas.map((replica, at) => {
        const { id, status, log } = replica;
        const entry = index && slotOf(codes[at] ?? 0, world.logCommands(id, index, 1)[0]);
        const commit = status === "crashed" ? world.commitAtCrash(id) : replica.commit_index;
        return {
          view: replica,
          values: world.store(replica.id, KEYS).map(({ key, value }) => `${key} = ${value}`),
          cell:
            index && typeof entry === "object"
              ? cellOf(entry, index, { last: log.last_index, commit })
              : undefined,
        };
      }),
      index,
      harm: harmIn(world, view),
      isBroken: isBroken(view),
      saved: world
        .journal(NOTICES)
        .flatMap(({ what }) =>
          "answered" in what && what.answered.answer === "written"
            ? [spaced(commandText(what.answered.operation))]
            : [],
        ),
    };
  });
}
