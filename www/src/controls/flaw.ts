/** A rule that is broken on purpose: a strip that says so wherever such a world is shown. */
import { css, html, nothing } from "lit";
import words from "../../../src/text/en/controls.json" with { type: "json" };
import { flawStory, flawsText } from "../text/flaws.js";
import { say } from "../text/say.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/shared.css.js";

export class RaftFlaw extends Part {
  static override properties = { told: { attribute: false } };
  static override readonly draws = ["frame"] as const;
  /** Whether to tell its story here, where nothing else does. */
  declare told: boolean;

  static override styles = [
    shared,
    css`
      p {
        margin-block-end: 0.375rem;
        padding: 0.25rem 0.625rem;
        border: 2px dashed var(--_danger);
        border-radius: 6px;
        background: var(--_surface);
        font-size: 0.8125rem;
        overflow-wrap: anywhere;
      }
      strong::before {
        content: "⚠ ";
        color: var(--_danger);
      }
    `,
  ];

  override render() {
    const { run, frame } = this.controller.state;
    const text = frame ? flawsText(frame.view) : "";
    // On a phone the stage makes room for the strip.
    this.toggleAttribute("shown", text !== "");
    if (!frame || !text) {
      return nothing;
    }
    const { told } = this;
    const stories = frame.view.flaws.map((flaw) => flawStory(flaw)?.story).join(" ");
    const idle = run?.look((world) => world.idleFlaw());
    return html`<p role="note">
      <strong>${text}${told ? "." : nothing}</strong> ${told ? stories : nothing}
      ${idle === undefined ? nothing : html`<br />${say(words.no_difference, { reason: idle })}`}
    </p>`;
  }
}
