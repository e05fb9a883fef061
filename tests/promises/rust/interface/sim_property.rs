//! The items of `raftarium::sim::property`.

use std::error::Error;
use std::fmt::{Debug, Display};

use raftarium::kv::ClientId;
use raftarium::raft::{LogIndex, ReplicaId, Term};
use raftarium::sim::property;
use raftarium::sim::property::violation::{Lacking, Ratchet, Violation};
use raftarium::sim::property::{Kind, Property, violation};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn lacking(value: Lacking)
where
    Lacking: Clone
        + Debug
        + DeserializeOwned
        + Display
        + PartialEq
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    match value {
        Lacking::Term => {}
        Lacking::Vote => {}
        Lacking::Entries => {}
        Lacking::Snapshot => {}
    }
}

fn ratchet(value: Ratchet)
where
    Ratchet: Clone
        + Debug
        + DeserializeOwned
        + Display
        + PartialEq
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    match value {
        Ratchet::Term => {}
        Ratchet::DurableTerm => {}
        Ratchet::Commit => {}
        Ratchet::Applied => {}
        Ratchet::Match => {}
    }
}

fn violation(value: Violation)
where
    Violation: Clone
        + Debug
        + DeserializeOwned
        + Display
        + Error
        + PartialEq
        + Serialize
        + Eq
        + Send
        + Sync,
{
    match value {
        Violation::ElectionSafety {
            term,
            first,
            second,
        } => drop::<(Term, ReplicaId, ReplicaId)>((term, first, second)),
        Violation::LeaderAppendOnly {
            leader,
            term,
            index,
        } => drop::<(ReplicaId, Term, LogIndex)>((leader, term, index)),
        Violation::LogMatching {
            replica,
            index,
            term,
        } => drop::<(ReplicaId, LogIndex, Term)>((replica, index, term)),
        Violation::LeaderCompleteness {
            leader,
            term,
            index,
            committed_in,
        } => drop::<(ReplicaId, Term, LogIndex, Term)>((leader, term, index, committed_in)),
        Violation::StateMachineSafety { replica, index } => {
            drop::<(ReplicaId, LogIndex)>((replica, index))
        }
        Violation::CommittedStays { replica, index } => {
            drop::<(ReplicaId, LogIndex)>((replica, index))
        }
        Violation::CommittedOnQuorum { replica, index } => {
            drop::<(ReplicaId, LogIndex)>((replica, index))
        }
        Violation::NeverBack {
            replica,
            what,
            from,
            to,
        } => drop::<(ReplicaId, Ratchet, u64, u64)>((replica, what, from, to)),
        Violation::PreparedSuccessor {
            leader,
            successor,
            last,
            durable_index,
        } => drop::<(ReplicaId, ReplicaId, LogIndex, LogIndex)>((
            leader,
            successor,
            last,
            durable_index,
        )),
        Violation::OneVoteATerm {
            replica,
            term,
            first,
            second,
        } => {
            drop::<(ReplicaId, Term, ReplicaId, Option<ReplicaId>)>((replica, term, first, second))
        }
        Violation::IndexOrder {
            replica,
            snapshot,
            applied,
            commit,
            last,
        } => drop::<(ReplicaId, LogIndex, LogIndex, LogIndex, LogIndex)>((
            replica, snapshot, applied, commit, last,
        )),
        Violation::MatchIndex {
            leader,
            follower,
            match_index,
            next_index,
            durable_index,
        } => drop::<(ReplicaId, ReplicaId, LogIndex, LogIndex, LogIndex)>((
            leader,
            follower,
            match_index,
            next_index,
            durable_index,
        )),
        Violation::EqualState { replica, index } => drop::<(ReplicaId, LogIndex)>((replica, index)),
        Violation::OneUncommittedMembership {
            replica,
            first,
            second,
        } => drop::<(ReplicaId, LogIndex, LogIndex)>((replica, first, second)),
        Violation::MembershipOfLog {
            replica,
            index,
            latest,
        } => drop::<(ReplicaId, LogIndex, LogIndex)>((replica, index, latest)),
        Violation::WriteBeforeSend {
            replica,
            to,
            term,
            lacks,
        } => drop::<(ReplicaId, ReplicaId, Term, Lacking)>((replica, to, term, lacks)),
        Violation::NoPhantomWrites {
            index,
            client,
            sequence,
        } => drop::<(LogIndex, ClientId, u64)>((index, client, sequence)),
        Violation::ExactlyOnce {
            index,
            client,
            sequence,
        } => drop::<(LogIndex, ClientId, u64)>((index, client, sequence)),
        Violation::AcknowledgedStays {
            index,
            client,
            sequence,
        } => drop::<(LogIndex, ClientId, u64)>((index, client, sequence)),
        Violation::NoStaleRead {
            replica,
            client,
            committed_index,
            read_index,
        } => drop::<(ReplicaId, ClientId, LogIndex, LogIndex)>((
            replica,
            client,
            committed_index,
            read_index,
        )),
    }
    let _: fn(&Violation) -> &'static Property = Violation::property;
}

fn property(_: Property)
where
    Property: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    const fn call_always(
        name: &'static str,
        statement: &'static str,
        source: &'static str,
    ) -> Property {
        Property::always(name, statement, source)
    }
    const fn call_sometimes(
        name: &'static str,
        statement: &'static str,
        source: &'static str,
    ) -> Property {
        Property::sometimes(name, statement, source)
    }
    let _ =
        |name: &'static str, statement: &'static str, source: &'static str, kind: Kind| Property {
            name,
            statement,
            source,
            kind,
        };
}

fn kind(value: Kind)
where
    Kind: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Kind::Always => {}
        Kind::Sometimes => {}
    }
}

fn functions_and_constants_of_violation() {
    let _: fn(&[ReplicaId]) -> String = violation::disks_fault;
}

fn functions_and_constants_of_property() {
    let _: &Property = property::ACKNOWLEDGED_STAYS;
    let _: &Property = property::COMMITTED_ON_QUORUM;
    let _: &Property = property::COMMITTED_STAYS;
    let _: &Property = property::ELECTION_SAFETY;
    let _: &Property = property::EQUAL_STATE;
    let _: &Property = property::EXACTLY_ONCE;
    let _: &Property = property::INDEX_ORDER;
    let _: &[&Property] = property::JUDGED;
    let _: &Property = property::LEADER_APPEND_ONLY;
    let _: &Property = property::LEADER_COMPLETENESS;
    let _: &Property = property::LOG_MATCHING;
    let _: &Property = property::MATCH_INDEX;
    let _: &Property = property::MEMBERSHIP_OF_LOG;
    let _: &Property = property::NEVER_BACK;
    let _: &Property = property::NO_PHANTOM_WRITES;
    let _: &Property = property::NO_STALE_READ;
    let _: &Property = property::ONE_UNCOMMITTED_MEMBERSHIP;
    let _: &Property = property::ONE_VOTE_A_TERM;
    let _: &Property = property::PREPARED_SUCCESSOR;
    let _: &Property = property::STATE_MACHINE_SAFETY;
    let _: &[&Property] = property::WATCHED;
    let _: &Property = property::WRITE_BEFORE_SEND;
}
