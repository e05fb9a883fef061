/** Finds the function around a line. */
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { Text } from "@codemirror/state";

export interface LineRange {
  readonly first: number;
  readonly last: number;
}

/** Returns the lines of each function of several lines. An inner function follows the one around it. */
export function functionRanges(code: string): LineRange[] {
  const text = Text.of(code.split(/\r\n?|\n/));
  const ranges: LineRange[] = [];
  javascriptLanguage.parser.parse(text.toString()).iterate({
    enter({ name, node: { parent } }) {
      // A callback, such as the body of `forEach`, depends on the conditions of the code around it.
      if (name === "ParamList" && parent && parent.parent?.name !== "ArgList") {
        ranges.push({
          first: text.lineAt(parent.from).number,
          last: text.lineAt(parent.to).number,
        });
      }
    },
  });
  return ranges.filter(({ first, last }) => first < last);
}

/** Returns the innermost of these functions around a line, or else the line alone. */
export function enclosing(functions: readonly LineRange[], line: number): LineRange {
  return (
    functions.findLast(({ first, last }) => first <= line && line <= last) ?? {
      first: line,
      last: line,
    }
  );
}
