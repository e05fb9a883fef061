// `cargo xtask build --only script` runs this script. It builds `raftarium.js` into `dist`.

import { standaloneScript } from "./script.mjs";

await standaloneScript("dist");
