//! Finds the members that ask for votes again and again, and get no answer.
//!
//! etcd's Raft and raft-rs log each request and each answer. hashicorp/raft logs only the requests that fail.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Role, Unanswered};

use super::hashicorp;
use super::lines::{Log, StatedLine};
use super::statement::Event;
use crate::draft::Draft;

/// An election or a pre-vote without an answer so far.
struct Election<'a> {
    at_us: u64,
    role: Role,
    /// True if a request was logged. A log that was filtered may lack both requests and answers.
    has_request: bool,
    unreachable: Vec<&'a String>,
}

/// Adds each series of unanswered elections to the draft.
pub(super) fn add(log: &Log, draft: &mut Draft) {
    let mut members: BTreeMap<&String, Vec<Election>> = BTreeMap::new();
    for StatedLine { line, statement } in log.statements() {
        let Some(author) = &statement.author else {
            continue;
        };
        let series = members.entry(author).or_default();
        let peer = statement.peers.iter().find(|&peer| peer != author);
        let is_over = match statement.event {
            Event::Counts(_) => peer.is_some(),
            Event::NamesLeader | Event::Becomes(Role::Leader | Role::Follower) => true,
            // A pre-candidate becomes a candidate only with the answers of a majority.
            Event::Becomes(Role::Candidate) => series
                .last()
                .is_some_and(|last| last.role == Role::PreCandidate),
            _ => false,
        };
        if is_over {
            // The latest election was answered or interrupted, so it does not count.
            series.pop();
            add_series(draft, author, std::mem::take(series), false);
        }
        match (statement.event, series.last_mut()) {
            (Event::Becomes(role @ (Role::Candidate | Role::PreCandidate)), _) => {
                series.push(Election {
                    at_us: line.at_us,
                    role,
                    has_request: false,
                    unreachable: Vec::new(),
                });
            }
            (Event::Requests(_), Some(election)) => election.has_request = true,
            (Event::Other, Some(election)) if hashicorp::is_failed_vote_request(&line.text) => {
                election.unreachable.extend(peer);
            }
            _ => {}
        }
    }
    for (author, series) in members {
        add_series(draft, author, series, true);
    }
    draft.run.unanswered.sort_by_key(|series| series.from_us);
}

fn add_series(draft: &mut Draft, author: &str, mut series: Vec<Election>, is_ongoing: bool) {
    series.retain(|election| election.has_request || !election.unreachable.is_empty());
    // A single election without an answer is normal: members ignore requests while they hear from a leader.
    let [first, .., last] = &series[..] else {
        return;
    };
    let unreachable = series.iter().flat_map(|election| &election.unreachable);
    let unreachable: BTreeSet<&String> = unreachable.copied().collect();
    let node = draft.node(author);
    draft.run.unanswered.push(Unanswered {
        node,
        elections: series.len(),
        from_us: first.at_us,
        until_us: last.at_us,
        unreachable: unreachable.into_iter().cloned().collect(),
        is_ongoing,
    });
}
