/**
 * Draws the clients below the ring, each with its name, its pending request, and the replica that
 * it believes is the leader.
 */
import labels from "../../../../../src/text/en/labels.json" with { type: "json" };
import requests from "../../../../../src/text/en/requests.json" with { type: "json" };
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Answer, ClientView, Operation } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { clientName, replicaName } from "../../../text/names.js";
import { say } from "../../../text/say.js";
import { type Cases, match } from "../../../wasm/match.js";
import type { ClientSeat, Layout } from "../layout.js";
import { detour, pathOf, trackBetween } from "./tracks.js";

/** A client's square shows its name only if half of its side is at least this long. */
const NAMED = 11;

/**
 * Draws a faint line from each waiting client to the replica that it asked, if the line can avoid
 * the other replicas.
 */
export function drawClientTies(brush: Brush, layout: Layout, clients: readonly ClientView[]): void {
  for (const { id, current } of clients) {
    const from = layout.clients[id - 1];
    const to = current?.asked === undefined ? undefined : layout.replicas[current.asked - 1];
    if (from && to) {
      const track = trackBetween(
        layout,
        { cuts: [], clogs: [] },
        { from: -id, to: current?.asked ?? 0 },
      );
      if (track && (layout.kind || detour(layout, from, to) !== undefined)) {
        brush
          .path(pathOf(track), "round")
          .stroke(brush.theme.rim, from.halfWidth ? 2 : 1, [1, from.halfWidth ? 6 : 4]);
      }
    }
  }
}

/** After waiting this long, a client shows its pending request instead of its previous answer. */
const WAITING_US = 100_000;

/** Draws one client. `answer` is the answer that it has just received, if any. */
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
    const text = brush.fitted(match(current.operation, OPERATIONS), room - brush.width(waiting));
    brush.text(text + waiting, left, y - 7, theme.ink);
  }
  brush.font("left");
  const idle = !current && answer === undefined;
  const asks = leaderText(client);
  const whole = asks + triesText(client);
  // If space is short, drop the number of attempts and keep the replica's name.
  const text = brush.width(whole) > room ? asks : whole;
  // Prefer two lines to a truncated line.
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
    // The client does not know the leader, which does not mean that there is none.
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
  put: ({ key, value }) => say(requests.put_in_full, { key, value }),
  get: ({ key }) => say(requests.get, { key }),
  delete: ({ key }) => say(words.delete, { key }),
  compare_and_set: ({ key, expected, value }) => `${key}: ${expected ?? "–"}→${value}`,
};

/** Returns an answer in one or two words. */
export function answerText(answer: Answer): string {
  return match(answer, ANSWERS);
}

const ANSWERS: Cases<Answer, string> = {
  written: () => requests.written_in_full,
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
