/** Draws the clients on their shelf: name, request under way, and the leader each believes in. */
import labels from "../../../../../src/text/en/labels.json" with { type: "json" };
import requests from "../../../../../src/text/en/requests.json" with { type: "json" };
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Answer, ClientView, Operation } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { fit } from "../../../canvas/canvas-text.js";
import { clientName, replicaName } from "../../../text/names.js";
import { say } from "../../../text/say.js";
import { type Cases, match } from "../../../wasm/match.js";
import type { ClientSeat, Layout, Seat } from "../layout.js";

/** Squares smaller than this have no name in them. */
const NAMED = 11;

/** A faint line from each waiting client to the replica that it asked. */
export function drawClientTies(brush: Brush, layout: Layout, clients: readonly ClientView[]): void {
  for (const { id, current } of clients) {
    const from = layout.clients[id - 1];
    const to = current?.asked === undefined ? undefined : layout.replicas[current.asked - 1];
    if (from && to) {
      const known = ties.get(from) ?? new Map<Seat, Path2D>();
      const tie = known.get(to) ?? wayAround(layout.replicas, from, to);
      ties.set(from, known.set(to, tie));
      brush.path(tie, "round").stroke(brush.theme.rim, 1, [1, 4]);
    }
  }
}

/** How far aside a tie may go, in parts of its length, to pass the other replicas by. */
const DETOURS = [0, 0.12, -0.12, 0.25, -0.25, 0.4, -0.4, 0.6, -0.6, 0.85, -0.85];
/** It is held against replicas at this many places. */
const PLACES = 16;

/** To find a way among many replicas takes too long for each frame. */
const ties = new WeakMap<ClientSeat, Map<Seat, Path2D>>();

/** Straight if no replica is in the way, else bent around it; empty if there is no way around. */
function wayAround(replicas: readonly Seat[], from: ClientSeat, to: Seat): Path2D {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const others = replicas.filter((seat) => seat !== to);
  const bends = DETOURS.map((share) => ({
    x: from.x + dx / 2 - dy * share,
    y: from.y + dy / 2 + dx * share,
  }));
  const free = bends.find((bend) =>
    Array.from({ length: PLACES }, (_, at) => (at + 1) / PLACES).every((t) => {
      const x = (1 - t) ** 2 * from.x + 2 * t * (1 - t) * bend.x + t * t * to.x;
      const y = (1 - t) ** 2 * from.y + 2 * t * (1 - t) * bend.y + t * t * to.y;
      return others.every((other) => Math.hypot(other.x - x, other.y - y) > other.r + 2);
    }),
  );
  return new Path2D(free && `M${from.x},${from.y} Q${free.x},${free.y} ${to.x},${to.y}`);
}

/** Whoever has waited so long for an answer shows what it waits for, and no longer the last answer. */
const WAITING_US = 100_000;

/** Draws one client. `answer`: what it was just told. */
export function drawClient(
  brush: Brush,
  seat: ClientSeat,
  client: ClientView,
  answer: string | undefined,
  nowUs: number,
): void {
  const { theme } = brush;
  const { x, y, r } = seat;
  const busy = client.current !== undefined;
  const waits = client.current && nowUs - client.current.since_us > WAITING_US;
  brush.box(x - r, y - r, 2 * r, 2 * r, Math.min(6, r / 2)).fill(busy ? theme.ink : theme.surface);
  brush.stroke(client.id === 1 ? theme.ink : theme.muted, client.id === 1 ? 2 : 1.25);
  if (r >= NAMED) {
    brush.font("center", 600).text(clientName(client.id), x, y, busy ? theme.ground : theme.ink);
  }
  if (seat.textWidth > 0) {
    drawClientTexts(brush, seat, client, waits ? undefined : answer);
  }
}

function drawClientTexts(
  brush: Brush,
  { x, y, r, textWidth: room }: ClientSeat,
  client: ClientView,
  answer: string | undefined,
): void {
  const { theme } = brush;
  const left = x + r + (room < 72 ? 4 : 6);
  const { current, queued } = client;
  brush.font("left", 600);
  if (answer !== undefined) {
    const signWidth = brush.width("✓ ");
    brush.text("✓ ", left, y - 7, theme.success.edge);
    brush.text(answer, left + signWidth, y - 7, theme.ink, room - signWidth);
  } else if (current) {
    const waiting = queued > 0 ? ` +${queued}` : "";
    const text = fit(brush.ctx, match(current.operation, OPERATIONS), room - brush.width(waiting));
    brush.text(text + waiting, left, y - 7, theme.ink);
  }
  brush.font("left");
  const idle = !current && answer === undefined;
  const asks = leaderText(client);
  const whole = asks + triesText(client);
  // Whom it asks matters more than how often it did.
  const text = brush.width(whole) > room ? asks : whole;
  // Rather on two lines than cut short.
  const space = idle && brush.width(text) > room ? text.lastIndexOf(" ") : -1;
  if (space > 0) {
    brush.text(text.slice(0, space), left, y - 7, theme.muted, room);
    brush.text(text.slice(space + 1), left, y + 8, theme.muted, room);
  } else {
    brush.text(text, left, idle ? y : y + 8, theme.muted, room);
  }
}

function leaderText({ believed_leader: leader, current, away }: ClientView): string {
  if (away) {
    return labels.disconnected;
  }
  if (current?.asked !== undefined && current.asked !== leader) {
    return say(words.asks, { replica: replicaName(current.asked) });
  }
  if (leader === undefined) {
    // It finds out by asking: that says nothing about whether somebody leads.
    return current ? words.asks_around : labels.idle;
  }
  return say(words.follows, { leader: replicaName(leader) });
}

function triesText({ current, away }: ClientView): string {
  return current && current.attempts > 1 && !away
    ? say(words.tries, { tries: current.attempts })
    : "";
}

const OPERATIONS: Cases<Operation, string> = {
  put: ({ key, value }) => say(requests.put, { key, value }),
  get: ({ key }) => say(requests.get, { key }),
  delete: ({ key }) => say(words.delete, { key }),
  compare_and_set: ({ key, expected, value }) => `${key}: ${expected ?? "–"}→${value}`,
};

/** An answer in a word or two. */
export function answerText(answer: Answer): string {
  return match(answer, ANSWERS);
}

const ANSWERS: Cases<Answer, string> = {
  written: () => requests.written,
  value: ({ value }) => value ?? words.no_value,
  deleted: ({ existed }) => (existed ? requests.deleted : words.nothing_there),
  swapped: () => requests.swapped,
  not_swapped: () => words.not_swapped,
  forgotten: () => requests.forgotten,
  expired: () => words.expired,
  too_many_sessions: () => requests.too_many_sessions,
  store_full: () => words.store_full,
  too_large: () => words.too_large,
};
