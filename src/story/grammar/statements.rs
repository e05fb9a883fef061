//! The meanings that a story's line can have. The grammar makes these values, and the director performs them.
//!
//! Most statements are *events*, which make something happen: `A wins`. A *claim* changes nothing, and stops the story if
//! it is false: `A leads`. A *question* asks the reader about a claim: `? A leads`. A *caption* ends a step.

use super::WrittenMark;
use crate::kv::Operation;
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;
use crate::story::question::Question;
use crate::story::{MessageFate, Seat};

/// A list of replicas. It may be [`ALL`], whose meaning depends on the state of the cluster.
pub(in crate::story) type Group = Vec<ReplicaId>;

/// The group that the word `all` stands for. It is empty, because a line cannot list zero replicas.
pub(in crate::story) const ALL: Group = Vec::new();

/// The meaning of a line.
pub(in crate::story) enum Statement {
    /// `> A is elected.`
    Caption(String),
    /// `? A leads`
    Question(Question),
    /// `mark entry 2 at A B > 2 of 3`
    Mark(WrittenMark),
    /// `begin here`, which hides the lines before it from the reader.
    BeginHere,
    /// `A times out 3 times`, or `A times out in term 3`. If there is a `term`, `count` is ignored.
    TimeOut {
        replicas: Group,
        term: Option<u64>,
        count: u64,
    },
    /// `A asks B C`
    Ask {
        candidate: ReplicaId,
        voters: Group,
        /// The kind of votes, if the line names it.
        round: Option<Round>,
    },
    /// `A wins term 2 with B`, or `A loses`
    Elect {
        candidate: ReplicaId,
        voters: Group,
        term: Option<u64>,
        wins: bool,
    },
    /// `put x=1 at A`, or `get x at A`
    Request {
        at: ReplicaId,
        operation: Operation,
    },
    /// `A appends 2 entries`, or `A appends x=1`. The clients of these entries are not shown.
    Append {
        leader: ReplicaId,
        count: u64,
        command: Option<String>,
    },
    /// `the client retries at B`
    Retry {
        at: ReplicaId,
        /// The operation to repeat, if the line names one. Otherwise, the latest unanswered request is repeated.
        operation: Option<Operation>,
    },
    /// `A sends entry 2 to B`
    Send {
        leader: ReplicaId,
        followers: Group,
        /// The index of the last entry to send, if the line names one.
        through: Option<u64>,
        payload: Payload,
    },
    /// `the delayed message arrives at B`
    DelayedArrives {
        at: Group,
    },
    /// `the reply arrives`
    ReplyArrives,
    Crash(Group),
    Restart(Group),
    /// A crash and a restart in one line.
    Reboot(Group),
    Snapshot(Group),
    /// `split A | B C`, with the sides from the last to the first. `heal` has no sides.
    Split(Vec<Group>),
    /// `cut A - B`, or `heal A -> B`
    Links {
        from: Group,
        to: Group,
        both_ways: bool,
        /// True for `cut`, and false for `heal`.
        cuts: bool,
    },
    /// `A adds D`
    Change(Change),
    StepDown(ReplicaId),
    HandOver {
        leader: ReplicaId,
        successor: ReplicaId,
    },
    GiveUpHandover(ReplicaId),
    /// `A loses its disk`
    Lose {
        replicas: Group,
        loss: Loss,
        /// True for `A restarts with an empty disk`.
        restarts: bool,
    },
    Claim(Claim),
}

impl Statement {
    /// True if the line makes something happen in the cluster.
    pub(in crate::story) fn is_event(&self) -> bool {
        !matches!(
            self,
            Self::Caption(_) | Self::Question(_) | Self::Claim(_) | Self::Mark(_) | Self::BeginHere
        )
    }

    /// True for `A can win`, as a claim or as a question.
    pub(in crate::story) fn asks_who_can_win(&self) -> bool {
        match self {
            Self::Claim(claim) | Self::Question(Question { claim, .. }) => {
                matches!(claim, Claim::CanWin { .. })
            }
            _ => false,
        }
    }
}

/// One of the two rounds of an election with pre-vote.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::story) enum Round {
    PreVote,
    Vote,
}

/// The contents that a line expects a leader to send. Raft alone decides them, and the author is warned if they differ.
#[derive(Clone, Copy)]
pub(in crate::story) enum Payload {
    Any,
    Heartbeat,
    Snapshot,
}

/// A change of the membership.
pub(in crate::story) struct Change {
    pub(in crate::story) leader: ReplicaId,
    /// The new *seat* of each group: voter, learner or outside. A later group overrides an earlier one.
    pub(in crate::story) seats: Vec<(Group, Seat)>,
    /// The seat that the verb assumes the first group to have now: `promotes` is for learners.
    pub(in crate::story) expected: Option<Seat>,
}

/// The data that a disk loses.
#[derive(Clone, Copy)]
pub(in crate::story) enum Loss {
    Everything,
    Vote,
    /// This many entries at the end of the log.
    Entries(u64),
}

/// A statement about the cluster. `holds` is false if the line has a `not`.
pub(in crate::story) enum Claim {
    /// `A is a follower in term 2`
    Role {
        replicas: Group,
        role: RoleKind,
        term: Option<u64>,
    },
    NotLeading(Group),
    NobodyLeads,
    Term(Group, u64),
    /// `A has 1 1 2`, which lists the term of each entry.
    Log(Group, Vec<u64>),
    /// `A stores x=1`
    Stores(Group, String, String),
    /// `entry 2 is committed at B`
    EntryCommitted {
        index: u64,
        at: Option<Group>,
        holds: bool,
    },
    /// `x=1 is committed`
    PutCommitted {
        operation: Operation,
        holds: bool,
    },
    /// `the read returns 1`, or `the read returns nothing`
    ReadReturns(Option<String>),
    ReadWaits,
    ReadRefused,
    /// `B has voted for A in term 2`
    Voted {
        voters: Group,
        candidate: Option<ReplicaId>,
        term: Option<u64>,
        holds: bool,
    },
    /// A claim about the configurations of some replicas, or else about that of the cluster.
    Configuration {
        at: Option<Group>,
        test: ConfigurationTest,
        holds: bool,
    },
    /// `A can win`
    CanWin {
        candidate: ReplicaId,
        holds: bool,
    },
    /// `A cannot add D`
    ChangeRefused(Change),
}

/// A property of a configuration.
pub(in crate::story) enum ConfigurationTest {
    /// `the members are A B`
    Members(Group),
    /// `the voters are A B`
    Voters(Group),
    /// `B is a learner`
    Seats(Group, Seat),
    /// `B is a member`
    Contains(Group),
    Joint,
}

/// The words at the end of a line, such as `reply lost`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(in crate::story) struct Delivery {
    pub(in crate::story) request: MessageFate,
    pub(in crate::story) reply: MessageFate,
    /// True if the line is a single exchange. Otherwise, `sends` repeats until the followers have caught up.
    pub(in crate::story) once: bool,
}
