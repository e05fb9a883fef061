declare const __RAFTARIUM_SOLUTIONS__: boolean;

/** True in a build for self-study, which has the solutions, the correct replica and the puzzles. */
export const HAS_SOLUTIONS: boolean = __RAFTARIUM_SOLUTIONS__;
