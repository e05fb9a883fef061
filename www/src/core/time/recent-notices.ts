/**
 * What has happened in the last while: what flashes up on the stage is made from this and the virtual
 * clock alone. In play it grows by what each frame tells; after a jump the core is asked.
 */
import type { Notice, SeekProgress, Simulation } from "../../../pkg/raftarium.js";
import { FREQUENT_US_MAX, isRare, RARE_US_MAX } from "./flash-kinds.js";

/** Of the journal this many notices are searched for rare ones. */
const JOURNAL_MAX = 200;

/** With what has just happened, and without what is too long ago. The same array if nothing changes. */
export function withRecent(known: readonly Notice[], notices: readonly Notice[], nowUs: number) {
  const isRecent = (notice: Notice) =>
    nowUs - notice.at_us < (isRare(notice) ? RARE_US_MAX : FREQUENT_US_MAX);
  const [oldest] = known;
  const changes = notices.length > 0 || (oldest && !isRecent(oldest));
  return changes ? [...known, ...notices].filter(isRecent) : known;
}

/** Rare notices flash for longer. The journal has them, and is asked only at the end of the way. */
export function recentAfterJump(world: Simulation, { now, done }: SeekProgress): Notice[] {
  const fromUs = Math.max(0, now.at_us - FREQUENT_US_MAX);
  const recent = world.recent(fromUs);
  const journal = done ? world.journal(JOURNAL_MAX) : [];
  const earlier = journal.filter((it) => isRare(it) && it.at_us < (recent[0]?.at_us ?? fromUs));
  return [...earlier, ...recent];
}
