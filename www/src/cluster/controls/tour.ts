/** The line that describes each step of the user's request or fault, with the button that skips the rest. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/tour.json" with { type: "json" };
import { space } from "../../base/text/spacing.js";
import { factText } from "../../model/core/tour/sentences.js";
import { clusterRoot } from "../ui/cluster-root.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";

export class RaftTour extends Part {
  static override readonly draws = ["tour"] as const;

  static override styles = [
    shared,
    css`
      :host {
        display: flex;
        column-gap: 0.5em;
        align-items: center;
      }
      p {
        flex: 1;
      }
      b,
      button.plain {
        color: var(--_accent);
        font-weight: 700;
      }
      button.plain {
        flex: none;
        min-height: var(--_line-row);
        padding: 0 0.25em;
      }
    `,
  ];

  override willUpdate(): void {
    const isShown = this.controller.state.tour !== undefined;
    // The button is about to disappear, and the keyboard must not lose its place.
    if (!isShown && this.matches(":focus-within")) {
      passFocusOn(this);
    }
    this.toggleAttribute("shown", isShown);
  }

  override render() {
    const { tour } = this.controller.state;
    const label = tour?.isReplay ? html`<b>${words.replay_label}</b>${space()}` : nothing;
    const idle = tour?.isSeeking ? words.seeking : words.waits;
    const text = tour && (tour.fact ? factText(tour.fact) : idle);
    // The empty line stays in the page, because screen readers ignore a live region that is new.
    return html`<p aria-live="polite">${label}${text}</p>
      ${tour ? skipButton(this) : nothing}`;
  }
}

export function skipButton({ controller }: Part) {
  return html`<button class="plain skip" title=${words.skip_about} @click=${() => controller.tour.end()}>${words.skip}</button>`;
}

/** Moves the focus from the line to the form, or else to the stage. */
export function passFocusOn(line: Part): void {
  const root = clusterRoot(line);
  (root?.querySelector("raft-client-form") ?? root?.querySelector("raft-stage"))?.focus();
}
