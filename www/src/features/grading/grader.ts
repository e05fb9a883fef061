/** The grader's wasm module. The page checks an exercise with it, and a worker grades the class. */
import init, { __wbg_reset_state } from "../../../pkg/grader.js";
import { Lazy } from "../../base/loading/lazy.js";
import { compile } from "../../base/wasm/compile.js";
import { Instance } from "../../base/wasm/instance.js";
import { fetchModule } from "../../base/wasm/module-source.js";

export const GRADER_MODULE = new Lazy(() => fetchModule("grader").then(compile));
export const GRADER = new Instance(GRADER_MODULE, init, __wbg_reset_state);
