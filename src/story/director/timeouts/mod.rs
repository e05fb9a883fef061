//! Performs `times out`, and the timeouts with which `wins` and `loses` begin.
//!
//! In plain Raft, each timeout raises the term by one, so `A wins term 5` takes five real timeouts from term 0. That
//! fails in two cases. Under pre-vote, a timeout raises no term. And a sole voter wins term 1 at once, after which it
//! never times out. The director then forces the replica into term 4. This is a *jump*. It is no behaviour of Raft, so
//! the picture labels it, and the author gets a warning.
//!
//! A timeout delivers nothing. Its vote requests wait in `director.pending` until the candidate asks the voters.

use raftarium_sentence::sentence;

use super::state::{Cluster, Visible};
use super::{Director, Named, Outcome, messages, votes};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::sim::scenario::Protocol;
use crate::sim::view::RoleKind;

/// How often a replica times out.
#[derive(Clone, Copy)]
pub(super) enum Repeat {
    /// `A times out 3 times`
    Times(u64),
    /// `A times out in term 3`
    UntilTerm(u64),
}

/// Performs `times out`. `all` means the running voters.
pub(super) fn time_out_each(director: &mut Director, named: Named, repeat: Repeat) -> Outcome {
    let cluster = &director.cluster;
    let is_running_voter = |id| cluster.is_running(id) && cluster.configuration(id).votes(id);
    for id in cluster.named_or(named, &is_running_voter) {
        time_out(director, id, repeat)?;
    }
    Ok(())
}

/// Lets one replica time out, and so start an election or a pre-vote.
pub(super) fn time_out(director: &mut Director, id: ReplicaId, repeat: Repeat) -> Outcome {
    let count = count_timeouts(&director.cluster, id, repeat)?;
    let label = if count == 1 {
        sentence!(label_timeout)
    } else {
        sentence!(label_timeouts, count)
    };
    // The line's first timeout is the author's choice, so a question does not hide it. A later one depends on replies.
    if !director.transcript.line_has_sent() {
        director
            .transcript
            .label_cause(id, label.clone(), Visible::DuringQuestion);
    }
    if director.protocol().pre_vote {
        if matches!(repeat, Repeat::UntilTerm(_)) && count > 1 {
            return Err(sentence!(
                pre_vote_keeps_term,
                name = director.cluster.name(id)
            ));
        }
        director.transcript.remark(id, label);
        start_pre_vote(director, id, count)
    } else if count > 1 && director.cluster.is_majority_alone(id) {
        campaign_as_sole_voter(director, id, count)
    } else {
        campaign(director, id, count)
    }
}

/// Returns the number of timeouts, or the reason why the replica cannot have them.
fn count_timeouts(cluster: &Cluster, id: ReplicaId, repeat: Repeat) -> Outcome<u64> {
    let term = cluster.running(id)?.term().0;
    let name = cluster.name(id);
    if cluster.leads(id) {
        return Err(sentence!(still_leads, name, term));
    }
    match repeat {
        Repeat::Times(count) if count > 0 => Ok(count),
        Repeat::UntilTerm(wanted) if wanted > term => Ok(wanted - term),
        _ => Err(sentence!(term_passed, name, term)),
    }
}

/// Performs `count` timeouts under pre-vote. Each would only restart the same pre-vote, so one stands for all.
fn start_pre_vote(director: &mut Director, id: ReplicaId, count: u64) -> Outcome {
    let name = director.cluster.name(id);
    let term_before = director.cluster.term(id);
    let effects = director.capture_narration(|director| expire_timer(director, id))?;
    let term = director.cluster.term(id);
    if term == term_before {
        director
            .transcript
            .narrate(sentence!(starts_pre_vote, name, count, term));
        director.transcript.narrate_all(effects);
    } else {
        // A sole voter wins its pre-vote at once.
        director
            .transcript
            .narrate(sentence!(wins_own_pre_vote, name, term));
        director.transcript.narrate_all(effects);
        votes::note_own_vote(director, id, term);
    }
    Ok(())
}

/// Starts this many elections in a row, without pre-vote.
fn campaign(director: &mut Director, id: ReplicaId, count: u64) -> Outcome {
    let name = director.cluster.name(id);
    let first = director.cluster.term(id) + 1;
    let last = director.cluster.term(id) + count;
    // An action narrates its effects at once, such as a sole voter's win. They are held back to follow the timeout.
    let effects = director.capture_narration(|director| {
        for term in first..=last {
            expire_timer(director, id)?;
            votes::note_own_vote(director, id, term);
        }
        Ok(())
    })?;
    director.transcript.narrate(if count == 1 {
        sentence!(times_out, name, term = last)
    } else {
        sentence!(times_out_often, name, term = last)
    });
    director.transcript.narrate_all(effects);
    Ok(())
}

/// Replaces all but the last of these elections by a jump, because a sole voter would win the first.
fn campaign_as_sole_voter(director: &mut Director, id: ReplicaId, count: u64) -> Outcome {
    let first = director.cluster.term(id) + 1;
    let last_skipped = director.cluster.term(id) + count - 1;
    jump(director, id, last_skipped)?;
    director.without_narration(|director| {
        for term in first..=last_skipped {
            votes::note_own_vote(director, id, term);
        }
        Ok(())
    })?;
    campaign(director, id, 1)
}

/// Performs a jump in a story with pre-vote, which is switched off meanwhile so that timeouts raise the term.
pub(super) fn jump_under_pre_vote(director: &mut Director, id: ReplicaId, term: u64) -> Outcome {
    let usual = director.protocol();
    director.set_protocol(
        id,
        Protocol {
            pre_vote: false,
            ..usual
        },
    )?;
    jump(director, id, term)?;
    director.set_protocol(id, usual)
}

/// Forces a replica into a later term, by timeouts that the reader does not see.
fn jump(director: &mut Director, id: ReplicaId, term: u64) -> Outcome {
    director.without_narration(|director| {
        end_leadership(director, id)?;
        for _ in director.cluster.term(id)..term {
            expire_timer(director, id)?;
            end_leadership(director, id)?;
        }
        Ok(())
    })?;
    let name = director.cluster.name(id);
    let transcript = &mut director.transcript;
    transcript.narrate(sentence!(jumps, name, term));
    transcript.label_cause(id, sentence!(label_jump, term), Visible::Always);
    transcript.doubt(&sentence!(doubt_jump, name, term));
    Ok(())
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
    // A replica that may not campaign, such as a learner, ignores the timeout.
    if cluster.term(id) == before && cluster.role(id) == Some(RoleKind::Follower) {
        return Err(sentence!(cannot_campaign, name = cluster.name(id))
            .then(cluster.configuration_fact(id)));
    }
    director.pending.keep_vote_requests(id, &sent);
    Ok(())
}
