/** The inside of `<raft-cluster>`: its controller, and the arrangement of its parts. */

import { html, nothing, type PropertyValues, type ReactiveController } from "lit";
import { loadLanguage } from "../../base/languages/languages.js";
import { CORE } from "../../base/wasm/load.js";
import { banner } from "../../cluster/controls/banner.js";
import { acceptDrops } from "../../cluster/controls/scenario-file.js";
import { RaftStage } from "../../cluster/stage/raft-stage.js";
import { RaftStageA11y } from "../../cluster/stage/raft-stage-a11y.js";
import { defineParts, type Elements } from "../../cluster/ui/define.js";
import { keepFocusIn } from "../../cluster/ui/focus.js";
import { submitByScript } from "../../cluster/ui/forms.js";
import { shieldComposition } from "../../cluster/ui/keys.js";
import { type ScorePart, testResolver, testRunIn } from "../../features/course/resolver.js";
import { isExercise } from "../../features/guide/exercise/exercise.js";
import { Controller } from "../../model/controller.js";
import type { Resolver } from "../../model/run/resolver.js";
import type { Opening } from "../../model/state/opening.js";
import type { State } from "../../model/state/state.js";
import { isLesson } from "../../model/world/is-lesson.js";
import { Resolution } from "../../picture/canvas/repaint.js";
import { absent, loading } from "./absent.js";
import { hasExplain, laboratory, lowPicture, narratorRoom, stageParts } from "./arrangements.js";
import { FigureCheck } from "./figure-check.js";
import { GivenSource } from "./given-source.js";
import { instrumentsFor } from "./instruments.js";
import { fitsLine, passOnPosterRoom } from "./line-room.js";
import { Mistakes } from "./mistakes.js";
import { controlsIn, layoutIn, namedParts, namesPanel, partsIn } from "./options.js";
import { Downloads } from "./parts/downloads.js";
import { GUIDE } from "./parts/groups.js";
import { platformOf } from "./platform.js";
import type { RaftCluster } from "./raft-cluster.js";
import { StillPicture } from "./still-picture.js";
import { Visibility } from "./visibility.js";
import { Width } from "./width.js";

export { loadCore } from "../../base/wasm/load.js";
export { HeldHeight } from "./held-height.js";

/** The parts that every cluster needs. */
const PARTS = { "raft-stage": RaftStage, "raft-stage-a11y": RaftStageA11y };

declare global {
  interface HTMLElementTagNameMap extends Elements<typeof PARTS> {}
}

/**
 * The state fields that the element's layout depends on. A change to any of them renders the
 * element again.
 */
const DRAWS: readonly (keyof State)[] = [
  "source",
  "guide",
  "coursePage",
  "run",
  "statusLine",
  "spoken",
  "failure",
  "givenUp",
  "unavailable",
  "refusal",
  "stageMode",
  "panel",
  "tab",
  "instruments",
  "sharedRun",
  "hasUnseenStart",
  "opening",
];

/** The properties whose values get a warning if they are not valid. */
const CHECKED = ["level", "parts", "layout", "poster", "theme", "lang"] as const;

export class ClusterView implements ReactiveController {
  /** True if this code came with the page's script; see `included.ts`. */
  static isIncluded = false;
  readonly controller: Controller;
  readonly given: GivenSource;
  readonly mistakes: Mistakes;
  readonly figure: StillPicture;
  readonly #host: RaftCluster;
  readonly #downloads: Downloads;
  readonly #width: Width;
  readonly #resolveTest: Resolver;
  readonly #fits = (text: string) => fitsLine(this.#host.renderRoot, text);
  #dropZone: HTMLElement | null = null;
  /** The lesson that the reader has left for the laboratory. */
  #explored: State["source"] | undefined;
  /** The source in which `#gradeEarly` has last looked for a test. */
  #searched: State["source"] | undefined;

  constructor(host: RaftCluster) {
    defineParts(PARTS);
    const controller = new Controller(host, platformOf(host), {
      resolve: (opening, seed, signal) => this.#resolve(opening, seed, signal),
      adviceOn: (source) => this.mistakes.adviceOn(source),
      posterUs: () => this.figure.posterOnScreenUs,
      posterNotReached: () => this.mistakes.posterNotReached(host.poster),
      picture: (subject) => this.figure.toSave(subject),
      hasRoomForPanel: () => this.#width.kind === "window",
    });
    GUIDE.value?.addGuide(controller);
    this.controller = controller;
    this.#host = host;
    this.#downloads = new Downloads(host, controller, ClusterView.isIncluded);
    this.given = new GivenSource(host, controller, this.#downloads);
    this.#resolveTest = testResolver(controller, () => this.#scorePart);
    this.mistakes = new Mistakes(host);
    this.figure = new StillPicture(host, controller, this.given, (stageMode) =>
      stageParts(partsIn(host.parts, "all"), stageMode),
    );
    this.#width = new Width(host);
    submitByScript(host);
    shieldComposition(host);
    // The guide moves the focus by itself.
    keepFocusIn(host, () => controller.narrator.room !== undefined);
    host.addController(new Resolution(() => controller.refreshTheme()));
    host.addController(new Visibility(host, controller));
    host.addController(new FigureCheck(controller, this.mistakes));
    host.addController(this);
    controller.observe({
      stateChanged: (before, after) => {
        if (before.showsPoster !== after.showsPoster) {
          passOnPosterRoom(host.renderRoot);
        }
        const hasOtherPicture =
          before.shown !== after.shown && lowPicture(before) !== lowPicture(after);
        if (hasOtherPicture || DRAWS.some((name) => before[name] !== after[name])) {
          host.requestUpdate();
        }
      },
    });
  }

  /** Records that the element has entered a page. Everything that the host has set so far counts as its tag. */
  attach(): void {
    this.given.note({ layout: layoutIn(this.#host.layout) !== undefined });
    this.given.endTag();
    this.mistakes.reveal();
    // pandoc takes any tag whose `src` it embeds for an image, which would hide the controls from a screen reader.
    if (this.#host.src.startsWith("data:") && this.#host.role === "img") {
      this.#host.role = null;
    }
    const language = loadLanguage(this.#host, "all");
    if (language) {
      this.controller.session.waitFor(language);
    }
    this.controller.session.attach();
  }

  languageChanged(): void {
    this.controller.rewordFailure();
    this.controller.narrator.reword();
    this.controller.refreshTheme();
    this.controller.redraw();
  }

  setInstruments(wanted: boolean): void {
    const { controller } = this;
    controller.instruments = wanted
      ? (controller.instruments ?? instrumentsFor(controller))
      : undefined;
  }

  follow(changed: PropertyValues): void {
    for (const name of CHECKED) {
      this.mistakes.check(name, this.#host[name]);
    }
    for (const name of ["paused", "instruments"]) {
      this.mistakes.check(name, this.#host.getAttribute(name));
    }
    if (changed.has("parts") && namesPanel(this.#host.parts)) {
      this.controller.selection.showPanel("docked");
    }
    if (["poster", "level", "parts"].some((name) => changed.has(name))) {
      this.controller.redraw();
    }
    if (changed.has("layout")) {
      this.controller.showAs(layoutIn(this.#host.layout) ?? "ring");
    }
  }

  hostUpdated(): void {
    const frame = this.#host.renderRoot.querySelector<HTMLElement>(".laboratory, .guided");
    if (frame && frame !== this.#dropZone) {
      this.#dropZone = frame;
      acceptDrops(frame, this.controller);
    }
    this.#gradeEarly();
  }

  /** Printing cannot wait for a grading, so a figure with a test starts before it comes into view. */
  #gradeEarly(): void {
    const { run, source, session } = this.controller;
    if (run || source === this.#searched || !session.attached) {
      return;
    }
    this.#searched = source;
    CORE.load()
      .then(() => testRunIn(source, undefined, this.#scorePart) && session.wake())
      // Any failure is reported when the element comes into view.
      .catch(() => undefined);
  }

  /** Our own site chooses its parts by the section, and the next section may have the score. */
  get #scorePart(): ScorePart {
    const named = this.controller.state.fillsWindow ? [] : namedParts(this.#host.parts);
    return named.length === 0 ? "implied" : named.includes("score") ? "named" : "absent";
  }

  render() {
    const { unavailable, refusal, failure, run } = this.controller.state;
    const awaitsFile = this.given.hasFile && this.controller.wanted.isFetching;
    if (unavailable !== undefined) {
      return absent(unavailable);
    }
    if (refusal !== undefined) {
      return absent(failure ?? refusal, { offersRetry: false });
    }
    return html`${this.figure.render()}${awaitsFile && !run ? loading() : this.#cluster()}`;
  }

  /** A first run waits for the arrangement that suits its source, which may be the guide. */
  #resolve(opening: Opening, seed: number | undefined, signal: AbortSignal): ReturnType<Resolver> {
    const host = this.#host;
    const lacksGuide = this.#isGuided && !GUIDE.value;
    // After a refusal, only `open` gets here, and its caller needs the answer at once.
    const { run, state } = this.controller;
    if (run || state.refusal !== undefined || !(lacksGuide || host.isUpdatePending)) {
      return this.#resolveTest(opening, seed, signal);
    }
    return Promise.resolve(lacksGuide && this.#downloads.get(GUIDE))
      .then(() => host.updateComplete)
      .then(() => (signal.aborted ? opening : this.#resolveTest(opening, seed, signal)));
  }

  #cluster() {
    const { controller } = this;
    const host = this.#host;
    const controls = controlsIn(host.level);
    const parts = partsIn(host.parts, controls);
    const isGuided = this.#isGuided;
    this.#downloads.isLaboratory = !isGuided;
    const options = {
      controls,
      parts,
      width: this.#width.kind,
      fillsWindow: controller.state.fillsWindow,
    };
    const room = isGuided ? undefined : { ...narratorRoom(options), fits: this.#fits };
    const layout = { room, hasExplain: !isGuided && hasExplain(options) };
    const { state } = controller;
    // Every change of the state is announced to all parts, and most renderings change neither.
    if (
      layout.hasExplain !== state.hasExplain ||
      JSON.stringify(room) !== JSON.stringify(state.room)
    ) {
      controller.set(layout);
    }
    return isGuided ? this.#guided() : laboratory(controller, options);
  }

  /** A lesson or an exercise is shown in the guide, unless the host has chosen other `parts`. */
  get #isGuided(): boolean {
    const { parts } = this.#host;
    return parts === null ? this.#hasLesson : partsIn(parts, "all").has("guide");
  }

  get #hasLesson(): boolean {
    const { source, linkBase } = this.controller.state;
    // Only our own site offers links. There, the reader's section chooses between the guide and the laboratory.
    const isHosts = linkBase === undefined && source !== this.#explored && isLesson(source);
    return this.given.isGuided || isExercise(source) || isHosts;
  }

  #guided() {
    const { controller } = this;
    if (GUIDE.value) {
      const { guided, addGuide } = GUIDE.value;
      const layout = layoutIn(this.#host.layout);
      const guidedController = addGuide(controller);
      guidedController.guide.standsAlone = !this.given.isGuided && !controller.state.fillsWindow;
      return guided(guidedController, layout, () => this.#explore());
    }
    void this.#downloads.get(GUIDE).then(() => this.#host.requestUpdate());
    const { failure } = controller.state;
    return loading(
      failure === undefined ? nothing : banner(failure, undefined, controller, undefined),
    );
  }

  /**
   * Switches from the guide to the laboratory, unless the host page cancels the `raft-explore`
   * event to handle it itself.
   */
  #explore(): void {
    if (
      this.#host.dispatchEvent(
        new CustomEvent("raft-explore", { bubbles: true, composed: true, cancelable: true }),
      )
    ) {
      this.given.isGuided = false;
      this.#explored = this.controller.source;
      this.#host.parts = null;
      this.#host.requestUpdate();
    }
  }
}
