/**
 * A searchable list of all log lines, messages or operations. Only the items around the cursor are
 * rendered.
 */
import { css, html, nothing, type PropertyValues } from "lit";
import words from "../../../../src/text/en/lanes.json" with { type: "json" };
import { count, say } from "../../base/text/say.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import { type Look, ReportPart } from "./drawn.js";
import { fateText, operationText } from "./model/descriptions.js";
import { type Lanes, lateness } from "./model/lanes.js";
import { countUntil } from "./model/sorted.js";
import type { Picked } from "./model/things.js";

export type Listed = "line" | "message" | "operation";

interface Item extends Picked {
  readonly text: string;
  /** The receiver's lane, if the item is a message. */
  readonly to?: number;
  /**
   * The end time, if the item is an operation. It is shown because a verdict names the end, while
   * the list is in call order.
   */
  readonly endUs?: number | undefined;
  readonly isWrong?: boolean;
}

/**
 * Half the number of rendered items. When the current item leaves the rendered range, the range is
 * centred on that item again.
 */
const AROUND = 100;

export class ReportList extends ReportPart {
  static override properties = { kind: {}, sought: { state: true }, whose: { state: true } };
  static override styles = [
    shared,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: 0.375rem;
      }
      p {
        display: flex;
        gap: 0.5rem;
        align-items: center;
        padding-top: 0.25rem;
        white-space: nowrap;
      }
      input {
        flex: 1;
        width: 4rem;
      }
      select {
        max-width: 35%;
      }
      div {
        position: relative;
        flex: 1 1 0;
        overflow-y: auto;
      }
      li button {
        display: flex;
        flex-wrap: wrap;
        justify-content: start;
        gap: 0 0.75rem;
        align-items: baseline;
        width: 100%;
        min-height: calc(var(--_target) - 0.5rem);
        outline-offset: -2px;
        text-align: start;
        user-select: text;
        -webkit-user-select: text;
      }
      li button[aria-current="true"] {
        background: var(--_tint);
      }
      .wrong {
        color: var(--_danger);
      }
      samp {
        flex: 1 0 50%;
        font: inherit;
        white-space: pre-wrap;
      }
    `,
  ];
  declare kind: Listed;
  declare sought: string | undefined;
  declare whose: string | undefined;

  #all: Item[] = [];
  #found: Item[] = [];
  #pattern: RegExp | undefined;
  /** The indices in `#found` of the current item and of the first rendered item. */
  #current = 0;
  #first = 0;
  #hasMoved = false;

  protected override shouldUpdate(changed: PropertyValues): boolean {
    const before: Look | undefined = changed.get("look");
    return (
      changed.size > 1 ||
      before?.cursorUs !== this.look.cursorUs ||
      before.picked !== this.look.picked
    );
  }

  protected override willUpdate(changed: PropertyValues): void {
    const { sought, whose, look } = this;
    const isNew = ["lanes", "sought", "whose"].some((name) => changed.has(name));
    if (changed.has("lanes")) {
      this.#all = itemsOf(this.lanes, this.kind);
    }
    if (isNew) {
      const pattern = sought
        ? new RegExp(`(${sought.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&")})`, "i")
        : undefined;
      this.#pattern = pattern;
      this.#found = this.#all.filter(
        ({ lane, to, text }) =>
          (!whose || [lane, to].includes(Number(whose))) && (pattern?.test(text) ?? true),
      );
    }
    // With the cursor at the failure and no item selected, make the wrong answer the current item.
    // A search by time could miss it: the list is in call order, and other operations may have been
    // called while that answer was pending.
    const isAtFailure = look.cursorUs === this.lanes.run.failure?.at_us;
    const picked = this.#found.findIndex(({ at, isWrong }) =>
      look.picked?.kind === this.kind ? at === look.picked.at : isAtFailure && isWrong,
    );
    this.#current =
      picked >= 0 ? picked : Math.max(0, countUntil(this.#found, look.cursorUs, (it) => it.us) - 1);
    this.#hasMoved =
      isNew || this.#current < this.#first || this.#current >= this.#first + 2 * AROUND;
    if (this.#hasMoved) {
      this.#first = Math.max(0, this.#current - AROUND);
    }
  }

  protected override render() {
    const { lanes } = this;
    const [first, end] = [this.#first, this.#first + 2 * AROUND];
    const owners = [...new Set(this.#all.map(({ lane }) => lane))].sort((a, b) => a - b);
    const set = (name: "sought" | "whose") => (event: Event) => {
      this[name] = (event.target as HTMLInputElement).value;
    };
    const more = (place: number, text: string) =>
      this.#found[place]
        ? html`<button @click=${() => this.#pick(place)}>${text}</button>`
        : nothing;
    return html`<p>
        <input type="search" aria-label=${words.search} placeholder=${words.search} @input=${set("sought")} />
        <select aria-label=${words.whose} @change=${set("whose")}>
          <option value="">${words.everybody}</option>
          ${owners.map((lane) => html`<option value=${lane}>${lanes.name(lane)}</option>`)}
        </select>
        <span class="muted" role="status">${say(words.found, { found: count(this.#found.length), all: count(this.#all.length) })}</span>
      </p>
      <div>
        ${more(first - 1, words.earlier)}
        <ol class="mono" @keydown=${this.#key}>
          ${this.#found.slice(first, end).map((item, at) => this.#row(item, first + at))}
        </ol>
        ${more(end, words.later)}
      </div>`;
  }

  protected override updated(): void {
    const scroller = this.renderRoot.querySelector("div");
    const row = scroller?.querySelector<HTMLElement>('[aria-current="true"]');
    if (!scroller || !row) {
      return;
    }
    const top = row.offsetTop - scroller.scrollTop;
    if (this.#hasMoved || top < 0 || top + row.offsetHeight > scroller.clientHeight) {
      scroller.scrollTop = row.offsetTop - scroller.clientHeight / 2;
    }
    if (scroller.matches(":focus-within")) {
      row.focus({ preventScroll: true });
    }
  }

  #row({ us, endUs, lane, text, isWrong }: Item, place: number) {
    const isCurrent = place === this.#current;
    const parts = this.#pattern ? text.split(this.#pattern) : [text];
    const from = this.lanes.time(us);
    const when =
      endUs === undefined ? from : say(words.from_until, { from, until: this.lanes.time(endUs) });
    return html`<li><button class="plain" aria-current=${isCurrent} tabindex=${isCurrent ? 0 : -1}
      @click=${() => this.#pick(place)}>
      <span class="muted">${when}</span>
      <b>${this.lanes.name(lane)}</b>
      <samp class=${isWrong ? "wrong" : ""}>${parts.map((part, at) => (at % 2 === 1 ? html`<mark>${part}</mark>` : part))}</samp>
    </button></li>`;
  }

  #key(event: KeyboardEvent): void {
    const last = this.#found.length - 1;
    const by = { ArrowUp: -1, ArrowDown: 1, PageUp: -10, PageDown: 10, Home: -last, End: last }[
      event.key
    ];
    if (by) {
      event.preventDefault();
      event.stopPropagation();
      this.#pick(Math.max(0, Math.min(last, this.#current + by)));
    }
  }

  #pick(place: number): void {
    this.lookAt({ picked: this.#found[place] });
  }
}

function itemsOf(lanes: Lanes, kind: Listed): Item[] {
  const { lines, messages, operations, failure } = lanes.run;
  const involved = failure?.contradicting ?? [];
  switch (kind) {
    case "line":
      return lines.map(({ lane = lanes.unownedLane, at_us: us, text }, at) => ({
        kind,
        at,
        lane,
        us,
        text,
      }));
    case "operation":
      return operations.map((it, at) => {
        const isWrong = at === involved.at(-1);
        const mark = involved.includes(at)
          ? ` (${isWrong ? words.wrong : words.contradicted})`
          : "";
        return {
          kind,
          at,
          lane: it.client,
          us: it.called_us,
          endUs: it.ended_us,
          text: operationText(it) + mark,
          isWrong,
        };
      });
    case "message":
      return messages.map((it, at) => {
        const isOrdinary = it.arrived_us !== undefined && !it.guessed && !lateness(lanes.run, it);
        const fate = isOrdinary ? "" : ` [${fateText(lanes, it)}]`;
        const text = `→ ${lanes.name(it.to)} ${it.kind}${fate} ${it.text}`;
        return { kind, at, lane: it.from, to: it.to, us: it.sent_us, text };
      });
  }
}
