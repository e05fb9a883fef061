/** The view state and the base classes that the parts of a report share. */
import { css, LitElement, type PropertyDeclarations } from "lit";
import type { CanvasBrush } from "../../picture/canvas/canvas-brush.js";
import { Surface } from "../../picture/canvas/surface.js";
import type { Span } from "../../picture/canvas/time-scale.js";
import type { Causes } from "./model/causes.js";
import type { Lanes } from "./model/lanes.js";
import type { Picked } from "./model/things.js";

/**
 * The view state of a report: the visible span, the cursor, the selection and the display options.
 */
export interface Look {
  readonly span: Span;
  readonly cursorUs: number;
  readonly picked?: Picked | undefined;
  readonly causes?: Causes | undefined;
  /** The index of the failure's step that is currently shown. */
  readonly step?: number | undefined;
  readonly allClients?: boolean;
  /** True if operations have a lane for each key, instead of for each client. */
  readonly byKey?: boolean;
  readonly hidesOrder?: boolean;
  /** True if strips of leaders and faults replace the lanes of the replicas. */
  readonly clientsOnly?: boolean;
}

/** Defines the elements that are not defined yet: a report and the laboratory share some. */
export function define(elements: Record<string, CustomElementConstructor>): void {
  for (const [name, element] of Object.entries(elements)) {
    if (!customElements.get(name)) {
      customElements.define(name, element);
    }
  }
}

/**
 * Changes the view state. A new selection moves the cursor to it, and the visible span scrolls to
 * keep a moved cursor in view. A cursor or span given in `change` takes precedence.
 */
export type LookAt = (change: Partial<Look>) => void;

export abstract class ReportPart extends LitElement {
  static override properties: PropertyDeclarations = {
    lanes: { attribute: false },
    look: { attribute: false },
    lookAt: { attribute: false },
  };
  declare lanes: Lanes;
  declare look: Look;
  declare lookAt: LookAt;
}

/** A canvas that is ready to be drawn on, in CSS pixels. */
export interface Sheet {
  readonly brush: CanvasBrush;
  readonly width: number;
  readonly height: number;
}

export const canvasStyle = css`
  canvas {
    display: block;
    width: 100%;
    height: 100%;
    touch-action: pan-y;
    user-select: none;
    -webkit-user-select: none;
    /* The transitionend event signals any change of the colours. */
    transition: color 1ms;
    color: var(--_ink);
  }
`;

/**
 * Base class for report parts with a canvas. It redraws the canvas at most once per animation
 * frame, and only after a change.
 */
export abstract class Drawn extends ReportPart {
  static override properties: PropertyDeclarations = { offScreen: { attribute: false } };
  declare offScreen: boolean | undefined;

  protected readonly surface = new Surface(this, {
    resized: () => this.requestUpdate(),
    colours: () => getComputedStyle(this).color,
    isOffScreen: () => this.offScreen === true,
    plain: true,
  });

  protected abstract draw(sheet: Sheet): void;

  protected override firstUpdated(): void {
    this.renderRoot.addEventListener("transitionend", () => this.requestUpdate());
  }

  protected override updated(): void {
    this.surface.requestFrame(() => {
      const { clientWidth: width = 0, clientHeight: height = 0 } = this.surface.canvas ?? {};
      const brush = width > 0 && this.surface.clear(width, height);
      if (brush) {
        this.draw({ brush, width, height });
      }
    });
  }
}
