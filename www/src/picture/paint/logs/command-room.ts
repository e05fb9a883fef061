/** Measures the room that the commands at an index need, in each form that `cells.ts` can give them. */
import { notationText } from "../../../base/text/notation.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Entry, Replica } from "../../scene/scene.js";
import { clamp, type LogsPlan } from "../layout.js";
import {
  brokenCommand,
  commandHeight,
  SHORT_COMMAND,
  STACKED_HEIGHT,
  TERM_PADDING,
  TWO_LINES,
} from "./cells.js";
import type { CommandPitches } from "./pitches.js";

/** The least room for a command, and the room for one that is not measured. */
const COMMAND = { least: 22, unknown: 48 };
/** The good size of a command's letters, in a table that is at least `from` wide. */
const GOOD = { size: 14, from: 440 };
/** While entries compete for room, a key and a whole command get at most these widths. */
const MOST = { key: 66, command: 78 };
/** The least pitch narrows the letters by this factor. A cell may narrow them more, which leaves room for wide gaps. */
const SQUEEZE = 1.1;
/** The room around a command, with the gap between two cells. */
const PADDING = 6;

/** Returns a function that measures the column of an index, or `undefined` if the logs have no commands. */
export function commandRuler(
  brush: Brush,
  { area, cellHeight }: LogsPlan,
  replicas: readonly Replica[],
  termWidth: number,
): ((index: number) => CommandPitches) | undefined {
  const logs = replicas.flatMap(({ log }) => log ?? []);
  const isCopied = logs.every(({ entries }) => entries);
  const hasCommands = logs.some(({ entries }) => entries?.some(({ command }) => command));
  if (isCopied && !hasCommands) {
    return undefined;
  }
  const around = PADDING + (cellHeight < STACKED_HEIGHT ? termWidth + TERM_PADDING : 0);
  const growth = area.w >= GOOD.from ? GOOD.size / TEXT_MIN : 1;
  const hasTwoLines = commandHeight(cellHeight) >= TWO_LINES;
  const widthsOf = ({ command = "", isConfiguration }: Entry): CommandPitches => {
    // A configuration has shorter forms of its own.
    if (isConfiguration) {
      return alike(COMMAND.unknown);
    }
    const line = brush.font("center", command === "no-op" ? 400 : 700).width(notationText(command));
    const [key = command, value = ""] = brokenCommand(brush, command) ?? [];
    const broken = hasTwoLines && value ? Math.max(brush.width(key), brush.width(value)) : line;
    const whole = Math.min(broken, MOST.command);
    const keyWidth = brush.width(hasTwoLines ? key : `${key}…`);
    const least = Math.min(whole, clamp(SHORT_COMMAND, keyWidth, MOST.key)) / SQUEEZE;
    return { least, whole, good: growth * whole, full: growth * broken, line: growth * line };
  };
  return (index) => {
    const entries = logs.flatMap(
      ({ last, entries = [] }) => entries[index - 1 - last + entries.length] ?? [],
    );
    const widths = isCopied
      ? [alike(COMMAND.least), ...entries.map(widthsOf)]
      : [alike(COMMAND.unknown)];
    const pitch = (form: keyof CommandPitches) =>
      around + Math.ceil(Math.max(...widths.map((width) => width[form])));
    return {
      least: pitch("least"),
      whole: pitch("whole"),
      good: pitch("good"),
      full: pitch("full"),
      line: pitch("line"),
    };
  };
}

function alike(width: number): CommandPitches {
  return { least: width, whole: width, good: width, full: width, line: width };
}
