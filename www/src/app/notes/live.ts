/** Replaces a built figure by its tag when the reader needs a cluster, and fetches the script for that. */
import { forHistory } from "../../base/loading/address.js";
import { focusRegion } from "../../cluster/ui/focus.js";
import { attributesIn } from "../../features/authoring/first-line.js";
import { followLinks } from "../../features/authoring/logs/links.js";
import type { RaftStory } from "../../features/authoring/story/raft-story.js";
import { addressOf, defineTag } from "./live-script.js";
import type { BuiltStory } from "./story.js";

export function offerLiveTag(
  figure: HTMLElement,
  story: BuiltStory | undefined,
  signal: AbortSignal,
): void {
  const { tag = "", text = "" } = figure.dataset;
  const script = figure.querySelector<HTMLAnchorElement>(".raft-script");
  const address = script ? addressOf(script) : undefined;
  const goLive = async () => {
    figure.setAttribute("aria-busy", "true");
    figure.querySelector("[role=alert]")?.remove();
    try {
      await defineTag(tag, address, figure.lang);
      return "live" in figure.dataset ? undefined : replace(figure, tag, text);
    } catch {
      reportFailure(figure);
      return undefined;
    } finally {
      figure.removeAttribute("aria-busy");
    }
  };
  const press = async (act: (live: RaftStory) => unknown) => {
    const element = await goLive();
    if (element) {
      focusRegion(element);
    }
    if (element && story) {
      const live = element as RaftStory;
      live.step = story.number;
      await live.ready;
      act(live);
    }
  };
  const offer = () => {
    figure.dataset.offersTag = "";
    const takeOver = () => press((live) => live.takeOver());
    const mend = () => press((live) => live.player?.switchRules());
    figure.querySelector("[data-do=live]")?.addEventListener("click", takeOver, { signal });
    figure.querySelector("[data-do=mend]")?.addEventListener("click", mend, { signal });
    if (!story) {
      followLinks(figure, signal, async (_, link) => {
        if (link) {
          // The table reads the address once it has loaded.
          history.replaceState(history.state, "", forHistory((link as HTMLAnchorElement).href));
        }
        await goLive();
      });
    }
  };
  if (address) {
    offer();
  } else {
    // The page may load one of our scripts for its own tags.
    void customElements.whenDefined(tag).then(offer);
  }
}

/** The figure keeps its other children, because a framework may own them. */
function replace(figure: HTMLElement, tag: string, text: string): HTMLElement {
  const element = Object.assign(document.createElement(tag), { textContent: text });
  for (const [name, value] of attributesIn(text)) {
    element.setAttribute(name, value);
  }
  // The whole build may show its answers.
  if (figure.dataset.answers) {
    element.setAttribute("answers", "");
    element.removeAttribute("quiz");
  }
  // An id from the fence is not in the text.
  if (figure.id) {
    element.id = figure.id;
  }
  figure.removeAttribute("id");
  figure.dataset.live = "";
  // On a slide, the tag brings its own fragments.
  if (figure.nextElementSibling?.matches(".raft-steps")) {
    figure.nextElementSibling.remove();
  }
  return figure.appendChild(element);
}

function reportFailure(figure: HTMLElement): void {
  const message = figure.querySelector("[role=alert]") ?? document.createElement("div");
  message.setAttribute("role", "alert");
  message.className = "raft-words raft-bad";
  message.textContent = figure.dataset.failed ?? "";
  figure.querySelector(".raft-box")?.append(message);
}
