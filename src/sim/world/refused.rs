//! The reasons for which a world refuses an action.

use raftarium_raft::kv::ClientId;
use raftarium_raft::{ChangeDecision, CompactDecision, ReplicaId, TransferDecision};
use raftarium_sentence::{Text, ToText, display_in_english, sentence};

use crate::client::QUEUE_MAX;
use crate::property::violation::Violation;
use crate::scenario::action::{MessageId, Target};
use crate::scenario::{NeedsNoOp, NotByHand, ScenarioError};
use crate::view::Status;

include!(concat!(env!("OUT_DIR"), "/refused.rs"));

/// The reason why an action was refused. A refused action changes nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refused {
    /// The world has stopped because a property was violated.
    Stopped(Violation),
    /// The action exceeds a limit, or refers to something that cannot exist.
    Invalid(ScenarioError),
    /// The replica's status does not allow the action.
    Unsuitable {
        /// The replica that the action targets.
        replica: ReplicaId,
        /// The replica's current status.
        status: Status,
    },
    /// The replica's disk is corrupt, so the replica cannot use it.
    Corrupt {
        /// The replica whose disk is corrupt.
        replica: ReplicaId,
    },
    /// The replica's disk cannot be replaced, because the replica is a member, or would become one if a
    /// configuration in some log were committed. With an empty disk it would forget its vote and its entries.
    StillMember {
        /// The replica whose disk was to be replaced.
        replica: ReplicaId,
    },
    /// The replica's disk cannot be replaced yet, because another replica still believes that it belongs to
    /// the cluster.
    RemovalUnknown {
        /// The replica that was removed.
        replica: ReplicaId,
        /// The replica that does not know about the removal.
        to: ReplicaId,
    },
    /// The replica's disk cannot be replaced, because the replica was once a majority by itself. With an
    /// empty disk it would receive that old configuration again as part of the log, and could then elect
    /// itself.
    OnceAlone {
        /// The replica whose disk was to be replaced.
        replica: ReplicaId,
    },
    /// There is no such replica.
    NoSuchReplica(ReplicaId),
    /// No replica matches the target, or the only match is already used elsewhere in the same action. A
    /// replica cannot have a link to itself or be in two groups.
    NobodyFits(Target),
    /// The action is a request to the leader, and no running replica leads.
    NoLeader,
    /// The replica does not consider itself leader.
    NotLeading(ReplicaId),
    /// The network is empty.
    NoMessages,
    /// Every message in the network is old, or its receiver is not running.
    EmptyRound,
    /// Only a run by hand delivers its messages in rounds.
    NoRounds,
    /// The message has arrived, or was lost, or has never been sent.
    NoSuchMessage(MessageId),
    /// The message is already stopped: it is held explicitly, or waits in a clogged link or at a paused
    /// replica.
    AlreadyHeld(MessageId),
    /// The message is not explicitly held, so it cannot be released.
    NotHeld(MessageId),
    /// There is no such client.
    NoSuchClient(ClientId),
    /// The client's queue of operations is full.
    QueueFull(ClientId),
    /// The world has the maximum number of clients, and none outside the workload is idle.
    NoFurtherClient,
    /// The client has no request that could time out.
    NotWaiting(ClientId),
    /// The client is already disconnected.
    Away(ClientId),
    /// The client is not disconnected.
    NotAway(ClientId),
    /// The leader refuses the membership change, for the given reason.
    NoChange(ChangeDecision),
    /// The leader refuses to transfer leadership, for the given reason.
    NoTransfer(TransferDecision),
    /// No snapshot can be taken, because the last snapshot already covers everything that has been applied.
    NoSnapshot(CompactDecision),
    /// The action needs a leader's no-op, which the run's rules omit.
    NeedsNoOp(NeedsNoOp),
    /// The action needs a feature that a run by hand does not have.
    NotByHand(NotByHand),
    /// The action is of a kind that only the simulator schedules, such as a finished disk write, and it is
    /// not the next scheduled event.
    NotDue,
}

impl Refused {
    /// Returns the reason for translation.
    pub fn text(&self) -> Text {
        match *self {
            Self::Stopped(_) => sentence!(stopped),
            Self::Invalid(ref error) => error.to_text(),
            Self::Unsuitable { replica, status } => match status {
                Status::Running => sentence!(running, replica),
                Status::Paused => sentence!(paused, replica),
                Status::Crashed => sentence!(crashed, replica),
            },
            Self::Corrupt { replica } => sentence!(corrupt, replica),
            Self::StillMember { replica } => sentence!(still_member, replica),
            Self::RemovalUnknown { replica, to } => sentence!(removal_unknown, to, replica),
            Self::OnceAlone { replica } => sentence!(once_alone, replica),
            Self::NoSuchReplica(ReplicaId(id)) => sentence!(no_replica, id),
            Self::NobodyFits(target) => sentence!(no_match, target),
            Self::NoLeader => sentence!(no_leader),
            Self::NoSuchMessage(MessageId(id)) => sentence!(no_message, id),
            Self::AlreadyHeld(MessageId(id)) => sentence!(already_held, id),
            Self::NotHeld(MessageId(id)) => sentence!(not_held, id),
            Self::NoSuchClient(ClientId(id)) => sentence!(no_client, id),
            Self::QueueFull(ClientId(id)) => sentence!(queue_full, id, limit = QUEUE_MAX),
            Self::NoFurtherClient => sentence!(no_further_client),
            Self::Away(ClientId(id)) => sentence!(away, id),
            Self::NotAway(ClientId(id)) => sentence!(not_away, id),
            Self::NoChange(decision) => sentence!(no_change, reason = decision.text()),
            Self::NoTransfer(decision) => sentence!(no_handover, reason = decision.text()),
            Self::NoSnapshot(decision) => sentence!(no_snapshot, reason = decision.text()),
            Self::NeedsNoOp(feature) => feature.text(),
            Self::NotByHand(feature) => feature.text(),
            Self::NotLeading(replica) => sentence!(not_leading, replica),
            Self::NotWaiting(ClientId(id)) => sentence!(not_waiting, id),
            Self::NoMessages => sentence!(no_messages),
            Self::EmptyRound => sentence!(empty_round),
            Self::NoRounds => sentence!(no_rounds),
            Self::NotDue => sentence!(not_due),
        }
    }
}

display_in_english!(Refused);

impl std::error::Error for Refused {}

impl From<ScenarioError> for Refused {
    fn from(error: ScenarioError) -> Self {
        Self::Invalid(error)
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
                "no snapshot can be taken now: there is already a snapshot up to entry 7",
            ),
        ] {
            assert_eq!(refused.to_string(), said);
        }
    }
}
