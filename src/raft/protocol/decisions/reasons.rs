//! Formats the reasons for decisions, each as the end of a sentence such as "the membership does not change:
//! …".

use raftarium_sentence::{Text, display_in_english, sentence};

use super::{ChangeDecision, CompactDecision, TransferDecision};
use crate::protocol::types::ids::ReplicaId;

include!(concat!(env!("OUT_DIR"), "/declined.rs"));

display_in_english!(ChangeDecision);

impl ChangeDecision {
    /// Returns the reason for translation.
    pub fn text(&self) -> Text {
        match *self {
            Self::Started => sentence!(begins),
            Self::NotLeader { leader } => only_leader(leader),
            Self::UnderWay { index } => sentence!(under_way, index),
            Self::NoOwnCommit { term } => {
                sentence!(no_own_commit, term)
            }
            Self::HandingOver { to } => sentence!(handing_over, to),
            Self::NoVoter => sentence!(no_voter),
            Self::Ambiguous => sentence!(ambiguous),
            Self::UnknownReplica { replica } => sentence!(no_replica, replica),
            Self::Unchanged => sentence!(unchanged),
            Self::TakenBack => sentence!(cancelled),
            Self::NothingToTakeBack => sentence!(no_change),
            Self::LogFull => sentence!(log_full),
        }
    }
}

display_in_english!(TransferDecision);

impl TransferDecision {
    /// Returns the reason for translation.
    pub fn text(&self) -> Text {
        match *self {
            Self::Started { to } => sentence!(hands_over, to),
            Self::Aborted { to } => sentence!(aborted, to),
            Self::NotLeader { leader } => only_leader(leader),
            Self::AlreadyLeading => sentence!(already_leader),
            Self::UnderWay { to } => sentence!(already_handing_over, to),
            Self::NotAVoter { replica } => sentence!(no_vote, replica),
            Self::Nobody => sentence!(no_other_voter),
        }
    }
}

display_in_english!(CompactDecision);

impl CompactDecision {
    /// Returns the reason for translation.
    pub fn text(&self) -> Text {
        match *self {
            Self::Compacted { last } => sentence!(covers, index = last.index),
            Self::NotCommitted { commit_index } => {
                sentence!(not_committed, commit_index)
            }
            Self::Older { last } => {
                sentence!(older, index = last.index)
            }
            Self::TooLarge { bytes, bytes_max } => sentence!(too_large, bytes, bytes_max),
        }
    }
}

fn only_leader(leader: Option<ReplicaId>) -> Text {
    match leader {
        Some(leader) => sentence!(only, leader),
        None => sentence!(only_a_leader),
    }
}
