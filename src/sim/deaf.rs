//! Finds candidates that can send, but cannot hear a majority.
//!
//! Such a candidate repeats its vote requests, because it gets no answer, and each request that a voter grants restarts
//! that voter's election timer (§5.2). So the candidate can keep a connected majority from ever electing a leader.

use raftarium_raft::{Replica, ReplicaId, Role};
use raftarium_sentence::{Join, Text, sentence};

use crate::network::Network;
use crate::scenario::ratio::Ratio;
use crate::server::Server;
use crate::view::Endpoint;

include!(concat!(env!("OUT_DIR"), "/deaf.rs"));

/// A candidate that has no round trip to a quorum, although its requests reach voters that cannot answer.
pub(crate) struct DeafCandidate {
    pub(crate) id: ReplicaId,
    /// The voters that get its requests, and whose answers do not arrive.
    pub(crate) unheard: Vec<ReplicaId>,
    /// The unheard voters that grant its requests.
    pub(crate) supporters: Vec<ReplicaId>,
    has_pre_vote: bool,
}

impl DeafCandidate {
    /// Returns the deaf candidates, ordered by ID.
    pub(crate) fn all(servers: &[Server], network: &Network, now_us: u64) -> Vec<Self> {
        // A candidate whose clock is stalled repeats no request.
        let ticking = servers
            .iter()
            .filter(|server| server.clock().stalled_until_us <= now_us);
        ticking
            .filter_map(|server| Self::of(&server.running()?.replica, servers, network))
            .collect()
    }

    /// Returns the sentences that describe the candidate, its effect on the voters, and the remedy.
    pub(crate) fn text(&self) -> Text {
        let id = self.id;
        let mut said = vec![sentence!(
            no_answers,
            id,
            replicas = Text::list(Join::And, &self.unheard),
            count = self.unheard.len()
        )];
        if !self.supporters.is_empty() {
            said.push(sentence!(
                timers_restarted,
                id,
                replicas = Text::list(Join::And, &self.supporters),
                count = self.supporters.len()
            ));
        }
        if !self.has_pre_vote {
            said.push(sentence!(pre_vote_helps, id));
        }
        Text::list(Join::Sentences, said)
    }

    fn of(replica: &Replica, servers: &[Server], network: &Network) -> Option<Self> {
        let Role::Candidate(candidate) = replica.role() else {
            return None;
        };
        let (id, membership) = (replica.id(), replica.membership());
        let has_answered =
            |voter| candidate.votes.contains(&voter) || candidate.denials.contains(&voter);
        let (heard, unheard): (Vec<&Replica>, Vec<&Replica>) = servers
            .iter()
            .filter_map(|server| Some(&server.running()?.replica))
            .filter(|voter| membership.votes(voter.id()) && !has_answered(voter.id()))
            .filter(|voter| delivers(network, id, voter.id()))
            .partition(|voter| delivers(network, voter.id(), id));
        let hears_quorum = membership
            .is_quorum(|voter| has_answered(voter) || heard.iter().any(|it| it.id() == voter));
        if unheard.is_empty() || hears_quorum {
            return None;
        }
        // The vote may be from an earlier term, while the first request of this term is still on its way.
        let supporters = unheard.iter().filter(|voter| {
            voter.voted_for() == Some(id)
                && voter.leader().is_none()
                && voter.term() <= replica.term()
                && voter.log().last() <= replica.log().last()
        });
        Some(Self {
            id,
            supporters: supporters.map(|voter| voter.id()).collect(),
            unheard: unheard.iter().map(|voter| voter.id()).collect(),
            has_pre_vote: replica.config().settings.pre_vote,
        })
    }
}

/// False if the link is cut, is clogged, or loses every message.
fn delivers(network: &Network, from: ReplicaId, to: ReplicaId) -> bool {
    let links = &network.links;
    let quality = links.quality_of(Endpoint::Replica(from), Endpoint::Replica(to));
    !links.is_cut(from, to) && !links.is_clogged(from, to) && !Ratio::ONE.at_most(quality.loss)
}
