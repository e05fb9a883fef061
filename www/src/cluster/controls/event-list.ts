/**
 * The journal. It lists events as sentences, each with a button that goes back to its moment.
 */

import { css, html, nothing, type PropertyValues } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { HappeningField, HappeningKind } from "../../../pkg/raftarium.js";
import { sortNames, sortOf } from "../../base/text/events/sorts.js";
import { flawsText } from "../../base/text/flaws.js";
import { clientName, replicaName, seconds, sentenceCase } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { shownJournal } from "../../model/run/shown.js";
import type { EventFilter } from "../../model/state/state.js";
import type { Frame } from "../../model/world/frame.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { Trace } from "../../model/world/trace.js";
import { rowText } from "../../model/world/trace-text.js";
import { checkBox, choicesOf, select } from "../ui/fields.js";
import { Part } from "../ui/part.js";
import { repeat } from "../ui/repeat.js";
import { scrollable } from "../ui/scrollable.js";
import { momentStyle } from "../ui/styles/moments.css.js";
import { panel } from "../ui/styles/panel.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { catchUpAdvice, catchUpText } from "./catch-up.js";
import { courseJson, courseJsonStyle, messageAt } from "./course-json.js";
import { shownGraded } from "./graded.js";

/**
 * The view “Everything” lists at most `LISTED_MAX` trace events. It examines only the newest
 * `SEARCHED_MAX` events for matches.
 */
const LISTED_MAX = 150;
const SEARCHED_MAX = 6000;
/**
 * The maximum length of the search text. A link holds 64 bytes of it, and a character takes up to
 * three.
 */
const SOUGHT_MAX = 21;
/** The list scrolls to new lines if it is within this distance of its end. */
const NEAR_PX = 24;

/** The trace's events in which a client sends a request, or its attempt ends. */
const OF_CLIENT = [HappeningKind.Asked, HappeningKind.Told, HappeningKind.GaveUp];

const EVERYTHING: EventFilter = { at: undefined, sought: "", sort: undefined };

export class RaftEventList extends Part {
  static override properties = {
    folded: { type: Boolean },
  };
  static override readonly draws = ["journal", "shown", "eventFilter"] as const;
  /**
   * True while another tab of the panels is selected. The journal is then hidden on screen, but its
   * events still appear in a printout.
   */
  declare folded: boolean | undefined;

  /** A cache of the sentence that describes each trace event, by the event's row in the trace. */
  #sentences = new Map<number, string>();
  #trace: Trace | undefined;
  #atEnd = true;
  /** The list's scroll position after it last scrolled to its end. */
  #endPx = 0;
  /** The ID of the animation frame request that scrolls the list to its end. */
  #placed = 0;

  static override styles = [
    shared,
    panel,
    momentStyle,
    courseJsonStyle,
    css`
      @media screen {
        :host([folded]) {
          padding: 0;
        }
        :host([folded]) > * {
          display: none;
        }
      }
      header {
        position: sticky;
        top: -0.75rem;
        z-index: 1;
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        justify-content: space-between;
        gap: 0.25rem 1rem;
        margin: -0.75rem -0.75rem 0.25rem;
        padding: 0.5rem 0.75rem;
        background: var(--_surface);
        border-bottom: 1px solid var(--_line);
      }
      header h2 {
        margin: 0;
      }
      header label {
        font-size: 0.8125rem;
      }
      @media print {
        header label {
          display: none;
        }
      }
      li {
        display: grid;
        grid-template-columns: 4rem 1fr;
        gap: 0 0.5rem;
        align-items: baseline;
      }
      .filters {
        display: flex;
        flex-wrap: wrap;
        gap: 0.25rem 0.75rem;
        margin-block-end: 0.25rem;
        font-size: 0.8125rem;
      }
      .filters input {
        width: 9rem;
      }
      li span {
        max-height: 6lh;
        overflow: auto;
        unicode-bidi: isolate;
      }
      li.hum {
        color: var(--_muted);
      }
      li.alarm {
        margin-block: 0.25rem;
        padding: 0.25rem 0.375rem;
        border: 1px solid var(--_danger);
        border-inline-start-width: 5px;
        border-radius: 4px;
        font-weight: 650;
      }
      .flaw {
        font-weight: 650;
      }
      .flaw::before,
      li.alarm span::before {
        content: "⚠ ";
        color: var(--_danger);
      }
      .moment {
        font-size: 0.75rem;
      }
    `,
  ];

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    cancelAnimationFrame(this.#placed);
  }

  /**
   * Extends the trace up to the shown moment, because the view “Everything” is rendered from the
   * trace.
   */
  drawFrame(frame: Frame): void {
    const { run, state } = this.controller;
    const shown = state.branches?.shown;
    if (this.folded || !state.eventFilter || !run || shown === undefined || state.seeking) {
      return;
    }
    const trace = Trace.upTo(run, shown, frame.nowUs, frame.view.events);
    if (trace && !trace.reaches(frame.nowUs)) {
      trace.advance(run, frame.nowUs);
      if (!trace.reaches(frame.nowUs)) {
        this.controller.redraw();
      }
      if (!this.controller.playing) {
        this.requestUpdate();
      }
    }
  }

  languageChanged(): void {
    this.#sentences.clear();
  }

  /**
   * Tracks whether the list is scrolled to its end. The newest line is last, and is kept in view
   * unless the user has scrolled back.
   */
  override firstUpdated(): void {
    this.addEventListener("scroll", () => {
      const isNear = this.scrollTop + this.clientHeight >= this.scrollHeight - NEAR_PX;
      // New lines may arrive between the list's own scrolling and this event.
      this.#follow(isNear || (this.#atEnd && this.scrollTop >= this.#endPx));
    });
    const reveal = ({ target }: Event) => {
      if (target instanceof HTMLDetailsElement && target.open) {
        target.scrollIntoView({ block: "nearest" });
      }
    };
    this.renderRoot.addEventListener("toggle", reveal, { capture: true });
  }

  #follow(isAtEnd: boolean): void {
    this.#atEnd = isAtEnd;
    // The browser would otherwise scroll back when old lines are dropped, just as a user does.
    this.style.overflowAnchor = isAtEnd ? "none" : "";
  }

  override updated(changed: PropertyValues): void {
    if (changed.has("folded")) {
      this.#follow(true);
      this.controller.redraw();
    }
    if (!this.isConnected) {
      return;
    }
    // Scroll in the next frame, once the list has been laid out.
    cancelAnimationFrame(this.#placed);
    this.#placed = requestAnimationFrame(() => {
      if (this.#atEnd) {
        this.scrollTop = this.scrollHeight;
        this.#endPx = this.scrollTop;
      }
    });
  }

  override render() {
    const { eventFilter } = this.controller.state;
    const { frame } = this.controller.state.shown;
    const flaws = frame && flawsText(frame.view, this.controller.run);
    const caughtUp = catchUpText(this.controller.state);
    const graded = shownGraded(this.controller.state);
    // A graded run also lists the answers, for the sake of their JSON.
    const lines = eventFilter
      ? []
      : shownJournal(this.controller.state).filter(
          (line) => line.weight > 0 || (graded && line.isOfClient),
        );
    return html`
      <header>
        <h2 id="heading">${words.what_happened}</h2>
        ${checkBox(words.everything, eventFilter !== undefined, (on) => this.controller.filterEvents(on ? EVERYTHING : undefined))}
      </header>
      ${flaws ? html`<p class="flaw">${flaws}</p>` : nothing}
      ${eventFilter ? this.#filters(eventFilter) : nothing}
      ${lines.length === 0 && !eventFilter ? html`<p class="muted">${words.nothing_yet}</p>` : nothing}
      <ol aria-labelledby="heading">
        ${eventFilter ? this.#whole(eventFilter) : nothing}
        ${repeat(
          lines,
          ({ key }) => key,
          (line) => html`<li class=${line.alarms ? "alarm" : ""}>
            <button class="moment"
              title=${words.back_to_this_moment}
              aria-label=${say(words.back_to, { time: seconds(line.atUs) })}
              @click=${() => this.controller.goTo(line.event)}
            >
              ${seconds(line.atUs)}
            </button>
            <span ${scrollable()}>${line.text}</span>
            ${line.isOfClient ? courseJson(messageAt(graded, line.event)) : nothing}
          </li>`,
        )}
      </ol>
      ${caughtUp ? html`<p class="muted">${joined("sentences", [caughtUp, catchUpAdvice(this.controller.state)])}</p>` : nothing}
    `;
  }

  #filters(eventFilter: EventFilter) {
    const view = this.controller.state.shown.frame?.view;
    const places = [
      ...(view?.replicas.map(({ id }) => [id, replicaName(id)] as const) ?? []),
      ...(view?.clients.map(({ id }) => [-id, sentenceCase(clientName(id))] as const) ?? []),
    ];
    const setFilter = (change: Partial<typeof eventFilter>) =>
      this.controller.filterEvents({ ...eventFilter, ...change });
    return html`<div class="filters">
      <label>
        ${words.at}
        ${select(eventFilter.at, [[undefined, words.all], ...places], (at) => setFilter({ at }))}
      </label>
      <label>
        ${words.of}
        ${select(eventFilter.sort, [[undefined, words.all_kinds], ...choicesOf(sortNames())], (sort) => setFilter({ sort }))}
      </label>
      <label>
        ${words.with}
        <input
          placeholder=${words.sought}
          maxlength=${SOUGHT_MAX}
          .value=${live(eventFilter.sought)}
          @input=${({ target }: Event) => setFilter({ sought: (target as HTMLInputElement).value })}
        />
      </label>
    </div>`;
  }

  /**
   * Renders the view “Everything”: each message, decision, append, write and commit that matches
   * the filter.
   */
  #whole(eventFilter: EventFilter) {
    const { run } = this.controller;
    const trace = run?.trace;
    if (!run || !trace) {
      return html`<li class="hum"><span></span><span>${words.looking}</span></li>`;
    }
    if (trace !== this.#trace) {
      this.#trace = trace;
      this.#sentences.clear();
    }
    const last = trace.firstFrom((this.controller.shown.frame?.nowUs ?? 0) + 1) - 1;
    const sought = eventFilter.sought.trim().toLowerCase();
    const rows: { row: number; text: string }[] = [];
    for (let row = last; row >= Math.max(0, last - SEARCHED_MAX); row -= 1) {
      const place = trace.at(row, HappeningField.Place);
      const other = trace.at(row, HappeningField.Other);
      if (eventFilter.at !== undefined && place !== eventFilter.at && other !== eventFilter.at) {
        continue;
      }
      if (eventFilter.sort !== undefined && sortOf(trace.kind(row)) !== eventFilter.sort) {
        continue;
      }
      const text = this.#sentenceOf(run, trace, row);
      if (text.toLowerCase().includes(sought)) {
        rows.push({ row, text });
      }
      if (rows.length === LISTED_MAX) {
        break;
      }
    }
    const graded = shownGraded(this.controller.state);
    return repeat(
      rows.reverse(),
      ({ row }) => row,
      ({ row, text }) => {
        const at = seconds(trace.at(row, HappeningField.AtUs));
        return html`<li>
          <button class="moment"
            title=${words.go_to_this_moment}
            aria-label=${say(words.to, { time: at })}
            @click=${() => {
              this.controller.goTo(trace.at(row, HappeningField.Event));
              this.controller.selection.point(row);
            }}
          >
            ${at}
          </button>
          <span ${scrollable()}>${text}</span>
          ${OF_CLIENT.includes(trace.kind(row)) ? courseJson(messageAt(graded, trace.at(row, HappeningField.Event))) : nothing}
        </li>`;
      },
    );
  }

  #sentenceOf(run: RunningWorld, trace: Trace, row: number): string {
    const known = this.#sentences.get(row);
    if (known !== undefined) {
      return known;
    }
    const text = rowText(run, trace, row);
    if (this.#sentences.size > 2 * SEARCHED_MAX) {
      this.#sentences.clear();
    }
    this.#sentences.set(row, text);
    return text;
  }
}
