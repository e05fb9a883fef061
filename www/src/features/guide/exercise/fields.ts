/** Renders and reads the form of “Make an exercise”. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import { actionText } from "../../../base/text/actions.js";
import { seconds } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { type Basis, type Draft, goalText, WRITE } from "./draft.js";
import {
  ALLOWED,
  GOAL_NAMES,
  type GoalName,
  type Group,
  goalOf,
  isAboutWrite,
  isAllowed,
  nameOf,
  withoutGroups,
} from "./goals.js";

/**
 * The maximum number of recent actions that the form offers as starting points for the exercise.
 */
const BEGINNINGS_MAX = 20;
const EXAMPLE = '{ "running": 2 }';

interface Form {
  readonly basis: Basis;
  /** The values that the fields had at first. The browser keeps what the teacher has typed since. */
  readonly first: Draft;
  readonly draft: Draft;
  /**
   * True if the teacher's own actions reach this goal, and the goal is not reached without them.
   */
  isReached(name: GoalName): boolean;
  onInput(event: Event): void;
}

export function fields({ basis, first, draft, isReached, onInput }: Form) {
  const goal = nameOf(draft.goal)?.name ?? "own";
  const named = nameOf(first.goal);
  const others = withoutGroups(first.may);
  return html`<form @input=${onInput} @submit=${(event: Event) => event.preventDefault()}>
    ${editingNote(first)}
    <label class="field">
      <span>${words.title}</span>
      <input name="title" required .value=${first.title} />
    </label>
    <label class="field">
      <span>${words.begins}</span>
      <select name="before">
        ${beginnings(basis, first).map(
          ({ before, fromUs, text }, at) =>
            html`<option value=${at} ?selected=${before === first.before && fromUs === first.fromUs}>${text}</option>`,
        )}
      </select>
    </label>
    <label class="field">
      <span>${words.goal}</span>
      <select name="goal">
        ${[...GOAL_NAMES, "own" as const].map((name) => {
          const text = goalText(name, draft);
          return html`<option value=${name} ?selected=${name === (named?.name ?? "own")}>
            ${isReached(name) ? say(words.reached, { goal: text }) : text}
          </option>`;
        })}
      </select>
    </label>
    ${
      goal === "own"
        ? html`<label class="field">
            <span>${words.own_goal}</span>
            <textarea
              name="own"
              rows="2"
              spellcheck="false"
              title=${say(words.own_goal_about, { example: EXAMPLE })}
              .value=${named ? EXAMPLE : JSON.stringify(first.goal)}
            ></textarea>
          </label>`
        : isAboutWrite(goal)
          ? html`<label class="field">
              <span>${words.write}</span>
              <input name="write" .value=${named?.write ?? WRITE} />
            </label>`
          : nothing
    }
    <label class="field">
      <span>${words.say}</span>
      <textarea name="say" rows="3" required .value=${first.say}></textarea>
    </label>
    <div class="field">
      <span id="may">${words.may}</span>
      <fieldset aria-labelledby="may" title=${words.may_about}>
        ${Object.entries(words.allowed).map(([name, text]) => {
          const checked = isAllowed(name as Group, first.may);
          return html`<label>
            <input type="checkbox" name="may" value=${name} .checked=${checked} /> ${text}
          </label>`;
        })}
        ${others.length > 0 ? html`<span class="muted">${say(words.also_allowed, { names: others.join(", ") })}</span>` : nothing}
      </fieldset>
    </div>
    <label class="field">
      <span>${words.actions}</span>
      <input
        name="actions"
        type="number"
        min="1"
        max="99"
        placeholder=${words.any_number}
        .value=${String(first.actions ?? "")}
      />
    </label>
    <label class="field">
      <span>${words.seconds}</span>
      <input name="seconds" type="number" min="0.1" max="600" step="any" required .value=${String(first.seconds)} />
    </label>
    <label class="field">
      <span>${words.hints}</span>
      <textarea name="hints" rows="2" .value=${first.hints.join("\n")}></textarea>
    </label>
    <label class="wide">
      <input name="own_seed" type="checkbox" .checked=${first.ownSeed} /> ${words.own_seed}
    </label>
  </form>`;
}

/**
 * Reads the form, and returns the draft and the name of its goal. Throws if a custom goal is not
 * valid JSON.
 */
export function readFields(
  form: HTMLFormElement,
  basis: Basis,
  first: Draft,
): { draft: Draft; name: GoalName } {
  const values = new FormData(form);
  const text = (name: string) => String(values.get(name) ?? "").trim();
  const { before, fromUs } = beginnings(basis, first)[Number(text("before"))] ?? first;
  const name = text("goal") as GoalName;
  const write = text("write").replace(/\s*=\s*/, "=") || WRITE;
  const checked = values.getAll("may").flatMap((group) => ALLOWED[group as Group]);
  const draft = {
    original: first.original,
    title: text("title"),
    say: text("say"),
    before,
    fromUs,
    goal: name === "own" ? JSON.parse(text("own") || EXAMPLE) : goalOf(name, write),
    may: [...new Set([...checked, ...withoutGroups(first.may)])],
    actions: text("actions") === "" ? undefined : Number(text("actions")),
    seconds: Number(text("seconds")),
    hints: text("hints")
      .split(/\s*\n\s*/)
      .filter(Boolean),
    ownSeed: values.has("own_seed"),
  };
  return { draft, name };
}

/** Says which step of a longer lesson the fields change. */
function editingNote({ original }: Draft) {
  const whole = original?.lesson.steps.length ?? 0;
  return original && whole > 1
    ? html`<p class="wide muted">${say(words.editing_step, { step: original.step + 1, whole })}</p>`
    : nothing;
}

/** A starting point of an exercise, with the number of actions that precede it. */
interface Beginning {
  readonly before: number;
  readonly fromUs: number;
  readonly text: string;
}

/**
 * Returns the options for the exercise's starting point: where the teacher took over, before their first action
 * or one of their latest, or now. If an existing exercise is being edited, its starting point comes first.
 */
function beginnings({ done, opening, nowUs }: Basis, first: Draft): Beginning[] {
  const own = [...done.entries()].slice(opening?.actions);
  const actions = own
    .filter((_, at) => at === 0 || at >= own.length - BEGINNINGS_MAX)
    .map(([before, { at_us, action }]) => ({
      before,
      fromUs: at_us,
      text: say(words.before, { time: seconds(at_us), action: actionText(action) }),
    }));
  const { original, before, fromUs } = first;
  const all = [
    original && { before, fromUs, text: say(words.as_it_was, { time: seconds(fromUs) }) },
    opening && { before: opening.actions, fromUs: opening.endUs, text: words.at_opening },
    ...actions,
    { before: done.length, fromUs: nowUs, text: say(words.now, { time: seconds(nowUs) }) },
  ].filter((beginning) => beginning !== undefined);
  return all.filter(
    (one) =>
      one === all.find((other) => other.before === one.before && other.fromUs === one.fromUs),
  );
}
