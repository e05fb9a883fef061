/** The stage element. It owns the canvases, sizes them, and draws each frame. */

import { html, nothing, type PropertyValues } from "lit";
import stageWords from "../../../../src/text/en/stage.json" with { type: "json" };
import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { ReplicaView, StepSubject } from "../../../pkg/raftarium.js";
import { inLanguageOf, loadLanguage } from "../../base/languages/languages.js";
import { spokenKeys } from "../../model/commands.js";
import { harmAt } from "../../model/describe/frame-picture.js";
import { pictureFor } from "../../model/describe/narrator-picture.js";
import { Overwrites } from "../../model/describe/overwrites.js";
import type { State } from "../../model/state/state.js";
import type { Disc, Layout, Rect } from "../../picture/paint/layout.js";
import type { StageParts } from "../../picture/paint/look.js";
import { Stage } from "../../picture/paint/stage.js";
import { pairText, storeLines } from "../../picture/paint/world/store-box.js";
import { harmText } from "../../picture/scene/harm.js";
import { majoritiesText } from "../../picture/scene/majorities.js";
import type { Subject } from "../../picture/scene/subject.js";
import { clusterRoot } from "../ui/cluster-root.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { tooltip, tooltipStyle } from "../ui/tooltip.js";
import type { Director } from "./director.js";
import { entryItems } from "./entry-items.js";
import { hoverText } from "./hover-text.js";
import { logTools, placeLogTools } from "./log-tools.js";
import { StageMenu } from "./menu/stage-menu.js";
import { PartitionPlace } from "./partition-place.js";
import { expectedSize, placeholderScene } from "./placeholder.js";
import { stageStyles } from "./raft-stage.css.js";
import type { Item } from "./raft-stage-a11y.js";
import { StageInput } from "./stage-input.js";
import { StoreRows } from "./store-rows.js";
import { previewOf, titleOf } from "./title.js";

/** With reduced motion, the stage shows a series of still pictures, each for this long. */
const STILL_MS = 500;

export class RaftStage extends Part {
  static override properties = {
    shown: { attribute: false },
    bare: { attribute: false },
    buttonless: { attribute: false },
    explains: { attribute: false },
    plain: { attribute: false },
    director: { attribute: false },
    hovered: { state: true },
    pointed: { state: true },
    drawn: { state: true },
  };
  static override readonly draws = [
    "shown",
    "playing",
    "selected",
    "opened",
    "beforeStep",
    "logs",
    "source",
    "offScreen",
    "line",
    "showsPoster",
  ] as const;
  /** The parts of the stage to show. By default, all are shown. */
  declare shown: StageParts | undefined;
  /**
   * True to omit the partition buttons and the buttons that zoom the logs. The button that pins the
   * logs is then shown only while they are pinned.
   */
  declare bare: boolean | undefined;
  /** True to show no button at all. The menus can still partition and heal. */
  declare buttonless: boolean | undefined;
  /** True if the element has a side panel, in which a menu's “Why?” can be answered. */
  declare explains: boolean | undefined;
  /** True if a click only inspects an item. The stage then has no menus, selection or shortcuts. */
  declare plain: boolean | undefined;
  declare director: Director | undefined;
  /** The subject under the pointer. */
  declare hovered: Subject | undefined;
  /** The subject that has the keyboard focus. */
  declare pointed: Subject | undefined;
  /** True once a frame has been drawn. Until then the stage shows a placeholder. */
  declare private drawn: boolean | undefined;

  #stage: Stage | undefined;
  readonly #input = new StageInput(
    this,
    () => this.#stage,
    () => this.#canvas("front"),
  );
  readonly #partition = new PartitionPlace();
  readonly #placePartition = () =>
    this.#stage && this.#partition.update(this.renderRoot, this.#stage);
  readonly #menu = new StageMenu(this);
  readonly #storeRows = new StoreRows(this, (id, closed) => this.#menu.listKeys(id, closed));
  readonly #resized = new ResizeObserver(() => {
    this.#stage?.resize();
    this.#fit();
    this.controller.redraw();
    this.requestUpdate();
  });
  #drawnMs = 0;
  readonly #overwrites = new Overwrites();
  readonly #forced = matchMedia("(forced-colors: active)");
  readonly #recolour = () => this.controller.refreshTheme();
  /** The number of replicas for which the stage's minimum height was last computed. */
  #fitted = 0;
  readonly #motion = matchMedia("(prefers-reduced-motion: reduce)");

  static override styles = [shared, tooltipStyle, stageStyles];

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resized.observe(this);
    this.#forced.addEventListener("change", this.#recolour);
    document.addEventListener("pointerdown", this.#lookElsewhere, true);
    document.addEventListener("click", this.#menu.clicked, true);
    document.addEventListener("keydown", this.#menu.keyPressed);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
    this.#forced.removeEventListener("change", this.#recolour);
    document.removeEventListener("pointerdown", this.#lookElsewhere, true);
    document.removeEventListener("click", this.#menu.clicked, true);
    document.removeEventListener("keydown", this.#menu.keyPressed);
    this.#input.endPress();
  }

  override firstUpdated(): void {
    this.#stage = new Stage(this.#canvas("back"), this.#canvas("between"), this.#canvas("front"));
    this.controller.redraw();
  }

  /** The number of replicas. Without a frame, it is that of the last frame, or else the expected one. */
  get #size(): number {
    const { shown, source } = this.controller;
    return (shown.frame?.view ?? this.drawing?.scene)?.replicas.length ?? expectedSize(source);
  }

  keepKind(keeps: boolean): void {
    if (this.#stage) {
      this.#stage.keepsKind = keeps;
      this.#fit();
    }
  }

  /**
   * Sets the stage's minimum height so that the logs fit. If the host allows less height, the
   * content scrolls.
   */
  #fit(): void {
    const replicas = this.#size;
    // A stage that is hidden is fitted when it is drawn next.
    this.#fitted = 0;
    if (this.#stage && this.clientWidth > 0) {
      this.#fitted = replicas;
      const frame = this.offsetHeight - this.clientHeight;
      const least = this.#stage.heightFor(replicas) + frame;
      this.style.setProperty("min-height", `calc(${least}px + var(--_added-height, 0px))`);
      this.style.setProperty("--_good-height", `${this.#stage.goodHeightFor(replicas)}px`);
    }
  }

  override updated(changed: PropertyValues): void {
    if (changed.has("shown") && this.shown && this.#stage) {
      this.#stage.shown = this.shown;
      // The neighbours may not be rendered yet. If they restore the old size, only a new observation reports it.
      this.#resized.unobserve(this);
      this.#resized.observe(this);
      this.#fit();
      this.controller.redraw();
    }
    const { offScreen, run } = this.controller.state;
    if (offScreen) {
      this.#stage?.release();
    } else if (!this.drawn && !run) {
      this.#fit();
      // The placeholder has labels. Their language causes another update when it arrives.
      const cluster = clusterRoot(this)?.host;
      if (cluster && !loadLanguage(cluster, "all")) {
        inLanguageOf(cluster, () => this.#stage?.drawPlaceholder(placeholderScene(this.#size)));
      }
    }
    placeLogTools(this.renderRoot, this.#stage);
    this.#placePartition();
    // Redraw when the hovered or focused item changes, because the stage draws a ring around it.
    if (changed.has("hovered") || changed.has("pointed")) {
      this.director?.pointAt(this.drawing, this.hovered ?? this.pointed);
      this.controller.redraw();
    }
  }

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    this.director?.stateChanged(before, after, this);
    if (before.run !== after.run) {
      this.hovered = undefined;
    }
    // Tab can reach the stage before its poster, and a screen reader has then spoken the stage's name already.
    const preview = previewOf(after);
    if (preview && preview !== previewOf(before) && this.matches(":focus-within")) {
      this.controller.narrator.voice.say(preview);
    }
    if (before.colours !== after.colours) {
      this.#stage?.refreshTheme();
      this.requestUpdate();
    }
    if (before.offScreen !== after.offScreen) {
      // The canvases are empty, so the next frame must not be skipped.
      this.#drawnMs = Number.NEGATIVE_INFINITY;
    }
    const rings =
      before.playing !== after.playing ||
      before.opened !== after.opened ||
      before.selected !== after.selected ||
      before.logs !== after.logs;
    if (rings || before.colours !== after.colours) {
      this.controller.redraw();
    }
  }

  moved(): void {
    this.#overwrites.reset();
  }

  /** Draws a frame. With reduced motion, a playing cluster is drawn at most once per `STILL_MS`. */
  drawFrame(): void {
    const { state } = this.controller;
    const { run, frame } = this.controller.shown;
    if (!run || !frame) {
      return;
    }
    const overwrites = this.#overwrites.see(this.controller);
    const nowMs = performance.now();
    // While time waits for the reader, the picture is still, and a skipped frame may be the last.
    const isMoving = state.playing && !this.controller.pace.isWaiting;
    if (this.#motion.matches && isMoving && nowMs - this.#drawnMs < STILL_MS) {
      return;
    }
    this.#drawnMs = nowMs;
    this.drawn = true;
    if (frame.view.replicas.length !== this.#fitted) {
      this.#fit();
    }
    const describe = this.director?.describe ?? pictureFor(this.controller);
    const setting = { parts: this.shown, reducedMotion: this.#motion.matches };
    const { scene, look } = describe(this.controller, run, frame, setting);
    this.#stage?.draw(
      { ...scene, overwrites },
      {
        ...look,
        covered: this.#stage && this.#menu.coveredIn(this.#stage),
        // The focus returns to a replica after its menu, and only a keyboard user needs to see that.
        focus:
          (this.#input.isFocusVisible ? this.pointed : undefined) ??
          this.hovered ??
          (state.pointedMessage === undefined
            ? undefined
            : { kind: "message", id: state.pointedMessage }) ??
          state.opened ??
          state.inspected,
      },
    );

    this.#storeRows.follow(this.drawing?.storeList);
    // A message's menu needs the message's position, which is known only after drawing.
    if (state.opened && !this.renderRoot.querySelector("raft-action-menu")) {
      this.requestUpdate();
    }
    const grid = this.#stage?.grid;
    const [shown] = grid?.panes.slice(-1) ?? [];
    if (grid && shown) {
      const { first } = state.logs.first === undefined ? shown : (grid.panes[0] ?? shown);
      this.controller.logs.inSight = {
        first,
        columns: grid.columns,
        last: grid.last,
        rows: grid.rows.length,
        rowsAway: grid.rowsAway,
      };
    }
    this.#input.refreshHover();
  }

  override render() {
    const { playing, selected, showsPoster } = this.controller.state;
    const { run, frame } = this.controller.state.shown;
    const { director, drawing } = this;
    const majorities = drawing?.scene.majorities;
    const overlays = drawing && director?.overlayText(drawing.scene);
    const harm = frame && (director ? director.harm(frame.view) : harmAt(run, frame.view));
    return html`
      <canvas class="back" aria-hidden="true"></canvas>
      <canvas class="between" aria-hidden="true"></canvas>
      <canvas
        class="front"
        @pointermove=${this.#input.point}
        @pointerleave=${this.#input.leave}
        @pointerdown=${this.#input.pressDown}
        @pointerup=${this.#input.endPress}
        @pointercancel=${this.#input.endPress}
        @click=${this.#input.click}
        @contextmenu=${this.#input.context}
        @wheel=${this.#input.wheel}
        aria-hidden="true"
      ></canvas>
      ${this.drawn ? nothing : html`<p class="placeholder" aria-hidden="true">${stageWords.loading}</p>`}
      <raft-stage-a11y
        .heading=${titleOf(this.controller.state)}
        .preview=${previewOf(this.controller.state)}
        .frame=${frame}
        .listed=${frame ? undefined : this.#names()}
        .playing=${playing}
        .selected=${selected}
        .place=${this.#place}
        .open=${(subject: Subject) => frame && this.#input.turnTo(subject)}
        .moved=${this.#input.movedTo}
        .freeze=${this.#freeze}
        .entries=${this.#entries}
        .values=${this.#values}
        .drawnReplica=${this.#drawnReplica}
        .drawnClients=${this.#drawnClients}
        @keydown=${this.#input.keydown}
        @focusout=${this.#input.focusLeft}
      ></raft-stage-a11y>
      ${this.#storeRows.render(this.#stage?.zoom)}
      <p class="unseen harm" aria-live=${showsPoster ? "off" : "polite"}>${harm && harmText(harm)}</p>
      ${majorities ? html`<p class="unseen">${majoritiesText(majorities)}</p>` : nothing}
      ${overlays ? html`<p class="unseen">${overlays}</p>` : nothing}
      ${this.#tooltip()} ${this.#menu.render(this.#stage)}
      ${this.bare || this.buttonless ? nothing : html`<raft-partition .controller=${this.controller} .changed=${this.#placePartition}></raft-partition>`}
      ${this.buttonless ? nothing : logTools(this.controller, this.#stage, this.bare)}
    `;
  }

  /** Lists the replicas of a cluster that is not in memory. Tab then reaches it, which brings it into view. */
  #names() {
    const items = placeholderScene(this.#size).replicas.map(
      ({ id, name }): Item => ({ subject: { kind: "replica", id }, label: name }),
    );
    return { items, keys: spokenKeys() };
  }

  /** Returns `Director.boxesOf` for the last frame, in CSS pixels. */
  boxesOf(subject: StepSubject | "named"): Rect[] {
    const { drawing, zoom = 1 } = this.#stage ?? {};
    const boxes = (drawing && this.director?.boxesOf(drawing, subject)) ?? [];
    return boxes.map(({ x, y, w, h }) => ({ x: x * zoom, y: y * zoom, w: w * zoom, h: h * zoom }));
  }

  /** The scene of the last frame, with the places at which it was drawn. */
  get drawing(): Stage["drawing"] | undefined {
    return this.#stage?.drawing;
  }

  /** The layout of the last frame, in layout units. */
  get layout(): Layout | undefined {
    return this.#stage?.layout;
  }

  /** Returns the position of a subject in CSS pixels, or `undefined` if it is not on the stage. */
  placeOf(subject: Subject): Disc | undefined {
    return this.#stage?.place(subject);
  }

  /** Returns a replica's store for screen readers, with as many keys as a large disc shows. */
  readonly #values = ({ id }: ReplicaView) => {
    const replica = this.shown?.stores ? this.#stage?.drawing?.scene.replicas[id - 1] : undefined;
    const { pairs = [], note = [] } = replica?.store?.keys
      ? storeLines(replica, Number.POSITIVE_INFINITY)
      : {};
    return pairs.map((pair) => pairText(pair, "=")).concat(note);
  };
  readonly #drawnReplica = (id: number) => this.drawing?.scene.replicas[id - 1];
  readonly #drawnClients = () => this.drawing?.scene.clients.filter((it) => !it.isHidden) ?? [];
  readonly #place = (subject: Subject) => this.#stage?.place(subject);
  /** Returns the visible log entries, in the order in which the keyboard steps through them. */
  readonly #entries = (): Item[] => {
    const { frame, run } = this.controller.state.shown;
    const { grid, scene } = this.#stage?.drawing ?? {};
    return frame && run && grid && scene ? entryItems(grid, scene, frame.view, run.details) : [];
  };
  /**
   * Handles a press anywhere on the page: clears the highlight of a name in the director's text, and
   * closes the menu if the press is outside the menu.
   */
  readonly #lookElsewhere = (event: Event) => {
    this.director?.release();
    this.#menu.pressed(event);
  };
  readonly #freeze = () => {
    this.controller.pause();
    this.controller.say(words.messages_stay);
  };

  /**
   * Returns one of the stacked canvases. The back one holds static content, and the front one holds
   * moving content and receives pointer events.
   */
  #canvas(which: "back" | "between" | "front"): HTMLCanvasElement {
    return this.renderRoot.querySelector(`canvas.${which}`) as HTMLCanvasElement;
  }

  #tooltip() {
    const hovered = this.hovered ?? (this.pointed?.kind === "entry" ? this.pointed : undefined);
    const { opened, shown } = this.controller.state;
    const { frame, run } = shown;
    if (!hovered || opened || !frame || !run || (this.plain && hovered.kind !== "entry")) {
      return nothing;
    }
    const text = hoverText(hovered, frame, run, this.#drawnClients());
    const place = this.#stage?.place(hovered);
    if (!text || !place) {
      return nothing;
    }
    const at = { ...place, ...(hovered.kind === "entry" ? this.#rows() : undefined) };
    const below = at.y < this.clientHeight / 2;
    return tooltip(text, at.x / this.clientWidth, at.y + (below ? 1 : -1) * (at.r + 10), below);
  }

  /**
   * Returns the vertical extent of all log rows. An entry's tooltip must not cover the entries that
   * it is compared with.
   */
  #rows() {
    const { layout, zoom = 1 } = this.#stage ?? {};
    const { y, h } = layout?.logs?.area ?? { y: 0, h: 0 };
    return { y: (y + h / 2) * zoom, r: (h * zoom) / 2 };
  }

  /** Focuses the item on the stage that last had the focus. */
  override focus(): void {
    this.renderRoot.querySelector("raft-stage-a11y")?.focus();
  }
}
