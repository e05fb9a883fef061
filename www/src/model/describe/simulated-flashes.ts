/**
 * Makes the flashes of a simulated scene. They depend only on virtual time, so they stay while the
 * cluster is paused, and reappear when the user returns to a moment. At higher speeds they last for
 * more virtual time, so that they are visible at any speed.
 */

import { endOf, type Flash } from "../../picture/scene/scene.js";
import { flashKind, lifeUs, STORY_US } from "../world/flash-kinds.js";
import type { Frame } from "../world/frame.js";
import { isBroken } from "./find-harm.js";
import type { SceneOptions } from "./options.js";

const FLASHES_MAX = 96;
/** With more commits than this, none flashes. Each lasts 0.7 s, so more would exceed three flashes per second. */
const COMMITS_MAX = 2;

export function flashesOf(
  { view, recent, nowUs }: Omit<Frame, "messages">,
  { speed, hidesSuccess, hidesLoss }: SceneOptions,
): Flash[] {
  if (speed === undefined) {
    return [];
  }
  const showsSuccess = !hidesSuccess && !isBroken(view);
  const commits: Flash[] = [];
  // Only the latest loss on each link is shown, so that losses don't pile up.
  const losses = new Map<string, Flash>();
  const committed = new Map<number, number>();
  for (const { at_us, what } of recent) {
    const kind = at_us > STORY_US ? flashKind(what) : undefined;
    // Without clocks, a flash belongs to its move alone.
    const spanUs = kind && (view.offers.clocks ? lifeUs(kind, speed) : 1);
    const age = spanUs && at_us <= nowUs ? (nowUs - at_us) / spanUs : 1;
    if ("committed" in what) {
      const { replica, commit_index: last } = what.committed;
      if (age < 1 && showsSuccess) {
        commits.push({
          kind: "committed",
          age,
          replica,
          first: Math.min(last, (committed.get(replica) ?? last) + 1),
          last,
        });
      }
      committed.set(replica, last);
    }
    if (age < 1 && "message_lost" in what) {
      const lost = what.message_lost;
      const [from, to, share] = [endOf(lost.from), endOf(lost.to), lost.way_ppm / 1e6];
      // A cut's own mark shows where its messages end.
      if (lost.cause !== "cut" && !hidesLoss?.(lost.kind, share)) {
        losses.set(`${from} ${to}`, { kind: "lost", age, from, to, share });
      }
    }
  }
  return [...losses.values(), ...(commits.length > COMMITS_MAX ? [] : commits)].slice(-FLASHES_MAX);
}
