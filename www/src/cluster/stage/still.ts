/** Makes a still picture of any scene, with the stage's own layouts and painters. */
import type { Theme } from "../../picture/canvas/palette.js";
import type { Still } from "../../picture/canvas/still.js";
import { goodHeightFor } from "../../picture/paint/layouts/plan.js";
import type { Look, StageParts } from "../../picture/paint/look.js";
import { paintStill } from "../../picture/paint/painter.js";
import type { Scene } from "../../picture/scene/scene.js";

export interface Format {
  readonly parts: StageParts;
  readonly theme: Theme;
  readonly width: number;
  /** The default is the natural height of a figure. */
  readonly height?: number | undefined;
}

export function stillOf(title: string, scene: Scene, look: Look, format: Format): Still {
  const {
    parts,
    theme,
    width,
    height = goodHeightFor(width, scene.replicas.length, parts),
  } = format;
  const size = { width, height };
  return { title, theme, ...size, paint: (brush) => paintStill(brush, size, parts, scene, look) };
}
