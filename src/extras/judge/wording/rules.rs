//! The words for the rules of Raft that a replica can break, and the reported steps that break them.

use std::fmt;

use crate::data::failure::{Act, Breach, Earlier, EntryAt, Objection};
use crate::short;

impl fmt::Display for Breach {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ForgetsTerm => write!(out, "forgot its term"),
            Self::ForgetsVote => write!(out, "forgot its vote"),
            Self::VotesUnasked => write!(out, "voted without being asked"),
            Self::TermFalls => write!(out, "went back to an older term"),
            Self::VotesTwice => write!(out, "voted twice in one term"),
            Self::WithdrawsVote => write!(out, "took back its vote"),
            Self::VotesForOlderLog => write!(out, "voted for an older log"),
            Self::ElectionSafety => write!(out, "is a second leader in one term"),
            Self::NotElected => write!(out, "leads without a majority"),
            Self::ForgetsEntry => write!(out, "forgot a part of its log"),
            Self::AppendOnly => write!(out, "changed its log while it led"),
            Self::DropsEntry => write!(out, "dropped an entry that it must keep"),
            Self::TermsOutOfOrder => write!(out, "has a log that can't exist"),
            Self::LogMatching => write!(out, "has a log that does not match"),
            Self::CommitFalls => write!(out, "took back a commit"),
            Self::CommitsNothing => write!(out, "committed beyond its log"),
            Self::CommitsOlderTerm => write!(out, "committed an entry from an older term"),
            Self::TooFewCopies => write!(out, "committed too early"),
            Self::StateMachineSafety => write!(out, "committed another entry at the same index"),
            Self::LeaderCompleteness => write!(out, "leads without a committed entry"),
            Self::WrongMatch => write!(out, "has a wrong matchIndex"),
            Self::WrongNext => write!(out, "has a wrong nextIndex"),
            Self::SnapshotFalls => write!(out, "went back to an older snapshot"),
            Self::ForgetsSnapshot => write!(out, "forgot its snapshot"),
            Self::WrongTerm => write!(out, "has a snapshot with the wrong term"),
            Self::Uncommitted => write!(out, "put an uncommitted entry into a snapshot"),
            Self::CommitLags => write!(out, "left its commit index behind its snapshot"),
            Self::DropsSuffix => write!(out, "dropped entries that follow its snapshot"),
            Self::AnswersEarly => write!(out, "answered a write too early"),
            Self::SavesDamagedSnapshot => write!(out, "saved a damaged snapshot"),
            Self::InvalidIndex => write!(out, "returned no valid index"),
            Self::AppliesOtherCommand => write!(out, "applied a different command"),
            Self::AppliesTwice => write!(out, "applied one command at two indices"),
            Self::DeliversWrongSnapshot => write!(out, "delivered a wrong snapshot"),
            Self::KeepsLog => write!(out, "does not trim its log"),
            Self::AppliesOutOfOrder => write!(out, "applied out of order"),
            Self::PromisesOtherIndex => write!(out, "promised another index"),
            Self::AppliesRefused => write!(out, "applied a command that Start had refused"),
            Self::HoldsUp => write!(out, "holds up a command"),
            Self::ForgetsCommitted => write!(out, "forgot a committed entry"),
            Self::LosesCommitted => write!(out, "lost or misreported a committed entry"),
            Self::ForgetsAccepted => write!(out, "forgot an entry that it had accepted"),
            Self::LosesAccepted => write!(out, "lost an entry that it had accepted"),
            Self::AppliesOlderTerm => write!(out, "committed an entry from an earlier term"),
            Self::Lags => write!(out, "does not catch up"),
            Self::Hangs => write!(out, "hangs"),
        }
    }
}

impl<T: fmt::Display> fmt::Display for Earlier<T> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let who = self.other.as_deref().unwrap_or("it");
        write!(out, "{who} had {} at {}", self.done, self.at)
    }
}

impl fmt::Display for EntryAt {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "entry {} from term {}", self.index, self.entry.term)?;
        match &self.entry.command {
            Some(command) => write!(out, " ({})", short(command)),
            None => Ok(()),
        }
    }
}

impl fmt::Display for Act {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::RestartedInTerm(term) => write!(out, "came back from a crash in term {term}"),
            Self::RestartedWithoutVote => write!(out, "came back from a crash without a vote"),
            Self::RestartedWithout(entry) => write!(out, "came back from a crash without {entry}"),
            Self::RestartedWithLog { last } => write!(
                out,
                "came back from a crash with a log that ends at index {last}"
            ),
            Self::WentToTerm(term) => write!(out, "went to term {term}"),
            Self::HadBeenInTerm(term) => write!(out, "been in term {term}"),
            Self::BecameLeader { term } => write!(out, "became the leader of term {term}"),
            Self::HadBecomeLeader { term } => write!(out, "become the leader of term {term}"),
            Self::Voted { candidate, term } => write!(
                out,
                "voted for {} in term {term}",
                candidate.as_deref().unwrap_or("itself")
            ),
            Self::HadVoted { candidate } => write!(
                out,
                "voted for {} in that term",
                candidate.as_deref().unwrap_or("itself")
            ),
            Self::ClearedVote { term } => write!(out, "cleared its vote in term {term}"),
            Self::AskedWithOlderTerm { term, voters_term } => write!(
                out,
                "asked with an older log (its last entry is from term {term}, the voter's from \
                 term {voters_term})"
            ),
            Self::AskedWithShorterLog {
                index,
                voters_index,
                term,
            } => write!(
                out,
                "asked with an older log (it ends at index {index}, the voter's at \
                 {voters_index}, both in term {term})"
            ),
            Self::HadMatchIndex { follower, index } => {
                write!(out, "had matchIndex {index} for {follower}")
            }
            Self::HadNextIndex { follower, index } => {
                write!(out, "had nextIndex {index} for {follower}")
            }
            Self::HeldEntry => write!(out, "held that entry"),
            Self::Dropped(entry) => write!(out, "dropped {entry}"),
            Self::DroppedSuffix { index, term } => {
                write!(out, "dropped entry {index} from term {term}")
            }
            Self::Stored(entry) => write!(out, "stored {entry}"),
            Self::StoredAfter { entry, term } => {
                write!(out, "stored {entry} after an entry from term {term}")
            }
            Self::LoweredCommit(commit) => write!(out, "lowered its commit index to {commit}"),
            Self::CommittedUpTo(index) => write!(out, "committed up to entry {index}"),
            Self::CommittedIndex(index) => write!(out, "committed entry {index}"),
            Self::Committed(entry) => write!(out, "committed {entry}"),
            Self::LedWithout { term, entry } => write!(out, "led term {term} without {entry}"),
            Self::HadSnapshot(index) => write!(out, "had a snapshot up to entry {index}"),
            Self::HadSnapshotTerm { index, term } => {
                write!(out, "had a snapshot up to entry {index} with term {term}")
            }
            Self::Acknowledged { client } => write!(out, "acknowledged a write of c{client}"),
        }
    }
}

impl fmt::Display for Objection {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Earlier(earlier) => write!(out, "{earlier}"),
            Self::FewVotes(voters) => write!(out, "only {voters} had voted for it"),
            Self::FewHeard(heard) => write!(
                out,
                "it had heard only {heard} in that election, counting itself"
            ),
            Self::Unheard(candidate) => write!(out, "no message from {candidate} had reached it"),
            Self::FewCopies(holders) => write!(out, "only {holders} had stored it"),
            Self::OwnLogEnded(last) => write!(out, "its own log ended at index {last}"),
            Self::LogEnded(last) => write!(out, "its log ended at index {last}"),
            Self::NeverStored { node, index, term } => write!(
                out,
                "{node} had never stored entry {index} from term {term}"
            ),
            Self::Led { term } => write!(out, "it led term {term}"),
            Self::HadCommitted => write!(out, "it had committed that entry"),
            Self::StillInTerm(term) => write!(
                out,
                "it was still in term {term}, whose leader counts on that copy"
            ),
            Self::PreviousTerm(term) => write!(out, "the entry before it is from term {term}"),
            Self::OnlyInTerm(term) => write!(out, "it was only in term {term}"),
            Self::NoOwnCommit { term } => write!(
                out,
                "it led term {term} and had committed no entry from that term"
            ),
            Self::EntryTerm(term) => write!(out, "that entry is from term {term}"),
            Self::SnapshotEnded(index) => write!(out, "its new snapshot ended at entry {index}"),
            Self::Uncommitted => write!(out, "no replica had committed that entry"),
            Self::CommitIndex(commit) => write!(out, "its commit index was only {commit}"),
            Self::NoEntrySince(at) => {
                write!(out, "no log had gained an entry since the request at {at}")
            }
            Self::FewCopiesOfWrite { holders, index } => write!(
                out,
                "only {holders} had stored entry {index}, the first since the request"
            ),
            Self::FewReached { reached, since } => write!(
                out,
                "only {reached} had received any message that was sent since the request at \
                 {since}"
            ),
        }
    }
}
