//! Terms, votes, the commit index and the applied index never go back (§5.1, §5.2, Figure 2).
//!
//! The term and vote in memory are compared with their earlier values since the last restart. The term and
//! vote on disk are compared with their earlier values across all restarts. The commit index and the store
//! are volatile: after a restart they begin again from the snapshot.

use litemap::LiteMap;
use raftarium_raft::{Durable, LogIndex, Replica, ReplicaId, Term};

use super::by_replica::ByReplica;
use crate::property::violation::{Ratchet, Violation};

#[derive(Clone, Debug, Default)]
pub(super) struct NeverBack {
    of: ByReplica<Seen>,
}

/// A replica's state when the checker last observed it.
#[derive(Clone, Debug, Default)]
struct Seen {
    memory: Ballot,
    disk: Ballot,
    commit: LogIndex,
    applied: LogIndex,
    matched: MatchIndexes,
}

/// A leader's `matchIndex` for each follower, in one term and under one configuration.
#[derive(Clone, Debug, Default)]
struct MatchIndexes {
    term: Term,
    membership_index: LogIndex,
    by_follower: LiteMap<ReplicaId, LogIndex>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Ballot {
    term: Term,
    voted_for: Option<ReplicaId>,
}

impl NeverBack {
    /// Checks that a starting replica's term is not lower than the one that it last persisted, and that in
    /// the same term it still has its persisted vote. Its store has applied the log up to `applied`.
    pub(super) fn on_start(
        &mut self,
        replica: &Replica,
        applied: LogIndex,
    ) -> Result<(), Violation> {
        let id = replica.id();
        let seen = self.of.get_mut(id);
        let now = Ballot::of(replica);
        let before = std::mem::take(seen);
        (seen.memory, seen.disk) = (now, now);
        (seen.commit, seen.applied) = (replica.commit_index(), applied);
        before.disk.rises_to(now, id, Ratchet::DurableTerm)
    }

    /// Records that a crashed replica's disk may have lost its vote, and now holds `term`.
    pub(super) fn on_loss(&mut self, replica: ReplicaId, term: Term) {
        let disk = &mut self.of.get_mut(replica).disk;
        (disk.term, disk.voted_for) = (disk.term.min(term), None);
    }

    /// Checks that a step has not lowered the replica's term or commit index, or changed its vote within a
    /// term.
    pub(super) fn on_step(&mut self, replica: &Replica) -> Result<(), Violation> {
        let id = replica.id();
        let seen = self.of.get_mut(id);
        let now = Ballot::of(replica);
        let before = std::mem::replace(&mut seen.memory, now);
        before.rises_to(now, id, Ratchet::Term)?;
        let commit = replica.commit_index();
        let before = std::mem::replace(&mut seen.commit, commit);
        rises(id, Ratchet::Commit, before.0, commit.0)
    }

    /// Checks that a leader's `matchIndex` for `from` has not decreased after a message from that follower.
    /// Only such messages and membership changes affect `matchIndex`: a replica that is removed and added
    /// again starts from zero.
    pub(super) fn on_heard(&mut self, replica: &Replica, from: ReplicaId) -> Result<(), Violation> {
        let Some(progress) = replica.leadership().and_then(|it| it.followers.get(from)) else {
            return Ok(());
        };
        let matched = &mut self.of.get_mut(replica.id()).matched;
        let (term, membership_index) = (replica.term(), replica.membership_index());
        if (matched.term, matched.membership_index) != (term, membership_index) {
            *matched = MatchIndexes {
                term,
                membership_index,
                by_follower: LiteMap::new(),
            };
        }
        let now = progress.match_index;
        let before = matched.by_follower.insert(from, now).unwrap_or_default();
        rises(replica.id(), Ratchet::Match, before.0, now.0)
    }

    /// Checks that a completed write of `replica` has not lowered the term on its `disk`, or changed or
    /// removed the vote there within a term.
    pub(super) fn on_write(&mut self, replica: ReplicaId, disk: &Durable) -> Result<(), Violation> {
        let seen = self.of.get_mut(replica);
        let now = Ballot {
            term: disk.term,
            voted_for: disk.voted_for,
        };
        let before = std::mem::replace(&mut seen.disk, now);
        before.rises_to(now, replica, Ratchet::DurableTerm)
    }

    /// Checks that the applied index of `replica`, which is now `index`, has not decreased.
    pub(super) fn on_apply(
        &mut self,
        replica: ReplicaId,
        index: LogIndex,
    ) -> Result<(), Violation> {
        let seen = self.of.get_mut(replica);
        let before = std::mem::replace(&mut seen.applied, index);
        rises(replica, Ratchet::Applied, before.0, index.0)
    }
}

impl Ballot {
    fn of(replica: &Replica) -> Self {
        Self {
            term: replica.term(),
            voted_for: replica.voted_for(),
        }
    }

    fn rises_to(self, now: Self, replica: ReplicaId, what: Ratchet) -> Result<(), Violation> {
        rises(replica, what, self.term.0, now.term.0)?;
        match self.voted_for {
            Some(first) if self.term == now.term && now.voted_for != Some(first) => {
                Err(Violation::OneVoteATerm {
                    replica,
                    term: now.term,
                    first,
                    second: now.voted_for,
                })
            }
            _ => Ok(()),
        }
    }
}

fn rises(replica: ReplicaId, what: Ratchet, from: u64, to: u64) -> Result<(), Violation> {
    if to >= from {
        return Ok(());
    }
    Err(Violation::NeverBack {
        replica,
        what,
        from,
        to,
    })
}

#[cfg(test)]
mod tests {
    use super::super::evidence::{R1, R2, R3, log, replica, snapshot};
    use super::*;

    fn ballot(term: u64, voted_for: Option<ReplicaId>) -> Durable {
        Durable {
            term: Term(term),
            voted_for,
            ..Durable::default()
        }
    }

    /// Returns R1 with this term and vote.
    fn at(term: u64, voted_for: Option<ReplicaId>) -> Replica {
        replica(R1, ballot(term, voted_for))
    }

    /// Returns a checker that has seen R1 start in term 5 with a vote for R2.
    fn checker() -> NeverBack {
        let mut checker = NeverBack::default();
        let verdict = checker.on_start(&at(5, Some(R2)), LogIndex(0));
        assert_eq!(verdict, Ok(()));
        checker
    }

    fn fell(what: Ratchet, from: u64, to: u64) -> Result<(), Violation> {
        Err(Violation::NeverBack {
            replica: R1,
            what,
            from,
            to,
        })
    }

    fn voted(second: Option<ReplicaId>) -> Result<(), Violation> {
        Err(Violation::OneVoteATerm {
            replica: R1,
            term: Term(5),
            first: R2,
            second,
        })
    }

    #[test]
    fn a_higher_term_and_the_same_vote_are_innocent() {
        for (term, vote) in [(5, Some(R2)), (6, None), (9, Some(R3))] {
            let (replica, disk) = (at(term, vote), ballot(term, vote));
            assert_eq!(checker().on_step(&replica), Ok(()));
            assert_eq!(checker().on_write(R1, &disk), Ok(()));
            assert_eq!(checker().on_start(&replica, LogIndex(0)), Ok(()));
        }
        let mut checker = NeverBack::default();
        assert_eq!(checker.on_step(&at(5, None)), Ok(()));
        assert_eq!(checker.on_step(&at(5, Some(R3))), Ok(()));
    }

    #[test]
    fn a_lower_term_is_convicted() {
        let (replica, disk) = (at(4, None), ballot(4, None));
        assert_eq!(checker().on_step(&replica), fell(Ratchet::Term, 5, 4));
        let durable = fell(Ratchet::DurableTerm, 5, 4);
        assert_eq!(checker().on_write(R1, &disk), durable);
        assert_eq!(checker().on_start(&replica, LogIndex(0)), durable);
    }

    #[test]
    fn another_vote_in_the_term_is_convicted_and_so_is_one_forgotten() {
        for second in [Some(R3), None] {
            let (replica, disk) = (at(5, second), ballot(5, second));
            assert_eq!(checker().on_step(&replica), voted(second));
            assert_eq!(checker().on_write(R1, &disk), voted(second));
            assert_eq!(checker().on_start(&replica, LogIndex(0)), voted(second));
        }
    }

    /// A crash may undo a vote that was never persisted.
    #[test]
    fn a_vote_that_was_never_persisted_is_not_binding() {
        let mut checker = checker();
        assert_eq!(checker.on_step(&at(6, Some(R1))), Ok(()));
        assert_eq!(checker.on_start(&at(5, Some(R2)), LogIndex(0)), Ok(()));
        assert_eq!(checker.on_step(&at(6, Some(R3))), Ok(()));
    }

    #[test]
    fn commit_and_applied_fall_with_a_life_and_not_within_one() {
        let committed = |index| {
            let log = log(&vec![1; index]);
            let index = index as u64;
            let durable = Durable {
                term: Term(1),
                snapshot: Some(snapshot(index, 1)),
                log,
                ..Durable::default()
            };
            replica(R1, durable)
        };
        let (three, two) = (committed(3), committed(2));
        let mut checker = NeverBack::default();
        assert_eq!(checker.on_start(&three, LogIndex(3)), Ok(()));
        assert_eq!(checker.on_step(&three), Ok(()));
        assert_eq!(checker.on_apply(R1, LogIndex(4)), Ok(()));
        let mut within = checker.clone();
        assert_eq!(within.on_step(&two), fell(Ratchet::Commit, 3, 2));
        let applied = within.on_apply(R1, LogIndex(3));
        assert_eq!(applied, fell(Ratchet::Applied, 4, 3));
        assert_eq!(checker.on_start(&two, LogIndex(2)), Ok(()));
        assert_eq!(checker.on_step(&two), Ok(()));
        assert_eq!(checker.on_apply(R1, LogIndex(3)), Ok(()));
    }
}
