/** Questions about a run's changed rules. `view.flaws` lists only the flaws of all replicas. */
import type { RuleView, View } from "../../../pkg/raftarium.js";

/** The further rules of a scenario or a view. Both omit the field if there are none. */
export type Rules = readonly (string | Pick<RuleView, "name" | "replica">)[] | undefined;

/** Returns the bugs that are variants, or that only one replica has. */
export function furtherBugs({ rules }: View): RuleView[] {
  return rules?.filter(({ is_bug }) => is_bug) ?? [];
}

/** True if any replica breaks a rule on purpose now. */
export function hasBug(view: View): boolean {
  return view.flaws.length > 0 || furtherBugs(view).length > 0;
}

/** True if a replica votes by the lengths of the logs alone. */
export function comparesLengths(rules: Rules, id: number): boolean {
  return follows(rules, "longest-log-wins", id);
}

function follows(rules: Rules, wanted: string, id: number): boolean {
  return (rules ?? []).some((rule) => {
    const { name, replica = id } = typeof rule === "string" ? { name: rule, replica: id } : rule;
    return name === wanted && replica === id;
  });
}
