//! The one description of a violation, which the command line, the laboratory and stories share.

use raftarium_raft::kv::ClientId;
use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sentence::{Text, ToText, sentence};
use serde::Serialize;

use super::violation::Violation;

include!(concat!(env!("OUT_DIR"), "/violations.rs"));

/// The damage that a bug has done.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct HarmReport {
    /// The kind, which decides the title and the sign.
    pub kind: HarmKind,
    /// The description, with the reader's names.
    pub text: Text,
    /// The replicas at which the harm shows, the harmed one first.
    pub replicas: Vec<u16>,
    /// The entry that the harm concerns.
    pub index: Option<u64>,
}

/// A kind of harm. Its name is the key of its title in `src/text/en/harm.json`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum HarmKind {
    TwoLeaders,
    TwoVotes,
    Disagree,
    CommittedLost,
    EntryLost,
    StaleRead,
    AppliedTwice,
    NoMajority,
    NotOnDisk,
    Stalled,
    Broken,
}

/// A thing that a description names.
#[derive(Clone, Copy, Debug)]
pub enum Party {
    Replica(ReplicaId),
    Client(ClientId),
    /// A client's request, with its sequence number.
    Request(ClientId, u64),
}

/// Returns the reader's name for a party, or `None` for the usual one, such as “R1”.
pub type Names<'a> = &'a dyn Fn(Party) -> Option<Text>;

impl HarmReport {
    pub fn new(
        kind: HarmKind,
        text: Text,
        replicas: &[ReplicaId],
        index: Option<LogIndex>,
    ) -> Self {
        Self {
            kind,
            text,
            replicas: replicas.iter().map(|id| id.0).collect(),
            index: index.map(|index| index.0),
        }
    }
}

impl Violation {
    /// Describes the violation. The text is a clause.
    pub fn harm(&self, names: Names) -> HarmReport {
        use HarmKind::{
            AppliedTwice, Broken, CommittedLost, Disagree, EntryLost, NoMajority, NotOnDisk,
            StaleRead, TwoLeaders,
        };
        let (kind, replicas, index): (_, &[ReplicaId], _) = match *self {
            Self::ElectionSafety { first, second, .. } => (TwoLeaders, &[second, first], None),
            Self::LeaderAppendOnly { leader, index, .. } => (EntryLost, &[leader], Some(index)),
            Self::LeaderCompleteness { leader, index, .. } => {
                (CommittedLost, &[leader], Some(index))
            }
            Self::CommittedStays { replica, index } => (CommittedLost, &[replica], Some(index)),
            Self::IndexOrder {
                replica,
                commit,
                last,
                ..
            } if commit > last => (CommittedLost, &[replica], Some(commit)),
            Self::CommittedOnQuorum { replica, index } => (NoMajority, &[replica], Some(index)),
            Self::StateMachineSafety { replica, index }
            | Self::EqualState { replica, index }
            | Self::LogMatching { replica, index, .. } => (Disagree, &[replica], Some(index)),
            Self::ExactlyOnce { index, .. } => (AppliedTwice, &[], Some(index)),
            Self::NoStaleRead { replica, .. } => (StaleRead, &[replica], None),
            Self::WriteBeforeSend { replica, .. } => (NotOnDisk, &[replica], None),
            Self::MatchIndex {
                follower,
                match_index,
                ..
            } => (Broken, &[follower], Some(match_index)),
            Self::NeverBack { replica, .. }
            | Self::OneVoteATerm { replica, .. }
            | Self::IndexOrder { replica, .. } => (Broken, &[replica], None),
            _ => (Broken, &[], None),
        };
        HarmReport::new(kind, self.clause(names), replicas, index)
    }

    #[expect(clippy::too_many_lines, reason = "one arm for each property")]
    fn clause(&self, names: Names) -> Text {
        let name = |party: Party| party.name(names);
        // Like `sentence!`, but the arguments in brackets are replicas, which get their names.
        macro_rules! named {
            ($key:ident, [$($replica:ident),*], $($rest:tt)*) => {
                sentence!($key, $($replica = name(Party::Replica($replica)),)* $($rest)*)
            };
        }
        match *self {
            Self::ElectionSafety {
                term,
                first,
                second,
            } => named!(election_safety, [first, second], term),
            Self::LeaderAppendOnly {
                leader,
                term,
                index,
            } => named!(leader_append_only, [leader], term, index),
            Self::LogMatching {
                replica,
                index,
                term,
            } => named!(log_matching, [replica], index, term),
            Self::LeaderCompleteness {
                leader,
                term,
                index,
                committed_in,
            } => named!(leader_completeness, [leader], term, index, committed_in),
            Self::StateMachineSafety { replica, index } => {
                named!(state_machine_safety, [replica], index)
            }
            Self::CommittedStays { replica, index } => named!(committed_stays, [replica], index),
            Self::CommittedOnQuorum { replica, index } => {
                named!(committed_on_quorum, [replica], index)
            }
            Self::NeverBack {
                replica,
                what,
                from,
                to,
            } => named!(never_back, [replica], what = what.text(), from, to),
            Self::PreparedSuccessor {
                leader,
                successor,
                last,
                durable_index,
            } => {
                if durable_index < last {
                    named!(successor_behind, [leader, successor], last, durable_index)
                } else {
                    named!(successor_older, [leader, successor], last)
                }
            }
            Self::OneVoteATerm {
                replica,
                term,
                first,
                second,
            } => match second {
                Some(second) => named!(voted_twice, [replica, first, second], term),
                None => named!(forgot_vote, [replica, first], term),
            },
            Self::IndexOrder {
                replica,
                snapshot,
                applied,
                commit,
                last,
            } => {
                if commit > last {
                    named!(commit_beyond_log, [replica], commit, last)
                } else if applied > commit {
                    named!(applied_beyond_commit, [replica], applied, commit)
                } else {
                    named!(snapshot_beyond_applied, [replica], snapshot, applied)
                }
            }
            Self::MatchIndex {
                leader,
                follower,
                match_index,
                next_index,
                durable_index,
            } => {
                if match_index >= next_index {
                    named!(match_sends, [leader, follower], match_index, next_index)
                } else if durable_index < match_index {
                    named!(match_ends, [leader, follower], match_index, durable_index)
                } else {
                    named!(match_differs, [leader, follower], match_index)
                }
            }
            Self::EqualState { replica, index } => named!(equal_state, [replica], index),
            Self::OneUncommittedMembership {
                replica,
                first,
                second,
            } => named!(one_uncommitted_membership, [replica], second, first),
            Self::MembershipOfLog {
                replica,
                index,
                latest,
            } => named!(membership_of_log, [replica], index, latest),
            Self::WriteBeforeSend {
                replica,
                to,
                term,
                lacks,
                first_vote,
            } => match first_vote {
                Some(first) => named!(second_vote, [replica, first, to], term),
                None => named!(write_before_send, [replica, to], term, lacks = lacks.text()),
            },
            Self::NoPhantomWrites {
                index,
                client,
                sequence,
            } => sentence!(
                no_phantom_writes,
                index,
                request = name(Party::Request(client, sequence))
            ),
            Self::ExactlyOnce {
                index,
                client,
                sequence,
            } => sentence!(
                exactly_once,
                index,
                request = name(Party::Request(client, sequence))
            ),
            Self::AcknowledgedStays {
                index,
                client,
                sequence,
            } => sentence!(
                acknowledged_stays,
                client = name(Party::Client(client)),
                sequence,
                index
            ),
            Self::NoStaleRead {
                replica,
                client,
                committed_index,
                read_index,
            } => named!(
                no_stale_read,
                [replica],
                client = name(Party::Client(client)),
                read_index,
                committed_index
            ),
        }
    }
}

impl Party {
    fn name(self, names: Names) -> Text {
        names(self).unwrap_or_else(|| match self {
            Self::Replica(id) => id.to_text(),
            Self::Client(ClientId(id)) => Text::Plain(format!("C{id}")),
            Self::Request(id, sequence) => {
                sentence!(request_of, sequence, client = Self::Client(id).name(names))
            }
        })
    }

    /// The page's [`Names`], where the first client is the reader's.
    pub fn name_on_page(self) -> Option<Text> {
        match self {
            Self::Client(ClientId(1)) => Some(sentence!(your_client)),
            Self::Request(ClientId(1), sequence) => Some(sentence!(your_request, sequence)),
            _ => None,
        }
    }
}
