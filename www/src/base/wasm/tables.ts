/** Reads and answers tables of logs with the core. See also `packaging/split/tables.ts`. */
import { answerFigure, readFigure, writeFigure } from "../../../pkg/raftarium.js";
import { CORE } from "./load.js";

const functions = { answerFigure, readFigure, writeFigure };
export type Tables = typeof functions;

/** The instance that must be loaded before `enterTables` is called. */
export const TABLES = CORE;

export function enterTables<T>(call: (tables: Tables) => T): T {
  return CORE.enter(() => call(functions));
}
