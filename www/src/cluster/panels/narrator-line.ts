/**
 * The line that shows the narrator's sentence. Its end invites a new reader to
 * click a replica, and later offers the question that “Why?” answers about the selection.
 */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/panels.json" with { type: "json" };
import narratorWords from "../../../../src/text/en/tour.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import { space } from "../../base/text/spacing.js";
import { COMMANDS, RESTART_FIGURE } from "../../model/commands.js";
import { counterOf, holdsTime, isStressed } from "../../model/narrator/line.js";
import { isOpening } from "../../model/state/captions.js";
import { FIRST_SCENARIO, type State, type Tab } from "../../model/state/state.js";
import { strandedNote } from "../controls/flaw.js";
import { clusterRoot, focusPanel } from "../ui/cluster-root.js";
import { commandButton } from "../ui/command-button.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { COLUMN, LARGE_LINE, PHONE } from "../ui/styles/widths.css.js";
import { questionsOf } from "./inspector/questions.js";

/** A longer sentence about a move gets smaller letters, because it stays until the next move. */
const MOVE_LENGTH_MAX = 150;

export class RaftNarratorLine extends Part {
  static override properties = { tabbed: { attribute: false }, full: { attribute: false } };
  static override readonly draws = [
    "run",
    "shown",
    "branches",
    "inspected",
    "whyTopic",
    "panel",
    "line",
    "showsPoster",
    "hasEnded",
    "hasUnseenStart",
    "sharedRun",
  ] as const;
  /** True if the element has the side panel, with the narration and “Why?”. */
  declare tabbed: boolean | undefined;
  /** True if the element has all controls. */
  declare full: boolean | undefined;

  #hasOpenedMenu = false;

  static override styles = [
    shared,
    css`
      :host {
        position: relative;
        display: flex;
        column-gap: 0.5em;
        align-items: center;
      }
      button.plain {
        justify-content: start;
        min-height: var(--_line-row);
        padding: 0;
        border: 0;
        text-align: start;
      }
      .narration,
      [role="note"] {
        flex: 1;
      }
      .narration {
        position: relative;
        display: flex;
        align-items: center;
        min-height: var(--_line-row);
        padding-block: var(--_sentence-padding, 0);
      }
      /* The button lies over the text, because its label would hide its content from screen readers. */
      .narration button,
      .narration button:hover:not(:disabled) {
        position: absolute;
        inset: 0;
        width: 100%;
        min-height: 0;
        border: 0;
        background: none;
      }
      .narration span,
      button span,
      [role="note"] {
        display: -webkit-box;
        overflow: hidden;
        -webkit-box-orient: vertical;
        -webkit-line-clamp: var(--_reserved-lines, var(--_lines, 2));
        unicode-bidi: isolate;
      }
      /* Time waits for this sentence, or a figure previews it or ends on it, so none of it may be cut off. */
      .paced span,
      :host([previews]) .narration span,
      .narration.alone:has(+ .again) span {
        display: block;
      }
      :host([long]) .narration {
        font-size: min(1em, max(0.8125rem, 0.7em));
      }
      /* The counter shares the room of “Skip”. More width would change how captions are divided, and so their timing. */
      .counter {
        position: absolute;
        inset: calc(50% - 1.3em) 0.75em auto auto;
        color: var(--_muted);
        font-size: 0.6875rem;
        pointer-events: none;
      }
      button.skip:has(+ .counter) {
        justify-content: end;
        min-width: 3em;
        padding-block-start: 0.875rem;
      }
      .narration:has(+ .counter) {
        margin-inline-end: 3.5em;
      }
      /* Beside smaller letters, that room is too narrow for “12 of 12”. */
      @container not ${LARGE_LINE} {
        .counter span {
          display: none;
        }
        .counter::after {
          content: attr(data-short);
        }
      }
      strong {
        color: var(--_danger);
      }
      .offer {
        display: var(--_offer, flex);
      }
      .offer,
      button:is(.skip, .again) {
        font-size: var(--_aside-size, inherit);
      }
      p.offer {
        display: var(--_invitation, var(--_offer, flex));
        color: var(--_muted);
        font-weight: 600;
      }
      button:is(.skip, .again) {
        flex: none;
        justify-content: center;
      }
      b,
      button:is(.skip, .again, .offer) {
        color: var(--_accent);
        font-weight: 600;
      }
      @container ${COLUMN} and (not ${LARGE_LINE}) {
        .narration,
        .offer {
          --_lines: 1;
        }
        .narration.alone {
          --_lines: 2;
        }
      }
      /* Where room is short, a narration that the host has not chosen gives way. */
      @container ${PHONE} or ${COLUMN} {
        .narration.default:has(+ .offer) {
          display: none;
        }
      }
      @container ${PHONE} {
        .narration:is(.news, .alone) {
          --_lines: 3;
        }
        .narration:not(.news, .paced):has(+ button.offer),
        .narration:is(.news, .paced) + .offer,
        [role="note"] + .offer {
          display: none;
        }
        button.again {
          max-width: 6em;
          white-space: normal;
        }
        p.offer:only-child,
        .narration:not(.default) + p.offer {
          width: 8.5em;
        }
      }
    `,
  ];

  override stateChanged(before: State, after: State): void {
    this.#hasOpenedMenu ||= after.opened !== undefined;
    super.stateChanged(before, after);
  }

  override willUpdate(): void {
    const { line } = this.controller.state;
    // A button is about to disappear, and the keyboard must not lose its place.
    const root = clusterRoot(this);
    if (!holdsTime(line) && this.renderRoot.querySelector(".skip:focus")) {
      (root?.querySelector("raft-client-form") ?? root?.querySelector("raft-stage"))?.focus();
    } else if (this.renderRoot.querySelector(".again:focus") && !this.#again()) {
      root?.querySelector("raft-transport")?.focus();
    }
    this.toggleAttribute("waits", isStressed(line));
    this.toggleAttribute("moved", line?.kind === "move");
    const isAboutMove = line?.kind === "move" && line.caption === undefined;
    this.toggleAttribute("long", isAboutMove && line.text.length > MOVE_LENGTH_MAX);
    this.toggleAttribute("previews", this.controller.state.showsPoster === true);
  }

  override updated(): void {
    this.toggleAttribute(
      "tells",
      this.renderRoot.querySelector(".narration, [role=note]") !== null,
    );
  }

  override render() {
    const { controller } = this;
    const { line } = controller.state;
    const note = this.full && !isStressed(line) ? strandedNote(controller) : undefined;
    const again = this.#again();
    const offer = again ?? (this.full && !holdsTime(line) ? this.#offer() : nothing);
    const skip = holdsTime(line)
      ? html`<button class="plain skip" title=${narratorWords.skip_about} @click=${() => controller.narrator.on("skip")}>${narratorWords.skip}</button>`
      : nothing;
    return html`${note ?? this.#narration()}${offer}${skip}${again ? nothing : this.#counter()}`;
  }

  /** Says how far the reader is in a figure's captions. */
  #counter() {
    const { narrator, state } = this.controller;
    const counter = counterOf(state, narrator.room);
    if (!counter || state.showsPoster) {
      return nothing;
    }
    const long = say(narratorWords.counter, counter);
    const short = say(narratorWords.counter_short, counter);
    return html`<small class="counter" data-short=${short}><span>${long}</span></small>`;
  }

  #narration() {
    const { line, source, showsPoster } = this.controller.state;
    if (!line?.text) {
      return nothing;
    }
    const resting = line.kind === "outcome" ? "news" : source === FIRST_SCENARIO ? "default" : "";
    const word = showsPoster ? narratorWords.poster_label : narratorWords.replay_label;
    const label = showsPoster || line.kind === "replay" ? html`<b>${word}</b>${space()}` : nothing;
    const opener = this.tabbed
      ? html`<button aria-label=${words.read_the_narration} @click=${() => this.#show("story")}></button>`
      : nothing;
    return html`<p class="narration ${isStressed(line) ? "paced" : resting} ${this.full ? "" : "alone"}" title=${line.text}>
      <span>${label}${line.text}</span>${opener}
    </p>`;
  }

  /** Offers to see a run from its start, if the reader has missed it, or the figure has ended. */
  #again() {
    const { controller } = this;
    const { hasUnseenStart, hasEnded, line, sharedRun } = controller.state;
    const hasRoom = controller.narrator.room?.line === "reserved" && !holdsTime(line);
    // A link on our own site has its button beside this line, where no sentence or status covers it.
    if (!hasRoom || sharedRun || !(hasUnseenStart || hasEnded)) {
      return undefined;
    }
    const command = hasUnseenStart ? COMMANDS.watchFromStart : RESTART_FIGURE;
    return commandButton(command, controller, { kind: "plain again" });
  }

  #offer() {
    const { state } = this.controller;
    if (state.panel !== "closed") {
      return nothing;
    }
    const [asked] = state.inspected && this.tabbed ? questionsOf(state) : [];
    if (asked) {
      return html`<button class="plain offer" @click=${() => this.#show("inspect")}><span>${asked.label}</span></button>`;
    }
    const isInvitedByHeadline = this.controller.state.fillsWindow && isOpening(state);
    if (
      this.#hasOpenedMenu ||
      state.run?.scenario.by_hand ||
      state.opening?.isDriven ||
      state.stageMode !== "ring" ||
      isInvitedByHeadline
    ) {
      return nothing;
    }
    const byTouch = matchMedia("(pointer: coarse)").matches;
    return html`<p class="offer">${byTouch ? words.invitation_by_touch : words.invitation}</p>`;
  }

  #show(tab: Tab): void {
    this.controller.selection.showTab(tab);
    focusPanel(this);
  }
}
