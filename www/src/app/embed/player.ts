/** The script of `player.html`. */
import { noteEntry } from "./light.js";
import "./frame.js";

noteEntry(location.href, import.meta.url.replace(/.*\//, ""));
