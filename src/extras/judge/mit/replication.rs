//! Checks the replication of entries, from the `AppendEntries` RPCs and their replies.
//!
//! These checks apply only while the RPCs are understood: they have the fields of Figure 2, and their indices are
//! those at which the commands are applied.

use std::collections::BTreeMap;

use super::replies::{Answer, Meaning, Replies};
use super::rpc::{Append, Request, Vote};
use super::{Verdict, Watch, When};
use crate::data::command::Command;
use crate::data::failure::{Breach, Cause, LabAct, Obstacle};
use crate::data::keys::EntryId;

#[derive(Debug, Default)]
pub(super) struct Replication {
    pub(super) replies: Replies,
    /// True once a command that was seen in an `AppendEntries` has been applied, so that its two indices
    /// could be compared.
    is_confirmed: bool,
    /// The index and term of each command, according to the first `AppendEntries` that carried it.
    places: BTreeMap<i64, EntryId<i64>>,
    terms: BTreeMap<i64, Term>,
    /// By replica: the last committed entry that it is known to have stored.
    floors: Vec<Option<Floor>>,
}

/// The observed progress of log replication within one term.
#[derive(Debug, Default)]
struct Term {
    /// The lowest index that is known to have an entry from this term.
    first_own: Option<i64>,
    /// By follower: the highest index through which it may have accepted an RPC, even a heartbeat.
    matched: BTreeMap<usize, i64>,
    /// By follower: the entries with the highest index that it has accepted.
    stored: BTreeMap<usize, Stored>,
    /// By follower: the time at which the newest RPC that it has answered was sent.
    newest_us: BTreeMap<usize, u64>,
}

/// A follower's acceptance of entries.
#[derive(Clone, Copy, Debug)]
struct Stored {
    /// The index of the last entry.
    end: i64,
    at_us: u64,
}

/// A lower bound on a replica's log: an entry that it has stored, and that was committed in the entry's own
/// term. The replica's log must never again be less up to date than this entry (§5.4.1).
#[derive(Clone, Copy, Debug)]
pub(super) struct Floor {
    term: i64,
    index: i64,
    pub(super) since_us: u64,
}

/// A candidate's log that is less up to date than a replica's [`Floor`].
pub(super) struct Shortfall {
    pub(super) log_end: EntryId<i64>,
    pub(super) floor: Floor,
}

impl Floor {
    /// Returns the step in which the replica stored the entry.
    pub(super) fn held(self) -> LabAct {
        let Self { index, term, .. } = self;
        LabAct::StoredCommitted { index, term }
    }
}

impl Replication {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            floors: vec![None; nodes],
            ..Self::default()
        }
    }

    /// Returns the latest term with an `AppendEntries`, if its leader has sent no entry from that term.
    pub(super) fn idle_term(&self) -> Option<i64> {
        let (&number, term) = self.terms.last_key_value()?;
        term.first_own.is_none().then_some(number)
    }

    /// True if a follower has accepted entries through this index from the latest leader.
    pub(super) fn has_stored(&self, node: usize, index: i64) -> bool {
        let stored = self
            .terms
            .values()
            .next_back()
            .and_then(|term| term.stored.get(&node));
        stored.is_some_and(|stored| stored.end >= index)
    }

    /// Returns the highest index through which a follower has accepted an `AppendEntries` in any term later
    /// than `term`.
    pub(super) fn matched_after(&self, node: usize, term: i64) -> Option<i64> {
        let later = self.terms.range(term.saturating_add(1)..);
        later
            .filter_map(|(_, later)| later.matched.get(&node).copied())
            .max()
    }
}

impl Term {
    fn followers_with(&self, index: i64) -> usize {
        self.matched.values().filter(|&&end| end >= index).count()
    }

    /// True if the leader of this term may count the entry at this index as committed.
    fn commits(&self, index: i64, nodes: usize) -> bool {
        let own = self.first_own.map(|first| first.max(index));
        // An entry that every replica has is safe, whatever its term (§5.4.2).
        own.is_some_and(|own| self.followers_with(own) >= nodes / 2)
            || self.followers_with(index) == nodes - 1
    }
}

impl Watch {
    /// True if the entries in the solution's RPCs can be read, so that its commits can be checked.
    pub fn understands_entries(&self) -> bool {
        self.replication.is_confirmed && self.tally.obstacles.commits.is_none()
    }

    /// Verifies that the RPCs are read correctly, by comparing the index at which a command is applied with
    /// its index in an `AppendEntries`. A mismatch marks the RPCs as not understood.
    pub(super) fn calibrate(&mut self, command: &Command, applied: i64) {
        if let Some(id) = command.id()
            && let Some(&EntryId { index: sent, .. }) = self.replication.places.get(&id)
        {
            self.replication.is_confirmed = true;
            self.replication.replies.confirm(sent);
            if sent != applied {
                self.tally
                    .obstacles
                    .commits
                    .get_or_insert(Obstacle::OtherIndex { sent, applied });
            }
        }
    }

    pub(super) fn check_sender(&mut self, when: When, follower: usize, append: &Append) -> Verdict {
        let state = &mut self.replication;
        let term = state.terms.entry(append.term).or_default();
        let previous = append.previous_term.map(|term| (append.previous, term));
        let entries = append.entries.iter().map(|entry| (entry.index, entry.term));
        let own = previous
            .into_iter()
            .chain(entries)
            .filter(|&(_, term)| term == append.term);
        term.first_own = own.map(|(index, _)| index).chain(term.first_own).min();
        for entry in &append.entries {
            if let Some(command) = entry.command {
                state.places.entry(command).or_insert(EntryId {
                    term: entry.term,
                    index: entry.index,
                });
            }
        }
        self.catch_up
            .note_probe(follower, append.term, append.previous, when.at_us);
        self.check_leader(when, append.term, "AppendEntries")
    }

    pub(super) fn check_acceptance(
        &mut self,
        when: When,
        append: &Append,
        answer: Answer,
    ) -> Verdict {
        if self.votes.leader_of(append.term) == Some(when.node) {
            return Ok(());
        }
        let term = self.replication.terms.entry(append.term).or_default();
        let newest_us = term.newest_us.entry(when.node).or_default();
        // A solution may number its RPCs, and refuse one that a later one has overtaken.
        let is_overtaken = *newest_us >= append.sent_us;
        *newest_us = append.sent_us.max(*newest_us);
        match answer.meaning {
            Meaning::No if is_overtaken => return Ok(()),
            Meaning::No => return self.check_rejection(when, append, answer),
            _ => {}
        }
        let matched = term.matched.entry(when.node).or_insert(append.end);
        *matched = append.end.max(*matched);
        let is_news = term
            .stored
            .get(&when.node)
            .is_none_or(|stored| stored.end < append.end);
        if is_news
            && answer.meaning == Meaning::Yes
            && !answer.has_conflict
            && !append.entries.is_empty()
            && answer.term.is_none_or(|own| own <= append.term)
        {
            let (end, at_us) = (append.end, when.at_us);
            term.stored.insert(when.node, Stored { end, at_us });
        }
        Ok(())
    }

    /// Checks a follower's rejection of an `AppendEntries`. Fails if the RPC directly follows entries that
    /// the follower accepted in the same term, and nothing else can explain the rejection. The follower must
    /// then have lost those entries.
    fn check_rejection(&self, when: When, append: &Append, answer: Answer) -> Verdict {
        let term = self.replication.terms.get(&append.term);
        let Some(&Stored { end, at_us }) = term.and_then(|term| term.stored.get(&when.node)) else {
            return Ok(());
        };
        // A follower may refuse an RPC that a newer one, or a snapshot, has overtaken.
        let overtakes = |request: &Request| match request {
            Request::Append(other) => other.term == append.term && other.end > end,
            Request::Vote(_) | Request::UnclearVote => false,
            Request::Snapshot(_) | Request::UnclearAppend(_) | Request::Other => true,
        };
        let is_provable = self.understands_entries()
            && answer.term == Some(append.term)
            && term.is_some_and(|term| term.matched[&when.node] == end)
            && append.previous == end
            && append.previous_term == Some(append.term)
            && !append.entries.is_empty()
            && append.sent_us > at_us
            && !self.applies.may_be_compacted(end)
            && !self.calls.unanswered(when.node).any(overtakes);
        if !is_provable {
            return Ok(());
        }
        let did = LabAct::Rejected {
            after: end,
            term: append.term,
        };
        let failure = match self.restart_since(when.node, at_us) {
            Some(_) => self.blame(when, Breach::ForgetsAccepted, did, &[Cause::LogUnsaved]),
            None => self.blame(when, Breach::LosesAccepted, did, &[Cause::LogCut]),
        };
        let done = LabAct::Accepted(end);
        Err(self.though(failure, When { at_us, ..when }, done))
    }

    /// Checks that an index is committed when the first replica applies it.
    pub(super) fn check_committed(&mut self, when: When, index: i64) -> Verdict {
        let nodes = self.names.len();
        if !self.understands_entries() {
            return Ok(());
        }
        self.tally.commits += 1;
        // An acceptance of this index before the entry's own term was for another entry.
        let terms = self
            .replication
            .terms
            .range(self.entry_term(index).unwrap_or(i64::MIN)..);
        if terms
            .clone()
            .rev()
            .any(|(_, term)| term.commits(index, nodes))
        {
            self.raise_floors(when, index);
            return Ok(());
        }
        let copies = |(&number, term): (&i64, &Term)| (1 + term.followers_with(index), number);
        let (copies, term) = terms.map(copies).max().unwrap_or((1, 0));
        let leads = self
            .replication
            .terms
            .keys()
            .next_back()
            .and_then(|&term| self.votes.leader_of(term));
        Err(if copies > nodes / 2 {
            let did = LabAct::AppliedOlderTerm { index, term };
            self.blame(
                when,
                Breach::AppliesOlderTerm,
                did,
                &[Cause::OlderTermCommitted],
            )
        } else {
            let did = LabAct::AppliedEarly {
                index,
                copies,
                nodes,
            };
            let causes = if leads == Some(when.node) {
                &[Cause::TooFewCopies]
            } else {
                &[Cause::AppliesUncommitted]
            };
            self.blame(when, Breach::TooFewCopies, did, causes)
        })
    }

    /// Returns the term of an applied entry. Only the RPCs count, since `Start` may read its term too late.
    fn entry_term(&self, index: i64) -> Option<i64> {
        let sent = self
            .applies
            .command_at(index)
            .and_then(|command| self.replication.places.get(&command));
        sent.map(|entry| entry.term)
    }

    fn raise_floors(&mut self, when: When, index: i64) {
        let Some((&number, term)) = self.replication.terms.last_key_value() else {
            return;
        };
        let holders = term.stored.iter().filter(|(_, stored)| stored.end >= index);
        let mut holders: Vec<(usize, u64)> = holders
            .map(|(&node, stored)| (node, stored.at_us))
            .collect();
        if term.first_own.is_none_or(|first| first > index) || holders.len() < self.names.len() / 2
        {
            return;
        }
        holders.extend(
            self.votes
                .leader_of(number)
                .map(|leader| (leader, when.at_us)),
        );
        for (node, since_us) in holders {
            self.replication.floors[node] = Some(Floor {
                term: number,
                index,
                since_us,
            });
        }
    }

    /// Checks whether the log in a vote request is less up to date than a committed entry that `node` has
    /// stored. If so, returns the term and index at which that log ends, and the entry.
    pub(super) fn behind_floor(&self, node: usize, vote: &Vote) -> Option<Shortfall> {
        let (floor, log_end) = self.replication.floors[node].zip(vote.log_end)?;
        // Allow a difference of one, because some solutions count the last log index from 0.
        let is_behind = (log_end.term, log_end.index + 1) < (floor.term, floor.index);
        (is_behind
            && self.replication.replies.is_binding()
            && vote.term > floor.term
            && self.understands_entries())
        .then_some(Shortfall { log_end, floor })
    }
}
