//! Explains why a replica voted as it did, and how it would vote now (§5.2, §5.4.1).

use raftarium_raft::flaw::{Flaw, Flaws};
use raftarium_raft::source::cited;
use raftarium_raft::variant::Variant;
use raftarium_raft::{
    Body, CorrectDecision, Decision, Input, Message, Replica, ReplicaId, VoteDecision, VotePurpose,
};
use raftarium_sentence::{Text, ToText, sentence};

use super::words::older_log;
use super::{Explanation, latest_broken};
use crate::causality::Trail;
use crate::server::{Server, Volatile};
use crate::text::{seconds, some_leader, ticks};
use crate::view::DecisionView;

/// Explains a replica's vote in its current term, and its last answer to a candidate.
pub(super) fn last(server: &Server) -> Explanation {
    let id = server.id();
    let Some(volatile) = server.volatile() else {
        return Explanation::new(sentence!(vote_crashed, id)).from(Trail::Role(id));
    };
    let (term, vote) = (volatile.replica.term(), volatile.replica.voted_for());
    let current = match vote {
        Some(vote) if vote == id => sentence!(voted_itself, term, id),
        Some(vote) => sentence!(voted_for, term, id, vote),
        None => sentence!(not_voted, id, term),
    };
    let Some(decided) = &volatile.latest.vote else {
        let unasked = sentence!(not_asked, id);
        return Explanation::new(current.then(unasked)).by("§5.2");
    };
    match decided.decision {
        Decision::Vote { term: asked, .. } if asked < term && vote == Some(id) => {
            Explanation::new(current).by("§5.2").from(Trail::Role(id))
        }
        Decision::Vote {
            term: asked,
            purpose: VotePurpose::Election | VotePurpose::Transfer,
            decision: VoteDecision::Granted,
            ..
        } if asked == term => answered(volatile, decided),
        _ => answered(volatile, decided).after(current),
    }
}

/// Explains how a replica answered a request for its vote.
fn answered(volatile: &Volatile, decided: &DecisionView) -> Explanation {
    let id = volatile.replica.id();
    let Decision::Vote {
        candidate,
        term,
        purpose,
        decision,
    } = decided.decision
    else {
        return Explanation::default();
    };
    let at = seconds(decided.at_us);
    let reason = reason(id, candidate, decision, purpose, volatile.replica.flaws());
    let granted = decision == VoteDecision::Granted;
    let mut answer = match (purpose, granted) {
        (VotePurpose::PreVote, true) => sentence!(gave_pre_vote, at, id, candidate, reason),
        (VotePurpose::PreVote, false) => sentence!(refused_pre_vote, at, id, candidate, reason),
        (_, true) => sentence!(gave_vote, at, id, candidate, term, reason),
        (_, false) => sentence!(refused_vote, at, id, candidate, term, reason),
    };
    if granted && purpose == VotePurpose::Transfer {
        answer = answer.then(sentence!(asked_to_take_over, candidate));
    }
    let Rule { section, needs } = rule(id, candidate, decision, volatile.replica.flaws());
    Explanation::new(answer)
        .by(section)
        .needs(needs)
        .decided(decided.decision)
        .broken(latest_broken(volatile, |it| {
            matches!(it, CorrectDecision::Vote(_))
        }))
        .from(Trail::Vote(id))
}

/// Returns the reason for a vote decision, as a clause to follow "because". In the clause, "it" refers to the
/// voter.
pub(super) fn reason(
    voter: ReplicaId,
    candidate: ReplicaId,
    decision: VoteDecision,
    purpose: VotePurpose,
    flaws: Flaws,
) -> Text {
    let skips_a_check = (flaws.broken().chain(flaws.mended()))
        .any(|flaw| matches!(flaw, Flaw::VotesTwice | Flaw::IgnoresOlderLog));
    let by_length = flaws.has_variant(Variant::LongestLogWins);
    match decision {
        VoteDecision::LogOutOfDate { ours, theirs } if by_length && theirs.index < ours.index => {
            sentence!(reason_length, count = theirs.index, ours = ours.index)
        }
        VoteDecision::Granted if skips_a_check || by_length => {
            sentence!(reason_broken)
        }
        // A pre-vote is about the next term, so a vote in this term does not matter.
        VoteDecision::Granted if purpose == VotePurpose::PreVote => {
            sentence!(reason_up_to_date, candidate, voter)
        }
        VoteDecision::Granted => sentence!(reason_granted, candidate, voter),
        VoteDecision::OlderTerm { current } => sentence!(reason_term, current),
        VoteDecision::AlreadyVoted { candidate } if candidate == voter => {
            sentence!(reason_candidate)
        }
        VoteDecision::AlreadyVoted { candidate } => {
            sentence!(reason_voted, candidate)
        }
        VoteDecision::LogOutOfDate { ours, theirs } => older_log(ours, theirs),
        VoteDecision::LeaderAlive {
            leader: Some(leader),
            ..
        } if leader == voter => {
            sentence!(reason_leader)
        }
        VoteDecision::LeaderAlive {
            leader,
            elapsed,
            keeps_for,
            ..
        } => {
            let (leader, time) = (some_leader(leader), ticks(keeps_for));
            match elapsed {
                0 => sentence!(reason_just_heard, leader, time),
                _ => sentence!(reason_heard, leader, elapsed = ticks(elapsed), time),
            }
        }
        VoteDecision::Promised { ticks_left } => {
            sentence!(reason_promised, time = ticks(ticks_left))
        }
    }
}

/// The rule on which a vote decision is based.
pub(super) struct Rule {
    /// The section of the paper or the thesis that states the rule.
    pub(super) section: &'static str,
    /// For a denied vote, a sentence that says what would have to change.
    pub(super) needs: Option<Text>,
}

/// Returns the rule for a vote decision.
pub(super) fn rule(
    voter: ReplicaId,
    candidate: ReplicaId,
    decision: VoteDecision,
    flaws: Flaws,
) -> Rule {
    let (section, needs) = match decision {
        VoteDecision::Granted => ("§5.2, §5.4.1", None),
        VoteDecision::OlderTerm { current } => {
            ("§5.1", Some(sentence!(needs_term, candidate, current)))
        }
        VoteDecision::AlreadyVoted { .. } => {
            ("§5.2", Some(sentence!(needs_later_term, candidate, voter)))
        }
        VoteDecision::LogOutOfDate { ours, .. } if flaws.has_variant(Variant::LongestLogWins) => (
            "§5.4.1",
            Some(sentence!(needs_length, candidate, index = ours.index)),
        ),
        VoteDecision::LogOutOfDate { ours, .. } => (
            "§5.4.1",
            Some(sentence!(
                needs_log,
                candidate,
                index = ours.index,
                term = ours.term
            )),
        ),
        VoteDecision::LeaderAlive {
            leader: Some(leader),
            ..
        } if leader == voter => ("thesis §6.2", Some(sentence!(needs_step_down, voter))),
        VoteDecision::LeaderAlive {
            leader,
            elapsed,
            keeps_for,
            ..
        } => (
            "thesis §4.2.3",
            Some(sentence!(
                needs_silence,
                voter,
                leader = leader.map_or_else(|| sentence!(its_leader), |leader| leader.to_text()),
                count = keeps_for.saturating_sub(elapsed)
            )),
        ),
        VoteDecision::Promised { ticks_left } => (
            "thesis §6.4.1",
            Some(sentence!(needs_ticks, count = ticks_left)),
        ),
    };
    Rule { section, needs }
}

/// Returns a clause that says how a voter would answer the candidate now, by passing a vote request to a copy
/// of the voter. If the voter is not running, has already granted the vote, or has ever had a flaw, the
/// clause only describes the current state. The caller puts the voter's name before the clause.
pub(super) fn would(voter: &Server, candidate: &Replica, purpose: VotePurpose) -> Text {
    let (id, from) = (voter.id(), candidate.id());
    let Some(volatile) = voter.running() else {
        return sentence!(not_running);
    };
    let replica = &volatile.replica;
    let has_voted = (replica.term(), replica.voted_for()) == (candidate.term(), Some(from));
    if has_voted && purpose != VotePurpose::PreVote {
        return sentence!(vote_on_way, from);
    }
    if replica.flaws().any_ever() {
        return sentence!(no_vote_arrived);
    }
    let last_log = candidate.log().last();
    let body = Body::RequestVote { last_log, purpose };
    let request = Message::new(from, id, candidate.term(), body);
    let mut copy = volatile.replica.clone();
    let effects = copy.step(Input::Receive(request));
    let decision = effects.decisions.iter().find_map(|it| match it {
        Decision::Vote { decision, .. } => Some(*decision),
        _ => None,
    });
    match decision {
        Some(VoteDecision::Granted) => sentence!(would_grant),
        Some(decision) => {
            let rule = rule(id, from, decision, replica.flaws()).section;
            let reason = reason(id, from, decision, purpose, replica.flaws());
            sentence!(no_vote_because, reason, rule = cited(rule))
        }
        None => sentence!(no_vote),
    }
}
