/**
 * Keeps the page's address up to date, so that its fragment links to the current view. Opening
 * another section, scenario or link adds an entry to the browser's history; any other change replaces the
 * current entry. Only Raftarium's own page does this: an element embedded in another page never
 * touches the address.
 */
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { forHistory } from "../../base/loading/address.js";
import { isExercise } from "../../features/guide/exercise/exercise.js";
import type { State } from "../../model/state/state.js";
import { actionsIn } from "../../model/state/time-state.js";
import type { WorldSource } from "../../model/world/running-world.js";
import { GUIDE } from "../element/parts/groups.js";
import type { RaftCluster } from "../element/raft-cluster.js";
import { hidesCluster, type Section, sectionOf, withoutPunctuation } from "../route.js";
import { withLessons } from "./lessons.js";
import { Places } from "./places.js";
import { lessonFragment, needsDownload, openLesson } from "./sections.js";

/**
 * The minimum time between updates of the address after an action, or after a change of the view
 * while the cluster is paused. Browsers refuse more than a few hundred updates in half a minute.
 */
const DONE_MS = 400;
/**
 * The minimum time between updates of the address while the cluster is playing and the user takes
 * no action on it.
 */
const PLAYING_MS = 1500;
/** An entry of the history keeps a run that fits into no link, if it has at most this many actions. */
const KEPT_ACTIONS_MAX = 30_000;
/** The fields of the state whose change triggers an update of the address. */
const KEPT = [
  "branches",
  "speed",
  "playing",
  "panel",
  "tab",
  "inspected",
  "span",
  "comparison",
  "logs",
  "stageMode",
  "eventFilter",
  "guide",
] as const;

export class AddressBar {
  readonly #cluster: RaftCluster;
  readonly #places: Places;
  /**
   * The fragment that was written last, the time of that write, and whether the fragment held the
   * complete run.
   */
  #written = "";
  #writtenMs = 0;
  #whole = true;
  /** The scheduled update of the address, if any. */
  #planned: { timer: ReturnType<typeof setTimeout>; dueMs: number } | undefined;
  /** Decides whether the next address adds a history entry or replaces the current one. */
  #next: "pushState" | "replaceState" = "replaceState";
  /**
   * The direction of updates. `writing`: the address follows the world. `opening`: the browser has
   * navigated, and the world follows the address. `faulty`: the address could not be opened, and is
   * kept so that the user can correct it.
   */
  #mode: "writing" | "opening" | "faulty" = "writing";
  /** True while the address names a lesson that is not loaded. The cluster shown meanwhile must not replace it. */
  #awaitsLesson = false;
  /** The source that is being graded for the current entry of the history. Its run needs no further entry. */
  #awaitedSource: WorldSource | undefined;
  /** The exercise whose run the laboratory has opened from the address, and the source of that run. */
  #recalled: { exercise: WorldSource | undefined; source: WorldSource } | undefined;

  constructor(cluster: RaftCluster) {
    this.#cluster = cluster;
    this.#places = new Places(cluster, () => this.#exercise() !== undefined);
    cluster.controller.set({ linkBase: bareAddress("lang") });
    cluster.controller.observe(this);
    window.addEventListener("popstate", () => this.#follow());
    cluster.addEventListener("raft-error", ({ detail: { code } }) => {
      // If there is no world yet, the error is in the address that the page was opened with.
      if ((code === "link" || code === "scenario") && !cluster.run && isLinkText(location.hash)) {
        this.#mode = "faulty";
      }
    });
    document.addEventListener("visibilitychange", () => {
      if (document.visibilityState === "hidden") {
        this.#write();
      }
    });
    window.addEventListener("beforeunload", (event) => {
      this.#write();
      // Closing the tab would lose the part of the run that does not fit into the address.
      if (!this.#whole) {
        event.preventDefault();
      }
    });

    dropPunctuation();
    const source = addressedSource();
    if (source) {
      this.#written = location.hash;
      cluster.scenario = source;
      // The controller notes the link just after this event.
      const recall = () => queueMicrotask(() => this.#recallOrigin());
      cluster.addEventListener("raft-ready", recall, { once: true });
    } else if (sectionOf(location) === "learn") {
      this.#written = location.hash;
      withLessons(
        cluster,
        () => sectionOf(location) === "learn" && this.#openLesson(this.#written),
      );
    } else if (isAway() && !cluster.hasAttribute("scenario")) {
      withLessons(cluster, () => sectionOf(location) !== "laboratory" && openLesson("", cluster));
    }
  }

  #openLesson(fragment: string): void {
    this.#awaitsLesson = needsDownload(fragment, this.#cluster);
    openLesson(fragment, this.#cluster);
  }

  /** Shows a section as the reader left it. */
  returnTo(section: Section): void {
    this.#cluster.controller.time.finishSeek();
    // The list of lessons has replaced the lesson that was on its way.
    if (section === "learn" && this.#cluster.controller.state.coursePage) {
      this.#awaitsLesson = false;
    }
    const exercise = this.#exercise();
    if (section === "learn" && exercise && !isExercise(this.#cluster.controller.source)) {
      withLessons(this.#cluster, () => {
        this.#write();
        this.#places.show(section);
        this.#cluster.controller.open(exercise);
      });
    } else if (this.#mode !== "faulty" && this.#places.hasOther(section)) {
      this.#write();
      this.#put(`#${section}`, "pushState");
      void this.#restore(section);
    } else if (section === "learn" && this.#places.hasChangedRun) {
      this.goTo("#learn");
    } else {
      this.turnTo(section);
    }
  }

  /** Opens the view that a fragment names. The current history entry first gets the reader's last press. */
  goTo(fragment: string): void {
    this.#cluster.controller.time.finishSeek();
    this.#write();
    // The browser adds a history entry, and its `popstate` event calls `#follow`.
    location.hash = fragment;
  }

  async #restore(section: Section): Promise<void> {
    this.#mode = "opening";
    await this.#places.restore(section);
    this.#awaitSource();
    this.#mode = "writing";
    this.#writeAfter(0);
  }

  /** Shows a section, and takes the current cluster along. */
  turnTo(section: Section): void {
    if (hidesCluster(section)) {
      this.goTo(`#${section}`);
      return;
    }
    // While the guide is on its way, the address names its lesson, which would open when it arrives.
    const leavesLesson = section === "laboratory" && sectionOf(location) === "learn";
    if (isAway() || (leavesLesson && !GUIDE.value)) {
      this.#put(`#${section}`, "pushState");
      this.#awaitSource();
      this.#writeAfter(0);
    } else if (section !== document.body.dataset.section && this.#next === "replaceState") {
      // The section that is left keeps its entry, so that Back returns to the reader's work.
      this.#write();
      this.#next = "pushState";
      this.#writeAfter(0);
    }
    this.#places.show(section);
  }

  #awaitSource(): void {
    const { wanted, source } = this.#cluster.controller;
    this.#awaitedSource = wanted.isResolving ? source : undefined;
  }

  leaving(): void {
    const isAwaited = this.#cluster.controller.source === this.#awaitedSource;
    const isOpening = this.#mode === "opening" || isAwaited;
    this.#awaitedSource = undefined;
    // Pending changes to the old world belong to the current history entry.
    const isInSameSection = sectionOf(location) === document.body.dataset.section;
    if (this.#planned && isInSameSection && !isOpening && !this.#awaitsLesson) {
      this.#write();
    }
    this.#next = isOpening ? "replaceState" : "pushState";
  }

  stateChanged(before: State, after: State): void {
    if (!after.run) {
      return;
    }
    if (before.coursePage !== after.coursePage && this.#mode === "writing") {
      this.#next = "pushState";
      this.#writeAfter(0);
    }
    const begun = before.run !== after.run;
    if (begun || actionsIn(before) !== actionsIn(after)) {
      // If the address could not be opened, a default world is shown instead. Keep that address
      // until the user acts or opens another world.
      if (this.#mode === "faulty" && (!begun || this.#next === "pushState")) {
        this.#mode = "writing";
      }
      this.#writeAfter(begun ? 0 : DONE_MS);
    } else if (KEPT.some((name) => before[name] !== after[name])) {
      this.#writeAfter(after.playing ? PLAYING_MS : DONE_MS);
    }
  }

  /** Opens the view that the address names. */
  #follow(): void {
    dropPunctuation();
    const { hash } = location;
    const section = sectionOf(location);
    if (section === "learn" && !GUIDE.value) {
      withLessons(this.#cluster, () => location.hash === hash && this.#follow());
      return;
    }
    const source = addressedSource();
    if ((hash === "#laboratory" || hash === "") && !source && this.#places.hasOther(section)) {
      this.#written = hash;
      void this.#restore(section);
      return;
    }
    if (hidesCluster(section) || isAway()) {
      this.#places.show(section);
    }
    const isBare = hash === "" && document.body.dataset.section !== "learn";
    // Two runs that fit into no link may have the same fragment.
    const isShown = hash === this.#written && !history.state?.run;
    if (hidesCluster(section) || isShown || isBare) {
      return;
    }
    this.#written = hash;
    this.#mode = "opening";
    if (section === "laboratory" && source) {
      this.#places.leaveLesson();
    }
    this.#places.show(section);
    const isLesson = section === "learn" && !source;
    if (isLesson) {
      this.#openLesson(hash);
    } else if (source) {
      // The opening may be shown before any cluster has loaded, and would then cover the link's cluster.
      this.#cluster.controller.set({ coursePage: undefined });
    }
    const opened = isLesson || (source && this.#places.open(source, () => this.#recallOrigin()));
    this.#mode = opened ? "writing" : "faulty";
    this.#awaitSource();
  }

  /** An address that this page has written holds the reader's own run. Its entry knows from which link or exercise that run came. */
  #recallOrigin(): void {
    const { controller } = this.#cluster;
    if (history.state) {
      controller.set({ sharedRun: history.state.sharedRun });
    }
    this.#recalled = { exercise: history.state?.exercise, source: controller.source };
  }

  /** Returns the exercise that the cluster belongs to. The laboratory's address holds only its run. */
  #exercise(): WorldSource | undefined {
    const { source, guide } = this.#cluster.controller;
    if (isExercise(source)) {
      return guide?.homework.handedOutAs(source);
    }
    return source === this.#recalled?.source ? this.#recalled.exercise : undefined;
  }

  /**
   * Schedules an update of the address `pauseMs` after the last one, unless an earlier update is
   * scheduled.
   */
  #writeAfter(pauseMs: number): void {
    const dueMs = Math.max(performance.now(), this.#writtenMs + pauseMs);
    if (!this.#planned || dueMs < this.#planned.dueMs) {
      clearTimeout(this.#planned?.timer);
      this.#planned = { dueMs, timer: setTimeout(() => this.#write(), dueMs - performance.now()) };
    }
  }

  #write(): void {
    const { controller } = this.#cluster;
    clearTimeout(this.#planned?.timer);
    this.#planned = undefined;
    const awaitsGuide =
      !GUIDE.value &&
      (document.body.dataset.section === "learn" ||
        (GUIDE.isLoading && sectionOf(location) === "learn"));
    if (isAway() || awaitsGuide || controller.wanted.isResolving || this.#mode === "faulty") {
      return;
    }
    this.#writtenMs = performance.now();
    if (controller.state.seeking) {
      // A seek is in progress, so the shown moment is only temporary.
      this.#writeAfter(DONE_MS);
      return;
    }
    const learns = document.body.dataset.section === "learn";
    if (learns && this.#awaitsLesson) {
      this.#next = "replaceState";
      if (!controller.guide.school.isLoaded || !controller.run) {
        return;
      }
    }
    this.#awaitsLesson = false;
    if (learns) {
      const fragment = lessonFragment(controller);
      this.#whole = true;
      this.#putIfNew(fragment === undefined ? "" : `#${fragment}`);
    } else {
      this.#writeRun();
    }
  }

  #writeRun(): void {
    const { controller } = this.#cluster;
    const { sharing, state } = controller;
    const address = sharing.address();
    if (!address) {
      return;
    }
    const { fragment = "laboratory", whole, left_out } = address;
    if (this.#whole && left_out === "everything") {
      sharing.offerFile();
    } else if (this.#whole && !whole) {
      controller.say(words.address_too_short);
    }
    const wasWhole = this.#whole;
    this.#whole = whole;
    if (whole && wasWhole) {
      this.#putIfNew(`#${fragment}`);
      return;
    }
    this.#put(`#${fragment}`);
    if (!whole && actionsIn(state) <= KEPT_ACTIONS_MAX) {
      try {
        history.replaceState({ ...history.state, run: sharing.source(address) }, "");
      } catch {
        // The browser has no room for the run. The reader has been told to save it.
      }
    }
  }

  #putIfNew(fragment: string): void {
    if (fragment !== this.#written) {
      this.#put(fragment);
    }
  }

  #put(fragment: string, how = this.#next): void {
    this.#written = fragment;
    // A reload must not take the welcome from a newcomer who has only looked.
    const isFirstVisit = document.body.matches(".first-visit:not(.has-acted)");
    const { sharedRun } = this.#cluster.controller.state;
    const exercise = this.#exercise();
    history[how](
      { isFirstVisit, sharedRun, exercise },
      "",
      forHistory(`${bareAddress()}${fragment}`),
    );
    this.#next = "replaceState";
  }
}

/** Returns the source that the current entry of the history names: its link, or the run that did not fit into one. */
function addressedSource(): WorldSource | undefined {
  return history.state?.run ?? (isLinkText(location.hash) ? location.hash : undefined);
}

/** Returns the page's address without the fragment, the parameters that name a run, and these others. */
function bareAddress(...others: string[]): string {
  const url = new URL(location.href);
  url.hash = "";
  for (const name of ["scenario", "seed", ...others]) {
    url.searchParams.delete(name);
  }
  return url.href;
}

/**
 * True if the page shows a section without the cluster, such as “Your own Raft”. Such a section
 * manages the address itself.
 */
function isAway(): boolean {
  return hidesCluster(document.body.dataset.section);
}

/** True if a fragment is meant as the link to a run, an exercise or a test, even a damaged one. It works without the core. */
function isLinkText(hash: string): boolean {
  return /^#(?:run|exercise)\./i.test(hash) || /^#course\.[\w-]/.test(hash);
}

/**
 * Removes trailing punctuation from the address. A link to a run or an exercise stays unchanged,
 * since the core reads it.
 */
function dropPunctuation(): void {
  const hash = withoutPunctuation(location.hash);
  if (hash !== location.hash && !isLinkText(hash)) {
    history.replaceState(null, "", hash);
  }
}
