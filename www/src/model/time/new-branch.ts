/** Says where the old future is, when an action in the past starts a new branch. */
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { joined } from "../../base/text/say.js";
import type { Uses } from "./modules.js";

export function announceNewBranches({ store, status }: Uses<"store" | "status">): void {
  store.observe({
    stateChanged({ branches: before }, { branches: after, panel, statusLine }) {
      const areHidden = store.state.hasExplain && panel === "closed";
      // “Undo” leaves an empty branch, and its reader has no use for the old future.
      const left = before?.branches.find(({ id }) => id === before.shown);
      const followsUndo = left?.parent !== undefined && left.interventions === 0;
      if (
        areHidden &&
        !followsUndo &&
        before &&
        after &&
        !before.branches.some(({ id }) => id === after.shown)
      ) {
        if (statusLine?.kind === "step_forwards") {
          status.show(joined("sentences", [statusLine.text, words.new_branch]), "step_forwards");
        } else {
          status.show(words.new_branch, "remark");
        }
      }
    },
  });
}
