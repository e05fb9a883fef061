/**
 * `<raft-workbench-step>`: the step at the cursor, with its input, its output and the state before and
 * after it. Its other tabs show the variables, and its children, the verdict.
 * Its link to the report fires `raft-report`.
 */
import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { duration } from "../../../../base/text/names.js";
import { say, shown } from "../../../../base/text/say.js";
import { RUN_REPORT } from "../../../../base/text/stage-names.js";
import { shared } from "../../../../cluster/ui/styles/shared.css.js";
import { withCode } from "../../../report/code-spans.js";
import { FIELDS, type Field, hasEnded } from "../../trace/protocol.js";
import { awayIcon, crossIcon } from "../icons.js";
import { WorkbenchPart, workbenchStyle } from "../part.js";
import { sentence } from "../verdict.js";
import { PLAY_US_MAX } from "./player.js";
import { bodyOf, type Recording, type Step } from "./recording.js";
import { stepStyle } from "./run.css.js";
import {
  jsonText,
  outputOf,
  receivedIn,
  replacedIn,
  stateTexts,
  titleOf,
  valueText,
} from "./step-text.js";
import { firstNaN, valueRows, variablesTable } from "./variables.js";

const SENT_MAX = 12;

export class WorkbenchStep extends WorkbenchPart {
  static override properties = {
    verdictTitle: { attribute: false },
    hasPassed: { attribute: false },
    isPuzzle: { attribute: false },
  };
  static override styles = [shared, workbenchStyle, stepStyle];

  declare verdictTitle: string | undefined;
  declare hasPassed: boolean | undefined;
  /** True if clues and advice would give a puzzle's bug away. */
  declare isPuzzle: boolean | undefined;
  /** The moment for which the verdict was opened. Any move returns to the step. */
  #verdictAt: { recording: Recording | undefined; us: number } | undefined;
  #shown: Step | string | undefined;

  /** True if the variables take the place of the step's messages. They stay while time moves. */
  #showsVariables = false;

  showVerdict(shows = true): void {
    const { player } = this;
    this.#showsVariables = false;
    player.pause();
    this.#verdictAt = shows ? { recording: player.recording, us: player.cursorUs } : undefined;
  }

  override willUpdate(): void {
    const { recording, cursorUs } = this.player;
    if (this.#verdictAt?.recording !== recording || this.#verdictAt?.us !== cursorUs) {
      this.#verdictAt = undefined;
    }
    // The layout makes room for an explanation, but keeps still from one ordinary step to the next.
    this.toggleAttribute("explains", this.#verdictAt !== undefined || this.#isFailing);
    this.toggleAttribute("stale", this.player.isStale);
    this.toggleAttribute("verdict", this.#verdictAt !== undefined);
  }

  override updated(): void {
    const shown = this.#verdictAt
      ? "verdict"
      : this.#showsVariables
        ? "variables"
        : this.player.step;
    if (shown !== this.#shown) {
      this.#shown = shown;
      this.renderRoot.querySelector(".body")?.scrollTo(0, 0);
    }
  }

  override render() {
    const { recording, step, failure, traces, isPlaying } = this.player;
    if (!recording) {
      return html`<header><h2>${words.no_step_title}</h2></header>
        <div class="body" tabindex="0"><p class="muted">${words.no_step}</p></div>`;
    }
    const isVerdict = this.#verdictAt !== undefined;
    const isFailing = this.#isFailing;
    const title =
      failure && isFailing
        ? failure.title
        : isVerdict
          ? this.verdictTitle
          : step && titleOf(recording, step);
    const isStep = !isVerdict && !this.#showsVariables;
    const showVariables = () => {
      this.showVerdict(false);
      this.#showsVariables = true;
    };
    return html`<header>
        <div class="segments">
          <button aria-pressed=${isStep} @click=${() => this.showVerdict(false)}>${words.step}</button>
          <button aria-pressed=${this.#showsVariables} @click=${showVariables}>${words.variables}</button>
          <button aria-pressed=${isVerdict} @click=${() => this.showVerdict()}>${words.verdict}</button>
        </div>
        <a class="away" href=${RUN_REPORT} @click=${() => this.dispatchEvent(new Event("raft-report"))}>${words.report}${awayIcon}</a>
        <h2 class=${isFailing ? "failed" : isVerdict && this.hasPassed ? "passed" : ""} aria-live=${isPlaying ? "off" : "polite"}>
          ${isFailing ? html`<span class="cross">${crossIcon}</span>` : nothing}<span>${withCode(title ?? words.step)}</span>
        </h2>
      </header>
      <div class="body" tabindex="0">
        ${isFailing && step ? this.#spoiled(step) : nothing}
        <slot ?hidden=${!isVerdict}></slot>
        ${this.#showsVariables ? (step ? variablesTable(step, this.player) : words.no_details) : nothing}
        <div class="step" ?hidden=${!isStep}>
          ${this.#explanation(recording, isFailing)}
          ${guard([step, step && traces?.get(step), isFailing], () =>
            step
              ? html`<div class="details">${this.#traffic(recording, step)}${this.#state(recording, step, isFailing)}</div>`
              : words.no_details,
          )}
        </div>
      </div>`;
  }

  /** Places the step in the run. At the step where a failure opens, adds the clue and the first advice. */
  #explanation(recording: Recording, isFailing: boolean) {
    const { step, failure } = this.player;
    const about = html`<p class="about muted">${this.#about(recording, isFailing)}</p>`;
    if (!failure || step !== recording.blamed || this.isPuzzle) {
      return about;
    }
    const { blame, crash } = recording.replay;
    // A crash's own clue only quotes the input.
    const hint = blame?.clue || !crash ? failure.hints?.[0] : undefined;
    const clue = hint && html`<p class="step-clue"><b>${words.clue}</b> ${withCode(hint)}</p>`;
    const first = failure.advice?.[0];
    const advice =
      first && html`<p class="first-advice"><b>${words.check_first}</b> ${withCode(first)}</p>`;
    // The advice follows one statement of the facts, so that it stays in sight.
    return clue ? [clue, advice, about] : [about, advice];
  }

  #spoiled(step: Step) {
    const found = firstNaN(step, this.player);
    const names = found?.names.map((name) => `\`${name}\``).join(", ") ?? "";
    return (
      found &&
      html`<p class="spoiled">${withCode(say(words.holds_nan, { names }))} ${this.#link(words.to_change, found.us)}</p>`
    );
  }

  get #isFailing(): boolean {
    const { recording, step, failure, cursorUs } = this.player;
    return (
      recording !== undefined &&
      failure !== undefined &&
      (this.#verdictAt !== undefined || step === recording.blamed || cursorUs >= recording.failedUs)
    );
  }

  #about({ blamed, endUs, replay, plan, isCutShort, loss }: Recording, isFailing: boolean) {
    const { failure, step, cursorUs } = this.player;
    if (!failure) {
      const isTimeUp = plan.play && cursorUs >= plan.play.from_us + PLAY_US_MAX;
      return isTimeUp
        ? say(words.time_is_up, { time: duration(PLAY_US_MAX) })
        : words.no_rule_broken;
    }
    if (!isFailing) {
      const isLater = blamed !== undefined && cursorUs > blamed.us;
      return [
        isLater ? words.after_failure : words.before_failure,
        " ",
        this.#link(words.to_failure, blamed?.us ?? endUs),
      ];
    }
    const hasFaults =
      plan.stage === "replication" && plan.play?.actions.some(({ action }) => !("key" in action));
    const what = [withCode(sentence(failure.what)), " ", hasFaults ? `${words.beyond_stage} ` : ""];
    if (isCutShort) {
      return [what, step && words.no_details];
    }
    if (replay.blame?.clue && blamed && blamed.us < endUs) {
      return step === blamed
        ? [
            replay.crash
              ? say(words.error_later, { error: sentence(failure.what) })
              : words.blamed_clue,
            " ",
            this.#link(words.to_noticed, endUs),
          ]
        : [what, this.#link(words.to_clue, blamed.us)];
    }
    if (loss?.place === "restart") {
      return [what, words.blamed_restart];
    }
    const isSave = loss?.place === "save";
    const offence = blamed && blamed.us < endUs ? replay.blame?.offence : undefined;
    if (offence === "stall") {
      return [what, step === blamed ? words.blamed_stall : this.#link(words.to_wait, blamed?.us)];
    }
    if ((offence === "state" || offence === "forgot") && step !== blamed) {
      return [what, this.#link(isSave ? words.to_save : words.to_change, blamed?.us)];
    }
    return offence === "forgot"
      ? [
          what,
          isSave ? words.blamed_save : words.blamed_forgot,
          " ",
          this.#link(words.to_restart, endUs),
        ]
      : what;
  }

  /** Lists what the step printed, received, sent and saved. A name leads to the other end of its message. */
  #traffic({ lanes, run }: Recording, step: Step) {
    const { traces } = this.player;
    const [received, { sent, printed }, trace] = [
      receivedIn(step),
      outputOf(step),
      traces?.get(step),
    ];
    const lane = lanes.of(step.node);
    const item = (label: unknown, text: string) => html`<dt>${label}</dt><dd>${text}</dd>`;
    const sender = (node: string) => {
      const message = lane.received.find(({ arrived_us }) => arrived_us === step.us);
      return run.nodes.includes(node)
        ? this.#link(node, message?.sent_us, say(words.to_sender, { node }))
        : node;
    };
    const recorded = lane.sent.filter(({ sent_us }) => sent_us === step.us);
    const receiver = ({ dest: node, text }: (typeof sent)[number], place: number) => {
      const all = recorded.filter(({ to }) => lanes.name(to) === node);
      const message = all.length > 1 ? all.find((one) => valueText(bodyOf(one)) === text) : all[0];
      const us = run.nodes.includes(node) ? message?.arrived_us : undefined;
      return [
        place > 0 ? ", " : "",
        message?.lost
          ? say(words.lost, { node })
          : this.#link(node, us, say(words.to_receiver, { node })),
      ];
    };
    const input = received
      ? item(shown(words.received_from, { from: sender(received.src) }), valueText(received.body))
      : step.disk === undefined
        ? item(
            words.timer_fired,
            trace ? (traces?.functionsOf(step)[0]?.name ?? words.a_function) : "…",
          )
        : item(words.on_disk, step.disk ? jsonText(step.disk) : words.nothing);
    const times = trace?.timersMs.slice(0, SENT_MAX).map(Math.round).join(", ");
    const notes = [
      sent.length === 0 && words.sent_nothing,
      sent.length > SENT_MAX && say(words.more_messages, { count: sent.length - SENT_MAX }),
      trace && trace.saved === undefined && words.saved_nothing,
      times && say(words.set_timers, { times }),
    ];
    return html`<div>
      <dl>
        ${printed ? item(words.printed, printed) : nothing}
        ${input}
        ${[...Map.groupBy(sent.slice(0, SENT_MAX), ({ text }) => text)].map(([text, alike]) => item(shown(words.sent_to, { names: alike.map(receiver) }), text))}
        ${trace?.saved === undefined ? nothing : item(words.saved, jsonText(trace.saved))}
      </dl>
      <p class="notes muted">${notes.filter(Boolean).join(" ")}</p>
    </div>`;
  }

  /** Compares the reported state before and after the step. A field leads to its previous change. */
  #state(recording: Recording, step: Step, isFailing: boolean) {
    const { lanes, replay } = recording;
    const { node, us } = step;
    const before = stateTexts(lanes, node, us - 1);
    const after = hasEnded(step) ? {} : stateTexts(lanes, node, us);
    const extras = valueRows(step, this.player.traces?.get(step), "extras");
    const fields = FIELDS.filter((field) => before[field] ?? after[field]);
    const changes = recording.changesOf(step);
    const replaced = replacedIn(lanes, step);
    const row = (field: Field) => {
      const isWrong =
        isFailing &&
        replay.blame?.offence !== "stall" &&
        field === replay.blame?.field &&
        node === replay.blame.node;
      const earlier = recording.lastChange(node, field, us - 1);
      const mark = isWrong ? "wrong" : changes.includes(field) ? "changed" : "";
      const cells = (name: unknown, texts: (string | undefined)[]) =>
        html`<tr class=${mark}><th scope="row">${name}</th>${texts.map((text) => html`<td>${text ?? "–"}</td>`)}</tr>`;
      return [
        cells(this.#link(field, earlier?.us, say(words.to_last_change, { field })), [
          before[field],
          after[field],
        ]),
        field === "log" && replaced ? cells(replaced.name, replaced.texts) : nothing,
      ];
    };
    return fields.length + extras.length === 0
      ? html`<p class="notes muted">${words.no_state}</p>`
      : html`<table>
          <thead><tr><th>${lanes.name(node)}</th><th>${words.before}</th><th>${words.after}</th></tr></thead>
          <tbody>${fields.map(row)}${extras}</tbody>
        </table>`;
  }

  /** Returns a button that goes to a moment, or only its text if the run has no such moment. */
  #link(text: string, us: number | undefined, label?: string) {
    if (us === undefined || us > (this.player.recording?.endUs ?? 0)) {
      return text;
    }
    const go = () => {
      // The button vanishes with its step.
      this.renderRoot.querySelector<HTMLElement>(".body")?.focus();
      this.player.goTo(us);
    };
    return html`<button class="link" aria-label=${label ?? nothing} title=${label ?? nothing} @click=${go}>${text}</button>`;
  }
}
