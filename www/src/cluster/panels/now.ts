/**
 * The line below the stage, which shows the narration's current step. Its end invites a new reader to
 * click a replica, and later offers the question that “Why?” answers about the selection.
 */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/panels.json" with { type: "json" };
import type { Action, Intervention } from "../../../pkg/raftarium.js";
import { isChanged } from "../../base/text/branches.js";
import { RESERVED } from "../../base/text/events/direct-puts.js";
import { keepPairs, operationText, seconds } from "../../base/text/names.js";
import { readingMs } from "../../base/text/reading.js";
import { joined, say, translated } from "../../base/text/say.js";
import { PERSON } from "../../base/wasm/person.js";
import { shownJournal } from "../../model/core/shown.js";
import { hasteAt, isSlowMotion } from "../../model/core/speed.js";
import { FIRST_SCENARIO, type State, type Tab } from "../../model/core/state.js";
import {
  firstCurrentStep,
  mayNarrateRecording,
  narrationNow,
  narrationSeed,
  pastUsOf,
} from "../../model/core/time/narration.js";
import { factText } from "../../model/core/tour/sentences.js";
import type { RunningWorld } from "../../model/core/world/running-world.js";
import { strandedNote } from "../controls/flaw.js";
import { passFocusOn, skipButton } from "../controls/tour.js";
import { focusPanel } from "../ui/cluster-root.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { COLUMN, PHONE } from "../ui/styles/widths.css.js";
import { questionsOf } from "./inspector/questions.js";

export class RaftNow extends Part {
  static override properties = { tabbed: { attribute: false } };
  static override readonly draws = [
    "run",
    "shown",
    "journal",
    "branches",
    "inspected",
    "whyTopic",
    "panel",
    "caption",
    "conclusion",
  ] as const;
  /** True if the element has the side panel, with the narration and “Why?”. */
  declare tabbed: boolean | undefined;

  #hasOpenedMenu = false;
  /** The narration's step that was shown last, and the wall time at which it appeared. */
  #last:
    | { run: RunningWorld; came: number; step: number; sinceMs: number; isPaced: boolean }
    | undefined;

  static override styles = [
    shared,
    css`
      :host {
        display: flex;
        column-gap: 1em;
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
        -webkit-line-clamp: var(--_lines, 2);
        unicode-bidi: isolate;
      }
      strong {
        color: var(--_danger);
      }
      .offer {
        display: var(--_offer, flex);
      }
      p.offer {
        color: var(--_muted);
        font-weight: 600;
      }
      button.skip {
        flex: none;
      }
      button.skip,
      button.offer {
        color: var(--_accent);
        font-weight: 600;
      }
      @container ${COLUMN} {
        .narration,
        .offer {
          --_lines: 1;
        }
        .narration.paced {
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
        .narration.paced,
        .narration.news {
          --_lines: 3;
        }
        .narration:not(.news, .paced):has(+ button.offer),
        .narration:is(.news, .paced) + .offer,
        [role="note"] + .offer {
          display: none;
        }
        .narration:not(.default) + p.offer {
          width: 8.5em;
        }
      }
    `,
  ];

  override stateChanged(before: State, after: State): void {
    this.#hasOpenedMenu ||= after.opened !== undefined;
    // After a seek or a step, the line describes the new moment.
    if (before.statusLine !== after.statusLine && after.statusLine && !after.playing) {
      this.#last = undefined;
    }
    super.stateChanged(before, after);
  }

  override willUpdate(): void {
    // The button is about to disappear, and the keyboard must not lose its place.
    if (!this.controller.state.caption && this.renderRoot.querySelector(".skip:focus")) {
      passFocusOn(this);
    }
  }

  override render() {
    const skip = this.controller.state.caption ? skipButton(this) : nothing;
    return html`${strandedNote(this.controller) ?? this.#narration()}${this.#offer()}${skip}`;
  }

  #narration() {
    const { state } = this.controller;
    const caption = state.caption && factText(state.caption);
    const step = this.#step();
    const news = caption ?? newsText(state, step);
    const text = this.tabbed && (news ?? scenarioText(state, step));
    if (!text) {
      return nothing;
    }
    const kind = caption
      ? "paced"
      : news
        ? "news"
        : state.source === FIRST_SCENARIO
          ? "default"
          : "";
    return html`<p class="narration ${kind}">
      <span>${keepPairs(text)}</span>
      <button aria-label=${words.read_the_narration} title=${text} @click=${() => this.#show("story")}></button>
    </p>`;
  }

  /** Returns the narration's step to show. If time does not wait for the reader, the steps fall behind the run. */
  #step(): number | undefined {
    const { state, platform } = this.controller;
    const { run } = state.shown;
    const narration = run && narrationNow(run, state.branches?.shown);
    if (!narration) {
      return undefined;
    }
    const { steps, came, moments } = narration;
    const last = this.#last?.run === run ? this.#last : undefined;
    const nowMs = platform.nowMs();
    let due = firstCurrentStep(moments.slice(0, came));
    const isMovedOn = !state.playing && (came !== last?.came || this.controller.halted);
    if (isMovedOn || !isSlowMotion(state.speed) || last?.isPaced) {
      // A tour that has ended has shown its captions, or was skipped.
      due = came - 1;
    } else if (last && !state.playing) {
      due = last.step;
    } else if (last) {
      const neededMs = readingMs(translated(steps[last.step]?.say ?? "")) / hasteAt(state.speed);
      due = last.step + (last.step < 0 || nowMs - last.sinceMs >= neededMs ? 1 : 0);
    }
    const step = state.caption?.step ?? Math.min(came - 1, due);
    const sinceMs = step === last?.step ? last.sinceMs : nowMs;
    this.#last = { run, came, step, sinceMs, isPaced: state.caption !== undefined };
    return step;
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
    if (this.#hasOpenedMenu || state.stageMode !== "ring") {
      return nothing;
    }
    const byTouch = matchMedia("(pointer: coarse)").matches;
    return html`<p class="offer">${byTouch ? words.invitation_by_touch : words.invitation}</p>`;
  }

  #show(tab: Tab): void {
    this.controller.showTab(tab);
    focusPanel(this);
  }
}

/** Returns the latest event once the reader has acted, in this visit or before a link was made. */
function newsText(state: State, step: number | undefined): string | undefined {
  const { branches } = state;
  const { run, frame } = state.shown;
  const done = (frame && run?.interventionsUntil(frame.view.events)) ?? [];
  const last = done.at(-1);
  if (!run || !frame || !last) {
    return undefined;
  }
  const narration = mayNarrateRecording(state) && narrationNow(run, branches?.shown);
  // An author's steps describe the actions up to the last step.
  if (
    narration &&
    narration.steps.length > 0 &&
    last.after_events < (narration.moments.at(-1)?.events ?? Infinity)
  ) {
    return undefined;
  }
  // Requests leave a scenario's narration true, so it resumes when the scenario acts again.
  const resumes =
    !isChanged(done) &&
    narrationSeed(run) === undefined &&
    typeof run.scenario.story !== "string" &&
    run.scenario.actions.some(({ at_us }) => at_us > last.at_us && at_us <= frame.nowUs);
  const latest = resumes
    ? scenarioText(state, step)
    : (conclusionText(state, last) ??
      shownJournal(state).findLast(({ weight, isCommit }) => weight > 0 && !isCommit)?.text);
  const warning = overwriteText(run, done, frame.nowUs);
  return joined("sentences", [latest, warning]) || undefined;
}

/** Returns the last sentence of a tour, until an action, an answer or another leader outdates it. */
function conclusionText(
  { conclusion, ending, shown }: State,
  last: Intervention,
): string | undefined {
  const { run, frame } = shown;
  if (!conclusion || !run || !frame) {
    return undefined;
  }
  const { fact, events, atUs, leader } = conclusion;
  const isCurrent =
    events <= frame.view.events &&
    events > Math.max(last.after_events, ending?.event ?? 0) &&
    leader === frame.view.leader &&
    !run.scenario.actions.some(({ at_us }) => at_us > atUs && at_us <= frame.nowUs);
  return isCurrent ? factText(fact) : undefined;
}

/** Returns the current step of the scenario's own narration. */
function scenarioText({ shown: { run }, branches }: State, step = 0): string | undefined {
  const narration = run && narrationNow(run, branches?.shown);
  const text = narration ? (narration.steps[step]?.say ?? run.scenario.title) : run?.scenario.story;
  if (!run || typeof text !== "string" || text === "") {
    return undefined;
  }
  const seed = narrationSeed(run);
  if (seed !== undefined) {
    return say(words.other_seed_below, { written: seed, seed: run.seed });
  }
  const pastUs = narration && pastUsOf(narration.moments.slice(0, narration.came), step);
  return pastUs === undefined
    ? translated(text)
    : factText({ kind: "caption", step, text, pastUs });
}

/** Names the scenario's write that will replace, or has replaced, the user's latest one. */
function overwriteText(
  { scenario }: RunningWorld,
  done: readonly Intervention[],
  nowUs: number,
): string | undefined {
  const own = done.findLast(({ action }) => writeIn(action));
  if (!own) {
    return undefined;
  }
  const later = scenario.actions.flatMap(({ at_us, do: action }) => {
    const write = at_us > own.at_us && writeIn(action);
    return write && write.key === writeIn(own.action)?.key ? { ...write, at_us } : [];
  });
  const next = later.find(({ at_us }) => at_us > nowUs) ?? later.at(-1);
  return (
    next &&
    say(words.overwrites, { request: operationText(next.operation), time: seconds(next.at_us) })
  );
}

/** Returns the write that an action sends in the user's name, if any. */
function writeIn(action: Action) {
  if (!("request" in action)) {
    return undefined;
  }
  const { client = PERSON, operation } = action.request;
  const [fields] = Object.values<{ key: string }>(operation);
  const isOwn = client === PERSON || client > RESERVED;
  return isOwn && !("get" in operation) ? { key: fields?.key, operation } : undefined;
}
