//! Narrates and records how a voter has decided on a candidate's request.
//!
//! - A granted vote becomes “B votes for A.” It is recorded in `director.ballots`, so that a second vote of B in the
//!   same term is noticed.
//! - A refusal becomes “B refuses, because it has voted for C in term 1.” The request's arrow gets the short label
//!   “voted for C”.

mod refusals;

use raftarium_raft::{Decision, ReplicaId, VoteDecision};
use raftarium_sentence::sentence;
use raftarium_sim::property::harm::{HarmKind, HarmReport};
use raftarium_sim::view::{MessageKind, MessageView};

use super::Director;
use super::messages::{is_vote_request, receiver, sender};

/// Looks up the decision that the receiver has logged on a message. Returns `None` unless that is a vote request.
pub(super) fn vote_decision(director: &Director, request: &MessageView) -> Option<VoteDecision> {
    if !is_vote_request(request) {
        return None;
    }
    let detail = director.cluster.detail(receiver(request))?;
    for logged in detail.decisions.iter().rev() {
        if let Decision::Vote {
            candidate,
            term,
            decision,
            ..
        } = logged.decision
            && candidate == sender(request)
            && term == request.term
        {
            return Some(decision);
        }
    }
    None
}

/// Narrates a voter's decision. There is no `reply` if the voter ignores the request.
pub(super) fn describe_vote(
    director: &mut Director,
    request: &MessageView,
    decision: VoteDecision,
    reply: Option<&MessageView>,
) {
    let Some(refusal) = refusals::explain(&director.cluster, request, decision) else {
        return describe_grant(director, request);
    };
    let transcript = &mut director.transcript;
    if reply.is_some() {
        transcript.last_arrow().refusal = Some(refusal.label);
    } else {
        let voter = receiver(request);
        transcript.write_beside(voter, sentence!(label_ignored));
        transcript.write_beside(voter, refusal.label);
    }
    transcript.narrate(refusal.sentence);
}

fn describe_grant(director: &mut Director, request: &MessageView) {
    let name = director.cluster.name(receiver(request));
    let other = director.cluster.name(sender(request));
    // A pre-vote promises nothing.
    let is_binding = request.kind == MessageKind::RequestVote;
    if director.narrates_votes {
        director.transcript.narrate(if is_binding {
            sentence!(votes, name, other)
        } else {
            sentence!(would_vote, name, other)
        });
    }
    if is_binding {
        note_vote(director, receiver(request), request.term.0, sender(request));
    }
}

/// Records the vote that a new candidate gives itself.
pub(super) fn note_own_vote(director: &mut Director, candidate: ReplicaId, term: u64) {
    note_vote(director, candidate, term, candidate);
}

/// Records a vote. A second vote in one term breaks Raft's rules, so the picture shows it in red, as a harm.
fn note_vote(director: &mut Director, voter: ReplicaId, term: u64, candidate: ReplicaId) {
    let earlier = director.ballots.votes_by(voter, term).next();
    if earlier == Some(candidate) {
        return;
    }
    if let Some(first) = earlier {
        let first = director.cluster.name(first);
        let second = director.cluster.name(candidate);
        let text = sentence!(
            votes_twice,
            name = director.cluster.name(voter),
            term,
            first,
            second
        );
        director.transcript.narrate(text.clone());
        director
            .transcript
            .note_harm(HarmReport::new(HarmKind::TwoVotes, text, &[voter], None));
    }
    director.ballots.record(voter, term, candidate);
}
