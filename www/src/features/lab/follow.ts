/**
 * Keeps an instrument supplied with reports (client answers, time series or property checks) about
 * the shown branch. A worker computes the reports by replaying that branch (`src/extras/instruments/follow.rs`),
 * and runs only while the instrument is visible.
 */
import type { ReactiveController } from "lit";
import words from "../../../../src/text/en/watch.json" with { type: "json" };
import type { Moment, PropertyReport } from "../../../pkg/raftarium.js";
import { isAbort } from "../../base/jobs/job-worker.js";
import { say } from "../../base/text/say.js";
import { errorText } from "../../base/wasm/errors.js";
import type { Part } from "../../cluster/ui/part.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { labWorker } from "./lab-worker.js";
import type { Answers, Series } from "./watch/reports.js";

/** The report type of each observer, by the name of its method in the core's `Followers`. */
export interface Reports {
  answers: Answers;
  series: Series;
  standings: PropertyReport[];
}

interface Followed<Report> {
  readonly done: boolean;
  readonly at: Moment;
  readonly report?: Report | null;
}

/**
 * The maximum pause after a report. The worker pauses for as long as it has worked, to leave CPU
 * time to the page.
 */
const REST_MS_MAX = 400;

export class Follow<Name extends keyof Reports> implements ReactiveController {
  /** The latest report on the running world. */
  report: Reports[Name] | undefined;
  /** The reason why the report is late or missing, or an empty string. */
  status = "";

  readonly #part: Part;
  readonly #name: Name;
  readonly #worker = labWorker();
  /**
   * Starts the worker when the part is shown, and stops it when the part is hidden and so has no
   * layout box.
   */
  readonly #sizes = new ResizeObserver(() =>
    this.#part.getClientRects().length > 0 ? this.#start() : this.#stop(),
  );
  #leave: (() => void) | undefined;
  #run: RunningWorld | undefined;
  /** The branch and the moments last sent to the worker, as strings for comparison. */
  #known: { branch?: string; moments?: string } = {};
  /** The branch and the moment of the report. */
  #reported: { id: number; events: number } | undefined;
  #isBusy = false;
  #hasFailed = false;

  constructor(part: Part, name: Name) {
    this.#part = part;
    this.#name = name;
    part.addController(this);
  }

  hostConnected(): void {
    this.#sizes.observe(this.#part);
  }

  hostDisconnected(): void {
    this.#sizes.disconnect();
    this.#stop();
  }

  #start(): void {
    // The state may change during a call into the core, so query the core only after that call.
    const stateChanged = () => queueMicrotask(() => this.#catchUp());
    this.#leave ??= this.#part.controller.observe({ stateChanged });
    stateChanged();
  }

  #stop(): void {
    this.#leave?.();
    this.#leave = undefined;
    this.#forget();
  }

  #forget(): void {
    this.#worker.stop();
    this.#known = {};
    this.#hasFailed = false;
  }

  /**
   * Brings the worker up to date. Only one request is in flight at a time, so that none pile up for
   * a slow worker.
   */
  async #catchUp(): Promise<void> {
    const { run } = this.#part.controller;
    if (run !== this.#run) {
      this.#run = run;
      this.#forget();
      this.#show(undefined, "");
    }
    const next = this.#leave && !this.#isBusy && !this.#hasFailed && this.#nextRequest();
    if (!next) {
      return;
    }
    const { id, isFirst, request } = next;
    const isOfBranch = this.#reported?.id === id;
    // On a new worker's first request, hide the old report unless it is for the shown branch and
    // moment. The worker needs time to start, and the run may have changed while the part was
    // hidden.
    if (isFirst && !(isOfBranch && this.#reported?.events === request.shown.events)) {
      this.#show(undefined, "");
    }
    this.#isBusy = true;
    try {
      const beganMs = performance.now();
      const answer = await this.#worker
        .run("follow", {
          name: this.#name,
          json: JSON.stringify(request),
        })
        .finally(this.#part.controller.platform.resumeLanguage);
      const { done, at, report }: Followed<Reports[Name]> =
        typeof answer === "string" ? JSON.parse(answer) : answer;
      if (done) {
        this.#reported = { id, events: request.shown.events };
        this.#show(report ?? this.report, "");
        const restMs = Math.min(REST_MS_MAX, performance.now() - beganMs);
        await new Promise((resolve) => setTimeout(resolve, restMs));
      } else {
        this.#known.moments = "";
        const percent = Math.floor((100 * at.events) / Math.max(at.events, request.end.events));
        this.#show(isOfBranch ? this.report : undefined, say(words.catching_up, { percent }));
      }
    } catch (error) {
      if (!isAbort(error)) {
        this.#hasFailed = true;
        this.#show(undefined, say(words.failed, { error: errorText(error) }));
      }
    }
    this.#isBusy = false;
    void this.#catchUp();
  }

  /**
   * Returns the next request for the worker, or a falsy value if it is up to date. No request is
   * made during a seek.
   */
  #nextRequest() {
    if (this.#part.controller.state.seeking) {
      return undefined;
    }
    return this.#run?.look((world) => {
      const { shown: id, now, branches } = world.branches();
      // A replay shows an earlier moment of the same branch.
      const shown = this.#part.controller.state.shown.run?.now ?? now;
      const { end = shown, interventions } = branches.find((it) => it.id === id) ?? {};
      const before = this.#known;
      this.#known = { branch: `${id} ${interventions}`, moments: JSON.stringify([shown, end]) };
      const recording = before.branch === this.#known.branch ? null : world.recording();
      const isNew = recording || before.moments !== this.#known.moments;
      return isNew && { id, isFirst: !before.branch, request: { recording, shown, end } };
    });
  }

  #show(report: Reports[Name] | undefined, status: string): void {
    this.report = report;
    this.status = status;
    this.#part.requestUpdate();
  }
}
