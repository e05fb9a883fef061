/** Replaces `src/base/wasm/tables.ts`. Tables use their own small module, unless the page already has the player. */
import init, {
  __wbg_reset_state,
  answerFigure,
  readFigure,
  writeFigure,
} from "../../pkg/tables.js";
import { Instance } from "../../src/base/wasm/instance.js";
import { CORE } from "../../src/base/wasm/load.js";
import { enterTables as enterPlayer, type Tables } from "../../src/base/wasm/tables.js";
import { TABLES_MODULE } from "./modules.js";

const TABLES = new Instance(TABLES_MODULE, init, __wbg_reset_state);

export function tablesInstance(): Instance {
  return CORE.value ? CORE : TABLES;
}

export function enterTables<T>(call: (tables: Tables) => T): T {
  return TABLES.value
    ? TABLES.enter(() => call({ answerFigure, readFigure, writeFigure }))
    : enterPlayer(call);
}
