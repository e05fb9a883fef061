//! Finds out whether a candidate of a run by hand can still win. No clock runs there, so a candidate never asks again,
//! and only the waiting messages can bring it votes.

use std::collections::BTreeSet;

use raftarium_raft::flaw::Flaw;
use raftarium_raft::rules::{VoteRequest, Voter};
use raftarium_raft::{Membership, Replica, ReplicaId, Role, VoteDecision, VotePurpose};

use super::World;
use crate::server::Server;
use crate::view::moves::LostElection;
use crate::view::{Endpoint, MessageKind, RoleKind};

/// The flaws under which a candidate may win with votes that this module does not count.
const MISCOUNTING: [Flaw; 5] = [
    Flaw::VoteForgotten,
    Flaw::UnionQuorum,
    Flaw::HalfIsMajority,
    Flaw::CountsLearners,
    Flaw::CountsOldAnswers,
];

impl World {
    /// Returns the latest election of a run by hand, if none of its candidates can win. Nothing is claimed under a flaw
    /// that changes the count.
    #[doc(hidden)]
    pub fn lost_election(&self) -> Option<LostElection> {
        let mut candidates: Vec<&Replica> = (self.servers.iter())
            .filter(|server| server.role() == RoleKind::Candidate)
            .filter_map(|server| Some(&server.volatile()?.replica))
            .collect();
        let newest = *candidates.iter().max_by_key(|replica| replica.term())?;
        let term = newest.term();
        candidates.retain(|replica| replica.term() == term);
        let leader = self.leaders().max_by_key(|leader| leader.term);
        let miscounts = |server: &Server| MISCOUNTING.iter().any(|&it| server.flaws().has(it));
        if !self.scenario.by_hand
            || self.servers.iter().any(miscounts)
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
        Some(LostElection {
            term,
            candidates: candidates.iter().map(|replica| replica.id()).collect(),
            is_split: self.is_split(&candidates, newest.membership()),
            leader: leader.filter(|it| it.term == term).map(|it| it.id),
            deciders: deciders.into_iter().collect(),
            lacks_voters: !newest.membership().is_quorum(is_up),
        })
    }

    /// True if a majority has voted for the rivals of one term, but no majority for one of them. If the rivals have
    /// only their own votes, those must also leave too few free ones. Otherwise lost messages are the cause.
    fn is_split(&self, rivals: &[&Replica], membership: &Membership) -> bool {
        let has_voted_for = |rival: &Replica, voter| {
            let durable = &self.server(voter).disk().durable;
            (durable.term, durable.voted_for) == (rival.term(), Some(rival.id()))
                || self.has_vote_coming(rival, voter)
        };
        let voters: BTreeSet<ReplicaId> = (membership.all_voters())
            .filter(|&voter| rivals.iter().any(|rival| has_voted_for(rival, voter)))
            .collect();
        let are_all_rivals = (voters.iter()).all(|&id| rivals.iter().any(|it| it.id() == id));
        let is_free = |id| !voters.contains(&id) && self.server(id).volatile().is_some();
        let has_enough = |rival: &&Replica| {
            membership.is_quorum(|id| has_voted_for(rival, id) || (are_all_rivals && is_free(id)))
        };
        membership.is_quorum(|id| voters.contains(&id)) && !rivals.iter().any(has_enough)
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
    server.flaws().decide_vote(&voter, &request)
}
