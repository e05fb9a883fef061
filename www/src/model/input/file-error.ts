/** Takes away the error of a file that the reader has chosen, because it covers every later sentence. */
import type { Store } from "../state/store.js";

/** Closes the displayed failure when the reader acts, plays or seeks, or when the status line has news. */
export function closeAtNextAction(store: Store): void {
  const leave = store.observe({
    called(by) {
      if (by === "person") {
        store.closeFailure();
      }
    },
    moved: () => store.closeFailure(),
    stateChanged(before, after) {
      const hasStarted = after.playing && !before.playing;
      const hasNews = after.statusLine !== undefined && after.statusLine !== before.statusLine;
      if (after.failure === undefined || !after.unopened) {
        leave();
      } else if (hasStarted || hasNews) {
        store.closeFailure();
      }
    },
  });
}
