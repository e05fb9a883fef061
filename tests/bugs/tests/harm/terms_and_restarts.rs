//! One script for each of the bugs in terms, timers, reads, restarts and batches.

use bugs::{Bug, Variant};
use serde_json::json;

use crate::{Cluster, harms};

pub(crate) const ALL: &[usize] = &[1, 2, 3];

/// Elects the replica within the group, and returns a read that the replica has answered as the leader.
pub(crate) fn read_as_next_leader(cluster: &mut Cluster, node: usize, group: &[usize]) -> u64 {
    cluster.elect(node, group);
    let read = cluster.read(node);
    cluster.settle(group);
    assert!(cluster.is_answered(read, "read_ok"));
    read
}

/// Replica 1 leads term 1, and all replicas store the value 0.
pub(crate) fn start(cluster: &mut Cluster) {
    cluster.elect(1, ALL);
    cluster.write(1, 0);
    cluster.settle(ALL);
}

#[test]
fn a_leader_that_adopts_a_term_keeps_a_conflicting_entry() {
    harms("leader-adopts-term", 3, |cluster| {
        start(cluster);
        cluster.tick(2);
        cluster.round_trip(2, 3);
        // Replica 1 misses the request for its vote, and receives only the no-op.
        let no_op = cluster.hold(2, 1).split_off(1);
        cluster.release(no_op);
        cluster.write(1, 7);
        cluster.write(1, 8);
        cluster.lose_all();

        let write = cluster.write(2, 1);
        cluster.settle(ALL);
        let read = read_as_next_leader(cluster, 1, &[1, 3]);
        cluster.has_two_leaders_in_a_term() && cluster.misses(read, write, 1)
    });
}

#[test]
fn voters_without_a_timer_never_replace_a_dead_candidate() {
    harms("voter-has-no-timer", 3, |cluster| {
        cluster.tick(1);
        cluster.pass(1, 2);
        cluster.pass(1, 3);
        cluster.wait(5_000, &[2, 3], &[2, 3]);
        cluster.leaders_by_term.is_empty()
    });
}

#[test]
fn a_late_entry_of_a_deposed_leader_loses_a_write() {
    harms("stale-leader-appends", 3, |cluster| {
        start(cluster);
        cluster.write(1, 7);
        let late = cluster.hold(1, 3);
        cluster.elect(2, &[2, 3]);
        let write = cluster.write(2, 1);
        cluster.settle(&[2, 3]);
        cluster.release(late);
        let read = read_as_next_leader(cluster, 3, &[1, 3]);
        cluster.misses(read, write, 1)
    });
}

#[test]
fn a_leader_that_never_backs_up_commits_nothing_with_a_follower_that_lags() {
    harms("never-backs-up", 3, |cluster| {
        start(cluster);
        cluster.write(1, 1);
        cluster.settle(&[1, 2]);
        let write = cluster.write(1, 2);
        cluster.wait(5_000, &[1, 3], &[1, 3]);
        !cluster.is_answered(write, "write_ok")
    });
}

#[test]
fn a_refusal_that_counts_as_a_copy_loses_a_write() {
    harms("refusal-moves-match", 3, |cluster| {
        start(cluster);
        cluster.write(1, 7);
        cluster.write(1, 8);
        cluster.lose_all();
        cluster.tick(2);
        cluster.round_trip(2, 3);
        cluster.pass(2, 3);
        let late = cluster.hold(3, 2);
        let write = cluster.write(2, 1);
        cluster.write(2, 1);
        cluster.lose_all();

        // Replica 1 refuses a heartbeat and names the end of its log. The late reply then moves the commit index.
        cluster.tick(2);
        cluster.round_trip(2, 1);
        cluster.release(late);
        cluster.lose_all();
        let read = read_as_next_leader(cluster, 3, &[1, 3]);
        cluster.misses(read, write, 1)
    });
}

/// Replica 1 is cut off, and receives a read this long after its successor has committed a write.
fn reads_from_deposed_leader(cluster: &mut Cluster, milliseconds: u64) -> bool {
    start(cluster);
    cluster.wait(50, ALL, ALL);
    while cluster.leaders_by_term.len() < 2 {
        cluster.wait(10, ALL, &[2, 3]);
    }
    let write = cluster.write(2, 1);
    cluster.settle(&[2, 3]);
    cluster.wait(milliseconds, ALL, &[2, 3]);
    let read = cluster.read(1);
    cluster.is_answered(read, "read_ok") && cluster.misses(read, write, 1)
}

#[test]
fn a_read_is_stale_only_until_the_lease_is_checked() {
    harms("lease-checked-by-timer", 3, |cluster| {
        reads_from_deposed_leader(cluster, 0)
    });
    let bug = Bug::named("lease-checked-by-timer").unwrap();
    assert!(!reads_from_deposed_leader(
        &mut Cluster::new(
            3,
            Variant {
                bug: Some(bug),
                ..Variant::default()
            },
            None
        ),
        150
    ));
}

#[test]
fn a_restart_after_a_truncation_loses_a_write() {
    harms("entries-after-truncation-lost", 3, |cluster| {
        start(cluster);
        cluster.write(1, 7);
        cluster.lose_all();
        cluster.elect(2, ALL);
        let write = cluster.write(2, 1);
        cluster.settle(&[1, 2]);
        cluster.restart(1);
        // Only the replica with the longer log can win.
        cluster.wait(2_000, &[1, 3], &[1, 3]);
        let leader = *cluster.leaders_by_term.values().flatten().last().unwrap();
        let read = read_as_next_leader(cluster, leader, &[1, 3]);
        cluster.misses(read, write, 1)
    });
}

#[test]
fn a_restart_that_applies_the_whole_log_loses_a_write() {
    harms("restart-applies-whole-log", 3, |cluster| {
        start(cluster);
        cluster.write(1, 7);
        cluster.write(1, 8);
        cluster.lose_all();
        cluster.restart(1);
        cluster.elect(2, ALL);
        let write = cluster.write(2, 1);
        cluster.settle(ALL);
        let read = read_as_next_leader(cluster, 1, ALL);
        cluster.misses(read, write, 1)
    });
}

#[test]
fn two_swaps_from_one_value_succeed_in_one_batch() {
    harms("cas-ignores-batch", 3, |cluster| {
        start(cluster);
        let swaps = [1, 2]
            .map(|to| cluster.request(1, json!({ "type": "cas", "key": 0, "from": 0, "to": to })));
        // Both entries are sent again in one message, so they are committed together.
        cluster.lose_all();
        cluster.wait(100, ALL, ALL);
        assert!(cluster.is_answered(swaps[0], "cas_ok"));
        cluster.is_answered(swaps[1], "cas_ok")
    });
}

#[test]
fn duplicated_entries_crash_a_majority() {
    harms("short-append-crashes", 3, |cluster| {
        start(cluster);
        cluster.write(1, 1);
        let duplicates = cluster.under_way.clone();
        cluster.write(1, 2);
        cluster.settle(ALL);
        cluster.release(duplicates);
        let write = cluster.write(1, 3);
        cluster.wait(1_000, ALL, ALL);
        cluster.crashed.len() == 2 && !cluster.is_answered(write, "write_ok")
    });
}
