//! Read-only views of a world: plain data, captured at one moment, with no references back into the world.
//! [`View`] has the data needed to draw a frame. The detail types describe the one replica or message that
//! the user inspects.

#[doc(hidden)]
pub mod datum;
pub mod lease;
mod logs;
mod messages;
#[doc(hidden)]
pub mod moves;
pub(super) mod short;
pub mod trace;

use std::fmt;

pub use logs::{LogRange, LogsView, StoryMoment, TermRun};
pub use messages::{
    BodyView, ClientBodyView, MessageDetail, MessageKind, MessageView, StoryMessage,
};
use raftarium_raft::flaw::Flaw;
use raftarium_raft::kv::{Answer, ClientId, Command, Logged, Operation};
use raftarium_raft::{Decision, Entry, LogIndex, Membership, Payload, ReplicaId, Term};
use serde::Serialize;

use self::trace::Notice;
use super::property::violation::Violation;
use super::scenario::{
    DiskSettings, LinkQuality, Offers, Protocol, Rule, SnapshotSettings, Timers, Workload,
};

/// The state of the world at one moment, without the messages (see [`MessageView`]) and without the details
/// of each replica (see [`ReplicaDetail`]).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct View {
    /// Virtual time in microseconds.
    pub now_us: u64,
    /// The number of events so far, counting both scheduled events and external actions.
    pub events: u64,
    /// True if [nothing happens by itself](crate::scenario::Scenario::by_hand).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(target_family = "wasm", tsify(optional))]
    pub by_hand: bool,
    /// The features that this run has.
    pub offers: Offers,
    /// The running leader of the highest term.
    pub leader: Option<ReplicaId>,
    /// All replicas, in the order of their numbers.
    pub replicas: Vec<ReplicaView>,
    /// The clients, in the order of their numbers. Idle clients that the workload no longer uses are left
    /// out.
    pub clients: Vec<ClientView>,
    /// The links that are cut, each in one direction. Messages sent on them are lost.
    pub cuts: Vec<LinkView>,
    /// The links that are clogged, each in one direction. Messages sent on them wait.
    pub clogs: Vec<LinkView>,
    /// The current workload.
    pub workload: Workload,
    /// The current protocol settings of all replicas that do not have their own.
    pub protocol: Protocol,
    /// The current timeouts of all replicas that do not have their own.
    pub timing: Timers,
    /// The current snapshot settings.
    pub snapshots: SnapshotSettings,
    /// The current quality of all links between replicas that do not have their own.
    pub network: LinkQuality,
    /// The disk settings that were last given to all replicas.
    pub disk: DiskSettings,
    /// The counts of messages and other events since the start.
    pub counters: Counters,
    /// The violation at which the world stopped, if any.
    pub violation: Option<Violation>,
    /// The first violation of each property that was broken without stopping the world.
    pub broken: Vec<Violation>,
    /// The rules that are broken on purpose now.
    pub flaws: Vec<Flaw>,
    /// The rules that were broken on purpose and have since been restored. Their damage may remain.
    pub mended_flaws: Vec<Flaw>,
    /// The changed rules that `flaws` can't list: variants, and flaws of one replica.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(target_family = "wasm", tsify(optional))]
    pub rules: Vec<RuleView>,
}

/// A changed rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct RuleView {
    /// The rule's name, as a scenario spells it.
    pub name: &'static str,
    /// True if the change breaks Raft.
    pub is_bug: bool,
    /// The only replica that follows the rule, unless all do.
    pub replica: Option<ReplicaId>,
}

/// The state of one replica at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ReplicaView {
    /// The replica's ID.
    pub id: ReplicaId,
    /// The replica's status: running, paused or crashed.
    pub status: Status,
    /// The replica's role. A crashed replica is shown as a follower, the role in which it will restart.
    pub role: RoleKind,
    /// The replica's current term, `currentTerm` in the paper.
    pub term: Term,
    /// The candidate that the replica voted for in this term, `votedFor` in the paper.
    pub voted_for: Option<ReplicaId>,
    /// The leader that the replica knows of in this term.
    pub leader: Option<ReplicaId>,
    /// For a candidate or pre-candidate: the replicas that voted for it, including itself.
    pub votes: Vec<ReplicaId>,
    /// The latest configuration in the replica's own log, committed or not (§6). It is empty for a crashed
    /// replica.
    pub membership: MembershipView,
    /// The replica's kind of membership in the configuration `membership`. A crashed replica is shown as an
    /// outsider.
    pub standing: MemberKind,
    /// The index of the last entry that the replica's snapshot covers, or zero if there is no snapshot.
    pub snapshot_index: LogIndex,
    /// For a follower: the progress of the snapshot that it is receiving.
    pub receiving: Option<ReceivingView>,
    /// For a running leader with a lease: the virtual time at which the leader will consider the lease
    /// expired unless it is renewed, in microseconds.
    pub lease_until_us: Option<u64>,
    /// For a leader: the replica to which it is transferring its leadership.
    pub handing_over_to: Option<ReplicaId>,
    /// The number of reads that wait at this replica, either for a round of heartbeats or for entries to be
    /// applied.
    pub waiting_reads: u32,
    /// The number of requests that wait at this replica for a leader to become known.
    pub waiting_requests: u32,
    /// The replica's election timer, or its heartbeat timer if it is leader. `None` if the replica is paused
    /// or crashed, and in a run by hand.
    pub timer: Option<TimerView>,
    /// The speed of the replica's clock, in parts per million: 1,000,000 is an accurate clock.
    pub clock_rate_ppm: u32,
    /// The time of the replica's next clock tick, in microseconds of virtual time, or `None` if the replica
    /// is not running.
    pub next_tick_us: Option<u64>,
    /// The time until which the replica's clock is stalled, if it is, in microseconds of virtual time. None
    /// of the replica's timers expires before then.
    pub stalled_until_us: Option<u64>,
    /// The last entries of the replica's log.
    pub log: LogView,
    /// The index up to which the replica's log is on its disk. Entries that a pending write will truncate do
    /// not count.
    pub durable_index: LogIndex,
    /// The replica's commit index, `commitIndex` in the paper. It is zero for a crashed replica.
    pub commit_index: LogIndex,
    /// The index of the last entry applied to the key-value store, `lastApplied` in the paper. A replica's
    /// store changes only when this index does.
    pub last_applied: LogIndex,
    /// True if the replica's disk has a write in progress.
    pub writing: bool,
    /// True if the replica's disk is corrupt, so that the replica cannot restart from it.
    pub corrupt: bool,
    /// True if the replica's disk has lost a persisted vote or persisted entries. Any later violation is
    /// blamed on the disk.
    pub forgetful: bool,
    /// The number of keys in the replica's store.
    pub keys: u32,
}

/// A configuration of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct MembershipView {
    /// The index of the entry that holds the configuration, or zero for the initial configuration.
    pub index: LogIndex,
    /// The voters. In a joint configuration, these are `C_new`.
    pub voters: Vec<ReplicaId>,
    /// The voters of `C_old` in a joint configuration; otherwise empty.
    pub outgoing: Vec<ReplicaId>,
    /// The replicas that receive the log but do not vote.
    pub learners: Vec<ReplicaId>,
    /// For a leader with a membership change under way: the replicas that will be the voters once all new
    /// members have caught up.
    pub wish: Option<Vec<ReplicaId>>,
}

/// A replica's kind of membership in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum MemberKind {
    /// The replica is a voter.
    Voter,
    /// The replica votes only in the old half of a joint configuration.
    Outgoing,
    /// The replica receives the log but does not vote.
    Learner,
    /// The replica is not a member of the cluster.
    Outsider,
}

/// The progress of a snapshot that a follower is receiving.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ReceivingView {
    /// The number of bytes received so far.
    pub received: u64,
    /// The total size of the snapshot, in bytes.
    pub total: u64,
}

/// The status of a replica: running, paused or crashed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Status {
    /// The replica handles clock ticks and messages.
    Running,
    /// The replica keeps its memory but does nothing. Messages to it wait.
    Paused,
    /// The replica has crashed. Only its disk is left.
    Crashed,
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Running => "running",
            Self::Paused => "paused",
            Self::Crashed => "crashed",
        })
    }
}

/// The roles of §5.1, without their data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum RoleKind {
    /// A follower answers requests from leaders and candidates.
    Follower,
    /// A pre-candidate asks whether it could win an election (thesis §9.6).
    PreCandidate,
    /// A candidate asks for votes.
    Candidate,
    /// A leader replicates its log.
    Leader,
}

impl fmt::Display for RoleKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Follower => "follower",
            Self::PreCandidate => "pre-candidate",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
        })
    }
}

/// A timer that is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct TimerView {
    /// The time at which the timer was set, in microseconds of virtual time. It is accurate only to within a
    /// tick.
    pub set_us: u64,
    /// The time at which the timer will expire, unless it is reset.
    pub due_us: u64,
}

/// The last entries of a log: as many as the page draws next to a replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct LogView {
    /// The index of the first entry shown, or `last_index + 1` if no entry is shown.
    pub first_index: LogIndex,
    /// The terms of the entries shown, in order.
    pub terms: Vec<Term>,
    /// The index of the last entry.
    pub last_index: LogIndex,
    /// The term of the last entry, if a snapshot has replaced the whole log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshot_term: Option<Term>,
}

/// The state of one client at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ClientView {
    /// The client's ID. Client 1 is the user of the page.
    pub id: ClientId,
    /// The replica that the client believes to be the leader.
    pub believed_leader: Option<ReplicaId>,
    /// The operation in progress.
    pub current: Option<RequestView>,
    /// The number of operations queued after the current one.
    pub queued: u32,
    /// True if a put is among those operations.
    pub has_queued_put: bool,
    /// True if the client has disconnected through a `leave` action.
    pub away: bool,
    /// The latest request that the client was given, if it is the user's.
    pub latest: Option<UserRequestView>,
}

/// A request of the user: one that is applied from outside, or a scenario's for client 1 or a further client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct UserRequestView {
    /// The number of the event in which the client was given the request.
    pub event: u64,
    /// True if the request has `new_client`.
    pub new_client: bool,
    /// The client's latest `answered` or `gave_up` notice since then. It is this request's once the client is idle.
    pub ending: Option<Notice>,
}

/// A client's request in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct RequestView {
    /// The number of the request in the client's session.
    pub sequence: u64,
    /// The requested operation.
    pub operation: Operation,
    /// The time at which the client was given the operation, in microseconds of virtual time.
    pub since_us: u64,
    /// The number of times that the request has been sent.
    pub attempts: u32,
    /// The replica to which the request was last sent, or `None` while the client pauses before a retry.
    pub asked: Option<ReplicaId>,
}

/// One direction of a link between two replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct LinkView {
    /// The sender.
    pub from: ReplicaId,
    /// The receiver.
    pub to: ReplicaId,
}

/// Counts of messages and other events since the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Counters {
    /// Messages sent from replica to replica, lost ones included.
    pub replica_messages: u64,
    /// Messages sent between clients and replicas, lost ones included.
    pub client_messages: u64,
    /// Messages lost for any reason: for example at random, by the user's action, on a cut link, or at a
    /// crashed replica.
    pub lost_messages: u64,
    /// Entries that are committed and that at least one replica has applied, no-ops and configurations
    /// included.
    pub committed_entries: u64,
    /// Operations for which clients received an answer.
    pub answered_operations: u64,
    /// Operations that clients gave up, without the `redirected_operations`.
    pub abandoned_operations: u64,
    /// Operations that were sent only once, and ended with a redirect.
    pub redirected_operations: u64,
    /// Redirects that have reached a client, whether or not it then sent its request again.
    pub redirects: u64,
    /// Operations that were sent more than once before they were answered.
    pub retried_operations: u64,
    /// Elections won.
    pub elections_won: u64,
    /// Times that a follower dropped entries that conflict with the leader's.
    pub truncations: u64,
    /// Snapshots that replicas have taken.
    pub snapshots_taken: u64,
    /// Snapshots that replicas have received completely from another replica, and installed.
    pub snapshots_installed: u64,
    /// Leadership transfers that were started.
    pub transfers: u64,
    /// Sessions that clients opened because their previous session had expired.
    pub sessions_renewed: u64,
    /// Reads that missed a write that some client had already seen. This counts both the reads that a broken
    /// lease assumption or a flaw explains, and those reported as a violation.
    pub stale_reads: u64,
}

/// The sender or the receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Endpoint {
    /// A replica.
    Replica(ReplicaId),
    /// A client.
    Client(ClientId),
}

/// The detailed state of one replica, with the field names of the paper's Figure 2.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ReplicaDetail {
    /// The summary of the replica that a frame shows.
    pub view: ReplicaView,
    /// The last entries of the replica's log, at most as many as the caller requested.
    pub entries: Vec<EntryView>,
    /// For a leader: the replication progress of each follower.
    pub followers: Vec<FollowerView>,
    /// The elapsed ticks and the timeout of the running timer.
    pub timer_ticks: Option<TimerTicks>,
    /// The replica's recent decisions, with the values that they were based on, newest last.
    pub decisions: Vec<DecisionView>,
    /// The number of client requests that the replica has appended to its log as leader and has yet to
    /// answer. Requests counted in `waiting_reads` or `waiting_requests` are not included.
    pub pending_requests: u32,
    /// The replica's persisted state, which would survive a crash.
    pub disk: DiskView,
    /// The open sessions in the replica's store, sorted by client. The limit on `entries` applies here too.
    pub sessions: Vec<SessionView>,
    /// The total number of open sessions.
    pub sessions_open: u32,
}

/// The state on a replica's disk, from which the replica restarts after a crash.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct DiskView {
    /// The persisted term.
    pub term: Term,
    /// The persisted vote.
    pub voted_for: Option<ReplicaId>,
    /// The index of the last persisted entry.
    pub last_index: LogIndex,
    /// The number of steps that wait for their writes to reach the disk. Their messages are sent only after
    /// that.
    pub waiting: u32,
    /// The maximum duration of a disk write, in microseconds.
    pub write_us_max: u64,
    /// True if the replica is crashed, and the crash has lost some or all of a write that was under way or
    /// waiting.
    pub lost_write: bool,
}

/// A client's open session, which the store uses to detect duplicate commands (thesis §6.3).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SessionView {
    /// The client that owns the session.
    pub client: ClientId,
    /// The session's number among the sessions of its client.
    pub number: u32,
    /// The sequence number of the session's last command.
    pub sequence: u64,
    /// The answer to the session's last command. A duplicate of that command gets the same answer.
    pub answer: Answer,
    /// The time at which the session was last used, in microseconds, as given by the timestamps in the log's
    /// commands.
    pub used_us: u64,
}

/// A timer in ticks of the replica's own clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct TimerTicks {
    /// The number of ticks since the timer was set.
    pub elapsed: u32,
    /// The number of ticks at which the timer expires.
    pub timeout: u32,
}

/// A replica's decision, with its time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct DecisionView {
    /// The time of the decision, in microseconds of virtual time.
    pub at_us: u64,
    /// The decision, with the values that it was based on.
    pub decision: Decision,
}

/// A leader's record of one follower's replication progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct FollowerView {
    /// The follower's ID.
    pub id: ReplicaId,
    /// The index of the next entry to send to the follower, `nextIndex` in the paper.
    pub next_index: LogIndex,
    /// The highest index known to be replicated on the follower, `matchIndex` in the paper.
    pub match_index: LogIndex,
    /// The leader's mode of replicating to the follower.
    pub state: FollowerState,
    /// True if the follower missed the previous round of heartbeats, and has not answered since.
    pub silent: bool,
    /// The index after which the leader keeps its log entries, rather than compacting them, so that this
    /// follower can catch up. `None` if the leader keeps no extra entries for this follower.
    pub log_kept_after: Option<LogIndex>,
}

/// A leader's mode of replicating to a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum FollowerState {
    /// The leader searches for the index at which the logs match, one message at a time.
    Probe {
        /// True if the last probe has not been answered.
        awaiting: bool,
    },
    /// The leader sends entries without waiting for each answer.
    Replicate {
        /// The number of unanswered messages.
        messages: u32,
        /// The total size of the commands in the unanswered messages, in bytes.
        bytes: u64,
    },
    /// The leader sends its snapshot.
    Snapshot {
        /// The number of snapshot bytes that the follower has.
        sent: u64,
        /// The total size of the snapshot, in bytes.
        total: u64,
    },
}

/// One log entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct EntryView {
    /// The entry's index.
    pub index: LogIndex,
    /// The entry's term.
    pub term: Term,
    /// The entry's command, or `None` if the entry is a configuration or the no-op at the start of a term.
    pub command: Option<CommandView>,
    /// The time at which a leader appended the command, in microseconds.
    pub appended_us: Option<u64>,
    /// The entry's configuration, if it holds one.
    pub membership: Option<MembershipView>,
}

/// A command in a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct CommandView {
    /// The client that sent the command.
    pub client: ClientId,
    /// The number of the command in the client's session.
    pub sequence: u64,
    /// The operation to perform.
    pub operation: Operation,
}

/// One key-value pair of a store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct PairView {
    /// The key.
    pub key: String,
    /// The key's value.
    pub value: String,
}

impl From<Rule> for RuleView {
    fn from(Rule { name, replica }: Rule) -> Self {
        Self {
            name: name.name(),
            is_bug: name.is_bug(),
            replica,
        }
    }
}

impl EntryView {
    pub(super) fn of(entry: &Entry) -> Self {
        let logged = match &entry.payload {
            Payload::Command(bytes) => Logged::decode(bytes).ok(),
            Payload::Noop | Payload::Membership(_) => None,
        };
        Self {
            index: entry.index,
            term: entry.term,
            command: logged.as_ref().map(|it| CommandView::of(&it.command)),
            appended_us: logged.map(|it| it.at_us),
            membership: entry
                .membership()
                .map(|it| MembershipView::of(entry.index, it)),
        }
    }
}

impl CommandView {
    pub(super) fn of(command: &Command) -> Self {
        Self {
            client: command.client,
            sequence: command.sequence,
            operation: command.operation.clone(),
        }
    }
}

impl MembershipView {
    pub(super) fn of(index: LogIndex, membership: &Membership) -> Self {
        Self {
            index,
            voters: membership.voters.iter().copied().collect(),
            outgoing: membership.outgoing.iter().copied().collect(),
            learners: membership.learners.iter().copied().collect(),
            wish: None,
        }
    }
}
