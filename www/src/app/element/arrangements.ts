/** Lays out the parts of the element as the laboratory. */
import { html, nothing } from "lit";
import { classMap } from "lit/directives/class-map.js";
import { guard } from "lit/directives/guard.js";
import menus from "../../../../src/text/en/menus.json" with { type: "json" };
import panelWords from "../../../../src/text/en/panels.json" with { type: "json" };
import statusWords from "../../../../src/text/en/status.json" with { type: "json" };
import { currentLanguage } from "../../base/text/language.js";
import { banner } from "../../cluster/controls/banner.js";
import { statusLine } from "../../cluster/controls/status-line.js";
import { focusPanel } from "../../cluster/ui/cluster-root.js";
import { commandButton } from "../../cluster/ui/command-button.js";
import { panelIcon, restartIcon } from "../../cluster/ui/icons.js";
import { placeholderText } from "../../cluster/ui/retry.js";
import { scrollable } from "../../cluster/ui/scrollable.js";
import type { WidthKind } from "../../cluster/ui/styles/widths.css.js";
import { COMMANDS, RESTART_FIGURE } from "../../model/commands.js";
import type { Controller } from "../../model/controller.js";
import type { NarratorRoom } from "../../model/narrator/room.js";
import { isInstrument, type StageMode, type State } from "../../model/state/state.js";
import { type StageParts, subjectParts } from "../../picture/paint/look.js";
import { type Controls, hasPanel, hasStage, layoutIn, type PartName } from "./options.js";

/** The ring of a low phone has room for this many replicas. */
const LOW_RING_MAX = 5;

interface Options {
  controls: Controls;
  parts: ReadonlySet<PartName>;
  width: WidthKind;
  fillsWindow: boolean;
}

/** The host's options, and their consequences. */
interface Plan extends Options {
  /** True if the element has a stage and all controls. */
  full: boolean;
  /** True if the element has the side panel with tabs, in which the tools show their results. */
  tabbed: boolean;
  /** True if the element has single steps and the timeline. */
  steps: boolean;
}

export function hasExplain({ controls, parts }: Options): boolean {
  return controls === "all" && hasStage(parts) && parts.has("story");
}

/** Renders the laboratory with the controls and parts that the host has chosen. */
export function laboratory(controller: Controller, options: Options) {
  const { controls, parts } = options;
  const full = controls === "all" && hasStage(parts);
  const tabbed = controls === "all" && parts.has("story");
  const steps = controls === "steps" || controls === "all";
  const plan = { ...options, full, tabbed, steps };
  // Only an element with the button “Explain” can close its panel.
  const panel = hasExplain(options) ? controller.state.panel : "docked";
  const moves = parts.has("network") && Boolean(controller.state.run?.scenario.by_hand);
  const sided = hasPanel(parts) && hasStage(parts) && panel !== "closed";
  // These tabs are read together with the picture. The others are tools, which need more room.
  const explaining =
    panel === "opened" && ["story", "inspect", "events"].includes(controller.state.tab);
  // The branches come last, so that a new branch does not move the stage.
  const branches = steps
    ? html`<raft-branches hidden .controller=${controller}></raft-branches>`
    : nothing;
  return html`<div class="cluster laboratory ${classMap({ full, sided, steps, explaining, moves, site: isOnTop(options) })}" data-level=${controls} lang=${currentLanguage().code} dir="ltr" ${placeholderText()}>
    ${controls === "all" ? topRow(controller, plan) : nothing}
    ${stage(controller, plan)}
    ${moves ? html`<raft-network part="network" .controller=${controller}></raft-network>` : nothing}
    ${messageRows(controller, plan)}
    ${controls === "none" ? nothing : timeRow(controller, plan)}
    ${
      hasPanel(parts)
        ? html`<div class="sides" data-panel=${panel}>${panels(controller, plan, panel === "closed")}${branches}</div>`
        : branches
    }
    ${steps ? html`<raft-compare .controller=${controller}></raft-compare>` : nothing}
    <raft-help .controller=${controller} .hasList=${full && tabbed}></raft-help>
  </div>`;
}

/** Returns the room that the laboratory has for the narrator, which needs the stage. */
export function narratorRoom(options: Options): NarratorRoom {
  const { controls, parts } = options;
  const line = controls === "steps" || controls === "all" ? "reserved" : "on_demand";
  return {
    line: hasStage(parts) ? line : "none",
    needsTitle: controls !== "all",
    yieldsToHeadline: isOnTop(options),
    ends: controls === "steps",
  };
}

/** True if the narrator's line is above the picture. An embedded cluster keeps it below the form. */
function isOnTop({ controls, parts, fillsWindow }: Options): boolean {
  return fillsWindow && controls === "all" && hasStage(parts);
}

/** Returns the parts that the stage draws outside the guide. */
export function stageParts(parts: ReadonlySet<PartName>, stageMode: StageMode): StageParts {
  const layout = stageMode === "ring" ? undefined : layoutIn(stageMode);
  return layout
    ? subjectParts(layout, false)
    : {
        ring: parts.has("ring"),
        logs: parts.has("logs"),
        stores: parts.has("stores"),
      };
}

/** Returns the sentence about the cluster, and as many menus as fit beside it. */
function topRow(controller: Controller, plan: Plan) {
  const { full, tabbed, width } = plan;
  const picker = html`<raft-scenario-picker part="scenario" .controller=${controller} .look=${width === "column" && full ? "quiet" : "titled"}></raft-scenario-picker>`;
  const headline = full
    ? html`<raft-situation .controller=${controller} ${scrollable()}></raft-situation>`
    : nothing;
  const sentence = isOnTop(plan) ? lineRow(controller, plan, headline) : headline;
  const explain = full && tabbed ? explainButton(controller, width) : nothing;
  const rows = {
    window: html`${picker}
      ${commandButton(COMMANDS.restart, controller, { icon: restartIcon, kind: "again quiet" })}
      ${isOnTop(plan) ? nothing : sentence}
      ${full ? html`<raft-view-menu .controller=${controller} .tabbed=${tabbed}></raft-view-menu>` : nothing}
      ${full || tabbed ? html`<raft-tools-menu .controller=${controller} .has=${stable({ full, tabbed })}></raft-tools-menu>` : nothing}
      <raft-share .controller=${controller}></raft-share>
      ${isOnTop(plan) && tabbed ? helpButton(controller, "quiet") : nothing}
      ${full && tabbed ? explain : helpButton(controller, "plain")}
      ${isOnTop(plan) ? sentence : nothing}`,
    column: html`${sentence}${picker}${explain}${moreMenu(controller, plan)}`,
    phone: html`${full ? sentence : picker}${moreMenu(controller, plan)}`,
  };
  return html`<div class="top">${rows[width]}</div>`;
}

function explainButton(controller: Controller, width: WidthKind) {
  const isOpen = controller.state.panel !== "closed";
  const toggle = ({ target }: Event) => {
    if (isOpen) {
      controller.selection.closePanel();
    } else {
      controller.selection.showPanel();
      focusPanel(target as Node);
    }
  };
  return html`<button class=${width === "window" ? "explain" : "explain quiet"} aria-expanded=${isOpen} @click=${toggle}>
    ${width === "window" ? panelIcon : nothing}${panelWords.explain}
  </button>`;
}

function helpButton(controller: Controller, look: "plain" | "quiet") {
  return html`<button class="how ${look}" aria-haspopup="dialog" @click=${() => controller.showHelp("how")}>${COMMANDS.help.label()}</button>`;
}

function moreMenu(controller: Controller, { controls, full, tabbed, width }: Plan) {
  return html`<raft-more-menu exportparts="scenario" .controller=${controller} .has=${stable({ full, tabbed })} .restart=${controls === "all" ? COMMANDS.restart : RESTART_FIGURE} .alone=${width === "phone"}></raft-more-menu>`;
}

function isOnStage(stageMode: StageMode): boolean {
  return stageMode === "both" || layoutIn(stageMode) !== undefined;
}

/**
 * A low phone has no room for the moves below both a ring and its logs. Returns the one that it shows instead: a small
 * ring is best for an election, and rows once a log has an entry.
 */
export function lowPicture({ stageMode, shown: { frame } }: State): "ring" | "rows" | undefined {
  if (frame?.view.offers.links !== false || stageMode !== "ring") {
    return undefined;
  }
  const { replicas } = frame.view;
  const needsRows =
    replicas.length > LOW_RING_MAX || replicas.some(({ log }) => log.last_index > 0);
  return matchMedia("(height < 50em)").matches ? (needsRows ? "rows" : "ring") : undefined;
}

/** Returns the picture of the cluster, or the view that the user has chosen instead. */
function stage(controller: Controller, { controls, parts, full, tabbed, width }: Plan) {
  const { stageMode } = controller.state;
  const low = width === "phone" && parts.has("logs") ? lowPicture(controller.state) : undefined;
  const shown = stageParts(parts, low ?? stageMode);
  return html`<div class="stage" ?data-comparing=${full && stageMode === "comparison"}>
      ${parts.has("score") && controller.state.opening?.graded ? html`<raft-score part="score" .controller=${controller}></raft-score>` : nothing}
      <raft-flaw .controller=${controller} .explains=${!parts.has("story")} .flawsOnly=${full}></raft-flaw>
      ${
        hasStage(parts)
          ? html`<raft-stage
              part="stage"
              .controller=${controller}
              .shown=${stable(low === "ring" ? { ...shown, logs: false, stores: false } : shown)}
              .buttonless=${controls === "none"}
              .explains=${tabbed}
              ?hidden=${full && !isOnStage(stageMode)}
            ></raft-stage>`
          : nothing
      }
      ${full && isInstrument(stageMode) ? html`<raft-instrument role="group" tabindex="0" aria-label=${menus.sights[stageMode]} .controller=${controller} .name=${stageMode}></raft-instrument>` : nothing}
      ${full && (stageMode === "both" || stageMode === "spacetime") ? html`<raft-spacetime .controller=${controller}></raft-spacetime>` : nothing}
    </div>`;
}

/** Returns the form's row, which has the faults on our own site, and in an embedded cluster the line below it. */
function messageRows(controller: Controller, plan: Plan) {
  const { parts, full, tabbed, width } = plan;
  const showsStage = hasStage(parts) && (!full || isOnStage(controller.state.stageMode));
  const help = full && tabbed && width === "window" ? helpButton(controller, "plain") : nothing;
  return html`<div class="messages">
    <div class="requests">
      ${parts.has("form") ? html`<raft-client-form part="form" .controller=${controller} .hasStage=${showsStage}></raft-client-form>` : nothing}
      ${isOnTop(plan) ? html`<raft-faults .controller=${controller} ?hidden=${controller.state.run?.offers.links === false}></raft-faults>` : help}
    </div>
    ${isOnTop(plan) ? nothing : lineRow(controller, plan)}
  </div>`;
}

/** Returns the line that shows the narrator's sentence, the status or a failure. */
function lineRow(
  controller: Controller,
  { controls, full, tabbed, width }: Plan,
  headline: unknown = nothing,
) {
  const { failure, givenUp, spoken, sharedRun, hasUnseenStart } = controller.state;
  // A narrow line soon needs its room again, and the menu beside it has this command too.
  const offersStart = sharedRun && (width === "window" || hasUnseenStart);
  const offersFile = controller.state.statusLine?.kind === "no_link";
  const search = tabbed ? controller.instruments?.search : undefined;
  // On our own site, the reader has just chosen the scenario.
  const namesSubject =
    controller.narrator.room?.line === "reserved" && !controller.state.fillsWindow;
  return html`<div class="line">
    ${failure === undefined ? nothing : banner(failure, givenUp, controller, search)}
    ${statusLine(controller.state, controls !== "none", namesSubject)} ${headline}
    <raft-now .controller=${controller} .tabbed=${tabbed} .full=${full}></raft-now>
    ${offersFile ? html`<button class="plain watch" @click=${() => controller.sharing.save()}>${statusWords.save_the_file}</button>` : nothing}
    ${offersStart && !offersFile ? commandButton(COMMANDS.watchFromStart, controller, { kind: "plain watch" }) : nothing}
    <p class="unseen voice" aria-live="polite">${spoken}</p>
  </div>`;
}

/** Returns the playback buttons, the timeline and the time. */
function timeRow(controller: Controller, plan: Plan) {
  const { controls, steps, tabbed, width } = plan;
  return html`<div class="time">
    <raft-transport part="transport" .controller=${controller} .steps=${steps} .restarts=${controls !== "all"} .width=${width} .hasSwitch=${controls === "all" && width === "window"}></raft-transport>
    ${steps ? html`<raft-timeline part="timeline" .controller=${controller} .reasons=${tabbed}></raft-timeline>` : nothing}
    ${controls === "steps" ? moreMenu(controller, plan) : nothing}
  </div>`;
}

/** Returns the narration and the list of events. With all controls they are two tabs of the side panel. */
function panels(controller: Controller, { parts, full, tabbed }: Plan, closed: boolean) {
  const hasEvents = parts.has("narration");
  const folded = tabbed && (closed || controller.state.tab !== "events");
  const events = hasEvents
    ? html`<raft-event-list part="narration" .controller=${controller} ?folded=${folded}></raft-event-list>`
    : nothing;
  if (tabbed) {
    return html`<raft-side-panel part="story" .controller=${controller} .hasEvents=${hasEvents} .closable=${full}>${events}</raft-side-panel>`;
  }
  const narration = parts.has("story")
    ? html`<raft-narration-panel part="story" class="panel" .controller=${controller} ${scrollable()}></raft-narration-panel>`
    : nothing;
  return html`${narration}${events}`;
}

/**
 * Passes an object to a part only when one of its values has changed, because each new object makes
 * the part render again.
 */
export function stable(values: object) {
  return guard([JSON.stringify(values)], () => values);
}
