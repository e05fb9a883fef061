//! Tells the reader why a leader has not answered a client yet.
//!
//! A put waits until its entry is committed: “x=1 waits: A knows of 1 of the 2 copies that it needs.”
//!
//! A get waits for two things (paper §8). The leader must have committed an entry of its own term. Then a round of
//! heartbeats must confirm that it still leads.

use raftarium_raft::flaw::Flaw;
use raftarium_sentence::{Text, sentence};

use crate::story::director::Director;
use crate::story::director::state::{Cluster, StoryRequest};

/// The number of waiting requests that a step explains.
const EXPLAINED_MAX: usize = 3;

/// Explains why the latest requests still wait, and counts them if there are more.
pub(crate) fn waiting_requests(director: &Director) -> Vec<Text> {
    let waiting = director.requests.waiting();
    let earlier = waiting.len().saturating_sub(EXPLAINED_MAX);
    let mut reasons: Vec<Text> = waiting[earlier..]
        .iter()
        .map(|request| why_waiting(director, request))
        .collect();
    if earlier > 0 {
        reasons.push(sentence!(requests_wait, count = waiting.len()));
    }
    reasons
}

pub(super) fn why_waiting(director: &Director, request: &StoryRequest) -> Text {
    if request.is_read() {
        why_get_waits(&director.cluster, request)
    } else {
        why_put_waits(&director.cluster, request)
    }
}

fn why_get_waits(cluster: &Cluster, request: &StoryRequest) -> Text {
    let leader = request.at;
    let name = cluster.name(leader);
    let command = &request.label;
    let bug_skips_own_commit = cluster.flaws(leader).has(Flaw::ReadsTooEarly);
    if cluster.has_own_commit(leader) || bug_skips_own_commit {
        sentence!(waits_for_round, command, name)
    } else {
        sentence!(waits_for_own_commit, command, name)
    }
}

fn why_put_waits(cluster: &Cluster, request: &StoryRequest) -> Text {
    let leader = request.at;
    let name = cluster.name(leader);
    let command = &request.label;
    let copies = cluster.copies(leader, request.index.unwrap_or_default());
    if copies.is_enough() {
        return sentence!(waits_for_commit, command, name);
    }
    let count = copies.count;
    let majority = copies.majority;
    copies.explained(sentence!(waits_for_copies, command, name, count, majority))
}
