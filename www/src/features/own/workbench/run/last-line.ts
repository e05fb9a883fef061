/** Finds the line at which the handling of a step's input ended. It is only a guess of where to scroll. */
import type { Probe } from "../../trace/instrument.js";
import type { Trace } from "../../trace/protocol.js";
import { bodyOf, type Step } from "./recording.js";

export function lastLineOf(
  code: string,
  probes: readonly Probe[],
  step: Step,
  { ran, sends }: Trace,
): number | undefined {
  const isStatement = (at: number) => probes[at]?.range !== undefined;
  // The probes are in the order of the code, so a statement follows the head of its function.
  let head = -1;
  const functions = probes.map(({ name }, at) => {
    head = name ? at : head;
    return head;
  });
  // Unless the first function sends something itself, it only chooses the handler.
  const [first] = ran;
  const isHandler = sends.some(({ stack: [at = -1] }) => functions[at] === first);
  // A function of one statement only helps its caller.
  const work = ran.filter(
    (at) =>
      isStatement(at) &&
      [at - 1, at + 1].some(isStatement) &&
      (isHandler || functions[at] !== first),
  );
  // The handler is the last function that seems to read the message. Later ones only tidy up.
  const fields = Object.keys(bodyOf({ text: step.input })).filter((name) => name !== "type");
  const reader = work.findLast((at) => {
    const text = code.slice(probes[at]?.range?.from, probes[at]?.range?.to);
    return fields.some((name) => text.includes(`.${name}`));
  });
  const last = work.findLast((at) => reader === undefined || functions[at] === functions[reader]);
  return probes[last ?? ran.at(-1) ?? -1]?.line;
}
