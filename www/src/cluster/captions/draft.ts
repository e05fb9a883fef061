/**
 * An author's captions for one run. Each caption remembers the actions before it. It stays in place while the run
 * has those actions, and is set aside otherwise, so it also returns if the author takes a change back.
 */
import type { Intervention, Recording } from "../../../pkg/raftarium.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import type { Given } from "./given.js";
import { type Caption, END, stepsOf, suggestedCaptions } from "./moments.js";

/** The most steps that a lesson can have. */
export const STEPS_MAX = 64;

/** The key of an inserted caption begins with this word. */
const MOMENT = "moment";

/** A caption that was given, or that the author has touched. */
interface Entry extends Omit<Caption, "text"> {
  text: string;
  isRemoved: boolean;
  /** True until the author changes a text that came from us or from the scenario. Such a text is not set aside. */
  isBorrowed: boolean;
  /** The actions up to the caption's moment. */
  readonly past: readonly Intervention[];
}

export interface Row extends Caption {
  readonly isRemoved: boolean;
  /** The dialog's sentence, if the row belongs to an action, a victory, the start or the end. */
  readonly suggestion?: string | undefined;
}

/** A given caption that has no moment. */
export interface Unreached {
  /** Its place among the given captions, from 1. */
  readonly number: number;
  readonly text: string;
}

/** The end of a step, and the end that it would have without the inserted captions. */
export interface Cut {
  readonly endUs: number;
  readonly fullUs: number;
}

export class Draft {
  title: string | undefined;
  /** True once the author has typed anything. */
  isEdited = false;
  /** The run and its shown moment, as the draft last saw them. */
  seen!: { readonly recording: Recording; readonly nowUs: number };
  readonly given: Given | undefined;
  /** These captions are set aside from the start. */
  unreached: readonly Unreached[];
  /** The given captions come first, in their order. */
  #entries: Entry[] = [];
  readonly #givenKeys: ReadonlySet<string>;
  #suggested: readonly Caption[] = [];

  constructor(run: RunningWorld, given?: Given) {
    this.given = given;
    this.title = given?.title || undefined;
    this.unreached =
      given?.unreached?.map((text, index) => ({ number: given.steps.length + index + 1, text })) ??
      [];
    this.follow(run);
    this.#entries = given ? this.#entriesOf(given) : [];
    this.#givenKeys = new Set(this.#entries.map(({ key }) => key));
  }

  /** Takes note of the run's present actions and moment. */
  follow(run: RunningWorld): void {
    this.seen = { recording: run.enter((world) => world.recording()), nowUs: run.now.at_us };
    const givenUs = this.isAsGiven ? this.given?.steps.at(-1)?.endUs : undefined;
    // A run with other actions has another end.
    const end = `${END} ${JSON.stringify(this.#actions.at(-1))}`;
    this.#suggested = suggestedCaptions(run, givenUs).map((caption) =>
      caption.key === END ? { ...caption, key: end } : caption,
    );
    // After a further action, a caption for the end stays where its author last saw it.
    const endUs = this.#suggested.find(({ key }) => key === end)?.at_us ?? 0;
    this.#entries = this.#entries.map((entry) =>
      entry.key === end && !entry.given && this.#isInPlace(entry)
        ? { ...entry, at_us: endUs }
        : entry,
    );
  }

  /** True if the run has exactly the actions for which the given captions were written. */
  get isAsGiven(): boolean {
    return this.#changeUs === Infinity;
  }

  /** The captions of the present run in their order, with an empty one for the shown moment. */
  get rows(): Row[] {
    const placed = this.#entries.filter((entry) => this.#isInPlace(entry));
    const isGiven = ({ key }: Entry) => this.#givenKeys.has(key);
    const given = placed.filter(isGiven);
    // The given captions' author has chosen among the moments before the change.
    const changeUs = this.#changeUs;
    const suggested = this.#suggested
      .filter(({ key }) => !given.some((entry) => entry.key === key))
      .map((caption, index) => {
        const entry = placed.find(({ key }) => key === caption.key);
        const isRemoved = caption.at_us < changeUs || index >= STEPS_MAX;
        return entry ?? { ...caption, isRemoved };
      });
    const others = placed.filter((entry) => !isGiven(entry) && !this.#suggestionFor(entry));
    const rows = [...given, ...suggested, ...others].map((row) => this.#rowOf(row));
    const { nowUs } = this.seen;
    const key = `${MOMENT} ${nowUs}`;
    // The end moves on with the run, so it stands for no moment, and follows a caption for the same time.
    const isOpenEnd = (row: Row) =>
      row.key.startsWith(END) && !row.given && row.suggestion !== undefined;
    const isForNow = (row: Row) => row.at_us === nowUs && !row.isRemoved && !("from_us" in row);
    const isCaptioned = rows.some((row) => row.key === key || (isForNow(row) && !isOpenEnd(row)));
    const shown: Row[] = isCaptioned ? [] : [{ key, at_us: nowUs, text: "", isRemoved: false }];
    // The sort is stable, and the given captions keep their order even if one of them ends earlier.
    return [...rows, ...shown]
      .map((row) => (row.given ? row : this.#beforeLaterAction(row)))
      .sort((a, b) => a.at_us - b.at_us || Number(isOpenEnd(a)) - Number(isOpenEnd(b)))
      .map((row) => (row.given ? this.#beforeLaterAction(row) : row));
  }

  /** The captions that the figure gets. */
  get kept(): Row[] {
    return this.rows.filter(({ text, isRemoved }) => !isRemoved && text.trim() !== "");
  }

  /** The captions that end earlier because of an inserted one, by their keys. */
  get cutShort(): Map<string, Cut> {
    // In the narrator's line, a caption has no end of its own.
    const kept = this.given?.isNarrated ? [] : this.kept;
    const steps = stepsOf(kept);
    const others = kept.filter(({ key }) => !key.startsWith(MOMENT));
    const fullSteps = stepsOf(others);
    return new Map(
      others.flatMap((row, index) => {
        const endUs = steps[kept.indexOf(row)]?.at_us ?? 0;
        const fullUs = fullSteps[index]?.at_us ?? 0;
        return endUs < fullUs ? [[row.key, { endUs, fullUs }]] : [];
      }),
    );
  }

  /** The author's captions for moments that the run no longer has. */
  get setAside(): Caption[] {
    return this.#written.filter((entry) => !this.#isInPlace(entry));
  }

  /** The texts that the author has written or pasted. */
  get texts(): string[] {
    return this.#written.map(({ text }) => text);
  }

  write(row: Row, text: string): void {
    Object.assign(this.#entryFor(row), { text, isBorrowed: false });
    this.isEdited = true;
  }

  toggle(row: Row): void {
    this.#entryFor(row).isRemoved = !row.isRemoved;
  }

  /** Forgets a caption that was set aside. */
  drop(caption: Caption | Unreached): void {
    this.unreached = this.unreached.filter((other) => other !== caption);
    this.#entries = this.#entries.filter((entry) => entry !== caption);
  }

  get #actions(): readonly Intervention[] {
    return this.seen.recording.interventions ?? [];
  }

  get #written(): Entry[] {
    return this.#entries
      .filter(({ text, isRemoved, isBorrowed }) => !isRemoved && !isBorrowed && text.trim() !== "")
      .sort((a, b) => a.at_us - b.at_us);
  }

  get #changeUs(): number {
    return this.given ? firstDifferenceUs(this.given.actions, this.#actions) : 0;
  }

  #suggestionFor({ key }: Caption): Caption | undefined {
    return this.#suggested.find((caption) => caption.key === key);
  }

  #isInPlace(entry: Entry): boolean {
    const hasSubject = this.#suggestionFor(entry) !== undefined;
    const isOldEnd = entry.isBorrowed && entry.key.startsWith(END) && !hasSubject;
    // If several actions share a moment, a caption needs only its own.
    const hasPast = entry.past.every(
      (action, index) =>
        isSame(action, this.#actions[index]) || (hasSubject && action.at_us === entry.at_us),
    );
    // An action at the caption's own moment was made after the caption was written.
    const nextUs = this.#actions[entry.past.length]?.at_us ?? Infinity;
    return !isOldEnd && hasPast && nextUs >= entry.at_us;
  }

  /** A given caption keeps its own times. Any other takes those of its suggestion, which follow the run. */
  #rowOf(row: Row): Row {
    const { key, at_us, text, isRemoved } = row;
    const suggestion = this.#suggestionFor(row);
    const times = row.given || row.restUs !== undefined ? row : (suggestion ?? { key, at_us });
    return { ...times, text, isRemoved, suggestion: suggestion?.text };
  }

  /** Keeps an action that was made at a caption's moment out of that caption's picture. */
  #beforeLaterAction(row: Row): Row {
    const past = this.#entries.find((it) => it.key === row.key && this.#isInPlace(it))?.past;
    const isFollowed = past && this.#actions[past.length]?.at_us === row.at_us;
    const canEndEarlier = row.suggestion === undefined && row.at_us > (past?.at(-1)?.at_us ?? 0);
    return isFollowed && canEndEarlier ? { ...row, at_us: row.at_us - 1 } : row;
  }

  #entryFor({ key, at_us, text, isRemoved }: Row): Entry {
    let entry = this.#entries.find((it) => it.key === key && this.#isInPlace(it));
    if (!entry) {
      entry = { key, at_us, text, isRemoved, isBorrowed: true, past: until(this.#actions, at_us) };
      this.#entries.push(entry);
    }
    return entry;
  }

  /** Gives each step the suggestion that it was written for, if there is one. */
  #entriesOf({ steps, actions, lesson, isNarrated }: Given): Entry[] {
    const changeUs = this.#changeUs;
    const free = new Set(this.#suggested.filter(({ at_us }) => at_us < changeUs));
    return steps.map((given, index) => {
      const { step, endUs, restUs, arrival } = given;
      const previousUs = steps[index - 1]?.endUs ?? 0;
      const beginUs = Math.max(previousUs, step.from_us ?? 0);
      const isEnd = ({ key }: Caption) => key.startsWith(END);
      const beginsStep = ({ from_us = Infinity, at_us }: Caption) =>
        Math.max(from_us, previousUs) === beginUs && at_us >= previousUs && at_us <= endUs;
      const subject =
        (lesson && !isNarrated && !step.on ? [...free].find(beginsStep) : undefined) ??
        [...free].find((it) => (isEnd(it) ? it.text === step.say : it.at_us === endUs));
      if (subject) {
        free.delete(subject);
      }
      const at_us = subject && !isEnd(subject) ? subject.at_us : endUs;
      return {
        key: subject?.key ?? `given ${index}`,
        at_us,
        ...((lesson || isNarrated) && { given }),
        ...(restUs !== undefined && { restUs }),
        ...(arrival && { arrival }),
        ...(step.from_us !== undefined && { from_us: step.from_us }),
        text: step.say ?? "",
        isRemoved: false,
        isBorrowed: !lesson || (subject !== undefined && isEnd(subject)),
        past: until(actions, at_us),
      };
    });
  }
}

/** Returns the time of the first action that only one of the lists has, or infinity if they are equal. */
export function firstDifferenceUs(
  one: readonly Intervention[],
  other: readonly Intervention[],
): number {
  const differing = one.findIndex((action, index) => !isSame(action, other[index]));
  const index = differing < 0 ? one.length : differing;
  return Math.min(one[index]?.at_us ?? Infinity, other[index]?.at_us ?? Infinity);
}

function isSame(one: Intervention, other: Intervention | undefined): boolean {
  return one.at_us === other?.at_us && JSON.stringify(one) === JSON.stringify(other);
}

function until(actions: readonly Intervention[], us: number): Intervention[] {
  return actions.filter(({ at_us }) => at_us <= us);
}
