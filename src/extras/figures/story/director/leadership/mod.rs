//! Performs `A steps down`, in which a leader notices that no majority answers it (check-quorum, thesis §6.2).
//!
//! A real leader notices this when an election timeout passes in silence. Time stands still in a story, so the line
//! advances the clock of A alone, and delivers none of its heartbeats.
//!
//! `trust` does the same for a follower that no longer hears from its leader.

mod trust;

use raftarium_raft::ReplicaId;
use raftarium_sentence::sentence;
pub(super) use trust::{end_trust, shown_leader};

use super::state::Visible;
use super::{Director, Outcome};

/// A leader's first check of its quorum may pass on replies from earlier lines, so a second one may be needed.
const QUORUM_CHECKS_MAX: usize = 2;

/// Lets a leader's check of its quorum fail (thesis §6.2).
pub(super) fn step_down(director: &mut Director, id: ReplicaId) -> Outcome {
    let name = director.cluster.name(id);
    check_can_step_down(director, id)?;
    director.transcript.narrate(sentence!(loses_quorum, name));
    director
        .transcript
        .label_cause(id, sentence!(label_no_majority), Visible::Always);
    // The line still plays, since heartbeats can be lost on working links.
    if director.cluster.reaches_majority(id) {
        director
            .transcript
            .warn_author(&sentence!(doubt_steps_down, name));
    }
    for _ in 0..QUORUM_CHECKS_MAX {
        if director.cluster.leads(id) {
            director.pass_election_timeout(id)?;
        }
    }
    if director.cluster.leads(id) {
        Err(sentence!(own_majority, name))
    } else {
        Ok(())
    }
}

fn check_can_step_down(director: &Director, id: ReplicaId) -> Outcome {
    let cluster = &director.cluster;
    let name = cluster.name(id);
    if !cluster.leads(id) {
        return Err(sentence!(cannot_give_up, fact = cluster.role_fact(id)));
    }
    if !director.script.checks_quorum {
        return Err(sentence!(needs_check_quorum, name));
    }
    if cluster.is_majority_alone(id) {
        return Err(sentence!(own_majority, name));
    }
    Ok(())
}
