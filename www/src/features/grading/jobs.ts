/** The jobs of the grading worker. See `base/jobs/protocol.ts`. */
import init, {
  ClassGrading,
  type GradedStudent,
  type GradingOptions,
  type GradingReport,
} from "../../../pkg/grader.js";

export interface HandedInFile {
  readonly name: string;
  readonly file: Blob;
}

export interface GradingRequest {
  /** The text of the exercise's file, or its link. */
  readonly exercise: string;
  readonly files: readonly HandedInFile[];
  /** A number that changes whenever the files do. */
  readonly filesVersion: number;
  readonly options: GradingOptions;
}

export interface Progress {
  readonly done: number;
  readonly all: number;
}

export interface Results {
  readonly report: GradingReport;
  /** The teacher's table with the points, as CSV. */
  readonly gradebook: string;
  /** The table with the reason for each result, as CSV. */
  readonly details: string;
  /** The fragment that shows each task's solution, by the student's key. */
  readonly links: ReadonlyMap<string, readonly (string | undefined)[]>;
}

/** The reason why nothing was graded. */
export interface Refusal {
  readonly reason: string;
  /** The option that does not fit the files, if that is the reason. */
  readonly option?: string | undefined;
}

/** The error with which the grader refuses its input. */
interface GradingError extends Error {
  readonly code: "exercise" | "argument";
  /** The field or the option that is at fault. */
  readonly path: string;
}

/** The time between two reports of progress. */
const REPORT_MS = 100;

/**
 * The grader for the most recent exercise. It caches its replays, so that regrading with other
 * table columns is fast.
 */
let last: Grader | undefined;

interface Grader {
  readonly exercise: string;
  readonly grading: ClassGrading;
  /** The links that were made so far, by task, code and student. */
  readonly links: Map<string, string | undefined>;
  filesVersion: number | undefined;
}

async function grade(
  { exercise, files, filesVersion, options }: GradingRequest,
  report: (progress: Progress) => void,
): Promise<Results | Refusal> {
  let place = "";
  try {
    if (last?.exercise !== exercise) {
      const grading = new ClassGrading(exercise);
      last?.grading.free();
      last = { exercise, grading, links: new Map(), filesVersion: undefined };
    }
    const grader = last;
    const { grading } = grader;
    if (grader.filesVersion !== filesVersion) {
      grader.filesVersion = undefined;
      grading.clear();
      for (const { name, file } of files) {
        place = `${name}: `;
        const bytes = await file.slice(0, ClassGrading.bytesMax(name) + 1).arrayBuffer();
        grading.add(name, new Uint8Array(bytes), name.includes("/"));
      }
      grader.filesVersion = filesVersion;
    }
    place = "";
    replay(grading, grading.prepare(options), report);
    const results = grading.finish();
    const graded = results.report();
    const all = {
      report: graded,
      links: new Map(graded.students.map((student) => [student.key, linksOf(grader, student)])),
      gradebook: results.gradebook(),
      details: results.details(),
    };
    results.free();
    return all;
  } catch (error) {
    // Return invalid input as a result. Throwing would fail the worker and lose the cached replays.
    if (!isGradingError(error)) {
      throw error;
    }
    const reason = error.code === "argument" ? error.message.replace(/^\w+: /, "") : error.message;
    return { reason: place + reason, option: error.path };
  }
}

function isGradingError(error: unknown): error is GradingError {
  return error instanceof Error && error.name === "GradingError";
}

function linksOf({ grading, links }: Grader, { tasks, code, label }: GradedStudent) {
  // A code that was refused for its number has no graded tasks, but can be watched.
  const codes = tasks.length === 0 && code ? [code] : tasks.map((task) => task.code);
  return codes.map((code, task) => {
    const key = `${task} ${code} ${label}`;
    if (!links.has(key)) {
      links.set(key, grading.watch(code, task, label));
    }
    return links.get(key);
  });
}

function replay(grading: ClassGrading, all: number, report: (progress: Progress) => void): void {
  let reportedMs = performance.now();
  for (let left = all; left > 0; left = grading.advance()) {
    if (performance.now() - reportedMs >= REPORT_MS) {
      reportedMs = performance.now();
      report({ done: all - left, all });
    }
  }
}

export const JOBS = {
  load: async (module: WebAssembly.Module): Promise<void> => {
    await init({ module_or_path: module });
  },
  grade,
};
