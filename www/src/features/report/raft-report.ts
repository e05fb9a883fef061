/**
 * `<raft-report>`: explains and illustrates the verdict on a run. It fills its container, and does
 * not need the wasm core.
 *
 * Choosing a run of the campaign fires `raft-seed`, with the seed as its detail. A listener that
 * opens that run cancels the event. Children of the element are shown below the verdict.
 */
import { html, LitElement, nothing, type PropertyValues } from "lit";
import { guard } from "lit/directives/guard.js";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../src/text/en/report.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import { download } from "../../cluster/ui/files/download.js";
import { saveIcon } from "../../cluster/ui/icons.js";
import { palette, shared } from "../../cluster/ui/styles/shared.css.js";
import { moved, shareOf } from "../../picture/canvas/time-scale.js";
import { ReportCampaign } from "./campaign.js";
import { ReportDiagram } from "./diagram/diagram.js";
import { ReportOverview } from "./diagram/overview.js";
import { hasCrowd } from "./diagram/rows.js";
import { diagramButtons, toolsStyle } from "./diagram/tools.js";
import { define, type Look, type LookAt } from "./drawn.js";
import { findingsStyle } from "./findings.js";
import { inspector } from "./inspector.js";
import { type Listed, ReportList } from "./list.js";
import { Causes } from "./model/causes.js";
import { cluesOfStep, explained, openingClueStep } from "./model/clues.js";
import { guessesText, thingText } from "./model/descriptions.js";
import { Lanes } from "./model/lanes.js";
import { failureSpan, viewOfCulprit, viewOfStep, wholeSpan } from "./model/spans.js";
import { style } from "./raft-report.css.js";
import { type Run, withRun } from "./run.js";
import { hasStage, ReportStage } from "./stage.js";
import { stepEvidence } from "./step-evidence.js";
import { advice, steps, verdict } from "./verdict.js";

/** The panels that can be opened below the diagram. */
type Drawer = "step" | "stage" | Listed;

/**
 * The minimum window height, in pixels, at which the ring's drawer is open by default. In a smaller
 * window the drawer would shrink the diagram, so it opens by default only if a Raft rule was
 * broken or an RPC is to blame.
 */
const ROOMY = 1000;

export class RaftReport extends LitElement {
  static override styles = [palette, shared, toolsStyle, findingsStyle, style];
  static override properties = {
    run: { attribute: false },
    isSaved: { attribute: false },
    look: { state: true },
    drawer: { state: true },
    status: { state: true },
  };
  declare run: Run | undefined;
  /** True if the report is already a file, so that the Save button is hidden. */
  declare isSaved: boolean | undefined;
  declare look: Look;
  declare drawer: Drawer | undefined;
  declare status: string;

  #lanes: Lanes | undefined;
  #hasChosenDrawer = false;

  static define(): void {
    define({
      "raft-report-diagram": ReportDiagram,
      "raft-report-overview": ReportOverview,
      "raft-report-stage": ReportStage,
      "raft-report-list": ReportList,
      "raft-report-campaign": ReportCampaign,
      "raft-report": RaftReport,
    });
  }

  /** Downloads the run as one HTML file, the same report that the command line writes. */
  async save(): Promise<void> {
    const { run } = this;
    if (!run) {
      return;
    }
    try {
      const viewer = await import("../../../../src/cli/programs/judge/viewer.html?raw");
      const suffix = run.test?.name ?? run.seed;
      const name = `raftarium-report${suffix === undefined ? "" : `-${suffix}`}.html`;
      this.status = download(name, "text/html", withRun(viewer.default, run));
    } catch (error) {
      this.status = say(words.not_saved, { error: String(error) });
    }
  }

  protected override willUpdate(changed: PropertyValues): void {
    const { run } = this;
    if (changed.has("run")) {
      this.#lanes = run && new Lanes(explained(run));
    }
    if (this.#lanes && changed.has("run")) {
      this.look = opening(this.#lanes.run);
      this.drawer = firstDrawer(this.#lanes);
      this.#hasChosenDrawer = false;
      this.status = "";
    }
  }

  readonly #lookAt: LookAt = (change) => {
    const lanes = this.#lanes;
    if (!lanes) {
      return;
    }
    const { picked, cursorUs = picked?.us } = change;
    const look = { ...this.look, ...change, cursorUs: cursorUs ?? this.look.cursorUs };
    const share = shareOf(look.span, look.cursorUs);
    if (cursorUs !== undefined && !change.span && (share < 0.02 || share > 0.98)) {
      look.span = moved(look.span, wholeSpan(lanes.run), share - 0.5);
    }
    if ("picked" in change) {
      look.causes = picked && Causes.of(lanes, picked);
      if (!picked && this.renderRoot.querySelector(".inspector:focus-within")) {
        this.renderRoot.querySelector<HTMLElement>("raft-report-diagram")?.focus();
      }
    }
    // Stepping opens its drawer, unless that would replace another or undo the user's choice.
    if (change.step !== undefined && !this.#hasChosenDrawer && lanes.run.messages.length > 0) {
      this.drawer ??= "step";
    }
    this.look = look;
  };

  /**
   * Calls `#lookAt`, and scrolls the diagram into view. For buttons in the text, which on a phone
   * is far below the diagram.
   */
  readonly #show: LookAt = (change) => {
    this.#lookAt(change);
    if (change.step !== undefined) {
      this.drawer = "step";
    }
    this.renderRoot.querySelector(".pictures > *")?.scrollIntoView({ block: "nearest" });
  };

  protected override render() {
    const lanes = this.#lanes;
    // The key recreates all parts for a new run, so that none keeps state from the previous run.
    return lanes ? keyed(lanes, this.#report(lanes)) : nothing;
  }

  #report(lanes: Lanes) {
    const { look } = this;
    const { picked, causes, step } = look;
    const lookAt = this.#lookAt;
    const inDrawer = this.drawer === "step" ? cluesOfStep(lanes.run, step ?? -1) : [];
    const guesses = lanes.run.part ? words.labels_about : guessesText(lanes);
    return html`<div class="report" @keydown=${this.#key}>
      <div class="column" tabindex="0">
        ${guard([], () => this.run && verdict(this.run))}
        ${guard([step, this.drawer], () => steps(lanes, step, lookAt, inDrawer))}
        <div class="advice">
          ${guard([step, this.drawer], () => advice(lanes, this.#show, inDrawer))}
          <p ?hidden=${this.isSaved}>
            <button @click=${this.save}>${saveIcon}${words.save}</button>
            <output>${this.status}</output>
          </p>
        </div>
      </div>
      <div class="pictures">
        <raft-report-diagram .lanes=${lanes} .look=${look} .lookAt=${lookAt}></raft-report-diagram>
        <raft-report-overview .lanes=${lanes} .look=${look} .lookAt=${lookAt}></raft-report-overview>
        ${[this.#tools(lanes), this.#drawer(lanes)]}
        ${guesses ? html`<p class="guesses muted">${guesses}</p>` : nothing}
        ${
          lanes.run.campaign.length > 1
            ? html`<raft-report-campaign .lanes=${lanes} .lookAt=${lookAt}
          .look=${look}></raft-report-campaign>`
            : nothing
        }
      </div>
      ${guard([picked], () => picked && inspector(lanes, picked, causes, lookAt))}
      <p class="unseen" aria-live="polite">
        ${picked && picked.kind !== "seed" ? `${lanes.time(picked.us)}, ${thingText(lanes, picked, picked.us)}` : ""}
      </p>
    </div>`;
  }

  #tools(lanes: Lanes) {
    const { run } = lanes;
    const { allClients = false, byKey } = this.look;
    const tab = (drawer: Drawer, text: string, isThere: boolean) => {
      const toggle = async () => {
        this.drawer = this.drawer === drawer ? undefined : drawer;
        this.#hasChosenDrawer = true;
        await this.updateComplete;
        this.renderRoot.querySelector(".drawer")?.scrollIntoView({ block: "nearest" });
      };
      return html`<button ?hidden=${!isThere} aria-expanded=${this.drawer === drawer} @click=${toggle}>${text}</button>`;
    };
    return html`<div class="tools">
      <p>
        ${diagramButtons(run, this.look, this.#lookAt)}
        <button class="plain" ?hidden=${!run.failure} @click=${() => this.#lookAt({ ...opening(run), picked: undefined })}>${this.run?.failure ? words.the_failure : words.the_warning}</button>
        <button class="plain" ?hidden=${guard([byKey], () => byKey || !hasCrowd(lanes))} aria-pressed=${allClients}
          @click=${() => this.#lookAt({ allClients: !allClients })}>${words.all_clients}</button>
      </p>
      <p>
        ${tab("step", words.this_step, this.look.step !== undefined)}
        ${tab("stage", lanes.reported.length > 0 || run.implied_logs ? words.stage : words.stage_of_guesses, hasStage(run))}
        ${tab("line", words.lines, run.lines.length > 0)}
        ${tab("message", words.messages, run.messages.length > 0)}
        ${tab("operation", words.operations, run.operations.length > 0)}
      </p>
    </div>`;
  }

  #drawer(lanes: Lanes) {
    const { drawer, look } = this;
    if (drawer === "step") {
      const { step = -1 } = look;
      return guard([step], () => keyed(step, stepEvidence(lanes, step)));
    }
    if (drawer === "stage") {
      return html`<raft-report-stage class="drawer ${this.#hasChosenDrawer ? "asked" : ""}" .lanes=${lanes} .look=${look}
        .lookAt=${this.#lookAt}></raft-report-stage>`;
    }
    return (
      drawer &&
      keyed(
        drawer,
        html`<raft-report-list class="drawer" .kind=${drawer} .lanes=${lanes} .look=${look}
      .lookAt=${this.#lookAt}></raft-report-list>`,
      )
    );
  }

  #key(event: KeyboardEvent): void {
    if (event.key === "Escape" && this.look.picked) {
      event.stopPropagation();
      this.#lookAt({ picked: undefined });
    }
  }
}

function opening(run: Run): Pick<Look, "span" | "cursorUs" | "step"> {
  const step = openingClueStep(run);
  if (step !== undefined) {
    return viewOfStep(run, step);
  }
  return (
    viewOfCulprit(run) ?? {
      span: failureSpan(run) ?? wholeSpan(run),
      cursorUs: run.failure?.at_us ?? run.end_us,
    }
  );
}

/**
 * Returns the drawer that is open at first, or `undefined` for none. The first match wins:
 *
 * - The step, if the report opens at one that a clue describes.
 * - The log lines, if the run has nothing else, or if the failure is an exit or a protocol violation.
 * - The operations, if the run has no replicas and fewer than ten clients.
 * - The stage, if states were reported or logs are implied, and either a Raft rule was broken or
 *   the window is tall.
 */
function firstDrawer({ run, reported }: Lanes): Drawer | undefined {
  if (openingClueStep(run) !== undefined) {
    return "step";
  }
  const kind = run.failure?.kind;
  const isText = run.messages.length + run.operations.length + run.states.length === 0;
  if (run.lines.length > 0 && (isText || kind === "ended" || kind === "form")) {
    return "line";
  }
  if (run.nodes.length === 0 && run.operations.length > 0 && run.clients.length < 10) {
    return "operation";
  }
  return hasStage(run) &&
    (reported.length > 0 || run.implied_logs) &&
    (kind === "raft" || viewOfCulprit(run) || innerHeight >= ROOMY)
    ? "stage"
    : undefined;
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-report": RaftReport;
  }
}
