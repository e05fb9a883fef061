/** Where the messages in flight are on the stage, in one frame. */
import { MessageField } from "../../../../pkg/raftarium.js";
import { countMessages, type InFlight, readMessages } from "../../../wasm/in-flight.js";
import type { Disc, Layout } from "../layout.js";
import { type Spot, spotOnTrack } from "./tracks.js";

/** Room on the canvas for this many messages; a world holds more only in trouble. */
const SHOWN_MAX = 4096;
/**
 * Among more messages than this, those of a kind that are near one another on a link, or have just
 * set out from the same sender, are drawn as one heap.
 */
const HEAPED = 60;
/** How near, in radii. */
const HEAP_REACH = 7;
/** So many messages can be side by side. Further ones cover them. */
const LANES = 4;

export interface PlacedMessage extends InFlight, Spot {
  /** How far it is beside its track. */
  readonly aside: number;
  readonly opacity: number;
  /** For how many messages it stands. */
  many: number;
}

export type Flight = readonly PlacedMessage[];

export function placeMessages(messages: Float64Array, nowUs: number, layout: Layout): Flight {
  const reach = HEAP_REACH * layout.messageRadius;
  const heaped = countMessages(messages) > HEAPED;
  const flight: PlacedMessage[] = [];
  const lastOn = new Map<string, PlacedMessage>();
  for (const [row, message] of readMessages(messages, Number.POSITIVE_INFINITY).entries()) {
    const [from, to] = [seatOf(layout, message.from), seatOf(layout, message.to)];
    if (!from || !to || flight.length === SHOWN_MAX) {
      continue;
    }
    const { share, opacity } = progressOf(messages, row, nowUs);
    const spot = spotOnTrack(from, to, share);
    const link = `${message.from} ${message.to}`;
    const stretch = spot.along - from.r < reach ? `${message.from}` : link;
    const heap = heaped && !message.held ? lastOn.get(stretch) : undefined;
    if (heap?.kind === message.kind && !heap.held && Math.abs(spot.along - heap.along) < reach) {
      heap.many += 1;
      continue;
    }
    const aside = giveWay(spot, lastOn.get(link), 2.4 * layout.messageRadius);
    const moved = aside > 0 ? spotOnTrack(from, to, share, aside) : spot;
    const placed = Object.assign(message, moved, { aside, opacity, many: 1 });
    lastOn.set(link, placed).set(stretch, placed);
    flight.push(placed);
  }
  return flight;
}

/**
 * How far a message moves aside so as not to hide the one before it on its link: the closer they
 * are, the farther. So a message that overtakes another glides around it.
 */
function giveWay({ along }: Spot, before: PlacedMessage | undefined, gap: number): number {
  const overlap = before ? gap - Math.abs(along - before.along) : 0;
  return before && overlap > 0 ? (before.aside + overlap) % (LANES * gap) : 0;
}

/** The share of its way that a message has behind it. It fades shortly before it is lost. */
function progressOf(messages: Float64Array, row: number, nowUs: number) {
  const time = (field: MessageField) => messages[row * MessageField.Stride + field] ?? 0;
  const sentUs = time(MessageField.SentUs);
  // These two are negative for a message that is not held, or will not be lost.
  const [heldUs, lostUs] = [time(MessageField.HeldUs), time(MessageField.LostUs)];
  const towards = (us: number) =>
    ((heldUs >= 0 ? heldUs : nowUs) - sentUs) / Math.max(1, us - sentUs);
  const lost = lostUs >= 0 && heldUs < 0 ? towards(lostUs) : 0;
  return {
    share: Math.max(0, Math.min(1, towards(time(MessageField.ArriveUs)))),
    opacity: lost < 0.67 ? 1 : lost < 0.85 ? 0.75 : 0.5,
  };
}

/** Where a message starts or ends. A client's number is negative. */
function seatOf(layout: Layout, end: number): Disc | undefined {
  return end > 0 ? layout.replicas[end - 1] : layout.clients[-end - 1];
}
