//! The state of each peer, as far as `GetState`, `applyCh` and the RPCs show it. A named test waits for these states
//! to make its situation. If one is wrong, the test makes another situation, but the rules that judge it still hold.

use super::Watch;
use super::event::Event;
use super::replies::Meaning;
use super::rpc::Request;
use crate::checks::raft::View;
use crate::data::run::Role;

#[derive(Debug)]
pub(super) struct Views(Vec<Peer>);

#[derive(Clone, Debug, Default)]
struct Peer {
    /// The state as `GetState`, `Start` and `applyCh` show it.
    view: View,
    /// The term in which the peer has last asked for votes, unless it has heard a leader since.
    campaign: Option<u64>,
    /// The term and the candidate of the last vote that it has granted.
    vote: Option<(u64, usize)>,
}

impl Views {
    pub(super) fn new(nodes: usize) -> Self {
        Self(vec![Peer::default(); nodes])
    }

    pub(super) fn note_event(&mut self, node: usize, event: &Event) {
        let peer = &mut self.0[node];
        let view = &mut peer.view;
        match *event {
            Event::Boot { snapshot, .. } => {
                (view.role, view.commit, peer.campaign) = (Role::Follower, natural(snapshot), None);
            }
            Event::State { term, is_leader } => {
                view.term = natural(term);
                view.role = if is_leader {
                    Role::Leader
                } else {
                    Role::Follower
                };
            }
            Event::Start { index, term, .. } => {
                (view.last, view.last_term) = (natural(index), Some(natural(term)));
            }
            Event::Apply { index, .. } => view.commit = natural(index),
            Event::Snapshot { index, .. } => view.snapshot = natural(index),
            Event::Install { index, .. } => {
                (view.snapshot, view.commit) = (natural(index), natural(index));
            }
            _ => {}
        }
    }

    pub(super) fn note_request(&mut self, sender: usize, request: &Request) {
        let peer = &mut self.0[sender];
        if let Request::Vote(vote) = request {
            peer.campaign = peer.campaign.max(Some(natural(vote.term)));
        }
    }

    pub(super) fn note_reply(
        &mut self,
        receiver: usize,
        sender: usize,
        request: &Request,
        meaning: Meaning,
    ) {
        let peer = &mut self.0[receiver];
        match request {
            Request::Vote(vote) if meaning != Meaning::No && sender != receiver => {
                peer.vote = Some((natural(vote.term), sender));
            }
            Request::Append(append) if natural(append.term) >= peer.view.term => {
                peer.campaign = None;
            }
            _ => {}
        }
    }
}

impl Watch {
    pub(super) fn view(&self, node: usize) -> View {
        let peer = &self.views.0[node];
        let mut view = peer.view;
        let granted = peer
            .vote
            .filter(|&(term, _)| term == view.term)
            .map(|(_, candidate)| candidate);
        (view.role, view.vote) = match peer.campaign {
            _ if view.role == Role::Leader => (Role::Leader, Some(node)),
            Some(term) if term == view.term && granted.is_none() => (Role::Candidate, Some(node)),
            Some(term) if term > view.term => (Role::PreCandidate, granted),
            _ => (Role::Follower, granted),
        };
        if let Some(log) = self.log_of(node) {
            (view.last, view.last_term) = (
                natural(log.last_index()),
                log.term_at(log.last_index()).map(natural),
            );
        }
        view.last = view.last.max(view.commit);
        view
    }
}

fn natural(number: i64) -> u64 {
    number.try_into().unwrap_or(0)
}
