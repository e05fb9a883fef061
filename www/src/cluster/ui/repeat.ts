/** Lit's `repeat`, without its leak: lit-html 3.3.3 leaves a comment node behind for each item that it removes. */
import type { ChildPart } from "lit";
import { directive, type PartInfo } from "lit/directive.js";
import { getCommittedValue, getDirectiveClass } from "lit/directive-helpers.js";
import { repeat as leakyRepeat, type RepeatDirective } from "lit/directives/repeat.js";

// Lit exports only the type of the class.
const LeakyRepeat = getDirectiveClass(leakyRepeat([], String)) as new (
  part: PartInfo,
) => RepeatDirective;

class Repeat extends LeakyRepeat {
  override update(list: ChildPart, values: never) {
    const committed = getCommittedValue(list);
    const items: ChildPart[] = Array.isArray(committed) ? [...committed] : [];
    const result = super.update(list, values);
    for (const { startNode, endNode } of items) {
      if (!startNode?.parentNode) {
        endNode?.parentNode?.removeChild(endNode);
      }
    }
    return result;
  }
}

export const repeat = directive(Repeat) as typeof leakyRepeat;
