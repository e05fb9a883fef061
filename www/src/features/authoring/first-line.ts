/**
 * Finds the options in a block's first line, before wasm has loaded. Most generators drop the words after a fence's
 * language, so the options are a comment such as `# answers range=2-4`.
 *
 * The core's reading in `src/extras/figures/tables/first_line.rs` counts, and only the core reads the values. Both readers are tested
 * with `tests/commands_and_files/notes/first-lines.json`.
 */

const FLAGS = ["answers", "editable", "quiz", "stops"];
const WITH_VALUE = [
  "hide",
  "id",
  "lang",
  "layout",
  "print",
  "range",
  "step",
  "theme",
  "view",
  "width",
];
const HIDDEN_PARTS = ["commits", "legend", "store", "voters"];

/** Returns the options as a tag's attributes. A line that has any other word is only a comment. */
export function attributesIn(text: string): Map<string, string> {
  const comment = /^\s*#([^\n]*)/.exec(text)?.[1] ?? "";
  const attributes = new Map<string, string>();
  let previous = "";
  for (const word of comment.match(/[^\s,]+/g) ?? []) {
    // Commas separate options, but the `store` of `hide=legend,store` continues a list.
    if (previous === "hide" && HIDDEN_PARTS.includes(unquoted(word))) {
      attributes.set("hide", `${attributes.get("hide")},${unquoted(word)}`);
      continue;
    }
    const [name = ""] = word.split("=");
    const value = word.slice(name.length + 1);
    if (!(value ? WITH_VALUE : FLAGS).includes(name)) {
      return new Map();
    }
    attributes.set(name, unquoted(value));
    previous = name;
  }
  return attributes;
}

function unquoted(text: string): string {
  return text.replaceAll(/^"+|"+$/g, "");
}
