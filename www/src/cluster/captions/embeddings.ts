/** Decides what the code of each kind holds: the run, the captions, and whatever a revised figure had. */
import words from "../../../../src/text/en/embed.json" with { type: "json" };
import { linkOf, type Recording, type Step } from "../../../pkg/raftarium.js";
import { runSummary } from "../../base/text/run-summary.js";
import { translated } from "../../base/text/say.js";
import type { Attributes, Embedding, WrittenLesson } from "../../base/text/snippets.js";
import { enterCore, isLink, openLink } from "../../base/wasm/load.js";
import type { Controller } from "../../model/core/controller.js";
import { posterUsIn } from "../../model/core/poster.js";
import type { RunningWorld } from "../../model/core/world/running-world.js";
import { fallbackPicture, fallbackPoster, layoutOf } from "../stage/picture.js";
import { type Draft, firstDifferenceUs } from "./draft.js";
import { lessonIn, recordingOf } from "./given.js";
import { stepsOf } from "./moments.js";
import type { Original } from "./work.js";

/** These attributes say how a figure is played, which differs with and without own captions. */
const PLAYBACK = ["parts", "level", "controls", "paused"];

export function aboutRun(run: RunningWorld): string {
  const { title, timing } = run.scenario;
  const { interventions = [] } = run.enter((world) => world.recording());
  return runSummary(interventions, timing.tick_us) ?? translated(title);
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

/** Replaces the layout of a step or a tag. The ring is the default, and needs no name. */
function withLayout<T extends Step | Attributes>(fields: T, layout: Step["layout"]): T {
  const { layout: _, ...others } = fields;
  return layout && layout !== "ring" ? { ...fields, layout } : (others as T);
}

/** The embeddings of a run, as it was at one moment. */
export class Embeddings {
  readonly #original: Original | undefined;
  readonly #recording: Recording;
  readonly #fragment: string;
  readonly #about: string;
  readonly #picture: string;
  /** The picture of the pasted tag's `poster`. */
  readonly #poster: string | undefined;
  readonly #layout: Step["layout"];
  /** True if the author has chosen another view since the figure was pasted. */
  readonly #hasNewView: boolean;

  constructor(controller: Controller, run: RunningWorld, original: Original | undefined) {
    this.#original = original;
    this.#recording = run.enter((world) => world.recording());
    this.#fragment = controller.sharing.address()?.fragment ?? "";
    this.#about = aboutRun(run);
    const lesson = original && lessonIn(original.source);
    const exerciseTitle = lesson && hasTask(lesson) ? lesson.title : undefined;
    this.#picture = fallbackPicture(run, controller.state, exerciseTitle);
    const posterUs = posterUsIn(original?.attributes?.poster);
    if (posterUs !== undefined && exerciseTitle === undefined) {
      this.#poster = fallbackPoster(run, controller.state, posterUs);
    }
    this.#layout = layoutOf(controller.state);
    this.#hasNewView = original !== undefined && original.stageMode !== controller.state.stageMode;
  }

  /** The picture that the figure had, if it still belongs to the run. */
  get pastedPicture(): string | undefined {
    return this.#isUnchanged ? this.#original?.picture : undefined;
  }

  atMoment(): Embedding {
    // A link's moment wins over a poster.
    const picture = this.pastedPicture ?? this.#picture;
    return { ...this.#common(false), link: `#${this.#fragment}`, picture };
  }

  fromStart(): Embedding {
    const original = this.#original;
    const embedding = { ...this.#common(false), link: this.#startLink(this.#recording) };
    // A scenario's name or JSON is easier to read and to edit than a link, but no attribute names a diagram.
    const needsLink = !this.#isUnchanged || (this.#hasNewView && !this.#layout);
    return original && !needsLink && !original.isLesson && !isLink(original.source)
      ? { ...embedding, scenario: original.source }
      : embedding;
  }

  withCaptions(draft: Draft): Embedding {
    const kept = draft.rows.filter(({ text, isRemoved }) => !isRemoved && text.trim() !== "");
    const steps = stepsOf(kept, this.#layout).map((step) =>
      this.#hasNewView && this.#layout ? withLayout(step, this.#layout) : step,
    );
    const given = draft.given?.lesson;
    // The link to a changed run has the lesson's rules, and must not have its old captions.
    const { recording, rules, ...others } = given ?? {};
    const scenario = given ? recordingOf(given).scenario : this.#recording.scenario;
    const fields = draft.isAsGiven && given ? given : others;
    const lesson = { ...fields, title: draft.title ?? words.usual_title, steps };
    return {
      ...this.#common(true),
      link: this.#startLink({ ...this.#recording, scenario }),
      about: paragraphOf(lesson),
      lesson,
    };
  }

  /** True if the run has exactly the actions of the pasted figure. */
  get #isUnchanged(): boolean {
    const { interventions = [] } = this.#recording;
    return firstDifferenceUs(this.#original?.actions ?? [], interventions) === Infinity;
  }

  #common(isLesson: boolean) {
    const original = this.#original;
    const given = original?.attributes;
    const isSameKind = original?.isLesson === isLesson;
    const others = Object.entries(given ?? {}).filter(([name]) => !PLAYBACK.includes(name));
    const attributes: Attributes = isSameKind && given ? given : Object.fromEntries(others);
    // The guide shows no diagrams, and each of its steps names its own layout.
    const hasNewView = this.#hasNewView && (this.#layout !== undefined || !isLesson);
    const layout = isLesson ? undefined : this.#layout;
    return {
      about: this.#about,
      picture: this.pastedPicture ?? this.#poster ?? this.#picture,
      attributes: hasNewView ? withLayout(attributes, layout) : attributes,
      expressions: original?.expressions,
      hasOwnPlayback: isSameKind && given !== undefined,
      content: original?.keepsContent ? original.content : undefined,
      frame: original?.frame,
    };
  }

  #startLink(recording: Recording): string {
    // The selection and the open panel belong to the moment.
    const { sight, speed_ppm } = openLink(this.#fragment).view ?? {};
    const original = this.#original;
    const view = { paused: !original?.plays || original.isLesson, sight, speed_ppm };
    return `#${enterCore(() => linkOf(JSON.stringify({ recording, view }))).fragment}`;
  }
}
