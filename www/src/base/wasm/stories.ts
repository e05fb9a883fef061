/** The instance that performs and draws stories, with its functions. See also `packaging/split/stories.ts`. */
export * from "../../../pkg/raftarium.js";
export { CORE as STORY_CORE } from "./load.js";
