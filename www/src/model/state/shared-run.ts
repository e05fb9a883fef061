/** Keeps the run of the link that our own site has opened, so that its reader can always watch it again. */
import type { Intervention } from "../../../pkg/raftarium.js";
import type { WorldSource } from "../world/running-world.js";
import type { State } from "./state.js";

export interface SharedRun {
  readonly link: WorldSource;
  readonly actions: readonly Intervention[];
}

/** Returns the link of the shared run, if the shown branch would no longer play that run. */
export function linkToReopen({ sharedRun, run, branches }: State): WorldSource | undefined {
  if (!sharedRun) {
    return undefined;
  }
  const { link, actions } = sharedRun;
  const shown = run?.interventionsUntil(Infinity) ?? [];
  // A reader's action starts a branch, unless it only continues the run from its end.
  const compared = branches?.branches.length === 1 ? shown.slice(0, actions.length) : shown;
  return JSON.stringify(compared) === JSON.stringify(actions) ? undefined : link;
}
