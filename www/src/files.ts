/** Routes dropped or chosen files, and sets up the table for the networks course's test files. */
import { textOf } from "./controls/scenario-file.js";
import { readFiles } from "./course/files.js";
import { RaftCourse } from "./course/raft-course.js";
import type { RaftCluster } from "./element/raft-cluster.js";
import { isExercise } from "./exercise/exercise.js";
import { solutionsIn } from "./exercise/work-file.js";
import { loadOwn } from "./face.js";
import { FILES_MAX, filesIn, headOf } from "./own/dropped.js";
import type { NamedFile } from "./own/judge/protocol.js";
import { type Face, faceOf } from "./route.js";
import type { Dropped } from "./ui/drops.js";
import { isDocument, isTestFile } from "./wasm/load.js";

/**
 * Returns the functions that open chosen and dropped files. `show` switches to the face that
 * displays the opened files.
 */
export function takeFiles(cluster: RaftCluster | null, show: (face: Face) => void) {
  const course = document.querySelector("raft-course");
  const stage = document.querySelector("main");
  RaftCourse.define();

  // Play at least at real-time speed, since a test run of half a minute is too long to watch in
  // slow motion.
  course?.addEventListener("raft-watch", ({ detail: recording }) => {
    if (cluster?.open(recording)) {
      show("laboratory");
      cluster.speed = Math.max(cluster.speed, 1);
      window.scrollTo(0, 0);
      stage?.focus({ preventScroll: true });
    }
  });

  return { take, drop: (dropped: readonly Dropped[]) => filesIn(dropped).then(take) };

  /**
   * Opens files in the place that suits them. Test files, or several files that are all the
   * simulator's own, go to the course's table. A single scenario, recording or exercise opens in
   * the cluster, and saved homework in its open exercise. Anything else goes to “Your own Raft”.
   */
  async function take(files: readonly NamedFile[]): Promise<void> {
    const only = files.length === 1 ? files[0]?.file : undefined;
    if (only && cluster?.controller.state.guide?.exercise && (await solutionsIn(only))) {
      show("learn");
      return cluster.controller.guide.homework.open(only);
    }
    const documents: File[] = [];
    let hasTests = false;
    // Examine only loose files and JSON files, since a folder may have thousands of logs.
    const likely = files.filter(({ name, file }) => name === file.name || /\.json$/i.test(name));
    // The simulator's files can only be recognised if the core loads. Logs can be opened without
    // it.
    const canAsk = files.length <= FILES_MAX && (await cluster?.loadWhole());
    for (const { file } of canAsk ? likely : []) {
      const head = await headOf(file);
      if (isDocument(head)) {
        documents.push(file);
        hasTests ||= isTestFile(head);
      }
    }
    const [first] = documents;
    if (hasTests || (documents.length > 1 && documents.length === files.length)) {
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
        cluster.open(text);
      }
    } else {
      if (faceOf(location) !== "own") {
        show("own");
      }
      await (await loadOwn())?.open(files);
    }
  }
}
