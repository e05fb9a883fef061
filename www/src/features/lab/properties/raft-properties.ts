/**
 * Lists every property at the shown moment: whether it holds, by what margin, and when it was last
 * put to the test.
 */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/standings.json" with { type: "json" };
import type { Moment, PropertyReport } from "../../../../pkg/raftarium.js";
import { noticeText } from "../../../base/text/events/notices.js";
import { diskFaultText } from "../../../base/text/events/violations.js";
import { listed, replicaName, seconds } from "../../../base/text/names.js";
import { joined, say, shown, worded } from "../../../base/text/say.js";
import { Part } from "../../../cluster/ui/part.js";
import { panel } from "../../../cluster/ui/styles/panel.css.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { Follow } from "../follow.js";
import { linkButton } from "../link-button.css.js";
import { toStage } from "../to-stage.js";
import { marginText, sizeOf } from "./margins.js";
import { style } from "./raft-properties.css.js";

/** The number of properties from the Raft paper's Figure 3. They come first in the report. */
const IN_THE_PAPER = 5;

export class RaftProperties extends Part {
  static override styles = [shared, panel, linkButton, style];

  readonly #follow = new Follow(this, "standings");

  override render() {
    const { report, status } = this.#follow;
    // While the worker catches up, its last report is about another moment.
    if (!report || status) {
      return html`<p class="muted">${status || words.waiting}</p>`;
    }
    const broken = report.filter(({ state }) => state === "broken").map(titleOf);
    const isExcused = report.some(({ state }) => state === "excused");
    const view = this.controller.shown.frame?.view;
    return html`
      <h2 class=${broken.length > 0 ? "broken" : ""} aria-live="polite">
        ${
          broken.length > 0
            ? say(words.some_broken, { count: broken.length, names: listed(broken) })
            : say(isExcused ? words.one_excused : words.all_hold, { all: report.length })
        }
      </h2>
      ${broken.length > 0 ? nothing : smallestMargin(report)}
      <p class="muted about">${joined("sentences", [words.about, view && diskFaultText(view)])}</p>
      <h3>${words.papers}</h3>
      <ul>${report.slice(0, IN_THE_PAPER).map((it) => this.#row(it))}</ul>
      <h3>${words.others}</h3>
      <ul>${report.slice(IN_THE_PAPER).map((it) => this.#row(it))}</ul>
    `;
  }

  /**
   * Renders one row of the list of properties. To save space, the row takes a single line unless it
   * is expanded or the property is broken.
   */
  #row(standing: PropertyReport) {
    const { name, statement, source, state, margin, breach } = standing;
    const last = html`<p class=${breach ? "" : "muted"}>${this.#last(standing)}</p>`;
    const size = state === "holds" ? sizeOf(margin) : undefined;
    const stateText = size === undefined ? words.states[state] : say(words.holds_by, { size });
    return html`<li class=${state} data-property=${name}>
      <details>
        <summary>${titleOf(standing)} <span class="state">${stateText}</span></summary>
        <p>${worded(statement)} <cite>${worded(source)}</cite></p>
        ${margin && html`<p class="margin">${marginText(margin)}</p>`}
        ${breach ? nothing : last}
      </details>
      ${breach ? last : nothing}
    </li>`;
  }

  #last(standing: PropertyReport) {
    const { breach, trial } = standing;
    if (breach) {
      const time = this.#wayTo({ events: breach.event, at_us: breach.at_us }, standing);
      return shown(words.breached, { time, what: noticeText(breach) });
    }
    if (!trial) {
      return words.never_tested;
    }
    const { occasion, replica, number, moment } = trial;
    const what = say(words.occasions[occasion], { replica: replicaName(replica), number });
    return shown(words.tested, { time: this.#wayTo(moment, standing), what });
  }

  #wayTo(moment: Moment, standing: PropertyReport) {
    const time = seconds(moment.at_us);
    const go = () => {
      this.controller.pause();
      this.controller.time.seek({ to: { moment } });
    };
    const label = say(words.go_to, { time, title: titleOf(standing) });
    return html`<button class="link" aria-label=${label} @click=${toStage(go)}>${time}</button>`;
  }
}

/**
 * Renders the property with the smallest safety margin. On a tie it picks the last one in the
 * report. That favours the margin that counts crashes, because crashes occur even with a correct
 * Raft.
 */
function smallestMargin(report: readonly PropertyReport[]) {
  const least = Math.min(...report.flatMap(({ margin }) => sizeOf(margin) ?? []));
  const closest = report.filter(({ margin }) => sizeOf(margin) === least).at(-1);
  return (
    closest?.margin &&
    html`<p class="smallest ${least === 0 ? "tight" : ""}">
      <b>${say(words.smallest, { title: titleOf(closest) })}</b> ${marginText(closest.margin)}
    </p>`
  );
}

function titleOf({ name }: PropertyReport): string {
  const titles: Record<string, string> = words.titles;
  return titles[name] ?? name;
}
