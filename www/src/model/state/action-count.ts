import type { State } from "./state.js";

/** Returns the number of actions and requests on all branches, without those of the scenario. */
export function actionsIn({ branches }: State): number {
  return branches?.branches.reduce((sum, { interventions }) => sum + interventions, 0) ?? 0;
}
