/** Reports a figure's doubts to its author. Readers do not see the console. */
import type { Text } from "../../../pkg/raftarium.js";
import { ENGLISH, withLanguage } from "../../base/text/language.js";
import { worded } from "../../base/text/say.js";

const reported = new WeakMap<Element, Set<string>>();

/** Reports each doubt once, however often the figure reads its text. */
export function reportDoubts(figure: Element, doubts: readonly Text[]): void {
  const known = reported.get(figure) ?? new Set();
  reported.set(figure, known);
  for (const doubt of withLanguage(ENGLISH, () => doubts.map(worded))) {
    if (!known.has(doubt)) {
      known.add(doubt);
      console.warn(`<${figure.localName}> ${doubt}`, figure);
    }
  }
}
