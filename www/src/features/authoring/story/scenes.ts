/** Turns a performance into scenes. It needs no browser and no simulator. */

import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import type {
  HarmReport,
  PerformedEvent,
  PerformedStep,
  ReplicaChange,
  StoryMessage,
  StoryPerformance,
} from "../../../../pkg/raftarium.js";
import { IS_REPLY } from "../../../base/text/messages.js";
import { worded } from "../../../base/text/say.js";
import { PERSON } from "../../../base/wasm/person.js";
import type { Entry, Message, Replica, Scene } from "../../../picture/scene/scene.js";

/** The events of a long step share its time. */
const PACE = { eventMs: 750, stepMsMax: 8000 };
/** A delayed message waits here, a lost one ends here, and a still picture has its labels here. */
const HALFWAY = 0.5;

/** A range of entries in one log. */
export interface Span {
  readonly id: number;
  readonly first: number;
  readonly last: number;
}

/** The cluster between two events. Its only messages are the delayed ones. */
export interface Moment {
  readonly scene: Scene;
  readonly harm?: HarmReport | undefined;
  /** The entries that have been appended since the latest sentence. */
  readonly fresh: readonly Span[];
  /** The index that must be visible if the logs are too long for the picture. */
  readonly focus: number;
}

/** A step with the moment before each of its events, and the moment at its end. */
export interface Step extends PerformedStep {
  readonly moments: readonly Moment[];
  readonly end: Moment;
}

/** Everything that one picture shows. */
export interface Frame {
  readonly moment: Moment;
  readonly messages: readonly Message[];
  /** The places of the `prevLogIndex` that the messages reject. */
  readonly rejected: readonly Span[];
  /** The place of the event whose sentences describe the picture, or -1. */
  readonly told: number;
}

export function stepsOf(story: StoryPerformance): Step[] {
  const logs: Entry[][] = [];
  const sides: number[] = [];
  const hidden = story.first_index - 1;
  const apply = (scene: Scene, changes: readonly ReplicaChange[]): Scene => {
    const replicas = [...scene.replicas];
    for (const change of changes) {
      const { id, kept, appended, snapshot, side } = change;
      const log = [
        ...(logs[id] ?? []).slice(0, Math.max(0, kept - hidden)),
        ...appended.slice(Math.max(0, hidden - kept)),
      ];
      [logs[id], sides[id]] = [log, side];
      replicas[id - 1] = replicaOf(story, change, log.slice(Math.max(0, snapshot - hidden)));
    }
    const cuts = replicas.flatMap(({ id: from }) =>
      replicas.filter(({ id }) => sides[id] !== sides[from]).map(({ id: to }) => ({ from, to })),
    );
    return { ...scene, replicas, cuts };
  };
  let now: Moment = {
    scene: apply({ replicas: [], clients: [], messages: [], cuts: [] }, story.opening),
    fresh: [],
    focus: Math.max(0, ...appendedBy(story.opening).map(({ last }) => last)),
  };
  return story.steps.map((step) => {
    now = { ...now, fresh: [] };
    const moments = step.events.map((event) => {
      const before = now;
      const fresh = appendedBy(event.changes);
      const delayed = event.messages.filter(({ fate }) => fate === "delayed");
      const messages = [
        ...stillDelayed(before, event),
        ...delayed.map((message) => messageOf(message, HALFWAY)),
      ];
      now = {
        scene: { ...apply(before.scene, event.changes), messages },
        harm: event.harm ?? before.harm,
        fresh: event.sentences.length > 0 ? fresh : [...before.fresh, ...fresh],
        focus: event.harm?.index ?? (fresh[0] ?? rejectedIn(event)[0])?.last ?? before.focus,
      };
      return before;
    });
    return { ...step, moments, end: now };
  });
}

/** Returns the wall time for which each event of a step plays. */
export function eventMs({ events }: Step): number {
  return Math.min(PACE.eventMs, PACE.stepMsMax / events.length);
}

/**
 * Returns the picture after `position` events of a step. At a fraction, an event's messages are on their way. A whole
 * number gives a still picture, which keeps the messages of the latest sentence as arrows.
 */
export function frameOf({ events, moments, end }: Step, position: number): Frame {
  const at = Math.ceil(position) - 1;
  const told = events.findLastIndex(({ sentences }, place) => place <= at && sentences.length > 0);
  const isStill = Number.isInteger(position);
  const event = events[isStill ? told : at];
  const moment = moments[isStill || event?.messages.length === 0 ? at + 1 : at] ?? end;
  if (!event) {
    return { moment, messages: moment.scene.messages, rejected: [], told };
  }
  const moving = event.messages.map((message) => {
    const start = moment.scene.messages.some(({ id }) => id === message.id) ? HALFWAY : 0;
    return messageOf(message, isStill ? HALFWAY : start + (1 - start) * (position - at));
  });
  const messages = [...stillDelayed(moment, event), ...moving];
  return { moment, messages, rejected: rejectedIn(event), told };
}

function replicaOf({ names }: StoryPerformance, change: ReplicaChange, entries: Entry[]): Replica {
  const { id, role, term, voted_for: vote, votes, commit, snapshot, keys } = change;
  return {
    id,
    name: names[id - 1] ?? "",
    status: role ? "running" : "crashed",
    role,
    term,
    votedFor: vote && role === "follower" ? names[vote - 1] : undefined,
    votes: votes ? [{ count: votes, needed: Math.floor(names.length / 2) + 1 }] : undefined,
    log: { last: change.kept + change.appended.length, entries, commit, snapshot },
    store: { pairs: change.store.map(([key, value]) => ({ key, value })), keys, applied: commit },
  };
}

function messageOf(
  { id, from, to, kind, term, label, fate }: StoryMessage,
  share: number,
): Message {
  const hasStopped = fate !== "arrives" && share >= HALFWAY;
  const isLost = hasStopped && fate === "lost";
  return {
    id,
    from: from || -PERSON,
    to: to || -PERSON,
    kind,
    term,
    share: hasStopped ? HALFWAY : share,
    label: [worded(label), isLost ? words.lost : ""].filter(Boolean),
    isReply: IS_REPLY[kind],
    isHeld: hasStopped && !isLost,
    isLost,
  };
}

function stillDelayed({ scene }: Moment, { messages }: PerformedEvent): Message[] {
  return scene.messages.filter((held) => !messages.some(({ id }) => id === held.id));
}

function appendedBy(changes: readonly ReplicaChange[]): Span[] {
  return changes
    .map(({ id, kept, appended }) => ({ id, first: kept + 1, last: kept + appended.length }))
    .filter(({ first, last }) => first <= last);
}

function rejectedIn({ messages }: PerformedEvent): Span[] {
  return messages.flatMap(({ from, kind, prev_log_index: index }) =>
    index && kind === "append_rejected" ? { id: from, first: index, last: index } : [],
  );
}
