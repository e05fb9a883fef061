/** What a replica is called on the stage. */
import type { ReplicaView } from "../../../pkg/raftarium.js";
import { fitEnds } from "./canvas-text.js";

/** Somebody else's replica has a name of its own. */
export interface Named extends ReplicaView {
  readonly name?: string;
}

/** A name of its own is cut short to `room`, in the font that is set. */
export function nameOf(
  ctx: CanvasRenderingContext2D,
  { id, name }: Named,
  room: number,
  prefix = "R",
): string {
  return name === undefined ? `${prefix}${id}` : fitEnds(ctx, name, room);
}
