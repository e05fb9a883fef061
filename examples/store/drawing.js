// Draws the nodes, their messages and their logs. It only reads the driver's state.

import { cutOff, IDS, inFlight, isLinked, LATENCY_MS, nodes } from "./driver.js";

/** @import { NodeEntry, NodeMessageView, NodeView } from "raftarium/node" */

const WIDTH = 360; // All lengths are in these units, whatever the size of the canvas.
const CARD = { width: 144, height: 98, rows: 3, characters: 20 };
const LOG = { top: 274, rowHeight: 66, cells: 5, cellWidth: 72, characters: 9 };
const TITLE = "600 13px system-ui";
const SMALL = "11px system-ui";
const CODE = "11px ui-monospace, monospace";

const canvas = /** @type {HTMLCanvasElement} */ (document.querySelector("canvas"));
const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
const style = getComputedStyle(canvas);

/** Each node's log in the previous frame. @type {Map<number, NodeEntry[]>} */
const previousLogs = new Map();
/** The term of each committed entry by index, which a snapshot hides. @type {Map<number, number>} */
const committedTerms = new Map();
/**
 * The entry at which a leader last overwrote each node's log, and the highest index at that time.
 * @type {Map<number, NodeEntry & { highestIndex: number }>}
 */
const replacedEntries = new Map();

/** Draws one frame, and describes it for screen readers. @param {string | null} lastKey */
export function draw(lastKey) {
  canvas.width = canvas.clientWidth * devicePixelRatio;
  canvas.height = canvas.clientHeight * devicePixelRatio;
  pen.scale(canvas.width / WIDTH, canvas.width / WIDTH);
  pen.lineWidth = 1.5;

  const views = new Map([...nodes].map(([id, node]) => [id, node.view()]));
  const highestIndex = Math.max(...[...views.values()].map(lastIndex));
  for (const { log, commit } of views.values()) {
    for (const { index, term } of log) if (index <= commit) committedTerms.set(index, term);
  }
  for (const id of IDS) drawLink(id, (id % IDS.length) + 1);
  for (const message of inFlight) drawMessage(message);
  const cards = IDS.map((id) => drawCard(id, views.get(id), lastKey));
  const logs = IDS.map((id) => drawLog(id, views.get(id), highestIndex));
  canvas.ariaLabel = [...cards, ...logs].join("; ");
}

// The network.

/** Returns the centre of a node's card. @param {number} id */
function place(id) {
  return id === 1 ? { x: 180, y: 50 } : { x: id === 2 ? 74 : 286, y: 202 };
}

/** Returns the point at a fraction of a link. @param {number} from @param {number} to */
function along(from, to, fraction = 0.5) {
  const start = place(from);
  const end = place(to);
  return { x: start.x + (end.x - start.x) * fraction, y: start.y + (end.y - start.y) * fraction };
}

/** @param {number} from @param {number} to */
function drawLink(from, to) {
  pen.beginPath();
  for (const { x, y } of [from, to].map(place)) pen.lineTo(x, y);
  paint("paper", "line", !isLinked(from, to));
  const { x, y } = along(from, to);
  if (!isLinked(from, to)) text("cut", x, y + 4, "error", TITLE);
}

/** Draws the shapes of the legend in index.html. @param {NodeMessageView & { sentAt: number }} message */
function drawMessage({ from, to, kind, entries, granted, sentAt }) {
  // The cards hide both ends of a link, so a message moves only along its middle.
  const progress = Math.min(1, (performance.now() - sentAt) / LATENCY_MS);
  const { x, y } = along(from, to, 0.3 + 0.4 * progress);
  pen.save();
  pen.translate(x, y);
  pen.beginPath();
  if (kind === "request_vote" || granted) {
    pen.rotate(Math.PI / 4);
    pen.rect(-5, -5, 10, 10);
    paint(granted ? "vote" : "paper", "vote");
  } else if (entries.length > 0 || kind === "install_snapshot") {
    pen.roundRect(-8, -5, 16, 10, 2);
    paint("accent", "accent");
  } else if (kind === "append_entries") {
    pen.arc(0, 0, 4.5, 0, 2 * Math.PI);
    paint("paper", "accent");
  } else {
    pen.arc(0, 0, 2, 0, 2 * Math.PI);
    paint("soft", "soft");
  }
  pen.restore();
}

// The cards.

/**
 * Draws a node's role and store, and returns them in words.
 * @param {number} id @param {NodeView | undefined} view @param {string | null} lastKey
 */
function drawCard(id, view, lastKey) {
  const { x, y } = place(id);
  const title = `R${id} ${view?.role ?? "crashed"}`;
  const leads = view?.role === "leader";
  pen.beginPath();
  pen.roundRect(x - CARD.width / 2, y - CARD.height / 2, CARD.width, CARD.height, 10);
  paint(view ? "card" : "paper", leads ? "accent" : "line", !view);
  if (!view) {
    text(title, x, y + 4, "error", TITLE);
    return title;
  }
  const network = cutOff.has(id) ? ", cut off" : "";
  text(title, x, y - 32, leads ? "accent" : "ink", TITLE);
  text(`term ${view.term}${network}`, x, y - 18, cutOff.has(id) ? "error" : "soft", SMALL);
  text("Store:", x, y - 1, "soft", `600 ${SMALL}`);
  const rows = storeRows(view.store, lastKey);
  for (const [row, words] of rows.entries()) {
    text(words, x, y + 14 + 13 * row, "ink", CODE, "center", CARD.width - 10);
  }
  return `${title}${network}: ${view.store.map((pair) => pair.join(" = ")).join(", ")}`;
}

/**
 * Returns the rows of a card. The key last used comes first, and is never shortened.
 * @param {NodeView["store"]} store @param {string | null} lastKey
 */
function storeRows(store, lastKey) {
  const rows = [];
  if (lastKey !== null) {
    const value = new Map(store).get(lastKey);
    const parts = [lastKey, value === undefined ? "has no value" : `= ${value}`];
    rows.push(...(parts.join(" ").length > CARD.characters ? parts : [parts.join(" ")]));
  }
  for (const [key, value] of store) {
    if (key !== lastKey) rows.push(shorten(`${key} = ${value}`, CARD.characters));
  }
  if (rows.length <= CARD.rows) return rows.length > 0 ? rows : ["no keys applied"];
  return [...rows.slice(0, CARD.rows - 1), `and ${rows.length - CARD.rows + 1} more keys`];
}

// The logs.

/** @param {NodeView} view */
function lastIndex(view) {
  return view.compacted + view.log.length;
}

/**
 * Draws a node's latest entries, and returns them in words.
 * @param {number} id @param {NodeView | undefined} view @param {number} highestIndex
 */
function drawLog(id, view, highestIndex) {
  const y = LOG.top + LOG.rowHeight * IDS.indexOf(id);
  const title = `Log of R${id}`;
  text(title, 2, y, "ink", `600 ${SMALL}`, "left");
  if (!view || lastIndex(view) === 0) {
    const state = view ? "empty" : "on disk until the node restarts";
    text(state, 2, y + 28, "soft", SMALL, "left");
    return `${title}: ${state}`;
  }
  // Equal indexes line up, unless this node is so far behind that its row would be empty.
  const end = highestIndex - lastIndex(view) < LOG.cells ? highestIndex : lastIndex(view);
  const first = Math.max(1, end - LOG.cells + 1);
  const centre = (/** @type {number} */ index) => LOG.cellWidth * (index - first + 0.5);
  const descriptions = [];
  for (let index = first; index <= lastIndex(view); index++) {
    descriptions.push(drawEntry(view, index, centre(index), y + 6));
  }
  const replaced = findReplaced(view, highestIndex);
  if (replaced && replaced.highestIndex >= first) {
    descriptions.push(drawReplaced(replaced, centre(replaced.index), y + 6));
  }
  return `${title}: ${descriptions.join(", ")}`;
}

/**
 * Frames the cell of a replaced entry, or points left if the row begins later. Returns the note.
 * @param {NodeEntry} entry @param {number} x @param {number} top
 */
function drawReplaced(entry, x, top) {
  const note = `#${entry.index} (${label(entry)}, term ${entry.term}) was replaced`;
  pen.font = SMALL;
  const { width } = pen.measureText(note);
  const left = Math.max(LOG.cellWidth, Math.min(x - width / 2, WIDTH - 2 - width));
  text(x < 0 ? `← ${note}` : note, left, top - 6, "error", SMALL, "left", WIDTH - left);
  pen.beginPath();
  pen.roundRect(x - LOG.cellWidth / 2 + 1, top - 2, LOG.cellWidth - 2, 42, 7);
  pen.roundRect(x - LOG.cellWidth / 2 + 3, top + 1, LOG.cellWidth - 6, 36, 5);
  pen.fill("evenodd");
  return note;
}

/** @param {NodeView} view @param {number} index @param {number} x @param {number} top */
function drawEntry(view, index, x, top) {
  const entry = view.log.find((each) => each.index === index);
  const isCommitted = index <= view.commit;
  const color = entry ? `term-${entry.term % 3}` : "soft";
  const ink = isCommitted ? "paper" : color;
  const position = entry ? `#${index} term ${entry.term}` : `#${index} is in`;
  const contents = entry ? label(entry) : "snapshot";
  pen.beginPath();
  pen.roundRect(x - LOG.cellWidth / 2 + 2, top, LOG.cellWidth - 4, 38, 6);
  paint(isCommitted ? color : "paper", color, !isCommitted);
  text(position, x, top + 14, ink, SMALL, "center", LOG.cellWidth - 10);
  text(contents, x, top + 30, ink, `700 ${CODE}`, "center", LOG.cellWidth - 10);
  return `${position} ${contents}${isCommitted ? "" : " (uncommitted)"}`;
}

/**
 * Remembers an overwritten entry, because the change itself is easy to miss.
 * @param {NodeView} view @param {number} highestIndex
 */
function findReplaced(view, highestIndex) {
  const { id, log, compacted } = view;
  const replaced = previousLogs.get(id)?.find(({ index, term }) => {
    const now = index <= compacted ? committedTerms.get(index) : log[index - compacted - 1]?.term;
    return now !== undefined && now !== term;
  });
  previousLogs.set(id, log);
  if (replaced) replacedEntries.set(id, { ...replaced, highestIndex });
  return replacedEntries.get(id);
}

/** @param {NodeEntry} entry */
function label({ operation }) {
  if (operation?.type !== "put") return operation?.type ?? "no-op";
  return shorten(`${shorten(operation.key, 4)}=${operation.value}`, LOG.characters);
}

// Shapes and text. The colours are named in index.html.

/** Fills and outlines the current path. @param {string} fill @param {string} outline */
function paint(fill, outline, isDashed = false) {
  pen.fillStyle = style.getPropertyValue(`--${fill}`);
  pen.strokeStyle = style.getPropertyValue(`--${outline}`);
  pen.setLineDash(isDashed ? [4, 3] : []);
  pen.fill();
  pen.stroke();
}

/**
 * @param {string} words @param {number} x @param {number} y
 * @param {string} color @param {string} font @param {CanvasTextAlign} align
 */
function text(words, x, y, color, font, align = "center", width = WIDTH) {
  pen.fillStyle = style.getPropertyValue(`--${color}`);
  pen.font = font;
  pen.textAlign = align;
  pen.fillText(words, x, y, width);
}

/** @param {string} words @param {number} length */
function shorten(words, length) {
  const characters = [...words];
  return characters.length > length ? `${characters.slice(0, length - 1).join("")}…` : words;
}
