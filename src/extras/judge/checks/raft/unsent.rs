//! Excuses a change that a kill loses, if the replica has sent nothing since the change.
//!
//! With group commit, a replica saves several changes at once, and holds its messages back until then. No other
//! replica knows of such a change, so Raft is safe without it.

use raftarium_sentence::sentence;

use super::{Change, Checker, When};
use crate::data::failure::{Clue, Seconds};

/// The state of a replica before a change that no message has followed yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Unsent {
    /// The time of the change.
    at_us: u64,
    term: u64,
    snapshot: u64,
    commit_max: u64,
    /// The first index of the log that has changed.
    changed_from: u64,
}

impl Checker {
    /// Records a message of this replica, which it sent after all its reports up to `until_us`.
    pub(crate) fn note_sent(&mut self, node: usize, until_us: u64) {
        let unsent = &mut self.replicas[node].unsent;
        while unsent
            .pop_front_if(|change| change.at_us <= until_us)
            .is_some()
        {}
    }

    /// Allows a replica to lose its current term in a kill, unless it has voted in that term.
    pub(crate) fn excuse_term(&mut self, node: usize) {
        let view = self.view(node);
        self.replicas[node].excused_term = view.vote.is_none().then_some(view.term);
    }

    /// Returns the clue for the last loss that was excused.
    pub(crate) fn excused_loss(&self) -> Option<Clue> {
        self.excused.map(|When { node, at_us }| {
            Clue::Fact(sentence!(
                lost_unsent,
                node = self.names[node],
                at = Seconds(at_us)
            ))
        })
    }

    /// Remembers the state before a change, until the replica sends a message.
    pub(super) fn note_unsent(&mut self, change: &Change) {
        let replica = &mut self.replicas[change.when.node];
        if self.sees_messages && !change.is_back {
            replica.unsent.push_back(Unsent {
                at_us: change.when.at_us,
                term: change.old.term,
                snapshot: change.old_snapshot.index,
                commit_max: replica.commit_max,
                changed_from: change.new.log.as_ref().map_or(u64::MAX, |log| log.from),
            });
        }
    }

    /// Decides which changes a replica that is being restarted may have lost.
    pub(super) fn note_kill(&mut self, node: usize) {
        let replica = &mut self.replicas[node];
        let changes = replica.may_lose.into_iter().chain(replica.unsent.drain(..));
        replica.may_lose = changes.reduce(|first, later| Unsent {
            changed_from: first.changed_from.min(later.changed_from),
            ..first
        });
    }

    /// Rewrites a change after a restart, and the facts about the replica, as if its lost changes had never happened.
    pub(super) fn excuse(&mut self, change: &mut Change, unsent: Unsent) {
        let (node, term, vote) = (change.when.node, change.new.term, change.new.vote);
        let since = unsent.at_us..self.replicas[node].restarted_us;
        let is_unsent = |when: When| when.node == node && since.contains(&when.at_us);
        let mut has_lost = (unsent.term..change.old.term).contains(&term);
        if has_lost {
            change.old.term = term;
        }
        for (key, cast) in &mut self.votes {
            if is_unsent(cast.when)
                && (key.term > term || key.term == term && vote != Some(cast.candidate))
            {
                (cast.is_lost, has_lost) = (true, true);
            }
        }
        change.old_snapshot.index = change.old_snapshot.index.min(unsent.snapshot);
        self.replicas[node].commit_max = unsent.commit_max;
        let lost = change.gone.split_off(&unsent.changed_from);
        if !lost.is_empty() {
            self.committed
                .retain(|index, known| !(lost.contains_key(index) && is_unsent(known.first)));
            self.entries.retain(|id, stored| {
                !(lost.contains_key(&id.index)
                    && is_unsent(stored.first)
                    && stored.holders.len() == 1)
            });
            self.appended.retain(|id| self.entries.contains_key(id));
        }
        if has_lost || !lost.is_empty() {
            self.excused = Some(change.when);
        }
    }
}
