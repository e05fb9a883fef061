/** Finds the messages of a picture whose way a reader could not follow. */
import { boxAround, type Disc, gapBetween } from "../../src/picture/paint/layout.js";
import { badgePlaces } from "../../src/picture/paint/marks/badges.js";
import type { Plate } from "../../src/picture/paint/world/plates.js";
import { spotAt, spotOnTrack } from "../../src/picture/paint/world/tracks.js";
import { isIn, middleOf } from "./ink.js";
import type { Drawn } from "./pictures.js";

/** The places at which a track is examined, as shares of its length. */
const PARTS = Array.from({ length: 201 }, (_, step) => step / 200);
/** The distance from an arrow's tip to the middle of its head. */
const HEAD = 4;

/** Returns a sentence for each fault. */
export function untraceable(drawn: Drawn): string[] {
  const labelled = drawn.plates.filter(({ lines }) => lines.length > 0);
  return [
    ...labelled.flatMap((plate) => faultsOfLabel(plate, labelled, drawn)),
    ...drawn.plates.flatMap((plate) => faultsOfWay(plate, labelled, drawn)),
  ];
}

function faultsOfLabel(plate: Plate, labelled: readonly Plate[], { layout }: Drawn): string[] {
  const others = [...labelled.filter((other) => other !== plate), ...layout.replicas];
  const isOnTrack = PARTS.some((part) => isIn(spotAt(plate.track, part), boxAround(plate)));
  const faults = {
    "covers a label or a replica": others.some((other) => gapBetween(plate, other) < 0),
    "is beside its lane": !isOnTrack && layout.kind === "rows",
    "is tied to a hidden point": !isOnTrack && others.some((other) => hides(other, plate.spot)),
    "is tied to its track although it lies on it": isOnTrack && !isIn(plate.spot, boxAround(plate)),
  };
  return Object.entries(faults).flatMap(([fault, holds]) =>
    holds ? [`${nameOf(plate)} ${fault}`] : [],
  );
}

function faultsOfWay(plate: Plate, labelled: readonly Plate[], drawn: Drawn): string[] {
  const { track, tip } = plate;
  const { layout, texts, scene } = drawn;
  if (!tip) {
    return [];
  }
  const head = { x: tip.x - HEAD * Math.cos(tip.angle), y: tip.y - HEAD * Math.sin(tip.angle) };
  // A short link of a ring may have no room for both its label and its arrowhead.
  const faults = labelled
    .filter((label) => hides(label, head) && (layout.kind || label !== plate))
    .map((label) => `${nameOf(label)} hides the arrowhead of ${nameOf(plate)}`);
  if (!track.corners && badgePlaces(drawn).some((badge) => hides(badge, head))) {
    faults.push(`a badge hides the arrowhead of ${nameOf(plate)}`);
  }
  // The evidence of a harm takes the gutter on purpose.
  if (layout.kind !== "rows" || scene.harm) {
    return faults;
  }
  const way = PARTS.map((share) => spotOnTrack(track, share));
  const crossed = texts.filter(
    ({ box }) =>
      !labelled.some((label) => hides(label, middleOf(box))) &&
      way.some((point) => isIn(point, box)),
  );
  return [...faults, ...crossed.map(({ mark }) => `${nameOf(plate)} runs into “${mark.text}”`)];
}

function hides(thing: Disc, point: { x: number; y: number }): boolean {
  return gapBetween({ ...point, r: 0 }, thing) < 0;
}

function nameOf({ lines, message }: Plate): string {
  return `“${lines.join(" ") || message.kind}”`;
}
