/** Finds where a replica lost the state that it lacks after a restart. */
import type { Lanes } from "../../../report/model/lanes.js";
import { logAt } from "../../../report/model/log.js";
import type { Blame } from "../../judge/plan.js";
import type { Exchange } from "../../trace/protocol.js";

type Timed = Exchange & { readonly us: number };

export interface Loss<Step> {
  /** The state was lost in the step that changed it, in a later save, or perhaps only in the restart. */
  readonly place: "change" | "save" | "restart";
  readonly step: Step;
  /** True if the disk clearly has the state, and not just an equal value. */
  readonly isOnDisk?: boolean;
}

/** `steps` are the replica's own, from the change that was lost up to the failure. */
export function lossIn<Step extends Timed>(
  steps: readonly Step[],
  lanes: Lanes,
  blame: Blame,
): Loss<Step> | undefined {
  const [change, restart] = [steps[0], steps.findLast(({ disk }) => disk !== undefined)];
  if (!change || !restart) {
    return undefined;
  }
  const save = steps.findLast(({ hasSaved, us }) => hasSaved && us < restart.us);
  if (save && mayHold(restart, lanes, blame)) {
    return {
      place: "restart",
      step: restart,
      isOnDisk:
        blame.field === "log" ||
        mayHold({ ...restart, disk: partsNamed(restart.disk, blame.field) }, lanes, blame),
    };
  }
  return save && save !== change
    ? { place: "save", step: save }
    : { place: "change", step: change };
}

/**
 * True if the disk has something that looks like the lost state. Its format is the user's own, so
 * this only keeps the blame from a save that may be correct.
 */
function mayHold({ node, us, disk }: Timed, lanes: Lanes, { field, index }: Blame): boolean {
  const [state, log] = [lanes.stateAt(node, us - 1), logAt(lanes, node, us - 1)];
  const snapshot = (log?.first ?? 1) - 1;
  if (field === "log") {
    const lost = index ?? log?.last ?? 0;
    const term = log?.at(lost)?.term;
    const isLog = (value: unknown): boolean => {
      const parts = partsOf(value);
      const isEntry = (part: unknown) =>
        partsOf(part).includes(term) || (Array.isArray(value) && part === term);
      return parts.slice(lost - snapshot - 1).some(isEntry) || parts.some(isLog);
    };
    return partsOf(disk).some(isLog);
  }
  const lost =
    field === "vote" ? lanes.name(state?.vote) : field === "term" ? state?.term : snapshot;
  // The terms in a list are those of entries.
  const has = (value: unknown): boolean =>
    value === lost || (!Array.isArray(value) && partsOf(value).some(has));
  return has(disk);
}

/** Returns the disk's JSON with only those values whose names contain a field's, as `votedFor` does. */
function partsNamed(disk: string | undefined, field: Blame["field"]): string {
  const named = (value: unknown): [string, unknown][] =>
    typeof value === "object" && value !== null && !Array.isArray(value)
      ? Object.entries(value).flatMap(([name, part]) =>
          field && name.toLowerCase().includes(field) ? [[name, part]] : named(part),
        )
      : [];
  return JSON.stringify(Object.fromEntries(named(JSON.parse(disk || "null"))));
}

/** Returns the items of a list or the values of an object, also if it is written as JSON. */
function partsOf(value: unknown): unknown[] {
  try {
    const parsed = typeof value === "string" ? JSON.parse(value) : value;
    return typeof parsed === "object" ? Object.values(parsed ?? {}) : [];
  } catch {
    return [];
  }
}
