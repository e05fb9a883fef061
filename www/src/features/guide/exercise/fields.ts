/** Renders the form of “Make an exercise”. */
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import { seconds } from "../../../base/text/names.js";
import { type ActionContext, pressesOf, pressText } from "../../../base/text/presses.js";
import { say } from "../../../base/text/say.js";
import { type Basis, type Draft, goalText, MOVES } from "./draft.js";
import {
  type GoalName,
  type Group,
  goalNamesFor,
  groupsFor,
  isAboutWrite,
  withoutGroups,
} from "./goals.js";
import { ACTIONS, EXAMPLE, SECONDS, type Values } from "./values.js";

/**
 * The maximum number of recent actions that the form offers as starting points for the exercise.
 */
const BEGINNINGS_MAX = 20;

interface Form {
  /** The starting points that the teacher can choose. */
  readonly beginnings: readonly Beginning[];
  readonly values: Values;
  /** The latest draft that could be read from the values. */
  readonly draft: Draft;
  /**
   * True if the teacher's own actions reach this goal, and the goal is not reached without them.
   */
  isReached(name: GoalName): boolean;
  onChange(change: Partial<Values>): void;
}

export function fields({ beginnings, values, draft, isReached, onChange }: Form) {
  const others = withoutGroups(draft.may);
  const onInput = ({ target, currentTarget }: Event) => {
    const { name, value, checked } = target as HTMLInputElement;
    if (name === "may") {
      onChange({ may: new FormData(currentTarget as HTMLFormElement).getAll(name) as Group[] });
    } else if (name === "before") {
      const { before, fromUs } = beginnings[Number(value)] ?? values.beginning;
      onChange({ beginning: { before, fromUs } });
    } else {
      onChange(name === "own_seed" ? { ownSeed: checked } : { [name]: value });
    }
  };
  return html`<form @input=${onInput} @submit=${(event: Event) => event.preventDefault()}>
    ${editingNote(draft)}
    <label class="field">
      <span>${words.title}</span>
      <input name="title" required .value=${live(values.title)} />
    </label>
    <label class="field">
      <span>${words.begins}</span>
      <select name="before">
        ${beginnings.map(
          (beginning, at) =>
            html`<option value=${at} .selected=${live(isSame(beginning, values.beginning))}>${beginning.text}</option>`,
        )}
      </select>
    </label>
    <label class="field">
      <span>${words.goal}</span>
      <select name="goal">
        ${[...goalNamesFor(draft.offers), "own" as const].map((name) => {
          const text = goalText(name, draft);
          return html`<option value=${name} .selected=${live(name === values.goal)}>
            ${isReached(name) ? say(words.reached, { goal: text }) : text}
          </option>`;
        })}
      </select>
    </label>
    ${
      values.goal === "own"
        ? html`<label class="field">
            <span>${words.own_goal}</span>
            <textarea
              name="own"
              rows="2"
              spellcheck="false"
              title=${say(words.own_goal_about, { example: EXAMPLE })}
              .value=${live(values.own)}
            ></textarea>
          </label>`
        : isAboutWrite(values.goal)
          ? html`<label class="field">
              <span>${words.write}</span>
              <input name="write" .value=${live(values.write)} />
            </label>`
          : nothing
    }
    <label class="field">
      <span>${words.say}</span>
      <textarea name="say" rows="3" required .value=${live(values.say)}></textarea>
    </label>
    <div class="field">
      <span id="may">${words.may}</span>
      <fieldset aria-labelledby="may" title=${words.may_about}>
        ${[...new Set([...groupsFor(draft.offers), ...values.may])].map(
          (name) => html`<label>
            <input type="checkbox" name="may" value=${name} .checked=${live(values.may.includes(name))} /> ${words.allowed[name]}
          </label>`,
        )}
        ${others.length > 0 ? html`<span class="muted">${say(words.also_allowed, { names: others.join(", ") })}</span>` : nothing}
      </fieldset>
    </div>
    ${draft.offers.clocks ? limitFields(values) : movesField(values)}
    <label class="field">
      <span>${words.hints}</span>
      <textarea name="hints" rows="2" .value=${live(values.hints)}></textarea>
    </label>
    <label class="wide">
      <input name="own_seed" type="checkbox" .checked=${live(values.ownSeed)} /> ${words.own_seed}
    </label>
  </form>`;
}

function limitFields(values: Values) {
  return html`<label class="field">
      <span>${words.actions}</span>
      <input
        name="actions"
        type="number"
        min=${ACTIONS.least}
        max=${ACTIONS.most}
        placeholder=${words.any_number}
        .value=${live(values.actions)}
      />
    </label>
    <label class="field">
      <span>${words.seconds}</span>
      <input name="seconds" type="number" min=${SECONDS.least} max=${SECONDS.most} step="any" required .value=${live(values.seconds)} />
    </label>`;
}

function movesField({ moves }: Values) {
  return html`<label class="field">
    <span>${words.moves}</span>
    <input name="moves" type="number" min=${MOVES.least} max=${MOVES.most} required .value=${live(moves)} />
  </label>`;
}

/** Says which step of a longer lesson the fields change. */
function editingNote({ original }: Draft) {
  const whole = original?.lesson.steps.length ?? 0;
  return original && whole > 1
    ? html`<p class="wide muted">${say(words.editing_step, { step: original.step + 1, whole })}</p>`
    : nothing;
}

/** A starting point of an exercise, with the number of actions that precede it. */
export interface Beginning {
  readonly before: number;
  readonly fromUs: number;
  readonly text: string;
}

/**
 * Returns the options for the exercise's starting point: where the teacher took over, before their first action,
 * any crash or election, or one of their latest actions, or now. If an existing exercise is being edited, its starting point comes first.
 * `chosen` is an earlier choice, which is offered again.
 */
export function beginningsOf(
  { done, opening, nowUs, moveUs }: Basis,
  first: Draft,
  chosen: Values["beginning"] | undefined,
  run: ActionContext,
): Beginning[] {
  const own = pressesOf(done.slice(opening?.actions));
  const actions = own
    .filter(
      (press, at) => at === 0 || at >= own.length - BEGINNINGS_MAX || press.some(isTurningPoint),
    )
    .map((press) => {
      const fromUs = press[0].at_us - moveUs;
      const text = say(words.before, { time: seconds(fromUs), action: pressText(press, run) });
      return { before: done.indexOf(press[0]), fromUs, text };
    });
  const { original, before, fromUs } = first;
  const all = [
    original && { before, fromUs, text: say(words.as_it_was, { time: seconds(fromUs) }) },
    opening && { before: opening.actions, fromUs: opening.endUs, text: words.at_opening },
    ...actions,
    { before: done.length, fromUs: nowUs, text: say(words.now, { time: seconds(nowUs) }) },
    chosen && { ...chosen, text: say(words.as_it_was, { time: seconds(chosen.fromUs) }) },
  ].filter((beginning) => beginning !== undefined);
  return all.filter((one) => one === all.find((other) => isSame(one, other)));
}

function isTurningPoint({ action }: Basis["done"][number]): boolean {
  return "crash" in action || "time_out" in action;
}

/** True if an exercise can begin at this point of the run. The run may have changed since the point was chosen. */
export function liesIn({ done, opening }: Basis, { before, fromUs }: Values["beginning"]): boolean {
  const earliestUs = Math.max(done[before - 1]?.at_us ?? 0, opening?.endUs ?? 0);
  const isBetween = earliestUs <= fromUs && fromUs <= (done[before]?.at_us ?? fromUs);
  return isBetween && (opening?.actions ?? 0) <= before && before <= done.length;
}

function isSame(one: Values["beginning"], other: Values["beginning"]): boolean {
  return one.before === other.before && one.fromUs === other.fromUs;
}
