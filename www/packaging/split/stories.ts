/** Replaces `src/base/wasm/stories.ts` where the page runs the player, which can't draw stories. */
import init, { __wbg_reset_state } from "../../pkg/stories.js";
import { Instance } from "../../src/base/wasm/instance.js";
import { STORIES_MODULE } from "./modules.js";

export * from "../../pkg/stories.js";
export const STORY_CORE = new Instance(STORIES_MODULE, init, __wbg_reset_state);
