/** Steps through the laboratory and the lessons with Page Down and Page Up, which a clicker sends. */
import { EXAM } from "../../features/guide/chapters/course.js";
import { COMMANDS } from "../../model/commands.js";
import type { RaftCluster } from "../element/raft-cluster.js";

/** A part that reaches less far beyond the window hides only its margin. */
const MARGIN_PX = 24;

/** Takes one step, and returns true. Returns false if the key should scroll instead. */
export function stepByClicker(cluster: RaftCluster, isForward: boolean): boolean {
  // A reader who has zoomed in must first get to see the rest.
  const { top, bottom } = cluster.getBoundingClientRect();
  if ((isForward ? bottom - innerHeight : -top) > MARGIN_PX) {
    return false;
  }
  if (document.body.dataset.section === "learn") {
    return stepInLesson(cluster, isForward);
  }
  COMMANDS[isForward ? "stepForward" : "stepBack"].run(cluster.controller);
  return true;
}

function stepInLesson({ controller, shadowRoot }: RaftCluster, isForward: boolean): boolean {
  const { coursePage, guide } = controller.state;
  const inside = (tag: string) => shadowRoot?.querySelector(tag)?.shadowRoot;
  const button = isForward ? ".act .more, .big.forward, .big.down" : ".back";
  if (coursePage?.kind === "opening") {
    return isForward && press(document, ".first-step:not(.tried) .first-computer, .first-next");
  }
  if (coursePage) {
    return ["quiz", "end"].includes(coursePage.kind) && press(inside("raft-lessons"), button);
  }
  // A student who only wants to scroll must not lose an attempt that counts.
  if (!guide || guide.exercise || guide.place?.chapter === EXAM) {
    return false;
  }
  const text = inside("raft-guide")?.host;
  if (!isForward && text && text.scrollTop > 0) {
    text.scrollTop -= text.clientHeight / 2;
  } else if (!press(inside("raft-guide"), button) && isForward) {
    // A clicker can neither answer a question nor solve a task, so it skips them.
    controller.guide.next();
  }
  return true;
}

function press(root: ParentNode | null | undefined, selector: string): boolean {
  const button = root?.querySelector<HTMLElement>(selector);
  button?.click();
  return Boolean(button);
}
