/** Reads a step's text as a reader does, and compares it with the replicas and with the run's event graph. */
import {
  type Decision,
  Due,
  type Happening,
  HappeningField,
  type MessageSummary,
  type Simulation,
} from "../../pkg/raftarium.js";
import { decisionText, earlyStartText } from "../../src/base/text/events/decisions.js";
import { messageText } from "../../src/base/text/messages.js";
import { endOf } from "../../src/picture/scene/scene.js";
import type { Laboratory } from "../laboratory/model.js";

/** Figure 2's variables, by keys such as “R1 nextIndex[R2]”. A log is its entries' terms. */
type Variables = Map<string, string>;

export interface Step {
  readonly text: string;
  /** The numbers of the step's first and last event. */
  readonly first: number;
  readonly last: number;
  /** The variables before and after the step. A step over ticks also has those after its ticks. */
  readonly states: readonly Variables[];
  /** The decisions that the event graph leaves out, each with its replica. */
  readonly routine: readonly [number, Decision][];
}

/** Takes a step, and records it. */
export function takeStep(lab: Laboratory, step: () => void, skipsTicks = false): Step {
  const { simulation: world, controller } = lab;
  const { events, nowUs } = world;
  const states = [realState(world)];
  const { loop } = controller;
  const proceed = loop?.step;
  if (loop && proceed && skipsTicks) {
    loop.step = () => {
      if (world.nextDue(Infinity) !== Due.Tick) {
        states.push(realState(world));
      }
      return proceed.call(loop);
    };
  }
  step();
  Object.assign(loop ?? {}, { step: proceed });
  states.push(realState(world));
  const routine = world.view().replicas.flatMap(({ id }) =>
    world
      .replica(id, 0)
      .decisions.filter(({ at_us }) => at_us >= nowUs)
      .filter(({ decision }) =>
        /"kept"}|no_quorum|"(rejected|ignored)"}/.test(JSON.stringify(decision)),
      )
      .map(({ decision }): [number, Decision] => [id, decision]),
  );
  return { text: controller.state.status, first: events + 1, last: world.events, states, routine };
}

/** Returns all that has happened in the run, by the event's number. */
export function happeningsOf(world: Simulation): Map<number, Happening[]> {
  let progress = world.trace(world.branches().shown, 0, world.nowUs);
  while (!progress.done) {
    progress = world.traceOn(100_000);
  }
  const length = world.traced(0).length / HappeningField.Stride;
  const byEvent = new Map<number, Happening[]>();
  for (let id = 0; id < length; id += 1) {
    const happening = world.happening(id);
    byEvent.set(happening.event, [...(byEvent.get(happening.event) ?? []), happening]);
  }
  return byEvent;
}

/** Returns the names of the claims in which a step's text is untrue or incomplete. */
export function faultsOf(step: Step, byEvent: Map<number, Happening[]>): string[] {
  const { first, last, text } = step;
  const all = Array.from({ length: last - first + 1 }, (_, at) => byEvent.get(first + at) ?? []);
  const ofLast = all.at(-1) ?? [];
  const checks = {
    changes: namesChanges(step),
    decisions: namesRealDecisions(step, all.flat()),
    timeouts: namesTimeouts(text, all.flat()),
    rejection: namesRejection(text, ofLast),
    sent: namesSent(text, all.flat(), ofLast),
    loss: namesLoss(step, all.flat()),
  };
  return Object.entries(checks).flatMap(([name, holds]) => (holds ? [] : name));
}

function realState(world: Simulation): Variables {
  const state: Variables = new Map();
  for (const { id } of world.view().replicas) {
    const { view, followers, entries } = world.replica(id, 1000);
    const set = (name: string, value: unknown) => state.set(`R${id} ${name}`, String(value));
    set("currentTerm", view.term);
    set("votedFor", view.voted_for ? `R${view.voted_for}` : "none");
    const terms = entries.flatMap(({ index, term }) => (index > view.snapshot_index ? term : []));
    set("log[]", [view.snapshot_index, ...terms]);
    if (view.status !== "crashed") {
      set("commitIndex", view.commit_index);
      set("lastApplied", view.last_applied);
    }
    for (const follower of followers) {
      set(`nextIndex[R${follower.id}]`, follower.next_index);
      set(`matchIndex[R${follower.id}]`, follower.match_index);
    }
  }
  return state;
}

const LOG = String.raw`\d+ entr(?:y|ies)(?: after index \d+)?(?: \(last term \d+\))?`;
const VALUE = String.raw`${LOG}|R?\d+|none`;
const CHANGE = String.raw`(\w+(?:\[\w*\])?) (${VALUE}) → (${VALUE})`;
const LOSS = /(R\d+) has lost (.+?), which/;

/** Returns the changes in a text. A change belongs to the replica that was last named before a colon. */
export function changesIn(text: string) {
  let replica = "";
  const found = text.matchAll(new RegExp(String.raw`(R\d+): |${CHANGE}`, "g"));
  const named = [...found].flatMap(([, label, name, old = "", value = ""]) => {
    replica = label ?? replica;
    return name ? [{ key: `${replica} ${name}`, old, value }] : [];
  });
  const counts = [...text.matchAll(/and (\d+) more change/g)].map(([, count]) => Number(count));
  return { named, counts };
}

/** Returns the wordings that are true of a real value. */
function wordings(key: string, real = "none"): string[] {
  if (!key.endsWith("log[]")) {
    return [real];
  }
  const [snapshot, ...terms] = real.split(",");
  const length = `${terms.length} ${terms.length === 1 ? "entry" : "entries"}`;
  const log = snapshot === "0" ? length : `${length} after index ${snapshot}`;
  return [log, `${log} (last term ${terms.at(-1)})`];
}

/** True if the text is right about the changes. Those of skipped ticks must come first, in sentences of their own. */
function namesChanges({ text, states: [before, next, after] }: Step): boolean {
  if (!before || !next || !after) {
    return Boolean(before && next && namesChangesBetween(text, before, next));
  }
  const starts = [0, ...[...text.matchAll(/\. /g)].map(({ index }) => index + 2)];
  return starts.some(
    (at) =>
      namesChangesBetween(text.slice(0, at), before, next) &&
      namesChangesBetween(text.slice(at), next, after),
  );
}

/** True if each named change is real, and each real one is named, counted or said to be lost. */
function namesChangesBetween(text: string, before: Variables, after: Variables): boolean {
  const { named, counts } = changesIn(text);
  const loser = LOSS.exec(text)?.[1];
  const changed = [...new Set([...before.keys(), ...after.keys()])]
    .filter((key) => before.get(key) !== after.get(key))
    .filter((key) => after.has(key) || !key.startsWith(`${loser} `));
  return (
    named.every(
      ({ key, old, value }) =>
        changed.includes(key) &&
        old !== value &&
        wordings(key, before.get(key)).includes(old) &&
        wordings(key, after.get(key)).includes(value),
    ) &&
    new Set(named.map(({ key }) => key)).size === named.length &&
    named.length === Math.min(3, changed.length) &&
    String(counts) === (changed.length > 3 ? String(changed.length - 3) : "")
  );
}

function decisionsIn(happenings: readonly Happening[]): [number, Decision][] {
  return happenings.flatMap(({ place, what }): [number, Decision][] =>
    "decided" in what && typeof place === "object" && "replica" in place
      ? [[place.replica, what.decided]]
      : [],
  );
}

/** True if a replica's name and a colon are always followed by a change, or by one of its real decisions. */
function namesRealDecisions({ text, routine }: Step, happenings: readonly Happening[]): boolean {
  const real = [...decisionsIn(happenings), ...routine];
  return [...text.matchAll(/(?<=^|\. )R(\d+): /g)].every(({ 0: label, 1: id, index }) => {
    const rest = text.slice(index + label.length);
    return (
      new RegExp(`^${CHANGE}`).test(rest) ||
      real.some(
        ([replica, decision], at) =>
          replica === Number(id) &&
          rest.startsWith(
            (text.includes(`R${id} times out early`) && earlyStartText(decision)) ||
              decisionText(decision, real[at + 1]?.[1]),
          ),
      )
    );
  });
}

/** True if exactly those replicas are said to have timed out that have, and each only once. */
function namesTimeouts(text: string, happenings: readonly Happening[]): boolean {
  const real = decisionsIn(happenings).flatMap(([id, decision]) =>
    /^{"election":{"decision":{"start/.test(JSON.stringify(decision)) ? id : [],
  );
  const told = [...text.matchAll(/R(\d+): [^.]*: the timer ran out/g)].map(([, id]) => Number(id));
  const early = Number(/^R(\d+) times out early/.exec(text)?.[1]);
  if (real.includes(early)) {
    return told.length === 0;
  }
  const count = Math.min(3, new Set(real).size);
  return told.every((id) => real.includes(id)) && told.length >= count;
}

/** True if an arriving message is said to be rejected or ignored for its term exactly if it was. */
function namesRejection(text: string, happenings: readonly Happening[]): boolean {
  const told = /(R\d+): (Rejected|Ignored) R\d+'s message .*? in term (\d+)/.exec(text)?.slice(1);
  const real = happenings.flatMap(({ what }) => {
    const { letter, outcome } = "received" in what ? what.received : {};
    const isOld = typeof outcome === "object" && "older_term" in outcome;
    const isRequest = /heartbeat|append_entries|install_snap|timeout_now/.test(letter?.kind ?? "");
    // A vote request has a decision of its own.
    return isOld && letter && !/^request_/.test(letter.kind)
      ? [`R${endOf(letter.to)}`, isRequest ? "Rejected" : "Ignored", outcome.older_term.current]
      : [];
  });
  // A replica that is unfrozen takes all waiting messages at once.
  return text.includes("is unfrozen") || String(told ?? []) === String(real);
}

/** True if the named messages were sent, and no tick or disk write sends any in silence. */
function namesSent(text: string, all: readonly Happening[], ofLast: readonly Happening[]): boolean {
  const sentIn = (happenings: readonly Happening[]) =>
    happenings.flatMap(({ what }) => ("sent" in what && !what.sent.duplicate ? what.sent : []));
  const [, count = 1, message] =
    /(?:A message leaves|(\d+) messages leave\. The first): ([^.]*)\./.exec(text) ?? [];
  if (!message) {
    return sentIn(ofLast).length === 0 || !/(ticks|finishes its write)\.$/.test(text);
  }
  // Several actions by hand are one step.
  const isByHand = all.some(({ what }) => "done" in what);
  const real = sentIn(isByHand && sentIn(ofLast).length === 0 ? all : ofLast);
  return real.length === Number(count) && real[0] !== undefined && message === textOf(real[0]);
}

function textOf({ message, from, to, ...rest }: MessageSummary): string {
  return messageText({ ...rest, id: message, from: endOf(from), to: endOf(to), held: false });
}

/** True if exactly a replica that crashes is said to lose variables, and all that it loses are named. */
function namesLoss({ text, states }: Step, happenings: readonly Happening[]): boolean {
  const [, replica, names = ""] = LOSS.exec(text) ?? [];
  const wiped = happenings.find(({ what }) => "crashed" in what)?.place;
  const real = typeof wiped === "object" && "replica" in wiped ? `R${wiped.replica}` : undefined;
  const hasLed = [...(states.at(-2)?.keys() ?? [])].some((it) => it.startsWith(`${real} next`));
  const lost = ["commitIndex", "lastApplied", ...(hasLed ? ["nextIndex[]", "matchIndex[]"] : [])];
  return replica === real && (!real || String(names.split(/, | and /)) === String(lost));
}
