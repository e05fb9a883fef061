/**
 * `<raft-clients>` shows the clients' operations as live lanes. It reuses the report's diagram,
 * with data from a `Follow`.
 */
import { css, html, nothing } from "lit";
import words from "../../../../../src/text/en/watch.json" with { type: "json" };
import type { View } from "../../../../pkg/raftarium.js";
import { currentLanguage, ENGLISH } from "../../../base/text/language.js";
import { sentence } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { definePart } from "../../../cluster/ui/define.js";
import { Part } from "../../../cluster/ui/part.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { type Span, shareOf } from "../../../picture/canvas/time-scale.js";
import { ReportDiagram } from "../../report/diagram/diagram.js";
import { diagramButtons, toolsStyle } from "../../report/diagram/tools.js";
import type { Look, LookAt } from "../../report/drawn.js";
import { ReportList } from "../../report/list.js";
import { operationDetails, operationText, thingText } from "../../report/model/descriptions.js";
import type { Lanes } from "../../report/model/lanes.js";
import { failureSpan } from "../../report/model/spans.js";
import type { Run } from "../../report/run.js";
import { stopped } from "../../report/verdict.js";
import { Follow } from "../follow.js";
import { goTo, lanesOf, nextRequestUs, situationAt, startClients } from "./common.js";
import type { Answers } from "./reports.js";

/** The approximate width of an operation in its lane, in pixels, until the user zooms. */
const ROOM = 150;
const LENGTH_US_MIN = 4000;

definePart("raft-report-diagram", ReportDiagram);
definePart("raft-report-list", ReportList);

export class RaftClients extends Part {
  static override readonly draws = ["shown", "offScreen"] as const;
  static override properties = { isList: { state: true } };
  static override styles = [
    shared,
    toolsStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: 0.25rem;
        padding: 0.25rem 0.75rem;
      }
      raft-report-diagram, raft-report-list {
        flex: 1 0 14rem;
      }
      .tools p {
        display: contents;
      }
      .tools > button {
        margin-inline-start: auto;
      }
      .verdict {
        padding-inline-start: 0.5rem;
        border-inline-start: 4px solid var(--_line);
      }
      .right {
        border-color: var(--_success);
      }
      .wrong, .coming {
        border-color: var(--_danger);
      }
      .wrong b {
        color: var(--_danger);
      }
      .judgement {
        flex: none;
        min-height: 2lh;
        font-size: 0.8125rem;
      }
      .empty {
        display: grid;
        gap: 0.75rem;
        justify-items: center;
        max-width: 28rem;
        margin: auto;
        text-align: center;
      }
    `,
  ];
  declare isList: boolean | undefined;

  look: Look = { span: { from_us: 0, to_us: 1 }, cursorUs: 0, clientsOnly: true };

  readonly #follow = new Follow(this, "answers");
  #lanes: Lanes | undefined;
  /** True if the user has chosen a zoom level. */
  #isZoomed = false;
  /** True if the view should jump to the failure as soon as a report contains one. */
  #wantsFailure = false;
  /**
   * True if the lanes should take the focus, because the button that starts the clients is removed.
   */
  #wantsFocus = false;

  languageChanged(): void {
    const { report } = this.#follow;
    if (report && report.run === this.#lanes?.run) {
      this.#lanes = lanesOf(report);
    }
  }

  protected override willUpdate(): void {
    const { seeking, playing } = this.controller.state;
    const { frame } = this.controller.state.shown;
    const { report } = this.#follow;
    if (!report) {
      this.#lanes = undefined;
      this.#isZoomed = false;
      return;
    }
    const [run, before] = [report.run, this.#lanes?.run];
    let { span, cursorUs, picked } = this.look;
    if (run !== before) {
      this.#lanes = lanesOf(report);
      this.#wantsFailure ||= !playing && run.failure !== undefined && !before?.failure;
      // An operation's place in the list may change from one report to the next.
      const { kind, lane, us } = picked ?? {};
      const at = run.operations.findIndex((it) => it.client === lane && it.called_us === us);
      if (!picked || !before || kind !== "operation" || at < 0) {
        picked = undefined;
      } else if (at !== picked.at) {
        picked = { ...picked, at };
      }
    }

    // The worker's report lags a little behind a playing world, so limit the cursor to the report's
    // end.
    const nowUs = seeking ? cursorUs : Math.min(frame?.nowUs ?? 0, run.end_us);
    const share = shareOf(span, nowUs);
    const hasLeft = (nowUs !== cursorUs || run !== before) && (share < 0 || share > 0.97);
    if (hasLeft || !before?.operations.length) {
      const lengthUs = this.#isZoomed ? span.to_us - span.from_us : this.#legibleUs(run, nowUs);
      span = spanFrom(nowUs - (playing || nowUs < run.end_us ? 0.5 : 0.9) * lengthUs, lengthUs);
    }
    if (this.#wantsFailure && run.failure && !seeking) {
      this.#wantsFailure = false;
      span = failureSpan(run) ?? span;
    }
    this.look = { ...this.look, span, cursorUs: nowUs, picked };
  }

  /** Returns the length of a time span in which the latest operations up to `us` are legible. */
  #legibleUs({ operations }: Run, us: number): number {
    const many =
      Math.ceil(this.clientWidth / ROOM) * new Set(operations.map((it) => it.client)).size;
    const last = operations.filter((it) => it.called_us <= us).slice(-many);
    const pastUs = 1.2 * (us - (last[0]?.called_us ?? us));
    // The first few operations are too few to estimate the rate from.
    return Math.max(pastUs, last.length < many ? 500_000 : LENGTH_US_MIN);
  }

  readonly #lookAt: LookAt = ({ span = this.look.span, cursorUs, ...change }) => {
    this.#isZoomed ||= span !== this.look.span;
    this.look = {
      ...this.look,
      ...change,
      span: spanFrom(span.from_us, span.to_us - span.from_us),
    };
    const us = change.picked?.us ?? cursorUs;
    if (us !== undefined) {
      goTo(this.controller, us);
    }
    this.requestUpdate();
  };

  protected override render() {
    const { report, status } = this.#follow;
    const { look, isList = false } = this;
    const lanes = this.#lanes;
    if (!report || !lanes) {
      return html`<p class="empty muted" role="status">${status || words.loading}</p>`;
    }
    if (lanes.run.operations.length === 0) {
      const us = nextRequestUs(this.controller);
      return html`<div class="empty">
        <h2>${words.empty_title}</h2>
        <p class="muted">${us === undefined ? words.empty_about : say(words.requests_to_come, { time: lanes.time(us) })}</p>
        ${startClients(this.controller, () => {
          this.#wantsFocus = true;
        })}
      </div>`;
    }
    const { kind, title, about } = this.#verdict(report, lanes);
    return html`<p class="verdict ${kind}" role="status"><b>${title}</b> ${about}</p>
      <div class="tools">
        <p>
          <button class="primary" ?hidden=${kind !== "wrong" && kind !== "coming"}
            @click=${kind === "coming" ? this.#goToArrival : this.#goToWrong}>${kind === "coming" ? words.go_to_arrival : words.go_to_wrong}</button>
          ${isList ? nothing : diagramButtons(lanes.run, look, this.#lookAt)}
        </p>
        <button class="plain" aria-pressed=${isList} @click=${() => {
          this.isList = !isList;
        }}>${words.as_list}</button>
      </div>
      ${
        isList
          ? html`<raft-report-list kind="operation" .lanes=${lanes} .look=${look} .lookAt=${this.#lookAt}></raft-report-list>`
          : html`<raft-report-diagram .lanes=${lanes} .look=${look} .lookAt=${this.#lookAt}
              .offScreen=${this.controller.state.offScreen} @keydown=${this.#key}></raft-report-diagram>`
      }
      <p class="judgement">
        <span aria-live="polite">${this.#picked(lanes)}</span>
        <span class="muted">${status || this.#window(report, lanes) || (look.picked || isList ? "" : words.hint)}</span>
      </p>`;
  }

  protected override async updated(): Promise<void> {
    const diagram =
      this.#wantsFocus && this.renderRoot.querySelector<ReportDiagram>("raft-report-diagram");
    if (diagram) {
      this.#wantsFocus = false;
      await diagram.updateComplete;
      if (document.activeElement === document.body) {
        diagram.focus({ preventScroll: true });
      }
    }
  }

  #verdict(
    { run, first_wrong_us, is_full }: Answers,
    lanes: Lanes,
  ): { kind: string; title: string; about?: string } {
    // The judge explains a wrong answer in more detail, but only in English.
    const wrong = run.operations[run.failure?.contradicting.at(-1) ?? -1];
    if (wrong && currentLanguage() !== ENGLISH) {
      const about = say(words.wrong_about, {
        time: lanes.time(wrong.ended_us ?? run.end_us),
        operation: operationText(wrong),
      });
      return { kind: "wrong", title: words.wrong, about };
    }
    if (run.failure) {
      return { kind: "wrong", title: stopped(run.failure.title), about: stopped(run.failure.what) };
    }
    if (first_wrong_us !== null) {
      return {
        kind: "wrong",
        title: say(words.wrong_earlier, { time: lanes.time(first_wrong_us) }),
      };
    }
    if (run.undecided) {
      return { kind: "", title: words.undecided, about: words.undecided_about };
    }
    if (this.controller.state.shown.frame?.view.violation) {
      return { kind: "", title: words.right, about: words.stopped };
    }
    const client = this.#staleClient();
    if (client !== undefined) {
      return {
        kind: "coming",
        title: say(words.stale_coming, { client }),
        about: words.stale_coming_about,
      };
    }
    if (this.controller.state.shown.frame?.view.counters.stale_reads) {
      return { kind: "", title: words.stale_unseen, about: words.stale_unseen_about };
    }
    const right = is_full ? say(words.right_until, { time: lanes.time(run.end_us) }) : words.right;
    return run.order
      ? { kind: "right", title: right, about: words.right_about }
      : { kind: "", title: words.waiting };
  }

  #picked(lanes: Lanes) {
    const { picked } = this.look;
    const operation = picked?.kind === "operation" ? lanes.run.operations[picked.at] : undefined;
    return (
      picked &&
      html`<b>${sentence(thingText(lanes, picked, picked.us))}</b>
        ${operation && operationDetails(lanes, operation, picked.at)} ${situationAt(lanes, picked.us)}`
    );
  }

  /**
   * Describes the time span that the report covers, if the run is too long for the report to keep
   * all operations. Otherwise returns an empty string.
   */
  #window({ run, from_us, is_full }: Answers, lanes: Lanes): string {
    return from_us > 0 || is_full
      ? say(words.window, { from: lanes.time(from_us), to: lanes.time(run.end_us) })
      : "";
  }

  /**
   * Returns the client to which a stale answer is still in flight, if any. The world reports a
   * stale read as soon as the answer is sent, so playback may pause before the answer arrives.
   */
  #staleClient(): number | undefined {
    const { recent = [], nowUs = 0 } = this.controller.state.shown.frame ?? {};
    const { operations = [], nodes = [] } = this.#lanes?.run ?? {};
    for (const { what, at_us } of recent) {
      if ("stale_read" in what) {
        const lane = nodes.length + what.stale_read.client - 1;
        const read = operations.findLast((it) => it.client === lane && it.called_us <= at_us);
        if (read?.ended_us === undefined || read.ended_us > nowUs) {
          return what.stale_read.client;
        }
      }
    }
    return undefined;
  }

  #goToArrival(): void {
    const client = this.#staleClient();
    const request = (view?: View) =>
      view?.clients.find((it) => it.id === client)?.current?.sequence;
    const read = request(this.controller.state.shown.frame?.view);
    this.controller.time.onTo((world) => request(world.view()) !== read);
  }

  #goToWrong(): void {
    this.#wantsFailure = true;
    this.#lookAt({ picked: undefined, cursorUs: this.#follow.report?.first_wrong_us ?? 0 });
  }

  #key(event: KeyboardEvent): void {
    if (event.key === "Escape" && this.look.picked) {
      event.stopPropagation();
      this.#lookAt({ picked: undefined });
    }
  }
}

/** Returns a span of this length that begins at `us`, but not before the start of the run. */
function spanFrom(us: number, lengthUs: number): Span {
  const from_us = Math.max(0, us);
  return { from_us, to_us: from_us + lengthUs };
}
