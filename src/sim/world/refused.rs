//! Why an action can't be done. It then changed nothing.

use raftarium_raft::kv::ClientId;
use raftarium_raft::{ChangeDecision, CompactDecision, ReplicaId, TransferDecision};

use crate::client::QUEUE_MAX;
use crate::property::violation::Violation;
use crate::scenario::ScenarioError;
use crate::scenario::action::{MessageId, Target};
use crate::view::Status;

/// Why an action can't be done. It then changed nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Refused {
    /// A property is broken, and the world stands still.
    #[error("the simulation has stopped: a property is broken")]
    Stopped(Violation),
    /// The action breaks a limit, or names what there can't be.
    #[error(transparent)]
    Invalid(#[from] ScenarioError),
    /// The replica is not in a state for it.
    #[error("{replica} {}", state(*.status))]
    Unsuitable {
        /// Which replica.
        replica: ReplicaId,
        /// What it is.
        status: Status,
    },
    /// The disk of the replica is corrupt: it does not take part with it.
    #[error("the disk of {replica} is corrupt")]
    Corrupt {
        /// Which replica.
        replica: ReplicaId,
    },
    /// The replica is in the membership, or would be if a change that somebody knows of
    /// came about: with an empty disk it would forget what it has promised.
    #[error(
        "{replica} is a member or may become one, and with an empty disk it would forget its vote; remove it \
         from the cluster first"
    )]
    StillMember {
        /// Which replica.
        replica: ReplicaId,
    },
    /// Somebody believes that the replica still belongs to the cluster.
    #[error("{to} does not know that {replica} was removed")]
    RemovalUnknown {
        /// Which replica.
        replica: ReplicaId,
        /// Who does not know it.
        to: ReplicaId,
    },
    /// The replica once was a majority by itself, and would take itself for one again
    /// while it gets the log.
    #[error(
        "{replica} once was a majority by itself, and with an empty disk would act as one again"
    )]
    OnceAlone {
        /// Which replica.
        replica: ReplicaId,
    },
    /// There is no such replica.
    #[error("there is no replica {}", .0.0)]
    NoSuchReplica(ReplicaId),
    /// No replica fits the target; or the one that does stands elsewhere in the same
    /// action already, and no replica has a link to itself or is in two groups.
    #[error("no replica fits \"{0}\"")]
    NobodyFits(Target),
    /// The message has arrived, or was lost, or has never been sent.
    #[error("message {} is not in the network", .0.0)]
    NoSuchMessage(MessageId),
    /// The message stands still already, by hand or at a door.
    #[error("message {} is held up already", .0.0)]
    AlreadyHeld(MessageId),
    /// The message is not held by hand.
    #[error("message {} is not held", .0.0)]
    NotHeld(MessageId),
    /// There is no such client.
    #[error("there is no client {}", .0.0)]
    NoSuchClient(ClientId),
    /// The client has too much to do already.
    #[error(
        "client {} has {QUEUE_MAX} operations waiting, the most there may be: wait until some are answered",
        .0.0
    )]
    QueueFull(ClientId),
    /// The client is away already.
    #[error("client {} is disconnected already", .0.0)]
    Away(ClientId),
    /// The client is not away.
    #[error("client {} is not disconnected", .0.0)]
    NotAway(ClientId),
    /// The leader does not change the membership, for this reason.
    #[error("the membership can't change now: {0}")]
    NoChange(ChangeDecision),
    /// The leader does not hand over, for this reason.
    #[error("the leader can't hand over now: {0}")]
    NoTransfer(TransferDecision),
    /// There is nothing to take a snapshot of that the last one does not cover.
    #[error("no snapshot can be taken now: {0}")]
    NoSnapshot(CompactDecision),
    /// It happens by itself, when its time has come, and at no other time.
    #[error("it is not due")]
    NotDue,
}

/// What a replica is: the end of a sentence.
fn state(status: Status) -> &'static str {
    match status {
        Status::Running => "is running",
        Status::Paused => "is paused",
        Status::Crashed => "has crashed",
    }
}

#[cfg(test)]
mod tests {
    use raftarium_raft::{LogIndex, Position, Term};

    use super::*;

    #[test]
    fn a_reason_is_a_sentence() {
        let index = LogIndex(7);
        let last = Position {
            term: Term(2),
            index,
        };
        let leader = Some(ReplicaId(3));
        for (refused, said) in [
            (
                Refused::NoChange(ChangeDecision::UnderWay { index }),
                "the membership can't change now: the change of entry 7 is under way",
            ),
            (
                Refused::NoChange(ChangeDecision::NotLeader { leader }),
                "the membership can't change now: only R3 can do that",
            ),
            (
                Refused::NoTransfer(TransferDecision::NotLeader { leader: None }),
                "the leader can't hand over now: only a leader can do that",
            ),
            (
                Refused::NoTransfer(TransferDecision::NotAVoter {
                    replica: ReplicaId(4),
                }),
                "the leader can't hand over now: R4 has no vote",
            ),
            (
                Refused::NoSnapshot(CompactDecision::Older { last }),
                "no snapshot can be taken now: there is one already, up to entry 7",
            ),
        ] {
            assert_eq!(refused.to_string(), said);
        }
    }
}
