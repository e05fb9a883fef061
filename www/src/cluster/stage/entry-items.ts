/** Lists the visible log entries row by row, for keyboard navigation and screen readers. */
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import type { View } from "../../../pkg/raftarium.js";
import { labelled, replicaNames } from "../../base/text/names.js";
import { notationText } from "../../base/text/notation.js";
import { say } from "../../base/text/say.js";
import type { DetailCache } from "../../model/world/detail-cache.js";
import type { LogGrid } from "../../picture/paint/logs/grid.js";
import type { SharedRow } from "../../picture/paint/logs/rows.js";
import type { Scene } from "../../picture/scene/scene.js";
import type { Item } from "./raft-stage-a11y.js";

/** The maximum number of entries that the keyboard steps through. */
const ENTRIES_MAX = 150;

export function entryItems(
  { rows, panes }: LogGrid,
  { replicas }: Scene,
  view: View,
  details: DetailCache,
): Item[] {
  const itemsOf = (row: SharedRow) =>
    panes.flatMap(({ first, count }) => {
      const all = details.logWindow(view, first, count);
      const cells = (id: number) => all.subarray((id - 1) * count, id * count);
      const commands = details.commands(row.head, first, cells(row.head));
      return [...cells(row.head)].flatMap((cell, at) => {
        const index = first + at;
        const having = row.ids.filter((id) => cells(id)[at] === cell).length;
        const knowing = row.ids.filter((id) => (replicas[id - 1]?.log?.commit ?? 0) >= index);
        const entry = entryLabel(row, index, Math.floor(cell / 2), having, knowing.length);
        const label = labelled(entry, notationText(commands[at] ?? ""));
        return cell > 0 ? [{ subject: { kind: "entry", replica: row.head, index }, label }] : [];
      }) satisfies Item[];
    });
  return rows.flatMap(itemsOf).slice(0, ENTRIES_MAX);
}

function entryLabel(
  { ids }: SharedRow,
  index: number,
  term: number,
  having: number,
  knowing: number,
): string {
  const entry = say(words.entry, { index, replicas: replicaNames(ids), term });
  if (ids.length === 1) {
    return knowing > 0 ? say(words.entry_committed, { entry }) : entry;
  }
  return say(words.entry_shared, { count: knowing, entry, having, replicas: ids.length });
}
