/**
 * The user's drafts, which are saved in the browser at every change. Examples, links and files are
 * never overwritten, and never overwrite a draft. They are copied into a new draft with an unused
 * name: a file when it is opened, and an example or a link at the first edit.
 */

import { STAGES, type Stage, stageNamed } from "../../../../base/text/stage-names.js";
import { stored } from "../../../../cluster/ui/storage.js";
import { faultsIn, type Settings } from "../../judge/protocol.js";

const DRAFT = "raftarium.draft.";
const LAST = "raftarium.last-draft";
const LAST_IN_STAGE = "raftarium.last-stage-draft";

export interface Draft {
  readonly name: string;
  readonly code: string;
  /** The example that the draft began as. That example's hints are still offered. */
  readonly example?: string | undefined;
  /** The kinds of faults that the code is run with. */
  readonly faults: Settings["faults"];
  /** The stage of the programming exercise that the code is tested against, if any. */
  readonly stage?: Stage | undefined;
}

export class Drafts {
  /** The drafts that could not be saved because the browser's storage is full or denied. */
  readonly #unkept = new Map<string, Draft>();
  /**
   * An in-memory copy of the name of the draft last used in a stage, in case the browser denies
   * storage.
   */
  #lastInStage: string | undefined;

  get areKept(): boolean {
    return this.#unkept.size === 0;
  }

  get names(): string[] {
    const keys = stored(Object.keys) ?? [];
    const kept = keys.filter((key) => key.startsWith(DRAFT)).map((key) => key.slice(DRAFT.length));
    return [...new Set([...kept, ...this.#unkept.keys()])].sort();
  }

  /** The draft that was worked on last. */
  get last(): Draft | undefined {
    return this.get(stored((storage) => storage.getItem(LAST)) ?? "") ?? this.lastInStage;
  }

  /** The draft that was last worked on in any stage of the programming exercise. If that was deleted, the furthest one. */
  get lastInStage(): Draft | undefined {
    const name = this.#lastInStage ?? stored((storage) => storage.getItem(LAST_IN_STAGE));
    return name ? (this.get(name) ?? this.#furthest()) : undefined;
  }

  get(name: string): Draft | undefined {
    const kept = stored((storage) => JSON.parse(storage.getItem(DRAFT + name) ?? ""));
    const isDraft = typeof kept?.code === "string";
    return (
      this.#unkept.get(name) ??
      (isDraft
        ? { ...kept, name, faults: faultsIn(kept.faults), stage: stageNamed(kept.stage) }
        : undefined)
    );
  }

  freeName(wanted: string): string {
    const { names } = this;
    let name = wanted;
    for (let number = 2; names.includes(name); number++) {
      name = `${wanted} ${number}`;
    }
    return name;
  }

  keep(draft: Draft): void {
    const { name, ...rest } = draft;
    this.#unkept.set(name, draft);
    stored((storage) => {
      storage.setItem(DRAFT + name, JSON.stringify(rest));
      this.#unkept.delete(name);
      storage.setItem(LAST, name);
    });
    if (draft.stage) {
      this.#lastInStage = name;
      stored((storage) => storage.setItem(LAST_IN_STAGE, name));
    }
  }

  remove(name: string): void {
    this.#unkept.delete(name);
    stored((storage) => storage.removeItem(DRAFT + name));
  }

  #furthest(): Draft | undefined {
    const drafts = this.names.flatMap((name) => this.get(name) ?? []);
    return STAGES.flatMap((stage) => drafts.find((draft) => draft.stage === stage) ?? []).at(-1);
  }
}
