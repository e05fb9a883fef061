/**
 * The main script of Raftarium's own page. It passes the address to the cluster element, and
 * switches the page's section, the theme and the playback pace.
 */

import browsers from "../../../../src/text/en/browsers.json" with { type: "json" };
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { noteEntry } from "../../base/loading/entry.js";
import { loadingText } from "../../base/text/failures.js";
import { say } from "../../base/text/say.js";
import { CORE } from "../../base/wasm/load.js";
import { isTooOld } from "../../cluster/ui/browser.js";
import { onDrop } from "../../cluster/ui/files/drops.js";
import { catchLostFocus } from "../../cluster/ui/focus.js";
import { submitByScript } from "../../cluster/ui/forms.js";
import { shieldComposition } from "../../cluster/ui/keys.js";
import { keepToursInBrowser } from "../../cluster/ui/narrator-setting.js";
import { restoreWayBack } from "../../cluster/ui/way-back.js";
import * as view from "../element/cluster-view.js";
import { isPastFirstStep } from "../element/parts/downloads.js";
import { CONTROLS, GUIDE, INSTRUMENTS, PANELS } from "../element/parts/groups.js";
import { CLUSTER_VIEW, RaftCluster } from "../element/raft-cluster.js";
import { isFirstVisit, type Section, sectionOf } from "../route.js";
import { AddressBar } from "./address.js";
import { followChoice } from "./choices.js";
import { keepExplained } from "./explained.js";
import type { takeFiles } from "./files.js";
import { handOver } from "./first-picture/hand-over.js";
import { listenEverywhere } from "./keys.js";
import { prepareLessons } from "./lessons.js";
import { showNotLoaded, showSection } from "./sections.js";
import { keepTitle } from "./title.js";
import { dismissWelcomeOnAction, followTextSpacing } from "./welcome.js";

if (isTooOld()) {
  // `first-picture/early.ts` shows the reason, because an old browser may not even get this far.
  throw new Error(browsers.too_old);
}

// The page that is one file names no script, and has no parts that a new version could delete.
const script = document.querySelector("script[type=module][src]")?.getAttribute("src");
if (script) {
  noteEntry(location.href, script);
}

// Compile the core during the page's first render. The element reports any failure.
CORE.prefetch();
const cluster = document.querySelector("raft-cluster");
restoreWayBack();
keepToursInBrowser();
showSection(sectionOf(location), cluster);
CLUSTER_VIEW.value = view;
RaftCluster.define();
if (cluster) {
  cluster.controller.set({ fillsWindow: true });
  prepareLessons(cluster);
}

submitByScript(document);
shieldComposition(window);
catchLostFocus();

const course = document.querySelector("raft-course");
const own = document.querySelector("raft-own");
const editor = document.querySelector("raft-editor-page");
const wanted = new URLSearchParams(location.search);
for (const name of ["scenario", "seed"] as const) {
  const value = wanted.get(name);
  if (value !== null) {
    cluster?.setAttribute(name, value);
  }
}

const address = cluster && new AddressBar(cluster);
const show = (section: Section) => (address ? address.turnTo(section) : showSection(section, null));
if (cluster) {
  handOver(cluster);
  keepTitle(cluster);
  keepExplained(cluster);
  dismissWelcomeOnAction(cluster);
  followTextSpacing();
  listenEverywhere(cluster);
  const { controller } = cluster;
  // On the site, every run is one that the reader has opened, so it is explained from its start.
  cluster.addEventListener("raft-ready", () => controller.narrator.opened("person"));
  // Each section is one press away, so fetch the rest once the first run is under way. A newcomer may only look.
  const isNewcomer = isFirstVisit(location);
  const stopWatching = controller.observe({
    drawFrame() {
      const isInLaboratory = document.body.dataset.section === "laboratory";
      if ((isInLaboratory && !isNewcomer) || isPastFirstStep(controller.state)) {
        stopWatching();
        for (const group of [CONTROLS, GUIDE, PANELS, INSTRUMENTS]) {
          group.prefetch();
        }
      }
    },
  });
}
// Load the code for opening files and for the test files' table only after the initially visible
// parts have loaded.
const seen = ["raft-help", "raft-own"].map((name) => customElements.whenDefined(name));
void Promise.race(seen).then(files);
onDrop(async (dropped) => (await files())?.drop(dropped));
own?.addEventListener("raft-files", async ({ detail }) => (await files())?.take(detail));

let taker: ReturnType<typeof takeFiles> | undefined;
async function files() {
  try {
    const { takeFiles } = await import("./files.js");
    taker ??= takeFiles(cluster, show);
  } catch (error) {
    showNotLoaded(course, say(words.table_not_loaded, { reason: loadingText(error) }));
  }
  return taker;
}

followChoice("theme", (value) => {
  document.documentElement.dataset.theme = value;
  for (const element of [cluster, course, own, editor, document.querySelector("raft-teachers")]) {
    if (value === "system") {
      element?.removeAttribute("theme");
    } else {
      element?.setAttribute("theme", value);
    }
  }
});

cluster?.addEventListener("raft-explore", (event) => {
  event.preventDefault();
  show("laboratory");
});
editor?.addEventListener("raft-watch", ({ detail: recording }) => {
  if (cluster?.open(recording)) {
    show("laboratory");
    document.querySelector("main")?.focus();
  }
});
// The element sends this event when a teacher previews an exercise.
cluster?.addEventListener("raft-learn", () => show("learn"));

const menu = document.querySelector<HTMLDetailsElement>("header details");
const closeMenu = () => menu?.removeAttribute("open");
const takeAlong = document.querySelector(".take-along");
menu?.addEventListener("toggle", () => {
  const isInLesson =
    document.body.dataset.section === "learn" && !cluster?.controller.state.coursePage;
  takeAlong?.toggleAttribute("hidden", !isInLesson);
});
takeAlong?.addEventListener("click", () => {
  closeMenu();
  show("laboratory");
  document.querySelector("main")?.focus();
});
window.addEventListener("hashchange", closeMenu);
document.addEventListener("pointerdown", (event) => {
  if (menu && !event.composedPath().includes(menu)) {
    closeMenu();
  }
});
// The menu takes the key first, so that the laboratory's shortcuts leave it alone.
document.addEventListener(
  "keydown",
  (event) => {
    if (event.key === "Escape" && menu?.open) {
      event.preventDefault();
      closeMenu();
      menu.querySelector("summary")?.focus();
    }
  },
  { capture: true },
);
for (const link of document.querySelectorAll<HTMLAnchorElement>('header a[href^="#"]')) {
  link.addEventListener("click", (event) => {
    closeMenu();
    event.preventDefault();
    // During a lesson, the link “Learn” opens the list of lessons. During an exercise it does
    // not, because the student would lose the attempt that is under way.
    const isInLesson =
      document.body.dataset.section === "learn" && !cluster?.controller.state.guide?.exercise;
    if (link.hash === "#learn" && isInLesson) {
      cluster?.controller.guide?.school.openPage({ kind: "lessons" });
    } else if (link.hash === "#learn" && document.body.classList.contains("first-visit")) {
      // A newcomer wants the first lesson, and not a guide to the laboratory's cluster.
      address?.goTo("#learn.lesson-1");
      return;
    }
    address?.returnTo(sectionOf({ hash: link.hash, search: "" } as Location));
  });
}
