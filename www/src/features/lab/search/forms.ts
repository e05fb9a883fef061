/** The forms that set up a search: the question, and the faults to inject. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/search.json" with { type: "json" };
import type { FaultKind } from "../../../../pkg/raftarium.js";
import { replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { checkField, choiceField, numberField } from "../../../cluster/ui/fields.js";
import { closeIcon } from "../../../cluster/ui/icons.js";
import { faultNames, type Hunt } from "./hunt.js";
import {
  type Condition,
  condition,
  propertyNames,
  type Question,
  readyQuestions,
  titleOf,
} from "./questions.js";

const CONDITIONS_MAX = 6;

/** The label of each kind of condition: its sentence, with placeholders instead of values. */
const kindNames = () =>
  Object.fromEntries(
    Object.entries(words.conditions).map(([kind, text]) => [kind, say(text, words.blanks)]),
  ) as Record<Condition["kind"], string>;

export function breakForm(hunt: Hunt) {
  return html`<p>${words.break_about}</p>
    <div class="buttons">
      <button class="primary" @click=${() => hunt.ask(undefined)}>${words.start}</button>
    </div>`;
}

export function goalForm(hunt: Hunt) {
  const ids = hunt.controller.frame?.view.replicas.map(({ id }) => id) ?? [];
  return html`<ul class="lines questions">
      ${readyQuestions(ids.length).map((it) => html`<li><button @click=${() => hunt.ask(it)}>${it.title}</button></li>`)}
    </ul>
    <details>
      <summary>${words.own_question}</summary>
      ${draftForm(hunt, ids)}
    </details>`;
}

export function faultChoices(hunt: Hunt) {
  const { faults, faultsMax, runS, searchS } = hunt.choices;
  const check = (kind: FaultKind) =>
    checkField(faultNames()[kind], faults.includes(kind), (on) =>
      hunt.choose({ faults: on ? [...faults, kind] : faults.filter((it) => it !== kind) }),
    );
  return html`<details>
    <summary>${words.choices}</summary>
    <div class="fields" role="group" aria-label=${words.which_faults}>
      ${(Object.keys(faultNames()) as FaultKind[]).map(check)}
    </div>
    <div class="fields">
      ${numberField(words.faults_max, faultsMax, { min: 1, max: 100 }, (faultsMax) => hunt.choose({ faultsMax }))}
      ${numberField(words.future_s, runS, { min: 1, max: 60 }, (runS) => hunt.choose({ runS }))}
      ${numberField(words.search_s, searchS, { min: 1, max: 600 }, (searchS) => hunt.choose({ searchS }))}
    </div>
  </details>`;
}

function draftForm(hunt: Hunt, ids: number[]) {
  const { draft } = hunt.choices;
  const { conditions } = draft;
  const set = (change: Partial<Question>) => hunt.choose({ draft: { ...draft, ...change } });
  const row = (it: Condition, at: number) => {
    const change = (values: Partial<Condition>) =>
      set({ conditions: conditions.with(at, { ...it, ...values }) });
    const remove = ({ currentTarget }: Event) => {
      (currentTarget as HTMLButtonElement).form?.querySelector("select")?.focus();
      set({ conditions: conditions.toSpliced(at, 1) });
    };
    const name = say(words.condition, { number: at + 1 });
    return html`<div class="fields condition" role="group" aria-label=${name}>
      ${choiceField(name, it.kind, kindNames(), (kind) => change({ kind }))}
      ${blanks(it, ids, change)}
      ${checkField(words.negate, it.negated, (negated) => change({ negated }))}
      <button type="button" class="plain" ?hidden=${conditions.length === 1}
        aria-label=${say(words.remove, { number: at + 1 })} @click=${remove}>${closeIcon}</button>
    </div>`;
  };
  const add = () =>
    set({
      conditions: [...conditions, condition("replica", { replica: ids[conditions.length] ?? 1 })],
    });
  const submit = (event: Event) => {
    event.preventDefault();
    void hunt.ask(hunt.choices.draft);
  };
  return html`<form @submit=${submit}>
    ${conditions.map(row)}
    ${conditions.length > 1 ? choiceField(words.join, draft.join, words.joins, (join) => set({ join })) : nothing}
    <p><b>${titleOf(draft)}</b></p>
    <div class="buttons">
      <button type="button" ?disabled=${conditions.length >= CONDITIONS_MAX} @click=${add}>${words.add}</button>
      <button class="primary">${words.start}</button>
    </div>
  </form>`;
}

/** Renders a field for each blank in the condition's sentence. */
function blanks(it: Condition, ids: number[], change: (values: Partial<Condition>) => void) {
  const labels = words.labels;
  // Keep a replica that was chosen in a larger cluster in the list. The search reports that it no
  // longer exists.
  const named = it.replica === "any" ? ids : [...ids, it.replica];
  const replicas = {
    ...Object.fromEntries(named.map((id) => [id, replicaName(id)])),
    any: words.some_replica,
  };
  const fields = {
    replica: choiceField<string>(labels.replica, String(it.replica), replicas, (id) =>
      change({ replica: id === "any" ? id : Number(id) }),
    ),
    state: choiceField(labels.state, it.state, words.states, (state) => change({ state })),
    number: numberField(labels.number, it.number, { min: 0, max: ids.length }, (number) =>
      change({ number }),
    ),
    event: choiceField(labels.event, it.event, words.events, (event) => change({ event })),
    property: choiceField(labels.property, it.property, propertyNames(), (property) =>
      change({ property }),
    ),
    write: html`<label class="field">
      <span>${labels.write}</span>
      <input required pattern=" *[^= ][^=]*=.*" maxlength="60" title=${labels.write} autocapitalize="off" .value=${it.write}
        @input=${({ target }: Event) => change({ write: (target as HTMLInputElement).value })} />
    </label>`,
  };
  return Object.entries(fields).map(([name, field]) =>
    words.conditions[it.kind].includes(`{${name}}`) ? field : nothing,
  );
}
