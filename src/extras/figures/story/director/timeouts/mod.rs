//! Performs `times out`, and the timeouts with which `wins` and `loses` begin.
//!
//! For a replica in term 0, `A times out 3 times` has one of three results:
//!
//! | case | result |
//! |---|---|
//! | plain Raft | A starts three elections, and is a candidate in term 3. |
//! | pre-vote is on | A starts a pre-vote, and stays in term 0. |
//! | A is the only voter | A would win term 1 and stop timing out. So it skips two terms, and wins term 3. |
//!
//! A timeout delivers nothing. Its vote requests wait until a line such as `A asks B`.

mod jumps;

pub(super) use jumps::jump_under_pre_vote;
use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::action::Action;
use raftarium_sim::view::RoleKind;

use super::state::{Cluster, Visible};
use super::{Director, Named, Outcome, messages, votes};
use crate::story::grammar::Repeat;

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
    // A reader who is to predict the result may see the line's first timeout. A later one would reveal the replies.
    let transcript = &mut director.transcript;
    if !transcript.line_has_sent() {
        transcript.label_cause(id, label(count), Visible::DuringQuestion);
    }

    if director.protocol().pre_vote {
        let must_raise_term = matches!(repeat, Repeat::UntilTerm(_)) && count > 1;
        if must_raise_term {
            let name = director.cluster.name(id);
            return Err(sentence!(pre_vote_keeps_term, name));
        }
        start_pre_vote(director, id, count)
    } else if count > 1 && director.cluster.is_majority_alone(id) {
        jumps::skip_elections(director, id, count - 1)?;
        start_elections(director, id, 1)
    } else {
        start_elections(director, id, count)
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

/// Returns “timeout”, or words such as “3 timeouts”.
fn label(count: u64) -> Text {
    if count == 1 {
        sentence!(label_timeout)
    } else {
        sentence!(label_timeouts, count)
    }
}

/// Starts this many elections in a row, without pre-vote.
fn start_elections(director: &mut Director, id: ReplicaId, count: u64) -> Outcome {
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

/// Performs `count` timeouts under pre-vote. Each would only restart the same pre-vote, so one stands for all.
fn start_pre_vote(director: &mut Director, id: ReplicaId, count: u64) -> Outcome {
    let name = director.cluster.name(id);
    let term_before = director.cluster.term(id);
    director.transcript.write_beside(id, label(count));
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

/// Lets the election timer run out once, and keeps the new vote requests in place of the old ones.
fn expire_timer(director: &mut Director, id: ReplicaId) -> Outcome {
    director.pending.vote_requests.forget(id);
    messages::drop_unused(director)?;
    let before = director.cluster.term(id);
    let sent = director.act(Action::TimeOut { replica: id.into() })?;
    let cluster = &director.cluster;
    // A replica that may not campaign, such as a learner, ignores the timeout.
    if cluster.term(id) == before && cluster.role(id) == Some(RoleKind::Follower) {
        return Err(sentence!(cannot_campaign, name = cluster.name(id))
            .then(cluster.configuration_fact(id)));
    }
    director.pending.vote_requests.keep(id, &sent);
    Ok(())
}
