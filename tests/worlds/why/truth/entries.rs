//! Claims about entries, and about the logs of followers.

use raftarium_raft::kv::Logged;
use raftarium_raft::{LogIndex, Payload, Position, ProgressState, ReplicaId};
use raftarium_sim::view::{FollowerState, FollowerView, RoleKind};
use raftarium_sim::why::Question;

use super::{Claim, Facts};

impl Facts<'_> {
    /// Returns the replica whose log the answer is about.
    pub(super) fn holder(&self) -> ReplicaId {
        match self.question {
            Question::Entry { replica, .. } => replica,
            Question::Client { .. } => self.request().asked.expect("it has asked"),
            _ => self.view.leader.expect("a change has a leader"),
        }
    }

    fn entry(&self) -> Position {
        self.said("entry # from term # is")
            .expect("it names the entry")
            .position(0)
    }

    /// Returns the entry for which a leader collects confirmations.
    fn awaited(&self) -> Position {
        let values = self
            .said("for entry #, @ needs")
            .expect("it names the entry");
        let (index, term) = (values.index(0), self.seen(values.replica(1)).term);
        Position { term, index }
    }

    pub(super) fn is_committed(&self, entry: Position) -> bool {
        self.history.committed(self.world, entry.index) == Some(entry.term)
    }

    fn is_counted(&self, leader: ReplicaId, id: ReplicaId, index: LogIndex) -> bool {
        id == leader || self.match_index(leader, id) >= Some(index)
    }

    fn snapshot_covers(&self, id: ReplicaId, index: LogIndex) -> bool {
        index <= self.seen(id).snapshot_index
    }

    /// True if a condition holds for the leader's record of each follower that the sentence is about.
    fn each_follower(&self, leader: ReplicaId, holds: impl Fn(&FollowerView) -> bool) -> bool {
        let mut about = self.listed();
        if about.is_empty() {
            about.push(self.holder());
        }
        let followers = self
            .world
            .replica_detail(leader, 0)
            .expect("it exists")
            .followers;
        about.iter().all(|&id| {
            followers
                .iter()
                .any(|follower| follower.id == id && holds(follower))
        })
    }

    fn unanswered(&self, count: u64) -> bool {
        let leader = self
            .said("as far as @ knows, the logs")
            .expect("it names the leader")
            .replica(0);
        self.each_follower(leader, |follower| {
            matches!(follower.state, FollowerState::Replicate { messages, .. } if u64::from(messages) == count)
        })
    }
}

pub(super) const CLAIMS: &[Claim] = &[
    // The verdict.
    ("entry # from term # is committed", |facts, said| {
        let entry = said.position(0);
        let is_attributed = facts.text.shape.contains("is committed according to");
        facts.has(facts.holder(), entry)
            && facts.is_committed(entry) != is_attributed
            && facts.world.is_committed(facts.holder(), entry.index) != is_attributed
    }),
    ("entry # from term # is not committed", |facts, said| {
        let entry = said.position(0);
        let knows = |id| facts.has(id, entry) && facts.seen(id).last_applied >= entry.index;
        facts.has(facts.holder(), entry)
            && !facts.is_committed(entry)
            && !facts.world.is_committed(facts.holder(), entry.index)
            && !facts.world.scenario().all_replicas().any(knows)
    }),
    (
        "entry # from term # is about to be committed: @",
        |facts, said| {
            let leader = facts.seen(said.replica(2));
            !facts.is_committed(said.position(0))
                && leader.writing
                && leader.commit_index >= said.index(0)
        },
    ),
    (
        "has committed a different entry #, from term #",
        |facts, said| {
            facts.is_committed(said.position(0))
                && said.index(0) == facts.entry().index
                && said.position(0) != facts.entry()
        },
    ),
    ("is committed, but @ does not know", |facts, said| {
        facts.seen(said.replica(0)).commit_index < facts.entry().index
    }),
    ("does not know that. @ has been restarted", |facts, _| {
        facts.history.crashed_ever.contains(&facts.holder())
    }),
    ("entry # repeats the request in entry #", |facts, said| {
        let command = |index| match &facts.log(facts.holder()).get(index)?.payload {
            Payload::Command(bytes) => Some(Logged::decode(bytes).ok()?.command),
            _ => None,
        };
        let first = command(said.index(1));
        said.index(1) < said.index(0) && first.is_some() && first == command(said.index(0))
    }),
    (", and applied to @'s store", |facts, said| {
        facts.seen(said.replica(0)).last_applied >= facts.entry().index
    }),
    (
        "entry # is committed, and is in @'s snapshot, which covers the log up to entry #",
        |facts, said| {
            let newest = facts.world.newest_committed();
            newest.is_some_and(|(newest, _)| said.index(0) <= newest.index)
                && said.index(0) <= said.index(2)
                && facts.seen(said.replica(1)).snapshot_index == said.index(2)
        },
    ),
    ("@'s snapshot covers it", |facts, said| {
        facts.snapshot_covers(said.replica(0), facts.entry().index)
    }),
    ("@'s snapshot covers entry #", |facts, said| {
        facts.snapshot_covers(said.replica(0), said.index(1))
    }),
    ("@ has crashed. the entry is on its disk", |facts, said| {
        facts.has(said.replica(0), facts.entry())
    }),
    (
        "@ has no entry #: its log ends at entry #",
        |facts, said| {
            let last = facts.log(said.replica(0)).last_index();
            last == said.index(2) && (said.index(1) > last || said.number(1) == 0)
        },
    ),
    ("it is not on @'s disk yet", |facts, said| {
        let entry = facts.entry();
        facts
            .world
            .disk_of(said.replica(0))
            .log
            .term_at(entry.index)
            != Some(entry.term)
    }),
    // The leader's count.
    ("@ leads, and marked it as committed at ~", |facts, said| {
        let mut commits = facts.history.commits[&said.replica(0)].range(facts.entry().index..);
        commits
            .next()
            .is_some_and(|(_, &at_us)| said.is_time(1, at_us))
    }),
    ("as far as @ knows, the entry is on @", |facts, said| {
        let all = facts.world.scenario().all_replicas();
        all.filter(|&id| facts.is_counted(said.replica(0), id, facts.entry().index))
            .eq(said.replicas(1))
    }),
    ("as far as @ knows, it is on #", |facts, said| {
        let (leader, index) = (said.replica(0), facts.entry().index);
        let (membership, has_it) = (facts.memory(leader).membership(), |id| {
            facts.is_counted(leader, id, index)
        });
        facts.counts(membership, has_it)
            && (!facts.text.shape.contains("that is a majority") || membership.is_quorum(has_it))
    }),
    ("and a leader may only count copies", |facts, _| {
        facts
            .said("@ leads term #")
            .is_some_and(|said| facts.entry().term < said.term(1))
    }),
    (
        "for entry #, @ needs a confirmation from #",
        |facts, said| {
            let leader = said.replica(1);
            facts.has(leader, facts.awaited())
                && facts.misses(facts.memory(leader).membership(), |id| {
                    facts.is_counted(leader, id, said.index(0))
                })
        },
    ),
    (
        "@ will mark it as committed together with entry #, which is from term #",
        |facts, said| {
            let (leader, own) = (said.replica(0), said.position(1));
            let index = own.index.previous();
            facts.seen(leader).term == own.term
                && facts.has(leader, own)
                && !facts.has(leader, Position { index, ..own })
        },
    ),
    ("@ has no entry from term # yet", |facts, said| {
        facts.seen(said.replica(0)).term == said.term(1)
            && facts.log(said.replica(0)).last().term < said.term(1)
    }),
    ("@ can no longer commit entry #", |facts, said| {
        let leader = facts.memory(said.replica(0));
        let may_confirm = |id| {
            facts.is_counted(leader.id(), id, said.index(1)) || facts.seen(id).term <= leader.term()
        };
        !leader.membership().is_quorum(may_confirm)
    }),
    (
        " in a later term, and will reject @'s entries",
        |facts, said| {
            let gone = facts
                .text
                .first("@ is in a later")
                .or(facts.text.first("@ are in a later"));
            let is_later = |&id: &ReplicaId| facts.seen(id).term > facts.seen(said.replica(0)).term;
            gone.is_some_and(|gone| gone.replicas(0).iter().all(is_later))
        },
    ),
    (
        "@: the entry is on disk, but the confirmation has not reached @",
        |facts, said| {
            let entry = facts.awaited();
            said.replicas(0).iter().all(|&id| {
                facts.world.disk_of(id).log.term_at(entry.index) == Some(entry.term)
                    && !facts.is_counted(said.replica(1), id, entry.index)
            })
        },
    ),
    (
        "@: the entry is only in memory. it counts once it is on disk, and a write takes up to # ms",
        |facts, said| {
            let entry = facts.awaited();
            said.replicas(0).iter().all(|&id| {
                facts.has(id, entry)
                    && facts.world.disk_of(id).log.term_at(entry.index) != Some(entry.term)
                    && facts.write_ms(id) == said.number(1)
            })
        },
    ),
    (
        "as far as @ knows, the logs match up to entry #",
        |facts, said| {
            facts.each_follower(said.replica(0), |follower| {
                follower.match_index == said.index(1)
            })
        },
    ),
    ("no message with newer entries is unanswered", |facts, _| {
        facts.unanswered(0)
    }),
    ("# message with newer entries is", |facts, said| {
        facts.unanswered(said.number(0))
    }),
    ("# messages with newer entries are", |facts, said| {
        facts.unanswered(said.number(0))
    }),
    (
        "@ is looking for the last entry that both logs share, and is trying entry #",
        |facts, said| {
            facts.each_follower(said.replica(0), |follower| {
                matches!(follower.state, FollowerState::Probe { .. })
                    && follower.next_index == said.index(1).next()
            })
        },
    ),
    (
        "@ is sending its snapshot up to entry #, because its log no longer has the entries that are needed: # of # bytes",
        |facts, said| {
            let leader = facts
                .memory(said.replica(0))
                .leadership()
                .expect("it leads");
            facts.each_follower(said.replica(0), |follower| {
                let state = leader.followers.get(follower.id).map(|progress| &progress.state);
                let (sent, total) = (said.number(2), said.number(3));
                follower.state == FollowerState::Snapshot { sent, total }
                    && matches!(state, Some(ProgressState::Snapshot { snapshot, .. }) if snapshot.last.index == said.index(1))
            })
        },
    ),
    // At a follower.
    (
        "the leader, @, has marked entry # as committed",
        |facts, said| facts.seen(said.replica(0)).commit_index >= said.index(1),
    ),
    (
        "the log of the leader, @: there entry # is from term #",
        |facts, said| {
            facts.has(said.replica(0), said.position(1))
                && !facts.has(said.replica(0), facts.entry())
        },
    ),
    ("it is not in the log of the leader, @", |facts, said| {
        facts.log(said.replica(0)).last_index() < facts.entry().index
    }),
    ("@ has the same entry", |facts, said| {
        facts.has(said.replica(0), facts.entry())
    }),
    (
        "@ has a different entry there, from term #: @ will delete",
        |facts, said| {
            let (term, index) = (said.term(1), facts.entry().index);
            facts.has(said.replica(0), Position { term, index })
                && term != facts.entry().term
                && facts.seen(said.replica(0)).term >= facts.seen(said.replica(2)).term
        },
    ),
    ("@ has no entry there", |facts, said| {
        facts.log(said.replica(0)).last_index() < facts.entry().index
    }),
    ("@, which is no longer the leader", |facts, said| {
        facts.seen(said.replica(0)).role != RoleKind::Leader
    }),
    (
        "@ must hear from a leader of term # or later",
        |facts, said| facts.seen(said.replica(0)).term == said.term(1),
    ),
    // Changes of the membership.
    (
        "the new configuration, entry #, is already in use. the change continues once @ knows",
        |facts, said| {
            let leader = facts.seen(said.replica(1));
            leader.membership.index == said.index(0) && leader.commit_index < said.index(0)
        },
    ),
    (
        "the joint configuration of entry # is committed",
        |facts, said| {
            let leader = facts.seen(facts.holder());
            leader.membership.index == said.index(0)
                && !leader.membership.outgoing.is_empty()
                && leader.commit_index >= said.index(0)
        },
    ),
    (
        "the leader, @, has no membership change under way",
        |facts, said| {
            let leader = facts.seen(said.replica(0));
            leader.membership.outgoing.is_empty() && leader.membership.index <= leader.commit_index
        },
    ),
    ("the change waits for @ to catch up", |facts, said| {
        let learners = &facts.seen(facts.holder()).membership.learners;
        said.replicas(0).iter().all(|id| learners.contains(id))
    }),
    ("the commit index of @ is #", |facts, said| {
        facts.seen(said.replica(0)).commit_index == said.index(1)
    }),
    ("an entry from its own term #", |facts, said| {
        facts.seen(facts.subject()).term >= said.term(0)
    }),
];
