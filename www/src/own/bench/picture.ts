/** Converts a moment of a recording into a picture for the lessons' stage, whose replicas count from 1. */
import words from "../../../../src/text/en/bench.json" with { type: "json" };
import stageWords from "../../../../src/text/en/stage.json" with { type: "json" };
import { type LinkView, MessageField } from "../../../pkg/raftarium.js";
import { FOLLOWING } from "../../core/log-window.js";
import { countUntil } from "../../report/model/sorted.js";
import { momentOf } from "../../report/model/view.js";
import type { Run } from "../../report/run.js";
import type { Card } from "../../stage/paint/lesson/client-card.js";
import { Spotlight } from "../../stage/paint/lesson/spotlight.js";
import type { Named } from "../../stage/paint/name.js";
import type { Picture } from "../../stage/paint/stage.js";
import { say } from "../../text/say.js";
import { kindsByNumber } from "../../wasm/in-flight.js";
import { PERSON } from "../../wasm/person.js";
import { harmOf } from "./harm.js";
import { bodyOf, type Flying, Recording } from "./recording.js";

/** A message that takes longer than this is drawn as held back. */
const HELD_US = 110_000;
const LABEL_LENGTH_MAX = 20;

/** Returns a recording in which no replica has started. */
export function emptyRecording(length: number): Recording {
  const nodes = Array.from({ length }, (_, node) => `n${node + 1}`);
  const lists = {
    clients: [],
    messages: [],
    operations: [],
    faults: [],
    lines: [],
    states: [],
    notes: [],
    campaign: [],
  };
  const run: Run = {
    judged_run: 1,
    source: "",
    clock: "virtual",
    end_us: 0,
    undecided: false,
    nodes,
    ...lists,
  };
  const replay = {
    run,
    exchanges: [],
    inputs_us: [],
    removed: [],
    missed: 0,
    blame: null,
    crash: undefined,
  };
  return new Recording("", { seed: 1 }, replay);
}

/** Returns the picture of a moment. While paused at a step, it outlines the replica, and gives its messages arrows. */
export function pictureAt(
  recording: Recording,
  us: number,
  playing: boolean,
): Omit<Picture, "focus" | "reducedMotion"> {
  const { lanes, run } = recording;
  const { view, logs } = momentOf(lanes, us);
  const step = playing ? undefined : recording.stepAt(us);
  const flying = drawnAt(recording, us);
  const lit = flying.filter(
    ({ sent_us, arrived_us }) => step?.us === us && [sent_us, arrived_us].includes(us),
  );
  const party = (lane: number) => (lane < run.nodes.length ? lane + 1 : ("client" as const));
  return {
    view: {
      ...view,
      replicas: view.replicas.map((replica) => withVote(recording, replica, us)),
      cuts: cutsAt(recording, us),
      clients: [],
      violation: undefined,
      broken: [],
      flaws: [],
    },
    nowUs: us,
    messages: packed(recording, flying, lit, us),
    external: { label: (id) => labelOf(run.messages[id]?.kind), card: cardAt(recording, us) },
    spotlight: new Spotlight(
      lit.map(({ from, to }) => ({ message: { from: party(from), to: party(to) } })),
      1,
    ),
    harm: us >= recording.failedUs ? harmOf(recording) : undefined,
    selected: step ? [step.node + 1] : [],
    logs: { ...logs, view: FOLLOWING, selected: undefined, watched: undefined, secondUs: 0 },
    plain: {
      timers: false,
      terms: lanes.reported.length > 0,
      logs: lanes.reports.logs,
      playsReplica: false,
      links: true,
      client: false,
      messages: "all",
      explains: false,
      held: () => ({ applied: [], pending: undefined }),
      disk() {
        throw new Error("The ring draws no disks.");
      },
    },
    playing,
    ...UNUSED,
  };
}

/** The parts of a picture that only the simulator can supply. */
const UNUSED = {
  store: () => [],
  chunk: () => undefined,
  message: () => undefined,
  followers: [],
  named: [],
  recent: [],
  ending: undefined,
  facts: undefined,
  regions: undefined,
  jumps: 0,
  speed: 0.01,
};

export function labelOf(kind = ""): string {
  return kind.length > LABEL_LENGTH_MAX ? `${kind.slice(0, LABEL_LENGTH_MAX)}…` : kind || "{…}";
}

/** Returns the messages to draw. A reply takes the place of its request, and a client's card that of its answer. */
export function drawnAt(recording: Recording, us: number): Flying[] {
  const flying = recording.flyingAt(us).filter(({ to }) => to < recording.run.nodes.length);
  const answered = flying.filter(({ sent_us }) => sent_us === us).map(({ to }) => to);
  return flying.filter(({ from, dueUs }) => dueUs !== us || !answered.includes(from));
}

function withVote({ lanes, plan }: Recording, replica: Named, us: number): Named {
  const vote = lanes.stateAt(replica.id - 1, us)?.vote;
  const leader = lanes.reigns.find(({ term, from_us }) => term === replica.term && from_us <= us);
  return {
    ...replica,
    // Stages pause no replica, except to let it keep its memory in a crash.
    status: plan.stage && replica.status === "paused" ? "crashed" : replica.status,
    // The votes that a candidate has counted are not reported.
    votes: [],
    voted_for: vote === undefined ? undefined : vote + 1,
    voteName: lanes.name(vote),
    leader: leader && leader.node + 1,
  };
}

/** Returns the directions of links that are cut, as `Active::loses` in the judge's engine decides it. */
function cutsAt({ lanes }: Recording, us: number): LinkView[] {
  const faults = lanes.faultsAt(us);
  const isCut = (from: number, to: number) =>
    faults.some(({ kind, nodes }) => {
      const [leaves, comes] = [nodes.includes(from), nodes.includes(to)];
      return kind === "other"
        ? leaves && comes && [from, to].includes(nodes[0] ?? -1)
        : leaves !== comes && ["cut", leaves ? "mute" : "deaf"].includes(kind);
    });
  return lanes.nodes.flatMap((from) =>
    lanes.nodes
      .filter((to) => to !== from && isCut(from, to))
      .map((to) => ({ from: from + 1, to: to + 1 })),
  );
}

function packed(
  recording: Recording,
  flying: readonly Flying[],
  lit: readonly Flying[],
  us: number,
): Float64Array {
  const { lanes, run } = recording;
  const rows = new Float64Array(flying.length * MessageField.Stride);
  const end = (lane: number) => (lane < run.nodes.length ? lane + 1 : -PERSON);
  for (const [place, message] of flying.entries()) {
    const { id, from, to, sent_us, dueUs } = message;
    const row = rows.subarray(place * MessageField.Stride);
    const sender = lanes.roleAt(from, sent_us);
    const flightUs = recording.flightUs(sent_us);
    const isHeld =
      Math.min(dueUs, run.end_us) - sent_us > HELD_US && us > sent_us + flightUs / 2 && us < dueUs;
    const isMidway = isHeld || lit.includes(message);
    row[MessageField.Id] = id;
    row[MessageField.From] = end(from);
    row[MessageField.To] = end(to);
    // The kind decides only the look: the messages of followers are outlined, like replies.
    row[MessageField.Kind] = kindsByNumber().indexOf(
      sender?.role === "follower" ? "append_accepted" : "append_entries",
    );
    row[MessageField.Term] = sender?.term ?? 0;
    row[MessageField.SentUs] = isMidway ? us - 1 : sent_us;
    row[MessageField.ArriveUs] = isMidway
      ? us + 1
      : dueUs - sent_us > HELD_US
        ? sent_us + flightUs
        : dueUs;
    row[MessageField.HeldUs] = isHeld ? us : -1;
    row[MessageField.LostUs] = -1;
  }
  return rows;
}

/** Returns the card of the client that was heard of last, with its last request and the answer. */
export function cardAt({ run, lanes, plan }: Recording, us: number): Card | undefined {
  const sent = run.messages.slice(
    0,
    countUntil(run.messages, us, ({ sent_us }) => sent_us),
  );
  const isClient = (lane: number) => /^c[1-9]/.test(lanes.name(lane));
  const last = sent.findLast(
    ({ from, to }) => Math.max(from, to) >= run.nodes.length && isClient(Math.max(from, to)),
  );
  const own = plan.play?.actions.findLast(({ at_us, action }) => at_us <= us && "key" in action);
  const client = own ? run.nodes.length : last && Math.max(last.from, last.to);
  const request = sent.findLast(
    ({ from, sent_us }) => from === client && sent_us >= (own?.at_us ?? 0),
  );
  const name = own ? stageWords.card_you : lanes.name(client);
  if (own && "node" in own.action && (!request || request.lost === "down")) {
    return {
      name,
      state: { kind: "failed", text: say(words.card_down, { node: lanes.name(own.action.node) }) },
    };
  }
  if (!request) {
    return undefined;
  }
  const { type, key, value, from, to, msg_id } = bodyOf(request);
  const asked =
    type === "read"
      ? say(words.card_read, { key: `${key}` })
      : `k${key}=${value ?? `${from}→${to}`}`;
  const answer = sent
    .filter(
      (message) => message.to === client && !message.lost && message.sent_us >= request.sent_us,
    )
    .map(bodyOf)
    .find(({ in_reply_to }) => in_reply_to === msg_id);
  if (!answer) {
    return { name, state: { kind: "waiting", text: `${asked} …` } };
  }
  const text = (value: unknown) => labelOf(JSON.stringify(value ?? null));
  return answer.type === "error"
    ? {
        name,
        state: { kind: "failed", text: `✕ ${say(words.card_error, { code: text(answer.code) })}` },
      }
    : {
        name,
        state: {
          kind: "done",
          text: `✓ ${type === "read" ? `k${key}=${text(answer.value)}` : asked}`,
        },
      };
}
