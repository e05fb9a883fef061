/** The instance for the grader and the course's table, outside workers. See also `packaging/split/tools.ts`. */
export { ClassGrading } from "../../../pkg/raftarium.js";
export { CORE as TOOLS } from "./load.js";
