/** Makes the narrator's line: the sentence for which time waits, or else the current caption or the latest outcome. */
import actions from "../../../../src/text/en/actions.json" with { type: "json" };
import byHand from "../../../../src/text/en/by-hand.json" with { type: "json" };
import panels from "../../../../src/text/en/panels.json" with { type: "json" };
import words from "../../../../src/text/en/tour.json" with { type: "json" };
import type { Action, Intervention, StepSubject, View } from "../../../pkg/raftarium.js";
import { snapshotText } from "../../base/text/actions.js";
import type { JournalLine } from "../../base/text/events/journal.js";
import { keepPairs, operationText, seconds } from "../../base/text/names.js";
import { runSummary } from "../../base/text/run-summary.js";
import { joined, say, translated } from "../../base/text/say.js";
import { PERSON } from "../../base/wasm/person.js";
import { captionsAt, mayNarrateRecording, narrationSeed } from "../state/captions.js";
import type { State } from "../state/state.js";
import type { RunningWorld } from "../world/running-world.js";
import { wordsMaxOf } from "./captions.js";
import { awaitsFirstElection, type Fact } from "./facts.js";
import type { NarratorFlow } from "./flow.js";
import { marksOf } from "./kinds.js";
import { latestMoveText } from "./move-text.js";
import { lastCaptionExpiresUs } from "./plot.js";
import type { Replay } from "./replay.js";
import type { NarratorRoom } from "./room.js";
import { captionParts, factText, outcomeText } from "./sentences.js";

/** An outcome displaces the headline for this much wall time. */
const FRESH_MS = 4000;

export interface Line {
  /**
   * Time waits for a generated `step`, an author's `caption`, and the steps of a `replay`. It does not wait for the
   * `outcome` of a run in which the reader has acted, nor for the `background` of any other run. In a run by hand,
   * each `move` has its sentence or its caption.
   */
  readonly kind: "step" | "caption" | "replay" | "outcome" | "background" | "move";
  readonly text: string;
  /** The replicas and entries that a generated sentence names. */
  readonly names: readonly StepSubject[];
  /** The author's words in the text, if it has any. */
  readonly caption?: string | undefined;
  /** The fact from which the text was made, while time waits. */
  readonly fact?: Fact | undefined;
  /** The number of the author's caption that the text is from. It is 0 for the title before the first caption. */
  readonly captionNumber?: number | undefined;
  /** The number of the move, because two moves may have the same sentence. */
  readonly move?: number | undefined;
}

/** True for a generated sentence for which time waits. */
export function isGenerated(line: Line | undefined): boolean {
  return line?.kind === "step" || line?.kind === "replay";
}

export function holdsTime(line: Line | undefined): boolean {
  return isGenerated(line) || line?.kind === "caption";
}

/** True for a line that is shown in full, and spoken. */
export function isStressed(line: Line | undefined): boolean {
  return holdsTime(line) || line?.kind === "move";
}

/** Returns the number of the line's caption and the count of all captions, for a figure. */
export function counterOf({ line, run }: State, room: NarratorRoom | undefined) {
  const number = line?.captionNumber;
  const count = run?.scenario.story.length ?? 0;
  return number && room?.ends ? { number, count } : undefined;
}

export function lineOf(
  state: State,
  room: NarratorRoom | undefined,
  flow?: NarratorFlow,
  replay?: Replay,
  recalled?: Fact,
): Line | undefined {
  const fact = (replay ?? flow)?.queue.fact ?? recalled;
  if (fact && (replay || recalled || flow?.waits)) {
    const kind = replay ? "replay" : fact.kind === "caption" ? "caption" : "step";
    const text = factText(fact);
    const caption = kind === "caption" ? text : undefined;
    const captionNumber = fact.kind === "caption" ? fact.step + 1 : undefined;
    return { kind, text, names: marksOf(fact), caption, captionNumber, fact };
  }
  if (replay) {
    return { kind: "replay", text: replay.frame ? words.waits : words.seeking, names: [] };
  }
  const { run, frame } = state;
  if (!run || !frame || room?.line !== "reserved") {
    return undefined;
  }
  const { view } = frame;
  const done = run.interventionsUntil(view.events);
  const conclusion = fact && fact.kind !== "caption" ? factText(fact) : undefined;
  const outcome = room.yieldsToHeadline
    ? !conclusion && done.length > 0 && journalText(state, (it) => isFresh(it, view, state.speed))
    : (conclusion ??
      journalText(state, (it) => it.weight > 0 && !it.isCommit) ??
      startText(run, view));
  const subject = view.events === 0 ? subjectText(state, run, view, room) : undefined;
  const caption = subject === undefined ? authorsText(state, run, view, room) : undefined;
  const latest = subject ?? caption ?? outcome;
  const text = keepPairs(joined("sentences", [latest, overwriteText(run, done, view.now_us)]));
  const kind = done.length > 0 ? "outcome" : "background";
  const isNumbered = caption !== undefined && typeof run.scenario.story !== "string";
  const captionNumber = isNumbered ? captionsReached(run, view) : undefined;
  return { kind, text, names: [], caption, captionNumber };
}

/** Returns the line of a run that keeps time by moves. */
export function lineOfMoves(state: State, room: NarratorRoom | undefined): Line | undefined {
  const { run, frame } = state;
  const hasRoom = room?.line === "reserved" || (room?.line === "on_demand" && run?.done.length);
  return run && frame?.view.events && hasRoom
    ? run.look(() => moveLine(state, run, frame.view))
    : lineOf(state, room);
}

/** Returns the captions that the latest move has reached, or else that move's own sentence. */
function moveLine(state: State, run: RunningWorld, view: View): Line {
  const steps = captionsAt(state, view.events);
  const reached = steps.length > 0 ? run.call("story") : [];
  const beforeUs = view.now_us - run.timekeeping.moveUs;
  const captions = steps.filter((_, at) => (reached[at]?.at_us ?? -1) > beforeUs);
  const caption = keepPairs(
    joined(
      "sentences",
      captions.map((step) => translated(step.say)),
    ),
  );
  const line = { kind: "move", names: [], move: view.events } as const;
  return caption
    ? { ...line, text: caption, caption, captionNumber: reached.length }
    : { ...line, text: run.enter(latestMoveText) };
}

/** Says what a run is about, before it has begun. */
function subjectText(
  state: State,
  run: RunningWorld,
  view: View,
  room: NarratorRoom,
): string | undefined {
  const { story, title } = run.scenario;
  // A reader's run still has the title and the captions of the scenario with which it began. A program's actions are routine.
  const hasOwnSubject = state.opening?.isDriven || (story.length > 0 && mayNarrateRecording(state));
  if (run.recorded.length > 0 && !hasOwnSubject) {
    return runSummary(run.recorded, run);
  }
  if (!room.needsTitle || !title) {
    return undefined;
  }
  const text = authorsText(state, run, view, room) ?? startText(run, view);
  const heading = translated(title);
  return text && text !== heading ? say(actions.titled, { title: heading, text }) : heading;
}

function isFresh({ isMilestone, atUs }: JournalLine, view: View, speed: number): boolean {
  return Boolean(isMilestone) && view.now_us - atUs < FRESH_MS * 1000 * speed;
}

function journalText(
  { journal, frame }: State,
  matters: (line: JournalLine) => boolean,
): string | undefined {
  const line = journal.findLast(matters);
  if (line?.action && "take_snapshot" in line.action) {
    const { replica: id } = line.action.take_snapshot;
    const replica = frame?.view.replicas.find((it) => it.id === id);
    return joined("sentences", [line.text, replica && snapshotText(replica)]);
  }
  const ending = frame?.view.clients
    .map(({ latest }) => latest?.ending)
    .find((notice) => notice?.event === line?.event);
  return ending && "answered" in ending.what ? outcomeText(ending) : line?.text;
}

/** Returns the scenario's text or its current caption, unless the run has overtaken the last one. */
function authorsText(
  state: State,
  run: RunningWorld,
  view: View,
  { fits }: NarratorRoom,
): string | undefined {
  const { story, title } = run.scenario;
  if (typeof story === "string") {
    const holds = run.interventionsUntil(view.events).length === 0;
    return holds && story && narrationSeed(run) === undefined ? translated(story) : undefined;
  }
  const steps = captionsAt(state, view.events);
  const endUs = lastCaptionExpiresUs(steps, run);
  const isOvertaken = state.journal.some(({ atUs, isMilestone }) => isMilestone && atUs >= endUs);
  if (steps.length === 0 || isOvertaken) {
    return undefined;
  }
  const text = steps[captionsReached(run, view) - 1]?.say ?? title;
  // A figure rests on the last part of a caption that the line cannot hold, because the rule is at its end.
  return state.hasEnded && fits
    ? captionParts(text, wordsMaxOf(text, fits)).at(-1)
    : translated(text);
}

function captionsReached(run: RunningWorld, view: View): number {
  const { length } = run.look((world) => world.story()) ?? [];
  return view.events === 0 ? Math.min(1, length) : length;
}

function startText(run: RunningWorld, view: View): string | undefined {
  const written = narrationSeed(run);
  if (written !== undefined) {
    return say(panels.other_seed_below, { written, seed: run.seed });
  }
  if (!view.offers.clocks) {
    return run.nextActionUs === Infinity ? byHand.opening : undefined;
  }
  return awaitsFirstElection(view) ? words.opening : undefined;
}

/** Names the scenario's write that will replace, or has replaced, the user's latest one. */
function overwriteText(
  { scenario }: RunningWorld,
  done: readonly Intervention[],
  nowUs: number,
): string | undefined {
  const own = done.findLast(({ action }) => writeIn(action));
  if (!own) {
    return undefined;
  }
  const later = scenario.actions.flatMap(({ at_us, do: action }) => {
    const write = at_us > own.at_us && writeIn(action);
    return write && write.key === writeIn(own.action)?.key ? { ...write, at_us } : [];
  });
  const next = later.find(({ at_us }) => at_us > nowUs) ?? later.at(-1);
  return (
    next &&
    say(panels.overwrites, { request: operationText(next.operation), time: seconds(next.at_us) })
  );
}

/** Returns the write that an action sends in the user's name, if any. */
function writeIn(action: Action) {
  if (!("request" in action)) {
    return undefined;
  }
  const { client = PERSON, operation } = action.request;
  const [fields] = Object.values<{ key: string }>(operation);
  return client === PERSON && !("get" in operation) ? { key: fields?.key, operation } : undefined;
}
