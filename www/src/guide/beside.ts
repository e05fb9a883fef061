/** Places a box beside a thing on the stage, where it covers the replicas least. */
import type { Subject } from "../core/subject.js";
import type { Disc } from "../stage/paint/layout.js";
import { gapBetween } from "../stage/paint/world/plates.js";
import type { RaftStage } from "../stage/raft-stage.js";

const GAP = 18;
const EDGE = 4;

/** Moves `box`, which must have the same offset parent as the stage. */
export function placeBeside(
  box: HTMLElement,
  stage: Pick<RaftStage, "placeOf" | "clientWidth" | "clientHeight" | "offsetLeft" | "offsetTop">,
  subject: Subject,
  replicas: readonly number[],
): void {
  const { clientWidth: width, clientHeight: height } = stage;
  box.style.setProperty("--_room", `${width - 2 * EDGE}px`);
  const own = stage.placeOf(subject) ?? { x: width / 2, y: height, r: 0 };
  const [halfWidth, r] = [box.offsetWidth / 2, box.offsetHeight / 2];
  const seats = [
    own,
    own,
    ...replicas.flatMap((id) => stage.placeOf({ kind: "replica", id }) ?? []),
  ];
  const outwards = own.x < width / 2 - 1 ? -1 : 1;
  const sides = [
    [outwards, 0],
    [-outwards, 0],
    [0, 1],
    [0, -1],
    [outwards, -0.6],
    [outwards, 0.6],
    [-outwards, -0.6],
    [-outwards, 0.6],
  ] as const;
  const places = sides.map(([across, down]) => ({
    x: Math.max(
      halfWidth + EDGE,
      Math.min(width - halfWidth - EDGE, own.x + across * (own.r + GAP + halfWidth)),
    ),
    y: Math.max(r + EDGE, Math.min(height - r - EDGE, own.y + down * (own.r + GAP + r))),
    r,
    halfWidth,
  }));
  const covered = (place: Disc) =>
    seats.reduce((sum, seat) => sum + Math.max(0, EDGE - gapBetween(place, seat)), 0);
  const { x, y } = places.reduce((best, next) => (covered(next) < covered(best) ? next : best));
  box.style.left = `${stage.offsetLeft + x - halfWidth}px`;
  box.style.top = `${stage.offsetTop + y - r}px`;
}
