/** Shows a story's frames as SVG, which is sharp at any scale and holds no pixels off screen. */
import { html } from "lit";
import { guard } from "lit/directives/guard.js";
import type { StoryPerformance } from "../../../../pkg/raftarium.js";
import { styled } from "../../../cluster/ui/styled.js";
import type { Brush } from "../../../picture/canvas/brush.js";
import type { Theme } from "../../../picture/canvas/palette.js";
import { SketchBrush } from "../../../picture/canvas/sketch-brush.js";
import { newContext } from "../../../picture/canvas/still.js";
import { svgElement } from "../../../picture/canvas/svg.js";
import { PlateArranger } from "../../../picture/paint/world/plates.js";
import { describe, paintLogs, paintTraffic } from "./paint.js";
import { planStory } from "./plan.js";
import type { Frame } from "./scenes.js";

/** The number of layout units in the element's own `rem`. */
export const REM = 16;

let ruler: CanvasRenderingContext2D | undefined;

/** Plans a story's picture, and returns the function that renders a frame of it. */
export function pictureOf(story: StoryPerformance, theme: Theme, width: number) {
  const newBrush = () => {
    ruler ??= newContext();
    return new SketchBrush(ruler, theme);
  };
  const plan = planStory(newBrush(), width, story);
  const { height } = plan.layout;
  const arranger = new PlateArranger();
  const layer = (paint: (brush: Brush) => void) => {
    const brush = newBrush();
    paint(brush);
    return svgElement({ ...brush.sketch(width, height), ground: "none" }, "");
  };
  return (frame: Frame, isPlaying: boolean) => {
    const { moment } = frame;
    return html`<div class="picture" role="img" ${styled({ height: `calc(${height / REM} * var(--_rem))` })}
      aria-label=${guard([moment], () => describe(moment, story.has_commands))}>
      <div aria-hidden="true">
        ${guard([plan, moment], () => layer((brush) => paintLogs(brush, plan, moment)))}
        ${layer((brush) => paintTraffic(brush, plan, frame, isPlaying ? arranger : undefined))}
      </div>
    </div>`;
  };
}
