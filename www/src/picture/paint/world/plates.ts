/**
 * Positions each message's plate (its text label). A plate goes on the message's track if there is
 * room, and otherwise close beside it. If it would still cover something, the message is a dot.
 */
import { PERSON } from "../../../base/wasm/person.js";
import type { Point } from "../../canvas/hit.js";
import { type Disc, gapBetween, type Size } from "../layout.js";
import { ARROWHEAD, arrowheadAt, type PlacedMessage } from "./flight.js";
import { bestPlace, type Place, placeAround, type Surroundings } from "./plate-place.js";
import { isSameLink, spotOnTrack } from "./tracks.js";

/** The text of a message, and the size of its plate. `r` is half the plate's height. */
export interface Label {
  /** The lines of text. A dot has none. */
  readonly lines: readonly string[];
  readonly halfWidth: number;
  readonly r: number;
  /** The index of the entry that the message asks about or rejects. */
  readonly asks?: number | undefined;
  /** True for a form of the message's sentence, and false for its brief label. */
  readonly isSentence?: boolean;
}

export interface PlateRequest {
  readonly placed: PlacedMessage;
  /** The labels to try, best first. */
  readonly labels: readonly Label[];
  /** The radius of the dot that is drawn if no label fits. */
  readonly dot: number;
  /**
   * True if a text relies on the message's sentence. The first message with that sentence may have it far
   * from a curved track, and gets a label even if that covers something.
   */
  readonly isNeeded: boolean;
  /**
   * True if the narrator follows the message. Its label may be far from the track too, but covers nothing.
   * It gets a label as soon as there is room.
   */
  readonly isFollowed: boolean;
  /** False if the message is a dot once its sender has an equal label on the stage. */
  readonly mayRepeat: boolean;
}

/** A message as it is drawn. Its `spot` is the point on the track to which the plate is attached. */
export interface Plate extends Label, Point, PlacedMessage {}

interface Choice {
  readonly label: Label;
  readonly place: Place;
}

/**
 * These are added to the cost of a label's place. `line` is charged for each line of text, and `change` if
 * the label had another number of lines in the last frame.
 */
const COSTS = { line: 70, change: 400 };
/** The part of the way to its new position that a label moves in a frame. */
const GLIDE = 0.3;

export class PlateArranger {
  /** Each plate's offset from its default position in the last frame, and its number of lines. */
  #offsets = new Map<number, (Point & { lines: number }) | "dot">();

  /**
   * Positions the labels, clear of `taken` and of one another. Earlier labels get the better
   * positions. With `glides`, each label moves gradually, and a dot stays a dot.
   */
  arrange(
    requests: readonly PlateRequest[],
    taken: readonly Disc[],
    room: Size,
    glides: boolean,
  ): Plate[] {
    const before = glides ? this.#offsets : undefined;
    const obstacles = [...taken];
    const arrowheads = requests.flatMap(({ placed }) =>
      placed.tip ? arrowheadAt(placed.tip) : [],
    );
    const sentences = new Set<string | undefined>();
    const plates: Plate[] = [];
    const shown = new Set<string>();
    this.#offsets = new Map();
    return requests.map(({ placed, labels, dot, isNeeded, isFollowed, mayRepeat }, at) => {
      const { message, spot, track } = placed;
      const last = before?.get(message.id);
      const sentence = labels[0]?.lines.join();
      const likeness = `${message.from} ${message.label}`;
      const isDot =
        (last === "dot" && !isNeeded && !isFollowed) || (!mayRepeat && shown.has(likeness));
      // One label could fill a short link, so it leaves a point free for each further sentence there.
      const reserved = requests
        .slice(at + 1)
        .filter((other) => other.isNeeded && isSameLink(other.placed.message, message))
        .map((other) => ({ ...spotOnTrack(track, other.placed.message.share), r: ARROWHEAD }));
      const chosen = choose(
        placed,
        isDot ? [] : labels,
        { obstacles: [...obstacles, ...reserved], arrowheads, room },
        sentences.has(sentence) ? {} : { isNeeded, isFollowed },
        typeof last === "object" ? last.lines : undefined,
      );
      if (!chosen) {
        if (labels.length > 0) {
          this.#offsets.set(message.id, "dot");
        }
        return { ...placed, x: spot.x, y: spot.y, r: dot, halfWidth: dot, lines: [] };
      }
      const { label, place } = chosen;
      const wanted = { x: place.x - place.home.x, y: place.y - place.home.y };
      const { x, y } = typeof last === "object" ? last : wanted;
      const glided = { x: x + (wanted.x - x) * GLIDE, y: y + (wanted.y - y) * GLIDE };
      // A label jumps rather than glide over another one.
      const box = { ...label, x: place.home.x + glided.x, y: place.home.y + glided.y };
      const offset = plates.some((other) => gapBetween(box, other) < 0) ? wanted : glided;
      const plate = {
        ...placed,
        ...label,
        spot: place.spot,
        x: place.home.x + offset.x,
        y: place.home.y + offset.y,
      };
      this.#offsets.set(message.id, { ...offset, lines: label.lines.length });
      // A plate beside its track is tied to its spot, which must stay visible.
      obstacles.push(plate, { ...place.spot, r: 0 });
      plates.push(plate);
      sentences.add(sentence);
      shown.add(likeness);
      return plate;
    });
  }
}

/** Returns the best form of the sentence that covers nothing, or else of the brief label. */
function choose(
  placed: PlacedMessage,
  labels: readonly Label[],
  surroundings: Surroundings,
  { isNeeded, isFollowed }: Partial<Pick<PlateRequest, "isNeeded" | "isFollowed">>,
  linesBefore: number | undefined,
): Choice | undefined {
  const sentences = labels.filter(({ isSentence }) => isSentence);
  const briefs = labels.filter(({ isSentence }) => !isSentence);
  const { message, track } = placed;
  // A client's card may be so near a replica that no label fits between them, and so may a neighbour.
  const isUsers = Math.min(message.from, message.to) === -PERSON;
  const attempts = [
    { forms: sentences, isFar: false },
    { forms: (isNeeded || isFollowed) && !track.corners ? sentences : [], isFar: true },
    { forms: briefs, isFar: false },
    { forms: (isUsers || isFollowed) && !isNeeded && !track.corners ? briefs : [], isFar: true },
  ];
  const costOf = ({ label: { lines }, place }: Choice) =>
    place.cost +
    COSTS.line * lines.length +
    ((linesBefore ?? lines.length) === lines.length ? 0 : COSTS.change);
  let covering: Choice | undefined;
  for (const { forms, isFar } of attempts) {
    const choices = forms
      .map((label) => ({ label, place: bestPlace(placed, label, surroundings, isFar) }))
      .sort((a, b) => costOf(a) - costOf(b));
    const free = choices.find(({ place }) => !place.covers);
    if (free) {
      return free;
    }
    covering = choices[0] ?? covering;
  }
  if (isNeeded) {
    return covering;
  }
  // A caption speaks of a followed message, so a line to a distant label is better than no words.
  const distant = isFollowed && !track.corners ? labels : [];
  return distant
    .map((label) => ({ label, place: placeAround(placed, label, surroundings) }))
    .find(({ place }) => !place.covers);
}
