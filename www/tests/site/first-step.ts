/** Shared by the tests of the first picture. */
export const TITLE = "One computer holds your value";

/** The addresses at which a new visitor sees the first step, and those that show something else. */
export const FIRST = ["#learn", "#learn.lesson-1"];
export const OTHERS = [
  "",
  "?from=a-newsletter",
  "#laboratory",
  "#own",
  "#course",
  "#run.4.abc",
  "#exercise.1.abc",
  "#learn.agreement.2",
  "#learn.lesson-3.2",
  "#learn.progress_1__",
  "?scenario=leader-crash",
  "?seed=7",
];
