/** Gives the room of the newcomer's welcome to the picture, at the first request or fault. */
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
