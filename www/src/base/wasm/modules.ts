/**
 * The compiled WebAssembly modules. Here the complete core does every job. The site and
 * `raftarium-light.js` use `packaging/split/modules.ts` instead, which has a file for each.
 */
import { Lazy } from "../loading/lazy.js";
import { compile } from "./compile.js";
import { fetchCore } from "./wasm-source.js";

/** Plays clusters and lessons. */
export const PLAYER_MODULE = new Lazy(() => fetchCore().then(compile));
/** Performs and draws stories. */
export const STORIES_MODULE = PLAYER_MODULE;
/** Reads and answers tables of logs. */
export const TABLES_MODULE = PLAYER_MODULE;
/** Also has the instruments and the course's table. Each worker makes its own instance. */
export const TOOLS_MODULE = PLAYER_MODULE;
