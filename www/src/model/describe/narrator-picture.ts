/** Makes the picture of a frame while the narrator speaks, with the signs that the lessons use. */
import speech from "../../../../src/text/en/speech.json" with { type: "json" };
import type { MessageKind, View } from "../../../pkg/raftarium.js";
import { fullWords } from "../../base/text/message-words.js";
import { PERSON } from "../../base/wasm/person.js";
import type { Link, Message, Replica } from "../../picture/scene/scene.js";
import { Spotlight } from "../../picture/scene/spotlight.js";
import type { Controller } from "../core/controller.js";
import type { Fact, MessageInFlight } from "../core/narrator/facts.js";
import { holdsTime } from "../core/narrator/line.js";
import type { SentenceQueue } from "../core/narrator/sentence-queue.js";
import { FIRST_SPEED } from "../core/speed.js";
import { type DescribeFrame, framePicture } from "./frame-picture.js";

/** The opacity of the messages that do not belong to the sentence. */
const FAINT = 0.25;
const REFUSALS: readonly MessageKind[] = ["vote_denied", "pre_vote_denied", "append_rejected"];

/** Lights single messages instead of links, since a heartbeat may share their link. */
class MessageSpotlight extends Spotlight {
  readonly #followedMessages: readonly MessageInFlight[];

  constructor(followedMessages: readonly MessageInFlight[]) {
    super();
    this.#followedMessages = followedMessages;
  }

  override lights(link: Link): boolean {
    return "id" in link && this.#followedMessages.some(({ id }) => id === link.id);
  }
}

/** Returns the way in which the shown frame is described. */
export function pictureFor({
  narrator,
  state,
}: Pick<Controller, "narrator" | "state">): DescribeFrame {
  const { queue, slide } = narrator;
  const told = slide ? { ...slide, isRead: false } : queue?.isIdle ? undefined : queue;
  // A caption may be about the heartbeats or the workload, so it dims them only beside a followed message.
  const isPlain = told?.fact?.kind === "caption" && told.followedMessages.length === 0;
  return told && !isPlain && holdsTime(state.line) ? narratorPicture(told) : markedPicture;
}

const markedPicture: DescribeFrame = (playback, ...rest) => {
  const { scene, look } = framePicture(playback, ...rest);
  const names = playback.state.line?.names ?? [];
  return { scene, look: names.length > 0 ? { ...look, marks: new Spotlight(names, 1) } : look };
};

export function narratorPicture(
  queue: Pick<SentenceQueue, "fact" | "isRead" | "followedMessages">,
): DescribeFrame {
  const { fact, isRead } = queue;
  // Among the many ballots of a split vote, a refusal's sentence means only one.
  const followedMessages =
    fact?.kind === "refusal" && !isRead
      ? queue.followedMessages.filter(
          ({ from, to }) => from === fact.voter && to === fact.candidate,
        )
      : queue.followedMessages;
  const isWaiting = isRead && followedMessages.length === 0;
  return ({ state }, run, frame, setting) => {
    // A replay is slow, whatever speed the cluster has.
    const { scene, look } = framePicture({ state, tempo: FIRST_SPEED }, run, frame, setting);
    const stressed = (message: Message): Message => {
      const followed = followedMessages.find(({ id }) => id === message.id);
      return followed
        ? { ...message, ...wordsOf(followed, frame.view) }
        : { ...message, label: [], opacity: FAINT * (message.opacity ?? 1) };
    };
    return {
      scene: {
        ...scene,
        messages: isWaiting ? scene.messages : scene.messages.map(stressed),
        replicas: scene.replicas.map((replica) => withTally(replica, fact)),
      },
      look: {
        ...look,
        spotlight: new MessageSpotlight(followedMessages),
        marks: new Spotlight(state.line?.names, 1),
      },
    };
  };
}

/** Returns the words for a followed message whose usual label does not say what it means. */
function wordsOf(message: MessageInFlight, view: View): Partial<Message> {
  const { kind, from, to } = message;
  if (kind === "heartbeat" && hasWaitingRead(view, from)) {
    return { label: [speech.do_i_lead] };
  }
  if (kind === "append_accepted" && hasWaitingRead(view, to)) {
    return { label: [speech.you_lead] };
  }
  const said = fullWords(message, view, { logs: true, terms: true, cells: [] });
  if (kind === "client_redirect") {
    return { label: said.lines };
  }
  // A heartbeat that will be rejected asks the question that the rejection answers.
  const explains = REFUSALS.includes(kind) || (kind === "heartbeat" && said.asks !== undefined);
  return explains ? { speech: said } : {};
}

/** True if the user's read waits at a leader, or at a follower that has asked this leader. */
function hasWaitingRead({ replicas, clients }: View, id: number): boolean {
  const own = clients[PERSON - 1]?.current;
  const asked = own && "get" in own.operation ? replicas[(own.asked ?? 0) - 1] : undefined;
  return asked !== undefined && asked.waiting_reads > 0 && (asked.id === id || asked.leader === id);
}

function withTally(replica: Replica, fact: Fact | undefined): Replica {
  const { id, role, log } = replica;
  if (fact?.kind === "caption") {
    return replica;
  }
  // The badge and the sentence count the copies, so the log's row does not.
  const uncounted = log?.copies
    ? { ...replica, log: { ...log, copies: { ...log.copies, tallies: [] } } }
    : replica;
  return fact && "tallies" in fact && "leader" in fact && fact.leader === id && role === "leader"
    ? { ...uncounted, acknowledged: fact.tallies }
    : uncounted;
}
