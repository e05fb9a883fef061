/** Shortens the account of a client's search for a leader that the reader can already see. */
import type { RequestView, View } from "../../../pkg/raftarium.js";
import type { RequestStep } from "./facts.js";

/** The search gets this many sentences, however many attempts it needs. */
const SENTENCES_MAX = 2;

export class LeaderSearch {
  /** True until the request is sent to the leader, or the cluster has none. */
  isUnderWay = true;
  #sentences = 0;
  /** The replica whose redirect to the leader has had no sentence. */
  #via: number | undefined;

  observe({ asked }: RequestView, { leader }: View): void {
    this.isUnderWay &&= leader !== undefined && asked !== leader;
  }

  /** Returns the steps to report in place of a new step. */
  shorten(step: RequestStep, { replicas, leader }: View): RequestStep[] {
    const via = this.#via;
    this.#via = undefined;
    if (!this.isUnderWay) {
      return step.kind === "request" && step.leads && via
        ? [{ kind: "to_leader_via", replica: step.replica, via }]
        : [step];
    }
    // With a lease or a bug, a deposed leader serves reads.
    if (step.kind === "answer") {
      return [step];
    }
    if (!["request", "redirect", "retry", "tries_others", "lost"].includes(step.kind)) {
      return [];
    }
    this.#sentences += 1;
    if (this.#sentences > SENTENCES_MAX) {
      this.#via = step.kind === "redirect" && step.leader === leader ? step.replica : undefined;
      return [];
    }
    const target = step.kind === "request" ? replicas[step.replica - 1] : undefined;
    if (target && target.status !== "running") {
      return [{ kind: "to_down", replica: target.id, isFrozen: target.status === "paused" }];
    }
    return [target?.role === "leader" ? { kind: "to_deposed", replica: target.id } : step];
  }
}
