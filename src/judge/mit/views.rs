//! The state of each peer, as far as `GetState`, `applyCh` and the RPCs show it. A named test waits for these states
//! to make its situation. If one is wrong, the test makes another situation, but the rules that judge it still hold.

use super::event::Event;
use super::rpc::Request;
use crate::raft::View;
use crate::run::Role;

#[derive(Debug)]
pub(super) struct Views(Vec<Peer>);

#[derive(Clone, Debug, Default)]
struct Peer {
    /// The state, without the vote and with no other role than `GetState` shows.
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

    pub(super) fn all(&self) -> Vec<View> {
        let view = |(node, peer): (usize, &Peer)| {
            let View { term, role, .. } = peer.view;
            let granted = peer
                .vote
                .filter(|&(of, _)| of == term)
                .map(|(_, candidate)| candidate);
            let (role, vote) = match peer.campaign {
                _ if role == Role::Leader => (role, Some(node)),
                Some(asked) if asked == term && granted.is_none() => (Role::Candidate, Some(node)),
                Some(asked) if asked > term => (Role::PreCandidate, granted),
                _ => (role, granted),
            };
            View {
                role,
                vote,
                ..peer.view
            }
        };
        self.0.iter().enumerate().map(view).collect()
    }

    pub(super) fn note_event(&mut self, node: usize, event: &Event) {
        let peer = &mut self.0[node];
        let view = &mut peer.view;
        match *event {
            Event::Boot { snapshot, .. } => {
                (view.role, view.commit, peer.campaign) = (Role::Follower, natural(snapshot), None)
            }
            Event::State { term, is_leader } => {
                view.term = natural(term);
                view.role = if is_leader {
                    Role::Leader
                } else {
                    Role::Follower
                };
            }
            Event::Start { index, term, .. } => peer.reach(index, term),
            Event::Apply { index, .. } => view.commit = natural(index),
            Event::Snapshot { index, .. } => view.snapshot = natural(index),
            Event::Install { index, .. } => {
                (view.snapshot, view.commit) = (natural(index), natural(index))
            }
            _ => {}
        }
    }

    pub(super) fn note_request(&mut self, sender: usize, request: &Request) {
        let peer = &mut self.0[sender];
        if let Request::Vote(vote) = request {
            peer.campaign = peer.campaign.max(Some(natural(vote.term)));
        }
        peer.store(request);
    }

    pub(super) fn note_reply(
        &mut self,
        receiver: usize,
        sender: usize,
        request: &Request,
        is_yes: bool,
    ) {
        let peer = &mut self.0[receiver];
        match request {
            Request::Vote(vote) if is_yes && sender != receiver => {
                peer.vote = Some((natural(vote.term), sender))
            }
            Request::Append(append) if natural(append.term) >= peer.view.term => {
                peer.campaign = None
            }
            _ => {}
        }
        if is_yes {
            peer.store(request);
        }
    }
}

impl Peer {
    /// Notes that the log has the entries of this request.
    fn store(&mut self, request: &Request) {
        if let Request::Append(append) = request
            && let Some(term) = append
                .entries
                .last()
                .map(|entry| entry.term)
                .or(append.previous_term)
        {
            self.reach(append.end, term);
        }
    }

    /// Notes that the log has this entry.
    fn reach(&mut self, index: i64, term: i64) {
        let view = &mut self.view;
        (view.last_term, view.last) =
            (view.last_term, view.last).max((Some(natural(term)), natural(index)));
    }
}

fn natural(number: i64) -> u64 {
    number.try_into().unwrap_or(0)
}
