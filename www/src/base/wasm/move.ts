/** The virtual time that each move of a run by hand takes. It equals `MOVE_US` in `src/sim/scenario/by_hand.rs`. */
export const MOVE_US = 10_000;
