//! Leader election (§5.2) with the election restriction (§5.4.1), pre-vote (thesis §9.6), and ignoring vote
//! requests while a leader is alive (thesis §4.2.3).

use super::decisions::{Decision, ElectionDecision, VoteDecision};
use super::effects::Effects;
use super::flaws;
use super::leader::Leader;
use super::replica::Replica;
use super::role::Role;
use super::rules::{self, Candidacy, VoteRequest, Voter};
use super::types::ids::{Position, ReplicaId, Term};
use super::types::message::{Body, VotePurpose};
use crate::flaw::Flaw;

impl Replica {
    /// Decides whether to start an election, given that a lease promise binds the replica for `promised` more
    /// ticks.
    pub(super) fn decide_election(&self, promised: u32) -> ElectionDecision {
        let core = &self.core;
        rules::decide_election(&Candidacy {
            leading: matches!(self.role, Role::Leader(_)),
            votes: core.may_campaign(),
            pre_vote: core.settings().pre_vote,
            log_full: core.durable.log.is_full(),
            elapsed: core.elapsed,
            timeout: core.timeout,
            promised,
            term: core.durable.term,
        })
    }

    /// Starts an election, or a pre-vote if that is on, once the timer has run out. Starts neither while a
    /// lease promise binds the replica for `promised` more ticks.
    pub(super) fn campaign_if_due(&mut self, promised: u32, effects: &mut Effects) {
        let decision = self.decide_election(promised);
        match decision {
            ElectionDecision::Waiting { .. } => return,
            // This decision was already recorded once, when the timer ran out.
            ElectionDecision::Promised { .. } if self.core.elapsed > self.core.timeout => return,
            _ => {}
        }
        effects.decisions.push(Decision::Election { decision });
        match decision {
            ElectionDecision::Start { term } => self.start_election(term, false, effects),
            ElectionDecision::StartPreVote { .. } => self.start_pre_vote(effects),
            // The replica can't start an election, but it forgets its leader, which may be down. That lets it
            // vote for others, who may need its vote under a configuration that it has not heard of.
            ElectionDecision::TermExhausted
            | ElectionDecision::LogFull
            | ElectionDecision::NotAVoter => {
                self.follow(None, effects);
                self.core.reset_election_timer();
            }
            ElectionDecision::Leading
            | ElectionDecision::Promised { .. }
            | ElectionDecision::Waiting { .. } => {}
        }
    }

    /// Starts a pre-vote, which asks whether this replica could win the next term. Its own term and vote are
    /// unchanged, so it disturbs no other replica (thesis §9.6).
    fn start_pre_vote(&mut self, effects: &mut Effects) {
        self.role.become_pre_candidate(&mut self.core);
        self.canvass(effects);
    }

    /// Starts an election in `term`: the replica votes for itself and asks all other voters (§5.2).
    fn start_election(&mut self, term: Term, transfer: bool, effects: &mut Effects) {
        // Persist the replica's own vote like any other. Otherwise a restart would free it for a rival in the
        // same term.
        self.core.write_vote(term, Some(self.core.id()), effects);
        self.role.become_candidate(&mut self.core, transfer);
        self.canvass(effects);
    }

    /// Requests votes, and requests missing entries from peers known to have a newer log.
    fn canvass(&mut self, effects: &mut Effects) {
        self.role.request_votes(&self.core, effects);
        self.ahead.fetch_from_all(&mut self.core, effects);
        // In a cluster with a single voter, the replica has already won by its own vote.
        self.count_votes(effects);
    }

    /// Returns true if the replica ignores a vote request. It does so while a lease promise binds it and,
    /// with `check_quorum` or `pre_vote`, if it leads or has recently heard from a leader. A candidate in the
    /// replica's own term is then sent a denial. A higher term is not adopted, so that a replica that can't
    /// be elected does not depose a working leader.
    ///
    /// While a leader is alive, a removed replica is ignored whatever the settings (§6). A candidate counts
    /// as removed if it has no vote in this replica's configuration, and its log is too old to hold a later
    /// configuration.
    pub(super) fn keeps_to_leader(
        &self,
        candidate: ReplicaId,
        term: Term,
        last_log: Position,
        purpose: VotePurpose,
        effects: &mut Effects,
    ) -> bool {
        let core = &self.core;
        // Two kinds of requests are never ignored. A request from an older term gets an ordinary denial. A
        // request for a leadership transfer is exempt, because the leader itself has released all replicas
        // from their promises.
        if term < core.durable.term || purpose == VotePurpose::Transfer {
            return false;
        }
        // Check whether this replica ignores elections while a leader is alive, and whether it has heard from
        // one recently.
        let settings = core.settings();
        let outsider = !core.membership().votes(candidate) && last_log < core.durable.log.last();
        let keeps = match &self.role {
            // With `check_quorum`, a leader can always ignore the request, because it steps down by itself
            // when it loses its quorum.
            Role::Leader(_) if settings.check_quorum => true,
            Role::Leader(leader) => {
                settings.pre_vote && leader.heard_quorum_within(settings.election_timeout_ticks_min)
            }
            _ => settings.keeps_to_leader(),
        } || (outsider && !core.breaks(Flaw::HeedsRemoved)); // flaw
        let keeps_for = settings.election_timeout_ticks_min;
        let alive = self.leader().is_some() && core.elapsed < keeps_for;
        if outsider && alive && !keeps {
            effects.note_flaw(Flaw::HeedsRemoved); // flaw
        }
        let decision = if keeps && alive {
            VoteDecision::LeaderAlive {
                leader: self.leader(),
                elapsed: core.elapsed,
                keeps_for,
                unchecked: settings.pre_vote
                    && !settings.check_quorum
                    && !matches!(self.role, Role::Leader(_)),
            }
        } else if core.promised > 0 {
            let ticks_left = core.promised;
            VoteDecision::Promised { ticks_left }
        } else {
            return false;
        };
        effects.decisions.push(Decision::Vote {
            candidate,
            term,
            purpose,
            decision,
        });
        // A candidate of a later term gets no answer, because answering would require adopting that term.
        if term == core.durable.term {
            let denial = Body::Vote {
                granted: false,
                pre_vote: purpose == VotePurpose::PreVote,
                // Don't invite the candidate to catch up, even if it is behind: the leader will bring it up
                // to date.
                behind: false,
            };
            core.send(candidate, denial, effects);
        }
        true
    }

    /// Handles a candidate's vote request. A replica votes even if it is not a voter in its own
    /// configuration, because the candidate's configuration may be newer (§6).
    pub(super) fn on_request_vote(
        &mut self,
        candidate: ReplicaId,
        term: Term,
        last_log: Position,
        purpose: VotePurpose,
        effects: &mut Effects,
    ) {
        let core = &mut self.core;
        let voter = Voter {
            term: core.durable.term,
            voted_for: core.durable.voted_for,
            last_log: core.durable.log.last(),
        };
        let request = VoteRequest {
            candidate,
            term,
            last_log,
            purpose,
        };
        let decision = rules::decide_vote(&voter, &request);
        let decision = flaws::vote(core, &voter, &request, decision);
        effects.decisions.push(Decision::Vote {
            candidate,
            term,
            purpose,
            decision,
        });

        let granted = decision == VoteDecision::Granted;
        let pre_vote = purpose == VotePurpose::PreVote;
        // Persist the vote before the answer is sent, or a restart would allow a second vote in this term. A
        // pre-vote is not binding, so it is not persisted. Only a granted vote resets the election timer:
        // otherwise a candidate that can't win could keep the others from ever starting an election.
        if granted && !pre_vote {
            if core.durable.voted_for.is_none() {
                core.write_vote(core.durable.term, Some(candidate), effects);
            }
            core.reset_election_timer();
        }
        // Tell the candidate if its log is behind, so that it can catch up from this replica if it finds no
        // leader.
        let vote = Body::Vote {
            granted,
            pre_vote,
            behind: last_log < core.durable.log.last(),
        };
        core.send(candidate, vote, effects);
        flaws::after_vote(core, &voter, &request, effects);
    }

    /// Handles an answer to a vote request of the current term.
    pub(super) fn on_vote(
        &mut self,
        from: ReplicaId,
        granted: bool,
        pre_vote: bool,
        effects: &mut Effects,
    ) {
        match &mut self.role {
            Role::PreCandidate(candidate) if pre_vote => candidate.note_vote(from, granted),
            Role::Candidate(candidate) if !pre_vote => candidate.note_vote(from, granted),
            // A late pre-vote must not count as a vote: the voter has promised nothing by it.
            _ => return,
        }
        self.count_votes(effects);
    }

    /// Counts the votes. With a quorum, a pre-candidate starts the real election, and a candidate becomes the
    /// leader.
    fn count_votes(&mut self, effects: &mut Effects) {
        let log_full = self.core.durable.log.is_full();
        let next = self.core.durable.term.next();
        match &self.role {
            Role::PreCandidate(it) | Role::Candidate(it) if !it.has_won(&self.core) => {}
            // Fetched entries have filled the log, so as a leader the replica could not append its first
            // entry.
            Role::PreCandidate(_) | Role::Candidate(_) if log_full => self.follow(None, effects),
            Role::PreCandidate(_) => {
                if let Some(term) = next {
                    self.start_election(term, false, effects);
                }
            }
            Role::Candidate(winner) => {
                flaws::blame_election(&self.core, winner, effects);
                self.role.become_leader(&mut self.core);
                self.as_leader(effects, Leader::take_office);
            }
            Role::Follower(_) | Role::Leader(_) => {}
        }
    }

    /// Handles the leader's request to start an election at once (thesis §3.10). Ignores the request unless
    /// this replica is a follower with a vote and with room in its log.
    pub(super) fn on_timeout_now(&mut self, from: ReplicaId, effects: &mut Effects) {
        let core = &self.core;
        let follows = match &self.role {
            Role::Follower(follower) => follower.leader.is_none_or(|leader| leader == from),
            _ => false,
        };
        let can_lead = core.membership().votes(core.id()) && !core.durable.log.is_full();
        if !follows || !can_lead {
            return;
        }
        if let Some(term) = core.durable.term.next() {
            // Skip the pre-vote, because the leader itself asked for this election (thesis §9.6).
            self.start_election(term, true, effects);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::{Config, Durable, Input, Membership, Settings};
    use crate::rng::Pcg32;

    #[test]
    fn the_election_timer_counts_ticks_up_to_a_timeout_within_its_bounds() {
        let both: Vec<ReplicaId> = [1, 2].map(ReplicaId).into();
        for seed in 0..20 {
            let config = Config {
                id: both[0],
                membership: Membership::of_voters(both.clone()),
                peers: both.clone(),
                settings: Settings::default(),
            };
            let rng = Pcg32::new(seed, 1);
            let mut replica = Replica::new(config, Durable::default(), rng).expect("good");
            let (elapsed, timeout) = replica.timer();
            assert_eq!(elapsed, 0);
            assert!((15..=30).contains(&timeout), "{timeout}");
            for ticks in 1..timeout {
                assert!(replica.step(Input::Tick).messages.is_empty());
                assert_eq!(replica.timer(), (ticks, timeout));
            }
            assert_eq!(replica.step(Input::Tick).messages.len(), 1);
            assert_eq!(replica.timer().0, 0);
        }
    }
}
