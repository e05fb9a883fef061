/** Formats the name and the term of a replica for the stage. */
import type { ReplicaView } from "../../../pkg/raftarium.js";
import type { Brush } from "../../canvas/brush.js";

/** A replica that may have its own name, as external replicas do. */
export interface Named extends ReplicaView {
  readonly name?: string | undefined;
  /** The name of the replica in `voted_for`. */
  readonly voteName?: string | undefined;
  /** True if the replica's term is 0 only because it is unknown. */
  readonly isTermUnknown?: boolean;
}

/** Returns the term as it is written on a replica: the number, or “?” if the term is unknown. */
export function termOf({ term, isTermUnknown }: Named): number | string {
  return isTermUnknown ? "?" : term;
}

/** Returns the replica's name. A custom name is shortened to fit `room` in the current font. */
export function nameOf(
  brush: Brush,
  { id, name }: Pick<Named, "id" | "name">,
  room: number,
  prefix = "R",
): string {
  return name === undefined ? `${prefix}${id}` : brush.fittedEnds(name, room);
}
