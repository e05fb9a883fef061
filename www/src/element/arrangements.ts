/** Lays out the parts of the element, either as the laboratory or around the guide. */
import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import language from "../../../src/text/en/language.json" with { type: "json" };
import menus from "../../../src/text/en/menus.json" with { type: "json" };
import type { StepLayout } from "../../pkg/raftarium.js";
import { banner } from "../controls/banner.js";
import type { Controller } from "../core/controller.js";
import { isInstrument } from "../core/state.js";
import type { GuidedController } from "../guide/controller.js";
import type { StageParts } from "../stage/paint/layout.js";
import { scrollable } from "../ui/scrollable.js";
import { type Controls, hasStage, layoutIn, type PartName } from "./options.js";

interface Options {
  controls: Controls;
  parts: ReadonlySet<PartName>;
  /** True if the element has children that replace it in print. */
  replaced: boolean;
}

/** Renders the laboratory with the controls and parts that the host has chosen. */
export function laboratory(controller: Controller, { controls, parts, replaced }: Options) {
  const { status, quietStatus, failure, givenUp, sight } = controller.state;
  const sided = parts.has("story") || parts.has("narration");
  const full = controls === "all" && hasStage(parts);
  const steps = controls === "steps" || controls === "all";
  // The search shows its results in the side panel, so only an element with that panel offers it.
  const panelled = controls === "all" && parts.has("story");
  const search = panelled ? controller.instruments?.search : undefined;
  const layout = sight === "ring" ? undefined : layoutIn(sight);
  const ringed = sight === "ring" || sight === "both" || layout !== undefined;
  // The branches come last or have their own area, so that a new branch does not move the stage.
  const branches = html`<raft-branches hidden .controller=${controller}></raft-branches>
    <raft-compare .controller=${controller}></raft-compare>`;
  const form = parts.has("form")
    ? html`<raft-client-form part="form" .controller=${controller}></raft-client-form>`
    : nothing;
  const said = html`<p class="status" role="status" tabindex="-1" ?data-quiet=${status === quietStatus} ${scrollable()}>${status}</p>`;
  const kinds = ["cluster", full ? "full" : "", sided ? "sided" : "", replaced ? "replaced" : ""];
  return html`<div class=${kinds.filter(Boolean).join(" ")} lang=${language.code} dir="ltr">
    ${
      controls === "all"
        ? html`<raft-scenario-bar part="scenario" .controller=${controller} .whole=${full && parts.has("story")}></raft-scenario-bar>`
        : nothing
    }
    ${full ? tools(controller) : nothing}
    ${failure === undefined ? nothing : banner(failure, givenUp, controller, search)}
    ${
      full
        ? html`<div class="line">
            <raft-situation .controller=${controller}></raft-situation>
            ${said}
            <raft-partition .controller=${controller} .offers=${ringed}></raft-partition>
          </div>`
        : nothing
    }
    <div class="stage" ?data-comparing=${full && sight === "comparison"}>
      <raft-flaw .controller=${controller} .explains=${!parts.has("story")}></raft-flaw>
      ${
        hasStage(parts)
          ? html`<raft-stage
              part="stage"
              .controller=${controller}
              .shown=${stable(layout ? subjectParts(layout, false) : { ring: parts.has("ring"), logs: parts.has("logs"), stores: parts.has("stores"), round: false })}
              .bare=${full}
              ?hidden=${full && !ringed}
            ></raft-stage>`
          : nothing
      }
      ${full && isInstrument(sight) ? html`<raft-instrument role="group" tabindex="0" aria-label=${menus.sights[sight]} .controller=${controller} .name=${sight}></raft-instrument>` : nothing}
      ${full && (sight === "both" || sight === "spacetime") ? html`<raft-spacetime .controller=${controller}></raft-spacetime>` : nothing}
    </div>
    ${full ? form : nothing}
    ${
      steps
        ? html`<raft-timeline
            part="timeline"
            .controller=${controller}
            .reasons=${panelled}
          ></raft-timeline>`
        : nothing
    }
    ${full ? html`<raft-now .controller=${controller}></raft-now>` : nothing}
    ${
      controls === "none"
        ? nothing
        : html`<raft-transport
            part="transport"
            .controller=${controller}
            .level=${controls}
            .help=${!panelled}
            .share=${!full}
          ></raft-transport>`
    }
    ${full ? nothing : html`${form} ${said}`}
    ${
      sided
        ? html`<div class="sides">
            ${panels(controller, controls, parts)}
            ${steps ? branches : nothing}
          </div>`
        : steps
          ? branches
          : nothing
    }
    <raft-help .controller=${controller}></raft-help>
  </div>`;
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
  const { guide, coursePage, failure, unopened } = controller.state;
  const step = guide?.lesson.steps[guide.at];
  const show = step?.show ?? [];
  const layout = step?.layout ?? hostLayout;
  const client =
    guide?.lesson.steps.some(
      ({ about = ["client"], may }) => about.includes("client") || may.includes("request"),
    ) ?? true;
  const compares = guide && controller.guide.school.endingsAt(guide) !== undefined;
  return html`<div class="cluster guided" ?data-compares=${compares} ?data-covered=${coursePage !== undefined} lang=${language.code} dir="ltr">
    ${unopened && failure !== undefined ? banner(failure, undefined, controller, undefined) : nothing}
    <raft-stage
      part="stage"
      .controller=${controller}
      .shown=${stable({ ...subjectParts(layout, show.includes("logs")), client })}
      .bare=${true}
      .plain=${{ timers: show.includes("timers"), terms: show.includes("terms") }}
    ></raft-stage>
    <raft-guide-bar part="form" .controller=${controller}></raft-guide-bar>
    <raft-guide part="guide" .controller=${controller} @explore=${explore}></raft-guide>
    ${coursePage && coursePage.kind !== "opening" ? html`<raft-lessons .controller=${controller}></raft-lessons>` : nothing}
  </div>`;
}

/** Returns the menus above the stage. */
function tools(controller: Controller) {
  return html`<div class="tools">
    <raft-view-menu .controller=${controller}></raft-view-menu>
    <raft-share .controller=${controller}></raft-share>
  </div>`;
}

/** Returns the story and the list of events. With all controls they are two tabs of the side panel. */
function panels(controller: Controller, controls: Controls, parts: ReadonlySet<PartName>) {
  const tabbed = controls === "all" && parts.has("story");
  const narrated = parts.has("narration");
  const folded = tabbed && controller.state.tab !== "events";
  const events = narrated
    ? html`<raft-narration part="narration" .controller=${controller} ?folded=${folded}></raft-narration>`
    : nothing;
  if (tabbed) {
    return html`<raft-side-panel part="story" .controller=${controller} .narrated=${narrated}>${events}</raft-side-panel>`;
  }
  const story = parts.has("story")
    ? html`<raft-story part="story" class="panel" .controller=${controller} ${scrollable()}></raft-story>`
    : nothing;
  return html`${story}${events}`;
}

/**
 * Passes `shown` to the stage only when one of its values has changed, because each new object
 * makes the stage redo its layout.
 */
function stable(shown: StageParts) {
  return guard([JSON.stringify(shown)], () => shown);
}

/** Returns the parts of a stage in a lesson's look. Only the ring leaves the choice of `logs` open. */
function subjectParts(layout: StepLayout | undefined, logs: boolean): StageParts {
  const hasLogs = layout === "rows" || layout === "disk" || (logs && layout !== "regions");
  return { ring: true, logs: hasLogs, stores: false, round: true, layout };
}
