/** Makes still pictures of what an element shows, for paper and for “Save picture”. */
import { html, type LitElement, type ReactiveController } from "lit";
import { readLesson } from "../../../pkg/raftarium.js";
import { runSummary } from "../../base/text/run-summary.js";
import { translated } from "../../base/text/say.js";
import { isSimulationError } from "../../base/wasm/errors.js";
import { CORE, enterCore, isLink, openLink, plain, shippedTitles } from "../../base/wasm/load.js";
import { shownGraded } from "../../cluster/controls/graded.js";
import { COLUMN_WIDTH, layoutOf, stillOfPoster, stillOfRun } from "../../cluster/stage/picture.js";
import { Printout } from "../../cluster/ui/printout.js";
import { isExercise } from "../../features/guide/exercise/exercise.js";
import type { Controller } from "../../model/controller.js";
import type { StageMode, State } from "../../model/state/state.js";
import type { Observer } from "../../model/state/store.js";
import { actionsIn } from "../../model/state/time-state.js";
import { posterUsIn } from "../../model/time/poster.js";
import { inCopy } from "../../model/world/copies.js";
import { copyAt } from "../../model/world/copy-at.js";
import { endOfPlotUs } from "../../model/world/end-of-plot.js";
import { isLesson } from "../../model/world/is-lesson.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { defaultTheme, type Theme } from "../../picture/canvas/palette.js";
import { asSvgElement, type Still, themeAt } from "../../picture/canvas/still.js";
import { clamp } from "../../picture/paint/layout.js";
import { type StageParts, subjectParts } from "../../picture/paint/look.js";
import type { GivenSource } from "./given-source.js";
import type { RaftCluster } from "./raft-cluster.js";

/** Children of these kinds are the author's own picture. Any others are a caption. */
const PICTURES = "img, svg, canvas, video, object, embed, iframe, table, pre";
const LOGS_ALONE: StageParts = { ring: false, logs: true, stores: false };
/** The layouts need at least this width. */
const WIDTH_MIN = 344;
/** An element with less than this share of the window has something beside it. */
const NARROW_SHARE = 0.8;

type Host = LitElement & Pick<RaftCluster, "poster">;

export class StillPicture implements ReactiveController, Observer {
  readonly #host: Host;
  readonly #controller: Controller;
  readonly #partsIn: (stageMode: StageMode) => StageParts;
  readonly #given: GivenSource;
  readonly #printout: Printout;
  /** True once the reader or a script has acted, gone back, or left the first step. */
  #isMomentChosen = false;
  /** True once the reader or a script has acted, so that the run may never get to the poster's picture. */
  #hasActed = false;

  /** `partsIn` returns the parts that the element's stage has in a view, outside the guide. */
  constructor(
    host: Host,
    controller: Controller,
    given: GivenSource,
    partsIn: (stageMode: StageMode) => StageParts,
  ) {
    this.#host = host;
    this.#controller = controller;
    this.#given = given;
    this.#partsIn = partsIn;
    this.#printout = new Printout(host, () => this.#onPaper());
    controller.observe(this);
    host.addController(this);
  }

  /** Makes the shown moment the one that prints, even if its logs are empty. */
  keepMoment(): void {
    this.#isMomentChosen = true;
    this.#controller.poster.end();
  }

  leaving(): void {
    this.#isMomentChosen = false;
    this.#hasActed = false;
  }

  stateChanged(before: State, after: State): void {
    if (after.run && after.run === before.run) {
      // The guide also moves in time by itself.
      const hasMoved = after.guide
        ? after.guide.at > 0 && after.guide !== before.guide
        : (after.branches?.now.at_us ?? 0) < (before.branches?.now.at_us ?? 0);
      this.#hasActed ||= actionsIn(after) > actionsIn(before);
      this.#isMomentChosen ||= hasMoved || this.#hasActed;
    }
  }

  hostConnected(): void {
    // Printing cannot wait for the core. The session reports a failure when the element comes into view.
    CORE.prefetch();
  }

  /** Renders the parts that appear only on paper. */
  render() {
    return html`${this.#printout.place()}<div class="instead" ?data-asleep=${!this.#controller.run}><slot></slot></div>`;
  }

  get #stage() {
    return this.#host.renderRoot.querySelector("raft-stage");
  }

  get #posterUs(): number | undefined {
    return posterUsIn(this.#host.poster);
  }

  /** Only the level `steps` has a line for a poster's caption, and no headline that would contradict the picture. */
  get posterOnScreenUs(): number | undefined {
    const { narrator, source } = this.#controller;
    const isFigure = narrator.room?.ends && narrator.room.line === "reserved";
    const mayHaveTasks = this.#given.isGuided || isExercise(source);
    return isFigure && !mayHaveTasks ? this.#posterUs : undefined;
  }

  toSave(subject: "stage" | "logs"): Still | undefined {
    const logsAlone = subject === "logs";
    const { state } = this.#controller;
    const { run } = state.shown;
    const { width = COLUMN_WIDTH, height } = (!logsAlone && this.#stage?.layout) || {};
    const parts = logsAlone ? LOGS_ALONE : this.#partsIn(state.stageMode);
    return run && stillOfRun(run, state, { parts, width, height, theme: themeAt(this.#host) });
  }

  #onPaper(): Node | undefined {
    const [host, stage] = [this.#host, this.#stage];
    const isReplaced = host.querySelector(PICTURES) !== null;
    this.#mark("picture", isReplaced);
    this.#mark("text", this.#hasText);
    this.#mark("outcome", false);
    if (isReplaced || !stage || stage.hidden || !CORE.value) {
      return undefined;
    }
    try {
      return this.#controller.wanted.peek((run, isNew) => {
        const { sharing, state } = this.#controller;
        const shown = { ...state, ...(isNew && sharing.stageAsLinked(state.source)) };
        const printsOutcome = this.#isUnplayed(run, isNew) || this.#hasEndedWithPoster;
        const outcome = printsOutcome ? this.#outcomeOf(run, shown) : undefined;
        this.#mark("outcome", outcome !== undefined);
        return outcome ?? this.#presentOf(run, shown);
      });
    } catch (error) {
      if (!isSimulationError(error)) {
        throw error;
      }
      // An invalid scenario has no picture. It is reported when the element comes into view.
      return undefined;
    }
  }

  /** Tells `print.css.ts` what the paper holds. Lit would render too late. */
  #mark(name: "picture" | "text" | "outcome", isOn: boolean): void {
    this.#host.renderRoot.querySelector(".instead")?.classList.toggle(name, isOn);
  }

  get #hasText(): boolean {
    return Boolean(this.#host.textContent?.trim());
  }

  /** True if the logs are still empty or the tag has a poster, at a moment that no reader, script or link has chosen. */
  #isUnplayed(run: RunningWorld, isNew: boolean): boolean {
    const { state } = this.#controller;
    const isLinkedOrPaused = run.now.at_us > 0 && (isNew || (!state.playing && !state.guide));
    // The guide plays its first step by itself, and that may end with a leader's no-op.
    const entriesMax = state.guide && run.now.at_us > 0 ? 1 : 0;
    const { replicas } = run.enter((world) => world.view());
    const isEmpty = replicas.every(({ log }) => log.last_index <= entriesMax);
    const hasBetterMoment = isEmpty || this.#posterUs !== undefined;
    return hasBetterMoment && !isLinkedOrPaused && !this.#isMomentChosen && !state.fillsWindow;
  }

  /** The tag's paragraph describes the poster, and no reader has chosen the moment at which a figure ends. */
  get #hasEndedWithPoster(): boolean {
    const { hasEnded = false } = this.#controller.state;
    return hasEnded && !this.#hasActed && this.#posterUs !== undefined;
  }

  #presentOf(run: RunningWorld, state: State): Node {
    const stage = this.#stage;
    const describe = stage?.director?.still(stage.drawing?.look);
    const parts = (describe && stage?.shown) || this.#partsIn(state.stageMode);
    const format = { parts, describe, ...this.#paper() };
    const pictured = this.#controller.shown.run ?? run;
    const picture = stillOfRun(pictured, state, format);
    // Before a run has begun, its picture shows only empty logs.
    const caption = run.now.at_us === 0 ? captionOf(run, describe !== undefined) : undefined;
    return this.#page(picture, caption, this.#scoreOf(run, pictured));
  }

  /** Plays a copy to the poster's moment or else to the end of the run's plot, unless that could answer a task. */
  #outcomeOf(run: RunningWorld, state: State): Node | undefined {
    const { source } = state;
    // A lesson that the host has named may not have arrived yet.
    if (this.#given.isGuided || isExercise(source)) {
      return undefined;
    }
    const lesson = isLesson(source) && enterCore(() => readLesson(plain(source) as string));
    const steps = lesson ? lesson.steps : [];
    const isGuided = this.#stage?.director !== undefined;
    // The guide shows a built-in scenario as a lesson, which may have tasks too.
    const builtIn = isGuided && shippedTitles().find(({ name }) => name === source);
    const shownSteps = builtIn ? enterCore(() => readLesson(builtIn.name)).steps : steps;
    if (shownSteps.some(({ task }) => task)) {
      return undefined;
    }
    const posterUs = this.#posterUs;
    const poster =
      posterUs === undefined ? undefined : this.#controller.poster.copyOf(run, posterUs);
    const testEnd = shownGraded({ ...state, branches: run.call("branches") })?.end;
    const copy = poster ?? (testEnd ? copyAt(run, testEnd.at_us) : copyAtEnd(run, Boolean(lesson)));
    if (!copy) {
      return undefined;
    }
    try {
      const parts = isGuided
        ? subjectParts(steps.at(-1)?.layout ?? layoutOf(state), true)
        : this.#partsIn(state.stageMode);
      const options = { parts, title: lesson ? lesson.title : undefined, ...this.#paper() };
      if (poster && !isGuided) {
        const { picture, caption } = stillOfPoster(copy, asOpened(state, run), options);
        return this.#page(picture, caption ?? captionOf(run, false), this.#scoreOf(run, copy));
      }
      const story = lesson ? steps : isGuided ? run.scenario.story : "";
      const text =
        typeof story === "string" ? story : story.map(({ say = "" }) => translated(say)).join(" ");
      const caption = text || captionOf(run, isGuided);
      return this.#page(stillOfRun(copy, state, options), caption, this.#scoreOf(run, copy));
    } finally {
      copy.free("The picture has been printed.");
    }
  }

  /** Returns the score of the pictured moment, if the element shows one. */
  #scoreOf(run: RunningWorld, pictured: RunningWorld): string[] {
    return this.#host.renderRoot.querySelector("raft-score")?.printed(run, pictured.now) ?? [];
  }

  /** Puts the score below the picture, or else the caption, unless the tag has its own text. */
  #page(picture: Still, caption: string | undefined, score: readonly string[]): Node {
    const page = new DocumentFragment();
    page.append(asSvgElement(picture));
    const needsCaption = caption !== undefined && !this.#hasText && score.length === 0;
    for (const textContent of needsCaption ? [caption] : score) {
      page.append(Object.assign(document.createElement("p"), { textContent }));
    }
    return page;
  }

  /** The paper's width is not known yet. An element keeps its own only if the page has made it narrow. */
  #paper() {
    const { clientWidth } = this.#host;
    const isNarrow = clientWidth > 0 && clientWidth < NARROW_SHARE * innerWidth;
    const width = isNarrow ? clamp(WIDTH_MIN, clientWidth, COLUMN_WIDTH) : COLUMN_WIDTH;
    return { width, theme: this.#paperTheme() };
  }

  /** Paper is white, so the picture is dark only if the author has asked for that. */
  #paperTheme(): Theme {
    const host = this.#host;
    const theme = themeAt(host);
    const followsDarkPage = host.matches(":state(dark):not([theme=light], [theme=dark])");
    return followsDarkPage ? { ...defaultTheme("light"), font: theme.font } : theme;
  }
}

function copyAtEnd(run: RunningWorld, isLesson: boolean): RunningWorld | undefined {
  const recording = run.enter((world) => world.recording());
  const endUs = inCopy(recording, run.seed, (world) => endOfPlotUs(world, isLesson));
  return endUs === undefined ? undefined : copyAt(run, endUs);
}

/** Completes the state of a figure that has never started, as far as that decides whether its captions hold. */
function asOpened(state: State, run: RunningWorld): State {
  const { source } = state;
  const isUnopenedLink = typeof source === "string" && isLink(source);
  const opened = isUnopenedLink ? (openLink(source).shipped ?? run.scenario) : source;
  return { ...state, source: opened, shipped: shippedTitles() };
}

/** Says what a run is about. A lesson gets only its title, because its actions could answer its questions. */
function captionOf(run: RunningWorld, isGuided: boolean): string {
  const { title } = run.scenario;
  const summary = isGuided ? undefined : runSummary(run.recorded, run);
  return summary ?? translated(title);
}
