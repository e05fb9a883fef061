//! Rejects messages that no correct replica would have sent, with a reason, before any state changes. No
//! message makes a replica panic.

use raftarium_sentence::{Text, display_in_english, sentence};
use serde::Serialize;

use super::decisions::MatchDecision;
use super::rules;
use super::types::config::Config;
use super::types::durable::{Durable, SNAPSHOT_BYTES_MAX};
use super::types::entries::Entries;
use super::types::ids::{LogIndex, NUMBER_MAX, Position, ReplicaId, Term};
use super::types::membership::Membership;
use super::types::message::{Body, Message, VotePurpose};

include!(concat!(env!("OUT_DIR"), "/malformed.rs"));

/// The reason why a message was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Refusal {
    /// The message is addressed to another replica.
    WrongAddressee {
        /// The receiver that the message names.
        to: ReplicaId,
    },
    /// The sender is not in the address book, or is the receiver itself.
    UnknownSender {
        /// The sender.
        from: ReplicaId,
    },
    /// A term is zero where that is not allowed, or exceeds 2^53 − 1.
    TermOutOfRange {
        /// The term.
        term: Term,
    },
    /// An index is zero where that is not allowed, or exceeds 2^53 − 1.
    IndexOutOfRange {
        /// The index.
        index: LogIndex,
    },
    /// A log position has a zero term with a non-zero index, or the reverse.
    ImpossiblePosition {
        /// The invalid position.
        position: Position,
    },
    /// An entry or a position has a later term than the sender's, or a candidate's log has an entry of the
    /// very term in which it is asking for votes.
    TermAhead {
        /// The term of the entry or position.
        term: Term,
        /// The sender's term.
        sender: Term,
    },
    /// The indices of the entries leave a gap, or repeat.
    Gap {
        /// The index that the entry should have.
        expected: LogIndex,
        /// The index that the entry has.
        found: LogIndex,
    },
    /// An entry has a lower term than the entry before it.
    FallingTerm {
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
        /// The term of the previous entry.
        before: Term,
    },
    /// The message's commit index is beyond its last entry, or beyond `prevLogIndex` if it has no entries.
    CommitBeyondPrefix {
        /// The commit index in the message (`leaderCommit`).
        commit: LogIndex,
        /// The index of the message's last entry, or `prevLogIndex` if it has no entries.
        last_index: LogIndex,
    },
    /// A follower claims a match index beyond the end of the leader's log.
    MatchBeyondLog {
        /// The match index that the follower claims.
        match_index: LogIndex,
        /// The end of the leader's log.
        last_index: LogIndex,
    },
    /// The hint in a rejection lies beyond the index that was rejected.
    HintBeyondProbe {
        /// The index in the hint.
        conflict_index: LogIndex,
        /// The index that was rejected.
        prev_log_index: LogIndex,
    },
    /// The sender acts as the leader, but another replica leads this term.
    SecondLeader {
        /// The leader that the receiver already knows.
        known: ReplicaId,
    },
    /// A snapshot exceeds the maximum size.
    SnapshotTooLarge {
        /// The size of the snapshot, in bytes.
        total: u64,
    },
    /// A chunk reaches beyond the end of its snapshot.
    ChunkBeyondSnapshot {
        /// The offset at which the chunk ends, in bytes.
        end: u64,
        /// The size of the snapshot in bytes.
        total: u64,
    },
    /// The message holds a configuration without a voter, which could never decide anything.
    NoVoter,
    /// An entry has the same index and term as an entry in the receiver's log, but different content (Log
    /// Matching, §5.3). One of the two was damaged or forged.
    OtherContent {
        /// The position of the entry.
        position: Position,
    },
    /// The message conflicts with a committed entry: one of its entries, its `prev_log` or its snapshot's
    /// last entry has a different term at that index.
    ConflictsWithCommitted {
        /// The index of the committed entry.
        index: LogIndex,
    },
}

impl Refusal {
    /// Returns the reason for translation.
    pub fn text(&self) -> Text {
        match *self {
            Self::WrongAddressee { to } => sentence!(wrong_addressee, to),
            Self::UnknownSender { from } => sentence!(unknown_sender, from),
            Self::TermOutOfRange { term } => sentence!(term_out_of_range, term),
            Self::IndexOutOfRange { index } => sentence!(index_out_of_range, index),
            Self::ImpossiblePosition { position } => sentence!(impossible_position, position),
            Self::TermAhead { term, sender } => sentence!(term_ahead, term, sender),
            Self::Gap { expected, found } => sentence!(gap, found, expected),
            Self::FallingTerm {
                index,
                term,
                before,
            } => sentence!(falling_term, index, term, before),
            Self::CommitBeyondPrefix { commit, last_index } => {
                sentence!(commit_beyond_prefix, commit, last_index)
            }
            Self::MatchBeyondLog {
                match_index,
                last_index,
            } => sentence!(match_beyond_log, match_index, last_index),
            Self::HintBeyondProbe {
                conflict_index,
                prev_log_index,
            } => sentence!(hint_beyond_probe, conflict_index, prev_log_index),
            Self::SecondLeader { known } => sentence!(second_leader, known),
            Self::SnapshotTooLarge { total } => sentence!(snapshot_too_large, total),
            Self::ChunkBeyondSnapshot { end, total } => {
                sentence!(chunk_beyond_snapshot, end, total)
            }
            Self::NoVoter => sentence!(no_voter),
            Self::OtherContent { position } => sentence!(other_content, position),
            Self::ConflictsWithCommitted { index } => sentence!(conflicts_with_committed, index),
        }
    }
}

display_in_english!(Refusal);

/// The part of a replica's state that messages are checked against.
pub(super) struct Receiver<'a> {
    pub(super) config: &'a Config,
    pub(super) durable: &'a Durable,
    /// The leader of this term, as far as it is known.
    pub(super) leader: Option<ReplicaId>,
    pub(super) commit_index: LogIndex,
    /// True if the replica has a flaw, or ever had one.
    pub(super) flawed: bool,
}

impl Receiver<'_> {
    /// Checks that a correct replica could have sent this message to the receiver.
    pub(super) fn check(&self, message: &Message) -> Result<(), Refusal> {
        // Check the sender, the receiver and the term.
        let &Message { from, to, term, .. } = message;
        if to != self.config.id {
            return Err(Refusal::WrongAddressee { to });
        }
        if from == to || !self.config.knows(from) {
            return Err(Refusal::UnknownSender { from });
        }
        // Before the first election all replicas are in term zero, and a pre-vote begins no term.
        if term != Term(0) || !is_pre_vote(&message.body) {
            check_term(term)?;
        }
        // Check the body.
        match &message.body {
            Body::RequestVote { last_log, purpose } => check_candidate(*last_log, term, *purpose),
            Body::Vote { .. } | Body::AppendStale | Body::ReadIndex { .. } => Ok(()),
            Body::ReadIndexAnswer { index, .. } => check_index(*index),
            Body::TimeoutNow => self.check_leader(from, term),
            Body::AppendEntries {
                prev_log,
                entries,
                leader_commit,
                ..
            } => {
                check_append(*prev_log, entries, *leader_commit, term)?;
                if term < self.durable.term {
                    // The sender will be told that its term is over, so its entries don't matter.
                    return Ok(());
                }
                self.check_leader(from, term)?;
                if *prev_log == self.durable.log.last() {
                    // In the common case the entries follow the end of the log, and can't conflict with it.
                    return Ok(());
                }
                self.check_against_committed(*prev_log, entries)?;
                self.check_content(*prev_log, entries)
            }
            Body::AppendAccepted { match_index, .. } => self.check_match(*match_index, term),
            Body::AppendRejected {
                prev_log_index,
                conflict_term,
                conflict_index,
                ..
            } => check_hint(*prev_log_index, *conflict_term, *conflict_index, term),
            Body::InstallSnapshot {
                last,
                membership,
                offset,
                chunk,
                total,
                ..
            } => {
                check_snapshot(*last, membership, *offset, *total, chunk, term)?;
                if term < self.durable.term {
                    return Ok(());
                }
                self.check_leader(from, term)?;
                self.check_against_committed(*last, &Entries::default())
            }
            Body::FetchLog {
                after,
                last_log,
                received,
            } => {
                check_position(*after, term)?;
                check_position(*last_log, term)?;
                check_size(*received)
            }
            Body::FetchedEntries {
                prev_log,
                entries,
                last_log,
            } => {
                check_append(*prev_log, entries, LogIndex(0), term)?;
                check_place(*last_log, term)?;
                self.check_content(*prev_log, entries)
            }
            Body::FetchedSnapshot {
                last,
                membership,
                offset,
                chunk,
                total,
            } => check_snapshot(*last, membership, *offset, *total, chunk, term),
            Body::SnapshotReceived { last, received, .. } => {
                check_place(*last, term)?;
                check_size(*received)
            }
        }
    }

    /// Checks Election Safety (§5.2): a term has at most one leader.
    fn check_leader(&self, from: ReplicaId, term: Term) -> Result<(), Refusal> {
        match self.leader.filter(|_| term == self.durable.term) {
            Some(known) if known != from => Err(Refusal::SecondLeader { known }),
            _ => Ok(()),
        }
    }

    /// Checks Leader Completeness (§5.4): a leader's entries must not conflict with committed entries.
    fn check_against_committed(
        &self,
        prev_log: Position,
        entries: &Entries,
    ) -> Result<(), Refusal> {
        if prev_log.index > self.commit_index {
            // All the entries come after the commit index.
            return Ok(());
        }
        let log = &self.durable.log;
        let prefix_conflicts = matches!(
            rules::decide_match(log, prev_log),
            MatchDecision::Conflict { .. }
        );
        // The term of the last compacted entry is still known, so check it too.
        let base = log.base();
        let at_base = entries.within(&(base.index..base.index.next()));
        let base_conflicts = at_base.first().is_some_and(|entry| entry.term != base.term);
        let conflict = if prefix_conflicts {
            Some(prev_log.index)
        } else if base_conflicts {
            Some(base.index)
        } else {
            rules::merge(log, entries)
                .truncate_after
                .map(LogIndex::next)
        };
        match conflict {
            Some(index) if index <= self.commit_index => {
                Err(Refusal::ConflictsWithCommitted { index })
            }
            _ => Ok(()),
        }
    }

    /// Checks Log Matching (§5.3): a received entry must equal any entry in the log with the same index and
    /// term. New and compacted entries are not compared. The check is skipped if the replica ever had a flaw,
    /// because logs may then really differ, and the simulator's checkers report that.
    fn check_content(&self, prev_log: Position, entries: &Entries) -> Result<(), Refusal> {
        let log = &self.durable.log;
        let last_index = log.last_index();
        if prev_log.index >= last_index || self.flawed {
            return Ok(()); // flaw
        }
        let overlap = entries.iter().take_while(|entry| entry.index <= last_index);
        for entry in overlap {
            let here = log.get(entry.index).filter(|here| here.term == entry.term);
            // Most often both payloads share their memory, which makes this comparison cheap.
            if here.is_some_and(|here| here.payload != entry.payload) {
                let position = entry.position();
                return Err(Refusal::OtherContent { position });
            }
        }
        Ok(())
    }

    /// Checks that a follower's match index is not beyond the end of its leader's log.
    fn check_match(&self, match_index: LogIndex, term: Term) -> Result<(), Refusal> {
        check_index(match_index)?;
        let last_index = self.durable.log.last_index();
        let leading = self.leader == Some(self.config.id) && term == self.durable.term;
        if leading && match_index > last_index {
            return Err(Refusal::MatchBeyondLog {
                match_index,
                last_index,
            });
        }
        Ok(())
    }
}

/// True if the message is a pre-vote request or its answer. A pre-vote begins no term.
fn is_pre_vote(body: &Body) -> bool {
    matches!(
        body,
        Body::RequestVote {
            purpose: VotePurpose::PreVote,
            ..
        } | Body::Vote { pre_vote: true, .. }
    )
}

fn check_term(term: Term) -> Result<(), Refusal> {
    if (1..=NUMBER_MAX).contains(&term.0) {
        Ok(())
    } else {
        Err(Refusal::TermOutOfRange { term })
    }
}

fn check_index(index: LogIndex) -> Result<(), Refusal> {
    if index.0 <= NUMBER_MAX {
        Ok(())
    } else {
        Err(Refusal::IndexOutOfRange { index })
    }
}

/// Checks that `position` can exist in the log of a sender whose term is `sender`.
fn check_position(position: Position, sender: Term) -> Result<(), Refusal> {
    check_index(position.index)?;
    if (position.index == LogIndex(0)) != (position.term == Term(0)) {
        return Err(Refusal::ImpossiblePosition { position });
    }
    if position.term > sender {
        return Err(Refusal::TermAhead {
            term: position.term,
            sender,
        });
    }
    Ok(())
}

/// Checks the end of a candidate's log. A candidate has just entered the message's term, so its log can't
/// hold entries of that term. A pre-candidate has entered no new term, so its log can.
fn check_candidate(last_log: Position, term: Term, purpose: VotePurpose) -> Result<(), Refusal> {
    check_position(last_log, term)?;
    if last_log.term == term && purpose != VotePurpose::PreVote {
        return Err(Refusal::TermAhead { term, sender: term });
    }
    Ok(())
}

/// Checks the position of the last entry of a snapshot or of a non-empty log.
fn check_place(last: Position, sender: Term) -> Result<(), Refusal> {
    if last.index == LogIndex(0) {
        return Err(Refusal::IndexOutOfRange { index: last.index });
    }
    check_position(last, sender)
}

fn check_size(bytes: u64) -> Result<(), Refusal> {
    if bytes > SNAPSHOT_BYTES_MAX {
        return Err(Refusal::SnapshotTooLarge { total: bytes });
    }
    Ok(())
}

/// Checks a snapshot chunk that begins at `offset` of `total` bytes.
fn check_snapshot(
    last: Position,
    membership: &Membership,
    offset: u64,
    total: u64,
    chunk: &[u8],
    sender: Term,
) -> Result<(), Refusal> {
    check_place(last, sender)?;
    check_size(total)?;
    let end = offset.saturating_add(chunk.len() as u64);
    if end > total {
        return Err(Refusal::ChunkBeyondSnapshot { end, total });
    }
    if membership.voters.is_empty() {
        return Err(Refusal::NoVoter);
    }
    Ok(())
}

fn check_append(
    prev_log: Position,
    entries: &Entries,
    leader_commit: LogIndex,
    term: Term,
) -> Result<(), Refusal> {
    check_position(prev_log, term)?;
    // Each entry must follow the previous one. Entries that are marked as sound were checked when they were
    // built, so only the first needs to be compared with `prev_log`.
    let last = match (entries.first(), entries.last()) {
        (Some(first), Some(last))
            if entries.is_sound()
                && first.index == prev_log.index.next()
                && first.term >= prev_log.term =>
        {
            last.position()
        }
        _ => check_run(prev_log, entries)?,
    };
    // Terms never decrease, so checking the last entry is enough.
    if last.term > term {
        return Err(Refusal::TermAhead {
            term: last.term,
            sender: term,
        });
    }
    if leader_commit > last.index {
        return Err(Refusal::CommitBeyondPrefix {
            commit: leader_commit,
            last_index: last.index,
        });
    }
    Ok(())
}

/// Checks that each entry follows the previous one, and that the first follows `prev_log`. Returns the last
/// position.
fn check_run(prev_log: Position, entries: &Entries) -> Result<Position, Refusal> {
    let mut before = prev_log;
    for entry in entries {
        check_index(entry.index)?;
        check_term(entry.term)?;
        if entry.index != before.index.next() {
            return Err(Refusal::Gap {
                expected: before.index.next(),
                found: entry.index,
            });
        }
        if entry.membership().is_some_and(|it| it.voters.is_empty()) {
            return Err(Refusal::NoVoter);
        }
        if entry.term < before.term {
            return Err(Refusal::FallingTerm {
                index: entry.index,
                term: entry.term,
                before: before.term,
            });
        }
        before = entry.position();
    }
    Ok(before)
}

fn check_hint(
    prev_log_index: LogIndex,
    conflict_term: Option<Term>,
    conflict_index: LogIndex,
    sender: Term,
) -> Result<(), Refusal> {
    check_index(prev_log_index)?;
    if let Some(term) = conflict_term {
        check_term(term)?;
        if term > sender {
            return Err(Refusal::TermAhead { term, sender });
        }
    }
    if conflict_index == LogIndex(0) {
        return Err(Refusal::IndexOutOfRange {
            index: conflict_index,
        });
    }
    if conflict_index > prev_log_index {
        return Err(Refusal::HintBeyondProbe {
            conflict_index,
            prev_log_index,
        });
    }
    Ok(())
}
