/** The panel of a run by hand in the guide. It has only the moves that the step allows, and describes the latest one. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/by-hand.json" with { type: "json" };
import { type Action, isCalled } from "../../../pkg/raftarium.js";
import { keepPairs } from "../../base/text/names.js";
import { counted, say } from "../../base/text/say.js";
import { RaftNetwork } from "../../cluster/panels/network/raft-network.js";
import { clusterRoot } from "../../cluster/ui/cluster-root.js";
import { latestMoveText } from "../../model/narrator/move-text.js";
import type { State } from "../../model/state/state.js";
import type { GuidedController } from "./controller.js";
import { asksQuestion, hasForm, lessonText } from "./state.js";

export class RaftGuideNetwork extends RaftNetwork {
  static override readonly draws = ["shown", "guide"] as const;
  declare controller: GuidedController;

  static override styles = [
    RaftNetwork.styles,
    css`
      :host {
        z-index: 1;
        display: grid;
        overflow: visible;
        grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
      }
      /* A long text grows over the picture, and never towards the buttons. */
      .line {
        display: flex;
        flex-direction: column;
        justify-content: end;
        height: var(--_sentence-room);
        font-size: clamp(0.8125rem, 1.2cqi, 1rem);
        line-height: 1.2;
      }
      .line p {
        padding: 0.25rem 0.5rem;
      }
      .move {
        flex: 1 0 auto;
        border-radius: 11px 11px 0 0;
        background: color-mix(in srgb, var(--_accent) 12%, var(--_ground));
      }
      .not {
        background: light-dark(#fcf1da, #3a2e12);
      }
      .line:has(.not) + section .undo {
        border-color: var(--_accent);
        background: var(--_accent);
        color: var(--_on-accent);
      }
      .tools small {
        flex: 1;
        color: var(--_muted);
        font-size: 0.75rem;
        line-height: 1.1;
        text-align: end;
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

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    // On a phone, the result and the code are above the screen while the student makes moves.
    if (after.guide?.solved && before.guide?.solved === false) {
      clusterRoot(this)?.querySelector("raft-guide")?.scrollIntoView({ block: "nearest" });
    }
  }

  override render() {
    const { shown, guide } = this.controller.state;
    if (!shown.run || !guide) {
      return html``;
    }
    const cases = guide.solved ? [] : (guide.lesson.steps[guide.at]?.task?.not_yet ?? []);
    const [, ...goals] = shown.run.look((world) => world.goals()) ?? [];
    const miss = cases.find((_, at) => goals[at]?.holds);
    return html`<div class="line" aria-live="polite">
        <p class="move">${shown.run.look(latestMoveText)}</p>
        ${miss ? html`<p class="not">${keepPairs(lessonText(guide, miss.say))}</p>` : nothing}
      </div>
      ${super.render()}`;
  }

  protected override aside() {
    const { shown, guide } = this.controller.state;
    const { run, frame } = shown;
    const task = guide?.lesson.steps[guide.at]?.task;
    if (!run || !frame || !task || guide.solved) {
      return nothing;
    }
    const left = Math.max(0, Math.floor((task.until_us - frame.nowUs) / run.timekeeping.moveUs));
    return html`<small>${say(words.moves_left, { moves: counted(words.moves, left) })}</small>`;
  }

  protected override undo() {
    const { guide, state } = this.controller;
    return state.guide?.made.length ? () => guide.undo() : undefined;
  }

  protected override put(replica: number): void {
    clusterRoot(this)?.querySelector("raft-guide-bar")?.putAt(replica);
  }
}
