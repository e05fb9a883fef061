/**
 * The state of a cluster's searches and their results. It outlives the search tab, so the user can
 * switch tabs during a search. One job runs at a time, in one worker, which leaves a CPU core to
 * the page. This file uses no Lit.
 */

import words from "../../../../../src/text/en/search.json" with { type: "json" };
import type {
  CertaintyReport,
  FaultKind,
  Moment,
  Notice,
  Recording,
  SearchOrder,
  SearchReport,
  View,
} from "../../../../pkg/raftarium.js";
import { isAbort } from "../../../base/jobs/job-worker.js";
import { shownError } from "../../../base/text/failures.js";
import { replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { freshSeed } from "../../../base/wasm/load.js";
import type { Controller } from "../../../model/controller.js";
import type { SearchMode } from "../../../model/state/state.js";
import { labWorker } from "../lab-worker.js";
import { type Failure, failuresIn, NOTICES_MAX } from "./failures.js";
import { type Grafted, graft } from "./graft.js";
import { condition, goalOf, missingReplica, needsSameMembers, type Question } from "./questions.js";

export const faultNames = (): Record<FaultKind, string> => words.faults;
/**
 * The time limit of a follow-up search, in seconds. It is short because the user did not ask for
 * that search.
 */
const SEQUEL_S = 4;

/** The moment from which a search starts. */
interface Origin {
  readonly branch: number;
  readonly from: Moment;
  readonly recording: Recording;
  readonly view: View;
}

export interface Job<Report> {
  state: "running" | "done" | "stopped";
  /** The result, or else the latest progress. */
  report?: Report;
  error?: string | undefined;
}

export interface Search extends Job<SearchReport> {
  readonly origin: Origin;
  readonly question: Question | undefined;
  readonly request: SearchOrder & { ms_max: number };
  grafted?: Grafted;
}

export interface Certainty extends Job<CertaintyReport> {
  readonly branch: number;
  readonly failure: Failure;
  readonly keepActions: boolean;
  /**
   * The journal entries up to the failure. They label the moments at which the failure's
   * probability changes.
   */
  readonly notices: readonly Notice[];
}

const hunts = new WeakMap<Controller, Hunt>();

export function huntOf(controller: Controller): Hunt {
  const hunt = hunts.get(controller) ?? new Hunt(controller);
  hunts.set(controller, hunt);
  return hunt;
}

/**
 * Runs a cluster's searches and holds their results. Dispatches `change` whenever its state
 * changes.
 */
export class Hunt extends EventTarget {
  readonly controller: Controller;
  mode: SearchMode = "break";
  /**
   * True if the tab should take the focus, because the pressed button is outside the tab or has
   * been removed.
   */
  wantsFocus = false;
  choices = {
    // Disk faults are off by default, because Raft guarantees nothing if disks lose persisted data.
    faults: Object.keys(faultNames()).filter((kind) => kind !== "disks") as FaultKind[],
    faultsMax: 12,
    runS: 10,
    searchS: 20,
    futures: 100,
    keepActions: false,
    /** The question that the user is composing. */
    draft: { conditions: [condition("replica")], join: "all" } as Question,
  };
  /** The last search of each mode, followed by its follow-up search, if any. */
  searches: Partial<Record<SearchMode, Search[]>> = {};
  certainty: Certainty | undefined;

  readonly #worker = labWorker();
  #job: Job<unknown> | undefined;

  constructor(controller: Controller) {
    super();
    this.controller = controller;
    controller.observe({
      stateChanged: (before, after) => {
        if (before.run !== after.run || before.instruments !== after.instruments) {
          this.#abandon();
          this.searches = {};
          this.certainty = undefined;
          this.#changed();
        }
      },
    });
  }

  choose(change: Partial<Hunt["choices"]>): void {
    this.choices = { ...this.choices, ...change };
    this.#changed();
  }

  turnTo(mode: SearchMode, focus = true): void {
    this.mode = mode;
    this.wantsFocus = focus;
    this.controller.selection.showTab("search");
    this.#changed();
  }

  /**
   * Opens a mode from a button outside the tab, and clears its last result. The mode `break` starts
   * its search at once, and so does `certainty` if there is a failure to analyse.
   */
  open(mode: SearchMode): void {
    this.clear(mode);
    const latest = mode === "certainty" && this.failures()[0];
    if (latest) {
      void this.weigh(latest);
    } else if (mode === "break") {
      void this.ask(undefined);
    }
  }

  /** Returns the failures so far, the latest first. The find of “Can this happen?” counts while it is shown. */
  failures(): Failure[] {
    const found = this.searches.goal?.[0]?.grafted;
    const all = this.controller.run?.look(failuresIn) ?? [];
    return found && this.isAt(found.branch, found.failure.at) ? [found.failure, ...all] : all;
  }

  /** Clears a mode's result, and shows its form again. */
  clear(mode: SearchMode): void {
    this.#abandon();
    this.searches[mode] = [];
    if (mode === "certainty") {
      this.certainty = undefined;
    }
    this.turnTo(mode);
  }

  /** Stops the running job, and keeps its results so far. */
  stop(): void {
    if (this.#job?.state === "running") {
      this.#worker.stop();
    }
  }

  /** Searches for a question's goal, or for any broken property if there is no question. */
  async ask(question: Question | undefined): Promise<void> {
    this.controller.pause();
    const origin = this.#here();
    if (!origin) {
      return;
    }
    const search = this.#plan(origin, question, this.choices.searchS);
    const searches = [search];
    this.turnTo(question ? "goal" : "break");
    this.searches[this.mode] = searches;
    const missing = question && missingReplica(question, origin.view);
    if (missing !== undefined) {
      this.stop();
      search.state = "stopped";
      search.error = say(words.no_such_replica, { replica: replicaName(missing) });
      this.#changed();
      return;
    }
    await this.#search(search);
    if (this.#job !== search || !search.report?.find) {
      return;
    }
    // Jump to the result only if the user has not moved on in the meantime. Otherwise a button
    // leads to it.
    if (this.isAt(origin.branch, origin.from)) {
      this.show(search);
    }
    if (question?.sequel && search.state === "done") {
      const sequel = this.#plan(origin, question.sequel, Math.min(SEQUEL_S, this.choices.searchS));
      searches.push(sequel);
      await this.#search(sequel);
    }
  }

  /**
   * Repeats a search from the shown moment. If the search's result has been opened, first seeks
   * back to where the search began, unless the user has since enabled or disabled a flaw.
   */
  again({ question, origin, grafted }: Search): void {
    const hasSameRules = this.controller.frame?.view.flaws.join() === origin.view.flaws.join();
    if (grafted && hasSameRules) {
      this.goTo(origin.branch, origin.from, { atOnce: true });
    }
    void this.ask(question);
  }

  /**
   * Opens a search result at its end, or at one of its steps. Creates the result's branch if it
   * does not exist.
   */
  show(search: Search, step?: Moment): void {
    const { controller } = this;
    const { run } = controller;
    const find = search.report?.find;
    if (!run || !find) {
      return;
    }
    try {
      const { branches } = run.call("branches");
      if (!search.grafted || !branches.some(({ id }) => id === search.grafted?.branch)) {
        search.grafted = graft(run, search, find);
      }
      search.error = undefined;
      this.goTo(search.grafted.branch, step ?? find.at);
      if (!step) {
        controller.selection.inspect(undefined);
        controller.showAs(search.grafted.isAlarm ? "spacetime" : "ring");
      }
    } catch (error) {
      search.error = say(words.failed, { reason: shownError(error) });
      this.goTo(search.origin.branch, search.origin.from);
    }
    this.#changed();
  }

  /**
   * Starts the analysis that finds the moment from which a failure was certain, by running many
   * random continuations from earlier moments. The failure is on `branch`, or by default on the
   * shown branch.
   */
  async weigh(failure: Failure, branch?: number): Promise<void> {
    this.goTo(branch, failure.at, { atOnce: true });
    const here = this.#here();
    if (!here || here.branch !== (branch ?? here.branch)) {
      return;
    }
    const { futures, keepActions } = this.choices;
    const { text: _, ...what } = failure;
    const request = { recording: here.recording, ...what, futures, keep_actions: keepActions };
    const notices = this.controller.run?.look((world) => world.journal(NOTICES_MAX)) ?? [];
    this.certainty = { state: "running", branch: here.branch, failure, keepActions, notices };
    this.turnTo("certainty");
    await this.#work(this.certainty, (onProgress) =>
      this.#worker.run("certainty", request, onProgress),
    );
  }

  goTo(branch: number | undefined, moment: Moment, how?: { atOnce: boolean }): void {
    this.controller.closeFailure();
    this.controller.time.seek({ branch, to: { moment } }, how);
  }

  isAt(branch: number, { events }: Moment): boolean {
    const branches = this.controller.run?.look((world) => world.branches());
    return branches?.shown === branch && branches.now.events === events;
  }

  #here(): Origin | undefined {
    if (!this.controller.time.finishSeek()) {
      return undefined;
    }
    return this.controller.run?.look((world) => {
      const { shown, now } = world.branches();
      return { branch: shown, from: now, recording: world.recording(), view: world.view() };
    });
  }

  #plan(origin: Origin, question: Question | undefined, searchS: number): Search {
    const { faults, faultsMax, runS } = this.choices;
    const request = {
      recording: origin.recording,
      from: origin.from,
      ...(question && { goal: goalOf(question, origin.view) }),
      faults: faults.filter((kind) => kind !== "membership" || !needsSameMembers(question)),
      faults_max: faultsMax,
      for_us: runS * 1e6,
      seed: freshSeed(),
      ms_max: searchS * 1000,
    };
    return { state: "running", origin, question, request };
  }

  #search(search: Search): Promise<void> {
    return this.#work(search, (onProgress) =>
      this.#worker.run("search", search.request, onProgress),
    );
  }

  async #work<Report>(
    job: Job<Report>,
    run: (onProgress: (report: Report) => void) => Promise<Report>,
  ): Promise<void> {
    this.stop();
    this.#job = job;
    this.#changed();
    try {
      job.report = await run((report) => {
        job.report = report;
        this.#changed();
      }).finally(this.controller.platform.resumeLanguage);
      job.state = "done";
      // A worker frees its memory only when it terminates.
      this.#worker.stop();
    } catch (error) {
      job.state = "stopped";
      if (!isAbort(error)) {
        job.error = say(words.failed, { reason: shownError(error) });
      }
    }
    this.#changed();
  }

  /** Stops the running job, and does not open its results so far. */
  #abandon(): void {
    this.stop();
    this.#job = undefined;
  }

  #changed(): void {
    this.dispatchEvent(new Event("change"));
  }
}
