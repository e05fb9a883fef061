/** The categories by which the list of events can be filtered. */
import words from "../../../../../src/text/en/happenings.json" with { type: "json" };
import { HappeningKind } from "../../../../pkg/raftarium.js";

/** The display name of each category. */
export const sortNames = () =>
  ({
    messages: words.sort_messages,
    elections: words.sort_elections,
    log: words.sort_log,
    clients: words.sort_clients,
    outside: words.sort_outside,
  }) as const;
export type Sort = keyof ReturnType<typeof sortNames>;

/** Returns the category of a kind of event. The core must be loaded. */
export function sortOf(kind: HappeningKind): Sort {
  switch (kind) {
    case HappeningKind.Sent:
    case HappeningKind.Received:
    case HappeningKind.Lost:
      return "messages";
    case HappeningKind.TimedOut:
    case HappeningKind.Decided:
    case HappeningKind.Became:
      return "elections";
    case HappeningKind.Appended:
    case HappeningKind.Truncated:
    case HappeningKind.Committed:
    case HappeningKind.Wrote:
    case HappeningKind.Applied:
    case HappeningKind.Restored:
    case HappeningKind.SnapshotTaken:
      return "log";
    case HappeningKind.ReadServed:
    case HappeningKind.Asked:
    case HappeningKind.Told:
    case HappeningKind.GaveUp:
    case HappeningKind.SessionRenewed:
      return "clients";
    case HappeningKind.Started:
    case HappeningKind.Crashed:
    case HappeningKind.Paused:
    case HappeningKind.Resumed:
    case HappeningKind.Done:
    case HappeningKind.Noted:
      return "outside";
  }
}
