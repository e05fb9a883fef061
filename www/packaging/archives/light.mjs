// `cargo xtask package` runs this script. It packs the light script and `player.html` with everything that they fetch.
//
//     node packaging/archives/light.mjs FOLDER ARCHIVE

import { argv } from "node:process";
import { LIGHT_SCRIPTS, PARTS } from "../split/plugin.mjs";
import { filesIn, writeZip } from "./zip.mjs";

const [folder = "", archive = ""] = argv.slice(2);
const names = [...LIGHT_SCRIPTS, "player.html", PARTS];
writeZip(
  archive,
  filesIn(folder).filter(([path]) => names.includes(path.split("/")[0] ?? "")),
);
