/** Keeps the list “Explained so far” across a reload. The address restores the run, but not what the narrator has said. */
import { acrossReload } from "../../cluster/ui/across-reload.js";
import { type Told, withTold } from "../../model/narrator/told.js";
import type { RaftCluster } from "../element/raft-cluster.js";
import { VERSION } from "../element/version.js";

export function keepExplained(cluster: RaftCluster): void {
  const { controller } = cluster;
  const kept = acrossReload(`explained.${VERSION}`, () => ({
    link: location.hash,
    told: controller.state.told?.map(({ fact, events, atUs }) => ({ fact, events, atUs })),
  }));
  if (!kept?.told || kept.link !== location.hash) {
    return;
  }
  const earlier: Told[] = kept.told;
  // The narrator starts a new list when the link's run and branch open, so wait for the link's moment.
  const stopWatching = controller.observe({
    drawFrame() {
      if (!controller.state.seeking) {
        stopWatching();
        // The narrator may have repeated the sentence of that moment.
        const { told = [], unopened } = controller.state;
        if (!unopened) {
          controller.set({ told: told.reduce(withTold, earlier) });
        }
      }
    },
  });
}
