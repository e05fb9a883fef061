/** Shows the messages that are lost at a caption's time. */
import speech from "../../../../src/text/en/speech.json" with { type: "json" };
import type { MessageKind, Notice, View } from "../../../pkg/raftarium.js";
import { lostWords } from "../../base/text/message-words.js";
import { readMessages } from "../../base/wasm/in-flight.js";
import { isSameLink } from "../../picture/paint/world/tracks.js";
import { endOf, type Link, type Message, type Scene } from "../../picture/scene/scene.js";
import { JUST_US, lossIn } from "../../picture/scene/spotlight.js";
import type { Line } from "../narrator/line.js";
import type { Frame } from "../world/frame.js";
import type { RunningWorld } from "../world/running-world.js";
import { spanOfCaption } from "./caption-marks.js";
import { followedWords, isDoomed } from "./followed-words.js";
import { lostMessage } from "./simulated-messages.js";

/** The losses of these messages are routine. */
const ROUTINE: readonly (MessageKind | undefined)[] = ["heartbeat", "append_accepted"];
/** With more messages in flight than this, the losses keep their small crosses. */
const FLIGHT_MAX = 64;

/** Under a caption, draws the messages that are being lost, or have just been, with words instead of small crosses. */
export function underCaption(
  scene: Scene,
  line: Line | undefined,
  run: RunningWorld,
  { view, recent, messages: rows }: Frame,
): Scene {
  const times = spanOfCaption(line, run);
  if (!times || view.workload.operations_per_second || scene.messages.length > FLIGHT_MAX) {
    return scene;
  }
  // The tags “crashed” and “cut off” already say that nothing arrives.
  const isNews = ({ from, to, kind }: Link & Pick<Message, "kind">) =>
    !ROUTINE.includes(kind) &&
    scene.replicas[to - 1]?.status !== "crashed" &&
    [from, to].every((id) => scene.replicas[id - 1]?.shortfall !== "cut_off");
  const flight = readMessages(rows, FLIGHT_MAX);
  const messages = scene.messages.map((message) => {
    if (comesTooLate(message, scene, run)) {
      const said = { label: [speech.lost], speech: lostWords("append_accepted") };
      return { ...message, ...said, isDoomed: true, opacity: 1 };
    }
    const row = flight.find(({ id }) => id === message.id);
    const detail = row && isNews(row) && !message.isDoomed && run.details.message(row.id);
    const full = detail && { ...row, ...detail };
    return full && isDoomed(full, view)
      ? { ...message, ...followedWords(full, message, view, run) }
      : message;
  });
  // A loss belongs to the nearer caption.
  const sinceUs = Math.max((times.previousUs + times.ownUs) / 2, times.ownUs - JUST_US);
  const lost = recent
    .filter((notice) => notice.at_us > sinceUs && !isHealed(notice, view))
    .flatMap(lossIn)
    .filter(isNews)
    // Each link shows its latest loss, until another message with words travels there.
    .filter((loss, at, all) => all.findLastIndex((it) => isSameLink(it, loss)) === at)
    .filter((loss) => !messages.some((it) => isSameLink(it, loss) && it.label?.length));
  // Nothing would explain a cross at the rim of a crashed replica, or a commit's frame beside the caption's marks.
  const flashes = scene.flashes?.filter(
    (flash) =>
      flash.kind === "lost" && flash.share < 1 && !lost.some((loss) => isSameLink(loss, flash)),
  );
  return { ...scene, messages: [...lost.map(lostMessage), ...messages], flashes };
}

/** True if a message acknowledges an entry whose leader has crashed before committing it. */
function comesTooLate({ id, to }: Message, { replicas }: Scene, run: RunningWorld): boolean {
  const { status, log } = replicas[to - 1] ?? {};
  const body = status === "crashed" && run.details.message(id)?.body;
  const reply = typeof body === "object" && "append_accepted" in body && body.append_accepted;
  return reply && reply.match_index > (log?.commit ?? Infinity);
}

/** True for a loss at a cut that no longer exists. */
function isHealed({ what }: Notice, { cuts }: View): boolean {
  const loss = "message_lost" in what && what.message_lost.cause === "cut" && what.message_lost;
  return loss && !cuts.some(({ from, to }) => from === endOf(loss.from) && to === endOf(loss.to));
}
