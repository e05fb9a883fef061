/** Replaces `src/base/wasm/tools.ts` where the page runs the player, which lacks the tools. */
import init, { __wbg_reset_state } from "../../pkg/raftarium.js";
import { Instance } from "../../src/base/wasm/instance.js";
import { TOOLS_MODULE } from "./modules.js";

export const TOOLS = new Instance(TOOLS_MODULE, init, __wbg_reset_state);
