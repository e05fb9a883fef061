//! The rules of snapshots (§7). The contents of a snapshot are not reported, so only the clients' answers test them.

use super::{Change, Checker, Claim, Deferred, Role, Rule, Verdict, When};
use crate::data::failure::{Act, Breach, Cause, Objection};

const SNAPSHOT_FALLS: Rule = Rule {
    breach: Breach::SnapshotFalls,
    cause: Cause::OldSnapshotInstalled,
};
const FORGETS_SNAPSHOT: Rule = Rule {
    breach: Breach::ForgetsSnapshot,
    cause: Cause::SnapshotUnsaved,
};
const WRONG_TERM: Rule = Rule {
    breach: Breach::WrongTerm,
    cause: Cause::SnapshotTerm,
};
const UNCOMMITTED: Rule = Rule {
    breach: Breach::Uncommitted,
    cause: Cause::SnapshotUncommitted,
};
const COMMIT_LAGS: Rule = Rule {
    breach: Breach::CommitLags,
    cause: Cause::CommitBehindSnapshot,
};
const DROPS_SUFFIX: Rule = Rule {
    breach: Breach::DropsSuffix,
    cause: Cause::SuffixDropped,
};

/// The end of a snapshot, as a replica reports it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Snapshot {
    pub(super) index: u64,
    /// The term of the entry at that index, if it is known.
    pub(super) term: Option<u64>,
}

impl Checker {
    /// Returns the term that the last entry of a replica's new snapshot at `index` must have, if that is
    /// known from the committed entries or from the replica's log. Call this before the report is applied.
    pub(super) fn term_at_snapshot(&self, node: usize, index: u64, term: u64) -> Option<u64> {
        let replica = &self.replicas[node];
        let committed = self.committed.get(&index).map(|known| known.entry.term);
        // Trust the replica's own entry only if the replica leads, or the entry is from the current term. Any
        // other entry may be one that the leader's snapshot overwrites.
        let leads = |state: &super::State| state.role == Role::Leader && state.term == term;
        let own = replica.log.as_ref().and_then(|log| log.term(index));
        let own = own.filter(|&own| own == term || replica.state.as_ref().is_some_and(leads));
        committed.or(own).filter(|&known| known > 0)
    }

    pub(super) fn check_snapshot(&mut self, change: &Change) -> Verdict {
        let (when, old) = (change.when, change.old_snapshot);
        let Some(log) = &self.replicas[when.node].log else {
            return Ok(());
        };
        let Snapshot { index, term } = log.snapshot;
        let had = Act::HadSnapshot(old.index);
        // A replica may restart with an older snapshot, provided that its log still reaches the end of the
        // newer one.
        if change.is_back && log.last < old.index {
            let did = Act::RestartedWithLog { last: log.last };
            return self.contradicts(&FORGETS_SNAPSHOT, when, did, change.before(), had);
        }
        let did = Act::HadSnapshot(index);
        if index < old.index && !change.is_back {
            return self.contradicts(&SNAPSHOT_FALLS, when, did, change.before(), had);
        }
        if let Some((own, known)) = term
            .zip(change.term_at_snapshot)
            .filter(|(own, known)| own != known)
        {
            let though = Objection::EntryTerm(known);
            return self.broken(
                &WRONG_TERM,
                when,
                Act::HadSnapshotTerm { index, term: own },
                though,
            );
        }
        if index <= old.index {
            return Ok(());
        }
        let is_needed = |(index, entry): &(&u64, &super::Entry)| {
            let committed = self.committed.get(index);
            entry.term == change.new.term
                || committed.is_some_and(|known| known.entry.term == entry.term)
        };
        if let Some((lost, entry)) = change
            .gone
            .iter()
            .find(is_needed)
            .filter(|_| log.last == index && !change.is_back)
        {
            let did = Act::DroppedSuffix {
                index: *lost,
                term: entry.term,
            };
            let though = Objection::SnapshotEnded(index);
            return self.broken(&DROPS_SUFFIX, when, did, though);
        }
        let claim = Claim::Compacted { index };
        self.claims.push_back(Deferred { when, claim });
        Ok(())
    }

    /// Checks that a replica's new snapshot covers only committed entries, and that the replica's own commit
    /// index has reached the snapshot. The replica may report its snapshot in one line, and its commit index
    /// in the next.
    pub(super) fn check_compacted(&self, when: When, index: u64) -> Verdict {
        let replica = &self.replicas[when.node];
        let commit = replica.state.as_ref().and_then(|state| state.commit);
        let Some(commit) = commit.filter(|&commit| commit.max(replica.commit_max) < index) else {
            return Ok(());
        };
        let did = Act::HadSnapshot(index);
        let highest = self.replicas.iter().map(|other| other.commit_max).max();
        // A kill takes an unsent commit index back, but the entry stays committed.
        if highest < Some(index) && !self.committed.contains_key(&index) {
            self.broken(&UNCOMMITTED, when, did, Objection::Uncommitted)
        } else if replica.restarted_us < when.at_us && commit > 0 || replica.restarted_us == 0 {
            self.broken(&COMMIT_LAGS, when, did, Objection::CommitIndex(commit))
        } else {
            Ok(())
        }
    }
}
