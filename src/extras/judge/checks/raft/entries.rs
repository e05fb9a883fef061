//! Checks the rules for logs and commits.

use std::collections::BTreeSet;

use super::log::is_same;
use super::{
    Change, Checker, Claim, Committed, Deferred, Entry, Role, Rule, Stored, Verdict, When,
};
use crate::data::failure::{Act, Breach, Cause, EntryAt, Objection};
use crate::data::keys::EntryId;

/// A replica must remember its log across a restart.
pub const FORGETS_ENTRY: Rule = Rule {
    breach: Breach::ForgetsEntry,
    cause: Cause::Unsaved,
};
const APPEND_ONLY: Rule = Rule {
    breach: Breach::AppendOnly,
    cause: Cause::LeaderChangesLog,
};
/// A replica removes an entry only if it conflicts with one of the leader.
pub const DROPS_ENTRY: Rule = Rule {
    breach: Breach::DropsEntry,
    cause: Cause::LogCut,
};
const TERMS_OUT_OF_ORDER: Rule = Rule {
    breach: Breach::TermsOutOfOrder,
    cause: Cause::LogUnchecked,
};
const LOG_MATCHING: Rule = Rule {
    breach: Breach::LogMatching,
    cause: Cause::LogUnchecked,
};
const COMMIT_FALLS: Rule = Rule {
    breach: Breach::CommitFalls,
    cause: Cause::CommitLowered,
};
const COMMITS_NOTHING: Rule = Rule {
    breach: Breach::CommitsNothing,
    cause: Cause::FollowerCommit,
};
const COMMITS_OLDER_TERM: Rule = Rule {
    breach: Breach::CommitsOlderTerm,
    cause: Cause::OlderTermCommitted,
};
const TOO_FEW_COPIES: Rule = Rule {
    breach: Breach::TooFewCopies,
    cause: Cause::TooFewCopies,
};
const STATE_MACHINE_SAFETY: Rule = Rule {
    breach: Breach::StateMachineSafety,
    cause: Cause::FollowerCommit,
};
/// A leader has every entry that was committed in an earlier term (§5.4).
pub const LEADER_COMPLETENESS: Rule = Rule {
    breach: Breach::LeaderCompleteness,
    cause: Cause::IncompleteLeader,
};

impl Checker {
    pub(super) fn check_entries(&mut self, change: &Change) -> Verdict {
        // Check for causes before their effects, because only the first broken rule is reported.
        self.check_gone(change)?;
        if let Some(log) = &change.new.log {
            for (index, entry) in (log.from..).zip(&log.entries) {
                self.check_stored(change, index, entry)?;
            }
        }
        self.check_commit(change)?;
        if change.begins_to_lead() {
            self.check_complete(change.when, 1)?;
        }
        Ok(())
    }

    fn check_gone(&self, change: &Change) -> Verdict {
        let (when, term) = (change.when, change.new.term);
        for (&index, entry) in &change.gone {
            let (rule, though) = if change.keeps_leading() {
                (APPEND_ONLY, Objection::Led { term })
            } else if index <= self.replicas[when.node].commit_max {
                (DROPS_ENTRY, Objection::HadCommitted)
            } else if entry.term == term {
                // Only the leader of a later term can overwrite an entry from the current term.
                (DROPS_ENTRY, Objection::StillInTerm(term))
            } else {
                // A later leader may overwrite an uncommitted entry from an older term (§5.3).
                continue;
            };
            let entry = entry_at(index, entry);
            // An entry that is missing right after a restart suggests a bug in persistence, not in the
            // handling of messages.
            if change.is_back {
                let did = Act::RestartedWithout(entry);
                return self.contradicts(
                    &FORGETS_ENTRY,
                    when,
                    did,
                    change.before(),
                    Act::HeldEntry,
                );
            }
            return self.broken(&rule, when, Act::Dropped(entry), though);
        }
        Ok(())
    }

    /// Checks a newly stored entry. If each entry is the same in all logs, and follows the same entry, then
    /// the logs match by induction (§5.3).
    fn check_stored(&mut self, change: &Change, index: u64, entry: &Entry) -> Verdict {
        let (when, term) = (change.when, change.new.term);
        let term_before = self.replicas[when.node]
            .log
            .as_ref()
            .and_then(|log| log.term(index - 1));
        let stored = |entry| Act::Stored(entry_at(index, entry));
        if let Some(before) = term_before.filter(|&before| before > entry.term) {
            let though = Objection::PreviousTerm(before);
            return self.broken(&TERMS_OUT_OF_ORDER, when, stored(entry), though);
        }
        if (1..entry.term).contains(&term) {
            let though = Objection::OnlyInTerm(term);
            return self.broken(&TERMS_OUT_OF_ORDER, when, stored(entry), though);
        }
        let new = || Stored {
            entry: entry.clone(),
            term_before,
            first: when,
            holders: BTreeSet::new(),
        };
        let id = EntryId {
            term: entry.term,
            index,
        };
        if !self.entries.contains_key(&id) {
            self.appended.push(id);
        }
        self.entries
            .entry(id)
            .or_insert_with(new)
            .holders
            .insert(when.node);
        let known = &self.entries[&id];
        if !is_same(&known.entry, entry) {
            return self.contradicts(
                &LOG_MATCHING,
                when,
                stored(entry),
                known.first,
                stored(&known.entry),
            );
        }
        match term_before.zip(known.term_before) {
            Some((own, theirs)) if own != theirs => {
                let after = |term| Act::StoredAfter {
                    entry: entry_at(index, entry),
                    term,
                };
                self.contradicts(&LOG_MATCHING, when, after(own), known.first, after(theirs))
            }
            _ => Ok(()),
        }
    }

    fn check_commit(&mut self, change: &Change) -> Verdict {
        let (when, term) = (change.when, change.new.term);
        let (old, commit) = (
            change.old.commit.unwrap_or(0),
            change.new.commit.unwrap_or(0),
        );
        if commit < old {
            let did = Act::LoweredCommit(commit);
            let done = Act::CommittedUpTo(old);
            return self.contradicts(&COMMIT_FALLS, when, did, change.before(), done);
        }
        // After a restart the commit index climbs again. Only entries beyond its highest earlier value need
        // to be checked.
        let from = self.replicas[when.node].commit_max + 1;
        let Some(log) = self.replicas[when.node]
            .log
            .as_ref()
            .filter(|_| commit >= from)
        else {
            return Ok(());
        };
        if commit > log.last {
            let did = Act::CommittedUpTo(commit);
            return self.broken(&COMMITS_NOTHING, when, did, Objection::LogEnded(log.last));
        }
        let last = log.entries.get(&commit).or(log.compacted.get(&commit));
        if let Some(entry) = last.filter(|it| it.term > 0)
            && !self.committed.contains_key(&commit)
        {
            // An entry that all replicas hold is safe, whatever its term (§5.4.2).
            let stored = self.entries.get(&EntryId {
                term: entry.term,
                index: commit,
            });
            let is_everywhere = stored.is_some_and(|it| it.holders.len() == self.names.len());
            // If the log begins with a placeholder, the replica may count its commit index from 0, and then
            // means the next entry.
            let may_be_next = log.term(1) == Some(0) && log.term(commit + 1) == Some(term);
            if change.keeps_leading() && entry.term < term && !is_everywhere && !may_be_next {
                let did = Act::Committed(entry_at(commit, entry));
                let though = Objection::NoOwnCommit { term };
                return self.broken(&COMMITS_OLDER_TERM, when, did, though);
            }
            let claim = Claim::Committed {
                index: commit,
                term: entry.term,
            };
            self.claims.push_back(Deferred { when, claim });
        }
        let compacted = log.compacted.range(from..=commit);
        for (&index, entry) in compacted.chain(log.entries.range(from..=commit)) {
            let new = || Committed {
                entry: entry.clone(),
                in_term: term,
                first: when,
            };
            let known = self.committed.entry(index).or_insert_with(new);
            if !is_same(&known.entry, entry) {
                let [did, done] =
                    [entry, &known.entry].map(|it| Act::Committed(entry_at(index, it)));
                let first = known.first;
                return self.contradicts(&STATE_MACHINE_SAFETY, when, did, first, done);
            }
        }
        self.replicas[when.node].commit_max = commit;
        // Check that all current leaders have the new commits, because an old leader may still commit after
        // its successor has been elected.
        (0..self.names.len()).try_for_each(|node| self.check_complete(When { node, ..when }, from))
    }

    /// Checks that the replica, if it leads, has every entry from index `from` on that was committed in an
    /// earlier term.
    fn check_complete(&self, when: When, from: u64) -> Verdict {
        let replica = &self.replicas[when.node];
        let leads = replica.state.as_ref().filter(|it| it.role == Role::Leader);
        let Some((state, log)) = leads.zip(replica.log.as_ref()) else {
            return Ok(());
        };
        let mut earlier = self
            .committed
            .range(from..)
            .filter(|(_, it)| it.in_term < state.term);
        let lacking = earlier.find(|(index, it)| log.lacks(**index, it.entry.term));
        lacking.map_or(Ok(()), |(&index, it)| {
            let entry = entry_at(index, &it.entry);
            let did = Act::LedWithout {
                term: state.term,
                entry,
            };
            self.contradicts(
                &LEADER_COMPLETENESS,
                when,
                did,
                it.first,
                Act::CommittedIndex(index),
            )
        })
    }

    pub(super) fn check_copies(&self, when: When, index: u64, term: u64) -> Verdict {
        let Some(stored) = self.entries.get(&EntryId { term, index }) else {
            return Ok(());
        };
        let holders = self.minority(|node, _| self.may_have_stored(node, index, term));
        holders.map_or(Ok(()), |holders| {
            let did = Act::Committed(entry_at(index, &stored.entry));
            self.broken(&TOO_FEW_COPIES, when, did, Objection::FewCopies(holders))
        })
    }
}

fn entry_at(index: u64, entry: &Entry) -> EntryAt {
    let entry = entry.clone();
    EntryAt { index, entry }
}
