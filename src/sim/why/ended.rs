//! Uses the event graph to explain what happened to a message that is no longer in flight.

use raftarium_raft::flaw::Flaws;
use raftarium_raft::{
    CommitDecision, CorrectDecision, Decision, MatchDecision, OlderTermDecision, ReplicaId,
    VoteDecision, VotePurpose,
};
use raftarium_sentence::{Text, ToText, sentence};

use super::message::mismatch;
use super::words::{broken, caveat, role_name};
use super::{Explanation, vote};
use crate::causality::{CausalGraph, Happening, HappeningId, Outcome, Trail, What};
use crate::scenario::action::MessageId;
use crate::text::seconds;
use crate::view::Endpoint;
use crate::view::trace::LossCause;
use crate::world::World;

/// Explains what has happened to a message up to the world's current event. Returns `None` if the graph does
/// not record its outcome.
pub(super) fn why(graph: &CausalGraph, message: MessageId, world: &World) -> Option<Explanation> {
    let id = graph.find(Trail::Message(message), world.events())?;
    let happening = graph.get(id)?;
    let at = seconds(happening.at_us);
    let why = match &happening.what {
        What::Lost { cause, .. } => Explanation::new(sentence!(was_lost, at, cause = lost(*cause))),
        What::Received {
            letter: summary,
            outcome,
        } => {
            let to = match summary.to {
                Endpoint::Replica(id) => id.to_text(),
                Endpoint::Client(id) => sentence!(client, client = id.0),
            };
            match outcome {
                Outcome::Taken => {
                    let own = happening.replica().map(|id| world.server(id).flaws());
                    taken(graph, id, happening, &to, own.unwrap_or(world.flaws()))
                }
                Outcome::Refused(refusal) => {
                    Explanation::new(sentence!(was_refused, to, at, refusal = refusal.text()))
                }
                &Outcome::OlderTerm { current, rejected } => {
                    let term = summary.term;
                    let answer = if rejected {
                        sentence!(was_rejected_old, to, at, term, current)
                    } else {
                        sentence!(was_old, to, at, term, current)
                    };
                    Explanation::new(answer).by("§5.1")
                }
                Outcome::NotAsked { role } => {
                    Explanation::new(sentence!(was_unasked, to, at, role = role_name(*role)))
                        .by("§5.2")
                }
                Outcome::NothingNew => Explanation::new(sentence!(was_nothing_new, to, at)),
            }
        }
        // The graph shows the message as sent, but neither received nor lost.
        _ => return None,
    };
    Some(why.from(Trail::Message(message)))
}

/// Returns a short phrase for the cause of a message's loss, for use in brackets.
pub(super) fn lost(cause: LossCause) -> Text {
    match cause {
        LossCause::Chance => sentence!(loss_chance),
        LossCause::Hand => sentence!(loss_hand),
        LossCause::Cut => sentence!(loss_cut),
        LossCause::Dead => sentence!(loss_dead),
        LossCause::Away => sentence!(loss_away),
        LossCause::Replaced => sentence!(loss_replaced),
        LossCause::Crowded => sentence!(loss_crowded),
    }
}

/// Explains what the receiver decided when it processed a message.
fn taken(
    graph: &CausalGraph,
    id: HappeningId,
    happening: &Happening,
    to: &Text,
    flaws: Flaws,
) -> Explanation {
    let at = seconds(happening.at_us);
    // The receiver's immediate decisions belong to the same event as the receipt.
    let later = (id.0 + 1..).map(HappeningId);
    let same_event = later
        .map_while(|id| graph.get(id).map(|it| (id, it)))
        .take_while(|(_, it)| it.event == happening.event);
    let decided = same_event.filter_map(|(other, it)| match it.what {
        What::Decided(decision) if graph.causes(other).any(|cause| cause == id) => Some(decision),
        _ => None,
    });
    let decisions: Vec<Decision> = decided.collect();
    let mut explanations = decisions
        .iter()
        .enumerate()
        .filter_map(|(place, &decision)| {
            let next = decisions.get(place + 1).copied();
            broken_commit(to, &at, decision, next)
                .or_else(|| outcome(happening.replica()?, &at, decision, flaws))
        });
    let Some(first) = explanations.next() else {
        return Explanation::new(sentence!(received, to, at));
    };
    // An old message that a changed rule lets through may still be rejected, or lead to a commit.
    match (decisions[0], explanations.next()) {
        (Decision::OlderTerm { .. }, Some(next)) => next.after(first.answer),
        _ => first,
    }
}

/// Describes a commit that a flaw caused, for which the rule's reasons may be false. The `next` decision
/// records such a flaw. Returns `None` for any other decision.
fn broken_commit(
    to: &Text,
    at: &str,
    decision: Decision,
    next: Option<Decision>,
) -> Option<Explanation> {
    let Decision::Commit {
        decision: CommitDecision::Advanced { to: index },
    } = decision
    else {
        return None;
    };
    let Some(Decision::Broken {
        flaw,
        rightly: correct @ CorrectDecision::Commit(_),
    }) = next
    else {
        return None;
    };
    Some(
        Explanation::new(sentence!(received_broken_commit, to, at, index))
            .by("§5.3, §5.4.2")
            .broken(Some(broken(flaw, correct)))
            .decided(decision),
    )
}

/// Describes what a replica did with a message according to `decision`, and cites the rule. Returns `None`
/// unless the decision is about a vote, an older term, a log match or a commit.
fn outcome(to: ReplicaId, at: &str, decision: Decision, flaws: Flaws) -> Option<Explanation> {
    let (answer, rule) = match decision {
        Decision::Vote {
            candidate,
            decision,
            purpose,
            ..
        } => {
            let reason = vote::reason(to, candidate, decision, purpose, flaws);
            let rule = vote::rule(to, candidate, decision, flaws).section;
            let answer = match (purpose, decision == VoteDecision::Granted) {
                (VotePurpose::PreVote, true) => {
                    sentence!(received_pre_vote, to, at, candidate, reason)
                }
                (_, true) => sentence!(received_vote, to, at, candidate, reason),
                (_, false) => sentence!(received_no_vote, to, at, candidate, reason),
            };
            (answer, rule)
        }
        Decision::OlderTerm {
            term,
            current,
            decision: OlderTermDecision::Taken,
            ..
        } => (sentence!(received_old, to, at, term, current), "§5.1"),
        Decision::Match {
            decision: MatchDecision::Matched,
            ..
        } => (sentence!(received_match, to, at), "§5.3"),
        Decision::Match { decision, .. } => (
            sentence!(received_mismatch, to, at, reason = mismatch(decision)),
            "§5.3",
        ),
        Decision::Commit { decision } => {
            let answer = match decision {
                CommitDecision::Advanced { to: index } => sentence!(received_commit, to, at, index),
                CommitDecision::NoQuorum { index } => sentence!(received_no_quorum, to, at, index),
                CommitDecision::OlderTerm {
                    index,
                    term,
                    current,
                } => sentence!(received_older_term, to, at, index, term, current),
            };
            (answer, "§5.3, §5.4.2")
        }
        _ => return None,
    };
    Some(
        Explanation::new(answer)
            .by(rule)
            .needs(caveat(flaws))
            .decided(decision),
    )
}
