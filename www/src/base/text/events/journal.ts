/**
 * Turns notices into the lines of the journal, which the user can read and use to go back in time.
 */
import type { Action, Notice } from "../../../../pkg/raftarium.js";
import type { Weight } from "../actions.js";
import { actionText } from "../actions.js";
import { currentLanguage, type Language } from "../language.js";
import { isAlarming, isMilestone, noticeText, noticeWeight } from "./notices.js";

/** The maximum number of journal lines that are kept for each level of importance. */
const LINES_MAX = 100;
const WEIGHTS: readonly Weight[] = [0, 1, 2];

export interface JournalLine {
  /** A unique key that increases from line to line, across all journals. */
  key: number;
  /** The number of events that had occurred at this line's moment. */
  event: number;
  atUs: number;
  text: string;
  weight: Weight;
  alarms: boolean;
  /** True for a leader's commit, which follows most other events and must not displace them. @internal */
  isCommit?: boolean;
  /** @internal */
  isMilestone?: boolean;
  /** True if a client sends a request, or its attempt ends. @internal */
  isOfClient?: boolean;
  /** The outside action that the line reports. @internal */
  action?: Action | undefined;
  /**
   * The name of the line's group. Among consecutive lines of the same group, only the last is kept.
   */
  run?: string | undefined;
}

let nextKey = 0;

/**
 * Returns the journal with a line appended for each of `notices`, without checking for duplicates.
 * Also drops lines: of a replica's consecutive commits only the last is kept, and of each level of
 * importance only the last `LINES_MAX`. Returns `lines` itself if `notices` is empty.
 */
export function withNotices(
  lines: readonly JournalLine[],
  notices: readonly Notice[],
  tickUs?: number,
): readonly JournalLine[] {
  if (notices.length === 0) {
    return lines;
  }
  // Only the last `LINES_MAX` lines of each weight are kept, so skip earlier notices instead of
  // making lines of them.
  const latest = lastOfEach(causesFirst(notices)).map((notice) => lineOf(notice, tickUs));
  return lastOfEachWeight(withoutRuns([...lines, ...latest]));
}

/** Returns the outside action that a notice reports, if any. */
export function actionIn({ what }: Notice): Action | undefined {
  return "done" in what ? what.done.action : undefined;
}

function lineOf(notice: Notice, tickUs: number | undefined): JournalLine {
  const { what } = notice;
  let made: { language: Language; text: string } | undefined;
  return {
    key: nextKey++,
    event: notice.event,
    atUs: notice.at_us,
    // A line outlasts a change of language, and is read for many frames.
    get text() {
      const language = currentLanguage();
      if (made?.language !== language) {
        const text =
          "done" in what
            ? actionText(what.done.action, tickUs, what.done.message?.summary)
            : noticeText(notice);
        made = { language, text };
      }
      return made.text;
    },
    weight: noticeWeight(notice),
    alarms: isAlarming(notice),
    isCommit: "committed" in what,
    isMilestone: isMilestone(notice),
    isOfClient:
      "done" in what ? "request" in what.done.action : "answered" in what || "gave_up" in what,
    action: actionIn(notice),
    run: runOf(notice),
  };
}

/**
 * Moves the notice of each outside action before the notices of its immediate effects. The core
 * reports an action only after applying it.
 */
function causesFirst(notices: readonly Notice[]): readonly Notice[] {
  const isDone = ({ what }: Notice) => ("done" in what ? 0 : 1);
  return notices.some((notice) => isDone(notice) === 0)
    ? [...notices].sort((a, b) => a.event - b.event || isDone(a) - isDone(b))
    : notices;
}

/**
 * Keeps only the last of a replica's consecutive commits, because a busy cluster has many. Commits
 * count as consecutive if only lines of weight 0 are between them.
 */
function withoutRuns(lines: readonly JournalLine[]): JournalLine[] {
  const listed = lines.filter(({ weight }) => weight > 0);
  const superseded = new Set(listed.filter(({ run }, at) => run && run === listed[at + 1]?.run));
  return lines.filter((line) => !superseded.has(line));
}

function runOf({ what }: Notice): string | undefined {
  return "committed" in what ? `commits of ${what.committed.replica}` : undefined;
}

function lastOfEach(notices: readonly Notice[]): readonly Notice[] {
  if (notices.length <= LINES_MAX) {
    return notices;
  }
  const last = WEIGHTS.flatMap((each) =>
    notices.filter((notice) => noticeWeight(notice) === each).slice(-LINES_MAX),
  );
  return last.sort((a, b) => a.event - b.event);
}

/**
 * Keeps the last `LINES_MAX` lines of each weight, so that minor lines never displace important
 * ones.
 */
function lastOfEachWeight(lines: readonly JournalLine[]): JournalLine[] {
  const first = WEIGHTS.map(
    (each) => lines.filter((line) => line.weight === each).at(-LINES_MAX)?.key ?? 0,
  );
  return lines.filter(({ key, weight }) => key >= (first[weight] ?? 0));
}
