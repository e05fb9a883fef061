/** The instance for the course's table, outside workers. See also `packaging/split/tools.ts`. */
export { CORE as TOOLS } from "./load.js";
