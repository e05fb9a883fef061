/**
 * Renders the text of the space-time diagram: the details of the selected event, and the list of
 * events.
 */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/spacetime.json" with { type: "json" };
import { HappeningField, HappeningKind } from "../../../pkg/raftarium.js";
import { count, seconds } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import type { Trace } from "../../model/world/trace.js";
import { rowText } from "../../model/world/trace-text.js";

/**
 * The maximum length of an event's list of effects, and of its chain of causes. The chain counts
 * the event itself.
 */
const CHAIN_MAX = 24;
/**
 * The maximum number of events that the list shows, around the selected event or else around the
 * current time.
 */
const LISTED = 40;

export interface Described {
  readonly trace: Trace;
  readonly run: RunningWorld | undefined;
  readonly selected: number | undefined;
  /**
   * The relation of each event to the selected event: 0 if they are concurrent, 1 if it is in the
   * causal past, 2 if it is in the causal future, and 3 for the selected event itself.
   */
  readonly relations: Uint8Array | undefined;
  /** Selects an event or clears the selection. With `show`, scrolls the event into view. */
  select(row: number | undefined, show?: boolean): void;
  /** Moves the world to the moment of the event in this row. */
  goTo(row: number): void;
}

/** Returns the sentence that describes an event. */
export function textOf({ run, trace }: Described, row: number): string {
  return run ? rowText(run, trace, row) : "";
}

/** Renders an event with its causes and effects. */
export function about(described: Described, row: number) {
  const { run, trace } = described;
  const causes = run?.look((world) => [...world.ledHere(row, CHAIN_MAX)]) ?? [];
  const effects = run?.look((world) => [...world.cameOf(row, CHAIN_MAX)]) ?? [];
  const broken =
    trace.at(row, HappeningField.Detail) === 1 && trace.kind(row) === HappeningKind.Decided;
  return html`<section class="about" aria-label=${words.the_selected_event}>
    <p>
      <strong>${seconds(trace.at(row, HappeningField.AtUs))}</strong> ${textOf(described, row)}
      ${broken ? html`<span class="broken">${words.broken_on_purpose}</span>` : nothing}
    </p>
    <p class="doing">
      <button @click=${() => described.goTo(row)}>${words.go_there}</button>
      <button @click=${() => described.select(undefined)}>${words.clear_selection}</button>
      ${relationText(described)}
    </p>
    <div class="chains">
      <div>
        <h2 id="causes">${words.what_led_here}</h2>
        ${causes.length > 1 ? chain(described, causes.slice(1), "causes") : html`<p class="muted">${words.no_known_cause}</p>`}
      </div>
      <div>
        <h2 id="effects">${words.what_followed_from_it}</h2>
        ${effects.length > 0 ? chain(described, effects, "effects") : html`<p class="muted">${words.nothing_yet}</p>`}
      </div>
    </div>
  </section>`;
}

function relationText({ relations }: Described) {
  if (!relations) {
    return nothing;
  }
  let [past, future] = [0, 0];
  for (const relation of relations) {
    past += relation === 1 ? 1 : 0;
    future += relation === 2 ? 1 : 0;
  }
  return html`<span class="muted">
    ${say(words.relations, { past: count(past), events: count(relations.length), count: future })}
  </span>`;
}

/** Renders the events around the row `middle`, in order. */
export function list(described: Described, middle: number) {
  const { trace } = described;
  const first = Math.max(0, middle - LISTED / 2);
  const length = Math.max(0, Math.min(LISTED, trace.count - first));
  const rows = Array.from({ length }, (_, at) => first + at);
  return html`<section class="list">
    <h2 id="all">${say(words.events, { first: count(first + 1), last: count(first + rows.length), count: count(trace.count) })}</h2>
    ${chain(described, rows, "all")}
  </section>`;
}

function chain(described: Described, rows: readonly number[], label: string) {
  return html`<ol aria-labelledby=${label}>
    ${rows.map((row) => line(described, row))}
  </ol>`;
}

function line(described: Described, row: number) {
  return html`<li>
    <button
      class="cause"
      aria-current=${row === described.selected ? "true" : nothing}
      @click=${() => described.select(row, true)}
    >
      <span class="muted">${seconds(described.trace.at(row, HappeningField.AtUs))}</span> ${textOf(described, row)}
    </button>
  </li>`;
}
