/**
 * The entry point of `raftarium-light.js`. It registers the three tags, which download their own
 * code. If a page loads two of our scripts, the first one is used.
 */
import "./stand-ins.js";
import { isTooOld } from "../../cluster/ui/browser.js";
import { RaftLogs } from "../../features/authoring/logs/raft-logs.js";
import { RaftStory } from "../../features/authoring/story/raft-story.js";
import { RaftCluster } from "../element/raft-cluster.js";
import { watchPage } from "./host-page.js";

export { noteEntry } from "../../base/loading/entry.js";

const there = customElements.get("raft-cluster") as typeof RaftCluster | undefined;
if (!there) {
  RaftCluster.define();
  RaftLogs.define();
  RaftStory.define();
  watchPage();
} else if (!isTooOld()) {
  console.warn(
    `<raft-cluster> is already defined by Raftarium ${there.version}: the script of ${RaftCluster.version} is ignored.`,
  );
}
