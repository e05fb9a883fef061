/**
 * Maintains the list of recent notices. The stage's flashes depend only on this list and the
 * virtual clock. During play each frame adds its notices, and after a seek the list is fetched from
 * the core.
 */
import type { Notice, SeekProgress, Simulation } from "../../../pkg/raftarium.js";
import { FREQUENT_US_MAX, isRare, RARE_US_MAX } from "./flash-kinds.js";
import type { Frame } from "./frame.js";
import type { RunningWorld } from "./running-world.js";

/** The number of journal notices that are searched for rare events. */
const JOURNAL_MAX = 200;

/**
 * Appends `notices` to the list `known`, and drops the notices that are too old at `nowUs` to be
 * shown as flashes. Returns `known` itself if nothing changes.
 */
export function withRecent(known: readonly Notice[], notices: readonly Notice[], nowUs: number) {
  const isRecent = (notice: Notice) =>
    nowUs - notice.at_us < (isRare(notice) ? RARE_US_MAX : FREQUENT_US_MAX);
  const [oldest] = known;
  const changes = notices.length > 0 || (oldest && !isRecent(oldest));
  // At the highest speeds, a rare notice may be old by the end of its own frame.
  const added = notices.filter((notice) => isRare(notice) || isRecent(notice));
  return changes ? [...known.filter(isRecent), ...added] : known;
}

/**
 * Rebuilds the list of recent notices after a seek. Rare events such as elections stay visible for
 * longer, so once the seek is done, older ones are added from the journal.
 */
export function recentAfterJump(
  world: Simulation,
  { now, done }: Pick<SeekProgress, "now" | "done">,
): Notice[] {
  const fromUs = Math.max(0, now.at_us - FREQUENT_US_MAX);
  const recent = world.recent(fromUs);
  const journal = done ? world.journal(JOURNAL_MAX) : [];
  const earlier = journal.filter((it) => isRare(it) && it.at_us < (recent[0]?.at_us ?? fromUs));
  return [...earlier, ...recent];
}

/** Returns the frame of a run's present moment, as if the run had jumped there. */
export function frameAfterJump(run: RunningWorld): Frame {
  return run.enter((world) => ({
    view: world.view(),
    messages: world.messages(),
    nowUs: world.nowUs,
    recent: recentAfterJump(world, { now: run.now, done: true }),
  }));
}
