import { GUIDE } from "../../element/parts/groups.js";
import type { RaftCluster } from "../../element/raft-cluster.js";
import { sectionOf } from "../../route.js";
import { withLessons } from "../lessons.js";
import { loadOwn } from "../sections.js";

/**
 * Takes over the first picture (the HTML that the page shows before any script has arrived). From now
 * on it is shown only while the lessons are at their opening.
 */
export function handOver(cluster: RaftCluster): void {
  const { controller } = cluster;
  const picture = document.querySelector<HTMLElement>(".first-picture");
  if (!picture) {
    return;
  }
  keepDoubleClicksIn(picture);
  const follow = () => {
    const { coursePage, unavailable } = controller.state;
    const opens = coursePage?.kind === "opening" && unavailable === undefined;
    const returns = opens && picture.hidden;
    if (!opens && picture.matches(":focus-within")) {
      // The guide takes the focus from there.
      picture.closest("main")?.focus({ preventScroll: true });
    }
    picture.hidden = !opens;
    document.body.classList.remove("opens-other");
    if (returns) {
      picture.querySelector("button")?.focus();
    }
  };
  const begin = () => {
    controller.observe({
      stateChanged: (before, after) => {
        if (before.coursePage !== after.coursePage || before.unavailable !== after.unavailable) {
          follow();
        }
      },
    });
    follow();
  };
  if (sectionOf(location) === "own") {
    void loadOwn().then(begin);
  } else if (sectionOf(location) === "learn") {
    // The opening stays until the guide has taken it over, but must not cover the message about a failed download.
    withLessons(cluster, begin);
    GUIDE.load().catch(follow);
  } else {
    begin();
  }
}

/** A link replaces the picture at the first click, so the second would press whatever has taken its place. */
function keepDoubleClicksIn(picture: HTMLElement): void {
  let beganInPicture = false;
  const filter = (event: MouseEvent) => {
    const isInPicture = event.composedPath().includes(picture);
    if (event.detail <= 1) {
      beganInPicture = isInPicture;
    } else if (beganInPicture && !isInPicture) {
      event.preventDefault();
      event.stopPropagation();
    }
  };
  document.addEventListener("click", filter, { capture: true });
}
