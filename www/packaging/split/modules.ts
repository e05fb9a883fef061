/** Replaces `src/base/wasm/modules.ts` in the builds that load only what a page uses. */
import { fetchFile } from "../../src/base/loading/address.js";
import { Lazy } from "../../src/base/loading/lazy.js";
import { compile } from "../../src/base/wasm/compile.js";

const moduleAt = (url: URL) => new Lazy(() => fetchFile(url).then(compile));

export const PLAYER_MODULE = moduleAt(new URL("../../pkg/player_bg.wasm", import.meta.url));
export const STORIES_MODULE = moduleAt(new URL("../../pkg/stories_bg.wasm", import.meta.url));
export const TABLES_MODULE = moduleAt(new URL("../../pkg/tables_bg.wasm", import.meta.url));
export const TOOLS_MODULE = moduleAt(new URL("../../pkg/raftarium_bg.wasm", import.meta.url));
