/**
 * `<raft-cluster>`: an interactive Raft cluster.
 *
 * ```html
 * <raft-cluster scenario="leader-crash" seed="7" speed="0.1"></raft-cluster>
 * ```
 *
 * Attributes and properties: `scenario` (the name of a shipped scenario, or the JSON text of a
 * scenario, a recording or a CS3700 test file; the property also accepts an object), `link` (the
 * fragment of a link to a moment of a run), `seed`, `speed` (virtual time per wall time), `paused`,
 * `level` and `parts` (see `options.ts`), `instruments` (adds the laboratory's instruments, which
 * run in workers), and `theme` (`light` or `dark`; by default it follows the host page). The events
 * are listed in `core/events.ts`, and the colours at the top of `canvas/palette.ts`. The element's
 * children are shown without JavaScript, without WebAssembly, and in print (see `figure.ts`).
 *
 * This file holds the element's public interface and its custom element lifecycle. Everything else
 * is in the controller, which the parts share. Two elements on a page share only the compiled core.
 */
import { html, LitElement, type PropertyValues } from "lit";
import type {
  Action,
  Answer,
  Lesson,
  Operation,
  ReadMode,
  Simulation,
} from "../../pkg/raftarium.js";
import { acceptDrops } from "../controls/scenario-file.js";
import type { RaftClusterEventMap } from "../core/events.js";
import type { Frame } from "../core/session.js";
import type { State } from "../core/state.js";
import type { RunningWorld, WorldSource } from "../core/world/running-world.js";
import { isExercise } from "../exercise/exercise.js";
import { GuidedController } from "../guide/controller.js";
import type { Subject } from "../picture/subject.js";
import { anyDocument } from "../ui/any-document.js";
import { submitByScript } from "../ui/forms.js";
import { keepArrowKeys } from "../ui/keys.js";
import { defineOwnRem, inOwnRem } from "../ui/own-rem.js";
import { PageScheme } from "../ui/page-scheme.js";
import { ownSize, palette, reset, shared } from "../ui/shared.css.js";
import { loadCore } from "../wasm/load.js";
import { guided, laboratory, stageParts } from "./arrangements.js";
import { Figure } from "./figure.js";
import { GivenSource } from "./given-source.js";
import { instrumentsFor } from "./instruments.js";
import { define, FIRST_PARTS, LazyParts } from "./lazy-parts.js";
import { controlsIn, layoutIn, namesPanel, partsIn } from "./options.js";
import { BROWSER } from "./platform.js";
import { layout } from "./raft-cluster.css.js";
import { VERSION } from "./version.js";
import { Visibility } from "./visibility.js";
import { Width } from "./width.js";

/**
 * The state fields that the element's layout depends on. A change to any of them renders the
 * element again.
 */
const DRAWS: readonly (keyof State)[] = [
  "source",
  "guide",
  "coursePage",
  "run",
  "status",
  "stepped",
  "failure",
  "givenUp",
  "unavailable",
  "sight",
  "panel",
  "tab",
  "instruments",
];

// biome-ignore lint/suspicious/noUnsafeDeclarationMerging: only overloads of its methods are added.
export class RaftCluster extends anyDocument(LitElement) {
  static override properties = {
    scenario: { noAccessor: true },
    link: { noAccessor: true },
    seed: { type: Number, noAccessor: true },
    speed: { type: Number, noAccessor: true },
    paused: { type: Boolean, noAccessor: true },
    instruments: { type: Boolean, noAccessor: true },
    playing: { attribute: false, noAccessor: true },
    level: {},
    controls: {},
    parts: {},
    layout: {},
    theme: { reflect: true },
  };
  /** The level of controls: `none`, `play`, `steps` or `all`. */
  declare level: string | null;
  /**
   * The older name of `level`, which is still supported. In HTML, `controls` is a boolean
   * attribute, so some tools strip its value.
   */
  declare controls: string | null;
  /** The names of the parts to show. See `options.ts`. */
  declare parts: string | null;
  /** The arrangement of the stage: `ring`, `rows`, `disk` or `regions`. A lesson's step may name its own. */
  declare layout: string | null | undefined;
  declare theme: "light" | "dark" | undefined;

  /** The controller that all parts of the element share. */
  readonly controller = new GuidedController(this, BROWSER);

  readonly #given = new GivenSource(this.controller);
  readonly #figure: Figure = new Figure(this, this.controller, (sight) =>
    stageParts(partsIn(this.parts, "all"), sight),
  );
  readonly #lazy = new LazyParts(this.controller);
  readonly #width = new Width(this);
  readonly #internals = this.attachInternals();
  readonly #scheme = new PageScheme(this, (scheme) => {
    const { states } = this.#internals;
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
    define(FIRST_PARTS);
    if (!customElements.get("raft-cluster")) {
      customElements.define("raft-cluster", RaftCluster);
      // Before iOS 18.3, a tap outside a popover closes it only where a script listens (WebKit bug 267688).
      document.addEventListener("pointerdown", () => undefined);
    }
  }

  constructor() {
    super();
    this.level = null;
    this.controls = "all";
    this.parts = null;
    this.controller.sharing.hasRoomForPanel = () => this.#width.kind === "window";
    submitByScript(this);
    this.addEventListener("keydown", keepArrowKeys);
    this.addController(new Visibility(this, (isVisible) => this.controller.session.see(isVisible)));
    this.controller.observe({
      stateChanged: (before, after) => {
        if (DRAWS.some((name) => before[name] !== after[name])) {
          this.requestUpdate();
        }
      },
    });
  }

  // --- properties ---

  /** The name of a shipped scenario or lesson, or a scenario, recording or lesson as JSON text or as an object. */
  get scenario(): WorldSource {
    return this.#given.get();
  }

  set scenario(scenario: WorldSource | Lesson | null | undefined) {
    this.#given.set(scenario as WorldSource | null | undefined);
  }

  /**
   * The fragment of a link to the displayed moment. If the complete run does not fit into a link,
   * the link omits the other branches or the actions. It is `undefined` before `raft-ready`, or if
   * even that link would be too long. Setting it opens the linked moment.
   */
  get link(): string | undefined {
    const fragment = this.controller.sharing.address()?.fragment;
    return fragment === undefined ? undefined : `#${fragment}`;
  }

  set link(link: string | null | undefined) {
    this.#given.setLink(link);
  }

  /** The seed in use. Setting it restarts the cluster. */
  get seed(): number | undefined {
    return this.controller.seed;
  }

  set seed(seed: number | null | undefined) {
    this.controller.seed = seed;
  }

  /** The ratio of virtual time to wall time, from 1/100 to 100. */
  get speed(): number {
    return this.controller.speed;
  }

  set speed(speed: number) {
    this.controller.speed = speed;
    this.#given.note({ speed: speed > 0 });
  }

  get playing(): boolean {
    return this.controller.playing;
  }

  set playing(playing: boolean) {
    this.controller.playing = playing;
  }

  get paused(): boolean {
    return !this.playing;
  }

  set paused(paused: boolean) {
    // React passes the empty value of `paused=""` to the property.
    this.playing = !paused && (paused as unknown) !== "";
    this.#given.note({ paused: this.paused });
  }

  /**
   * True if the element has the laboratory's instruments: the search, the rules, the clients' view, the
   * plots and the comparison. They are shown at the level `all`. Without them the element starts no worker.
   */
  get instruments(): boolean {
    return this.controller.instruments !== undefined;
  }

  set instruments(wanted: boolean) {
    const { controller } = this;
    controller.instruments = wanted
      ? (controller.instruments ?? instrumentsFor(controller))
      : undefined;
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
    return this.controller.run;
  }

  /** The state of the world in the last frame. */
  get snapshot(): Frame | undefined {
    return this.controller.frame;
  }

  get inspected(): Subject | undefined {
    return this.controller.state.inspected;
  }

  set inspected(subject: Subject | undefined) {
    this.inspect(subject);
  }

  get selected(): readonly number[] {
    return this.controller.state.selected;
  }

  set selected(replicas: readonly number[]) {
    this.select(replicas);
  }

  /** The sentence in the status line. */
  get status(): string {
    return this.controller.state.status;
  }

  set status(text: string) {
    this.say(text);
  }

  /**
   * Loads the core, and resolves to true on success. The `raft-ready` event also signals success.
   */
  loadWhole(): Promise<boolean> {
    return loadCore().then(
      () => true,
      () => false,
    );
  }

  play(): void {
    this.controller.play();
  }

  pause(): void {
    this.controller.pause();
  }

  /** Pauses, and runs the next event of any kind. */
  step(): void {
    this.controller.step();
  }

  /** Pauses, and runs up to and including the next event that is not a clock tick. */
  stepOverTicks(): void {
    this.controller.stepOverTicks();
  }

  /**
   * The same as `goTo`: goes backwards or forwards to the moment after the given number of events.
   * Later events are kept.
   */
  rewind(events: number): void {
    this.controller.goTo(events);
  }

  /** Goes backwards or forwards to the moment after the given number of events. */
  goTo(events: number): void {
    this.controller.goTo(events);
  }

  /**
   * Writes `value` under `key` as client 1, and waits for the answer in virtual time. Before
   * `raft-ready`, it first waits for the world to start. Rejects with a `SimulationError` if the
   * request is refused, with a `NoWorldError` if the world is closed before it answers, and with a
   * `CoreError` if the core fails.
   */
  put(key: string, value: string): Promise<Answer> {
    return this.ask({ put: { key, value } });
  }

  /**
   * Reads `key` as client 1, and waits for the answer in virtual time. `reads` chooses how the read
   * is served, and defaults to the protocol's setting.
   */
  get(key: string, reads?: ReadMode): Promise<Answer> {
    return this.ask({ get: { key } }, reads);
  }

  /** Removes `key`, as client 1, and waits for the answer, in virtual time. */
  delete(key: string): Promise<Answer> {
    return this.ask({ delete: { key } });
  }

  /** Sends any operation as client 1. See `put` for the errors. */
  ask(operation: Operation, reads?: ReadMode): Promise<Answer> {
    return this.controller.ask(operation, reads, "host");
  }

  /**
   * Applies an action to the world. Throws a `SimulationError` if the action is refused, and a
   * `NoWorldError` if no world exists or is expected. If the world has not started yet, applies the
   * action once it has started, and reports a refusal with `raft-error` instead of throwing.
   */
  apply(action: Action): void {
    this.controller.apply(action, "host");
  }

  /**
   * Applies an action to the world, or shows in the status line why it was refused. Returns true if
   * it was applied.
   */
  attempt(action: Action): boolean {
    return this.controller.attempt(action, "host");
  }

  /**
   * Opens another scenario, recording or lesson, and returns true. If the source is invalid, shows
   * the error, keeps the running world and returns false. If no world can start yet, only remembers
   * the source and returns true.
   */
  open(scenario: WorldSource | Lesson, seed?: number): boolean {
    return this.controller.open(this.#given.convert(scenario as WorldSource), seed, "host");
  }

  /** Shows the subject in the inspector. */
  inspect(subject: Subject | undefined): void {
    if (subject) {
      this.controller.showPanel("docked");
    }
    this.controller.inspect(subject);
  }

  select(replicas: readonly number[]): void {
    this.controller.select(replicas);
  }

  /** Puts a sentence into the status line. */
  say(text: string): void {
    this.controller.say(text);
  }

  /** Moves the keyboard focus to the item on the stage that last had it. */
  focusStage(): void {
    this.renderRoot.querySelector("raft-stage")?.focus();
  }

  showHelp(): void {
    this.controller.showHelp();
  }

  /** Reads the colours again, after the host changed a custom property. */
  refreshTheme(): void {
    this.controller.refreshTheme();
  }

  // --- lifecycle ---

  override connectedCallback(): void {
    super.connectedCallback();
    this.#given.note({ layout: layoutIn(this.layout) !== undefined });
    this.#given.endTag();
    this.#scheme.follow();
    this.controller.session.attach();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#scheme.leave();
    this.controller.session.detach();
  }

  override firstUpdated(): void {
    const frame = this.renderRoot.querySelector<HTMLElement>(".cluster");
    if (frame) {
      acceptDrops(frame, this.controller);
    }
  }

  override willUpdate(changed: PropertyValues): void {
    if (changed.has("parts") && namesPanel(this.parts)) {
      this.controller.showPanel("docked");
    }
    if (changed.has("layout")) {
      this.controller.showAs(layoutIn(this.layout) ?? "ring");
    }
  }

  override updated(changed: PropertyValues): void {
    if (changed.has("theme")) {
      this.refreshTheme();
    }
  }

  override render() {
    const { controller } = this;
    const { unavailable } = controller.state;
    if (unavailable !== undefined) {
      return html`<div class="absent" part="absent">
        <p role="alert">${unavailable}</p>
        <slot></slot>
      </div>`;
    }
    return html`${this.#figure.render()}${this.#cluster()}`;
  }

  #cluster() {
    const { controller } = this;
    const controls = controlsIn(this.level ?? this.controls);
    const parts = partsIn(this.parts, controls);
    // Show a lesson or an exercise in the guide, unless the host has chosen other `parts`.
    const isLesson = this.#given.isGuided || isExercise(controller.state.source);
    if (parts.has("guide") || (this.parts === null && isLesson)) {
      return guided(controller, layoutIn(this.layout), () => this.#explore());
    }
    this.#lazy.load();
    return laboratory(controller, { controls, parts, width: this.#width.kind });
  }

  /**
   * Switches from the guide to the laboratory, unless the host page cancels the `raft-explore`
   * event to handle it itself.
   */
  #explore(): void {
    if (
      this.dispatchEvent(
        new CustomEvent("raft-explore", { bubbles: true, composed: true, cancelable: true }),
      )
    ) {
      this.#given.isGuided = false;
      this.parts = null;
      this.requestUpdate();
    }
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
