/**
 * Reads a picture as a person would, and compares it with the cluster's state. The layout says
 * where to look, but only the ink says what is there.
 */
import words from "../../../src/text/en/stage.json" with { type: "json" };
import { sharingText } from "../../src/base/text/entries.js";
import { say } from "../../src/base/text/say.js";
import { termPaint } from "../../src/picture/canvas/palette.js";
import type { Box, Shape, Text } from "../../src/picture/canvas/sketch.js";
import { boxAround, HEADER, LINKED_MAX } from "../../src/picture/paint/layout.js";
import type { GridRow } from "../../src/picture/paint/logs/grid.js";
import { storeRow } from "../../src/picture/paint/logs/stores.js";
import { type Ink, isIn, middleOf, overlap } from "./ink.js";
import { inStoreList } from "./listed.js";
import { type Drawn, THEME } from "./pictures.js";
import type { ClusterState, ReplicaState } from "./state.js";

type Faults = Generator<string>;

/** A cut's line ends at most this far from the rim of a disc. */
const LINK_REACH = 16;
const patterns = new Map<string, RegExp>();

/** Returns a sentence for each difference between the picture and the state. */
export function untrue(drawn: Drawn, state: ClusterState): string[] {
  const ofReplicas = state.replicas.flatMap((replica) =>
    [...inDisc(drawn, replica), ...inLog(drawn, replica), ...inStore(drawn, replica)].map(
      (fault) => `${replica.name} ${fault}`,
    ),
  );
  return [
    ...ofReplicas,
    ...inStoreList(drawn, state),
    ...inIndices(drawn),
    ...inSharedRows(drawn),
    ...inLinks(drawn, state),
    ...inClient(drawn, state),
  ];
}

/** Returns the texts whose middle is in a box. A text that was cut short is given in full. */
function textsIn(drawn: Drawn, box: Box): string[] {
  return textInksIn(drawn, box).map(({ mark }) => mark.whole ?? mark.text);
}

function* inDisc(drawn: Drawn, { id, name, term, leads, isCrashed }: ReplicaState): Faults {
  const seat = drawn.layout.replicas[id - 1];
  if (!seat) {
    yield* drawn.parts.ring ? ["has no disc"] : [];
    return;
  }
  const texts = textsIn(drawn, boxAround(seat));
  // A small disc has its name beside it, and one in a crowd may have none.
  const near = textsIn(drawn, boxAround({ ...seat, r: seat.r + LINK_REACH }));
  if (drawn.layout.count <= LINKED_MAX && !near.includes(name) && !texts.includes(`${id}`)) {
    yield `has no name on its disc, only ${quoted(texts)}`;
  }
  const isWrong = (text: string) =>
    ([words.term, "t{term}"].some((sentence) => matches(sentence, text, "\\d+")) &&
      text.replace(/\D+/, "") !== `${term}`) ||
    (text === words.leader && !leads) ||
    (text === words.crashed && !isCrashed);
  yield* texts.filter(isWrong).map((text) => `has “${text}” on its disc`);
  const discs = shapesAt(drawn, boxAround(seat)).filter(({ outline }) => outline.kind === "circle");
  if ((discs.at(-1)?.fill === termPaint(THEME, term ?? 0).fill) !== leads) {
    yield `${leads ? "lacks" : "has"} the colour of a leader in term ${term}`;
  }
}

function* inLog(drawn: Drawn, replica: ReplicaState): Faults {
  const { grid, parts, layout } = drawn;
  const row = grid?.rowOf(replica.id);
  if (!row) {
    yield* parts.logs && !grid?.rowsAway ? ["has no log"] : [];
  } else if (row.ids.length === 1) {
    if (!layout.kind && !textsIn(drawn, row.box).includes(replica.name)) {
      yield "has no name on its log";
    }
    for (const { index, x, w } of row.columns) {
      yield* inCell(drawn, { ...row.strip, x, w }, replica, index);
    }
    yield* inGaps(drawn, row, replica);
  }
}

function* inCell(drawn: Drawn, box: Box, replica: ReplicaState, index: number): Faults {
  const [shape] = shapesAt(drawn, box);
  if (index > replica.last) {
    yield* shape ? [`has no entry ${index}, but one is drawn`] : [];
    return;
  }
  const entry = replica.entry(index);
  if (!entry) {
    yield* isInSnapshot(drawn, box)
      ? []
      : [`has no mark for entry ${index}, which is in its snapshot`];
    return;
  }
  const [term = "", first, second] = textsIn(drawn, box);
  // A command may be broken before its sign.
  const command = second?.startsWith("=") ? first + second : first;
  const terms = [`${entry.term}`, say(words.term, { term: `${entry.term}` })];
  if (!terms.includes(term) || (command && entry.command && !isSame(command, entry.command))) {
    yield `shows entry ${index} as ${quoted([term, command])}, not ${quoted([entry.term, entry.command])}`;
  }
  if (textInksIn(drawn, box).some(({ opacity }) => opacity < 1)) {
    yield `fades entry ${index}, which costs its text the contrast that WCAG 1.4.3 requires`;
  }
  // That layout shows a crashed replica's disk, which does not know what is committed.
  const isCommitted =
    index <= replica.commit && !(replica.isCrashed && drawn.layout.kind === "disk");
  if (shape?.fill !== termPaint(THEME, entry.term ?? 0)[isCommitted ? "fill" : "tint"]) {
    yield `does not show entry ${index} as ${isCommitted ? "committed" : "uncommitted"} in term ${entry.term}`;
  }
}

/** Wherever a row skips entries of its log, it must have an ellipsis, their number or a snapshot. */
function* inGaps(drawn: Drawn, { strip, columns }: GridRow, { last }: ReplicaState): Faults {
  let [next, left] = [1, strip.x];
  for (const { index, x, w } of [...columns, { index: last + 1, x: strip.x + strip.w, w: 0 }]) {
    const gap = { ...strip, x: left, w: x - left };
    const marks = ["…", `+${index - next}`];
    const texts = textsIn(drawn, gap);
    if (
      next < index &&
      next <= last &&
      !marks.some((mark) => ` ${texts.join(" ")} `.includes(` ${mark} `)) &&
      !matches(words.earlier_entries, texts.join(""), `${index - next}`) &&
      !isInSnapshot(drawn, gap)
    ) {
      yield `omits entries from ${next} on without a mark`;
    }
    [next, left] = [index + 1, x + w];
  }
}

function* inIndices(drawn: Drawn): Faults {
  const { area } = drawn.layout.logs ?? {};
  const columns = (area && drawn.grid?.rows[0]?.columns) || [];
  const headings = columns.flatMap(({ index, x, w }) =>
    textsIn(drawn, { x, w, y: area?.y ?? 0, h: HEADER }).map((text) => ({ index, text })),
  );
  if (columns.length > 0 && headings.length === 0) {
    yield "no column has an index";
  }
  yield* headings
    .filter(({ index, text }) => text !== `${index}` && text !== say(words.entry_number, { index }))
    .map(({ index, text }) => `column ${index} is headed “${text}”`);
}

function* inSharedRows(drawn: Drawn): Faults {
  for (const { ids, box, sharing } of drawn.grid?.rows ?? []) {
    if (
      ids.length > 1 &&
      !textsIn(drawn, box).some((text) => text === sharingText(sharing, ids.length))
    ) {
      yield `a row does not say that ${ids.length} replicas share it`;
    }
  }
}

function* inStore(drawn: Drawn, { id, name, store }: ReplicaState): Faults {
  const { layout, parts } = drawn;
  if (!parts.stores) {
    return;
  }
  if (layout.stores) {
    const table = layout.stores;
    const rows = Array.from({ length: table.rows }, (_, place) =>
      textsIn(drawn, storeRow(table, place)),
    );
    const row = rows.find(([first]) => first === name);
    yield* row
      ? inStoreRow(textsIn(drawn, { ...table, h: HEADER }), row, store)
      : layout.count > LINKED_MAX
        ? []
        : ["has no store"];
    return;
  }
  const [seat, memory] = [layout.replicas[id - 1], layout.machines?.[id - 1]?.memory];
  // The lower half of a memory holds the log.
  const box = memory
    ? { ...memory, h: memory.h / 2 }
    : (layout.storeBoxes?.[id - 1] ?? (seat && boxAround(seat)));
  const texts = (box ? textInksIn(drawn, box) : []).map(({ mark }) => mark);
  // A value that is only in the log has lighter letters.
  const bold = texts.filter(({ weight }) => weight === 700).map(({ text, whole }) => whole ?? text);
  const pairs =
    bold
      .join()
      .replace("=,", "=")
      .match(/[^\s,]+ ?= ?[^\s,]+/g) ?? [];
  const stored = [...store].map((pair) => pair.join("="));
  const lastUsed = drawn.storeList?.summary.rows[0]?.key;
  if (lastUsed !== undefined && !store.has(lastUsed)) {
    stored.push(`${lastUsed}=–`);
  }
  yield* pairs
    .filter((pair) => !stored.some((own) => isSame(pair, own)))
    .map((pair) => `does not store “${pair}”`);
  // The list counts the other keys.
  if (drawn.storeList) {
    return;
  }
  const notes = [words.more_keys, ...Object.values(words.key_count)];
  const note = texts.find(({ text }) => notes.some((sentence) => matches(sentence, text, "\\d+")));
  const [omitted = 0] =
    note?.text.match(/\d+/) ?? /(?<=\+)\d+/.exec(texts.map(({ text }) => text).join()) ?? [];
  const trailsOff = bold.some((text) => text.endsWith(", …"));
  if (trailsOff ? pairs.length >= store.size : pairs.length + Number(omitted) !== store.size) {
    yield `has ${store.size} keys, but shows ${pairs.length} and marks ${omitted} as omitted`;
  }
}

function* inStoreRow(
  [, ...headings]: string[],
  [, ...values]: string[],
  store: ReplicaState["store"],
): Faults {
  const omitted = headings.at(-1)?.startsWith("+") ? Number(headings.pop()) : 0;
  if (headings.length + omitted < store.size) {
    yield `has ${store.size} keys, but shows ${headings.length} and marks ${omitted} as omitted`;
  }
  for (const [column, key] of store.size === 0 && values.length === 1 ? [] : headings.entries()) {
    const value = [...store].find(([own]) => isSame(key, own))?.[1] ?? "–";
    if (!isSame(values[column] ?? "", value)) {
      yield `shows “${values[column]}” for “${key}”, not “${value}”`;
    }
  }
}

/** A dashed red line must join two discs exactly if their link is cut, unless a text names the partition. */
function* inLinks(drawn: Drawn, { cuts }: ClusterState): Faults {
  const { inks, layout } = drawn;
  const lines = inks.filter(
    ({ mark }) =>
      mark.kind === "shape" &&
      mark.outline.kind === "path" &&
      mark.stroke?.colour === THEME.danger.edge &&
      mark.stroke.dash.length > 0,
  );
  const splits = [
    words.network_split,
    words.network_sides,
    words.split_sides,
    words.split_brief,
    words.is_cut_off,
  ];
  const saysSplit = drawn.texts.some(({ mark }) =>
    splits.some((split) => matches(split, mark.text, ".+")),
  );
  if (cuts.length === 0 && (lines.length > 0 || saysSplit)) {
    yield "a cut is drawn, but all links work";
  }
  for (const { from, to } of saysSplit || layout.count > LINKED_MAX ? [] : cuts) {
    const [a, b] = [layout.replicas[from - 1], layout.replicas[to - 1]];
    if (!a || !b) {
      continue;
    }
    // A straight link has a half from each end, and any other is one line.
    const quarter = { x: 0.75 * a.x + 0.25 * b.x, y: 0.75 * a.y + 0.25 * b.y };
    const leavesA = lines.filter((line) => line.distanceTo(a) < a.r + LINK_REACH);
    if (
      !leavesA.some((line) => line.distanceTo(quarter) < 1 || line.distanceTo(b) < b.r + LINK_REACH)
    ) {
      yield `the cut from R${from} to R${to} is not drawn`;
    }
  }
}

function* inClient(drawn: Drawn, { queued }: ClusterState): Faults {
  const [card] = drawn.layout.clients;
  if (
    queued > 0 &&
    card &&
    !textsIn(drawn, boxAround(card)).some((text) =>
      [`+${queued}`, say(words.card_queued, { count: queued })].includes(text),
    )
  ) {
    yield `the client does not show that ${queued} requests wait`;
  }
}

/** True if a text is a sentence of the catalogue, apart from spaces. `value` is the pattern for its placeholders. */
function matches(sentence: string, text: string, value: string): boolean {
  const pattern = () =>
    sentence
      .replaceAll(" ", "")
      .replaceAll(/[+.?()|]/g, "\\$&")
      .replaceAll(/\{\w+\}/g, value);
  const known = patterns.get(sentence + value) ?? new RegExp(`^${pattern()}$`);
  patterns.set(sentence + value, known);
  return known.test(text.replaceAll(" ", ""));
}

/** True if a shown text is the real one, apart from spaces, or its beginning with an ellipsis. */
function isSame(shown: string, real: string): boolean {
  const [head = "", rest] = shown.replaceAll(" ", "").split("…");
  const whole = real.replaceAll(" ", "");
  return rest === undefined ? head === whole : whole.startsWith(head);
}

function isInSnapshot({ inks }: Drawn, box: Box): boolean {
  return inks.some(
    (ink) =>
      ink.mark.kind === "shape" &&
      ink.mark.fill === THEME.faint &&
      ink.box.h < box.h + 2 &&
      isIn(middleOf(box), ink.box),
  );
}

function textInksIn({ texts }: Drawn, box: Box): Ink<Text>[] {
  return texts.filter((ink) => overlap(ink.box, box) && isIn(middleOf(ink.box), box));
}

/** Returns the filled shapes that are centred in a box, and about as large. */
function shapesAt({ inks }: Drawn, { x, y, w, h }: Box): Shape[] {
  const fills = ({ box }: Ink) =>
    Math.abs(box.w - w) < w / 2 &&
    Math.abs(2 * (box.x - x) + box.w - w) < 1 &&
    Math.abs(2 * (box.y - y) + box.h - h) < 1;
  return inks
    .filter(fills)
    .flatMap(({ mark }) => (mark.kind === "shape" && mark.fill ? [mark] : []));
}

function quoted(texts: readonly unknown[]): string {
  return `“${texts.join(" ").trim()}”`;
}
