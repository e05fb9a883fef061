//! Coverage goals: each must be reached somewhere in a campaign. Worlds in which no leader ever
//! crashes would prove little about crashes of leaders.

use std::collections::BTreeMap;

use raftarium_sim::action::Action;
use raftarium_sim::property::Property;

/// Defines the [`Goal`]s, each with its name in files and its description.
macro_rules! goals {
    ($($goal:ident = $name:literal: $statement:literal,)*) => {
        /// A coverage goal: a situation that some run of a campaign must reach.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Goal {
            $(
                #[doc = $statement]
                $goal,
            )*
        }

        /// The name and description of every [`Goal`], in declaration order.
        pub const GOALS: &[Property] = &[
            $(Property::sometimes($name, $statement, "the adversary"),)*
        ];

        impl Goal {
            /// All goals.
            pub const ALL: &[Self] = &[$(Self::$goal,)*];
        }
    };
}

goals! {
    LeaderElected = "leader-elected": "a leader was elected",
    LeaderSteppedDown = "leader-stepped-down": "a leader stepped down",
    ElectionRepeated = "election-repeated": "an election was repeated",
    PreVoteHeld = "pre-vote-held": "a replica asked for pre-votes",
    QuorumLost = "quorum-lost": "a leader lost its quorum",
    TwoLeaders = "two-leaders": "two replicas acted as leader at once",
    LogTruncated = "log-truncated": "a log was truncated",
    LogBehind = "log-behind": "a log was more than a batch behind",
    CommittedBeforeWritten = "committed-before-written":
        "an entry was committed before its leader's disk had it",
    JointCommitted = "joint-committed": "a joint configuration was committed",
    SimpleCommitted = "simple-committed": "a simple configuration was committed",
    LeaderLeft = "leader-left": "a leader left the cluster",
    TransferBegun = "transfer-begun": "a handover was started",
    TransferAborted = "transfer-aborted": "a handover was abandoned",
    SnapshotTaken = "snapshot-taken": "a snapshot was taken",
    SnapshotInstalled = "snapshot-installed": "a snapshot was installed",
    SnapshotInPieces = "snapshot-in-pieces": "a snapshot was sent in several chunks",
    SnapshotInterrupted = "snapshot-interrupted":
        "a replica crashed while it was receiving a snapshot",
    LogKept = "log-kept": "a leader kept its log for a follower that was catching up",
    OperationAnswered = "operation-answered": "an operation was answered",
    OperationRetried = "operation-retried": "an operation was retried",
    CommandTwice = "command-twice": "a command was in the log twice",
    ReadOutsideLog = "read-outside-log": "a read was served outside the log",
    LeaseHeld = "lease-held": "a lease was held",
    HistoryJudged = "history-judged": "the complete linearizability checker reached a verdict",
    RequestWaited = "request-waited": "a request waited for a leader",
    SessionExpired = "session-expired": "a session expired",
    ClientGaveUp = "client-gave-up": "a client gave up",
    ClientLeft = "client-left": "a client disconnected",
    ClientMisled = "client-misled": "a client sent a request to the wrong replica",
    Swap = "swap": "a compare-and-set swapped",
    NoSwap = "no-swap": "a compare-and-set found a different value",
    LostByChance = "lost-by-chance": "a message was lost at random",
    LostOnCut = "lost-on-cut": "a message was lost on a cut link",
    LostAtDead = "lost-at-dead": "a message was lost at a crashed replica",
    LostByHand = "lost-by-hand": "a message was dropped by an action",
    MessageDoubled = "message-doubled": "a message was duplicated by an action",
    MessageHeld = "message-held": "a message was held",
    MessageFromLongAgo = "message-from-long-ago": "a message from a much older term arrived",
    MessageWaited = "message-waited": "a message was queued at a paused replica",
    LeaderCrashed = "leader-crashed": "a leader crashed",
    LeaderPaused = "leader-paused": "a leader was paused",
    WriteLost = "write-lost": "a crash lost a disk write",
    WriteTorn = "write-torn": "a crash tore a disk write",
    WriteKept = "write-kept": "a crash occurred between a disk write and its acknowledgement",
    ClockJumped = "clock-jumped": "a clock jumped ahead",
    ClockStalled = "clock-stalled": "a clock stalled",
    DiskRotted = "disk-rotted": "a disk was found to be corrupt",
    IdUsedAgain = "id-used-again": "a removed replica came back with an empty disk",
    LinkClogged = "link-clogged": "a link was clogged",
    CrashedBeforeWriteDone = "crashed-before-write-done":
        "a replica crashed just before a disk write finished",
    CrashedAfterWriteDone = "crashed-after-write-done":
        "a replica crashed just after a disk write finished",
    AllCrashed = "all-crashed": "all replicas were down at once",
    Partitioned = "partitioned": "the cluster was partitioned",
    Bridged = "bridged": "one replica alone bridged two groups",
    CutOneWay = "cut-one-way": "a link was cut one way",
    StruckAfterElection = "struck-after-election": "a fault occurred just after an election",
    StruckWhileJoint = "struck-while-joint": "a fault occurred during a joint configuration",
    ActionRefused = "action-refused": "an action was refused",
    LoneReplica = "lone-replica": "a cluster had only one replica",
    RestOfAll = "rest-of-all": "all faults ended, and the cluster recovered",
    RestOfAQuorum = "rest-of-a-quorum": "some replicas stayed down, and a quorum recovered",
    RestWithIsolated = "rest-with-isolated": "some replicas stayed cut off, and the others recovered",
    RestOfAStar = "rest-of-a-star": "only one replica could reach the others, and the cluster recovered",
    FaultsOfManyKinds = "faults-of-many-kinds": "six or more kinds of fault occurred in one run",
}

impl Goal {
    /// Returns the goal that is reached whenever the world accepts this action, if there is such a goal.
    pub(super) fn of(action: &Action) -> Option<Self> {
        Some(match action {
            Action::Duplicate { .. } => Self::MessageDoubled,
            Action::Hold { .. } => Self::MessageHeld,
            Action::Partition { .. } => Self::Partitioned,
            Action::JumpClock { .. } => Self::ClockJumped,
            Action::StallClock { .. } => Self::ClockStalled,
            Action::Corrupt { .. } => Self::DiskRotted,
            Action::Format { .. } => Self::IdUsedAgain,
            Action::Leave { .. } => Self::ClientLeft,
            Action::Mislead { .. } => Self::ClientMisled,
            Action::Clog { .. } => Self::LinkClogged,
            Action::Cut { both: false, .. } => Self::CutOneWay,
            _ => return None,
        })
    }

    /// Returns the goal's name and description.
    pub fn property(self) -> &'static Property {
        &GOALS[self as usize]
    }
}

/// How often each [`Goal`] was reached in one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Coverage(BTreeMap<Goal, u64>);

impl Coverage {
    /// Records that the goal was reached once more.
    pub(super) fn see(&mut self, goal: Goal) {
        *self.0.entry(goal).or_insert(0) += 1;
    }

    pub(super) fn see_if(&mut self, goal: Goal, seen: bool) {
        if seen {
            self.see(goal);
        }
    }

    /// Returns the number of times that the goal was reached.
    pub fn count(&self, goal: Goal) -> u64 {
        self.0.get(&goal).copied().unwrap_or(0)
    }
}
