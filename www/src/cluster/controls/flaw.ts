/**
 * A warning strip above the stage. It reports a Raft rule that is broken on purpose, a follower
 * whose log the leader will not repair, or a candidate that has caught up.
 */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import type { View } from "../../../pkg/raftarium.js";
import { bugsAmong, flawsText, ruleDescription, ruleText } from "../../base/text/flaws.js";
import { replicaName, replicaNames, sentence } from "../../base/text/names.js";
import { joined, say, worded } from "../../base/text/say.js";
import { furtherBugs } from "../../base/wasm/rules.js";
import type { Controller } from "../../model/controller.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { catchUpNote } from "./catch-up.js";

export class RaftFlaw extends Part {
  static override properties = { explains: { attribute: false }, flawsOnly: { attribute: false } };
  static override readonly draws = ["shown"] as const;
  /** True to include the flaw's explanation here, because no other part shows it. */
  declare explains: boolean;
  /** True if the lines around the stage report everything but flaws, which does not move the stage. */
  declare flawsOnly: boolean;

  static override styles = [
    shared,
    css`
      p {
        padding: 0.25rem 0.625rem;
        border: 2px dashed var(--_danger);
        border-radius: 6px;
        background: var(--_surface);
        font-size: 0.8125rem;
        overflow-wrap: anywhere;
      }
      .catch-up,
      .variant {
        border-color: var(--_line);
      }
      strong::before {
        content: "⚠ ";
        color: var(--_danger);
      }
    `,
  ];

  override render() {
    const view = this.controller.state.shown.frame?.view;
    // There is room for only one warning. Prefer the broken rule, since it explains more.
    const note =
      view && (this.#flaws(view) ?? (this.flawsOnly ? undefined : strandedNote(this.controller)));
    const caughtUp = this.flawsOnly ? undefined : catchUpNote(this.controller.state);
    const variants = (view?.rules ?? [])
      .filter(({ is_bug }) => !is_bug)
      .map((rule) => html`<p class="variant" role="note">${ruleText(rule)}</p>`);
    this.toggleAttribute("shown", (note ?? caughtUp) !== undefined || variants.length > 0);
    return html`${note}${variants}${caughtUp}`;
  }

  #flaws(view: View) {
    const text = flawsText(view, this.controller.state.shown.run);
    if (!text) {
      return undefined;
    }
    const { explains } = this;
    const bugs = [
      ...bugsAmong(view.flaws, this.controller.state.shown.run),
      ...furtherBugs(view).map(({ name }) => name),
    ];
    const effects = joined(
      "sentences",
      bugs.map((name) => ruleDescription(name).effect),
    );
    const only = view.flaws.length === 1 ? view.flaws[0] : undefined;
    const idle = only && this.controller.state.shown.run?.look((world) => world.idleText(only));
    return html`<p role="note">
      <strong>${explains ? sentence(text) : text}</strong> ${explains ? effects : nothing}
      ${idle === undefined ? nothing : html`<br />${say(words.no_difference, { reason: worded(idle) })}`}
    </p>`;
  }
}

/**
 * Renders a warning that names the followers whose logs the leader will not repair. The panel
 * “Why?” has the details.
 */
export function strandedNote(controller: Controller) {
  const all = controller.state.shown.run?.look((world) => world.strandedFollowers()) ?? [];
  const [first] = all;
  if (!first) {
    return undefined;
  }
  const count = all.length;
  const replicas = replicaNames(all.map(({ replica }) => replica));
  return html`<p role="note">
      <strong>${say(words.stranded, { count, replicas })}</strong>
      ${say(words.stranded_why, { count, leader: replicaName(first.leader), term: first.term })}
    </p>`;
}
