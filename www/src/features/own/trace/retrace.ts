/**
 * Gives instrumented code the inputs that a replica got in a run. The run itself is made without
 * instruments, so they can't change it. A trace counts only while the outputs are those of the run.
 */
import type { Replicas } from "../judge/replica.js";
import { hasEnded, type Trace, type TraceRequest } from "./protocol.js";

/** Returns a trace for each wanted exchange, up to the first in which the code behaves differently. */
export function retrace(
  replicas: Replicas,
  { exchanges, skipped, variables }: TraceRequest,
  watchesState: boolean,
): Trace[] {
  const traces: Trace[] = [];
  for (const [place, exchange] of exchanges.entries()) {
    const { output, trace } = replicas.repeat(
      exchange,
      place < skipped ? undefined : { watchesState, variables },
    );
    // An endless loop is interrupted at another iteration, so it may have printed fewer lines.
    if (output !== exchange.output && !(hasEnded({ output }) && hasEnded(exchange))) {
      break;
    }
    if (trace) {
      traces.push(JSON.parse(trace));
    }
  }
  return traces;
}
