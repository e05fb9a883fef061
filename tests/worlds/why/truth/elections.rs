//! Claims about roles, timers and votes.

use raftarium_raft::{Input, Position, Replica, ReplicaId};
use raftarium_sim::view::{RoleKind, Status};
use raftarium_sim::why::Question;

use super::history::{Ballot, ballot_in};
use super::{Claim, Facts};

impl Facts<'_> {
    /// Returns the replica that the question is about, or else the first one that the answer names.
    pub(super) fn subject(&self) -> ReplicaId {
        match self.question {
            Question::Replica { replica }
            | Question::Vote { replica }
            | Question::Read { replica } => replica,
            _ => self.texts[0]
                .first("@")
                .expect("it names a replica")
                .replica(0),
        }
    }

    fn runs(&self, id: ReplicaId) -> bool {
        self.seen(id).status == Status::Running
    }

    fn ticks_left(&self) -> u64 {
        let (elapsed, timeout) = self.memory(self.subject()).timer();
        timeout.saturating_sub(elapsed).into()
    }

    fn counts_votes(&self, id: ReplicaId) -> bool {
        self.counts(self.memory(id).membership(), |voter| {
            self.seen(id).votes.contains(&voter)
        })
    }

    fn misses_votes(&self) -> bool {
        let id = self.subject();
        self.misses(self.memory(id).membership(), |voter| {
            self.seen(id).votes.contains(&voter)
        })
    }

    fn running(&self) -> impl Iterator<Item = &Replica> {
        self.world
            .scenario()
            .all_replicas()
            .filter_map(|id| self.world.running_replica(id))
    }

    /// True if a condition holds for each request for a vote that the sentence is about.
    fn each_ballot(&self, holds: impl Fn(&Ballot) -> bool) -> bool {
        let ballots = match self.question {
            Question::Vote { replica } => Vec::from_iter(
                self.history
                    .ballots
                    .get(&replica)
                    .map(|(_, ballot)| ballot.clone()),
            ),
            Question::Message { message } => Vec::from_iter(ballot_in(self.world, message)),
            _ => {
                let candidate = self.memory(self.subject());
                let ballot = |voter| Ballot {
                    voter: self.memory(voter).clone(),
                    candidate: candidate.id(),
                    term: candidate.term(),
                    last_log: candidate.log().last(),
                };
                self.listed().into_iter().map(ballot).collect()
            }
        };
        ballots.iter().all(holds)
    }
}

impl Ballot {
    fn is_up_to_date(&self) -> bool {
        let own = self.voter.log().last();
        (self.last_log.term, self.last_log.index) >= (own.term, own.index)
    }

    /// Returns the vote that the voter has cast in the term of the request.
    fn cast(&self) -> Option<ReplicaId> {
        self.voter
            .voted_for()
            .filter(|_| self.voter.term() == self.term)
    }

    fn loyal_ticks(&self) -> u64 {
        self.voter
            .config()
            .settings
            .election_timeout_ticks_min
            .into()
    }

    fn elapsed(&self) -> u64 {
        self.voter.timer().0.into()
    }
}

pub(super) const CLAIMS: &[Claim] = &[
    // Roles.
    ("@ leads term #", |facts, said| {
        let leader = facts.seen(said.replica(0));
        (leader.role, leader.term) == (RoleKind::Leader, said.term(1))
    }),
    ("there is no leader", |facts, _| {
        facts
            .view
            .replicas
            .iter()
            .all(|replica| replica.role != RoleKind::Leader)
    }),
    ("no leader is running", |facts, _| {
        facts
            .running()
            .all(|replica| replica.leadership().is_none())
    }),
    ("no new election can succeed with only #", |facts, _| {
        let runs = |id| facts.runs(id);
        let can_win = |replica: &Replica| {
            replica.membership().votes(replica.id()) && replica.membership().is_quorum(runs)
        };
        !facts.running().any(can_win)
            && facts
                .running()
                .any(|replica| facts.counts(replica.membership(), runs))
    }),
    ("an election needs #", |facts, _| {
        facts
            .running()
            .any(|replica| facts.misses(replica.membership(), |id| facts.runs(id)))
    }),
    ("it can't exchange messages with a majority", |facts, _| {
        let id = facts.subject();
        !facts
            .memory(id)
            .membership()
            .is_quorum(|other| facts.world.can_talk(id, other))
    }),
    (
        "@ is a candidate in term #: it has votes from #",
        |facts, said| {
            let candidate = facts.seen(said.replica(0));
            (candidate.role, candidate.term) == (RoleKind::Candidate, said.term(1))
                && facts.counts_votes(candidate.id)
        },
    ),
    (
        "@ asks whether it could win term #: it has a yes from #",
        |facts, said| {
            let candidate = facts.seen(said.replica(0));
            (candidate.role, candidate.term.0 + 1) == (RoleKind::PreCandidate, said.number(1))
                && facts.counts_votes(candidate.id)
        },
    ),
    ("to win, it needs #", |facts, _| facts.misses_votes()),
    ("to start the election, it needs #", |facts, _| {
        facts.misses_votes()
    }),
    ("@ was removed from the membership", |facts, said| {
        let leader = facts.view.leader.expect("a leader knows it");
        !facts.memory(leader).membership().contains(said.replica(0))
    }),
    ("@'s vote requests reach @", |facts, said| {
        let candidate = facts.seen(said.replica(0));
        let links = facts.view.cuts.iter().chain(&facts.view.clogs);
        let is_reached = |&voter: &ReplicaId| {
            let mut links = links.clone();
            facts.runs(voter) && !links.any(|link| (link.from, link.to) == (candidate.id, voter))
        };
        candidate.role == RoleKind::Candidate && said.replicas(1).iter().all(is_reached)
    }),
    ("@ have voted for @, which keeps asking", |facts, said| {
        let candidate = facts.seen(said.replica(1));
        said.replicas(0).into_iter().all(|voter| {
            facts.seen(voter).voted_for == Some(candidate.id) && !candidate.votes.contains(&voter)
        })
    }),
    // Timers.
    ("its election timer has run # of # tick", |facts, said| {
        let id = facts
            .text
            .first("@")
            .expect("it names the replica")
            .replica(0);
        let (elapsed, timeout) = facts.memory(id).timer();
        (u64::from(elapsed), u64::from(timeout)) == (said.number(0), said.number(1))
    }),
    ("if nothing changes for # tick", |facts, said| {
        facts.ticks_left() == said.number(0)
    }),
    ("hears from no leader for another # tick", |facts, said| {
        facts.ticks_left() == said.number(0)
    }),
    ("will start one after another # tick", |facts, said| {
        // A follower sends nothing on a tick, until it asks for votes.
        let mut follower = facts.memory(facts.subject()).clone();
        let first_request =
            (1..=said.number(0)).find(|_| !follower.step(Input::Tick).messages.is_empty());
        first_request == Some(said.number(0))
    }),
    (", until ~, and grants no vote", |facts, said| {
        facts
            .seen(facts.subject())
            .timer
            .is_some_and(|timer| said.is_time(0, timer.due_us))
    }),
    ("@'s clock runs # % too", |facts, said| {
        let ppm = facts.seen(said.replica(0)).clock_rate_ppm;
        u64::from(ppm.abs_diff(1_000_000) / 10_000) == said.number(1)
            && facts.text.shape.contains("too fast") == (ppm > 1_000_000)
    }),
    // Votes.
    ("in term #, @ voted for itself", |facts, said| {
        let voter = facts.seen(said.replica(1));
        (voter.term, voter.voted_for) == (said.term(0), Some(voter.id))
    }),
    ("in term #, @ voted for @", |facts, said| {
        let voter = facts.seen(said.replica(1));
        (voter.term, voter.voted_for) == (said.term(0), Some(said.replica(2)))
    }),
    ("@ has no vote on record in term #", |facts, said| {
        let voter = facts.seen(said.replica(0));
        (voter.term, voter.voted_for) == (said.term(1), None)
    }),
    ("no vote request has reached @", |facts, said| {
        !facts.history.ballots.contains_key(&said.replica(0))
    }),
    ("at ~, @ voted for @ in term #", |facts, said| {
        facts.was_asked(said) && facts.each_ballot(|ballot| ballot.term == said.term(3))
    }),
    ("at ~, @ refused to vote for @ in term #", |facts, said| {
        facts.was_asked(said) && facts.each_ballot(|ballot| ballot.term == said.term(3))
    }),
    ("at ~, @ told @ that it would", |facts, said| {
        facts.was_asked(said)
    }),
    ("log is at least as up to date", |facts, _| {
        facts.each_ballot(Ballot::is_up_to_date)
    }),
    ("had no other vote on record", |facts, _| {
        facts.each_ballot(|ballot| ballot.cast().is_none_or(|vote| vote == ballot.candidate))
    }),
    ("a request that arrived now would be granted", |facts, _| {
        facts.each_ballot(|ballot| ballot.is_up_to_date() && ballot.voter.term() <= ballot.term)
    }),
    (
        "the vote is granted, but has not reached @",
        |facts, said| {
            facts.each_ballot(|ballot| {
                ballot.cast() == Some(said.replica(0))
                    && !facts
                        .seen(said.replica(0))
                        .votes
                        .contains(&ballot.voter.id())
            })
        },
    ),
    ("it was already in term #", |facts, said| {
        facts
            .each_ballot(|ballot| ballot.voter.term() == said.term(0) && ballot.term < said.term(0))
    }),
    ("start an election in term # or later", |facts, said| {
        facts.each_ballot(|ballot| ballot.voter.term() == said.term(0))
    }),
    ("candidates vote for themselves", |facts, _| {
        facts.each_ballot(|ballot| ballot.cast() == Some(ballot.voter.id()))
    }),
    ("its vote in that term went to @", |facts, said| {
        facts.each_ballot(|ballot| ballot.cast() == Some(said.replica(0)))
    }),
    ("the candidate's log is behind", |facts, _| {
        facts.each_ballot(|ballot| !ballot.is_up_to_date())
    }),
    ("behind: it is empty", |facts, _| {
        facts.each_ballot(|ballot| ballot.last_log == Position::default())
    }),
    ("behind: it ends at entry # from term #", |facts, said| {
        facts.each_ballot(|ballot| ballot.last_log == said.position(0))
    }),
    (
        "the voter's log ends at entry # from term #",
        |facts, said| facts.each_ballot(|ballot| ballot.voter.log().last() == said.position(0)),
    ),
    (
        "log would have to reach entry # from term #",
        |facts, said| facts.each_ballot(|ballot| ballot.voter.log().last() == said.position(0)),
    ),
    ("it was the leader itself", |facts, _| {
        facts.each_ballot(|ballot| ballot.voter.leadership().is_some())
    }),
    ("it had heard from @ just before", |facts, said| {
        facts.each_ballot(|ballot| {
            (ballot.voter.leader(), ballot.elapsed()) == (Some(said.replica(0)), 0)
        })
    }),
    ("it had heard from @ # tick", |facts, said| {
        facts.each_ballot(|ballot| {
            (ballot.voter.leader(), ballot.elapsed()) == (Some(said.replica(0)), said.number(1))
        })
    }),
    ("refuses such requests for # tick", |facts, said| {
        facts.each_ballot(|ballot| ballot.loyal_ticks() == said.number(0))
    }),
    ("hear nothing from @ for # more tick", |facts, said| {
        facts.each_ballot(|ballot| ballot.loyal_ticks() - ballot.elapsed() == said.number(1))
    }),
    // A replica does not show its promise, so these only check that some promise is left.
    ("vote for no other replica for # tick", |_, said| {
        said.number(0) > 0
    }),
    ("# more tick", |_, said| said.number(0) > 0),
];

impl Facts<'_> {
    /// True if the time, the voter and the candidate are those of the last request that the voter handled.
    fn was_asked(&self, said: super::Values<'_>) -> bool {
        let last = self.history.ballots.get(&said.replica(1));
        last.is_none_or(|(at_us, ballot)| {
            said.is_time(0, *at_us) && ballot.candidate == said.replica(2)
        })
    }
}
