/**
 * The options of a `Node`. `cluster`, `voters` and the limits for keys, values and the store identify
 * the cluster: they must be the same on all nodes and at every start.
 */
export interface NodeOptions {
    /** The name of the cluster. Choose a new name whenever you start afresh. */
    cluster: string;
    /** The id of this node, from 0 to 1,023. */
    id: number;
    /** The voters with which the cluster began. A node that joins later is not among them. */
    voters: readonly number[];
    /** The seed of the election timeouts. The default is random. */
    seed?: number;
    /** The ticks between a leader's heartbeats. The default is 5. */
    heartbeat_ticks?: number;
    /** The shortest election timeout, in ticks. It must be well above a round trip. The default is 15. */
    election_timeout_ticks_min?: number;
    /** The longest election timeout, in ticks. The default is 30. */
    election_timeout_ticks_max?: number;
    /** If true, the default, a node asks whether it could win before it starts an election. */
    pre_vote?: boolean;
    /**
     * If true, the default, a leader steps down when no majority answers it. Without this option,
     * `pre_vote` can block elections in a partial partition.
     */
    check_quorum?: boolean;
    /** If true, the default, a candidate with an outdated log fetches the missing entries. */
    candidates_catch_up?: boolean;
    /**
     * The number of entries that are applied between snapshots. By default, the size of the log
     * decides.
     */
    snapshot_entries?: number;
    /** The number of requests that may wait for a reply. The default is 1,024. */
    requests_max?: number;
    /** The length of the longest key, in bytes of UTF-8. The default is 256. */
    key_bytes_max?: number;
    /** The length of the longest value, in bytes of UTF-8. The default is 4,096. */
    value_bytes_max?: number;
    /**
     * The maximum size of all keys and values together, in bytes. The default is 16 MiB, and the
     * highest allowed setting is 64 MiB.
     */
    store_bytes_max?: number;
    /**
     * The maximum size of the values that sessions keep from a failed `cas`, in bytes. The default
     * is 16 MiB, and the highest allowed setting is 64 MiB.
     */
    answer_bytes_max?: number;
}

/** An operation on the store. A `cas` sets the key only if it holds `expected`; `null` means absent. */
export type NodeOperation =
    | { type: "get"; key: string }
    | { type: "put"; key: string; value: string }
    | { type: "delete"; key: string }
    | { type: "cas"; key: string; expected: string | null; value: string };

/**
 * The numbers that identify a write, so that it is applied at most once. A retry must use the same
 * numbers.
 */
export interface NodeSession {
    /**
     * The client's id, from 0 to 65,535. A client must have only one write in progress at a time.
     */
    client: number;
    /** The write's sequence number, which must increase with each new write of the client. */
    sequence: number;
    /**
     * The client's session number, 1 by default. A client that has lost its last `sequence` must
     * use a higher session.
     */
    session?: number;
}

/** A client's request. A `get` is linearizable, adds no entry to the log, and needs no session. */
export type NodeRequest =
    | ({ type: "get"; key: string } & Partial<NodeSession>)
    | (Exclude<NodeOperation, { type: "get" }> & NodeSession);

/**
 * A `Uint8Array` with an `ArrayBuffer` of its own, so that `fetch` and `Blob` take it. The buffer's
 * type is left open, so that you can also make a `NodeWrite` from any `Uint8Array`.
 */
// @ts-ignore: Before TypeScript 5.7, `Uint8Array` has no parameter, and the first branch applies.
export type NodeBytes = [unknown] extends [Uint8Array<any>] ? Uint8Array : Uint8Array<any>;

/** A change to the disk. */
export interface NodeWrite {
    /** One record. The bytes are empty if nothing has to be stored. */
    bytes: NodeBytes;
    /** False if the record is to be appended. True if it replaces all earlier records, which must be atomic. */
    replaces: boolean;
}

/** The messages and replies that a confirmed write releases. */
export interface NodeOutput {
    messages: { to: number; bytes: NodeBytes }[];
    replies: NodeReply[];
}

/** The reply to a request. A request gets at most one. */
export interface NodeReply {
    /** The number that `request` or `changeMembers` returned. A node counts from 1 again at each start. */
    request: number;
    /**
     * - `ok`: the request was performed.
     * - `redirect`: this attempt had no effect, because the node does not lead.
     * - `unknown`: the request may or may not take effect. To find out, send it to the leader again.
     * - `full`: the store has no room, and is unchanged. Another attempt needs a higher `sequence`.
     * - `superseded`: the client has used a higher `sequence` or `session`, or the same ones for a different
     *   operation, so this attempt had no effect.
     */
    status: "ok" | "redirect" | "unknown" | "full" | "superseded";
    /** The value that a `get` found, or that a `cas` found in place of `expected`. `null` means absent. */
    value?: string | null;
    /** True if a `cas` set the key. */
    swapped?: boolean;
    /** True if a `delete` found the key. */
    existed?: boolean;
    /** The leader to which a `redirect` points, or `null` if the node knows none. */
    leader?: number | null;
    /** The reason for `superseded`, and how to go on, for people. */
    reason?: string;
    /** A session number with which the client can go on after `superseded`. */
    next_session?: number;
}

/** A summary of a `Node`'s state. It may be ahead of the disk. */
export interface NodeStatus {
    id: number;
    role: NodeView["role"];
    term: number;
    leader: number | null;
    /** The commit index. The store has applied the log up to it. */
    commit: number;
    /**
     * The latest configuration in the log. `learners` are catching up, and `outgoing` has the old
     * voters during a joint configuration.
     */
    members: { voters: number[]; outgoing: number[]; learners: number[] };
    /**
     * True if the node leads, and an election has interrupted a change of members while its new nodes
     * were learners. They get no vote until you call `changeMembers` again.
     */
    must_repeat_change: boolean;
    /** The other members. The list is empty unless the node leads. */
    followers: NodeFollower[];
    /** The bytes that count against `store_bytes_max`. */
    store_bytes: number;
    /** The bytes that count against `answer_bytes_max`. */
    answer_bytes: number;
    /** The reason why the node can take no snapshot, so that its log and its disk grow. */
    snapshot_error: string | null;
}

/** A leader's knowledge of one follower. */
export interface NodeFollower {
    id: number;
    /** The number of entries in the leader's log that the follower is not known to hold. */
    lag: number;
    /** The number of ticks since the follower last answered. */
    silent_ticks: number;
    /** True if the leader is sending its snapshot to the follower. */
    needs_snapshot: boolean;
    /** True if the follower has lost entries that it had acknowledged. Replace it with a node that has a new id. */
    stranded: boolean;
}

/** An entry of the log. It holds an operation, a change of members, or neither: a leader's first entry is empty. */
export interface NodeEntry {
    index: number;
    term: number;
    operation?: NodeOperation;
    voters?: number[];
}

/** The state of a `Node`. */
export interface NodeView {
    id: number;
    role: "follower" | "pre_candidate" | "candidate" | "leader";
    term: number;
    /** The node's vote in this term. */
    vote: number | null;
    leader: number | null;
    /** The voters of the latest configuration in the log. During a joint configuration, the new voters. */
    voters: number[];
    /** The commit index. The store has applied the log up to it. */
    commit: number;
    /** The last index that the snapshot covers, or 0. */
    snapshot: number;
    /** The last index that was dropped from the log, or 0. It is never higher than `snapshot`. */
    compacted: number;
    /** The entries after `compacted`. */
    log: NodeEntry[];
    /** The keys and their values, sorted by key. */
    store: [string, string][];
}

/** The contents of a `Node`'s message. */
export interface NodeMessageView {
    from: number;
    to: number;
    term: number;
    /** The name of the message, such as `request_vote`, `vote`, `append_entries` or `install_snapshot`. */
    kind: string;
    /** The entries that the message carries. An `append_entries` without entries is a heartbeat. */
    entries: NodeEntry[];
    /** In a `request_vote`, the index of the candidate's last entry. */
    last_log_index?: number;
    /** In a `request_vote`, the term of the candidate's last entry. */
    last_log_term?: number;
    /** The index just before the entries of an `append_entries`. An `append_rejected` repeats it. */
    prev_log_index?: number;
    /** In an `append_entries`, the term of the entry at `prev_log_index`. */
    prev_log_term?: number;
    /** In an `append_entries`, the leader's commit index, but at most the message's last index. */
    leader_commit?: number;
    /**
     * True in an `append_accepted`. False in an `append_rejected`, for logs that do not match, and in
     * an `append_stale`, for a leader whose term is over.
     */
    success?: boolean;
    /** In an `append_accepted`, the index up to which the follower's log matches the leader's. */
    match_index?: number;
    /** True if a `vote` is granted. */
    granted?: boolean;
    /** True if a `request_vote` or a `vote` belongs to a pre-vote. */
    pre_vote?: boolean;
}

/** The error that `Node` and `describe` throw. The call has changed nothing. */
export interface NodeError extends Error {
    name: "NodeError";
    /**
     * - `argument`: an argument is invalid, and the message begins with its name. A call on a freed
     *   node or before `ready` has this code too.
     * - `record`: the stored bytes are damaged, lost or transferred, or belong to another node or cluster.
     * - `message`: a message is damaged, or belongs to another node or cluster.
     * - `busy`: the node cannot take the request yet. The caller may try again later.
     * - `no_write`: there is no write to confirm.
     */
    code: "argument" | "record" | "message" | "busy" | "no_write";
}
