/** What runs inside a worker of the laboratory: `name(order, tell)` tells its progress, and returns its result. */

export const JOBS = {
  /** Nothing: whoever is about to need the worker has it loaded meanwhile. */
  prepare: (_order: undefined) => undefined,
};
