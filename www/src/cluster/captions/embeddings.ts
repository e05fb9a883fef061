/** Decides what the code of each kind holds: the run, the captions, and whatever a revised figure had. */
import words from "../../../../src/text/en/embed.json" with { type: "json" };
import { linkOf, type Recording, type SharedView, type Step } from "../../../pkg/raftarium.js";
import { runSummary } from "../../base/text/run-summary.js";
import { translated } from "../../base/text/say.js";
import type { Attributes, Embedding, WrittenLesson } from "../../base/text/snippets.js";
import { enterCore, testLinkOf } from "../../base/wasm/load.js";
import { withoutTest } from "../../base/wasm/without-test.js";
import type { Controller } from "../../model/controller.js";
import { posterUsIn } from "../../model/time/poster.js";
import { linkedBy } from "../../model/time/sharing.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { fallbackPicture, fallbackPoster, layoutOf } from "../stage/picture.js";
import { type Draft, firstDifferenceUs } from "./draft.js";
import { lessonIn, recordingOf } from "./given.js";
import { narratedStepsOf, narratedUs, stepsOf } from "./moments.js";
import type { Original, Project } from "./work.js";

/** These attributes say how a figure is played, which differs with and without own captions. */
const PLAYBACK = ["parts", "level", "paused"];
/** Without `parts`, a lesson would open in the guide. */
const FIGURE_PARTS = "ring logs stores";
/** The manual's tag for a graded run. Its list of events has the clients' JSON. */
const SCORE_PLAYBACK = { parts: "ring logs score narration", paused: "" };
const POSTER_EXPRESSION = /^(data-)?poster=/;

export function aboutRun(run: RunningWorld): string {
  const { interventions = [] } = run.enter((world) => world.recording());
  return runSummary(interventions, run) ?? translated(run.scenario.title);
}

/** On paper and without scripts, the captions stand for the lesson, unless they could answer its tasks. */
export function paragraphOf(lesson: WrittenLesson): string {
  return hasTask(lesson) ? lesson.title : joinedCaptions(lesson);
}

export function joinedCaptions({ steps }: WrittenLesson): string {
  return steps.map(({ say }) => say).join(" ");
}

function hasTask({ steps }: WrittenLesson): boolean {
  return steps.some(({ task }) => task);
}

/** True if the embedding of this lesson leaves something out. */
export function hasSolution({ steps }: WrittenLesson): boolean {
  return steps.some(
    ({ task }) => task?.solution?.length || task?.not_yet?.some(({ example }) => example?.length),
  );
}

/** Leaves out what `Lesson::without_solutions` does for a link, and keeps the other fields as the author wrote them. */
function withoutSolution(step: Step): Step {
  if (!step.task) {
    return step;
  }
  const { solution, not_yet, ...task } = step.task;
  const explanations = not_yet?.map(({ example, ...explanation }) => explanation);
  return { ...step, task: { ...task, ...(explanations && { not_yet: explanations }) } };
}

/** Replaces the layout of a step or a tag. The ring is the default, and needs no name. */
function withLayout<T extends Step | Attributes>(fields: T, layout: Step["layout"]): T {
  const { layout: _, ...others } = fields;
  return layout && layout !== "ring" ? { ...fields, layout } : (others as T);
}

/** The embeddings of a run, as it was at one moment. */
export class Embeddings {
  /** False for a lesson with tasks, whose poster could give an answer away. */
  readonly takesPoster: boolean;
  /** The time of the chosen poster, or else of the pasted one. */
  readonly posterUs: number | undefined;
  /** The picture of the moment on screen. */
  readonly picture: string;
  readonly #chosenPoster: Attributes | undefined;
  readonly #original: Original | undefined;
  readonly #recording: Recording;
  readonly #fragment: string;
  readonly #view: SharedView;
  readonly #builtInTest: string | undefined;
  readonly #about: string;
  readonly #figureParts: string;
  /** The poster's picture. */
  readonly #poster: string | undefined;
  readonly #layout: Step["layout"];
  /** True if the author has chosen another view since the figure was pasted. */
  readonly #hasNewView: boolean;

  constructor(controller: Controller, run: RunningWorld, { original, posterUs }: Project) {
    this.#original = original;
    this.#recording = run.enter((world) => world.recording());
    this.#fragment = controller.sharing.address()?.fragment ?? "";
    this.#view = controller.sharing.view;
    this.#builtInTest = controller.sharing.builtInTest;
    this.#about = aboutRun(run);
    this.#figureParts = run.timekeeping.by === "moves" ? `${FIGURE_PARTS} network` : FIGURE_PARTS;
    const lesson = original && lessonIn(original.source);
    const exerciseTitle = lesson && hasTask(lesson) ? lesson.title : undefined;
    this.picture = fallbackPicture(run, controller.state, exerciseTitle);
    this.takesPoster = exerciseTitle === undefined;
    if (posterUs === "removed") {
      this.#chosenPoster = {};
    } else if (posterUs !== undefined) {
      // A poster that shows an action must also have reached that action's caption.
      const us = original?.isNarrated ? narratedUs(posterUs, this.#recording) : posterUs;
      this.#chosenPoster = { poster: String(us / 1e6) };
    }
    this.posterUs =
      posterUs === "removed" ? undefined : (posterUs ?? posterUsIn(original?.attributes?.poster));
    if (this.posterUs !== undefined && this.takesPoster) {
      this.#poster = fallbackPoster(run, controller.state, this.posterUs);
    }
    this.#layout = layoutOf(controller.state);
    this.#hasNewView = original !== undefined && original.stageMode !== controller.state.stageMode;
  }

  /** The picture that the figure had, if it still belongs to the run. */
  get pastedPicture(): string | undefined {
    return this.#isUnchanged ? this.#original?.picture : undefined;
  }

  /** False if the poster is so far from the start that the element would ignore it. */
  get reachesPoster(): boolean {
    return this.#poster !== undefined;
  }

  /** True for a graded run. A figure with captions leaves its score behind. */
  get hasTest(): boolean {
    return this.#recording.scenario.test !== undefined;
  }

  atMoment(): Embedding {
    // A link's moment wins over a poster.
    const picture = this.pastedPicture ?? this.picture;
    return { ...this.#withoutCaptions(), link: `#${this.#fragment}`, picture };
  }

  fromStart(): Embedding {
    const original = this.#original;
    if (this.#builtInTest !== undefined) {
      return this.#startOfTest(this.#builtInTest);
    }
    const embedding = { ...this.#withoutCaptions(), ...this.#startLink(this.#recording) };
    // A scenario's name or JSON is easier to read and to edit than a link, but no attribute names a diagram.
    const needsLink = !this.#isUnchanged || (this.#hasNewView && !this.#layout);
    return original && !needsLink && !original.isLesson && !linkedBy(original.source)
      ? { ...embedding, scenario: original.source }
      : embedding;
  }

  withCaptions(draft: Draft): Embedding {
    const { kept } = draft;
    const { lesson: given, isNarrated = false } = draft.given ?? {};
    const steps = isNarrated
      ? narratedStepsOf(kept, this.#recording)
      : stepsOf(kept, this.#layout).map((step) =>
          this.#hasNewView && this.#layout ? withLayout(step, this.#layout) : step,
        );
    const title = draft.title ?? words.usual_title;
    // The link to a changed run has the lesson's rules, and must not have its old captions.
    const { recording, rules, ...others } = given ?? {};
    const run = withoutTest(this.#recording);
    const { scenario: running } = run;
    // An older lesson may omit this field, and then has another default than the link's recording.
    const { candidates_catch_up = false } = running;
    const played = given ? { ...recordingOf(given).scenario, candidates_catch_up } : running;
    // The narrator's line has the run's title. Under a new title, the link would spell out the old captions.
    const isRetitled = isNarrated && translated(played.title ?? "") !== title;
    const scenario = isRetitled ? { ...played, title, story: "" } : played;
    const fields = draft.isAsGiven && given && !isRetitled ? given : others;
    const lesson = { ...fields, title, steps: steps.map(withoutSolution) };
    const common = this.#common(!isNarrated);
    const parts = common.attributes.parts ?? this.#figureParts;
    return {
      ...common,
      ...(isNarrated && { attributes: { ...common.attributes, parts } }),
      ...this.#startLink({ ...run, scenario }),
      about: paragraphOf(lesson),
      lesson,
    };
  }

  /** True if the run has exactly the actions of the pasted figure. */
  get #isUnchanged(): boolean {
    const { interventions = [] } = this.#recording;
    return firstDifferenceUs(this.#original?.actions ?? [], interventions) === Infinity;
  }

  #startOfTest(name: string): Embedding {
    const { seed } = this.#recording;
    const embedding = this.#withoutCaptions();
    const view = this.#startView;
    if (view.sight !== undefined || view.speed_ppm !== undefined) {
      const shown = { moment: { events: 0, at_us: 0 }, view };
      return { ...embedding, link: `#${testLinkOf({ name, seed, shown })}` };
    }
    const fragment = testLinkOf({ name, seed });
    const needsSeed = fragment !== testLinkOf({ name });
    const attributes = { ...(needsSeed && { seed: String(seed) }), ...embedding.attributes };
    return { ...embedding, link: `#${fragment}`, scenario: name, attributes };
  }

  #withoutCaptions() {
    const common = this.#common(false);
    return this.hasTest && !common.hasOwnPlayback
      ? { ...common, hasOwnPlayback: true, attributes: { ...SCORE_PLAYBACK, ...common.attributes } }
      : common;
  }

  #common(isInGuide: boolean) {
    const original = this.#original;
    const given = original?.attributes;
    const wasInGuide = original?.isLesson && !original.isNarrated;
    const hasOwnPlayback = given !== undefined && wasInGuide === isInGuide;
    const isPosterRemoved = this.#chosenPoster && this.posterUs === undefined;
    const kept = Object.entries(given ?? {}).filter(
      ([name]) =>
        (hasOwnPlayback || !PLAYBACK.includes(name)) && !(name === "poster" && isPosterRemoved),
    );
    const attributes = { ...Object.fromEntries(kept), ...this.#chosenPoster };
    // The guide shows no diagrams, and each of its steps names its own layout.
    const hasNewView = this.#hasNewView && (this.#layout !== undefined || !isInGuide);
    const layout = isInGuide ? undefined : this.#layout;
    return {
      about: this.#about,
      picture: this.pastedPicture ?? this.#poster ?? this.picture,
      attributes: hasNewView ? withLayout(attributes, layout) : attributes,
      expressions: original?.expressions?.filter(
        (it) => !(this.#chosenPoster && POSTER_EXPRESSION.test(it)),
      ),
      hasOwnPlayback,
      content: original?.keepsContent ? original.content : undefined,
      frame: original?.frame,
    };
  }

  /** The selection and the open panel belong to the moment. */
  get #startView(): SharedView {
    const { sight, speed_ppm } = this.#view;
    const original = this.#original;
    const paused = !original?.plays || original.isLesson;
    return { paused, ...(sight && { sight }), ...(speed_ppm && { speed_ppm }) };
  }

  #startLink(recording: Recording): Pick<Embedding, "link" | "isTooLarge"> {
    const shared = JSON.stringify({ recording, view: this.#startView });
    const { fragment = "", whole } = enterCore(() => linkOf(shared));
    return { link: `#${fragment}`, isTooLarge: !whole };
  }
}
