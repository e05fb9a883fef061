/** A run whose client gives up, and the error that its caller gets. */
import type { Scenario } from "../../pkg/raftarium.js";
import { expect } from "../cluster.js";

/** No replica leads yet, so the only attempt of a request at the start fails. */
export const ONE_ATTEMPT: Scenario = { replicas: 3, seed: 1, clients: { attempts_max: 1 } };
export const GAVE_UP = {
  name: "GaveUpError",
  message: expect.stringContaining("may still take effect"),
};
