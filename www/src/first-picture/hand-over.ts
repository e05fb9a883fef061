import type { RaftCluster } from "../element/raft-cluster.js";
import { loadOwn } from "../face.js";
import { faceOf, opensFirstStep } from "../route.js";

/** Removes the first picture, which covers the page, as soon as the page under it has as much to show. */
export function handOver(cluster: RaftCluster): void {
  const picture = document.querySelector<HTMLElement>(".first-picture");
  if (!picture) {
    return;
  }
  const stopObserving = cluster.controller.observe({
    drawFrame: () => remove(),
    stateChanged: (_before, { guide, unavailable }) => {
      // The live text can come a frame before the live ring. Screen readers get only one of the two texts.
      picture.inert = guide !== undefined;
      if (unavailable !== undefined) {
        remove();
      }
    },
  });
  const remove = () => {
    stopObserving();
    picture.remove();
  };
  window.addEventListener("hashchange", remove, { once: true });
  if (faceOf(location) === "own") {
    void loadOwn().then(remove);
  } else if (!opensFirstStep(location)) {
    // The element has a placeholder of its own.
    remove();
  }
}
