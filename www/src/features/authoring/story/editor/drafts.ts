/** The author's texts, newest first, which the browser keeps at every change. */
import { stored } from "../../../../cluster/ui/storage.js";

const KEY = "raftarium.story-drafts";

export class Drafts {
  /** The list, while the browser's storage is full or denied. */
  #unkept: string[] | undefined;

  get areKept(): boolean {
    return this.#unkept === undefined;
  }

  /** Reads the list afresh, because another tab may have changed it. */
  get all(): string[] {
    const kept: unknown =
      this.#unkept ?? stored((storage) => JSON.parse(storage.getItem(KEY) ?? "[]"));
    return Array.isArray(kept) ? kept.filter((text) => typeof text === "string") : [];
  }

  /** Records an edit. If `before` is no draft, such as an example, a new one begins. An empty draft is deleted. */
  change(before: string, after: string): void {
    const { all } = this;
    const edited = all.indexOf(before);
    this.#unkept = [after, ...all.filter((_, at) => at !== edited)].filter((text) => text.trim());
    stored((storage) => {
      storage.setItem(KEY, JSON.stringify(this.#unkept));
      this.#unkept = undefined;
    });
  }
}
