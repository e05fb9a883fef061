/** The `Simulation` of `raftarium/core`. */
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

guard("Simulation", core.Simulation.prototype, simulationError, plain);

function simulationError(message: string): Error {
  return Object.assign(new Error(message), { name: "SimulationError", code: "argument" });
}
