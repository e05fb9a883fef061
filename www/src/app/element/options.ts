/** Parses the attributes `level` and `parts`, with which a host chooses what the element shows. */
import { LAYOUTS } from "../../model/state/state.js";

/**
 * The values of the `level` attribute, from the fewest controls to the most. Each level includes
 * the previous levels. The user can act on the cluster at every level.
 */
export const CONTROLS = ["none", "play", "steps", "all"] as const;
export type Controls = (typeof CONTROLS)[number];

/** The names of the parts that can be shown. `story` is the narration, and `narration` is the list of events. */
export const PARTS = [
  "ring",
  "logs",
  "stores",
  "story",
  "narration",
  "form",
  "network",
  "guide",
  "score",
] as const;
export type PartName = (typeof PARTS)[number];

/** The parts of the full laboratory, which are all parts except the guide and the score. */
export const LABORATORY: readonly PartName[] = [
  "ring",
  "logs",
  "stores",
  "story",
  "narration",
  "form",
  "network",
];
/** The parts that are drawn on the canvas. */
const STAGE: readonly PartName[] = ["ring", "logs", "stores"];
/** The parts that appear only with their kind of run, which needs them at every level. */
const OF_RUN: readonly PartName[] = ["network", "score"];

/** Parses the level of controls. Any unknown value means `all`. */
export function controlsIn(text: string | null | undefined): Controls {
  return CONTROLS.find((name) => name === text?.trim().toLowerCase()) ?? "all";
}

/**
 * Parses a list of part names, separated by spaces or commas. Ignores unknown names, which a later
 * version may know. If no name is known, returns the full laboratory for the level `all`, and only
 * the stage for other levels, each with the parts that a run may bring.
 */
export function partsIn(text: string | null | undefined, controls: Controls): Set<PartName> {
  const named = namedParts(text);
  return new Set(
    named.length > 0 ? named : [...(controls === "all" ? LABORATORY : STAGE), ...OF_RUN],
  );
}

/** Returns the parts that the host has written into `parts`. */
export function namedParts(text: string | null | undefined): PartName[] {
  const names = (text ?? "").toLowerCase().split(/[\s,]+/);
  return PARTS.filter((part) => names.includes(part));
}

/** True if the host has written a part of the side panel into `parts`, and so wants to show it. */
export function namesPanel(text: string | null | undefined): boolean {
  // At this level, the parts that apply by default include no panel.
  return hasPanel(partsIn(text, "none"));
}

/** True if any of the parts belongs to the side panel. */
export function hasPanel(parts: ReadonlySet<PartName>): boolean {
  return parts.has("story") || parts.has("narration");
}

/** True if any of the parts is drawn on the canvas. */
export function hasStage(parts: ReadonlySet<PartName>): boolean {
  return STAGE.some((part) => parts.has(part));
}

/** Reads the attribute `layout`. Returns `undefined` for an unknown name. */
export function layoutIn(text: string | null | undefined) {
  return LAYOUTS.find((name) => name === text?.trim().toLowerCase());
}
