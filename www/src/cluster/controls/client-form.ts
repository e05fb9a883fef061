/**
 * The row in which the user acts as a client. It sends a put or a get, and shows the request's
 * state. A menu holds the other operations and the options.
 */

import { html, nothing, type PropertyValues } from "lit";
import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/form.json" with { type: "json" };
import narratorWords from "../../../../src/text/en/tour.json" with { type: "json" };
import type { Action, Operation, ReadMode } from "../../../pkg/raftarium.js";
import { shownError } from "../../base/text/failures.js";
import { datum, replicaName, sentenceCase } from "../../base/text/names.js";
import {
  driftOf,
  offeredReadModes,
  type ReadModeName,
  readModeOf,
} from "../../base/text/read-modes.js";
import { say } from "../../base/text/say.js";
import { GaveUpError, NoWorldError } from "../../base/wasm/errors.js";
import { PERSON } from "../../base/wasm/person.js";
import type { Choices, Sender } from "../../model/input/requests.js";
import type { By } from "../../model/state/activity.js";
import type { State } from "../../model/state/state.js";
import { acrossReload } from "../ui/across-reload.js";
import { choiceField, select } from "../ui/fields.js";
import { focusPath, restoreFocus } from "../ui/focus.js";
import { personIcon, restartIcon } from "../ui/icons.js";
import { menu, menuLine } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { scrollable } from "../ui/scrollable.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { formStyle } from "./client-form.css.js";
import { FormWrap } from "./form-wrap.js";
import { minorityHint, type RequestState, requestState } from "./request-state.js";

type Reads = ReadModeName | "as_set";

const FIRST_KEY = "x";

export class RaftClientForm extends Part implements Sender {
  static override properties = {
    hasStage: { attribute: false },
    key: { state: true },
    reads: { state: true },
    chosen: { state: true },
    unsent: { state: true },
    refusal: { state: true },
  };
  static override readonly draws = [
    "playing",
    "isStepping",
    "run",
    "frame",
    "line",
    "hasRequested",
  ] as const;
  static override styles = [shared, menuStyle, formStyle];
  /** True if the stage is shown, without which a request cannot be replayed. */
  declare hasStage: boolean;
  declare key: string;
  /** The read mode for a get. */
  declare private reads: Reads;
  /** The user's choice under “Send to”, once there is one in this run. */
  declare private chosen: Pick<Choices, "target"> | undefined;
  /** The latest request, until a frame shows it. */
  declare private unsent: Operation | undefined;
  /** The reason why the latest request was not sent. */
  declare private refusal: (() => string) | undefined;

  /** True until the user types a value. Each put then offers the next number, so that entries differ. */
  #counts = true;

  constructor() {
    super();
    this.key = FIRST_KEY;
    this.reads = "as_set";
    this.addController(new FormWrap(this));
  }

  protected override firstUpdated(): void {
    const fields = () => ({
      key: this.key,
      value: this.#field("value").value,
      counts: this.#counts,
    });
    const kept = this.controller.state.fillsWindow && acrossReload("form", fields);
    if (kept) {
      const field = this.#field("value");
      field.value = kept.value;
      fitToText({ target: field });
      this.setKey(kept.key);
      this.#counts = kept.counts;
    } else {
      this.#countOn();
    }
  }

  /** People take turns in a run by hand by passing its link on, so the next one's value follows the last put's. */
  #countOn(): void {
    const { run } = this.controller.state;
    if (!this.hasUpdated || !this.#counts || run?.timekeeping.by !== "moves") {
      return;
    }
    const last = run.latest(Infinity, (action) =>
      "request" in action && "put" in action.request.operation
        ? action.request.operation.put.value
        : undefined,
    );
    if (last !== undefined && /^\d+$/.test(last)) {
      const field = this.#field("value");
      field.value = String(Number(last) + 1);
      fitToText({ target: field });
    }
  }

  /** Focuses a control that sends no request, in case the user presses a key again. */
  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>(".opener")?.focus({ preventScroll: true });
  }

  setKey(key: string): void {
    const field = this.#field("key");
    field.value = key;
    fitToText({ target: field });
    this.key = key;
  }

  /** The client's own menu directs its next request, which “Send to” must not override. */
  acted(action: Action, by: By): void {
    if (by === "person" && "mislead" in action && action.mislead.client === PERSON) {
      this.chosen = {};
    }
  }

  /** A client with few attempts would give up before it has found the leader. */
  get #target(): Choices["target"] {
    const hasFewAttempts = this.controller.state.run?.scenario.clients.attempts_max;
    return this.chosen ? this.chosen.target : hasFewAttempts ? "leader" : undefined;
  }

  /** Returns the put that the fields describe, and offers the next number. Without a key, asks for one. */
  #takePut(): Operation | undefined {
    if (!this.#field("key").reportValidity()) {
      return undefined;
    }
    const field = this.#field("value");
    const { value } = field;
    if (this.#counts && /^\d+$/.test(value)) {
      field.value = String(Number(value) + 1);
    }
    return { put: { key: this.key, value } };
  }

  override render() {
    const { key } = this;
    const request = this.#request();
    const put = () => this.#put();
    const get = say(words.get_button, { key: key && datum(key) });
    const adjusted = this.#target !== undefined || this.reads !== "as_set";
    // A <form> would treat the menu's buttons as submit buttons.
    return html`<div role="form" aria-label=${controls.ask_the_cluster} ?data-adjusted=${adjusted} @input=${fitToText}>
      <b class="you">${personIcon}${words.you}</b>
      <input name="key" aria-label=${controls.key} title=${controls.key} value=${FIRST_KEY} required
        autocomplete="off" autocapitalize="off" spellcheck="false"
        @input=${this.#keyTyped} @keydown=${onEnter(put)} />
      <b aria-hidden="true">=</b>
      <input name="value" aria-label=${controls.value} title=${controls.value} value="1"
        autocomplete="off" autocapitalize="off" spellcheck="false"
        @input=${this.#valueTyped} @keydown=${onEnter(put)} />
      <div class="verbs">
        <button class="verb ${this.controller.stressed === "put" ? "primary" : ""}" title=${words.put_about} @click=${put}><span>${words.put_button}</span></button>
        <button class="verb" aria-label=${get} title=${words.get_about} data-short=${words.get_short} @click=${() => this.send({ get: { key } })}>
          <span>${get}</span>
        </button>
        ${menu(words.more_requests, this.#more(request))}
      </div>
      <div class="answer">
        <div class="outcome">
          ${request?.brief ? html`<span class="brief" aria-hidden="true">${request.brief}</span>` : nothing}
          <output aria-live="off" data-state=${request?.state ?? "none"} ${scrollable()}>${request?.text}</output>
          ${request?.took ? html`<small class="took" title=${words.took_about}>${request.took}</small>` : nothing}
        </div>
        ${request?.state === "answered" ? this.#replayButton() : nothing}
        ${this.#hint(request)}
      </div>
    </div>`;
  }

  /** “Replay” may disappear while it has the focus, and only Chromium reports that. */
  protected override update(changed: PropertyValues): void {
    const path = focusPath(this);
    super.update(changed);
    restoreFocus(path);
  }

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    if (before.frame !== after.frame) {
      this.unsent = undefined;
    }
    const wentBack = (after.frame?.view.events ?? 0) < (before.frame?.view.events ?? 0);
    if (before.run !== after.run || wentBack) {
      this.refusal = undefined;
    }
    if (before.run !== after.run) {
      this.chosen = undefined;
      this.#countOn();
    }
  }

  #request(): RequestState | undefined {
    if (this.refusal) {
      return { state: "failed", text: this.refusal() };
    }
    return requestState(this.controller.state, this.unsent);
  }

  #hint(request: RequestState | undefined) {
    // “Put here” is in a replica's menu on the stage.
    const minority = this.hasStage && minorityHint(this.controller.state);
    if (minority) {
      return html`<span class="minority"><span class="long">${minority.text}</span><span class="short">${minority.brief}</span></span>`;
    }
    const usual = this.#target === "leader" ? words.hint_at_leader : words.hint;
    return request ? nothing : html`<span class="hint">${usual}</span>`;
  }

  #replayButton() {
    const view = this.controller.state.frame?.view;
    // A replay lets time run, which a run that has stopped cannot do.
    if (!this.hasStage || view?.violation || !view?.offers.clocks) {
      return nothing;
    }
    return html`<button class="replay plain" aria-label=${narratorWords.replay} title=${narratorWords.replay}
      @click=${() => this.controller.narrator.startReplay()}>${restartIcon}<span>${narratorWords.replay_short}</span></button>`;
  }

  #more(request: RequestState | undefined) {
    const { key } = this;
    const swap = () => {
      // An empty field expects the key to be absent.
      const expected = this.#field("expected").value || undefined;
      void this.send({ compare_and_set: { key, value: this.#field("value").value, expected } });
    };
    const replicas = this.controller.state.frame?.view.replicas ?? [];
    const targets = replicas.map(({ id }) => [id, replicaName(id)] as const);
    const modes = {
      as_set: controls.as_in_the_settings,
      ...offeredReadModes(this.controller.run?.offers),
    };
    return html`
      ${request ? html`<div class="in-full" aria-hidden="true"><p>${request.text}</p><hr /></div>` : nothing}
      ${menuLine(say(words.delete_button, { key: key && datum(key) }), () => this.send({ delete: { key } }))}
      <hr />
      <label @keydown=${keepKeys}>
        <span>${words.expected_value}</span>
        <input name="expected" autocomplete="off" autocapitalize="off" spellcheck="false"
          placeholder=${controls.expected_absent} title=${controls.expected_absent_about}
          @keydown=${onEnter(swap)} />
      </label>
      ${menuLine(words.swap_button, swap, { about: words.swap_about })}
      <hr />
      <label title=${controls.at_about} @keydown=${keepKeys}>
        <span>${words.send_to}</span>
        ${select<Choices["target"]>(
          this.#target,
          [[undefined, controls.at_known], ["leader", controls.at_leader], ...targets],
          (target) => {
            this.chosen = { target };
          },
        )}
      </label>
      <div title=${controls.read_about} @keydown=${keepKeys}>
        ${choiceField(words.read_mode, this.reads, modes, (reads) => {
          this.reads = reads;
        })}
      </div>`;
  }

  #field(name: "key" | "value" | "expected"): HTMLInputElement {
    return this.renderRoot.querySelector(`input[name=${name}]`) as HTMLInputElement;
  }

  #keyTyped() {
    this.key = this.#field("key").value;
  }

  #valueTyped() {
    this.#counts = false;
    this.requestUpdate();
  }

  #put() {
    const put = this.#takePut();
    if (put) {
      void this.send(put);
    }
  }

  putHere(replica: number): void {
    const put = this.#takePut();
    if (put && !this.controller.requests.divertPut(replica, put)) {
      void this.send(put, replica);
    }
  }

  getHere(replica: number): void {
    void this.send({ get: { key: this.key } }, replica);
  }

  /** The read mode chosen for a get, or `undefined` if the cluster's settings decide. */
  get #chosenReads(): ReadMode | undefined {
    const set = this.controller.frame?.view.protocol.reads ?? { log: {} };
    return this.reads === "as_set" ? undefined : readModeOf(this.reads, driftOf(set));
  }

  async send(operation: Operation, target = this.#target) {
    if (!this.#field("key").reportValidity()) {
      return;
    }
    this.refusal = undefined;
    const { controller } = this;
    const reads = "get" in operation ? this.#chosenReads : undefined;
    this.unsent = operation;
    try {
      await controller.requests.submit(operation, { target, reads });
    } catch (error) {
      // The form reads from the run that its client gave up, or which request belongs to a new moment.
      const isShownByRun =
        error instanceof GaveUpError || (error instanceof NoWorldError && controller.run);
      if (!isShownByRun) {
        this.refusal = () => sentenceCase(shownError(error));
        controller.narrator.voice.say(shownError(error));
      }
    }
  }
}

function onEnter(run: () => void) {
  return ({ key }: KeyboardEvent) => {
    if (key === "Enter") {
      run();
    }
  };
}

/** Keeps a field's arrow keys from the menu, which would move the focus with them. */
function keepKeys(event: KeyboardEvent): void {
  if (event.key !== "Escape") {
    event.stopPropagation();
  }
}

/** Lets a field grow with its text, also where the browser can't do that by itself. */
function fitToText({ target }: Pick<Event, "target">): void {
  const { style, value } = target as HTMLInputElement;
  // A Chinese character is as wide as two digits.
  const wide = value.match(/[\u2e80-\ud7af\uff01-\uff60]/g)?.length ?? 0;
  style.setProperty("--_letters", String(value.length + wide));
}
