/** Replays the two runs of a lesson's endings to a moment, and keeps what their pictures need. */
import type { Lesson, Simulation } from "../../../../pkg/raftarium.js";
import { commandText, outcomeText } from "../../../base/text/message-words.js";
import { spaced } from "../../../base/text/notation.js";
import { translated } from "../../../base/text/say.js";
import { harmIn } from "../../../model/describe/find-harm.js";
import { sceneNow } from "../../../model/describe/simulated.js";
import { goOn, inCopy } from "../../../model/world/copies.js";
import { type Cell, cellOf } from "../../../picture/paint/logs/cells.js";
import type { Harm } from "../../../picture/scene/harm.js";
import type { Replica, Scene } from "../../../picture/scene/scene.js";
import type { Cause, Chapter, Endings } from "../chapters/course.js";

export interface Ending {
  readonly isOn: boolean;
  readonly about: string;
  /** The heading, once the run has reached its end. A harm's stamp takes its place. */
  readonly verdict: string | undefined;
  readonly harm: Harm | undefined;
  /** The causes that have happened so far. */
  readonly causes: readonly Cause[];
  /** The cluster. Its stores hold only the key that the lesson is about. */
  readonly scene: Scene;
  readonly order: readonly number[];
  /** The entries below each replica, in order of ID. It is `undefined` if the lesson is about who leads. */
  readonly entries: readonly (readonly ShownEntry[])[] | undefined;
  /** False before the lessons have explained terms. */
  readonly hasTerms: boolean;
  /** The last put of the key that the learner was told is saved, and the outcome of a read after it. */
  readonly saved: string | undefined;
  readonly read: string | undefined;
}

export interface ShownEntry {
  readonly index: number;
  /** The cell is struck out if the replica once had this put, and has lost it. */
  readonly cell: Cell;
  /** True if the replica's value comes from this entry. */
  readonly isWriter: boolean;
  /** True if the replica has gone past this put without changing its value. */
  readonly isSkipped: boolean;
}

/** The key that every lesson is about. */
const KEY = "x";
const NOTICES = 200;
/** The logs are searched this often for puts that may be lost later. No message is faster. */
const SAMPLE_US = 10_000;

/** Returns the time at which the later of the two runs ends. */
export function endUsOf(chapter: Chapter, endings: Endings): number {
  return Math.max(...runsOf(chapter, endings).map(({ endUs }) => endUs));
}

/** Returns the run without the rule, and the run with it. */
export function endingsAt(chapter: Chapter, endings: Endings, us: number): Ending[] {
  return runsOf(chapter, endings).map(({ side, part: { recording, steps }, endUs }) =>
    inCopy(recording, recording.seed, (world) => {
      const isOn = side === "on";
      const show = steps.at(-1)?.show ?? [];
      const puts = playTo(world, Math.min(us, endUs), endings.entries ?? []);
      const scene = sceneNow(world);
      const replicas = scene.replicas.map(withOneKey);
      const verdict = us >= endUs ? endings[isOn ? "good" : "bad"] : undefined;
      return {
        isOn,
        about: translated(isOn ? endings.with : endings.without),
        verdict: verdict && translated(verdict),
        harm: harmIn(world, world.view()),
        causes: endings.causes[side].filter(({ at_us }) => at_us <= us),
        scene: { ...scene, replicas },
        order: endings.order ?? replicas.map(({ id }) => id),
        entries:
          endings.entries &&
          replicas.map((replica) => entriesOf(replica, endings.entries ?? [], puts)),
        hasTerms: show.includes("terms"),
        ...toldIn(world),
      };
    }),
  );
}

function runsOf({ parts }: Chapter, endings: Endings) {
  return (["off", "on"] as const).map((side) => {
    const part = parts[endings[side] - 1] as Lesson;
    return { side, part, endUs: endings.until_us?.[side] ?? part.steps.at(-1)?.at_us ?? 0 };
  });
}

/** Plays the run, and returns the first put that each replica ever had at each of the indices. */
function playTo(world: Simulation, untilUs: number, indices: readonly number[]): Map<string, Cell> {
  const puts = new Map<string, Cell>();
  const places = world.view().replicas.flatMap(({ id }) => indices.map((index) => ({ id, index })));
  for (let us = 0; us < untilUs + SAMPLE_US; us += SAMPLE_US) {
    goOn(world, Math.min(us, untilUs));
    for (const { id, index } of places.filter(({ id, index }) => !puts.has(`${id} ${index}`))) {
      const { term, command } = world.entry(id, index) ?? {};
      if (command && "put" in command.operation) {
        puts.set(`${id} ${index}`, {
          term,
          command: commandText(command.operation),
          state: "struck",
        });
      }
    }
  }
  return puts;
}

function withOneKey({ id, name, status, role, term, log, store }: Replica): Replica {
  const pairs = store?.pairs.filter(({ key }) => key === KEY) ?? [];
  return {
    id,
    name,
    status,
    role,
    term,
    log,
    store: store && { ...store, pairs, keys: pairs.length },
  };
}

/** Returns the entry that wrote the replica's value, and the puts that are or were at the chosen indices. */
function entriesOf(
  { id, log = { last: 0 }, store }: Replica,
  indices: readonly number[],
  puts: Map<string, Cell>,
): ShownEntry[] {
  const { entries = [] } = log;
  const [pair] = store?.pairs ?? [];
  // The last applied put need not be the writer, because a session skips a repeated request.
  const writer = pair
    ? 1 +
      entries
        .slice(0, store?.applied)
        .findLastIndex(({ command }) => command === commandText({ put: pair }))
    : 0;
  return [...new Set([...indices, writer])]
    .sort((a, b) => a - b)
    .flatMap((index) => {
      const [entry, put] = [entries[index - 1], puts.get(`${id} ${index}`)];
      const isLost = put !== undefined && put.term !== entry?.term;
      const isWriter = index === writer;
      const cell = entry && (isWriter || (put && !isLost)) ? cellOf(entry, index, log) : put;
      const isSkipped = !isLost && index > writer && index <= (store?.applied ?? 0);
      return cell ? [{ index, cell, isWriter, isSkipped }] : [];
    });
}

function toldIn(world: Simulation): Pick<Ending, "saved" | "read"> {
  const answers = world
    .journal(NOTICES)
    .flatMap(({ what }) => ("answered" in what ? [what.answered] : []));
  const put = answers.findLast(
    ({ operation, answer }) =>
      answer === "written" && "put" in operation && operation.put.key === KEY,
  );
  const last = answers.at(-1);
  return {
    saved: put && spaced(commandText(put.operation)),
    read:
      last && "get" in last.operation
        ? spaced(outcomeText(last.operation, last.answer).text)
        : undefined,
  };
}
