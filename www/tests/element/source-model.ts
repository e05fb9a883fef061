/** Draws random sequences of sources and calls, and predicts what the element does with them. */
import { generator } from "../wide.js";

export const PROPERTIES = ["scenario", "link", "src"] as const;
export type Property = (typeof PROPERTIES)[number];

/** A test is graded before it begins, and a lesson needs the guide. Neither takes its title from the command. */
const KINDS = ["run", "run", "test", "lesson"] as const;
export type Kind = (typeof KINDS)[number];

/** The facts about the sources that the model does not name itself. */
export interface Known {
  defaultTitle: string;
  testTitle: string;
  lesson: { title: string; seed: number };
}

export type Command =
  | { do: "set"; property: Property; kind: Kind; title: string; isGood: boolean }
  | { do: "clear"; property: Property; value: "" | null | undefined }
  | { do: "seed"; seed: number }
  | { do: "put" | "apply" | "attempt"; key: string }
  | { do: "step" }
  | { do: "goTo"; events: number };

/** The facts that a script can observe. */
export interface Outcome {
  /** The run in the element, with the key of each of its requests, in order. */
  run: { title: string; seed: number; events: number; keys: string[] } | undefined;
  /** The number of `raft-ready` events. */
  runs: number;
  /** The number of `raft-error` events for a source. */
  failures: number;
  /** The keys of the rejected puts, sorted. */
  rejected: string[];
  /** The number of actions, steps and seeks that were refused. */
  refused: number;
}

/** The commands of one task of a script. */
export interface Batch {
  commands: Command[];
  /** True if all downloads end after the commands. */
  endsDownloads: boolean;
  expected: Outcome;
}

interface Run {
  title: string;
  isGood: boolean;
  isFile: boolean;
  /** A lesson opens with its own seed. */
  seed?: number;
  calls: Command[];
}

/** The script gives each new element this seed. */
export const FIRST_SEED = 1;

export class Model {
  readonly #draw: (limit: number) => number;
  readonly #known: Known;
  #names = 0;
  #seed = FIRST_SEED;
  #property: Property | undefined;
  #shown: (Run & { seed: number }) | undefined;
  #wanted: Run | undefined;
  readonly #counts = { runs: 0, failures: 0, refused: 0 };
  readonly #rejected: string[] = [];

  constructor(seed: number, known: Known) {
    this.#draw = generator(Math.imul(seed, 2_654_435_769));
    this.#known = known;
    this.#want(known.defaultTitle);
  }

  nextBatch(): Batch {
    const commands = Array.from({ length: 1 + this.#draw(6) }, () => this.#follow(this.#command()));
    const endsDownloads = this.#draw(2) === 0;
    if (this.#wanted && (endsDownloads || !this.#wanted.isFile)) {
      this.#open(this.#wanted);
    }
    const shown = this.#shown;
    const run = shown && {
      title: shown.title,
      seed: shown.seed,
      events: eventsAfter(shown.calls),
      keys: shown.calls.flatMap((call) => ("key" in call ? call.key : [])),
    };
    const expected = { ...this.#counts, run, rejected: this.#rejected.toSorted() };
    return { commands, endsDownloads, expected };
  }

  #command(): Command {
    const pick = <T>(all: readonly T[]) => all[this.#draw(all.length)] as T;
    const name = `n${++this.#names}`;
    const property = pick(PROPERTIES);
    // A link can't hold a test file, and a file can't hold a lesson's name.
    const kind = pick(
      KINDS.filter((kind) => kind !== { link: "test", src: "lesson", scenario: "" }[property]),
    );
    const set: Command = { do: "set", property, kind, title: name, isGood: this.#draw(3) > 0 };
    const events = eventsAfter((this.#wanted ?? this.#shown)?.calls ?? []);
    return pick<Command>([
      set,
      set,
      { do: "clear", property, value: pick(["", null, undefined] as const) },
      { do: "seed", seed: this.#names },
      { do: "put", key: name },
      { do: "apply", key: name },
      { do: "attempt", key: name },
      { do: "step" },
      { do: "goTo", events: events + 2 },
    ]);
  }

  #follow(command: Command): Command {
    if (command.do === "set") {
      this.#property = command.property;
      const { testTitle, lesson } = this.#known;
      const { title, ...own } = { run: command, test: { title: testTitle }, lesson }[command.kind];
      const run = this.#want(title, command.isGood, command.property === "src");
      if ("seed" in own) {
        run.seed = own.seed;
      }
    } else if (command.do === "clear") {
      if (command.property === this.#property) {
        this.#property = undefined;
        this.#want(this.#known.defaultTitle);
      }
    } else if (command.do === "seed") {
      this.#seed = command.seed;
      if (this.#shown && !this.#wanted) {
        this.#want(this.#shown.title);
      }
    } else {
      const run = this.#wanted ?? this.#shown;
      if (run && !(command.do === "attempt" && this.#wanted)) {
        run.calls.push(command);
      } else {
        this.#reject([command]);
      }
    }
    return command;
  }

  #want(title: string, isGood = true, isFile = false): Run {
    this.#reject(this.#wanted?.calls ?? []);
    this.#wanted = { title, isGood, isFile, calls: [] };
    return this.#wanted;
  }

  #open(run: Run): void {
    this.#wanted = undefined;
    if (run.isGood) {
      // Time is paused, so no put of the old run has its answer.
      this.#reject(this.#shown?.calls.filter((call) => call.do === "put") ?? []);
      this.#shown = { seed: this.#seed, ...run };
      this.#counts.runs += 1;
    } else {
      this.#reject(run.calls);
      this.#counts.failures += 1;
    }
  }

  #reject(calls: readonly Command[]): void {
    for (const call of calls) {
      if (call.do === "put") {
        this.#rejected.push(call.key);
      } else {
        this.#counts.refused += 1;
      }
    }
  }
}

/** A request and a step each count as one event. */
function eventsAfter(calls: readonly Command[]): number {
  return calls.reduce((events, call) => (call.do === "goTo" ? call.events : events + 1), 0);
}
