/**
 * A learner's progress: solved tasks, completed lessons, the steps at which lessons were left, and the exam.
 * It can be saved as a file or a link. Only Raftarium's own page also keeps it in the browser.
 */
import type { Place } from "../guide-state.js";
import { destinationIn, EXAM, pageIn, pageText, placeText, type Stop } from "./course.js";
import { type Answers, ExamRecord, type SavedAnswers } from "./exam-record.js";

export type { Answers };
/**
 * A sitting of the exam: before the lessons, when the answers are not revealed, or after the
 * lessons.
 */
export type Sitting = "before" | "after";

/** The content of a progress file. */
export interface Saved {
  /** The solved parts. "3.2" is the second part of the third lesson. */
  readonly solved: readonly string[];
  readonly before: SavedAnswers;
  readonly after: SavedAnswers;
  /** The answers of unfinished retakes. */
  readonly retakes?: Partial<Record<Sitting, SavedAnswers>>;
  /** The numbers of the completed lessons. If this is missing, `COMPLETING_PARTS` decides. */
  readonly done?: readonly number[];
  /**
   * The address of the step or the quiz at which the learner left each lesson. The most recently visited lesson
   * is last.
   */
  readonly stops?: readonly string[];
}

/**
 * For each lesson, the number of the part that marks the lesson as completed once it is solved.
 * Only used for saved progress that has no `done` field.
 */
const COMPLETING_PARTS = [7, 7, 7, 7, 7, 6, 7, 6, 7, 6];
const SITTINGS = ["before", "after"] as const;
/**
 * The part index that marks a lesson as up next but not begun. No lesson has such a part, so the
 * lesson opens at its start.
 */
const NOT_BEGUN = -1;

/** True if a stop comes after another stop of the same lesson. */
type IsFurther = (stop: Stop, other: Stop) => boolean;

/** Reads a progress file. Returns `undefined` for any other text. */
export function savedIn(text: string): Saved | undefined {
  try {
    const saved = JSON.parse(text) as Saved;
    const lists = [saved.solved, saved.before, saved.after, saved.done ?? [], saved.stops ?? []];
    return lists.every(Array.isArray) ? saved : undefined;
  } catch {
    return undefined;
  }
}

/** Matches a `Progress.code`. */
export const CODE =
  /progress_([\da-z.]*)_([-01]*)_([-01]*)(?:_b([-01]*))?(?:_a([-01]*))?(?:_d([\da-z]+))?(?:_s([-.\da-z]*[\da-z]))?/;

/** Reads the progress in an address, as `Progress.code` writes it. */
export function savedAt(address: string): Saved | undefined {
  const [, masks, before = "", after = "", retakeBefore, retakeAfter, done, stops] =
    CODE.exec(address) ?? [];
  if (masks === undefined) {
    return undefined;
  }
  const answers = (text: string) => [...text].map((sign) => (sign === "-" ? null : sign === "1"));
  return {
    solved: masks
      .split(".")
      .flatMap((mask, chapter) => numbersIn(mask).map((part) => `${chapter + 1}.${part}`)),
    before: answers(before),
    after: answers(after),
    retakes: {
      ...(retakeBefore === undefined ? {} : { before: answers(retakeBefore) }),
      ...(retakeAfter === undefined ? {} : { after: answers(retakeAfter) }),
    },
    ...(done === undefined ? {} : { done: numbersIn(done) }),
    stops: stops?.split("-").map((stop) => `lesson-${stop}`) ?? [],
  };
}

export function quizStop(chapter: number): Stop {
  return { place: { chapter, part: NOT_BEGUN }, step: 0, isAtQuiz: true };
}

function stopText({ place, step, isAtQuiz }: Stop): string {
  return isAtQuiz ? pageText({ kind: "quiz", chapter: place.chapter }) : placeText(place, step);
}

/** Reads an address that `stopText` has written. */
function stopAtAddress(text: string): Stop | undefined {
  const page = pageIn(text);
  if (page?.kind === "quiz") {
    return quizStop(page.chapter);
  }
  const { chapter = EXAM, part = NOT_BEGUN, step = 0 } = destinationIn(text) ?? {};
  return chapter >= 0 && chapter < EXAM ? { place: { chapter, part }, step } : undefined;
}

/** Writes a set of small numbers as bits, in base 36. */
function maskOf(numbers: Iterable<number>): string {
  return [...numbers].reduce((mask, number) => mask + 2 ** number, 0).toString(36);
}

function answersText(answers: Answers): string {
  return answers.map((right) => (right === undefined ? "-" : Number(right))).join("");
}

function numbersIn(mask: string): number[] {
  const bits = [...Number.parseInt(mask || "0", 36).toString(2)].reverse();
  return [...bits.keys()].filter((number) => bits[number] === "1");
}

function noExams(): Record<Sitting, ExamRecord> {
  return { before: new ExamRecord({ reveals: false }), after: new ExamRecord({ reveals: true }) };
}

export class Progress {
  #solved = new Set<string>();
  /** The numbers of the completed lessons, from 1. */
  #done = new Set<number>();
  #stops: readonly Stop[] = [];
  #exams = noExams();
  /** The key in `localStorage`, if the progress is kept there. */
  #key: string | undefined;
  #hasSkippedAnswers = false;
  #beforeAdding: string | undefined;

  /** Reads the progress from `localStorage`, and keeps it there from now on. */
  keepInBrowser(key: string): void {
    try {
      this.#take(savedIn(localStorage.getItem(key) ?? ""));
      this.#key = key;
    } catch {
      // The browser denies storage, so the progress lasts as long as the page.
      return;
    }
    // Without this, one tab would overwrite the progress made in another, or undo its “Forget”.
    window.addEventListener("storage", (event) => {
      if (event.key === key || event.key === null) {
        this.#clear();
        this.#take(savedIn(event.newValue ?? ""));
      }
    });
  }

  /** True if the progress is kept in the browser. */
  get isKept(): boolean {
    return this.#key !== undefined;
  }

  get isEmpty(): boolean {
    const { before, after } = this.#exams;
    const lessons = this.#solved.size + this.#done.size + this.#stops.length;
    return lessons + before.result.length + after.result.length === 0;
  }

  /** Erases all progress, in the browser's storage too. */
  forget(): void {
    this.#clear();
    this.#store();
  }

  // --- lessons ---

  has({ chapter, part }: Place): boolean {
    return this.#solved.has(`${chapter + 1}.${part + 1}`);
  }

  isDone(chapter: number): boolean {
    return this.#done.has(chapter + 1);
  }

  solve({ chapter, part }: Place, completesLesson = false): void {
    this.#solved.add(`${chapter + 1}.${part + 1}`);
    if (completesLesson) {
      this.#done.add(chapter + 1);
    }
    this.#store();
  }

  /**
   * The step at which the learner left each lesson, at most one per lesson. The most recently
   * visited lesson is last.
   */
  get stops(): readonly Stop[] {
    return this.#stops;
  }

  /** The stop to continue at: the latest one in a lesson that is not done, or at a quiz. */
  get currentStop(): Stop | undefined {
    return this.#stops.findLast((stop) => this.#isUnfinished(stop));
  }

  #isUnfinished({ place, isAtQuiz }: Stop): boolean {
    return isAtQuiz === true || !this.isDone(place.chapter);
  }

  stopAt(stop: Stop): void {
    this.#stops = [...this.#stopsOutside(stop.place.chapter), stop];
    this.#store();
  }

  /** Notes that the learner has reached the end of a lesson. The next lesson that is not done is up next. */
  leave(chapter: number): void {
    this.#stops = this.#stopsOutside(chapter);
    let next = chapter + 1;
    while (this.isDone(next)) {
      next += 1;
    }
    if (next < EXAM) {
      const begun = this.#stops.find(({ place }) => place.chapter === next);
      this.stopAt(begun ?? { place: { chapter: next, part: NOT_BEGUN }, step: 0 });
    } else {
      this.#store();
    }
  }

  #stopsOutside(chapter: number): Stop[] {
    return this.#stops.filter(({ place }) => place.chapter !== chapter);
  }

  // --- the exam ---

  /** Returns the answers that count. */
  answers(sitting: Sitting): Answers {
    return this.#exams[sitting].result;
  }

  exam(sitting: Sitting): Pick<ExamRecord, "retake" | "current" | "finalAnswer"> {
    return this.#exams[sitting];
  }

  beginRetake(sitting: Sitting): void {
    this.#exams[sitting].beginRetake();
    this.#store();
  }

  /** Records the answer to one of `count` questions. */
  answer(sitting: Sitting, question: number, isRight: boolean, count: number): void {
    this.#exams[sitting].answer(question, isRight, count);
    this.#hasSkippedAnswers = false;
    this.#store();
  }

  // --- files and links ---

  /** True if the last file or link had exam answers that were skipped to keep the learner's own. */
  get hasSkippedAnswers(): boolean {
    return this.#hasSkippedAnswers;
  }

  /** True if the latest change came from a file or a link. */
  get hasAdded(): boolean {
    return this.#beforeAdding !== undefined;
  }

  /** The content of a progress file. */
  get text(): string {
    const { before, after } = this.#exams;
    const hasRetake = before.retake ?? after.retake;
    // JSON writes a question without an answer as `null`.
    return JSON.stringify({
      solved: [...this.#solved].sort(),
      before: before.result,
      after: after.result,
      retakes: hasRetake && { before: before.retake, after: after.retake },
      done: [...this.#done].sort((a, b) => a - b),
      stops: this.#stops.map(stopText),
    });
  }

  /**
   * The progress, encoded as a short string for a link: the solved parts of each lesson, both
   * exams, their unfinished retakes, the completed lessons, and the stops.
   */
  get code(): string {
    const lessons: number[][] = [];
    for (const place of this.#solved) {
      const [lesson = 0, part = 0] = place.split(".").map(Number);
      lessons[lesson - 1] = [...(lessons[lesson - 1] ?? []), part];
    }
    const masks = Array.from(lessons, (parts) => maskOf(parts ?? [])).join(".");
    const results = SITTINGS.map((sitting) => answersText(this.answers(sitting)));
    const retakes = SITTINGS.flatMap((sitting) => {
      const { retake } = this.#exams[sitting];
      return retake ? `${sitting === "before" ? "b" : "a"}${answersText(retake)}` : [];
    });
    const exams = [...results, ...retakes];
    const stops = this.#stops.map((stop) => stopText(stop).replace("lesson-", "")).join("-");
    return `progress_${masks}_${exams.join("_")}_d${maskOf(this.#done)}${stops && `_s${stops}`}`;
  }

  /** Adds the progress in an address, as `read` adds that in a file. Returns false if the address has none. */
  readCode(code: string, isFurther?: IsFurther): boolean {
    return this.#add(savedAt(code), isFurther);
  }

  /**
   * Adds the progress in a file. Returns false if the text is not a progress file. Only a stop that
   * `isFurther` replaces the learner's own.
   */
  read(text: string, isFurther?: IsFurther): boolean {
    return this.#add(savedIn(text), isFurther);
  }

  /** Brings back an earlier `text`, and keeps what another tab has added since. */
  restore(text: string): void {
    this.#take(savedIn(text));
    this.#store();
  }

  /** Takes back the latest change, if it came from a file or a link. */
  undoAdding(): void {
    const text = this.#beforeAdding;
    if (text !== undefined) {
      this.#clear();
      this.restore(text);
    }
  }

  #add(saved: Saved | undefined, isFurther?: IsFurther): boolean {
    const before = this.text;
    this.#take(saved, isFurther);
    this.#store();
    this.#beforeAdding = this.text === before ? undefined : before;
    return saved !== undefined;
  }

  /** Merges saved progress into this one, and skips entries that make no sense. */
  #take(saved: Saved | undefined, isFurther: IsFurther = () => false): void {
    this.#hasSkippedAnswers = false;
    if (!saved) {
      return;
    }
    const allStops = (saved.stops ?? []).flatMap((text) => stopAtAddress(String(text)) ?? []);
    // An older file must not lead back to the quiz of a lesson that the learner has done since.
    const stops = allStops.filter(
      ({ place, isAtQuiz }) => !(isAtQuiz && this.isDone(place.chapter)),
    );
    for (const place of saved.solved) {
      if (typeof place === "string" && /^(?:[1-9]|10)\.[1-4]?\d$/.test(place)) {
        this.#solved.add(place);
      }
    }
    for (const [chapter, part] of COMPLETING_PARTS.entries()) {
      const lesson = chapter + 1;
      if (saved.done?.includes(lesson) ?? saved.solved.includes(`${lesson}.${part}`)) {
        this.#done.add(lesson);
        // A lesson that is done keeps its stop at the quiz until the learner has gone past that quiz.
        const isAtOwnQuiz = ({ place, isAtQuiz }: Stop) => isAtQuiz && place.chapter === chapter;
        if (!allStops.some(isAtOwnQuiz)) {
          this.#stops = this.#stops.filter((stop) => !isAtOwnQuiz(stop));
        }
      }
    }
    this.#takeStops(stops, isFurther);
    for (const sitting of SITTINGS) {
      if (!this.#exams[sitting].add(saved[sitting], saved.retakes?.[sitting])) {
        this.#hasSkippedAnswers = true;
      }
    }
  }

  /** Moves the learner on within each lesson, and to a later lesson, but never back. */
  #takeStops(stops: readonly Stop[], isFurther: IsFurther): void {
    const saved = new Map(stops.map((stop) => [stop.place.chapter, stop]));
    const own = this.#stops.map((stop) => {
      const other = saved.get(stop.place.chapter);
      return other && isFurther(other, stop) ? other : stop;
    });
    const ownChapters = own.map(({ place }) => place.chapter);
    const added = [...saved.values()].filter(({ place }) => !ownChapters.includes(place.chapter));
    this.#stops = [...added, ...own];

    const wanted = stops.findLast((stop) => this.#isUnfinished(stop))?.place.chapter;
    const stop = this.#stops.find(({ place }) => place.chapter === wanted);
    if (stop && stop.place.chapter > (this.currentStop?.place.chapter ?? -1)) {
      this.#stops = [...this.#stopsOutside(stop.place.chapter), stop];
    }
  }

  #clear(): void {
    this.#beforeAdding = undefined;
    this.#solved.clear();
    this.#done.clear();
    this.#stops = [];
    this.#exams = noExams();
    this.#hasSkippedAnswers = false;
  }

  #store(): void {
    this.#beforeAdding = undefined;
    if (this.#key === undefined) {
      return;
    }
    try {
      if (this.isEmpty) {
        localStorage.removeItem(this.#key);
      } else {
        localStorage.setItem(this.#key, this.text);
      }
    } catch {
      // The storage is full or denied. The page then says that the progress is not kept.
      this.#key = undefined;
    }
  }
}
