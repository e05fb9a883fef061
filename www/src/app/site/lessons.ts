/** Downloads the guide when the visitor first turns to the lessons, and sets it up for our own site. */
import { loadFor } from "../../cluster/controls/later-code.js";
import { keepDraftsInTab } from "../../features/guide/exercise/across-reload.js";
import type { Haste } from "../../features/guide/guide.js";
import { GUIDE } from "../element/parts/groups.js";
import type { RaftCluster } from "../element/raft-cluster.js";
import { VERSION } from "../element/version.js";
import { PROGRESS_KEY } from "../route.js";
import { followChoice } from "./choices.js";

/** The element may also download the guide by itself, for a file with an exercise. */
export function prepareLessons({ controller }: RaftCluster): void {
  // A reload may bring another version, which the moves and the drafts no longer fit.
  const workKey = `raftarium.work.${VERSION}`;
  keepDraftsInTab(workKey);
  let haste: Haste = "normal";
  followChoice("pace", (value) => {
    haste = value as Haste;
    if (GUIDE.value) {
      controller.guide.haste = haste;
    }
  });
  GUIDE.afterRetry(() => {
    GUIDE.value?.addGuide(controller);
    const { guide } = controller;
    guide.haste = haste;
    guide.ownsPage = true;
    guide.homework.keepsInBrowser = true;
    guide.school.progress.keepInBrowser(PROGRESS_KEY);
    guide.school.work.keepInTab(workKey);
    guide.forgetting.includeOtherTabs();
    guide.school.hasOpening = true;
  });
}

/** Calls `use` at once if the guide is there, and otherwise after its download. A first run waits for that. */
export function withLessons({ controller }: RaftCluster, use: () => void): void {
  if (GUIDE.value) {
    use();
  } else {
    controller.session.waitFor(loadFor(controller, GUIDE).then(use));
  }
}
