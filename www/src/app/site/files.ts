/** Routes dropped or chosen files, and sets up the table for the networks course's test files. */

import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import type { InputKind } from "../../../pkg/raftarium.js";
import { say } from "../../base/text/say.js";
import { inputKind, isDocument, isTestFile } from "../../base/wasm/load.js";
import { holdsEmbedding, openEmbedding } from "../../cluster/controls/embedding-code.js";
import { FIGURE_READER, figureReaderFor, textOf } from "../../cluster/controls/scenario-file.js";
import { FILES_MAX, filesIn, headOf } from "../../cluster/ui/files/dropped.js";
import type { Dropped, NamedFile } from "../../cluster/ui/files/drops.js";
import { readFiles } from "../../features/course/files.js";
import { RaftCourse } from "../../features/course/raft-course.js";
import { isExercise } from "../../features/guide/exercise/exercise.js";
import { lossyText } from "../../model/input/file-text.js";
import type { RaftCluster } from "../element/raft-cluster.js";
import { type Section, sectionOf } from "../route.js";
import { withLessons } from "./lessons.js";
import { loadEditor, loadOwn, loadTeachers } from "./sections.js";

/** A figure is a story or a table, and an embedding has a tag. A file is superseded if the user has opened something else during a download. */
type FileKind = InputKind | "figure" | "embedding" | "superseded";

/** No story, table, link or saved work is longer, even in UTF-16. */
const RECOGNISED_BYTES_MAX = 4 << 20;
/** Matches the beginning of a student's code. */
const CODE = /\brun\.\d+\.[\w-]{8}/;
/** “For teachers” has no use for these kinds. */
const NOT_FOR_GRADING: readonly FileKind[] = [
  "scenario",
  "recording",
  "case",
  "test_file",
  "figure",
  "report",
  "trace",
  "history",
];

/**
 * Returns the functions that open chosen and dropped files. `show` switches to the section that
 * displays the opened files.
 */
export function takeFiles(cluster: RaftCluster | null, show: (section: Section) => void) {
  const course = document.querySelector("raft-course");
  const stage = document.querySelector("main");
  RaftCourse.define();

  course?.addEventListener("raft-watch-test", ({ detail: scenario }) => {
    if (cluster?.open(scenario)) {
      show("laboratory");
      window.scrollTo(0, 0);
      stage?.focus({ preventScroll: true });
    }
  });

  return { take, drop };

  async function drop(dropped: readonly Dropped[]): Promise<void> {
    const files = await filesIn(dropped);
    if (sectionOf(location) === "teachers") {
      // A class list with short numbers has the shape of a table of logs.
      const only = await recognised(files.filter(({ name }) => !/\.[ct]sv$/i.test(name)));
      if (files.length > 1 || !only || !NOT_FOR_GRADING.includes(only.kind)) {
        return (await loadTeachers())?.take(files);
      }
    }
    await take(files);
  }

  /** Returns the only file with its text and kind, if it is one of ours. */
  async function recognised(files: readonly NamedFile[]) {
    const file = files.length === 1 ? files[0]?.file : undefined;
    if (!file || file.size > RECOGNISED_BYTES_MAX || !(await cluster?.loadFullModule())) {
      return undefined;
    }
    const text = await lossyText(file).catch(() => "");
    const known = inputKind(text);
    const kind = holdsEmbedding(text, known)
      ? "embedding"
      : (known ?? (await figureKind(file, text)));
    return kind && { file, text, kind };
  }

  async function figureKind(file: File, text: string): Promise<FileKind | undefined> {
    const isNamedAsLog = /\.(log|jsonl|edn)$/i.test(file.name);
    if (cluster && !isNamedAsLog && ["learn", "laboratory"].includes(sectionOf(location))) {
      const reader = await figureReaderFor(file, cluster.controller);
      if (!reader) {
        return "superseded";
      }
      return reader.isFigure(text) ? "figure" : undefined;
    }
    // This file is probably a log or students' codes, which must open even if this download fails.
    const reader = await FIGURE_READER.load().catch(() => undefined);
    return reader?.isFigure(text) ? "figure" : undefined;
  }

  /** Opens files in the place that suits them. */
  async function take(files: readonly NamedFile[]): Promise<void> {
    const only = await recognised(files);
    const hasProse = only?.kind === "figure" || only?.kind === "embedding";
    if (hasProse && cluster && (await textOf(only.file, cluster)) === undefined) {
      // The element shows why the file is refused.
      return show("laboratory");
    }
    switch (only?.kind) {
      case "superseded":
        return;
      case "figure":
        show("story");
        return (await loadEditor())?.open(only.text);
      case "embedding":
        show("laboratory");
        // The guide must close first, or it would take charge of the figure's run.
        await cluster?.updateComplete;
        return cluster ? openEmbedding(only.text, cluster.controller) : undefined;
      case "page_link":
        location.hash = only.text.slice(only.text.lastIndexOf("#")).replaceAll(/\s/g, "");
        return;
      case "progress":
        show("learn");
        if (cluster) {
          withLessons(cluster, async () => {
            const { school } = cluster.controller.guide;
            // The list reports a failed download, and the file then leaves the learner's own stops alone.
            await school.load().catch(() => {});
            school.addProgress(only.text);
            school.openPage({ kind: "lessons" });
          });
        }
        return;
      case "homework":
        if (!cluster?.controller.state.guide?.exercise) {
          show("laboratory");
          return cluster?.say(say(controls.homework_needs_exercise, { file: only.file.name }));
        }
        show("learn");
        return cluster.controller.guide.homework.open(only.file);
      case "answers":
        show("teachers");
        return (await loadTeachers())?.take(files);
      default:
        return takeRuns(files);
    }
  }

  /**
   * Test files, or several files that are all the simulator's own, go to the course's table. A
   * single scenario, recording or exercise opens in the cluster, which reports any mistake in it.
   * An exercise among other files, or a table with codes, goes to the grader. Anything else goes to “Your own Raft”.
   */
  async function takeRuns(files: readonly NamedFile[]): Promise<void> {
    const documents: File[] = [];
    let hasTests = false;
    let isForGrading = false;
    // Examine only loose files and JSON files, since a folder may have thousands of logs.
    const likely = files.filter(({ name, file }) => name === file.name || /\.json$/i.test(name));
    // The simulator's files can only be recognised if the core loads. Logs can be opened without
    // it.
    const canAsk = files.length <= FILES_MAX && (await cluster?.loadFullModule());
    for (const { file } of canAsk ? likely : []) {
      const head = await headOf(file);
      // A log may quote a code too, so only a table counts.
      const hasCodes = /\.[ct]sv$/i.test(file.name) && CODE.test(head);
      isForGrading ||= hasCodes || (files.length > 1 && isDocument(head) && isExercise(head));
      if (isDocument(head)) {
        documents.push(file);
        hasTests ||= isTestFile(head);
      }
    }
    const [first] = documents;
    if (isForGrading && !hasTests) {
      show("teachers");
      await (await loadTeachers())?.take(files);
    } else if (hasTests || (documents.length > 1 && documents.length === files.length)) {
      // Ignore the other files in a folder. A file that was dropped directly gets a row, which
      // reports any error.
      const meant = files.filter(
        ({ name, file }) => name === file.name || documents.includes(file),
      );
      location.hash = "#course";
      course?.run(await readFiles(meant.map(({ file }) => file)));
    } else if (first && files.length === 1 && cluster) {
      const text = await textOf(first, cluster);
      show(text !== undefined && isExercise(text) ? "learn" : "laboratory");
      // If the file could not be read, the element has already shown the reason.
      if (text !== undefined) {
        cluster.controller.openFile(first.name, text, "host");
      }
    } else {
      if (sectionOf(location) !== "own") {
        show("own");
      }
      await (await loadOwn())?.open(files);
    }
  }
}
