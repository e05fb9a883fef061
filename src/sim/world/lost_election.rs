//! Finds out whether a candidate of a run by hand can still win. No clock runs there, so a candidate never asks again,
//! and only the waiting messages can bring it votes.

use std::collections::BTreeSet;

use raftarium_raft::rules::{VoteRequest, Voter};
use raftarium_raft::{Replica, ReplicaId, Role, VoteDecision, VotePurpose};

use super::World;
use crate::server::Server;
use crate::view::moves::LostElection;
use crate::view::{Endpoint, MessageKind, RoleKind};

impl World {
    /// Returns the election of a run by hand, if it has candidates and none of them can win. A broken rule may change
    /// the count, so nothing is claimed then.
    #[doc(hidden)]
    pub fn lost_election(&self) -> Option<LostElection> {
        let candidates: Vec<&Replica> = (self.servers.iter())
            .filter(|server| server.role() == RoleKind::Candidate)
            .filter_map(|server| Some(&server.volatile()?.replica))
            .collect();
        let newest = candidates.iter().max_by_key(|replica| replica.term())?;
        let term = newest.term();
        let leader = self.leaders().max_by_key(|leader| leader.term);
        if !self.scenario.by_hand
            || candidates.iter().any(|it| it.flaws().any_ever())
            || leader.as_ref().is_some_and(|leader| leader.term > term)
        {
            return None;
        }
        let is_up = |id| self.server(id).volatile().is_some();
        let mut deciders = BTreeSet::new();
        for candidate in &candidates {
            let membership = candidate.membership();
            let has = |voter| self.has_vote_coming(candidate, voter);
            let may_get = |voter| has(voter) || self.may_still_vote(candidate, voter);
            if membership.is_quorum(|voter| has(voter) || (is_up(voter) && may_get(voter))) {
                return None;
            }
            if membership.is_quorum(may_get) {
                let voters = membership.all_voters();
                deciders.extend(voters.filter(|&id| !is_up(id) && !has(id) && may_get(id)));
            }
        }
        let rivals = candidates.iter().filter(|replica| replica.term() == term);
        Some(LostElection {
            term,
            candidates: rivals.map(|replica| replica.id()).collect(),
            leader: leader.filter(|it| it.term == term).map(|it| it.id),
            deciders: deciders.into_iter().collect(),
            lacks_voters: !newest.membership().is_quorum(is_up),
        })
    }

    /// True if the candidate has counted this vote, or the vote waits in the network.
    fn has_vote_coming(&self, candidate: &Replica, voter: ReplicaId) -> bool {
        matches!(candidate.role(), Role::Candidate(it) if it.votes.contains(&voter))
            || (self.waiting(candidate, voter, candidate.id()))
                .any(|kind| kind == MessageKind::VoteGranted)
    }

    /// True if a waiting message can make this voter vote for the candidate, if necessary after a restart.
    fn may_still_vote(&self, candidate: &Replica, voter: ReplicaId) -> bool {
        let server = self.server(voter);
        let mut requests = self.waiting(candidate, candidate.id(), voter);
        let decision = vote_of(server, candidate);
        if server.disk().corrupt {
            false
        } else if self.scenario.candidates_catch_up {
            // A refused candidate fetches the voter's entries and asks again, so any message may lead to the vote.
            let mut all = requests.chain(self.waiting(candidate, voter, candidate.id()));
            let is_free = matches!(
                decision,
                VoteDecision::Granted | VoteDecision::LogOutOfDate { .. }
            );
            is_free && all.next().is_some()
        } else {
            decision == VoteDecision::Granted
                && requests.any(|kind| kind == MessageKind::RequestVote)
        }
    }

    /// Returns the kinds of the messages of a candidate's term that wait on a link.
    fn waiting(
        &self,
        candidate: &Replica,
        from: ReplicaId,
        to: ReplicaId,
    ) -> impl Iterator<Item = MessageKind> {
        let ends = (Endpoint::Replica(from), Endpoint::Replica(to));
        (self.network.packets())
            .filter(move |it| (it.from, it.to) == ends && it.body.term() == candidate.term())
            .map(|packet| packet.body.kind())
    }
}

/// Returns the answer that a server would give to a candidate. By hand, its disk is never behind its memory.
fn vote_of(server: &Server, candidate: &Replica) -> VoteDecision {
    let durable = &server.disk().durable;
    let has_new_vote = durable.term < candidate.term();
    let voter = Voter {
        term: durable.term.max(candidate.term()),
        voted_for: if has_new_vote {
            None
        } else {
            durable.voted_for
        },
        last_log: durable.log.last(),
    };
    let request = VoteRequest {
        candidate: candidate.id(),
        term: candidate.term(),
        last_log: candidate.log().last(),
        purpose: VotePurpose::Election,
    };
    let replica = server.volatile().map_or(candidate, |it| &it.replica);
    replica.flaws().decide_vote(&voter, &request)
}
