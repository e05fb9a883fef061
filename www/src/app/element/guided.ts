/** Lays out the element around the guide. Only a cluster that shows a lesson downloads this file. */
import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import type { StepLayout } from "../../../pkg/raftarium.js";
import { currentLanguage } from "../../base/text/language.js";
import { banner } from "../../cluster/controls/banner.js";
import { RaftMessages } from "../../cluster/panels/network/raft-messages.js";
import { defineParts, type Elements } from "../../cluster/ui/define.js";
import { placeholderText } from "../../cluster/ui/retry.js";
import { type GuidedController, withGuide } from "../../features/guide/controller.js";
import { RaftGuide } from "../../features/guide/raft-guide.js";
import { RaftGuideBar } from "../../features/guide/raft-guide-bar.js";
import { RaftGuideNetwork } from "../../features/guide/raft-guide-network.js";
import { StepLink } from "../../features/guide/stage/step-link.js";
import { stepParts } from "../../features/guide/stage/style.js";
import { isFigure } from "../../features/guide/state.js";
import type { Controller } from "../../model/controller.js";
import { stable } from "./arrangements.js";

const PARTS = {
  "raft-guide": RaftGuide,
  "raft-guide-bar": RaftGuideBar,
  "raft-guide-network": RaftGuideNetwork,
  "raft-messages": RaftMessages,
};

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
  layout: StepLayout | undefined,
  explore: () => void,
) {
  const { run, guide, coursePage, failure, unopened, offersRetry } = controller.state;
  const compares = guide && controller.guide.school.hidesStageAt(guide);
  // Without a task, no room is needed for hints and verdicts.
  const isBrief = guide && isFigure(guide);
  // A figure's reader gets the moves after its last caption, or after a move of their own.
  const isReadersTurn = guide && (!isBrief || guide.phase === "over" || guide.phase === "left");
  const hasMoves = Boolean(run?.scenario.by_hand && isReadersTurn);
  return html`<div class="cluster guided ${controller.state.fillsWindow ? "in-window" : ""}" ?data-brief=${isBrief} ?data-moves=${hasMoves} ?data-waiting=${!guide && !coursePage} ?data-compares=${compares} ?data-covered=${coursePage !== undefined} lang=${currentLanguage().code} dir="ltr" ${placeholderText()}>
    ${(unopened || offersRetry) && failure !== undefined ? banner(failure, undefined, controller, undefined) : nothing}
    <raft-stage
      part="stage"
      .controller=${controller}
      .shown=${stable(stepParts(guide, layout))}
      .bare=${true}
      .plain=${true}
      .director=${guard([], () => new StepLink(controller))}
    ></raft-stage>
    ${hasMoves ? html`<raft-guide-network part="network" .controller=${controller}></raft-guide-network>` : nothing}
    <raft-guide-bar part="form" .controller=${controller}></raft-guide-bar>
    <raft-guide part="guide" ?brief=${isBrief} .controller=${controller} @explore=${explore}></raft-guide>
    ${coursePage && coursePage.kind !== "opening" ? html`<raft-lessons .controller=${controller}></raft-lessons>` : nothing}
  </div>`;
}
