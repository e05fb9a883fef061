//! Warns the author of lines that play, but are probably mistakes. Such a warning is a *doubt*.
//!
//! For example, `x=2 is not committed` is true if no client has ever sent x=2, but the author has probably mistyped the
//! put. These lines are not errors, because stories that were saved or shared as links must keep playing.

use raftarium_sentence::{Text, sentence};

use super::state::{Cluster, command_label};
use super::{Director, Named};
use crate::raft::ReplicaId;
use crate::sim::view::{MessageKind, RoleKind};
use crate::story::grammar::{Claim, Payload, Round, Statement};
use crate::story::script::Line;
use crate::story::{MessageFate, PerformedEvent, StoryMessage};

/// Doubts a claim about something that has never existed, or that no line has decided.
pub(super) fn doubt_claim(director: &mut Director, claim: &Claim) {
    let doubt = match claim {
        Claim::PutCommitted { operation, .. } if !director.requests.was_requested(operation) => {
            sentence!(doubt_no_put, command = command_label(operation))
        }
        &Claim::EntryCommitted { index, .. }
            if !(1..=director.shown.longest as u64).contains(&index) =>
        {
            sentence!(doubt_no_entry, index)
        }
        Claim::Voted { voters, term, .. } if has_vote_from_set_up(director, voters, *term) => {
            sentence!(vote_is_set_up)
        }
        // After `put X=1`, a read of `x` returns nothing, because letter case counts.
        Claim::ReadReturns(None) => match director.requests.misspelt_key() {
            Some(key) => sentence!(doubt_other_key, key),
            None => return,
        },
        _ => return,
    };
    director.transcript.doubt(&doubt);
}

/// True if one of these replicas cast its vote in the hidden run that produced the story's first logs. The author has
/// not chosen that vote. The default term is each voter's own.
fn has_vote_from_set_up(director: &Director, voters: &[ReplicaId], term: Option<u64>) -> bool {
    let cluster = &director.cluster;
    cluster
        .named_or_running(Named::of(voters))
        .into_iter()
        .any(|id| {
            let term = term.unwrap_or(cluster.term(id));
            director.ballots.is_set_up(id, term)
        })
}

/// Doubts an event line that has had no effect, or another effect than its words say.
///
/// Call it after the line's last event has ended. Only the first case that fits is checked:
///
/// | case | example of a doubt |
/// |---|---|
/// | a handover | `A hands over to B`, but B starts no election |
/// | no message and no change | `heal`, but no link was broken |
/// | any other line | `A sends entry 1 to B`, but the message is only a heartbeat |
pub(super) fn doubt_effect(director: &mut Director, line: &Line) {
    let cluster = &director.cluster;
    let events: Vec<&PerformedEvent> = director.transcript.events_of_line().collect();
    let is_idle = events
        .iter()
        .all(|event| event.messages.is_empty() && event.changes.is_empty());
    let doubt = if let Statement::HandOver { successor, .. } = line.statement {
        failed_handover(cluster, line, successor, &events)
    } else if is_idle {
        no_effect(line, &events)
    } else {
        other_effect(cluster, line, &events)
    };
    if let Some(doubt) = doubt {
        director.transcript.doubt(&doubt);
    }
}

/// Returns a doubt if a handover should have made the successor start an election, and has not.
fn failed_handover(
    cluster: &Cluster,
    line: &Line,
    successor: ReplicaId,
    events: &[&PerformedEvent],
) -> Option<Text> {
    let campaigns = events
        .iter()
        .flat_map(|event| &event.changes)
        .filter(|change| change.id == successor.0)
        .any(|change| matches!(change.role, Some(RoleKind::Candidate | RoleKind::Leader)));
    let is_stopped_by_author = line.delivery.request != MessageFate::Arrives
        && has(&messages_of(events), MessageKind::TimeoutNow);
    if campaigns || is_stopped_by_author {
        return None;
    }
    Some(sentence!(
        doubt_no_successor,
        name = cluster.name(successor)
    ))
}

/// Returns the doubt about a line that has sent no message and changed no replica, unless that is normal.
fn no_effect(line: &Line, events: &[&PerformedEvent]) -> Option<Text> {
    match line.statement {
        // These lines change state that the picture does not show.
        Statement::GiveUpHandover(_) | Statement::Change(_) | Statement::Lose { .. } => None,
        // Authors repeat a timeout under pre-vote to show that it changes nothing.
        Statement::TimeOut { term: None, .. } if !events.is_empty() => None,
        Statement::Links { .. } | Statement::Split(_) => Some(sentence!(doubt_same_links)),
        _ => Some(sentence!(doubt_no_effect)),
    }
}

/// Returns a doubt if a line has had another effect than its words say.
fn other_effect(cluster: &Cluster, line: &Line, events: &[&PerformedEvent]) -> Option<Text> {
    match &line.statement {
        // Under pre-vote, `A times out in term 2` does not begin term 2 yet.
        Statement::TimeOut {
            replicas,
            term: Some(term),
            ..
        } => {
            let ids = cluster.named_or_running(Named::of(replicas));
            let is_only_pre_vote = ids.iter().any(|&id| cluster.is_pre_candidate(id));
            is_only_pre_vote.then(|| sentence!(doubt_only_pre_vote, term))
        }
        Statement::Ask { .. } | Statement::Send { .. } => {
            other_messages(line, &messages_of(events))
        }
        _ => None,
    }
}

fn messages_of<'a>(events: &[&'a PerformedEvent]) -> Vec<&'a StoryMessage> {
    events.iter().flat_map(|event| &event.messages).collect()
}

/// Returns a doubt if a line names other messages than those that it has caused.
fn other_messages(line: &Line, sent: &[&StoryMessage]) -> Option<Text> {
    let has_snapshot = has(sent, MessageKind::InstallSnapshot);
    let has_entries = has_snapshot || has(sent, MessageKind::AppendEntries);
    let has_reply = sent.iter().any(|message| message.reply.is_some());
    if line.delivery.reply != MessageFate::Arrives && !has_reply {
        return Some(sentence!(doubt_no_reply));
    }
    match line.statement {
        Statement::Send {
            payload, through, ..
        } => match (payload, through) {
            (Payload::Heartbeat, _) if has_entries => Some(sentence!(doubt_no_heartbeat)),
            (Payload::Snapshot, _) if !has_snapshot => Some(sentence!(doubt_no_snapshot)),
            (_, Some(index)) if !has_entries => Some(sentence!(doubt_only_heartbeat, index)),
            _ => None,
        },
        Statement::Ask { round, .. } => match round? {
            Round::Vote if has(sent, MessageKind::RequestPreVote) => {
                Some(sentence!(doubt_asks_pre_votes))
            }
            Round::PreVote if has(sent, MessageKind::RequestVote) => {
                Some(sentence!(doubt_asks_votes))
            }
            _ => None,
        },
        _ => None,
    }
}

fn has(sent: &[&StoryMessage], kind: MessageKind) -> bool {
    sent.iter().any(|message| message.kind == kind)
}

/// Doubts a `first index:` that hides too much. It only crops the picture, and adds no entries unless there is a table.
pub(super) fn doubt_hidden_entries(director: &mut Director) {
    let index = director.script.first_index;
    let first_free_index = director.shown.longest + 1;
    let is_beyond_all_logs = index > first_free_index;
    let hides_put = director.requests.has_put_before(index as u64);
    if director.script.table.is_none() && (is_beyond_all_logs || hides_put) {
        director.transcript.event.line = director.script.table_line;
        director.transcript.doubt(&sentence!(doubt_hidden, index));
    }
}
