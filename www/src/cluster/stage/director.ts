/** A feature that accompanies the stage with a text decides through a director what the stage shows. */

import type { StepSubject, View } from "../../../pkg/raftarium.js";
import type { DescribeFrame } from "../../model/describe/frame-picture.js";
import type { State } from "../../model/state/state.js";
import type { Drawing } from "../../picture/paint/drawing.js";
import type { Rect } from "../../picture/paint/layout.js";
import type { Look } from "../../picture/paint/look.js";
import type { Harm } from "../../picture/scene/harm.js";
import type { Scene } from "../../picture/scene/scene.js";
import type { Subject } from "../../picture/scene/subject.js";

export interface Director {
  readonly describe: DescribeFrame;
  /** Returns the function that describes a still picture with the highlights of a drawn frame. */
  still(drawn: Look | undefined): DescribeFrame;
  /** Returns the harm that may be announced. */
  harm(view: View): Harm | undefined;
  /** Returns the overlays in words, for screen readers. */
  overlayText(scene: Scene): string | undefined;
  /** Returns the boxes of a subject, or of the items that the user points at in the text. */
  boxesOf(drawing: Drawing, subject: StepSubject | "named"): Rect[];
  /** Called when the user points at an item on the stage, or at none. */
  pointAt(drawing: Drawing | undefined, subject: Subject | undefined): void;
  /** Called at a press anywhere on the page. */
  release(): void;
  stateChanged(before: State, after: State, stage: DirectedStage): void;
}

export interface DirectedStage {
  /** Sets whether a ring stays a ring, and rows stay rows, when the stage's height changes. */
  keepKind(keeps: boolean): void;
  requestUpdate(): void;
}
