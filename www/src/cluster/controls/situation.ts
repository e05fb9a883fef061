/** The sentence above the stage, which says who leads and what the cluster waits for. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/situation.json" with { type: "json" };
import narratorWords from "../../../../src/text/en/tour.json" with { type: "json" };
import type { View } from "../../../pkg/raftarium.js";
import { replicaName, replicaNames, seconds } from "../../base/text/names.js";
import { joined, say, shown } from "../../base/text/say.js";
import { situationOf, slowTimersText, unawareText, waitOf } from "../../base/text/situation.js";
import { space } from "../../base/text/spacing.js";
import { hasBug } from "../../base/wasm/rules.js";
import { isGenerated } from "../../model/narrator/line.js";
import { isOpening } from "../../model/state/captions.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { COLUMN, WINDOW } from "../ui/styles/widths.css.js";
import { abandonedText } from "./abandoned.js";
import { catchUpText } from "./catch-up.js";

/** On a phone, a longer headline leaves no room for an invitation beside it. */
const SHORT_LENGTH = 50;

export class RaftSituation extends Part {
  static override readonly draws = ["frame", "line"] as const;

  static override styles = [
    shared,
    css`
      :host {
        font-size: 0.875rem;
        line-height: 1.0625rem;
        scrollbar-width: thin;
      }
      b + b {
        white-space: nowrap;
      }
      @container ${COLUMN} {
        :host {
          font-size: clamp(0.8125rem, 1.9cqi, 0.9375rem);
        }
      }
      @container ${WINDOW} {
        :host {
          font-size: clamp(0.875rem, 1.35cqi, 1.125rem);
          line-height: 1.3;
        }
      }
    `,
  ];

  override updated(): void {
    const text = this.renderRoot.querySelector("p")?.textContent ?? "";
    this.toggleAttribute("long", text.length > SHORT_LENGTH);
    this.controller.narrator.voice.invite(this.#invitation());
  }

  override render() {
    const view = this.controller.state.frame?.view;
    if (!view) {
      return nothing;
    }
    if (this.controller.state.line?.kind === "replay") {
      return html`<p>${say(narratorWords.replaying, { time: seconds(view.now_us) })}</p>`;
    }
    const tickUs = this.controller.run?.scenario.timing.tick_us ?? 0;
    // The warning advises an action, which would end a graded run.
    const slowTimers =
      view.violation || this.controller.state.opening?.isDriven ? "" : slowTimersText(view, tickUs);
    const { playing } = this.controller.state;
    const { first, more } = situationOf(view, slowTimers, playing);
    const caughtUp = catchUpText(this.controller.state);
    if (caughtUp) {
      return html`<p><b>${first}</b>${space()}${joined("sentences", [caughtUp, more])}</p>`;
    }
    // Entries commit before a sentence about them can be read, and the narrator counts the copies itself.
    // With a broken rule, the leader may not count as Raft does.
    const showsEntries =
      !more && !hasBug(view) && !playing && !isGenerated(this.controller.state.line);
    const waiting = showsEntries ? this.#waiting(view) : undefined;
    const news =
      more ||
      joined("sentences", [
        abandonedText(this.controller.state.shown),
        crashedText(view),
        slowTimers,
      ]);
    const rest = news || (showsEntries && unawareText(view)) || this.#invitation();
    return html`<p>${waiting ?? html`<b>${first}</b>${space()}${rest}`}</p>`;
  }

  /** Ends the opening of our own site by saying what the reader can do. */
  #invitation(): string {
    const { state } = this.controller;
    if (!state.fillsWindow || !isOpening(state) || !state.frame?.view.leader) {
      return "";
    }
    return matchMedia("(pointer: coarse)").matches ? words.invitation_by_touch : words.invitation;
  }

  #waiting({ replicas }: View) {
    const { run } = this.controller.state;
    const leader = replicas.find(({ role, status }) => role === "leader" && status === "running");
    if (!leader) {
      return undefined;
    }
    const wait = run?.look((world) => waitOf(world, leader));
    if (!wait) {
      return undefined;
    }
    const leading = html`<b>${say(words.leading, { leader: replicaName(leader.id), term: leader.term })}</b>`;
    const entry = html`<b>${wait}</b>`;
    return shown(words.awaits_majority, { leading, entry });
  }
}

function crashedText({ replicas }: View): string {
  const ids = replicas.filter(({ status }) => status === "crashed").map(({ id }) => id);
  return ids.length > 0
    ? say(words.have_crashed, { count: ids.length, replicas: replicaNames(ids) })
    : "";
}
