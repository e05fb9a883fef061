/** The list of the messages in flight, newest first, with the buttons that deliver and drop them. */
import { css, html, nothing } from "lit";
import actions from "../../../../../src/text/en/actions.json" with { type: "json" };
import byHand from "../../../../../src/text/en/by-hand.json" with { type: "json" };
import names from "../../../../../src/text/en/messages.json" with { type: "json" };
import words from "../../../../../src/text/en/table.json" with { type: "json" };
import type { Action, View } from "../../../../pkg/raftarium.js";
import { listedWords } from "../../../base/text/message-words.js";
import { messageName, messageText } from "../../../base/text/messages.js";
import { endName, labelled } from "../../../base/text/names.js";
import { counted, joined, say } from "../../../base/text/say.js";
import { type InFlight, readMessages, sendingTimes } from "../../../base/wasm/in-flight.js";
import { showsReplay } from "../../../model/run/shown.js";
import { termColour } from "../../../picture/canvas/palette.js";
import { ellipsisIcon } from "../../ui/icons.js";
import { Part } from "../../ui/part.js";
import { repeat } from "../../ui/repeat.js";
import { RovingRows } from "../../ui/roving-rows.js";
import { styled } from "../../ui/styled.js";
import { shared } from "../../ui/styles/shared.css.js";
import { moveButton } from "./move-button.js";
import { rowsStyle } from "./rows.css.js";

/** The number of messages that are listed at first, and that each press of “Show older messages” adds. */
const PAGE = 60;

export class RaftMessages extends Part {
  static override properties = {
    allows: { attribute: false },
    listedMax: { state: true },
    expanded: { state: true },
    showsOld: { state: true },
  };
  static override readonly draws = ["shown", "guide"] as const;
  /** True if an action gets a button. By default, all do. */
  declare allows: ((action: Action) => boolean) | undefined;
  declare private listedMax: number | undefined;
  /** The ID of the message whose further actions are shown. */
  declare private expanded: number | undefined;
  declare private showsOld: boolean | undefined;

  readonly #rows = new RovingRows(this);
  #newestId = -1;
  #hoveredId: number | undefined;

  static override styles = [
    shared,
    rowsStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
        min-height: 0;
      }
      .list {
        min-height: 0;
        overflow: auto;
        scrollbar-width: thin;
      }
      [role="row"] {
        flex-wrap: wrap;
      }
      [role="row"]:is(:hover, :focus-within) {
        background: var(--_tint);
      }
      .subject > * {
        display: block;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      .subject i {
        display: inline-block;
        width: 0.625em;
        height: 0.625em;
        margin-inline-end: 0.375em;
        border-radius: 50%;
      }
      .subject > .content {
        font-size: 0.8125rem;
        white-space: var(--_content-wrap, nowrap);
      }
      .new .deliver:not([aria-disabled]) {
        border-color: var(--_accent);
        color: var(--_accent);
      }
      button.plain {
        padding: 0;
      }
      button.fold {
        color: var(--_muted);
        font-weight: 400;
      }
      .fold::before {
        content: "▸" / "";
        margin-inline-end: 0.375em;
      }
      .fold[aria-expanded="true"]::before {
        rotate: 90deg;
      }
      .further {
        flex-basis: 100%;
        justify-content: end;
      }
      p,
      .older {
        margin: 0.5rem var(--_row-margin, 0);
      }
    `,
  ];

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.controller.pointAtMessage(undefined);
  }

  override updated(): void {
    this.#point();
  }

  override render() {
    const { frame } = this.controller.state.shown;
    if (!frame) {
      return nothing;
    }
    const { view } = frame;
    const times = sendingTimes(frame.messages);
    // The messages of one moment keep the order in which they were sent.
    const all = readMessages(frame.messages, Infinity)
      .map((message, place) => ({ ...message, sentUs: times[place] ?? 0 }))
      .sort((one, other) => other.sentUs - one.sentUs);
    this.#noteNewest(all, view);
    const { listedMax = PAGE } = this;
    const waiting = all.length > 0 ? counted(byHand.waiting, all.length) : byHand.none_waits;
    const [current, old] = [all.filter((it) => !it.old), all.filter((it) => it.old)];
    const unfolded = this.showsOld ? [...current, ...old] : current;
    const rows = (messages: typeof all, room: number) =>
      repeat(
        messages.slice(0, Math.max(0, room)),
        ({ id }) => id,
        (message) => this.#row(message, view, message.sentUs === view.now_us),
      );
    // Firefox would make the scrolling list a nameless stop for Tab.
    return html`<div class="heading">
        <h2 id="heading" tabindex="-1">${view.by_hand ? waiting : counted(words.in_flight, all.length)}</h2>
        ${old.length > 0 ? html`<span class="muted">${counted(byHand.of_them_old, old.length)}</span>` : nothing}
      </div>
      <div class="list" tabindex="-1">
        <div role=${all.length > 0 ? "grid" : nothing} aria-labelledby=${all.length > 0 ? "heading" : nothing}
          @keydown=${this.#rows.keyPressed} @focusin=${this.#focused} @focusout=${() => this.#point()} @pointerleave=${() => this.#hover(undefined)}>
          ${rows(current, listedMax)}${old.length > 0 ? this.#fold(old.length) : nothing}
          ${this.showsOld ? rows(old, listedMax - current.length) : nothing}
        </div>
        ${unfolded.length > listedMax ? html`<button class="older" @click=${() => this.#showOlder(listedMax)}>${words.show_older}</button>` : nothing}
        ${current.length === 0 && view.by_hand && !this.allows ? html`<p class="muted">${view.leader ? byHand.how_to_go_on : byHand.how_to_begin}</p>` : nothing}
      </div>`;
  }

  #fold(count: number) {
    const toggle = () => {
      this.showsOld = !this.showsOld;
    };
    return html`<div role="row" @pointermove=${() => this.#hover(undefined)}>
      <div role="gridcell"><button class="plain fold" aria-expanded=${Boolean(this.showsOld)} @click=${toggle}>${counted(byHand.old, count)}</button></div>
    </div>`;
  }

  #row(message: InFlight, view: View, isNew: boolean) {
    const { id, kind, term, held, duplicate } = message;
    const [from, to] = [endName(message.from), endName(message.to)];
    const detail = this.controller.state.shown.run?.look((world) => world.message(id));
    const content = detail && listedWords(detail, view);
    const spoken = labelled(messageText(message), content ?? "");
    const facts = joined("phrases", [
      term > 0 && say(names.in_term, { term }),
      duplicate && names.second_copy,
      held && words.held,
    ]);
    const named = (move: string) => say(words.of_message, { move, message: spoken });
    const button = (label: string, about: string, action: Action, kind?: string) => {
      const move = { label, name: named(label), make: this.#maker(action, view) };
      // A screen reader would speak the description after each row's long name.
      const more = view.by_hand ? { repeats: "deliver" in action } : { about, repeats: true };
      return this.allows?.(action) === false ? nothing : moveButton({ ...move, ...more }, kind);
    };
    const waits =
      view.by_hand && (view.replicas[message.to - 1]?.status ?? "running") !== "running";
    const down = say(words.is_down, { replica: to });
    const deliver = waits
      ? moveButton({ label: down, name: named(down), make: undefined })
      : button(words.deliver, actions.deliver_what, { deliver: { message: id } }, "deliver");
    const further: Action = { duplicate: { message: id } };
    const more = html`<button class="plain" aria-label=${say(words.actions_on_message, { message: messageName(kind), from, to })}
      aria-expanded=${view.by_hand ? this.expanded === id : nothing} @click=${() => this.#showActions(id, view)}>${ellipsisIcon}</button>`;
    return html`<div role="row" class=${isNew && view.by_hand ? "new" : ""} data-id=${id} @pointermove=${({ pointerType }: PointerEvent) => pointerType === "mouse" && this.#hover(id)}>
      <div role="gridcell" class="subject" title=${spoken} @click=${({ currentTarget }: Event) => (currentTarget as Element).parentElement?.querySelector("button")?.focus()}>
        <span><i ${styled({ background: term > 0 ? termColour(term) : "var(--_muted)" })}></i><b>${from} → ${to}</b> <small>${facts}</small></span>
        <span class="content">${messageName(kind)} <small>${content}</small></span>
      </div>
      <div role="gridcell" class="buttons">${deliver}${button(actions.drop_line, actions.drop_what, { drop: { message: id } })}${this.allows?.(further) === false ? nothing : more}</div>
      ${this.expanded === id && view.by_hand ? html`<div role="gridcell" class="buttons further">${button(actions.duplicate_line, actions.duplicate_what, further)}</div>` : nothing}
    </div>`;
  }

  /** Returns the function that applies an action, if that is possible. */
  #maker(action: Action, view: View) {
    const { controller } = this;
    const make = () => {
      this.expanded = undefined;
      this.#hoveredId = undefined;
      if (view.by_hand) {
        // If the focus went on to the next message, a screen reader would speak that before this move's result.
        this.renderRoot.querySelector("h2")?.focus({ preventScroll: true });
      }
      controller.attempt(action);
    };
    // The messages of a replay are not those of the run.
    return showsReplay(controller.state) || view.violation ? undefined : make;
  }

  /** A timed run has several further actions, which are in the message's menu on the stage. */
  #showActions(id: number, view: View): void {
    if (view.by_hand) {
      this.expanded = this.expanded === id ? undefined : id;
    } else {
      this.controller.selection.openMenu({ kind: "message", id });
    }
  }

  async #showOlder(listed: number): Promise<void> {
    this.listedMax = listed + PAGE;
    await this.updateComplete;
    this.renderRoot.querySelectorAll("[data-id]")[listed]?.querySelector("button")?.focus();
  }

  /** The next move is usually on a message that the latest move has sent, so those come into view. */
  #noteNewest(all: readonly InFlight[], view: View): void {
    const newestId = Math.max(-1, ...all.slice(0, PAGE).map(({ id }) => id));
    if (newestId > this.#newestId && view.by_hand) {
      this.#rows.returnToTop();
      this.renderRoot.querySelector(".list")?.scrollTo({ top: 0 });
    }
    this.#newestId = newestId;
  }

  readonly #focused = (event: FocusEvent) => {
    this.#rows.focused(event);
    this.#hover(undefined);
  };

  #hover(id: number | undefined): void {
    this.#hoveredId = id;
    this.#point();
  }

  #point(): void {
    const focused =
      this.renderRoot.querySelector<HTMLElement>("[role=row]:has(:focus)")?.dataset.id;
    if (this.controller.run?.scenario.by_hand) {
      this.controller.pointAtMessage(
        this.#hoveredId ?? (focused === undefined ? undefined : Number(focused)),
      );
    }
  }
}
