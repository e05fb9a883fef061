/** Runs the jobs for test files on the page's own thread. */
import words from "../../../../src/text/en/course.json" with { type: "json" };

export async function jobsInPage(sliceMs: number) {
  // Only these jobs need the full module's script, for which dropping a file would otherwise wait.
  const [{ TOOLS }, { tableJobs }] = await Promise.all([
    import("../../base/wasm/tools.js"),
    import("./jobs.js"),
  ]);
  const { life } = TOOLS;
  return tableJobs({
    sliceMs,
    load: () => TOOLS.load(),
    enter(call) {
      if (life !== TOOLS.life) {
        throw new Error(words.core_begun_anew);
      }
      return TOOLS.enter(call);
    },
  });
}
