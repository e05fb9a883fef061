/**
 * The card for one measure of a comparison: a sentence about the difference, and both distributions
 * on one axis.
 */
import { html, nothing, svg } from "lit";
import words from "../../../../../src/text/en/experiment.json" with { type: "json" };
import type { Contrast, Measure, Spread } from "../../../../pkg/raftarium.js";
import { sentenceCase } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { SIDE_NAMES, SIDES, type Side } from "./plan.js";
import { amount, differenceText } from "./wording.js";

const BINS_MAX = 48;
const BINS_MIN = 9;
/** The height of the tallest bar, in the units of the picture. */
const BAR = 30;

/** A callback that shows one side's run with this seed on the stage. */
type Watch = (side: Side, seed: number) => void;

export function card(measure: Measure, contrast: Contrast | undefined, watch: Watch) {
  return html`<section aria-labelledby=${measure}>
    <h3 id=${measure}>${sentenceCase(words.measures[measure])}</h3>
    <p class="muted small">${words.meanings[measure]}</p>
    <p class="difference">${contrast ? differenceText(contrast) : words.no_values}</p>
    ${contrast ? distributions(contrast, watch) : nothing}
  </section>`;
}

function distributions({ measure, sides }: Contrast, watch: Watch) {
  // The axis begins at zero, so that a small difference looks small. The bin width is an integer,
  // because otherwise some bins would cover more possible counts than others.
  const top = Math.max(...sides.map(({ highest }) => highest[0]));
  const width = Math.ceil((top + 1) / BINS_MAX);
  const bins = Math.max(BINS_MIN, Math.ceil((top + 1) / width));
  const text = (value: number) => amount(measure, value);

  const row = (side: Side) => {
    const { low, median, high, lowest, highest } = sides[side];
    const name = SIDE_NAMES[side];
    const button = (extreme: string, [value, seed]: [number, number]) => {
      const label = say(words.watch_run, { extreme, side: name, value: text(value), seed });
      return html`<button class="link" aria-label=${label} title=${label} @click=${() => watch(side, seed)}>${extreme}</button>`;
    };
    const isConstant = lowest[0] === highest[0];
    const label = say(words.histogram, {
      side: name,
      lowest: text(lowest[0]),
      highest: text(highest[0]),
    });
    return html`<div class=${name}>
      <p class="spread small">
        <span><b class="badge">${name}</b>
          ${isConstant ? say(words.constant, { value: text(median) }) : say(words.spread, { median: text(median), low: text(low), high: text(high) })}
        </span>
        <span class="muted" ?hidden=${isConstant}>
          ${words.watch} ${button(words.lowest, lowest)} ${button(words.highest, highest)}
        </span>
      </p>
      ${top > 0 ? histogram(sides[side], width, bins, label) : nothing}
    </div>`;
  };
  const end = width * bins - 1;
  return html`${SIDES.map(row)}
    <p class="axis muted small" aria-hidden="true" ?hidden=${top === 0}>
      ${[0, end / 2, end].map((value) => html`<span>${text(value)}</span>`)}
    </p>`;
}

function histogram(
  { values, low, median, high }: Spread,
  width: number,
  bins: number,
  label: string,
) {
  const runs = new Map<number, number>();
  for (const value of values) {
    const bin = Math.floor(value / width);
    runs.set(bin, (runs.get(bin) ?? 0) + 1);
  }
  const most = Math.max(...runs.values());
  const x = (value: number) => (value + 0.5) / width;
  const bars = [...runs].map(([bin, count]) => {
    // The bar of a single outlier must stay visible.
    const height = Math.max(1.5, (BAR * count) / most);
    return svg`<rect x=${bin + 0.06} y=${BAR - height} width="0.88" height=${height} />`;
  });
  return html`<svg role="img" aria-label=${label} viewBox="0 0 ${bins} ${BAR + 10}" preserveAspectRatio="none">
    <path class="base" d="M0 ${BAR}H${bins}" />
    ${bars}
    <path d="M${x(low)} ${BAR + 6}H${x(high)}M${x(median)} ${BAR + 2}v8" />
  </svg>`;
}
