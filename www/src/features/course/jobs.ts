/**
 * The jobs that run a table of test files. The work is cut into slices, so that a table can be
 * stopped without losing its rows, and so that it can run in the page if no worker may start.
 */
import { CourseRun, CourseTable, type GradedRun } from "../../../pkg/raftarium.js";
import type { TableRequest, TableResult, TableState, TestRequest, TestState } from "./protocol.js";

/** The number of events simulated between two checks of the clock. They take a few milliseconds. */
const EVENTS = 2_000;

/** The environment in which the jobs run: a worker or the page. */
export interface TableHost {
  /** The duration of one slice of work, in milliseconds. */
  readonly sliceMs: number;
  /** Makes the core ready for the first call. */
  load(core: WebAssembly.Module): Promise<unknown>;
  /** Calls into the core. */
  enter<Result>(call: () => Result): Result;
}

export type TableJobs = ReturnType<typeof tableJobs>["jobs"];

/** Returns the jobs for one table, and a function that frees the table's memory. */
export function tableJobs({ sliceMs, load, enter }: TableHost) {
  let table: CourseTable | undefined;
  /** The run that is being prepared for watching. */
  let run: CourseRun | undefined;
  const withTable = <Result>(call: (table: CourseTable) => Result): Result =>
    enter(() => {
      if (!table) {
        throw new Error("No table has been started.");
      }
      return call(table);
    });

  const jobs = {
    load: async (core: WebAssembly.Module): Promise<void> => {
      await load(core);
    },
    begin: (request: TableRequest): TableState =>
      enter(() => {
        table = newTable(request);
        return { progress: table.progress(), rows: table.rows(), hasMore: true };
      }),
    advance: () => withTable((table) => advance(table, sliceMs)),
    result: (): TableResult =>
      withTable((table) => ({ rows: table.rows(), csv: table.csv(), markdown: table.markdown() })),
    scenarioOf: (row: number) => withTable((table) => table.watch(row)),
    beginRun: ({ scenario, seed }: TestRequest): void =>
      enter(() => {
        run = new CourseRun(scenario, seed);
      }),
    advanceRun: () => enter(() => advanceRun(run, sliceMs)),
  };
  const close = () => {
    try {
      enter(() => table?.free());
      enter(() => run?.free());
    } catch {
      // The core has been replaced, which already freed the table's memory.
    }
    table = undefined;
    run = undefined;
  };
  return { jobs, close };
}

function newTable({ files, choices, seeds }: TableRequest): CourseTable {
  const table = new CourseTable([...choices], seeds);
  for (const file of files) {
    if ("text" in file) {
      table.add(file.name, file.text);
    } else {
      table.refuse(file.name, file.problem);
    }
  }
  return table;
}

function advanceRun(run: CourseRun | undefined, sliceMs: number): TestState {
  if (!run) {
    throw new Error("No run has been started.");
  }
  const endMs = performance.now() + sliceMs;
  let graded: GradedRun | undefined;
  do {
    graded = run.advance(EVENTS);
  } while (!graded && performance.now() < endMs);
  return { graded, percent: run.percent() };
}

function advance(table: CourseTable, sliceMs: number): TableState {
  const before = table.progress();
  const endMs = performance.now() + sliceMs;
  let hasMore = true;
  while (hasMore && performance.now() < endMs) {
    hasMore = table.advance(EVENTS);
  }
  const progress = table.progress();
  const rows = progress.runs_done === before.runs_done ? undefined : table.rows();
  return { progress, rows, hasMore };
}
