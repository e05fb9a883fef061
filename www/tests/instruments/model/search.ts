/** The tab “Search” in Node, with the page's own state, jobs and templates. */
import { registerHooks } from "node:module";
import { mock } from "node:test";
import { type Laboratory, test as withLab } from "../../laboratory/model.js";
import { listenersIn, textIn, textsIn } from "../../rendered.js";

registerHooks({
  resolve(specifier, context, next) {
    const isWorker =
      context.parentURL?.includes("/src/features/lab/") && specifier.endsWith("/lab-worker.js");
    return next(isWorker ? new URL("lab-worker.ts", import.meta.url).href : specifier, context);
  },
});
const { huntOf, RaftSearch } = await import("../../../src/features/lab/search/raft-search.js");

export class SearchTab {
  readonly #lab: Laboratory;

  constructor(lab: Laboratory) {
    this.#lab = lab;
    // No search ends for lack of time.
    this.hunt.choose({ searchS: 600 });
  }

  get hunt() {
    return huntOf(this.#lab.controller);
  }

  get text(): string {
    return textIn(this.#lab.render(RaftSearch));
  }

  get verdicts(): string[] {
    return this.texts(".verdict");
  }

  texts(selector: string): string[] {
    return textsIn(this.#lab.render(RaftSearch), selector);
  }

  /** Waits until no job runs, and draws the moment to which the tab has led. */
  async settle(): Promise<void> {
    const { hunt } = this;
    const jobs = () => [hunt.certainty, ...Object.values(hunt.searches).flat()];
    do {
      await new Promise(setImmediate);
    } while (jobs().some((job) => job?.state === "running"));
    this.#lab.awaitSeek();
  }

  /** Presses the last button with this text. */
  press(text: string): void {
    const template = this.#lab.render(RaftSearch);
    // Both lists have the same order. Only a form's submit button, which is its last, has no listener.
    const listeners = listenersIn(template).filter(({ tag }) => tag.startsWith("<button"));
    const labels = textsIn(template, "button");
    const button = listeners[labels.lastIndexOf(text)];
    if (!button) {
      throw new Error(`The tab has no button “${text}” among ${labels.join(", ")}.`);
    }
    button.call({ composedPath: () => [] });
  }
}

export const test = withLab.extend<{ search: SearchTab }>({
  search: async ({ lab }, use) => {
    // Each search draws a fresh seed. Fix it, so that the tests are deterministic.
    const random = mock.method(crypto, "getRandomValues", (array: Uint8Array) => array.fill(1));
    await use(new SearchTab(lab));
    random.mock.restore();
  },
});
