//! Performs `times out`, and the timeouts with which `wins` and `loses` begin.
//!
//! In plain Raft, each timeout raises the term by one, so `A wins term 5` takes five real timeouts from term 0. That
//! fails in two cases. Under pre-vote, a timeout raises no term. And a sole voter wins term 1 at once, after which it
//! never times out. The director then forces the replica into term 4. This is a *jump*. It is no behaviour of Raft, so
//! the picture labels it, and the author gets a warning.
//!
//! An action narrates its own effects, such as a won election. So the functions here note how many sentences were
//! `narrated` before they act. They then insert the timeout's sentence there, or delete the sentences from within a
//! jump.

use raftarium_sentence::sentence;

use super::{Director, Outcome, elections, messages, votes};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::sim::scenario::Protocol;
use crate::sim::view::RoleKind;

/// Performs `times out`. `all` means the running voters.
pub(super) fn time_out_each(
    director: &mut Director,
    named: &[ReplicaId],
    term: Option<u64>,
    count: u64,
) -> Outcome {
    let is_running_voter =
        |id| director.cluster.running(id).is_ok() && director.cluster.configuration(id).votes(id);
    for id in director.cluster.named_or(named, &is_running_voter) {
        time_out(director, id, term, count)?;
    }
    Ok(())
}

/// Lets a replica time out `count` times, or until it starts an election for `term`.
pub(super) fn time_out(
    director: &mut Director,
    id: ReplicaId,
    term: Option<u64>,
    count: u64,
) -> Outcome {
    let own = director.cluster.running(id)?.term().0;
    let name = director.cluster.name(id);
    let count = term.map_or(count, |term| term.saturating_sub(own));
    if director.cluster.leads(id) {
        return Err(sentence!(still_leads, name, term = own));
    }
    if count == 0 {
        return Err(sentence!(term_passed, name, term = own));
    }
    let label = if count == 1 {
        sentence!(label_timeout)
    } else {
        sentence!(label_timeouts, count)
    };
    // The line's first timeout is the author's choice, so a question does not hide it. A later one depends on replies.
    if !director.transcript.line_has_sent() {
        director.transcript.name_cause(id, label.clone());
    }
    if !director.protocol().pre_vote {
        return campaign(director, id, count);
    }
    if term.is_some() && count > 1 {
        return Err(sentence!(pre_vote_keeps_term, name));
    }
    director.transcript.remark(id, label);
    start_pre_vote(director, id, count)
}

/// Performs `count` timeouts under pre-vote. Each would only restart the same pre-vote, so one stands for all.
fn start_pre_vote(director: &mut Director, id: ReplicaId, count: u64) -> Outcome {
    let name = director.cluster.name(id);
    let own = director.cluster.term(id);
    let narrated = director.transcript.event.sentences.len();
    expire_timer(director, id)?;
    let term = director.cluster.term(id);
    let sentence = if term == own {
        sentence!(starts_pre_vote, name, count, term)
    } else {
        // A sole voter wins its pre-vote at once.
        votes::note_vote(director, id, term, id);
        sentence!(wins_own_pre_vote, name, term)
    };
    director
        .transcript
        .event
        .sentences
        .insert(narrated, sentence);
    Ok(())
}

/// Forces a replica into a later term, by letting it time out with its pre-vote switched off.
pub(super) fn jump(director: &mut Director, id: ReplicaId, term: u64) -> Outcome {
    let replica = Some(id);
    let protocol = director.protocol();
    let narrated = director.transcript.event.sentences.len();
    director.act(Action::SetProtocol {
        replica,
        protocol: Protocol {
            pre_vote: false,
            ..protocol
        },
    })?;
    end_leadership(director, id)?;
    for _ in director.cluster.term(id)..term {
        expire_timer(director, id)?;
        end_leadership(director, id)?;
    }
    director.act(Action::SetProtocol { replica, protocol })?;
    director.transcript.event.sentences.truncate(narrated);
    describe_jump(director, id, term);
    Ok(())
}

/// Starts this many elections in a row, without pre-vote.
fn campaign(director: &mut Director, id: ReplicaId, count: u64) -> Outcome {
    let name = director.cluster.name(id);
    let first = director.cluster.term(id) + 1;
    let last = director.cluster.term(id) + count;
    let narrated = director.transcript.event.sentences.len();
    let mut has_jumped = false;
    for term in first..=last {
        // A sole voter has won the previous term, and can only go on by a jump.
        if director.cluster.leads(id) {
            end_leadership(director, id)?;
            director.transcript.event.sentences.truncate(narrated);
            has_jumped = true;
        }
        expire_timer(director, id)?;
        votes::note_vote(director, id, term, id);
    }
    // The timeout is narrated before its effects, but only once it is known to be possible.
    let effects = director.transcript.event.sentences.split_off(narrated);
    if has_jumped {
        describe_jump(director, id, last - 1);
    }
    director.transcript.narrate(if count == 1 || has_jumped {
        sentence!(times_out, name, term = last)
    } else {
        sentence!(times_out_often, name, term = last)
    });
    director.transcript.event.sentences.extend(effects);
    Ok(())
}

fn describe_jump(director: &mut Director, id: ReplicaId, term: u64) {
    let name = director.cluster.name(id);
    let transcript = &mut director.transcript;
    transcript.narrate(sentence!(jumps, name, term));
    transcript.remark_cause(id, sentence!(label_jump, term));
    transcript.doubt(&sentence!(doubt_jump, name, term));
}

/// Makes a leader a follower that can time out again, by a reboot that is not shown. Does nothing to other replicas.
fn end_leadership(director: &mut Director, id: ReplicaId) -> Outcome {
    if director.cluster.leads(id) {
        director.act(Action::crash(id))?;
        director.act(Action::Restart { replica: id.into() })?;
    }
    Ok(())
}

/// Lets the election timer run out once, and keeps the new vote requests in place of the old ones.
fn expire_timer(director: &mut Director, id: ReplicaId) -> Outcome {
    director.pending.forget_vote_requests(id);
    messages::drop_unused(director)?;
    let before = director.cluster.term(id);
    let sent = director.act(Action::TimeOut { replica: id.into() })?;
    let cluster = &director.cluster;
    if cluster.term(id) == before && cluster.role(id) == Some(RoleKind::Follower) {
        return Err(sentence!(cannot_campaign, name = cluster.name(id))
            .then(cluster.configuration_fact(id)));
    }
    elections::keep_vote_requests(director, id, &sent);
    Ok(())
}
