/** The names of the shipped scenarios in the menu. */
import labels from "../../../../src/text/en/scenario-labels.json" with { type: "json" };
import type { ShippedTitle } from "../../../pkg/raftarium.js";
import { translated } from "../../base/text/say.js";

/** Returns the scenario's subject in Raft's terms. Its title may not name it, and cannot change, because links rely on it. */
export function scenarioLabel({ name, title }: ShippedTitle): string {
  const byName: Readonly<Record<string, string>> = labels;
  return byName[name] ?? translated(title);
}
