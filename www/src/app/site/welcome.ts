/** The room of the newcomer's welcome, which goes to the picture at the first request or fault. */
import { tagOf } from "../../base/wasm/match.js";
import type { RaftCluster } from "../element/raft-cluster.js";

/** Matches the actions of the side panel's sliders and switches, which must not move under the pointer. */
const SETTING = /^set_|_rule$/;

export function dismissWelcomeOnAction(cluster: RaftCluster): void {
  const { controller } = cluster;
  let hasCausedFault = false;
  const follow = () => {
    const { hasRequested, opened } = controller.state;
    // A menu on the stage would move with the picture.
    if ((hasRequested || hasCausedFault) && !opened) {
      stopObserving();
      document.body.classList.add("has-acted");
      // The address may already be written, and a reload must not bring the welcome back.
      history.replaceState({ ...history.state, isFirstVisit: false }, "");
    }
  };
  const stopObserving = controller.observe({ stateChanged: follow });
  cluster.addEventListener("raft-activity", ({ detail: { did, cameOfIt } }) => {
    if ("acted" in did && "done" in cameOfIt && !SETTING.test(tagOf(did.acted.action))) {
      hasCausedFault = true;
      follow();
    }
  });
}

/**
 * Marks a welcome whose reader has widened the spacing of text. The toolbar's buttons are then too wide
 * to have the welcome between them, and no media query reports that.
 */
export function followTextSpacing(): void {
  const link = document.querySelector(".welcome a");
  if (link) {
    const mark = () => {
      const isSpaced = Number.parseFloat(getComputedStyle(link).letterSpacing) > 0;
      link.parentElement?.classList.toggle("spaced", isSpaced);
    };
    // The mark changes the link's size, which an observer reports as an error within the same frame.
    new ResizeObserver(() => requestAnimationFrame(mark)).observe(link);
  }
}
