/** Lays out the element around the guide. Only a cluster that shows a lesson downloads this file. */
import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import type { StepLayout } from "../../pkg/raftarium.js";
import { banner } from "../controls/banner.js";
import type { Controller } from "../core/controller.js";
import { type GuidedController, withGuide } from "../guide/controller.js";
import { RaftGuide } from "../guide/raft-guide.js";
import { RaftGuideBar } from "../guide/raft-guide-bar.js";
import { StepLink } from "../guide/stage/step-link.js";
import { stepParts } from "../guide/stage/style.js";
import { currentLanguage } from "../text/language.js";
import { defineParts, type Elements } from "../ui/define.js";
import { placeholderText } from "../ui/retry.js";
import { stable } from "./arrangements.js";

const PARTS = { "raft-guide": RaftGuide, "raft-guide-bar": RaftGuideBar };

declare global {
  interface HTMLElementTagNameMap extends Elements<typeof PARTS> {}
}

/** Prepares an element for lessons. A second call changes nothing. */
export function addGuide(controller: Controller): GuidedController {
  defineParts(PARTS);
  return withGuide(controller);
}

/**
 * Renders the guide beside the stage, with one bar below the stage. No event changes the size of
 * this layout.
 */
export function guided(
  controller: GuidedController,
  hostLayout: StepLayout | undefined,
  explore: () => void,
) {
  const { guide, coursePage, failure, unopened, offersRetry } = controller.state;
  const compares = guide && controller.guide.school.hidesStageAt(guide);
  // Without a task, no room is needed for hints and verdicts.
  const isBrief = guide?.isOwn && !guide.lesson.steps.some(({ task }) => task);
  return html`<div class="cluster guided" ?data-brief=${isBrief} ?data-waiting=${!guide && !coursePage} ?data-compares=${compares} ?data-covered=${coursePage !== undefined} lang=${currentLanguage().code} dir="ltr" ${placeholderText()}>
    ${(unopened || offersRetry) && failure !== undefined ? banner(failure, undefined, controller, undefined) : nothing}
    <raft-stage
      part="stage"
      .controller=${controller}
      .shown=${stable(stepParts(guide, hostLayout))}
      .bare=${true}
      .plain=${true}
      .director=${guard([], () => new StepLink(controller))}
    ></raft-stage>
    <raft-guide-bar part="form" .controller=${controller}></raft-guide-bar>
    <raft-guide part="guide" ?brief=${isBrief} .controller=${controller} @explore=${explore}></raft-guide>
    ${coursePage && coursePage.kind !== "opening" ? html`<raft-lessons .controller=${controller}></raft-lessons>` : nothing}
  </div>`;
}
