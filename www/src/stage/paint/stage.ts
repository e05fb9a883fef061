/**
 * The stage draws one frame of the world on three stacked canvases: static content at the back,
 * moving content at the front, and between them the messages that are too fast to follow. It knows
 * the position of everything, has no loop or clock of its own, and keeps only the last frame.
 */
import type { MessageDetail, Notice, StepSubject, View } from "../../../pkg/raftarium.js";
import { CanvasBrush } from "../../canvas/canvas-brush.js";
import { forgetTexts } from "../../canvas/canvas-text.js";
import { readTheme, type Theme } from "../../canvas/palette.js";
import { pixelRatio, sizeCanvas } from "../../canvas/pixels.js";
import { isFollowable } from "../../core/speed.js";
import type { Name, Subject } from "../../core/subject.js";
import { endingIn } from "../../core/world/details.js";
import { fontScale } from "../../ui/own-rem.js";
import { configurationOf } from "../../wasm/membership.js";
import { PERSON } from "../../wasm/person.js";
import { isBroken } from "../harm/find.js";
import type { Harm } from "../harm/harm.js";
import type { Facts } from "../lesson-facts.js";
import { BackPainter, type BackPicture } from "./back.js";
import { drawHarm, placeHarm } from "./harm/on-stage.js";
import { hit } from "./hit.js";
import type { Disc } from "./layout.js";
import {
  ALL_SHOWN,
  discIn,
  heightFor,
  type Layout,
  planStage,
  ringBox,
  type StageParts,
} from "./layout.js";
import type { Rect } from "./layout-tables.js";
import { type Card, drawCard, drawClientCard } from "./lesson/client-card.js";
import type { Plain } from "./lesson/disc-texts.js";
import {
  drawAskedCells,
  drawNamed,
  namesOf,
  outlinesNamed,
  outlinesOf,
  type Scene,
} from "./lesson/highlights.js";
import { planSubject, subjectHeight } from "./lesson/layouts.js";
import { placeMachines } from "./lesson/machines.js";
import type { PlacedGrid } from "./lesson/placed-grid.js";
import type { Regions } from "./lesson/regions.js";
import type { Spotlight } from "./lesson/spotlight.js";
import { drawSubject, isDrawn } from "./lesson/subject.js";
import { placeTable } from "./lesson/table.js";
import { drawRequestNumbers, drawSlowLinks, drawTags, placeTags, type Tag } from "./lesson/tags.js";
import type { AtLogs, LogGrid } from "./logs/grid.js";
import { CalmPanes } from "./logs/window.js";
import { drawClient, drawClientTies } from "./world/clients.js";
import { Flashes } from "./world/flashes.js";
import { type Flight, type MessagePlace, placeLosses, placeMessages } from "./world/flight.js";
import { drawHeaps, drawMessages } from "./world/messages.js";
import { gapBetween, type Plate, PlateArranger } from "./world/plates.js";
import { drawReplicas } from "./world/replicas.js";
import { drawPlates, drawWays, hasRoomForWords, plateRequestsOf } from "./world/said.js";
import { drawMarks, placeOf } from "./world/selection.js";
import { LINKED_MAX, spotAt } from "./world/tracks.js";
import { TrafficDensity } from "./world/traffic-density.js";

/** All the data needed to draw one frame. */
export interface Picture extends BackPicture {
  readonly view: BackPicture["view"] & Pick<View, "clients" | "violation" | "broken" | "flaws">;
  /** The texts of a cluster that is not the simulator's, and so has messages and clients of its own. */
  readonly external?: {
    label(message: number): string;
    readonly card: Card | undefined;
  };
  /** The messages in flight, in the core's packed format. */
  readonly messages: Float64Array;
  /** The virtual time at which moving items are drawn. */
  readonly nowUs: number;
  /**
   * Returns the fraction of the snapshot that will have been transferred when this chunk arrives.
   */
  chunk(message: number): number | undefined;
  /** The content of a message in flight. */
  message(id: number): MessageDetail | undefined;
  readonly spotlight: Spotlight;
  /**
   * The references under the pointer in a lesson step's text, whose items are outlined on the
   * stage.
   */
  readonly named: readonly Name[];
  /** The notice with which the user's latest request ended. */
  readonly ending: Notice | undefined;
  /**
   * The display options of a lesson, in which a replica shows only its value and the concepts
   * explained so far.
   */
  readonly plain: Plain | undefined;
  /**
   * The facts that are written as notes on a lesson's stage, such as slow links and client
   * sessions.
   */
  readonly facts: Facts | undefined;
  readonly regions: Regions | undefined;
  /** The harm that the checkers have found. */
  readonly harm: Harm | undefined;
  /** The recent notices, oldest first. */
  readonly recent: readonly Notice[];
  /**
   * The ratio of virtual time to wall time. At higher speeds, a flash lasts for more virtual time.
   */
  readonly speed: number;
  readonly reducedMotion: boolean;
}

/** The minimum width and height at which the stage is drawn. */
const SIDE_MIN = 60;
/**
 * With more replicas or messages than this, messages are drawn as dots while time runs. Moving
 * shapes would be indistinguishable, and would take half of a frame to draw.
 */
const SHAPED_REPLICAS_MAX = 25;
const SHAPED_MESSAGES_MAX = 150;
/**
 * The minimum radius of messages that have tails. The tails of smaller messages would blur
 * together.
 */
const TAILED_RADIUS = 6.5;
/** On a canvas larger than this, the drawing is scaled up to use the space. */
const FULL = { width: 1400, height: 800 };
const FULL_LESSON = { width: 900, height: 680 };
const ZOOM_MAX = 1.75;
/**
 * A larger font scales the drawing up, but only as long as the layout keeps at least `LEAST_WIDTH`.
 * A lesson without logs must also keep `LEAST_HEIGHT`.
 */
const LEAST_WIDTH = 320;
const LEAST_HEIGHT = 200;
/**
 * The heights of a lesson with logs, in layout units. With a larger font, the stage requests the
 * first height, and scales the drawing up only as long as the layout keeps the second.
 */
const LEAST_HEIGHT_WITH_LOGS = 300;
const GOOD_HEIGHT_WITH_LOGS = 410;

export class Stage {
  readonly #canvas: HTMLCanvasElement;
  readonly #behind: CanvasRenderingContext2D;
  readonly #ctx: CanvasRenderingContext2D;
  /** The positions of the messages in the last frame. */
  #messages: readonly MessagePlace[] = [];
  #scene: Scene | undefined;
  readonly #arranger = new PlateArranger();
  readonly #back = new BackPainter();
  readonly #traffic: TrafficDensity;
  #theme: Theme;
  #layout: Layout;
  /** The number of CSS pixels per layout unit. */
  #zoom = 1;
  /** The number of device pixels per layout unit. */
  #scale = 1;
  #shown: StageParts = ALL_SHOWN;
  #clientCount = 0;
  #regions: Regions | undefined;
  /** The positions of the entries, if a lesson's painters draw the logs. */
  #placed: PlacedGrid | undefined;
  readonly #panes = new CalmPanes();

  /**
   * Takes three canvases that are stacked at the same position. Throws if the browser provides no
   * drawing context.
   */
  constructor(back: HTMLCanvasElement, between: HTMLCanvasElement, front: HTMLCanvasElement) {
    const behind = back.getContext("2d", { alpha: false });
    const traffic = between.getContext("2d");
    const ctx = front.getContext("2d");
    if (!behind || !traffic || !ctx) {
      throw new Error("This browser gives no drawing context for a canvas.");
    }
    // An opaque canvas is black until something is drawn on it.
    back.hidden = true;
    this.#canvas = front;
    this.#behind = behind;
    this.#ctx = ctx;
    this.#traffic = new TrafficDensity(traffic);
    this.#theme = readTheme(front, ctx);
    this.#layout = planStage(0, 0, 0, 0);
    this.resize();
  }

  /** Recomputes the layout after the canvas's size or the screen's resolution has changed. */
  resize(): void {
    const { clientWidth, clientHeight } = this.#canvas;
    const full = this.#shown.round ? FULL_LESSON : FULL;
    const roomy = Math.min(clientWidth / full.width, clientHeight / full.height);
    // In the guide the ring must fit the given height. Elsewhere the stage grows as needed.
    const legible = Math.min(
      this.#fontZoom(),
      this.#shown.round
        ? clientHeight / (this.#shown.logs ? GOOD_HEIGHT_WITH_LOGS : LEAST_HEIGHT)
        : Number.POSITIVE_INFINITY,
    );
    this.#zoom = Math.max(1, Math.min(ZOOM_MAX, roomy), legible);
    this.#scale = pixelRatio() * this.#zoom;
    this.#plan(this.#layout.count, this.#clientCount);
  }

  /** Sets the parts to show. By default, all are shown. */
  set shown(shown: StageParts) {
    this.#shown = shown;
    this.resize();
  }

  /**
   * Returns the minimum height in CSS pixels at which all requested parts fit for the given number
   * of replicas.
   */
  heightFor(replicaCount: number): number {
    const zoom = this.#fontZoom();
    if (this.#shown.round) {
      // With the usual font a lesson fits on one screen. With a larger font the page scrolls.
      const least = zoom > 1 && this.#shown.logs ? LEAST_HEIGHT_WITH_LOGS : 0;
      return zoom * Math.max(least, subjectHeight(replicaCount, this.#shown));
    }
    return zoom * heightFor(this.#canvas.clientWidth / zoom, replicaCount, this.#shown);
  }

  /**
   * Returns the scale factor that the user's font size calls for, limited by the canvas's width.
   */
  #fontZoom(): number {
    const canvas = this.#canvas;
    return Math.max(1, Math.min(fontScale(canvas), canvas.clientWidth / LEAST_WIDTH));
  }

  /** Reads the colours and the font again after the canvas's style has changed. */
  refreshTheme(): void {
    forgetTexts();
    this.#theme = readTheme(this.#canvas, this.#ctx);
  }

  draw(frame: Picture): void {
    const { view, selected, focus, reducedMotion, spotlight, facts } = frame;
    const layout = this.#arrange(frame);
    const flight = placeMessages(frame.messages, frame.nowUs, layout, view).filter((message) =>
      isDrawn(message, frame),
    );
    this.#messages = flight.map(({ id, x, y }) => ({ id, x, y, r: layout.messageRadius }));

    // Draw nothing on a collapsed canvas.
    if (layout.width < SIDE_MIN || layout.height < SIDE_MIN) {
      return;
    }
    this.#behind.canvas.toggleAttribute("hidden", false);
    sizeCanvas(this.#behind, layout.width, layout.height, this.#scale);
    sizeCanvas(this.#ctx, layout.width, layout.height, this.#scale);
    const flashes = new Flashes(frame.recent, frame.nowUs, frame.speed, reducedMotion);
    this.#back.draw(new CanvasBrush(this.#behind, this.#theme), layout, frame, flashes.cut);

    const brush = new CanvasBrush(this.#ctx, this.#theme);
    const fast = frame.playing && !reducedMotion && !isFollowable(frame.speed);
    // In a large cluster, messages pass over unrelated replicas, so they are drawn behind the
    // replicas.
    const crowded = view.replicas.length > LINKED_MAX;
    const worded = !fast && !crowded && hasRoomForWords(flight, layout);
    const shapes = fast || worded ? [] : flight;
    const tags = facts && !crowded ? placeTags(brush, layout, facts) : [];
    this.#placed = this.#placeLogs(frame);
    // The messages of external replicas explain their harm, so its stamp keeps clear of them.
    const labels =
      frame.external && worded ? flight.map(({ x, y }) => ({ x, y, r: 12, halfWidth: 32 })) : [];
    const harm =
      frame.harm && placeHarm(brush, layout, this.grid, frame.harm, [...tags, ...labels]);
    const signs = harm
      ? [
          harm.stamp,
          ...harm.chips.values(),
          ...(harm.join ? [{ ...spotAt(harm.join, 0.5), r: 18 }] : []),
        ]
      : [];
    const plates = worded ? this.#placePlates(brush, flight, frame, tags, signs) : [];
    const scene = { picture: frame, layout, grid: this.grid, plates };
    this.#scene = scene;

    // Draw from back to front. The items that the user acts on come last, so that nothing covers
    // them.
    brush.ctx.clearRect(0, 0, layout.width, layout.height);
    drawSubject(brush, scene, this.#placed);
    if (facts) {
      drawSlowLinks(brush, layout, facts);
      drawRequestNumbers(brush, scene, facts);
    }
    drawClientTies(brush, layout, view.clients);
    drawWays(brush, plates, spotlight);
    this.#drawClients(brush, frame, flashes);
    flashes.drawBehind(brush, layout, view.replicas, layout.isLesson === true || isBroken(view));
    this.#drawShapes(brush, crowded ? shapes : [], frame);
    const { nowUs, plain } = frame;
    drawReplicas(
      brush,
      layout,
      view.replicas,
      nowUs,
      configurationOf(view),
      plain,
      harm !== undefined && (layout.isLesson || !frame.playing),
    );
    // In rows, tags share the gutter with the evidence of a harm, which matters more.
    const covering = layout.kind === "rows" ? signs : [];
    drawTags(
      brush,
      tags.filter((tag) => covering.every((sign) => gapBetween(tag, sign) >= 0)),
    );
    this.#drawShapes(brush, crowded ? [] : shapes, frame);
    if (fast) {
      this.#traffic.draw(this.#theme, layout, flight, this.#scale, this.#zoom);
    } else {
      this.#traffic.hide();
      drawHeaps(brush, shapes, layout.messageRadius);
    }
    flashes.draw(brush, layout, this.grid, view, spotlight.strength > 0);
    // An external cluster always has a selected replica, whose ring must not cross the labels.
    const [behind, inFront] = frame.external ? [selected, []] : [[], selected];
    drawMarks(brush, layout, [], behind, undefined, this.grid);
    if (harm) {
      drawHarm(brush, layout, this.grid, harm, view.replicas);
    }
    drawPlates(brush, layout, plates, spotlight);
    drawAskedCells(brush, scene);
    drawNamed(brush, scene);
    drawMarks(brush, layout, this.#messages, inFront, focus, this.grid);
  }

  #placeLogs(frame: Picture): PlacedGrid | undefined {
    const layout = this.#layout;
    if (!layout.logs || !layout.isLesson || !frame.plain) {
      return undefined;
    }
    return layout.machines
      ? placeMachines(layout, layout.logs, frame)
      : placeTable(layout, layout.logs, frame, this.#panes);
  }

  #drawClients(brush: CanvasBrush, frame: Picture, flashes: Flashes): void {
    const { view, nowUs, recent, ending, plain, focus } = frame;
    const [first] = this.#layout.clients;
    if (frame.external?.card && first) {
      drawCard(brush, first, frame.external.card, frame.harm !== undefined);
    }
    for (const client of view.clients) {
      const seat = this.#layout.clients[client.id - 1];
      const isFocused = focus?.kind === "client" && focus.id === client.id;
      const isUsed = client.current !== undefined || client.away || isFocused;
      if (seat?.halfWidth) {
        const own = client.id === PERSON ? ending : endingIn(recent, client.id);
        // A request that was given up is shown only in a step about the client.
        const hasNews =
          client.current ||
          (own ? "answered" in own.what || frame.spotlight.about.length === 0 : isUsed);
        if (hasNews || isFocused || (plain?.client && client.id === PERSON)) {
          drawClientCard(brush, seat, client, own, frame);
        }
      } else if (seat && (isUsed || client.believed_leader !== undefined || client.id === PERSON)) {
        drawClient(brush, seat, client, flashes.answers.get(client.id), nowUs);
      }
    }
  }

  /**
   * Positions the plates (text labels) of the messages in flight, and of the lost messages that the
   * lesson step is about. Also records the positions for hit testing.
   */
  #placePlates(
    brush: CanvasBrush,
    flight: Flight,
    frame: Picture,
    tags: readonly Tag[],
    signs: readonly Disc[],
  ): Plate[] {
    const layout = this.#layout;
    const losses = frame.spotlight.losses(frame.recent, flight, frame.nowUs);
    const requests = plateRequestsOf(
      brush,
      layout,
      [...placeLosses(losses, layout, frame.view), ...flight],
      frame,
    );
    // While time runs, the messages' labels may pass over the tags on slow links. The labels always
    // avoid the other tags.
    const avoided = tags.filter(({ kind }) => kind !== "link" || !frame.playing);
    // A label may reach in between the rows of logs.
    const rows =
      layout.kind === "rows"
        ? frame.view.replicas
            .flatMap(({ id }) => this.grid?.cells(id, 1, this.grid.last) ?? [])
            .map(discIn)
        : [];
    const seats = [...layout.replicas, ...layout.clients, ...avoided, ...signs, ...rows];
    const glides = frame.playing && !frame.reducedMotion;
    const plates = this.#arranger.arrange(
      requests,
      seats,
      rows.length > 0 ? layout : ringBox(layout),
      glides,
    );
    this.#messages = plates
      .filter(({ message }) => !message.lost)
      .map(({ message, x, y, r, halfWidth }) => ({ id: message.id, x, y, r, halfWidth }));
    return plates;
  }

  #drawShapes(
    brush: CanvasBrush,
    flight: Flight,
    { playing, reducedMotion, chunk }: Picture,
  ): void {
    const radius = this.#layout.messageRadius;
    const many = this.#layout.count > SHAPED_REPLICAS_MAX || flight.length > SHAPED_MESSAGES_MAX;
    const tails = !reducedMotion && !many && radius >= TAILED_RADIUS;
    const ring = ringBox(this.#layout);
    brush.ctx.save();
    brush.box(0, 0, ring.width, ring.height).ctx.clip();
    drawMessages(brush, flight, { radius, chunk, tails, dots: many && playing });
    brush.ctx.restore();
  }

  /** Returns the subject at a point, given in CSS pixels from the canvas's upper left corner. */
  at(x: number, y: number): Subject | undefined {
    const cuts = this.#scene?.picture.view.cuts ?? [];
    const place = [x / this.#zoom, y / this.#zoom] as const;
    return hit(this.#layout, this.#messages, cuts, this.grid, ...place);
  }

  /** Returns the names by which a step's text may refer to the subject. */
  namesOf(subject: Subject): Name[] {
    return this.#scene ? namesOf(this.#scene, subject) : [];
  }

  /**
   * Returns the boxes, in CSS pixels, at which the last frame drew a lesson step's subject. With
   * `"named"`, returns the boxes of the items that the user points at in the step's text.
   */
  boxesOf(subject: StepSubject | "named"): Rect[] {
    const [scene, zoom] = [this.#scene, this.#zoom];
    if (!scene) {
      return [];
    }
    const outlines =
      subject === "named" ? outlinesNamed(scene, scene.picture.named) : outlinesOf(scene, subject);
    return outlines.map(({ x, y, w, h }) => ({
      x: x * zoom,
      y: y * zoom,
      w: w * zoom,
      h: h * zoom,
    }));
  }

  /**
   * Returns the log entry at a point. If the point is on the map of the logs, returns the log index
   * that the map shows there.
   */
  atLogs(x: number, y: number): AtLogs | undefined {
    return this.grid?.at(x / this.#zoom, y / this.#zoom);
  }

  /** The positions of the log entries, in layout units. */
  get grid(): LogGrid | undefined {
    return this.#placed ?? this.#back.grid;
  }

  get layout(): Layout {
    return this.#layout;
  }

  /** The number of CSS pixels per layout unit. */
  get zoom(): number {
    return this.#zoom;
  }

  /**
   * Returns the current position of a subject in CSS pixels, or `undefined` if it is not on the
   * stage.
   */
  place(subject: Subject): { x: number; y: number; r: number } | undefined {
    const place = placeOf(this.#layout, this.#messages, subject, this.grid);
    const zoom = this.#zoom;
    return place && { x: place.x * zoom, y: place.y * zoom, r: place.r * zoom };
  }

  #arrange({ view: { replicas, clients }, regions, external }: Picture): Layout {
    const clientCount = external ? 1 : clients.length;
    const hasMoved = JSON.stringify(regions) !== JSON.stringify(this.#regions);
    this.#regions = regions;
    if (hasMoved || this.#layout.count !== replicas.length || this.#clientCount !== clientCount) {
      this.#plan(replicas.length, clientCount);
    }
    return this.#layout;
  }

  #plan(replicaCount: number, clientCount: number): void {
    const { clientWidth, clientHeight } = this.#canvas;
    const [width, height] = [clientWidth / this.#zoom, clientHeight / this.#zoom];
    this.#clientCount = clientCount;
    this.#layout =
      this.#shown.round && replicaCount > 0
        ? planSubject(
            { width, height, count: replicaCount },
            clientCount,
            this.#shown,
            this.#regions,
          )
        : planStage(width, height, replicaCount, clientCount, this.#shown);
  }
}
