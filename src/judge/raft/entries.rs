//! Checks the rules for logs and commits.

use std::collections::BTreeSet;

use super::log::is_same;
use super::{
    Change, Checker, Claim, Committed, Deferred, Entry, Role, Rule, Stored, Verdict, When,
};
use crate::failure::Cause;
use crate::keys::EntryId;
use crate::short;

/// A replica must remember its log across a restart.
pub const FORGETS_ENTRY: Rule = Rule {
    title: "forgot a part of its log",
    cause: Cause::Unsaved,
};
const APPEND_ONLY: Rule = Rule {
    title: "changed its log while it led",
    cause: Cause::LeaderChangesLog,
};
/// A replica removes an entry only if it conflicts with one of the leader.
pub const DROPS_ENTRY: Rule = Rule {
    title: "dropped an entry that it must keep",
    cause: Cause::LogCut,
};
const TERMS_OUT_OF_ORDER: Rule = Rule {
    title: "has a log that can't exist",
    cause: Cause::LogUnchecked,
};
const LOG_MATCHING: Rule = Rule {
    title: "has a log that does not match",
    cause: Cause::LogUnchecked,
};
const COMMIT_FALLS: Rule = Rule {
    title: "took back a commit",
    cause: Cause::CommitLowered,
};
const COMMITS_NOTHING: Rule = Rule {
    title: "committed beyond its log",
    cause: Cause::FollowerCommit,
};
const COMMITS_OLDER_TERM: Rule = Rule {
    title: "committed an entry from an older term",
    cause: Cause::OlderTermCommitted,
};
const TOO_FEW_COPIES: Rule = Rule {
    title: "committed too early",
    cause: Cause::TooFewCopies,
};
const STATE_MACHINE_SAFETY: Rule = Rule {
    title: "committed another entry at the same index",
    cause: Cause::FollowerCommit,
};
/// A leader has every entry that was committed in an earlier term (§5.4).
pub const LEADER_COMPLETENESS: Rule = Rule {
    title: "leads without a committed entry",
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
                (APPEND_ONLY, format!("it led term {term}"))
            } else if index <= self.replicas[when.node].commit_max {
                (DROPS_ENTRY, "it had committed that entry".into())
            } else if entry.term == term {
                // Only the leader of a later term can overwrite an entry from the current term.
                (
                    DROPS_ENTRY,
                    format!("it was still in term {term}, whose leader counts on that copy"),
                )
            } else {
                // A later leader may overwrite an uncommitted entry from an older term (§5.3).
                continue;
            };
            let entry = named(index, entry);
            // An entry that is missing right after a restart suggests a bug in persistence, not in the
            // handling of messages.
            if change.is_back {
                let did = format!("came back from a kill without {entry}");
                return self.contradicts(
                    &FORGETS_ENTRY,
                    when,
                    &did,
                    change.before(),
                    "held that entry",
                );
            }
            return self.broken(&rule, when, &format!("dropped {entry}"), &though);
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
        let stored = |entry| format!("stored {}", named(index, entry));
        if let Some(before) = term_before.filter(|&before| before > entry.term) {
            let though = format!("the entry before it is from term {before}");
            return self.broken(&TERMS_OUT_OF_ORDER, when, &stored(entry), &though);
        }
        if (1..entry.term).contains(&term) {
            let though = format!("it was only in term {term}");
            return self.broken(&TERMS_OUT_OF_ORDER, when, &stored(entry), &though);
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
                &stored(entry),
                known.first,
                &stored(&known.entry),
            );
        }
        match term_before.zip(known.term_before) {
            Some((own, theirs)) if own != theirs => {
                let after = |term| format!("{} after an entry from term {term}", stored(entry));
                self.contradicts(
                    &LOG_MATCHING,
                    when,
                    &after(own),
                    known.first,
                    &after(theirs),
                )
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
            let did = format!("lowered its commit index to {commit}");
            let done = format!("committed up to entry {old}");
            return self.contradicts(&COMMIT_FALLS, when, &did, change.before(), &done);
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
            let did = format!("committed up to entry {commit}");
            return self.broken(
                &COMMITS_NOTHING,
                when,
                &did,
                &format!("its log ended at index {}", log.last),
            );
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
                let did = format!("committed {}", named(commit, entry));
                let though =
                    format!("it led term {term} and had committed no entry from that term");
                return self.broken(&COMMITS_OLDER_TERM, when, &did, &though);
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
                    [entry, &known.entry].map(|it| format!("committed {}", named(index, it)));
                let first = known.first;
                return self.contradicts(&STATE_MACHINE_SAFETY, when, &did, first, &done);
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
            let entry = named(index, &it.entry);
            let did = format!("led term {} without {entry}", state.term);
            self.contradicts(
                &LEADER_COMPLETENESS,
                when,
                &did,
                it.first,
                &format!("committed entry {index}"),
            )
        })
    }

    pub(super) fn check_copies(&self, when: When, index: u64, term: u64) -> Verdict {
        let Some(stored) = self.entries.get(&EntryId { term, index }) else {
            return Ok(());
        };
        let holders = self.minority(|node, _| self.may_have_stored(node, index, term));
        holders.map_or(Ok(()), |holders| {
            let did = format!("committed {}", named(index, &stored.entry));
            self.broken(
                &TOO_FEW_COPIES,
                when,
                &did,
                &format!("only {holders} had stored it"),
            )
        })
    }
}

fn named(index: u64, Entry { term, command }: &Entry) -> String {
    match command {
        Some(command) => format!("entry {index} from term {term} ({})", short(command)),
        None => format!("entry {index} from term {term}"),
    }
}
