//! Tests of followers that are behind, and of the status that shows them.

use raftarium_raft::kv::Node;
use raftarium_raft::kv::node::{FollowerStatus, NodeRole, Outcome};
use raftarium_raft::{LogIndex, Membership, ReplicaId};

use crate::cluster::{Cluster, config, put};

const DATAGRAM_BYTES_MAX: usize = 65_507;

/// A cluster to which node 3 is being added, while a client overwrites its keys with values of 4 kB.
struct Joining {
    cluster: Cluster,
    leader: usize,
    keys: u64,
    sequence: u64,
}

impl Joining {
    fn after_puts((cluster, leader): (Cluster, usize), keys: u64, puts: u64) -> Self {
        let mut joining = Self {
            cluster,
            leader,
            keys,
            sequence: 0,
        };
        while joining.sequence < puts {
            joining.tick(50);
        }
        let cluster = &mut joining.cluster;
        cluster.latency_ticks = 1;
        cluster.nodes.push(Node::start(&config(3), 1, &[]).unwrap());
        cluster.disks.push(Vec::new());
        cluster.nodes[leader]
            .change_members((0..4).map(ReplicaId))
            .unwrap();
        joining
    }

    fn tick(&mut self, puts: u32) {
        for _ in 0..puts {
            self.sequence += 1;
            let key = (self.sequence % self.keys).to_string();
            let put = put(self.sequence, &key, &"v".repeat(4_000));
            self.cluster.nodes[self.leader].request(&put).unwrap();
        }
        self.cluster.run(1);
    }

    /// Returns the number of committed entries that the newcomer lacks when it gets its vote, if it does.
    fn lag_at_promotion(&mut self, ticks: u32, puts_per_tick: u32) -> Option<u64> {
        (0..ticks).find_map(|_| {
            self.tick(puts_per_tick);
            let status = self.cluster.nodes[self.leader].status();
            let held = self.cluster.nodes[3].replica().log().last_index();
            status
                .members
                .votes(ReplicaId(3))
                .then(|| status.commit.0.saturating_sub(held.0))
        })
    }
}

#[test]
fn a_newcomer_catches_up_with_a_full_store_under_400_puts_a_second() {
    // The leader's snapshot has all 16 MB, and the log after it is nearly as large.
    let mut joining = Joining::after_puts(Cluster::start(|_| {}), 4_000, 11_500);
    let lag = joining.lag_at_promotion(1_500, 4);
    assert!(lag.is_some_and(|lag| lag < 50), "{lag:?}");
    (0..10).for_each(|_| joining.tick(4));
    let Cluster {
        replies,
        longest_message,
        ..
    } = joining.cluster;
    assert!(
        replies
            .iter()
            .any(|reply| reply.outcome == Outcome::MembersChanged)
    );
    assert!(longest_message <= DATAGRAM_BYTES_MAX, "{longest_message}");
}

#[test]
fn a_newcomer_gets_no_vote_while_it_needs_one_snapshot_after_another() {
    let cluster = Cluster::start(|config| {
        config.settings.chunk_bytes = 16_000;
        config.settings.catch_up_bytes = 0;
    });
    let mut joining = Joining::after_puts(cluster, 90, 300);
    assert_eq!(joining.lag_at_promotion(1_000, 4), None);
    assert!(follower(&joining.cluster, joining.leader, 3).needs_snapshot);
    assert!(joining.lag_at_promotion(200, 0).is_some());
}

#[test]
fn a_lost_chunk_is_repeated_only_when_the_follower_answers_again() {
    let mut joining = Joining::after_puts(Cluster::start(|_| {}), 200, 600);
    let cluster = &mut joining.cluster;
    cluster.run(10);
    assert!(cluster.nodes[3].replica().snapshot_received().is_some());
    cluster.isolated = Some(3);
    cluster.run(5);
    cluster.longest_message = 0;
    cluster.run(100);
    assert!(cluster.longest_message < 100, "{}", cluster.longest_message);
    cluster.isolated = None;
    assert_eq!(joining.lag_at_promotion(100, 0), Some(0));
}

#[test]
fn a_small_snapshot_is_repeated_without_waiting_for_an_answer() {
    let (mut cluster, leader) = Cluster::start(|config| config.snapshot_entries = Some(4));
    let away = (leader + 1) % 3;
    cluster.isolated = Some(away);
    // The leader keeps no entries for a follower that has been silent for this long.
    cluster.run(100);
    for sequence in 1..=20 {
        cluster.request(leader, &put(sequence, "x", &"v".repeat(4_000)));
    }
    cluster.isolated = None;
    cluster.latency_ticks = 1;
    cluster.longest_message = 0;
    let is_sent = (0..100).any(|_| {
        cluster.run(1);
        cluster.longest_message > 4_000
    });
    assert!(is_sent);
    // The follower's answer is lost.
    cluster.isolated = Some(away);
    cluster.longest_message = 0;
    cluster.run(10);
    assert!(
        cluster.longest_message > 4_000,
        "{}",
        cluster.longest_message
    );
}

#[test]
fn every_batch_of_entries_fits_into_a_datagram() {
    for value_bytes in [450, 1_000, 1_010, 4_080] {
        let (mut cluster, leader) = Cluster::start(|config| config.snapshot_entries = Some(1_000));
        let away = (leader + 1) % 3;
        cluster.isolated = Some(away);
        for sequence in 1..=100 {
            cluster.request(
                leader,
                &put(
                    sequence,
                    &format!("key-{sequence:09}"),
                    &"v".repeat(value_bytes),
                ),
            );
        }
        cluster.isolated = None;
        cluster.run(20);
        assert_eq!(cluster.nodes[away].store().len(), 100);
        assert!(
            cluster.longest_message <= DATAGRAM_BYTES_MAX,
            "{value_bytes}"
        );
    }
}

fn follower(cluster: &Cluster, leader: usize, id: usize) -> FollowerStatus {
    let mut followers = cluster.nodes[leader].status().followers.into_iter();
    followers
        .find(|follower| usize::from(follower.id.0) == id)
        .unwrap()
}

#[test]
fn the_status_shows_the_lag_of_a_silent_follower() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    let (away, near) = ((leader + 1) % 3, (leader + 2) % 3);
    cluster.request(leader, &put(1, "x", "1"));
    cluster.isolated = Some(away);
    cluster.request(leader, &put(2, "x", "22"));
    cluster.run(10);
    for (id, role, followers) in [(leader, NodeRole::Leader, 2), (near, NodeRole::Follower, 0)] {
        let status = cluster.nodes[id].status();
        assert_eq!((status.role, status.followers.len()), (role, followers));
        assert_eq!(
            (status.term.0, status.commit, status.store_bytes),
            (1, LogIndex(3), 3)
        );
        assert_eq!(status.leader.map(|id| usize::from(id.0)), Some(leader));
        assert_eq!(status.members, Membership::of_voters((0..3).map(ReplicaId)));
    }
    let away = follower(&cluster, leader, away);
    assert_eq!((away.lag, away.silent_ticks, away.stranded), (1, 10, false));
    assert_eq!(follower(&cluster, leader, near).lag, 0);
}

#[test]
fn a_follower_without_its_disk_is_stranded_but_a_late_rejection_proves_nothing() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    let id = (leader + 1) % 3;
    // The follower misses one entry, and so rejects the next.
    cluster.isolated = Some(id);
    cluster.request(leader, &put(1, "x", "1"));
    cluster.nodes[leader].request(&put(2, "x", "2")).unwrap();
    for message in cluster.flush(leader).unwrap() {
        cluster.nodes[usize::from(message.to.0)]
            .receive(&message.bytes)
            .unwrap();
    }
    let [rejection] = cluster.flush(id).unwrap().try_into().unwrap();
    cluster.isolated = None;
    cluster.run(20);
    for _ in 0..3 {
        cluster.nodes[leader].receive(&rejection.bytes).unwrap();
    }
    let status = follower(&cluster, leader, id);
    assert_eq!((status.lag, status.stranded), (0, false));

    cluster.nodes[id] = Node::start(&config(status.id.0), 1, &[]).unwrap();
    cluster.run(20);
    let status = follower(&cluster, leader, id);
    assert_eq!((status.lag, status.stranded), (3, true));
}
