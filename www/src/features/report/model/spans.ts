/** Chooses the time span of a run that is shown. */
import { momentAt, type Span, zoomed } from "../../../picture/canvas/time-scale.js";
import type { Operation, Run } from "../run.js";
import { lateness } from "./lanes.js";
import { countUntil } from "./sorted.js";
import type { Thing } from "./things.js";

/** The number of messages or log lines that are still distinguishable on one screen. */
const LEGIBLE = 30;
const SHORTEST_US = 4000;
/** Failures of these kinds have no single moment. */
const LASTING = ["test", "silent", "failover"];

/** Returns the operations that contradict each other. The last one has the wrong answer. */
export function contradicting({ failure, operations }: Run): Operation[] {
  return failure?.contradicting.flatMap((at) => operations[at] ?? []) ?? [];
}

/** Returns the key of the selected operation, or else the key of the wrong answer. */
export function keyInFocus(run: Run, picked: Thing | undefined): string | undefined {
  return (picked?.kind === "operation" ? run.operations[picked.at] : contradicting(run).at(-1))
    ?.key;
}

/**
 * Returns the span that shows the failure and the operations it contradicts, or `undefined` if the
 * run passed or its failure has no single moment.
 */
export function failureSpan(run: Run): Span | undefined {
  const { failure } = run;
  const operations = contradicting(run);
  if (!failure || (operations.length === 0 && LASTING.includes(failure.kind))) {
    return undefined;
  }
  const wrong = operations.at(-1);
  const to = wrong?.ended_us ?? failure.at_us;
  const close = closeUs(run, to);
  const first = wrong && (overlooked(operations) ?? wrong);
  // If the wrong answer contradicts no other operation, widen the span to show its neighbours.
  const around = operations.length > 1 ? 0 : close;
  // Include a recent kill, because lost state is visible only next to the replica's state before
  // the kill.
  const node = run.nodes.indexOf(failure.node ?? "");
  const kill = run.faults.findLast(
    (it) =>
      it.kind === "kill" &&
      it.nodes.includes(node) &&
      it.until_us <= to &&
      to - it.until_us < close,
  );
  const needed = Math.max(
    around,
    first ? to - first.called_us : 1.5 * (to - (kill?.from_us ?? to)),
  );
  // Leave out much earlier events, which would make the failure too small to see. The failure's
  // steps lead to them.
  const earlier = wrong
    ? operations.map((it) => it.called_us)
    : failure.steps.map((it) => it.at_us);
  const length = earlier.reduce(
    (most, us) =>
      to - us <= (wrong && run.nodes.length === 0 ? 10 : 3) * needed
        ? Math.max(most, to - us)
        : most,
    Math.max(needed, SHORTEST_US),
  );
  return { from_us: Math.max(0, to - 1.25 * length), to_us: to + 0.3 * length };
}

/**
 * Returns the last of the contradicting operations that succeeded before the wrong one was called.
 */
export function overlooked(operations: readonly Operation[]): Operation | undefined {
  const calledUs = operations.at(-1)?.called_us ?? 0;
  return operations.findLast(
    ({ outcome, ended_us = calledUs }) => outcome === "ok" && ended_us < calledUs,
  );
}

/**
 * Returns the failure's span if it contains `us`, and otherwise a span around `us` in which
 * messages are distinguishable.
 */
export function spanAt(run: Run, us: number): Span {
  const span = failureSpan(run);
  if (span && us >= span.from_us && us <= span.to_us) {
    return span;
  }
  const half = Math.max(closeUs(run, us), SHORTEST_US);
  return { from_us: Math.max(0, us - half), to_us: Math.min(us + half, wholeSpan(run).to_us) };
}

/**
 * Returns the view of one of the failure's steps. A step about a message shows its whole way, unless
 * it was under way for so long that nothing else would be legible.
 */
export function viewOfStep(run: Run, step: number) {
  const { at_us: cursorUs = 0, message = -1 } = run.failure?.steps[step] ?? {};
  const sentUs = run.messages[message]?.sent_us;
  if (sentUs === undefined) {
    return { step, cursorUs, span: spanAt(run, cursorUs) };
  }
  const close = Math.max(closeUs(run, cursorUs), SHORTEST_US);
  const flight = cursorUs - sentUs;
  const crossed = run.messages.filter(
    (it) => it.label && it.sent_us >= sentUs && it.sent_us <= cursorUs,
  );
  const isWhole = flight < close || crossed.length <= 2 * LEGIBLE;
  const length = isWhole
    ? Math.max(flight, Math.min(close / 3, 8 * flight), SHORTEST_US)
    : close / 2;
  // Include the failure if it follows soon.
  const failedUs = Math.max(cursorUs, run.failure?.at_us ?? 0);
  const lastUs = failedUs - cursorUs <= 2 * length ? failedUs : cursorUs;
  const span = { from_us: Math.max(0, cursorUs - 1.2 * length), to_us: lastUs + 0.3 * length };
  return { step, cursorUs, span };
}

/** Returns the view of the step that did the damage, if the judge has found it. */
export function viewOfCulprit(run: Run) {
  const step = run.failure?.steps.findIndex(({ is_culprit }) => is_culprit) ?? -1;
  return step < 0 ? undefined : viewOfStep(run, step);
}

/** Returns the span of the whole run, with room for the label of a failure at its end. */
export function wholeSpan(run: Run): Span {
  return {
    from_us: 0,
    to_us: Math.max(run.end_us * 1.01, failureSpan(run)?.to_us ?? 0, SHORTEST_US),
  };
}

/**
 * Returns the span zoomed in by the factor `by`, around `us` if that is visible and otherwise
 * around the middle.
 */
export function nearer(run: Run, span: Span, us: number, by: number): Span {
  const around = us >= span.from_us && us <= span.to_us ? us : momentAt(span, 0.5);
  return zoomed(span, wholeSpan(run), around, by) ?? wholeSpan(run);
}

/**
 * Returns the length of a zoomed-in span at `us`: twelve times the 75th percentile of the latency
 * of recent messages, not counting late ones. If no latency is known, returns the time since the
 * earliest of the last `LEGIBLE` events.
 */
function closeUs(run: Run, us: number): number {
  const { messages, lines, states, operations } = run;
  const last = <T>(all: readonly T[], time: (it: T) => number) => {
    const end = countUntil(all, us, time);
    return all.slice(Math.max(0, end - LEGIBLE), end);
  };
  const sent = last(messages, (it) => it.sent_us);
  const flights = sent
    .filter((it) => !lateness(run, it))
    .map((it) => (it.arrived_us ?? 0) - it.sent_us)
    .filter((it) => it > 0)
    .sort((a, b) => a - b);
  const usual = flights[Math.floor(flights.length * 0.75)];
  const [earliest] = last<{ at_us: number }>(lines.length > 0 ? lines : states, (it) => it.at_us);
  const first =
    sent[0]?.sent_us ?? earliest?.at_us ?? last(operations, (it) => it.called_us)[0]?.called_us;
  return usual ? 12 * usual : us - (first ?? 0);
}
