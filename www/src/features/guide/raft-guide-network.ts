/** The panel of a run by hand in the guide. It has only the moves that the step allows, and describes the latest one. */
import { css, html } from "lit";
import words from "../../../../src/text/en/by-hand.json" with { type: "json" };
import { type Action, isCalled } from "../../../pkg/raftarium.js";
import { counted, joined, say } from "../../base/text/say.js";
import { RaftNetwork } from "../../cluster/panels/network/raft-network.js";
import { clusterRoot } from "../../cluster/ui/cluster-root.js";
import { scrollable } from "../../cluster/ui/scrollable.js";
import { moveText } from "../../model/narrator/moves.js";
import type { GuidedController } from "./controller.js";
import { asksQuestion, hasForm } from "./state.js";

export class RaftGuideNetwork extends RaftNetwork {
  static override readonly draws = ["shown", "guide"] as const;
  declare controller: GuidedController;

  static override styles = [
    RaftNetwork.styles,
    css`
      :host {
        display: grid;
        grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
      }
      .move {
        height: calc(4lh + 0.5rem);
        padding: 0.25rem 0.5rem;
        overflow: auto;
        background: var(--_tint);
        line-height: 1.2;
      }
    `,
  ];

  protected override readonly allows = (action: Action): boolean => {
    const { guide } = this.controller.state;
    const step = guide?.lesson.steps[guide.at];
    const isBusy = guide?.phase === "moving" || guide?.phase === "showing";
    // The student's number opens another cluster, so earlier moves would be lost.
    if (
      !guide ||
      !step ||
      guide.ended ||
      isBusy ||
      guide.exercise?.asksNumber ||
      asksQuestion(guide)
    ) {
      return false;
    }
    return "request" in action
      ? hasForm(guide)
      : !step.task || step.may.some((name) => isCalled(action, name));
  };

  override render() {
    const { shown, guide } = this.controller.state;
    const { run, frame } = shown;
    if (!run || !frame || !guide) {
      return html``;
    }
    const { task } = guide.lesson.steps[guide.at] ?? {};
    const left =
      task && Math.max(0, Math.floor((task.until_us - frame.nowUs) / run.timekeeping.moveUs));
    const limit =
      left !== undefined &&
      !guide.solved &&
      say(words.moves_left, { moves: counted(words.moves, left) });
    const move = run.look(() => moveText(run, frame.view));
    return html`<p class="move" aria-live="polite" ${scrollable()}>${joined("sentences", [move, limit])}</p>${super.render()}`;
  }

  protected override undo() {
    const { guide, state } = this.controller;
    return state.guide?.made.length ? () => guide.undo() : undefined;
  }

  protected override put(replica: number): void {
    clusterRoot(this)?.querySelector("raft-guide-bar")?.putAt(replica);
  }
}
