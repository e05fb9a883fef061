/** Finds the outcome of a client's request among the notices. */
import type { Notice } from "../../../../pkg/raftarium.js";
import { RESERVED } from "../../../base/text/events/direct-puts.js";
import { PERSON } from "../../../base/wasm/person.js";

/** Returns the latest notice with which a request of the client ended. */
export function endingIn(notices: readonly Notice[], client: number): Notice | undefined {
  return notices.findLast(
    ({ what }) =>
      ("answered" in what && what.answered.client === client) ||
      ("gave_up" in what && what.gave_up.client === client),
  );
}

/** Returns the end of the user's latest request. A put that is handed directly to a replica ends when it is sent. */
export function ownEndingIn(notices: readonly Notice[]): Notice | undefined {
  return notices.findLast((notice) => directPutIn(notice) ?? endingIn([notice], PERSON));
}

export function directPutIn({
  what,
}: Notice): { client: number; key: string; value: string } | undefined {
  if (!("done" in what && "request" in what.done.action)) {
    return undefined;
  }
  const { client = PERSON, operation } = what.done.action.request;
  return client > RESERVED && "put" in operation ? { client, ...operation.put } : undefined;
}
