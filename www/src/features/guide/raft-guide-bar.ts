/** The form for requests under the stage, and the actions that appear beside the selected object. */

import { css, html, nothing } from "lit";
import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import lessons from "../../../../src/text/en/lessons.json" with { type: "json" };
import menuWords from "../../../../src/text/en/stage-menus.json" with { type: "json" };
import type { Action, Operation } from "../../../pkg/raftarium.js";
import { shownError } from "../../base/text/failures.js";
import {
  answerText,
  assignmentText,
  operationText,
  replicaName,
  sentence,
} from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { isSimulationError } from "../../base/wasm/errors.js";
import { PERSON } from "../../base/wasm/person.js";
import { placeBeside } from "../../cluster/stage/menu/beside.js";
import { type MenuItem, menuFor } from "../../cluster/stage/menu-items.js";
import { closeIcon } from "../../cluster/ui/icons.js";
import { Part } from "../../cluster/ui/part.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import { isBroken } from "../../model/describe/find-harm.js";
import type { RequestAction } from "../../model/input/requests.js";
import type { State } from "../../model/state/state.js";
import { lastAsked } from "../../model/world/details.js";
import type { Frame } from "../../model/world/frame.js";
import type { Subject } from "../../picture/scene/subject.js";
import { isSameMove } from "./fairness.js";
import type { GuideState, Step, Task } from "./guide-state.js";
import { firstPut, nextValue } from "./next-value.js";
import { isOwnRequest, offeredIn, offeredRequests } from "./offered.js";
import { offersWhy } from "./panel/offers-why.js";
import { asksQuestion, hasForm, lessonText } from "./state.js";
import { keepUnits } from "./step-text.js";

const KEY = "x";

export class RaftGuideBar extends Part {
  static override readonly draws = ["frame", "inspected", "guide", "run"] as const;

  /** The text in the value field. It is filled in automatically until the user types their own. */
  #value = "";
  #typed = false;
  /** The key that the student has typed. Only an exercise has a field for it. */
  #typedKey: string | undefined;
  /** The parent of this bar and the stage. The focus may be in either while the actions are open. */
  #cluster: HTMLElement | null = null;
  #resized: ResizeObserver | undefined;

  static override styles = [
    shared,
    css`
      :host {
        display: grid;
        align-items: center;
        padding: min(0.5rem, 8px) min(1rem, 16px);
        border: 1px solid var(--_line);
        border-radius: 16px;
        background: var(--_surface);
        box-shadow: 0 1px 2px rgb(0 0 0 / 0.08), 0 8px 24px rgb(0 0 0 / 0.12);
        font-size: min(1rem, 5.5cqi);
      }
      form,
      .about {
        display: flex;
        flex-wrap: wrap;
        gap: 0.25em 0.75em;
        align-items: center;
      }
      input {
        /* Browsers without field-sizing follow the attribute size. */
        field-sizing: content;
        min-width: 3.5em;
        max-width: min(14em, 28cqi);
        min-height: min(2.5rem, 48px);
      }
      button {
        min-height: max(min(2.5rem, 48px), min(var(--_target), 48px));
        font-weight: 600;
      }
      output,
      .about span {
        flex: 1;
        min-width: 0;
        color: var(--_muted);
        font-size: 0.875rem;
      }
      output {
        /* Beside long fields, it takes a line of its own. */
        min-width: 3.25em;
        text-align: end;
      }
      .offers {
        display: flex;
        flex-wrap: wrap;
        gap: 0.25rem;
        font-size: 0.875rem;
      }
      .offers button {
        flex: 1 1 auto;
      }
      .offers [aria-pressed="true"] {
        border-color: var(--_accent);
        background: var(--_tint);
        box-shadow: inset 0 0 0 1px var(--_accent);
      }
      .offers + form {
        margin-block-start: 0.5rem;
      }
      /* Put the buttons side by side, so that the ring keeps its room. */
      @container (max-width: 36rem) {
        .offers button {
          flex: 1 1 5.5rem;
          padding-inline: 0.25rem;
          font-size: 0.75rem;
        }
      }
      [data-done] {
        color: var(--_success);
        font-weight: 700;
      }
      .about {
        position: absolute;
        z-index: 3;
        display: grid;
        grid-template-columns: 1fr auto;
        gap: 4px;
        width: max-content;
        max-width: min(13rem, max(9rem, 36cqi), var(--_room, 100%));
        padding: 6px;
        border: 1px solid var(--_line);
        border-radius: 14px;
        background: var(--_surface);
        box-shadow: 0 8px 24px rgb(0 0 0 / 0.18);
        font-size: min(0.9375rem, 3.6cqi);
        line-height: 1.15;
        visibility: visible;
      }
      .about > span,
      .about > button:not(.plain) {
        grid-column: 1 / -1;
        padding-inline: 0.625rem;
      }
      .about > button:not(.plain) {
        border-color: var(--_accent);
        border-radius: 9px;
        color: var(--_accent);
      }
      .about > .plain {
        grid-column: 2;
      }
    `,
  ];

  override stateChanged(before: State, after: State): void {
    if (before.run !== after.run || before.guide?.at !== after.guide?.at) {
      this.#typed = false;
      this.#typedKey = undefined;
    }
    super.stateChanged(before, after);
  }

  override render() {
    const { inspected, frame, guide } = this.controller.state;
    // The student's number opens another cluster, so earlier moves would be lost.
    if (!frame || !guide || guide.exercise?.asksNumber) {
      return nothing;
    }
    return html`${inspected ? this.#actions(inspected, frame, guide) : nothing}${this.#offers(guide)}${hasForm(guide) ? this.#form(guide) : nothing}`;
  }

  #actions(inspected: Subject, frame: Frame, guide: GuideState) {
    if (inspected.kind === "entry" && offersWhy(guide)) {
      const entry = { index: inspected.index, replica: replicaName(inspected.replica) };
      return this.#about(say(words.entry_of, entry), []);
    }
    const menu = menuFor(inspected, frame, this.controller.state);
    const takesRequests = inspected.kind === "replica" && guide.exercise && hasForm(guide);
    const requests = takesRequests && !guide.ended ? this.#requestsAt(inspected.id, guide) : [];
    return menu ? this.#about(menu.title, menu.items, requests) : nothing;
  }

  /** Sends the form's put to a replica. */
  putAt(replica: number): void {
    this.controller.requests.sendAt(replica, { request: { operation: this.#put } });
  }

  /** Renders the buttons that send the form's put, or an offered request, to a replica. */
  #requestsAt(replica: number, guide: GuideState) {
    const button = (label: string, action: () => RequestAction) =>
      html`<button @click=${(event: MouseEvent) => {
        this.controller.requests.sendAt(replica, action());
        this.#close(event);
      }}>${label}</button>`;
    return [
      button(menuWords.request, () => ({ request: { operation: this.#put } })),
      ...offeredRequests(this.#step?.task?.offers ?? []).map((offer) =>
        button(
          say(words.request_here, { request: lessonText(guide, offer.say) }),
          () => offer.action,
        ),
      ),
    ];
  }

  /** Sets `empty`, with which the cluster's style sheet gives the bar no room, and places the actions. */
  override updated(): void {
    this.toggleAttribute("empty", this.renderRoot.querySelector("form, .offers") === null);
    this.#resized?.disconnect();
    for (const element of [this.renderRoot.querySelector(".about"), this.#stage]) {
      if (element && this.controller.state.inspected) {
        this.#resized?.observe(element);
      }
    }
    this.#place();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#cluster = this.parentElement;
    this.#resized ??= new ResizeObserver(() => this.#place());
    this.#cluster?.addEventListener("keydown", this.#escape);
    // A click on the picture opens the actions, and leaves the focus outside the cluster.
    document.addEventListener("keydown", this.#escape);
    this.#cluster?.addEventListener("click", this.#enter);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#cluster?.removeEventListener("keydown", this.#escape);
    document.removeEventListener("keydown", this.#escape);
    this.#cluster?.removeEventListener("click", this.#enter);
    this.#resized?.disconnect();
  }

  get #stage() {
    return this.parentElement?.querySelector("raft-stage");
  }

  #place(): void {
    const { inspected, frame } = this.controller.state;
    const box = this.renderRoot.querySelector<HTMLElement>(".about");
    if (box && this.#stage && inspected && frame) {
      placeBeside(
        box,
        this.#stage,
        inspected,
        frame.view.replicas.map(({ id }) => id),
      );
    }
  }

  #about(title: string, items: readonly MenuItem[], requests: readonly unknown[] = []) {
    const step = this.#step;
    const isOver = this.controller.state.guide?.ended;
    const shown = isOver ? [] : offeredIn(step, items);
    const excuse = isOver ? words.try_is_over : say(words.nothing_to_do, { subject: title });
    const isStuck = step?.task && !step.task.guess && shown.length + requests.length === 0;
    return html`<div class="about" role="group" aria-label=${title}>
      <span>${isStuck ? excuse : title}</span>
      ${shown.map(
        (item) => html`<button
          title=${item.refused ?? item.what}
          ?disabled=${item.refused !== undefined}
          @click=${(event: MouseEvent) => {
            if (this.controller.attempt(item.action)) {
              this.#close(event);
            }
          }}
        >
          ${"short" in item && step?.task ? item.short : item.label}
        </button>`,
      )}
      ${requests}
      ${offersWhy(this.controller.state.guide) ? html`<raft-lesson-why .controller=${this.controller}></raft-lesson-why>` : nothing}
      <button class="plain" aria-label=${words.close} @click=${this.#close}>
        ${closeIcon}
      </button>
    </div>`;
  }

  /**
   * Clears the selection, which closes the actions. For a keyboard user, returns the
   * focus to the stage.
   */
  readonly #close = ({ detail: clicks }: MouseEvent) => {
    this.controller.selection.inspect(undefined);
    if (clicks === 0) {
      this.#stage?.focus();
    }
  };

  /** Moves the focus to the actions when a key has opened them. */
  readonly #enter = async ({ detail: clicks, target }: MouseEvent) => {
    if (clicks === 0 && target === this.#stage) {
      await this.updateComplete;
      this.renderRoot.querySelector<HTMLElement>(".about > button:enabled")?.focus();
    }
  };

  readonly #escape = ({ key, defaultPrevented }: KeyboardEvent) => {
    const box = this.renderRoot.querySelector(".about");
    if (key === "Escape" && box && !defaultPrevented) {
      const hadFocus = box.matches(":focus-within");
      this.controller.selection.inspect(undefined);
      if (hadFocus) {
        this.#stage?.focus();
      }
    }
  };

  get #step(): Step | undefined {
    const { guide } = this.controller.state;
    return guide?.lesson.steps[guide.at];
  }

  /** The put that an exercise's task is about. A lesson's form always writes `KEY`. */
  get #firstPut() {
    const task = this.#step?.task;
    return task && this.controller.state.guide?.exercise ? firstPut(task) : undefined;
  }

  get #key(): string {
    return this.#typedKey ?? this.#firstPut?.key ?? KEY;
  }

  get #put(): Operation {
    return { put: { key: this.#key, value: this.#value } };
  }

  #offers(guide: GuideState) {
    const offers =
      asksQuestion(guide) || guide.phase === "over" ? [] : (this.#step?.task?.offers ?? []);
    return offers.length === 0
      ? nothing
      : html`<div class="offers" role="group" aria-label=${lessons.what_you_can_do}>
          ${offers.map(
            ({ say, do: action }) =>
              html`<button aria-pressed=${this.#isInForce(action, guide) ?? nothing} ?disabled=${guide.ended} @click=${() => this.controller.attempt(action)}>${keepUnits(lessonText(guide, say))}</button>`,
          )}
        </div>`;
  }

  /** Returns whether an offer that chooses a state is the current choice, or `undefined` for any other offer. */
  #isInForce(action: Action, { made }: GuideState): boolean | undefined {
    if ("mislead" in action) {
      const { client, replica } = action.mislead;
      return this.controller.frame?.view.clients[client - 1]?.believed_leader === replica;
    }
    const last = made.findLast((move) => "set_client_network" in move);
    return "set_client_network" in action
      ? last !== undefined && isSameMove(last, action)
      : undefined;
  }

  #form({ made, shown, ended, exercise }: GuideState) {
    const { operation, said, done, isOlder } = this.#latest();
    const key = this.#key;
    const asked = operation && putIn(operation, key);
    // Ignore requests from earlier steps. Show a request's value and result only if the learner has
    // made a request in this step, or the solution was shown.
    const hasAsked = shown || made.some(isOwnRequest);
    const next = hasAsked && done && asked ? nextValue(this.#step?.task, asked) : undefined;
    if (!this.#typed) {
      const first = firstValueIn(this.#step?.task, key) ?? this.#firstPut?.value ?? "1";
      this.#value = next ?? (hasAsked ? asked : undefined) ?? first;
    }
    const ofEarlier =
      next && say(words.value_saved, { value: assignmentText({ key, value: asked ?? "" }) });
    // The fields don't describe a get, so its state names it.
    const isOffered = exercise && hasAsked && operation && !("put" in operation);
    const ofOther = isOffered && said ? `${operationText(operation)} → ${said}` : ofEarlier;
    return html`<form aria-label=${words.ask_the_cluster} @submit=${this.#submit}>
      <b>${words.you}</b>
      ${exercise ? this.#keyField() : nothing}
      <label>${exercise ? nothing : html`<b>${KEY} =</b>`}
        <input
          name="value"
          aria-label=${exercise ? controls.value : nothing}
          autocomplete="off"
          spellcheck="false"
          required
          size=${this.#value.length || 1}
          .value=${this.#value}
          @input=${(event: Event) => {
            this.#typed = true;
            const field = event.target as HTMLInputElement;
            field.setCustomValidity("");
            this.#value = field.value;
            this.requestUpdate();
          }}
        />
      </label>
      <button ?disabled=${ended}>${words.save}</button>
      <output ?data-done=${done}>${isOlder ? nothing : hasAsked && this.#value === asked ? said : ofOther}</output>
    </form>`;
  }

  #keyField() {
    const typed = (event: Event) => {
      const { value, form } = event.target as HTMLInputElement;
      this.#typedKey = value;
      // The value's field also reports a refused key.
      form?.querySelector<HTMLInputElement>("[name=value]")?.setCustomValidity("");
      // The value must not change while the student types the key.
      this.#typed = true;
      this.requestUpdate();
    };
    return html`<input name="key" aria-label=${controls.key} autocomplete="off" autocapitalize="off"
      spellcheck="false" required size=${this.#key.length || 1} .value=${this.#key} @input=${typed} /><b aria-hidden="true">=</b>`;
  }

  /**
   * Returns the learner's latest request, and its status or answer (`said`). It `isOlder` if a button has sent another
   * client's request since, to which the answer would seem to belong.
   */
  #latest(): { operation?: Operation; said: string; done?: boolean; isOlder?: boolean } {
    const { frame, guide } = this.controller.state;
    const clients = frame?.view.clients ?? [];
    const you = clients[PERSON - 1];
    const { current, latest } = (you?.current ? you : frame && lastAsked(frame.view)) ?? {};
    if (current) {
      const said = frame?.view.leader === undefined ? words.no_leader_yet : words.saving;
      // Time stops when the task is solved, so no answer will come.
      return { operation: current.operation, said: guide?.exercise && guide.solved ? "" : said };
    }
    const what = latest?.ending?.what;
    if (!latest || !what || !("answered" in what)) {
      return { said: "" };
    }
    const { operation, answer } = what.answered;
    const written = answer === "written" || "written" in Object(answer);
    return {
      operation,
      said: written ? words.saved : answerText(answer),
      done: written && !(frame && isBroken(frame.view)),
      isOlder: clients.some((other) => (other.latest?.event ?? 0) > latest.event),
    };
  }

  readonly #submit = (event: SubmitEvent) => {
    event.preventDefault();
    const field = (event.target as HTMLFormElement).elements.namedItem("value") as HTMLInputElement;
    const value = this.#value;
    this.controller.ask(this.#put).catch((error) => {
      // The picture shows why a valid request got no answer.
      if (isSimulationError(error) && error.code === "action") {
        this.#typed = true;
        this.#value = value;
        this.requestUpdate();
        field.setCustomValidity(sentence(shownError(error)));
        field.reportValidity();
      }
    });
    this.#typed = false;
  };
}

/** Returns the first value that the solution of a task saves. */
function firstValueIn(task: Task | undefined, key: string): string | undefined {
  const values = task?.solution.map(({ do: action }) =>
    "request" in action ? putIn(action.request.operation, key) : undefined,
  );
  return values?.find((value) => value !== undefined);
}

function putIn(operation: Operation, key: string): string | undefined {
  return "put" in operation && operation.put.key === key ? operation.put.value : undefined;
}
