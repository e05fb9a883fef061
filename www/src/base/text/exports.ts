/** The formats in which part of a run can be exported, each with its purpose and file name. */
import words from "../../../../src/text/en/exports.json" with { type: "json" };
import type { ExportFormat } from "../../../pkg/raftarium.js";
import { say } from "./say.js";

/** Describes an export format. `about` explains its purpose, and `type` is its media type. */
function format(title: string, about: string, ending: string, type = "text/plain") {
  return { title, about, type, file: (seed: number) => `raftarium-seed-${seed}.${ending}` };
}

const SHIVIZ = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)";

export const exportFormats = (): Record<ExportFormat, ReturnType<typeof format>> => ({
  svg: format(words.svg, words.svg_about, "svg", "image/svg+xml"),
  svg_dark: format(words.svg_dark, words.svg_dark_about, "dark.svg", "image/svg+xml"),
  mermaid: format(words.mermaid, words.mermaid_about, "mmd"),
  chrome: format(words.chrome, words.chrome_about, "trace.json", "application/json"),
  shiviz: format(words.shiviz, say(words.shiviz_about, { expression: SHIVIZ }), "shiviz.log"),
  jsonl: format(words.jsonl, words.jsonl_about, "jsonl", "application/jsonl"),
  // A TLA+ module must have the name of its file.
  tla: { ...format(words.tla, words.tla_about, "tla"), file: () => "RaftariumTrace.tla" },
  history: format(words.history, words.history_about, "history.jsonl", "application/jsonl"),
});
