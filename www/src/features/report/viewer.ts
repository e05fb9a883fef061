/** The script of a saved report: shows the run that is inside the file. */
import words from "../../../../src/text/en/browsers.json" with { type: "json" };
import { isTooOld } from "../../cluster/ui/browser.js";
import { RaftReport } from "./raft-report.js";
import { runIn } from "./run.js";
import { verdictOf } from "./verdict.js";

const main = document.querySelector("main");
try {
  if (isTooOld()) {
    throw new Error(words.too_old);
  }
  const run = runIn(document.getElementById("raftarium-run")?.textContent ?? "");
  if (!run) {
    throw new Error("This report has no run in it.");
  }
  RaftReport.define();
  main?.replaceChildren(Object.assign(new RaftReport(), { run, isSaved: true }));
  document.title = `${verdictOf(run).title} · Raftarium`;
} catch (error) {
  main?.querySelector("p")?.replaceChildren(error instanceof Error ? error.message : String(error));
}
