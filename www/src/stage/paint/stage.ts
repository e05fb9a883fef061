/**
 * The stage: draws one frame of the world on three canvases, one behind for what lies still, one
 * in front for what moves, and between them one for messages that are too fast to be followed. It
 * knows where everything is, has no loop and no clock of its own, and keeps only the last frame.
 */
import type { Notice, View } from "../../../pkg/raftarium.js";
import { Brush } from "../../canvas/brush.js";
import { forgetTexts } from "../../canvas/canvas-text.js";
import { readTheme, type Theme } from "../../canvas/palette.js";
import { pixelRatio, sizeCanvas } from "../../canvas/pixels.js";
import { isFollowable } from "../../core/speed.js";
import type { Subject } from "../../core/subject.js";
import { fontScale } from "../../ui/own-rem.js";
import { configurationOf } from "../../wasm/membership.js";
import { BackPainter, type BackPicture } from "./back.js";
import { hit } from "./hit.js";
import {
  ALL_SHOWN,
  heightFor,
  type Layout,
  planStage,
  ringBox,
  type StageParts,
} from "./layout.js";
import type { AtLogs, LogGrid } from "./logs/grid.js";
import { drawClient, drawClientTies } from "./world/clients.js";
import { Flashes } from "./world/flashes.js";
import { type Flight, placeMessages } from "./world/flight.js";
import { LINKED_MAX } from "./world/links.js";
import { drawHeaps, drawMessages } from "./world/messages.js";
import { drawReplicas, type Plain } from "./world/replicas.js";
import { drawSaid, SAID_MAX, SAID_RADIUS, SAID_RADIUS_PLAIN } from "./world/said.js";
import { drawMarks, placeOf } from "./world/selection.js";
import { TrafficDensity } from "./world/traffic-density.js";

/** Everything that one picture needs. */
export interface Picture extends BackPicture {
  readonly view: View;
  /** The messages in flight, as the core hands them over. */
  readonly messages: Float64Array;
  /** The virtual clock; what moves is drawn where it is at this moment. */
  readonly nowUs: number;
  /** Of a chunk in flight: the share of the snapshot that is there when it is. */
  chunk(message: number): number | undefined;
  /** What a message carries, in a few characters. */
  carried(message: number): string;
  /** For whoever learns: only what was explained is told of a replica, and what it holds. */
  readonly plain: Plain | undefined;
  /** What has happened in the last while, oldest first. */
  readonly recent: readonly Notice[];
  /** Virtual time per wall time: the faster it runs, the more of it a flash lasts. */
  readonly speed: number;
  readonly reducedMotion: boolean;
}

/** On a smaller canvas nothing could be recognised. */
const SIDE_MIN = 60;
/**
 * Among more replicas or messages than these nobody can tell moving shapes apart, and shapes would
 * cost half of a frame. So messages are dots until time stands still.
 */
const SHAPED_REPLICAS_MAX = 25;
const SHAPED_MESSAGES_MAX = 150;
/** The tails of smaller messages would be a fog. */
const TAILED_RADIUS = 6.5;
/** On a canvas larger than this everything is drawn larger, so that it isn't lost in space. */
const FULL_WIDTH = 1400;
const FULL_HEIGHT = 800;
const ZOOM_MAX = 1.75;
/** A larger font makes everything larger, but never so much that less of the layout than this has room. */
const LEAST_WIDTH = 320;
const LEAST_HEIGHT = 300;

export class Stage {
  readonly #canvas: HTMLCanvasElement;
  readonly #behind: CanvasRenderingContext2D;
  readonly #ctx: CanvasRenderingContext2D;
  #flight: Flight = [];
  readonly #back = new BackPainter();
  readonly #traffic: TrafficDensity;
  #theme: Theme;
  #layout: Layout;
  /** CSS pixels for a unit of the layout. */
  #zoom = 1;
  /** Device pixels for a unit of the layout. */
  #scale = 1;
  #view: View | undefined;
  #shown: StageParts = ALL_SHOWN;
  #clientCount = 0;

  /** Canvases at the same place, one behind the other. Throws if the browser has no more room for one. */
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

  /** The canvas' box or the screen's resolution has changed. */
  resize(): void {
    const { clientWidth, clientHeight } = this.#canvas;
    const roomy = Math.min(clientWidth / FULL_WIDTH, clientHeight / FULL_HEIGHT);
    // In the guide the ring has to fit; elsewhere the stage is as high as it must be.
    const legible = Math.min(
      this.#fontZoom(),
      this.#shown.round ? clientHeight / LEAST_HEIGHT : Number.POSITIVE_INFINITY,
    );
    this.#zoom = Math.max(1, Math.min(ZOOM_MAX, roomy), legible);
    this.#scale = pixelRatio() * this.#zoom;
    this.#plan(this.#layout.count, this.#clientCount);
  }

  /** What of it is wanted; all, unless said otherwise. */
  set shown(shown: StageParts) {
    this.#shown = shown;
    this.#plan(this.#layout.count, this.#clientCount);
  }

  /** The height below which something of that many replicas would be left out. */
  heightFor(replicaCount: number): number {
    const zoom = this.#shown.round ? 1 : this.#fontZoom();
    return zoom * heightFor(this.#canvas.clientWidth / zoom, replicaCount, this.#shown);
  }

  /** How much larger the font wants everything, as far as the width allows. */
  #fontZoom(): number {
    const canvas = this.#canvas;
    return Math.max(1, Math.min(fontScale(canvas), canvas.clientWidth / LEAST_WIDTH));
  }

  /** The canvas' style has changed: its colours and its font are read again. */
  refreshTheme(): void {
    forgetTexts();
    this.#theme = readTheme(this.#canvas, this.#ctx);
  }

  draw(frame: Picture): void {
    const { view, selected, focus, reducedMotion } = frame;
    const layout = this.#arrange(view, frame.plain !== undefined);
    this.#flight = placeMessages(frame.messages, frame.nowUs, layout);
    this.#view = view;

    // A canvas that is folded away has no place for anything.
    if (layout.width < SIDE_MIN || layout.height < SIDE_MIN) {
      return;
    }
    this.#behind.canvas.toggleAttribute("hidden", false);
    sizeCanvas(this.#behind, layout.width, layout.height, this.#scale);
    sizeCanvas(this.#ctx, layout.width, layout.height, this.#scale);
    const flashes = new Flashes(frame.recent, frame.nowUs, frame.speed, reducedMotion);
    this.#back.draw(new Brush(this.#behind, this.#theme), layout, frame, flashes.cut);

    // From the ground up: what a person acts on is drawn last, so that nothing covers it.
    const brush = new Brush(this.#ctx, this.#theme);
    brush.ctx.clearRect(0, 0, layout.width, layout.height);
    drawClientTies(brush, layout, view.clients);
    for (const client of view.clients) {
      const seat = layout.clients[client.id - 1];
      if (seat) {
        drawClient(brush, seat, client, flashes.answers.get(client.id), frame.nowUs);
      }
    }
    flashes.drawBehind(brush, layout, view.replicas);
    const fast = frame.playing && !reducedMotion && !isFollowable(frame.speed);
    // In a crowd messages pass replicas that have nothing to do with them, so they go behind.
    const crowded = view.replicas.length > LINKED_MAX;
    if (crowded && !fast) {
      this.#drawMessages(brush, frame);
    }
    drawReplicas(brush, layout, view.replicas, frame.nowUs, configurationOf(view), frame.plain);
    if (!crowded && !fast) {
      this.#drawMessages(brush, frame);
    }
    if (fast) {
      this.#traffic.draw(this.#theme, layout, this.#flight, this.#scale, this.#zoom);
    } else {
      this.#traffic.hide();
      drawHeaps(brush, this.#flight, layout.messageRadius);
    }
    flashes.draw(brush, layout, this.grid);
    drawMarks(brush, layout, this.#flight, selected, focus, this.grid);
  }

  #drawMessages(brush: Brush, { plain, playing, reducedMotion, chunk, carried }: Picture): void {
    const flight = this.#flight;
    const radius = this.#layout.messageRadius;
    const many = this.#layout.count > SHAPED_REPLICAS_MAX || flight.length > SHAPED_MESSAGES_MAX;
    const tails = !reducedMotion && !many && radius >= TAILED_RADIUS;
    const style = { radius, chunk, tails, dots: many && playing };
    const roomy = radius >= (plain ? SAID_RADIUS_PLAIN : SAID_RADIUS);
    const ring = ringBox(this.#layout);
    brush.ctx.save();
    brush.box(0, 0, ring.width, ring.height).ctx.clip();
    if (roomy && flight.length <= SAID_MAX && flight.every(({ many }) => many === 1)) {
      drawSaid(brush, flight, style, carried);
    } else {
      drawMessages(brush, flight, style);
    }
    brush.ctx.restore();
  }

  /** The subject at a point, in CSS pixels from the canvas' upper left corner. */
  at(x: number, y: number): Subject | undefined {
    const cuts = this.#view?.cuts ?? [];
    const place = [x / this.#zoom, y / this.#zoom] as const;
    return hit(this.#layout, this.#flight, cuts, this.#back.grid, ...place);
  }

  /** What of the logs is at a point. */
  atLogs(x: number, y: number): AtLogs | undefined {
    return this.#back.grid?.at(x / this.#zoom, y / this.#zoom);
  }

  /** Where the entries of the logs are, in units of the layout. */
  get grid(): LogGrid | undefined {
    return this.#back.grid;
  }

  /** CSS pixels for a unit of the layout. */
  get zoom(): number {
    return this.#zoom;
  }

  /** Where a subject is now, in CSS pixels; `undefined` if it isn't on the stage. */
  place(subject: Subject): { x: number; y: number; r: number } | undefined {
    const place = placeOf(this.#layout, this.#flight, subject, this.#back.grid);
    const zoom = this.#zoom;
    return place && { x: place.x * zoom, y: place.y * zoom, r: place.r * zoom };
  }

  #arrange({ replicas, clients }: View, plain: boolean): Layout {
    const planned = this.#layout;
    // Whoever learns has a place of their own outside the stage.
    const seated = plain ? 0 : clients.length;
    if (planned.count !== replicas.length || this.#clientCount !== seated) {
      this.#plan(replicas.length, seated);
    }
    return this.#layout;
  }

  #plan(replicaCount: number, clientCount: number): void {
    const { clientWidth, clientHeight } = this.#canvas;
    this.#clientCount = clientCount;
    this.#layout = planStage(
      clientWidth / this.#zoom,
      clientHeight / this.#zoom,
      replicaCount,
      clientCount,
      this.#shown,
    );
  }
}
