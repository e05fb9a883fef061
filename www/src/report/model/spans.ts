/** Which stretch of a run is shown. */
import { momentAt, type Span, zoomed } from "../../core/time/scale.js";
import type { Operation, Run } from "../run.js";
import { countUntil } from "./lanes.js";

/** So many messages, or lines, can be told apart on a screen. */
const LEGIBLE = 50;
const SHORTEST_US = 4000;

/** The operations that contradict each other; the wrong answer is the last. */
export function contradicting({ failure, operations }: Run): Operation[] {
  return failure?.contradicting.flatMap((at) => operations[at] ?? []) ?? [];
}

/** The failure with what it contradicts. None: there is none, or it is not that of a moment. */
export function failureSpan(run: Run): Span | undefined {
  const { failure } = run;
  const operations = contradicting(run);
  if (!failure || (operations.length === 0 && ["test", "silent"].includes(failure.kind))) {
    return undefined;
  }
  const to = operations.at(-1)?.ended_us ?? failure.at_us;
  const legible = legibleUs(run, to);
  const near = failure.steps.find(({ at_us }) => to - at_us <= 4 * legible)?.at_us ?? to;
  const from = operations.reduce(
    (us, it) => Math.min(us, it.called_us),
    operations.length > 0 ? to : Math.min(near, to - legible),
  );
  const length = Math.max(to - from, SHORTEST_US);
  return { from_us: Math.max(0, to - 1.25 * length), to_us: to + 0.3 * length };
}

/** All of it, with room for the words beside a failure at its end. */
export function wholeSpan(run: Run): Span {
  return {
    from_us: 0,
    to_us: Math.max(run.end_us * 1.01, failureSpan(run)?.to_us ?? 0, SHORTEST_US),
  };
}

/** `by` times as near, around a moment if that is in sight. */
export function nearer(run: Run, span: Span, us: number, by: number): Span {
  const around = us >= span.from_us && us <= span.to_us ? us : momentAt(span, 0.5);
  return zoomed(span, wholeSpan(run), around, by) ?? wholeSpan(run);
}

/** How long it took, before a moment, for as much to happen as can be told apart. */
function legibleUs({ messages, lines, states }: Run, us: number): number {
  const back = <T>(all: readonly T[], time: (it: T) => number) => {
    const first = all[countUntil(all, us, time) - LEGIBLE];
    return first ? us - time(first) : us;
  };
  return messages.length > 0
    ? back(messages, (it) => it.sent_us)
    : back<{ at_us: number }>(lines.length > 0 ? lines : states, (it) => it.at_us);
}
