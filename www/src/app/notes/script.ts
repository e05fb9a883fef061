/**
 * The entry point of the script that built pages carry inside them. It needs no wasm and has no words:
 * `src/extras/figures/blocks` writes everything that a reader sees.
 */
import { PageScheme } from "../../cluster/ui/page-scheme.js";
import { whenHydrated } from "../embed/hydration.js";
import { joinDeck, printInReveal } from "./deck.js";
import { offerLiveTag } from "./live.js";
import { followLoaders } from "./live-script.js";
import { BuiltStory } from "./story.js";

/** A page has several copies of this script if it joins chapters, as for printing, or if a router loads them. */
const STARTED = Symbol.for("raftarium.notes");

const started = new Map<HTMLElement, AbortController>();

if (!(STARTED in window)) {
  Object.assign(window, { [STARTED]: true });
  whenHydrated(() => {
    new MutationObserver(update).observe(document, { childList: true, subtree: true });
    update();
  });
}

function update(): void {
  followLoaders();
  for (const [figure, life] of started) {
    if (!figure.isConnected) {
      started.delete(figure);
      life.abort();
    }
  }
  for (const figure of document.querySelectorAll<HTMLElement>(".raft-figure")) {
    if (!started.has(figure)) {
      const life = new AbortController();
      started.set(figure, life);
      start(figure, life.signal);
    }
  }
  printInReveal();
}

function start(figure: HTMLElement, signal: AbortSignal): void {
  const scheme = new PageScheme(figure, (name) => {
    figure.dataset.raftScheme = name;
  });
  scheme.follow();
  signal.addEventListener("abort", () => scheme.leave());
  figure.dataset.started = "";
  const screen = figure.querySelector<HTMLElement>(".raft-screen");
  const story = screen ? new BuiltStory(screen, signal) : undefined;
  joinDeck(figure, story);
  offerLiveTag(figure, story, signal);
}
