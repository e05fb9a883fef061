//! Tests that a replica reports a flaw exactly when the flaw changes its behaviour.

use std::sync::Arc;

use raftarium_raft::flaw::Flaw;
use raftarium_raft::{
    Body, Compact, Decision, Effects, Entries, Input, LogIndex, Message, Position, Settings, Term,
};

use super::cluster::{Cluster, id};

/// Returns a cluster whose leader, replica 1, has committed two entries. The followers know only of the first commit.
fn cluster_with(flaw: Flaw) -> Cluster {
    let settings = Settings {
        flaw: Some(flaw),
        ..Settings::default()
    };
    let mut cluster = Cluster::new(3, 3, &settings);
    cluster.elect(1);
    cluster.propose(1, b"x");
    cluster.settle();
    assert_eq!(cluster.replica(2).commit_index(), LogIndex(1));
    cluster
}

fn reports_flaw(effects: &Effects) -> bool {
    let mut decisions = effects.decisions.iter();
    decisions.any(|decision| matches!(decision, Decision::Broken { .. }))
}

#[test]
fn a_snapshot_is_blamed_only_if_it_drops_an_entry() {
    for (through, drops_entry) in [(1, true), (2, false)] {
        let compact = Compact {
            through: LogIndex(through),
            data: Arc::default(),
            retain: 0,
        };
        let mut cluster = cluster_with(Flaw::SnapshotDropsTail);
        if !drops_entry {
            cluster.step(2, heartbeat(2, 2));
        }
        let effects = cluster.step(2, Input::Compact(compact));
        assert!(effects.write.snapshot.is_some());
        assert_eq!(reports_flaw(&effects), drops_entry);
    }
}

#[test]
fn an_unmatched_message_is_blamed_only_if_it_commits_an_entry() {
    for (leader_commit, commits_entry) in [(1, false), (2, true)] {
        let effects = cluster_with(Flaw::AppliesUnmatched).step(2, heartbeat(3, leader_commit));
        assert_eq!(effects.refused, None);
        assert_eq!(reports_flaw(&effects), commits_entry);
    }
}

/// Returns the leader's heartbeat for replica 2.
fn heartbeat(previous_index: u64, leader_commit: u64) -> Input {
    Input::Receive(Message {
        from: id(1),
        to: id(2),
        term: Term(1),
        body: Body::AppendEntries {
            prev_log: Position {
                index: LogIndex(previous_index),
                term: Term(1),
            },
            entries: Entries::default(),
            leader_commit: LogIndex(leader_commit),
            round: 0,
        },
    })
}
