/** The classes that only `raftarium/core` has. */
import * as core from "../../../pkg/raftarium.js";
import { plain } from "../../base/wasm/load.js";
import { bindCalls, guard, requireReady } from "./guard.js";

/** A simulated cluster. */
export class Simulation extends core.Simulation {
  constructor(...given: ConstructorParameters<typeof core.Simulation>) {
    requireReady("Simulation", simulationError);
    super(...given);
    bindCalls(this);
  }
}

/** A table of results for the test files of the networks course. */
export class CourseTable extends core.CourseTable {
  constructor(...given: ConstructorParameters<typeof core.CourseTable>) {
    requireReady("CourseTable", simulationError);
    super(...given);
    bindCalls(this);
  }
}

guard("Simulation", core.Simulation.prototype, simulationError, plain);
guard("CourseTable", core.CourseTable.prototype, simulationError);

function simulationError(message: string): Error {
  return Object.assign(new Error(message), { name: "SimulationError", code: "argument" });
}
