/** The user's own values before and after a step. */
import { html } from "lit";
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { hasEnded, type Trace, type Values } from "../../trace/protocol.js";
import type { Player } from "./player.js";
import type { Step } from "./recording.js";

/** A longer value, such as a log, would push the others out of sight, so it follows them. */
const SHORT_LENGTH_MAX = 80;

export function variablesTable(step: Step, { traces, recording }: Player) {
  const trace = traces?.get(step);
  const lines = recording?.code.split("\n") ?? [];
  const used = [...(traces?.marksOf(step).lines ?? [])].flatMap(
    (line) => lines[line - 1]?.match(/[\w$]+/g) ?? [],
  );
  const rows = valueRows(step, trace, "variables", used);
  if (rows.length === 0) {
    const reason = trace ? words.no_variables : words.variables_unknown;
    return html`<p class="muted">${traces?.has(step) ? reason : words.loading}</p>`;
  }
  return html`<table class="variables">
      <thead><tr><th>n${step.node + 1}</th><th>${words.before}</th><th>${hasEnded(step) ? words.at_error : words.after}</th></tr></thead>
      <tbody>${rows}</tbody>
    </table>
    <p class="notes muted">${words.variables_about}</p>`;
}

/**
 * Returns the variables that hold NaN since an earlier step, and that step. NaN spreads without an
 * error, so the failure often shows in another function. Only the steps already traced are searched.
 */
export function firstNaN(step: Step, { traces, recording }: Player) {
  const namesIn = (values: Values | undefined) =>
    (values?.variables ?? []).flatMap(([name, , holdsNaN]) => (holdsNaN ? name : []));
  const current = namesIn(traces?.get(step)?.before);
  const spoiledBy = (earlier: Step) => {
    const { before, after } = traces?.get(earlier) ?? {};
    return namesIn(after).filter(
      (name) => current.includes(name) && !namesIn(before).includes(name),
    );
  };
  const origin = recording?.steps.find(
    (earlier) =>
      earlier.node === step.node &&
      earlier.us < step.us &&
      earlier.disk === undefined &&
      spoiledBy(earlier).length > 0,
  );
  return origin && { us: origin.us, names: spoiledBy(origin) };
}

/** Renders a row for each value: the changed ones first, and then those whose names are last in `used`. */
export function valueRows(
  step: Step,
  trace: Trace | undefined,
  kind: keyof Values,
  used: readonly string[] = [],
) {
  const isUnreported = kind === "extras" && hasEnded(step);
  const textsIn = (values: Values | undefined) =>
    new Map(values?.[kind].map(([name, text]) => [name, text]));
  const before = textsIn(step.disk === undefined ? trace?.before : undefined);
  const after = textsIn(isUnreported ? undefined : trace?.after);
  return [...new Set([...after.keys(), ...before.keys()])]
    .map((name) => {
      const [was = "–", is = "–"] = [before.get(name), after.get(name)];
      return {
        name,
        was,
        is,
        isChanged: was !== is && !isUnreported,
        lastUse: used.lastIndexOf(name.split(".").at(-1) ?? ""),
        isLong: is.length > SHORT_LENGTH_MAX,
      };
    })
    .sort(
      (one, other) =>
        Number(other.isChanged) - Number(one.isChanged) ||
        Number(one.isLong) - Number(other.isLong) ||
        (one.isChanged ? 0 : other.lastUse - one.lastUse),
    )
    .map(
      ({ name, was, is, isChanged }) =>
        html`<tr class="own ${isChanged ? "changed" : ""}"><th scope="row">${name}</th> <td>${was}</td> <td>${is}</td></tr>`,
    );
}
