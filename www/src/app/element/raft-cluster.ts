/**
 * `<raft-cluster>`: an interactive Raft cluster.
 *
 * ```html
 * <raft-cluster scenario="failover" seed="7" speed="0.1"></raft-cluster>
 * ```
 *
 * `docs/src/element.md` lists the attributes. The events are listed in `model/state/events.ts`, and the
 * colours at the top of `picture/canvas/palette.ts`. The element's children are shown without
 * JavaScript, without WebAssembly, and in print (see `still-picture.ts`).
 *
 * This file holds the element's public interface and its custom element lifecycle. Everything else
 * is in `cluster-view.ts`, which `raftarium-light.js` downloads when the first element enters a page. Calls
 * wait in a queue until then. Two elements on a page share only the compiled core.
 */

import { html, LitElement, type PropertyValues } from "lit";
import type {
  Action,
  Answer,
  Lesson,
  Operation,
  ReadMode,
  Simulation,
} from "../../../pkg/raftarium.js";
import { inLanguageOf } from "../../base/languages/languages.js";
import { withoutLogin } from "../../base/loading/address.js";
import { Lazy } from "../../base/loading/lazy.js";
import { inEnglish } from "../../base/text/language.js";
import { NoWorldError } from "../../base/wasm/errors.js";
import { PLAYER_MODULE } from "../../base/wasm/modules.js";
import { anyDocument } from "../../cluster/ui/any-document.js";
import { keepUsedKeys } from "../../cluster/ui/host-keys.js";
import { defineOwnRem, inOwnRem } from "../../cluster/ui/own-rem.js";
import { PageScheme } from "../../cluster/ui/page-scheme.js";
import { notLoadedText } from "../../cluster/ui/retry.js";
import { ownSize, palette, reset, shared } from "../../cluster/ui/styles/shared.css.js";
import { isOn } from "../../features/authoring/logs/unread.js";
import type { GuidedController } from "../../features/guide/controller.js";
import type { Failure, RaftClusterEventMap } from "../../model/state/events.js";
import { FIRST_SCENARIO } from "../../model/state/state.js";
import type { Frame } from "../../model/world/frame.js";
import type { RunningWorld, WorldSource } from "../../model/world/running-world.js";
import { FIRST_SPEED } from "../../model/world/speed.js";
import type { Subject } from "../../picture/scene/subject.js";
import { absent, loading } from "./absent.js";
import type { DeleteAnswer, GetAnswer, PutAnswer } from "./answers.js";
import type { ClusterView } from "./cluster-view.js";
import { turnToDownload } from "./download-turn.js";
import { BROWSER } from "./platform.js";
import { layout } from "./raft-cluster.css.js";
import type { TestFile } from "./test-file.js";
import { VERSION } from "./version.js";

/** @internal */
export const CLUSTER_VIEW = new Lazy(() => import("./cluster-view.js"));

/**
 * @attr {string} lang - The language, such as `zh-Hans`. The default is that of the nearest element with `lang`.
 * @attr {string} data-poster - Sets `poster`. Prefer it in a tag, because pandoc takes `poster` for a file's address.
 */
// biome-ignore lint/suspicious/noUnsafeDeclarationMerging: only overloads of its methods are added.
export class RaftCluster extends anyDocument(LitElement) {
  static override properties = {
    scenario: { noAccessor: true },
    link: { noAccessor: true },
    src: { noAccessor: true },
    seed: { type: Number, noAccessor: true },
    speed: { type: Number, noAccessor: true },
    paused: { type: Boolean, noAccessor: true },
    instruments: { type: Boolean, noAccessor: true },
    playing: { attribute: false, noAccessor: true },
    level: {},
    parts: {},
    layout: {},
    poster: {},
    theme: { reflect: true },
  };
  /** The level of controls: `none`, `play`, `steps` or `all`. */
  declare level: string | null;
  /** The names of the parts to show. See `options.ts`. */
  declare parts: string | null;
  /** The arrangement of the stage: `ring`, `rows`, `disk` or `regions`. A lesson's step may name its own. */
  declare layout: string | null | undefined;
  /** The moment that an unplayed figure shows and prints, in seconds, such as `0.332417`. */
  declare poster: string | number | null | undefined;
  declare theme: "light" | "dark" | undefined;
  /** @internal */
  readonly languagePart = "all";

  /**
   * The controller that all parts of the element share. With `raftarium-light.js` it may be missing before
   * `raft-ready`, and has a guide only for a lesson.
   */
  declare readonly controller: GuidedController;

  #view: ClusterView | undefined;
  /** The calls that wait for the view, and the values that the properties return meanwhile. */
  readonly #queue: ((view: ClusterView) => void)[] = [];
  readonly #early = {
    scenario: FIRST_SCENARIO as WorldSource,
    seed: undefined as number | undefined,
    speed: FIRST_SPEED,
    playing: !BROWSER.prefersStillness(),
    instruments: false,
  };
  #src = "";
  /** The reason why the view could not be downloaded. */
  #failure: string | undefined;
  /** The sentence that the host last put into the status line. */
  #said = "";
  readonly #states = statesOf(this);
  readonly #scheme = new PageScheme(this, (scheme) => {
    const states = this.#states;
    states.delete(scheme === "dark" ? "light" : "dark");
    states.add(scheme);
    this.refreshTheme();
  });

  static override styles = [reset, shared, ownSize, palette, layout].map(inOwnRem);

  /** The version of Raftarium. */
  static readonly version = VERSION;

  /** Registers `<raft-cluster>` as a custom element, unless it is already registered. */
  static define(): void {
    defineOwnRem(window);
    if (!customElements.get("raft-cluster")) {
      customElements.define("raft-cluster", RaftCluster);
      // Before iOS 18.3, a tap outside a popover closes it only where a script listens (WebKit bug 267688).
      document.addEventListener("pointerdown", () => undefined);
    }
  }

  constructor() {
    super();
    this.level = null;
    this.parts = null;
    keepUsedKeys(this);
    if (CLUSTER_VIEW.value) {
      this.#begin(new CLUSTER_VIEW.value.ClusterView(this));
    }
  }

  // --- properties ---

  /** The name of a shipped scenario or lesson, or a scenario, recording, lesson or test file as JSON text or as an object. */
  get scenario(): WorldSource {
    return this.#view?.given.get() ?? this.#early.scenario;
  }

  set scenario(scenario: WorldSource | Lesson | TestFile | null | undefined) {
    const source = scenario as WorldSource | null | undefined;
    this.#early.scenario = source || FIRST_SCENARIO;
    this.#call(({ given }) => given.set("scenario", source));
  }

  /**
   * The fragment of a link to the displayed moment. If the complete run does not fit into a link,
   * the link omits the other branches or the actions. It is `undefined` before `raft-ready`, or if
   * even that link would be too long. Setting it opens the linked moment.
   */
  get link(): string | undefined {
    const fragment = this.#view?.controller.sharing.address()?.fragment;
    return fragment === undefined ? undefined : `#${fragment}`;
  }

  set link(link: string | null | undefined) {
    this.#call(({ given }) => given.set("link", link));
  }

  /** The address of a file with a scenario, a recording or a lesson. Setting it loads the file. */
  get src(): string {
    return this.#src;
  }

  set src(src: string | null | undefined) {
    // Material for MkDocs assigns each `src` to itself before the element is upgraded, when it is still undefined.
    if (src === undefined && !this.hasUpdated && this.hasAttribute("src")) {
      return;
    }
    this.#src = String(src ?? "").trim();
    // The view may arrive after a router has changed the page's address.
    const isAddress = this.#src !== "" && URL.canParse(this.#src, this.baseURI);
    const address = isAddress ? withoutLogin(this.#src, this.baseURI) : this.#src;
    this.#call(({ given }) => given.set("src", address));
  }

  /** The seed in use. Setting it restarts the cluster. */
  get seed(): number | undefined {
    return this.#settings.seed;
  }

  set seed(seed: number | null | undefined) {
    this.#early.seed = seed ?? undefined;
    this.#call(({ controller }) => {
      controller.seed = seed;
    });
  }

  /** The ratio of virtual time to wall time, from 1/100 to 100. Clearing it restores the default. */
  get speed(): number {
    return this.#settings.speed;
  }

  set speed(speed: number | null | undefined) {
    // The attribute has the text that could not be read as a number.
    const written = Number.isNaN(speed) ? (this.getAttribute("speed") ?? speed) : speed;
    this.#call(({ mistakes }) => mistakes.check("speed", written));
    this.#early.speed = speed ?? FIRST_SPEED;
    this.#call(({ controller, given }) => {
      controller.speed = speed;
      given.note({ speed: Number(speed) > 0 });
    });
  }

  get playing(): boolean {
    return this.#settings.playing;
  }

  set playing(playing: boolean) {
    this.#setPlaying(playing);
    if (playing) {
      this.#call(({ controller }) => controller.actions.noteCall());
    }
  }

  get paused(): boolean {
    return !this.playing;
  }

  set paused(paused: boolean) {
    // A framework sets this property on every slide, so it is no call that lets a hidden cluster run.
    this.#setPlaying(!isOn(paused));
    this.#call(({ given }) => given.note({ paused: this.paused }));
  }

  /**
   * True if the element has the laboratory's instruments: the search, the rules, the clients' view, the
   * plots and the comparison. They are shown at the level `all`. Without them the element starts no worker.
   */
  get instruments(): boolean {
    return Boolean(this.#settings.instruments);
  }

  set instruments(wanted: boolean) {
    this.#early.instruments = isOn(wanted);
    this.#call((view) => view.setInstruments(isOn(wanted)));
  }

  // --- methods and state; see `Controller` ---

  /**
   * The simulation in the core, or `undefined` before `raft-ready` and while the element is outside
   * the page. Calling its `notices()` consumes the notices, so the page does not get them. Its
   * methods throw a `NoWorldError` once another world has started or the element has left the page.
   */
  get simulation(): Simulation | undefined {
    return this.run?.simulation;
  }

  get run(): RunningWorld | undefined {
    return this.#view?.controller.run;
  }

  /** The frame that was drawn last. During a replay, and while a poster is shown, it is another moment than that of `simulation`. */
  get snapshot(): Frame | undefined {
    return this.#view?.controller.shown.frame;
  }

  /** The sentence in the status line, as it is displayed: in the reader's language. */
  get status(): string {
    return this.#view?.controller.state.status ?? "";
  }

  /**
   * Loads the full module, and resolves to true on success.
   * @internal
   */
  loadFullModule(): Promise<boolean> {
    return CLUSTER_VIEW.load()
      .then(({ loadCore }) => loadCore())
      .then(
        () => true,
        () => false,
      );
  }

  play(): void {
    this.playing = true;
  }

  pause(): void {
    this.playing = false;
  }

  /** Pauses, and runs the next event of any kind. */
  step(): void {
    this.#move(({ controller }) => controller.steps.forwards("event"));
  }

  /** Pauses, and runs up to and including the next event that is not a clock tick. */
  stepOverTicks(): void {
    this.#move(({ controller }) => controller.steps.forwards("no_tick"));
  }

  /**
   * The same as `goTo`: goes backwards or forwards to the moment after the given number of events.
   * Later events are kept.
   */
  rewind(events: number): void {
    this.goTo(events);
  }

  /** Goes backwards or forwards to the moment after the given number of events. */
  goTo(events: number): void {
    // A figure prints without a run, and a new run forgets this choice, so it is noted both now and then.
    this.#call(({ figure }) => figure.keepMoment());
    this.#move(({ figure, controller }) => {
      figure.keepMoment();
      controller.goTo(events);
    });
  }

  /**
   * Writes `value` under `key` as client 1, and waits for the answer in virtual time. It first
   * waits for the run that was last asked for. Rejects with a `SimulationError` if the
   * request is refused, with a `GaveUpError` if the client gives up, with a `NoWorldError` if the
   * source fails or the world is closed before it answers, and with a `CoreError` if the core fails.
   */
  put(key: string, value: string): Promise<PutAnswer> {
    return this.ask({ put: { key, value } }) as Promise<PutAnswer>;
  }

  /**
   * Reads `key` as client 1, and waits for the answer in virtual time. `reads` chooses how the read
   * is served, and defaults to the protocol's setting.
   */
  get(key: string, reads?: ReadMode): Promise<GetAnswer> {
    return this.ask({ get: { key } }, reads) as Promise<GetAnswer>;
  }

  /** Removes `key`, as client 1, and waits for the answer, in virtual time. */
  delete(key: string): Promise<DeleteAnswer> {
    return this.ask({ delete: { key } }) as Promise<DeleteAnswer>;
  }

  /** Sends any operation as client 1. See `put` for the errors. */
  ask(operation: Operation, reads?: ReadMode): Promise<Answer> {
    if (this.#view) {
      return inLanguageOf(this, () => this.controller.ask(operation, reads, "host"));
    }
    const answer = new Promise<Answer>((resolve, reject) => {
      let isRefused = false;
      this.#queue.push(() => isRefused || resolve(this.ask(operation, reads)));
      CLUSTER_VIEW.load().catch((error: unknown) => {
        isRefused = true;
        reject(new NoWorldError(inEnglish(() => notLoadedText(error))));
      });
    });
    // With this handler a caller may drop the promise without an unhandled rejection.
    answer.catch(() => undefined);
    return answer;
  }

  /**
   * Applies an action to the world. Throws a `SimulationError` if the action is refused, and a
   * `NoWorldError` if no world exists or is expected. If the run that was last asked for has not
   * begun, applies the action once it has, and reports a refusal with `raft-error` instead of throwing.
   */
  apply(action: Action): void {
    this.#call(({ controller }) => controller.actions.apply(action, "host"));
  }

  /**
   * Applies an action to the world, or shows in the status line why it was refused. Returns true if
   * it was applied. Unlike `apply`, it returns false instead of waiting for a run.
   */
  attempt(action: Action): boolean {
    const controller = this.#view?.controller;
    if (!controller || controller.wanted.delays("host")) {
      return false;
    }
    return inLanguageOf(this, () => controller.attempt(action, "host"));
  }

  /**
   * Opens another scenario, recording or lesson, and returns true. If the source is invalid, shows
   * the error, keeps the running world and returns false. If no world can start yet, only remembers
   * the source and returns true. A test also returns true before it is graded, and `raft-error` reports
   * its failure.
   */
  open(scenario: WorldSource | Lesson | TestFile, seed?: number): boolean {
    if (!this.#view) {
      Object.assign(this.#early, { scenario, seed });
      this.#queue.push(() => this.open(scenario, seed));
      return true;
    }
    const { given } = this.#view;
    return inLanguageOf(this, () => given.open(scenario as WorldSource, seed));
  }

  /** Shows the subject in the inspector. */
  inspect(subject: Subject | undefined): void {
    if (subject) {
      this.#call(({ controller }) => controller.selection.showPanel("docked"));
    }
    this.#call(({ controller }) => controller.selection.inspect(subject));
  }

  select(replicas: readonly number[]): void {
    this.#call(({ controller }) => controller.selection.select(replicas));
  }

  /** Puts a sentence into the status line. */
  say(text: string): void {
    this.#said = text;
    this.#call(({ controller }) => controller.say(text));
  }

  /** Moves the keyboard focus to the item on the stage that last had it. */
  focusStage(): void {
    this.renderRoot.querySelector("raft-stage")?.focus();
  }

  showHelp(): void {
    this.#call(({ controller }) => controller.showHelp());
  }

  /** Reads the colours again, after the host changed a custom property. */
  refreshTheme(): void {
    this.#call(({ controller }) => controller.refreshTheme());
  }

  // --- lifecycle ---

  static override get observedAttributes(): string[] {
    // biome-ignore lint/complexity/noThisInStatic: Lit must read the properties of this class.
    return [...super.observedAttributes, "data-poster"];
  }

  /** pandoc takes `poster` for a file's address, so that attribute has a second spelling. */
  override attributeChangedCallback(name: string, old: string | null, value: string | null): void {
    if (name === "poster" || name === "data-poster") {
      this.poster = value ?? this.getAttribute("poster") ?? this.getAttribute("data-poster");
    } else {
      super.attributeChangedCallback(name, old, value);
    }
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#scheme.follow();
    if (window.parent !== window) {
      this.#states.add("framed");
    }
    this.#call((view) => view.attach());
    if (!this.#view) {
      void this.#download();
    }
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#scheme.leave();
    this.#call(({ controller }) => controller.session.detach());
  }

  /** @internal */
  languageChanged(): void {
    this.#view?.languageChanged();
    if (this.#view && this.status !== this.#said) {
      this.say("");
    }
  }

  override willUpdate(changed: PropertyValues): void {
    this.#call((view) => view.follow(changed));
  }

  override updated(changed: PropertyValues): void {
    if (changed.has("theme")) {
      this.refreshTheme();
    }
  }

  override render() {
    if (this.#view) {
      return this.#view.render();
    }
    return this.#failure === undefined
      ? html`<div class="instead"><slot></slot></div>${loading()}`
      : absent(this.#failure);
  }

  get #settings() {
    return this.#view?.controller ?? this.#early;
  }

  #setPlaying(playing: boolean): void {
    this.#early.playing = playing;
    this.#call(({ controller }) => {
      const set = () => {
        controller.playing = playing;
      };
      set();
      // A step or a seek that is waiting will pause the run, although it was called earlier.
      if (controller.wanted.hasCalls) {
        controller.wanted.whenThere(set, { by: "host", movesTime: true }).catch(() => undefined);
      }
    });
  }

  /** Steps or seeks in the run that was last asked for. */
  #move(move: (view: ClusterView) => void): void {
    this.#call((view) => view.controller.actions.moveForHost(() => move(view)));
  }

  /** Makes a call at once if the view is there, and otherwise when it arrives. */
  #call(call: (view: ClusterView) => void): void {
    if (this.#view) {
      const view = this.#view;
      inLanguageOf(this, () => call(view));
    } else {
      this.#queue.push(call);
    }
  }

  async #download(): Promise<void> {
    this.#states.add("awaited");
    await turnToDownload(this);
    PLAYER_MODULE.prefetch();
    const { ClusterView, HeldHeight } = await CLUSTER_VIEW.loadOrReport((error) => {
      this.#states.delete("awaited");
      this.#failure = inLanguageOf(this, () => notLoadedText(error));
      this.requestUpdate();
      const detail: Failure = { message: inEnglish(() => notLoadedText(error)), code: "core" };
      this.dispatchEvent(new CustomEvent("raft-error", { detail, bubbles: true, composed: true }));
    });
    // Moving the element during the download starts a second call of this method.
    if (!this.#view) {
      this.#begin(new ClusterView(this));
      this.controller.observe(new HeldHeight(this, this.#states));
    }
    // By then the parts have rendered.
    requestAnimationFrame(() => this.#states.delete("awaited"));
  }

  #begin(view: ClusterView): void {
    this.#view = view;
    Object.assign(this, { controller: view.controller });
    for (const call of this.#queue.splice(0)) {
      try {
        this.#call(call);
      } catch (error) {
        // The caller has long returned, and its mistake must not cancel the other calls.
        reportError(error);
      }
    }
    this.requestUpdate();
  }
}

/**
 * Returns an element's custom states. It has none if its tag has the attribute `is`, as when an apostrophe has cut
 * off a sentence in `scenario`. The element must still start, to report that mistake.
 */
function statesOf(element: HTMLElement): CustomStateSet {
  try {
    return element.attachInternals().states;
  } catch {
    return new Set<string>();
  }
}

type Listener<E> = ((event: E) => void) | { handleEvent(event: E): void };

export interface RaftCluster {
  addEventListener<K extends keyof RaftClusterEventMap>(
    type: K,
    listener: Listener<RaftClusterEventMap[K]>,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject | null,
    options?: boolean | AddEventListenerOptions,
  ): void;
  removeEventListener<K extends keyof RaftClusterEventMap>(
    type: K,
    listener: Listener<RaftClusterEventMap[K]>,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject | null,
    options?: boolean | EventListenerOptions,
  ): void;
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-cluster": RaftCluster;
  }
}
