/** The laboratory's instruments, which the attribute `instruments` gives to an element. */
import type { Controller } from "../../model/controller.js";
import type { Instruments } from "../../model/state/state.js";

/** Returns the instruments for one element. Their code is fetched when it is first needed. */
export function instrumentsFor(controller: Controller): Instruments {
  return {
    search(mode) {
      // The search starts from the moment of the click, however long its code takes to arrive.
      controller.pause();
      controller.selection.showTab("search");
      import("../../features/lab/search/raft-search.js").then(
        ({ huntOf }) => huntOf(controller).open(mode),
        // The tab shows why its code could not be loaded.
        () => undefined,
      );
    },
  };
}
