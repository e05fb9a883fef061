/**
 * The entry point of the npm package. It registers the three tags in a browser.
 * On a server it can be imported, but does nothing.
 */
import "./stand-ins.js";
import "../element/included.js";
import { RaftLogs } from "../../features/authoring/logs/raft-logs.js";
import { RaftStory } from "../../features/authoring/story/raft-story.js";
import { RaftCluster } from "../element/raft-cluster.js";
import { watchPage } from "./host-page.js";

export type {
  Action,
  Answer,
  Notice,
  Operation,
  ReadMode,
  Recording,
  Scenario,
  Simulation,
  View,
} from "../../../pkg/raftarium.js";
export { CoreError, GaveUpError, NoWorldError } from "../../base/wasm/errors.js";
export type { RaftStepDetail } from "../../features/authoring/story/raft-story.js";
export type { Activity, By, CameOfIt, Did, Statement } from "../../model/state/activity.js";
export type { Failure, RaftClusterEventMap } from "../../model/state/events.js";
export type { DeleteAnswer, GetAnswer, PutAnswer } from "../element/answers.js";
export type { TestFile } from "../element/test-file.js";
export { RaftCluster, RaftLogs, RaftStory };

if (typeof customElements !== "undefined" && typeof document !== "undefined") {
  RaftCluster.define();
  RaftLogs.define();
  RaftStory.define();
  watchPage();
}
