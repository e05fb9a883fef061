/**
 * The lessons and the laboratory share one element. This file remembers where the reader left each of them.
 *
 * | state | holds if | the header's link to the other section |
 * |---|---|---|
 * | laboratory | no guide, and no lesson to return to | saves `#run`, and guides through the current cluster → lesson |
 * | changed | as above, but the reader or another seed has changed the run | saves `#run`, and opens a page of the lessons → lesson |
 * | lesson | the guide is shown | saves `#lesson`, and opens `#run` or a healthy cluster → detour |
 * | detour | no guide, `#lesson` is set, and the source is `#replacement` | saves `#run`, and opens `#lesson` → lesson |
 *
 * A link from the browser's history also turns a lesson into a detour, and opening another source ends
 * a detour. `show` alone keeps the cluster, so exploring a lesson's cluster leads to “laboratory”, as
 * does leaving an author's lesson or an exercise. The other sections only hide the element, and change no state.
 */

import { isExercise } from "../../features/guide/exercise/exercise.js";
import { isChangedBefore, narrationSeed } from "../../model/state/captions.js";
import type { SharedRun } from "../../model/state/shared-run.js";
import { FIRST_SCENARIO } from "../../model/state/state.js";
import type { WorldSource } from "../../model/world/running-world.js";
import { GUIDE } from "../element/parts/groups.js";
import type { RaftCluster } from "../element/raft-cluster.js";
import type { Section } from "../route.js";
import { lessonFragment, openLesson, showSection } from "./sections.js";

export class Places {
  readonly #cluster: RaftCluster;
  /** The laboratory's run, as the reader left it. */
  #run: WorldSource | undefined;
  /** The link from which that run came. The link in `#run` also has the reader's own actions. */
  #sharedRun: SharedRun | undefined;
  /** The fragment of the lesson whose cluster the laboratory has replaced. */
  #lesson: string | undefined;
  /** The source that replaced it. Once the reader opens another, “Learn” guides through that one. */
  #replacement: WorldSource | undefined;
  readonly #isOfExercise: () => boolean;

  /** `isOfExercise` returns true while the current run belongs to an exercise. */
  constructor(cluster: RaftCluster, isOfExercise: () => boolean) {
    this.#cluster = cluster;
    this.#isOfExercise = isOfExercise;
  }

  /** This also holds while another section hides the guide. */
  get #hasGuide(): boolean {
    return this.#cluster.getAttribute("parts") === "guide" && GUIDE.value !== undefined;
  }

  /** Shows a section with the current cluster. */
  show(section: Section): void {
    const { guide } = this.#cluster.controller;
    if (section === "laboratory") {
      guide?.school.cancelVisit();
    }
    if (section === "learn" && !this.#hasGuide) {
      this.#lesson = undefined;
      // An exercise's run has the student's number and moves, and would outlast “Forget” here.
      if (!this.#isOfExercise()) {
        this.#saveRun();
      }
    }
    showSection(section, this.#cluster);
  }

  #saveRun(): void {
    const { sharing, state } = this.#cluster.controller;
    this.#run = sharing.source();
    this.#sharedRun = state.sharedRun;
  }

  /** Remembers and ends the current lesson, before the browser's history replaces it with the run of a link. */
  leaveLesson(): void {
    const { controller } = this.#cluster;
    if (this.#hasGuide) {
      this.#lesson = `#${lessonFragment(controller) ?? "learn.lesson-1"}`;
      // An open guide would take the run back to its start.
      controller.guide.close();
    }
  }

  /**
   * Opens a cluster from which “Learn” leads back to the lesson. Returns false if that fails. Calls `opened` once the
   * run has begun, which for a test is after its grading.
   */
  open(source: WorldSource, opened: () => void): boolean {
    const cluster = this.#cluster;
    const isOpen = cluster.open(source);
    const note = () => {
      this.#replacement = cluster.controller.source;
      if (isOpen) {
        opened();
      }
    };
    if (cluster.controller.wanted.isResolving) {
      const wanted = cluster.controller.source;
      this.#replacement = wanted;
      const began = () => {
        // The reader may have chosen another run meanwhile. The controller notes the link just after this event.
        if (cluster.controller.source === wanted) {
          queueMicrotask(note);
        }
      };
      cluster.addEventListener("raft-ready", began, { once: true });
    } else {
      note();
    }
    return isOpen;
  }

  /** True if the section has a cluster other than the current one. An author's lesson or exercise is the same in both. */
  hasOther(section: Section): boolean {
    const { source, guide, coursePage } = this.#cluster.controller.state;
    if (isExercise(source)) {
      return false;
    }
    return this.#hasGuide
      ? section === "laboratory" && (coursePage !== undefined || !guide?.isOwn)
      : section === "learn" && this.#lesson !== undefined && source === this.#replacement;
  }

  /** True if the reader or another seed has changed the laboratory's run, so that its captions may be false. */
  get hasChangedRun(): boolean {
    const { state } = this.#cluster.controller;
    if (!state.run || this.#hasGuide || isExercise(state.source)) {
      return false;
    }
    return narrationSeed(state.run) !== undefined || isChangedBefore(state, Infinity);
  }

  /** Shows a section as the reader left it. The laboratory begins with a healthy cluster. */
  async restore(section: Section): Promise<void> {
    const cluster = this.#cluster;
    const { controller } = cluster;
    const lesson = this.#lesson ?? "";
    this.show(section);
    if (section === "learn") {
      openLesson(lesson, cluster);
      return;
    }
    this.#lesson = `#${lessonFragment(controller) ?? "learn.lesson-1"}`;
    // The guide must close first, or it would take charge of the new cluster.
    await cluster.updateComplete;
    controller.guide.beginAt(0);
    controller.set({ coursePage: undefined, guide: undefined });
    controller.say("");
    this.open(this.#run ?? FIRST_SCENARIO, () => controller.set({ sharedRun: this.#sharedRun }));
    if (!this.#run && !controller.platform.prefersStillness()) {
      controller.play();
      controller.say("");
    }
  }
}
