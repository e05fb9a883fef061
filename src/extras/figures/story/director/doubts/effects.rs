//! Warns the author of a line that has had no effect, or another effect than its words say.
//!
//! | line | what has happened | function |
//! |---|---|---|
//! | `A hands over to B` | B has started no election | [`failed_handover`] |
//! | `heal` | nothing, since no link was broken | [`no_effect`] |
//! | `A sends entry 1 to B` | A has sent only a heartbeat | [`other_effect`] |
//!
//! Each function looks at the line's events, which list the messages and the changes of replicas that the picture
//! shows. It returns the warning, or `None` if all is well.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::{MessageKind, RoleKind};

use super::wrong_messages;
use super::wrong_messages::has_message;
use crate::story::director::state::Cluster;
use crate::story::director::{Director, Named};
use crate::story::grammar::{Repeat, Statement};
use crate::story::script::Line;
use crate::story::{MessageFate, PerformedEvent};

/// Checks the line that has just been performed.
pub(crate) fn doubt_effect(director: &mut Director, line: &Line) {
    let cluster = &director.cluster;
    let events: Vec<&PerformedEvent> = director.transcript.events_of_line().collect();
    let is_idle = events
        .iter()
        .all(|event| event.messages.is_empty() && event.changes.is_empty());
    let warning = if let Statement::HandOver { successor, .. } = line.statement {
        failed_handover(cluster, line, successor, &events)
    } else if is_idle {
        no_effect(line, &events)
    } else {
        other_effect(cluster, line, &events)
    };
    if let Some(warning) = warning {
        director.transcript.warn_author(&warning);
    }
}

/// Warns if a handover should have made the successor start an election, and has not.
fn failed_handover(
    cluster: &Cluster,
    line: &Line,
    successor: ReplicaId,
    events: &[&PerformedEvent],
) -> Option<Text> {
    if has_started_election(successor, events) {
        return None;
    }
    // The failure is intended if the author has lost or delayed the message that starts the election.
    let is_lost_or_delayed = line.delivery.request != MessageFate::Arrives;
    if is_lost_or_delayed && has_message(events, MessageKind::TimeoutNow) {
        return None;
    }
    let name = cluster.name(successor);
    Some(sentence!(doubt_no_successor, name))
}

fn has_started_election(id: ReplicaId, events: &[&PerformedEvent]) -> bool {
    let changes = events.iter().flat_map(|event| &event.changes);
    changes
        .filter(|replica| replica.id == id.0)
        .any(|replica| matches!(replica.role, Some(RoleKind::Candidate | RoleKind::Leader)))
}

/// Warns of a line that has sent no message and changed no replica, unless that is normal.
fn no_effect(line: &Line, events: &[&PerformedEvent]) -> Option<Text> {
    match line.statement {
        // These lines change state that the picture does not show.
        Statement::GiveUpHandover(_) | Statement::Change(_) | Statement::Lose(_) => None,
        // Authors repeat a timeout under pre-vote to show that it changes nothing.
        Statement::TimeOut(_, Repeat::Times(_)) if !events.is_empty() => None,
        Statement::Links(_) | Statement::Split(_) | Statement::Heal => {
            Some(sentence!(doubt_same_links))
        }
        _ => Some(sentence!(doubt_no_effect)),
    }
}

/// Warns if a line has had another effect than its words say.
fn other_effect(cluster: &Cluster, line: &Line, events: &[&PerformedEvent]) -> Option<Text> {
    match &line.statement {
        // Under pre-vote, `A times out in term 2` does not begin term 2 yet.
        Statement::TimeOut(replicas, Repeat::UntilTerm(term)) => {
            let ids = cluster.named_or_running(Named::of(replicas));
            let is_only_pre_vote = ids.iter().any(|&id| cluster.is_pre_candidate(id));
            is_only_pre_vote.then(|| sentence!(doubt_only_pre_vote, term))
        }
        Statement::Ask(_) | Statement::Send(_) => wrong_messages::warning(line, events),
        _ => None,
    }
}
