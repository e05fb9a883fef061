/**
 * A small classic script that runs before the first picture (the pre-rendered HTML of the first
 * screen) is parsed. It decides whether to show the opening or a placeholder, lets the visitor crash
 * the computer, and detects if the page's main script fails to run or the browser is too old for it.
 */

import words from "../../../../../src/text/en/browsers.json" with { type: "json" };
import { isTooOld } from "../../../cluster/ui/browser.js";
import { isFirstVisit, markSection, opensFirstStep, sectionOf } from "../../route.js";
import { storedChoice } from "../choices.js";
import { keepAddressAcrossReload } from "./reload.js";
import { startLanguage } from "./site-language.js";

const { classList } = document.body;

function followAddress(): void {
  markSection(sectionOf(location));
  classList.toggle("opens-other", !opensFirstStep(location));
}

/** Replaces the picture with the reason, because an old browser can't lay out the picture either. */
function showTooOld(): void {
  const reason = document.createElement("p");
  reason.className = "too-old";
  reason.setAttribute("role", "alert");
  reason.textContent = words.too_old;
  document.querySelector(".first-picture")?.replaceWith(reason);
}

/** Replaces the page with a link to the single file, because a browser loads neither modules nor our styles from a disk. */
function showSingleFile(): void {
  const link = document.createElement("a");
  link.textContent = "raftarium.html";
  link.href = `raftarium.html${location.search}${location.hash}`;
  const [before = "", after = ""] = words.from_disk.split("{file}");
  const reason = document.createElement("p");
  reason.setAttribute("role", "alert");
  reason.append(before, link, after);
  document.body.replaceChildren(reason);
}

keepAddressAcrossReload();
// The first picture must not flash in other colours.
document.documentElement.dataset.theme = storedChoice("theme") ?? "system";
classList.toggle("first-visit", isFirstVisit(location) || history.state?.isFirstVisit === true);
followAddress();
classList.add("starting");
if (!isTooOld()) {
  startLanguage();
}
// The links of the header work before the main script has arrived.
window.addEventListener("hashchange", followAddress);

document.addEventListener("click", ({ target }) => {
  // The task has a round mark, and so looks like a control until it is ticked.
  const controls = ".first-computer, .first-step:not(.tried) .first-task";
  const screen = target instanceof Element && target.closest(controls)?.closest(".first-step");
  if (screen) {
    screen.classList.toggle("crashed");
    screen.classList.add("tried");
  }
});

// By this event the main script has run, or has failed.
document.addEventListener("DOMContentLoaded", () => {
  if (isTooOld()) {
    showTooOld();
  } else if (customElements.get("raft-cluster")) {
    window.removeEventListener("hashchange", followAddress);
  } else if (location.protocol === "file:" && document.querySelector("script[type=module][src]")) {
    showSingleFile();
  } else {
    classList.remove("starting");
  }
});
