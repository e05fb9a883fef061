/**
 * The scene: everything that a picture of a cluster shows at one moment, as plain data.
 *
 * The simulator and a judged run each produce a scene, and `../paint` draws it, on a canvas or as
 * SVG. A scene has no positions, no colours and no functions. A producer omits the fields that it
 * does not know, and nothing is drawn for them.
 *
 * Replicas count from 1, in the order of `replicas`. Where a replica or a client may be meant, as
 * at the ends of a message, a client has the negated ID.
 */
import type {
  Endpoint,
  FigureFate,
  MemberKind,
  MessageKind,
  Reads,
  RoleKind,
  Status,
} from "../../../pkg/raftarium.js";
import type { Harm } from "./harm.js";
import type { StoresSummary } from "./stores.js";

export interface Scene {
  readonly replicas: readonly Replica[];
  readonly clients: readonly Client[];
  /** The messages in flight, in the order in which they were sent. */
  readonly messages: readonly Message[];
  /** The numbers of the old messages of a run by hand that are not among `messages`, for both directions of a link. */
  readonly backlogs?: readonly (Link & { readonly count: number })[] | undefined;
  /** The directions of links that lose every message. */
  readonly cuts: readonly Link[];
  /** The directions of links that hold messages up. */
  readonly clogs?: readonly Link[] | undefined;
  /** A summary of all logs. It is needed only if a log omits its `entries`. */
  readonly logs?: LogsSummary | undefined;
  /** A comparison of the stores. If it is given, the picture lists each key once. */
  readonly stores?: StoresSummary | undefined;
  readonly harm?: Harm | undefined;
  /** True once a safety property is broken. Nothing is then coloured as a success. */
  readonly isBroken?: boolean | undefined;
  readonly flashes?: readonly Flash[] | undefined;
  readonly overwrites?: readonly Overwrite[] | undefined;
  readonly facts?: Facts | undefined;
  readonly regions?: Regions | undefined;
  readonly majorities?: Majorities | undefined;
  readonly leases?: Leases | undefined;
  readonly readIndex?: ReadIndex | undefined;
  readonly readTimes?: readonly ReadTime[] | undefined;
}

export interface Link {
  readonly from: number;
  readonly to: number;
}

/**
 * Returns a replica's ID or a client's negated ID, which is how messages in flight identify their
 * endpoints.
 */
export function endOf(endpoint: Endpoint): number {
  return "replica" in endpoint ? endpoint.replica : -endpoint.client;
}

export interface Replica {
  readonly id: number;
  readonly name: string;
  /** The name that a story's author gave the replica. The layout `rows` shows it beside the disc. */
  readonly alias?: string | undefined;
  readonly status: Status;
  readonly role?: RoleKind | undefined;
  readonly term?: number | undefined;
  /** True if the role or the status was guessed from the wording of a log file. */
  readonly isGuessed?: boolean | undefined;
  readonly log?: Log | undefined;
  readonly store?: Store | undefined;
  readonly disk?: Disk | undefined;
  readonly snapshot?: Snapshot | undefined;

  /** The name of the candidate that a follower voted for, until it hears from a leader. */
  readonly votedFor?: string | undefined;
  /** A candidate's votes, with one count for each half of a joint configuration. */
  readonly votes?: readonly Tally[] | undefined;
  /** The replicas that have acknowledged the user's request, as far as this leader knows. */
  readonly acknowledged?: readonly Tally[] | undefined;
  /** The part of the election timeout that remains, from 0 to 1. */
  readonly timer?: number | undefined;
  /** The speed of a faulty clock, where 1 would be correct and 0 is stalled. */
  readonly clockRate?: number | undefined;
  /** The replica's kind of membership. The default is a voter. */
  readonly standing?: MemberKind | undefined;
  readonly leaseLeftUs?: number | undefined;
  /** The name of the replica to which a leader is handing over. */
  readonly successor?: string | undefined;
  /** The part of a snapshot that has arrived, from 0 to 1. */
  readonly receiving?: number | undefined;
  /** The number of reads and requests that wait at the replica. */
  readonly waiting?: number | undefined;
  readonly shortfall?: Shortfall | undefined;
  /** True while a slow disk is writing. */
  readonly isWriting?: boolean | undefined;
  readonly isCorrupt?: boolean | undefined;
  readonly note?: RowNote | undefined;
}

/**
 * The way in which cut links deny a running member a majority. It is `cut_off` on a side with too few
 * voters. Behind one-way cuts, it `cannot_send` to a majority, or `cannot_receive` from one. It has `no_majority`
 * if its side has enough voters, but too many of them are down or out of its reach in another way.
 */
export type Shortfall = "cut_off" | "cannot_send" | "cannot_receive" | "no_majority";

/** The remark on a row of a table of given logs. */
export interface RowNote {
  /** The first word, such as “yes” or “leader”. */
  readonly verdict?: string | undefined;
  /** The further phrases, such as the names of voters. A line may break between them. */
  readonly details: readonly string[];
  readonly isSuccess?: boolean | undefined;
}

/** A count of votes or copies, and the majority that is needed. */
export interface Tally {
  readonly count: number;
  readonly needed: number;
}

export interface Log {
  readonly last: number;
  /**
   * The entries up to `last`. A snapshot has replaced any earlier ones. A log that is too long to
   * copy for each frame omits them, and the visible ones are read through `Look.readEntries`.
   */
  readonly entries?: readonly Entry[] | undefined;
  /** The term of the last entry. It is needed only without `entries`. */
  readonly lastTerm?: number | undefined;
  /**
   * The replica's commit index; for a crashed replica, the one that it had before the crash. If it
   * is unknown, the picture says nothing about commitment.
   */
  readonly commit?: number | undefined;
  /** The last index on disk. The default is `last`. */
  readonly durable?: number | undefined;
  /** The last index that the replica's snapshot covers. */
  readonly snapshot?: number | undefined;
  /** For a leader, the copies that it knows of the next entry that it can commit. */
  readonly copies?: { readonly index: number; readonly tallies: readonly Tally[] } | undefined;
  /** The leader's record of this follower while the reader inspects the leader. A repair has only the next index. */
  readonly progress?: { readonly match?: number | undefined; readonly next: number } | undefined;
  /** The indices of the entries that the store has skipped, because they repeat a request. */
  readonly skipped?: readonly number[] | undefined;
}

export interface Entry {
  readonly term?: number | undefined;
  /** The command in its short form, such as “x=1”. */
  readonly command?: string | undefined;
  readonly isConfiguration?: boolean | undefined;
  /** The names of the learners that a configuration adds, if it leaves the voters as they were. */
  readonly learners?: string | undefined;
  /** The entry's possible futures, in a table of given logs that shows its answers. */
  readonly fate?: FigureFate | undefined;
  /** True if such a table lacks this entry, although it has a later one. */
  readonly isGap?: boolean | undefined;
  /** True if the entry makes such a table impossible, or is about to be lost. */
  readonly isMarked?: boolean | undefined;
}

/** The content of a log at one index. It is `undefined` beyond the log's end. */
export type Slot = Entry | "snapshot" | undefined;

export interface LogsSummary {
  /** The replica with the most up-to-date log. */
  readonly newest: number;
  /** The first index of each term in that log. */
  readonly runs: readonly { readonly first: number; readonly term: number }[];
  /** The range in which another log conflicts with that log. */
  readonly differ: { readonly first: number; readonly last: number } | undefined;
}

export interface Store {
  /** Some or all of the pairs. Those that matter most come first, and are shown if space is short. */
  readonly pairs: readonly Pair[];
  /** The number of all keys. */
  readonly keys: number;
  /** The index of the last applied entry. */
  readonly applied: number;
  /** The newest write that is in the log but not applied, for a picture without logs. */
  readonly pending?: string | undefined;
}

export interface Pair {
  readonly key: string;
  readonly value: string;
}

/** The durable state, for the layout `disk`. */
export interface Disk {
  readonly term: number;
  readonly votedFor: string | undefined;
  /** The time that a write takes, if the disk is slow. */
  readonly slowUs: number | undefined;
  /** The state of the latest write. It is `undefined` if a flaw skipped the write. */
  readonly write: "running" | "done" | "lost" | undefined;
  readonly holdsReply: boolean;
}

export interface Client {
  /** Clients count from 1, and `clients` is ordered by ID. */
  readonly id: number;
  readonly name: string;
  /** The latest request or its answer. A narrow card may show only the `brief` text. */
  readonly state?:
    | {
        readonly kind: "waiting" | "done" | "failed";
        readonly text: string;
        readonly brief?: string;
      }
    | undefined;
  /** The number of times that the current request has been sent. */
  readonly attempts?: number | undefined;
  /** The number of requests that wait for the current one to end. */
  readonly queued?: number | undefined;
  /** The event in which the user has sent its latest request, unless it is the user's own client. It always gets a place. */
  readonly usedAt?: number | undefined;
  /** The replica whose answer the client waits for. */
  readonly asked?: number | undefined;
  readonly isAway?: boolean | undefined;
  /** True if the client keeps its place, but is drawn only while it has the focus. */
  readonly isHidden?: boolean | undefined;
}

export interface Message extends Link {
  readonly id: number;
  /** The part of its route that the message has travelled, from 0 to 1. */
  readonly share: number;
  /** The kind, if the protocol is ours. */
  readonly kind?: MessageKind | undefined;
  readonly term?: number | undefined;
  /** The lines of its label, such as “x=7” or “No”. A heartbeat has no lines, and is a quiet dot. */
  readonly label?: readonly string[] | undefined;
  /** The label as full sentences, which are shown if a text is about the message, and there is room. */
  readonly speech?: Speech | undefined;
  /** The commands that the message carries, by which a lesson's text may name it. */
  readonly carries?: string | undefined;
  /** True if the label is outlined instead of filled. */
  readonly isReply?: boolean | undefined;
  /** The opacity of a message that is about to be lost. */
  readonly opacity?: number | undefined;
  readonly isHeld?: boolean | undefined;
  /** True if the message waits for the reader's move, so that only an arrow can show its receiver. */
  readonly isWaiting?: boolean | undefined;
  readonly isDuplicate?: boolean | undefined;
  /** True if the message was lost at `share`, and is still shown because a text is about it. */
  readonly isLost?: boolean | undefined;
  /** True if the message has just arrived, and is still shown because a text is about it. */
  readonly hasArrived?: boolean | undefined;
  /** True if the message is still in flight, but is drawn as lost, because it will not arrive. */
  readonly isDoomed?: boolean | undefined;
}

export interface Speech {
  readonly lines: readonly string[];
  /** A shorter form, for the narrow gutter of rows. */
  readonly brief?: readonly string[] | undefined;
  /** The index of the entry that the message asks about or rejects. */
  readonly asks?: number | undefined;
}

/** A recent event that is marked briefly. Its `age` grows from 0 to 1 while it fades. */
export type Flash = { readonly age: number } & (
  | {
      readonly kind: "committed";
      readonly replica: number;
      readonly first: number;
      readonly last: number;
    }
  | ({ readonly kind: "lost"; readonly share: number } & Link)
);

/** The entries that a replica has just removed from its log, because they conflict with the leader's. */
export interface Overwrite {
  readonly replica: number;
  readonly first: number;
  readonly last: number;
}

/** The notes on a lesson's stage. */
export interface Facts {
  readonly remarks: readonly Remark[];
  readonly slowLinks: readonly (Link & { readonly text: string })[];
  readonly cells: readonly NumberedCell[];
}

/** A short note about a replica or a client. */
export interface Remark {
  readonly end: number;
  readonly lines: readonly string[];
  /** A shorter version of the lines, for a small ring. */
  readonly brief?: readonly string[];
  readonly isAlarm?: boolean;
}

/** A log entry that holds a client's request. */
export interface NumberedCell {
  readonly replica: number;
  readonly index: number;
  readonly sequence: number;
  /** True if the replica skipped the entry, because its session already had that sequence number. */
  readonly isSkipped: boolean;
}

export interface Regions {
  /** The replicas of each region. */
  readonly groups: readonly (readonly number[])[];
  /** The index of the region that is nearest to the user's client. */
  readonly client: number;
  readonly names: readonly string[];
  /** The latency from each region to the next, in words. */
  readonly distances: readonly string[];
}

/** A change of the voters, with the copies of its entry among the old voters and among the new ones. */
export interface Majorities {
  readonly index: number;
  readonly leader: number | undefined;
  readonly old: Voters;
  readonly new: Voters;
  /** The old and the new voters together. A leader counts these if the rule is off. */
  readonly all: Voters;
  /** The majorities that the entry needs: the old one while newcomers catch up, and the new one if only one voter changes. */
  readonly needs: "old" | "both" | "new";
  readonly isCommitted: boolean;
  readonly isRuleOff: boolean;
}

export interface Voters {
  readonly voters: readonly number[];
  /** The voters whose logs have the entry. */
  readonly holders: readonly number[];
  readonly needed: number;
}

/** A span of real time at a replica. */
export interface TimeBar {
  readonly replica: number;
  readonly fromUs: number;
  readonly toUs: number;
}

/** A leader's latest lease, and what has happened since it began. */
export interface Leases {
  readonly nowUs: number;
  readonly term: number;
  readonly lease: TimeBar;
  /** The time at which the lease would end if its holder's clock were true. */
  readonly trueEndUs: number;
  readonly promises: readonly TimeBar[];
  /** The time from which enough promises have ended for another leader to be elected. */
  readonly freeUs: number;
  readonly successors: readonly (TimeBar & { readonly term: number })[];
  readonly replies: readonly {
    readonly replica: number;
    readonly atUs: number;
    readonly kind: "write" | "read" | "stale";
    readonly outcome: string;
  }[];
}

/** The entry that a replica must have applied before it replies to the user's read. */
export interface ReadIndex {
  readonly replica: number;
  readonly index: number;
  readonly isApplied: boolean;
}

export interface ReadTime {
  readonly way: Reads;
  readonly us: number;
}

/** The contents of a small snapshot. */
export interface Snapshot {
  readonly values: string;
  /** The term of the last entry that the snapshot covers. */
  readonly term: number;
  /** The entries that the replica has deleted for it, from index 1 on. */
  readonly entries: readonly Slot[];
  /** How far the entries have folded into the snapshot, from 0 to 1. */
  readonly folded: number;
}
