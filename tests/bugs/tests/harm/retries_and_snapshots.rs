//! One script for each bug in sessions or snapshots. After `start`, each log has two entries.

use serde_json::json;

use crate::terms_and_restarts::{ALL, read_as_next_leader, start};
use crate::{Cluster, harms, name};

/// Sends the only request of a second client, which writes the value 7.
fn send_same_write(cluster: &mut Cluster, node: usize) {
    let body = json!({ "type": "write", "key": 0, "value": 7, "msg_id": 0 });
    cluster.deliver(json!({ "src": "c1", "dest": name(node), "body": body }));
    cluster.settle(ALL);
}

/// Writes the value at replica 1, and commits it within the group.
fn commit(cluster: &mut Cluster, value: u64, group: &[usize]) -> u64 {
    let write = cluster.write(1, value);
    cluster.settle(group);
    write
}

/// The value 7 is written and overwritten, and its client repeats the request at the replica `again`. Returns true
/// if the 7 is back.
fn repeats_a_write(cluster: &mut Cluster, between: impl Fn(&mut Cluster), again: usize) -> bool {
    start(cluster);
    send_same_write(cluster, 1);
    let write = commit(cluster, 1, ALL);
    assert!(cluster.answers.remove(&0).is_some());
    between(cluster);
    send_same_write(cluster, again);
    assert!(cluster.is_answered(0, "write_ok"));
    let read = read_as_next_leader(cluster, again, ALL);
    cluster.misses(read, write, 1)
}

#[test]
fn without_sessions_a_repeated_write_undoes_a_later_one() {
    harms("no-sessions", 3, |cluster| {
        repeats_a_write(cluster, |_| {}, 1)
    });
}

#[test]
fn a_new_leader_without_sessions_applies_a_write_again() {
    harms("sessions-only-on-leader", 3, |cluster| {
        repeats_a_write(cluster, |cluster| cluster.elect(2, ALL), 2)
    });
}

#[test]
fn a_write_that_is_repeated_at_another_replica_is_applied_again() {
    harms("session-per-connection", 3, |cluster| {
        repeats_a_write(cluster, |_| {}, 2)
    });
}

#[test]
fn a_write_that_is_repeated_after_a_second_is_applied_again() {
    harms("session-expires-early", 3, |cluster| {
        repeats_a_write(cluster, |cluster| cluster.wait(1_000, ALL, ALL), 1)
    });
}

#[test]
fn a_replica_that_starts_from_a_snapshot_applies_a_write_again() {
    harms("snapshot-lacks-sessions", 3, |cluster| {
        let restart = |cluster: &mut Cluster| {
            cluster.restart(1);
            cluster.elect(1, ALL);
        };
        repeats_a_write(cluster, restart, 1)
    });
}

/// Replica 3 misses two writes, and refuses a heartbeat. The leader's snapshot is then under way to it.
fn leave_behind(cluster: &mut Cluster) {
    start(cluster);
    commit(cluster, 1, &[1, 2]);
    commit(cluster, 2, &[1, 2]);
    cluster.tick(1);
    cluster.round_trip(1, 3);
}

#[test]
fn a_late_snapshot_removes_a_write() {
    harms("old-snapshot-reverts-store", 3, |cluster| {
        leave_behind(cluster);
        let late = cluster.hold(1, 3);
        let write = commit(cluster, 3, ALL);
        cluster.wait(100, ALL, ALL);
        cluster.release(late);
        let read = read_as_next_leader(cluster, 3, ALL);
        cluster.misses(read, write, 3)
    });
}

#[test]
fn a_voter_with_an_empty_log_elects_a_leader_without_a_write() {
    harms("vote-forgets-snapshot-term", 3, |cluster| {
        start(cluster);
        commit(cluster, 1, &[1, 2]);
        let write = commit(cluster, 2, &[1, 2]);
        cluster.elect(3, &[1, 3]);
        let read = cluster.read(3);
        cluster.settle(&[1, 3]);
        cluster.is_answered(read, "read_ok") && cluster.misses(read, write, 2)
    });
}

#[test]
fn a_snapshot_removes_an_entry_that_the_leader_counts() {
    harms("snapshot-drops-later-entries", 3, |cluster| {
        start(cluster);
        cluster.write(1, 1);
        cluster.write(1, 2);
        let write = cluster.write(1, 3);
        // Replica 2 gets the first two writes. The third one overtakes them on the way to replica 3.
        let mut to_2 = cluster.hold(1, 2);
        let to_3 = cluster.hold(1, 3);
        to_2.pop();
        cluster.release(to_2);
        cluster.pass(2, 1);
        cluster.release(to_3[2..].to_vec());
        cluster.pass(3, 1);
        let snapshot = cluster.hold(1, 3);
        assert_eq!(snapshot[0]["body"]["type"], "install_snapshot");
        cluster.release(to_3);
        cluster.release(snapshot);
        cluster.pass(3, 1);
        cluster.lose_all();
        let read = read_as_next_leader(cluster, 3, &[2, 3]);
        cluster.misses(read, write, 3)
    });
}

/// True if the leader commits no write within the group in five seconds.
fn is_stuck(cluster: &mut Cluster, leader: usize, group: &[usize]) -> bool {
    let write = cluster.write(leader, 9);
    cluster.wait(5_000, group, group);
    !cluster.is_answered(write, "write_ok")
}

#[test]
fn a_follower_that_keeps_a_conflict_refuses_all_entries() {
    harms("snapshot-keeps-conflict", 3, |cluster| {
        start(cluster);
        for value in 1..=3 {
            cluster.write(1, value);
        }
        cluster.elect(2, &[2, 3]);
        cluster.write(2, 4);
        cluster.settle(&[2, 3]);
        is_stuck(cluster, 2, &[1, 2])
    });
}

#[test]
fn a_follower_whose_snapshot_was_lost_never_catches_up() {
    harms("snapshot-never-resent", 3, |cluster| {
        leave_behind(cluster);
        cluster.lose_all();
        is_stuck(cluster, 1, &[1, 3])
    });
}
