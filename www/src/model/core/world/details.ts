/** Finds the outcome of a client's request among the notices. */
import type { Notice } from "../../../../pkg/raftarium.js";

/** Returns the latest notice with which a request of the client ended. */
export function endingIn(notices: readonly Notice[], client: number): Notice | undefined {
  return notices.findLast(
    ({ what }) =>
      ("answered" in what && what.answered.client === client) ||
      ("gave_up" in what && what.gave_up.client === client),
  );
}
