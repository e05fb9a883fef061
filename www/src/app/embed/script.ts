/** The entry point of `raftarium.js`, a classic script that contains all code, and the core. */
import "./stand-ins.js";
import "../element/included.js";
import "./light.js";
