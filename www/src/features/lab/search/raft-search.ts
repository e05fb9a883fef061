/** The tab “Search”: “Break it”, “Can this happen?” and “Since when was it certain?”. */
import { html } from "lit";
import words from "../../../../../src/text/en/search.json" with { type: "json" };
import { joined } from "../../../base/text/say.js";
import { definePart } from "../../../cluster/ui/define.js";
import { panel } from "../../../cluster/ui/styles/panel.css.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import type { SearchMode } from "../../../model/state/state.js";
import { certaintyForm, certaintyResult, certaintyVerdict } from "./certainty.js";
import { breakForm, faultChoices, goalForm } from "./forms.js";
import { HuntPart } from "./hunt-part.js";
import { titleOf } from "./questions.js";
import { RaftChance } from "./raft-chance.js";
import { searchResults, searchVerdict } from "./results.js";
import { searchStyle } from "./search.css.js";

export { huntOf } from "./hunt.js";

// The timeline already has a placeholder for this element.
definePart("raft-chance", RaftChance);

const FORMS = { break: breakForm, goal: goalForm, certainty: certaintyForm };

export class RaftSearch extends HuntPart {
  static override readonly draws = ["run", "frame"] as const;
  static override styles = [shared, panel, searchStyle];

  override render() {
    const { hunt } = this;
    const { mode } = hunt;
    const searches = hunt.searches[mode] ?? [];
    const [first, sequel] = searches;
    const certainty = mode === "certainty" ? hunt.certainty : undefined;
    const result = certainty
      ? certaintyResult(hunt, certainty)
      : first && searchResults(hunt, first, sequel);
    const spoken = certainty
      ? [certaintyVerdict(certainty)]
      : searches.map((it) => joined("sentences", [titleOf(it.question), searchVerdict(it)]));
    return html`<div class="modes" role="group" aria-label=${words.what_to_ask}>
        ${(Object.keys(words.modes) as SearchMode[]).map(
          (it) =>
            html`<button aria-pressed=${it === mode} @click=${() => hunt.turnTo(it, false)}>${words.modes[it]}</button>`,
        )}
      </div>
      <section tabindex="-1" aria-label=${words.modes[mode]}>
        ${result && html`<button class="back" @click=${() => hunt.clear(mode)}>${words.back}</button>`}
        ${result ?? FORMS[mode](hunt)}
        ${mode === "certainty" ? undefined : faultChoices(hunt)}
      </section>
      <div class="unseen" aria-live="polite">${spoken.map((text) => html`<p>${text}</p>`)}</div>`;
  }

  override updated(): void {
    if (this.hunt.wantsFocus && this.isConnected) {
      this.hunt.wantsFocus = false;
      this.renderRoot.querySelector("section")?.focus({ preventScroll: true });
      // Scroll as much of the tab into view as fits, and always its top.
      this.scrollIntoView({ block: "nearest" });
      this.renderRoot.querySelector(".modes")?.scrollIntoView({ block: "nearest" });
    }
  }
}
